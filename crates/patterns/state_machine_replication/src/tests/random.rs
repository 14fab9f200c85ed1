//! Checks that no guarantee breaks in runs with random faults. Nodes crash, restart and pause.
//! Network connections are cut in one or both directions. Messages are lost, duplicated and
//! delayed. Clocks drift, and disks are slow or damaged.

use super::acknowledgments::MatchIndexes;
use crate::Raft;
use crate::checks::guarantees::{COMPLETE, DURABLE, IN_ORDER, LINEARIZABLE, ONCE, ONE_VOTE};
use crate::engine::machine::{Action, QUANTITIES};
use crate::engine::message::Command;
use lesson::Lesson;
use lesson::run::limits::limits;
use sim::random::StreamPurpose;
use sim::simulation::SameTimePriority;
use sim::{
    Fault, GuaranteeCheck, Intervention, MessageFault, MessageName, NodeId, Protocol, Random,
    Simulation, Span, Time, When,
};

/// The random source of one run.
struct Rng(Random);

impl Rng {
    fn new(number: u64) -> Rng {
        Rng(Random::Seeded(Random::stream(number, StreamPurpose::Test, [7, 0, 0])))
    }

    fn below(&mut self, sides: u32) -> u32 {
        self.0.roll(sides)
    }

    fn between(&mut self, least: u32, most: u32) -> u32 {
        least + self.below(most - least + 1)
    }

    fn pick<'a, T>(&mut self, of: &'a [T]) -> &'a T {
        &of[self.below(of.len() as u32) as usize]
    }
}

fn random_settings(rng: &mut Rng) -> (Raft, String) {
    let nodes = *rng.pick(&[1, 2, 3, 3, 3, 4, 5, 5]);
    let election = rng.between(50, 150);
    let most = election + *rng.pick(&[0, 10, 50, 150]);
    let force = *rng.pick(&["off", "0", "2ms", "15ms"]);
    let snapshot = *rng.pick(&["off", "1", "2", "5"]);
    let (prevote, quorum) = (*rng.pick(&["on", "off"]), *rng.pick(&["on", "off"]));
    let latency = *rng.pick(&["constant", "uniform", "exponential"]);
    let query = format!(
        "nodes={nodes}&sensors={}&election={election}ms&election_most={most}ms&force={force}\
         &snapshot={snapshot}&batch={}&prevote={prevote}&check_quorum={quorum}&latency={latency}\
         &delay={}ms",
        rng.between(1, 3),
        rng.between(1, 4),
        rng.between(1, 15),
    );
    (super::raft(&query), query)
}

/// Draws a random intervention.
fn random_intervention(raft: &Raft, rng: &mut Rng) -> Intervention<Raft> {
    let node = NodeId(rng.below(u32::from(raft.nodes)) as u16);
    let other = NodeId(rng.below(u32::from(raft.operators().0) + 1) as u16);
    let sensor = raft.sensor(rng.between(1, u32::from(raft.sensors)) as u16);
    let ask = |who, ask| Intervention::Command(who, Command::Ask(ask));
    match rng.below(24) {
        0..=2 => ask(sensor, Action::Alert),
        3 => ask(sensor, Action::Reading(*rng.pick(&QUANTITIES), rng.between(1, 99) as i32)),
        4 | 5 => ask(raft.operators(), Action::Read),
        6 => ask(raft.operators(), Action::Reset),
        7 | 8 => Intervention::Fault(Fault::Crash(node)),
        9 => Intervention::Fault(Fault::CrashAfter(node, rng.below(3))),
        10..=13 => Intervention::Fault(Fault::Restart(node)),
        14 => Intervention::Fault(Fault::Pause(node)),
        15 => Intervention::Fault(Fault::Resume(node)),
        16 => Intervention::Fault(Fault::Cut(vec![(node, other)])),
        17 => {
            let rest = raft.others(node);
            Intervention::Fault(Fault::Cut(rest.flat_map(|to| [(node, to), (to, node)]).collect()))
        }
        18 => Intervention::Fault(Fault::Heal),
        19 => Intervention::Fault(Fault::Disk(node, Some(Span::ms(u64::from(rng.below(60)))))),
        20 => Intervention::Fault(Fault::Clock(node, 0, rng.between(500_000, 2_000_000))),
        21 => Intervention::Fault(Fault::Crash(other)),
        22 => Intervention::Fault(Fault::Restart(other)),
        _ => {
            let name = MessageName { from: node, to: other, ordinal: rng.between(1, 60) };
            let late = MessageFault::Delay(Span::ms(u64::from(rng.below(400))));
            Intervention::MessageFault(
                name,
                *rng.pick(&[MessageFault::Drop, MessageFault::Duplicate, late]),
            )
        }
    }
}

