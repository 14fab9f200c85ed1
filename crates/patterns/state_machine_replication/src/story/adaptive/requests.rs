//! The story parts about sensor readings, alerts, shutdowns, reads of the machine's state, leases
//! and published events. The wording is in `wording/`.

use super::wording::{
    self as text, AllStopped, PublishTiming, ReadMethod, Recipients, RetryPolicy, ShutdownReason,
};
use super::{Now, cluster, name, shutdown_counts};
use crate::Replication;
use crate::engine::algorithm::Line;
use crate::engine::machine::{Action, Status};
use crate::engine::message::{Item, Note};
use crate::text::captions::is_unheard;
use crate::text::cards::wall_time;
use sim::NodeId;

pub(super) fn factory(now: &Now<'_>) -> Option<String> {
    (now.step.index == 0).then(|| text::factory(now.protocol))
}

pub(super) fn reading(now: &Now<'_>) -> Option<String> {
    let retry_policy = match (now.protocol.replication, now.protocol.is_enabled(Line::ApplyOnce)) {
        (Replication::None, _) => RetryPolicy::Never,
        (Replication::Raft, true) => RetryPolicy::Deduplicated,
        (Replication::Raft, false) => RetryPolicy::NotDeduplicated,
    };
    now.notes().find_map(|(who, note)| match note {
        Note::Asked { ask: ask @ Action::Reading(..), .. } if is_unheard(now.protocol, who) => {
            Some(text::unheard_reading(&name(now, who), *ask))
        }
        Note::Asked { ask: ask @ Action::Reading(..), op } => {
            Some(text::reading(&name(now, who), *ask, op.number, retry_policy))
        }
        _ => None,
    })
}

/// Returns the recipients of this sensor's alert.
fn recipients(now: &Now<'_>, sensor: NodeId) -> Option<Recipients> {
    if now.protocol.replication == Replication::None {
        return Some(Recipients::Listeners(now.protocol.listeners(sensor).collect()));
    }
    let to = now.world.node(sensor).client()?.leader;
    let history = now.world.history();
    let latest = history.leaders.last_key_value().map(|(term, _)| term);
    Some(match history.leading.get(&to) {
        None => Recipients::Other(to),
        term if term == latest => Recipients::Leader(to),
        Some(_) => Recipients::FormerLeader(to),
    })
}

pub(super) fn alert(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Asked { ask: Action::Alert, .. } => {
            let voters = now.protocol.latest_voters(now.world);
            let up = voters.iter().filter(|id| now.world.is_up(*id)).count();
            Some(text::alert(&name(now, who), &recipients(now, who)?, up, cluster(now, voters)))
        }
        _ => None,
    })
}

/// If an alert has just been answered, returns the running nodes that have applied it and the total
/// number of running nodes.
pub(crate) fn applied_by(now: &Now<'_>) -> Option<(Vec<NodeId>, usize)> {
    let (sensor, number) = now.notes().find_map(|(who, note)| match note {
        Note::Answered { op, ask: Action::Alert, .. } => Some((who, op.number)),
        _ => None,
    })?;
    let running: Vec<NodeId> = now.protocol.servers().filter(|id| now.world.is_up(*id)).collect();
    let has_applied = |id: &NodeId| {
        let server = now.world.node(*id).server();
        server.is_some_and(|server| server.machine.has_applied(sensor, number))
    };
    Some((running.iter().copied().filter(has_applied).collect(), running.len()))
}

pub(super) fn stops(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Machine { index, status: Status::ShutDown } => {
            let is_committed = now.world.node(who).server()?.commit >= *index;
            let why = match (now.protocol.replication, is_committed) {
                (Replication::None, _) => ShutdownReason::Heard,
                (Replication::Raft, true) => ShutdownReason::Committed,
                (Replication::Raft, false) => ShutdownReason::Logged,
            };
            Some(text::stops(who, *index, why))
        }
        _ => None,
    })
}

pub(super) fn all_stopped(now: &Now<'_>) -> Option<String> {
    let voters = now.protocol.latest_voters(now.world);
    let has_stopped = |id: NodeId| {
        let server = now.world.node(id).server().filter(|_| now.world.is_up(id));
        server.is_some_and(|server| server.machine.view.status == Status::ShutDown)
    };
    if !voters.iter().all(has_stopped) {
        return None;
    }
    let servers = voters.iter().filter_map(|id| now.world.node(id).server());
    let mut indexes = servers.map(|it| it.machine.transitions.last().map(|it| it.index));
    let first = indexes.next();
    let how = match (now.protocol.replication, indexes.all(|index| Some(index) == first)) {
        (Replication::None, _) => AllStopped::Independently,
        (Replication::Raft, true) => AllStopped::SameIndex,
        (Replication::Raft, false) => AllStopped::DifferentIndexes,
    };
    Some(text::all_stopped(cluster(now, voters), how))
}

