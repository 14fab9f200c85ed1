//! Tests of a server's message handlers. Each test puts a node in some state, delivers a message,
//! and checks the new state and the responses.
//!
//! The tests are modeled on etcd's `raft_test.go` and `raft_paper_test.go` (The etcd Authors 2015).
//! A comment that gives a name such as `TestCandidateFallback` refers to the corresponding etcd
//! test.

use std::assert_matches;

use super::harness::TestNode;
use crate::engine::log::{Log, Position};
use crate::engine::machine::{Action, Machine};
use crate::engine::message::{Message, Snapshot, Timer};
use crate::engine::rules::{Answer, Round};
use crate::engine::state::{ProbeSent, ProgressState, Role};
use sim::{Effect, Input, NodeId, Span};
use std::rc::Rc;

const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const BASE_QUERY: &str = "nodes=3&force=off&prevote=off&check_quorum=off&snapshot=off";

fn at(term: u32, index: u32) -> Position {
    Position::new(term, index)
}

fn append(term: u32, prev: Position, terms: &[u32], commit: u32) -> Message {
    let entries = Log::of_terms(terms).entries().to_vec();
    Message::Append { term, prev, entries, commit, round: 7 }
}

fn vote(term: u32, last: Position) -> Message {
    Message::Vote { term, last, round: Round::Real }
}

fn voted(term: u32, answer: Answer) -> Message {
    Message::Voted { term, answer, round: Round::Real }
}

/// Returns Node A in term 2 in each role: follower, pre-candidate, candidate and leader.
fn in_every_role(query: &str) -> Vec<TestNode> {
    let mut candidate = TestNode::new(query, 1, &[1]);
    candidate.step(Input::Timer(Timer::Election));
    candidate.finish_writes();
    let mut pre_candidate = TestNode::new(&query.replace("prevote=off", "prevote=on"), 2, &[1]);
    pre_candidate.step(Input::Timer(Timer::Election));
    vec![TestNode::new(query, 2, &[1]), pre_candidate, candidate, TestNode::leader(query, 2, &[1])]
}

#[test]
fn a_higher_term_in_any_message_makes_a_node_a_follower() {
    // `TestUpdateTermFromMessage`, `TestAllServerStepdown`.
    for (message, leader) in [
        (append(3, at(0, 0), &[], 0), Some(B)),
        (vote(3, at(9, 9)), None),
        (voted(3, Answer::No), None),
        (Message::Accepted { term: 3, matched: 0, round: 0 }, None),
        (Message::Rejected { term: 3, at: 1, hint: at(0, 0), round: 0 }, None),
        (Message::Install { term: 3, snapshot: Rc::default(), round: 0 }, Some(B)),
    ] {
        for mut node in in_every_role(BASE_QUERY) {
            let before = format!("{:?}", node.server().role);
            node.receive(B, message.clone());
            let server = node.server();
            assert_eq!(server.term, 3, "{before}: {message}");
            assert_eq!(server.role, Role::Follower(leader), "{before}: {message}");
        }
    }
}

#[test]
fn prevote_changes_no_term() {
    for mut node in in_every_role(BASE_QUERY) {
        let role = node.server().role.clone();
        node.receive(B, Message::Vote { term: 3, last: at(9, 9), round: Round::Pre });
        assert_eq!((node.server().term, &node.server().role), (2, &role));
        node.receive(B, Message::Voted { term: 9, answer: Answer::Yes, round: Round::Pre });
        assert_eq!((node.server().term, &node.server().role), (2, &role));
    }
}

#[test]
fn messages_with_a_stale_term_have_no_effect() {
    // `TestRejectStaleTermMessage`: the sender learns the current term, and nothing else happens.
    for mut node in in_every_role(BASE_QUERY) {
        let before = (node.server().role.clone(), node.terms());
        node.receive(B, append(1, at(0, 0), &[1, 1], 2));
        let sent = node.sent_to(B);
        assert_matches!(sent[..], [Message::Rejected { term: 2, .. }]);
        node.receive(B, vote(1, at(9, 9)));
        assert_eq!(node.sent_to(B), [voted(2, Answer::No)]);
        node.receive(B, Message::Accepted { term: 1, matched: 1, round: 9 });
        node.receive(B, Message::Rejected { term: 1, at: 1, hint: at(0, 0), round: 9 });
        node.receive(B, voted(1, Answer::Yes));
        assert_eq!((node.server().role.clone(), node.terms()), before);
    }
}

#[test]
fn a_candidate_follows_the_leader_of_its_term() {
    // `TestCandidateFallback`.
    for term in [2, 3] {
        for mut node in in_every_role(BASE_QUERY).into_iter().take(3) {
            node.receive(C, append(term, at(1, 1), &[], 0));
            assert_eq!(node.server().role, Role::Follower(Some(C)));
            assert_eq!(node.server().term, term);
        }
    }
}

