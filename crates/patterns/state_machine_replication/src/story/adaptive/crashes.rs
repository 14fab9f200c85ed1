//! Decides when the story shows its parts about crashes, failovers, restarts, lost logs, duplicate
//! requests and broken rules. The wording is in `wording/`.
//!
//! A part's function returns its text if the current step matches, and `None` otherwise.

use super::wording::{
    self as text, CaughtUp, Duplicate, InheritedEntries, LogOnDisk, OnDisk, ReplayMode, Survivors,
};
use super::{Now, cluster, name};
use crate::checks::guarantees::{self, GUARANTEES};
use crate::checks::history::Violation;
use crate::engine::algorithm::{Line, disabled_rule_names};
use crate::engine::log::{Entry, Payload};
use crate::engine::machine::{Occurrence, Request};
use crate::engine::message::{Item, Message, Note, Source};
use crate::engine::run_end::{reaches_majority, working_server};
use crate::engine::state::{Health, Server};
use crate::text::rule_off_effect;
use crate::{Mistake, Raft, Replication};
use lesson::Beat;
use lesson::kit::faults::crashed_node;
use lesson::kit::story::part;
use lesson::phrase::phrase_by_id;
use sim::{DeliveryStatus, Envelope, GuaranteeScope, LossReason, NodeId, Status, When};

/// Maximum number of messages that `recent_messages_to` examines, starting with the run's newest.
const RECENT_MESSAGES: usize = 5_000;

pub(super) fn parts(raft: &Raft) -> Vec<Beat<Raft>> {
    let is_replicated = raft.replication == Replication::Raft && raft.nodes > 1;
    let mut all = vec![part("crash", crash)];
    if is_replicated {
        all.push(part("too-few", too_few));
    }
    all.push(part("restart", restart));
    if is_replicated {
        all.push(part("caught-up", caught_up));
    }
    all.push(part("unreadable", unreadable));
    if is_replicated {
        all.push(part("complete", log_restored));
    }
    all.push(part("repeated", duplicate_request));
    if raft.mistake != Mistake::None || !raft.off.is_empty() {
        all.push(part("broken-rule", broken_rule));
    }
    all
}

/// Returns the parts that follow a leader crash which leaves a majority running.
pub(super) fn failover_parts() -> [Beat<Raft>; 3] {
    [
        part("leader-crash", leader_crash),
        part("takes-over", takes_over),
        part("goes-on", new_leader_commits),
    ]
}

/// Returns the server that has just crashed.
pub(super) fn node_crashed(now: &Now<'_>) -> Option<NodeId> {
    crashed_node(now).filter(|id| id.0 < now.protocol.nodes)
}

/// Returns the number of working voters: those that are running and not waiting for repair.
fn working_voters(now: &Now<'_>) -> usize {
    let voters = now.protocol.latest_voters(now.world);
    voters.iter().filter(|id| working_server(now.world, *id).is_some()).count()
}

/// Returns how much of a server's state is on its disk when it crashes.
fn on_disk(raft: &Raft, server: &Server) -> OnDisk {
    let disk = &server.disk;
    // Find the last index at which the disk matches the log in memory. The length of the log on
    // disk is not enough, because the disk may still hold entries that were replaced in memory.
    let (log, last) = (&server.log, server.log.last().index);
    let is_saved =
        |index: &u32| log.term(*index).is_none_or(|it| disk.log.term(*index) == Some(it));
    let saved = (0..=last.min(disk.log.last().index)).rev().find(is_saved).unwrap_or(0);
    OnDisk {
        old_term: Some(disk.term).filter(|term| *term != server.term),
        has_vote: raft.is_enabled(Line::VoteOnDisk) && disk.vote == server.vote,
        log: match disk.health {
            Health::Damaged => LogOnDisk::Damaged,
            Health::Sound if saved == last => LogOnDisk::Whole,
            Health::Sound => LogOnDisk::UpTo(saved),
        },
    }
}

/// Classifies the nodes that survive a crash, by how many are working and whether they are
/// connected.
fn survivors(now: &Now<'_>) -> Survivors {
    let (up, voters) = (working_voters(now), now.protocol.latest_voters(now.world));
    let could_lead = |id: NodeId| {
        working_server(now.world, id).is_some() && reaches_majority(now.world, id, voters)
    };
    match now.protocol.replication {
        _ if now.protocol.nodes == 1 => Survivors::None,
        Replication::None => Survivors::Unreplicated(up),
        Replication::Raft if up < voters.majority() => Survivors::TooFew(up),
        Replication::Raft if voters.iter().any(could_lead) => Survivors::Majority(up),
        Replication::Raft => Survivors::Separated(up),
    }
}

/// The kind of a server's crash. Each kind has its own story part.
#[derive(Copy, Clone, PartialEq, Eq)]
enum CrashKind {
    /// A leader crashed, and a majority of the voters is still working.
    Failover,
    /// Any other crash, including a leader's crash that leaves no majority.
    Other,
}

