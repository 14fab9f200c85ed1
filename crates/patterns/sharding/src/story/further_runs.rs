//! The run that follows chapter 3, in which a cache answers the requests for the hot cart.

use super::Run;
use super::facts::traffic::{Traffic, event_at};
use super::phrases::{busiest_node, marked, of_the_carts, rate};
use crate::Sharding;
use crate::engine::message::Note;
use lesson::telling::{Further, Telling};
use sim::Span;

pub(super) const WITH_A_CACHE: &str = "copy-or-split";

pub(super) const FURTHER_RUNS: &[Further<Sharding>] = &[Further::new(
    WITH_A_CACHE,
    180,
    "Play it with a cache",
    "nodes=4&traffic=24&hot=50%&latency=constant&cache=on",
    with_a_cache,
)
.opening_with("This is a new run, with the same traffic and a cache.")];

/// Number of cache hits until the part is shown, by when the first queue is gone.
const HITS_SHOWN: usize = 6;

fn with_a_cache(run: &Run, story: &mut Telling) -> Option<()> {
    let Sharding { settings, hashing } = run.settings;
    if !settings.cache || settings.hot == 0 {
        return without_hits(run, story);
    }
    let hits = run.events_with_note(|note| matches!(note, Note::Cached { .. }));
    let traffic = Traffic::at(run, *hits.iter().take(HITS_SHOWN).max()?)?;
    let part = story.part(WITH_A_CACHE, traffic.at, "Cache the hot cart").focus(&["app", "inset"]);
    part.say("With a cache, its own copy of the cart, the [[app server]] answers the fans itself.");
    let (node, load) = traffic.busiest;
    if load.is_overloaded() && settings.carts > 1 {
        let carts = of_the_carts(run, hashing.owned(traffic.nodes, node).count());
        part.say(format!(
            "But {} owns {carts}, so the other shoppers still overload it with {}.",
            marked(node),
            rate(load)
        ));
    } else {
        part.say(
            "That helps only reads. Data with many writes is stored in pieces, on several nodes.",
        );
    }
    part.button("See the same traffic without a hot key", "nodes=4&traffic=24").detail(
        "With several app servers, a cache may be out of date, because it misses the writes that \
         go through the others. The parts of a split key go to different nodes, and a read \
         combines them. Copies of a hot key on several nodes (replicas) can share its reads, as a \
         cache does. Sharding alone does not protect against crashes: each cart is on one node, so \
         real systems also replicate every shard.",
    );
    Some(())
}

/// Tells a run that has no cache, or no fans.
fn without_hits(run: &Run, story: &mut Telling) -> Option<()> {
    let traffic = Traffic::at(run, event_at(run, Span::seconds(1)))?;
    let cause = if run.settings.settings.cache {
        "With “Hot cart's share” set to 0%, no cart has fans, so caching one cart saves little."
    } else {
        "With “Cache” off, the [[app server]] sends every request to the cart’s owner."
    };
    let part = story.part(WITH_A_CACHE, traffic.at, "The nodes do the work").focus(&["inset"]);
    part.say(cause).say(busiest_node(&traffic));
    Some(())
}
