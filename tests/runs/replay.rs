//! Tests that seeking to an event restores exactly the state that the run had at that event.
//!
//! A trace stores snapshots (key frames) and replays the events between them. These tests run each
//! link a second time without a recorder, and compare the live state with the trace's state after
//! every step.

use lesson::link::Link;
use lesson::run::limits::{EVENTS_MAX, INTERVENTIONS_MAX, limits_with_max_events};
use lesson::story::{Cue, Moment};
use lesson::{AnyLesson, Lesson, intervention};
use sim::random::{Random, StreamPurpose, uniform_below};
use sim::search::hash;
use sim::simulation::{SameTimePriority, Simulation};

/// Event limit of most random runs at full effort. Faults are drawn from this part of a run.
const EVENTS: u32 = 1_500;
/// Interval between the random runs that get a higher event limit.
const LONG_RUN_EVERY: u64 = 12;

/// Returns the number of events to compare in random run `number`. It is limited because each
/// comparison hashes the whole state, which costs a thousand times as much for 200 nodes as for 5.
fn event_limit(number: u64) -> u32 {
    if number.is_multiple_of(LONG_RUN_EVERY) {
        effort::by_level(1_000, EVENTS_MAX, EVENTS_MAX)
    } else {
        effort::by_level(300, EVENTS, EVENTS)
    }
}

type Replays = fn(&Link, u32) -> Result<(), String>;

