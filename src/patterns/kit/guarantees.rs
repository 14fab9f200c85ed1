//! A builder for guarantees, so that each states only how it differs from the defaults.
//!
//! ```text
//! guarantee(FRESH, Always, fresh).of_history().given(quorums_meet)
//! ```

use crate::sim::protocol::{judged, promised};
use crate::sim::{Property, Protocol, Scope, When, World};

/// Creates the guarantee `id`, whose wording comes from the pattern's `phrases`. By default it is
/// promised under all settings and reads the whole cluster.
pub fn guarantee<P: Protocol>(
    id: &'static str,
    when: When,
    holds: fn(&P, &World<P>) -> Result<(), String>,
) -> Property<P> {
    Property { name: id, about: "", when, scope: Scope::World, promised, holds, judged }
}

impl<P: Protocol> Property<P> {
    /// Makes the guarantee depend only on the history, so it is checked only when the history
    /// changes.
    pub fn of_history(self) -> Property<P> {
        Property { scope: Scope::History, ..self }
    }

    /// Limits the guarantee to the settings that `promised` accepts. Its error says why other
    /// settings do not qualify.
    pub fn given(self, promised: fn(&P) -> Result<(), String>) -> Property<P> {
        Property { promised, ..self }
    }

    /// Declares that some runs cannot be checked to the end. The error of `judged` says why.
    pub fn within(self, judged: fn(&P, &World<P>) -> Result<(), String>) -> Property<P> {
        Property { judged, ..self }
    }
}
