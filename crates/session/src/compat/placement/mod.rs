//! Tells a static chapter in a run whose settings or interventions the reader has changed. Only
//! outside patterns have such chapters, and `tests/released/retellings.rs` pins what they get.
//!
//! Each part is placed at the moment that corresponds to its own (`anchors.rs`). It keeps its text
//! if the pattern vouches for it there (`swaps.rs`), and otherwise gets the text of the adaptive
//! story (`departures.rs`). The result is an ordinary `Telling`, as for any other chapter.

mod anchors;
mod departures;
mod swaps;

use crate::first_difference;
use crate::lesson::retelling::{Retellings, Retold};
use crate::lesson::storyboard::{Chapter, Part, Storyboard};
use crate::lesson::telling::ELSEWHERE;
use crate::lesson::telling::{self, ToldPart, labels};
use crate::lesson::{About, AnyLesson, Group, Kind};
use crate::link::Link;
use crate::run::Trace;
use crate::run::trace::{NarratedPart, Question};
use anchors::Runs;
use std::cell::RefCell;
use std::rc::Rc;
use what_if::scripts::{scripted, with_settings_of};

/// A chapter as a changed run tells it.
pub(crate) struct Placed {
    pub telling: telling::Telling,
    /// Its parts as the trace lists them, with the questions of the adaptive story.
    pub narrated: Vec<NarratedPart>,
}

/// A part in a changed run.
struct Telling {
    part: Part,
    /// The index of the written part that it stands for.
    origin: Option<usize>,
    retold: Option<Retold>,
    /// The question that the adaptive story asks here.
    question: Option<Question>,
}

/// The moment of a written part in a changed run, and its edits if it is true there.
type Anchor = Option<(u32, Option<Retold>)>;

struct Placer<'t> {
    storyboard: &'static Storyboard,
    chapter: &'static Chapter,
    about: About,
    retellings: Retellings,
    runs: Runs<'t>,
    /// The first event at which the run differs by more than the settings above the scene.
    departure: u32,
    /// Whether the reader has chosen another option, and not only other numbers.
    has_other_option: bool,
}

/// Tells the chapter with this index in `trace`, the run of `link`, which has its adaptive story.
/// If `further` is the index of a part, `link` is a change of that part's further run.
pub(crate) fn place(
    lesson: &'static dyn AnyLesson,
    (index, further): (usize, Option<usize>),
    link: &Link,
    trace: &Trace,
) -> Option<Placed> {
    let (storyboard, pattern) = (lesson.storyboard()?, &link.pattern);
    let chapter = storyboard.chapters.get(index)?;
    let (own, scripted) = match further {
        Some(part) => {
            let (own, _) = chapter.parts.get(part)?.further_run(pattern)?;
            (own.clone(), own)
        }
        None => {
            let values = lesson.params().resolve(&link.params).0;
            (chapter.link(pattern), scripted(lesson, (index, None), &values).pop()?)
        }
    };
    let params = lesson.params();
    let [theirs, ours] = [&own, link].map(|it| params.resolve(&it.params).0);
    let mut options = params.iter().filter(|param| matches!(param.kind, Kind::Choice(_)));
    let is_shown = |name: &str| storyboard.settings.iter().any(|(other, _)| *other == name);
    let has_other_option =
        options.any(|it| is_shown(it.name) && theirs.get(it.name) != ours.get(it.name));
    let own = written_run(lesson, own);
    let placer = Placer {
        storyboard,
        chapter,
        about: lesson.about(),
        retellings: lesson.retellings(),
        runs: Runs { own: &own, changed: trace },
        has_other_option,
        departure: departure(lesson, storyboard, scripted, (link, trace)),
    };
    let tellings = match further {
        Some(part) => placer.tell_further_run(part)?,
        None => placer.tell(placer.anchors()),
    };
    Some(placer.finish(tellings))
}

