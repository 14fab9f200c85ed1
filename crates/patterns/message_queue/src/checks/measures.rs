//! The metrics of a run, such as its peak lag, with the sentences that report them.

use super::guarantees::missing;
use crate::MessageQueue;
use crate::engine::broker::Broker;
use crate::engine::message::Order;
use crate::engine::protocol::Cluster;
use lesson::statement::Unit::{self, Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::Time;

const ORDERS: Unit = Count("order", "orders");

pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("parcels", Count("parcel", "parcels"), "the dock shipped {}")
        .if_zero("no parcel has shipped"),
    metric_statement("repeats", Count("repeat", "repeats"), "the dock received {}")
        .if_zero("no order reached the dock twice"),
    metric_statement("missing", ORDERS, "{} never shipped").if_zero("no order is missing"),
    metric_statement(
        "idle_packers",
        Count("packer", "packers"),
        "{} stood idle without a partition",
    )
    .if_zero("every packer had a partition"),
    metric_statement("finish_ms", Millis, "the last parcel shipped at {}")
        .if_unmeasured("no parcel has shipped"),
    metric_statement("overtakes", ORDERS, "{} shipped before an earlier one")
        .if_zero("no order overtook an earlier one"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[("no parcel was shipped", &["finish_ms"])];

pub(crate) fn metrics(settings: &MessageQueue, run: &Run<'_, MessageQueue>) -> Vec<Metric> {
    let world = run.world;
    let (counts, parcels) = (&world.history().counts.0, &world.dock().parcels);
    let count = |number: usize| Some(number as f64);
    let of_broker = |read: fn(&Broker) -> u32| Some(world.broker().map_or(0, read).into());
    let is_idle = |packer| world.broker().is_some_and(|it| it.load(packer) == 0);
    let idle = settings.packer_ids().filter(|packer| is_idle(*packer)).count();
    let finish = counts.last_parcel.map(|time| time.since(Time(0)).as_ms());
    vec![
        Metric::new("orders", "orders", count(world.shop().orders.len())),
        Metric::new("parcels", "parcels", count(parcels.len())),
        Metric::new("repeats", "repeats at the dock", Some(counts.repeats.into())),
        Metric::new("missing", "missing orders", count(missing(world).count())),
        Metric::new("dead_letters", "dead letters", of_broker(|it| it.dead_letters.len() as u32)),
        Metric::new("lag", "lag at the end", of_broker(Broker::lag)),
        Metric::new("peak_lag", "highest lag", Some(counts.peak_lag.into())),
        Metric::new("rebalances", "rebalances", of_broker(|it| it.generation - 1)),
        Metric::new("rejected_commits", "rejected commits", Some(counts.rejected_commits.into())),
        Metric::new("idle_packers", "packers without a partition", count(idle)),
        Metric::new("finish_ms", "time of the last parcel (ms)", finish),
        Metric::new("overtakes", "orders that overtook another", count(overtakes(parcels))),
    ]
}

/// Returns the number of orders that first shipped before an earlier order of any customer.
fn overtakes(parcels: &[Order]) -> usize {
    let firsts = (0..parcels.len()).filter(|at| !parcels[..*at].contains(&parcels[*at]));
    let (mut earliest, mut count) = (u32::MAX, 0);
    for number in firsts.rev().map(|at| parcels[at].number) {
        count += usize::from(number > earliest);
        earliest = earliest.min(number);
    }
    count
}
