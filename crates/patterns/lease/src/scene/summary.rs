//! Writes the scene's summary for screen readers.

use super::{SceneContext, coordinator};
use crate::text::{node, price, role};
use sim::Status;

pub(super) fn summary(ctx: &SceneContext<'_>) -> String {
    let (lease, trace) = (ctx.lease, ctx.shot.trace);
    let mut sentences = Vec::new();
    for id in lease.clients().filter(|id| ctx.shot.status(*id) != Status::Down) {
        let client = ctx.client(id);
        if let Some(held) = client.holding.filter(|_| ctx.holders.contains(&id)) {
            sentences.push(format!("{} holds the lease with token {}.", node(id), held.token));
        } else if let Some(copy) = client.copied.filter(|_| !lease.is_leased()) {
            sentences.push(format!("{} shows {}.", node(id), price(copy.price)));
        }
    }
    if let Some(id) = lease.coordinator_ids().next().filter(|_| ctx.holders.is_empty()) {
        let record = &coordinator::record_view(ctx, id).wordings[0];
        sentences.push(format!("No node uses the lease. {}: {record}.", trace.name(id)));
    }
    sentences.push(format!("The store has {}.", price(ctx.store().price)));
    if let Some((_, newer)) = ctx.shot.world.history().ledger().last_inversion() {
        sentences.push(format!("It was stored after the newer {}.", price(newer)));
    }
    if let Some(late) = ctx.late_write {
        let (writer, replaced) = (node(late.by), price(late.replaced));
        sentences.push(format!("{writer} overwrote {replaced} without a valid lease."));
    }
    for (number, trade) in (1..).zip(ctx.trades) {
        sentences.extend(trade.map(|trade| {
            let remark = if trade.is_stale() { ", an outdated price" } else { "" };
            format!("{} paid {}{remark}.", role::trader(number), price(trade.paid))
        }));
    }
    sentences.join(" ")
}
