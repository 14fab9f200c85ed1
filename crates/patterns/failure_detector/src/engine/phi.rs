//! The formulas for the suspicion level φ, which measures how unlikely it is that a live process
//! stays silent for a given time. There are three models, each with its inverse: normal, logistic
//! (Akka) and exponential (Cassandra).
//!
//! A *gap* is the time between two heartbeats, and the *silence* is the time since the last one.
//!
//! φ is defined by the probability that a gap is longer than the current silence:
//!
//! ```text
//! φ = −log10 P(gap > silence)
//! ```
//!
//! At φ = 1, one gap in ten is longer than the silence. At φ = 8, only one in 10⁸ is.
//!
//! For normally distributed gaps with standard deviation σ, let y = (silence − mean) / σ. P is then
//! the area under the tail of the bell curve beyond y.
//!
//! The tail probability P is computed directly, with `erfc` and its logarithm. For y = −10 … 37,
//! the relative error against a 40-digit reference is below 10⁻¹³. The φ functions are
//! nondecreasing, and finite for finite arguments.
//!
//! The exception is `one_minus_cdf`. It demonstrates that computing P as `1 − cdf` loses all
//! precision at φ = 16.

use crate::Model;
use std::f64::consts::{LN_10, SQRT_2};

/// ln √(2π).
const LN_SQRT_TAU: f64 = 0.918_938_533_204_672_8;
/// The linear and cubic coefficients of the logistic approximation to the normal CDF.
const SLOPE: f64 = 1.5976;
const CUBIC: f64 = 0.070_566;
/// Arguments are clamped to this magnitude, so that squaring them does not overflow.
const ARGUMENT_MAX: f64 = 1e100;

/// Returns φ for a silence, or `None` for the fixed and adaptive timeout models.
///
/// `mean` and `sigma` are the mean and standard deviation of the gaps, in the same unit as
/// `silence`. `mean` already includes any extra silence to tolerate (the `pause` setting). If
/// `sigma` is 0, φ jumps at the mean but stays finite.
pub fn level(model: Model, silence: f64, mean: f64, sigma: f64) -> Option<f64> {
    let y = (silence - mean) / sigma.max(f64::MIN_POSITIVE);
    match model {
        Model::Normal => Some(normal(y)),
        Model::Logistic => Some(logistic(y)),
        Model::Exponential => Some(exponential(silence / mean.max(f64::MIN_POSITIVE))),
        Model::Timeout | Model::Adaptive => None,
    }
}

/// Returns φ for a silence `y` standard deviations above the mean, assuming normally distributed
/// gaps (Hayashibara, Défago, Yared, Katayama 2004): −log10(½ erfc(y / √2)).
pub fn normal(y: f64) -> f64 {
    let y = y.clamp(-ARGUMENT_MAX, ARGUMENT_MAX);
    if y < 0.0 {
        // The tail is close to 1 here, so compute it from its small complement.
        return -libm::log1p(-0.5 * libm::erfc(-y / SQRT_2)) / LN_10;
    }
    if y < 30.0 {
        return -libm::log10(0.5 * libm::erfc(y / SQRT_2));
    }
    // erfc underflows at y = 38, so use its asymptotic series, which is already accurate to double
    // precision from y = 30 on.
    let x = 1.0 / (y * y);
    let series = -x * (1.0 - x * (3.0 - x * (15.0 - x * (105.0 - x * 945.0))));
    (0.5 * y * y + LN_SQRT_TAU + libm::log(y) - libm::log1p(series)) / LN_10
}

/// Returns φ for a silence `y` standard deviations above the mean, using the logistic approximation
/// of Akka and Pekko. Its CDF is 1 / (1 + t), with t = exp(−z) and z = y (1.5976 + 0.070566 y²).
///
/// Akka and Pekko compute the tail as t / (1 + t) above the mean and as 1 − 1 / (1 + t) below it.
/// Both are the same function and give φ = ln(1 + exp(z)) / ln 10, which is evaluated here in a
/// form that avoids both cancellation and overflow.
pub fn logistic(y: f64) -> f64 {
    let y = y.clamp(-ARGUMENT_MAX, ARGUMENT_MAX);
    let z = y * (SLOPE + CUBIC * y * y);
    (z.max(0.0) + libm::log1p(libm::exp(-z.abs()))) / LN_10
}

