//! The events that nodes report, each with its fact, its sentence and its flag in the diagram.

use super::message::{Order, PackerId};
use super::protocol::SHOP;
use lesson::{Phrase, Tone, phrase};
use pieces::{NoteKind, describe, fact};
use sim::OpId;

/// An event that a node reports. The sentences below explain the fields.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Note {
    Ordered(Order),
    Appended(Order, u32),
    Took(Order),
    Failed(Order, u32),
    Dropped(Order),
    Shipped(Order),
    ShippedAgain(Order),
    Skipped(Order),
    Committed { partition: u32, from: u32, to: u32 },
    Rejected { packer: PackerId, generation: u32, since: u32 },
    DeadLettered(Order),
    Rebalanced { packer: PackerId, cause: Cause, generation: u32 },
}

/// The reason for a rebalance.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    Silent,
    Joined,
}

/// Returns the operation that lasts from placing `order` to its parcel.
pub(crate) fn op(order: Order) -> OpId {
    OpId { node: SHOP, number: order.number }
}

describe! {
    impl Note as NoteKind with captions {
        Note::Ordered(order) => fact("ordered").begins(op(order)).sending(SENDS),
            "The shop sends it to the broker as order {order}.";
        Note::Appended(order, partition) => fact("appended"),
            "{order} is now stored at the end of partition {partition}.";
        Note::Took(order) => fact("took").sending(&["asks"]), "It starts packing {order}.";
        Note::Failed(order, tries) => fact("failed").flag("fails", Tone::Warn),
            "Try {tries} at packing {order} has failed.";
        Note::Dropped(order) => fact("dropped").completes(op(order)).flag("dropped", Tone::Bad),
            "It drops {order}, already counted as delivered.";
        Note::Shipped(order) =>
            fact("shipped").completes(op(order)).flag("ships", Tone::Good).sending(SENDS),
            "It ships a parcel for {order} and sends an acknowledgment (ACK).";
        Note::ShippedAgain(order) => fact("shipped-again").flag("ships again", Tone::Bad),
            "It ships another parcel for {order}, which had shipped before.";
        Note::Skipped(order) => fact("repeat").flag("known order", Tone::Good),
            "It has shipped {order} before, so it skips the repeat.";
        Note::Committed { partition, from, to } => fact("committed").flag("commit", Tone::Plain),
            "Partition {partition}'s flag moves from offset {from} to {to}.";
        Note::Rejected { generation, since, .. } => fact("rejected").flag("rejected", Tone::Warn),
            "It rejects this commit from generation {generation}, because the partition changed \
             owners in generation {since}.";
        Note::DeadLettered(order) =>
            fact("dead-lettered").completes(op(order)).flag("dead letter", Tone::Warn),
            "It adds {order} to the dead letters.";
        Note::Rebalanced { packer, cause: Cause::Silent, generation } =>
            fact("rebalanced").flag("rebalance", Tone::Warn),
            "It removes {packer} from the group, and rebalances for generation {generation}.";
        Note::Rebalanced { packer, cause: Cause::Joined, generation } =>
            fact("rebalanced").flag("rebalance", Tone::Plain),
            "It adds {packer} to the group, and rebalances for generation {generation}.";
    }
}

const SENDS: &[&str] = &["sends"];

/// The narrator's wording for the flagged notes.
pub(crate) const FACTS: &[Phrase] = &[
    phrase("failed", "Packing fails", ""),
    phrase("dropped", "An order is dropped", ""),
    phrase("shipped", "A parcel ships", ""),
    phrase("shipped-again", "The dock gets a repeat", ""),
    phrase("repeat", "The dock gets a repeat", "Shipping is idempotent, so no harm is done."),
    phrase("committed", "The flag moves", "Any owner of the partition continues from there."),
    phrase("rejected", "A commit comes too late", ""),
    phrase("dead-lettered", "A dead letter", "It no longer blocks its partition."),
    phrase("rebalanced", "The group rebalances", ""),
];
