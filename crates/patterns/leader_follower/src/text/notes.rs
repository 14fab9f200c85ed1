//! The ids, flags and sentences of notes. The sentences follow an event's caption and give its
//! effect.

use super::captions::titled;
use crate::LeaderFollower;
use crate::engine::address::Address;
use crate::engine::algorithm::Line;
use crate::engine::cast::name;
use crate::engine::note::Note;
use crate::engine::position::Position;
use crate::engine::protocol::user;
use crate::settings::Reads;
use lesson::kit::words::{english_list, pluralize};
use lesson::{Caption, Tone, caption};
use pieces::{NoteKind, describe, fact};
use sim::{NodeId, World};

/// Returns the sentence for a note: its plain caption, with the scene's names of the nodes and
/// with what the settings and the state add.
pub(crate) fn note(config: &LeaderFollower, world: &World<LeaderFollower>, note: &Note) -> Caption {
    let plain = note.caption();
    let is_stale = || world.history().pages.last().is_some_and(|page| page.missed.is_some());
    let addition = match note {
        Note::Saving { leader: node, .. }
        | Note::Reloading { replica: node, .. }
        | Note::Chose { replica: node, .. } => {
            return plain.with_name(*node, &titled(world, *node));
        }
        Note::Appended { position, .. } => {
            let detail = match config.reads {
                // The first chapter has not yet said what a log is.
                Reads::Any => caption!(" of all changes"),
                _ => place(config, *position),
            };
            caption!("{detail}, sends out copies, and {}", confirmation(config))
        }
        Note::Applied { position, .. } => place(config, *position),
        Note::Shown { .. } if is_stale() => caption!(", from a log that lacks a saved change"),
        Note::Saved { op, .. } | Note::Shown { op, .. } if config.reads == Reads::Session => {
            caption!(", and its session is at {}", user(world, op.node).session)
        }
        _ => return plain,
    };
    plain.continued(addition)
}

/// Returns " at position 2". It is left out where no read uses it, because the first chapter draws
/// no positions, and after a failover, where it would make the sentence too long.
fn place(config: &LeaderFollower, position: Position) -> Caption {
    if config.reads == Reads::Any || position.epoch > 1 {
        return Caption::EMPTY;
    }
    caption!(" at {position}")
}

fn confirmation(config: &LeaderFollower) -> Caption {
    if config.acks_needed() == 0 || config.off.intersects(Line::WaitForAcks.into()) {
        return caption!("confirms at once");
    }
    caption!("waits for {}", pluralize(config.acks_needed(), "ACK"))
}

fn node(id: NodeId) -> Caption {
    Caption::node(id, name(id))
}

describe! {
    impl Note as NoteKind with captions {
        Note::Saving { op, leader, .. } => fact("saves").begins(op).sending(&["sends"]),
            "The app sends the change to {}.", node(leader);
        Note::Saved { op, ref address, .. } =>
            fact("confirmed").completes(op).flag("saved", Tone::Plain),
            "The app reports that {address} is saved.";
        Note::Reloading { op, replica } => fact("reloads").begins(op).sending(&["sends"]),
            "The app sends a read to {}.", node(replica);
        Note::Shown { op, ref address, .. } => fact("shown").completes(op),
            "The app shows {address}.";
        Note::SaveTimedOut { ref address } => fact("save-times-out").flag("no answer", Tone::Plain),
            "{address} may or may not be saved.";
        Note::ReloadTimedOut => fact("reload-times-out").flag("no answer", Tone::Plain),
            "The page does not load.";
        Note::KeepsNewer { reload: Some(op), ref address } => fact("keeps-newer").completes(op),
            "The app keeps showing {address}, which is newer.";
        Note::KeepsNewer { ref address, .. } => fact("keeps-newer"),
            "The app keeps showing {address}, which is newer.";
        Note::Appended { ref address, .. } => fact("appends").sending(&["sends", "confirms"]),
            "It appends {address} to its log.";
        Note::IgnoredWrite => fact("ignores-write"),
            "It is not the leader, so it ignores the save.";
        Note::IgnoredRead => fact("ignores-read"), "It is not the leader, so it ignores the read.";
        Note::Duplicate(ref address) => fact("ignores-duplicate"),
            "It has this save already, so it does not append {address} again.";
        Note::Overtaken(ref address) => fact("ignores-late-write"),
            "Its log has a later save from this user, so it ignores {address}.";
        Note::Applied { ref address, .. } => fact("applies"), "Its log now ends with {address}.";
        Note::Discarded { ref addresses } => fact("discards").flag("discards", Tone::Plain),
            "It discards {}.", discarded(addresses);
        Note::HoldsRead { needs, has, .. } => fact("holds-read"),
            "It is at {has}, so it holds the read until it reaches {needs}.";
        Note::Fenced { old_epoch } => fact("fences").flag("rejects", Tone::Plain),
            "It rejects the log, because epoch {old_epoch} is over.";
        Note::SteppedDown { epoch } => fact("steps-down"), "Epoch {epoch} ends its leadership.";
        Note::Promoted { epoch, .. } => fact("leads").sending(&["sends"]),
            "It becomes the leader of epoch {epoch} and sends its log to the others.";
        Note::StartedEpoch { epoch } => fact("starts-epoch").sending(&["announces", "asks"]),
            "It announces epoch {epoch}, the next leader’s number, and asks every node for its \
             position.";
        Note::Chose { replica, end } => fact("chooses").sending(&["promotes"]),
            "It has enough reports and promotes {}, which is at {end}.", node(replica);
        Note::Interrupted { epoch } => fact("failover-interrupted"),
            "The crash interrupted the failover to epoch {epoch}, which it does not resume.";
        Note::NamesNoLeader { epoch } => fact("names-no-leader"),
            "A crash kept it from choosing a leader for epoch {epoch}, so it names none.";
    }
}

/// Lists one or two discarded addresses, and counts any more.
fn discarded(addresses: &[Address]) -> String {
    match addresses {
        [_] | [_, _] => english_list(&addresses.iter().map(Address::to_string).collect::<Vec<_>>()),
        _ => format!("{} entries", addresses.len()),
    }
}
