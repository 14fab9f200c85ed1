//! Tests of a whole cluster on a simple test network. Messages arrive in FIFO order, and time
//! passes only when a test advances it.
//!
//! The network is modeled on the `network` helper in etcd's `raft_test.go` (Apache License 2.0, The
//! etcd Authors 2015).
//!
//! When a comment gives a name such as `TestLeaderCycle`, the scenario is adapted from the etcd
//! test of that name.

use super::harness::TestNode;
use crate::engine::log::{Log, Position};
use crate::engine::machine::Action;
use crate::engine::message::{Message, Timer};
use crate::engine::rules::{Answer, Round};
use crate::engine::state::{Role, Server};
use sim::{Input, NodeId, Span};
use std::collections::VecDeque;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// The initial state of a node.
#[derive(Copy, Clone)]
enum Initial {
    /// An empty disk.
    Fresh,
    /// A current term, and the term of each log entry.
    With(u32, &'static [u32]),
    /// A current term, and the node that it voted for.
    Voted(u32, NodeId),
    /// A node that never runs.
    Absent,
}
use Initial::{Absent, Fresh, Voted, With};

struct Network {
    nodes: Vec<Option<TestNode>>,
    cut: Vec<(NodeId, NodeId)>,
    /// Whether AppendEntries messages are delivered.
    delivers_appends: bool,
    sequence: u32,
}

/// Creates a network with one node for each of `initial`. PreVote is on only if `rules` contains
/// `prevote`, and CheckQuorum only if it contains `check_quorum`.
fn network(rules: &str, initial: &[Initial]) -> Network {
    let has = |rule: &str| if rules.contains(rule) { "on" } else { "off" };
    let (prevote, quorum) = (has("prevote"), has("check_quorum"));
    let query = format!(
        "nodes={}&force=off&snapshot=off&prevote={prevote}&check_quorum={quorum}",
        initial.len()
    );
    let node = |(id, start): (u16, &Initial)| {
        let (state, terms) = match *start {
            Fresh => ((0, None), &[][..]),
            With(term, terms) => ((term, None), terms),
            Voted(term, whom) => ((term, Some(whom)), &[][..]),
            Absent => return None,
        };
        Some(TestNode::with_state(NodeId(id), &query, state, terms))
    };
    let nodes = (0..).zip(initial).map(node).collect();
    Network { nodes, cut: Vec::new(), delivers_appends: true, sequence: 0 }
}

impl Network {
    fn node(&mut self, id: NodeId) -> &mut TestNode {
        self.nodes[id.index()].as_mut().expect("a node that is there")
    }

    /// Returns the messages that `from` sent in its last step, except those that the network drops.
    fn outbox(&mut self, from: NodeId) -> Vec<(NodeId, NodeId, Message)> {
        let (cut, appends) = (self.cut.clone(), self.delivers_appends);
        let sent = self.node(from).sent().into_iter();
        let arrives = |(to, message): &(NodeId, Message)| {
            let append = matches!(message, Message::Append { .. });
            !cut.contains(&(from, *to)) && (appends || !append)
        };
        sent.filter(arrives).map(|(to, message)| (from, to, message)).collect()
    }

    fn deliver(&mut self, messages: Vec<(NodeId, NodeId, Message)>) {
        let mut messages = VecDeque::from(messages);
        while let Some((from, to, message)) = messages.pop_front() {
            if let Some(Some(node)) = self.nodes.get_mut(to.index()) {
                node.receive(from, message);
                messages.extend(self.outbox(to));
            }
        }
    }

    /// Fires the election timers of these nodes simultaneously.
    fn campaign(&mut self, ids: &[NodeId]) {
        let mut messages = Vec::new();
        for id in ids {
            self.node(*id).step(Input::Timer(Timer::Election));
            messages.extend(self.outbox(*id));
        }
        self.deliver(messages);
    }

    fn heartbeat(&mut self, id: NodeId) {
        self.node(id).step(Input::Timer(Timer::Heartbeat));
        let messages = self.outbox(id);
        self.deliver(messages);
    }

    /// Sends a new client request to `id`.
    fn propose(&mut self, id: NodeId) {
        self.sequence += 1;
        let message = Message::Request { sequence: self.sequence, ask: Action::Alert };
        let client = NodeId(self.nodes.len() as u16);
        self.deliver(vec![(client, id, message)]);
    }

    fn cut(&mut self, a: NodeId, b: NodeId) {
        self.cut.extend([(a, b), (b, a)]);
    }

    fn isolate(&mut self, id: NodeId) {
        (0..self.nodes.len() as u16).for_each(|other| self.cut(id, NodeId(other)));
    }

    fn heal(&mut self) {
        self.cut.clear();
        self.delivers_appends = true;
    }

    /// Advances all clocks until no node has heard from a leader recently.
    fn expire_leader_contact(&mut self) {
        self.nodes.iter_mut().flatten().for_each(|node| node.advance_clock(Span::ms(10_000)));
    }

    fn server(&self, id: NodeId) -> &Server {
        self.nodes[id.index()].as_ref().expect("a node that is there").server()
    }

