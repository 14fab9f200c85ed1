//! The code that plans and draws motion, which a first visit does not wait for. A release keeps
//! it in the chunk `narration`, and fetches that while the reader reads the first part. Until then,
//! the controls lead to the same places, with a plain transition.

use super::clip::{Clip, Kind};
use super::displayed_run::ViewOptions;
use super::moves::PLAIN_MOVE_MS;
use crate::{PlaybackView, Session};
use lesson::chunk;
use lesson::draw::{Room, Scene};
use lesson::split::Chunk;
use view::stage::frame;

/// The functions behind the split point.
pub(crate) struct Motion {
    /// Plans the range from the cursor.
    pub plan_range: fn(&Session) -> Vec<Clip>,
    /// Prepares that range and the next step, as
    /// [`prepare_playback`](crate::PlaybackView::prepare_playback) does.
    pub prepare: fn(&Session, ViewOptions, &dyn Fn() -> bool) -> bool,
    /// Plans the step over these events, from one resting session to the other.
    pub plan_step: fn(&Session, &Session, &[u32]) -> Vec<Clip>,
    /// Plans the move from one part to the next at the same event.
    pub plan_move_in_place: fn(&Session, &Session) -> Clip,
    /// Plans the change to the first picture of another run.
    pub plan_first_picture: fn(&Session) -> Clip,
    /// Draws the scene of the current step.
    pub step_scene: fn(PlaybackView, Room) -> Option<Scene>,
    /// Draws a frame of the current clip, as [`clip_frame`](crate::PlaybackView::clip_frame) does.
    pub frame: fn(&Session, &Scene, &Scene, f64) -> Scene,
}

pub(crate) const MOTION: Chunk<Motion> = chunk!(
    "narration__motion",
    Motion,
    Motion {
        plan_range: |session| session.playback().coming_range().plan(),
        prepare: |session, viewing, has_time| {
            let session = session.clone().seen_as(viewing);
            let is_done =
                session.playback().range_from(session.cursor(), viewing).prepare(has_time);
            if is_done && !session.is_playing() {
                session.playback().prepare_step();
            }
            is_done
        },
        plan_step: |it, next, events| it.playback().step_clips(next, events),
        plan_move_in_place: |it, next| it.playback().move_in_place(next),
        plan_first_picture: |it| it.playback().first_picture(),
        step_scene: |it, room| it.step_scene(room),
        frame: |it, start, target, share| it.playback().planned_frame(start, target, share),
    }
);

/// The functions that stand in until the chunk has loaded.
const PLAIN: Motion = Motion {
    plan_range: |session| {
        let end =
            session.playback().range_from(session.cursor(), session.transport.view_options()).end;
        Vec::from_iter((end > session.cursor()).then(|| plain_move(session.cursor(), end)))
    },
    prepare: |_, _, _| true,
    plan_step: |before, next, _| vec![plain_move(before.cursor(), next.cursor())],
    plan_move_in_place: |_, next| plain_move(next.cursor(), next.cursor()),
    plan_first_picture: |session| plain_move(session.cursor(), session.cursor()),
    step_scene: |it, room| it.inspector().focused_scene(room),
    frame: plain_frame,
};

pub(crate) fn motion() -> Motion {
    MOTION.get().unwrap_or(PLAIN)
}

fn plain_move(from: u32, to: u32) -> Clip {
    Clip { move_ms: PLAIN_MOVE_MS, ..Clip::new(Kind::Move, from, to) }
}

/// Draws a frame of a clip that has no pictures of its own.
pub(super) fn plain_frame(session: &Session, start: &Scene, target: &Scene, share: f64) -> Scene {
    frame(start, target, if session.transport.view_options().reduces_motion { 1.0 } else { share })
}
