//! The story's sentences about audits and the stages of a transfer: the request, the votes (with
//! the reason for a no), the commit or abort, and the end. The chapters have their own text.

use crate::Variant;
use crate::engine::message::{Command, Why};
use crate::engine::record::{Decision, money};
use crate::story::adaptive::no_vote::Refusal;
use crate::text::events::decision_clause;
use crate::text::names::{Names, TxName, account, entry, node};
use lesson::kit::words::capitalize;
use sim::NodeId;

pub(crate) fn accounts(nodes: u16, balance: i64) -> String {
    let [(first, a), (last, z)] = [NodeId(1), NodeId(nodes)].map(|id| (node(id), account(id)));
    let kept = match nodes {
        2 => format!("{first} keeps account {a} and {last} keeps account {z}"),
        _ => format!("{first} to {last} keep the accounts {a} to {z}"),
    };
    format!(
        "{kept}, with {} in each. A transfer must change every account it concerns or none of \
         them, even if a node crashes halfway.",
        money(balance)
    )
}

/// The coordinator's first action on a transfer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum FirstAction {
    /// Asks the nodes to prepare.
    Asks,
    /// With `protocol=none`: sends the debit.
    Debits,
    /// Saga: logs all steps.
    Plans,
    /// Saga: sends the first step without waiting for the disk, because a rule is disabled.
    SkipsFsync,
    /// Crashes before it has sent a message to every node concerned.
    Crashes,
}

pub(crate) fn order(command: &Command, first_action: FirstAction) -> String {
    let then = match first_action {
        FirstAction::Asks => {
            "It notes BEGIN in its log, so far only in memory, and asks every node concerned to \
             prepare."
        }
        FirstAction::Debits => "There are no votes, so it sends the debit first.",
        FirstAction::Plans => {
            "It writes all steps to its log before the first one, so that it can resume after a \
             crash."
        }
        FirstAction::SkipsFsync => {
            "It notes all steps in its log, so far only in memory, and sends the first one at once."
        }
        FirstAction::Crashes => "It crashes before it has asked every node concerned.",
    };
    format!("The coordinator gets an order: {command}. {then}")
}

pub(crate) fn order_lost(command: &Command) -> String {
    format!("The coordinator is down, so an order is lost: {command}.")
}

/// Narrates a debit with `protocol=none`. `is_known` is whether the coordinator still remembers the
/// transfer.
pub(crate) fn debit(who: NodeId, tx: &str, amount: i64, is_known: bool) -> String {
    let where_to = if is_known {
        "only the memory of the coordinator says where it belongs"
    } else {
        "the coordinator has forgotten where it belongs"
    };
    format!(
        "{} has taken {} from {} for {tx}. Until it is added to another account, the money is in \
         none, and {where_to}.",
        node(who),
        money(amount),
        account(who)
    )
}

/// An account's role in a transaction that it prepares.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum AccountRole {
    /// Pays, with sufficient funds.
    Pay,
    /// Pays without sufficient funds, because the rule that checks the balance is disabled.
    Overdraw,
    /// Receives money.
    Receive,
    /// Is only read.
    Read,
    /// Takes part in a transfer whose amount is too small to give it a share.
    Unchanged,
}

/// Narrates a prepare. `saves_first` is whether the node waits for its disk before it votes.
pub(crate) fn prepare(
    who: NodeId,
    tx: TxName,
    role: AccountRole,
    locks: bool,
    saves_first: bool,
) -> String {
    let (node, account) = (node(who), account(who));
    let role = match role {
        AccountRole::Pay => format!("{node} has enough money in {account}"),
        AccountRole::Overdraw => {
            format!("{node} does not check whether {account} holds enough money")
        }
        AccountRole::Receive => format!("{node} can add the money to {account}"),
        AccountRole::Read => format!("{node} can read the balance of {account}"),
        AccountRole::Unchanged => format!("{node} has nothing to change in {account}"),
    };
    let record = entry("PREPARED", tx);
    let writes = if locks {
        format!("It locks the account and logs {record}")
    } else {
        format!("It logs {record} without locking the account")
    };
    let then = if saves_first {
        "It may vote yes only when that record is on disk, because the promise must survive a \
             crash."
    } else {
        "It does not wait for its disk, but votes yes at once."
    };
    format!("{role}. {writes}. {then}")
}

/// A participant's behavior after its yes vote.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum AfterVote {
    /// Waits for the decision.
    WaitsForDecision,
    /// Three-phase: the nodes may decide among themselves.
    DecidesWithPeers,
    /// Three-phase: stays in doubt, because the rule that lets the nodes abort among themselves is
    /// disabled.
    InDoubt,
    /// Gives up after a timeout, because a rule is disabled.
    GivesUp,
    /// Does not know that the given node has already voted no.
    UnawareOfNo(NodeId),
}