#[test]
fn only_a_granted_vote_or_a_current_leader_resets_the_election_timer() {
    for (what, message, is_reset) in [
        ("a vote that is granted", vote(2, at(1, 1)), true),
        ("a vote that is refused", vote(2, at(0, 0)), false),
        ("a vote of a term that is over", vote(1, at(9, 9)), false),
        ("a higher term, and no vote", vote(3, at(0, 0)), false),
        ("the leader", append(2, at(1, 1), &[], 0), true),
        ("the leader, and a log that does not fit", append(2, at(1, 5), &[], 0), true),
        ("a leader of a term that is over", append(1, at(1, 1), &[], 0), false),
        ("an answer", voted(2, Answer::Yes), false),
        (
            "a question before an election",
            Message::Vote { term: 3, last: at(9, 9), round: Round::Pre },
            false,
        ),
        ("a snapshot", Message::Install { term: 2, snapshot: Rc::default(), round: 0 }, true),
    ] {
        let mut node = TestNode::new(BASE_QUERY, 2, &[1]);
        node.receive(B, message);
        assert_eq!(node.armed(Timer::Election), is_reset, "{what}");
    }
}

#[test]
fn nothing_is_answered_before_it_is_on_disk() {
    let slow = BASE_QUERY.replace("force=off", "force=5ms");
    for (what, message, answer) in [
        ("a vote", vote(3, at(1, 1)), voted(3, Answer::Yes)),
        ("no vote, in a new term", vote(3, at(0, 0)), voted(3, Answer::No)),
        (
            "entries",
            append(2, at(1, 1), &[2], 0),
            Message::Accepted { term: 2, matched: 2, round: 7 },
        ),
        (
            "a new term",
            append(3, at(9, 9), &[], 0),
            Message::Rejected { term: 3, at: 9, hint: at(1, 1), round: 7 },
        ),
    ] {
        let mut node = TestNode::new(&slow, 2, &[1]);
        node.receive(B, message);
        assert_eq!(node.sent_to(B), [], "{what}");
        assert!(node.effects.iter().any(|effect| matches!(effect, Effect::Fsync(_))), "{what}");
        node.finish_writes();
        assert_eq!(node.sent_to(B), [answer], "{what}");
    }
    // With nothing to persist, the response is immediate.
    let mut node = TestNode::new(&slow, 2, &[1]);
    node.receive(B, append(2, at(1, 1), &[], 0));
    assert_eq!(node.sent_to(B), [Message::Accepted { term: 2, matched: 1, round: 7 }]);
}

#[test]
fn a_node_counts_its_own_vote_and_entry_only_once_durable() {
    let slow = BASE_QUERY.replace("force=off", "force=5ms");
    let mut node = TestNode::new(&slow, 1, &[1]);
    node.step(Input::Timer(Timer::Election));
    assert_eq!((node.sent_to(B), node.sent_to(C)), (vec![], vec![]), "its vote is not on disk");
    node.receive(B, voted(2, Answer::Yes));
    assert_matches!(node.server().role, Role::Candidate(_), "one vote of three");
    node.finish_writes();
    assert!(node.server().lead().is_some(), "and now two");
    // A leader replicates while it writes, so B may persist an entry first.
    let mut node = TestNode::leader(&slow, 2, &[1]);
    node.receive(B, Message::Accepted { term: 2, matched: 2, round: 0 });
    node.receive(NodeId(3), request(1));
    assert_eq!(node.sent_to(B).len(), 1, "the request is sent while it is written");
    node.receive(B, Message::Accepted { term: 2, matched: 3, round: 0 });
    assert_eq!(node.server().commit, 2, "its own copy of entry 3 is not on disk");
    node.finish_writes();
    assert_eq!(node.server().commit, 3);
}

#[test]
fn a_late_self_vote_is_ignored_when_another_node_leads() {
    // `TestCandidateSelfVoteAfterLostElection`.
    let slow = BASE_QUERY.replace("force=off", "force=5ms");
    let mut node = TestNode::new(&slow, 1, &[]);
    node.step(Input::Timer(Timer::Election));
    node.receive(B, append(2, at(0, 0), &[], 0));
    node.finish_writes();
    assert_eq!(node.server().role, Role::Follower(Some(B)));
    // `TestLeaderMsgAppSelfAckAfterTermChange`.
    let mut node = TestNode::leader(&slow, 2, &[]);
    node.receive(NodeId(3), request(1));
    node.receive(B, append(3, at(0, 0), &[], 0));
    node.finish_writes();
    assert_eq!((&node.server().role, node.server().commit), (&Role::Follower(Some(B)), 0));
}