/// Defines `PATTERNS`: each pattern's lesson, with `replays` for its type.
macro_rules! register {
    ($($folder:ident,)*) => {
        const PATTERNS: &[(fn() -> &'static dyn AnyLesson, Replays)] =
            &[$(($folder::guide::lesson, replays::<$folder::guide::Pattern>)),*];
    };
}

patternscope::with_patterns!(register);

/// Compares the live and the replayed state after each event of `link`, up to the limit `events`.
/// The error names the first event that differs.
fn replays<L: Lesson>(link: &Link, events: u32) -> Result<(), String> {
    let trace = lesson::run::recorder::record_with_max_events::<L>(link, events);
    let mut step = 0;
    let mut live_hashes = Vec::new();
    run_live::<L>(link, events, |state_hash| {
        live_hashes.push(state_hash);
        let replayed = trace.state_queries().digest(step);
        let same = step <= trace.last() && replayed == state_hash;
        step += 1;
        if same {
            Ok(())
        } else {
            Err(format!("{link}: event {} is not replayed as it was", step - 1))
        }
    })?;
    // Also jump forward and backward, which tests seeking from cached states. Only a
    // sample of the events is tried, because each jump replays from a key frame.
    for at in effort::sample(effort::by_level(100, 400, 400), 0..live_hashes.len()) {
        let target = at * 5 % live_hashes.len();
        for at in [target, at / 2, target.saturating_sub(1)] {
            if trace.state_queries().digest(at as u32) != live_hashes[at] {
                return Err(format!("{link}: event {at} is another one when it is jumped to"));
            }
        }
    }
    if step == trace.last() + 1 {
        Ok(())
    } else {
        Err(format!("{link}: {step} live steps, {} recorded", trace.last() + 1))
    }
}

/// Simulates `link` up to the limit `events`, and calls `visit` with the state's hash after every
/// step.
fn run_live<L: Lesson>(
    link: &Link,
    events: u32,
    mut visit: impl FnMut(u64) -> Result<(), String>,
) -> Result<(), String> {
    let (values, _) = L::params().resolve(&link.params);
    let lesson = L::new(&values);
    let mut network = lesson.network();
    network.loss_ppm = values.count("loss") * 1_000;
    network.duplication_ppm = values.count("dup") * 1_000;
    let seed = values.number("seed").unsigned_abs();
    let mut simulation = Simulation::new(
        &lesson,
        network,
        seed,
        limits_with_max_events((L::SIMULATION.settle)(&lesson), events),
    );
    simulation.enable_lookahead();
    let mut waiting = plan(&lesson, link, &mut simulation);
    while let Ok(step) = simulation.step() {
        let moment = Moment {
            protocol: &lesson,
            world: simulation.world(),
            step: &step,
            envelopes: simulation.envelopes(),
        };
        let mut due = Vec::new();
        waiting.retain(|cue| {
            due.extend(cue.triggered_by(&moment));
            cue.triggered_by(&moment).is_none()
        });
        for (intervention, wait) in due {
            simulation.schedule_intervention(
                (step.time.after(wait), SameTimePriority::Script),
                intervention,
                0,
                None,
            );
        }
        visit(hash(simulation.world()))?;
    }
    Ok(())
}

/// Schedules the interventions that have a fixed time, and returns those that wait for a trigger.
fn plan<L: Lesson>(lesson: &L, link: &Link, simulation: &mut Simulation<'_, L>) -> Vec<Cue<L>> {
    let cast = lesson::run::recorder::cast(lesson);
    for text in link.interventions.iter().take(INTERVENTIONS_MAX) {
        let (time, intervention) =
            intervention::parse(lesson, &cast, text).expect("only good interventions are drawn");
        simulation.schedule_intervention((time, SameTimePriority::User), intervention, 0, None);
    }
    let mut waiting = Vec::new();
    let skipped =
        |line: usize| link.skipped_lines.iter().any(|s| s == "all" || *s == line.to_string());
    for (_, cue) in (1..).zip(lesson.script()).filter(|(line, _)| !skipped(*line)) {
        match cue {
            Cue::At(time, intervention) => simulation.schedule_intervention(
                (time, SameTimePriority::Script),
                intervention,
                0,
                None,
            ),
            cue => waiting.push(cue),
        }
    }
    waiting
}

/// Returns a link with random settings and random faults of every kind.
fn random_link(lesson: &dyn AnyLesson, number: u64) -> Link {
    let mut rng = Random::stream(0x4e91, StreamPurpose::Test, [number, 0, 0]);
    let params = lesson.params();
    let values = params.draw(&mut rng);
    let name = lesson.about().name;
    let mut link = Link { params: params.non_default_pairs(&values), ..Link::of(name) };
    let trace = lesson.run_within(&link, event_limit(number).min(EVENTS));
    for number in 0..uniform_below(&mut rng, 20) {
        let mut pick = |count: usize| uniform_below(&mut rng, count as u64) as usize;
        let time = trace.records[pick(trace.records.len())].time.0 + 1;
        let (a, b) = (&trace.cast[pick(trace.cast.len())], &trace.cast[pick(trace.cast.len())]);
        let (a, b, k) = (&a.code, &b.code, pick(6) + 1);
        let intervention = match number % 16 {
            0 => format!("crash.{a}"),
            1 => format!("crash.{a}.{k}"),
            2 | 3 => format!("restart.{a}"),
            4 => format!("pause.{a}"),
            5 => format!("resume.{a}"),
            6 => format!("split.{a}.{b}"),
            7 if a == b => format!("split.{a}"),
            7 => format!("cut.{a}-{b}"),
            8 => "heal".to_string(),
            9 => format!("clock.{a}.-{k}s,150%"),
            10 => format!("hold.{a}-{b}.{k}"),
            11 => format!("dup.{a}-{b}.{k}"),
            12 => format!("deliver.{a}-{b}.{k}"),
            13 => format!("disk.{a}.{k}s"),
            14 => format!("disk.{a}.normal"),
            _ => format!("drop.{a}-{b}.{k}"),
        };
        link.interventions.push(format!("{time}us.{intervention}"));
    }
    link
}

#[test]
fn replay_matches_every_step_of_every_experiment() {
    for (lesson, replays) in PATTERNS {
        let lesson = lesson();
        let name = lesson.about().name;
        let experiments = lesson.tables().experiments.iter().map(|experiment| experiment.query);
        for query in std::iter::once("").chain(experiments) {
            let events = effort::by_level(500, EVENTS_MAX, EVENTS_MAX);
            replays(&Link::parse(&format!("{name}?{query}")), events).unwrap();
        }
    }
}

#[test]
fn replay_matches_every_step_of_random_runs() {
    crate::parallel_map(PATTERNS, |(lesson, replays)| {
        let lesson = lesson();
        for number in 0..effort::by_level(3, 60, 1_500) {
            replays(&random_link(lesson, number), event_limit(number)).unwrap();
        }
    });
}
