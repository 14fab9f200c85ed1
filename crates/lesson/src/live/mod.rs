//! Free play: a run that follows a clock, and that the learner acts on while it runs.
//!
//! A link with `live=on` describes such a run. Its `at` is a time, and its interventions may also
//! be `repair`, `traffic.on`, `chaos.off`, or name a node by its role, as in `crash.@leader`.
//!
//! A pattern declares its part by implementing [`Play`]. While the run is recorded, the pattern
//! writes a [`Journal`], from which the feed, the scoreboard and the tasks are read for any moment.
//! Rewinding therefore needs no code of its own. `run/recorder/live.rs` records the run.

mod action;
mod buttons;
mod engine;
mod journal;
mod messages;
mod picture;
mod play;
mod run;
mod scoreboard;
mod wording;

pub use crate::link::intervention::{AnyIntervention, Target};
pub(crate) use action::{
    Action, Due, Schedule, Switch, hardware_resets, lasting_faults, repair_all, repair_node,
    with_roles,
};
pub use buttons::{ActionStyle, Button, ClickEffect, with_partition};
pub use engine::{LiveEntryPoints, live_entry_points};
pub use journal::{ActionSource, EntryId, FaultNews, FeedItem, Journal, Outcome, TryThisTask};
pub(crate) use picture::Typed;
pub use play::{DefaultPlay, Dice, FaultName, Play, Setup, fault_and_repair};
pub(crate) use run::Continue;
pub use run::{LOOKAHEAD_S, LiveRun};
pub use scoreboard::{Figure, Score, ScoreSpec, ScoredRequest};
pub use wording::duration;
pub(crate) use wording::{repair_title, title};

use crate::link::Link;
use crate::link::intervention::split_time;
use sim::time::{Time, parse_us};

/// The name and the value of the link's part that selects a live run.
pub const LIVE_MODE_PARAM: (&str, &str) = ("live", "on");

/// The cue that a scene gets in a live run.
pub const LIVE_SCENE_CUE: &str = "live";

/// Whether `link` describes a live run.
pub fn is_live(link: &Link) -> bool {
    link.param(LIVE_MODE_PARAM.0) == Some(LIVE_MODE_PARAM.1)
}

/// Returns the link with which free play of `pattern` opens. `query` is [`Setup::opening_query`].
pub fn opening_link(pattern: &str, query: &str) -> Link {
    Link::parse(&format!("{pattern}?{query}"))
        .with_param(LIVE_MODE_PARAM.0, Some(LIVE_MODE_PARAM.1))
}

/// Returns the inputs of the run of `link`, as **Measure** repeats it. A live run has no end, so it
/// gets one: two minutes on the screen after its last action, or a multiple of that if the link
/// shows a later time.
pub fn whole_run(setup: &Setup, link: &Link) -> Link {
    const STRETCH_MS: u64 = 120_000;
    if !is_live(link) {
        return link.run_inputs();
    }
    let times = link.interventions.iter().filter_map(|text| Some(split_time(text)?.0));
    let (last, stretch) = (times.max().unwrap_or_default(), setup.span_of_screen_ms(STRETCH_MS).0);
    let shown = shown_time(link).map_or(0, |time| time.0.saturating_sub(last.0));
    let end = Time(last.0 + stretch * shown.div_ceil(stretch).max(1));
    Link { cursor_event: Some(end.exact().to_string()), ..link.run_inputs() }
}

/// Returns the time that a live link shows, if its `at` is a time.
pub fn shown_time(link: &Link) -> Option<Time> {
    const DAY_US: u64 = 86_400_000_000;
    let text = link.cursor_event.as_deref().filter(|text| text.ends_with('s'))?;
    parse_us(text).filter(|us| *us <= DAY_US).map(Time)
}
