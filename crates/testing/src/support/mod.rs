//! Shared test helpers: named random streams, random experiments for any pattern, and the
//! invariants of every run.
//!
//! The helpers are independent of any pattern. Parameters are drawn from their declarations,
//! commands from their specs, and nodes and messages from a run. Everything goes through the text
//! of a link, as a user's input would.

pub mod grammar;
pub mod nemesis;

use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::limits::{EVENTS_MAX, INTERVENTIONS_MAX};
use lesson::run::trace::{MessageOutcome, VerdictStatus};
use lesson::{AnyLesson, ArgKind, CommandSpec, Group};
use rand_pcg::Pcg32;
use sim::random::{Random, StreamPurpose, uniform_below};

/// Returns the random stream for `(seed, number)`, so that every failure is reproducible.
pub fn seeded_rng(seed: u64, number: u64) -> Pcg32 {
    Random::stream(seed, StreamPurpose::Test, [number, 0, 0])
}

/// Event limit of most random runs.
const EVENTS: u32 = 2_000;
/// One random run in every `FULL_RUN_EVERY` runs to completion.
const FULL_RUN_EVERY: u64 = 9;

/// Returns the event limit of random experiment `number`. Most runs end before either limit. A
/// failure detector's runs never end on their own, and 20,000 events of 200 members in every
/// experiment would dominate the test time.
pub fn event_limit(number: u64) -> u32 {
    if number.is_multiple_of(FULL_RUN_EVERY) { EVENTS_MAX } else { EVENTS }
}

/// Returns a random element of `all`.
pub fn pick<'a, T>(rng: &mut Pcg32, all: &'a [T]) -> &'a T {
    &all[uniform_below(rng, all.len() as u64) as usize]
}

/// Returns the link of an experiment, or of the default story if `query` is empty.
pub fn link(lesson: &dyn AnyLesson, query: &str) -> Link {
    Link::parse(&format!("{}?{query}", lesson.about().name))
}

/// Returns the default story, then every experiment.
pub fn stories(lesson: &dyn AnyLesson) -> Vec<Link> {
    let experiments = lesson.tables().experiments.iter().map(|experiment| experiment.query);
    std::iter::once("").chain(experiments).map(|query| link(lesson, query)).collect()
}

/// Whether a random link may switch off rules of the pattern.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Rules {
    /// All rules are on, so the guarantees must hold.
    AllOn,
    /// Some rules may be off.
    MaybeOff,
}

/// Returns a link with random parameters and no interventions.
pub fn random_link(lesson: &dyn AnyLesson, rules: Rules, rng: &mut Pcg32) -> Link {
    let params = lesson.params();
    let mut settings = params.non_default_pairs(&params.draw(rng));
    if rules == Rules::AllOn {
        let mistake = |name: &str| params.get(name).is_some_and(|p| p.group == Group::Mistake);
        settings.retain(|(name, _)| !mistake(name));
    }
    Link { params: settings, ..Link::of(lesson.about().name) }
}

/// Returns `base` with up to `most` random interventions that are based on the events of `trace`.
pub fn with_random_interventions(
    lesson: &dyn AnyLesson,
    base: &Link,
    trace: &Trace,
    most: u64,
    rng: &mut Pcg32,
) -> Link {
    let commands = lesson.commands(&lesson.params().resolve(&base.params).0);
    let count = uniform_below(rng, most + 1);
    let mut link = base.clone();
    for _ in 0..count {
        let time = random_time(trace, rng);
        link.interventions.push(format!("{time}{}", random_intervention(&commands, trace, rng)));
    }
    if uniform_below(rng, 4) == 0 {
        link.skipped_lines.push("all".to_string());
    }
    link
}

/// Returns a time at or near an event of `trace`, followed by a dot.
pub fn random_time(trace: &Trace, rng: &mut Pcg32) -> String {
    let record = pick(rng, &trace.records);
    let near = [0, 0, 1, 500, 20_000];
    match record.time.0 + pick(rng, &near) {
        0 => "0.".to_string(),
        us => format!("{us}us."),
    }
}

