//! The default limit on the number of states in a model check. That limit applies in the browser.
//! The command line has its own limit, which is in `src/native/model_check.rs`.

/// The default limit on the number of distinct states that a check visits.
pub const STATES_MAX: u32 = 200_000;
