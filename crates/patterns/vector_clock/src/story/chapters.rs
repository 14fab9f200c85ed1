//! The story's declaration: the chapters and their runs, the settings above the scene, the colored
//! words and the suggested experiments.

use super::facts::{Facts, Run};
use super::meaning::meaning;
use super::outage::outage;
use super::outcomes::outcomes;
use super::phrases::color_counts_and_users;
use super::{chapter_1, chapter_2, chapter_3, chapter_scripts, script, split_run};
use crate::VectorClocks;
use crate::scene::cue::NO_CLOCKS;
use crate::scene::key_moments::{CHANGE_ORDER, KEY_MOMENTS};
use crate::text::rules_off::RULES_OFF;
use lesson::draw::Color;
use lesson::split_story;
use lesson::storyboard::ColoredWord;
use lesson::telling::{Further, Plot, Story, Telling};

pub(crate) static STORY: Story<VectorClocks> =
    split_story!(VectorClocks, &[PROBLEM, PATTERN, LIMIT], outcomes, meaning, RULES_OFF, outage)
        .requests(|run| script::conditional_syncs(run.settings))
        .settings(&[("servers", "Servers"), ("users", "Users"), ("merge", "Merge")])
        .value_names(&[
            ("per-slot-max", "Max of each"),
            ("set-of-users", "Set of users"),
            ("last-writer-wins", "Last write wins"),
            ("add", "Add totals"),
            ("topology=full", "all with all"),
            ("topology=ring", "in a ring"),
            ("topology=line", "in a line"),
        ])
        .colored_words(WORDS)
        .key_moments(KEY_MOMENTS)
        .changing_in(CHANGE_ORDER)
        .suggested_experiments(&["add", "split", "reply-waits"]);

const PROBLEM: Plot<VectorClocks> = Plot::new(
    "The problem",
    "merge=last-writer-wins&gossip=off&skip=all&\
     do=10ms.like.S1.B~12ms.like.S2.C~30ms.sync.S1~50ms.sync.S2",
    |run, story| tell(run, story, chapter_1::problem),
)
.cues(&[NO_CLOCKS])
.hiding_settings(&["merge"])
.hiding_mechanism()
.scripts_for_settings(&[chapter_scripts::problem]);

const PATTERN: Plot<VectorClocks> =
    Plot::new("The pattern", "", |run, story| tell(run, story, chapter_2::pattern))
        .further(&[SPLIT]);

const SPLIT: Further<VectorClocks> = Further::unplaced(
    split_run::AFTER_SPLIT,
    "Play it with a split network",
    "skip=all&do=5ms.split.S1~10ms.like.S1.B~12ms.like.S2.C~1300ms.heal",
    |run, story| tell(run, story, split_run::tell),
)
.opening_with("This is a new run, in which the network splits before the likes.")
.with_script_overrides(&[chapter_scripts::split]);

const LIMIT: Plot<VectorClocks> = Plot::new(
    "Where it breaks",
    "merge=add&users=4&gossip=off&skip=all&\
     do=10ms.like.S1.D~20ms.sync.S1~40ms.like.S1.B~42ms.like.S2.C~60ms.sync.S1",
    |run, story| tell(run, story, chapter_3::limit),
)
.scripts_for_settings(&[chapter_scripts::limit])
.further(&[SAFE_MERGE]);

const SAFE_MERGE: Further<VectorClocks> = Further::new(
    chapter_3::SAFE_MERGE,
    7,
    "Play it with the safe merge",
    "users=4&gossip=off&skip=all&do=10ms.like.S1.D~20ms.sync.S1~40ms.like.S1.B~\
     42ms.like.S2.C~60ms.sync.S1~80ms.sync.S2",
    |run, story| tell(run, story, chapter_3::safe_merge),
)
.opening_with("This is a new run, with the same three likes and the safe merge.")
.starting_after(6)
.with_script_overrides(&[chapter_scripts::safe_merge]);

pub(super) const WORDS: &[ColoredWord] = &[
    ColoredWord::for_node("Server 1", Color::Id(0), "S1"),
    ColoredWord::for_node("Server 2", Color::Id(1), "S2"),
    ColoredWord::for_node("S1", Color::Id(0), "S1"),
    ColoredWord::for_node("S2", Color::Id(1), "S2"),
    ColoredWord::new("User B", Color::Id(0)),
    ColoredWord::new("User C", Color::Id(1)),
    ColoredWord::new("User D", Color::Id(0)),
    ColoredWord::new("overwritten", Color::Bad),
    ColoredWord::new("concurrent", Color::Warn),
    ColoredWord::new("newer", Color::Answer),
    ColoredWord::new("equal", Color::Ink),
    ColoredWord::new("2 likes", Color::Answer),
    ColoredWord::new("3 likes", Color::Answer),
    ColoredWord::new("counts it twice", Color::Bad),
];

/// Lets `chapter` write its parts, and colors the users and the counts that [`WORDS`] lacks.
fn tell(
    run: &Run,
    story: &mut Telling,
    chapter: fn(&Facts, &mut Telling) -> Option<()>,
) -> Option<()> {
    let facts = Facts::find(run);
    let fits = chapter(&facts, story);
    story.parts.iter_mut().for_each(|part| color_counts_and_users(&facts, part));
    fits
}
