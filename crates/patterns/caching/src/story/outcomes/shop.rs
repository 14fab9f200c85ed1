//! Tells what a shopper would get from each server in the state in which the run ends.

use super::obstacles::{because_of_slow_fill, outage, undelivered};
use crate::engine::message::{Message, Note, Price};
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, cache, database};
use crate::story::Run;
use lesson::kit::words::capitalize;
use lesson::telling::Outcome;
use sim::NodeId;

/// The pages that a server would show. The worst come last.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Pages {
    Current,
    Slow,
    Stale,
    Missing,
}

impl Pages {
    /// Returns the words for one server in a cell, for both in a cell, and for a sentence.
    fn words(self) -> [&'static str; 3] {
        match self {
            Pages::Current => ["fine", "Get their pages", "the current price"],
            Pages::Slow => ["slow", "Slow pages", "pages only after a timeout"],
            Pages::Stale => ["stale", "Old price", "a stale price"],
            Pages::Missing => ["no page", "No pages", "no page"],
        }
    }
}

pub(super) fn outcome(run: &Run) -> Outcome {
    let row = |result: &str, cell: &str| {
        let outcome = Outcome::new(run.trace.last(), format!("Later shoppers would get {result}."));
        outcome.row("shop", "Later shoppers", cell).lasting()
    };
    let (a, mut clauses) = pages(run, SERVER_A);
    let (b, mut others) = pages(run, SERVER_B);
    others.retain(|it| !clauses.contains(it));
    clauses.append(&mut others);
    if let Some(cause) = stale_until_expiry(run).filter(|_| clauses.is_empty()) {
        let outcome = row("a stale price until the copy expires", "Stale until expiry");
        return outcome.because(cause).failed();
    }
    let [brief_a, both, on_a] = a.words();
    let [brief_b, _, on_b] = b.words();
    let outcome = if a == b {
        row(on_a, both)
    } else {
        let result = format!("{on_a} on Server A, and {on_b} on Server B");
        row(&result, &format!("A: {brief_a}, B: {brief_b}"))
    };
    if clauses.is_empty() {
        return outcome
            .because("In the end, both servers reach a machine that has the current price.");
    }
    let mut cause = capitalize(&format!("{}.", clauses.join(", and ")));
    if lacks_copy(run, SERVER_A) || lacks_copy(run, SERVER_B) {
        cause += " By then, the cache has no copy to fall back on.";
    }
    let failures = [a, b].into_iter().filter(|it| *it >= Pages::Stale).count();
    let slow = [a, b].into_iter().filter(|it| *it == Pages::Slow).count();
    outcome.because(cause).failed_results(failures).costing(slow as u64)
}

/// Returns the event and the price of an expiry with which the run ends.
fn final_expiry(run: &Run) -> Option<(u32, Price)> {
    let &(event, _, Note::Expired(price)) = run.notes(0).last()? else { return None };
    (run.time_between(event, run.trace.last()).0 == 0).then_some((event, price))
}

/// Explains a stale copy that outlasts all requests within a server's reach, and then expires.
fn stale_until_expiry(run: &Run) -> Option<String> {
    let (event, price) = final_expiry(run)?;
    let is_reached = [SERVER_A, SERVER_B].iter().any(|it| outage(run, *it, CACHE, event).is_none());
    let current = database(run.end.world).price;
    if price == current || !is_reached {
        return None;
    }
    let mut since_sale =
        run.notes(0).iter().rev().take_while(|it| !matches!(it.2, Note::Saved(..)));
    Some(if since_sale.any(|it| matches!(it.2, Note::Stored(stored, _) if stored == price)) {
        let why = because_of_slow_fill(run, event);
        format!("A late Set stores the old ${price} after the sale{why}. Only expiry removes it.")
    } else {
        let is_news =
            |it| matches!(it, Message::Saved(..) | Message::Delete(_) | Message::Update(..));
        let why = undelivered(run, event, &is_news).map(|it| format!(", because {it}"));
        format!("Nothing else removes the old ${price} after the sale{}.", why.unwrap_or_default())
    })
}

/// Whether `server` reaches only the cache in the end, and that is empty.
fn lacks_copy(run: &Run, server: NodeId) -> bool {
    let reaches = |store| outage(run, server, store, run.trace.last()).is_none();
    let is_empty = cache(run.end.world).is_some_and(|cache| cache.entry.is_none());
    run.settings.cache && is_empty && reaches(CACHE) && !reaches(DATABASE)
}

/// Returns the pages of `server`, and a clause for each fault that harms them.
fn pages(run: &Run, server: NodeId) -> (Pages, Vec<String>) {
    let (end, world) = (run.trace.last(), run.end.world);
    let no_cache = outage(run, server, CACHE, end).filter(|_| run.settings.cache);
    let cache = cache(world).filter(|_| no_cache.is_none());
    let copy = cache.and_then(|cache| cache.entry);
    let is_leased = run.settings.leases && cache.is_some_and(|cache| !cache.tokens.is_empty());
    let no_database = outage(run, server, DATABASE, end);
    match (copy, no_database) {
        (Some(copy), _) if copy == database(world).price => (Pages::Current, Vec::new()),
        (Some(_), _) => (Pages::Stale, vec!["the cache's old copy never expires".into()]),
        (None, Some(outage)) => {
            let no_cache = no_cache.filter(|_| run.crash_or_pause(server, end).is_none());
            (Pages::Missing, no_cache.into_iter().chain([outage]).collect())
        }
        _ if is_leased => (Pages::Missing, vec!["an unused lease blocks every fill".into()]),
        _ if no_cache.is_some() => (Pages::Slow, Vec::from_iter(no_cache)),
        _ => (Pages::Current, Vec::new()),
    }
}
