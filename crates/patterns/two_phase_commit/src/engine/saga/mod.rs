//! The saga (Garcia-Molina and Salem 1987), which runs a transfer without votes or locks. This file
//! gives the overview, and says which protocols have a voting phase.
//!
//! The transfer is a series of steps, each a debit or a credit at one node. Every node commits its
//! step immediately. If a later step fails, each completed step is undone by an opposite change,
//! called a compensation.
//!
//! For example, node N1 pays node N2. To *force* a record means to log it and wait for the disk
//! (fsync).
//!
//! 1. The coordinator forces a BEGIN record.
//! 2. The coordinator sends DEBIT to N1, which replies DONE.
//! 3. The coordinator sends CREDIT to N2, which replies DONE.
//! 4. The coordinator forces a COMMIT record and sends RELEASE to N2.
//!
//! If a step is rejected or gets no answer, the coordinator forces an ABORT record instead. It then
//! sends COMPENSATE for each step that may have been done, last step first. So if N2 does not
//! answer in step 3, COMPENSATE goes to N2 and then to N1.
//!
//! Debits come before credits, so money is credited only after it has been paid. A credit stays
//! *pending* until the coordinator confirms it (RELEASE) or takes it back (COMPENSATE). Other
//! transactions see a pending credit, but cannot spend it. This is called a semantic lock (Frank
//! and Zahle 1998). Because the money cannot be spent, it is still there to take back. So if N2 is
//! down, the coordinator can refund N1 without waiting for N2 to come back.
//!
//! The coordinator's BEGIN record lists all steps. Steps are idempotent, so a restarted coordinator
//! that finds no outcome in its log simply runs them again from the beginning.

mod coordinator;
mod participant;

use crate::{TwoPhaseCommit, Variant};

impl TwoPhaseCommit {
    /// Whether the protocol has a voting phase. All do, except `protocol=none` and the saga.
    pub(crate) fn has_voting_phase(&self) -> bool {
        !matches!(self.variant, Variant::None | Variant::Saga)
    }
}
