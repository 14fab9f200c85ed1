//! Presents an experiment, one of a pattern's prepared runs. Most declare their own stops. The
//! others open just before their first command or fault, omit the story parts that repeat the
//! default run, and end with a result such as "No guarantee was broken in this run."

use super::place::StoryPlace;
use crate::StoryView;
use export::narrator::is_about_faults;
use lesson::link::Link;
use lesson::narration::ENDING_PART_ID;
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, RecordKind, StoryPart, VerdictStatus};
use lesson::{AnyLesson, Experiment};

/// The `at` value that opens an experiment just before its first stop.
pub(crate) const INTRO: &str = "intro";

/// Returns the link with which the page opens an experiment.
pub fn link_to(lesson: &dyn AnyLesson, experiment: &Experiment) -> Link {
    let link = Link {
        cursor_event: Some(INTRO.to_string()),
        ..experiment.opening_link(lesson.about().name)
    };
    // A chapter with the same run would outrank the experiment.
    let is_chapter = lesson.storyboard().is_some_and(|it| it.chapter_of(&link).is_some());
    link.with_origin(is_chapter.then(|| format!("experiment.{}", experiment.id)))
}

/// Returns the experiment that has the same run as `link`, if any.
pub(crate) fn find(lesson: &dyn AnyLesson, link: &Link) -> Option<&'static Experiment> {
    let is_match = |experiment: &&Experiment| experiment.opening_link(&link.pattern).same_run(link);
    // If `link` has no interventions, skip the experiments that have some, without parsing them.
    // This runs at each step of a slider, and parsing them all would be slow.
    let has_interventions =
        |experiment: &Experiment| experiment.query.split('&').any(|part| part.starts_with("do="));
    let may_match = |it: &&Experiment| {
        !(it.query.is_empty() || link.interventions.is_empty() && has_interventions(it))
    };
    lesson.tables().experiments.iter().filter(may_match).find(is_match)
}

/// Returns the event of the link's first command or fault, or of the first violation if that is
/// earlier. Returns `None` if the link has no command or fault. Message faults do not count.
fn first_own_event(trace: &Trace) -> Option<u32> {
    let own = trace
        .interventions
        .iter()
        .filter(|planned| matches!(planned.source, InterventionSource::Link(_)));
    let is_visible = |event: &u32| trace.record(*event).kind != RecordKind::MessageFault;
    let first = own.filter_map(|planned| planned.event).filter(is_visible).min()?;
    Some(first_violation(trace).map_or(first, |broken| broken.min(first)))
}

/// Returns the first event that an experiment plays.
pub(crate) fn first_told_event(trace: &Trace) -> u32 {
    let parts =
        trace.parts.iter().filter(|part| part.name != ENDING_PART_ID && !is_about_faults(part));
    let first_part = parts.filter_map(|part| part.trigger_event).chain(first_violation(trace));
    first_own_event(trace).or(first_part.min()).unwrap_or(0)
}

fn first_violation(trace: &Trace) -> Option<u32> {
    (0..=trace.last()).find(|at| !trace.record(*at).violated_guarantees.is_empty())
}

/// Removes the story parts that add nothing to an experiment: those before `first_own_event`, and
/// those that repeat the default run `story`. A repeat has the same text and correct answer.
/// The ending always stays.
pub(crate) fn drop_repeats(trace: &mut Trace, story: &Trace) {
    let first = first_own_event(trace).unwrap_or(0);
    trace.parts.retain(|part| part.trigger_event.is_none_or(|at| at >= first));
    let answer = |part: &StoryPart| part.question.as_ref()?.revealed_answer;
    let is_repeat = |part: &StoryPart| {
        story.parts.iter().filter(|it| it.trigger_event.is_some() && it.name != ENDING_PART_ID).any(
            |original| {
                let right = |part| answer(part).map(|(option, _)| option);
                (original.name, &original.text, right(original))
                    == (part.name, &part.text, right(part))
            },
        )
    };
    // Keep a repeated part if its event reveals the answer to another part's question, because its
    // text explains that answer.
    let own = trace.parts.iter().filter(|part| !is_repeat(part));
    let answers: Vec<u32> = own.filter_map(answer).map(|(_, event)| event).collect();
    trace.parts.retain(|part| {
        !is_repeat(part) || part.trigger_event.is_some_and(|at| answers.contains(&at))
    });
}

