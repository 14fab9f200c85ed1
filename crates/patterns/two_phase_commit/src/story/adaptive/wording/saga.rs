//! The story's sentences about a saga.

use super::{refusal_clause, total_sentence};
use crate::engine::message::Why;
use crate::engine::record::money;
use crate::story::adaptive::no_vote::Refusal;
use crate::text::names::{account, node, signed};
use lesson::text::capitalize;
use sim::NodeId;

/// Narrates the first debit.
pub(crate) fn step(who: NodeId, tx: &str, amount: i64, is_coordinator_down: bool) -> String {
    let then = if is_coordinator_down {
        " The coordinator is down, so it sends no further step for now."
    } else {
        ""
    };
    format!(
        "{} takes {} from {} for {tx} and commits that at once, so it locks nothing. Until the \
         money is added to another account it is in none, and others can see that.{then}",
        node(who),
        money(amount),
        account(who)
    )
}

/// Describes the `amount` that is debited but not yet credited when the coordinator crashes.
/// `carried` is the part of it that messages in flight will still credit.
pub(crate) fn in_transit(tx: &str, amount: i64, carried: i64) -> String {
    let then = match carried {
        0 => "The coordinator's log says where it belongs, and no message carries it.".to_string(),
        _ => in_flight(carried),
    };
    format!(
        "The coordinator crashes. {} of {tx} has left one account and is in no other yet. {then}",
        money(amount)
    )
}

fn in_flight(carried: i64) -> String {
    format!("{} is still in flight to an account.", money(carried))
}

/// Narrates a pending credit. `compensates` is whether the coordinator undoes the steps of a failed
/// saga.
pub(crate) fn pending(who: NodeId, tx: &str, amount: i64, compensates: bool) -> String {
    format!(
        "{} adds {} to {} and marks it as pending. It cannot be spent until {tx} is complete{}.",
        node(who),
        money(amount),
        account(who),
        if compensates { ", so a compensation could still take it back" } else { "" }
    )
}

/// Narrates a completed saga. `releases` is whether credits are pending until the coordinator
/// releases them.
pub(crate) fn complete(tx: &str, releases: bool) -> String {
    format!(
        "Every step of {tx} is done, and COMMIT is on the coordinator's disk. From now on no step \
         will be undone{}.",
        if releases { ", so the coordinator may release the pending money" } else { "" }
    )
}

pub(crate) fn rollback(tx: &str, why: Why) -> String {
    format!(
        "{} cannot be completed, because {why}. A step that is committed cannot be aborted any \
         more, so it has to be undone by a compensation.",
        capitalize(tx)
    )
}

/// Narrates a rejected step. `done` is the number of other steps that are done.
pub(crate) fn rejected(tx: &str, who: NodeId, refusal: Option<Refusal>, done: usize) -> String {
    let then = match done {
        0 => "It was the first step, so there is nothing to undo.".to_string(),
        1 => "1 other step is done already.".to_string(),
        _ => format!("{done} other steps are done already."),
    };
    format!("{} has rejected its step of {tx}{}. {then}", node(who), refusal_clause(who, refusal))
}

pub(crate) fn undone(
    who: NodeId,
    tx: &str,
    change: i64,
    balance: i64,
    reader: Option<&str>,
) -> String {
    let (node, account) = (node(who), account(who));
    let (change, balance) = (signed(change), money(balance));
    let then = match reader {
        Some(by) => format!("But {by} has used {account} in between and saw another balance."),
        None => "No other transfer has used the account in between.".to_string(),
    };
    format!(
        "{node} undoes its step of {tx}: {change} makes the balance of {account} {balance}. {then}"
    )
}

/// The state in which the coordinator closes a saga.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum SagaEnding {
    /// No node has anything left to do.
    Finished,
    /// The coordinator does not wait for acknowledgments, because a rule is disabled.
    Unacknowledged,
    /// The coordinator does not undo the completed steps, because a rule is disabled.
    GivingUp,
}

/// Narrates the end of a saga. `sum` is the bank's current total, `initial` is its initial total,
/// and `carried` is the part of `sum` that is in messages in flight.
pub(crate) fn end(
    tx: &str,
    ending: SagaEnding,
    (sum, initial): (i64, i64),
    carried: i64,
) -> String {
    let ending = match ending {
        SagaEnding::Finished => format!(
            "No node has anything left to do for {tx}, so the coordinator closes it and can forget \
             it."
        ),
        SagaEnding::Unacknowledged => {
            format!("The coordinator closes {tx} without waiting for any acknowledgement.")
        }
        SagaEnding::GivingUp => format!("The coordinator closes {tx} without undoing any step."),
    };
    match carried {
        0 => format!("{ending} {}", total_sentence(sum, initial)),
        _ => format!("{ending} {} Of that, {}", total_sentence(sum, initial), in_flight(carried)),
    }
}
