//! Defines `GuaranteeCheck`, which declares one guarantee of a protocol and says when to check that
//! guarantee.

use super::Protocol;
use crate::world::World;

/// The temporal kind of a guarantee, which determines when it is checked.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum When {
    /// An invariant: checked after every event.
    Always,
    /// Reachability: must hold at least once.
    Sometimes,
    /// Checked once the run is quiescent.
    Finally,
}

/// The state that a guarantee reads. A guarantee that reads only the history is checked only when
/// the history changes.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum GuaranteeScope {
    /// The nodes, the network links and the history.
    World,
    /// Only the history.
    History,
}

/// A correctness guarantee (a guarantee, in the lab).
pub struct GuaranteeCheck<P: Protocol> {
    /// The guarantee's id, such as `fresh`, by which its title is looked up in `Tables::phrases`. A
    /// pattern without such a table puts the title here: "No read returns an older version".
    pub name: &'static str,
    /// An explanation in one or two sentences.
    pub about: &'static str,
    /// The temporal kind: always, sometimes or finally.
    pub when: When,
    /// The state that the guarantee reads.
    pub scope: GuaranteeScope,
    /// Whether the protocol's settings guarantee the guarantee. The error says why not.
    pub check_promised: fn(&P) -> Result<(), String>,
    /// Whether the guarantee holds. The error is a sentence that describes the violation.
    pub holds: fn(&P, &World<P>) -> Result<(), String>,
    /// Whether the guarantee could be checked to the end of the run. The error names the bound that
    /// was reached.
    pub check_limit: fn(&P, &World<P>) -> Result<(), String>,
}

/// The `no_check_limit` function of a guarantee that can always be checked.
pub fn no_check_limit<P: Protocol>(_: &P, _: &World<P>) -> Result<(), String> {
    Ok(())
}

/// The `always_promised` function of a guarantee that is guaranteed under all settings.
pub fn always_promised<P>(_: &P) -> Result<(), String> {
    Ok(())
}

impl<P: Protocol> GuaranteeCheck<P> {
    /// Declares that the guarantee depends only on the history. It is then checked only when the
    /// history changes, not after every step.
    pub fn of_history(self) -> GuaranteeCheck<P> {
        GuaranteeCheck { scope: GuaranteeScope::History, ..self }
    }

    /// Limits the guarantee to the settings for which `check_promised` returns `Ok`. For other
    /// settings, the error of `check_promised` says why the guarantee does not apply.
    pub fn promised_if(self, check_promised: fn(&P) -> Result<(), String>) -> GuaranteeCheck<P> {
        GuaranteeCheck { check_promised, ..self }
    }

    /// Declares that checking the guarantee can reach a limit, such as a maximum history length. If
    /// the limit is reached, `check_limit` returns an error that names it.
    pub fn with_limit_check(
        self,
        check_limit: fn(&P, &World<P>) -> Result<(), String>,
    ) -> GuaranteeCheck<P> {
        GuaranteeCheck { check_limit, ..self }
    }
}
