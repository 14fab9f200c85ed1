//! Chooses the clips of an exported film. A film leads from rest to rest, which `text_stops.rs`
//! finds. Each range between two rests has the plan that the page would play.

mod last_fault;
mod text_stops;

use super::clip::{Clip, Kind, Pictures};
use super::plan::EventRange;
use super::transport::resting_ms;
use crate::{PlaybackView, SPEEDS, Session};
use course::catalog::Catalog;
use lesson::draw::Room;
use std::rc::Rc;
use text_stops::TextStop;
use view::narration::{first_sentence, is_intervention, reading_ms};

/// The least time of a loop that leaves out what precedes its first request or fault.
const LOOP_MIN_MS: f64 = 10_000.0;
/// The limit for a loop. Rounding its clips up to whole frames keeps it below 25 s.
const LOOP_MAX_MS: f64 = 24_000.0;
/// The most time for which a loop rests at a part before its last, or at the end of a short loop.
const REST_MAX_MS: f64 = 5_000.0;
/// A loop counts as short if it would rest for more than this share of its time.
const RESTING_SHARE_MAX: f64 = 0.45;
/// The largest factor by which a move slows down for a part's sentence.
const STRETCH_MAX: f64 = 1.4;

const _: () = {
    assert!(LOOP_MIN_MS < LOOP_MAX_MS, "a loop that fits must be able to start at its cause");
    assert!(STRETCH_MAX >= 1.0, "no move speeds up for a sentence");
};

/// The stretch of a story or a run that a film covers.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum FilmExtent {
    /// A short film that moves at once. It leads to the current part, or else through the key
    /// moment, and ends on that part's text. In free play, it shows the latest fault.
    Loop,
    /// The chapter with its further runs, or else the whole run, with time to read each text.
    Whole,
    /// The first and the last event of a stretch of this run, with time to read each text.
    Events(u32, u32),
}

/// A clip of a film. At a rest, it is a [`Kind::Reading`] with the text as its subtitle.
#[derive(Clone)]
#[non_exhaustive]
pub struct Segment {
    /// The resting session that the clip leads to. It has the clip's run.
    pub session: Rc<Session>,
    /// The title of the part that the clip leads to, or `""`.
    pub title: String,
    pub clip: Clip,
}

impl Segment {
    fn plays_intervention(&self) -> bool {
        let first = self.session.trace.record(self.clip.from + 1);
        self.clip.kind == Kind::Move && self.clip.from < self.clip.to && is_intervention(first)
    }

    /// Whether it plays an event that the picture shows.
    fn plays_events(&self) -> bool {
        let action = self.clip.pictures.as_ref().and_then(|it| it.move_transition.as_ref());
        let is_empty = action.is_some_and(|(transition, _)| transition.is_empty());
        self.clip.from < self.clip.to && !is_empty
    }
}

impl<'s> PlaybackView<'s> {
    /// Returns the clips of a film. `room` is that of the scene, if there is one.
    pub fn film_segments(
        self,
        catalog: &Catalog,
        extent: FilmExtent,
        room: Option<Room>,
    ) -> Vec<Segment> {
        let filmed = self.session.filmed(room);
        match extent {
            FilmExtent::Loop => {
                let now = self.intervention_time();
                if let Some(segments) = filmed.playback().loop_from_last_fault(now) {
                    return segments;
                }
                let (rests, current) = filmed.playback().all_rests(catalog);
                let moment = rests.iter().find_map(|it| it.session.playback().key_moment());
                let has_id =
                    |stop: &TextStop, id| stop.session.story().part().is_some_and(|it| it.id == id);
                let position = |id| rests.iter().position(|stop| has_id(stop, id));
                let key_moment =
                    moment.and_then(|it| position(it.film_end_part).or(position(it.part)));
                let mut ends = [current].into_iter().chain(key_moment).chain(current..rests.len());
                let found = ends.find_map(|end| loop_to_last(&rests[..=end]));
                found.unwrap_or_else(|| with_reading_time(&rests[current..=current]))
            }
            FilmExtent::Whole => with_reading_time(&filmed.playback().all_rests(catalog).0),
            FilmExtent::Events(from, to) => {
                let to = to.min(self.trace().last());
                with_reading_time(&filmed.playback().rests_between(from.min(to), to))
            }
        }
    }

