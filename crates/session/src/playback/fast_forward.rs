//! Chooses the passages of a way that are fast-forwarded, and makes their clips. A row of repeats
//! or of routine traffic always is. If the way is still too long, requests and faults go last.

use super::clip::{Clip, Kind, Pictures};
use super::kinds::{are_alike, is_intervention, is_routine};
use super::passage::Passage;
use super::plan::Way;
use super::sentences::reading_ms;
use super::subtitles::Take;
use crate::draw::Scene;
use std::ops::Range;
use std::rc::Rc;

/// This many stale passages in a row are fast-forwarded, even if there is time for them.
const STALE_MAX: usize = 4;
/// The least time of a fast-forward with all its pictures.
const FAST_FORWARD_MS: f64 = 1_600.0;
/// Number of pictures in a fast-forward. More would flicker.
const PICTURES: u32 = 6;

impl Way<'_> {
    /// Fast-forwards the rows of passages that show nothing new.
    pub(super) fn skip_repeats(&self, passages: &mut Vec<Passage>) {
        if let Some((_, events, _)) = self.goal.as_ref().and_then(|goal| goal.repetition) {
            let is_inside = |(from, to)| events.start <= from && to <= events.end;
            skip_rows(passages, &|it| it.span().is_some_and(is_inside));
        }
        if self.goal.as_ref().is_some_and(|goal| goal.needs_examples) {
            self.mark_examples(passages);
        }
        skip_rows(passages, &|it| self.is_stale(it) && !self.has_key_event(it));
    }

    /// Marks the passages of each kind that goes on repeating. Only the first two are not stale.
    fn mark_examples(&self, passages: &mut [Passage]) {
        let trace = self.run.trace;
        let repeats = passages.iter().filter(|passage| passage.earlier == STALE_MAX);
        let repeats: Vec<u32> = repeats.filter_map(Passage::step).collect();
        for passage in passages {
            let Some(step) = passage.step().filter(|step| !is_routine(trace, *step)) else {
                continue;
            };
            passage.is_example = repeats.iter().any(|repeat| are_alike(trace, step, *repeat));
        }
    }

    /// Whether the reader has seen its kind twice. Routine traffic is stale at once, unless the way
    /// leads to it, and then after its first time.
    fn is_stale(&self, passage: &Passage) -> bool {
        let (Some(step), trace) = (passage.step(), self.run.trace) else { return false };
        if is_routine(trace, step) {
            passage.earlier >= usize::from(is_routine(trace, self.end))
        } else {
            passage.earlier >= 2 && !is_intervention(trace.record(step))
        }
    }

    /// Fast-forwards the passage that is missed least. Returns whether there was one.
    pub(super) fn skip_one(&self, passages: &mut Vec<Passage>) -> bool {
        let last = passages.len() - 1;
        let is_needed = |index: usize| {
            let passage = &passages[index];
            let is_cause =
                passage.step().is_some_and(|it| is_intervention(self.run.trace.record(it)));
            let is_end = index == 0 || index == last;
            let is_kept = passage.is_example || self.has_key_event(passage);
            is_end || is_kept || is_cause && passage.earlier == 0
        };
        let worth = |&index: &usize| {
            let is_apart = [index - 1, index + 1].iter().all(|it| passages[*it].skipped.is_none());
            // A new fast-forward costs time too, so it begins where it can grow most.
            let before = (0..index).rev().take_while(|it| !is_needed(*it)).count();
            let after = (index + 1..=last).take_while(|it| !is_needed(*it)).count();
            let is_first = index == 1 && self.opening_ms == 0.0;
            let is_new = passages[index].earlier == 0;
            (is_needed(index), is_first, is_apart, last - before - after, is_new)
        };
        let can_go = |it: &Passage| it.skipped.is_none() && !self.has_key_event(it);
        let played = (1..last).filter(|index| can_go(&passages[*index]));
        let Some(index) = played.min_by_key(worth) else { return false };
        skip(passages, index..index + 1);
        true
    }

    /// Returns the clips that fast-forward from the event `from`, which has this `picture`.
    pub(super) fn fast_forward(&self, from: u32, to: u32, mut picture: Option<Rc<Scene>>) -> Take {
        let count = if self.run.viewing.reduces_motion { 1 } else { PICTURES.min(to - from) };
        let event = |index: u32| from + (to - from) * index / count;
        let label: Rc<str> = match self.summary(from, to) {
            Some(summary) => format!("Fast forward: {summary}").into(),
            None => "Fast forward".into(),
        };
        let picture_ms = reading_ms(&label) / f64::from(count);
        let move_ms = picture_ms.max(FAST_FORWARD_MS / f64::from(PICTURES));
        let mut clips = Vec::new();
        for index in 0..count {
            let end = self.run.glimpse(event(index + 1));
            let pictures = picture.zip(end.clone()).map(|(old, new)| Pictures::between(old, new));
            clips.push(Clip {
                move_ms,
                subtitle: Some(label.clone()),
                pictures: pictures.map(Rc::new),
                ..Clip::new(Kind::FastForward, event(index), event(index + 1))
            });
            picture = end;
        }
        Take::told(clips)
    }

    /// Returns the story's clause about these events, if it is about nearly the same ones.
    fn summary(&self, from: u32, to: u32) -> Option<&'static str> {
        let (_, events, summary) = self.goal.as_ref()?.repetition?;
        let shared = to.min(events.end).saturating_sub(from.max(events.start));
        let together = to.max(events.end) - from.min(events.start);
        (3 * shared >= 2 * together).then_some(*summary)
    }
}

/// Fast-forwards each long row of passages for which `is_dull` holds. The last passage stays.
fn skip_rows(passages: &mut Vec<Passage>, is_dull: &dyn Fn(&Passage) -> bool) {
    let mut start = 1;
    while start < passages.len() {
        let row = &passages[start..passages.len() - 1];
        let length = row.iter().take_while(|it| is_dull(it) || it.skipped.is_some()).count();
        let has_fast_forward = row[..length].iter().any(|it| it.skipped.is_some());
        if length >= STALE_MAX || has_fast_forward {
            skip(passages, start..start + length);
        }
        start += 1;
    }
}

/// Replaces the passages in `range`, and any fast-forward beside them, by one fast-forward.
fn skip(passages: &mut Vec<Passage>, range: Range<usize>) {
    let start = range.start - usize::from(passages[range.start - 1].skipped.is_some());
    let end = range.end + usize::from(passages[range.end].skipped.is_some());
    let Some(((from, _), (next, _))) = passages[start].span().zip(passages[end].span()) else {
        return;
    };
    // The fast-forward covers the waits on both sides of it.
    let waits = std::mem::take(&mut passages[start - 1].waits);
    let from = waits.first().map_or(from, |wait| wait.from);
    passages.splice(start..end, [Passage::fast_forward(from, next)]);
}
