//! Hedged requests: if a sub-query is slow, the query engine sends it to another replica too and
//! takes the first rows that arrive. The delay before hedging is the 95th percentile of the
//! source's recent latencies, or an estimate until there are enough samples.

use super::message::{SubId, Why};
use super::query_engine::{Engine, Stage};
use crate::Federation;
use sim::sorted::sort_by_key;
use sim::{Context, Span};

/// Number of recent latency samples kept per source.
const LATENCY_SAMPLES: usize = 40;

/// Minimum number of latency samples for estimating the 95th percentile.
const MIN_SAMPLES: usize = 8;

impl Federation {
    /// Adds a reply's latency to the samples of `source`.
    pub(crate) fn record_latency(&self, node: &mut Engine, source: u8, latency: Span) {
        let samples = node.latencies.entry(source).or_default();
        samples.push(u32::try_from(latency.0).unwrap_or(u32::MAX));
        if samples.len() > LATENCY_SAMPLES {
            samples.remove(0);
        }
    }

    /// Returns how long to wait before sending a hedged request: the 95th percentile of the
    /// source's recent latencies.
    ///
    /// Until there are enough samples, it uses three times the mean service time plus four network
    /// delays. The factor of three approximates the 95th percentile of exponential service times.
    pub(crate) fn hedge_delay(&self, node: &Engine, source: u8) -> Span {
        match node.latencies.get(&source) {
            Some(latencies) if latencies.len() >= MIN_SAMPLES => {
                let mut latencies = latencies.clone();
                sort_by_key(&mut latencies, |time| *time);
                let at = (latencies.len() * 95).div_ceil(100) - 1;
                Span(u64::from(latencies[at]))
            }
            _ => Span(self.work.0 * 3 + self.delay.0 * 4),
        }
    }

    pub(crate) fn send_hedge(&self, node: &mut Engine, id: SubId, io: &mut Context<'_, Self>) {
        let sub =
            node.running.get(&id.query).and_then(|it| it.sub_queries.get(id.sub_query as usize));
        if sub.is_some_and(|sub| sub.stage == Stage::Sent) {
            self.send_next(node, id.query, id.sub_query, Why::Hedged, io);
        }
    }
}
