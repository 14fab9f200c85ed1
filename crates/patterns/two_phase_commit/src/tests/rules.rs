//! Tests individual rules of the commit protocols. If a full run cannot isolate a rule, the test
//! for that rule calls a node's handlers directly.

use std::assert_matches;

use super::{N1, N2, T1, T2, applied, has_note, run, sent, time_of, verdicts};
use crate::TwoPhaseCommit;
use crate::engine::message::{Command, Message, Note, Timer, Why};
use crate::engine::nodes::{COORDINATOR, Node};
use crate::engine::record::{Changes, Decision, Task, Tx, signed};
use crate::text::cards::wording as words;
use lesson::run::trace::Trace;
use lesson::{Durability, Lesson};
use sim::random::StreamPurpose;
use sim::time::LocalTime;
use sim::{Context, Effect, Input, NodeId, Protocol, Random};
use testing::{assert_no_violations, badges, metric, notes};

/// A harness that runs one node in isolation.
struct Harness {
    protocol: TwoPhaseCommit,
    me: NodeId,
    node: Node,
    forcing: Vec<u64>,
}

impl Harness {
    fn new(protocol: &str, me: NodeId) -> Harness {
        let params = [("protocol".to_string(), protocol.to_string())];
        let (values, complaints) = TwoPhaseCommit::params().resolve(&params);
        assert_eq!(complaints, []);
        let protocol = TwoPhaseCommit::new(&values);
        Harness { node: protocol.boot(me, None), protocol, me, forcing: Vec::new() }
    }

    /// Feeds `input` to the node and returns the messages that it sends.
    fn step(&mut self, input: Input<TwoPhaseCommit>) -> Vec<Message> {
        let mut random = Random::Seeded(Random::stream(0, StreamPurpose::Test, [0; 3]));
        let mut io = Context::new(self.me, LocalTime(0), &mut random);
        self.protocol.step(&mut self.node, input, &mut io);
        let mut sent = Vec::new();
        for effect in io.into_effects_and_rolls().0 {
            match effect {
                Effect::Send { message, .. } => sent.push(message),
                Effect::Fsync(token) => self.forcing.push(token),
                _ => {}
            }
        }
        sent
    }

    fn receive(&mut self, from: NodeId, message: Message) -> Vec<Message> {
        self.step(Input::Message { from, message })
    }

    /// Completes the oldest pending fsync and returns the messages that the node then sends.
    fn forced(&mut self) -> Vec<Message> {
        let token = self.forcing.remove(0);
        self.step(Input::Fsynced(token))
    }

    fn prepared(protocol: &str) -> Harness {
        let mut node = Harness::new(protocol, N2);
        let peers = vec![N1, N2];
        assert_eq!(node.receive(COORDINATOR, Message::Prepare { tx: T1, change: 1, peers }), []);
        assert_matches!(node.forced()[..], [Message::Yes { tx: T1, .. }]);
        node
    }
}

#[test]
fn a_decision_is_acknowledged_when_it_is_durable_and_only_that_one() {
    use Decision::{Abort, Commit};
    for (protocol, done, other) in [("basic", Commit, Abort), ("basic", Abort, Commit)] {
        let mut node = Harness::prepared(protocol);
        assert_eq!(
            node.receive(COORDINATOR, Message::of(done, T1)),
            [],
            "not before it is durable"
        );
        assert_eq!(node.receive(COORDINATOR, Message::of(done, T1)), [], "nor for a duplicate");
        assert_eq!(node.forced(), [Message::Ack { tx: T1, decision: done }]);
        let again = node.receive(COORDINATOR, Message::of(done, T1));
        assert_eq!(again, [Message::Ack { tx: T1, decision: done }]);
        assert_eq!(node.receive(COORDINATOR, Message::of(other, T1)), [], "it did not do that");
    }
}

/// A node is only asked to commit transfers that it has prepared. If it does not know the transfer,
/// it has lost its PREPARED record and must not acknowledge, so that the coordinator keeps the
/// transaction open.
#[test]
fn a_commit_of_an_unknown_transfer_is_not_acknowledged() {
    for protocol in ["basic", "presumed-abort", "cooperative", "three-phase"] {
        let mut node = Harness::new(protocol, N2);
        assert_eq!(node.receive(COORDINATOR, Message::Commit { tx: T1 }), [], "{protocol}");
        assert_eq!(node.forcing, Vec::<u64>::new(), "{protocol}: nothing is done, either");
    }
    for query in [
        "mistake=forget-prepared&do=30ms.crash.N2~40ms.restart.N2",
        "mistake=vote-early&force=30ms&seed=2&do=20ms.crash.N2~200ms.restart.N2",
    ] {
        let query = format!("latency=constant&{query}");
        assert!(!has_note(&query, &Note::Ended { tx: T1, decision: Decision::Commit }), "{query}");
        let commits = sent(&query, |it| *it == Message::Commit { tx: T1 });
        let commits = commits.iter().filter(|commit| commit.to == N2).count();
        assert!(commits > 3, "{query}: sent {commits} times");
    }
}

