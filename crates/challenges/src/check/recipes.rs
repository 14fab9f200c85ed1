//! The combinations of strategies that version 2 of the test uses. The seeds take them in turn, so
//! each has been tried after the first few runs.

use super::hunt::Hunt;
use super::strategies::*;
use crate::challenge::{Challenge, Feature};

/// The length of the faults, in percent of the usual one, and the strategies.
type Recipe = (u64, &'static [fn(&mut Hunt)]);

const USUAL: Recipe = (100, &[workload, outages, noise]);
const EXTREMES: Recipe = (100, &[workload, outages, extremes]);
const SIEGE: Recipe = (100, &[siege]);
const BROKEN_PROMISES: Recipe = (200, &[chase, crash_after_reply, trickle]);

/// The length of each list is a prime, so that scrambled runs meet every recipe.
const WITH_CLIENTS: &[Recipe] = &[
    USUAL,
    USUAL,
    SIEGE,
    BROKEN_PROMISES,
    (100, &[duels, jitter]),
    USUAL,
    (200, &[chase, trickle]),
    (100, &[duels, crash_after_answer, echo]),
    SIEGE,
    (100, &[duels, chase]),
    (100, &[workload, ghosts, slow_links]),
    USUAL,
    (200, &[chase, trickle, echo]),
    (100, &[duels, crash_and_ask_again, slow_links]),
    (100, &[siege, ghosts]),
    EXTREMES,
    USUAL,
    (100, BROKEN_PROMISES.1),
    (100, &[crowd, outages, ghosts]),
    (100, &[duels, stutter]),
    SIEGE,
    (200, &[chase, workload, stragglers]),
    USUAL,
    (100, &[chase_answers, workload, ghosts, follow_ups]),
    (100, &[workload, stutter]),
    (40, BROKEN_PROMISES.1),
    (60, &[duels, crash_and_ask_again, jitter]),
    (40, BROKEN_PROMISES.1),
    (60, &[duels, crash_and_ask_again, echo]),
];

/// Without requests, only outages keep the servers busy.
const WATCHED: &[Recipe] = &[
    USUAL,
    (100, &[chase, crash_after_reply]),
    SIEGE,
    (150, &[chase, echo]),
    USUAL,
    (150, &[chase, stragglers]),
    (100, &[outages, crash_after_reply, jitter]),
    EXTREMES,
    USUAL,
    (100, &[outages, ghosts, slow_links]),
    (100, &[chase, stutter]),
    (150, &[chase, noise]),
    (150, &[extremes, crash_after_reply]),
];

/// These keep to the limits on losses and delays.
const TIMELY: &[Recipe] = &[
    (50, USUAL.1),
    (75, &[extremes]),
    (50, SIEGE.1),
    USUAL,
    (50, EXTREMES.1),
    (50, &[extremes]),
    (50, USUAL.1),
];

pub(super) fn recipe(challenge: Challenge, seed: u32) -> Recipe {
    let without_clients = if challenge.has(Feature::Timely) { TIMELY } else { WATCHED };
    let all = if challenge.is_judged_by_state() { without_clients } else { WITH_CLIENTS };
    all[seed.wrapping_sub(1) as usize % all.len()]
}