/// Narrates a server's crash if it is of the `wanted` kind.
fn crash_of(now: &Now<'_>, wanted: CrashKind) -> Option<String> {
    let who = node_crashed(now)?;
    let server = now.world.node(who).server()?;
    let (others, led) = (survivors(now), server.lead().map(|_| server.term));
    let is_replicated = now.protocol.replication == Replication::Raft;
    let cluster = cluster(now, now.protocol.latest_voters(now.world));
    let kind = match others {
        Survivors::Majority(_) | Survivors::Separated(_) if led.is_some() => CrashKind::Failover,
        _ => CrashKind::Other,
    };
    (kind == wanted).then(|| {
        text::crash((who, led), on_disk(now.protocol, server), is_replicated, (others, cluster))
    })
}

fn crash(now: &Now<'_>) -> Option<String> {
    crash_of(now, CrashKind::Other)
}

fn leader_crash(now: &Now<'_>) -> Option<String> {
    crash_of(now, CrashKind::Failover)
}

/// Whether a connected majority survives this step's crash. A crash that `too-few` tells has no
/// outcome, so that it is not told twice.
pub(super) fn crash_outcome(now: &Now<'_>) -> Option<&'static str> {
    node_crashed(now).filter(|_| now.protocol.replication == Replication::Raft)?;
    match survivors(now) {
        Survivors::Majority(_) => Some("majority"),
        _ => too_few(now).is_none().then_some("no majority"),
    }
}

/// Returns the node that has just been elected, and its term.
pub(crate) fn elected(now: &Now<'_>) -> Option<(NodeId, u32)> {
    now.notes().find_map(|(who, note)| match note {
        Note::Leads { term } => Some((who, *term)),
        _ => None,
    })
}

/// Whether this node's log contains every committed entry.
pub(crate) fn has_all_committed(now: &Now<'_>, who: NodeId) -> bool {
    let Some(log) = now.world.node(who).server().map(|server| &server.log) else { return false };
    let has =
        |(index, entry): (u32, &Entry)| index <= log.base().index || log.get(index) == Some(entry);
    (1..).zip(now.world.history().committed()).all(has)
}

pub(super) fn takeover_outcome(now: &Now<'_>) -> Option<&'static str> {
    Some(if has_all_committed(now, elected(now)?.0) { "complete" } else { "incomplete" })
}

/// Matches when a node other than the previous leader is elected.
fn takes_over(now: &Now<'_>) -> Option<String> {
    let (who, term) = elected(now)?;
    let history = now.world.history();
    let (_, before) = history.leaders.iter().rev().find(|(earlier, _)| **earlier < term)?;
    let committed = history.committed().len();
    let answered_only_committed = now.protocol.is_enabled(Line::CommittedOnly)
        && !history.wrong.contains_key(&Violation::Applied);
    let inherits = match (has_all_committed(now, who), answered_only_committed) {
        (true, true) => InheritedEntries::Everything,
        (true, false) => InheritedEntries::Committed,
        (false, _) => InheritedEntries::NotAll,
    };
    (*before != who).then(|| text::takes_over(who, term, committed, inherits))
}

/// Matches when a leader commits a client request from its own term, and an earlier term also had a
/// leader.
fn new_leader_commits(now: &Now<'_>) -> Option<String> {
    let (who, term, last, entries) = now.notes().find_map(|(who, note)| match note {
        Note::Committed { index, term, entries } => Some((who, *term, *index, entries)),
        _ => None,
    })?;
    now.world.node(who).server()?.lead()?;
    now.world.history().leaders.first_key_value().filter(|(first, _)| **first < term)?;
    let first = last + 1 - entries.len() as u32;
    let (index, request) = (first..).zip(entries).find_map(|(index, entry)| match entry.what {
        Payload::Apply(request) if entry.term == term => Some((index, request)),
        _ => None,
    })?;
    let client = name(now, request.client);
    let unresponsive = unresponsive_node(now, &request).filter(|id| *id != who);
    Some(text::new_leader_commits(who, term, index, (request.ask, &client), unresponsive))
}

/// Returns the node that the client tried first, if that node never replied.
fn unresponsive_node(now: &Now<'_>, request: &Request) -> Option<NodeId> {
    let is_request = |message: &Message| match message {
        Message::Request { sequence, .. } => *sequence == request.sequence,
        _ => false,
    };
    let is_answer = |message: &Message| match message {
        Message::Reply { sequence, .. } | Message::Redirect { sequence, .. } => {
            *sequence == request.sequence
        }
        _ => false,
    };
    let mut sent = now.envelopes.iter().filter(|envelope| envelope.name.from == request.client);
    let first = sent.find(|envelope| is_request(&envelope.message))?.name.to;
    let mut back = now.envelopes.iter().filter(|envelope| envelope.name.from == first);
    let is_answered =
        back.any(|envelope| envelope.name.to == request.client && is_answer(&envelope.message));
    (!is_answered).then_some(first)
}

/// Matches a crash that leaves no working majority and at least two servers down. If only one
/// server is down, the `crash` part already says that too few are left.
fn too_few(now: &Now<'_>) -> Option<String> {
    let who = node_crashed(now)?;
    let (voters, up) = (now.protocol.latest_voters(now.world), working_voters(now));
    let is_down = |id: &NodeId| now.world.slot(*id).status == Status::Down;
    let down = now.protocol.servers().filter(is_down).count();
    (up < voters.majority() && down > 1).then(|| text::too_few(who, up, cluster(now, voters)))
}

fn restart(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Back { term, entries } => {
            let server = now.world.node(who).server()?;
            let base = server.log.base().index;
            let (term, mode_if_applied) = match now.protocol.replication {
                Replication::Raft => (Some(*term), ReplayMode::AtOnce),
                Replication::None => (None, ReplayMode::Again),
            };
            let replays = match *entries {
                0 => ReplayMode::Nothing,
                _ if server.applied > base => mode_if_applied,
                _ => ReplayMode::WhenCommitted,
            };
            Some(text::restart(who, term, *entries as usize, base, replays))
        }
        _ => None,
    })
}

