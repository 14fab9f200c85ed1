//! Sums up the requests of the generated traffic in one row.

use super::ana::APPS_ROLE;
use super::{NOTICED, first_causes, stopped};
use crate::engine::message::{Note, Origin};
use crate::engine::placement::{APP, name};
use crate::story::Run;
use crate::story::causes::{why_missing, why_slow, why_unanswered};
use crate::story::facts::visits::{Visit, visits};
use crate::story::obstacles::{named, reasons};
use crate::story::phrases::shoppers_get;
use lesson::telling::Outcome;
use pieces::causes::{because_clause, connection_obstacle, message_obstacles, outage};
use sim::Span;

/// The number of requests whose causes stand for all.
const SAMPLE: usize = 8;

pub(super) fn outcome(run: &Run) -> Outcome {
    let visits = visits(run, Origin::Traffic);
    let hits = run.events_with_note(|note| matches!(note, Note::Cached { .. })).len();
    let unsent = (run.settings.traffic_total() as usize).saturating_sub(visits.len() + hits);
    let is_flawed = |visit: &&Visit| visit.answer.is_none_or(|it| it.missing.is_some());
    let flawed: Vec<&Visit> = visits.iter().filter(is_flawed).collect();
    let incomplete = flawed.iter().filter(|visit| visit.answer.is_some()).count();
    let failed = unsent + flawed.len() - incomplete;
    let no_answer = format!("{} no answer.", shoppers_get(run, failed));
    let no_item = format!("{} a cart with an item missing.", shoppers_get(run, incomplete));
    let total = run.settings.traffic_total() as usize;
    let cell = format!("{} of {total} served", total - failed - incomplete);
    let (result, remark) = match (failed, incomplete) {
        (0, 0) => return all_answered(run, &visits, &cell),
        (_, 0) => (no_answer, ""),
        (0, _) => (no_item, ""),
        _ => (no_answer, no_item.as_str()),
    };
    let last = flawed.iter().map(|visit| visit.ended).max().filter(|_| unsent == 0);
    let event = last.unwrap_or(run.trace.last());
    let sample = flawed.iter().rev().step_by(flawed.len() / SAMPLE + 1);
    let answered = flawed.iter().find(|visit| visit.answer.is_some());
    let causes = sample.chain(answered).filter_map(|visit| match visit.answer {
        Some(_) => why_missing(run, visit),
        None => Some(why_unanswered(run, visit, event)),
    });
    let cause = if unsent > 0 {
        stopped(run, APP, event, APPS_ROLE)
    } else {
        fans_node(run, &flawed).unwrap_or_default() + &first_causes(causes, 2)
    };
    Outcome::new(event, result)
        .with_remark(remark)
        .because(cause)
        .row("crowd", "The crowd", &cell)
        .failed_results(failed + incomplete)
}

/// Names the node that the fans ask, if they are among the `flawed` because it is out of reach.
fn fans_node(run: &Run, flawed: &[&Visit]) -> Option<String> {
    let fan = flawed.iter().rfind(|visit| visit.request.key == run.settings.hashing.hot_cart)?;
    connection_obstacle(run, APP, fan.asked, fan.ended)
        .filter(|_| run.settings.settings.hot > 0)?;
    Some(format!("Mia’s many fans all need {}. ", name(fan.asked)))
}

fn all_answered(run: &Run, visits: &[Visit], cell: &str) -> Outcome {
    let wait_of = |visit: &Visit| run.time_between(visit.began, visit.ended);
    let slowest = visits.iter().max_by_key(|visit| wait_of(visit));
    let event = visits.iter().map(|visit| visit.ended).max().unwrap_or(run.trace.last());
    let hits = message_obstacles(run, event, &|_, it| it.request().is_some());
    let hits = reasons(run, "although", &hits, event);
    let cause = (!hits.is_empty()).then(|| format!("No request times out{hits}."));
    let cause = cause.or_else(|| why_slow(run, slowest?));
    let mut cause = cause.unwrap_or("No request has to wait long for its cart’s owner.".into());
    let nodes = run.settings.all_nodes();
    let out: Vec<_> =
        nodes.iter().filter(|it| connection_obstacle(run, APP, *it, event).is_some()).collect();
    if !out.is_empty() {
        cause += &format!(" By luck, no remaining request needs {}.", named(&out));
    }
    if let stop @ Some(_) = outage(run.trace, APP, 0, event) {
        cause += &format!(" For a while, no request came in{}.", because_clause(run, stop, event));
    }
    Outcome::new(event, "Even the shopper who waits longest gets an answer.")
        .because(cause)
        .row("crowd", "The crowd", cell)
        .with_wait(slowest.map_or(Span(0), wait_of), NOTICED.times(3))
}
