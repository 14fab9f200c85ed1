//! The names of nodes, requests, entries and messages inside a sentence.

use crate::Raft;
use crate::engine::log::Payload;
use crate::engine::lost_entries::is_recheck;
use crate::engine::machine::Action;
use crate::engine::message::Message;
use crate::engine::rules::{Answer, Round};
use crate::text::{self, names};
use lesson::{Caption, caption};
use sim::NodeId;

/// Names any participant: "Node A", "the operator".
pub(super) fn name(raft: &Raft, id: NodeId) -> Caption {
    if id.0 < raft.nodes {
        return names::actor(id);
    }
    match id.0.checked_sub(raft.stream().0) {
        None => Caption::node(id, format!("Sensor {}", id.0 - raft.nodes + 1)),
        Some(0) => Caption::node(id, "the event stream"),
        Some(1) => Caption::node(id, "the database"),
        Some(_) => Caption::node(id, "the operator"),
    }
}

/// Names a request as its tile does: "71 °C", "ALERT", "a read".
pub(crate) fn request(action: Action) -> String {
    match action {
        Action::Read => "a read".to_string(),
        Action::Reset => "a reset".to_string(),
        Action::Alert | Action::Reading(..) => names::request(action).replace(' ', "\u{a0}"),
    }
}

/// Formats an index range: "entry 4", "entries 4–6".
pub(crate) fn range(from: u32, count: usize) -> String {
    match count as u32 {
        0 | 1 => format!("entry {from}"),
        count => format!("entries {from}–{}", from + count - 1),
    }
}

/// Names a message by what it carries.
pub(super) fn noun(message: &Message) -> Caption {
    let noun = match message {
        Message::Vote { round: Round::Pre, .. } => "a trial vote request",
        Message::Vote { .. } => "a vote request",
        Message::Voted { answer: Answer::No, .. } | Message::Rejected { .. } => "a rejection",
        Message::Voted { round: Round::Pre, .. } => "a trial vote",
        Message::Voted { .. } => "a vote",
        Message::Append { round, .. } if is_recheck(*round) => "a log recheck",
        Message::Append { entries, .. } => match entries.as_slice() {
            [] => "a heartbeat",
            [entry] => match entry.what {
                Payload::Noop => "a no-op",
                Payload::Voters(_) => "a list of voters",
                Payload::Apply(it) => return request(it.ask).into(),
            },
            all => return caption!("a batch of {}", text::entries(all.len())),
        },
        Message::Accepted { .. } | Message::Reply { .. } | Message::Redirect { .. } => "a reply",
        Message::Install { .. } => "a snapshot of the state",
        Message::Request { ask, .. } => return request(*ask).into(),
        Message::Publish { transitions, .. } if transitions.is_empty() => {
            "a check for missing events"
        }
        Message::Publish { .. } => "the machine's state",
        Message::Published { .. }
        | Message::Reported { .. }
        | Message::Taken { .. }
        | Message::Noted { .. } => "an acknowledgment",
        Message::Report { .. } => "a report of a lost log",
        Message::Subscribe { .. } => "a request to subscribe",
        Message::Unsubscribe => "a request to unsubscribe",
        Message::Event { .. } => "an event",
        Message::Reconfigure { .. } => "a request to change the voters",
    };
    noun.into()
}
