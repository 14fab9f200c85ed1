//! Adds what the learner did and missed in an attempt to the evidence of its run.

use course::exercise::Goal;
use course::exercise::goal::verdict;
use lesson::Arg;
use lesson::live::AnyIntervention;
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, PlannedIntervention, VerdictStatus};
use lesson::select::{Evidence, Finding, Key, Match};
use session::Session;

/// Returns the evidence of an attempt that misses the goals `missed`.
pub(super) fn collect<'s>(session: &'s Session, missed: &[&Goal]) -> Evidence<'s> {
    let trace = &session.trace;
    Evidence::of(trace)
        .with_settings(&session.declared.params, &session.declared.values)
        .with(missed.iter().flat_map(|goal| of_goal(trace, goal)))
        .with(missed.is_empty().then(|| Finding::about_run(Key::Unintended, "", "")))
        .with(trace.interventions.iter().filter_map(|planned| of_intervention(session, planned)))
}

fn of_goal(trace: &Trace, goal: &Goal) -> Vec<Finding> {
    match goal {
        Goal::MetricAtLeast(name, _) => vec![Finding::about_run(Key::Under, name, "")],
        Goal::MetricAtMost(name, _) => vec![Finding::about_run(Key::Over, name, "")],
        Goal::Keep(name) => {
            let Some(verdict) = verdict(trace, name) else { return Vec::new() };
            let mut all = Vec::new();
            if let Err(reason) = &verdict.promised {
                all.push(Finding::about_run(Key::Unpromised, "", reason));
            }
            if let VerdictStatus::Broken(event, _) = verdict.status {
                all.push(Finding::new(Key::Failure, name, Match::at(trace, event)));
            }
            all
        }
        Goal::Break(_) => Vec::new(),
    }
}

/// The fault of a message counts from the event that sends the message.
fn of_intervention(session: &Session, planned: &PlannedIntervention) -> Option<Finding> {
    let trace = &session.trace;
    let (key, text) = match planned.source {
        InterventionSource::Link(index) if planned.no_effect.is_none() => {
            (Key::My, session.link.interventions.get(index as usize)?)
        }
        InterventionSource::Given(index) => {
            (Key::Given, session.link.given_interventions.get(index as usize)?)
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
                let place = Match { from: Some(name.from), to: Some(name.to), ..Match::default() };
                return (key == Key::My).then(|| Finding::new(Key::Unsent, "", place));
            };
            let place = Match::at(trace, message.send_event).with_message(trace, id);
            return Some(Finding::new(key, verb, Match { node: place.from, ..place }));
        }
        AnyIntervention::Command(_, _, args) => args.first(),
        _ => None,
    };
    let text = argument.map(|argument| match argument {
        Arg::Word(word) => word.clone(),
        Arg::Number(number) => number.to_string(),
        Arg::Node(node) => trace.name(*node).to_string(),
    });
    let place = Match::at(trace, planned.event?);
    Some(Finding { text: text.unwrap_or_default(), ..Finding::new(key, verb, place) })
}
