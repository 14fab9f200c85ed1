//! Declares a pattern's chapters, and derives its [`Storyboard`] from their unchanged runs.

use super::{
    AnimationOrder, FaultOrRepair, Further, KeyMoment, Outage, Outcome, Recovery, RuleOffText, Run,
    Telling, ToldPart,
};
use crate::lesson::storyboard::{Chapter, ColoredWord, Part, Storyboard};
use crate::lesson::{Lesson, Params, Values};
use crate::link::Link;
use crate::link::params::Outline;
use crate::run::Trace;
use crate::run::limits::EVENTS_MAX;
use crate::run::recorder::derive_with;
use std::ops::Range;
use std::sync::OnceLock;

type Texts = &'static [&'static str];
type Pairs = &'static [(&'static str, &'static str)];

/// Writes parts in order. Returns `None` at the first fact that it has no words for.
pub type WritePartsFn<L> = fn(&Run<'_, L>, &mut Telling) -> Option<()>;

/// Returns the `do=` and `skip=` with which a run makes its point under these settings, or `None`
/// if its own do.
pub type ScriptOverride<L> = fn(&L) -> Option<String>;

pub(super) type Meaning<L> = fn(&Run<'_, L>, &FaultOrRepair, u32) -> Option<String>;
pub(super) type OutageFn<L> = fn(&Run<'_, L>, &Outage<'_>, &mut Telling) -> Option<Recovery>;
type Requests<L> = fn(&Run<'_, L>) -> Vec<(u32, String)>;

/// Events that only repeat what the reader has seen: the id of the part that they lead to, their
/// numbers in its unchanged run, and a clause that says what happens in them. `3..7` leads from the
/// picture of event 3 to that of event 7.
pub type RepeatedEvents = (&'static str, Range<u32>, &'static str);

/// A chapter: its prepared run, and the function that tells it or any change of it.
pub struct Plot<L: Lesson> {
    /// The chapter without its parts.
    chapter: Chapter,
    tell: WritePartsFn<L>,
    scripts: &'static [ScriptOverride<L>],
    further: &'static [Further<L>],
}

impl<L: Lesson> Plot<L> {
    /// Creates a chapter. `query` is its link without the pattern's name.
    pub const fn new(title: &'static str, query: &'static str, tell: WritePartsFn<L>) -> Self {
        let chapter = Chapter {
            title,
            query,
            cues: &[],
            hidden_settings: &[],
            hides_mechanism: false,
            parts: &[],
        };
        Plot { chapter, tell, scripts: &[], further: &[] }
    }

    /// Sets the [chapter's cues](Chapter::cues). Its function may replace them.
    pub const fn cues(mut self, cues: Texts) -> Self {
        self.chapter.cues = cues;
        self
    }

    /// Sets the [settings that are not shown](Chapter::hidden_settings) above the scene.
    pub const fn hiding_settings(mut self, names: Texts) -> Self {
        self.chapter.hidden_settings = names;
        self
    }

    /// Hides the [diagram's labels](Chapter::hides_mechanism) that would show the mechanism.
    pub const fn hiding_mechanism(mut self) -> Self {
        self.chapter.hides_mechanism = true;
        self
    }

    /// Sets the scripts for other settings. A change of a setting writes the first into the link.
    /// The others are those of earlier releases, which still count as the chapter's.
    pub const fn scripts_for_settings(self, scripts: &'static [ScriptOverride<L>]) -> Self {
        Plot { scripts, ..self }
    }

    /// Sets the runs that may follow the chapter's parts, in order.
    pub const fn further(self, further: &'static [Further<L>]) -> Self {
        Plot { further, ..self }
    }

    fn told(&self, tell: WritePartsFn<L>, trace: &Trace) -> Telling {
        let mut telling = Telling::from(&self.chapter);
        telling.fits = Run::read(trace, |run| tell(run, &mut telling)).flatten().is_some();
        telling.finish();
        telling
    }

    /// Tells the chapter's own run and its further runs.
    fn derive(&self, number: usize) -> Chapter {
        let told = |tell: WritePartsFn<L>, query: &str| {
            let link = Link::parse(&format!("{}?{query}", L::about().name));
            self.told(tell, &derive_with::<L>(&link, EVENTS_MAX, None).finish())
        };
        let mut telling = told(self.tell, self.chapter.query);
        for further in self.further {
            further.entry.append(&mut telling, number, told(further.tell, further.entry.query));
        }
        into_chapter(telling)
    }
}

/// Returns `telling` for a storyboard. Its memory is never freed.
fn into_chapter(telling: Telling) -> Chapter {
    let Telling { title, query, cues, hidden_settings, hides_mechanism, parts, .. } = telling;
    let parts: Vec<Part> = parts.into_iter().map(ToldPart::into_static).collect();
    Chapter { title, query, cues, hidden_settings, hides_mechanism, parts: parts.leak() }
}

/// The chapters of a pattern, and the settings that are shown above its scene.
pub struct Story<L: Lesson> {
    plots: &'static [Plot<L>],
    outcomes: fn(&Run<'_, L>) -> Vec<Outcome>,
    meaning: Meaning<L>,
    outage: Option<OutageFn<L>>,
    rules_off: fn() -> &'static [RuleOffText],
    requests: Requests<L>,
    nouns: Pairs,
    /// The storyboard without its chapters.
    storyboard: Storyboard,
    layout_cues: Texts,
    repetitions: &'static [RepeatedEvents],
    key_moments: &'static [KeyMoment],
    change_order: AnimationOrder,
    chapters: OnceLock<Storyboard>,
}

/// Returns the settings of `L` as links may name them, which depends on its story.
pub(crate) fn link_params<L: Lesson>() -> Params {
    let Some(story) = L::story() else { return L::params() };
    let outline = Outline {
        main_setting_labels: story.storyboard.shown_settings,
        chapter_count: story.plots.len(),
    };
    L::params().with_outline(outline, story.storyboard.value_names)
}

impl<L: Lesson> Story<L> {
    /// Creates a story. `outcomes` returns what the people got, and must accept any run.
    pub const fn new(plots: &'static [Plot<L>], outcomes: fn(&Run<'_, L>) -> Vec<Outcome>) -> Self {
        let storyboard = Storyboard {
            chapters: &[],
            shown_settings: &[],
            value_names: &[],
            colored_words: &[],
            suggested_experiments: &[],
        };
        Story {
            plots,
            outcomes,
            meaning: |_, _, _| None,
            outage: None,
            rules_off: || &[],
            requests: |_| Vec::new(),
            nouns: &[],
            storyboard,
            layout_cues: &[],
            repetitions: &[],
            key_moments: &[],
            change_order: AnimationOrder::DEFAULT,
            chapters: OnceLock::new(),
        }
    }

    /// Sets the function that says what a fault at an event means in this pattern. Its sentence
    /// predicts nothing. For `None`, the session has a general one.
    pub const fn meaning(mut self, meaning: Meaning<L>) -> Self {
        self.meaning = meaning;
        self
    }

    /// Sets the function that tells the reader's crash or cut in any chapter: its effect, the
    /// catch-up and the ending. `outage.rs` has its conventions.
    pub const fn outage(mut self, outage: OutageFn<L>) -> Self {
        self.outage = Some(outage);
        self
    }

    /// Sets the function that lists the texts about switched-off rules. For a rule without one, the
    /// session quotes its pseudocode and its purpose.
    pub const fn rules_off(mut self, rules_off: fn() -> &'static [RuleOffText]) -> Self {
        self.rules_off = rules_off;
        self
    }

    /// Sets the function that lists the requests of the default script that wait for a condition.
    /// It reads the run without the reader's faults. Each request is its line, counted from 1, and
    /// its text in a link, such as `(5, "read.D")`. If a fault stalls such a request or triggers it
    /// early, the link makes it at its usual time.
    ///
    /// The function also reads the changed run. An entry with a time, such as
    /// `(9, "1.1s.crash.C")`, is the script's later fault as that run needs it. Leave it out if the
    /// system would not survive it.
    pub const fn requests(mut self, requests: Requests<L>) -> Self {
        self.requests = requests;
        self
    }

    /// Sets the nouns for the nodes whose names do not fit into a sentence, such as
    /// `("Coordinator", "the coordinator")`. A message's title, up to any colon, can have one too.
    pub const fn nouns(mut self, nouns: Pairs) -> Self {
        self.nouns = nouns;
        self
    }

    /// Sets the [settings above the scene](Storyboard::shown_settings).
    pub const fn settings(mut self, settings: Pairs) -> Self {
        self.storyboard.shown_settings = settings;
        self
    }

    /// Sets the [display names of their values](Storyboard::value_names).
    pub const fn value_names(mut self, names: Pairs) -> Self {
        self.storyboard.value_names = names;
        self
    }

    /// Sets the [colored words](Storyboard::colored_words).
    pub const fn colored_words(mut self, words: &'static [ColoredWord]) -> Self {
        self.storyboard.colored_words = words;
        self
    }

    /// Sets the [experiments to try first](Storyboard::suggested_experiments).
    pub const fn suggested_experiments(mut self, ids: Texts) -> Self {
        self.storyboard.suggested_experiments = ids;
        self
    }

    /// Sets the cues that only choose a layout, and so are true under any text.
    pub const fn layout_cues(mut self, cues: Texts) -> Self {
        self.layout_cues = cues;
        self
    }

    /// Sets the events that playback fast-forwards, whatever their weight in the narration table. A
    /// part may have several ranges.
    ///
    /// Use it to skip what the reader has seen already, where playing to a part would take over
    /// 20 s, or over 15 s in the likes, the bank, the clinics and the failure detectors.
    pub const fn fast_forwarding(mut self, repetitions: &'static [RepeatedEvents]) -> Self {
        self.repetitions = repetitions;
        self
    }

    /// Sets the parts whose pictures are built up in order.
    pub const fn key_moments(mut self, key_moments: &'static [KeyMoment]) -> Self {
        self.key_moments = key_moments;
        self
    }

    /// Refines the order in which the items of a move change.
    pub const fn changing_in(mut self, order: AnimationOrder) -> Self {
        self.change_order = order;
        self
    }

    /// Returns the unchanged chapters. The first call simulates their runs.
    pub fn storyboard(&self) -> &Storyboard {
        self.chapters.get_or_init(|| {
            let plots = self.plots.iter().zip(1..);
            let chapters: Vec<Chapter> = plots.map(|(plot, number)| plot.derive(number)).collect();
            Storyboard { chapters: chapters.leak(), ..self.storyboard }
        })
    }

    fn further_run(&self, (index, part): Place) -> Option<&Further<L>> {
        let id = part?;
        let chapter = &self.storyboard().chapters[index];
        let last = chapter.last_part_of_run(chapter.parts.iter().position(|part| part.id == id)?);
        self.plots[index].further.iter().find(|further| further.id == chapter.parts[last].id)
    }
}

/// The index of a chapter, and the id of a part if its further run is meant.
type Place = (usize, Option<&'static str>);

/// A type-erased [`Story`].
pub trait AnyStory: Sync {
    /// Returns the unchanged chapters.
    fn chapters(&self) -> &'static [Chapter];
    /// Returns the parts that the function of `place` writes for `trace`.
    fn tell(&self, place: Place, trace: &Trace) -> Telling;
    /// Returns what the people got in `trace`.
    fn outcomes(&self, trace: &Trace) -> Vec<Outcome>;
    /// Returns the [meaning](Story::meaning) of a fault at `event`.
    fn fault_meaning(&self, trace: &Trace, fault: &FaultOrRepair, event: u32) -> Option<String>;
    /// Whether it has a function that [tells outages](Story::outage).
    fn tells_outages(&self) -> bool;
    /// Lets that function add its parts to `telling`.
    fn tell_outage(
        &self,
        trace: &Trace,
        outage: &Outage,
        telling: &mut Telling,
    ) -> Option<Recovery>;
    /// Returns the [text](Story::rules_off) about the rule of this line.
    fn rule_off_text(&self, line: &str) -> Option<&'static RuleOffText>;
    /// Returns the [conditional requests](Story::requests) of `trace`.
    fn conditional_requests(&self, trace: &Trace) -> Vec<(u32, String)>;
    /// Returns the [noun](Story::nouns) for the node with this name, if it needs one.
    fn noun_for_node(&self, name: &str) -> Option<&'static str>;
    /// Returns the cues that [only choose a layout](Story::layout_cues).
    fn layout_cues(&self) -> &'static [&'static str];
    /// Returns the events that playback [fast-forwards](Story::fast_forwarding).
    fn fast_forwarded_events(&self) -> &'static [RepeatedEvents];
    /// Returns the [key moments](Story::key_moments) of all chapters.
    fn all_key_moments(&self) -> &'static [KeyMoment];
    /// Returns the [order](Story::changing_in) in which the items of a move change.
    fn change_order(&self) -> AnimationOrder;
    /// Returns the [statement](Further::opening_with) that opens the further run at `place`.
    fn opening_statement(&self, place: Place) -> Option<&'static str>;
    /// Returns the [event](Further::starting_after) after which the further run at `place` starts.
    fn further_run_start(&self, place: Place) -> Option<u32>;
    /// Returns the [scripts](Plot::scripts_for_settings) of `place` under these settings.
    fn scripts_for_settings(&self, place: Place, values: &Values) -> Vec<Option<String>>;
}

impl<L: Lesson> AnyStory for Story<L> {
    fn chapters(&self) -> &'static [Chapter] {
        self.storyboard().chapters
    }

    fn tell(&self, (chapter, further): Place, trace: &Trace) -> Telling {
        let plot = &self.plots[chapter];
        let further = self.further_run((chapter, further));
        plot.told(further.map_or(plot.tell, |further| further.tell), trace)
    }

    fn outcomes(&self, trace: &Trace) -> Vec<Outcome> {
        let read = |run: &Run<L>| {
            let (mut outcomes, world) = ((self.outcomes)(run), run.end.world);
            // A pending `CrashAfter` fault can invalidate predictions about later requests.
            if world.nodes().any(|(id, _)| world.slot(id).sends_until_crash.is_some()) {
                let is_final =
                    |it: &&mut Outcome| it.row.as_ref().is_some_and(|row| row.is_final_state);
                for outcome in outcomes.iter_mut().filter(is_final) {
                    *outcome = outcome.clone().with_remark("A scheduled crash has yet to happen.");
                }
            }
            outcomes
        };
        Run::read(trace, read).unwrap_or_default()
    }

    fn fault_meaning(&self, trace: &Trace, fault: &FaultOrRepair, event: u32) -> Option<String> {
        Run::read(trace, |run| (self.meaning)(run, fault, event))?
    }

    fn tells_outages(&self) -> bool {
        self.outage.is_some()
    }

    fn tell_outage(
        &self,
        trace: &Trace,
        outage: &Outage,
        telling: &mut Telling,
    ) -> Option<Recovery> {
        Run::read(trace, |run| (self.outage?)(run, outage, telling))?
    }

    fn rule_off_text(&self, line: &str) -> Option<&'static RuleOffText> {
        (self.rules_off)().iter().find(|rule| rule.line == line)
    }

    fn conditional_requests(&self, trace: &Trace) -> Vec<(u32, String)> {
        Run::read(trace, self.requests).unwrap_or_default()
    }

    fn noun_for_node(&self, name: &str) -> Option<&'static str> {
        self.nouns.iter().find(|(own, _)| *own == name).map(|(_, noun)| *noun)
    }

    fn layout_cues(&self) -> Texts {
        self.layout_cues
    }

    fn fast_forwarded_events(&self) -> &'static [RepeatedEvents] {
        self.repetitions
    }

    fn all_key_moments(&self) -> &'static [KeyMoment] {
        self.key_moments
    }

    fn change_order(&self) -> AnimationOrder {
        self.change_order
    }

    fn opening_statement(&self, place: Place) -> Option<&'static str> {
        self.further_run(place)?.opening
    }

    fn further_run_start(&self, place: Place) -> Option<u32> {
        self.further_run(place)?.start
    }

    fn scripts_for_settings(
        &self,
        (chapter, further): Place,
        values: &Values,
    ) -> Vec<Option<String>> {
        let plot = &self.plots[chapter];
        let further = self.further_run((chapter, further));
        let settings = L::new(values);
        let scripts = further.map_or(plot.scripts, |further| further.scripts);
        scripts.iter().map(|script| script(&settings)).collect()
    }
}
