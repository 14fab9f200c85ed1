//! Detects steps that released versions handled differently, so that a shared digest can be
//! attributed to an earlier version.

use super::Raft;
use super::message::{Message, Note};
use super::rules::{Refusal, Round};
use crate::lesson::Moment;

/// Whether this step takes a path that has been fixed since the last release.
pub(super) fn is_corrected(now: &Moment<'_, Raft>) -> bool {
    let Some((_, to, message)) = now.arrived() else { return false };
    let Some(server) = now.world.node(to).server() else { return false };
    match message {
        // The rejection used to echo the round of the earlier term.
        Message::Append { term, round, .. } | Message::Install { term, round, .. } => {
            !now.protocol.uses_leases() && *term < server.term && *round > 0
        }
        // The vote used to be granted although a lease relied on this node.
        Message::Vote { term, round: Round::Real, .. } if *term == server.term => {
            now.notes().any(|(_, note)| {
                matches!(note, Note::Refuses { why: Refusal::HearsLeader | Refusal::Restarted, .. })
            })
        }
        _ => false,
    }
}
