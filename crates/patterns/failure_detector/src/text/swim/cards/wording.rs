//! The text that shows a SWIM member's state on its card, on its badge and on its bars in the
//! diagram.

use crate::engine::swim::member_status::{MemberStatus, State};
use crate::text::swim::member;
use lesson::kit::words::pluralize;
use sim::{NodeId, Span};

/// Row labels and values of a member's card.
pub mod card {
    use super::{MemberStatus, NodeId, Span, State, member, pluralize};

    pub const JOINS: &str = "joins";
    pub const OUT: &str = "out";
    pub const DOWN: &str = "Crashed";
    pub const SAVING: &str = "Saves its new instance number";
    pub const ASKING: &str = "Asks to be let in";
    pub const LEFT: &str = "Out of the group";
    pub const ON_DISK: &str = "instance on its disk";
    pub const INCARNATION: &str = "incarnation";
    pub const PERIODS: &str = "periods";
    pub const OTHERS: &str = "the others";
    pub const PROBE: &str = "waits for";
    pub const NEWS: &str = "news to tell";
    pub const NEXT: &str = "next in its round";
    pub const NEW_ROUND: &str = "the next round begins";

    pub fn up(count: usize) -> String {
        format!("{count} up")
    }

    pub fn suspects(who: NodeId) -> String {
        format!("suspects {}", member(who))
    }

    pub fn incarnation(of: impl std::fmt::Display) -> String {
        format!("Incarnation {of}")
    }

    pub fn suspicions(count: usize) -> String {
        format!("Suspects {}", pluralize(count as u64, "member"))
    }

    pub fn member_status(id: NodeId, is: MemberStatus) -> String {
        format!("{} is {is}.", member(id))
    }

    /// Formats counts such as "1 alive, 0 suspected, 0 dead, 1 left".
    pub fn counts(count: impl Fn(State) -> usize) -> String {
        let left = match count(State::Left) {
            0 => String::new(),
            left => format!(", {left} left"),
        };
        format!(
            "{} alive, {} suspected, {} dead{left}",
            count(State::Alive),
            count(State::Suspect),
            count(State::Dead)
        )
    }

    pub fn waits(target: NodeId, is_indirect: bool) -> String {
        let how = if is_indirect { "others ping it, too" } else { "pinged, no ack yet" };
        format!("{}: {how}", member(target))
    }

    pub fn to_refute(time: Span, confirmations: u32, wanted: u32) -> String {
        match wanted {
            0 => format!("{time} to refute"),
            _ => format!("{time} to refute, confirmations: {confirmations} of {wanted}"),
        }
    }

    pub fn transmit_count(update: impl std::fmt::Display, sent: u32, limit: u32) -> String {
        format!("{update}: told {sent} of {limit} times.")
    }

    pub fn update_count(count: usize) -> String {
        match count {
            0 => "none".to_string(),
            _ => pluralize(count as u64, "piece"),
        }
    }
}
