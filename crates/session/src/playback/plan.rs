//! Plans a way as clips with subtitles, and sets their durations at normal speed. It needs no
//! session, so that every playback can use it.
//!
//! Each move gets the time that its messages and changes need. A long way first loses the subtitles
//! that it can spare, then its repeats merge, and then passages are fast-forwarded. Nothing ever
//! flies faster. `passage.rs` groups the events, and `subtitles.rs` chooses the words.

use super::clip::{Clip, Kind, Pictures};
use super::kinds::{is_intervention, is_routine};
use super::moves::Novelty;
use super::passage::Passage;
use super::sentences::reading_ms;
use super::subtitles::{self, Take, total_ms};
use super::viewed::Viewed;
use crate::draw::Scene;
use crate::lesson::telling::{KeyMoment, Repetition};
use std::ops::Range;
use std::rc::Rc;

/// The limit for a way with a goal.
const WAY_MAX_MS: f64 = 14_900.0;
/// More moves than this would not fit into a way, so their scenes are not even drawn.
const MOVES_MAX: usize = 12;
/// The least time of the move that a part is about, and of the only move of a way.
const LAST_MOVE_MS: f64 = 1_500.0;
const SINGLE_MOVE_MS: f64 = 2_000.0;
/// The limit for all waits of a way together.
const WAITS_MAX_MS: f64 = 3_000.0;
/// A long wait is cut into pieces of about this length, so that the cursor keeps up with it.
const WAIT_PIECE_MS: f64 = 500.0;
/// This many stale passages in a row are fast-forwarded, even if there is time for them.
const STALE_MAX: usize = 4;
/// Number of pictures in a fast-forward. More would flicker.
const FAST_FORWARD_PICTURES: u32 = 7;
/// A way with more events than this is not classified as a whole.
pub(super) const CLASSIFIED_MAX: u32 = 300;
/// Number of events that are classified at each end of such a way.
const MARGIN: u32 = 60;

/// The events after `start`, up to and including `end`.
pub(crate) struct Way<'r> {
    pub run: Viewed<'r>,
    pub start: u32,
    pub end: u32,
    /// The picture at `start`, if it is not the run's plain one.
    pub before: Option<Rc<Scene>>,
    /// The end for which the reader waits, so that the way must not take long.
    pub goal: Option<Goal>,
    /// The time that has gone into introducing the way.
    pub opening_ms: f64,
    /// The words that follow its last move, such as a broken guarantee.
    pub closing: Option<String>,
}

/// The place at which playback comes to rest.
#[derive(Default)]
pub(crate) struct Goal {
    /// Its picture, if it is not that of the last move.
    pub picture: Option<Rc<Scene>>,
    pub key_moment: Option<&'static KeyMoment>,
    /// The events before it that the story calls repeats.
    pub repetition: Option<&'static Repetition>,
    /// Whether it is a part of a story.
    pub is_part: bool,
}

