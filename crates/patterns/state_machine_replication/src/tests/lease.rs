//! Tests of lease reads. A leader that holds a lease answers reads without contacting its
//! followers.
//!
//! They cover the lease's expiry time, slow clocks, delayed responses and restarts. The last tests
//! simulate random runs with clock drift, both within and beyond what the lease tolerates.

use super::harness::TestNode;
use super::{Observed, announces, has_part, link, run};
use crate::Raft;
use crate::checks::guarantees::{ALONE, LINEARIZABLE};
use crate::engine::algorithm::{LEASE_RULES, RULES};
use crate::engine::lease::lease_duration;
use crate::engine::log::Position;
use crate::engine::machine::{Action, Status as Machine};
use crate::engine::message::{Command, Message, Note, Timer};
use crate::engine::rules::Refusal;
use crate::story::adaptive::wording;
use crate::text::cards::wording as words;
use lesson::Lesson;
use lesson::run::Trace;
use lesson::run::limits::limits;
use sim::random::{StreamPurpose, uniform_below};
use sim::simulation::SameTimePriority;
use sim::{
    Effect, Fault, GuaranteeCheck, Input, Intervention, LocalTime, MessageFault, MessageName,
    NodeId, Protocol, Random, Simulation, Span, Time,
};
use testing::{assert_holds, assert_no_violations, assert_violated, metric, promised, rules};

const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const OPERATOR: NodeId = NodeId(6);

const BASE_QUERY: &str =
    "nodes=3&sensors=1&force=off&snapshot=off&prevote=off&workload=idle&reads=lease";

fn accepted(matched: u32, round: u32) -> Message {
    Message::Accepted { term: 2, matched, round }
}

/// Returns Node A, elected for term 2 at 10 s on its monotonic clock, with its first entry
/// committed.
fn leader(more: &str) -> TestNode {
    let mut node = TestNode::leader(&format!("{BASE_QUERY}{more}"), 2, &[]);
    node.receive(B, accepted(1, 0));
    assert_eq!(node.server().commit, 1);
    node
}

/// Sends a read, and returns its read index if it was served from the lease.
fn read(node: &mut TestNode, sequence: u32) -> Option<u32> {
    node.receive(OPERATOR, Message::Request { sequence, ask: Action::Read });
    let index = node.effects.iter().find_map(|effect| match effect {
        Effect::Note(Note::ReadsAlone { index, .. }) => Some(*index),
        _ => None,
    });
    // With a lease, the client gets a reply at once. Without one, the followers get a heartbeat.
    let (answers, asks) = (node.sent_to(OPERATOR).len(), node.sent_to(B).len());
    assert_eq!((answers, asks), if index.is_some() { (1, 0) } else { (0, 1) });
    index
}

fn lease_expiry(node: &TestNode) -> Option<LocalTime> {
    node.server().lead().expect("it leads").lease.0.until
}

#[test]
fn a_lease_expires_at_the_computed_time() {
    let mut node = leader("&election=150ms&drift=10%");
    assert_eq!((lease_expiry(&node), read(&mut node, 1)), (None, None), "no majority has answered");
    // The read started heartbeat round 1. Round 2 is sent at 10.02 s and acknowledged at 10.06 s.
    node.advance_clock(Span::ms(20));
    node.step(Input::Timer(Timer::Heartbeat));
    node.advance_clock(Span::ms(40));
    node.receive(B, accepted(1, 2));
    // The lease lasts 135 ms (the election timeout of 150 ms, less 10% for drift), measured from
    // when the heartbeat was sent.
    assert_eq!(lease_expiry(&node), Some(LocalTime(10_155_000)));
    node.receive(C, accepted(1, 2));
    node.receive(C, accepted(1, 1));
    assert_eq!(lease_expiry(&node), Some(LocalTime(10_155_000)), "later answers change nothing");
    node.advance_clock(Span(94_999));
    assert_eq!(read(&mut node, 2), Some(1));
    node.advance_clock(Span(1));
    assert_eq!(read(&mut node, 3), None, "it is over, so the leader asks");
    for (election, drift_percent, expected) in [
        (150_000, 0, 150_000),
        (150_000, 90, 15_000),
        (50_001, 33, 33_500),
        (2_000_000, 1, 1_980_000),
    ] {
        assert_eq!(
            lease_duration(Span(election), drift_percent),
            Span(expected),
            "{election} {drift_percent}"
        );
    }
}