/// The coordinator forgets the committed transaction T1 once its END record is on disk. Here, the
/// fsync for T2 also flushes that record. A participant that asks for T1's decision gets COMMIT
/// before the fsync, and the presumed ABORT after it.
#[test]
fn a_forgotten_transaction_is_presumed_aborted() {
    let transfer = || Input::Command(Command::Transfer { from: N1, to: N2, amount: 1 });
    for protocol in ["basic", "presumed-abort", "cooperative"] {
        let mut coordinator = Harness::new(protocol, COORDINATOR);
        for tx in [T1, Tx(2)] {
            coordinator.step(transfer());
            for who in [N1, N2] {
                coordinator.receive(who, Message::Yes { tx, balance: 0 });
            }
            if tx == T1 {
                coordinator.forced();
                for who in [N1, N2] {
                    coordinator.receive(who, Message::Ack { tx, decision: Decision::Commit });
                }
            }
        }
        let ask = Message::Ask { tx: T1 };
        assert_eq!(
            coordinator.receive(N1, ask.clone()),
            [Message::Commit { tx: T1 }],
            "END is in memory"
        );
        coordinator.forced();
        assert_eq!(coordinator.receive(N1, ask), [Message::Abort { tx: T1 }], "{protocol}");
    }
}

/// Three-phase: a participant that commits on its own sends COMMIT before its own record is
/// durable. The coordinator must not count that message as an acknowledgment, or it could forget a
/// decision that the participant still needs after a crash.
#[test]
fn a_commit_message_does_not_count_as_an_ack() {
    let mut coordinator = Harness::new("three-phase", COORDINATOR);
    coordinator.step(Input::Command(Command::Transfer { from: N1, to: N2, amount: 1 }));
    for who in [N1, N2] {
        coordinator.receive(who, Message::Yes { tx: T1, balance: 0 });
    }
    coordinator.forced();
    for who in [N1, N2] {
        coordinator.receive(who, Message::Ready { tx: T1 });
    }
    assert_eq!(coordinator.forced(), [Message::Commit { tx: T1 }, Message::Commit { tx: T1 }]);
    coordinator.receive(N1, Message::Ack { tx: T1, decision: Decision::Commit });
    coordinator.receive(N2, Message::Commit { tx: T1 });
    assert_eq!(coordinator.step(Input::Timer(Timer::Resend(T1))), [Message::Commit { tx: T1 }]);
}

/// An acknowledgment of the opposite decision does not count, so the coordinator keeps resending.
#[test]
fn the_coordinator_counts_no_acknowledgement_of_the_opposite() {
    let mut coordinator = Harness::new("basic", COORDINATOR);
    coordinator.step(Input::Command(Command::Transfer { from: N1, to: N2, amount: 1 }));
    for who in [N1, N2] {
        coordinator.receive(who, Message::Yes { tx: T1, balance: 0 });
    }
    assert_eq!(coordinator.forced(), [Message::Commit { tx: T1 }, Message::Commit { tx: T1 }]);
    coordinator.receive(N1, Message::Ack { tx: T1, decision: Decision::Commit });
    coordinator.receive(N2, Message::Ack { tx: T1, decision: Decision::Abort });
    assert_eq!(coordinator.step(Input::Timer(Timer::Resend(T1))), [Message::Commit { tx: T1 }]);
    coordinator.receive(N2, Message::Ack { tx: T1, decision: Decision::Commit });
    assert_eq!(coordinator.step(Input::Timer(Timer::Resend(T1))), [], "it is over");
}

#[test]
fn ready_is_sent_once_precommit_is_durable() {
    let mut node = Harness::prepared("three-phase");
    for _ in 0..2 {
        assert_eq!(node.receive(COORDINATOR, Message::Precommit { tx: T1 }), [], "not yet");
    }
    assert_eq!(node.receive(N1, Message::Ask { tx: T1 }), [], "nor to a peer that asks");
    assert_eq!(node.forced(), [Message::Ready { tx: T1 }]);
    assert_eq!(node.receive(N1, Message::Ask { tx: T1 }), [Message::Ready { tx: T1 }]);
}

