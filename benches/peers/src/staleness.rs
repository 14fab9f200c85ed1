//! Computes how often a read sees the write just before it, in three ways: with a plain loop, with
//! the product's model, and with its engine.
//!
//! ```text
//!  write ──W──▶ replica ──A──▶ saved, when W of N have acknowledged it
//!  read  ──R──▶ replica ──S──▶ answered by the first R of N; fresh if the write arrived first
//! ```
//!
//! This is Probabilistically Bounded Staleness (Bailis et al. 2012). The loop is its WARS model:
//! four delays per replica, sorted. The engine runs the whole protocol instead, with messages,
//! history and guarantees, and computes much more than this one figure.

use lesson::Lesson;
use lesson::link::Link;
use patternscope::patterns::catalog;
use patternscope::patterns::quorum::Quorum;
use patternscope::patterns::quorum::theory::wars_means;
use std::array;

/// N = 3, R = W = 1, and every delay is exponential with the same mean.
const LINK: &str = "quorum?workload=probe&latency=exponential&n=3&r=1&w=1&read_repair=off";
const N: usize = 3;
const R: usize = 1;
const W: usize = 1;

/// The number of fresh reads among all reads.
#[derive(Copy, Clone, Debug)]
pub struct Reads {
    pub fresh: f64,
    pub total: u32,
}

impl Reads {
    pub fn share(&self) -> f64 {
        self.fresh / f64::from(self.total)
    }

    /// Whether the two shares differ by at most four standard errors.
    pub fn agrees_with(&self, other: &Reads) -> bool {
        let (one, two) = (f64::from(self.total), f64::from(other.total));
        let pooled = (self.fresh + other.fresh) / (one + two);
        let error = (pooled * (1.0 - pooled) * (1.0 / one + 1.0 / two)).sqrt();
        (self.share() - other.share()).abs() <= 4.0 * error
    }
}

/// The fastest method: samples only the delays, in units of their mean.
pub fn by_loop(trials: u32) -> Reads {
    let mut rng = SplitMix64(1);
    let mut fresh = 0;
    for _ in 0..trials {
        let written: [f64; N] = array::from_fn(|_| rng.delay());
        let mut saved = written.map(|written| written + rng.delay());
        saved.sort_unstable_by(f64::total_cmp);
        let read = saved[W - 1];
        let mut answers: [(f64, bool); N] = written.map(|written| {
            let request_delay = rng.delay();
            (request_delay + rng.delay(), read + request_delay >= written)
        });
        answers.sort_unstable_by(|one, other| one.0.total_cmp(&other.0));
        fresh += u32::from(answers[..R].iter().any(|(_, is_fresh)| *is_fresh));
    }
    Reads { fresh: f64::from(fresh), total: trials }
}

/// Uses the model that the page shows as theory, which also computes mean latencies.
pub fn by_model(trials: u32) -> Reads {
    let quorum = Quorum::new(&Quorum::params().resolve(&Link::parse(LINK).params).0);
    Reads {
        fresh: wars_means(&quorum, quorum.after, trials).fresh * f64::from(trials),
        total: trials,
    }
}

/// Uses one simulated run per seed, as a survey does.
pub fn by_engine(trials: u32) -> Reads {
    let (catalog, link) = (catalog(), Link::parse(LINK));
    let lesson = catalog.get(&link.pattern).expect("a pattern of this name");
    let mut fresh = 0.0;
    lesson.measure_each(&link, (1, trials), &mut |_, run| {
        let figure = run.metrics.iter().find(|metric| metric.name == "fresh");
        fresh += figure.and_then(|metric| metric.value).expect("one read");
        true
    });
    Reads { fresh, total: trials }
}

/// SplitMix64 (Steele, Lea, Flood 2014), which needs only a few instructions per number.
struct SplitMix64(u64);

impl SplitMix64 {
    /// Exponential with mean 1.
    fn delay(&mut self) -> f64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^= z >> 31;
        // Never 0, so its logarithm is finite.
        -(((z >> 11) as f64 + 0.5) / (1_u64 << 53) as f64).ln()
    }
}

#[cfg(test)]
mod tests {
    use super::{Reads, by_engine, by_loop, by_model};

    #[test]
    fn all_three_agree_on_how_many_reads_are_fresh() {
        let (plain, model, engine) = (by_loop(100_000), by_model(20_000), by_engine(2_000));
        assert!(plain.agrees_with(&model), "{plain:?} {model:?}");
        assert!(plain.agrees_with(&engine), "{plain:?} {engine:?}");
    }

    #[test]
    fn shares_agree_within_their_error() {
        let reads = |fresh| Reads { fresh, total: 10_000 };
        assert!(reads(5_000.0).agrees_with(&reads(5_250.0)));
        assert!(!reads(5_000.0).agrees_with(&reads(5_300.0)));
    }
}
