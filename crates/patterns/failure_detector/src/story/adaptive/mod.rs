//! The story of the φ accrual detector, in which a connection slows down and a service crashes.
//! Decides when each part appears, and when it is told again. The wording is in `wording/mod.rs`.
//!
//! A part's condition depends only on observed events, so the parts can narrate any run.

pub(crate) mod comparison;
pub(crate) mod ending;
pub(crate) mod questions;
pub(crate) mod swim;
pub(crate) mod tables;
pub(crate) mod wording;

use crate::FailureDetector;
use crate::checks::history::{ServiceHistory, Truth};
use crate::engine::algorithm::Line;
use crate::engine::gaps::Gaps;
use crate::engine::message::{GapHandling, Level, LinkQuality, MONITOR, Message, Note, Site};
use crate::engine::monitor::Recovered;
use crate::engine::service::Process;
use crate::engine::watch::Watch;
use lesson::kit::faults::crashed_node;
use lesson::kit::story::{find_note, part};
use lesson::narration::Narration;
use lesson::{Beat, Moment};
use sim::{NodeId, Span};
use wording::StartReason;

pub(crate) type Now<'m> = Moment<'m, FailureDetector>;

/// Returns the parts of the story.
pub(crate) fn parts() -> Vec<Beat<FailureDetector>> {
    vec![
        part("services", services),
        part("first-heartbeat", first_heartbeat),
        part("slows", slows),
        part("alert", alert),
        part("late", late),
        part("crash", crash),
        part("suspected", suspected),
        part("failover", failover),
        part("start", start),
        part("instance", instance),
        part("stays", suspect_was_alive),
        part("restored", restored),
    ]
}

/// Returns the story's further parts, its questions and its ending. The response to a suspicion is
/// told both for a false alarm and for a crash.
pub(crate) fn narration() -> Narration<FailureDetector> {
    Narration::ending_with(ending::ending)
        .part(part("collects", collects))
        .part(part("in-time", in_time))
        .part(part("old-heartbeat", old_heartbeat))
        .part(part("unlike", comparison::unlike))
        .part(part("outlasts", comparison::outlasts))
        .question("unlike", comparison::comparison)
        .question("slows", questions::first_event)
        .question("crash", questions::detection_time)
        .question("suspected", questions::recovery)
        .once_per_outcome("suspected", |now| cause(now, suspect(now)?))
        .once_per_outcome("failover", |now| cause(now, moved_to_standby(now)?))
        .once_per_outcome("start", |now| cause(now, replaced(now)?))
        .once_per_outcome("restored", latest_cause)
}

// Helpers that inspect the current step.

/// Returns the monitor's detector state for `service`, or `None` if it has not received a heartbeat
/// from that service.
pub(crate) fn watch<'m>(now: &Now<'m>, service: NodeId) -> Option<&'m Watch> {
    let watch = now.world.node(MONITOR).monitor()?.watches.get(&service)?;
    watch.is_heard().then_some(watch)
}

pub(crate) fn service_history<'m>(now: &Now<'m>, service: NodeId) -> Option<&'m ServiceHistory> {
    now.world.history().accounts.get(&service)
}

/// Returns the service whose process or machine stopped in this step.
pub(crate) fn stopped(now: &Now) -> Option<NodeId> {
    let stopped = now.notes().find(|(_, note)| matches!(note, Note::Stopped)).map(|note| note.0);
    let is_service = |node: &NodeId| service_history(now, *node).is_some();
    let service = stopped.or(crashed_node(now)).filter(is_service);
    service.filter(|node| now.world.history().is_dead(*node))
}

/// Returns whether the service is running and will send another heartbeat.
pub(crate) fn is_sending_heartbeats(now: &Now, service: NodeId) -> bool {
    let runs = service_history(now, service).is_some_and(|one| one.process == Process::Running);
    runs && now.world.is_up(service)
}

/// Returns the service that the monitor begins to suspect in this step.
pub(crate) fn suspect(now: &Now) -> Option<NodeId> {
    find_note(now, |_, note| match note {
        Note::Suspected { service, .. } => Some(*service),
        _ => None,
    })
}