    /// Returns a node's role, term and last log index.
    fn state(&self, id: NodeId) -> (&'static str, u32, u32) {
        let server = self.server(id);
        let role = match server.role {
            Role::Leader(_) => "leads",
            Role::Candidate(_) => "stands",
            Role::PreCandidate(_) => "asks",
            Role::Follower(_) => "follows",
            Role::Halted => "waits",
        };
        (role, server.term, server.log.last().index)
    }

    fn role(&self, id: NodeId) -> &'static str {
        self.state(id).0
    }

    #[track_caller]
    fn assert_logs(&self, terms: &[u32]) {
        for node in self.nodes.iter().flatten() {
            assert_eq!(node.terms(), terms);
        }
    }

    fn commits(&self) -> Vec<u32> {
        self.nodes.iter().flatten().map(|node| node.server().commit).collect()
    }
}

#[test]
fn a_candidate_wins_only_with_a_majority() {
    // `TestLeaderElection`, `TestLeaderElectionPreVote`, and etcd's two single-node election tests.
    let behind: &[Initial] = &[Fresh, With(1, &[1]), With(1, &[1]), With(1, &[1, 1]), Fresh];
    for (initial, wins, term) in [
        (&[Fresh][..], true, 1),
        (&[Fresh, Fresh, Fresh], true, 1),
        (&[Fresh, Fresh, Absent], true, 1),
        (&[Fresh, Absent, Absent], false, 1),
        (&[Fresh, Absent, Absent, Fresh], false, 1),
        (&[Fresh, Absent, Absent, Fresh, Fresh], true, 1),
    ] {
        for (rules, waits, pre) in [("", "stands", 1), ("prevote", "asks", 0)] {
            let mut net = network(rules, initial);
            net.campaign(&[A]);
            let expected = if wins { ("leads", term) } else { (waits, pre) };
            let found = (net.role(A), net.server(A).term);
            assert_eq!(found, expected, "{rules} {}", initial.len());
        }
    }
    for rules in ["", "prevote"] {
        let mut net = network(rules, behind);
        net.campaign(&[A]);
        assert_eq!((net.role(A), net.server(A).term), ("follows", 1), "{rules}");
    }
}

#[test]
fn every_node_can_lead_in_turn() {
    // `TestLeaderCycle`, `TestLeaderCyclePreVote`.
    for rules in ["", "prevote"] {
        let mut net = network(rules, &[Fresh; 3]);
        for id in [A, B, C] {
            net.expire_leader_contact();
            net.campaign(&[id]);
            let leads = |other| if other == id { "leads" } else { "follows" };
            for other in [A, B, C] {
                assert_eq!(net.role(other), leads(other), "{rules} {id:?} {other:?}");
            }
        }
    }
}

#[test]
fn newer_entries_are_overwritten_by_older_ones() {
    // `TestLeaderElectionOverwriteNewerLogs`: C won term 2, and no other node received its entry. A
    // then wins term 3, and its entry from term 1 replaces C's entry from term 2.
    for rules in ["", "prevote"] {
        let initial = [With(1, &[1]), With(1, &[1]), With(2, &[2]), Voted(2, C), Voted(2, C)];
        let mut net = network(rules, &initial);
        net.campaign(&[A]);
        assert_eq!((net.role(A), net.server(A).term), ("follows", 2), "{rules}");
        net.campaign(&[A]);
        assert_eq!((net.role(A), net.server(A).term), ("leads", 3), "{rules}");
        net.assert_logs(&[1, 3]);
    }
}

#[test]
fn client_requests_are_replicated() {
    // `TestLogReplication`, `TestProposal`, `TestSingleNodeCommit`.
    let mut net = network("", &[Fresh; 3]);
    net.campaign(&[A]);
    net.propose(A);
    net.heartbeat(A);
    assert_eq!(net.commits(), [2; 3]);
    net.campaign(&[B]);
    net.propose(B);
    net.heartbeat(B);
    assert_eq!(net.commits(), [4; 3]);
    net.assert_logs(&[1, 1, 2, 2]);
    for (initial, done) in [
        (&[Fresh, Fresh, Absent][..], true),
        (&[Fresh, Absent, Absent], false),
        (&[Fresh, Absent, Absent, Fresh], false),
        (&[Fresh, Absent, Absent, Fresh, Fresh], true),
    ] {
        let mut net = network("", initial);
        net.campaign(&[A]);
        net.propose(A);
        net.assert_logs(if done { &[1, 1] } else { &[] });
        assert_eq!(net.server(A).term, 1);
    }
    let mut net = network("", &[Fresh]);
    net.campaign(&[A]);
    net.propose(A);
    net.propose(A);
    assert_eq!(net.commits(), [3]);
}

