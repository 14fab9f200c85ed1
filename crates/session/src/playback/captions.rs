//! Turns the groups of a range into clips with subtitles, and sets their durations at normal speed.
//!
//! A spoken move slows down until its subtitle can be read, and keeps that subtitle during the wait
//! after it. Words about an arrival follow the landing, until which the earlier ones stay.
//! Silent events play together in at most 3 s, or else as a fast-forward.

use super::clip::{Approach, Clip, Kind, Pictures};
use super::fast_forward::FAST_FORWARD_MS;
use super::fast_forward::PICTURES;
use super::groups::{GroupKind, Priority, Speech, StepGroup};
use super::moves::{Novelty, PLAIN_MOVE_MS};
use super::plan::{Destination, EventRange};
use lesson::draw::Scene;
use std::rc::Rc;
use view::narration::{first_caption_sentence, reading_ms};

/// The least time of a key event's move, and of the only move of a range.
const KEY_MOVE_MS: f64 = 2_000.0;
/// The least time of the move that a part is about.
const LAST_MOVE_MS: f64 = 1_500.0;
/// The longest time without words.
const SILENCE_MAX_MS: f64 = 3_000.0;
/// The longest wait before the first move of a range.
const FIRST_WAIT_MAX_MS: f64 = 1_200.0;
/// More silent moves than this are fast-forwarded, and their scenes are not even drawn.
const SILENT_MOVES_MAX: usize = 4;
/// More silent events than this are fast-forwarded without being classified.
pub(super) const SILENT_EVENTS_MAX: u32 = 40;
/// A shorter wait between two moves is dropped.
pub(super) const WAIT_MIN_MS: f64 = 400.0;
/// A long wait is cut into pieces of about this length, so that the cursor keeps up with it.
const WAIT_PIECE_MS: f64 = 500.0;

/// The time that a range has for what is not spoken.
#[derive(Copy, Clone, PartialEq)]
pub(super) struct Pace {
    /// The limit for all waits together.
    waits_ms: f64,
    /// The limit for the moves between two subtitles, beyond which they are fast-forwarded.
    silent_moves_ms: f64,
    /// The most pictures of a fast-forward.
    pictures: u32,
}

impl Pace {
    pub const USUAL: Pace =
        Pace { waits_ms: 3_000.0, silent_moves_ms: 2_800.0, pictures: PICTURES };
    pub const BRISK: Pace = Pace { waits_ms: 1_200.0, ..Pace::USUAL };
    pub const HURRIED: Pace = Pace { waits_ms: 600.0, silent_moves_ms: 1_600.0, ..Pace::USUAL };

    /// Returns this pace with one picture less in each fast-forward, as long as one is left.
    pub fn with_fewer_pictures(self) -> Option<Pace> {
        (self.pictures > 1).then(|| Pace { pictures: self.pictures - 1, ..self })
    }
}

const _: () = {
    assert!(
        (SILENT_MOVES_MAX + 1) as f64 * PLAIN_MOVE_MS > SILENCE_MAX_MS,
        "plain moves that are skipped unseen must be too many for one silence"
    );
    assert!(
        Pace::USUAL.silent_moves_ms <= SILENCE_MAX_MS,
        "only the waits of a silence shrink, so its moves must fit"
    );
    assert!(
        Pace::HURRIED.waits_ms < Pace::BRISK.waits_ms
            && Pace::BRISK.waits_ms < Pace::USUAL.waits_ms
            && Pace::HURRIED.silent_moves_ms <= Pace::BRISK.silent_moves_ms,
        "the planner tries the paces in turn, so each must be quicker than the one before"
    );
    assert!(
        FAST_FORWARD_MS <= Pace::HURRIED.silent_moves_ms,
        "a fast-forward must not outlast the moves that it replaces for being too long"
    );
};

/// Moves and waits that share a subtitle, or a silence.
#[derive(Default)]
struct CaptionedClips {
    clips: Vec<Clip>,
    words: Option<Rc<str>>,
}

pub(super) fn total_ms(clips: &[Clip]) -> f64 {
    clips.iter().map(Clip::ms).sum()
}

impl CaptionedClips {
    fn moves_ms(&self) -> f64 {
        self.clips.iter().map(|clip| clip.move_ms).sum()
    }

