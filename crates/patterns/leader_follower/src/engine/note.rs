//! The notes: facts that a node reports during a step. Each adds a sentence to the event's caption,
//! such as "It discards Elm St", and some add a flag to the diagram, such as "no answer".
//!
//! The history, the narration and the scene of a run are built from the notes. The sentences are in
//! `text/events.rs`.

use super::address::Address;
use super::position::Position;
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
