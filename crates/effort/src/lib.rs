//! The one setting for how much work the random and exhaustive tests do. `cargo xtask test` sets it
//! through the environment variable `PATTERNSCOPE_EFFORT`.
//!
//! A test states the number of cases that it runs at full effort. The other levels derive from it.
//!
//! The quick level takes only a sample of long lists, such as the exercises' variants and the
//! combinations of a story's settings. It leaves out the challenges' wrong solutions, and reuses
//! the stored runs of **Break it** instead of searching again. Some lists are sampled even at the
//! full level, such as the changed links whose playback is checked, and the deep level takes more
//! of them. Released pins, golden digests, migrations and the examples of grading are never
//! sampled.

#[cfg(not(target_arch = "wasm32"))]
pub mod property_test;

use std::env;
use std::sync::OnceLock;

const VARIABLE: &str = "PATTERNSCOPE_EFFORT";
const QUICK_DIVISOR: u64 = 10;
const DEEP_FACTOR: u64 = 50;
const QUICK_STATES: u32 = 10_000;

/// A level of effort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effort {
    /// The default: a sample that takes minutes in total.
    Quick,
    /// The level of `--full`, which gates a release.
    Full,
    /// The level of `--deep`, which takes hours.
    Deep,
}

impl Effort {
    fn parse(name: &str) -> Option<Effort> {
        match name {
            "" | "quick" => Some(Effort::Quick),
            "full" => Some(Effort::Full),
            "deep" => Some(Effort::Deep),
            _ => None,
        }
    }

    fn scale(self, full: u64) -> u64 {
        match self {
            Effort::Quick => full.div_ceil(QUICK_DIVISOR),
            Effort::Full => full,
            Effort::Deep => full * DEEP_FACTOR,
        }
    }

    fn cover(self, full: u64, mut case: impl FnMut(u64) -> bool) {
        let least = self.scale(full);
        for number in 0..least.max(full) {
            if case(number) && number + 1 >= least {
                return;
            }
        }
    }
}

/// Returns the level that this process runs at.
///
/// # Panics
///
/// If `PATTERNSCOPE_EFFORT` names no level.
pub fn level() -> Effort {
    static LEVEL: OnceLock<Effort> = OnceLock::new();
    *LEVEL.get_or_init(|| {
        let name = env::var(VARIABLE).unwrap_or_default();
        Effort::parse(&name).unwrap_or_else(|| panic!("{VARIABLE} must be quick, full or deep"))
    })
}

/// Returns the number of cases for a test that runs `full` cases at full effort.
pub fn cases(full: u64) -> u64 {
    level().scale(full)
}

/// Returns the value for this level, for a bound that [`cases`] would not scale well.
pub fn by_level<T>(quick: T, full: T, deep: T) -> T {
    match level() {
        Effort::Quick => quick,
        Effort::Full => full,
        Effort::Deep => deep,
    }
}

/// Returns the state limit of a model check whose own limit is `full`. The quick level stops a
/// large proof early, so it only shows that there is no short counterexample.
pub fn state_limit(full: u32) -> u32 {
    by_level(full.min(QUICK_STATES), full, full)
}

/// Returns how often [`cases`] runs must reach a situation that they reach `full` times at full
/// effort. A small sample is noisy, so the quick level asks for only half of its share.
pub fn minimum<T: From<u16>>(full: u16) -> T {
    T::from(by_level(full.div_ceil(2 * QUICK_DIVISOR as u16), full, full))
}

/// Returns the tolerance for a mean over [`cases`] runs, given the tolerance at full effort. It
/// grows with the standard error. It does not shrink, because most formulas are approximations.
pub fn tolerance(full: f64) -> f64 {
    by_level(full * (QUICK_DIVISOR as f64).sqrt(), full, full)
}

/// Calls `case` with the numbers below `cases(full)`, for a test that must reach rare situations.
/// `case` returns whether all have been reached so far. Until then, the calls go on up to `full`.
pub fn cover(full: u64, case: impl FnMut(u64) -> bool) {
    level().cover(full, case);
}

/// Returns `cases(full)` of `items` in their order, or all of them if there are no more than that.
pub fn sample<T>(full: u64, items: impl IntoIterator<Item = T>) -> Vec<T> {
    stratified(cases(full) as usize, items.into_iter().collect())
}

/// Returns `quick` of `items` in their order at the quick level, and all of them at the others.
pub fn thin<T>(quick: usize, items: impl IntoIterator<Item = T>) -> Vec<T> {
    stratified(by_level(quick, usize::MAX, usize::MAX), items.into_iter().collect())
}

/// Divides `items` into `count` stretches and takes one item from each. Its place in the stretch
/// varies, because a fixed stride through nested loops could miss a value of the inner one. A
/// sample of three or more includes both ends.
fn stratified<T>(count: usize, items: Vec<T>) -> Vec<T> {
    let len = items.len();
    if len <= count {
        return items;
    }
    let index = |stretch: usize| {
        let (from, to) = (stretch * len / count, (stretch + 1) * len / count);
        // Fibonacci hashing.
        let hash = ((stretch + len) as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
        match stretch {
            0 if count > 2 => 0,
            _ if count > 2 && to == len => len - 1,
            _ => from + ((hash * (to - from) as u64) >> 32) as usize,
        }
    };
    let mut chosen = (0..count).map(index).peekable();
    let items = items.into_iter().enumerate();
    items.filter_map(|(at, item)| chosen.next_if_eq(&at).map(|_| item)).collect()
}

#[cfg(test)]
mod tests {
    use super::{Effort, stratified};

    #[test]
    fn a_sample_has_distinct_items_in_order_and_includes_both_ends() {
        for len in 1..60 {
            for count in 1..70 {
                let sample = stratified(count, (0..len).collect());
                assert_eq!(sample.len(), count.min(len));
                assert!(sample.is_sorted_by(|a, b| a < b), "{sample:?}");
                assert!(count < 3 || sample[0] == 0 && sample.last() == Some(&(len - 1)));
            }
        }
    }

    #[test]
    fn a_sample_of_nested_loops_has_every_value_of_the_inner_one() {
        let sample = stratified(40, (0..400).collect());
        assert!((0..10).all(|inner| sample.iter().any(|item| item % 10 == inner)), "{sample:?}");
    }

    #[test]
    fn a_quick_test_goes_on_until_it_has_its_coverage() {
        let calls = |level: Effort, covered_at: u64| {
            let mut calls = 0;
            level.cover(100, |number| {
                calls += 1;
                number >= covered_at
            });
            calls
        };
        assert_eq!([0, 41, 500].map(|at| calls(Effort::Quick, at)), [10, 42, 100]);
        assert_eq!([Effort::Full, Effort::Deep].map(|level| calls(level, 0)), [100, 5_000]);
    }

    #[test]
    fn every_level_runs_at_least_one_case() {
        let levels = [Effort::Quick, Effort::Full, Effort::Deep];
        assert_eq!(levels.map(|level| level.scale(1)), [1, 1, 50]);
        assert_eq!(levels.map(|level| level.scale(200)), [20, 200, 10_000]);
    }

    #[test]
    fn an_unknown_level_is_rejected() {
        assert_eq!(Effort::parse(""), Some(Effort::Quick));
        assert_eq!(Effort::parse("ful"), None);
    }
}
