//! A sliding window of the times between one service's heartbeats (the *gaps*), with their mean,
//! variance and percentiles. A new window starts with two estimated gaps.

use sim::Span;
use std::collections::VecDeque;

/// The sampling window: the most recent gaps, in whole microseconds. The running sums are integers,
/// so the population variance stays exact however long the run is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Gaps {
    pub(crate) samples: VecDeque<u64>,
    pub(crate) sum: u128,
    pub(crate) sum_of_squares: u128,
}

impl Gaps {
    /// Creates a window with two estimated (bootstrap) gaps, 25% below and 25% above `estimate`, as
    /// Akka and Pekko do. This allows φ to be computed before any gap has been measured.
    pub fn around(estimate: Span) -> Gaps {
        let quarter = estimate.0 / 4;
        let mut gaps = Gaps::default();
        gaps.push(Span(estimate.0 - quarter), 2);
        gaps.push(Span(estimate.0 + quarter), 2);
        gaps
    }

    /// Adds a gap, and evicts the oldest gaps if there are more than `window`.
    pub fn push(&mut self, gap: Span, window: u32) {
        self.samples.push_back(gap.0);
        self.sum += u128::from(gap.0);
        self.sum_of_squares += square(gap.0);
        while self.samples.len() > window.max(1) as usize {
            let old = self.samples.pop_front().expect("the window is not empty");
            self.subtract(old);
        }
    }

    /// Removes the newest gap, but keeps the two that a new window starts with.
    pub(crate) fn forget_newest(&mut self) {
        if self.samples.len() > 2 {
            let newest = self.samples.pop_back().expect("the window is not empty");
            self.subtract(newest);
        }
    }

    fn subtract(&mut self, gap: u64) {
        self.sum -= u128::from(gap);
        self.sum_of_squares -= square(gap);
    }

    /// Returns the gaps, oldest first.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = Span> {
        self.samples.iter().map(|gap| Span(*gap))
    }

    /// Returns the mean in microseconds, or 0 if there are no gaps.
    pub fn mean_us(&self) -> f64 {
        self.sum as f64 / self.samples.len().max(1) as f64
    }

    /// Returns the population variance in µs²: (n Σx² − (Σx)²) / n² for n gaps x. The numerator is
    /// computed in integers, so the subtraction loses no precision.
    pub fn variance_us2(&self) -> f64 {
        let n = self.samples.len().max(1) as u128;
        (n * self.sum_of_squares - self.sum * self.sum) as f64 / (n * n) as f64
    }

    /// Returns the given percentile by the nearest-rank method, or zero if there are no gaps.
    pub fn quantile(&self, percent: u32) -> Span {
        let mut gaps: Vec<u64> = self.samples.iter().copied().collect();
        let rank = (gaps.len() * percent as usize).div_ceil(100).saturating_sub(1);
        if gaps.is_empty() { Span(0) } else { Span(*gaps.select_nth_unstable(rank).1) }
    }
}

fn square(gap: u64) -> u128 {
    u128::from(gap) * u128::from(gap)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn window_of(gaps: &[u64], window: u32) -> Gaps {
        let mut result = Gaps::default();
        gaps.iter().for_each(|gap| result.push(Span(*gap), window));
        result
    }

    #[test]
    fn mean_and_population_variance() {
        let gaps = window_of(&[100, 200, 125, 340, 130], 10);
        assert_eq!((gaps.mean_us(), gaps.variance_us2()), (179.0, 7584.0));
        let bootstrap = Gaps::around(Span(1000));
        assert_eq!((bootstrap.mean_us(), bootstrap.variance_us2()), (1000.0, 62_500.0));
        assert_eq!(Gaps::default().variance_us2(), 0.0);
    }

    /// After thousands of evictions, the running sums still match the window's contents.
    #[test]
    #[cfg(not(target_arch = "wasm32"))]
    fn running_sums_match_the_window() {
        effort::property_test::check(
            8,
            proptest::collection::vec(0..600_000_000_u64, 5_000),
            |all| {
                let (ring, last) = (window_of(&all, 37), window_of(&all[all.len() - 37..], 37));
                assert_eq!(ring, last);
            },
        );
    }

    #[test]
    fn quantiles_use_the_nearest_rank() {
        let gaps = window_of(&[5, 1, 4, 2, 3], 10);
        for (percent, expected) in [(1, 1), (20, 1), (21, 2), (50, 3), (99, 5), (100, 5)] {
            assert_eq!(gaps.quantile(percent), Span(expected), "{percent}");
        }
        assert_eq!(Gaps::default().quantile(99), Span(0));
    }
}