/// Ported from `TestReadOnlyOptionLease` in etcd's raft. After every ten writes, a client reads.
/// The read is served at the index of the last write, without any message to the followers.
#[test]
fn a_read_is_answered_at_the_last_committed_entry() {
    let mut node = leader("");
    node.step(Input::Timer(Timer::Heartbeat));
    node.receive(B, accepted(1, 1));
    let mut sequence = 0;
    for expected in [11, 21, 31, 41, 51, 61] {
        for _ in 0..10 {
            sequence += 1;
            node.receive(NodeId(3), Message::Request { sequence, ask: Action::Alert });
            node.receive(B, accepted(sequence + 1, 1));
        }
        assert_eq!(read(&mut node, expected), Some(expected));
    }
}

/// Ported from `TestReadOnlyForNewLeader` in etcd's raft. A leader that has committed nothing in
/// its term does not know what is committed, even if a majority follows it.
#[test]
fn a_new_leader_reads_nothing_before_it_has_committed_an_entry() {
    let mut node = TestNode::leader(BASE_QUERY, 2, &[1]);
    node.step(Input::Timer(Timer::Heartbeat));
    // Node B follows the leader but lacks the entry of term 1.
    let (at, hint) = (1, Position::default());
    node.receive(B, Message::Rejected { term: 2, at, hint, round: 1 });
    assert!(lease_expiry(&node).is_some());
    assert_eq!(read(&mut node, 1), None);
    node.receive(B, accepted(2, 1));
    assert_eq!(read(&mut node, 2), Some(2));
}

/// A reelected leader numbers its heartbeat rounds from the start again, so it could mistake an old
/// round number for one of its current term. A follower that rejects a message from an earlier term
/// must therefore not echo that message's round number.
#[test]
fn a_response_to_an_earlier_term_confirms_no_round() {
    let late = Message::Append {
        term: 3,
        prev: Position::default(),
        entries: Vec::new(),
        commit: 0,
        round: 50,
    };
    for reads in ["lease", "index"] {
        let mut node =
            TestNode::new(&BASE_QUERY.replace("reads=lease", &format!("reads={reads}")), 5, &[]);
        let round =
            node.receive(C, late.clone()).sent_to(C).into_iter().find_map(
                |message| match message {
                    Message::Rejected { term: 5, round, .. } => Some(round),
                    _ => None,
                },
            );
        assert_eq!(round, Some(0), "{reads}");
    }
}

#[test]
fn a_read_by_lease_costs_no_message_between_the_nodes() {
    let [index, lease] = ["read-index", "read-lease"].map(|id| run(link(id)));
    for trace in [&index, &lease] {
        assert_no_violations(trace);
        assert_eq!(metric(trace, "answered"), Some(1.0));
    }
    assert!(announces(&index, "takes-read") && !announces(&index, "answers-alone"));
    assert!(announces(&lease, "answers-alone") && !announces(&lease, "takes-read"));
    let messages = |trace| metric(trace, "messages").expect("some were sent");
    assert_eq!(messages(&index) - messages(&lease), 8.0, "four questions and four answers");
    let took = |trace| metric(trace, "answer_ms").expect("it was answered");
    assert!((took(&index) - took(&lease) - 16.0).abs() < 0.01, "a round trip");
    assert!(has_part(&lease, "lease") && !has_part(&index, "lease"));
}

/// The inspector shows the expiry time, and the diagram shows the lease as a bar on the leader's
/// lane.
#[test]
fn a_lease_is_shown_until_it_expires() {
    let trace = run(&format!("{}~450ms.cut.A,B,D,E-C", link("read-lease")));
    let c = trace.node_by_code("C").expect("a node of this code");
    let bars = trace.state_intervals.iter().filter(|bar| bar.state.words == words::ANSWERS_ALONE);
    let bars: Vec<_> = bars.filter(|bar| bar.node == c).collect();
    assert_eq!(bars.len(), 1, "every answer renews it");
    let end = bars[0].end(&trace).expect("it is over");
    let card = trace.state_queries().card(trace.event_at(Time(460_000)), c);
    let row = card.rows.iter().find(|row| row.name == words::LEASE).expect("a row");
    assert_eq!(row.value, words::until(LocalTime(end.0 as i64)));
    assert!((500_000..600_000).contains(&end.0), "{end}");
}

/// The leader's clock runs at 40%, and the leader is partitioned off.
#[test]
fn a_slow_clock_makes_a_read_stale_unless_the_lease_allows_for_it() {
    let [slow, allowed] = ["slow-leader", "slow-leader-allowed"].map(|id| run(link(id)));
    let late = |trace: &Trace| {
        let mut parts = trace.parts.iter();
        parts.find(|part| part.name == "late-lease").map(|part| part.text.clone())
    };
    let text = late(&slow).expect("the part occurs");
    assert_eq!(text, wording::late_lease((C, 400_000), (NodeId(3), 2), Machine::ShutDown));
    assert_eq!(late(&allowed), None);
    for guarantee in [ALONE, LINEARIZABLE] {
        assert_violated(&slow, guarantee);
        let why = promised(&slow, guarantee).expect_err("no lease can promise that");
        assert!(why.contains("60% slower"), "{why}");
        assert_holds(&allowed, guarantee);
        assert_eq!(promised(&allowed, guarantee), Ok(()));
    }
    assert_no_violations(&allowed);
}