    fn waits_ms(&self) -> f64 {
        self.clips.iter().map(|clip| clip.wait_ms).sum()
    }

    /// Returns the clips with their subtitle and their final times. Waits shrink by `wait_scale`,
    /// or further if they would make a silence too long. The moves share the time for reading.
    fn into_timed(mut self, wait_scale: f64) -> Vec<Clip> {
        let mut waits_ms = wait_scale * self.waits_ms();
        let mut moves_ms = self.moves_ms();
        match &self.words {
            Some(words) => moves_ms = moves_ms.max(reading_ms(words) - waits_ms),
            None => waits_ms = waits_ms.min(SILENCE_MAX_MS - moves_ms).max(0.0),
        }
        let wait_scale = waits_ms / self.waits_ms().max(f64::EPSILON);
        let move_scale = moves_ms / self.moves_ms().max(f64::EPSILON);
        for clip in &mut self.clips {
            clip.wait_ms *= wait_scale;
            clip.move_ms *= move_scale;
            clip.subtitle.clone_from(&self.words);
        }
        self.clips.retain(|clip| clip.kind != Kind::Wait || clip.wait_ms > 0.0);
        self.clips
    }
}

impl EventRange<'_> {
    /// Returns the clips that play `groups`.
    pub(super) fn clips(&self, groups: &[StepGroup], pace: Pace) -> Vec<Clip> {
        let mut captions = vec![CaptionedClips::default()];
        for (clip, starts_group) in self.moves(groups, pace) {
            let current = captions.len() - 1;
            let waits = self.waits_between(captions[current].clips.last(), &clip);
            captions[current].clips.extend(waits);
            let words = clip.subtitle.clone();
            if captions[current].words == words && (words.is_none() || !starts_group) {
                captions[current].clips.push(clip);
            } else {
                captions.push(CaptionedClips { clips: vec![clip], words });
            }
        }
        let has_words = captions.iter().any(|caption| caption.words.is_some());
        let waits_max_ms = if has_words { pace.waits_ms } else { Pace::BRISK.waits_ms };
        if !has_words && self.destination.is_none() && self.takes_time() {
            // Many such ranges may follow each other, and none of them is fast-forwarded.
            captions[0].words = Some("Time passes.".into());
        }
        let waits_ms: f64 = captions.iter().map(CaptionedClips::waits_ms).sum();
        let first_ms = captions[0].waits_ms().max(FIRST_WAIT_MAX_MS);
        let wait_scale =
            f64::min(waits_max_ms / waits_ms.max(waits_max_ms), FIRST_WAIT_MAX_MS / first_ms);
        let timed = captions.into_iter().flat_map(|caption| caption.into_timed(wait_scale));
        let mut clips = with_joined_waits(timed.collect());
        if !self.run.view_options.reduces_motion {
            delay_words(&mut clips.iter_mut());
        }
        clips
    }

    fn takes_time(&self) -> bool {
        self.run.trace.record(self.start).time < self.run.trace.record(self.end).time
    }

    /// Returns the moves of `groups` at their natural pace. Each has its words, and whether it is
    /// the first of its group.
    fn moves(&self, groups: &[StepGroup], pace: Pace) -> Vec<(Clip, bool)> {
        let start = self.start_scene.clone().or_else(|| self.run.plain_scene(self.start));
        let layout = start.as_ref().and_then(|it| self.run.layout_clip(self.start, it));
        let mut all: Vec<(Clip, bool)> = layout.into_iter().map(|clip| (clip, true)).collect();
        let picture =
            |all: &[(Clip, bool)]| all.last().map_or(start.clone(), |it| it.0.end_scene().cloned());
        for &StepGroup { mut from, to, ref kind } in groups {
            let clips = match kind {
                GroupKind::Spoken(speech) => self.spoken_clips(speech, picture(&all)),
                GroupKind::Silent => self.silent_clips((from, to), picture(&all), pace),
                GroupKind::Declared(label) => {
                    // It takes the place of an unlabeled fast-forward right before it.
                    while let Some((clip, _)) = all.pop_if(|it| it.0.is_unlabeled_fast_forward()) {
                        from = clip.from;
                    }
                    self.run.fast_forward((from, to), Some(label), picture(&all), pace.pictures)
                }
            };
            all.extend(clips.into_iter().enumerate().map(|(index, clip)| (clip, index == 0)));
        }
        if let [(only, _)] = &mut all[..]
            && self.destination.is_some()
            && only.has_action()
            && only.move_ms > 0.0
        {
            only.move_ms = only.move_ms.max(KEY_MOVE_MS);
        }
        if let Some(words) = &self.closing_subtitle {
            let before = picture(&all);
            let here = Destination { picture: before.clone(), ..Destination::default() };
            let clip =
                self.run.move_clip((&[], self.end), before.as_ref(), Some(&here), Novelty::New);
            all.push((Clip { subtitle: Some(words.as_str().into()), ..clip }, true));
        }
        all
    }

    /// Returns a clip for each of `moves`, the first of which sets out from the picture `before`.
    fn move_clips(
        &self,
        moves: &[Vec<u32>],
        before: Option<Rc<Scene>>,
        first: Novelty,
    ) -> Vec<Clip> {
        let mut clips: Vec<Clip> = Vec::new();
        for events in moves {
            let to = events[events.len() - 1];
            let picture = clips.last().map_or(before.as_ref(), Clip::end_scene);
            let destination = self.destination.as_ref().filter(|_| to == self.end);
            let novelty = if clips.is_empty() { first } else { Novelty::Repeat };
            clips.push(self.run.move_clip((events, to), picture, destination, novelty));
        }
        clips
    }

    fn spoken_clips(&self, speech: &Speech, before: Option<Rc<Scene>>) -> Vec<Clip> {
        let novelty =
            if speech.priority == Priority::Repeat { Novelty::Repeat } else { Novelty::New };
        let mut clips = self.move_clips(&speech.events_by_move, before, novelty);
        let least_ms = if speech.is_key { KEY_MOVE_MS / clips.len() as f64 } else { 0.0 };
        for clip in &mut clips {
            clip.subtitle = speech.subtitle.as_deref().map(Rc::from);
            clip.move_ms = clip.move_ms.max(least_ms);
        }
        if let Some((destination, last)) = self.destination.as_ref().zip(clips.last_mut())
            && last.to == self.end
            && last.kind == Kind::Move
        {
            self.dwell_on(destination, last);
        }
        clips
    }

    /// Gives the move that the reader waits for more time than the others.
    fn dwell_on(&self, destination: &Destination, last: &mut Clip) {
        if self.run.view_options.reduces_motion && destination.has_text {
            // The destination's own picture and text take the place of the move.
            last.move_ms = 0.0;
            last.subtitle = None;
        } else if last.has_action() {
            last.move_ms = last.move_ms.max(LAST_MOVE_MS);
        } else if last.subtitle.as_deref() == destination.title.as_deref() {
            // A title would only hold a still picture.
            last.subtitle = None;
        }
    }

    /// Returns the clips for the silent events after `from`, up to and including `to`.
    fn silent_clips(
        &self,
        (from, to): (u32, u32),
        before: Option<Rc<Scene>>,
        pace: Pace,
    ) -> Vec<Clip> {
        let skip = |before: Option<Rc<Scene>>| {
            let mut clips = self.run.fast_forward((from, to), None, before, pace.pictures);
            // The label would hold a single picture for as long as it takes to read.
            if pace.pictures == 1 {
                clips.iter_mut().for_each(|clip| clip.subtitle = None);
            }
            clips
        };
        let Some(moves) = self.silent_moves(from, to) else { return skip(before) };
        let mut clips = self.move_clips(&moves, before.clone(), Novelty::Repeat);
        let max_ms = if clips.len() == 1 { SILENCE_MAX_MS } else { pace.silent_moves_ms };
        if self.destination.is_none() {
            self.break_silence(&mut clips);
        } else if total_ms(&clips) > max_ms {
            return skip(before);
        }
        clips
    }

    /// Returns the events of each move that shows the silent events after `from`, up to and
    /// including `to`. Returns `None` if there are too many to play.
    pub(super) fn silent_moves(&self, from: u32, to: u32) -> Option<Vec<Vec<u32>>> {
        let may_skip = self.destination.is_some();
        if may_skip && to - from > SILENT_EVENTS_MAX {
            return None;
        }
        let mut moves: Vec<Vec<u32>> = Vec::new();
        let mut wait_ms = 0.0;
        for event in from + 1..=to {
            wait_ms += self.run.wait_ms(event);
            if !self.has_move(event) && event != self.end {
                continue;
            }
            match moves.last_mut() {
                Some(events) if wait_ms < WAIT_MIN_MS && self.fits_into_move(events, event) => {
                    events.push(event);
                }
                _ => moves.push(vec![event]),
            }
            wait_ms = 0.0;
            if may_skip && moves.len() > SILENT_MOVES_MAX {
                return None;
            }
        }
        Some(moves)
    }

    /// Gives words to some of the silent `clips` of a range that cannot be fast-forwarded. Its last
    /// move gets them too, because the next range may begin with a silence.
    fn break_silence(&self, clips: &mut [Clip]) {
        let is_visible = |clip: &Clip| self.has_move(clip.from + 1);
        let ends_range = clips.last().is_some_and(|clip| clip.to == self.end);
        let last = clips.iter().rposition(is_visible).filter(|_| ends_range);
        let mut silence_ms = 0.0;
        for (index, clip) in clips.iter_mut().enumerate() {
            silence_ms += clip.move_ms;
            if is_visible(clip) && (silence_ms > Pace::USUAL.silent_moves_ms || Some(index) == last)
            {
                let own = || first_caption_sentence(self.run.trace.record(clip.from + 1));
                clip.subtitle = Some(self.run.subtitle(clip.from + 1).unwrap_or_else(own).into());
                silence_ms = 0.0;
            }
        }
    }

    /// Returns a wait for each event that time passes before, between two clips. A fast-forward
    /// covers the waits on both sides of it.
    fn waits_between(&self, previous: Option<&Clip>, next: &Clip) -> Vec<Clip> {
        let from = previous.map_or(self.start, |clip| clip.to);
        let follows_skip = previous.is_some_and(|clip| clip.kind == Kind::FastForward);
        let is_move = next.from < next.to && next.kind != Kind::FastForward;
        if follows_skip || !is_move || next.from - from > SILENT_EVENTS_MAX {
            return Vec::new();
        }
        let mut waits = Vec::new();
        for event in from + 1..=next.from + 1 {
            let wait_ms = self.run.wait_ms(event);
            if wait_ms > 0.0 {
                waits.push(Clip { wait_ms, ..Clip::new(Kind::Wait, event - 1, event) });
            }
        }
        if total_ms(&waits) < WAIT_MIN_MS { Vec::new() } else { waits }
    }
}

