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

use crate::sim::protocol::{judged, promised};
use crate::sim::{Property, Protocol, Scope, When, World};

/// `Ok`, or the reason that a guarantee is broken or not promised.
pub(crate) type Finding = Result<(), String>;

/// Returns `Ok` if `condition` holds, and otherwise `reason` as the error.
pub(crate) fn require(condition: bool, reason: &str) -> Finding {
    if condition { Ok(()) } else { Err(reason.to_string()) }
}

/// Creates the guarantee `id`, whose wording comes from the pattern's `phrases`. `holds` checks it,
/// and returns the reason if it is violated. By default the guarantee applies under all settings,
/// and `holds` may read the state of the whole cluster.
pub fn guarantee<P: Protocol>(
    id: &'static str,
    when: When,
    holds: fn(&P, &World<P>) -> Result<(), String>,
) -> Property<P> {
    Property { name: id, about: "", when, scope: Scope::World, promised, holds, judged }
}

impl<P: Protocol> Property<P> {
    /// Declares that the guarantee depends only on the history. It is then checked only when the
    /// history changes, not after every step.
    pub fn of_history(self) -> Property<P> {
        Property { scope: Scope::History, ..self }
    }

    /// Limits the guarantee to the settings for which `promised` returns `Ok`. For other settings,
    /// the error of `promised` says why the guarantee does not apply.
    pub fn given(self, promised: fn(&P) -> Result<(), String>) -> Property<P> {
        Property { promised, ..self }
    }

    /// Declares that checking the guarantee can reach a limit, such as a maximum history length. If
    /// the limit is reached, `judged` returns an error that names it.
    pub fn within(self, judged: fn(&P, &World<P>) -> Result<(), String>) -> Property<P> {
        Property { judged, ..self }
    }
}
