//! Tests the engine against an oracle: a reference model that stores each causal history as an
//! explicit set of writes. After every step, the oracle says which versions each warehouse must
//! hold.
//!
//! To stay independent of the engine, the oracle ignores three things: the engine's vectors, the
//! notes that nodes report, and the stock records inside sync messages. The oracle applies only two
//! rules:
//!
//! - A warehouse has seen its own writes. Once it receives a record, it has also seen everything
//!   that the sender had seen at the time of sending.
//! - The causal past of a write consists of the versions that its writer had read, and their pasts.

use crate::engine::message::{Command, Message};
use crate::engine::warehouse::Node;
use crate::{CausalContext, Resolve, VersionVectors};
use lesson::link::Link;
use lesson::{Lesson, limits};
use sim::random::{Random, StreamPurpose, uniform_below};
use sim::simulation::{SameTimePriority, Simulation, Step};
use sim::{Dot, Event, Fault, Intervention, NodeId, OpId, Outcome, Time, World};
use std::collections::{BTreeMap, BTreeSet};

/// A set of writes. A dot identifies a write by its warehouse and that warehouse's write count.
type Dots = BTreeSet<Dot>;

#[derive(Default)]
struct Oracle {
    pasts: BTreeMap<Dot, Dots>,
    seen: BTreeMap<NodeId, Dots>,
    /// The writes that each message's sender had seen, by message id.
    sent: BTreeMap<u32, Dots>,
    /// Each clerk's last read: the request id, the dots of the versions read, and whether the
    /// warehouse could resolve those versions into one stock.
    read: BTreeMap<NodeId, (OpId, Vec<Dot>, bool)>,
    /// For each write request that a clerk has sent, the versions that the clerk had read.
    writes: BTreeMap<OpId, Vec<Dot>>,
    /// Each warehouse's write count and versions before the step.
    before: BTreeMap<NodeId, (u64, Vec<Dot>)>,
}

impl Oracle {
    fn snapshot(&mut self, lesson: &VersionVectors, world: &World<VersionVectors>) {
        for id in lesson.ids() {
            let it = world.node(id).as_warehouse().expect("a warehouse");
            self.before.insert(id, (it.counted, it.record.dots()));
        }
    }

    fn union(&self, dots: &[Dot]) -> Dots {
        dots.iter().flat_map(|dot| &self.pasts[dot]).copied().collect()
    }

    /// Records a write if this step increased the write count of warehouse `at`. `read` lists the
    /// versions that the writer had read.
    fn record_write(&mut self, world: &World<VersionVectors>, at: NodeId, read: &[Dot]) {
        let counted = world.node(at).as_warehouse().expect("a warehouse").counted;
        if counted == self.before[&at].0 {
            return;
        }
        let dot = Dot { participant: at, sequence_number: counted };
        let mut past = self.union(read);
        past.insert(dot);
        self.seen.entry(at).or_default().extend(past.iter().copied());
        assert!(self.pasts.insert(dot, past).is_none(), "a dot names one write");
    }

    fn step(
        &mut self,
        lesson: &VersionVectors,
        step: &Step<VersionVectors>,
        world: &World<VersionVectors>,
        sent: impl Fn(u32) -> (NodeId, Message),
    ) {
        let done = step.applied.outcome == Outcome::TookEffect;
        match step.event.as_ref().filter(|_| done) {
            Some(Event::Command { node, command }) => self.command(lesson, world, *node, command),
            Some(Event::Deliver { from, to, message }) => match message {
                Message::Sync { .. } | Message::Back { .. } => {
                    let received = self.sent[&step.envelope_index.expect("a message")].clone();
                    self.seen.entry(*to).or_default().extend(received);
                }
                Message::Stock { op, versions, value, .. } => {
                    let read = versions.iter().map(|version| version.dot).collect();
                    let newer = self.read.get(to).is_none_or(|(old, ..)| op > old);
                    if newer {
                        self.read.insert(*to, (*op, read, value.is_some()));
                    }
                }
                Message::Book { op, .. } => {
                    let read = self.writes[op].clone();
                    self.record_write(world, *to, &read);
                    assert!(from.0 >= lesson.warehouses);
                }
                _ => {}
            },
            Some(Event::Fault(Fault::Crash(node))) => {
                self.read.remove(node);
            }
            _ => {}
        }
        for id in &step.sent_envelopes {
            let (from, message) = sent(*id);
            self.sent.insert(*id, self.seen.get(&from).cloned().unwrap_or_default());
            if let Message::Book { op, .. } = message {
                let known = self.read.get(&from).filter(|(_, _, is_resolved)| *is_resolved);
                let known = known.filter(|_| lesson.context == CausalContext::Keep);
                let read = known.map(|(_, read, _)| read.clone()).unwrap_or_default();
                self.writes.insert(op, read);
            }
        }
        self.snapshot(lesson, world);
    }

