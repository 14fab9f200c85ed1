//! Decides when the story narrates a price jump, a replica's missed update, a result with old
//! prices, or a sale of shares. After a costly sale, it suggests a freshness bound: a maximum age
//! for prices.

use super::results::result_caption;
use super::wording::{self, Parallelism};
use super::{Now, computed_result, note, received_result};
use crate::engine::algorithm::{Line, broken_rules};
use crate::engine::answer::{Answer, Read};
use crate::engine::message::{Command, Message, Note};
use crate::{Moment, text};
use sim::{DeliveryStatus, Lines, Span, Status};

/// Narrates a lost price update.
pub(super) fn update_lost(now: &Now) -> Option<String> {
    let (_, to, message) = now.lost_message()?;
    let Message::Replicate { ticks, .. } = message else { return None };
    let feed = now.protocol.feed_of(to)?;
    let version = now.world.node(to).source()?.ticks.len();
    let is_missed = now.world.is_up(to) && ticks.len() > version;
    is_missed.then(|| wording::update_lost(&now.protocol.source_name(feed)))
}

pub(super) fn jump(now: &Now) -> Option<String> {
    note(now, |_, note| match note {
        Note::Ticked { source, jump, .. } if *jump != 0 => {
            Some(wording::jump(&now.protocol.source_name(*source), *jump))
        }
        _ => None,
    })
}

/// If a result has prices from before a price jump, returns their feed and their age.
pub(crate) fn outdated_feed(now: &Now, result: &Answer) -> Option<(u8, Span)> {
    let read = result.reads.iter().find(|read| misses_jump(now, read))?;
    Some((read.source, result.finished_at.since(read.as_of)))
}

/// Like `outdated_feed`, but only for prices on which the result depends.
pub(super) fn misleading_feed(now: &Now, result: &Answer) -> Option<(u8, Span)> {
    let mut reads = result.reads.iter().filter(|read| now.protocol.depends_on(result, read));
    let read = reads.find(|read| misses_jump(now, read))?;
    Some((read.source, result.finished_at.since(read.as_of)))
}

fn misses_jump(now: &Now, read: &Read) -> bool {
    let latest = now.world.history().version(read.source, u32::MAX);
    latest.iter().skip(read.version as usize).any(|tick| tick.jump != 0)
}

fn is_primary_down(now: &Now, feed: u8) -> bool {
    now.world.slot(now.protocol.replica(feed, 0)).status == Status::Down
}

/// Returns the situation in which a result has old prices. The story tells one result for each.
pub(super) fn occasion_of_old_prices(now: &Now) -> Option<&'static str> {
    let (feed, _) = misleading_feed(now, computed_result(now)?)?;
    Some(match now.world.history().stats.sold {
        _ if is_primary_down(now, feed) => "after a crash",
        0 => "before a sale",
        _ => "after a sale",
    })
}

pub(super) fn old_prices(now: &Now) -> Option<String> {
    let (result, (outdated, _)) = note(now, |_, note| match note {
        Note::Answered { answer } => Some((&**answer, outdated_feed(now, answer)?)),
        _ => None,
    })?;
    let Some((feed, age)) = misleading_feed(now, result) else {
        return Some(wording::unused_old_prices(&now.protocol.source_name(outdated)));
    };
    let history = now.world.history();
    // Compare the total with the total at current prices only if the result has no other error.
    // Otherwise, old prices would not be the only cause of the difference. Without rows, the total
    // does not depend on prices.
    let is_right =
        !result.rows.rows().is_empty() && now.protocol.check_result(result, history).is_ok();
    let current = now.protocol.current_total(result, history).filter(|_| is_right);
    let is_reported = result.stale.contains(&feed);
    let name = now.protocol.source_name(feed);
    let mut text = wording::old_prices(&name, age, result.total.zip(current), is_reported);
    if is_primary_down(now, feed) {
        text += wording::PRIMARY_DOWN;
    }
    Some(text)
}

pub(super) fn sells(now: &Now) -> Option<String> {
    let it = now.protocol;
    let (_, Command::Sell(at)) = now.command()? else { return None };
    let exchange = it.replica(it.source_of(*at), 0);
    note(now, |_, note| match note {
        Note::Sells { shares, symbol, expected } => {
            Some(wording::sells(*shares, symbol, *expected, &it.node_in_sentence(exchange)))
        }
        Note::NothingToSell => Some(wording::NOTHING_TO_SELL.to_string()),
        _ => None,
    })
}

