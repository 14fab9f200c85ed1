//! The payments that the buttons and Traffic order, and their counterparts after Amount or Nodes
//! has changed.

use crate::TwoPhaseCommit;
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{account, money};
use lesson::Arg;
use lesson::live::AnyIntervention;
use sim::NodeId;

/// The bank of account A, from which the customer pays.
pub(crate) const PAYER: NodeId = NodeId(1);

pub(super) fn transfer(from: NodeId, to: NodeId, amount: i64) -> AnyIntervention {
    AnyIntervention::command(
        COORDINATOR,
        "transfer",
        [Arg::Node(from), Arg::Node(to), Arg::Number(amount)],
    )
}

/// Returns the payment of the chosen amount from one account to all others.
pub(super) fn pay_others(lesson: &TwoPhaseCommit, from: NodeId) -> AnyIntervention {
    match only_other(lesson, from) {
        Some(to) => transfer(from, to, lesson.amount),
        None => AnyIntervention::command(
            COORDINATOR,
            "share",
            [Arg::Node(from), Arg::Number(lesson.amount)],
        ),
    }
}

fn only_other(lesson: &TwoPhaseCommit, bank: NodeId) -> Option<NodeId> {
    lesson.banks().find(|id| *id != bank).filter(|_| lesson.participants == 2)
}

/// Names all accounts but that of `bank`: "B" or "the 3 others".
pub(super) fn others(lesson: &TwoPhaseCommit, bank: NodeId) -> String {
    let all = || format!("the {} others", lesson.participants - 1);
    only_other(lesson, bank).map_or_else(all, |id| account(id).to_string())
}

/// Formats a payment, such as "$1,000 from A to B".
pub(super) fn route(amount: i64, from: NodeId, to: impl std::fmt::Display) -> String {
    format!("{} from {} to {to}", money(amount), account(from))
}

/// Returns the counterpart of `intervention` when the settings change from `old` to `new`. A
/// payment keeps its amount and follows the number of banks, and a backup stays a backup.
pub(crate) fn adapt(
    intervention: &AnyIntervention,
    old: &TwoPhaseCommit,
    new: &TwoPhaseCommit,
) -> Option<AnyIntervention> {
    if let AnyIntervention::Command(_, verb, args) = intervention
        && let Some(&Arg::Number(amount)) = args.last()
        && old.participants != new.participants
    {
        let [old, new] = &[old, new].map(|it| TwoPhaseCommit { amount, ..it.clone() });
        let bank = |id: NodeId| NodeId(id.0.min(new.participants));
        match (*verb, &args[..]) {
            _ if *intervention == pay_others(old, PAYER) => return Some(pay_others(new, PAYER)),
            ("transfer", [Arg::Node(from), Arg::Node(to), _]) => {
                let is_merged = from != to && bank(*from) == bank(*to);
                return (!is_merged).then(|| transfer(bank(*from), bank(*to), new.amount));
            }
            (verb, [Arg::Node(one), _]) => {
                let args = [Arg::Node(bank(*one)), Arg::Number(new.amount)];
                return Some(AnyIntervention::command(COORDINATOR, verb, args));
            }
            _ => {}
        }
    }
    intervention.map_targets(&|target| match target.node() {
        Some(NodeId(id)) if id > old.participants => {
            let rank = id - old.participants;
            (rank < new.coordinators).then(|| NodeId(new.participants + rank).into())
        }
        Some(NodeId(id)) if id > new.participants => None,
        _ => Some(target.clone()),
    })
}
