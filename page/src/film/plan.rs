//! The frames of a film, which is an exported GIF or video, and the limit on its length. The
//! session chooses the clips and their pace (`crates/session/src/playback/footage.rs`).

use lesson::draw::Scene;
use lesson::run::Trace;
use session::Session;
use session::clip::Kind;
use session::footage::Segment;
use sim::Time;
use view::Axis;
use view::diagram::fit::{self, EventBounds};

/// Maximum duration of a film. The longest chapter fits.
pub const DURATION_MAX_MS: u32 = 240_000;
/// Frame intervals while something moves. A GIF's delays are multiples of 10 ms.
pub const GIF_FRAME_MS: u32 = 80;
pub const VIDEO_FRAME_MS: u32 = 40;
/// At a rest, only the progress bar moves, so a frame lasts this many times longer.
const RESTING_FACTOR: u32 = 5;
/// The diagram of a still picture goes back at least this many events.
const HISTORY: u32 = 60;

/// One frame.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct Frame {
    /// The current event.
    pub event: u32,
    /// The simulated time.
    pub time: Time,
    /// Index into `Plan::footage`.
    pub segment: usize,
    /// The fraction of that segment that has played.
    pub share: f64,
    /// The film's time at which the frame appears, in ms.
    pub at_ms: u32,
    /// The frame's duration, in ms.
    pub ms: u32,
}

/// The timeline of a film.
pub struct Plan {
    pub footage: Vec<Segment>,
    pub frames: Vec<Frame>,
}

impl Plan {
    /// Divides `footage` into frames of `frame_ms`. `speed` is in percent.
    pub fn new(footage: Vec<Segment>, speed: u16, frame_ms: u32) -> Plan {
        let mut frames = Vec::new();
        let mut at_ms = 0;
        for (segment, Segment { session, clip, .. }) in footage.iter().enumerate() {
            let ms = if clip.kind == Kind::Reading { frame_ms * RESTING_FACTOR } else { frame_ms };
            // Round up, so that nothing is faster than planned.
            let count = (clip.ms() * 100.0 / f64::from(speed) / f64::from(ms)).ceil().max(1.0);
            for number in 1..=count as u32 {
                let share = f64::from(number) / count;
                let time = clip.time(&session.trace, share);
                let event = session.trace.event_at(time).clamp(clip.from, clip.to);
                frames.push(Frame { event, time, segment, share, at_ms, ms });
                at_ms += ms;
            }
        }
        Plan { footage, frames }
    }

    /// Creates the plan of a still picture, with one frame.
    pub fn still(segment: Segment) -> Plan {
        Plan::new(vec![segment], 100, 1)
    }

    /// Returns the scene of a frame, if the run has one.
    pub fn scene(&self, frame: &Frame) -> Option<Scene> {
        self.picture(frame.segment, frame.share)
    }

    fn picture(&self, index: usize, share: f64) -> Option<Scene> {
        let Segment { session, clip, .. } = &self.footage[index];
        // A change of layout sets out from whatever is showing, which may be another run.
        if clip.kind == Kind::LayoutChange && index > 0 {
            let shown = self.footage[index - 1].clip.end_scene()?;
            return clip.frame(&session.trace, shown, share);
        }
        clip.frame(&session.trace, &*clip.start_scene(&session.trace)?, share)
    }

    /// Returns the first and the last event that the film shows of the run of `session`.
    pub fn events_of(&self, session: &Session) -> EventBounds {
        let own = self.footage.iter().filter(|it| it.session.link.same_run(&session.link));
        let ends = own.map(|it| (it.clip.from, it.clip.to));
        ends.reduce(|(from, _), (_, to)| (from, to)).unwrap_or((0, session.trace.last()))
    }

    /// Returns the film's duration, in ms.
    pub fn ms(&self) -> u32 {
        self.frames.last().map_or(0, |frame| frame.at_ms + frame.ms)
    }
}

/// Returns the events that the text of a story's part may refer to: the way to that part, and what
/// happened shortly before.
pub fn explained_events(session: &Session) -> EventBounds {
    let recent = session.cursor().saturating_sub(HISTORY).max(session.trace.opening_event);
    let way = session.story().part_range().map_or(session.cursor(), |(from, _)| from);
    (recent.min(way).min(session.cursor()), session.cursor())
}

/// Returns the axis and the window on which a diagram of this `width` shows `events`.
pub fn diagram_window(trace: &Trace, events: EventBounds, width: f64) -> (Axis, (f64, f64)) {
    let by_time = fit::window_around(trace, Axis::Time, events);
    if fit::are_events_squeezed(trace, by_time, events.1, width) {
        (Axis::Steps, fit::window_around(trace, Axis::Steps, events))
    } else {
        (Axis::Time, by_time)
    }
}
