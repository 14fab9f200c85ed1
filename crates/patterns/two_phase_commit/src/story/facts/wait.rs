//! The facts of the voting protocols after the coordinator's crash: what it interrupts, which nodes
//! wait, and what ends their wait.

use super::votes::{applied, no_arrivals, verdict, yes_arrivals};
use super::{Outage, PAYER, TX, Transfer, loss};
use crate::engine::message::{Message, Note, Vote, Why};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::Decision;
use lesson::run::trace::MessageOutcome;
use sim::NodeId;

/// How far the coordinator had got when it crashed.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Progress {
    /// No vote had arrived.
    NoVotes,
    /// Every yes had arrived, but no decision was on disk.
    AllYes,
    /// It had decided, and told no node. A COMMIT was on its disk.
    Decided(Decision),
    /// It had sent COMMIT only to Node 1, which gets it at this event.
    ToldPayer(u32),
}

impl Progress {
    pub(crate) fn find(transfer: &Transfer, outage: Outage) -> Option<Progress> {
        let mut told = transfer.sent(|it| {
            use Message::{Abort, Commit, Precommit};
            matches!(it, Commit { tx: TX } | Abort { tx: TX } | Precommit { tx: TX })
        });
        told.retain(|message| message.send_event <= outage.crash);
        let yes = yes_arrivals(transfer).before(outage.crash + 1);
        let has_no = no_arrivals(transfer).before(outage.crash + 1).first().is_some();
        Some(match (&told[..], saved_decision(transfer, outage)) {
            ([], Some(decision)) => Progress::Decided(decision),
            ([], None) if has_no => Progress::Decided(Decision::Abort),
            ([], None) if yes.first().is_none() => Progress::NoVotes,
            ([], None) => yes.of_all(&transfer.banks).map(|_| Progress::AllYes)?,
            ([one], Some(Decision::Commit)) if one.name.to == PAYER => match one.outcome {
                MessageOutcome::Arrived(at) if at < outage.end() => Progress::ToldPayer(at),
                _ => return None,
            },
            _ => return None,
        })
    }
}

fn saved_decision(transfer: &Transfer, outage: Outage) -> Option<Decision> {
    transfer.run.at(outage.crash, |shot| shot.world.node(COORDINATOR).coordinator()?.decision(TX))
}

/// Nodes in doubt have asked the crashed coordinator for the decision.
pub(crate) struct Blocking {
    /// The event at which the last of their first requests is lost.
    pub(crate) at: u32,
    /// The first of the nodes that have asked.
    pub(crate) asker: NodeId,
    pub(crate) in_doubt: Vec<NodeId>,
}

impl Blocking {
    pub(crate) fn find(
        transfer: &Transfer,
        outage: Outage,
        waiting: &[NodeId],
    ) -> Option<Blocking> {
        let requests = transfer.sent(|it| matches!(it, Message::Ask { tx: TX }));
        let decided = transfer.noted(|note| matches!(note, Note::Applied { .. }));
        let first_release = waiting.iter().filter_map(|node| decided.of(*node)).min();
        let end = first_release.map_or(outage.end(), |at| at.min(outage.end()));
        let first_loss = |node: &NodeId| {
            let request = requests.iter().find(|it| it.name.from == *node)?;
            let at = loss(request).filter(|at| (outage.crash..end).contains(at))?;
            (request.name.to == COORDINATOR).then_some((at, *node))
        };
        let (_, asker) = waiting.iter().find_map(first_loss)?;
        let (at, _) = waiting.iter().filter_map(first_loss).max()?;
        Some(Blocking { at, asker, in_doubt: waiting.to_vec() })
    }
}

/// Every waiting node has applied the same decision, and no money is missing.
pub(crate) struct Release {
    pub(crate) at: u32,
    pub(crate) decision: Decision,
    pub(crate) by: Source,
}

/// The source from which the first waiting node gets the decision.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Source {
    /// The restarted coordinator, which has found it on its disk.
    Log,
    /// The restarted coordinator, which has found no decision.
    EmptyLog,
    /// A participant that has voted no.
    NoVoter(NodeId),
    /// A participant that had heard it from the coordinator.
    Informed(NodeId),
    /// A participant that has taken over, and found no PRECOMMIT.
    Takeover(NodeId),
    Backup(NodeId),
    /// The node itself, which has given up waiting.
    Guess,
}

impl Release {
    pub(crate) fn find(transfer: &Transfer, outage: Outage, waiting: &[NodeId]) -> Option<Release> {
        let (first, node, decision, why) = transfer.notes().find_map(|it| match *it {
            (event, node, Note::Applied { decision, why, .. }) if waiting.contains(&node) => {
                Some((event, node, decision, why))
            }
            _ => None,
        })?;
        let at = applied(transfer, waiting, decision)?;
        let saved = saved_decision(transfer, outage);
        let announced = verdict(transfer).map(|(_, decision, _)| decision);
        if first < outage.crash || saved.or(announced).is_some_and(|it| it != decision) {
            return None;
        }
        let is_abort = decision == Decision::Abort;
        let precommitted = transfer.noted(|it| matches!(it, Note::Precommitted { .. }));
        let refused = transfer.noted(|it| matches!(it, Note::Voted { vote: Vote::No, .. }));
        let by = match why {
            Why::Told(COORDINATOR) if first < outage.end() => return None,
            Why::Told(COORDINATOR) if saved.is_some() => Source::Log,
            Why::Told(COORDINATOR) if is_abort && !transfer.settings.is_replicated() => {
                Source::EmptyLog
            }
            Why::Told(COORDINATOR) => return None,
            Why::Told(other) if !transfer.banks.contains(&other) => Source::Backup(other),
            Why::Told(peer) if refused.of(peer).is_some() => Source::NoVoter(peer),
            Why::Told(peer) => Source::Informed(peer),
            Why::Terminated if is_abort && precommitted.first().is_none() => Source::Takeover(node),
            Why::Impatience => Source::Guess,
            _ => return None,
        };
        Some(Release { at, decision, by })
    }
}
