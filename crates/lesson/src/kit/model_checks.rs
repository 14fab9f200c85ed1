//! Constructors for a pattern's model checks, including "The shortest run that breaks it" for a
//! rule that is switched off. The common fault bounds allow one lost message, one duplicated
//! message or one crash.

use crate::lesson::{Bounds, Check, ExpectedResult};

/// One message may be lost.
pub const ONE_LOST_MESSAGE: Bounds = Bounds { max_drops: 1, ..Bounds::NO_FAULTS_OR_TIMERS };
/// One message may arrive twice.
pub const ONE_DUPLICATE: Bounds = Bounds { max_duplicates: 1, ..Bounds::NO_FAULTS_OR_TIMERS };
/// One node may crash and restart.
pub const ONE_CRASH: Bounds =
    Bounds { max_crashes: 1, max_restarts: 1, ..Bounds::NO_FAULTS_OR_TIMERS };

/// The user commands of a check. Each is issued once, in this order, at any moment.
pub type Commands = &'static [&'static str];

/// Creates a model check that expects the guarantee `guarantee` to hold in every interleaving, and
/// expects the search to visit `states` distinct states.
pub const fn expect_holds(
    title: &'static str,
    params: &'static str,
    commands: Commands,
    bounds: Bounds,
    guarantee: &'static str,
    states: u32,
) -> Check {
    let expected = ExpectedResult::HoldsInStates(states);
    Check { id: "", title, params, commands, bounds, guarantee, expected }
}

/// Creates a model check that expects the guarantee `guarantee` to be violated, and expects the
/// shortest counterexample to have `moves` steps.
pub const fn expect_violation(
    title: &'static str,
    params: &'static str,
    commands: Commands,
    bounds: Bounds,
    guarantee: &'static str,
    moves: usize,
) -> Check {
    let expected = ExpectedResult::BreaksInMoves(moves);
    Check { id: "", title, params, commands, bounds, guarantee, expected }
}

/// Creates the check that finds the shortest counterexample when a rule is switched off.
pub const fn shortest_violation(
    params: &'static str,
    commands: Commands,
    bounds: Bounds,
    guarantee: &'static str,
    moves: usize,
) -> Option<Check> {
    Some(expect_violation(
        "The shortest run that breaks it",
        params,
        commands,
        bounds,
        guarantee,
        moves,
    ))
}