/// The intervention verbs that every pattern supports.
pub const VERBS: [&str; 14] = [
    "crash", "restart", "pause", "resume", "heal", "split", "cut", "clock", "disk", "drop", "dup",
    "hold", "deliver", "delay",
];

/// Returns a random intervention without its time: a common verb or a command of the pattern.
pub fn random_intervention(commands: &[CommandSpec], trace: &Trace, rng: &mut Pcg32) -> String {
    let code = |rng: &mut Pcg32| pick(rng, &trace.cast).code.clone();
    // Under some parameters the pattern has no commands.
    let command_weight = if commands.is_empty() { 0 } else { 5 };
    let which = uniform_below(rng, VERBS.len() as u64 + command_weight) as usize;
    let Some(verb) = VERBS.get(which) else {
        return random_command(pick(rng, commands), trace, rng);
    };
    match *verb {
        "crash" if uniform_below(rng, 2) == 0 => {
            format!("crash.{}.{}", code(rng), uniform_below(rng, 6))
        }
        "heal" => "heal".to_string(),
        "split" => {
            let mut groups = [code(rng), code(rng)];
            let more = code(rng);
            // A node may be named twice; the last group that names it counts.
            let group = pick(rng, &[0, 1]);
            groups[*group] = format!("{},{more}", groups[*group]);
            format!("split.{}", groups.join("."))
        }
        "cut" => format!("cut.{},{}-{}", code(rng), code(rng), code(rng)),
        "clock" => {
            let sign = pick(rng, &["", "-", "+"]);
            let offset = uniform_below(rng, 2_000);
            let rate = pick(rng, &["10%", "99.5%", "100%", "150%", "1000%"]);
            format!("clock.{}.{sign}{offset}ms,{rate}", code(rng))
        }
        "disk" => {
            let latency = pick(rng, &["0", "700us", "25ms", "500ms", "5s", "normal"]);
            format!("disk.{}.{latency}", code(rng))
        }
        "drop" | "dup" | "hold" | "deliver" => format!("{verb}.{}", random_message(trace, rng)),
        "delay" => format!("delay.{}.{}ms", random_message(trace, rng), uniform_below(rng, 300)),
        _ => format!("{verb}.{}", code(rng)),
    }
}

/// Returns a message name such as `A-B.3`: usually a message of `trace`, sometimes one that may
/// never be sent.
fn random_message(trace: &Trace, rng: &mut Pcg32) -> String {
    let code = |id: sim::NodeId| trace.cast[id.index()].code.as_str();
    if trace.messages.is_empty() || uniform_below(rng, 5) == 0 {
        let (a, b) = (pick(rng, &trace.cast), pick(rng, &trace.cast));
        return format!("{}-{}.{}", a.code, b.code, uniform_below(rng, 9) + 1);
    }
    let name = pick(rng, &trace.messages).name;
    format!("{}-{}.{}", code(name.from), code(name.to), name.ordinal)
}

/// The labels of the arguments that accept only their suggested words.
const KEYWORD_ARGS: [&str; 1] = ["Color"];

