//! The captions, cards and labels of SWIM, with a file for each topic. This file has the names of
//! the members.

mod captions;
pub(crate) mod cards;
mod events;
mod metrics;
mod settings;

pub(crate) use captions::{caption, label};
pub(crate) use cards::wording::*;
pub(crate) use events::*;
pub(crate) use metrics::*;
pub(crate) use settings::*;

use lesson::Caption;
use lesson::kit::words::english_list;
use sim::NodeId;

/// Returns a member's code, such as "M3".
pub(crate) fn code(id: NodeId) -> String {
    format!("M{}", member_number(id))
}

/// Returns the number that a member is shown with, which counts from 1.
pub(crate) fn member_number(id: NodeId) -> u16 {
    id.0 + 1
}

/// Returns a member's display name, such as "Member 3".
pub(crate) fn member(id: NodeId) -> String {
    format!("Member {}", member_number(id))
}

/// Returns a member's name in a caption.
pub(crate) fn actor(id: NodeId) -> Caption {
    Caption::node(id, member(id))
}

/// Formats a list such as "Member 3 and Member 4".
pub(crate) fn members(ids: &[NodeId]) -> String {
    english_list(&ids.iter().map(|id| member(*id)).collect::<Vec<String>>())
}
