//! Checks the guide's claims against their runs.
//!
//! Each sentence of the guide is annotated with a link and a list of facts. The facts must be true
//! at the event that the link opens:
//!
//! ```text
//! quorum?at=20 | fact=answered at=D; A version = v2A; E is down; holds fresh; messages < 25
//! ```
//!
//! | Fact | Meaning |
//! |---|---|
//! | `fact=answered at=D` | this event matches that [selector](lesson::select) |
//! | `before fact=saved` | this event or an earlier one matches it |
//! | `ever breaks=fresh`, `never fact=saved` | some event of the run matches it; none does |
//! | `E is down` (`up`, `paused`) | E's status after the event |
//! | `D version = v1`, `D log has COMMIT` | a row of D's card after the event; also `D badge = …` |
//! | `N1 lasts in doubt` | N1 is in that state interval at this event |
//! | `holds fresh` | the run keeps that guarantee |
//! | `messages = 21`, `write_latency_ms < 6` | costs and metrics of the run |
//! | `time_ms = 9020` | the time of the event |
//! | `after 3`, `concurrent with 3` | the event's causal relation to event 3 |
//! | `says confirmed` | the event's text contains this; use only if no other fact applies |
//!
//! Numbers are compared at the precision with which they are written.

use lesson::run::trace::{Relation, Trace, VerdictStatus};
use lesson::select::{Evidence, Selector};
use sim::NodeId;
use sim::world::Status;

/// Returns the facts that are false at event `at`, each with the actual value.
pub fn false_facts(trace: &Trace, at: u32, facts: &str) -> Vec<String> {
    let why = |fact| Some(format!("{fact}: {}", judge(trace, at, fact).err()?));
    split(facts).filter_map(why).collect()
}

/// Returns the selectors among `facts` that name something.
pub fn selectors(facts: &str) -> impl Iterator<Item = &str> {
    let has_value = |word: &str| word.contains('=') && word != "=";
    let selectors = split(facts).filter(move |fact| fact.split(' ').any(has_value));
    selectors.map(|fact| match fact.split_once(' ') {
        Some(("before" | "ever" | "never", selector)) => selector,
        _ => fact,
    })
}

fn split(facts: &str) -> impl Iterator<Item = &str> {
    facts.split(';').map(str::trim).filter(|fact| !fact.is_empty())
}

fn judge(trace: &Trace, at: u32, fact: &str) -> Result<(), String> {
    let record = trace.record(at);
    let (first, rest) = fact.split_once(' ').unwrap_or((fact, ""));
    match first {
        "before" | "ever" | "never" => {
            let events = matching_events(trace, rest)?;
            let is_true = match first {
                "before" => events.iter().any(|event| *event <= at),
                _ => events.is_empty() == (first == "never"),
            };
            ensure(is_true, || format!("the matching events are {events:?}"))
        }
        "holds" => check_guarantee(trace, rest),
        "after" | "concurrent" => {
            let number = rest.trim_start_matches("with ").trim_start_matches("event ");
            let other = number.parse::<u32>().map_err(|_| "no such event".to_string())?;
            let relation = trace.causal_relation(other, at);
            let wanted = if first == "after" { Relation::Before } else { Relation::Concurrent };
            ensure(relation == wanted, || format!("{other} is {relation:?}"))
        }
        "says" => {
            let notes = record.notes.iter().map(|note| note.text.as_str());
            let all: Vec<&str> = std::iter::once(record.text.as_str()).chain(notes).collect();
            ensure(all.iter().any(|text| text.contains(rest)), || format!("{all:?}"))
        }
        _ => match (trace.node_by_code(first), number(trace, at, first)) {
            (Some(node), _) => check_state(trace, at, node, rest),
            (None, Some(value)) => compare(value, rest),
            (None, None) => {
                let events = matching_events(trace, fact)?;
                ensure(events.contains(&at), || format!("it matches {events:?}, and not {at}"))
            }
        },
    }
}

fn ensure(condition: bool, why: impl FnOnce() -> String) -> Result<(), String> {
    if condition { Ok(()) } else { Err(why()) }
}

