//! Decides when the story narrates a change to the Raft log: appending, committing and applying
//! entries, log repair and snapshots. The wording is in `wording/`.
//!
//! Each part of the story has a function that examines the current step. If the step matches the
//! part, the function returns the narration.

use super::wording::{self as text, AppendOutcome, CommitBasis, TruncationEffect};
use super::{Now, cluster, name};
use crate::Raft;
use crate::checks::guarantees::voters_before;
use crate::checks::history::Violation;
use crate::engine::algorithm::Line;
use crate::engine::log::{Entry, Payload, Position};
use crate::engine::message::{Message, Note, Why};
use crate::engine::state::Server;
use crate::engine::voters::Voters;
use lesson::Beat;
use lesson::kit::story::part;
use sim::{DeliveryStatus, Event, NodeId};

pub(super) fn parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let mut all = vec![part("appends", appends), part("commits", commits)];
    if raft.nodes > 1 {
        all.push(part("applied", applied));
    }
    all
}

/// Returns the parts about diverging logs and about entries that are truncated or compacted.
pub(super) fn failure_parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let mut all = Vec::new();
    if raft.nodes > 1 {
        all.extend([part("lacks", mismatch), part("cut", truncation)]);
    }
    if raft.nodes > 1 && raft.is_enabled(Line::OwnTerm) {
        all.push(part("old-term", old_term));
    }
    if raft.snapshot.is_some() {
        all.push(part("snapshot", snapshot));
    }
    // Installing a snapshot takes two nodes: a leader sends it to a follower.
    if raft.snapshot.is_some() && raft.nodes > 1 {
        all.push(part("installed", installed));
    }
    all
}

/// Returns the number of `voters` whose disk has the entry of `term` at `index`, or a snapshot that
/// covers it.
pub(super) fn copies(now: &Now<'_>, voters: Voters, index: u32, term: u32) -> usize {
    let has = |server: &Server| {
        let log = &server.disk.log;
        log.base().index >= index || log.term(index) == Some(term)
    };
    voters.iter().filter(|id| now.world.node(*id).server().is_some_and(has)).count()
}

fn appends(now: &Now<'_>) -> Option<String> {
    let (who, ask, index) = now.notes().find_map(|(who, note)| match note {
        Note::TakesUp { request, index } => Some((who, request.ask, *index)),
        _ => None,
    })?;
    let carries = |message: &Message| match message {
        Message::Append { prev, entries, .. } => prev.index + entries.len() as u32 >= index,
        _ => false,
    };
    let receives_entry = |to: &NodeId| {
        let mut sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
        sent.any(|envelope| envelope.name.to == *to && carries(&envelope.message))
    };
    let receivers: Vec<NodeId> = now.protocol.others(who).filter(receives_entry).collect();
    let server = now.world.node(who).server()?;
    let outcome = match (server.applied >= index, server.commit >= index) {
        (false, _) => AppendOutcome::NotApplied,
        (true, true) => AppendOutcome::Alone,
        (true, false) => AppendOutcome::AtOnce,
    };
    let others = now.protocol.others(who).count();
    Some(text::appends(who, (ask, index), (&receivers, others), outcome))
}

/// Returns the number of voters that the leader knows to have entry `index` on disk, including
/// itself.
pub(crate) fn known_replicas(now: &Now<'_>, leader: NodeId, index: u32) -> Option<usize> {
    let server = now.world.node(leader).server()?;
    let peers = &server.lead()?.peers;
    let has = |id: &NodeId| {
        if *id == leader {
            server.saved >= index
        } else {
            peers.get(id).is_some_and(|peer| peer.matched >= Some(index))
        }
    };
    Some(now.protocol.voters(server).iter().filter(has).count())
}

/// Matches two concurrent requests, which show why a leader is needed: one node must choose the
/// order.
pub(super) fn order(now: &Now<'_>) -> Option<String> {
    let (who, request, index) = now.notes().find_map(|(who, note)| match note {
        Note::TakesUp { request, index } => Some((who, request, *index)),
        _ => None,
    })?;
    let server = now.world.node(who).server()?;
    let entry = server.log.get(index - 1)?;
    let Payload::Apply(before) = entry.what else { return None };
    // Also consult the global history, because a new leader may not know yet that an earlier leader
    // committed the entry.
    let is_committed = server.commit >= index - 1
        || now.world.history().committed().get(index as usize - 2) == Some(entry);
    let together = !is_committed && before.client != request.client;
    together.then(|| {
        let [first, other] = [before, *request].map(|it| (it.ask, name(now, it.client)));
        text::order(who, (first.0, &first.1), (other.0, &other.1), index)
    })
}

fn has_request(entries: &[Entry]) -> bool {
    entries.iter().any(|entry| matches!(entry.what, Payload::Apply(_)))
}

fn commits(now: &Now<'_>) -> Option<String> {
    let (who, index) = now.notes().find_map(|(who, note)| match note {
        Note::Committed { index, entries, .. } if has_request(entries) => Some((who, *index)),
        _ => None,
    })?;
    let server = now.world.node(who).server()?;
    // In the same step, the commit may have let the leader append the next membership change, or
    // step down because it has removed itself. The narration must describe the cluster as it was
    // before that.
    let has_changed = now.notes().any(|(_, note)| matches!(note, Note::Counts { .. }));
    let has_left =
        now.notes().any(|(_, note)| matches!(note, Note::StepsDown { why: Why::Removed, .. }));
    if server.lead().is_none() && !has_left {
        return None;
    }
    let (voters, replicas) = match server.log.voters().filter(|_| has_changed) {
        Some((change, _)) => (voters_before(now.protocol, server, change), None),
        None => (now.protocol.voters(server), known_replicas(now, who, index)),
    };
    let on_disk = copies(now, voters, index, server.log.term(index)?);
    let replicas = replicas.unwrap_or(voters.majority()).min(on_disk);
    let basis = match now.protocol.nodes {
        1 => CommitBasis::Alone,
        _ if voters.iter().eq([who]) => CommitBasis::OnlyVoter,
        _ if on_disk < voters.majority() => CommitBasis::TooEarly(on_disk),
        _ if now.protocol.preserves_committed_entries() => CommitBasis::Safe(replicas),
        _ => CommitBasis::Unprotected(replicas),
    };
    Some(text::commits(who, index, cluster(now, voters), basis))
}