pub(crate) fn yes(who: NodeId, tx: &str, behavior: AfterVote) -> String {
    let then = match behavior {
        AfterVote::UnawareOfNo(voter) => {
            &format!("It does not know that {} has voted no, so it is in doubt.", node(voter))
        }
        AfterVote::WaitsForDecision => {
            "It may not go back on that promise, and is in doubt until it learns the decision."
        }
        AfterVote::DecidesWithPeers => {
            "It is in doubt now, but if the coordinator falls silent, the nodes may decide among \
             themselves."
        }
        AfterVote::InDoubt => "Until it learns the decision, it is in doubt.",
        AfterVote::GivesUp => {
            "Until it learns the decision, it is in doubt. Here it gives up if no decision comes \
             in time."
        }
    };
    format!("{} votes yes on {tx} and so promises to commit if it is told to. {then}", node(who))
}

/// Returns the ", because …" clause that says why `who` refused, or `""` if the reason is unknown.
pub(super) fn refusal_clause(who: NodeId, refusal: Option<Refusal>) -> String {
    let account = account(who);
    match refusal {
        Some(Refusal::Balance) => format!(", because {account} did not hold enough money"),
        Some(Refusal::Pending(amount)) => format!(
            ", because {} of the money in {account} was pending and could not be spent",
            money(amount)
        ),
        Some(Refusal::Asked) => ", because another node asked it for the decision".to_string(),
        None => String::new(),
    }
}

/// Narrates a no vote. `has_promised` is whether the node voted yes before a crash and, because of
/// a broken rule, forgot that vote.
pub(crate) fn no(who: NodeId, tx: &str, refusal: Option<Refusal>, has_promised: bool) -> String {
    let then = if has_promised {
        "It has forgotten that it voted yes before its crash."
    } else {
        "It is free to do so, because it has not voted yes."
    };
    format!(
        "{} refuses {tx}{}. It aborts on its own and votes no. {then}",
        node(who),
        refusal_clause(who, refusal)
    )
}

pub(crate) fn debit_rejected(tx: &str) -> String {
    format!(
        "The account that should pay for {tx} did not hold enough money. Its node has rejected the \
         debit, so no balance has changed for it."
    )
}

pub(crate) fn votes(tx: &str) -> String {
    format!("Every node has voted yes on {tx}, but it has not changed any balance yet.")
}

/// The degree to which the coordinator's commit is final.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Finality {
    /// The commit is final.
    Final,
    /// The commit is sent before it is on disk, because a rule is disabled.
    TooEarly,
    /// Like `TooEarly`, but the coordinator crashes while it sends the commit.
    Interrupted,
    /// Three-phase: every participant has PRECOMMIT.
    AllReady,
    /// Three-phase: this node lacks PRECOMMIT, and may take over and abort.
    MayAbort(NodeId),
    /// Three-phase: this node lacks PRECOMMIT, but no node can abort by itself.
    MustLearn(NodeId),
    /// Three-phase: this node has aborted already.
    Contradicted(NodeId),
    /// The commit is on disk, but a disabled rule may let a node decide otherwise.
    RuleOff,
}

pub(crate) fn commit_point(tx: &str, finality: Finality) -> String {
    let then = match finality {
        Finality::TooEarly => {
            return format!(
                "The coordinator tells the nodes that {tx} is committed, but the record is not on \
                 its disk yet. If it crashes now, it may forget what the others carry out."
            );
        }
        Finality::Interrupted => {
            return format!(
                "The coordinator treats {tx} as committed before the record is on its disk, and \
                 crashes. So it forgets its decision."
            );
        }
        Finality::Final => {
            "From now on, no crash can change that. Only now may the coordinator tell the nodes."
        }
        Finality::AllReady => {
            "Every node has PRECOMMIT, so none will abort, even if it is cut off from the others."
        }
        Finality::MayAbort(who) => &format!(
            "But {} has no PRECOMMIT, so it may still abort if it is cut off from the others.",
            node(who)
        ),
        Finality::MustLearn(who) => &format!(
            "{} has no PRECOMMIT and has to learn the decision from another node.",
            node(who)
        ),
        Finality::Contradicted(who) => &format!("But {} has aborted it already.", node(who)),
        Finality::RuleOff => "But a rule is broken here, so a node may still decide otherwise.",
    };
    format!("The COMMIT record is on the coordinator's disk, so {tx} is committed. {then}")
}

/// Narrates a commit that the coordinator has not decided. `witness` is a node with PRECOMMIT.
pub(crate) fn commits_alone(
    who: NodeId,
    tx: &str,
    all_yes: bool,
    witness: Option<NodeId>,
) -> String {
    let commits = format!("{} commits {tx} without the coordinator", node(who));
    match witness {
        _ if !all_yes => format!("{commits}, although not every node has voted yes."),
        Some(witness) => format!(
            "{commits}, because {}. That proves that every node voted yes.",
            super::three_phase::found_precommit(who, witness)
        ),
        None => format!("{commits}."),
    }
}

pub(crate) fn commits_in_crash(tx: &str) -> String {
    format!(
        "The coordinator crashes, but its disk has finished writing COMMIT. So {tx} is \
         committed, although the coordinator has not told any node."
    )
}

