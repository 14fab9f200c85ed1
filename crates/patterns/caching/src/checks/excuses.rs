//! The faults and loads that excuse a violation. None excuses the harm of a rule that is off.

use super::open_reads::Journey;
use crate::Caching;
use crate::engine::algorithm::Line;
use crate::engine::cache::LEASE;
use crate::engine::database::QUERY_TIME;
use crate::engine::protocol::{DATABASE, cache};
use crate::engine::server::READ_TIMEOUT;
use sim::{Span, Status, Time, World};

/// The longest time from a Wait to a price, if the next Get is lost and the database is idle.
const AFTER_WAIT: Span = Span::ms(600);

/// Excuses a stale hit if it is within the bound without the time that faults have added.
pub(crate) fn stale_hit(settings: &Caching, world: &World<Caching>) -> Option<String> {
    let history = world.history();
    let timing = history.timing.0;
    let ttl = settings.ttl.unwrap_or_default();
    let (_, staleness) = history.latest_hit?;
    let excess = staleness.0.saturating_sub(ttl.0 + LEASE.0);
    let late = timing.stale_on_arrival.0.saturating_sub(LEASE.0);

    let mut by_delay = 0;
    let mut by_timers = 0;
    // Only leases limit the time that a fill takes, and nothing limits that of an Update.
    if !settings.leases || timing.is_update {
        by_delay = late;
    } else if !settings.is_on(Line::LeaseExpiry) || !settings.is_on(Line::CheckToken) {
        by_timers = late.min(timing.pause.0);
    } else if history.is_cache_unpunctual {
        by_timers = late;
    }
    if history.is_cache_unpunctual && settings.is_on(Line::Expire) {
        by_timers += timing.age.0.saturating_sub(ttl.0);
    }

    if excess == 0 || by_delay + by_timers < excess {
        None
    } else if by_delay >= by_timers {
        Some(format!("the price had been stale for over {LEASE} when it reached the cache"))
    } else {
        Some("the cache was paused, or its clock was changed".into())
    }
}

pub(crate) fn has_paused_read(world: &World<Caching>) -> bool {
    world.history().open_reads.0.ids().any(|read| world.slot(read.node).status == Status::Paused)
}

/// Excuses a read without a price.
pub(crate) fn unanswered(settings: &Caching, world: &World<Caching>) -> Option<String> {
    if world.history().has_timeout {
        return timeout(settings, world);
    }
    has_paused_read(world).then(|| "the read's server stays paused".to_string())
}

/// Excuses a timeout by what its read was waiting for.
fn timeout(settings: &Caching, world: &World<Caching>) -> Option<String> {
    let (read, now) = world.history().open_reads.0.timeout?;
    let is_stampede = !settings.is_on(Line::Wait) && read.has_lease && is_far_back(read);
    let is_locked_out = !settings.is_on(Line::LeaseExpiry) && awaited_old_lease(world, read, now);
    if is_stampede || is_locked_out {
        return None;
    }
    let why = match world.slot(DATABASE).status {
        _ if is_far_back(read) => "more queries were in line than the database can answer in time",
        _ if waited_until(read, now) => "no lease holder filled the cache in time",
        Status::Down => "no price arrived, and the database was down",
        Status::Paused => "no price arrived, and the database was paused",
        Status::Up if now.since(read.began) < READ_TIMEOUT => {
            "no price arrived before the server's fast clock ended the wait"
        }
        Status::Up => "a fault lost or delayed a message that the read needed",
    };
    Some(why.into())
}

/// Whether the line at the database takes most of the read's time, and all that is left of it.
fn is_far_back(read: Journey) -> bool {
    let Some((queued, place)) = read.queued else { return false };
    // One more turn covers the reply's way back.
    let line = Span(QUERY_TIME.0 * u64::from(place + 1));
    2 * line.0 > READ_TIMEOUT.0 && queued.after(line) > read.began.after(READ_TIMEOUT)
}

fn waited_until(read: Journey, now: Time) -> bool {
    read.last_wait.is_some_and(|wait| now.since(wait.time) <= AFTER_WAIT)
}

/// Whether the read lost its time to a lease that should have expired.
fn awaited_old_lease(world: &World<Caching>, read: Journey, now: Time) -> bool {
    let Some(wait) = read.last_wait else { return false };
    let is_latest = wait.granted == world.history().open_reads.0.last_grant;
    if is_latest && cache(world).is_some_and(|cache| !cache.tokens.is_empty()) {
        return now.since(wait.granted) > LEASE;
    }
    waited_until(read, now) && wait.time.since(wait.granted) > LEASE
}
