//! Summarizes a finished run as one column of the "Compare settings" table: guarantees ("holds",
//! "not judged"), metrics, costs, each node's state "at the end", and how the run ends. Also
//! explains why an intervention had no effect.

use super::{Cell, ComparisonCategory};
use crate::wording::{MISSING, format_significant, missing_reason};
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
    /// The cell's text for a learner.
    pub(super) plain_text: String,
    pub(super) missing_reason: Option<String>,
}

impl Fact {
    fn new(topic: ComparisonCategory, label: &str, text: String, tone: Tone) -> Fact {
        let cell = Cell { text: text.clone(), tone, event: None, moment: None };
        Fact { about: (topic, label.to_string()), cell, plain_text: text, missing_reason: None }
    }

    /// `reason` says why a run can lack the figure.
    fn figure(topic: ComparisonCategory, label: &str, value: Option<f64>, reason: &str) -> Fact {
        Fact {
            plain_text: value.map_or(MISSING.to_string(), format_significant),
            missing_reason: value.is_none().then(|| reason.to_string()),
            ..Fact::new(topic, label, format_number(value), Tone::Plain)
        }
    }
}

impl Outcome {
    /// Extracts the outcome from `trace`, the run of `link`.
    pub fn of(link: &Link, trace: &Trace) -> Outcome {
        let mut facts: Vec<Fact> = trace.verdicts.iter().map(|it| verdict(trace, it)).collect();
        facts.extend(trace.metrics.iter().map(|it| {
            let reason = missing_reason(&trace.plain_statements(), it.name);
            Fact::figure(ComparisonCategory::Figure, it.label, it.value, reason)
        }));
        facts.extend(trace.costs.figures().map(|(label, value)| {
            Fact::figure(ComparisonCategory::Cost, label, value, "no operation was completed")
        }));
        let nodes = (0..).map(NodeId).zip(&trace.cast);
        facts.extend(nodes.filter_map(|(node, info)| {
            let (label, (text, tone)) =
                (format!("{} at the end", info.name), final_state(trace, node)?);
            Some(Fact::new(ComparisonCategory::Node, &label, text, tone))
        }));
        let lasts_ms = trace.record(trace.last()).time.0 as f64 / 1_000.0;
        let end = [
            ("events", trace.last().to_string()),
            ("lasts, ms", format_number(Some(lasts_ms))),
            ("ends", end_word(trace.end_reason).to_string()),
        ];
        facts.extend(
            end.map(|(label, it)| Fact::new(ComparisonCategory::End, label, it, Tone::Plain)),
        );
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

/// Returns a guarantee's final verdict. The checker's words add "not guaranteed" if the pattern
/// does not promise it for this run. A learner's words say whether its title is true.
fn verdict(trace: &Trace, verdict: &Verdict) -> Fact {
    let is_promised = verdict.promised.is_ok();
    let (word, plain, tone, event) = match &verdict.status {
        VerdictStatus::Held if is_promised => ("holds", "yes", Tone::Good, None),
        VerdictStatus::Held => ("holds", "yes, this time", Tone::Good, None),
        VerdictStatus::Broken(event, _) => ("broken", "no", Tone::Bad, Some(*event)),
        VerdictStatus::Reached(event) => ("reached", "yes", Tone::Good, Some(*event)),
        VerdictStatus::NeverReached => ("not reached", "not this time", Tone::Plain, None),
        VerdictStatus::Unjudged(_) => ("not judged", MISSING, Tone::Plain, None),
    };
    let text = if is_promised { word.to_string() } else { format!("{word}, not guaranteed") };
    let moment = event.map(|event| match trace.live() {
        Some(_) => trace.record(event).time.exact().to_string(),
        None => event.to_string(),
    });
    let is_unjudged = matches!(verdict.status, VerdictStatus::Unjudged(_));
    Fact {
        about: (ComparisonCategory::Guarantee, verdict.title.to_string()),
        cell: Cell { text, tone, event, moment },
        plain_text: plain.to_string(),
        missing_reason: is_unjudged.then(|| "the run does not tell".to_string()),
    }
}

/// Returns the text for a node's final state, or `None` if there is nothing to show. The text has
/// the badge of the node's card, or the card's summary line if there is no badge. If the state is
/// bad, it shows both. It also says if the node is down or paused.
fn final_state(trace: &Trace, node: NodeId) -> Option<(String, Tone)> {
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
    (!words.is_empty()).then(|| (words.join(", "), tone))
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
