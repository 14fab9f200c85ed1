//! The sentences of notes, which follow an event's caption and give its effect.

use super::captions::title;
use crate::LeaderFollower;
use crate::engine::address::Address;
use crate::engine::algorithm::Line;
use crate::engine::cast::name;
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::protocol::user;
use crate::settings::Reads;
use lesson::kit::words::{english_list, pluralize};
use sim::World;
use std::fmt;

/// Returns the sentence for a note: its `Display` text, with the scene's names of the nodes and
/// with what the settings and the state add.
pub(crate) fn note(config: &LeaderFollower, world: &World<LeaderFollower>, note: &Note) -> String {
    let plain = note.to_string();
    let is_stale = || world.history().pages.last().is_some_and(|page| page.missed.is_some());
    let addition = match note {
        Note::Saving { leader: node, .. }
        | Note::Reloading { replica: node, .. }
        | Note::Chose { replica: node, .. } => {
            return plain.replace(&name(*node), &title(world, *node));
        }
        Note::Appended { position, .. } => {
            let detail = match config.reads {
                // The first chapter has not yet said what a log is.
                Reads::Any => " of all changes".to_string(),
                _ => place(config, *position),
            };
            format!("{detail}, sends out copies, and {}", confirmation(config))
        }
        Note::Applied { position, .. } => place(config, *position),
        Note::Shown { .. } if is_stale() => ", from a log that lacks a saved change".to_string(),
        Note::Saved { op, .. } | Note::Shown { op, .. } if config.reads == Reads::Session => {
            format!(", and its session is at {}", user(world, op.node).session)
        }
        _ => return plain,
    };
    format!("{}{addition}.", plain.trim_end_matches('.'))
}

/// Returns " at position 2". It is left out where no read uses it, because the first chapter draws
/// no positions, and after a failover, where it would make the sentence too long.
fn place(config: &LeaderFollower, position: Position) -> String {
    if config.reads == Reads::Any || position.epoch > 1 {
        return String::new();
    }
    format!(" at {position}")
}

fn confirmation(config: &LeaderFollower) -> String {
    if config.acks_needed() == 0 || config.off.intersects(Line::WaitForAcks.into()) {
        return "confirms at once".to_string();
    }
    format!("waits for {}", pluralize(config.acks_needed(), "ACK"))
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            Note::Saving { leader, .. } => {
                format!("The app sends the change to {}.", name(*leader))
            }
            Note::Saved { address, .. } => format!("The app reports that {address} is saved."),
            Note::Reloading { replica, .. } => {
                format!("The app sends a read to {}.", name(*replica))
            }
            Note::Shown { address, .. } => format!("The app shows {address}."),
            Note::SaveTimedOut { address } => format!("{address} may or may not be saved."),
            Note::ReloadTimedOut => "The page does not load.".to_string(),
            Note::KeepsNewer { address, .. } => {
                format!("The app keeps showing {address}, which is newer.")
            }
            Note::Duplicate(address) => {
                format!("It has this save already, so it does not append {address} again.")
            }
            Note::Overtaken(address) => {
                format!("Its log has a later save from this user, so it ignores {address}.")
            }
            Note::Interrupted { epoch } => format!(
                "The crash interrupted the failover to epoch {epoch}, which it does not resume."
            ),
            Note::NamesNoLeader { epoch } => format!(
                "A crash kept it from choosing a leader for epoch {epoch}, so it names none."
            ),
            Note::Appended { address, .. } => format!("It appends {address} to its log."),
            Note::IgnoredWrite => "It is not the leader, so it ignores the save.".to_string(),
            Note::IgnoredRead => "It is not the leader, so it ignores the read.".to_string(),
            Note::Applied { address, .. } => {
                format!("Its log now ends with {address}.")
            }
            Note::Discarded { addresses } => match &addresses[..] {
                [_] | [_, _] => {
                    let names: Vec<String> = addresses.iter().map(Address::to_string).collect();
                    format!("It discards {}.", english_list(&names))
                }
                _ => format!("It discards {} entries.", addresses.len()),
            },
            Note::HoldsRead { needs, has, .. } => {
                format!("It is at {has}, so it holds the read until it reaches {needs}.")
            }
            Note::Fenced { old_epoch } => {
                format!("It rejects the log, because epoch {old_epoch} is over.")
            }
            Note::SteppedDown { epoch } => format!("Epoch {epoch} ends its leadership."),
            Note::Promoted { epoch, .. } => {
                format!("It becomes the leader of epoch {epoch} and sends its log to the others.")
            }
            Note::StartedEpoch { epoch } => {
                format!(
                    "It announces epoch {epoch}, the next leader’s number, and asks every node for \
                 its position."
                )
            }
            Note::Chose { replica, end } => {
                format!("It has enough reports and promotes {}, which is at {end}.", name(*replica))
            }
        })
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Saving { .. } | Note::Reloading { .. } | Note::Promoted { .. } => &["sends"],
        Note::Appended { .. } => &["sends", "confirms"],
        Note::StartedEpoch { .. } => &["announces", "asks"],
        Note::Chose { .. } => &["promotes"],
        _ => &[],
    }
}
