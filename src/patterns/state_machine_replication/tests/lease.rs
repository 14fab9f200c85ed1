//! Reads by lease: when a lease ends, worked out by hand; what slow clocks, late answers and
//! restarts do to it; and random runs in which clocks drift as far as it allows for, and further.

use super::alone::Alone;
use super::{Played, announces, link, run, told};
use crate::lesson::Lesson;
use crate::lesson::lesson::limits;
use crate::patterns::state_machine_replication::Raft;
use crate::patterns::state_machine_replication::algorithm::{LEASE_RULES, RULES};
use crate::patterns::state_machine_replication::guarantees::{ALONE, LINEARIZABLE};
use crate::patterns::state_machine_replication::lease::lasts;
use crate::patterns::state_machine_replication::log::Position;
use crate::patterns::state_machine_replication::machine::Ask;
use crate::patterns::state_machine_replication::message::{Command, Message, Note, Timer};
use crate::patterns::state_machine_replication::rules::Refusal;
use crate::patterns::state_machine_replication::text::card as words;
use crate::patterns::testing::{breaks, holds, keeps_its_promises, metric, promised, rules};
use crate::run::Trace;
use crate::sim::random::{Tag, below};
use crate::sim::simulation::Priority;
use crate::sim::{
    Effect, Fault, Input, Intervention, LocalTime, MessageFault, MessageName, NodeId, Property,
    Protocol, Random, Simulation, Span, Time,
};

const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const OPERATOR: NodeId = NodeId(6);

const CALM: &str = "nodes=3&sensors=1&force=off&snapshot=off&prevote=off&workload=idle&reads=lease";

fn accepted(matched: u32, round: u32) -> Message {
    Message::Accepted { term: 2, matched, round }
}

/// Node A, which was elected for term 2 when its stopwatch showed 10 s, and has committed its first
/// entry.
fn leader(more: &str) -> Alone {
    let mut alone = Alone::leader(&format!("{CALM}{more}"), 2, &[]);
    alone.hear(B, accepted(1, 0));
    assert_eq!(alone.server().commit, 1);
    alone
}

/// At which entry a read was answered alone, if it was.
fn read(alone: &mut Alone, sequence: u32) -> Option<u32> {
    alone.hear(OPERATOR, Message::Request { sequence, ask: Ask::Read });
    let index = alone.effects.iter().find_map(|effect| match effect {
        Effect::Note(Note::ReadsAlone { index, .. }) => Some(*index),
        _ => None,
    });
    // Either the client is answered or the others are asked.
    let (answers, asks) = (alone.said(OPERATOR).len(), alone.said(B).len());
    assert_eq!((answers, asks), if index.is_some() { (1, 0) } else { (0, 1) });
    index
}

fn until(alone: &Alone) -> Option<LocalTime> {
    alone.server().lead().expect("it leads").lease.0.until
}

#[test]
fn a_lease_ends_when_it_does_by_hand() {
    let mut alone = leader("&election=150ms&drift=10%");
    assert_eq!((until(&alone), read(&mut alone, 1)), (None, None), "no majority has answered");
    // The read was round 1. A heartbeat is sent at 10.02 s and answered at 10.06 s.
    alone.pass(Span::ms(20));
    alone.step(Input::Timer(Timer::Heartbeat));
    alone.pass(Span::ms(40));
    alone.hear(B, accepted(1, 2));
    // 150 ms less 10 % are 135 ms, from when it was sent.
    assert_eq!(until(&alone), Some(LocalTime(10_155_000)));
    alone.hear(C, accepted(1, 2));
    alone.hear(C, accepted(1, 1));
    assert_eq!(until(&alone), Some(LocalTime(10_155_000)), "later answers change nothing");
    alone.pass(Span(94_999));
    assert_eq!(read(&mut alone, 2), Some(1));
    alone.pass(Span(1));
    assert_eq!(read(&mut alone, 3), None, "it is over, so the leader asks");
    for (election, slower, expected) in [
        (150_000, 0, 150_000),
        (150_000, 90, 15_000),
        (50_001, 33, 33_500),
        (2_000_000, 1, 1_980_000),
    ] {
        assert_eq!(lasts(Span(election), slower), Span(expected), "{election} {slower}");
    }
}

