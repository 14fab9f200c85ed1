//! Checks that the reader stays in the chapter and at the part when a setting changes.

use super::open;
use super::placed::outcome;
use super::walk::set;
use lesson::link::Link;
use lesson::storyboard::Part;
use lesson::telling::ToldPart;
use lesson::{AnyLesson, Kind, Param, Value, Values};
use session::{Move, Play, Session, UndoHistory};
use test_catalog::{catalog, has_quotas};

/// The percentage of each pattern's steps that must keep the part.
const PARTS_KEPT: usize = 90;
/// The percentage of all steps with an unchanged outcome that must keep the part's wording. After
/// the others, `placed.rs` demands new words.
const WORDINGS_KEPT: usize = 80;

/// The effect of one step of a setting on the part that the reader is at.
struct Step {
    /// Whether the reader is at the same part, with the same layout.
    keeps_part: bool,
    keeps_words: bool,
    keeps_outcome: bool,
}

/// Returns the values one step down and up: 1 for a count or a threshold, ten points of drift, and
/// a fifth for an amount or a duration.
fn steps(param: &Param, values: &Values) -> Vec<String> {
    let (least, most) = param.range_for(values);
    let value = match (param.kind, values.get(param.name)) {
        // The isolation levels are the only choice with an order.
        (Kind::Choice(levels), Value::Choice(now)) if param.name == "level" => {
            let pairs = levels.windows(2).filter(|pair| pair.iter().any(|it| it.0 == now));
            return pairs.flatten().filter(|it| it.0 != now).map(|it| it.0.to_string()).collect();
        }
        (Kind::Choice(_), _) => return Vec::new(),
        (_, Value::Number(number)) => number,
        (_, Value::Span(span)) => span.0 as i64,
        _ => return Vec::new(),
    };
    let step = match param.name {
        "phi" | "alert" => 10,
        "skew" => 100_000,
        _ if most > 300 => (value / 5).max(1),
        _ => 1,
    };
    let near = [value - step, value + step].into_iter().filter(|it| (least..=most).contains(it));
    near.map(|it| param.text(param.value_from_amount(it))).collect()
}

/// Returns the words of a part's title and text, without its numbers, its nodes' letters, and the
/// endings and conjunctions that depend on them.
pub fn words(part: &ToldPart) -> Vec<String> {
    const NUMBERS: &str = "one two three four five six seven eight nine second third fourth both \
                           all and or ms";
    let text = format!("{} {}", part.title, part.text).to_lowercase().replace("replies", "reply");
    let is_number = |word: &&str| {
        word.len() < 2
            || word.contains(|it: char| it.is_ascii_digit())
            || NUMBERS.split(' ').any(|number| number == *word)
    };
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|word| !is_number(word));
    words.map(|word| word.trim_end_matches('s').to_string()).collect()
}

/// Returns a session at each part of the chapter with this index.
fn at_each_part(lesson: &dyn AnyLesson, index: usize) -> Vec<Session> {
    let (pattern, chapter) = (lesson.about().name, lesson.storyboard().unwrap().chapters[index]);
    let link = |(index, part): (usize, &Part)| match part.further_run(pattern) {
        Some((link, _)) => link,
        None => chapter.part_link(pattern, index),
    };
    chapter.parts.iter().enumerate().map(link).map(open).collect()
}

/// Makes each step of each setting at each part.
fn step_at_each_part(lesson: &dyn AnyLesson) -> Vec<Step> {
    let (storyboard, mut all) = (lesson.storyboard().unwrap(), Vec::new());
    let layout = |session: &Session| {
        let mut cues = session.story().scene_options().cues;
        cues.retain(|cue| lesson.story().unwrap().layout_cues().contains(cue));
        cues
    };
    for (index, chapter) in storyboard.chapters.iter().enumerate() {
        let shown =
            storyboard.shown_settings.iter().filter(|it| !chapter.hidden_settings.contains(&it.0));
        for (position, start) in at_each_part(lesson, index).iter().enumerate() {
            let (params, values) = (&start.declared.params, &start.declared.values);
            let params = shown.clone().filter_map(|(name, _)| params.get(name));
            for param in params.filter(|param| param.applies(values)) {
                for text in steps(param, values) {
                    let next = set(start, param.name, &text);
                    assert_eq!(next.chapter().map(|it| it.0), Some(index), "{}", next.link);
                    let keeps_part = next
                        .story()
                        .written_part_index(next.story().panel_content().stop_number - 1)
                        == Some(position)
                        && layout(&next) == layout(start);
                    let keeps_words =
                        words(next.story().part().unwrap()) == words(start.story().part().unwrap());
                    let keeps_outcome = outcome(&next.trace) == outcome(&start.trace);
                    all.push(Step { keeps_part, keeps_words, keeps_outcome });
                }
            }
        }
    }
    all
}

#[test]
fn one_step_of_a_setting_keeps_the_chapter_and_mostly_the_part_and_its_wording() {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().collect();
    let cases = crate::parallel_map(&lessons, |lesson| step_at_each_part(*lesson));
    let mut alike = Vec::new();
    for (name, steps) in lessons.iter().map(|lesson| lesson.about().name).zip(cases) {
        if !has_quotas(name) {
            continue;
        }
        let share = 100 * steps.iter().filter(|it| it.keeps_part).count() / steps.len().max(1);
        assert!(share >= PARTS_KEPT, "{name}: {share}% of {} steps keep the part", steps.len());
        alike.extend(steps.into_iter().filter(|it| it.keeps_outcome));
    }
    let kept = alike.iter().filter(|it| it.keeps_part && it.keeps_words).count();
    println!("{kept} of {} steps keep the wording", alike.len());
    assert!(100 * kept / alike.len() >= WORDINGS_KEPT);
}

