//! The names of messages, and the captions of timers, commands and notes.

use crate::engine::address::Address;
use crate::engine::cast::name;
use crate::engine::message::{Command, Message, Timer};
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::kit::words::listed;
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

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Note::Saving { leader, .. } => format!("The app sends it to {}.", name(*leader)),
            Note::Saved { address, .. } => format!("The app reports that {address} is saved."),
            Note::Reloading { replica, .. } => format!("The app asks {}.", name(*replica)),
            Note::Shown { address, .. } => format!("The app shows {address}."),
            Note::SaveTimedOut { address } => format!("{address} may or may not be saved."),
            Note::ReloadTimedOut => "The page does not load.".to_string(),
            Note::KeepsNewer { address, .. } => {
                format!("The app keeps showing {address}, which is newer.")
            }
            Note::Duplicate(address) => {
                format!("It has this write already, so it does not append {address} again.")
            }
            Note::Overtaken(address) => {
                format!("Its log has a later write from this user, so it ignores {address}.")
            }
            Note::Interrupted { epoch } => format!(
                "The crash interrupted the failover to epoch {epoch}, which it does not resume."
            ),
            Note::NamesNoLeader { epoch } => format!(
                "A crash kept it from choosing a leader for epoch {epoch}, so it names none."
            ),
            Note::Appended { address, position } => format!("It appends {address} at {position}."),
            Note::IgnoredWrite => "It is not the leader, so it ignores the write.".to_string(),
            Note::IgnoredRead => "It is not the leader, so it ignores the read.".to_string(),
            Note::Applied { address, position } => {
                format!("Its log now ends with {address} at {position}.")
            }
            Note::Discarded { addresses } => match &addresses[..] {
                [_] | [_, _] => {
                    let names: Vec<String> = addresses.iter().map(Address::to_string).collect();
                    format!("It discards {}.", listed(&names))
                }
                _ => format!("It discards {} entries.", addresses.len()),
            },
            Note::HoldsRead { needs, has, .. } => {
                format!("It is at {has}, so it holds the read until it reaches {needs}.")
            }
            Note::Fenced { old_epoch } => {
                format!("It rejects the log, because epoch {old_epoch} is over.")
            }
            Note::SteppedDown { epoch } => format!("It learns of epoch {epoch} and steps down."),
            Note::Promoted { epoch, .. } => format!("It is now the leader of epoch {epoch}."),
            Note::StartedEpoch { epoch } => {
                format!("It announces epoch {epoch} and asks every node for its position.")
            }
            Note::Chose { replica, end } => {
                format!("It promotes {}, which is at {end}.", name(*replica))
            }
        })
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Saving { .. } => &["sends"],
        Note::Reloading { .. } => &["asks"],
        Note::StartedEpoch { .. } => &["announces", "asks"],
        Note::Chose { .. } => &["promotes"],
        _ => &[],
    }
}