/// Returns the service whose traffic moves to the standby in this step.
pub(crate) fn moved_to_standby(now: &Now) -> Option<NodeId> {
    find_note(now, |_, note| match note {
        Note::Moved { service, to: Site::Standby } => Some(*service),
        _ => None,
    })
}

/// Returns the service that the orchestrator begins to replace in this step.
fn replaced(now: &Now) -> Option<NodeId> {
    let Some((_, _, Message::Start { .. })) = now.delivered_message() else { return None };
    find_note(now, |node, note| matches!(note, Note::Starting { .. }).then_some(node))
}

/// Returns whether the latest trouble of `service` is a crash or a false alarm.
fn cause(now: &Now, service: NodeId) -> Option<&'static str> {
    let ServiceHistory { failures, suspicions, .. } = service_history(now, service)?;
    let is_suspected_after = |time| suspicions.last().is_some_and(|last| last.at > time);
    let is_crash = failures.last().is_some_and(|last| !last.ended.is_some_and(is_suspected_after));
    Some(if is_crash { "crash" } else { "false alarm" })
}

/// Returns the `cause` of the service that crashed or was suspected last.
fn latest_cause(now: &Now) -> Option<&'static str> {
    let troubles = now.world.history().accounts.iter().filter_map(|(service, it)| {
        let crashed_at = it.failures.last().map(|last| last.at);
        Some((crashed_at.max(it.suspicions.last().map(|last| last.at))?, *service))
    });
    cause(now, troubles.max()?.1)
}

// Story parts: the opening.

fn services(now: &Now) -> Option<String> {
    (now.step.index == 0).then(|| wording::services(now.protocol))
}

fn first_heartbeat(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Heard { service, .. } => {
            let gaps = &watch(now, *service)?.gaps;
            Some(wording::first_heartbeat(now.protocol, *service, gaps))
        }
        _ => None,
    })
}

// A connection slows down.

fn slows(now: &Now) -> Option<String> {
    let FailureDetector { slow, jitter, .. } = *now.protocol;
    now.notes().find_map(|(service, note)| match note {
        Note::Link { weather: LinkQuality::Slow } if slow > Span(0) => {
            Some(wording::slows(service, slow, is_sending_heartbeats(now, service)))
        }
        Note::Link { weather: LinkQuality::Jittery } if jitter > Span(0) => {
            Some(wording::jitters(service, jitter))
        }
        _ => None,
    })
}

pub(crate) fn alert(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Alerted { service, silence, since } => {
            let gaps = gaps_of_suspicion(now, *service);
            Some(wording::alert(now.protocol, *service, *silence, *since, gaps.as_ref()))
        }
        _ => None,
    })
}

/// Returns the gaps on which this step bases a suspicion of `suspect`, if it raises one.
fn gaps_of_suspicion(now: &Now, suspect: NodeId) -> Option<Gaps> {
    now.notes().find_map(|(_, note)| match note {
        Note::Suspected { service, gaps, .. } if *service == suspect => Some(gaps.clone()),
        _ => None,
    })
}

fn late(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        // The first heartbeat of a new instance is not a late one.
        Note::Heard { newest: (2.., 1), .. } => None,
        Note::Heard { service, gap, was, learning: GapHandling::Learns, .. }
            if *was != Level::Trusted =>
        {
            let gaps = &watch(now, *service)?.gaps;
            Some(wording::late(now.protocol, *service, *gap, *was, gaps))
        }
        _ => None,
    })
}

/// Narrates a heartbeat that is late by more than a quarter of its period, but reaches no
/// threshold.
fn in_time(now: &Now) -> Option<String> {
    find_note(now, |_, note| match note {
        Note::Heard {
            service, gap, was: Level::Trusted, learning: GapHandling::Learns, ..
        } if gap.0 > now.protocol.heartbeat.0 * 5 / 4 => {
            Some(wording::in_time(now.protocol, *service, *gap, &watch(now, *service)?.gaps))
        }
        _ => None,
    })
}

// A service pauses or crashes.

fn collects(now: &Now) -> Option<String> {
    find_note(now, |node, note| match note {
        Note::Collecting { span } if node != MONITOR => Some(wording::collects(node, *span)),
        _ => None,
    })
}

