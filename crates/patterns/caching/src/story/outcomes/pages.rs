//! Tells the pages that one shopper or a crowd gets.

use super::obstacles::{NOTICEABLE, stopped_server};
use super::page_causes::{has_late_copy, why_served, why_stale, why_timed_out};
use crate::engine::message::Source;
use crate::engine::protocol::shopper;
use crate::scene::SLOW;
use crate::story::Run;
use crate::story::facts::order::Order;
use crate::story::facts::requests::{Page, Read, ReadFailure, first_crash};
use lesson::kit::words::capitalize;
use lesson::live::duration;
use lesson::telling::Outcome;
use pieces::causes::fault_delays;
use sim::Span;

pub(super) fn outcome(run: &Run, orders: &[Order], order: &Order) -> Outcome {
    let reads = order.visit.as_ref().map_or(&[][..], |visit| &visit.reads);
    let mut pages: Vec<(&Read, Page)> =
        reads.iter().filter_map(|read| Some((read, read.result.ok()?))).collect();
    let failed = order.size - pages.len();
    let stale = pages.iter().filter(|(_, page)| page.is_stale).count();
    pages.retain(|(_, page)| page.is_stale || stale == 0);
    if failed == 0
        && let Some(outcome) = served(run, orders, order, &pages)
    {
        return outcome;
    }
    let mut result = if failed == order.size && failed > 1 {
        format!("None of the {failed} shoppers gets a page.")
    } else {
        format!("{} no page.", shoppers_get(order, failed))
    };
    if stale > 0 {
        result += &format!(" {} a stale price.", shoppers_get(order, stale));
    }
    let cell = if failed == order.size {
        "No page".to_string()
    } else {
        format!("No page for {failed} of {}", order.size)
    };
    let (event, cause) = failure(run, order, reads);
    let outcome = Outcome::new(event, result).because(cause).failed_results(failed + stale);
    outcome.row(&order.key, &subject(orders, order), &cell)
}

fn subject(orders: &[Order], order: &Order) -> String {
    if order.size > 1 {
        return format!("The {} shoppers", order.size);
    }
    let name = shopper(order.server);
    let own = orders.iter().filter(|it| it.server == order.server && it.size == 1);
    match own.clone().take_while(|it| it.key != order.key).count() {
        0 if own.count() == 1 => format!("{name}'s page"),
        0 => format!("{name}'s first look"),
        1 => format!("{name}'s second look"),
        earlier => format!("{name}'s look {}", earlier + 1),
    }
}

/// Returns the subject and the verb for `count` of the shoppers of `order`.
fn shoppers_get(order: &Order, count: usize) -> String {
    match (count, order.size) {
        (_, 1) => format!("{} gets", shopper(order.server)),
        (1, all) => format!("1 of {all} shoppers gets"),
        (_, all) if count == all => format!("All {all} shoppers get"),
        (_, all) => format!("{count} of {all} shoppers get"),
    }
}

/// Tells `pages`, which are either all stale or all up to date.
fn served(run: &Run, orders: &[Order], order: &Order, pages: &[(&Read, Page)]) -> Option<Outcome> {
    let (read, slowest) = pages.iter().max_by_key(|(_, page)| page.wait)?;
    let who_gets = shoppers_get(order, pages.len());
    let is_one_price = pages.iter().all(|(_, page)| page.price == slowest.price);
    let amount = format!("${}", slowest.price);
    let (price, brief) = match (is_one_price, slowest.is_stale) {
        (true, true) => (format!("the stale price {amount}"), format!("Stale {amount}")),
        (true, false) => (amount.clone(), amount),
        (false, true) => ("stale prices".into(), "Stale".into()),
        (false, false) => ("their pages".into(), "Pages".into()),
    };
    let brief = if pages.len() < order.size { format!("{} stale", pages.len()) } else { brief };
    // A paused server starts its reads late.
    let span = Span(slowest.wait.0 + run.trace.record(order.event).time.since(order.due).0);
    let wait = duration(span);
    let bound = if pages.len() > 1 { "up to " } else { "" };
    let delay = if span >= SLOW { format!(" after {bound}{wait}") } else { String::new() };
    let result = match pages.iter().filter(|(_, page)| page.source == Source::Cache).count() {
        0 => format!("{who_gets} {price} from the database{delay}."),
        hits if hits == pages.len() => format!("{who_gets} {price} from the cache{delay}."),
        hits => format!("{who_gets} {price}{delay}, {hits} of them from the cache."),
    };
    let cause = if slowest.is_stale {
        why_stale(run, orders, read, slowest)
    } else {
        why_served(run, orders, order, read)
    };
    let event = pages.iter().map(|(read, _)| read.ended).max()?;
    let mut outcome = Outcome::new(event, result).because(cause);
    if slowest.is_stale {
        outcome.fault_delays = fault_delays(run, order.due, event);
    }
    let within = if pages.len() > 1 && !slowest.is_stale { "within" } else { "in" };
    let outcome =
        outcome.row(&order.key, &subject(orders, order), &format!("{brief} {within} {wait}"));
    let stale = if slowest.is_stale { pages.len() } else { 0 };
    Some(outcome.failed_results(stale).measured(span.0, NOTICEABLE.0).compared_as(&brief))
}

/// Returns the event and the cause of the last failure among the reads of `order`.
fn failure(run: &Run, order: &Order, reads: &[Read]) -> (u32, String) {
    let failed = reads.iter().filter(|read| read.result.is_err()).max_by_key(|read| read.ended);
    let is_timeout = |read: &&Read| read.result.err() == Some(ReadFailure::TimedOut);
    if let Some(read) = failed.filter(is_timeout) {
        let mut cause = why_timed_out(run, read);
        if reads.iter().filter(is_timeout).any(|other| why_timed_out(run, other) != cause) {
            cause += " For others, the cause differs.";
        }
        return (read.ended, cause);
    }
    let begun = failed.or(reads.last());
    if let Some(crash) = begun.and_then(|read| first_crash(run.end, order.server, read.began)) {
        return (crash, format!("{} crashes before it answers.", run.trace.name(order.server)));
    }
    let running =
        (order.event..run.trace.last()).rfind(|at| run.crash_or_pause(order.server, *at).is_none());
    let event = begun.and(running).map_or(order.event, |running| running + 1);
    let obstacle = stopped_server(run, order, event);
    let mut cause = capitalize(&format!("{obstacle}, and its shoppers do not switch servers."));
    if has_late_copy(run, event) {
        cause += " Meanwhile, a late Set has put the old price into the cache.";
    }
    (event, cause)
}
