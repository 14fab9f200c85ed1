//! Converts between a silence and the monitor's suspicion level. A silence is the time since the
//! last heartbeat. Also applies the settings "Minimum spread" and "Acceptable pause".
//!
//! The level depends on the model, which is the kind of failure detector. The accrual models
//! measure suspicion on a continuous scale. Their level is φ, which is computed from the recent
//! gaps between heartbeats. The other models use a fixed or an adaptive timeout. Their level is the
//! fraction of the timeout that has elapsed.
//!
//! A service is suspected when its level reaches a threshold. The accrual models also have a
//! second, lower threshold, at which the on-call team is alerted. A timeout gives a binary verdict,
//! so it has no alert threshold.
//!
//! The formulas for φ are in `phi.rs`, and the adaptive timeout is in `adaptive_timeout.rs`. The
//! code in `monitor.rs` acts when a level reaches a threshold.

use super::algorithm::Line;
use super::gaps::Gaps;
use super::phi;
use crate::settings::SIGMA_FLOOR_MIN;
use crate::{Action, FailureDetector, Model};
use sim::Span;

/// A model's parameters, estimated from the recent gaps. They determine the level of any silence.
#[derive(Copy, Clone, Debug, PartialEq)]
pub(crate) struct Fit {
    /// See [`FailureDetector::mean_us`].
    pub(crate) mean_us: f64,
    /// See [`FailureDetector::sigma_us`].
    pub(crate) sigma_us: f64,
    /// The timeout, if the model is a fixed or adaptive timeout.
    pub(crate) limit: Option<Span>,
}

impl FailureDetector {
    /// Returns the level at or above which a service is suspected.
    pub(crate) fn threshold(&self) -> f64 {
        if self.model.is_graded() { f64::from(self.phi) / 10.0 } else { 1.0 }
    }

    /// Returns the lower level at which the on-call team is alerted. Timeout models have none.
    pub(crate) fn alert_threshold(&self) -> Option<f64> {
        self.model.is_graded().then(|| f64::from(self.alert) / 10.0)
    }

    /// Returns whether an alert already has the effect of a suspicion, because a rule is off.
    pub(crate) fn acts_on_alert(&self) -> bool {
        self.model.is_graded()
            && self.alert < self.phi
            && self.action != Action::Alert
            && !self.is_enabled(Line::TwoThresholds)
    }

    /// Returns the level from which the monitor treats a service as dead.
    pub(crate) fn acting_threshold(&self) -> f64 {
        self.alert_threshold().filter(|_| self.acts_on_alert()).unwrap_or(self.threshold())
    }

    /// Returns the mean gap plus the acceptable pause, in microseconds. The exponential model,
    /// which is Cassandra's, does not add the pause.
    pub(crate) fn mean_us(&self, gaps: &Gaps) -> f64 {
        match self.model {
            Model::Exponential => gaps.mean_us().max(1.0),
            _ => gaps.mean_us() + self.pause.0 as f64,
        }
    }

    /// Returns the standard deviation of the gaps in microseconds, but no less than a floor. The
    /// floor is the `sigma_min` setting, or `SIGMA_FLOOR_MIN` if the `sigma-floor` rule is off.
    pub(crate) fn sigma_us(&self, gaps: &Gaps) -> f64 {
        let floor =
            if self.is_enabled(Line::SigmaFloor) { self.sigma_min } else { SIGMA_FLOOR_MIN };
        gaps.variance_us2().sqrt().max(floor.0.max(1) as f64)
    }

    /// Returns the timeout, if the model is a fixed or adaptive timeout.
    fn limit(&self, gaps: &Gaps) -> Option<Span> {
        match self.model {
            Model::Timeout => Some(self.timeout),
            Model::Adaptive => Some(self.adaptive_timeout(gaps)),
            Model::Normal | Model::Logistic | Model::Exponential => None,
        }
    }

    /// Estimates the model's parameters from `gaps`.
    pub(crate) fn fit(&self, gaps: &Gaps) -> Fit {
        let (mean_us, sigma_us) = (self.mean_us(gaps), self.sigma_us(gaps));
        Fit { mean_us, sigma_us, limit: self.limit(gaps) }
    }

    /// Returns the suspicion level of `silence`. It is nonnegative and nondecreasing in `silence`.
    pub(crate) fn level(&self, gaps: &Gaps, silence: Span) -> f64 {
        self.level_of(&self.fit(gaps), silence)
    }

    /// Like `level`, but takes parameters that have already been estimated.
    pub(crate) fn level_of(&self, fit: &Fit, silence: Span) -> f64 {
        let us = silence.0 as f64;
        if self.model == Model::Normal && !self.is_enabled(Line::TrueTail) {
            return phi::one_minus_cdf((us - fit.mean_us) / fit.sigma_us);
        }
        let scaled = || fit.limit.map_or(0.0, |limit| us / limit.0 as f64);
        phi::level(self.model, us, fit.mean_us, fit.sigma_us).unwrap_or_else(scaled)
    }

