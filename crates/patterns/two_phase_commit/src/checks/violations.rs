//! The wording of each guarantee: its title and explanation, why it is not promised or still
//! undetermined, and how it was violated. The titles for exports and of the model checks are here
//! too.

use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};
use crate::text::names::{account, node};

/// The guarantees: a statement and an explanation.
pub const GUARANTEES: &[Phrase] = &[
    phrase(
        "agreement",
        "All nodes reach the same decision (agreement)",
        "The coordinator counts, too. In two-phase commit, this holds whatever crashes, and \
         whenever.",
    ),
    phrase(
        "unanimity",
        "A commit needs a yes from every node concerned (unanimity)",
        "After a single no, or while one vote is missing, no node commits.",
    ),
    phrase(
        "grounded",
        "A transfer is aborted only for a reason (non-triviality)",
        "A reason is a no, a vote that does not come in time, a crash of the coordinator before it \
         has decided, or the word of a node that has aborted. In three-phase commit the \
         coordinator's silence is one, too. A decision that is late or lost is none.",
    ),
    phrase(
        "stability",
        "A decision never changes (stability)",
        "A node that has decided does not decide otherwise later, not even after a crash.",
    ),
    phrase(
        "termination",
        "Every node that stays up learns a decision in the end (termination)",
        "When the run falls quiet, no node that has been up since its vote is in doubt. This is \
         not judged if a restarted node is still in doubt, or if no running node knows the \
         decision.",
    ),
    phrase(
        "money",
        "The total amount of money stays the same",
        "All balances, and what committed transfers still owe them, add up to the sum at the \
         start. In a saga, money on its way counts, too, if the coordinator's log says where it \
         belongs. Money that a message carries is not missing until that message is lost. A run \
         that ends with a credit outstanding is not judged.",
    ),
    phrase(
        "overdraft",
        "No account is overdrawn",
        "A node checks its balance before it votes yes. The account stays locked until the \
         decision, so what was checked stays true.",
    ),
    phrase(
        "logged",
        "PREPARED is on disk before a node votes yes",
        "A yes is a promise to commit if told to, and a crash must not break it.",
    ),
    phrase(
        "locked",
        "An account stays locked from PREPARED until the decision",
        "The log of each node says so, and after that the account is free again.",
    ),
    phrase(
        "progress",
        "A transfer is committed",
        "COMMIT is on the coordinator's disk, or on those of a majority of several coordinators, \
         or nodes that took over have decided so. Without a protocol every change has been made.",
    ),
    phrase(
        "atomic",
        "In the end, all steps are done or none is (atomicity)",
        "When the coordinator closes a transfer, every node has done its step, or every step that \
         was done has been compensated. A transfer that is half done when the run ends cannot be \
         judged.",
    ),
    phrase(
        "isolated",
        "No transfer sees another one half done (isolation)",
        "An audit always finds all the money, and no transfer uses an account whose last change \
         is taken back later.",
    ),
    phrase(
        "resolved",
        "Every transfer is completed or undone in the end (termination)",
        "When the run falls quiet, no transfer is half done, and no money is pending.",
    ),
];

/// The guarantees' titles in exports, unchanged since the first release.
pub const EXPORTED: &[(&str, &str)] = &[
    ("agreement", "Nobody commits while another aborts (agreement)"),
    ("unanimity", "Commit only if everybody voted yes (unanimity)"),
    ("grounded", "Nobody aborts without a ground (non-triviality)"),
    ("stability", "A decision never changes (stability)"),
    ("termination", "In the end everybody that stayed up decides (termination)"),
    ("money", "Money is neither made nor lost"),
    ("overdraft", "No balance is below 0"),
    ("logged", "PREPARED is on the disk before YES is sent"),
    ("locked", "Locked exactly while prepared and undecided"),
    ("progress", "A transfer is committed"),
    ("atomic", "In the end, all steps are done or none is (atomicity)"),
    ("isolated", "No transfer sees another one half done (isolation)"),
    ("resolved", "Every transfer is completed or undone in the end (termination)"),
];

/// Reasons why a guarantee is not promised under the current settings.
pub mod unless {
    pub const NO_VOTES: &str = "without a protocol, no node votes or decides";
    pub const NOTHING_TIES: &str = "without a protocol, nothing ties the debit to the credit";
    pub const SILENCE_IS_TRUSTED: &str =
        "three-phase commit takes silence for a crash, so nodes out of contact can decide apart";
    pub const ALL_IN_DOUBT: &str =
        "when every node that can be asked is in doubt, all of them have to wait";
    pub const COORDINATOR_IS_DOWN: &str =
        "until the coordinator's decision reaches it, a node that has voted yes has to wait";
    pub const MAJORITY_IS_DOWN: &str =
        "while no majority of the coordinators can be reached, a node in doubt has to wait";
    pub const NOTHING_IS_LOCKED: &str =
        "a saga locks no account, so others see each step before the next one is done";
    pub const STAYS_HALF_DONE: &str =
        "a saga does one step at a time, so a transfer can stay half done";
}

/// Reasons why a guarantee is still undetermined at the end of a run.
pub mod open {
    use super::node;
    use crate::engine::record::money;
    use crate::sim::{NodeId, Status};

    pub const IN_A_MESSAGE: &str = "a message that changes a balance has not arrived yet";