fn crash(now: &Now) -> Option<String> {
    let service = stopped(now)?;
    let clients_wait = service_history(now, service)?.down.is_some();
    let expects_heartbeat =
        now.protocol.is_enabled(Line::FirstHeartbeat) || watch(now, service).is_some();
    if now.world.is_up(MONITOR) && !expects_heartbeat {
        return Some(wording::unwatched_crash(service));
    }
    let is_suspected = watch(now, service).is_some_and(|it| it.level == Level::Suspected);
    if now.world.is_up(MONITOR) && is_suspected {
        return Some(wording::crash_of_suspect(service));
    }
    Some(wording::crash(service, clients_wait, now.world.is_up(MONITOR)))
}

pub(crate) fn suspected(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Suspected { service, silence, since, gaps } => {
            let is_wrong = service_history(now, *service)?.suspicions.last()?.truth == Truth::Wrong;
            let evidence = (*silence, *since, gaps);
            Some(wording::suspected(now.protocol, *service, evidence, is_wrong))
        }
        _ => None,
    })
}

pub(crate) fn failover(now: &Now) -> Option<String> {
    let service = moved_to_standby(now)?;
    let history_of = service_history(now, service)?;
    Some(wording::failover(service, history_of.downtime, history_of.down.is_none()))
}

fn start(now: &Now) -> Option<String> {
    let service = replaced(now)?;
    let failure = service_history(now, service)?.failures.last();
    let reason = match now.delivered_message()? {
        (_, _, Message::Start { after: 0 }) => StartReason::NeverHeard,
        _ if failure.is_some_and(|it| it.ended.is_none()) => StartReason::Crash,
        _ => StartReason::FalseAlarm,
    };
    Some(wording::start(service, now.protocol.start, reason))
}

fn instance(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Heard { service, gap, newest: (generation, _), learning, .. } if *generation > 1 => {
            Some(wording::instance(*service, *gap, *learning))
        }
        _ => None,
    })
}

/// Narrates a heartbeat from a suspected instance whose failover has already been ordered.
fn suspect_was_alive(now: &Now) -> Option<String> {
    let monitor = now.world.node(MONITOR).monitor()?;
    now.notes().find_map(|(_, note)| match note {
        Note::Heard { service, was: Level::Suspected, .. } if !is_down(now, *service) => {
            let incident =
                monitor.cases.get(service).filter(|incident| incident.back == Recovered::No)?;
            incident.order.as_ref().map(|_| wording::suspect_was_alive(*service))
        }
        _ => None,
    })
}

fn is_down(now: &Now, service: NodeId) -> bool {
    now.world.slot(service).status == sim::Status::Down
        || now.world.node(service).service().is_some_and(|it| it.process == Process::Stopped)
}

fn old_heartbeat(now: &Now) -> Option<String> {
    now.notes().find_map(|(_, note)| match note {
        Note::Heard { service, was: Level::Suspected, .. } if is_down(now, *service) => {
            Some(wording::old_heartbeat(*service))
        }
        _ => None,
    })
}

/// Narrates the recovery after a crash or a suspicion: every service serves its own traffic, none
/// is suspected, and no replacement is pending.
fn restored(now: &Now) -> Option<String> {
    let history = now.world.history();
    let had_incident = |history_of: &ServiceHistory| {
        !history_of.failures.is_empty() || !history_of.suspicions.is_empty()
    };
    let monitor = now.world.node(MONITOR).monitor()?;
    let is_healthy = |service: NodeId| {
        let is_unsuspected =
            monitor.watches.get(&service).is_none_or(|one| one.level != Level::Suspected);
        is_unsuspected
            && service_history(now, service)
                .is_some_and(|one| one.site == Site::Own && history.serves(service, one))
    };
    let is_restored = now.world.is_up(MONITOR)
        && monitor.cases.values().all(|incident| incident.back == Recovered::Yes)
        && history.accounts.values().any(had_incident)
        && now.protocol.watched().all(is_healthy);
    is_restored.then(|| {
        let waited = history.accounts.iter().filter(|(_, history_of)| history_of.downtime.0 > 0);
        let waited: Vec<(NodeId, Span)> =
            waited.map(|(service, history_of)| (*service, history_of.downtime)).collect();
        wording::restored(now.step.time, &waited)
    })
}
