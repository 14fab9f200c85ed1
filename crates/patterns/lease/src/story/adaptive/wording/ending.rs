//! The sentences of the story's last part. `story/adaptive/ending.rs` gathers their facts.

use crate::checks::history::{StaleTrade, StaleWrite};
use crate::text::{node, price};
use lesson::kit::words::{english_list, pluralize};
use sim::NodeId;

/// A request that had no effect. An update has its node and its price.
#[derive(Copy, Clone, Debug)]
pub(crate) enum Failure {
    NoLease(NodeId, i64),
    Dropped(NodeId, i64),
    Fenced(NodeId, i64),
    NotApplied(NodeId, i64),
    /// A request for the price from the trader with this number.
    NoPrice(u16),
}

pub(crate) fn failure(failure: Failure) -> String {
    match failure {
        Failure::NoLease(who, to) => {
            format!("{} had no lease, so it rejected the change to {}.", node(who), price(to))
        }
        Failure::Dropped(who, to) => {
            format!("{} lost the lease before it could write {}.", node(who), price(to))
        }
        Failure::Fenced(who, to) => {
            format!("The store rejected the write of {} from {}.", price(to), node(who))
        }
        Failure::NotApplied(who, to) => {
            format!("The change to {} at {} never took effect.", price(to), node(who))
        }
        Failure::NoPrice(trader) => format!("Trader {trader} asked for a price and got none."),
    }
}

/// Counts the failed requests of each kind.
pub(crate) fn failures(all: &[Failure]) -> String {
    let reads = all.iter().filter(|it| matches!(it, Failure::NoPrice(_))).count();
    let kinds = [(all.len() - reads, "price change"), (reads, "trade")];
    let kinds = kinds.into_iter().filter(|(count, _)| *count > 0);
    format!(
        "{} failed.",
        english_list(&kinds.map(|(n, noun)| pluralize(n as u64, noun)).collect::<Vec<_>>())
    )
}

pub(crate) fn stale_trades(
    StaleTrade { paid, is, .. }: StaleTrade,
    count: u32,
    off: i64,
) -> String {
    match count {
        1 => format!(
            "A trader bought at an outdated price, {} instead of {}.",
            price(paid),
            price(is)
        ),
        _ => format!("{count} trades used an outdated price and were off by {}.", price(off)),
    }
}

/// Like [`stale_trades`], if the trader paid the newer price and the store had the outdated one.
pub(crate) fn trades_after_overwrite(first: StaleTrade, count: u32, off: i64) -> String {
    let text = format!(
        "A trader paid {} while the store had an outdated price, {}.",
        price(first.paid),
        price(first.is)
    );
    if count == 1 {
        return text;
    }
    format!("{text} In all, {count} trades were off by {}.", price(off))
}

pub(crate) fn overwrote(write: StaleWrite) -> String {
    format!("An outdated write of {} overwrote a newer price.", price(write.price))
}

/// Describes the price history. `older` is the first of `count` prices that are out of order.
pub(crate) fn out_of_order((older, newer): (i64, i64), count: u32) -> String {
    match count {
        1 => format!(
            "The price history is out of order: {} comes after the newer {}.",
            price(older),
            price(newer)
        ),
        _ => format!("The price history has {count} prices out of order."),
    }
}

pub(crate) fn stranded(who: NodeId) -> String {
    format!("{} never heard from a coordinator, so it could not get the lease.", node(who))
}

pub(crate) fn final_state(stored: i64, holders: &[NodeId]) -> String {
    let names: Vec<String> = holders.iter().copied().map(node).collect();
    let holds = match holders {
        [] => "no node holds".to_string(),
        [_] => format!("{} holds", english_list(&names)),
        _ => format!("{} hold", english_list(&names)),
    };
    format!("The price is now {}, and {holds} the lease.", price(stored))
}

/// Describes the distinct prices in the nodes' own copies.
pub(crate) fn final_copies(prices: &[i64]) -> String {
    let all: Vec<String> = prices.iter().copied().map(price).collect();
    match &all[..] {
        [one] => format!("Every node's copy says {one}."),
        _ => format!("The nodes' copies still differ: {}.", english_list(&all)),
    }
}
