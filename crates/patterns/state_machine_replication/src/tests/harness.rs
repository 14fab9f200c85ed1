//! A test harness that runs one server without a cluster, and captures its effects, such as the
//! messages that it sends.

use super::raft;
use crate::Raft;
use crate::engine::log::Log;
use crate::engine::message::{Message, Timer};
use crate::engine::rules::{Answer, Round};
use crate::engine::state::{Node, Server};
use sim::random::{Random, StreamPurpose};
use sim::{Context, Effect, Input, LocalTime, NodeId, Protocol, Span};

/// A server under test, with the effects of its last step.
pub(super) struct TestNode {
    me: NodeId,
    raft: Raft,
    node: Node,
    pub(super) effects: Vec<Effect<Raft>>,
    now: LocalTime,
}

impl TestNode {
    /// Creates Node A as a follower without a leader, in `term`. Its disk holds a log with one
    /// entry for each of `terms`.
    pub(super) fn new(query: &str, term: u32, terms: &[u32]) -> TestNode {
        TestNode::with_state(NodeId(0), query, (term, None), terms)
    }

    /// Like `new`, for node `me` and with an optional vote in that term.
    pub(super) fn with_state(
        me: NodeId,
        query: &str,
        (term, vote): (u32, Option<NodeId>),
        terms: &[u32],
    ) -> TestNode {
        let raft = raft(query);
        let mut server = Server::new();
        (server.disk.term, server.disk.vote) = (term, vote);
        server.disk.log = Log::of_terms(terms);
        let node = raft.boot(me, Some(&Node::Server(Box::new(server))));
        let mut harness = TestNode { me, raft, node, effects: Vec::new(), now: LocalTime(0) };
        harness.step(Input::Boot);
        harness.advance_clock(Span::ms(10_000));
        harness
    }

    /// Creates Node A as the newly elected leader of `term`.
    pub(super) fn leader(query: &str, term: u32, terms: &[u32]) -> TestNode {
        let mut harness = TestNode::new(query, term - 1, terms);
        harness.step(Input::Timer(Timer::Election));
        let (answer, round) = (Answer::Yes, Round::Real);
        for from in [1, 2] {
            harness.receive(NodeId(from), Message::Voted { term, answer, round });
            harness.finish_writes();
        }
        assert!(harness.server().lead().is_some());
        harness
    }

    /// Advances the clock without firing timers.
    pub(super) fn advance_clock(&mut self, span: Span) {
        self.now = LocalTime(self.now.0 + span.0 as i64);
    }

    pub(super) fn step(&mut self, input: Input<Raft>) {
        let mut random = Random::Seeded(Random::stream(1, StreamPurpose::Test, [0; 3]));
        let mut io = Context::new(self.me, self.now, &mut random);
        self.raft.step(&mut self.node, input, &mut io);
        self.effects = io.into_effects_and_rolls().0;
    }

    pub(super) fn receive(&mut self, from: NodeId, message: Message) -> &mut TestNode {
        self.step(Input::Message { from, message });
        self
    }

    /// Completes all pending disk writes, and adds their effects to those of the last step.
    pub(super) fn finish_writes(&mut self) {
        while self.server().writing.is_some() {
            let before = std::mem::take(&mut self.effects);
            self.step(Input::Fsynced(0));
            self.effects.splice(..0, before);
        }
    }

    pub(super) fn server(&self) -> &Server {
        self.node.server().expect("a node with a log")
    }

    /// Returns the terms of the log's entries.
    pub(super) fn terms(&self) -> Vec<u32> {
        self.server().log.entries().iter().map(|entry| entry.term).collect()
    }

    /// Returns the messages sent in the last step, with their recipients.
    pub(super) fn sent(&self) -> Vec<(NodeId, Message)> {
        let sent = |effect: &Effect<Raft>| match effect {
            Effect::Send { to, message } => Some((*to, message.clone())),
            _ => None,
        };
        self.effects.iter().filter_map(sent).collect()
    }

    /// Returns the messages sent to `to` in the last step.
    pub(super) fn sent_to(&self, to: NodeId) -> Vec<Message> {
        let sent = self.sent().into_iter();
        sent.filter(|(whom, _)| *whom == to).map(|(_, message)| message).collect()
    }

    /// Whether the last step set `timer`.
    pub(super) fn armed(&self, timer: Timer) -> bool {
        let arms = |effect: &Effect<Raft>| match effect {
            Effect::SetTimer { timer: set, .. } => *set == timer,
            _ => false,
        };
        self.effects.iter().any(arms)
    }
}