/// Returns the run of `link` with its adaptive story. The latest is memoized, because each step of
/// a drag compares with the same run.
fn written_run(lesson: &'static dyn AnyLesson, link: Link) -> Rc<Trace> {
    type Run = (&'static dyn AnyLesson, Link, Rc<Trace>);
    thread_local! {
        static LATEST: RefCell<Option<Run>> = const { RefCell::new(None) };
    }
    let known = LATEST.take().filter(|it| std::ptr::eq(it.0, lesson) && it.1 == link);
    let run = || {
        let mut trace = lesson.run(&link);
        (crate::story::narration::narration().add_narrator)(&mut trace);
        Rc::new(trace)
    };
    let trace = known.map_or_else(run, |(.., trace)| trace);
    LATEST.set(Some((lesson, link, trace.clone())));
    trace
}

/// Returns the first event of the run that a pattern's retellings cannot vouch for. They assume
/// the link `scripted` with any settings above the scene. Added faults and another network matter
/// only once they take effect, but a text may state any other setting from the start.
fn departure(
    lesson: &dyn AnyLesson,
    storyboard: &Storyboard,
    scripted: Link,
    (link, trace): (&Link, &Trace),
) -> u32 {
    let names: Vec<&str> = storyboard.settings.iter().map(|(name, _)| *name).collect();
    let assumed = with_settings_of(lesson, &names, scripted, link);
    if assumed.same_run_in_any_order(link) {
        return u32::MAX;
    }
    let params = lesson.params();
    let [theirs, ours] = [&assumed, link].map(|it| params.resolve(&it.params).0);
    let mut stated = params.iter().filter(|it| it.group != Group::Network && it.name != "seed");
    let is_same = stated.all(|it| !it.applies(&ours) || theirs.get(it.name) == ours.get(it.name));
    let has_script = assumed.acts.iter().all(|act| link.acts.contains(act));
    if !is_same || !has_script || assumed.skips != link.skips {
        return 0;
    }
    first_difference(&lesson.run(&assumed), trace).unwrap_or(u32::MAX)
}

impl Placer<'_> {
    /// Returns the written parts that are shown in the chapter's own run. They come first.
    fn own_parts(&self) -> &'static [Part] {
        let is_own = |part: &&Part| part.further_run(self.runs.own.pattern).is_none();
        &self.chapter.parts[..self.chapter.parts.iter().take_while(is_own).count()]
    }

    /// Places the parts that are still true, and then the others in the gaps between them.
    fn anchors(&self) -> Vec<Anchor> {
        let parts = self.own_parts();
        let events: Vec<u32> = parts.iter().map(|part| part.event).collect();
        let candidates = |index: usize| self.runs.candidates(events[index], &events[index + 1..]);
        let candidates: Vec<Vec<u32>> = (0..parts.len()).map(candidates).collect();
        let event_of = |anchor: &Anchor| anchor.as_ref().map(|(event, _)| *event);
        let mut anchors: Vec<Anchor> = Vec::new();
        for (part, candidates) in parts.iter().zip(&candidates) {
            let earliest = anchors.iter().rev().find_map(event_of).unwrap_or(0);
            anchors.push(self.retold(part, earliest, candidates));
        }
        for (index, candidates) in candidates.iter().enumerate() {
            let earliest = anchors[..index].iter().rev().find_map(event_of).unwrap_or(0);
            let latest = anchors[index..].iter().find_map(event_of).unwrap_or(u32::MAX);
            let event = candidates.iter().find(|it| (earliest..=latest).contains(it));
            anchors[index] = anchors[index].take().or(event.map(|event| (*event, None)));
        }
        anchors
    }

    /// Returns the first of `candidates`, from `earliest` on, at which `part` is true.
    fn retold(&self, part: &Part, earliest: u32, candidates: &[u32]) -> Anchor {
        let trace = self.runs.changed;
        let is_self_placed = self.retellings.self_placed.contains(&part.id);
        let events =
            if is_self_placed { (0..=trace.last()).collect() } else { candidates.to_vec() };
        let mut events = events.into_iter().filter(|it| (earliest..self.departure).contains(it));
        events.find_map(|at| Some((at, Some((self.retellings.retell)(part.id, trace, at)?))))
    }

    /// Returns the written part with this index at `event`, with the edits of `retold`.
    fn retelling(&self, index: usize, event: u32, retold: Retold) -> Telling {
        let mut part = Part { event, ..swaps::retell(&self.chapter.parts[index], &retold) };
        if retold.drops_cues {
            part.cues = self.layout_cues(part.cues);
        }
        Telling { part, origin: Some(index), retold: Some(retold), question: None }
    }

    /// Returns the written part with this index as it is, for a run that does not show it.
    fn elsewhere(&self, index: usize) -> Telling {
        let part = Part { event: ELSEWHERE, ..self.chapter.parts[index] };
        Telling { part, origin: Some(index), retold: None, question: None }
    }

    fn layout_cues(&self, cues: &[&'static str]) -> &'static [&'static str] {
        labels(cues.iter().copied().filter(|cue| self.retellings.layout_cues.contains(cue)))
    }

    /// Returns the chapter's parts for a change of the further run of the part with this index.
    fn tell_further_run(&self, index: usize) -> Option<Vec<Telling>> {
        let (part, trace) = (&self.chapter.parts[index], self.runs.changed);
        let candidates = self.runs.candidates(part.further_run(trace.pattern)?.1, &[]);
        let mut telling = match self.retold(part, 0, &candidates) {
            Some((event, Some(retold))) => self.retelling(index, event, retold),
            _ => self.stand_in_for_further_run(index, candidates.first().copied())?,
        };
        telling.part.runs = part.runs;
        let mut all: Vec<Telling> =
            (0..self.chapter.parts.len()).map(|index| self.elsewhere(index)).collect();
        all[index] = telling;
        Some(all)
    }

    fn finish(&self, mut tellings: Vec<Telling>) -> Placed {
        drop_unanswered_questions(&mut tellings);
        let is_adaptive = tellings.iter().all(|it| it.origin != Some(0));
        let opening = tellings.iter().find(|it| it.origin.is_some() && it.part.event != ELSEWHERE);
        let cues = match opening {
            _ if is_adaptive => &[][..],
            Some(Telling { retold: Some(retold), .. }) if !retold.drops_cues => self.chapter.cues,
            _ => self.layout_cues(self.chapter.cues),
        };
        let mut chapter = telling::Telling::from(&Chapter { cues, parts: &[], ..*self.chapter });
        chapter.parts = tellings.iter().map(|it| self.told_part(it)).collect();
        let mut narrated = chapter.narrated();
        for (part, telling) in narrated.iter_mut().zip(&tellings) {
            part.predict = part.predict.take().or_else(|| telling.question.clone());
        }
        Placed { telling: chapter, narrated }
    }

    fn told_part(&self, telling: &Telling) -> ToldPart {
        let mut part = ToldPart::from(&telling.part);
        part.origin = telling.origin;
        if let Some(retold) = &telling.retold {
            let words = self.storyboard.words.iter();
            part.words = words.filter_map(|word| swaps::word(word, retold)).collect();
        }
        part
    }
}

/// Drops each quiz that its written successor does not answer. Also drops each question that would
/// show under another part at its event, or that is decided only after the chapter's end.
fn drop_unanswered_questions(tellings: &mut [Telling]) {
    let end = tellings.iter().map(|it| it.part.event).rfind(|event| *event != ELSEWHERE);
    for index in 0..tellings.len() {
        let (event, origin) = (tellings[index].part.event, tellings[index].origin);
        let is_alone = tellings.iter().filter(|it| it.part.event == event).count() == 1;
        let next = tellings.get(index + 1).filter(|next| next.retold.is_some());
        let is_answered = next.is_some_and(|next| next.origin == origin.map(|it| it + 1));
        let is_last_here = tellings.get(index + 1).is_none_or(|next| next.part.event > event);
        tellings[index].part.quiz.take_if(|_| !(is_alone && is_answered));
        let is_left_open = |it: &Question| it.answer.is_none_or(|(_, decided)| Some(decided) > end);
        tellings[index].question.take_if(|it| !is_last_here || is_left_open(it));
    }
}
