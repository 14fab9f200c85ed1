//! The status line above the scene in free play, such as "Blocked: 2 banks are in doubt".

use super::SceneContext;
use crate::checks::balances::bank_states;
use crate::checks::lock_waits::{deadlock, lock_waits};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::money;
use crate::text::Names;
use lesson::draw::{Color, things};
use lesson::kit::words::pluralize;

/// Returns the status line's text and color.
pub(super) fn verdict(ctx: &SceneContext<'_>) -> (String, Color) {
    let banks = bank_states(ctx.lesson, ctx.shot.world);
    let blocked = banks.iter().filter(|(id, it)| it.held.keys().any(|tx| ctx.has_asked(*id, *tx)));
    let locked = banks.iter().filter(|(_, bank)| bank.lock.is_some()).count() as u64;
    let outage = things::outage_label(ctx.shot.status(COORDINATOR));
    let history = ctx.shot.world.history();
    let name = |tx| Names::Words(ctx.lesson, history).numbered(tx);
    let waits = lock_waits(&banks, history);
    let cycle = waits.iter().find_map(|wait| deadlock(&waits, wait.tx)).map(|it| {
        format!("Deadlock: {} and {}", name(it.tx.min(it.holder)), name(it.tx.max(it.holder)))
    });
    let first = waits.first().map(|it| format!("{} waits for {}", name(it.tx), name(it.holder)));
    if let (0, None, Some(text)) = (ctx.missing_money(), outage, cycle.or(first)) {
        return (text, Color::Warn);
    }
    match (ctx.missing_money(), blocked.count() as u64, outage) {
        (missing @ 1.., ..) => (format!("{} is gone", money(missing)), Color::Bad),
        (extra @ ..=-1, ..) => (format!("The bank has {} too much", money(-extra)), Color::Bad),
        (_, blocked @ 1.., _) => {
            (format!("Blocked: {} in doubt", pluralize(blocked, "bank")), Color::Warn)
        }
        (.., Some((word, ..))) => (format!("The coordinator has {word}"), Color::Warn),
        _ if locked > 0 => (format!("{} locked", pluralize(locked, "account")), Color::Request),
        _ => ("No money is lost".to_string(), Color::Answer),
    }
}
