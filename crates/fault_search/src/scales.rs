//! The time scales of a protocol, measured in its story: the latency of a message and the lengths
//! of its timers. Faults are drawn around these scales, so that they end just before or just after
//! a timeout, a term or a lease.

use lesson::link::Link;
use lesson::live::Dice;
use lesson::run::trial::{StepObservation, TrialRunner};
use sim::sorted::sort_by_key;

/// Number of the story's steps that are measured.
const STEPS: usize = 600;
/// The latency that is assumed if no message arrives, in microseconds.
const USUAL_LATENCY: u64 = 10_000;
/// Longer timers, such as the expiry of a key after a day, are too slow to watch.
const LONGEST: u64 = 60_000_000;

/// Durations in microseconds.
pub(super) struct Scales {
    /// The median latency of a message.
    pub(super) latency: u64,
    /// The latency and the timers in rising order, each at least half as long again as the last.
    all: Vec<u64>,
    /// Whether any node uses its disk.
    pub(super) uses_disks: bool,
}

impl Scales {
    /// Measures the story of `link`.
    pub(super) fn measure(trial: &mut dyn TrialRunner, link: &Link) -> Scales {
        trial.restart(&Link { skipped_lines: Vec::new(), ..link.clone() });
        let (mut seen, mut uses_disks) = (StepObservation::default(), false);
        let (mut latencies, mut all) = (Vec::new(), Vec::new());
        for _ in 0..STEPS {
            if !trial.step(&mut seen) {
                break;
            }
            latencies
                .extend(seen.arrival_kind_and_delay.map(|(_, span)| span.0).filter(|us| *us > 0));
            all.extend(seen.armed_timer_durations.iter().map(|span| span.0));
            uses_disks |= seen.has_fsync;
        }
        sort_by_key(&mut latencies, |us| *us);
        let latency = latencies.get(latencies.len() / 2).copied().unwrap_or(USUAL_LATENCY);
        all.retain(|us| (latency..=LONGEST).contains(us));
        all.extend([latency, latency * 4]);
        sort_by_key(&mut all, |us| *us);
        all.dedup_by(|next, last| *next * 2 < *last * 3);
        Scales { latency, all, uses_disks }
    }

    /// Draws a duration from a quarter of a scale to three times that scale.
    pub(super) fn duration(&self, dice: &mut Dice) -> u64 {
        let scale = dice.pick(&self.all).copied().unwrap_or(self.latency);
        self.rounded(dice.between(scale / 4, scale * 3))
    }

    /// Returns the longest scale.
    pub(super) fn longest(&self) -> u64 {
        self.all.last().copied().unwrap_or(self.latency)
    }

    /// Rounds up to whole milliseconds, unless the messages are faster than that.
    pub(super) fn rounded(&self, us: u64) -> u64 {
        us.max(1).next_multiple_of(if self.latency >= 2_000 { 1_000 } else { 1 })
    }
}
