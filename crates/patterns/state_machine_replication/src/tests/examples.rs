//! Worked examples of the rules, and of one node that is driven without a cluster.

use crate::Raft;
use crate::engine::log::{Log, Position};
use crate::engine::message::Message;
use crate::engine::rules::*;
use crate::engine::state::{Node, Server};
use lesson::Lesson;
use lesson::link::Link;
use sim::random::StreamPurpose;
use sim::{Context, Effect, Input, LocalTime, NodeId, Protocol, Random};

#[test]
fn the_rules_decide_a_vote_an_election_an_append_and_a_commit() {
    let log = Log::of_terms(&[1, 1, 2]);

    // Grant a vote? The voter has this log, is in term 2 and has not voted.
    let voter = Voter { term: 2, vote: None, last: log.last(), hears: LeaderContact::Nobody };
    let asks = |term, index| Candidacy {
        from: NodeId(1),
        term: 3,
        last: Position::new(term, index),
        round: Round::Real,
    };
    assert_eq!(vote(&voter, &asks(2, 3)), Ok(()));
    assert_eq!(vote(&voter, &asks(1, 9)), Err(Refusal::LogBehind));

    // Is the election won? Two of three have granted their vote, and one has not responded.
    assert_eq!(tally(&[Some(Answer::Yes), Some(Answer::Yes), None]), Tally::Won);

    // Append an entry of term 3 after entry 2, of term 1, when the leader has committed 5 entries?
    let entries = Log::of_terms(&[3]);
    let check = append_entries(&log, 0, Position::new(1, 2), entries.entries(), 5);
    assert_eq!(check, AppendCheck::Matches { replace_from: Some(3), matched: 3, commit: 3 });
    // After entry 7, of term 4? It is not there; the hint is where the logs may agree.
    let check = append_entries(&log, 0, Position::new(4, 7), &[], 5);
    assert_eq!(check, AppendCheck::Mismatch(Position::new(2, 3)));

    // A leader of term 2 commits entry 3 when the matchIndex values are 3, 3 and none.
    let index = acknowledged(&[Some(3), Some(3), None]).unwrap_or(0);
    assert_eq!(commit_index(0, index, log.term(index), 2), 3);
}

#[test]
fn a_single_node_rejects_an_append_whose_previous_entry_it_lacks() {
    // Three nodes whose disks take no time.
    let link = Link::parse("state-machine-replication?nodes=3&force=off");
    let raft = Raft::new(&Raft::params().resolve(&link.params).0);
    let (a, b) = (NodeId(0), NodeId(1));

    // Node A starts with what its disk holds: term 2, and a log whose entries are of terms 1 and 2.
    let mut server = Server::new();
    (server.disk.term, server.disk.log) = (2, Log::of_terms(&[1, 2]));
    let mut node = raft.boot(a, Some(&Node::Server(Box::new(server))));

    // Node B leads term 3 and assumes an entry of term 1 at index 2, which A does not have.
    let mut random = Random::Seeded(Random::stream(1, StreamPurpose::Test, [0; 3]));
    let mut io = Context::new(a, LocalTime(0), &mut random);
    let prev = Position::new(1, 2);
    let message = Message::Append { term: 3, prev, entries: vec![], commit: 0, round: 1 };
    raft.step(&mut node, Input::Message { from: b, message }, &mut io);

    let hint = Position::new(1, 1);
    let message = Message::Rejected { term: 3, at: 2, hint, round: 1 };
    assert!(io.into_effects_and_rolls().0.contains(&Effect::Send { to: b, message }));
    assert_eq!(node.server().map(|server| server.term), Some(3));
}
