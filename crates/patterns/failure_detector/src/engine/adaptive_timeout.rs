//! The adaptive timeout, which is a high percentile of the recent gaps between heartbeats, plus a
//! margin.

use super::gaps::Gaps;
use crate::FailureDetector;
use sim::Span;

/// The percentile of the recent gaps to which the adaptive timeout adds its margin.
const TIMEOUT_PERCENTILE: u32 = 99;

impl FailureDetector {
    /// Returns the timeout of `Model::Adaptive`, which is at least one microsecond.
    pub(crate) fn adaptive_timeout(&self, gaps: &Gaps) -> Span {
        let quantile = gaps.quantile(TIMEOUT_PERCENTILE).0;
        Span((quantile * u64::from(100 + self.margin) / 100).max(1))
    }
}