    /// Returns this moment with its text and the page's heading, for a still picture.
    pub fn still_segment(self, catalog: &Catalog, room: Option<Room>) -> Segment {
        let rest = self.session.filmed(room).playback().rest_here(catalog);
        let Some(result) = &rest.result else {
            let title =
                if rest.title.is_empty() { self.heading_without_part() } else { rest.title };
            return Segment { title: title.to_string(), ..rest.reading(&rest.text, 0.0) };
        };
        let cause = rest.text.strip_prefix(result).unwrap_or(&rest.text);
        Segment { title: result.clone(), ..rest.reading(cause.trim_start_matches(['.', ' ']), 0.0) }
    }

    /// Returns the heading that the page has in an exercise or between two parts, or `""`.
    fn heading_without_part(self) -> &'s str {
        if let Some(exercise) = self.exercise() {
            return if exercise.is_custom() { "" } else { &exercise.title };
        }
        if let Some(part) = self.last_told_parts().pop() {
            return self.story().heading_and_text(part).0;
        }
        let coming = self.story().panel_content().parts.first().map(|part| part.title);
        coming.filter(|_| self.story().is_between_parts()).unwrap_or_default()
    }

    /// Returns the speed that a film starts with, which is normal unless the reader has chosen one.
    pub fn film_speed(self) -> u16 {
        if SPEEDS.contains(&self.transport().speed()) { self.transport().speed() } else { 100 }
    }

    /// Returns the clips that lead to `next`. Another run begins with its statement, unless the
    /// story only returns to it.
    fn clips_to(self, next: &Session) -> Vec<Clip> {
        if !Rc::ptr_eq(self.trace(), &next.trace) {
            let Some(run) = next.place().further_run() else { return Vec::new() };
            let entrance = next.clone().with_cursor(run.start);
            return [
                vec![entrance.playback().first_picture()],
                entrance.playback().range_to(next).plan(),
            ]
            .concat();
        }
        if self.cursor() == next.cursor()
            && self.playhead().pending_parts() > next.playhead.pending_parts()
        {
            return vec![self.move_in_place(next)];
        }
        self.range_to(next).plan()
    }

    fn range_to(self, next: &Session) -> EventRange<'s> {
        let destination = Some(next.playback().destination());
        EventRange {
            end: next.cursor(),
            destination,
            closing_subtitle: None,
            ..self.coming_range()
        }
    }
}

impl TextStop {
    fn segment(&self, clip: Clip) -> Segment {
        Segment { session: self.session.clone(), title: self.title.to_string(), clip }
    }

    /// Returns the range from `previous` to this rest.
    fn range_from(&self, previous: &TextStop) -> Vec<Segment> {
        let clips = previous.session.playback().clips_to(&self.session);
        clips.into_iter().map(|clip| self.segment(clip)).collect()
    }

    /// Returns the segment that shows this rest's picture with `words`.
    fn reading(&self, words: &str, move_ms: f64) -> Segment {
        let event = self.session.cursor();
        let picture = self.session.playback().resting_picture();
        let pictures = picture.map(|it| Rc::new(Pictures::between(it.clone(), it)));
        let subtitle = (!words.is_empty()).then(|| words.into());
        let clip = Clip::new(Kind::Reading, event, event);
        self.segment(Clip { move_ms, subtitle, pictures, ..clip })
    }
}

fn total_ms(segments: &[Segment]) -> f64 {
    segments.iter().map(|it| it.clip.ms()).sum()
}

