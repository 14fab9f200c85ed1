//! Decides when a run ends. A run continues for a while after the last intervention. Unfinished
//! work keeps it going longer, up to a limit.
//!
//! Raft's heartbeats never stop, so the simulator never runs out of events. This file instead looks
//! for unfinished work in the nodes' state, such as entries to replicate or publish. Work that a
//! crash or a partition blocks does not count.

use super::algorithm::Line;
use super::state::{Node, Role, Server, Stream, Subscription};
use super::voters::Voters;
use crate::{Raft, Replication};
use sim::{NodeId, Span, World};

/// The longest wait for unfinished work, as a multiple of `usual_wait`. It must outlast a client's
/// 20 retries, each of which fits into one `usual_wait`.
const LONGEST_WAIT_FACTOR: u64 = 30;

/// Whether both nodes are running and can exchange messages.
pub(crate) fn connected(world: &World<Raft>, a: NodeId, b: NodeId) -> bool {
    world.is_up(a) && world.is_up(b) && world.is_link_intact(a, b) && world.is_link_intact(b, a)
}

/// Returns the server `id` if it is running and has not halted because of a damaged log.
pub(crate) fn working_server(world: &World<Raft>, id: NodeId) -> Option<&Server> {
    let server = world.node(id).server().filter(|_| world.is_up(id));
    server.filter(|server| !matches!(server.role, Role::Halted))
}

/// Whether `id` is connected to a working majority of `voters`, counting itself if it votes.
pub(crate) fn reaches_majority(world: &World<Raft>, id: NodeId, voters: Voters) -> bool {
    let answers = |other: &NodeId| {
        working_server(world, *other).is_some() && (*other == id || connected(world, id, *other))
    };
    voters.iter().filter(answers).count() >= voters.majority()
}

impl Raft {
    /// Returns how long a run normally continues after the last intervention. That leaves time for
    /// an election or two, a client retry, and the heartbeats that carry the commit index.
    fn usual_wait(&self) -> Span {
        match self.replication {
            Replication::None => Span(1_000_000 + self.delay.0 * 20),
            Replication::Raft => Span(self.election_most.0 * 2 + self.retry.0 + self.delay.0 * 20),
        }
    }

    /// Returns the longest time after the last intervention for which background work keeps a run
    /// going.
    pub(crate) fn longest_wait(&self) -> Span {
        Span(self.usual_wait().0 * LONGEST_WAIT_FACTOR)
    }

    /// Returns the time from the last intervention to the end of the run, or `None` while work can
    /// still finish. For a converged cluster, that time is the maximum election timeout, which is
    /// long enough to show that no follower times out.
    pub(crate) fn wait_to_end(&self, world: &World<Raft>) -> Option<Span> {
        if self.has_unfinished_work(world) {
            return None;
        }
        Some(if self.has_converged(world) { self.election_most } else { self.usual_wait() })
    }

    /// Whether the cluster needs an election, because no leader is connected to a majority.
    pub(crate) fn lacks_leader(&self, world: &World<Raft>) -> bool {
        let leads = |id: NodeId| {
            working_server(world, id).is_some_and(|server| {
                server.lead().is_some() && reaches_majority(world, id, self.voters(server))
            })
        };
        self.replication == Replication::Raft && !self.servers().any(leads)
    }

    /// Whether all voters are connected to one leader, follow it and have applied its whole log. In
    /// addition, no membership change may be queued, and no running non-voter may be able to
    /// campaign.
    fn has_converged(&self, world: &World<Raft>) -> bool {
        let first_leader = self.servers().find_map(|id| {
            let server = world.node(id).server()?;
            Some((id, server, server.lead()?))
        });
        let Some((leader, server, lead)) = first_leader else { return false };
        let (end, voters) = (server.log.last(), self.voters(server));
        let is_idle = |id: NodeId| match world.node(id).server() {
            Some(other) if !voters.has(id) => !world.is_up(id) || !self.may_campaign(other, id),
            Some(other) => {
                (other.leader(id), other.term) == (Some(leader), server.term)
                    && (other.log.last(), other.applied) == (end, end.index)
                    && world.is_up(id)
                    && world.is_link_intact(leader, id)
                    && world.is_link_intact(id, leader)
            }
            None => false,
        };
        lead.changes.0.queue.is_empty() && self.servers().all(is_idle)
    }

