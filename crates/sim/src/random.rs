//! The simulator's random numbers: seeded, exhaustive or replayed.
//!
//! In a simulation, each message, node, timer and disk write gets its own random stream, derived
//! from the seed. The model checkers instead try every possible sequence of values. A replayed step
//! gets the values that were recorded for it.

use rand_core::Rng;
use rand_pcg::Pcg32;

/// The source of a node's random values (rolls).
#[derive(Clone, Debug)]
pub enum Random {
    /// Pseudorandom values from a value-stable generator (PCG-XSH-RR 64/32).
    Seeded(Pcg32),
    /// Every possible sequence of rolls in turn, in lexicographic order.
    Exhaustive(RollEnumerator),
    /// A replay of the rolls of a recorded step, in order.
    Recorded(std::vec::IntoIter<u32>),
}

/// Enumerates every sequence of rolls that a step can ask for. It works like an odometer: each roll
/// is a wheel, stored as (current value, number of sides), and the last wheel turns fastest.
#[derive(Clone, Debug, Default)]
pub struct RollEnumerator {
    wheels: Vec<(u32, u32)>,
    next: usize,
}

impl RollEnumerator {
    fn roll(&mut self, sides: u32) -> u32 {
        if self.next == self.wheels.len() {
            self.wheels.push((0, sides));
        }
        let (value, _) = self.wheels[self.next];
        self.next += 1;
        value
    }

    /// Advances to the next sequence. Returns false once all sequences have been enumerated.
    pub fn advance(&mut self) -> bool {
        self.next = 0;
        while let Some((value, sides)) = self.wheels.pop() {
            if value + 1 < sides {
                self.wheels.push((value + 1, sides));
                return true;
            }
        }
        false
    }
}

impl Random {
    /// Derives an independent random stream from the run's `seed`. `tag` and `key` say what the
    /// stream is for, such as one particular message.
    ///
    /// Drawing from one stream does not shift any other, so an intervention changes only the random
    /// choices that it causally affects.
    pub fn stream(seed: u64, tag: StreamPurpose, key: [u64; 3]) -> Pcg32 {
        let mut state = splitmix64_finalize(seed ^ 0x9e37_79b9_7f4a_7c15);
        for part in [tag as u64, key[0], key[1], key[2]] {
            state = splitmix64_finalize(state ^ part.wrapping_mul(0xbf58_476d_1ce4_e5b9));
        }
        Pcg32::new(state, splitmix64_finalize(state))
    }

    /// Returns a uniformly random integer from `0` to `sides − 1`, or `0` if `sides < 2`.
    pub fn roll(&mut self, sides: u32) -> u32 {
        match self {
            // This arm must precede the `sides < 2` arm. Rolls with fewer than two sides are
            // recorded too, so the replay must consume them to stay in step.
            Random::Recorded(rolls) => rolls.next().unwrap_or(0),
            _ if sides < 2 => 0,
            Random::Seeded(pcg) => uniform_below(pcg, u64::from(sides)) as u32,
            Random::Exhaustive(odometer) => odometer.roll(sides),
        }
    }
}

/// The purpose of a stream, which is mixed into its seed.
#[derive(Copy, Clone, Debug)]
pub enum StreamPurpose {
    /// The loss, duplication and delay of one message.
    Message = 1,
    /// A node's own rolls.
    Node = 2,
    /// The duration of a randomized timer.
    Timer = 3,
    /// The latency of an fsync.
    Fsync = 4,
    /// Draws made by tests and generators.
    Test = 5,
}

/// SplitMix64's finalizer (Steele, Lea, Flood 2014).
pub fn splitmix64_finalize(mut z: u64) -> u64 {
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// Returns a uniform integer in `0..limit`, or 0 if `limit` is 0. The bias is below `limit / 2^64`.
pub fn uniform_below(rng: &mut Pcg32, limit: u64) -> u64 {
    ((u128::from(rng.next_u64()) * u128::from(limit)) >> 64) as u64
}

/// Returns a uniform float in (0, 1) from 53 random bits. It is never 0, so its logarithm is
/// finite.
pub fn uniform_fraction(rng: &mut Pcg32) -> f64 {
    ((rng.next_u64() >> 11) as f64 + 0.5) * (1.0 / 9_007_199_254_740_992.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_odometer_shows_every_sequence_once() {
        let mut random = Random::Exhaustive(RollEnumerator::default());
        let mut seen = Vec::new();
        loop {
            let first = random.roll(3);
            let second = if first == 1 { random.roll(2) } else { 0 };
            seen.push((first, second));
            let Random::Exhaustive(odometer) = &mut random else { unreachable!() };
            if !odometer.advance() {
                break;
            }
        }
        assert_eq!(seen, [(0, 0), (1, 0), (1, 1), (2, 0)]);
    }

    #[test]
    fn recorded_rolls_replay_for_any_number_of_sides() {
        let sides = [6, 1, 0, 2, 1, 100];
        let mut seeded = Random::Seeded(Random::stream(3, StreamPurpose::Test, [0; 3]));
        let rolls: Vec<u32> = sides.iter().map(|sides| seeded.roll(*sides)).collect();
        let mut recorded = Random::Recorded(rolls.clone().into_iter());
        assert_eq!(sides.map(|sides| recorded.roll(sides)), rolls[..]);
    }

    #[test]
    fn streams_are_value_stable() {
        let mut pcg = Random::stream(7, StreamPurpose::Message, [0, 1, 2]);
        let draws: Vec<u64> = (0..4).map(|_| uniform_below(&mut pcg, 1_000)).collect();
        let mut again = Random::stream(7, StreamPurpose::Message, [0, 1, 2]);
        assert_eq!(draws, (0..4).map(|_| uniform_below(&mut again, 1_000)).collect::<Vec<_>>());
        let mean = (0..10_000).map(|_| uniform_fraction(&mut pcg)).sum::<f64>() / 10_000.0;
        assert!((mean - 0.5).abs() < 0.015, "{mean}");
    }
}