#[test]
fn nothing_moves_from_an_account_to_itself() {
    let query = "skip=all&do=5ms.transfer.C.N1.N1.1000";
    let trace = run(query);
    assert!(has_note(query, &Note::Pointless { bank: N1 }));
    assert_eq!((trace.costs.messages, trace.costs.forced_writes), (0, 0));
    assert_eq!(metric(&trace, "committed"), Some(0.0));
    // No transaction id is consumed: the next transfer is T1.
    let changes = Changes::from_iter([(N1, -1_000), (N2, 1_000)]);
    let first = Note::Begun { tx: T1, task: Task::Transfer, changes };
    assert!(has_note("do=1ms.transfer.C.N2.N2.5", &first));
}

/// Node 1 votes no on paying $3,000, which it does not have, and crashes. After restarting, it
/// receives $1,000 from Node 3. The old PREPARE then arrives again. Node 1 could now pay, but its
/// no vote stands.
#[test]
fn a_no_survives_a_crash() {
    for protocol in ["basic", "presumed-abort", "cooperative"] {
        let query = format!(
            "protocol={protocol}&participants=3&latency=constant&vote_timeout=1s&skip=all&\
             do=0.hold.C-N1.1~0.drop.N1-C.1~5ms.transfer.C.N1.N2.3000~15ms.dup.C-N1.1~\
             30ms.crash.N1~40ms.restart.N1~50ms.transfer.C.N3.N1.1000~200ms.deliver.C-N1.1"
        );
        let trace = run(&query);
        assert_eq!(badges(&trace)[1..], ["$3,500", "$2,500", "$1,500"], "{protocol}");
        let refused = |(_, _, why): &(_, _, Why)| *why == Why::Refused(N1);
        assert!(verdicts(&query).iter().any(refused), "{protocol}");
        assert!(time_of(&trace, "decides-abort") < 250_000, "{protocol}: it is not the timeout");
        assert_no_violations(&trace);
    }
}

/// The coordinator lost its memory before the last yes arrived. It answers that vote with a
/// presumed abort, so the node need not wait for its retry timer.
#[test]
fn a_late_yes_on_a_forgotten_transaction_is_answered() {
    for protocol in ["basic", "presumed-abort", "cooperative"] {
        let query = format!(
            "protocol={protocol}&latency=constant&retry=10s&\
             do=0.delay.N2-C.1.200ms~60ms.crash.C.0~41ms.crash.C~100ms.restart.C"
        );
        let trace = run(&query);
        let is_presumed = |(_, _, decision, why): &(_, _, Decision, Why)| {
            (*decision, *why) == (Decision::Abort, Why::Told(COORDINATOR))
        };
        assert!(applied(&query).iter().any(is_presumed), "{protocol}");
        assert_eq!(time_of(&trace, "aborts"), 235_000);
        assert_no_violations(&trace);
    }
}

/// T2 is prepared at Node 1. At Node 2 it is queued behind T1, whose decision is delayed. If Node 1
/// asked Node 2 about T2 now, Node 2 would abort it. The coordinator is up and still waiting for
/// votes, so Node 1 must not ask yet.
#[test]
fn a_peer_does_not_abort_a_queued_transfer_early() {
    let query = "protocol=cooperative&latency=constant&concurrent=2&vote_timeout=400ms&\
                 do=40ms.cut.C-N2~290ms.heal";
    let trace = run(query);
    assert_eq!(metric(&trace, "committed"), Some(2.0));
    assert_eq!(metric(&trace, "aborted"), Some(0.0));
    let requests = sent(query, |it| *it == Message::Ask { tx: T2 });
    assert!(requests.iter().all(|request| request.to != N2), "{requests:?}");
}

/// Returns the start and end of Node 1's bar with this label on the diagram, in microseconds. The
/// end is `None` if the bar lasts until the end of the run.
fn bar(trace: &Trace, label: &str) -> Option<(u64, Option<u64>)> {
    let time = |event: u32| trace.records[event as usize].time.0;
    let mut bars = trace.state_intervals.iter().filter(|bar| bar.node == N1);
    let bar = bars.find(|bar| bar.state.words == label)?;
    Some((time(bar.start_event), bar.end_event.map(time)))
}