#[test]
fn entries_of_earlier_terms_commit_only_with_one_of_the_current_term() {
    // `TestCannotCommitWithoutNewTermEntry`, `TestCommitWithoutNewTermEntry`.
    for drops_appends in [true, false] {
        let mut net = network("", &[Fresh; 5]);
        net.campaign(&[A]);
        [C, NodeId(3), NodeId(4)].into_iter().for_each(|id| net.cut(A, id));
        net.propose(A);
        net.propose(A);
        assert_eq!(net.server(A).commit, 1);
        net.heal();
        net.delivers_appends = !drops_appends;
        net.campaign(&[B]);
        assert_eq!(net.role(B), "leads");
        assert_eq!(net.server(B).commit, if drops_appends { 1 } else { 4 });
        net.heal();
        net.heartbeat(B);
        net.propose(B);
        assert_eq!(net.server(B).commit, 5);
    }
}

#[test]
fn dueling_candidates_disrupt_only_without_prevote() {
    // `TestDuelingCandidates`, `TestDuelingPreCandidates`: A and C are cut off from each other.
    for (rules, loser, expected) in [
        ("", "stands", [("follows", 2, 1), ("follows", 2, 1), ("follows", 2, 0)]),
        ("prevote", "follows", [("leads", 1, 1), ("follows", 1, 1), ("follows", 1, 0)]),
    ] {
        let mut net = network(rules, &[Fresh; 3]);
        net.cut(A, C);
        net.campaign(&[A]);
        net.campaign(&[C]);
        assert_eq!((net.role(A), net.role(C)), ("leads", loser), "{rules}");
        net.heal();
        net.campaign(&[C]);
        assert_eq!([A, B, C].map(|id| net.state(id)), expected, "{rules}");
    }
}

#[test]
fn a_candidate_concedes() {
    // `TestCandidateConcede`.
    let mut net = network("", &[Fresh; 3]);
    net.isolate(A);
    net.campaign(&[A]);
    net.campaign(&[C]);
    net.heal();
    net.heartbeat(C);
    net.propose(C);
    net.heartbeat(C);
    let expected = [("follows", 1, 2), ("follows", 1, 2), ("leads", 1, 2)];
    assert_eq!([A, B, C].map(|id| net.state(id)), expected);
    net.assert_logs(&[1, 1]);
}

#[test]
fn messages_from_a_stale_leader_change_no_log() {
    // `TestOldMessages`.
    let mut net = network("", &[Fresh; 3]);
    [A, B, A].into_iter().for_each(|id| net.campaign(&[id]));
    let entries = Log::of_terms(&[2]).entries().to_vec();
    let prev = Position::new(2, 2);
    net.deliver(vec![(B, A, Message::Append { term: 2, prev, entries, commit: 0, round: 9 })]);
    net.propose(A);
    net.assert_logs(&[1, 2, 3, 3]);
}

#[test]
fn a_leader_repairs_the_logs_of_figure_7() {
    // `TestLeaderSyncFollowerLog`: B has one of the six follower logs in Figure 7 of the Raft
    // paper, and C only contributes a vote.
    for log in [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6][..],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ] {
        let leader = With(8, &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6]);
        let mut net = network("", &[leader, With(7, log), Absent]);
        net.campaign(&[A]);
        let (answer, round) = (Answer::Yes, Round::Real);
        net.deliver(vec![(C, A, Message::Voted { term: 9, answer, round })]);
        net.propose(A);
        net.assert_logs(&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 9, 9]);
    }
}

#[test]
fn votes_are_refused_while_a_leader_is_alive() {
    // `TestLeaderSupersedingWithCheckQuorum`, `TestLeaderElectionWithCheckQuorum`.
    let mut net = network("check_quorum", &[Fresh; 3]);
    net.campaign(&[A]);
    net.campaign(&[C]);
    assert_eq!((net.role(A), net.role(C)), ("leads", "stands"));
    net.node(B).advance_clock(Span::ms(10_000));
    net.campaign(&[C]);
    assert_eq!((net.role(A), net.role(C)), ("follows", "leads"));
}

#[test]
fn a_candidate_stuck_in_a_later_term_is_freed() {
    // `TestFreeStuckCandidateWithCheckQuorum`: C raises its term but cannot win, because B has
    // recently heard from A. C's reply to A's next heartbeat carries that term, so A steps down.
    let mut net = network("check_quorum", &[Fresh; 3]);
    net.campaign(&[A]);
    net.isolate(A);
    for later in [1, 2] {
        net.campaign(&[C]);
        assert_eq!((net.role(B), net.role(C)), ("follows", "stands"));
        assert_eq!(net.server(C).term, net.server(B).term + later);
    }
    net.heal();
    net.heartbeat(A);
    assert_eq!((net.role(A), net.server(A).term), ("follows", 3));
    net.campaign(&[C]);
    assert_eq!(net.role(C), "leads");
}

#[test]
fn a_split_vote_is_followed_by_another_election() {
    // `TestPreVoteWithSplitVote`.
    let mut net = network("prevote", &[Fresh; 3]);
    net.campaign(&[A]);
    net.isolate(A);
    net.expire_leader_contact();
    net.campaign(&[B, C]);
    assert_eq!([B, C].map(|id| net.state(id)), [("stands", 2, 1), ("stands", 2, 1)]);
    net.campaign(&[B]);
    assert_eq!([B, C].map(|id| net.state(id)), [("leads", 3, 2), ("follows", 3, 2)]);
}
