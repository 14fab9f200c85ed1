//! Detects the simulation steps that a bug fix has changed since an earlier release (commit
//! 158ba08). Without this file, the bug fixes would make old links look broken.
//!
//! A shared link contains a digest (a hash) of its run. The page computes the run again and
//! compares the result with that digest. If the first difference is at a step that a fix changed,
//! the page does not report a mismatch. The page reports instead that the link is from an earlier
//! version.

use crate::TwoPhaseCommit;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, Note};
use crate::engine::participant::Since;
use crate::{Mistake, Variant};
use lesson::Moment;

/// Whether a bug fix makes this step behave differently than in the earlier release.
pub(crate) fn is_corrected(now: &Moment<'_, TwoPhaseCommit>) -> bool {
    sends_early_in_three_phases(now)
        || promises_after_higher_ballot(now)
        || takes_over_while_asked(now)
}

/// The questions of a restarted peer used to postpone a takeover in three-phase commit forever.
fn takes_over_while_asked(now: &Moment<'_, TwoPhaseCommit>) -> bool {
    now.notes().any(|(me, note)| {
        let Note::TakesOver { tx } = note else { return false };
        let peers = now.world.nodes().filter(|(id, _)| *id != me);
        let mut held = peers.filter_map(|(_, node)| node.bank()?.held.get(tx));
        held.any(|it| it.since == Since::Recovery)
    })
}

/// `mistake=send-early` used to be ignored in three-phase commit.
fn sends_early_in_three_phases(now: &Moment<'_, TwoPhaseCommit>) -> bool {
    let (lesson, line) = (now.protocol, Line::CommitPoint.into());
    (lesson.variant, lesson.mistake) == (Variant::ThreePhase, Mistake::SendEarly)
        && !lesson.off.intersects(line)
        && now.step.applied.reached_lines.intersects(line)
}

/// A Paxos promise must report the last proposal that the node accepted under a lower ballot. The
/// earlier release omitted that proposal if the node accepted a higher ballot while the promise was
/// being written. The digest differs once the promise arrives.
fn promises_after_higher_ballot(now: &Moment<'_, TwoPhaseCommit>) -> bool {
    let Some((from, _, &Message::Promise { tx, ballot, had: Some(_) })) = now.delivered_message()
    else {
        return false;
    };
    now.world.node(from).wal().accepted(tx).is_some_and(|(accepted, _)| accepted > ballot)
}