/// `TestReadOnlyOptionLease` of etcd's raft: after every ten proposals a read is answered at the
/// index of the last, and no message is needed.
#[test]
fn a_read_is_answered_at_the_last_committed_entry() {
    let mut alone = leader("");
    alone.step(Input::Timer(Timer::Heartbeat));
    alone.hear(B, accepted(1, 1));
    let mut sequence = 0;
    for expected in [11, 21, 31, 41, 51, 61] {
        for _ in 0..10 {
            sequence += 1;
            alone.hear(NodeId(3), Message::Request { sequence, ask: Ask::Alert });
            alone.hear(B, accepted(sequence + 1, 1));
        }
        assert_eq!(read(&mut alone, expected), Some(expected));
    }
}

/// `TestReadOnlyForNewLeader` of etcd's raft: a leader that has committed nothing in its term does
/// not know what is committed, whoever follows it.
#[test]
fn a_new_leader_reads_nothing_before_it_has_committed_an_entry() {
    let mut alone = Alone::leader(CALM, 2, &[1]);
    alone.step(Input::Timer(Timer::Heartbeat));
    // Node B follows it and lacks the entry of term 1.
    let (at, hint) = (1, Position::default());
    alone.hear(B, Message::Rejected { term: 2, at, hint, round: 1 });
    assert!(until(&alone).is_some());
    assert_eq!(read(&mut alone, 1), None);
    alone.hear(B, accepted(2, 1));
    assert_eq!(read(&mut alone, 2), Some(2));
}

/// A leader that leads again counts its rounds anew. What it said in an earlier term may be
/// answered only now, and must not count for a round that it has not begun.
#[test]
fn an_answer_to_an_earlier_term_confirms_no_round() {
    let late = Message::Append {
        term: 3,
        prev: Position::default(),
        entries: Vec::new(),
        commit: 0,
        round: 50,
    };
    for reads in ["lease", "index"] {
        let mut alone = Alone::new(&CALM.replace("reads=lease", &format!("reads={reads}")), 5, &[]);
        let round = alone.hear(C, late.clone()).said(C).into_iter().find_map(|said| match said {
            Message::Rejected { term: 5, round, .. } => Some(round),
            _ => None,
        });
        assert_eq!(round, Some(0), "{reads}");
    }
}

#[test]
fn a_read_by_lease_costs_no_message_between_the_nodes() {
    let [index, lease] = ["read-index", "read-lease"].map(|id| run(link(id)));
    for trace in [&index, &lease] {
        keeps_its_promises(trace);
        assert_eq!(metric(trace, "answered"), Some(1.0));
    }
    assert!(announces(&index, "takes-read") && !announces(&index, "answers-alone"));
    assert!(announces(&lease, "answers-alone") && !announces(&lease, "takes-read"));
    let messages = |trace| metric(trace, "messages").expect("some were sent");
    assert_eq!(messages(&index) - messages(&lease), 8.0, "four questions and four answers");
    let took = |trace| metric(trace, "answer_ms").expect("it was answered");
    assert!((took(&index) - took(&lease) - 16.0).abs() < 0.01, "a round trip");
    assert!(told(&lease, "lease") && !told(&index, "lease"));
}

/// The inspector says until when, and the lane of the leader shows it.
#[test]
fn a_lease_is_shown_until_it_is_over() {
    let trace = run(&format!("{}~450ms.cut.A,B,D,E-C", link("read-lease")));
    let c = trace.node("C").expect("a node of this code");
    let bars = trace.bars.iter().filter(|bar| bar.what.words == words::ANSWERS_ALONE);
    let bars: Vec<_> = bars.filter(|bar| bar.node == c).collect();
    assert_eq!(bars.len(), 1, "every answer renews it");
    let end = bars[0].end(&trace).expect("it is over");
    let card = trace.stage().card(trace.event_at(Time(460_000)), c);
    let row = card.rows.iter().find(|row| row.name == words::LEASE).expect("a row");
    assert_eq!(row.value, words::until(LocalTime(end.0 as i64)));
    assert!((500_000..600_000).contains(&end.0), "{end}");
}