pub(super) fn pays(now: &Now) -> Option<String> {
    let (it, exchange) = (now.protocol, now.delivered_message()?.0);
    note(now, |_, note| match note {
        Note::Sold { expected, paid, .. } if it.misread_feed() == Some(it.source_of(exchange)) => {
            Some(text::formats::sale(*expected, *paid))
        }
        Note::Sold { shares, expected, paid, answer, .. } => {
            Some(wording::pays(*shares, *expected, *paid, preventing_bound(now, answer)))
        }
        _ => None,
    })
}

/// Returns a freshness bound that would have prevented this sale at a stale price, if there is one.
///
/// Such a bound exists only if a replica served the prices while its primary already had newer
/// ones. The returned value is the age of those prices when the query arrived, rounded down to a
/// tenth of a second.
fn preventing_bound(now: &Now, result: &Answer) -> Option<Span> {
    let (exchange, history) = (now.delivered_message()?.0, now.world.history());
    let source = now.protocol.source_of(exchange);
    let read = result.reads.iter().find(|read| read.source == source)?;
    let next = *history.version(source, u32::MAX).get(read.version as usize)?;
    // The rows must have been read from a replica for this query. Rows that the engine had before
    // the query arrived came from the cache.
    let is_replica_read =
        now.protocol.replica_of(read.from) > 0 && read.received_at >= result.started_at;
    // A bound helps only if the replica reports the true age of its data, and rejects sub-queries
    // when the data is too old. Both of these rules must therefore be on.
    let rules = Lines::from(Line::RejectOld).with(Line::TimeAtSource.into());
    let is_enforced = !broken_rules(now.protocol).intersects(rules);
    let would_bound_apply = now.protocol.cut == Moment::Latest && !history.skewed && is_enforced;
    let tenth = 100_000;
    let age = Span(result.started_at.since(read.as_of).0 / tenth * tenth);
    (is_replica_read && would_bound_apply && next.at <= result.started_at && age > Span(0))
        .then_some(age)
}

/// Narrates a replica receiving the updates that it had missed.
pub(super) fn catches_up(now: &Now) -> Option<String> {
    let (_, to, message) = now.delivered_message()?;
    let Message::Replicate { ticks, .. } = message else { return None };
    let feed = now.protocol.feed_of(to)?;
    let lost =
        now.envelopes.iter().filter_map(|envelope| match (&envelope.message, &envelope.status) {
            (Message::Replicate { ticks, .. }, DeliveryStatus::Lost(..))
                if envelope.name.to == to =>
            {
                Some(ticks.len())
            }
            _ => None,
        });
    let has_all = lost.max().is_some_and(|most| most <= ticks.len());
    has_all.then(|| wording::catches_up(&now.protocol.source_name(feed)))
}

/// Whether the manager receives a result after a sale, with prices from after every jump.
pub(super) fn follows_sale(now: &Now) -> bool {
    let has_sold = now.world.history().stats.sold > 0;
    has_sold && received_result(now).is_some_and(|result| outdated_feed(now, result).is_none())
}

pub(super) fn result_after_sale(now: &Now) -> Option<String> {
    let result = received_result(now).filter(|_| follows_sale(now))?;
    Some(result_caption(now, result, Parallelism::NoRemark))
}

/// Returns the read through which this step's result includes a price jump, if it misses none.
pub(super) fn read_after_jump<'m>(now: &Now<'m>) -> Option<&'m Read> {
    let result = computed_result(now).filter(|result| outdated_feed(now, result).is_none())?;
    result.reads.iter().filter(|read| result.uses(read)).find(|read| {
        now.world.history().version(read.source, read.version).iter().any(|tick| tick.jump != 0)
    })
}

/// Narrates a result that includes a price jump. After a sale, the part `again` does that.
pub(super) fn new_prices(now: &Now) -> Option<String> {
    let it = now.protocol;
    let read = read_after_jump(now).filter(|_| now.world.history().stats.sold == 0)?;
    Some(wording::new_prices(&it.source_name(read.source), &it.node_in_sentence(read.from)))
}
