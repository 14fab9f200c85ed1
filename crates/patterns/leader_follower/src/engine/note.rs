//! The notes: facts that a node reports during a step. Each adds a sentence to the event's caption,
//! such as "It discards Elm St", and some add a flag to the diagram, such as "no answer".
//!
//! The history, the narration and the scene of a run are built from the notes. The sentences are in
//! `text/events.rs`.

use super::address::Address;
use super::position::Position;
use lesson::Milestone;
use sim::{NodeId, OpId};

/// A fact that a node reports. Its `Display` text is appended to the caption of the event.
#[derive(Clone, Debug)]
pub enum Note {
    // Users
    Saving { op: OpId, address: Address, leader: NodeId },
    Saved { op: OpId, address: Address, position: Position },
    Reloading { op: OpId, replica: NodeId },
    Shown { op: OpId, address: Address, position: Position, replica: NodeId },
    SaveTimedOut { address: Address },
    ReloadTimedOut,
    KeepsNewer { reload: Option<OpId>, address: Address },
    // Replicas
    Appended { address: Address, position: Position },
    IgnoredWrite,
    IgnoredRead,
    Duplicate(Address),
    Overtaken(Address),
    Applied { address: Address, position: Position },
    Discarded { addresses: Vec<Address> },
    HoldsRead { user: NodeId, needs: Position, has: Position },
    Fenced { old_epoch: u32 },
    SteppedDown { epoch: u32 },
    Promoted { epoch: u32, inherited: Position },
    // The failover manager
    StartedEpoch { epoch: u32 },
    Chose { replica: NodeId, end: Position },
    Interrupted { epoch: u32 },
    NamesNoLeader { epoch: u32 },
}

impl Note {
    /// Returns the stable id by which exports, exercises and the guide refer to the note.
    pub(crate) fn fact(&self) -> &'static str {
        match self {
            Note::Saving { .. } => "saves",
            Note::Saved { .. } => "confirmed",
            Note::Reloading { .. } => "reloads",
            Note::Shown { .. } => "shown",
            Note::SaveTimedOut { .. } => "save-times-out",
            Note::ReloadTimedOut => "reload-times-out",
            Note::KeepsNewer { .. } => "keeps-newer",
            Note::Duplicate(_) => "ignores-duplicate",
            Note::Overtaken(_) => "ignores-late-write",
            Note::Interrupted { .. } => "failover-interrupted",
            Note::NamesNoLeader { .. } => "names-no-leader",
            Note::Appended { .. } => "appends",
            Note::IgnoredWrite => "ignores-write",
            Note::IgnoredRead => "ignores-read",
            Note::Applied { .. } => "applies",
            Note::Discarded { .. } => "discards",
            Note::HoldsRead { .. } => "holds-read",
            Note::Fenced { .. } => "fences",
            Note::SteppedDown { .. } => "steps-down",
            Note::Promoted { .. } => "leads",
            Note::StartedEpoch { .. } => "starts-epoch",
            Note::Chose { .. } => "chooses",
        }
    }

    /// Returns the word that marks the note's event in the diagram.
    pub(crate) fn flag(&self) -> Option<&'static str> {
        match self {
            Note::Saved { .. } => Some("saved"),
            Note::SaveTimedOut { .. } | Note::ReloadTimedOut => Some("no answer"),
            Note::Discarded { .. } => Some("discards"),
            Note::Fenced { .. } => Some("rejects"),
            _ => None,
        }
    }

    pub(crate) fn milestone(&self) -> Option<Milestone> {
        match self {
            Note::Saving { op, .. } | Note::Reloading { op, .. } => Some(Milestone::Begins(*op)),
            Note::Saved { op, .. }
            | Note::Shown { op, .. }
            | Note::KeepsNewer { reload: Some(op), .. } => Some(Milestone::Completes(*op)),
            _ => None,
        }
    }
}
