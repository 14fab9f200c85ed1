//! A test helper that simulates the run of a link one step at a time. Unlike a `Trace`, the helper
//! keeps this pattern's own types, so a test can inspect any node's state.

use crate::Raft;
use crate::engine::message::Note;
use crate::engine::state::Server;
use lesson::Lesson;
use lesson::intervention::parse;
use lesson::link::Link;
use lesson::run::limits::limits;
use lesson::run::trace::NodeInfo;
use sim::simulation::SameTimePriority;
use sim::{Effect, NodeId, Protocol, Simulation, Step};

/// A parsed link query: the pattern with the query's settings, and the interventions to play.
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

    /// Returns the run before its first step. Only the link's interventions are scheduled, not
    /// those of the story. The seed is always 1.
    pub(super) fn play(&self) -> Stepper<'_> {
        let raft = &self.raft;
        let bounds = limits((Raft::SIMULATION.settle)(raft));
        let mut simulation = Simulation::new(raft, raft.network(), 1, bounds);
        let actor =
            |role: sim::Role| NodeInfo { code: role.code, name: role.name, kind: role.kind };
        let cast: Vec<NodeInfo> = raft.cast().into_iter().map(actor).collect();
        for (number, text) in (0..).zip(&self.link.interventions) {
            let (time, intervention) = parse(raft, &cast, text).expect("an intervention");
            simulation.schedule_intervention(
                (time, SameTimePriority::User),
                intervention,
                number,
                None,
            );
        }
        Stepper { simulation }
    }
}

/// A run in progress.
pub(super) struct Stepper<'r> {
    pub(super) simulation: Simulation<'r, Raft>,
}

impl Stepper<'_> {
    /// Steps until a note matches `predicate`, and returns that step.
    #[track_caller]
    pub(super) fn run_until(&mut self, predicate: impl Fn(NodeId, &Note) -> bool) -> Step<Raft> {
        loop {
            let step = self.simulation.step().expect("a matching announcement");
            let is_found = step.applied.effects.iter().any(|(who, effect)| match effect {
                Effect::Note(note) => predicate(*who, note),
                _ => false,
            });
            if is_found {
                return step;
            }
        }
    }

    /// Steps to the end of the run.
    pub(super) fn run_to_end(&mut self) {
        while self.simulation.step().is_ok() {}
    }

    pub(super) fn server(&self, id: NodeId) -> &Server {
        self.simulation.world().node(id).server().expect("a node with a log")
    }

    /// Returns the terms of the log on the disk of node `id`.
    pub(super) fn terms_on_disk(&self, id: NodeId) -> Vec<u32> {
        self.server(id).disk.log.entries().iter().map(|entry| entry.term).collect()
    }
}