/// The clock of the leader runs at 40 %, and it is cut off.
#[test]
fn a_slow_clock_makes_a_read_stale_unless_the_lease_allows_for_it() {
    let [slow, allowed] = ["slow-leader", "slow-leader-allowed"].map(|id| run(link(id)));
    let late = |trace: &Trace| {
        let mut parts = trace.beats.iter();
        parts.find(|part| part.name == "late-lease").map(|part| part.text.clone())
    };
    let text = late(&slow).expect("it is told");
    assert!(text.contains("runs at 40%") && text.contains("Node D already leads term 2"), "{text}");
    assert_eq!(late(&allowed), None);
    for guarantee in [ALONE, LINEARIZABLE] {
        breaks(&slow, guarantee);
        let why = promised(&slow, guarantee).expect_err("no lease can promise that");
        assert!(why.contains("60% slower"), "{why}");
        holds(&allowed, guarantee);
        assert_eq!(promised(&allowed, guarantee), Ok(()));
    }
    keeps_its_promises(&allowed);
}

#[test]
fn without_a_rule_of_leases_a_read_is_stale() {
    for rule in LEASE_RULES {
        let query = link(rule.line);
        let trace = run(query);
        for guarantee in [ALONE, LINEARIZABLE] {
            breaks(&trace, guarantee);
            assert_eq!(promised(&trace, guarantee), Ok(()), "{}", rule.line);
        }
        assert!(told(&trace, "broken-rule"), "{}", rule.line);
        let kept = run(&query.replace(&format!("&off={}", rule.line), ""));
        keeps_its_promises(&kept);
        holds(&kept, LINEARIZABLE);
    }
}

#[test]
fn a_restarted_node_votes_when_no_lease_can_rest_on_it_any_longer() {
    let query = link("wait-after-restart").replace("&off=wait-after-restart", "");
    let played = Played::new(&query);
    let back = played.time("B", |note| matches!(note, Note::Back { .. }));
    let rejects = |note: &Note| matches!(note, Note::Refuses { why: Refusal::Restarted, .. });
    let rejected = played.times("B", rejects);
    let voted = played.times("B", |note| matches!(note, Note::Votes { .. }));
    let voted = voted.into_iter().find(|at| *at > back).expect("it votes again");
    assert!(!rejected.is_empty() && rejected.iter().all(|at| *at < back + 150_000));
    assert!(voted >= back + 150_000, "{back} {voted}");
}

