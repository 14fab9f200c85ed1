//! The text that shows a SWIM member's state on its card, on its badge and on its bars in the
//! diagram.

use crate::engine::swim::member_status::{MemberStatus, State};
use crate::text::swim::member;
use lesson::kit::words::pluralize;
use sim::{NodeId, Span};

/// Row labels and values of a member's card.
pub(crate) mod card {
    use super::{MemberStatus, NodeId, Span, State, member, pluralize};

    pub(crate) const JOINS: &str = "joins";
    pub(crate) const OUT: &str = "out";
    pub(crate) const DOWN: &str = "Crashed";
    pub(crate) const SAVING: &str = "Saves its new instance number";
    pub(crate) const ASKING: &str = "Asks to be let in";
    pub(crate) const LEFT: &str = "Out of the group";
    pub(crate) const ON_DISK: &str = "instance on its disk";
    pub(crate) const INCARNATION: &str = "incarnation";
    pub(crate) const PERIODS: &str = "periods";
    pub(crate) const OTHERS: &str = "the others";
    pub(crate) const PROBE: &str = "waits for";
    pub(crate) const NEWS: &str = "news to tell";
    pub(crate) const NEXT: &str = "next in its round";
    pub(crate) const NEW_ROUND: &str = "the next round begins";

    pub(crate) fn up(count: usize) -> String {
        format!("{count} up")
    }

    pub(crate) fn suspects(who: NodeId) -> String {
        format!("suspects {}", member(who))
    }

    pub(crate) fn incarnation(of: impl std::fmt::Display) -> String {
        format!("Incarnation {of}")
    }

    pub(crate) fn suspicions(count: usize) -> String {
        format!("Suspects {}", pluralize(count as u64, "member"))
    }

    pub(crate) fn member_status(id: NodeId, is: MemberStatus) -> String {
        format!("{} is {is}.", member(id))
    }

    /// Formats counts such as "1 alive, 0 suspected, 0 dead, 1 left".
    pub(crate) fn counts(count: impl Fn(State) -> usize) -> String {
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

    pub(crate) fn waits(target: NodeId, is_indirect: bool) -> String {
        let how = if is_indirect { "others ping it, too" } else { "pinged, no ack yet" };
        format!("{}: {how}", member(target))
    }

    pub(crate) fn to_refute(time: Span, confirmations: u32, wanted: u32) -> String {
        match wanted {
            0 => format!("{time} to refute"),
            _ => format!("{time} to refute, confirmations: {confirmations} of {wanted}"),
        }
    }

    pub(crate) fn transmit_count(update: impl std::fmt::Display, sent: u32, limit: u32) -> String {
        format!("{update}: told {sent} of {limit} times.")
    }

    pub(crate) fn update_count(count: usize) -> String {
        match count {
            0 => "none".to_string(),
            _ => pluralize(count as u64, "piece"),
        }
    }
}