    fn command(
        &mut self,
        lesson: &VersionVectors,
        world: &World<VersionVectors>,
        node: NodeId,
        command: &Command,
    ) {
        match command {
            Command::Receive(_) | Command::Ship(_) => {
                let held = self.before[&node].1.clone();
                let waits = lesson.resolve == Resolve::KeepSiblings && held.len() > 1;
                let blind = lesson.context == CausalContext::Omit || waits;
                self.record_write(world, node, if blind { &[] } else { &held });
            }
            Command::Pick(_) | Command::Merge | Command::Count(_) => {
                let held = self.before[&node].1.clone();
                self.record_write(world, node, &held);
            }
            Command::Forget => {
                self.read.remove(&node);
            }
            Command::Read | Command::Sync | Command::Look(_) | Command::Book(..) => {}
        }
    }

    /// Returns the versions that `who` must hold: every write that it has seen, unless it has also
    /// seen a write that descends from that one.
    fn expected_versions(&self, who: NodeId) -> Vec<Dot> {
        let seen = self.seen.get(&who).cloned().unwrap_or_default();
        let is_superseded =
            |old: &Dot| seen.iter().any(|new| new != old && self.pasts[new].contains(old));
        seen.iter().filter(|dot| !is_superseded(dot)).copied().collect()
    }
}

/// Generates random commands, partitions, crashes and restarts. Clerks write through any warehouse,
/// read less often than they write, and sometimes forget what they read. Users also resolve
/// conflicts manually. `draw(n)` returns a random number below `n`.
fn random_interventions(
    lesson: &VersionVectors,
    draw: &mut impl FnMut(u64) -> u64,
) -> Vec<(Time, Intervention<VersionVectors>)> {
    let mut all = Vec::new();
    for _ in 0..6 + draw(18) {
        let at = NodeId(draw(u64::from(lesson.warehouses)) as u16);
        let clerk = NodeId(lesson.warehouses + draw(u64::from(lesson.clerks.max(1))) as u16);
        let has_clerks = lesson.clerks > 0;
        let items = 1 + draw(30) as i64;
        let intervention = match draw(16) {
            0..3 => Intervention::Command(at, Command::Receive(items)),
            3..5 => Intervention::Command(at, Command::Ship(items)),
            5 | 6 => Intervention::Command(at, Command::Sync),
            7 if draw(2) == 0 => Intervention::Command(at, Command::Merge),
            7 => Intervention::Command(at, Command::Count(items + 50)),
            8 => {
                let participant = NodeId(draw(u64::from(lesson.warehouses)) as u16);
                Intervention::Command(
                    at,
                    Command::Pick(Dot { participant, sequence_number: 1 + draw(5) }),
                )
            }
            9 | 10 if has_clerks => Intervention::Command(clerk, Command::Look(at)),
            11..14 if has_clerks => Intervention::Command(clerk, Command::Book(at, items - 10)),
            14 if has_clerks => Intervention::Command(clerk, Command::Forget),
            15 => {
                let is_separated = |a: &NodeId, b: &NodeId| (a.0 <= at.0) != (b.0 <= at.0);
                let ids: Vec<NodeId> = lesson.ids().collect();
                let pairs = ids.iter().flat_map(|a| ids.iter().map(move |b| (*a, *b)));
                Intervention::Fault(Fault::Cut(pairs.filter(|(a, b)| is_separated(a, b)).collect()))
            }
            _ => match draw(4) {
                0 => Intervention::Fault(Fault::Crash(at)),
                1 => Intervention::Fault(Fault::Restart(at)),
                _ => Intervention::Fault(Fault::Heal),
            },
        };
        all.push((Time(1_000 + draw(400_000)), intervention));
    }
    all.push((Time(500_000), Intervention::Fault(Fault::Heal)));
    all
}

/// Totals over many runs. After every step, each warehouse's record is compared with the oracle.
/// `missing` counts the versions that the oracle expects and the record lacks. `extra` counts the
/// versions that the record holds and the oracle does not expect.
#[derive(Default, Debug)]
struct Tally {
    compared: u64,
    conflicts: u64,
    writes: u64,
    missing: u64,
    extra: u64,
}