/// Simulates the random run with seed `number`. Returns how many steps ran and how many entries
/// were committed, or the first violation.
///
/// `broken` names a rule to break on purpose, and the only guarantee to check.
fn play(number: u64, broken: Option<(&str, &str)>) -> Result<(u32, usize), String> {
    let mut rng = Rng::new(number);
    let (mut raft, mut query) = random_settings(&mut rng);
    if let Some((mistake, _)) = broken {
        query += &format!("&mistake={mistake}");
        raft = super::raft(&query);
    }
    let mut network = raft.network();
    network.loss_ppm = *rng.pick(&[0, 0, 20_000, 200_000]);
    network.duplication_ppm = *rng.pick(&[0, 0, 50_000, 300_000]);
    let bounds = limits(Span::ms(1_000));
    let mut simulation = Simulation::new(&raft, network, number, bounds);
    for at in 0..rng.between(5, 30) {
        let time = Time(u64::from(rng.between(100, 2_500)) * 1_000);
        simulation.schedule_intervention(
            (time, SameTimePriority::User),
            random_intervention(&raft, &mut rng),
            at,
            None,
        );
    }
    // Damage a disk in a quarter of the runs.
    if rng.below(4) == 0 {
        let node = NodeId(rng.below(u32::from(raft.nodes)) as u16);
        let interventions = [
            Intervention::Command(node, Command::Damage),
            Intervention::Fault(Fault::Crash(node)),
            Intervention::Fault(Fault::Restart(node)),
            Intervention::Command(node, Command::Repair),
        ];
        for (at, intervention) in (1..).zip(interventions) {
            let time = Time(at * u64::from(rng.between(50, 500)) * 1_000);
            simulation.schedule_intervention(
                (time, SameTimePriority::User),
                intervention,
                100,
                None,
            );
        }
    }
    let is_checked = |one: &GuaranteeCheck<Raft>| match broken {
        None => one.when == When::Always && (one.check_promised)(&raft).is_ok(),
        Some((_, name)) => one.name == name,
    };
    let guarantee_checks: Vec<_> = raft.guarantee_checks().into_iter().filter(is_checked).collect();
    let judged = if broken.is_none() { super::without_shortcuts(&raft) } else { raft.clone() };
    let mut steps = 0;
    let mut indexes = MatchIndexes::default();
    while let Ok(step) = simulation.step() {
        steps += 1;
        if broken.is_none() {
            let checked = indexes.check(&raft, simulation.world());
            checked.map_err(|why| format!("run {number} at {}: {why}\n{query}", step.time))?;
        }
        for guarantee in &guarantee_checks {
            let world = simulation.world();
            if let Err(why) = (guarantee.holds)(&judged, world)
                && raft.broken_assumption(world, guarantee.name).is_none()
            {
                let (name, at) = (guarantee.name, step.time);
                return Err(format!("run {number} at {at}: {name}: {why}\n{query}"));
            }
        }
    }
    Ok((steps, simulation.world().history().committed().len()))
}

#[test]
fn no_guarantee_breaks_in_random_runs() {
    let (mut steps, mut committed, mut busy_runs) = (0, 0, 0);
    for number in 0..effort::cases(2_000) {
        match play(number, None) {
            Ok((more, entries)) => {
                steps += more;
                committed += entries;
                busy_runs += u32::from(entries > 3);
            }
            Err(why) => panic!("{why}"),
        }
    }
    println!("{steps} steps, {committed} entries, {busy_runs} busy runs");
    assert!(
        committed > effort::minimum(6_000) && busy_runs > effort::minimum(700),
        "{committed} entries, {busy_runs} busy runs"
    );
}

/// The random runs find a violation for each of these mistakes, which shows that the previous test
/// can fail. The `old-terms` mistake is left out: its scenario (Figure 8 of the Raft paper) is too
/// unlikely to occur at random, and has its own test.
#[test]
fn every_mistake_breaks_something_in_random_runs() {
    for (mistake, guarantee) in [
        ("forget-vote", ONE_VOTE),
        ("no-check", COMPLETE),
        ("early-answer", DURABLE),
        ("truncate", DURABLE),
        ("uncommitted", IN_ORDER),
        ("no-sessions", ONCE),
        ("local-read", LINEARIZABLE),
    ] {
        let mut runs = 0..1_000;
        let found = runs.find_map(|number| play(number, Some((mistake, guarantee))).err());
        assert!(found.is_some(), "{mistake} breaks nothing");
    }
}
