//! The fields of a clinic's state that are hashed into a run's digest.
//!
//! Shared links contain a digest. If the field lists below changed, the digests in existing links
//! would no longer match. So do not list a new struct field here. Put a new enum variant at the end
//! of its list.

use super::coordinator::{Op, Phase};
use super::message::OpKind;
use super::record::{Copy, Item, Version};
use super::replica::Clinic;
use sim::fingerprint::fingerprints;

fingerprints! {
    struct Clinic { copy, issued, stamped, numbered, ops, hints }
    struct Copy { items }
    struct Op { ask, phase, value, asked, heard, newest, copy, acks, counted, first, near }
    struct Item { version, value, past }
    enum OpKind { Read, Write }
    enum Phase { Query, Update, Over }
    struct Version { time, counter, clinic }
}
