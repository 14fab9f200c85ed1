//! A [`Spread`] gives each run of a column its own time for a fault or a request. At one fixed
//! time, constant delays would make every run hit the same step, which may be a harmless one.

use crate::link::Link;
use crate::link::intervention::split_time;
use serde::{Deserialize, Serialize};
use sim::time::Span;

/// 2³² divided by the golden ratio. Its multiples cover a range evenly for any number of seeds.
const GOLDEN_STEP: u32 = 0x9e37_79b9;

/// The interventions that come later in each run, by a time that depends on its seed.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub struct Spread {
    /// Number of interventions that move together, at the end of the link.
    pub(super) count: usize,
    /// The longest delay, in microseconds.
    pub(super) window_us: u64,
}

impl Spread {
    /// Whether the runs differ in more than their seed.
    pub fn moves_anything(self) -> bool {
        self.count > 0
    }

    /// Returns the link of the run with this seed.
    pub fn run(self, link: &Link, seed: u32) -> Link {
        let share = u128::from(seed.wrapping_mul(GOLDEN_STEP));
        let delay = Span(((share * u128::from(self.window_us)) >> 32) as u64);
        let mut link = link.clone().with_param("seed", Some(&seed.to_string()));
        for text in link.interventions.iter_mut().rev().take(self.count) {
            if let Some((time, rest)) = split_time(text) {
                *text = format!("{}.{rest}", time.after(delay).exact());
            }
        }
        link
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_interventions_move_together_and_cover_the_window_evenly() {
        let link = Link::parse("q?do=1ms.write.A~10ms.crash.A~30ms.restart.A");
        let mut tenths = [0; 10];
        for seed in 1..=100 {
            let run = Spread { count: 2, window_us: 10_000 }.run(&link, seed);
            let [write, crash, restart] =
                [0, 1, 2].map(|at| split_time(&run.interventions[at]).expect("a time").0.0);
            assert_eq!((write, restart - crash), (1_000, 20_000));
            tenths[(crash - 10_000) as usize / 1_000] += 1;
        }
        assert!(tenths.iter().all(|runs| (9..=11).contains(runs)), "{tenths:?}");
    }
}
