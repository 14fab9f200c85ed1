//! Tells what Ana and the other shoppers got in any run, and how each change of the nodes ended.

use super::Run;
use super::causes::{outage, why_missing, why_unanswered};
use super::facts::visits::{Visit, anas_visits, visits};
use super::phrases::{shoppers_get, the_items};
use crate::checks::guarantees::{blocking_outage, lost_item};
use crate::engine::algorithm::Line;
use crate::engine::message::{Items, Note, Origin};
use crate::engine::placement::{APP, COORDINATOR, Map, name};
use crate::kit::words::capitalize;
use crate::lesson::telling::Outcome;
use crate::run::trace::PlannedIntervention;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Span};

/// The step to which a wait is rounded. A smaller difference does not count.
const WAIT_STEP: Span = Span::ms(500);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = anas_outcomes(run);
    if run.settings.settings.traffic > 0 {
        all.extend(crowd_outcomes(run));
    }
    for (.., note) in run.notes(0) {
        if let Note::Published(map) = note {
            all.extend(change(run, *map));
        }
    }
    for command in commands(run, COORDINATOR) {
        if command.void.is_some() || command.event.is_none() {
            all.push(ignored(run, command, COORDINATOR, "The list of nodes does not change."));
        }
    }
    if let Some((cart, item)) = lost_item(run.settings, run.end.world) {
        let result = format!("The {item} in cart {cart} is lost for good.");
        all.push(Outcome::new(run.trace.last(), result));
    }
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Returns the commands for `node`, in order. If the node never saw one, the run has only its
/// description, such as "App server: view cart 63".
fn commands<'r>(run: &Run<'r>, node: NodeId) -> Vec<&'r PlannedIntervention> {
    let is_due = |act: &&PlannedIntervention| act.time.is_some() && !act.skipped;
    let mut all: Vec<_> = run.trace.acts.iter().filter(is_due).collect();
    all.retain(|act| act.text.starts_with(run.trace.name(node)) && act.text.contains(": "));
    sort_by_key(&mut all, |act| act.time);
    all
}

/// Tells a command that `node` never began, because it was down or stayed paused.
fn ignored(run: &Run, command: &PlannedIntervention, node: NodeId, result: &str) -> Outcome {
    let event = command.event.unwrap_or(run.trace.last());
    Outcome::new(event, result).because(outage(run, node, event).unwrap_or_default())
}

fn anas_outcomes(run: &Run) -> Vec<Outcome> {
    let visits = anas_visits(run);
    let mut looks = ["her first look", "her second look"].into_iter();
    let outcome = |command: &PlannedIntervention| {
        let is_view = command.text.contains(": view ");
        let look = is_view.then(|| looks.next().unwrap_or("another look"));
        match visits.iter().find(|visit| Some(visit.began) == command.event) {
            Some(visit) => anas_outcome(run, visit, look),
            None => ignored(run, command, APP, &no_answer(look)),
        }
    };
    commands(run, APP).into_iter().map(outcome).collect()
}

fn no_answer(look: Option<&str>) -> String {
    match look {
        Some(look) => format!("Ana gets no answer on {look}."),
        None => "Ana gets no confirmation for the item that she adds.".to_string(),
    }
}

/// Tells one request. `look` names it, if it is a view.
fn anas_outcome(run: &Run, visit: &Visit, look: Option<&str>) -> Outcome {
    let Some(answer) = visit.answer else {
        let cause = why_unanswered(run, visit).unwrap_or_default();
        return Outcome::new(visit.ended, no_answer(look)).because(cause);
    };
    let Some(look) = look else {
        let item = visit.request.item.as_deref().unwrap_or_default();
        return Outcome::new(visit.ended, format!("Ana gets a confirmation for her {item}."));
    };
    let contents = if answer.items.is_empty() {
        "an empty cart".to_string()
    } else if answer.missing.is_some() || lacks_earlier_add(run, visit, answer.items) {
        format!("only {}", the_items(answer.items))
    } else {
        the_items(answer.items)
    };
    let cause = answer.missing.and_then(|_| why_missing(run, visit)).unwrap_or_default();
    Outcome::new(visit.ended, format!("Ana sees {contents} on {look}.")).because(cause)
}

