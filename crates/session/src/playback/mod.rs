//! Plans and draws playback, which follows the picture. `transport.rs` and `playhead.rs` hold its
//! state, and `reducer/paced.rs` queues its clips.
//!
//! `ranges.rs` finds the events to play, `plan.rs` times them without a session, `clip.rs` draws
//! the frames, and `narrator.rs` picks the text. `side_by_side/` plays runs outside a session by
//! the same plan.

pub mod announcer;
mod captions;
pub mod clip;
pub(crate) mod displayed_run;
mod fast_forward;
pub mod footage;
mod groups;
pub(crate) mod live_picture;
mod live_steps;
mod moves;
pub(crate) mod narrator;
pub(crate) mod on_demand;
pub(crate) mod playhead;
mod plan;
mod ranges;
pub(crate) mod side_by_side;
pub(crate) mod steps;
pub(crate) mod transport;

// Declared here, because planning moves copies of the whole session to the moments ahead.
view! {
    /// The picture in motion: its clips, steps, subtitles and films.
    PlaybackView reads link, trace, playhead, transport, free_play, reading, solving, cursor,
        is_playing, clip, live, exercise, lesson, place, chapter, intervention_time, follows_story,
        story, acting, teaching, inspector
}

/// The playback speeds, in percent.
pub const SPEEDS: [u16; 7] = [25, 50, 100, 200, 400, 800, 1600];