/// Returns φ for a silence of `x` times the mean, assuming exponentially distributed gaps: x /
/// ln 10. Cassandra writes this as `PHI_FACTOR` times x.
pub fn exponential(x: f64) -> f64 {
    x.clamp(0.0, ARGUMENT_MAX) / LN_10
}

/// Like [`normal`], but computes the tail as 1 − cdf, which makes φ infinite from y = 8.3 on. It is
/// used only if the `true-tail` rule is switched off, as in the `naive-tail` mistake.
pub fn one_minus_cdf(y: f64) -> f64 {
    let cdf = 0.5 * libm::erfc(-y / SQRT_2);
    -libm::log10(1.0 - cdf)
}

/// Returns the density of the standard normal distribution.
pub fn normal_density(y: f64) -> f64 {
    libm::exp(-0.5 * y * y - LN_SQRT_TAU)
}

/// Returns the density of the distribution that [`logistic`] assumes.
pub fn logistic_density(y: f64) -> f64 {
    let e = libm::exp(-(y * (SLOPE + CUBIC * y * y)).abs());
    (SLOPE + 3.0 * CUBIC * y * y) * e / ((1.0 + e) * (1.0 + e))
}

/// The inverse of [`normal`]. `phi` must be positive.
pub fn normal_at(phi: f64) -> f64 {
    // Newton's method. φ is convex in y and the initial guess is not below the root, so the
    // iteration never overshoots.
    let mut y = libm::sqrt(2.0 * LN_10 * phi);
    for _ in 0..200 {
        let current = normal(y);
        let hazard = libm::exp(current * LN_10 - 0.5 * y * y - LN_SQRT_TAU);
        let step = (current - phi) * LN_10 / hazard;
        y -= step;
        if step.abs() <= 1e-15 * y.abs() {
            break;
        }
    }
    y
}

/// The inverse of [`logistic`]. `phi` must be positive.
pub fn logistic_at(phi: f64) -> f64 {
    let u = phi * LN_10;
    let z = if u > 1.0 { u + libm::log1p(-libm::exp(-u)) } else { libm::log(libm::expm1(u)) };
    // Solve CUBIC y³ + SLOPE y = z for y. This is the closed form of its only real root.
    let scale = libm::sqrt(SLOPE / (3.0 * CUBIC));
    2.0 * scale * libm::sinh(libm::asinh(1.5 * z / (SLOPE * scale)) / 3.0)
}

/// The inverse of [`exponential`]. Returns a multiple of the mean.
pub fn exponential_at(phi: f64) -> f64 {
    phi * LN_10
}