    fn has_unfinished_work(&self, world: &World<Raft>) -> bool {
        let Node::Stream(stream) = world.node(self.stream()) else { return false };
        let is_busy = |id: NodeId| {
            let Some(server) = world.node(id).server().filter(|_| world.is_up(id)) else {
                return false;
            };
            match server.role {
                Role::Leader(_) => {
                    self.can_publish(world, (id, server), stream)
                        || self.can_replicate(world, (id, server))
                        || self.can_answer(world, (id, server))
                }
                Role::Halted => {
                    stream.reports.get(&id) < Some(&server.disk.reports)
                        && connected(world, id, self.stream())
                }
                _ => false,
            }
        };
        self.servers().any(is_busy) || self.can_deliver(world, stream)
    }

    /// Whether the leader has applied a change of the machine's status that it can still publish to
    /// the event stream.
    fn can_publish(
        &self,
        world: &World<Raft>,
        (id, server): (NodeId, &Server),
        stream: &Stream,
    ) -> bool {
        // A new leader first has to hear which transitions the stream has.
        let knows_next = server.lead().is_some_and(|lead| lead.published.is_some());
        server.machine.transitions.len() > stream.transitions as usize
            && world.is_up(self.stream())
            && world.is_link_intact(id, self.stream())
            && (knows_next || world.is_link_intact(self.stream(), id))
    }

    /// Whether a subscriber lacks an event that the stream can still deliver.
    fn can_deliver(&self, world: &World<Raft>, stream: &Stream) -> bool {
        let from = self.stream();
        stream.subscribers.iter().any(|(id, next)| {
            let Some(subscriber) = world.node(*id).subscriber() else { return false };
            subscriber.wants == Subscription::Events
                && subscriber.next as usize <= stream.items.len()
                && (world.is_up(from) && world.is_up(*id) && world.is_link_intact(from, *id))
                && (*next == subscriber.next || world.is_link_intact(*id, from))
        })
    }

    /// Whether replication can still make progress. That is the case if any of these holds:
    ///
    /// - The leader can commit an entry.
    /// - A learner is still catching up.
    /// - A reachable follower lacks a committed entry or has not applied the last transition.
    fn can_replicate(&self, world: &World<Raft>, (id, server): (NodeId, &Server)) -> bool {
        let Some(lead) = server.lead() else { return false };
        // With either of these rules off, the logs may never converge, so do not wait for them.
        if !self.is_enabled(Line::EntryBefore) || !self.is_enabled(Line::CutOnConflict) {
            return false;
        }
        let last = server.log.last();
        let is_uncommitted = last.index > server.commit && last.term == server.term;
        let is_copying = lead.changes.0.learner.is_some_and(|learner| {
            lead.peers.get(&learner.node).is_some_and(|peer| peer.matched < Some(learner.until))
        });
        let transition = server.machine.transitions.last().map_or(0, |it| it.index);
        let is_behind = |peer: &NodeId| {
            let lacks = |follower: &Server| {
                follower.log.last().index < server.commit
                    || follower.applied < transition.min(server.commit)
            };
            working_server(world, *peer).is_some_and(lacks) && connected(world, id, *peer)
        };
        is_copying
            || lead.peers.keys().any(is_behind)
            || is_uncommitted && reaches_majority(world, id, self.voters(server))
    }

    /// Whether a client waits for an answer, and its retries will lead it to this leader.
    fn can_answer(&self, world: &World<Raft>, (id, server): (NodeId, &Server)) -> bool {
        let waits = |(client, node): (NodeId, &Node)| {
            node.client().is_some_and(|it| it.open.is_some()) && connected(world, id, client)
        };
        // A node that believes in a different leader redirects the client there, so the client
        // might never reach this one.
        let redirects_elsewhere = |other: NodeId| {
            working_server(world, other)
                .and_then(|it| it.leader(other))
                .is_some_and(|named| named != id)
        };
        world.nodes().any(waits)
            && server.read_index().is_some()
            && reaches_majority(world, id, self.voters(server))
            && !self.servers().any(redirects_elsewhere)
    }
}
