//! Formulas that predict how soon SWIM first probes a crashed member, and how often it suspects a
//! live one (Das, Gupta and Motivala 2002, section 3.1).
//!
//! In a group of n members, n − 1 survive the crash. Each survivor picks one probe target per
//! period, either at random or in round-robin order. E is the expected number of whole periods
//! until a survivor picks the crashed member. For example, E = 1 if the crashed member is always
//! picked in the first period after the crash.
//!
//! With random targets, let q be the probability that no member probes the crashed member in a
//! given period:
//!
//! ```text
//! q = (1 − 1/(n − 1))^(n − 1)     tends to 1/e as n grows
//! E = 1 / (1 − q)                 tends to e/(e − 1) ≈ 1.582
//! ```
//!
//! With round-robin targets, each member probes the others in its own random order. One pass
//! through that order is a round. Let miss(j) be the probability that a given survivor does not
//! probe the crashed member for j periods. This probability depends on how far the members are into
//! their round when the crash occurs. E is a sum over j = 0, 1, 2, …:
//!
//! ```text
//! E = Σ miss(j)^(n − 1)
//! ```

/// Returns the expected periods until a crashed member is first probed, with random targets.
pub(crate) fn first_probe_random(members: u32) -> f64 {
    let others = f64::from(members.saturating_sub(1).max(1));
    1.0 / (1.0 - libm::pow(1.0 - 1.0 / others, others))
}

/// Returns the expected periods until a crashed member is first probed, with shuffled round-robin
/// targets. The crash occurs `elapsed` whole periods after all members started a round. Only
/// `elapsed` modulo the length of a round matters, and a round lasts `members` − 1 periods.
pub(crate) fn first_probe_round_robin(members: u32, elapsed: u32) -> f64 {
    let others = members.saturating_sub(1).max(1);
    let elapsed = elapsed % others;
    (0..2 * others)
        .map(|j| libm::pow(miss_probability(others, elapsed, j), f64::from(others)))
        .sum()
}

/// Returns the probability that a probe of a live member fails: (1 − d²)(1 − up·d⁴)^k. Each message
/// independently arrives in time with probability d = `delivered`. A direct probe needs two
/// messages. Each of the `k` indirect probes needs four messages and a live relay. `up` is the
/// fraction of members that are alive.
pub(crate) fn unanswered(delivered: f64, up: f64, k: u32) -> f64 {
    let direct = delivered * delivered;
    (1.0 - direct) * libm::pow(1.0 - up * direct * direct, f64::from(k))
}

/// Returns the probability that one prober does not probe a given member within the next `j`
/// periods. `others` is the length of a round in periods, and `elapsed` is how many of them have
/// passed. The member's position in each round is uniformly random.
fn miss_probability(others: u32, elapsed: u32, j: u32) -> f64 {
    let m = f64::from(others);
    let left = others - elapsed;
    if j <= left {
        return 1.0 - f64::from(j) / m;
    }
    // `j` reaches into the next round. The member is missed only if its turn in the current round
    // came before the crash, and its turn in the next round has not come yet.
    let into = (j - left).min(others);
    f64::from(elapsed) / m * (1.0 - f64::from(into) / m)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::swim::probe_order::Round;
    use sim::NodeId;
    use sim::random::{Random, StreamPurpose};
    use std::f64::consts::E;

    #[test]
    fn vectors() {
        for (members, expected) in [(3, 1.333_333_333), (5, 1.462_857_143), (2, 1.0)] {
            let found = first_probe_random(members);
            assert!((found - expected).abs() < 1e-9, "{members}: {found}");
        }
        // With three members, each of the two probers misses the target in the first period with
        // probability 1/2, so E = 1 + (1/2)². If the crash occurs one period into the round, each
        // prober misses it in both of the first two periods with probability 1/4, which adds
        // (1/4)².
        assert!((first_probe_round_robin(3, 0) - 1.25).abs() < 1e-12);
        assert!((first_probe_round_robin(3, 1) - (1.0 + 0.25 + 0.0625)).abs() < 1e-12);
    }

    #[test]
    fn both_tend_to_e_over_e_minus_one() {
        let limit = E / (E - 1.0);
        for (members, within) in [(10, 0.06), (100, 0.006), (10_000, 0.000_06)] {
            assert!((first_probe_random(members) - limit).abs() < within, "{members}");
            assert!((first_probe_round_robin(members, 0) - limit).abs() < 2.0 * within);
        }
    }

    #[test]
    fn a_probe_fails_by_loss_alone() {
        for (delivered, k, expected) in [
            (1.0, 0, 0.0),
            (0.9, 0, 0.19),
            (0.9, 1, 0.19 * 0.3439),
            (0.9, 3, 0.19 * 0.3439 * 0.3439 * 0.3439),
            (0.0, 3, 1.0),
        ] {
            let found = unanswered(delivered, 1.0, k);
            assert!((found - expected).abs() < 1e-15, "{delivered} {k}: {found}");
        }
        assert_eq!(unanswered(0.9, 0.0, 3), unanswered(0.9, 1.0, 0), "no relay is up");
    }

    /// Compares the formula with a Monte Carlo simulation of the real `Round`.
    #[test]
    fn the_formula_matches_simulated_rounds() {
        let mut random = Random::Seeded(Random::stream(11, StreamPurpose::Test, [0; 3]));
        for (members, elapsed) in [(3, 0), (3, 1), (5, 2), (8, 0), (8, 5)] {
            let living: Vec<NodeId> = (0..members as u16 - 1).map(NodeId).collect();
            let runs = 20_000;
            let mut total = 0;
            for _ in 0..runs {
                let first = |_| {
                    let mut round = Round::default();
                    let mut probe = || round.next(&living, |sides| random.roll(sides));
                    (0..elapsed).for_each(|_| assert!(probe().is_some()));
                    1 + (0..).take_while(|_| probe() != Some(NodeId(0))).count()
                };
                total += (0..members - 1).map(first).min().expect("at least one prober");
            }
            let mean = total as f64 / f64::from(runs);
            let expected = first_probe_round_robin(members, elapsed);
            // The standard deviation of one run is below 1, so five standard errors over 20,000
            // runs are at most 5 / √20,000 ≈ 0.035.
            assert!((mean - expected).abs() < 0.035, "{members} {elapsed}: {mean} {expected}");
        }
    }
}