/// Three-phase: a participant is in doubt only from its vote until PRECOMMIT arrives (Skeen 1981),
/// both on the diagram and in the metrics. It keeps its lock beyond that, until the decision.
#[test]
fn a_precommitted_node_is_not_in_doubt() {
    let trace = run("protocol=three-phase&latency=constant");
    assert_eq!(bar(&trace, "in doubt"), Some((25_000, Some(55_000))));
    assert_eq!(bar(&trace, words::READY), Some((55_000, Some(95_000))));
    assert_eq!(metric(&trace, "in_doubt_ms"), Some(60.0));
    assert_eq!(metric(&trace, "longest_doubt_ms"), Some(30.0));
    let ready = trace.records.partition_point(|record| record.time.0 <= 70_000) as u32 - 1;
    let card = &trace.state_queries().cards(ready)[1];
    let row = |name: &str| card.rows.iter().find(|row| row.name == name).expect("a row");
    assert_eq!(row("T1").value, words::READY);
    assert_eq!(row(words::LOCKED).value, words::locked(Some(T1), 1_000));
    // After a crash the others may have decided without this node, so it is in doubt again and
    // asks.
    let query = "protocol=three-phase&latency=constant&do=70ms.crash.N1~200ms.restart.N1";
    let trace = run(query);
    assert_eq!(metric(&trace, "undecided"), Some(0.0));
    assert!(has_note(query, &Note::InDoubt { tx: T1, peers: true }));
    assert_eq!(
        metric(&trace, "longest_doubt_ms"),
        Some(50.0),
        "30 ms, and 20 ms to get the decision"
    );
}

/// Balances and locks are derived from the log, so they are only as durable as the record that last
/// changed them.
#[test]
fn a_card_says_which_rows_a_crash_would_lose() {
    let trace = run("latency=constant");
    let (durable, volatile) = (Durability::Durable, Durability::Volatile);
    for (us, name, value, keep) in [
        (5_000_u64, "account A", "$2,500", durable),
        // PREPARED is written, but not on disk yet.
        (15_000, "account A", "$2,500", durable),
        (15_000, "available", "$1,500", volatile),
        (15_000, "locked", "$1,000 for T1", volatile),
        (15_000, "T1", "PREPARED, not on disk yet", volatile),
        (25_000, "available", "$1,500", durable),
        (25_000, "locked", "$1,000 for T1", durable),
        (25_000, "T1", "voted yes, in doubt", durable),
        // COMMIT is written, but not on disk yet.
        (55_000, "account A", "$1,500", volatile),
        (55_000, "available", "$1,500", volatile),
        (55_000, "locked", "no", volatile),
        (65_000, "account A", "$1,500", durable),
        (65_000, "locked", "no", durable),
    ] {
        let at = trace.records.partition_point(|record| record.time.0 <= us) as u32 - 1;
        let card = &trace.state_queries().cards(at)[1];
        let row = card.rows.iter().find(|row| row.name == name).expect("a row");
        assert_eq!((row.value.as_str(), row.keep), (value, keep), "{name} at {us} us");
    }
    // With `vote-early`, the node has voted but has no durable record of it.
    let trace = run("latency=constant&mistake=vote-early");
    let at = trace.records.partition_point(|record| record.time.0 <= 15_000) as u32 - 1;
    let card = &trace.state_queries().cards(at)[1];
    let row = card.rows.iter().find(|row| row.name == "T1").expect("a row");
    assert_eq!((row.value.as_str(), row.keep), ("voted yes, in doubt", volatile));
}

/// An account shows its balance, the promised change, and a lock until the decision.
#[test]
fn a_card_shows_the_balance_and_its_change() {
    use lesson::Picture;
    let trace = run("latency=constant");
    let money = |amount: &str, change: Option<String>, is_locked| {
        Some(Picture::Money { amount: amount.to_string(), change, is_locked })
    };
    for (us, expected) in [
        (5_000_u64, money("$2,500", None, false)),
        (25_000, money("$2,500", Some(signed(-1_000)), true)),
        (55_000, money("$1,500", Some("committed".to_string()), false)),
    ] {
        let at = trace.records.partition_point(|record| record.time.0 <= us) as u32 - 1;
        let cards = trace.state_queries().cards(at);
        assert_eq!(cards[1].picture, expected, "at {us} us");
        assert_eq!(cards[0].picture, None, "the coordinator has no account");
    }
}

/// With `only-once` off, a duplicate COMMIT debits the account twice. Both debits survive a
/// restart.
#[test]
fn a_commit_applied_twice_survives_a_restart() {
    let query = "off=only-once&latency=constant&do=0.dup.C-N1.2";
    let commit_count = |query: &str| {
        let notes = notes::<TwoPhaseCommit>(query);
        let commits =
            |note: &Note| matches!(note, Note::Applied { decision: Decision::Commit, .. });
        notes.iter().filter(|(_, who, note)| *who == N1 && commits(note)).count()
    };
    assert_eq!(commit_count(query), 2);
    for query in [query.to_string(), format!("{query}~200ms.crash.N1~300ms.restart.N1")] {
        assert_eq!(badges(&run(&query))[1], "$500", "{query}");
    }
}
