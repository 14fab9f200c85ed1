//! The statistics that **Many runs** shows for a metric: the mean, its 95% confidence interval and
//! the 99.9th percentile. The interval is Wilson's for a proportion, such as the share of fresh
//! reads, and Student's t for any other metric.

use sim::sorted::sort_by;

/// The z-score of a two-sided 95% confidence interval.
const Z: f64 = 1.959_964;

/// The two-sided 95% quantiles of Student's t for 1 to 8 degrees of freedom, where the expansion in
/// `t_quantile` is too low.
const SMALL_T: [f64; 8] = [12.7062, 4.3027, 3.1824, 2.7764, 2.5706, 2.4469, 2.3646, 2.3060];

/// Summary statistics of a sample.
#[derive(Copy, Clone, Debug, PartialEq)]
pub struct SampleSummary {
    /// Number of runs that had a value for the metric.
    pub count: u32,
    /// The sample mean.
    pub mean: f64,
    /// The 95% confidence interval of the mean.
    pub confidence_interval: (f64, f64),
    /// The 99.9th percentile. For up to 1,000 runs, this is the maximum.
    pub p999: f64,
}

impl SampleSummary {
    /// Summarizes `values` with a Student's t interval, or returns `None` if there are none. A
    /// single value gives an interval of zero width, because its variance is unknown.
    pub fn of(values: &[f64]) -> Option<SampleSummary> {
        let count = values.len();
        if count == 0 {
            return None;
        }
        let mut sorted = values.to_vec();
        sort_by(&mut sorted, f64::total_cmp);
        let mean = sorted.iter().sum::<f64>() / count as f64;
        let squares: f64 = sorted.iter().map(|value| (value - mean) * (value - mean)).sum();
        let freedom = count.saturating_sub(1).max(1) as f64;
        let margin = t_quantile(freedom) * (squares / freedom / count as f64).sqrt();
        Some(SampleSummary {
            count: count as u32,
            mean,
            confidence_interval: (mean - margin, mean + margin),
            p999: sorted[(count * 999 / 1_000).min(count - 1)],
        })
    }

    /// Summarizes a proportion, where each value is 0 or 1. Uses the Wilson (1927) score interval,
    /// which gives a nonzero upper bound even for an outcome that was never observed.
    pub fn proportion(values: &[f64]) -> Option<SampleSummary> {
        let plain = SampleSummary::of(values)?;
        let (p, n) = (plain.mean, f64::from(plain.count));
        let denominator = 1.0 + Z * Z / n;
        let middle = (p + Z * Z / (2.0 * n)) / denominator;
        let half = Z / denominator * (p * (1.0 - p) / n + Z * Z / (4.0 * n * n)).sqrt();
        Some(SampleSummary {
            confidence_interval: ((middle - half).max(0.0), (middle + half).min(1.0)),
            ..plain
        })
    }

    /// Returns half the width of the confidence interval.
    pub fn margin(&self) -> f64 {
        (self.confidence_interval.1 - self.confidence_interval.0) / 2.0
    }

    /// Whether the interval, widened by `slack` at both ends, contains `value`.
    pub fn contains(&self, value: f64, slack: f64) -> bool {
        (self.confidence_interval.0 - slack..=self.confidence_interval.1 + slack).contains(&value)
    }
}

/// Returns the two-sided 95% quantile of Student's t for the given degrees of freedom. Above 8,
/// where `SMALL_T` ends, it uses the Cornish-Fisher (1937) expansion, whose error is then below
/// 0.001.
fn t_quantile(freedom: f64) -> f64 {
    if let Some(t) = SMALL_T.get(freedom as usize - 1) {
        return *t;
    }
    let (z3, z5) = (Z * Z * Z, Z * Z * Z * Z * Z);
    let first = (z3 + Z) / 4.0;
    let second = (5.0 * z5 + 16.0 * z3 + 3.0 * Z) / 96.0;
    let third = (3.0 * z5 * Z * Z + 19.0 * z5 + 17.0 * z3 - 15.0 * Z) / 384.0;
    Z + (first + (second + third / freedom) / freedom) / freedom
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected values come from a table of Student's t.
    #[test]
    fn small_samples_have_wide_intervals() {
        for (freedom, t) in [(9.0, 2.2622), (19.0, 2.0930), (29.0, 2.0452), (1e6, 1.9600)] {
            assert!((t_quantile(freedom) - t).abs() < 1e-3, "{freedom}: {}", t_quantile(freedom));
        }
        let values: Vec<f64> = (0..10).map(f64::from).collect();
        let summary = SampleSummary::of(&values).expect("ten figures");
        // The standard deviation of 0..9 is 3.0277.
        assert!((summary.margin() - 2.2622 * 3.0277 / 10.0_f64.sqrt()).abs() < 2e-3, "{summary:?}");
        assert_eq!((summary.mean, summary.p999, summary.count), (4.5, 9.0, 10));
        assert_eq!(SampleSummary::of(&[7.0]).map(|one| one.confidence_interval), Some((7.0, 7.0)));
        assert_eq!((SampleSummary::of(&[]), SampleSummary::proportion(&[])), (None, None));
    }

    /// Integrates the density of Student's t. With x = √ν tan θ, it is proportional to cos^(ν−1) θ.
    #[test]
    fn the_quantile_covers_95_percent_for_every_small_sample() {
        for freedom in (1..=30).map(f64::from) {
            let area = |end: f64| {
                let angles = (0..10_000).map(|step| (f64::from(step) + 0.5) * end / 1e4);
                angles.map(|angle| libm::pow(libm::cos(angle), freedom - 1.0)).sum::<f64>() * end
            };
            let end = libm::atan(t_quantile(freedom) / freedom.sqrt());
            let covered = area(end) / area(std::f64::consts::FRAC_PI_2);
            assert!((covered - 0.95).abs() < 1e-4, "{freedom}: {covered}");
        }
    }

    /// The expected intervals are from Brown, Cai and DasGupta (2001): 0 hits in 20 trials give 0%
    /// to 16.1%, and 4 hits give 8.1% to 41.6%.
    #[test]
    fn an_unobserved_outcome_has_a_nonzero_upper_bound() {
        let share = |hits: usize| {
            let values: Vec<f64> = (0..20).map(|at| f64::from(u8::from(at < hits))).collect();
            SampleSummary::proportion(&values).expect("twenty figures")
        };
        for (hits, low, high) in [(0, 0.0, 0.161), (4, 0.081, 0.416), (20, 0.839, 1.0)] {
            let summary = share(hits);
            assert!((summary.confidence_interval.0 - low).abs() < 1e-3, "{summary:?}");
            assert!((summary.confidence_interval.1 - high).abs() < 1e-3, "{summary:?}");
        }
        assert!(
            share(4).contains(0.4, 0.0)
                && !share(4).contains(0.5, 0.0)
                && share(4).contains(0.5, 0.1)
        );
    }
}
