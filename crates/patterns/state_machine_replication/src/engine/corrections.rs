//! Helps explain why a link from an earlier release now produces a different run.
//!
//! A shared link contains a digest (a hash) of its run. A bug fix in the engine can change the run,
//! so that the digest no longer matches. This module detects the simulation steps that such a fix
//! affects. If the mismatch begins at such a step, it can be attributed to the fix.

use crate::Raft;
use crate::engine::lost_entries::is_recheck;
use crate::engine::message::{Message, Note};
use crate::engine::rules::{Refusal, Round};
use lesson::Moment;
use lesson::run::digest::Release;
use sim::simulation::DeliveryStatus;
use sim::{Event, Fault};

/// Whether this step takes a path that has been fixed since an earlier release.
pub(crate) fn is_corrected(now: &Moment<'_, Raft>) -> bool {
    let Some((from, to, message)) = now.delivered_message() else {
        let is_restart = matches!(now.step.event, Some(Event::Fault(Fault::Restart(_))));
        return is_restart && sends_subscription(now);
    };
    let Some(server) = now.world.node(to).server() else {
        return matches!(message, Message::Noted { .. }) && sends_subscription(now);
    };
    match message {
        // Released versions echoed the heartbeat round when they rejected a message from an earlier
        // term. That shows in the follower's outbox, or when a leader receives the rejection.
        Message::Append { term, round, .. } | Message::Install { term, round, .. } => {
            !now.protocol.uses_leases() && *term < server.term && *round > 0
        }
        Message::Rejected { term, round: 0, .. } => {
            *term == server.term && server.lead().is_some() && rejects_old_round(now, *term)
        }
        // Released versions discarded an acknowledgment at the first rejection of a new round that
        // contradicted it. 0.8.0 did so at a late rejection of a recheck.
        Message::Rejected { term, hint, round, .. } if *term == server.term => {
            let peer = server.lead().and_then(|lead| lead.peers.get(&from));
            peer.is_some_and(|peer| Some(hint.index) < peer.matched)
                && (is_recheck(*round) || is_first_reply(now, *term, *round))
        }
        // Released versions granted a vote in the voter's current term even while a leader's lease
        // relied on that voter. Such a vote is now refused.
        Message::Vote { term, round: Round::Real, .. } if *term == server.term => {
            now.notes().any(|(_, note)| {
                matches!(note, Note::Refuses { why: Refusal::HearsLeader | Refusal::Restarted, .. })
            })
        }
        _ => false,
    }
}

/// Returns the release that changed a corrected step. Before 0.8.0, no fix concerned a rejection
/// that names a round.
pub(crate) fn corrected_in(now: &Moment<'_, Raft>) -> Release {
    match now.delivered_message() {
        Some((.., Message::Rejected { round, .. })) if is_recheck(*round) => Release::V0_9,
        Some((.., Message::Rejected { round: 1.., .. })) => Release::V0_8,
        _ => Release::V0_7,
    }
}

/// Released versions repeated a subscription only on a timer, which a crash or an earlier
/// acknowledgment had canceled.
fn sends_subscription(now: &Moment<'_, Raft>) -> bool {
    let mut sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize].message);
    sent.any(|message| matches!(message, Message::Subscribe { .. } | Message::Unsubscribe))
}

/// Whether the leader of `term` has sent a heartbeat round of an earlier term to the node whose
/// rejection it receives in this step.
fn rejects_old_round(now: &Moment<'_, Raft>, term: u32) -> bool {
    let Some((follower, leader, _)) = now.delivered_message() else { return false };
    let mut sent =
        now.envelopes.iter().filter(|it| (it.name.from, it.name.to) == (leader, follower));
    !now.protocol.uses_leases()
        && sent.any(|envelope| match envelope.message {
            Message::Append { term: old, round, .. }
            | Message::Install { term: old, round, .. } => old < term && round > 0,
            _ => false,
        })
}

/// Whether this step delivers a follower's first reply to `round` of `term`, or to any later round.
fn is_first_reply(now: &Moment<'_, Raft>, term: u32, round: u32) -> bool {
    let Some((follower, leader, _)) = now.delivered_message() else { return false };
    let mut earlier = now.envelopes.iter().filter(|it| {
        (it.name.from, it.name.to) == (follower, leader)
            && matches!(it.status, DeliveryStatus::Arrived(at) if at < now.step.index)
    });
    !earlier.any(|envelope| match envelope.message {
        Message::Accepted { term: of, round: answered, .. }
        | Message::Rejected { term: of, round: answered, .. } => of == term && answered >= round,
        _ => false,
    })
}