/// Whether Ana has tried to add an item before `view`, and `shown` does not have it.
fn lacks_earlier_add(run: &Run, view: &Visit, shown: &Items) -> bool {
    let mut earlier = anas_visits(run);
    earlier.retain(|it| it.began < view.began && it.request.key == view.request.key);
    earlier.iter().filter_map(|it| it.request.item.as_deref()).any(|item| !shown.contains(item))
}

fn crowd_outcomes(run: &Run) -> Vec<Outcome> {
    let visits = visits(run, Origin::Traffic);
    let mut all = vec![crowd_answers(run, &visits)];
    let is_incomplete = |visit: &&Visit| visit.answer.is_some_and(|it| it.missing.is_some());
    let incomplete: Vec<&Visit> = visits.iter().filter(is_incomplete).collect();
    if let Some(last) = incomplete.last() {
        let result =
            format!("{} a cart with an item missing.", shoppers_get(run, incomplete.len()));
        let cause = shared_cause(&incomplete, &|visit| why_missing(run, visit));
        all.push(Outcome::new(last.ended, result).because(cause));
    }
    // A crash that loses the slow requests must not look like a shorter wait.
    if visits.iter().all(|visit| visit.answer.is_some()) {
        all.extend(longest_wait(run, &visits));
    }
    all
}

/// Returns the cause for the first of `visits`. It stands for them all only if a sample of
/// the others agrees.
fn shared_cause(visits: &[&Visit], why: &dyn Fn(&Visit) -> Option<String>) -> String {
    let mut causes = visits.iter().step_by(visits.len() / 8 + 1).map(|visit| why(visit));
    let Some(first) = causes.next().flatten() else { return String::new() };
    if causes.all(|cause| cause.as_ref() == Some(&first)) {
        return first;
    }
    let clause =
        if first.starts_with("Node") { first } else { first[..1].to_lowercase() + &first[1..] };
    format!("In the first case, {clause}")
}

fn crowd_answers(run: &Run, visits: &[Visit]) -> Outcome {
    let hits = run.events(|note| matches!(note, Note::Cached { .. })).len();
    let unsent = (run.settings.traffic_total() as usize).saturating_sub(visits.len() + hits);
    let failed: Vec<&Visit> = visits.iter().filter(|visit| visit.answer.is_none()).collect();
    let end = run.trace.last();
    let (event, cause) = match failed.last() {
        _ if unsent > 0 => (end, outage(run, APP, end).unwrap_or_default()),
        Some(last) => (last.ended, shared_cause(&failed, &|visit| why_unanswered(run, visit))),
        None => return Outcome::new(end, "Every shopper in the crowd gets an answer."),
    };
    let result = format!("{} no answer.", shoppers_get(run, failed.len() + unsent));
    Outcome::new(event, result).because(cause)
}

fn longest_wait(run: &Run, visits: &[Visit]) -> Option<Outcome> {
    let waits = visits.iter().map(|visit| (run.span(visit.began, visit.ended), visit.ended));
    let (wait, event) = waits.max()?;
    if wait < WAIT_STEP {
        let result = "The slowest answer takes under half a second.";
        return Some(Outcome::new(run.trace.last(), result));
    }
    let rounded = Span((wait.0 + WAIT_STEP.0 / 2) / WAIT_STEP.0 * WAIT_STEP.0);
    Some(Outcome::new(event, format!("The slowest answer takes about {rounded}.")))
}

/// Tells whether the join or the removal that led to `map` has finished.
fn change(run: &Run, map: Map) -> Option<Outcome> {
    let node = name(map.joined().or(map.left())?);
    let verb = if map.joined().is_some() { "joining" } else { "leaving" };
    let finished = run.events(|note| matches!(note, Note::Finished(it) if *it == map));
    if let Some(event) = finished.first() {
        return Some(Outcome::new(*event, format!("{node} finishes {verb}.")));
    }
    let cause = match blocking_outage(run.end.world) {
        Some(outage) => capitalize(&format!("{outage}.")),
        None if !run.settings.is_on(Line::Resend) => "No lost message is sent again.".to_string(),
        None => String::new(),
    };
    Some(Outcome::new(run.trace.last(), format!("{node} never finishes {verb}.")).because(cause))
}
