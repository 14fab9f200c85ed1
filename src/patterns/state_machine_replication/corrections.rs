//! Detects steps whose behavior has been fixed since a release. If a run has such a step, a
//! mismatch with the digest in a shared link can be attributed to that earlier version.

use super::Raft;
use super::message::{Message, Note};
use super::rules::{Refusal, Round};
use crate::lesson::Moment;

/// Whether this step takes a path that has been fixed since the last release.
pub(super) fn is_corrected(now: &Moment<'_, Raft>) -> bool {
    let Some((_, to, message)) = now.arrived() else { return false };
    let Some(server) = now.world.node(to).server() else { return false };
    match message {
        // Released versions echoed the heartbeat round when they rejected a message from an earlier
        // term.
        Message::Append { term, round, .. } | Message::Install { term, round, .. } => {
            !now.protocol.uses_leases() && *term < server.term && *round > 0
        }
        // Released versions granted this vote even while a leader's lease relied on the voter.
        Message::Vote { term, round: Round::Real, .. } if *term == server.term => {
            now.notes().any(|(_, note)| {
                matches!(note, Note::Refuses { why: Refusal::HearsLeader | Refusal::Restarted, .. })
            })
        }
        _ => false,
    }
}
