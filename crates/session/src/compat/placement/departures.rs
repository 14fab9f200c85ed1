//! Fills a changed chapter from the adaptive story, where the run departs from the chapter's own:
//! in place of a text that is no longer true, for what is new, and for a different ending.

use super::anchors::code;
use super::{Anchor, Placer, Telling, swaps};
use crate::lesson::narration::ENDING;
use crate::lesson::storyboard::Part;
use crate::lesson::telling::label;
use crate::run::Trace;
use crate::run::trace::{NarratedPart, PropertyStatus};
use crate::sim::sorted::sort_by_key;
use export::narrator::{failures, is_about_faults};

/// The title of a part that has only an event's caption and notes.
const CAPTION_TITLE: &str = "In this run";
// The ids of two of the shared narrator's parts.
const DELAY: &str = "fault-delay";
const UNREPAIRED: &str = "fault-unrepaired";

impl Placer<'_> {
    /// Returns the parts of the changed chapter, in order.
    pub(super) fn tell(&self, anchors: Vec<Anchor>) -> Vec<Telling> {
        let further = (anchors.len()..self.chapter.parts.len()).map(|index| self.elsewhere(index));
        let found = anchors.iter().skip(1).flatten().count();
        let mut all = if 2 * found < anchors.len() - 1 {
            self.adaptive_story()
        } else {
            self.changed_story(anchors)
        };
        self.make_ids_unique(&mut all);
        all.extend(further);
        all
    }

    fn adaptive_story(&self) -> Vec<Telling> {
        let opening = self.runs.changed.opening;
        let mut all: Vec<Telling> = occurred(self.runs.changed).map(|it| self.added(it)).collect();
        if all.first().is_none_or(|first| first.part.event > opening) {
            all.insert(0, self.added(&self.caption(opening)));
        }
        all
    }

    fn changed_story(&self, anchors: Vec<Anchor>) -> Vec<Telling> {
        let (count, trace) = (anchors.len(), self.runs.changed);
        let is_closing = |part: &&NarratedPart| part.name == ENDING || part.name == UNREPAIRED;
        let (closing, mut unused): (Vec<_>, Vec<_>) = occurred(trace).partition(is_closing);
        let mut all: Vec<Telling> = Vec::new();
        for (index, anchor) in anchors.into_iter().enumerate() {
            let Some((event, retold)) = anchor else { continue };
            let previous = all.last().filter(|last| last.part.event == event);
            let is_told = previous.is_some();
            // Only parts that were written for one event may share it.
            let written_event = |index: usize| self.chapter.parts[index].event;
            let is_repeat = previous
                .and_then(|it| it.origin)
                .is_some_and(|it| written_event(it) != written_event(index));
            let adaptive = unused.iter().position(|part| part.at == Some(event));
            all.extend(match (retold, adaptive) {
                (Some(retold), _) => Some(self.retelling(index, event, retold)),
                (None, _) if is_repeat => None,
                (None, Some(at)) => Some(self.stand_in(index, unused.remove(at))),
                (None, None) if is_told || (index > 0 && !is_notable(trace, event)) => None,
                (None, None) => Some(self.stand_in(index, &self.caption(event))),
            });
        }
        let ends_alike = all.last().is_some_and(|it| it.is_retelling_of(count - 1));
        unused.retain(|part| self.is_news(part, &all, count));
        if !ends_alike || self.has_other_outcome() {
            unused.extend(closing);
        }
        all.extend(unused.into_iter().map(|part| self.added(part)));
        sort_by_key(&mut all, |it| it.part.event);
        all
    }

    /// Whether the adaptive `part` tells something that the parts `told` leave out. The chapter's
    /// own run shows `count` parts.
    fn is_news(&self, part: &NarratedPart, told: &[Telling], count: usize) -> bool {
        let (Some(event), trace) = (part.at, self.runs.changed) else { return false };
        if event >= self.departure {
            return true;
        }
        // A script delays messages only to stage what its chapter tells.
        if part.name == DELAY || event < trace.opening {
            return false;
        }
        let so_far = occurred(trace).filter(|it| it.name == part.name && it.at <= part.at).count();
        let usual = occurred(self.runs.own).filter(|it| it.name == part.name).count();
        // A retelling has the reader's numbers, but does not introduce another option.
        if told.iter().any(|it| it.part.event == event && it.retold.is_some()) {
            return self.has_other_option && so_far > usual;
        }
        let (earlier, later) = told.split_at(told.partition_point(|it| it.part.event < event));
        let next = later.first();
        let expected = earlier.last().and_then(|it| it.origin).map_or(0, |index| index + 1);
        let is_in_gap = next.and_then(|it| it.origin).unwrap_or(count) > expected;
        // A written text often tells the request or fault that led up to it. A stand-in does not.
        let is_intervention = trace.record(event).act.is_some() || is_about_faults(part);
        let is_left_out =
            is_intervention && !earlier.is_empty() && next.is_some_and(|it| it.retold.is_none());
        so_far > usual || is_in_gap || is_left_out
    }

    fn has_other_outcome(&self) -> bool {
        let outcome = |trace: &Trace| {
            let all = trace.verdicts.iter();
            let broken = all.filter(|it| matches!(it.standing, PropertyStatus::Broken(..)));
            let names: Vec<&str> = broken.map(|it| it.name).collect();
            (names, trace.has_failed_request(), failures(trace))
        };
        self.departure < u32::MAX || outcome(self.runs.own) != outcome(self.runs.changed)
    }

    /// Returns a part that the written chapter does not have.
    fn added(&self, adaptive: &NarratedPart) -> Telling {
        let event = adaptive.at.unwrap_or(0);
        let part = Part::new(adaptive.name, event, adaptive.title, label(&*adaptive.text));
        Telling { part, origin: None, retold: None, question: adaptive.predict.clone() }
    }

    /// Returns `adaptive` in the place, layout and focus of the written part with this index.
    fn stand_in(&self, index: usize, adaptive: &NarratedPart) -> Telling {
        let (written, mut telling) = (&self.chapter.parts[index], self.added(adaptive));
        let was = code(self.runs.own, written.event);
        let is = code(self.runs.changed, telling.part.event);
        let moved = |key: &'static str| match (key.rsplit_once('-'), is) {
            (Some((item, node)), Some(is)) if Some(node) == was => label(format!("{item}-{is}")),
            _ => key,
        };
        telling.part.focus = swaps::focus(written.focus.iter().copied().map(moved));
        telling.part.cues = self.layout_cues(written.cues);
        telling.part.is_lasting = written.is_lasting;
        Telling { origin: Some(index), ..telling }
    }

    /// Returns the text for a changed further run: the adaptive part at `event`, or the ending.
    pub(super) fn stand_in_for_further_run(
        &self,
        index: usize,
        event: Option<u32>,
    ) -> Option<Telling> {
        let trace = self.runs.changed;
        let ending = occurred(trace).find(|part| part.name == ENDING);
        let adaptive = occurred(trace).find(|part| part.at == event).or(ending)?;
        let mut telling = [Telling { question: None, ..self.stand_in(index, adaptive) }];
        self.make_ids_unique(&mut telling);
        telling.into_iter().next()
    }

    /// Returns a part for an event that the adaptive story passes over: the pattern's introduction
    /// at the opening, and otherwise the event's caption and notes.
    fn caption(&self, event: u32) -> NarratedPart {
        let record = self.runs.changed.record(event);
        let notes = record.notes.iter().map(|note| note.text.as_str());
        let text = std::iter::once(record.text.as_str()).chain(notes).collect::<Vec<_>>().join(" ");
        let (name, title, text) = if event == self.runs.changed.opening {
            ("introduction", self.about.scenario, self.about.idea.to_string())
        } else {
            ("caption", CAPTION_TITLE, text)
        };
        NarratedPart { name, title, text, at: Some(event), place: 0, predict: None }
    }

    /// Renames each adaptive part whose id is taken. It loses its question, because the trace has
    /// the explanation under the old id.
    fn make_ids_unique(&self, tellings: &mut [Telling]) {
        let written = self.storyboard.chapters.iter().flat_map(|chapter| chapter.parts);
        let mut taken: Vec<&str> = written.map(|part| part.id).collect();
        for telling in tellings.iter_mut().filter(|it| it.retold.is_none()) {
            while taken.contains(&telling.part.id) {
                telling.part.id = label(format!("{}+", telling.part.id));
                telling.question = None;
            }
            taken.push(telling.part.id);
        }
    }
}

impl Telling {
    fn is_retelling_of(&self, index: usize) -> bool {
        self.origin == Some(index) && self.retold.is_some()
    }
}

/// Returns the parts of the adaptive story that occur in the run, in order.
fn occurred(trace: &Trace) -> impl Iterator<Item = &NarratedPart> {
    trace.beats.iter().filter(|part| part.at.is_some())
}

/// Whether the caption of `event` is worth a stop.
fn is_notable(trace: &Trace, event: u32) -> bool {
    let record = trace.record(event);
    !record.notes.is_empty() || record.act.is_some()
}