/// Returns a follower's last applied index, if it has caught up after a crash. It must have missed
/// messages while it was down, and now have applied as many entries as the leader.
pub(crate) fn caught_up_index(now: &Now<'_>, who: NodeId) -> Option<u32> {
    let latest = now.world.history().leading.iter().max_by_key(|(_, term)| **term);
    let (leader, _) = latest.filter(|(leader, _)| **leader != who)?;
    let applied = |id: NodeId| now.world.node(id).server().map(|it| it.applied);
    let index = applied(who).filter(|index| Some(*index) == applied(*leader))?;
    let is_missed = |envelope: &Envelope<Raft>| {
        matches!(envelope.status, DeliveryStatus::Lost(_, LossReason::ReceiverDown))
    };
    recent_messages_to(now, who).any(is_missed).then_some(index)
}

/// Returns the recent messages to this node, newest first.
fn recent_messages_to<'n>(
    now: &Now<'n>,
    who: NodeId,
) -> impl Iterator<Item = &'n Envelope<Raft>> + use<'n> {
    now.envelopes.iter().rev().take(RECENT_MESSAGES).filter(move |envelope| envelope.name.to == who)
}

fn caught_up(now: &Now<'_>) -> Option<String> {
    // Find the node that committed or applied entries, or installed a snapshot, in this step.
    let who = now.notes().find_map(|(who, note)| match note {
        Note::Applied { .. } | Note::Committed { .. } | Note::Installed { .. } => Some(who),
        _ => None,
    })?;
    let index = caught_up_index(now, who)?;
    let how =
        if now.world.history().has_installed(who) { CaughtUp::BySnapshot } else { CaughtUp::ByLog };
    let status = |id: NodeId| Some(now.world.node(id).server()?.machine.view.status);
    let own_status = status(who)?;
    let mut up = now.protocol.servers().filter(|id| now.world.is_up(*id));
    let is_everywhere = up.all(|id| status(id) == Some(own_status));
    Some(text::caught_up(who, index, how, own_status, is_everywhere))
}

fn unreadable(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Published { item: Item::Unreadable(who), number } => {
            Some(text::unreadable(*who, *number, now.protocol.replication))
        }
        _ => None,
    })
}

fn log_restored(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Restored { .. } => Some(text::log_restored(who)),
        _ => None,
    })
}

fn duplicate_request(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| {
        let (request, how) = match note {
            Note::Duplicate { request } => (request, Duplicate::InLog),
            Note::Replies { request, source: Source::Session } => (request, Duplicate::Answered),
            Note::Applied { request, turn: Occurrence::Again, index } => {
                (request, Duplicate::Skipped(*index))
            }
            _ => return None,
        };
        Some(text::duplicate_request(who, request.ask, how))
    })
}

/// Matches when a guarantee is violated because a rule is off.
fn broken_rule(now: &Now<'_>) -> Option<String> {
    // The history grows only in a step that emits a note. In any other step, a guarantee that reads
    // only the history cannot change, so skip its check.
    let has_notes = now.notes().next().is_some();
    let broken = guarantees::for_settings(now.protocol).into_iter().find_map(|guarantee| {
        let is_due = has_notes || guarantee.scope == GuaranteeScope::World;
        if guarantee.when != When::Always || !is_due {
            return None;
        }
        let why = (guarantee.holds)(now.protocol, now.world).err()?;
        let is_promised = (guarantee.check_promised)(now.protocol).is_ok()
            && GUARANTEES.excuse(now.protocol, now.world, guarantee.name).is_none();
        is_promised.then_some((guarantee.name, why))
    });
    let (name, why) = broken?;
    let title = phrase_by_id(name, const { GUARANTEES.phrases }).title;
    let off: Vec<&str> = disabled_rule_names(now.protocol).map(rule_off_effect).collect();
    Some(text::broken_rule(title, &why, &off))
}
