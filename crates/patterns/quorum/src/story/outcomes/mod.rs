//! The outcomes of any run: a row for each request, and one for the charts in the end. As in the
//! scene, Doctor 1 writes and Doctor 2 reads.

mod charts;
mod requests;

use super::Run;
use super::facts::{Order, Request, Status};
use super::phrases::{counted, form, spelled};
use lesson::telling::Outcome;
use sim::sorted::sort_by_key;

/// The most requests that are told one by one.
const LISTED_MAX: usize = 5;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let requests = Request::all(run);
    let mut orders = Order::all(run, &requests);
    let is_busy = orders.len() > LISTED_MAX;
    orders.retain(|order| order.time.is_some());
    sort_by_key(&mut orders, |order| order.time);
    let mut all = Vec::new();
    if is_busy {
        all.extend([failures(run, &orders), stale_reads(run, &requests)]);
        all.extend(requests.iter().find_map(|write| requests::lost_write(run, write, &requests)));
    } else {
        all.extend(orders.iter().map(|order| requests::outcome(run, order, &orders, &requests)));
    }
    all.push(charts::outcome(run, &orders, &requests));
    for outcome in &mut all {
        outcome.cause = outcome.cause.replace("[[", "").replace("]]", "");
    }
    all
}

fn failures(run: &Run, orders: &[Order]) -> Outcome {
    let succeeds = |it: &Request| matches!(it.status, Status::Confirmed | Status::Answered(_));
    let failed: Vec<&Order> = orders.iter().filter(|it| !it.taken.is_some_and(succeeds)).collect();
    let total = counted(orders.len() as u16, "request");
    let result = match failed.len() as u16 {
        0 => format!("All {total} succeed."),
        count => format!("Of {total}, {} {}.", spelled(count), form(count, "fails", "fail")),
    };
    let cause = match failed.last() {
        Some(order) => format!("Take the last failure. {}", requests::failure(run, order).1),
        None => "Enough clinics reply to each request.".to_string(),
    };
    let cell = format!("{} of {}", failed.len(), orders.len());
    Outcome::new(run.trace.last(), result)
        .because(cause)
        .row("failed", "Failed requests", &cell)
        .failed_results(failed.len())
}

fn stale_reads(run: &Run, requests: &[Request]) -> Outcome {
    let count = requests.iter().filter(|read| read.is_stale(run)).count() as u16;
    let result = match count {
        0 => "No read misses a confirmed write.".to_string(),
        _ => format!("A confirmed write is missed by {}.", counted(count, "read")),
    };
    let cause = if count > 0 {
        "A stale read takes its answer from clinics that lack the write."
    } else if run.settings.quorums_overlap() {
        "Each answer includes a clinic with the latest confirmed write."
    } else {
        "That is luck, because these quorums need not overlap."
    };
    let cell = count.to_string();
    Outcome::new(run.trace.last(), result)
        .because(cause)
        .row("stale", "Stale reads", &cell)
        .failed_results(count.into())
}
