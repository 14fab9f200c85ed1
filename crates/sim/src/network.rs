//! The model of the simulated network: message delays (uniform, exponential and others), the cap on
//! long delays, the loss and duplication rates, and disk latency. `simulation/delivery.rs` applies
//! it to each message.

use super::random::{uniform_below, uniform_fraction};
use super::time::Span;
use rand_pcg::Pcg32;

/// A distribution of one-way delays. Draws are rounded to whole microseconds.
#[derive(Clone, Debug, PartialEq)]
pub enum Delay {
    /// A fixed delay.
    Constant(Span),
    /// Uniform between the two bounds, inclusive.
    Uniform(Span, Span),
    /// Exponential with this mean.
    Exponential(Span),
    /// Pareto with minimum `least` and tail index `alpha` (> 0).
    Pareto { least: Span, alpha: f64 },
    /// A mixture: the first distribution with the given probability (0 to 1), otherwise the second.
    Mix(f64, Box<Delay>, Box<Delay>),
    /// A constant plus a draw from the inner distribution.
    Shifted(Span, Box<Delay>),
}

/// Cap on exponential and Pareto delays: one hour.
const MAX_DELAY_US: f64 = 3.6e9;

impl Delay {
    /// Draws one delay. Uses only `libm`, so the result is the same natively and in every browser.
    pub fn draw(&self, rng: &mut Pcg32) -> Span {
        match self {
            Delay::Constant(span) => *span,
            Delay::Uniform(least, most) => {
                Span(least.0 + uniform_below(rng, most.0.saturating_sub(least.0) + 1))
            }
            Delay::Exponential(mean) => span(exponential(*mean, uniform_fraction(rng))),
            Delay::Pareto { least, alpha } => {
                span(libm::pow(uniform_fraction(rng), -1.0 / alpha) * least.0 as f64)
            }
            Delay::Mix(share, first, second) => {
                if uniform_fraction(rng) < *share {
                    first.draw(rng)
                } else {
                    second.draw(rng)
                }
            }
            Delay::Shifted(more, rest) => Span(more.0 + rest.draw(rng).0),
        }
    }

    /// Fills `spans` with the same delays that consecutive draws would give. Faster, because it
    /// computes logarithms in batches.
    pub fn fill(&self, spans: &mut [Span], rng: &mut Pcg32) {
        let Delay::Exponential(mean) = self else {
            return spans.fill_with(|| self.draw(rng));
        };
        for spans in spans.chunks_mut(BATCH) {
            let draws = &mut [0.0; BATCH][..spans.len()];
            draws.fill_with(|| uniform_fraction(rng));
            draws.iter_mut().for_each(|draw| *draw = exponential(*mean, *draw));
            spans.iter_mut().zip(draws).for_each(|(it, draw)| *it = span(*draw));
        }
    }
}

/// Number of draws per batch.
const BATCH: usize = 16;

/// Inverse transform sampling: maps `unit`, uniform in (0, 1), to an exponential variate.
fn exponential(mean: Span, unit: f64) -> f64 {
    -libm::log(unit) * mean.0 as f64
}

fn span(us: f64) -> Span {
    Span((us.min(MAX_DELAY_US) + 0.5) as u64)
}

/// Network conditions between nodes, and their disk latency.
#[derive(Clone, Debug, PartialEq)]
pub struct Network {
    /// The delay distribution for each leg, which is a class of messages. Indexed by the result of
    /// [`Protocol::delay_class`](super::Protocol::delay_class). An index past the end uses the last
    /// distribution.
    pub delays_by_class: Vec<Delay>,
    /// Probability that a message is lost, in parts per million.
    pub loss_ppm: u32,
    /// Probability that a message arrives twice, in parts per million.
    pub duplication_ppm: u32,
    /// Latency of an fsync.
    pub force: Delay,
}

impl Network {
    /// Creates a network with one delay distribution, no loss, no duplication and zero disk
    /// latency.
    pub fn calm(delay: Delay) -> Network {
        let force = Delay::Constant(Span(0));
        Network { delays_by_class: vec![delay], loss_ppm: 0, duplication_ppm: 0, force }
    }

    /// Returns the delay distribution of `leg`.
    pub fn delay_for_class(&self, leg: usize) -> &Delay {
        self.delays_by_class
            .get(leg)
            .or(self.delays_by_class.last())
            .expect("a network has at least one leg")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::{Random, StreamPurpose};

    fn mean_ms(delay: &Delay) -> f64 {
        let mut rng = Random::stream(1, StreamPurpose::Test, [0; 3]);
        (0..200_000).map(|_| delay.draw(&mut rng).as_ms()).sum::<f64>() / 200_000.0
    }

    #[test]
    fn sample_means_match_the_distributions() {
        let pareto = Delay::Pareto { least: Span(235), alpha: 10.0 };
        let tail = Delay::Exponential(Span(602));
        for (delay, mean) in [
            (Delay::Constant(Span::ms(5)), 5.0),
            (Delay::Uniform(Span::ms(2), Span::ms(8)), 5.0),
            (Delay::Exponential(Span::ms(5)), 5.0),
            (pareto.clone(), 0.2611),
            (Delay::Mix(0.9122, Box::new(pareto), Box::new(tail)), 0.2910),
            (Delay::Shifted(Span::ms(75), Box::new(Delay::Constant(Span::ms(1)))), 76.0),
        ] {
            let measured = mean_ms(&delay);
            assert!((measured - mean).abs() < 0.01 * mean, "{delay:?}: {measured} ≠ {mean}");
        }
    }

    #[test]
    fn batched_draws_equal_sequential_draws() {
        for delay in [Delay::Exponential(Span::ms(5)), Delay::Uniform(Span(0), Span::ms(9))] {
            let mut rng = Random::stream(1, StreamPurpose::Test, [0; 3]);
            let mut again = rng.clone();
            for count in [1, 16, 18, 40] {
                let mut spans = vec![Span(0); count];
                delay.fill(&mut spans, &mut rng);
                assert!(spans.into_iter().all(|span| span == delay.draw(&mut again)));
            }
        }
    }
}
