//! Lists what the learner did and missed in an attempt. It adds to the evidence of any run, which
//! is in `crates/session/src/evidence/mod.rs`.
//!
//! | Kind | Meaning | Text |
//! |---|---|---|
//! | `my.VERB`, `given.VERB` | The learner or the exercise intervenes | First argument, or title |
//! | `unsent` | The learner chose a message that is never sent | |
//! | `over.METRIC`, `under.METRIC` | A bound of the task is missed | |
//! | `broken.ID` | A guarantee that the task needs is broken | |
//! | `unpromised` | The settings do not promise such a guarantee | The reason |
//! | `unintended` | The goals are met, but not in the way that the task asks for | |

use course::exercise::Goal;
use course::exercise::goal::verdict;
use lesson::live::AnyIntervention;
use lesson::run::Trace;
use lesson::run::trace::{InterventionSource, PlannedIntervention, VerdictStatus};
use lesson::{Arg, sort_by_key};
use session::Session;
use session::evidence::{Evidence, of_run};

/// Returns the evidence in the order of events. `missed` are the goals that the attempt misses.
pub(super) fn collect(session: &Session, missed: &[&Goal]) -> Vec<Evidence> {
    let trace = &session.trace;
    let mut all: Vec<Evidence> = missed.iter().flat_map(|goal| of_goal(trace, goal)).collect();
    if missed.is_empty() {
        all.push(Evidence::new("unintended", String::new()));
    }
    all.extend(of_run(trace, &session.declared.params, &session.declared.values));
    all.extend(trace.interventions.iter().filter_map(|planned| of_intervention(session, planned)));
    sort_by_key(&mut all, |it| it.event);
    all
}

fn of_goal(trace: &Trace, goal: &Goal) -> Vec<Evidence> {
    let named = |prefix: &str, name: &str| Evidence::new(format!("{prefix}.{name}"), String::new());
    match goal {
        Goal::MetricAtLeast(name, _) => vec![named("under", name)],
        Goal::MetricAtMost(name, _) => vec![named("over", name)],
        Goal::Keep(name) => {
            let Some(verdict) = verdict(trace, name) else { return Vec::new() };
            let is_broken = matches!(verdict.status, VerdictStatus::Broken(..));
            let reason = verdict.promised.clone().err().map(|why| Evidence::new("unpromised", why));
            reason.into_iter().chain(is_broken.then(|| named("broken", name))).collect()
        }
        Goal::Break(_) => Vec::new(),
    }
}

/// The fault of a message counts from the event that sends the message.
fn of_intervention(session: &Session, planned: &PlannedIntervention) -> Option<Evidence> {
    let trace = &session.trace;
    let (owner, text) = match planned.source {
        InterventionSource::Link(index) if planned.no_effect.is_none() => {
            ("my", session.link.interventions.get(index as usize)?)
        }
        InterventionSource::Given(index) => {
            ("given", session.link.given_interventions.get(index as usize)?)
        }
        _ => return None,
    };
    let (_, intervention) =
        AnyIntervention::parse(&session.declared.commands, &trace.cast, text).ok()?;
    let kind = format!("{owner}.{}", intervention.verb());
    let argument = match &intervention {
        AnyIntervention::MessageFault(name, _) => {
            let Some(message) = trace.messages.iter().find(|it| it.name == *name) else {
                let unsent =
                    Evidence { receiver: Some(name.to), ..Evidence::at("unsent", 0, name.from) };
                return matches!(planned.source, InterventionSource::Link(_)).then_some(unsent);
            };
            return Some(Evidence::message(trace, &kind, message.send_event, message));
        }
        AnyIntervention::Command(_, _, args) => args.first(),
        _ => None,
    };
    let text = argument.map(|argument| match argument {
        Arg::Word(word) => word.clone(),
        Arg::Number(number) => number.to_string(),
        Arg::Node(node) => trace.name(*node).to_string(),
    });
    let event = planned.event?;
    let node = trace.record(event).node;
    Some(Evidence { event, node, ..Evidence::new(kind, text.unwrap_or_default()) })
}
