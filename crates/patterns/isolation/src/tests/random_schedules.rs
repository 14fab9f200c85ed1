//! Runs seeded random schedules, with and without faults, and compares the verdict `serializable`
//! with a search for a serial order. That search replays whole transactions on a store with one
//! version of each row, and shares no code with the dependency graph.

use crate::Isolation;
use crate::checks::guarantees::SERIALIZABLE;
use crate::engine::message::TxId;
use crate::engine::note::{End, Note, Step};
use crate::engine::rows::Row;
use crate::settings::Level;
use lesson::draw::Room;
use lesson::link::Link;
use lesson::live::Dice;
use lesson::run::trace::VerdictStatus;
use lesson::{Choice, SceneOptions};

fn pick(dice: &mut Dice, all: &[&'static str]) -> &'static str {
    dice.pick(all).expect("a choice")
}

/// Returns the query of a schedule for three clerks. Every third has faults.
fn schedule(seed: u64, level: Level) -> String {
    let dice = &mut Dice::new(seed, 0, 0);
    let mut interventions = Vec::new();
    for _ in 0..dice.between(6, 30) {
        let clerk = pick(dice, &["A", "B", "C"]);
        let row = pick(dice, &Row::NAMES);
        let number = dice.between(1, 3);
        match dice.between(0, if seed.is_multiple_of(3) { 15 } else { 13 }) {
            0 => interventions.push(format!("read.{clerk}.all")),
            1..=3 => interventions.push(format!("read.{clerk}.{row}")),
            4 | 5 => interventions.push(format!("sell.{clerk}.{row}.{number}")),
            6 => interventions.push(format!("set.{clerk}.{row}.{number}")),
            7 | 8 => {
                interventions.push(format!("add.{clerk}.{row}.{}{number}", pick(dice, &["", "-"])))
            }
            9..=12 => interventions.push(format!("commit.{clerk}")),
            13 => interventions.push(format!("rollback.{clerk}")),
            _ => {
                let node = pick(dice, &[clerk, "D"]);
                interventions.extend([format!("crash.{node}"), format!("restart.{node}")]);
            }
        }
    }
    interventions.extend(["commit.A", "commit.B", "commit.C"].map(String::from));
    let timed: Vec<String> = (1..)
        .zip(interventions)
        .map(|(at, intervention)| format!("{at}00ms.{intervention}"))
        .collect();
    let network = if seed.is_multiple_of(3) { "&loss=3%&dup=20%" } else { "" };
    format!(
        "level={}&for_update={}&retry={}&clerks=3&seed={seed}{network}&skip=all&do={}",
        level.word(),
        pick(dice, &["off", "off", "on"]),
        pick(dice, &["off", "on", "on"]),
        timed.join("~")
    )
}

/// Returns the steps of each committed transaction.
fn committed_transactions(query: &str) -> Vec<Vec<Step>> {
    let notes: Vec<Note> = testing::notes::<Isolation>(query).iter().map(|it| it.2).collect();
    let steps = |tx: TxId| notes.iter().filter(|it| it.0 == tx).map(|it| it.1).collect();
    notes.iter().filter(|it| it.1 == Step::Ended(End::Committed)).map(|it| steps(it.0)).collect()
}

/// The number and the value of each row's only version.
type Store = [(u32, Option<u8>); 4];

/// Runs a transaction alone. Returns `None` if it would read or replace other versions than it did.
fn replay(mut store: Store, steps: &[Step]) -> Option<Store> {
    for step in steps {
        match step {
            Step::Read(read)
                if read.iter().any(|(row, it)| store[row.index()] != (it.number, it.value)) =>
            {
                return None;
            }
            Step::Wrote(write) => {
                let (number, value) = store[write.row.index()];
                if number != write.old.number {
                    return None;
                }
                let value = write.change.apply(value.unwrap_or(0));
                store[write.row.index()] = (write.new.number, Some(value));
            }
            _ => {}
        }
    }
    Some(store)
}

fn has_serial_order(store: Store, mut left: Vec<&Vec<Step>>) -> bool {
    // A transaction that fits here and changes nothing need not be tried anywhere else.
    left.retain(|steps| replay(store, steps) != Some(store));
    let can_be_next = |index| {
        let mut rest = left.clone();
        replay(store, rest.remove(index)).is_some_and(|store| has_serial_order(store, rest))
    };
    left.is_empty() || (0..left.len()).any(can_be_next)
}

#[test]
fn the_verdict_is_broken_exactly_if_no_serial_order_gives_the_same_reads_and_writes() {
    let start = Row::ALL.map(|row| (0, row.first_value()));
    for &level in Level::ALL {
        let mut anomalies = 0;
        for seed in 0..effort::cases(2_000) {
            let query = schedule(seed, level);
            let link = Link::parse(&format!("isolation?{query}"));
            let verdicts = testing::measure_and_check::<Isolation>(&link).verdicts;
            let verdict = verdicts.iter().find(|it| it.name == SERIALIZABLE).expect("a verdict");
            let fits = has_serial_order(start, committed_transactions(&query).iter().collect());
            assert_eq!(verdict.status == VerdictStatus::Held, fits, "{link}");
            anomalies += u32::from(!fits);
        }
        if level == Level::Serializable {
            assert_eq!(anomalies, 0);
        } else {
            let least: u32 = effort::minimum(50);
            assert!(anomalies > least, "only {anomalies} anomalies at {level:?}");
        }
    }
}

#[test]
fn every_moment_of_a_random_schedule_is_laid_out() {
    for (seed, &level) in (0..effort::cases(120)).zip(Level::ALL.iter().cycle()) {
        let query = schedule(seed, level);
        let trace = testing::run::<Isolation>(&query);
        for (event, room) in (0..=trace.last()).zip(Room::ALL.into_iter().cycle()) {
            let scene = trace.state_queries().scene(&trace, event, room, &SceneOptions::default());
            let mut scene = scene.expect("a scene");
            scene.place_capsules();
            assert_eq!(scene.layout_problems(), [""; 0], "{room:?}: {query}&at={event}");
            let mut notes = trace.record(event).notes.iter();
            if notes.any(|note| note.fact_id == "db-abort" && note.text.contains("deadlock")) {
                assert!(scene.summary.contains("Deadlock at"), "{query}&at={event}");
            }
        }
    }
}
