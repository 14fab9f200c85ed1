//! A builder for a pattern's guarantees. The function `guarantee` creates a guarantee with default
//! options. Chained methods override those options.
//!
//! This example declares a guarantee with the id `FRESH`. The guarantee requires that the function
//! `fresh` always returns `Ok`. `of_history` says that the guarantee depends only on the run's
//! history. `given` limits the guarantee to the settings that the function `quorums_overlap`
//! accepts.
//!
//! ```text
//! guarantee(FRESH, Always, fresh).of_history().given(quorums_overlap)
//! ```

use crate::sim::protocol::{judged, promised};
use crate::sim::{Property, Protocol, Scope, When, World};

/// `Ok`, or the reason that a guarantee is broken or not promised.
pub(crate) type Finding = Result<(), String>;

/// Returns `Ok` if `condition` holds, and otherwise the reason `reason`.
pub(crate) fn require(condition: bool, reason: &str) -> Finding {
    if condition { Ok(()) } else { Err(reason.to_string()) }
}

/// Creates the guarantee `id`, whose wording comes from the pattern's `phrases`. By default the
/// guarantee applies under all settings, and `holds` may read the state of the whole cluster.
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
