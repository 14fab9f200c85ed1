//! Lists the fields of a node's state that go into a run's digest. The digest is a hash of the run.
//! A shared link carries the digest, so that the lab can verify that the link still produces the
//! same run.
//!
//! Changing these lists can invalidate the digests in links that are already shared. If you add a
//! field to a struct, do not list it here. If you add an enum variant, list it last.

use super::crdt::{GCounter, OrSet, PNCounter};
use super::feed::{Comment, Feed, Post, Thread};
use super::likes::{Likes, Register};
use super::message::Revision;
use super::server::{Round, Server};
use super::slot::{PostClock, Slot};
use sim::fingerprint::fingerprints;

fingerprints! {
    struct Server { events, boots, slot, feed, liked_here, changes, known, held, round }
    struct Slot { generation, server }
    struct Feed { post, thread }
    struct Revision { boots, changes }
    enum Round { Idle, Armed }
    struct Post { clock, likes }
    struct Thread { shown }
    struct Comment { dot, author, text, answers, after }
    struct PostClock { servers, counts }
    enum Likes { PerSlot(counter), Users(users), Register(register), Sum(total) }
    struct PNCounter<K: Ord> { up, down }
    struct OrSet<T: Ord, K: Ord> { dots, seen }
    struct Register { written, by, ordinal, count }
    struct GCounter<K: Ord> { 0 }
}
