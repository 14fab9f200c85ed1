//! Lists the fields of node state that go into a run's digest (the hash of its events and node
//! states).
//!
//! Shared links contain a digest, which would no longer match if the lists in this file changed. So
//! when you add a field to a node's state, do not list it here. When you add an enum variant, list
//! it last.

use super::address::Address;
use super::manager::{Manager, Phase};
use super::position::Position;
use super::protocol::Node;
use super::replica::{PendingRequest, Replica};
use super::user::User;
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node { User(user), Replica(replica), Manager(manager) }
    struct User { session, address, leader, epoch, requests, saves, reload }
    struct Replica { epoch, is_leader, log, end, visible, acked, writes, reads }
    struct PendingRequest { user, request, position }
    struct Manager { epoch, phase }
    enum Phase { Idle, Collecting(reports), Promoted(replica) }
    struct Position { epoch, length }
    enum Address { Oak, Elm, Pine, Other(text) }
}
