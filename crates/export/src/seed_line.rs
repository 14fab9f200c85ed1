//! The line of JSON that `--seeds` prints for each seed.

use super::json::{metrics, status_word};
use lesson::run::digest::digest;
use lesson::run::trace::{Trace, Verdict};
use serde::Serialize;
use std::collections::BTreeMap;

/// The summary of one seed's run: metrics, verdicts and digest.
#[derive(Serialize)]
pub struct SeedLine {
    seed: u64,
    #[serde(serialize_with = "crate::key_order::metrics")]
    metrics: BTreeMap<&'static str, Option<f64>>,
    #[serde(serialize_with = "crate::key_order::guarantees")]
    properties: BTreeMap<&'static str, &'static str>,
    events: u32,
    digest: String,
}

impl SeedLine {
    /// Summarizes `trace`, which was run with `seed`.
    pub fn new(seed: u64, trace: &Trace) -> SeedLine {
        let guarantee = |verdict: &Verdict| (verdict.export_name, status_word(&verdict.status).0);
        SeedLine {
            seed,
            metrics: metrics(&trace.metrics),
            properties: trace.verdicts.iter().map(guarantee).collect(),
            events: trace.last() + 1,
            digest: digest(trace),
        }
    }
}
