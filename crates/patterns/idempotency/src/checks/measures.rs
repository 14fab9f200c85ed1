//! The metrics of a run, such as the number of requests sent, with their labels.

use crate::Idempotency;
use crate::engine::message::{Answer, Message};
use crate::engine::protocol::{phones, service, warehouse};
use lesson::statement::Unit::{Count, Millis};
use lesson::statement::{MetricStatement, MissingReason, metric_statement};
use lesson::{Metric, Run};
use sim::{DeliveryStatus, SortedSet, Span};

/// The sentences with which exercises report a metric.
pub(crate) const QUANTITIES: &[MetricStatement] = &[
    metric_statement("paid", Count("purchase", "purchases"), "the phones show “Paid” for {}")
        .if_zero("no customer has seen a confirmation yet"),
    metric_statement("requests", Count("request", "requests"), "the phones sent {}"),
    metric_statement("charges", Count("charge", "charges"), "the service made {}")
        .if_zero("no card has been charged yet"),
    metric_statement("parcels", Count("parcel", "parcels"), "the warehouse shipped {}")
        .if_zero("no parcel has been shipped yet"),
    metric_statement("retry_window_ms", Millis, "a phone may keep retrying for {}"),
];

pub(crate) const MISSING_REASONS: &[MissingReason] =
    &[("there was no purchase, or one was never confirmed", &["finish_ms"])];

pub(crate) fn metrics(settings: &Idempotency, run: &Run<'_, Idempotency>) -> Vec<Metric> {
    let purchases = || phones(run.world).flat_map(|(_, phone)| &phone.purchases);
    let paid: usize = phones(run.world).map(|(_, phone)| phone.paid_count()).sum();
    let originals = run.envelopes.iter().filter(|envelope| envelope.copy_of.is_none());
    let requests = originals.filter(|it| matches!(it.message, Message::Charge(_))).count();
    let finish = time_to_confirm(run).filter(|_| paid == purchases().count());
    let window = if settings.has_retries() { settings.retry_window() } else { Span(0) };
    let count = |number: usize| Some(number as f64);
    vec![
        Metric::new("purchases", "purchases", count(purchases().count())),
        Metric::new("requests", "requests sent", count(requests)),
        Metric::new("charges", "charges", count(service(run.world).charges.len())),
        Metric::new("paid", "purchases shown as paid", count(paid)),
        Metric::new("parcels", "parcels", Some(warehouse(run.world).shipped().into())),
        Metric::new("finish_ms", "time until all have paid (ms)", finish.map(Span::as_ms)),
        Metric::new("retry_window_ms", "retry window (ms)", Some(window.as_ms())),
    ]
}

/// Returns the time from the first request until the last purchase got its first “Paid”.
fn time_to_confirm(run: &Run<'_, Idempotency>) -> Option<Span> {
    let arrivals: SortedSet<_> = (run.envelopes.iter())
        .filter_map(|envelope| match (envelope.message, envelope.status) {
            (
                Message::Reply(to, Answer::Paid(_) | Answer::Stored(_)),
                DeliveryStatus::Arrived(event),
            ) => Some((event, to.key.purchase)),
            _ => None,
        })
        .collect();
    let mut confirmed = SortedSet::new();
    let firsts = arrivals.iter().filter(|(_, purchase)| confirmed.insert(*purchase));
    let last = firsts.map(|(event, _)| *event).max()?;
    Some(run.event_times[last as usize].since(run.envelopes.first()?.sent_at))
}
