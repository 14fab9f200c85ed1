//! Tells what a shopper would get from each server in the state in which the run ends.

use super::obstacles::outage;
use crate::engine::protocol::{CACHE, DATABASE, SERVER_A, SERVER_B, cache, database};
use crate::kit::words::capitalize;
use crate::lesson::telling::Outcome;
use crate::sim::NodeId;
use crate::story::Run;

struct Harm {
    server: NodeId,
    /// The words for the cell, in at most 10 characters.
    brief: &'static str,
    pages: &'static str,
    cause: String,
}

pub(super) fn outcome(run: &Run) -> Outcome {
    let on_one = |harm: &Harm| {
        format!("Later shoppers on {} would get {}.", run.trace.name(harm.server), harm.pages)
    };
    let (result, mut cause, cell) = match [SERVER_A, SERVER_B].map(|server| harm(run, server)) {
        [None, None] => (
            "Later shoppers would get the current price.".to_string(),
            "In the end, both servers reach everything that they need.".to_string(),
            "Get their pages".to_string(),
        ),
        [Some(harm), None] | [None, Some(harm)] => {
            let cell = format!("{}: {}", run.trace.name(harm.server), harm.brief);
            (on_one(&harm), harm.cause, cell)
        }
        [Some(a), Some(b)] => {
            let (result, cell) = if a.brief == b.brief {
                (format!("Later shoppers would get {}.", a.pages), capitalize(a.brief))
            } else {
                (
                    format!("{} Those on Server B would get {}.", on_one(&a), b.pages),
                    mixed_cell([a.brief, b.brief]).to_string(),
                )
            };
            let cause =
                if a.cause == b.cause { a.cause } else { format!("{} {}", a.cause, b.cause) };
            (result, cause, cell)
        }
    };
    if lacks_copy(run, SERVER_A) || lacks_copy(run, SERVER_B) {
        cause += " The cache has no copy to fall back on.";
    }
    Outcome::new(run.trace.last(), result)
        .because(cause)
        .row("shop", "Later shoppers", &cell)
        .lasting()
}

/// Whether `server` reaches only the cache in the end, and that is empty.
fn lacks_copy(run: &Run, server: NodeId) -> bool {
    let reaches = |store| outage(run, server, store, run.trace.last()).is_none();
    let is_empty = cache(run.end.world).is_some_and(|cache| cache.entry.is_none());
    run.settings.cache && is_empty && reaches(CACHE) && !reaches(DATABASE)
}

/// Returns the cell for two servers that suffer in different ways.
fn mixed_cell(briefs: [&str; 2]) -> &'static str {
    match (briefs.contains(&"old price"), briefs.contains(&"no pages")) {
        (true, true) => "Stale or no pages",
        (true, false) => "Stale or slow pages",
        (false, true) if briefs.contains(&"slow pages") => "Slow or no pages",
        (false, true) => "Some get nothing",
        (false, false) => "Some pages slow",
    }
}

fn harm(run: &Run, server: NodeId) -> Option<Harm> {
    let (end, world) = (run.trace.last(), run.end.world);
    let no_cache = outage(run, server, CACHE, end).filter(|_| run.settings.cache);
    let cache = cache(world).filter(|_| no_cache.is_none());
    let copy = cache.and_then(|cache| cache.entry);
    let is_leased = run.settings.leases && cache.is_some_and(|cache| !cache.tokens.is_empty());
    let (brief, pages, cause) = match outage(run, server, DATABASE, end) {
        _ if copy.is_some_and(|copy| copy != database(world).price) => {
            ("old price", "a stale price", "the cache's old copy never expires".to_string())
        }
        Some(outage) if copy.is_some() => ("read-only", "a price that cannot be changed", outage),
        Some(outage) => ("no pages", "no page", outage),
        None if is_leased => ("no pages", "no page", "an unused lease blocks every fill".into()),
        None => ("slow pages", "pages only after a timeout", no_cache?),
    };
    Some(Harm { server, brief, pages, cause: capitalize(&format!("{cause}.")) })
}
