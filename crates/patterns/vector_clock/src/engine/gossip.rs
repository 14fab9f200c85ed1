//! Gossip: a server resends its copy of the post until its neighbors acknowledge it. The resend
//! timer has random jitter. Also defines each topology's neighbors, and passes received copies to
//! `feed.rs` for merging.

use super::algorithm::Line;
use super::feed::{Feed, VersionOrder};
use super::message::{Body, Comparison, MergeAction, Note, Revision, Timer};
use super::server::{Round, Server};
use crate::{Topology, VectorClocks};
use sim::{Context, NodeId, Protocol, Span, VectorClock};

impl VectorClocks {
    /// Returns the gossip period, or `None` if retransmission is off.
    pub(crate) fn gossip_period(&self) -> Option<Span> {
        self.gossip.filter(|_| self.is_enabled(Line::SendAgain))
    }

    /// Returns the neighbors of `me` in the configured topology.
    pub(crate) fn neighbours(&self, me: NodeId) -> Vec<NodeId> {
        let is_neighbor = |other: &NodeId| {
            let distance = me.0.abs_diff(other.0);
            match self.topology {
                _ if distance == 0 => false,
                Topology::Full => true,
                Topology::Ring => distance == 1 || distance == self.servers - 1,
                Topology::Line => distance == 1,
            }
        };
        self.ids().filter(is_neighbor).collect()
    }

    /// Returns the neighbors that are not known to have this server's current state.
    pub(crate) fn stale_neighbors(&self, server: &Server, me: NodeId) -> Vec<NodeId> {
        let current = server.revision();
        let behind = |id: &NodeId| server.known.get(id) != Some(&current);
        self.neighbours(me).into_iter().filter(behind).collect()
    }

    /// Sends the full state to each server in `to`.
    pub(crate) fn push(&self, server: &Server, to: Vec<NodeId>, io: &mut Context<'_, Self>) {
        let (feed, revision) = (&server.feed, server.revision());
        let (clock, count) = (feed.post.clock.clone(), feed.post.likes.count());
        let comments = feed.thread.len() as u32;
        io.note(Note::Pushed { to: to.clone(), clock, count, comments });
        for id in to {
            server.send(id, Body::State { feed: feed.clone(), revision }, io);
        }
    }

    /// Handles a received state: compares the versions, and merges the state if it has anything
    /// new.
    pub(crate) fn receive(
        &self,
        server: &mut Server,
        (from, stamp): (NodeId, VectorClock),
        feed: &Feed,
        revision: Revision,
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnState);
        io.line(Line::ByEntry);
        let (local, count_before) =
            (server.feed.post.clock.clone(), server.feed.post.likes.count());
        let order = server.feed.post.merge(&feed.post, self.switched_off());
        if matches!(order, VersionOrder::Newer | VersionOrder::Concurrent) {
            io.line(Line::IfNews);
            io.line(Line::KeepLarger);
            io.line(Line::ShowLikes);
        }
        let comments = server.merge_thread(&feed.thread);
        if matches!(order, VersionOrder::Newer | VersionOrder::Concurrent) || comments > 0 {
            server.changes += 1;
        }
        let post = &server.feed.post;
        let (received, clock) = (feed.post.clock.clone(), post.clock.clone());
        let count = post.likes.count();
        let merges = if self.is_enabled(Line::KeepLarger) {
            MergeAction::By(self.merge)
        } else {
            MergeAction::Replaces
        };
        io.note(Note::Compared(Comparison {
            from,
            found: order,
            merges,
            mine: local,
            theirs: received,
            clock,
            had: count_before,
            count,
            comments,
            stamp,
            events: server.events.clone(),
        }));
        self.deliver_ready(server, io);
        if self.gossip_period().is_some() {
            // Record the sender as up to date only if the state that it sent contains everything
            // that this server has after the merge.
            if feed.covers(&server.feed, self.switched_off()) {
                server.known.insert(from, server.revision());
            } else {
                server.known.remove(&from);
            }
            io.line(Line::SendAck);
            server.send(from, Body::Have { revision }, io);
        }
    }

    /// Handles an ACK by recording the sender as up to date. A stale ACK, for an earlier revision
    /// or an earlier boot, is ignored unless the `ack-this-state` rule is off.
    pub(crate) fn handle_ack(
        &self,
        server: &mut Server,
        from: NodeId,
        revision: Revision,
        io: &mut Context<'_, Self>,
    ) {
        let current = server.revision();
        if !io.line(Line::AckThisState) || revision == current {
            server.known.insert(from, current);
        }
    }

    /// Keeps the gossip timer armed while any neighbor is behind, and disarms it otherwise.
    pub(crate) fn update_gossip_timer(&self, server: &mut Server, io: &mut Context<'_, Self>) {
        let Some(period) = self.gossip_period() else { return };
        let next = if self.stale_neighbors(server, io.me()).is_empty() {
            Round::Idle
        } else {
            Round::Armed
        };
        match (server.round, next) {
            (Round::Idle, Round::Armed) => {
                io.arm_between(Timer::Gossip, Span(period.0 / 2), Span(period.0 * 3 / 2));
            }
            (Round::Armed, Round::Idle) => io.disarm(Timer::Gossip),
            _ => {}
        }
        server.round = next;
    }
}