fn run_against_oracle(query: &str, number: u64, tally: &mut Tally) {
    let mut rng = Random::stream(0x0dac, StreamPurpose::Test, [number, 0, 0]);
    let mut draw = |sides: u64| uniform_below(&mut rng, sides);
    let warehouses = 2 + draw(4);
    let resolve = ["merge-movements", "priority", "keep-highest", "keep-siblings"];
    let context = if draw(5) == 0 { "omit" } else { "keep" };
    let link = Link::parse(&format!(
        "version-vector?warehouses={warehouses}&resolve={}&context={context}&clerks={}&\
         sync={}&latency=exponential&delay=10ms&workload=empty&{query}",
        resolve[draw(4) as usize],
        draw(4),
        ["off", "50ms", "200ms"][draw(3) as usize],
    ));
    let (values, complaints) = VersionVectors::params().resolve(&link.params);
    assert_eq!(complaints, []);
    let lesson = VersionVectors::new(&values);
    let mut network = lesson.network();
    network.loss_ppm = draw(3) as u32 * 100_000;
    network.duplication_ppm = draw(3) as u32 * 100_000;
    let mut simulation = Simulation::new(
        &lesson,
        network,
        number,
        limits((VersionVectors::SIMULATION.settle)(&lesson)),
    );
    for (at, (time, intervention)) in (0..).zip(random_interventions(&lesson, &mut draw)) {
        simulation.schedule_intervention((time, SameTimePriority::User), intervention, at, None);
    }
    let mut oracle = Oracle::default();
    oracle.snapshot(&lesson, simulation.world());
    while let Ok(step) = simulation.step() {
        let (world, envelopes) = (simulation.world(), simulation.envelopes());
        oracle.step(&lesson, &step, world, |id| {
            let envelope = &envelopes[id as usize];
            (envelope.name.from, envelope.message.clone())
        });
        for id in lesson.ids() {
            let Node::Warehouse(it) = world.node(id) else { panic!("a warehouse") };
            let (held, expected) = (it.record.dots(), oracle.expected_versions(id));
            tally.compared += 1;
            tally.conflicts += u64::from(expected.len() > 1);
            tally.missing += expected.iter().filter(|dot| !held.contains(dot)).count() as u64;
            tally.extra += held.iter().filter(|dot| !expected.contains(dot)).count() as u64;
            if lesson.resolve == Resolve::MergeMovements && query == "scheme=dotted" {
                assert_movements_in_past(&oracle, it.record.versions());
            }
        }
    }
    tally.writes += oracle.pasts.len() as u64;
}

/// Asserts that each version's stock is the opening stock plus its movements, and that all of these
/// movements are in its causal past. Used for runs that resolve conflicts by merging movements.
fn assert_movements_in_past(oracle: &Oracle, versions: Vec<&crate::engine::version::Version>) {
    for version in versions {
        let sum: i64 = version.value.movements.values().sum();
        assert_eq!(version.value.stock, 100 + sum);
        for dot in version.value.movements.keys() {
            assert!(oracle.pasts[&version.dot].contains(dot), "nothing that was not read");
        }
    }
}

fn tally(query: &str, full: u64) -> Tally {
    let mut tally = Tally::default();
    (0..effort::cases(full)).for_each(|number| run_against_oracle(query, number, &mut tally));
    tally
}

#[test]
fn dotted_vectors_keep_exactly_the_versions_of_the_oracle() {
    let found = tally("scheme=dotted", 1_200);
    assert_eq!((found.missing, found.extra), (0, 0), "{found:?}");
    assert!(
        found.writes > effort::minimum(8_000) && found.conflicts > effort::minimum(25_000),
        "not much to see: {found:?}"
    );
}

/// Plain version vectors lose a write if two writers go through one warehouse. Last-writer-wins
/// loses far more, because it keeps only one of any two concurrent writes.
#[test]
fn the_other_schemes_lose_concurrent_writes() {
    let vectors = tally("scheme=version-vector", 250);
    assert!(vectors.missing > effort::minimum(500), "{vectors:?}");
    let times = tally("scheme=last-writer-wins", 250);
    assert!(times.missing > 2 * vectors.missing, "{times:?} {vectors:?}");
}

/// Pruning a vector's oldest entries can bring back overwritten versions, but never loses a current
/// one.
#[test]
fn pruning_brings_back_what_was_overwritten_and_loses_nothing() {
    let pruned = tally("scheme=dotted&prune=2", 250);
    assert!(pruned.extra > effort::minimum(500), "{pruned:?}");
    assert_eq!(pruned.missing, 0, "{pruned:?}");
}