#[test]
fn the_listing_has_the_lines_of_leases() {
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
fn every_rule_of_leases_is_needed() {
    rules::every_rule_is_needed::<Raft>(LEASE_RULES);
    rules::shortest_runs_are_found::<Raft>(LEASE_RULES);
}

/// Without leases their rules and their bound mean nothing.
#[test]
fn without_leases_nothing_changes() {
    let plain = run("").digest();
    for query in ["off=lease-margin~wait-after-restart", "reads=index", "drift=50%"] {
        assert_eq!(run(query).digest(), plain, "{query}");
    }
    assert!(super::raft("off=lease-start").algorithm().off.is_empty());
    let alone = ["", "&reads=lease"].map(|more| run(&format!("replication=none{more}")).digest());
    assert_eq!(alone[0], alone[1]);
}

/// What a storm is like.
struct Storm {
    /// What the lease allows for, in percent.
    drift: u32,
    /// The slowest clock, in parts per million; the fastest is true.
    slowest: u32,
    /// A rule that is off.
    off: &'static str,
}

/// Plays run `number`; how many reads were answered alone, or what broke. A sensor sends readings
/// all the time, and the operators read all the time; now and then a node is cut off with them.
fn play(number: u64, storm: &Storm) -> Result<u32, String> {
    let mut rng = Random::stream(number, Tag::Test, [9, 0, 0]);
    let mut roll = |sides: u64| below(&mut rng, sides);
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
        storm.drift,
        storm.off,
    );
    let raft = super::raft(&query);
    let mut network = raft.network();
    network.loss_ppm = [0, 0, 50_000][roll(3) as usize];
    network.duplication_ppm = [0, 0, 100_000][roll(3) as usize];
    let mut simulation = Simulation::new(&raft, network, number, limits(Span::ms(100)));
    let mut acts = Vec::new();
    let fault = |ms: u64, fault| (Time(ms * 1_000), Intervention::Fault(fault));
    for id in raft.servers() {
        let rate = [1_000_000, storm.slowest][roll(2) as usize];
        acts.push(fault(0, Fault::Clock(id, 0, rate)));
    }
    for read in 0..45 {
        let read = (Time((200 + read * 30) * 1_000), Command::Ask(Ask::Read));
        acts.push((read.0, Intervention::Command(raft.operators(), read.1)));
    }
    for episode in 0..4 {
        let mut node = || NodeId(roll(u64::from(raft.nodes)) as u16);
        let (one, other) = (node(), node());
        let begins = 250 + episode * 330 + roll(60);
        let here = [one, raft.operators()];
        let there = (0..raft.stream().0).map(NodeId).filter(|id| !here.contains(id));
        let pairs = there.flat_map(|id| here.map(|it| [(it, id), (id, it)]));
        acts.push(fault(begins, Fault::Cut(pairs.flatten().collect())));
        acts.push(fault(begins + 230, Fault::Heal));
        let at = begins + roll(120);
        match roll(4) {
            0 | 1 => {
                acts.push(fault(at, Fault::Crash(other)));
                acts.push(fault(at + 1, Fault::Restart(other)));
            }
            2 => {
                acts.push(fault(at, Fault::Pause(other)));
                acts.push(fault(at + roll(150), Fault::Resume(other)));
            }
            _ => {
                let name = MessageName { from: other, to: one, ordinal: 1 + roll(60) as u32 };
                let late = MessageFault::Delay(Span::ms(roll(200)));
                acts.push((Time(0), Intervention::Fate(name, late)));
            }
        }
    }
    for (number, (time, act)) in (0..).zip(acts) {
        simulation.post((time, Priority::Person), act, number, None);
    }
    let judged = |one: &Property<Raft>| [ALONE, LINEARIZABLE].contains(&one.name);
    let properties: Vec<_> = raft.properties().into_iter().filter(judged).collect();
    assert_eq!(properties.len(), 2);
    let mut alone = 0;
    while let Ok(step) = simulation.step() {
        let by_lease = |(_, effect): &(_, Effect<Raft>)| {
            matches!(effect, Effect::Note(Note::ReadsAlone { .. }))
        };
        alone += step.applied.effects.iter().filter(|effect| by_lease(effect)).count() as u32;
        for property in &properties {
            if let Err(why) = (property.holds)(&raft, simulation.world()) {
                let (name, at) = (property.name, step.time);
                return Err(format!("run {number} at {at}: {name}: {why}\n{query}"));
            }
        }
    }
    Ok(alone)
}

/// Clocks differ by as much as the lease allows for, and everything else fails that can.
#[test]
fn no_read_is_stale_while_clocks_drift_within_the_bound() {
    let storm = Storm { drift: 30, slowest: 700_000, off: "none" };
    let reads = (0..1_500).map(|number| play(number, &storm).unwrap_or_else(|why| panic!("{why}")));
    let reads: u32 = reads.sum();
    println!("{reads} reads by lease");
    assert!(reads > 50_000, "{reads}");
}

/// The same storms find a clock that is beyond the bound, and a lease without the margin.
#[test]
fn beyond_the_bound_a_read_is_stale() {
    for storm in [
        Storm { drift: 0, slowest: 500_000, off: "none" },
        Storm { drift: 30, slowest: 700_000, off: "lease-margin" },
    ] {
        let found = (0..500).find_map(|number| play(number, &storm).err());
        println!("{} {}%: {found:?}", storm.off, storm.drift);
        assert!(found.is_some(), "{} {}%: no read is stale", storm.off, storm.drift);
    }
}
