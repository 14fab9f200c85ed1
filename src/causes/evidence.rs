//! Adds what the learner did and missed in an attempt to the evidence of its run.

use course::exercise::Goal;
use course::exercise::goal::verdict;
use lesson::Arg;
use lesson::live::AnyIntervention;
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, PlannedIntervention, VerdictStatus};
use session::Session;
use session::evidence::{Evidence, Kind, RunEvidence};

/// Returns the evidence of an attempt that misses the goals `missed`.
pub(super) fn collect<'s>(session: &'s Session, missed: &[&Goal]) -> RunEvidence<'s> {
    let trace = &session.trace;
    RunEvidence::complete(trace, &session.declared.params, &session.declared.values)
        .with(missed.iter().flat_map(|goal| of_goal(trace, goal)))
        .with(missed.is_empty().then(|| Evidence::new(Kind::Unintended, "")))
        .with(trace.interventions.iter().filter_map(|planned| of_intervention(session, planned)))
}

fn of_goal(trace: &Trace, goal: &Goal) -> Vec<Evidence> {
    match goal {
        Goal::MetricAtLeast(name, _) => vec![Evidence::new(Kind::Under, name)],
        Goal::MetricAtMost(name, _) => vec![Evidence::new(Kind::Over, name)],
        Goal::Keep(name) => {
            let Some(verdict) = verdict(trace, name) else { return Vec::new() };
            let mut all = Vec::new();
            if let Err(reason) = &verdict.promised {
                all.push(Evidence { text: reason.clone(), ..Evidence::new(Kind::Unpromised, "") });
            }
            if let VerdictStatus::Broken(event, _) = verdict.status {
                all.push(Evidence::at(trace, Kind::Failure, name, event));
            }
            all
        }
        Goal::Break(_) => Vec::new(),
    }
}

/// The fault of a message counts from the event that sends the message.
fn of_intervention(session: &Session, planned: &PlannedIntervention) -> Option<Evidence> {
    let trace = &session.trace;
    let (kind, text) = match planned.source {
        InterventionSource::Link(index) if planned.no_effect.is_none() => {
            (Kind::My, session.link.interventions.get(index as usize)?)
        }
        InterventionSource::Given(index) => {
            (Kind::Given, session.link.given_interventions.get(index as usize)?)
        }
        _ => return None,
    };
    let (_, intervention) =
        AnyIntervention::parse(&session.declared.commands, &trace.cast, text).ok()?;
    let verb = intervention.verb();
    let argument = match &intervention {
        AnyIntervention::MessageFault(name, _) => {
            let Some((id, message)) = (0..).zip(&trace.messages).find(|(_, it)| it.name == *name)
            else {
                let (node, receiver) = (Some(name.from), Some(name.to));
                let unsent = Evidence { node, receiver, ..Evidence::new(Kind::Unsent, "") };
                return (kind == Kind::My).then_some(unsent);
            };
            let fault = Evidence::about_message(trace, kind, message.send_event, id);
            return Some(Evidence { name: verb.to_string(), ..fault });
        }
        AnyIntervention::Command(_, _, args) => args.first(),
        _ => None,
    };
    let text = argument.map(|argument| match argument {
        Arg::Word(word) => word.clone(),
        Arg::Number(number) => number.to_string(),
        Arg::Node(node) => trace.name(*node).to_string(),
    });
    Some(Evidence {
        text: text.unwrap_or_default(),
        ..Evidence::at(trace, kind, verb, planned.event?)
    })
}
