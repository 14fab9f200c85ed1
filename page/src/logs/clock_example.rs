//! The small diagram that the glossary's entries on clocks open, at `#/your-log?example=clocks`.
//! Its table stays in the paste field, so that a student can replace it with their own diagram.

use super::LogViewer;
use crate::browser::find;
use gloo_timers::callback::Timeout;
use logs::LogFile;
use session::{Action, Move, Select};
use yew::prelude::*;

const NAME: &str = "Example of logical clocks";

/// Three hosts and four messages. Some of its concurrent events have different Lamport timestamps.
pub const TABLE: &str = "host,event,message
A,works,
A,sends m1,m1
B,works,
C,sends m2,m2
B,receives m1,m1
B,sends m3,m3
A,receives m2,m2
C,works,
C,receives m3,m3
C,sends m4,m4
A,receives m4,m4
";

/// The event at which the example opens: the first receipt, which merges two clocks.
const FIRST_RECEIPT: u32 = 5;

pub const HINT: &str = "Click an event to see its Lamport timestamp and its vector clock. \
    Shift-click a second event to see whether the two are concurrent. To check a diagram of your \
    own, replace the table below.";

pub const TABLE_HINT: &str = "Write a line for each event, in the order of its host. Say “sends” \
    or “receives”, and give both ends of a message the same name in the last column.";

impl LogViewer {
    pub(super) fn open_clock_example(&mut self, ctx: &Context<Self>) {
        self.open(ctx, vec![LogFile::new(NAME.to_string(), TABLE.into())], Default::default());
    }

    /// Writes the vector clocks beside the events of the log that has just opened, and scrolls to
    /// its diagram.
    pub(super) fn show_clocks(&mut self) {
        self.dispatch(0, Action::Select(Select::ToggleClocks));
        if self.logs.last().is_some_and(|log| log.name.starts_with(NAME)) {
            self.dispatch(0, Action::Move(Move::To(FIRST_RECEIPT)));
        }
        let scroll =
            || find(".logged").into_iter().for_each(|it| it.scroll_into_view_with_bool(true));
        // The pane exists only after the next render.
        Timeout::new(0, scroll).forget();
    }
}
