//! The metrics of a run, such as the time to converge, the error in the recorded stock and the
//! bytes that syncs send. Also predicts the size of a record's vectors.

use super::guarantees::all_warehouses;
use crate::engine::message::{Message, ShownStock};
use crate::{CausalContext, Mistake, Resolve, Scheme, VersionVectors, Workload, text};
use lesson::statement::Unit::Count;
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run, TheoreticalMean, message_bytes};
use sim::{NodeId, Status, World};

/// The sentences that report metrics in a run's verdict and in the goals of exercises.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement(
        "stock_least",
        Count("item", "items"),
        "the lowest stock shown at the end is {}",
    )
    .if_unmeasured("no warehouse shows a stock at the end"),
    metric_statement("conflicts", Count("conflict", "conflicts"), "the syncs found {}")
        .if_zero("no sync has found a conflict yet"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] = &[
    ("there was no write, or the records never agreed", &["converge_ms"]),
    ("no warehouse was up at the end", &["stock_least", "stock_most", "stock_off", "vector_bytes"]),
    ("no record was sent", &["sync_vector_bytes"]),
];

/// Returns the metrics of a run. The stock metrics consider only the warehouses that are up at the
/// end.
pub(crate) fn metrics(lesson: &VersionVectors, run: &Run<'_, VersionVectors>) -> Vec<Metric> {
    let (world, history) = (run.world, run.world.history());
    let expected = history.true_stock(lesson.opening);
    let up = || {
        let up = |id: &_| world.is_up(*id);
        lesson.ids().filter(up).filter_map(|id| Some((id, world.node(id).as_warehouse()?)))
    };
    let shown = || {
        up().flat_map(|(id, one)| match lesson.shown_stock(one, id) {
            ShownStock::One(stock) => vec![stock],
            ShownStock::Open(stocks) => stocks,
        })
    };
    let converged = match (history.last_write_at(), history.changed_at()) {
        (Some(written), Some(changed)) if records_agree(lesson, world) => {
            Some(changed.since(written).as_ms())
        }
        _ => None,
    };
    let mean = |all: Vec<u64>| {
        (!all.is_empty()).then(|| all.iter().sum::<u64>() as f64 / all.len() as f64)
    };
    let sent = || run.envelopes.iter().filter(|one| one.copy_of.is_none()).map(|one| &one.message);
    let sync = || sent().filter(|message| message.is_sync());
    let has_record =
        |message: &&Message| matches!(message, Message::Sync { .. } | Message::Back { .. });
    let number = |count: u64| Some(count as f64);
    let stock = |stock: i64| stock as f64;
    let values = [
        converged,
        number(history.movement_count()),
        Some(stock(expected)),
        shown().min().map(stock),
        shown().max().map(stock),
        shown().map(|one| (one - expected).abs()).max().map(stock),
        number(history.losses().into()),
        number(history.conflicts().into()),
        number(history.false_conflicts().into()),
        number(history.max_versions().into()),
        mean(up().map(|(_, one)| one.record.vector_bytes()).collect()),
        mean(sync().filter(has_record).map(Message::vector_bytes).collect()),
        number(sync().count() as u64),
        number(sync().map(message_bytes::<VersionVectors>).sum()),
    ];
    let named = text::METRICS.iter().zip(values);
    named.map(|((name, label), value)| Metric::new(name, label, value)).collect()
}

/// Whether the records are equal. Crashed warehouses are left out if two others remain to compare.
fn records_agree(lesson: &VersionVectors, world: &World<VersionVectors>) -> bool {
    let is_live = |id: &NodeId| world.slot(*id).status != Status::Down;
    let live = lesson.ids().filter(is_live).count();
    let compared = all_warehouses(lesson, world).filter(|(id, _)| live < 2 || is_live(id));
    let mut records = compared.map(|(_, warehouse)| &warehouse.record);
    let first = records.next();
    records.all(|record| Some(record) == first)
}

/// Returns the expected value of the `vector_bytes` metric. There is a prediction only for settings
/// in which every warehouse writes and a final write replaces all versions. For other settings the
/// result is empty.
///
/// The one remaining vector takes 12 bytes per warehouse. Under last-writer-wins, the timestamp and
/// its writer take 12 bytes in total.
pub(crate) fn theory(lesson: &VersionVectors) -> Vec<TheoreticalMean> {
    let settles = lesson.workload == Workload::Busy
        && lesson.sync.is_some()
        && lesson.context == CausalContext::Keep
        && (lesson.resolve != Resolve::KeepSiblings || lesson.scheme == Scheme::LastWriterWins)
        && lesson.mistake == Mistake::None
        && lesson.off.is_empty()
        && lesson.prune.is_none();
    if !settles {
        return Vec::new();
    }
    let (mean, derivation) = match lesson.scheme {
        Scheme::LastWriterWins => (12.0, text::TIMESTAMP_SIZE_SOURCE),
        Scheme::VersionVector | Scheme::Dotted => {
            (12.0 * f64::from(lesson.warehouses), text::VECTOR_SIZE_SOURCE)
        }
    };
    vec![TheoreticalMean { metric: "vector_bytes", mean, derivation }]
}
