//! An observer's view of who can commit: the leaders, and the largest group of connected voters.
//! The scene's status labels and the feed of free play both use it, so they agree.

use crate::Raft;
use crate::engine::rules::acknowledged;
use crate::engine::run_end::{connected, reaches_majority, working_server};
use crate::engine::state::{Role, Server};
use sim::{NodeId, Status, World};

impl Raft {
    /// Returns the nodes that consider themselves leaders, including paused ones.
    pub(crate) fn leaders<'w>(
        &self,
        world: &'w World<Raft>,
    ) -> impl Iterator<Item = (NodeId, &'w Server)> + use<'w> {
        let servers = self.servers().filter_map(|id| Some((id, world.node(id).server()?)));
        servers.filter(|(id, it)| it.lead().is_some() && world.slot(*id).status != Status::Down)
    }

    /// Returns the uncommitted entry whose copies matter to `leader`. That is the next one, unless
    /// a majority has later entries, which their old term keeps from being committed.
    pub(crate) fn awaited_entry(&self, leader: NodeId, server: &Server) -> u32 {
        let voters = self.voters(server);
        let indexes: Vec<_> = voters.iter().map(|id| known_index(leader, server, id)).collect();
        acknowledged(&indexes).unwrap_or(0).max(server.commit + 1)
    }

    /// Returns the voters that `leader` knows to have entry `index` on disk.
    pub(crate) fn known_copies(&self, leader: NodeId, server: &Server, index: u32) -> Vec<NodeId> {
        let has_entry = |id: &NodeId| known_index(leader, server, *id) >= Some(index);
        self.voters(server).iter().filter(has_entry).collect()
    }

    /// Returns the leader with the highest term.
    pub(crate) fn newest_leader(&self, world: &World<Raft>) -> Option<NodeId> {
        self.leaders(world).max_by_key(|(_, server)| server.term).map(|(id, _)| id)
    }

    /// Returns the leader that can commit: it reaches a majority that has seen no higher term.
    pub(crate) fn working_leader<'w>(
        &self,
        world: &'w World<Raft>,
    ) -> Option<(NodeId, &'w Server)> {
        let can_commit = |(id, leader): &(NodeId, &Server)| {
            let voters = self.voters(leader);
            let accepts = |other: &NodeId| {
                working_server(world, *other).is_some_and(|it| it.term <= leader.term)
                    && connected(world, *id, *other)
            };
            voters.iter().filter(accepts).count() >= voters.majority()
        };
        self.leaders(world).filter(can_commit).max_by_key(|(_, server)| server.term)
    }

    /// Returns the number of working voters that `id` is connected to, including itself.
    pub(crate) fn voters_reached(&self, world: &World<Raft>, id: NodeId) -> usize {
        let is_reached =
            |it: &NodeId| working_server(world, *it).is_some() && connected(world, id, *it);
        self.latest_voters(world).iter().filter(is_reached).count()
    }

    /// Returns the most voters that any working voter is connected to.
    pub(crate) fn largest_group(&self, world: &World<Raft>) -> usize {
        let voters = self.latest_voters(world).iter();
        let working = voters.filter(|id| working_server(world, *id).is_some());
        working.map(|id| self.voters_reached(world, id)).max().unwrap_or(0)
    }

    /// Returns a leader that cannot commit, but whose heartbeats still reach every voter that could
    /// replace it. Their election timers never run out.
    pub(crate) fn blocking_leader(&self, world: &World<Raft>) -> Option<NodeId> {
        let is_stuck = self.has_majority(world) && self.working_leader(world).is_none();
        if !is_stuck || self.heartbeat >= self.election {
            return None;
        }
        let leader = self.newest_leader(world).filter(|id| world.is_up(*id))?;
        let voters = self.latest_voters(world);
        let can_win = |id: &NodeId| {
            working_server(world, *id).is_some() && reaches_majority(world, *id, voters)
        };
        let hears_leader = |id: NodeId| {
            let role = working_server(world, id).map(|server| &server.role);
            matches!(role, Some(Role::Follower(Some(it))) if *it == leader)
                && world.is_link_intact(leader, id)
        };
        voters.iter().filter(can_win).all(hears_leader).then_some(leader)
    }

    /// Whether some working voter is connected to a majority.
    pub(crate) fn has_majority(&self, world: &World<Raft>) -> bool {
        self.largest_group(world) >= self.latest_voters(world).majority()
    }
}

/// Returns the last index that `leader` knows to be on the disk of node `id`.
fn known_index(leader: NodeId, server: &Server, id: NodeId) -> Option<u32> {
    let peers = &server.lead()?.peers;
    if id == leader { Some(server.saved) } else { peers.get(&id)?.matched }
}