#[test]
fn append_responses_update_match_index_and_next_index() {
    // `TestLeaderAppResp`: the leader's log has two entries and its no-op, all of term 1, and B's
    // nextIndex is 3. Each row has B's response, then the expected matchIndex and nextIndex. The
    // last column is the prevLogIndex of the leader's next AppendEntries, if it sends one.
    let rejected = |at_index, hint| Message::Rejected { term: 1, at: at_index, hint, round: 0 };
    let accepted = |matched| Message::Accepted { term: 1, matched, round: 0 };
    for (answer, matched, next, sent) in [
        (rejected(3, at(0, 3)), None, 3, None),
        (rejected(2, at(0, 2)), None, 2, Some(1)),
        (accepted(2), Some(2), 4, Some(2)),
        (accepted(0), Some(0), 4, Some(0)),
    ] {
        let mut node = TestNode::leader(BASE_QUERY, 1, &[1, 1]);
        node.receive(B, answer.clone());
        let peer = node.server().lead().map(|lead| lead.peers[&B]);
        assert_eq!(peer.map(|peer| (peer.matched, peer.next)), Some((matched, next)), "{answer}");
        let prev = |message: &Message| match message {
            Message::Append { prev, .. } => Some(prev.index),
            _ => None,
        };
        assert_eq!(node.sent_to(B).iter().find_map(prev), sent, "{answer}");
    }
}

fn request(sequence: u32) -> Message {
    Message::Request { sequence, ask: Action::Alert }
}

#[test]
fn heartbeats_advance_the_commit_index_and_never_lower_it() {
    // `TestHandleHeartbeat`.
    for (commit, expected) in [(3, 3), (1, 2)] {
        let mut node = TestNode::new(BASE_QUERY, 3, &[1, 2, 3]);
        node.receive(B, append(3, at(2, 2), &[], 2));
        assert_eq!(node.server().commit, 2);
        node.receive(B, append(3, at(3, 3), &[], commit));
        assert_eq!(node.server().commit, expected);
    }
}

#[test]
fn a_leader_probes_then_streams() {
    let mut node = TestNode::leader(BASE_QUERY, 2, &[1, 1]);
    let peer_of = |node: &TestNode, id| node.server().lead().map(|lead| lead.peers[&id]);
    assert_eq!(peer_of(&node, B).map(|peer| peer.pace), Some(ProgressState::Probe(ProbeSent::Yes)));
    // Until the leader knows where the logs diverge, it sends one message at a time.
    node.receive(NodeId(3), request(1));
    assert_eq!(node.sent_to(B), []);
    node.receive(B, Message::Rejected { term: 2, at: 2, hint: at(1, 1), round: 0 });
    let Some(Message::Append { prev, entries, .. }) = node.sent_to(B).pop() else { panic!() };
    assert_eq!((prev, entries.len()), (at(1, 1), 3));
    node.receive(B, Message::Accepted { term: 2, matched: 4, round: 0 });
    assert_eq!(
        peer_of(&node, B).map(|peer| (peer.pace, peer.next)),
        Some((ProgressState::Stream, 5))
    );
    assert_eq!(node.server().commit, 4);
    // Once the logs match, the leader sends new entries without waiting for acknowledgments.
    node.receive(NodeId(4), request(1));
    assert_eq!(node.sent_to(B).len(), 1);
    node.receive(NodeId(5), request(1));
    let Some(Message::Append { prev, .. }) = node.sent_to(B).pop() else { panic!() };
    assert_eq!(prev, at(2, 5));
    // A stale rejection of entries that have since been accepted changes nothing.
    node.receive(B, Message::Rejected { term: 2, at: 2, hint: at(1, 1), round: 0 });
    assert_eq!(
        peer_of(&node, B).map(|peer| (peer.pace, peer.next)),
        Some((ProgressState::Stream, 7))
    );
}

#[test]
fn a_read_waits_for_an_entry_of_the_term_and_for_a_majority() {
    // `TestReadOnlyForNewLeader`.
    let mut node = TestNode::leader(BASE_QUERY, 2, &[1]);
    let client = NodeId(5);
    node.receive(client, Message::Request { sequence: 1, ask: Action::Read });
    let round = node.server().lead().map_or(0, |lead| lead.round);
    node.receive(B, Message::Accepted { term: 2, matched: 1, round });
    assert_eq!(node.sent_to(client), [], "it does not know what is committed");
    node.receive(B, Message::Accepted { term: 2, matched: 2, round });
    assert_eq!(node.sent_to(client).len(), 1);
    node.receive(client, Message::Request { sequence: 2, ask: Action::Read });
    node.receive(B, Message::Accepted { term: 2, matched: 2, round });
    assert_eq!(node.sent_to(client), [], "that answer is of an earlier round");
    node.receive(C, Message::Rejected { term: 2, at: 1, hint: at(0, 0), round: round + 1 });
    assert_eq!(node.sent_to(client).len(), 1, "a rejection also confirms the leader");
}

