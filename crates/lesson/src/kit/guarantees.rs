//! A builder for a pattern's guarantees. Start with `guarantee`, and chain methods to override its
//! defaults.
//!
//! This example declares the guarantee `FRESH`: the function `fresh` must always return `Ok`. It
//! depends only on the run's history, and is promised only under the settings that
//! `quorums_overlap` accepts.
//!
//! ```text
//! guarantee(FRESH, Always, fresh).of_history().given(quorums_overlap)
//! ```
//!
//! A guarantee about the end of a run starts with `final_guarantee!` instead. Its check has three
//! outcomes, so that a case that the run leaves open is never reported as success.

use sim::protocol::{always_promised, no_check_limit};
use sim::{GuaranteeCheck, GuaranteeScope, Protocol, When, World};

/// `Ok`, or the reason that a guarantee is broken or not promised.
pub type GuaranteeResult = Result<(), String>;

/// Returns `Ok` if `condition` holds, and otherwise `reason` as the error.
pub fn require(condition: bool, reason: &str) -> GuaranteeResult {
    if condition { Ok(()) } else { Err(reason.to_string()) }
}

/// The reason why a guarantee about the end of a run was not met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unmet {
    /// The run violates the guarantee.
    Broken(String),
    /// The run neither meets nor violates the guarantee. For example, a node that is cut off still
    /// lacks a change, or no node was left to check.
    NotJudged(String),
}

/// The result of checking a guarantee at the end of a run. `Ok` means that it was really met.
pub type FinalGuaranteeResult = Result<(), Unmet>;

impl Unmet {
    /// Converts `finding` to the result of `GuaranteeCheck::holds`.
    pub fn to_holds_result(finding: FinalGuaranteeResult) -> Result<(), String> {
        match finding {
            Err(Unmet::Broken(why)) => Err(why),
            Ok(()) | Err(Unmet::NotJudged(_)) => Ok(()),
        }
    }

    /// Converts `finding` to the result of `GuaranteeCheck::check_limit`.
    pub fn to_limit_result(finding: FinalGuaranteeResult) -> Result<(), String> {
        match finding {
            Err(Unmet::NotJudged(why)) => Err(why),
            Ok(()) | Err(Unmet::Broken(_)) => Ok(()),
        }
    }
}

/// Creates a guarantee that is checked at the end of a run, from its id and a function that takes
/// the protocol and the world and returns a [`FinalGuaranteeResult`].
///
/// This is a macro because `GuaranteeCheck` holds function pointers, which cannot capture the
/// function.
#[macro_export]
macro_rules! final_guarantee {
    ($id:expr, $check:path) => {{
        use $crate::kit::guarantees::{Unmet, guarantee};
        guarantee($id, $crate::sim::When::Finally, |it, world| {
            Unmet::to_holds_result($check(it, world))
        })
        .with_limit_check(|it, world| Unmet::to_limit_result($check(it, world)))
    }};
}

pub use final_guarantee;

/// Creates the guarantee `id`, whose wording comes from the pattern's `phrases`. `holds` checks it,
/// and returns the reason if it is violated. By default the guarantee applies under all settings,
/// and `holds` may read the state of the whole cluster.
pub fn guarantee<P: Protocol>(
    id: &'static str,
    when: When,
    holds: fn(&P, &World<P>) -> Result<(), String>,
) -> GuaranteeCheck<P> {
    GuaranteeCheck {
        name: id,
        about: "",
        when,
        scope: GuaranteeScope::World,
        check_promised: always_promised,
        holds,
        check_limit: no_check_limit,
    }
}
