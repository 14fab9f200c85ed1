//! The names of messages, timers and commands.

use crate::engine::cast::name;
use crate::engine::message::{Command, Message, Timer};
use crate::engine::position::Position;
use std::fmt;

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Write { address, .. } => write!(f, "Write({address})"),
            Message::Saved { position, .. } => write!(f, "Saved({position})"),
            Message::Read { session: Position::START, .. } => f.write_str("Read"),
            Message::Read { session, .. } => write!(f, "Read({session})"),
            Message::Value { address, .. } => write!(f, "Value({address})"),
            Message::Replicate { end, .. } => write!(f, "Replicate({end})"),
            Message::Ack { end } => write!(f, "Ack({end})"),
            Message::Fenced { epoch } => write!(f, "Fenced(epoch {epoch})"),
            Message::NewEpoch { epoch } => write!(f, "NewEpoch({epoch})"),
            Message::Report { end, .. } => write!(f, "Report({end})"),
            Message::Promote { epoch } => write!(f, "Promote(epoch {epoch})"),
            Message::NewLeader { leader, .. } => write!(f, "NewLeader({})", name(*leader)),
            Message::WhoLeads => f.write_str("WhoLeads"),
        }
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
