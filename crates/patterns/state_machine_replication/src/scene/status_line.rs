//! Builds the status line above the scene. The line says whether a majority of the nodes can still
//! commit entries, and how many failures the cluster tolerates. In free play it names the leader.
//! `footer_lines.rs` builds the other status lines, which appear below the table of logs.

use super::SceneContext;
use crate::text::{self, Cluster};
use lesson::draw::Color;
use lesson::kit::words::pluralize;

impl SceneContext<'_> {
    pub(super) fn verdict(&self) -> (String, Color) {
        let (all, majority) = (self.voters.count(), self.voters.majority());
        if !self.raft.has_majority(self.shot.world) {
            return ("No majority: cannot commit".to_string(), Color::Bad);
        }
        if self.is_live() {
            return self.leadership();
        }
        let failures = pluralize((all - majority) as u64, "failure");
        (format!("Majority: {majority} of {all}, tolerates {failures}"), Color::Answer)
    }

    /// Says which node leads a cluster that has a connected majority.
    fn leadership(&self) -> (String, Color) {
        let (raft, world, all) = (self.raft, self.shot.world, self.voters.count());
        let (cluster, leaders) = (Cluster::new(self.voters, raft.nodes), self.leaders().count());
        if let Some(id) = raft.blocking_leader(world) {
            return (format!("{}’s heartbeats prevent an election", text::node(id)), Color::Warn);
        }
        let Some((id, _)) = raft.working_leader(world) else {
            let group = raft.largest_group(world);
            let text = match leaders {
                0 => format!("No leader: {} can elect one", cluster.of(group)),
                _ => format!("No working leader: {group} of {all} can elect one"),
            };
            return (text, Color::Warn);
        };
        let name = text::node(id);
        match (leaders, raft.voters_reached(world, id)) {
            (2, _) => (format!("Two leaders: only {name} can commit"), Color::Warn),
            (3.., _) => (format!("{leaders} leaders: only {name} can commit"), Color::Warn),
            _ if all == 1 => (format!("{name} leads alone"), Color::Answer),
            (_, reached) if reached == usize::from(raft.nodes) => {
                (format!("{name} leads all {all} nodes"), Color::Answer)
            }
            (_, reached) => (format!("{name} leads {}", cluster.of(reached)), Color::Answer),
        }
    }
}
