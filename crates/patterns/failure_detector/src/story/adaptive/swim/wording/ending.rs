//! The sentences that end the SWIM story.

use crate::text::swim::member;
use sim::{NodeId, Span};

pub(crate) const NO_FALSE_DEATH: &str = "A live member was suspected, but none was declared dead.";
pub(crate) const DISCORD: &str = "Not all running members list each other as alive now.";

/// `first` is the member that was wrongly declared dead first.
pub(crate) fn false_deaths(first: NodeId, count: u32) -> String {
    match count {
        1 => format!("{} was declared dead although it was alive.", member(first)),
        _ => format!("{count} times, a member was declared dead although it was alive."),
    }
}

pub(crate) fn crash(who: NodeId, declared_after: Option<Span>) -> String {
    match declared_after {
        Some(span) => format!("{} crashed, and was declared dead {span} later.", member(who)),
        None => format!("{} crashed, and has not been declared dead.", member(who)),
    }
}

pub(crate) fn agreement(running: usize) -> String {
    match running {
        0 => "No member of the group is running now.".to_string(),
        1 => "Only 1 member of the group is running now.".to_string(),
        _ => format!("The {running} running members now list each other as alive."),
    }
}
