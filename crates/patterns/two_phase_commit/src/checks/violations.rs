//! The sentences that say how a guarantee was violated, or why it is not promised or not judged.

use crate::text::names::{account, node};

/// Reasons why a guarantee is not promised under the current settings.
pub(crate) mod unless {
    pub(crate) const NO_VOTES: &str = "without a protocol, no node votes or decides";
    pub(crate) const NOTHING_TIES: &str =
        "without a protocol, nothing ties the debit to the credit";
    pub(crate) const SILENCE_IS_TRUSTED: &str =
        "three-phase commit takes silence for a crash, so nodes out of contact can decide apart";
    pub(crate) const ALL_IN_DOUBT: &str =
        "when every node that can be asked is in doubt, all of them have to wait";
    pub(crate) const COORDINATOR_IS_DOWN: &str =
        "until the coordinator's decision reaches it, a node that has voted yes has to wait";
    pub(crate) const MAJORITY_IS_DOWN: &str =
        "while no majority of the coordinators can be reached, a node in doubt has to wait";
    pub(crate) const NOTHING_IS_LOCKED: &str =
        "a saga locks no account, so others see each step before the next one is done";
    pub(crate) const STAYS_PAUSED: &str = "a node that stays paused cannot learn the decision";
    pub(crate) const STAYS_HALF_DONE: &str =
        "a saga does one step at a time, so a transfer can stay half done";
}

/// Reasons why a guarantee is still undetermined at the end of a run.
pub(crate) mod open {
    use super::node;
    use crate::engine::record::money;
    use sim::{NodeId, Status};

    pub(crate) const IN_A_MESSAGE: &str = "a message that changes a balance has not arrived yet";

    pub(crate) fn half_done(tx: &str) -> String {
        format!("{tx} is half done when the run ends")
    }

    /// Describes a participant in doubt that has not been running ever since its vote.
    pub(crate) fn in_doubt(who: NodeId, status: Status, tx: &str) -> String {
        let who = node(who);
        match status {
            Status::Up => format!("{who} has restarted and is still in doubt about {tx}"),
            Status::Paused => format!("{who} is paused and still in doubt about {tx}"),
            Status::Down => {
                format!("{who} is down, and no running participant knows the outcome of {tx}")
            }
        }
    }

    /// Describes a transfer without a protocol whose debit is done and whose credit is not.
    pub(crate) fn owed(amount: i64) -> String {
        format!("{} is in no account, and only the coordinator's memory has it", money(amount))
    }

    /// Describes money in transit. `amount` is negative if a debit has been compensated while its
    /// credit is still in effect. The accounts then hold more than at the start.
    pub(crate) fn in_transit(tx: &str, amount: i64) -> String {
        if amount < 0 {
            format!("{} of {tx} is in two accounts until one step is undone", money(-amount))
        } else {
            format!(
                "{} of {tx} is in no account, and the coordinator's log says where it belongs",
                money(amount)
            )
        }
    }
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use super::{account, node};
    use crate::checks::abort_reasons::{ReasonFlaw, UnjustifiedAbort};
    use crate::checks::history::Reversal;
    use crate::engine::record::money;
    use sim::NodeId;

    pub(crate) fn agreement(tx: &str, one: NodeId, other: NodeId) -> String {
        format!("{} commits {tx}, but {} aborts it", node(one), node(other))
    }

    pub(crate) fn unanimity(tx: &str, who: NodeId, missing: NodeId) -> String {
        format!("{} commits {tx}, but {} has not voted yes", node(who), node(missing))
    }

    pub(crate) fn unjustified_abort(
        UnjustifiedAbort { who, lack: flaw, .. }: &UnjustifiedAbort,
        tx: &str,
    ) -> String {
        let why = match flaw {
            ReasonFlaw::NoRefusal(voter) => {
                format!("because {} voted no, which it did not do", node(*voter))
            }
            ReasonFlaw::AllInTime => {
                "for want of votes, although all of them came in time".to_string()
            }
            ReasonFlaw::NoCrash => {
                "because of a crash, although it did not crash before deciding".to_string()
            }
            ReasonFlaw::NotLogged => "by its log, although it had not decided that".to_string(),
            ReasonFlaw::HasCommitted(by) => {
                format!("because {} says so, which has committed it", node(*by))
            }
            ReasonFlaw::HasNotAborted(by) => {
                format!("because {} says so, which has not aborted it", node(*by))
            }
            ReasonFlaw::NotRefused => "by itself, although it has not voted no".to_string(),
            ReasonFlaw::WasReady => "by itself, although it was ready to commit".to_string(),
            ReasonFlaw::NotTakenOver => "by itself, although it has not taken over".to_string(),
            ReasonFlaw::AllYes => "although every node voted yes".to_string(),
            ReasonFlaw::Impatience => "by itself, although it has voted yes".to_string(),
        };
        format!("{} aborts {tx} {why}", node(*who))
    }

    pub(crate) fn stability(Reversal { who, decisions, .. }: &Reversal, tx: &str) -> String {
        let who = node(*who);
        match decisions {
            None => format!("{who} voted on {tx} first one way and then the other"),
            Some((first, then)) => format!("{who} decided {first} on {tx}, and then {then}"),
        }
    }

    pub(crate) fn wrong_total(sum: i64, initial: i64) -> String {
        if sum < initial {
            format!("{} of {} is missing", money(initial - sum), money(initial))
        } else {
            format!("there is {} more than at the start", money(sum - initial))
        }
    }

    pub(crate) fn overdraft(who: NodeId, balance: i64) -> String {
        format!("account {} at {} holds {}", account(who), node(who), money(balance))
    }

    pub(crate) fn logged(tx: &str, who: NodeId) -> String {
        format!("{} has voted yes on {tx}, but PREPARED is not on its disk", node(who))
    }

    pub(crate) fn locked_for(who: NodeId, tx: &str) -> String {
        format!("{tx} has locked the account of {}, but is not prepared there", node(who))
    }

    pub(crate) fn not_locked(who: NodeId, tx: &str) -> String {
        format!("{tx} is prepared and undecided at {}, but the account is not locked", node(who))
    }

    pub(crate) fn prepared_many(who: NodeId, count: usize) -> String {
        format!("{} has prepared {count} transfers at once", node(who))
    }

    pub(crate) fn termination(who: NodeId, tx: &str) -> String {
        format!("{} is still in doubt about {tx}", node(who))
    }

    pub(crate) fn atomic(tx: &str, one: NodeId, other: NodeId) -> String {
        format!("{tx} is over, and {} has done its step, but {} has not", node(one), node(other))
    }

    pub(crate) fn half_done(tx: &str, one: NodeId, other: NodeId) -> String {
        format!("{} has done its step of {tx}, but {} has not", node(one), node(other))
    }

    pub(crate) fn unstarted(tx: &str) -> String {
        format!("{tx} is stuck before its first step")
    }

    pub(crate) fn pending(tx: &str, who: NodeId, amount: i64) -> String {
        format!("{} from {tx} is still pending at {}", money(amount), node(who))
    }

    pub(crate) fn audit(sum: i64, initial: i64) -> String {
        format!("an audit has found {}, but the bank began with {}", money(sum), money(initial))
    }

    pub(crate) fn isolated(at: NodeId, tx: &str, by: &str) -> String {
        let account = account(at);
        format!("{by} has used account {account} between a step of {tx} and its compensation")
    }

    pub(crate) const PROGRESS: &str = "no transfer has been committed";
}
