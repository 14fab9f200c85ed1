//! Writes the status line above the scene. The line names a current problem, such as a trader who
//! paid too much, or two nodes that both hold the lease. If there is no problem, the line shows the
//! safety margin, as in "Holder stops 1.7 s early".
//!
//! The margin is the time that remains on the lease when its holder stops using it.

use super::SceneContext;
use super::labels::{amount, seconds};
use crate::engine::algorithm::Line;
use crate::engine::safety_margin::margin_us;
use crate::text::{node, price, role};
use lesson::draw::Color;
use sim::time::TRUE_RATE_PPM;
use sim::{NodeId, Span};

/// Returns the status line and its color. It names any current problem, such as an outdated trade
/// or two holders. If there is none, it gives the safety margin at the current clock speeds.
pub(super) fn verdict(ctx: &SceneContext<'_>) -> (String, Color) {
    let lease = ctx.lease;
    let mut trades = (1..).zip(ctx.trades).filter_map(|(number, it)| Some((number, it?)));
    if let Some((number, trade)) = trades.find(|(_, trade)| trade.is_stale()) {
        if trade.is_overwritten {
            return ("A newer price was overwritten".to_string(), Color::Bad);
        }
        let (error, direction) = trade.error();
        return (
            format!("{} paid {} {direction}", role::trader(number), amount(error, 50.0)),
            Color::Bad,
        );
    }
    if !lease.is_leased() {
        if ctx.shot.world.history().ledger().last_inversion().is_some() {
            return ("A price is out of order".to_string(), Color::Bad);
        }
        let mut copies = lease.clients().filter_map(|id| ctx.client(id).copied);
        if copies.all(|copy| copy.price == ctx.price()) {
            return (format!("Every copy says {}", price(ctx.price())), Color::MutedText);
        }
        return ("The copies differ".to_string(), Color::Warn);
    }
    if let Some(late) = ctx.late_write {
        return (format!("{} overwrote the price", node(late.by)), Color::Bad);
    }
    if ctx.holders.len() > 1 {
        return (format!("{} nodes hold the lease", ctx.holders.len()), Color::Bad);
    }
    if !lease.steps_down() {
        return ("The holder never stops".to_string(), Color::Bad);
    }
    let Some((margin, length)) = margin(ctx) else {
        return ("The holder may stop too late".to_string(), Color::Warn);
    };
    match margin {
        ..0 => (format!("Holder stops {length} too late"), Color::Bad),
        0 => ("No safety margin".to_string(), Color::Warn),
        1.. if ctx.is_live() => holder_line(ctx),
        1.. if longest_pause(ctx) > margin => {
            ("A pause exceeds the safety margin".to_string(), Color::Warn)
        }
        1.. => (format!("Holder stops {length} early"), Color::Answer),
    }
}

/// Returns the safety margin at the current clock speeds: in microseconds, and its size as text.
/// Returns `None` if a rule that it depends on is off.
pub(super) fn margin(ctx: &SceneContext<'_>) -> Option<(i128, String)> {
    let lease = ctx.lease;
    if !lease.is_enabled(Line::OwnClock) || !lease.is_enabled(Line::CountFromRequest) {
        return None;
    }
    let rate = |id: NodeId| ctx.shot.world.slot(id).clock.rate_ppm();
    let fastest = lease.coordinator_ids().map(rate).max().unwrap_or(TRUE_RATE_PPM);
    let slowest = lease.clients().map(rate).min().unwrap_or(TRUE_RATE_PPM);
    let margin = margin_us(lease.lease, lease.term(), fastest, slowest);
    Some((margin, seconds(Span(u64::try_from(margin.unsigned_abs()).unwrap_or(u64::MAX)))))
}

/// Returns the longest of the nodes' latest pauses so far, in microseconds.
fn longest_pause(ctx: &SceneContext<'_>) -> i128 {
    let pauses = ctx.lease.clients().filter_map(|id| ctx.pause(id));
    let lengths = pauses.map(|(from, to)| to.unwrap_or(ctx.shot.now()).since(from).0);
    lengths.max().unwrap_or(0).into()
}

/// Returns the status line of free play, which names the holder.
fn holder_line(ctx: &SceneContext<'_>) -> (String, Color) {
    match ctx.holders.first() {
        Some(id) if ctx.shot.world.is_up(*id) => {
            (format!("{} holds the lease", node(*id)), Color::Answer)
        }
        Some(_) => ("The holder is paused".to_string(), Color::Warn),
        None => ("No node holds the lease".to_string(), Color::Warn),
    }
}
