//! The facts of the voting protocols, up to the coordinator's decision.

use super::{Firsts, NEVER, PAYER, TX, Transfer, can_pay};
use crate::TwoPhaseCommit;
use crate::engine::coordinator::Phase;
use crate::engine::message::{Message, Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision;
use sim::{NodeId, World};

/// At least one node has locked its account, saved PREPARED and then voted yes.
pub(crate) struct Votes {
    /// The event by which the voters have received PREPARE.
    pub(crate) asked: u32,
    /// The event of the last vote.
    pub(crate) cast: u32,
    /// The nodes that have locked their accounts by then, even if they never vote.
    pub(crate) locking: Vec<NodeId>,
    pub(crate) yes: Vec<NodeId>,
    /// Whether Node 1 has voted no for lack of money.
    pub(crate) is_short: bool,
}

impl Votes {
    /// Finds the votes that were cast before the event `limit`.
    pub(crate) fn find(transfer: &Transfer, limit: u32) -> Option<Votes> {
        let locked = transfer.noted(|it| matches!(it, Note::Preparing { locks: true, .. }));
        let agreed = transfer.noted(|it| matches!(it, Note::Voted { vote: Vote::Yes, .. }));
        let agreed = agreed.before(limit);
        let refused = transfer.noted(|it| matches!(it, Note::Voted { vote: Vote::No, .. }));
        let prepare = transfer.arrived(|it| matches!(it, Message::Prepare { tx: TX, .. }));
        let checked = prepare.of(PAYER).unwrap_or(NEVER);
        let no = refused.before(limit).of(PAYER);
        let no = no.filter(|at| checked < *at && !can_pay(transfer.settings));
        let mut yes = transfer.banks.clone();
        yes.retain(|node| agreed.of(*node).is_some());
        let cast = agreed.last()?.max(no.unwrap_or(0));
        let mut locking = transfer.banks.clone();
        locking.retain(|node| yes.contains(node) || locked.of(*node).is_some_and(|at| at < cast));
        let asked = locked.of_all(&locking)?.max(no.map_or(0, |_| checked));
        let has_saved = yes.iter().all(|node| locked.of(*node) < agreed.of(*node));
        has_saved.then_some(Votes { asked, cast, locking, yes, is_short: no.is_some() })
    }
}

pub(crate) fn yes_arrivals(transfer: &Transfer) -> Firsts {
    transfer.arrived(|it| matches!(it, Message::Yes { tx: TX, .. }))
}

pub(crate) fn no_arrivals(transfer: &Transfer) -> Firsts {
    transfer.arrived(|it| matches!(it, Message::No { tx: TX }))
}

/// Returns the coordinator's first announced decision, with its event and its reason.
pub(crate) fn verdict(transfer: &Transfer) -> Option<(u32, Decision, Why)> {
    transfer.notes().find_map(|(event, node, note)| match *note {
        Note::Verdict { decision, why, .. } if *node == COORDINATOR => {
            Some((*event, decision, why))
        }
        _ => None,
    })
}

/// The coordinator has stopped waiting for votes.
#[derive(Copy, Clone)]
pub(crate) struct Count {
    pub(crate) at: u32,
    pub(crate) result: Tally,
}

#[derive(Copy, Clone)]
pub(crate) enum Tally {
    AllYes,
    /// Node 1 has voted no.
    No,
    /// Only this many votes have arrived in time.
    TimedOut(u16),
}

impl Count {
    pub(crate) fn find(transfer: &Transfer) -> Option<Count> {
        let (at, result) = match verdict(transfer) {
            Some((at, _, Why::TimedOut { had, .. })) => {
                return Some(Count { at, result: Tally::TimedOut(had) });
            }
            Some((.., Why::Refused(PAYER))) => (no_arrivals(transfer).of(PAYER)?, Tally::No),
            _ => (yes_arrivals(transfer).of_all(&transfer.banks)?, Tally::AllYes),
        };
        let was_open =
            transfer.run.with_world_before(at, |world| phase(world) == Some(Phase::Voting));
        was_open.then_some(Count { at, result })
    }
}

fn phase(world: &World<TwoPhaseCommit>) -> Option<Phase> {
    Some(world.node(COORDINATOR).coordinator()?.transactions.get(&TX)?.phase)
}

/// Returns the event by which all of `nodes` have applied `decision`, unless a node has applied the
/// opposite or the balances do not add up.
pub(crate) fn applied(transfer: &Transfer, nodes: &[NodeId], decision: Decision) -> Option<u32> {
    let at = transfer.noted(|note| matches!(note, Note::Applied { .. })).of_all(nodes)?;
    let is_opposite =
        |note: &Note| matches!(note, Note::Applied { decision: it, .. } if *it != decision);
    let is_unanimous = !transfer.notes().any(|(.., note)| is_opposite(note));
    let is_whole = transfer.missing(at) == 0 || transfer.missing(transfer.run.trace.last()) == 0;
    (is_unanimous && is_whole).then_some(at)
}