pub(super) fn diverged(now: &Now<'_>) -> Option<String> {
    let sensor = now.notes().find_map(|(who, note)| match note {
        Note::Answered { ask: Action::Alert, .. } => Some(who),
        _ => None,
    })?;
    let (up, shut_down) = shutdown_counts(now);
    let heard = now.protocol.listeners(sensor).filter(|id| now.world.is_up(*id)).count();
    let unreached = heard.saturating_sub(applied_by(now)?.0.len());
    (0 < shut_down && shut_down < up).then(|| text::diverged(shut_down, up, up - heard, unreached))
}

pub(super) fn published(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Published { number, item: Item::Transition(transition) } => {
            let committed = now.world.history().committed().len();
            let is_committed = committed >= transition.index as usize;
            let how = match (is_committed, now.protocol.is_enabled(Line::CommittedOnly)) {
                (true, true) => PublishTiming::AfterCommit,
                (true, false) => PublishTiming::Regardless,
                (false, _) => PublishTiming::Uncommitted,
            };
            Some(text::published(*number, transition.status, how))
        }
        _ => None,
    })
}

pub(super) fn consumed(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Took { number, item } => Some(text::consumed(&name(now, who), *number, *item)),
        _ => None,
    })
}

pub(super) fn read(now: &Now<'_>) -> Option<String> {
    let raft = now.protocol;
    let how = |op, by| match (raft.replication, raft.nodes, raft.is_enabled(Line::AskBeforeRead)) {
        (_, 1, _) => ReadMethod::Alone,
        (Replication::None, ..) => ReadMethod::Unreplicated,
        _ if now.world.history().was_lease_read(op, by) => ReadMethod::Leased,
        (.., true) => ReadMethod::Confirmed,
        (.., false) => ReadMethod::Unconfirmed,
    };
    now.notes().find_map(|(_, note)| match note {
        Note::Answered { ask: Action::Read, view, op } => {
            let by = now.delivered_message()?.0;
            if now.world.history().calls.is_stale(*op) {
                return Some(text::stale_read(view.status, by, how(*op, by)));
            }
            let server = now.world.node(by).server().filter(|_| now.world.is_up(by));
            let has_changed = server.is_some_and(|it| it.machine.view.status != view.status);
            let remark = if has_changed { text::CHANGED_SINCE } else { "" };
            Some(text::read(view.status, by, how(*op, by)) + remark)
        }
        _ => None,
    })
}

/// Whether the read that has just been answered is stale.
pub(super) fn read_outcome(now: &Now<'_>) -> Option<&'static str> {
    now.notes().find_map(|(_, note)| match note {
        Note::Answered { ask: Action::Read, op, .. } => {
            Some(if now.world.history().calls.is_stale(*op) { "stale" } else { "fresh" })
        }
        _ => None,
    })
}

/// Narrates the acknowledgment that gives the leader a usable lease. With slow messages there is
/// none, because each lease expires before the responses arrive.
pub(super) fn lease(now: &Now<'_>) -> Option<String> {
    let (from, who, _) = now.delivered_message()?;
    let server = now.world.node(who).server().filter(|_| now.world.is_up(who))?;
    let (lease, clock) = (&server.lead()?.lease.0, &now.world.slot(who).clock);
    lease.left(clock.monotonic(now.step.time))?;
    server.read_index()?;
    let is_new = now.step.applied.reached_lines.intersects(Line::HoldLease.into());
    let until = wall_time(clock, lease.until?);
    (is_new && now.protocol.voters(server).has(from)).then(|| text::lease(who, until))
}

/// Narrates a read that a leader serves from its lease although another node leads a later term.
pub(super) fn late_lease(now: &Now<'_>) -> Option<String> {
    let (who, _) = now.notes().find(|(_, note)| matches!(note, Note::ReadsAlone { .. }))?;
    let term = now.world.node(who).server()?.term;
    now.protocol.servers().filter(|id| now.world.is_up(*id)).find_map(|other| {
        let server = now.world.node(other).server().filter(|it| it.lead().is_some())?;
        let rate = now.world.slot(who).clock.rate_ppm();
        (server.term > term).then(|| {
            text::late_lease((who, rate), (other, server.term), server.machine.view.status)
        })
    })
}

pub(super) fn two_answers(now: &Now<'_>) -> Option<String> {
    now.notes().find_map(|(who, note)| match note {
        Note::Contradicted { first, view, .. } => {
            let (earlier, later) =
                (first.describe_difference(view), view.describe_difference(first));
            Some(text::two_answers(&name(now, who), &earlier, now.delivered_message()?.0, &later))
        }
        _ => None,
    })
}