/// Matches when at least two nodes are running and all of them have applied the same request.
fn applied(now: &Now<'_>) -> Option<String> {
    let up = now.protocol.servers().filter(|id| now.world.is_up(*id));
    let servers: Vec<&Server> = up.filter_map(|id| now.world.node(id).server()).collect();
    let least = servers.iter().map(|server| server.applied).min()?;
    if servers.len() < 2 {
        return None;
    }
    // For each client, take the latest request that every running node has applied, if any.
    let last_applied = |client: &NodeId| {
        let last = |it: &&Server| it.machine.sessions.get(client).map(|it| it.sequence);
        servers.iter().map(last).min().flatten()
    };
    let sessions = &servers.first()?.machine.sessions;
    let (client, number) =
        sessions.keys().find_map(|client| Some((client, last_applied(client)?)))?;
    let knows_commit = servers.iter().all(|server| server.commit >= least);
    let same = servers.iter().all(|server| server.machine == servers[0].machine);
    Some(text::applied(servers.len(), &name(now, *client), number, knows_commit, same))
}

fn mismatch(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Mismatch { at, hint } => {
            Some(text::mismatch(who, *at, hint.index, is_in_flight(now, who, *at)))
        }
        _ => None,
    })
}

/// Whether a message in flight to `to` carries the entry at `at`.
fn is_in_flight(now: &Now<'_>, to: NodeId, at: Position) -> bool {
    let brings = |message: &Message| match message {
        Message::Append { prev, entries, .. } => {
            let offset = at.index.checked_sub(prev.index + 1);
            let entry = offset.and_then(|offset| entries.get(offset as usize));
            entry.is_some_and(|entry| entry.term == at.term)
        }
        _ => false,
    };
    now.envelopes.iter().any(|envelope| {
        let has_ended =
            matches!(envelope.status, DeliveryStatus::Arrived(_) | DeliveryStatus::Lost(..));
        envelope.name.to == to && !has_ended && brings(&envelope.message)
    })
}

/// Classifies the consequences of truncating `entries`, which started at index `from`.
fn truncation_effect(now: &Now<'_>, from: u32, entries: &[Entry]) -> TruncationEffect {
    let committed = now.world.history().committed();
    let mut both = entries.iter().zip(committed.get(from as usize - 1..).unwrap_or_default());
    match (both.any(|(cut, kept)| cut == kept), now.protocol.is_enabled(Line::CommittedOnly)) {
        (true, _) => TruncationEffect::Committed,
        (false, true) if now.world.history().wrong.contains_key(&Violation::Applied) => {
            TruncationEffect::Disputed
        }
        // A node that applies only committed entries cannot have applied the truncated ones.
        (false, true) => TruncationEffect::Uncommitted,
        (false, false) => TruncationEffect::Applied,
    }
}

fn truncation(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Cut { from, entries } => {
            let is_replaced = now.world.node(who).server()?.log.last().index >= *from;
            Some(text::truncation(
                who,
                entries.len(),
                *from,
                is_replaced,
                truncation_effect(now, *from, entries),
            ))
        }
        _ => None,
    })
}

/// Whether this step's truncation removes a committed entry.
pub(super) fn truncation_outcome(now: &Now<'_>) -> Option<&'static str> {
    now.notes().find_map(|(_, note)| match note {
        Note::Cut { from, entries } => Some(match truncation_effect(now, *from, entries) {
            TruncationEffect::Committed => "committed",
            _ => "uncommitted",
        }),
        _ => None,
    })
}

/// Matches when an entry of an earlier term is on a majority of nodes. That is not enough to commit
/// it (Figure 8 of the Raft paper).
fn old_term(now: &Now<'_>) -> Option<String> {
    // A leader recounts replicas when a follower responds and when its own disk write completes, so
    // only those two kinds of events can match.
    let leader = match &now.step.event {
        Some(Event::Deliver { to, .. }) => *to,
        Some(Event::Fsynced { node, .. }) => *node,
        _ => return None,
    };
    let server = now.world.node(leader).server()?;
    server.lead()?;
    let voters = now.protocol.voters(server);
    let replicas = |index: &u32| known_replicas(now, leader, *index).unwrap_or(0);
    let mut uncommitted = (server.commit + 1..=server.log.last().index).rev();
    let index = uncommitted.find(|index| replicas(index) >= voters.majority())?;
    let term = server.log.term(index).filter(|term| *term < server.term)?;
    let entry = Position::new(term, index);
    Some(text::old_term(leader, server.term, entry, (replicas(&index), cluster(now, voters))))
}

fn snapshot(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Snapshot { last } => {
            Some(text::snapshot(who, last.index, now.protocol.is_enabled(Line::ApplyOnce)))
        }
        _ => None,
    })
}

pub(super) fn installed(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Installed { last } => Some(text::installed(who, last.index)),
        _ => None,
    })
}