#[test]
fn disabling_a_lease_rule_allows_a_stale_read() {
    for rule in LEASE_RULES {
        let query = link(rule.line);
        let trace = run(query);
        for guarantee in [ALONE, LINEARIZABLE] {
            assert_violated(&trace, guarantee);
            assert_eq!(promised(&trace, guarantee), Ok(()), "{}", rule.line);
        }
        assert!(has_part(&trace, "broken-rule"), "{}", rule.line);
        let kept = run(&query.replace(&format!("&off={}", rule.line), ""));
        assert_no_violations(&kept);
        assert_holds(&kept, LINEARIZABLE);
    }
}

#[test]
fn a_restarted_node_votes_only_after_any_lease_has_expired() {
    let query = link("wait-after-restart").replace("&off=wait-after-restart", "");
    let played = Observed::new(&query);
    let back = played.first_time("B", |note| matches!(note, Note::Back { .. }));
    let rejects = |note: &Note| matches!(note, Note::Refuses { why: Refusal::Restarted, .. });
    let rejected = played.times("B", rejects);
    let voted = played.times("B", |note| matches!(note, Note::Votes { .. }));
    let voted = voted.into_iter().find(|at| *at > back).expect("it votes again");
    assert!(!rejected.is_empty() && rejected.iter().all(|at| *at < back + 150_000));
    assert!(voted >= back + 150_000, "{back} {voted}");
}

#[test]
fn the_listing_includes_the_lease_lines() {
    let (with, without) =
        (rules::listing::<Raft>("reads=lease&drift=25%"), rules::listing::<Raft>(""));
    for line in ["length -= 25%", "on Read, while now < leaseEnd:"] {
        assert!(with.contains(line) && !without.contains(line), "{with}");
    }
    let runs: Vec<&str> = LEASE_RULES.iter().map(|rule| rule.run).collect();
    rules::every_line_runs::<Raft>("reads=lease", &runs);
    let listed = super::raft("reads=lease").algorithm();
    let listed = listed.lines().filter(|line| line.rule.is_some()).count();
    assert_eq!(listed, RULES.len() + LEASE_RULES.len());
}

#[test]
fn every_lease_rule_is_needed() {
    rules::every_rule_is_needed::<Raft>(LEASE_RULES);
    rules::shortest_runs_are_found::<Raft>(LEASE_RULES);
}

/// Without lease reads, the lease rules and the drift bound have no effect.
#[test]
fn without_leases_nothing_changes() {
    let plain = run("").digest();
    for query in ["off=lease-margin~wait-after-restart", "reads=index", "drift=50%"] {
        assert_eq!(run(query).digest(), plain, "{query}");
    }
    assert!(super::raft("off=lease-start").algorithm().off.is_empty());
    let unreplicated =
        ["", "&reads=lease"].map(|more| run(&format!("replication=none{more}")).digest());
    assert_eq!(unreplicated[0], unreplicated[1]);
}

/// The parameters of a random run.
struct Scenario {
    /// The drift that the lease tolerates, in percent.
    drift: u32,
    /// Rate of the slowest clock, in parts per million. The fastest clock is accurate.
    slowest: u32,
    /// The id of the rule to switch off, or "none".
    off: &'static str,
}