#[test]
fn a_duplicate_request_is_logged_once() {
    let mut node = TestNode::leader(BASE_QUERY, 2, &[]);
    let client = NodeId(3);
    node.receive(client, request(1)).receive(client, request(1));
    assert_eq!(node.terms(), [2, 2]);
    node.receive(B, Message::Accepted { term: 2, matched: 1, round: 0 });
    node.receive(B, Message::Accepted { term: 2, matched: 2, round: 0 });
    assert_eq!(node.sent_to(client).len(), 1);
    node.receive(client, request(1));
    assert_eq!((node.sent_to(client).len(), node.terms().len()), (1, 2), "from the session");
    assert_eq!(node.server().machine.view.alerts, 1);
    // A follower redirects the client.
    let mut node = TestNode::new(BASE_QUERY, 2, &[]);
    node.receive(client, request(1));
    assert_eq!(node.sent_to(client), [Message::Redirect { sequence: 1, leader: None }]);
    node.receive(C, append(2, at(0, 0), &[], 0)).receive(client, request(1));
    assert_eq!(node.sent_to(client), [Message::Redirect { sequence: 1, leader: Some(C) }]);
}

#[test]
fn a_snapshot_is_installed_only_if_it_is_past_the_commit_index() {
    // `TestRestore`, `TestRestoreIgnoreSnapshot`, and a log that extends past the snapshot. Each
    // row has the terms of the log, the snapshot's last position, the expected commitIndex, and the
    // terms that remain in the log.
    let snapshot = |last| Rc::new(Snapshot { last, machine: Machine::default() });
    for (terms, last, commit, left) in [
        (&[1][..], at(2, 5), 5, &[][..]),
        (&[1, 1, 2], at(1, 2), 2, &[2]),
        (&[1, 1, 1, 1], at(2, 3), 3, &[]),
        (&[1, 1, 1, 1], at(1, 1), 2, &[1, 1, 1, 1]),
    ] {
        let mut node = TestNode::new(BASE_QUERY, 2, terms);
        let before = terms.len().min(2) as u32;
        node.receive(B, append(2, at(1, before), &[], if last.index < 2 { before } else { 0 }));
        let message = Message::Install { term: 2, snapshot: snapshot(last), round: 3 };
        node.receive(B, message);
        assert_eq!(node.server().commit, commit, "{terms:?} {last}");
        assert_eq!(node.terms(), left, "{terms:?} {last}");
        let matched = commit;
        assert_eq!(node.sent_to(B), [Message::Accepted { term: 2, matched, round: 3 }]);
        assert_eq!(node.server().disk.log, node.server().log);
    }
}

#[test]
fn a_follower_that_is_too_far_behind_gets_a_snapshot() {
    // `TestProvideSnap`.
    let query = BASE_QUERY.replace("snapshot=off", "snapshot=1");
    let mut node = TestNode::leader(&query, 2, &[]);
    node.receive(B, Message::Accepted { term: 2, matched: 1, round: 0 });
    assert_eq!(node.server().log.base(), at(2, 1));
    node.receive(C, Message::Rejected { term: 2, at: 0, hint: at(0, 0), round: 0 });
    node.step(Input::Timer(Timer::Heartbeat));
    assert_matches!(node.sent_to(C)[..], [Message::Install { .. }], "{:?}", node.sent_to(C));
    node.receive(C, Message::Accepted { term: 2, matched: 1, round: 1 });
    let peer = node.server().lead().map(|lead| lead.peers[&C]);
    assert_eq!(peer.map(|peer| (peer.pace, peer.next)), Some((ProgressState::Stream, 2)));
}

#[test]
fn check_quorum_makes_an_isolated_leader_step_down() {
    let query = BASE_QUERY.replace("check_quorum=off", "check_quorum=on");
    let mut node = TestNode::leader(&query, 2, &[]);
    node.step(Input::Timer(Timer::Quorum));
    assert!(node.server().lead().is_some(), "everybody has just voted");
    node.receive(C, Message::Accepted { term: 2, matched: 1, round: 0 });
    node.step(Input::Timer(Timer::Quorum));
    assert!(node.server().lead().is_some(), "C and itself are a majority");
    node.step(Input::Timer(Timer::Quorum));
    assert_eq!(node.server().role, Role::Follower(None));
    // A follower that hears from a leader neither votes nor changes its term.
    let mut node = TestNode::new(&query, 2, &[1]);
    node.receive(B, append(2, at(1, 1), &[], 0)).receive(C, vote(5, at(9, 9)));
    assert_eq!((node.server().term, node.sent_to(C)), (2, vec![]));
    node.advance_clock(Span::ms(10_000));
    node.receive(C, vote(5, at(9, 9)));
    assert_eq!((node.server().term, node.sent_to(C)), (5, vec![voted(5, Answer::Yes)]));
}
