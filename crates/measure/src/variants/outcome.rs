//! Summarizes a finished run as one column of the "Compare settings" table: guarantees ("holds",
//! "not judged"), metrics, costs, each node's state "at the end", and how the run ends. Also
//! explains why an intervention had no effect.

use super::{Cell, ComparisonCategory};
use export::json::end_word;
use lesson::link::Link;
use lesson::link::intervention::{self, AnyIntervention};
use lesson::run::trace::{InterventionSource, PlannedIntervention, Trace, Verdict, VerdictStatus};
use lesson::{Tone, format_number};
use serde::{Deserialize, Serialize};
use sim::time::NodeId;
use sim::world::Status;

/// The facts extracted from a finished run.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub struct Outcome {
    pub(super) facts: Vec<Fact>,
    /// The interventions from the script or the link that had no effect, each with its source and
    /// an explanation.
    pub(super) unused: Vec<(InterventionSource, String)>,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub(super) struct Fact {
    pub(super) about: (ComparisonCategory, String),
    pub(super) cell: Cell,
}

impl Outcome {
    /// Extracts the outcome from `trace`, the run of `link`.
    pub fn of(link: &Link, trace: &Trace) -> Outcome {
        let plain = |text: String| Cell { text, tone: Tone::Plain, event: None };
        let fact = |topic, label: &str, cell| Fact { about: (topic, label.to_string()), cell };
        let verdicts = trace.verdicts.iter();
        let mut facts: Vec<Fact> = verdicts
            .map(|it| fact(ComparisonCategory::Guarantee, it.title, verdict_cell(it)))
            .collect();
        let metrics = trace.metrics.iter();
        facts.extend(
            metrics.map(|it| {
                fact(ComparisonCategory::Figure, it.label, plain(format_number(it.value)))
            }),
        );
        let costs = trace.costs.figures().into_iter();
        facts
            .extend(costs.map(|(label, it)| {
                fact(ComparisonCategory::Cost, label, plain(format_number(it)))
            }));
        let nodes = (0..).map(NodeId).zip(&trace.cast);
        facts.extend(nodes.filter_map(|(node, info)| {
            let label = format!("{} at the end", info.name);
            Some(fact(ComparisonCategory::Node, &label, final_state(trace, node)?))
        }));
        let lasts_ms = trace.record(trace.last()).time.0 as f64 / 1_000.0;
        facts.push(fact(ComparisonCategory::End, "events", plain(trace.last().to_string())));
        facts.push(fact(
            ComparisonCategory::End,
            "lasts, ms",
            plain(format_number(Some(lasts_ms))),
        ));
        facts.push(fact(
            ComparisonCategory::End,
            "ends",
            plain(end_word(trace.end_reason).to_string()),
        ));
        let unused = trace.interventions.iter().filter_map(|intervention| {
            Some((intervention.source, unused(link, trace, intervention)?))
        });
        Outcome { facts, unused: unused.collect() }
    }

    /// Returns the result for the guarantee of `verdict`, if this run has that guarantee.
    pub fn guarantee(&self, verdict: &Verdict) -> Option<&Cell> {
        let is_match = |fact: &&Fact| {
            fact.about.0 == ComparisonCategory::Guarantee && fact.about.1 == verdict.title
        };
        self.facts.iter().find(is_match).map(|fact| &fact.cell)
    }
}

/// Returns the cell for a guarantee's final verdict. Adds "not guaranteed" if the pattern does not
/// promise that guarantee for this run.
fn verdict_cell(verdict: &Verdict) -> Cell {
    let (word, tone, event) = match &verdict.status {
        VerdictStatus::Held => ("holds", Tone::Good, None),
        VerdictStatus::Broken(event, _) => ("broken", Tone::Bad, Some(*event)),
        VerdictStatus::Reached(event) => ("reached", Tone::Good, Some(*event)),
        VerdictStatus::NeverReached => ("not reached", Tone::Plain, None),
        VerdictStatus::Unjudged(_) => ("not judged", Tone::Plain, None),
    };
    let promised = if verdict.promised.is_ok() { "" } else { ", not guaranteed" };
    Cell { text: format!("{word}{promised}"), tone, event }
}

/// Returns the cell for a node's final state, or `None` if there is nothing to show. The cell shows
/// the badge of the node's card, or the card's summary line if there is no badge. If the state is
/// bad, it shows both. It also says if the node is down or paused.
fn final_state(trace: &Trace, node: NodeId) -> Option<Cell> {
    let stage = trace.state_queries();
    let card = &stage.card(trace.last(), node);
    let word = if card.badge.is_empty() { &card.line } else { &card.badge };
    let status = match stage.statuses(trace.last())[node.index()] {
        Status::Up => "",
        Status::Down => "down",
        Status::Paused => "paused",
    };
    let more = if card.tone == Tone::Bad && *word != card.line { card.line.as_str() } else { "" };
    let words: Vec<&str> =
        [word.as_str(), more, status].into_iter().filter(|it| !it.is_empty()).collect();
    let tone = if status.is_empty() { card.badge_tone } else { Tone::Warn };
    (!words.is_empty()).then(|| Cell { text: words.join(", "), tone, event: None })
}

/// Explains why an intervention had no effect. Returns `None` if it had one, or was skipped on
/// purpose.
fn unused(link: &Link, trace: &Trace, planned: &PlannedIntervention) -> Option<String> {
    if planned.skipped {
        return None;
    }
    let typed = match planned.source {
        InterventionSource::Link(index) => {
            link.interventions.get(index as usize).map(String::as_str)
        }
        InterventionSource::Given(index) => {
            link.given_interventions.get(index as usize).map(String::as_str)
        }
        InterventionSource::Script(_) => None,
    };
    // A fault on a message that does not exist yet is not rejected: it waits for that message to be
    // sent. So check separately whether the message was ever sent.
    let unsent = typed.is_some_and(|text| {
        intervention::targeted_message(text).is_some() && !is_sent(trace, text)
    });
    let why = match (&planned.parse_error, planned.no_effect, planned.event) {
        (Some(why), ..) => why.as_str(),
        (None, Some(why), _) => why,
        (None, None, None) => "its trigger never occurs",
        _ if unsent => "no such message is sent",
        _ => return None,
    };
    Some(format!("{}: {why}", planned.text))
}

/// Whether the run has the message that the message fault `text` targets.
fn is_sent(trace: &Trace, text: &str) -> bool {
    let Ok((_, AnyIntervention::MessageFault(name, _))) =
        AnyIntervention::parse(&[], &trace.cast, text)
    else {
        return false;
    };
    trace.messages.iter().any(|message| message.name == name)
}