/// The place, if any, where a transaction is already committed when a node aborts it.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum CommittedAt {
    /// Nowhere.
    None,
    /// At the given node.
    Node(NodeId),
    /// On the coordinator's disk.
    Disk,
    /// On the disks of a majority of the coordinators.
    Majority,
}

pub(crate) fn commit_conflict(tx: TxName, committed_at: CommittedAt) -> String {
    match committed_at {
        CommittedAt::None => {
            format!("No node has committed {tx}, so it has not changed any balance.")
        }
        CommittedAt::Node(who) => format!("But {} has committed it.", node(who)),
        CommittedAt::Disk => format!("But {} is on the coordinator's disk.", entry("COMMIT", tx)),
        CommittedAt::Majority => {
            format!("But a majority of the coordinators has {} on disk.", entry("COMMIT", tx))
        }
    }
}

pub(crate) fn aborted(tx: TxName, why: &str, committed_at: CommittedAt) -> String {
    let subject = capitalize(&tx.to_string());
    format!("{subject} is aborted, because {why}. {}", commit_conflict(tx, committed_at))
}

/// Narrates a participant's abort.
pub(crate) fn aborts(
    who: NodeId,
    tx: TxName,
    why: Why,
    names: Names<'_>,
    committed_at: CommittedAt,
) -> String {
    let does = decision_clause(tx, Decision::Abort, why, names);
    format!("{} {does}. {}", capitalize(&node(who)), commit_conflict(tx, committed_at))
}

/// Narrates an abort that the coordinator answered only because its log has no decision.
pub(crate) fn aborts_presumably(
    who: NodeId,
    tx: TxName,
    variant: Variant,
    committed_at: CommittedAt,
) -> String {
    let finds = match variant {
        Variant::ThreePhase => {
            "finds neither PRECOMMIT nor a decision in its log, so it says ABORT"
        }
        _ => "finds no decision in its log, so it says ABORT",
    };
    format!(
        "{} aborts {tx}: the coordinator {finds}. {}",
        capitalize(&node(who)),
        commit_conflict(tx, committed_at)
    )
}

/// Narrates that a participant applies a decision. `still_locked` lists the other participants that
/// have yet to apply the transfer. Their accounts stay locked until they do.
pub(crate) fn decision_applied(
    who: NodeId,
    tx: &str,
    decision: Decision,
    unlocks: bool,
    balance: i64,
    still_locked: &[NodeId],
) -> String {
    let (does, holds) = match decision {
        Decision::Commit => ("commits", "now holds"),
        Decision::Abort => ("aborts", "still holds"),
    };
    let (node, account, balance) = (node(who), account(who), money(balance));
    if unlocks {
        let hidden = match still_locked {
            [] => String::new(),
            [one] => format!(
                " {} stays locked until it has changed, too, so no audit sees half a transfer.",
                self::account(*one)
            ),
            _ => " The other accounts stay locked until they have changed, too, so no audit \
                      sees half a transfer."
                .to_string(),
        };
        format!("{node} {does} {tx} and unlocks {account}, which {holds} {balance}.{hidden}")
    } else {
        format!("{node} {does} {tx}. Account {account} {holds} {balance}.")
    }
}

/// The way in which the coordinator closes a transfer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// With `protocol=none`: every node has answered.
    Answered,
    /// All rules that make the decision final are enabled.
    Final,
    /// A node may still ask, for example because a rule that makes the decision final is disabled.
    MayBeAsked,
    /// Replicated coordinator: it keeps the decision in its log, because a backup may still ask for
    /// it.
    Kept,
}

pub(crate) fn end(tx: &str, ending: Ending, (sum, initial): (i64, i64)) -> String {
    let known = match ending {
        Ending::Answered => {
            format!("Every node concerned has answered about {tx}, so the coordinator forgets it.")
        }
        Ending::Final => format!(
            "Every node that was told the decision has acknowledged it and will not ask about it \
             again. So the coordinator writes END and can forget {tx}."
        ),
        Ending::MayBeAsked => format!(
            "Every node that was told has acknowledged the decision on {tx}. So the coordinator \
             writes END and can forget {tx}."
        ),
        Ending::Kept => format!(
            "Every node that was told has acknowledged the decision on {tx}, so the coordinator \
             writes END. It keeps the records, because another coordinator may still ask."
        ),
    };
    format!("{known} {}", total_sentence(sum, initial))
}

pub(crate) fn audit(sum: i64, initial: i64) -> String {
    // If the sum differs from the initial total, do not call the difference lost money. With
    // `protocol=none`, some money may just have been in transit during the audit.
    let then = if sum == initial {
        "as much as the bank had at the start".to_string()
    } else {
        format!("but the bank had {} at the start", money(initial))
    };
    format!("An audit has read every account. What it has read adds up to {}, {then}.", money(sum))
}

pub(super) fn total_sentence(sum: i64, initial: i64) -> String {
    if sum == initial {
        format!("The bank still has {} in all.", money(sum))
    } else {
        format!("The bank has {} in all; at the start it had {}.", money(sum), money(initial))
    }
}
