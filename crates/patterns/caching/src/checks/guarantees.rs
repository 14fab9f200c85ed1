//! The guarantees: their wording, their checks, and the settings that promise them.

use super::excuses;
use crate::Caching;
use crate::engine::algorithm::Line;
use crate::engine::cache::LEASE;
use crate::engine::protocol::{SERVER_A, SERVER_B, cache, server};
use crate::engine::server::Phase;
use crate::settings::OnWrite;
use lesson::kit::guarantees::{GuaranteeResult, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::Always;
use sim::{Status, World};

pub(crate) const FRESH: &str = "fresh";
pub(crate) const BOUNDED: &str = "bounded";
pub(crate) const NO_STALE_SET: &str = "no_stale_set";
pub(crate) const ONE_FILL: &str = "one_fill";
pub(crate) const ANSWERED: &str = "answered";

pub(crate) const GUARANTEES: Guarantees<Caching> = guarantees![
    Guarantee::new(
        FRESH,
        "No read shows a price that was replaced before it began",
        "Once the database has saved a new price, no later read shows an older one. Every write \
         replaces the price, even with the same amount.",
    )
    .reported("a read showed a stale price", "no read has shown a stale price")
    .checked(|id| guarantee(id, Always, check_fresh).of_history().promised_if(has_no_cache)),
    Guarantee::new(
        BOUNDED,
        "No hit is stale by more than the TTL plus 1\u{a0}s",
        "A fill may take up to 1\u{a0}s, and its copy then lives for one TTL. Without a TTL, only \
         the 1\u{a0}s is allowed.",
    )
    .reported("a stale price stayed too long", "no stale price has stayed too long")
    .checked(|id| guarantee(id, Always, check_bounded).of_history().promised_if(has_ttl))
    .excused(excuses::stale_hit),
    Guarantee::new(
        NO_STALE_SET,
        "The cache keeps no price older than a write it was told of",
        "Once a write is saved and its Delete or Update has arrived, no older price returns.",
    )
    .reported("an old price undid a Delete or Update", "no Delete or Update has been undone")
    .checked(|id| guarantee(id, Always, check_no_stale_set).promised_if(has_leases_and_deletes)),
    Guarantee::new(
        ONE_FILL,
        "Only one miss at a time may refill the cache (no stampede)",
        "A lease ends with a fill, a Delete or an Update, or after 1\u{a0}s, even if its query is \
         still running. Without leases, a miss may refill the cache until its Set arrives.",
    )
    .exported_as("The cache sends one reader at a time to the database")
    .reported("several misses were open at once", "no two refills have overlapped")
    .ranked(1)
    .checked(|id| guarantee(id, Always, check_one_fill).promised_if(has_leases)),
    Guarantee::new(
        ANSWERED,
        "Every read that a server takes gets a price, unless that server crashes",
        "No read reaches its timeout of 3\u{a0}s, even if the cache or the other server crashes. A \
         server takes no read while it is down or paused.",
    )
    .exported_as("Every read gets a price, unless its server crashes")
    .reported("not every read got a price in time", "no read has timed out")
    .checked(|id| guarantee(id, Always, check_answered).of_history())
    .excused(excuses::unanswered),
];

fn has_no_cache(settings: &Caching) -> GuaranteeResult {
    require(!settings.cache, "the cache learns of a write only after the database, if at all")
}

fn has_ttl(settings: &Caching) -> GuaranteeResult {
    require(settings.cache, "there is no cache")?;
    require(settings.ttl.is_some(), "without a TTL, a stale copy can stay forever")
}

fn has_leases(settings: &Caching) -> GuaranteeResult {
    require(settings.cache, "there is no cache")?;
    require(settings.leases, "without leases, any reader may fill the cache at any time")
}

fn has_leases_and_deletes(settings: &Caching) -> GuaranteeResult {
    has_leases(settings)?;
    match settings.on_write {
        OnWrite::Delete => Ok(()),
        OnWrite::Update => Err("two updates can reach the cache in the wrong order".into()),
        OnWrite::Nothing => Err("the cache is never told of a write".into()),
    }
}

fn check_fresh(_: &Caching, world: &World<Caching>) -> GuaranteeResult {
    let Some(price) = world.history().stale_read else { return Ok(()) };
    Err(format!("a read showed ${price}, which a write had replaced before the read began"))
}

fn check_bounded(settings: &Caching, world: &World<Caching>) -> GuaranteeResult {
    let Some((price, staleness)) = world.history().latest_hit else { return Ok(()) };
    if staleness.0 <= settings.ttl.unwrap_or_default().0 + LEASE.0 {
        return Ok(());
    }
    Err(format!("a hit returned ${price}, which had been replaced {staleness} earlier"))
}

fn check_no_stale_set(_: &Caching, world: &World<Caching>) -> GuaranteeResult {
    let Some(copy) = cache(world).and_then(|cache| cache.entry) else { return Ok(()) };
    let Some(price) = world.history().known_replacement(copy) else { return Ok(()) };
    Err(format!("the cache was told of the write of ${price}, but holds an older copy of ${copy}"))
}

fn check_one_fill(settings: &Caching, world: &World<Caching>) -> GuaranteeResult {
    let tokens = cache(world).map_or(0, |cache| cache.tokens.len());
    let stores_any_set = !settings.leases || !settings.is_on(Line::CheckToken);
    let has_overlap = tokens > 1
        || (stores_any_set && querying_misses(world) > 1)
        || world.history().fills.has_overlap;
    require(!has_overlap, "a second Get missed before the first miss was filled")
}

/// Returns the number of reads that will send a Set once the database has answered.
fn querying_misses(world: &World<Caching>) -> usize {
    let live = [SERVER_A, SERVER_B].into_iter().filter(|id| world.slot(*id).status != Status::Down);
    let phases = live.flat_map(|id| server(world, id).reads.values());
    phases.filter(|phase| matches!(phase, Phase::Querying(Some(_)))).count()
}

fn check_answered(_: &Caching, world: &World<Caching>) -> GuaranteeResult {
    require(!world.history().has_timeout, "a running server left a shopper without a price")
}

/// A read at a server that stays paused never even times out.
pub(crate) fn violation_at_end(world: &World<Caching>, id: &str) -> Option<String> {
    let is_broken = id == ANSWERED && excuses::has_paused_read(world);
    is_broken.then(|| "a paused server left a shopper without a price".to_string())
}