fn matching_events(trace: &Trace, selector: &str) -> Result<Vec<u32>, String> {
    let selector = Selector::parse(selector.split_whitespace(), &trace.algorithm)
        .map_err(|word| format!("`{word}` is unknown"))?;
    let evidence = Evidence::of(trace);
    Ok((0..=trace.last()).filter(|event| evidence.holds(&selector.conditions, *event)).collect())
}

fn check_guarantee(trace: &Trace, id: &str) -> Result<(), String> {
    let verdict = trace.verdicts.iter().find(|verdict| verdict.id == Some(id));
    let verdict = verdict.ok_or_else(|| {
        let ids = trace.verdicts.iter().filter_map(|verdict| verdict.id);
        format!("there are {:?}", ids.collect::<Vec<_>>())
    })?;
    let is_true = matches!(verdict.status, VerdictStatus::Held | VerdictStatus::Reached(_));
    ensure(is_true, || format!("{:?}", verdict.status))
}

/// Checks a fact about a node's state, such as `is down`, `lasts in doubt`, `version = v1` or `log
/// has COMMIT`.
fn check_state(trace: &Trace, at: u32, node: NodeId, fact: &str) -> Result<(), String> {
    let stage = trace.state_queries();
    if let Some(word) = fact.strip_prefix("is ") {
        let status = match stage.statuses(at)[node.index()] {
            Status::Up => "up",
            Status::Paused => "paused",
            Status::Down => "down",
        };
        return ensure(status == word, || format!("it is {status}"));
    }
    if let Some(label) = fact.strip_prefix("lasts ") {
        let all: Vec<String> = stage.node_states(at, node).into_iter().map(|it| it.words).collect();
        return ensure(all.iter().any(|it| it.contains(label)), || format!("{all:?}"));
    }
    let card = stage.card(at, node);
    let rows = || {
        let all = card.rows.iter().map(|row| format!("{} = {}", row.name, row.value));
        format!("badge = {}; {}", card.badge, all.collect::<Vec<_>>().join("; "))
    };
    let (name, has, wanted) = match (fact.split_once(" = "), fact.split_once(" has ")) {
        (Some((name, value)), _) => (name, false, value),
        (None, Some((name, value))) => (name, true, value),
        (None, None) => return Err(rows()),
    };
    let row = card.rows.iter().find(|row| row.name == name).map(|row| row.value.as_str());
    let value = row.or((name == "badge").then_some(card.badge.as_str())).ok_or_else(rows)?;
    // A non-breaking space joins a number and its unit.
    let value = value.replace('\u{a0}', " ");
    ensure(if has { value.contains(wanted) } else { value == wanted }, rows)
}

/// Returns a cost or metric of the run, or the time of the event.
fn number(trace: &Trace, at: u32, name: &str) -> Option<f64> {
    let costs = trace.costs;
    let counted = match name {
        "messages" => costs.messages,
        "lost" => costs.lost,
        "bytes" => costs.bytes,
        "forced_writes" => costs.forced_writes,
        "operations" => costs.operations,
        "message_delays" => costs.message_delays,
        "time_ms" => return Some(trace.record(at).time.0 as f64 / 1_000.0),
        _ => return trace.metrics.iter().find(|metric| metric.name == name)?.value,
    };
    Some(counted as f64)
}

/// Checks a number against a condition such as `= 5.7`, `< 6` or `> 10`.
fn compare(actual: f64, wanted: &str) -> Result<(), String> {
    let (operator, text) = wanted.split_once(' ').ok_or_else(|| format!("it is {actual}"))?;
    let value: f64 = text.parse().map_err(|_| format!("it is {actual}"))?;
    let digits = text.split_once('.').map_or(0, |(_, digits)| digits.len());
    let right = match operator {
        "=" => format!("{actual:.digits$}") == format!("{value:.digits$}"),
        "<" => actual < value,
        ">" => actual > value,
        _ => false,
    };
    ensure(right, || format!("it is {actual}"))
}