impl<'r> Way<'r> {
    /// Creates a way without a goal.
    pub fn new(run: Viewed<'r>, start: u32, end: u32) -> Way<'r> {
        Way { run, start, end, before: None, goal: None, opening_ms: 0.0, closing: None }
    }

    /// Returns the clips that play this way, in order.
    pub fn plan(&self) -> Vec<Clip> {
        if self.end <= self.start {
            return Vec::new();
        }
        let mut passages = self.outline();
        let budget_ms = WAY_MAX_MS - self.opening_ms;
        let mut takes = self.takes(&passages);
        while self.goal.is_some()
            && total_ms(&takes) > budget_ms
            && (self.merge_repeats(&mut passages) || self.skip_one(&mut passages))
        {
            takes = self.takes(&passages);
        }
        subtitles::add_spare(&mut takes, budget_ms);
        let mut clips: Vec<Clip> = takes.into_iter().flat_map(Take::into_clips).collect();
        for index in 1..clips.len() {
            clips[index].is_continuation = clips[index - 1].kind == Kind::Wait;
        }
        clips
    }

    /// Classifies the events and draws the scenes that `plan` needs, for as long as `has_time`
    /// allows. Returns whether nothing is left to do.
    pub fn prepare(&self, has_time: &dyn Fn() -> bool) -> bool {
        let skipped = self.unclassified();
        for event in (self.start + 1..=self.end).filter(|event| !skipped.contains(event)) {
            self.run.change(event);
            if !has_time() {
                return false;
            }
        }
        self.run.placed(self.start);
        let outline = self.outline();
        let mut moves = outline.iter().flat_map(|passage| &passage.moves);
        moves.all(|events| {
            self.run.acted(events);
            has_time()
        })
    }

    /// Returns the events in the middle of a very long way, which playback does not look at.
    pub(super) fn unclassified(&self) -> Range<u32> {
        if self.end - self.start > CLASSIFIED_MAX {
            self.start + MARGIN..self.end - MARGIN
        } else {
            0..0
        }
    }

    /// Returns the passages, shortened as far as that is possible without drawing them.
    fn outline(&self) -> Vec<Passage> {
        let mut passages = self.passages();
        let Some(goal) = &self.goal else { return passages };
        if let Some((_, events, _)) = goal.repetition {
            let is_inside = |(from, to)| events.start <= from && to <= events.end;
            skip_runs(&mut passages, &|it| it.span().is_some_and(is_inside));
        }
        skip_runs(&mut passages, &|it| self.is_stale(it));
        let moves = |all: &[Passage]| all.iter().map(|it| it.moves.len()).sum::<usize>();
        while moves(&passages) > MOVES_MAX
            && (self.merge_repeats(&mut passages) || self.skip_one(&mut passages))
        {}
        passages
    }

    /// Whether the reader has seen its kind twice, or once if it is routine.
    fn is_stale(&self, passage: &Passage) -> bool {
        let Some(step) = passage.step() else { return false };
        let enough = if is_routine(self.run.trace, step) { 1 } else { 2 };
        passage.earlier >= enough && !is_intervention(self.run.trace, step)
    }

    /// Lets the first step of each kind play together with its repeats. Returns whether any did.
    fn merge_repeats(&self, passages: &mut [Passage]) -> bool {
        let mut has_merged = false;
        for passage in passages {
            if let [first, repeats] = &passage.moves[..]
                && repeats.iter().all(|event| self.can_join(first, *event))
            {
                passage.moves = vec![passage.moves.concat()];
                has_merged = true;
            }
        }
        has_merged
    }

    /// Fast-forwards the passage that is missed least. Returns whether there was one.
    fn skip_one(&self, passages: &mut Vec<Passage>) -> bool {
        let last = passages.len() - 1;
        let worth = |index: &usize| {
            let passage = &passages[*index];
            let is_request = passage.step().is_some_and(|it| is_intervention(self.run.trace, it));
            let is_apart = [index - 1, index + 1].iter().all(|it| passages[*it].skipped.is_none());
            (*index == 1, is_apart, is_request && passage.earlier == 0, passage.earlier == 0)
        };
        let played = (1..last).filter(|index| passages[*index].skipped.is_none());
        let Some(index) = played.min_by_key(worth) else { return false };
        skip(passages, index..index + 1);
        true
    }

    /// Returns the clips of each passage, with the subtitles that the way cannot do without.
    fn takes(&self, passages: &[Passage]) -> Vec<Take> {
        let waits_ms: f64 = passages.iter().flat_map(|it| &it.waits).map(Clip::ms).sum();
        let wait_scale = WAITS_MAX_MS / waits_ms.max(WAITS_MAX_MS);
        let mut takes: Vec<Take> = Vec::new();
        let mut picture = self.before.clone().or_else(|| self.run.placed(self.start));
        if let Some(clip) = picture.as_ref().and_then(|it| self.run.layout_clip(self.start, it)) {
            picture = clip.end().cloned();
            takes.push(Take::told(vec![clip]));
        }
        let mut waits: &[Clip] = &[];
        for passage in passages {
            let take = match passage.skipped {
                Some((from, to)) => self.fast_forward(from, to, picture.clone()),
                None => self.take(passage, picture.clone()),
            };
            if let Some((previous, next)) = takes.last_mut().zip(take.clips.first()) {
                previous.clips.extend(timed_waits(waits, wait_scale, next));
            }
            picture = take.clips.last().map_or(picture, |clip| clip.end().cloned());
            waits = &passage.waits;
            takes.push(take);
        }
        self.dwell_on_goal(&mut takes);
        if let Some(words) = &self.closing {
            let goal = Goal { picture: picture.clone(), ..Goal::default() };
            let clip =
                self.run.move_clip((&[], self.end), picture.as_ref(), Some(&goal), Novelty::New);
            let (move_ms, subtitle) = (reading_ms(words), Some(words.as_str().into()));
            takes.push(Take::told(vec![Clip { move_ms, subtitle, ..clip }]));
        }
        subtitles::add_needed(&mut takes, self.goal.is_some());
        takes
    }

    fn take(&self, passage: &Passage, mut picture: Option<Rc<Scene>>) -> Take {
        let is_new = passage.earlier == 0
            && passage.step().is_some_and(|step| !is_routine(self.run.trace, step));
        let mut clips: Vec<Clip> = Vec::new();
        for events in &passage.moves {
            let Some(&to) = events.last() else { continue };
            let goal = self.goal.as_ref().filter(|_| to == self.end);
            let is_first = is_new && clips.is_empty() || goal.is_some();
            let novelty = if is_first { Novelty::New } else { Novelty::Repeat };
            let clip = self.run.move_clip((events, to), picture.as_ref(), goal, novelty);
            picture = clip.end().cloned();
            clips.push(clip);
        }
        let step = passage.step().filter(|step| self.has_move(*step));
        let count = passage.moves.iter().map(Vec::len).sum();
        Take::of(clips, step.map(|step| (self.run.trace.record(step), count)), is_new)
    }

    /// Gives the move that the reader waits for more time than the others. With reduced motion, the
    /// goal's own picture and text take its place.
    fn dwell_on_goal(&self, takes: &mut [Take]) {
        let is_single = takes.iter().map(|take| take.clips.len()).sum::<usize>() == 1;
        let Some(take) = takes.last_mut().filter(|_| self.goal.is_some()) else { return };
        let Some(clip) = take.clips.last_mut().filter(|clip| clip.kind == Kind::Move) else {
            return;
        };
        let action = clip.pictures.as_ref().and_then(|it| it.action.as_ref());
        if self.run.viewing.reduces_motion {
            clip.move_ms = 0.0;
            take.mute();
        } else if action.is_some_and(|(transition, _)| !transition.is_empty()) {
            clip.move_ms = clip.move_ms.max(if is_single { SINGLE_MOVE_MS } else { LAST_MOVE_MS });
        }
    }

    fn fast_forward(&self, from: u32, to: u32, mut picture: Option<Rc<Scene>>) -> Take {
        let is_still = self.run.viewing.reduces_motion;
        let count = if is_still { 1 } else { FAST_FORWARD_PICTURES.min(to - from) };
        let event = |index: u32| from + (to - from) * index / count;
        let label: Rc<str> = self.fast_forward_label(from, to).into();
        let mut clips = Vec::new();
        for index in 0..count {
            let end = self.run.glimpse(event(index + 1));
            let pictures = picture.zip(end.clone()).map(|(old, new)| Pictures::between(old, new));
            clips.push(Clip {
                move_ms: reading_ms(&label) / f64::from(count),
                subtitle: Some(label.clone()),
                pictures: pictures.map(Rc::new),
                ..Clip::new(Kind::FastForward, event(index), event(index + 1))
            });
            picture = end;
        }
        Take::told(clips)
    }

    /// Returns the story's clause about these events, if it is about nearly the same ones.
    fn fast_forward_label(&self, from: u32, to: u32) -> String {
        let goal = self.goal.as_ref();
        if let Some((_, events, summary)) = goal.and_then(|goal| goal.repetition) {
            let shared = to.min(events.end).saturating_sub(from.max(events.start));
            let together = to.max(events.end) - from.min(events.start);
            if 3 * shared >= 2 * together {
                return format!("Fast forward: {summary}");
            }
        }
        let is_part = goal.is_some_and(|goal| goal.is_part);
        if is_part { "Fast forward to the next part" } else { "Fast forward past the repeats" }
            .into()
    }
}

/// Fast-forwards each long row of passages for which `is_dull` holds. The last passage stays.
fn skip_runs(passages: &mut Vec<Passage>, is_dull: &dyn Fn(&Passage) -> bool) {
    let mut start = 1;
    while start < passages.len() {
        let row = &passages[start..passages.len() - 1];
        let length = row.iter().take_while(|it| is_dull(it) || it.skipped.is_some()).count();
        if length >= STALE_MAX {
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

/// Returns `waits`, shortened by `scale` and joined into pieces, with the pictures before `next`.
fn timed_waits(waits: &[Clip], scale: f64, next: &Clip) -> Vec<Clip> {
    let pictures = next.pictures.as_ref().map(|it| {
        let pictures = Pictures::between(it.before.clone(), it.before.clone());
        Rc::new(Pictures { waiting: it.waiting.clone(), ..pictures })
    });
    let mut pieces: Vec<Clip> = Vec::new();
    for wait in waits.iter().filter(|_| next.kind != Kind::FastForward) {
        let wait_ms = scale * wait.wait_ms;
        match pieces.last_mut().filter(|piece| piece.wait_ms < WAIT_PIECE_MS) {
            Some(piece) => (piece.to, piece.wait_ms) = (wait.to, piece.wait_ms + wait_ms),
            None => pieces.push(Clip { wait_ms, pictures: pictures.clone(), ..wait.clone() }),
        }
    }
    pieces
}