/// Returns a command with random arguments that `spec` allows, addressed to a node of the right
/// kind.
pub fn random_command(spec: &CommandSpec, trace: &Trace, rng: &mut Pcg32) -> String {
    let of_kind = |kind: &str, rng: &mut Pcg32| {
        let all: Vec<_> = trace.cast.iter().filter(|info| info.kind == kind).collect();
        pick(rng, &all).code.clone()
    };
    let mut text = format!("{}.{}", spec.verb, of_kind(spec.to, rng));
    for (at, arg) in (1..).zip(spec.args) {
        text.push('.');
        match arg.kind {
            ArgKind::Word(words) if KEYWORD_ARGS.contains(&arg.label) => {
                text.push_str(pick::<&str>(rng, words));
            }
            // The last argument may contain anything, including dots.
            ArgKind::Word(_) if at == spec.args.len() && uniform_below(rng, 4) == 0 => {
                text.push_str(pick::<&str>(
                    rng,
                    &["ä ö", "1.5 %41", "~&=?#", "日本語", "</script>", "\""],
                ));
            }
            ArgKind::Word(words) => text.push_str(pick::<&str>(rng, words)),
            ArgKind::CardRowName(row, example) => {
                let cards = trace.state_queries().cards(trace.last());
                let rows = cards.iter().flat_map(|card| &card.rows);
                let names: Vec<&str> = rows
                    .filter_map(|one| one.name.strip_prefix(row))
                    .map(str::trim_start)
                    .chain([example])
                    .collect();
                text.push_str(pick::<&str>(rng, &names));
            }
            ArgKind::Number(least, most, _) => {
                let range = (most - least).unsigned_abs().saturating_add(1);
                text.push_str(
                    &least.saturating_add_unsigned(uniform_below(rng, range)).to_string(),
                );
            }
            ArgKind::Node(kind) => text.push_str(&of_kind(kind, rng)),
        }
    }
    text
}

/// Describes the first guarantee that the run violated.
pub fn violated_guarantee(trace: &Trace) -> Option<String> {
    trace.verdicts.iter().find_map(|verdict| match (&verdict.promised, &verdict.status) {
        (Ok(()), VerdictStatus::Broken(event, why)) => {
            Some(format!("“{}” is broken at event {event}: {why}", verdict.name))
        }
        _ => None,
    })
}

/// Checks the invariants of every run: limits, time order, causes before effects, and valid
/// indexes.
pub fn check_invariants(trace: &Trace) -> Result<(), String> {
    let events = trace.records.len() as u32;
    let check = |holds: bool, invariant: &str, at: usize| {
        if holds { Ok(()) } else { Err(format!("{invariant} (at {at})")) }
    };
    check((1..=EVENTS_MAX).contains(&events), "a run has between 1 and EVENTS_MAX events", 0)?;
    // The step that crosses the limit may still broadcast, with each message duplicated.
    let messages_max = 4 * EVENTS_MAX as usize + 1_000;
    check(trace.messages.len() <= messages_max, "messages are bounded", trace.messages.len())?;
    check(
        trace.interventions.len() <= INTERVENTIONS_MAX + 1_000,
        "interventions are bounded",
        trace.interventions.len(),
    )?;
    for (at, record) in trace.records.iter().enumerate() {
        let earlier = |index: &Option<u32>| index.is_none_or(|index| (index as usize) < at);
        let later = at + 1 == trace.records.len() || record.time <= trace.records[at + 1].time;
        check(later, "time does not run backwards", at)?;
        check(earlier(&record.cause), "a cause comes before its effect", at)?;
        check(earlier(&record.previous_at_node), "what was before at a node is earlier", at)?;
        check(!record.text.is_empty(), "every event has a sentence", at)?;
        for id in &record.sent {
            let sent = trace.messages.get(*id as usize);
            let is_linked = sent.is_some_and(|sent| sent.send_event as usize == at);
            check(is_linked, "what an event sent says so itself", at)?;
        }
    }
    for (at, sent) in trace.messages.iter().enumerate() {
        match sent.outcome {
            MessageOutcome::Arrived(event) => {
                let record = trace.records.get(event as usize);
                let is_linked = record.is_some_and(|record| record.message == Some(at as u32));
                check(is_linked, "a message that arrived is named by that event", at)?;
                check(sent.send_event < event, "a message arrives after it was sent", at)?;
            }
            MessageOutcome::Lost(event, _) => {
                check(event < events, "a lost message has its event", at)?
            }
            MessageOutcome::InFlight(_) => {}
        }
    }
    Ok(())
}