/// Hashes the bits of the φ functions for y = −10 … 37, and of their inverses for φ up to 16. Both
/// ranges are sampled in steps of 0.1. The hash is identical natively and in every browser.
pub fn fingerprint() -> u64 {
    let ys = (-100..=370).map(|tenth| f64::from(tenth) / 10.0);
    let forward = ys.flat_map(|y| [normal(y), logistic(y)]);
    let inverse = (1..=160).map(|tenth| f64::from(tenth) / 10.0);
    let inverse = inverse.flat_map(|phi| [normal_at(phi), logistic_at(phi), exponential_at(phi)]);
    // FNV-1a, applied to 64-bit words instead of bytes.
    forward.chain(inverse).fold(0xcbf2_9ce4_8422_2325, |sum: u64, value| {
        (sum ^ value.to_bits()).wrapping_mul(0x0100_0000_01b3)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the rows of `phi_reference.tsv`: y, φ of the normal model and φ of the logistic
    /// model. That file's header says how they were computed.
    fn reference() -> impl Iterator<Item = [f64; 3]> {
        let lines = include_str!("phi_reference.tsv").lines().filter(|line| !line.starts_with('#'));
        lines.map(|line| {
            let mut numbers = line.split('\t').map(|number| number.parse().expect("a number"));
            std::array::from_fn(|_| numbers.next().expect("three numbers"))
        })
    }

    #[track_caller]
    fn assert_close(found: f64, expected: f64, tolerance: f64) {
        let error = ((found - expected) / expected).abs();
        assert!(error <= tolerance, "{found} ≠ {expected}: {error:e}");
    }

    #[test]
    fn both_models_match_the_reference() {
        let mut rows = 0;
        for [y, normal_phi, logistic_phi] in reference() {
            assert_close(normal(y), normal_phi, 1e-13);
            assert_close(logistic(y), logistic_phi, 1e-13);
            rows += 1;
        }
        assert_eq!(rows, 189, "from −10 to 37 in quarters");
    }

    #[test]
    fn vectors() {
        for (y, phi) in [
            (-1.0, 0.075026),
            (0.0, std::f64::consts::LOG10_2),
            (1.0, 0.799546),
            (3.0, 2.869700),
            (5.0, 6.542646),
            (8.0, 15.206143),
        ] {
            assert!((normal(y) - phi).abs() < 1e-6, "{y}: {}", normal(y));
        }
        // Values from Pekko's AccrualFailureDetectorSpec. `t` is the silence, the mean gap is 1000,
        // and σ is 100.
        for (t, phi) in [
            (0.0, 0.0),
            (500.0, 0.1),
            (1000.0, 0.3),
            (1200.0, 1.6),
            (1400.0, 4.7),
            (1600.0, 10.8),
            (1700.0, 15.3),
        ] {
            let found = logistic((t - 1000.0) / 100.0);
            assert!((found - phi).abs() <= 0.1, "{t}: {found}");
        }
        for (found, expected) in [
            (normal_at(8.0), 5.612001),
            (logistic_at(8.0), 5.225987),
            (exponential_at(8.0), 18.420681),
        ] {
            assert!((found - expected).abs() < 5e-7, "{found} ≠ {expected}");
        }
    }

    /// Compares with Pekko's literal formula, over the range in which that formula is accurate.
    #[test]
    fn the_logistic_model_matches_pekko() {
        for step in -60..=60 {
            let y = f64::from(step) / 10.0;
            let e = libm::exp(-y * (SLOPE + CUBIC * y * y));
            let pekko_phi = if y > 0.0 {
                -libm::log10(e / (1.0 + e))
            } else {
                -libm::log10(1.0 - 1.0 / (1.0 + e))
            };
            assert!((logistic(y) - pekko_phi).abs() < 1e-12, "{y}: {} ≠ {pekko_phi}", logistic(y));
        }
    }

    #[test]
    fn every_model_is_monotonic_and_finite() {
        for curve in [normal, logistic, exponential] {
            let mut last = curve(-1e300);
            assert!(last >= 0.0);
            for step in -4_000..=40_000 {
                let next = curve(f64::from(step) / 100.0);
                assert!(next.is_finite() && next >= last, "{step}: {next} < {last}");
                last = next;
            }
            for far in [1e3, 1e6, 1e12, 1e100, 1e300, f64::MAX] {
                let next = curve(far);
                assert!(next.is_finite() && next >= last, "{far}: {next}");
                last = next;
            }
        }
    }

    /// Identical or zero-length gaps must not cause a division by zero.
    #[test]
    fn phi_is_finite_when_sigma_is_zero() {
        for model in [Model::Normal, Model::Logistic, Model::Exponential] {
            for mean in [0.0, 1_000.0] {
                let phi = |silence| level(model, silence, mean, 0.0).expect("a φ");
                let all = [0.0, 999.0, 1_000.0, 1_001.0, 1e9].map(phi);
                assert!(all.iter().all(|phi| phi.is_finite() && *phi >= 0.0), "{model:?} {all:?}");
                assert!(all.is_sorted(), "{model:?} {all:?}");
            }
        }
    }

    #[test]
    fn normal_is_accurate_where_erfc_underflows() {
        assert_close(normal(50.0), 544.966_335_861_996_7, 1e-14);
        assert_close(normal(100.0), 2_173.871_542_869_034_4, 1e-14);
        assert_close(normal(1_000.0), 217_150.640_041_994_4, 1e-14);
    }

    #[test]
    fn inverses_round_trip() {
        for tenths in 1..=400 {
            let phi = f64::from(tenths) / 10.0;
            assert_close(normal(normal_at(phi)), phi, 1e-13);
            assert_close(logistic(logistic_at(phi)), phi, 1e-13);
            assert_close(exponential(exponential_at(phi)), phi, 1e-15);
        }
    }

    /// The reason for the `true-tail` rule: 1 − cdf is accurate at first, then loses all precision.
    #[test]
    fn one_minus_cdf_loses_all_precision() {
        assert_close(one_minus_cdf(3.0), normal(3.0), 1e-12);
        assert!((one_minus_cdf(8.0) - normal(8.0)).abs() > 0.01);
        assert_eq!(one_minus_cdf(8.3), f64::INFINITY);
    }
}
