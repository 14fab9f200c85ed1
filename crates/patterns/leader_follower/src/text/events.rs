//! The names of messages, timers and commands.

use crate::engine::cast::name;
use crate::engine::message::{Command, Message, Timer};
use crate::engine::position::Position;
use pieces::{MessageKind, answer, describe, question, request};
use std::fmt;

// The header includes all numbers, so a payload has only its addresses, at 32 bytes each.
describe! {
    impl Message as MessageKind {
        Message::Write { ref address, .. } => request("Write", 32), "Write({address})";
        Message::Saved { position, .. } => answer("Saved", 0), "Saved({position})";
        Message::Read { session: Position::START, .. } => question("Read", 0), "Read";
        Message::Read { session, .. } => question("Read", 0), "Read({session})";
        Message::Value { ref address, .. } => answer("Value", 32), "Value({address})";
        Message::Replicate { end, ref log, .. } => request("Replicate", 32 * log.len() as u64),
            "Replicate({end})";
        Message::Ack { end } => answer("Ack", 0), "Ack({end})";
        Message::Fenced { epoch } => answer("Fenced", 0), "Fenced(epoch {epoch})";
        Message::NewEpoch { epoch } => question("NewEpoch", 0), "NewEpoch({epoch})";
        Message::Report { end, .. } => answer("Report", 0), "Report({end})";
        Message::Promote { epoch } => request("Promote", 0), "Promote(epoch {epoch})";
        Message::NewLeader { leader, .. } => request("NewLeader", 0), "NewLeader({})", name(leader);
        Message::WhoLeads => question("WhoLeads", 0), "WhoLeads";
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::GiveUp(request) => write!(f, "the time for request {request} is up"),
            Timer::Resend => f.write_str("an acknowledgment is overdue, so it resends its log"),
            Timer::FindLeader => f.write_str("the leader has not answered, so it asks who leads"),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Save(address) => write!(f, "save {address}"),
            Command::Reload(Some(node)) => write!(f, "reload at {}", name(*node)),
            Command::Reload(None) => f.write_str("reload at a random follower"),
            Command::Failover => f.write_str("start a failover"),
        }
    }
}
