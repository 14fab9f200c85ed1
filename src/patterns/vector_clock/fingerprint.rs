//! The fields of node state that link digests hash.
//!
//! Stored links depend on these lists: leave a new field out, and list a new variant last.

use super::crdt::{GCounter, OrSet, PNCounter};
use super::feed::{Comment, Feed, Post, Thread};
use super::likes::{Likes, Register};
use super::message::Revision;
use super::server::{Round, Server};
use super::slot::{PostClock, Slot};
use crate::sim::fingerprint::fingerprints;

fingerprints! {
    struct Server { events, boots, slot, feed, liked_here, changes, known, held, round }
    struct Slot { life, server }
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