    pub fn half_done(tx: &str) -> String {
        format!("{tx} is half done when the run ends")
    }

    pub fn unfinished(tx: &str) -> String {
        format!("{tx} is unfinished when the run ends")
    }

    /// Describes a participant in doubt that has not been running ever since its vote.
    pub fn in_doubt(who: NodeId, status: Status, tx: &str) -> String {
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
    pub fn owed(amount: i64) -> String {
        format!("{} is in no account, and only the coordinator's memory has it", money(amount))
    }

    /// Describes money in transit. `amount` is negative if a debit has been compensated while its
    /// credit is still in effect. The accounts then hold more than at the start.
    pub fn in_transit(tx: &str, amount: i64) -> String {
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
pub mod broken {
    use super::{account, node};
    use crate::checks::abort_reasons::{ReasonFlaw, UnjustifiedAbort};
    use crate::checks::history::Reversal;
    use crate::engine::record::money;
    use crate::sim::NodeId;

    pub fn agreement(tx: &str, one: NodeId, other: NodeId) -> String {
        format!("{} commits {tx}, but {} aborts it", node(one), node(other))
    }

    pub fn unanimity(tx: &str, who: NodeId, missing: NodeId) -> String {
        format!("{} commits {tx}, but {} has not voted yes", node(who), node(missing))
    }

    pub fn unjustified_abort(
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

    pub fn stability(Reversal { who, decisions, .. }: &Reversal, tx: &str) -> String {
        let who = node(*who);
        match decisions {
            None => format!("{who} voted on {tx} first one way and then the other"),
            Some((first, then)) => format!("{who} decided {first} on {tx}, and then {then}"),
        }
    }

    pub fn wrong_total(sum: i64, initial: i64) -> String {
        if sum < initial {
            format!("{} of {} is missing", money(initial - sum), money(initial))
        } else {
            format!("there is {} more than at the start", money(sum - initial))
        }
    }

    pub fn overdraft(who: NodeId, balance: i64) -> String {
        format!("account {} at {} holds {}", account(who), node(who), money(balance))
    }

    pub fn logged(tx: &str, who: NodeId) -> String {
        format!("{} has voted yes on {tx}, but PREPARED is not on its disk", node(who))
    }

    pub fn locked_for(who: NodeId, tx: &str) -> String {
        format!("{tx} has locked the account of {}, but is not prepared there", node(who))
    }

    pub fn not_locked(who: NodeId, tx: &str) -> String {
        format!("{tx} is prepared and undecided at {}, but the account is not locked", node(who))
    }

    pub fn prepared_many(who: NodeId, count: usize) -> String {
        format!("{} has prepared {count} transfers at once", node(who))
    }

    pub fn termination(who: NodeId, tx: &str) -> String {
        format!("{} is still in doubt about {tx}", node(who))
    }

    pub fn atomic(tx: &str, one: NodeId, other: NodeId) -> String {
        format!("{tx} is over, and {} has done its step, but {} has not", node(one), node(other))
    }

    pub fn half_done(tx: &str, one: NodeId, other: NodeId) -> String {
        format!("{} has done its step of {tx}, but {} has not", node(one), node(other))
    }

    pub fn pending(tx: &str, who: NodeId, amount: i64) -> String {
        format!("{} from {tx} is still pending at {}", money(amount), node(who))
    }

    pub fn audit(sum: i64, initial: i64) -> String {
        format!("an audit has found {}, but the bank began with {}", money(sum), money(initial))
    }

    pub fn isolated(at: NodeId, tx: &str, by: &str) -> String {
        let account = account(at);
        format!("{by} has used account {account} between a step of {tx} and its compensation")
    }

    pub const PROGRESS: &str = "no transfer has been committed";
}

// The titles of the model checks under **Proofs**.

pub(crate) const CHECKS: &[Phrase] = &[
    phrase("basic-agrees", "Basic: all nodes agree, with a crash and a restart", ""),
    phrase(
        "presumed-abort-agrees",
        "Presumed abort: all nodes agree, with two crashes and restarts",
        "",
    ),
    phrase("basic-keeps-money", "Basic: no money is lost, with a crash and a restart", ""),
    phrase(
        "cooperative-agrees",
        "Cooperative: all nodes agree, whatever messages and timers do",
        "",
    ),
    phrase("no-protocol", "Without a protocol, a crash loses money on its way", ""),
    phrase("blocked", "Basic: the coordinator crashes, and a node stays in doubt", ""),
    phrase(
        "three-phase-disagrees",
        "Three-phase: silence is taken for a crash, and the nodes disagree",
        "",
    ),
    phrase("never-guess", "Broken rule: a node in doubt decides alone", ""),
    phrase("lock-again", "Broken rule: a restart forgets what was prepared", ""),
    phrase("copies-agree", "3 coordinators: all nodes agree, with a crash", ""),
    phrase("takes-over", "3 coordinators: one crashes, another takes over, and all agree", ""),
    phrase("saga-atomic", "Saga: all steps or none, with a crash and a restart", ""),
    phrase("saga-keeps-money", "Saga: no money is lost, with a crash and a restart", ""),
    phrase("saga-seen", "Saga: an audit sees a transfer that is half done", ""),
    phrase("three-agree", "3 participants: all nodes agree, with a crash and a restart", ""),
];

/// Returns the title of the check with this id.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
