//! A run of a link as it is played, with all types: what every node knows at any moment.

use crate::lesson::Lesson;
use crate::lesson::lesson::limits;
use crate::link::Link;
use crate::link::intervention::parse;
use crate::patterns::state_machine_replication::Raft;
use crate::patterns::state_machine_replication::message::Note;
use crate::patterns::state_machine_replication::state::Server;
use crate::run::trace::Actor;
use crate::sim::simulation::Priority;
use crate::sim::{Effect, NodeId, Protocol, Simulation, Step};

/// The pattern of a query, and what people do in it.
pub(super) struct Script {
    pub(super) raft: Raft,
    link: Link,
}

impl Script {
    pub(super) fn new(query: &str) -> Script {
        let link = Link::parse(&format!("x?{query}"));
        let (values, complaints) = Raft::params().resolve(&link.params);
        assert_eq!(complaints, [], "{query}");
        Script { raft: Raft::new(&values), link }
    }

    /// The run, before its first step. The story's own script is not played.
    pub(super) fn play(&self) -> Live<'_> {
        let raft = &self.raft;
        let bounds = limits(raft.settle());
        let mut simulation = Simulation::new(raft, raft.network(), 1, bounds);
        let actor =
            |role: crate::sim::Role| Actor { code: role.code, name: role.name, kind: role.kind };
        let cast: Vec<Actor> = raft.cast().into_iter().map(actor).collect();
        for (number, text) in (0..).zip(&self.link.acts) {
            let (time, act) = parse(raft, &cast, text).expect("an act");
            simulation.post((time, Priority::Person), act, number, None);
        }
        Live { simulation }
    }
}

/// A run under way.
pub(super) struct Live<'r> {
    pub(super) simulation: Simulation<'r, Raft>,
}

impl Live<'_> {
    /// Goes on until somebody announces something like this.
    #[track_caller]
    pub(super) fn until(&mut self, says: impl Fn(NodeId, &Note) -> bool) -> Step<Raft> {
        loop {
            let step = self.simulation.step().expect("it is said before the end");
            let said = step.applied.effects.iter().any(|(who, effect)| match effect {
                Effect::Note(note) => says(*who, note),
                _ => false,
            });
            if said {
                return step;
            }
        }
    }

    /// Goes on to the end.
    pub(super) fn end(&mut self) {
        while self.simulation.step().is_ok() {}
    }

    pub(super) fn server(&self, id: NodeId) -> &Server {
        self.simulation.world().node(id).server().expect("a node with a log")
    }

    /// The terms of the log of node `id`, as on its disk.
    pub(super) fn on_disk(&self, id: NodeId) -> Vec<u32> {
        self.server(id).disk.log.entries().iter().map(|entry| entry.term).collect()
    }
}
