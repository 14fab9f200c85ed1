//! The fields of node state that link digests hash.
//!
//! Stored links depend on these lists: leave a new field out, and list a new variant last.

use super::coordinator::{Op, Phase};
use super::message::Ask;
use super::record::{Copy, Item, Version};
use super::replica::Clinic;
use crate::sim::fingerprint::fingerprints;

fingerprints! {
    struct Clinic { copy, issued, stamped, numbered, ops, hints }
    struct Copy { items }
    struct Op { ask, phase, value, asked, heard, newest, copy, acks, counted, first, near }
    struct Item { version, value, past }
    enum Ask { Read, Write }
    enum Phase { Query, Update, Over }
    struct Version { time, counter, clinic }
}
