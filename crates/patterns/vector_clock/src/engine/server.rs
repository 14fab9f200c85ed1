//! A server's state, and its handlers for likes, unlikes and restarts. Also advances the server's
//! vector clock. `protocol.rs` passes the inputs to these handlers.
//!
//! A server counts a like immediately and without coordination, in its own entry of the post's
//! version vector.
//!
//! A server sends its state to its neighbors when it gets a `Sync` command. It also sends the state
//! periodically (gossip), until every neighbor has acknowledged that state. The design follows
//! Almeida, Shoker and Baquero (2018), except that a server sends its full state instead of deltas.
//!
//! The receiver compares version vectors, and merges the incoming state if that state contains
//! anything new. The code for sending and receiving is in `gossip.rs`.
//!
//! Besides the post's version vector, each server keeps a vector clock that counts all of its
//! events. The code calls it the event clock.

use super::algorithm::Line;
use super::causal_broadcast::HoldBackQueue;
use super::feed::Feed;
use super::message::{Body, CountedClick, Message, Note, Revision};
use super::slot::Slot;
use crate::{Disk, Merge, VectorClocks};
use sim::sorted::{SortedMap, SortedSet};
use sim::{Context, Input, LexicographicClock, NodeId, OpId, VectorClock};

/// The state of a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The event clock. Like the server's identity, it survives every crash.
    pub(crate) events: VectorClock,
    /// Number of restarts. It survives every crash.
    pub(crate) boots: u16,
    /// The version vector entry (slot) in which the server counts. It survives every crash. After
    /// losing its disk, the server moves on to its next slot, such as from S1 to S1#2. A real
    /// server would pick a random name for the new slot instead.
    pub(crate) slot: Slot,
    /// The post. Stored on disk.
    pub(crate) feed: Feed,
    /// The users who liked the post at this server, for display only. Stored on disk.
    pub(crate) liked_here: SortedSet<String>,
    /// Number of changes to the post since the last boot. Volatile.
    pub(crate) changes: u32,
    /// The revision of this server's state that each neighbor is known to have. Volatile.
    pub(crate) known: SortedMap<NodeId, Revision>,
    /// The comments that are not shown yet, because comments that they depend on are missing.
    /// Volatile.
    pub(crate) held: HoldBackQueue,
    /// Whether the gossip timer is armed.
    pub(crate) round: Round,
}

/// Whether a gossip round is scheduled.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Round {
    /// Gossip is off, or every neighbor is known to have the current state.
    Idle,
    /// At least one neighbor may lack the current state and will be sent it.
    Armed,
}

impl VectorClocks {
    /// Advances the event clock: merges the clock of a received message, then counts the event.
    pub(crate) fn tick(
        &self,
        server: &mut Server,
        input: &Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        if let Input::Message { message, .. } = input
            && io.line(Line::MergeClock)
        {
            server.events.merge(&message.stamp.0);
        }
        // The first boot is the initial state, not an event.
        let is_event = *input != Input::Boot || server.boots > 0;
        if is_event && io.line(Line::CountEvents) {
            server.events.tick(io.me());
        }
    }

    /// Returns the ids of all servers.
    pub(crate) fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers).map(NodeId)
    }

    /// Returns the version vector entry in which the server counts a click: its own, or Server 1's
    /// if the `own-entry` rule is off.
    fn slot(&self, server: &Server, io: &mut Context<'_, Self>) -> Slot {
        if io.line(Line::OwnEntry) { server.slot } else { Slot::first(NodeId(0)) }
    }

    pub(crate) fn like(&self, server: &mut Server, user: String, io: &mut Context<'_, Self>) {
        io.line(Line::OnLike);
        let slot = self.slot(server, io);
        io.line(Line::AddOne);
        io.line(Line::ShowLikes);
        let post = &mut server.feed.post;
        let ordinal = post.clock.tick(slot);
        let change = post.likes.like(&user, slot, ordinal, io.now());
        let (clock, count) = (post.clock.clone(), post.likes.count());
        server.liked_here.insert(user.clone());
        server.changes += 1;
        let op = server.op_id(io.me());
        let events = server.events.clone();
        io.note(Note::Liked(CountedClick { op, user, slot, clock, count, change, events }));
    }

    pub(crate) fn unlike(&self, server: &mut Server, user: String, io: &mut Context<'_, Self>) {
        io.line(Line::OnLike);
        let slot = self.slot(server, io);
        let post = &mut server.feed.post;
        let ordinal = post.clock.counts().get(slot) + 1;
        let counts_apart = self.merge != Merge::PerSlotMax || io.line(Line::CountApart);
        let change = if post.likes.count() == 0 {
            None
        } else if counts_apart {
            post.likes.unlike(&user, slot, ordinal, io.now())
        } else {
            Some(post.likes.decrement_in_place(slot))
        };
        let Some(change) = change else {
            io.note(Note::NotLiked { user });
            return;
        };
        io.line(Line::AddOne);
        io.line(Line::ShowLikes);
        post.clock.tick(slot);
        let (clock, count) = (post.clock.clone(), post.likes.count());
        server.liked_here.remove(&user);
        server.changes += 1;
        let op = server.op_id(io.me());
        let events = server.events.clone();
        io.note(Note::Unliked(CountedClick { op, user, slot, clock, count, change, events }));
    }

    pub(crate) fn handle_restart(&self, server: &Server, io: &mut Context<'_, Self>) {
        if self.disk == Disk::Lost {
            io.line(Line::NewEntry);
        }
        let clock = server.feed.post.clock.clone();
        io.note(Note::Booted { slot: server.slot, clock, disk: self.disk });
    }
}

impl Server {
    /// Returns the revision of the current state.
    pub(crate) fn revision(&self) -> Revision {
        Revision { boots: self.boots, changes: self.changes }
    }

    /// Returns the operation id for the current event. Its number is the server's own entry of the
    /// event clock, so both likes of a double click get the same id. If the `count-events` rule is
    /// off, that entry stays 0. The number is then derived from the restart count and the number of
    /// changes since the last boot.
    fn op_id(&self, me: NodeId) -> OpId {
        let number = match self.events.get(me) as u32 {
            0 => u32::from(self.boots) << 16 | self.changes,
            number => number,
        };
        OpId { node: me, number }
    }

    /// Sends `body`, stamped with the event clock.
    pub(crate) fn send(&self, to: NodeId, body: Body, io: &mut Context<'_, VectorClocks>) {
        io.line(Line::SendClock);
        io.send(to, Message { stamp: LexicographicClock(self.events.clone()), body });
    }
}