    /// Returns the shortest silence, to the microsecond, at which suspicion reaches `level`, which
    /// must be positive. The closed-form inverse gives an estimate, and a search makes it exact.
    pub(crate) fn crossing(&self, gaps: &Gaps, level: f64) -> Span {
        let fit = self.fit(gaps);
        let at = |y: f64| fit.mean_us + y * fit.sigma_us;
        let us = match (self.model, fit.limit) {
            (_, Some(limit)) => limit.0 as f64 * level,
            (Model::Exponential, _) => phi::exponential_at(level) * fit.mean_us,
            (Model::Logistic, _) => at(phi::logistic_at(level)),
            _ => at(phi::normal_at(level)),
        };
        self.search_crossing(&fit, level, us.max(0.0) as u64)
    }

    /// Searches from `guess` for the first microsecond at which `level` is reached. The result is
    /// normally within a microsecond of `guess`, unless a broken rule makes the level deviate from
    /// the closed form.
    fn search_crossing(&self, fit: &Fit, level: f64, guess: u64) -> Span {
        let reached = |us: u64| self.level_of(fit, Span(us)) >= level;
        let (mut below, mut above, mut step) = (guess, guess, 1);
        while below > 0 && reached(below) {
            (above, below, step) = (below, below.saturating_sub(step), step * 2);
        }
        step = 1;
        while !reached(above) {
            (below, above, step) = (above, above + step, step * 2);
        }
        if reached(below) {
            return Span(below);
        }
        while above - below > 1 {
            let middle = below + (above - below) / 2;
            if reached(middle) { above = middle } else { below = middle }
        }
        Span(above)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::Lesson;

    fn detector(query: &str) -> FailureDetector {
        let typed: Vec<(String, String)> = query
            .split('&')
            .filter_map(|part| part.split_once('='))
            .map(|(name, value)| (name.to_string(), value.to_string()))
            .collect();
        let (values, complaints) = FailureDetector::params().resolve(&typed);
        assert_eq!(complaints, [], "{query}");
        FailureDetector::new(&values)
    }

    fn constant(gap: Span) -> Gaps {
        let mut gaps = Gaps::default();
        (0..10).for_each(|_| gaps.push(gap, 10));
        gaps
    }

    /// The mean gap is 1 s, σ is at its floor of 100 ms, and the threshold is φ = 8. The expected
    /// silences are exact to the microsecond.
    #[test]
    fn suspicion_time_matches_the_closed_form() {
        let gaps = constant(Span::seconds(1));
        for (query, us) in [
            ("model=normal", 1_561_201),
            ("model=normal&pause=3s", 4_561_201),
            ("model=logistic&pause=3s", 4_522_599),
            ("model=exponential&pause=3s", 18_420_681),
            ("model=timeout", 5_000_000),
            ("model=adaptive", 1_500_000),
            ("model=adaptive&margin=0", 1_000_000),
        ] {
            let detector = detector(query);
            let crossing = detector.crossing(&gaps, detector.threshold());
            assert_eq!(crossing, Span(us), "{query}");
        }
    }

    #[test]
    fn a_crossing_is_the_first_microsecond() {
        let mut uneven = Gaps::around(Span::seconds(1));
        (0..30).for_each(|k| uneven.push(Span(900_000 + k * k * 317), 20));
        for gaps in [constant(Span::ms(50)), uneven, constant(Span(0))] {
            for model in ["normal", "logistic", "exponential", "timeout", "adaptive"] {
                for tenths in [1, 5, 30, 80, 160] {
                    let detector = detector(&format!("model={model}&sigma_min=7ms&phi=16"));
                    let level = f64::from(tenths) / 10.0;
                    let at = detector.crossing(&gaps, level);
                    assert!(detector.level(&gaps, at) >= level, "{model} {tenths} {at}");
                    let before = at.0.checked_sub(1).map(|us| detector.level(&gaps, Span(us)));
                    assert!(before.is_none_or(|before| before < level), "{model} {tenths} {at}");
                }
            }
        }
    }

    /// The floor raises σ, and the acceptable pause shifts the mean.
    #[test]
    fn the_floor_and_the_pause() {
        let mut gaps = Gaps::default();
        [100, 200, 125, 340, 130].iter().for_each(|ms| gaps.push(Span::ms(*ms), 5));
        let wide = detector("sigma_min=10ms");
        assert!((wide.sigma_us(&gaps) - 87_086.164).abs() < 1e-3);
        assert!((detector("").sigma_us(&gaps) - 100_000.0).abs() < 1e-9);
        let half = std::f64::consts::LOG10_2;
        assert!((wide.level(&gaps, Span::ms(179)) - half).abs() < 1e-12);
        let patient = detector("sigma_min=10ms&pause=1s");
        assert_eq!(patient.level(&gaps, Span::ms(1_500)), wide.level(&gaps, Span::ms(500)));
    }

    /// With `mistake=naive-tail`, the tail probability is computed as 1 − CDF. At φ = 16, the
    /// probability is 1e-16, which that subtraction cannot represent accurately. At φ = 4, the
    /// mistake makes no difference.
    #[test]
    fn the_naive_tail_crosses_at_the_wrong_time() {
        let gaps = constant(Span::seconds(1));
        let at = |query| detector(query).crossing(&gaps, 16.0);
        assert_eq!(at("phi=16"), Span(1_822_209));
        assert_ne!(at("phi=16&mistake=naive-tail"), at("phi=16"));
        let at_four = |query| detector(query).crossing(&gaps, 4.0);
        assert_eq!(at_four("mistake=naive-tail"), at_four(""));
    }
}