#[test]
fn every_option_of_a_setting_keeps_the_chapter() {
    for lesson in catalog().iter() {
        let storyboard = lesson.storyboard().unwrap();
        for (index, chapter) in storyboard.chapters.iter().enumerate() {
            let start = open(chapter.link(lesson.about().name));
            let shown = storyboard.shown_settings.iter();
            let shown = shown.filter(|(name, _)| !chapter.hidden_settings.contains(name));
            for param in shown.filter_map(|(name, _)| start.declared.params.get(name)) {
                let Kind::Choice(options) = param.kind else { continue };
                for (option, _) in options {
                    let next = set(&start, param.name, option);
                    assert_eq!(next.chapter().map(|it| it.0), Some(index), "{}", next.link);
                }
            }
        }
    }
}

fn id(session: &Session) -> &'static str {
    session.story().part().unwrap().id
}

#[test]
fn a_shared_link_opens_the_same_chapter_and_part() {
    let changed = set(&open(Link::parse("quorum?at=20.1")), "r", "4");
    let opened = open(Link::parse(&changed.share().to_url_safe()));
    assert_eq!((id(&changed), id(&opened)), ("newest-wins", "newest-wins"));
    assert_eq!(
        (opened.story().panel_content().stop_number, opened.story().panel_content().total_stops),
        (6, 9)
    );
    assert_eq!(opened.complaints().count(), 0);
    assert!(
        !set(&changed, "r", "3").link.has_notes_or_origin(),
        "the chapter's own run needs no note"
    );
    assert!(super::adaptive(Link::parse("quorum?r=4")).chapter().is_none());
    assert_eq!(open(Link::parse("quorum?r=4&note=chapter.9")).complaints().count(), 1);
}

#[test]
fn the_reader_returns_to_a_part_that_a_change_had_removed() {
    let without = set(&open(Link::parse("quorum?at=19")), "r", "1");
    assert_eq!(id(&without), "asks-every-clinic");
    assert_eq!(id(&set(&without, "r", "4")), "replies-disagree");
}

#[test]
fn a_changed_chapter_leads_on_to_the_next_which_has_its_own_settings() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let start = open(Link::of(lesson.about().name));
        let Some(next) = lesson.storyboard().unwrap().chapters.get(2) else { continue };
        let (params, values) = (&start.declared.params, &start.declared.values);
        let params =
            start.storyboard().unwrap().shown_settings.iter().filter_map(|it| params.get(it.0));
        let mut changes = params.filter_map(|it| Some((it.name, steps(it, values).pop()?)));
        let (name, text) = changes.next().unwrap_or(("seed", "2".to_string()));
        let mut session = set(&start, name, &text);
        for _ in 0..80 {
            if session.chapter().unwrap().0 == 1 {
                session = session.update(&catalog, Play::NextPart);
            }
        }
        assert!(session.link.same_run(&next.link(&start.link.pattern)));
        assert!(
            session.story().is_unchanged_original()
                && session.story().own_settings_note().is_some(),
            "{}",
            session.link
        );
    }
}

#[test]
fn back_from_a_further_run_returns_to_the_readers_run() {
    let changed = set(&open(Link::parse("quorum?at=24")), "read_repair", "off");
    let changed = changed.update(&catalog(), Move::End);
    let (last, mut further) = (id(&changed), changed.update(&catalog(), Move::Part(1)));
    assert_eq!((id(&further), further.link.param("r")), ("choose-quorums", Some("1")));
    further = further.update(&catalog(), Move::Part(-1));
    assert_eq!((id(&further), further.link.param("read_repair")), (last, Some("off")));
}

#[test]
fn the_chapter_goes_on_with_its_next_part_after_a_fault_in_a_further_run() {
    let run = "federated-query?replicas=1&do=8.826172s.crash.E~8.827172s.restart.E";
    let mut session = open(Link::parse(&format!("{run}&note=chapter.2.live-price")));
    assert!(session.story().is_further_run());
    for _ in 0..20 {
        if session.story().is_further_run() {
            session = session.update(&catalog(), Move::Part(1));
        }
    }
    assert_eq!((id(&session), session.link.param("replicas")), ("falls-behind", None));
}

#[test]
fn a_change_stays_in_its_mode_although_it_matches_another_run() {
    let mode = |session: &Session| {
        let mut undo = UndoHistory::default();
        undo.record_visit(None, &open(session.share()), None);
        undo.mode().clone()
    };
    let story = open(Link::of("vector-clock"));
    let added = set(&story, "merge", "add");
    assert!(added.story().experiment().is_none() && mode(&added) == mode(&story));
    let without_keys = set(&open(Link::of("idempotency")), "keys", "off");
    assert_eq!(without_keys.chapter().map(|it| it.0), Some(1));

    let experiment = open(Link::parse("vector-clock?merge=add"));
    let plain = set(&experiment, "merge", "per-slot-max");
    assert!(plain.chapter().is_none() && plain.story().original_experiment().is_some());
    assert_eq!(mode(&plain), mode(&experiment));
}
