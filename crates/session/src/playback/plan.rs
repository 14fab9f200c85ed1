//! Plans a way as clips with subtitles, and sets their durations at normal speed. It needs no
//! session, so that every playback can use it.
//!
//! Each move gets the time that its messages and changes need. A long way first loses the subtitles
//! that it can spare, then its waits shrink and its repeats merge, and then passages are
//! fast-forwarded. Nothing ever flies faster. `passage.rs` groups the events, `subtitles.rs`
//! chooses the words, and `fast_forward.rs` what to skip.

use super::clip::{Clip, Kind, Pictures};
use super::kinds::is_routine;
use super::moves::Novelty;
use super::passage::Passage;
use super::sentences::reading_ms;
use super::subtitles::{self, Take, total_ms};
use super::viewed::Viewed;
use crate::draw::Scene;
use crate::lesson::telling::{KeyMoment, Repetition};
use std::ops::Range;
use std::rc::Rc;

/// The usual limit for a way with a goal.
const WAY_MAX_MS: f64 = 14_900.0;
/// A way that cannot keep its limit is shortened only as far as that saves this much time.
const SAVING_MIN_MS: f64 = 2_000.0;
/// More moves than this would not fit into a way, so their scenes are not even drawn.
const MOVES_MAX: usize = 12;
/// The least time of the move that a part is about, and of the only move of a way.
const LAST_MOVE_MS: f64 = 1_500.0;
const SINGLE_MOVE_MS: f64 = 2_000.0;
/// The limit for all waits of a way together, and for those of a way that is short of time.
const WAITS_MAX_MS: f64 = 3_000.0;
const SHORT_WAITS_MAX_MS: f64 = 1_200.0;
/// A long wait is cut into pieces of about this length, so that the cursor keeps up with it.
const WAIT_PIECE_MS: f64 = 500.0;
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
    /// The events that always get a move of their own, each with its subtitle.
    pub key_events: Vec<(u32, String)>,
    /// Its limit if it has a goal.
    pub max_ms: f64,
}

/// The place at which playback comes to rest.
#[derive(Default)]
pub(crate) struct Goal {
    /// Its picture, if it is not that of the last move.
    pub picture: Option<Rc<Scene>>,
    pub key_moment: Option<&'static KeyMoment>,
    /// The events before it that the story calls repeats.
    pub repetition: Option<&'static Repetition>,
    /// Whether no text explains its repeats, so that the reader has to see each kind twice.
    pub needs_examples: bool,
}

impl<'r> Way<'r> {
    /// Creates a way without a goal.
    pub fn new(run: Viewed<'r>, start: u32, end: u32) -> Way<'r> {
        Way {
            run,
            start,
            end,
            before: None,
            goal: None,
            opening_ms: 0.0,
            closing: None,
            key_events: Vec::new(),
            max_ms: WAY_MAX_MS,
        }
    }

    /// Returns the subtitle of `event`, if it is a key event.
    fn key_words(&self, event: u32) -> Option<&str> {
        self.key_events.iter().find(|(key, _)| *key == event).map(|(_, words)| words.as_str())
    }

    pub(super) fn is_key(&self, event: u32) -> bool {
        self.key_words(event).is_some()
    }

    /// Returns the clips that play this way, in order.
    pub fn plan(&self) -> Vec<Clip> {
        if self.end <= self.start {
            return Vec::new();
        }
        let mut passages = self.outline();
        let budget_ms = self.max_ms - self.opening_ms;
        let is_too_long = |takes: &[Take]| self.goal.is_some() && total_ms(takes) > budget_ms;
        let mut takes = self.takes(&passages, WAITS_MAX_MS);
        if is_too_long(&takes) || subtitles::lacks_words(&takes) {
            takes = self.takes(&passages, SHORT_WAITS_MAX_MS);
        }
        while is_too_long(&takes) && self.shorten(&mut passages) {
            let shorter = self.takes(&passages, SHORT_WAITS_MAX_MS);
            if !is_too_long(&shorter) || total_ms(&shorter) + SAVING_MIN_MS < total_ms(&takes) {
                takes = shorter;
            }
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
        if self.goal.is_some() {
            self.skip_repeats(&mut passages);
            let moves = |all: &[Passage]| all.iter().map(|it| it.moves.len()).sum::<usize>();
            let most = MOVES_MAX + self.key_events.len();
            while moves(&passages) > most && self.shorten(&mut passages) {}
        }
        passages
    }

    /// Shortens the way by one degree. Returns whether it could.
    fn shorten(&self, passages: &mut Vec<Passage>) -> bool {
        self.merge_repeats(passages) || self.skip_one(passages)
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

    /// Returns the clips of each passage, with the subtitles that the way cannot do without.
    fn takes(&self, passages: &[Passage], waits_max_ms: f64) -> Vec<Take> {
        let waits_ms: f64 = passages.iter().flat_map(|it| &it.waits).map(Clip::ms).sum();
        let wait_scale = waits_max_ms / waits_ms.max(waits_max_ms);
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
        if let Some(words) = passage.step().and_then(|step| self.key_words(step)) {
            clips[0].subtitle = Some(words.into());
            return Take::told(clips);
        }
        let step = passage.step().filter(|step| self.has_move(*step));
        let count = passage.moves.iter().map(Vec::len).sum();
        Take::of(clips, step.map(|step| (self.run.trace.record(step), count)), is_new)
    }

    /// Gives the move that the reader waits for more time than the others. With reduced motion, the
    /// goal's own picture and text take its place.
    fn dwell_on_goal(&self, takes: &mut [Take]) {
        let is_single = takes.iter().map(|take| take.clips.len()).sum::<usize>() == 1;
        let dwells = self.goal.is_some() && !self.is_key(self.end);
        let Some(take) = takes.last_mut().filter(|_| dwells) else { return };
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