impl<'s> StoryView<'s> {
    /// Returns the experiment that this run belongs to. A chapter is not an experiment.
    pub fn experiment(self) -> Option<&'static Experiment> {
        match *self.place() {
            StoryPlace::Experiment(experiment) | StoryPlace::WithStops { experiment, .. } => {
                Some(experiment)
            }
            _ => None,
        }
    }

    /// Returns the result of an experiment in a sentence, once it has been played to its end.
    pub fn experiment_result(self) -> Option<String> {
        self.experiment().filter(|_| self.cursor() == self.trace().last())?;
        let (statements, verdicts) =
            (self.trace().plain_statements(), self.trace().verdicts.iter());
        let broken = verdicts.filter(|it| matches!(it.status, VerdictStatus::Broken(..)));
        let unjudged = self.trace().verdicts.iter().find_map(|it| match &it.status {
            VerdictStatus::Unjudged(why) => Some((it.title, why)),
            _ => None,
        });
        Some(match (statements.most_important(broken), unjudged) {
            (Some(verdict), _) => format!("{}.", statements.violation_headline(verdict)),
            (None, Some((title, why))) => {
                format!("No guarantee was broken in this run. “{title}” is not judged: {why}.")
            }
            (None, None) => "No guarantee was broken in this run.".to_string(),
        })
    }

    /// Like [`experiment_result`](crate::StoryView::experiment_result), but with the story's
    /// ending, which tells each broken guarantee and each failed request. Declared stops end with
    /// their own result.
    pub fn experiment_ending(self) -> Option<String> {
        let result = self.experiment_result().filter(|_| self.declared_stops().is_empty())?;
        let Some(ending) = self.trace().parts.iter().find(|part| part.name == ENDING_PART_ID)
        else {
            return Some(result);
        };
        Some(match first_violation(self.trace()) {
            Some(_) => ending.text.clone(),
            None if ending.text.contains(&result) => ending.text.clone(),
            None if result.starts_with(&ending.text) => result,
            None => format!("{} {result}", ending.text),
        })
    }

    /// Returns the event at which an experiment opens, which is just before the link's first
    /// command or fault. If the link has neither, the experiment opens just before the first story
    /// part. It never opens past a violation.
    pub(crate) fn setup(self) -> u32 {
        let first = match *self.place() {
            StoryPlace::WithStops { first_told, .. } => first_told,
            _ => first_told_event(self.trace()),
        };
        first.saturating_sub(1).max(self.teaching().opening())
    }

    /// Returns the event just before the first declared stop, or else the [setup](Self::setup).
    pub(crate) fn intro(self) -> u32 {
        let first = self.declared_stops().first().and_then(|stop| stop.trigger_event);
        first.map_or_else(|| self.setup(), |event| event.saturating_sub(1))
    }

    /// Whether the cursor is at the last event, or has reached an experiment's last declared stop.
    pub fn is_at_story_end(self) -> bool {
        let is_told = self.follows_story() && self.next_note().is_none();
        let last_stop =
            self.declared_stops().last().and_then(|stop| stop.trigger_event).filter(|_| is_told);
        self.cursor() >= last_stop.unwrap_or(self.trace().last())
    }

    pub(crate) fn declared_stops(self) -> &'s [StoryPart] {
        let has_stops = matches!(*self.place(), StoryPlace::WithStops { .. } | StoryPlace::Found);
        if has_stops { &self.trace().parts } else { &[] }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::{Action, Edit, Move, Session};

    fn open(link: Link) -> Session {
        Session::open(&catalog(), link).expect("a known pattern")
    }

    /// Returns `experiment` as it is told if it declares no stops.
    fn without_stops(lesson: &dyn AnyLesson, experiment: Session) -> Session {
        let mut trace = lesson.run(&experiment.link);
        crate::story::narration::tell_experiment(lesson, &mut trace);
        Session { trace: trace.into(), ..experiment }
    }

    /// Checks that `experiment` keeps the story parts that are new and omits those that repeat the
    /// default run `story`. `whole` is the experiment's run with all of its parts. Returns the
    /// number of omitted parts.
    fn assert_keeps_only_new_parts(experiment: &Session, whole: &Trace, story: &Trace) -> usize {
        let (kept, link) = (&experiment.trace.parts, &experiment.link);
        let answer = |part: &StoryPart| part.question.as_ref()?.revealed_answer;
        let option = |part: &StoryPart| answer(part).map(|(option, _)| option);
        let mut dropped = 0;
        for (part, at) in whole.parts.iter().filter_map(|part| Some((part, part.trigger_event?))) {
            let mut originals = story
                .parts
                .iter()
                .filter(|it| it.trigger_event.is_some() && it.name != ENDING_PART_ID);
            let original = originals.find(|it| it.name == part.name && it.text == part.text);
            let is_new =
                original.is_none_or(|it| it.text != part.text || option(it) != option(part));
            if kept.iter().any(|it| (it.name, it.trigger_event) == (part.name, part.trigger_event))
            {
                let explains = kept.iter().filter_map(answer).any(|(_, event)| event == at);
                assert!(is_new || explains, "{link} repeats {}", part.name);
            } else {
                assert!(!is_new || at <= experiment.story().setup(), "{link} omits {}", part.name);
                dropped += 1;
            }
        }
        dropped
    }

    #[test]
    fn suggested_experiments_open_before_anything_breaks_and_end_with_their_result() {
        let (mut skipped, mut dropped) = (0, 0);
        for lesson in catalog().iter() {
            let story = lesson.run(&Link::of(lesson.about().name));
            for id in
                lesson.storyboard().map_or(&[][..], |storyboard| storyboard.suggested_experiments)
            {
                let experiment = lesson.experiment(id).expect("an experiment");
                let session = open(link_to(lesson, experiment));
                assert_eq!(session.story().experiment().map(|it| it.id), Some(experiment.id));
                assert_eq!(session.complaints().count(), 0, "{id}");
                let past = &session.trace.records[..=session.cursor() as usize];
                assert!(past.iter().all(|record| record.violated_guarantees.is_empty()), "{id}");
                assert_eq!(session.story().experiment_result(), None, "{id}");
                assert!(
                    session.update(&catalog(), Move::End).story().experiment_result().is_some()
                );
                assert_ne!(session.share().cursor_event.as_deref(), Some(INTRO), "{id}");
                skipped += session.cursor();

                let stored = open(Link { cursor_event: None, ..link_to(lesson, experiment) });
                assert_eq!(
                    stored.cursor(),
                    stored.trace.opening_event,
                    "a stored link keeps its moment"
                );
                let adaptive = without_stops(lesson, stored);
                dropped +=
                    assert_keeps_only_new_parts(&adaptive, &lesson.run(&adaptive.link), &story);
            }
        }
        assert!(dropped > 24, "{dropped} parts");
        assert!(skipped > 100, "{skipped} events");
    }

    #[test]
    fn only_the_parts_that_differ_from_the_story_are_kept() {
        let lesson = catalog().get("quorum").expect("a pattern");
        let (story, link) =
            (lesson.run(&Link::of("quorum")), Link::parse("quorum?read_repair=off"));
        let (mut same, mut other) = (lesson.run(&Link::of("quorum")), lesson.run(&link));
        drop_repeats(&mut same, &story);
        assert!(
            same.parts
                .iter()
                .all(|part| part.trigger_event.is_none() || part.name == ENDING_PART_ID)
        );
        let all = other.parts.len();
        drop_repeats(&mut other, &story);
        assert!((1..all).contains(&other.parts.len()), "{} of {all}", other.parts.len());
    }

    #[test]
    fn the_way_back_to_the_story_leads_to_the_part_that_was_left() {
        let catalog = catalog();
        let visit = |from: &Session, link| from.update(&catalog, Action::Open(Box::new(link)));
        for lesson in catalog.iter() {
            let (name, Some(storyboard)) = (lesson.about().name, lesson.storyboard()) else {
                continue;
            };
            let experiments =
                storyboard.suggested_experiments.iter().filter_map(|id| lesson.experiment(id));
            let links = experiments.map(|experiment| experiment.opening_link(name));
            let links: Vec<Link> = links.filter(|it| storyboard.chapter_of(it).is_none()).collect();
            let Some(first) = links.first() else { continue };
            assert_eq!(open(first.clone()).story().story_link(), Link::of(name));
            for chapter in storyboard.chapters {
                let left = open(chapter.link(name)).update(&catalog, Move::Part(1));
                let away = links.iter().fold(left.clone(), |it, link| visit(&it, link.clone()));
                let back = visit(&away, away.story().story_link());
                assert_eq!(
                    back.story().place_in_story(),
                    left.story().place_in_story(),
                    "{}",
                    left.link
                );
            }
        }
    }

    #[test]
    fn a_changed_chapter_is_remembered_until_the_run_is_reset() {
        let catalog = catalog();
        let crash = |session: &Session| session.update(&catalog, Edit::Add("crash.B".into()));
        let changed = crash(&open(Link::parse("quorum?at=10")));
        assert_eq!(changed.chapter().map(|(index, _)| index), Some(1));
        assert_eq!(crash(&changed).link.origin(), Some("chapter.2"));
        assert!(!changed.update(&catalog, Edit::Reset).story().is_changed());
    }
}
