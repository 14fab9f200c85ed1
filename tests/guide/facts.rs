//! Checks the guide's claims against their runs.
//!
//! Each sentence of the guide is annotated with a link and a list of facts. The facts must be true
//! at the event that the link opens:
//!
//! ```text
//! quorum?at=20 | answered at D; A version = v2A; E is down; holds fresh; messages < 25
//! ```
//!
//! | Fact | Meaning |
//! |---|---|
//! | `answered`, `answered at D` | this event announces the fact, optionally at D |
//! | `before saved`, `never saved` | announced at or before this event; never announced |
//! | `at D`, `E is down` (`up`, `paused`) | the event occurs at D; E's status after the event |
//! | `D version = v1`, `D log has COMMIT` | a row of D's card after the event; also `D badge = …` |
//! | `N1 lasts in doubt` | N1 is in that state interval at this event |
//! | `line read-repair` | this event executes that line of the algorithm |
//! | `sends REPAIR to E`, `gets ACK`, `loses READ` | a message of this event |
//! | `holds fresh`, `breaks fresh`, `breaks fresh here` | a verdict for the run, or at this event |
//! | `messages = 21`, `write_latency_ms < 6` | costs and metrics of the run |
//! | `time_ms = 9020` | the time of the event |
//! | `after 3`, `concurrent with 3` | the event's causal relation to event 3 |
//! | `says confirmed` | the event's text contains this; use only if no other fact applies |
//!
//! Numbers are compared at the precision with which they are written.

use lesson::run::trace::{Relation, Trace, VerdictStatus};
use sim::NodeId;
use sim::world::Status;

/// Returns the facts that are false at event `at`, each with the actual value.
pub fn false_facts(trace: &Trace, at: u32, facts: &str) -> Vec<String> {
    let all = facts.split(';').map(str::trim).filter(|fact| !fact.is_empty());
    all.filter_map(|fact| Some(format!("{fact}: {}", judge(trace, at, fact).err()?))).collect()
}

fn judge(trace: &Trace, at: u32, fact: &str) -> Result<(), String> {
    let record = trace.record(at);
    let (first, rest) = fact.split_once(' ').unwrap_or((fact, ""));
    match first {
        "before" => {
            ensure(is_announced(trace, 0..=at, rest), || "no event so far left it".to_string())
        }
        "never" => {
            ensure(!is_announced(trace, 0..=trace.last(), rest), || "an event left it".to_string())
        }
        "at" => ensure(record.node == trace.node_by_code(rest), || {
            let node = record.node.map_or("no node", |node| &trace.cast[node.index()].code);
            format!("it is at {node}")
        }),
        "line" => {
            let lines =
                trace.algorithm.lines().filter(|line| record.pseudocode_lines.intersects(line.bit));
            let ids: Vec<&str> = lines.map(|line| line.id).collect();
            ensure(ids.contains(&rest), || format!("it came to {ids:?}"))
        }
        "sends" => {
            let (label, to) = rest.split_once(" to ").unwrap_or((rest, ""));
            let messages = record.sent.iter().map(|sent| &trace.messages[*sent as usize]);
            let mut outgoing =
                messages.map(|it| (it.label.clone(), trace.cast[it.name.to.index()].code.clone()));
            let all: Vec<_> = outgoing.by_ref().collect();
            let one = |(sent_label, receiver): &(String, String)| {
                sent_label.starts_with(label) && (to.is_empty() || receiver == to)
            };
            ensure(all.iter().any(one), || format!("it sends {all:?}"))
        }
        "gets" | "loses" => {
            let received = record.message.map(|it| trace.messages[it as usize].label.as_str());
            ensure(received.is_some_and(|label| label.starts_with(rest)), || {
                format!("{received:?}")
            })
        }
        "holds" | "breaks" => check_guarantee(trace, at, first == "breaks", rest),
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
        _ => {
            match trace.node_by_code(first).filter(|_| !rest.is_empty() && !rest.starts_with("at "))
            {
                Some(node) => check_state(trace, at, node, rest),
                None => match number(trace, at, first) {
                    Some(value) => compare(value, rest),
                    None => ensure(is_announced(trace, at..=at, fact), || {
                        let notes = record.notes.iter().map(|note| note.fact_id);
                        format!("it left {:?}", notes.collect::<Vec<_>>())
                    }),
                },
            }
        }
    }
}

fn ensure(condition: bool, why: impl FnOnce() -> String) -> Result<(), String> {
    if condition { Ok(()) } else { Err(why()) }
}

/// Whether one of these events announced this fact: `answered` or `answered at D`.
fn is_announced(trace: &Trace, mut events: impl Iterator<Item = u32>, fact: &str) -> bool {
    let (fact, node) = fact.split_once(" at ").unwrap_or((fact, ""));
    let node = trace.node_by_code(node);
    events.any(|at| {
        let mut notes = trace.record(at).notes.iter();
        notes.any(|note| note.fact_id == fact && node.is_none_or(|node| note.node == node))
    })
}

fn check_guarantee(trace: &Trace, at: u32, broken: bool, id: &str) -> Result<(), String> {
    let (id, here) = id.strip_suffix(" here").map_or((id, false), |id| (id, true));
    let verdict = trace.verdicts.iter().find(|verdict| verdict.id == Some(id));
    let verdict = verdict.ok_or_else(|| {
        let ids = trace.verdicts.iter().filter_map(|verdict| verdict.id);
        format!("there are {:?}", ids.collect::<Vec<_>>())
    })?;
    let is_true = match verdict.status {
        VerdictStatus::Broken(event, _) => broken && (!here || event == at),
        VerdictStatus::Held | VerdictStatus::Reached(_) => !broken,
        VerdictStatus::NeverReached | VerdictStatus::Unjudged(_) => false,
    };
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
