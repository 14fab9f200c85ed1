//! The tasks and the figures of free play. Each protocol has a task that shows its own strength or
//! weakness, and a protocol without locks has another figure in their place.

use crate::Variant;
use lesson::live::{ScoreSpec, TryThisTask};

pub(super) const ABORT: TryThisTask = TryThisTask {
    id: "abort",
    title: "Make a transfer abort",
    hint: "Keep sending until account A has too little money, or set Amount above its balance.",
};
pub(super) const BLOCK: TryThisTask = TryThisTask {
    id: "block",
    title: "Block the accounts after the banks vote yes",
    hint: "Send money that account A can pay, and crash the coordinator before the votes reach it.",
};
pub(super) const LOSE_MONEY: TryThisTask = TryThisTask {
    id: "lose-money",
    title: "Make money disappear",
    hint: "Send money that account A can pay, and crash the coordinator before it sends CREDIT.",
};
pub(super) const TAKE_OVER: TryThisTask = TryThisTask {
    id: "take-over",
    title: "Make a bank take over from the coordinator",
    hint: "Send money that account A can pay, crash the coordinator at once, and then wait.",
};
pub(super) const AUDIT: TryThisTask = TryThisTask {
    id: "audit",
    title: "Make an audit find the wrong total",
    hint: "Send money, and click “All money in the bank” just as account A is debited.",
};
pub(super) const SURVIVE: TryThisTask = TryThisTask {
    id: "survive",
    title: "Get a transfer committed in spite of a crash",
    hint: "Send money, crash a bank right after it has sent YES, and then repair everything.",
};
const SURVIVE_BY_RETRY: TryThisTask =
    TryThisTask { hint: "Crash a bank, send money, and then repair everything.", ..SURVIVE };
const SURVIVE_BY_LOG: TryThisTask = TryThisTask {
    hint: "Send money, crash the coordinator while DEBIT is on its way, and repair everything.",
    ..SURVIVE
};

pub(super) const COMMITTED: ScoreSpec = ScoreSpec { id: "committed", label: "Committed" };
pub(super) const ABORTED: ScoreSpec = ScoreSpec { id: "aborted", label: "Aborted" };
pub(super) const LOCKED: ScoreSpec = ScoreSpec { id: "locked", label: "Accounts locked" };
pub(super) const LOST: ScoreSpec = ScoreSpec { id: "lost", label: "Money lost" };
pub(super) const IN_TRANSIT: ScoreSpec = ScoreSpec { id: "in-transit", label: "Money in transit" };
pub(super) const WAIT: ScoreSpec = ScoreSpec { id: "wait", label: "Typical wait" };
pub(super) const COST: ScoreSpec = ScoreSpec { id: "cost", label: "Messages / disk writes" };

pub(super) const fn tasks(variant: Variant) -> &'static [TryThisTask] {
    match variant {
        Variant::None => &[ABORT, LOSE_MONEY, SURVIVE_BY_RETRY],
        Variant::Basic | Variant::PresumedAbort | Variant::Cooperative => &[ABORT, BLOCK, SURVIVE],
        Variant::ThreePhase => &[ABORT, TAKE_OVER, SURVIVE],
        Variant::Saga => &[ABORT, AUDIT, SURVIVE_BY_LOG],
    }
}

pub(super) const fn scores(variant: Variant) -> &'static [ScoreSpec] {
    match variant {
        Variant::None => &[COMMITTED, ABORTED, LOST, WAIT, COST],
        Variant::Saga => &[COMMITTED, ABORTED, IN_TRANSIT, WAIT, COST],
        _ => &[COMMITTED, ABORTED, LOCKED, WAIT, COST],
    }
}