/// Plays run `number` and returns the number of lease reads, or the first violation. A sensor
/// writes and the operators read continuously. From time to time, one server and the operators are
/// partitioned from the other servers and the sensor.
fn play(number: u64, scenario: &Scenario) -> Result<u32, String> {
    let mut rng = Random::stream(number, StreamPurpose::Test, [9, 0, 0]);
    let mut roll = |sides: u64| uniform_below(&mut rng, sides);
    let election = 60 + roll(90);
    let query = format!(
        "nodes={}&sensors=1&workload=steady&election={election}ms&election_most={}ms&force={}&\
         snapshot={}&prevote={}&latency={}&delay={}ms&retry=30ms&reads=lease&drift={}%&off={}",
        [3, 3, 5][roll(3) as usize],
        election + [5, 15, 50][roll(3) as usize],
        ["off", "1ms"][roll(2) as usize],
        ["off", "3"][roll(2) as usize],
        ["on", "off"][roll(2) as usize],
        ["constant", "uniform", "exponential"][roll(3) as usize],
        1 + roll(4),
        scenario.drift,
        scenario.off,
    );
    let raft = super::raft(&query);
    let mut network = raft.network();
    network.loss_ppm = [0, 0, 50_000][roll(3) as usize];
    network.duplication_ppm = [0, 0, 100_000][roll(3) as usize];
    let mut simulation = Simulation::new(&raft, network, number, limits(Span::ms(100)));
    let mut interventions = Vec::new();
    let fault = |ms: u64, fault| (Time(ms * 1_000), Intervention::Fault(fault));
    for id in raft.servers() {
        let rate = [1_000_000, scenario.slowest][roll(2) as usize];
        interventions.push(fault(0, Fault::Clock(id, 0, rate)));
    }
    for read in 0..45 {
        let read = (Time((200 + read * 30) * 1_000), Command::Ask(Action::Read));
        interventions.push((read.0, Intervention::Command(raft.operators(), read.1)));
    }
    for episode in 0..4 {
        let mut node = || NodeId(roll(u64::from(raft.nodes)) as u16);
        let (one, other) = (node(), node());
        let begins = 250 + episode * 330 + roll(60);
        let here = [one, raft.operators()];
        let there = (0..raft.stream().0).map(NodeId).filter(|id| !here.contains(id));
        let pairs = there.flat_map(|id| here.map(|it| [(it, id), (id, it)]));
        interventions.push(fault(begins, Fault::Cut(pairs.flatten().collect())));
        interventions.push(fault(begins + 230, Fault::Heal));
        let at = begins + roll(120);
        match roll(4) {
            0 | 1 => {
                interventions.push(fault(at, Fault::Crash(other)));
                interventions.push(fault(at + 1, Fault::Restart(other)));
            }
            2 => {
                interventions.push(fault(at, Fault::Pause(other)));
                interventions.push(fault(at + roll(150), Fault::Resume(other)));
            }
            _ => {
                let name = MessageName { from: other, to: one, ordinal: 1 + roll(60) as u32 };
                let late = MessageFault::Delay(Span::ms(roll(200)));
                interventions.push((Time(0), Intervention::MessageFault(name, late)));
            }
        }
    }
    for (number, (time, intervention)) in (0..).zip(interventions) {
        simulation.schedule_intervention(
            (time, SameTimePriority::User),
            intervention,
            number,
            None,
        );
    }
    let is_checked = |one: &GuaranteeCheck<Raft>| [ALONE, LINEARIZABLE].contains(&one.name);
    let guarantee_checks: Vec<_> = raft.guarantee_checks().into_iter().filter(is_checked).collect();
    assert_eq!(guarantee_checks.len(), 2);
    let mut lease_reads = 0;
    while let Ok(step) = simulation.step() {
        let by_lease = |(_, effect): &(_, Effect<Raft>)| {
            matches!(effect, Effect::Note(Note::ReadsAlone { .. }))
        };
        lease_reads += step.applied.effects.iter().filter(|effect| by_lease(effect)).count() as u32;
        for guarantee in &guarantee_checks {
            if let Err(why) = (guarantee.holds)(&raft, simulation.world()) {
                let (name, at) = (guarantee.name, step.time);
                return Err(format!("run {number} at {at}: {name}: {why}\n{query}"));
            }
        }
    }
    Ok(lease_reads)
}

/// Clocks drift by the maximum that the lease tolerates, combined with partitions, crashes, pauses
/// and message faults.
#[test]
fn no_read_is_stale_while_clocks_drift_within_the_bound() {
    let scenario = Scenario { drift: 30, slowest: 700_000, off: "none" };
    let reads = (0..effort::cases(1_500))
        .map(|number| play(number, &scenario).unwrap_or_else(|why| panic!("{why}")));
    let reads: u32 = reads.sum();
    println!("{reads} reads by lease");
    assert!(reads > effort::minimum(50_000), "{reads}");
}

/// The random runs find a violation if a clock drifts beyond the bound, or if the lease leaves no
/// margin for drift. This shows that the previous test can fail.
#[test]
fn beyond_the_bound_a_read_is_stale() {
    for scenario in [
        Scenario { drift: 0, slowest: 500_000, off: "none" },
        Scenario { drift: 30, slowest: 700_000, off: "lease-margin" },
    ] {
        let found = (0..500).find_map(|number| play(number, &scenario).err());
        println!("{} {}%: {found:?}", scenario.off, scenario.drift);
        assert!(found.is_some(), "{} {}%: no read is stale", scenario.off, scenario.drift);
    }
}
