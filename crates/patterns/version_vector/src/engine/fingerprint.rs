//! Lists the fields of a node's state that are hashed into a run's digest. The digest is the
//! checksum that a shared link carries.
//!
//! Changing these lists would invalidate the digests in existing links. If you add a field to one
//! of the structs, do not list it here. If you add an enum variant, list it last.

use super::clerk::{Clerk, Reading};
use super::dvvset::{DvvSet, Entry};
use super::message::Revision;
use super::record::{Kind, Record, Stamped};
use super::vectors::Sibling;
use super::version::{Value, Vector, Version, Writer};
use super::warehouse::{Node, Round, Warehouse};
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { Warehouse(warehouse), Clerk(clerk) }
    struct Warehouse { record, counted, asked, done, boots, changes, known, round }
    struct Clerk { asked, read }
    struct Record { warehouses, kind, ages }
    struct Revision { boots, changes }
    enum Round { Idle, Armed }
    struct Reading { at, op, versions, value, context }
    enum Kind { Newest(stamped), Vectors(siblings), Dotted(set) }
    struct Value { stock, movements }
    struct Vector { warehouses, counts }
    struct Stamped { at, version }
    struct Sibling { vector, version }
    struct DvvSet<I, V> { entries, anonymous }
    struct Version { dot, by, value }
    struct Entry<I, V> { id, count, values }
    enum Writer { Warehouse(node), Clerk(number) }
}