/// Lets the words of `clips` wait until their message has landed, and the earlier sentence has been
/// read. They make up for that during the next clips, so that playback gets no longer.
pub(super) fn delay_words(clips: &mut dyn Iterator<Item = &mut Clip>) {
    let (mut sentence, mut earlier) = (None, None);
    let (mut late_ms, mut unread_ms) = (0.0, 0.0);
    for clip in clips {
        if clip.sentence() != sentence.as_ref() {
            let ended = std::mem::replace(&mut sentence, clip.sentence().cloned());
            if late_ms <= 0.0 {
                earlier = ended;
            }
            late_ms = sentence.as_ref().map_or(0.0, |_| clip.flight_ms()).max(unread_ms);
            unread_ms = late_ms + sentence.as_deref().map_or(0.0, reading_ms);
        }
        clip.approach =
            (late_ms > 0.0).then(|| Approach { ms: late_ms, subtitle: earlier.clone() });
        late_ms -= clip.ms();
        unread_ms -= clip.ms();
    }
}

/// Joins the waits among `clips` into pieces, and gives each the picture before the next move.
fn with_joined_waits(clips: Vec<Clip>) -> Vec<Clip> {
    let mut all: Vec<Clip> = Vec::new();
    for mut clip in clips {
        let waits = all.iter_mut().rev().take_while(|it| it.kind == Kind::Wait);
        if clip.kind != Kind::Wait {
            let pictures = clip.pictures.as_deref().map(Pictures::while_waiting).map(Rc::new);
            waits.for_each(|wait| wait.pictures.clone_from(&pictures));
        } else if let Some(piece) = waits.take(1).find(|piece| piece.wait_ms < WAIT_PIECE_MS) {
            piece.to = clip.to;
            piece.wait_ms += clip.wait_ms;
            continue;
        }
        clip.is_continuation = all.last().is_some_and(|previous| previous.kind == Kind::Wait);
        all.push(clip);
    }
    all
}