/// Plays from rest to rest, and stays at each for as long as **Play** does.
fn with_reading_time(rests: &[TextStop]) -> Vec<Segment> {
    let mut all = Vec::new();
    for (index, rest) in rests.iter().enumerate() {
        if index > 0 {
            all.extend(rest.range_from(&rests[index - 1]));
        }
        all.push(rest.reading(&rest.text, resting_ms(rest.text.split(' ').count())));
    }
    all
}

/// Returns the loop that ends with the last of `rests`, or `None` if no event leads there.
fn loop_to_last(rests: &[TextStop]) -> Option<Vec<Segment>> {
    let last = rests.last()?;
    let mut all = vec![last.reading(&last.text, reading_ms(&last.text))];
    for index in (1..rests.len()).rev() {
        let rest = &rests[index];
        let has_events = all.iter().any(Segment::plays_events);
        let is_same_run = Rc::ptr_eq(&rest.session.trace, &all[0].session.trace);
        if has_events && !is_same_run {
            break;
        }
        let mut longer = rest.range_from(&rests[index - 1]);
        // A short range has no subtitles, so the rest's words begin with it.
        let is_silent = longer.iter().all(|it| it.clip.subtitle.is_none());
        let is_last = index + 1 == rests.len();
        let text = if is_last { &rest.text } else { first_sentence(&rest.text) };
        let words = if is_silent { text } else { "" };
        if is_silent {
            add_subtitle(&mut longer, words);
        }
        let unread_ms = reading_ms(words).max(reading_ms(rest.title)) - total_ms(&longer);
        if !is_last && unread_ms > 0.0 {
            longer.push(rest.reading(words, unread_ms.min(REST_MAX_MS)));
        }
        longer.extend_from_slice(&all);
        all = longer;
        if total_ms(from_first_event(&all)) > LOOP_MAX_MS {
            break;
        }
    }
    let mut kept = from_first_event(&all);
    while total_ms(kept) > LOOP_MAX_MS {
        let subtitle = &kept[0].clip.subtitle;
        let told = kept.iter().take_while(|it| subtitle.is_some() && it.clip.subtitle == *subtitle);
        kept = from_first_event(&kept[told.count().max(1)..]);
    }
    // A thought begins with its cause, unless too little would be left.
    let cause = kept.iter().position(Segment::plays_intervention);
    let from_cause = cause.map(|index| &kept[index..]).filter(|it| total_ms(it) >= LOOP_MIN_MS);
    with_balanced_end(from_cause.unwrap_or(kept).to_vec())
}

/// Shortens the last rest of a loop that would mostly stand still, or returns `None` if the loop is
/// empty. The reader can finish the text when it comes round again.
fn with_balanced_end(mut segments: Vec<Segment>) -> Option<Vec<Segment>> {
    let rests = segments.iter().filter(|it| it.clip.kind == Kind::Reading);
    let resting_ms: f64 = rests.map(|it| it.clip.ms()).sum();
    let is_short = resting_ms > RESTING_SHARE_MAX * total_ms(&segments);
    let last = &mut segments.last_mut()?.clip;
    if is_short {
        last.move_ms = last.move_ms.min(REST_MAX_MS);
    }
    Some(segments)
}

/// Gives `range` a subtitle, and slows its moves down so that less of the reading is left for a
/// rest.
fn add_subtitle(range: &mut [Segment], words: &str) {
    let interval = (reading_ms(words) / total_ms(range)).clamp(1.0, STRETCH_MAX);
    for Segment { clip, .. } in range {
        clip.move_ms *= interval;
        clip.subtitle = Some(words.into());
    }
}

/// Leaves out the rests and changes of layout with which `segments` begin. A change of layout stays
/// if the first wait still has its words.
fn from_first_event(segments: &[Segment]) -> &[Segment] {
    let Some(first) = segments.iter().position(Segment::plays_events) else { return &[] };
    let words = &segments[first].clip.subtitle;
    let begins_words = |it: &Segment| {
        it.clip.kind == Kind::LayoutChange && words.is_some() && it.clip.subtitle == *words
    };
    &segments[first - usize::from(segments[..first].last().is_some_and(begins_words))..]
}
