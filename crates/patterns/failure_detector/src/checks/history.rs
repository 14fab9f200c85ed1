//! The ground truth of a run with a monitor, for the guarantees and metrics. Defines what counts as
//! a false alarm, a needless restart, and downtime for clients.
//!
//! A monitor cannot know whether it is right to suspect a service. The history defined here can
//! tell, because it sees all nodes. It records process states, machine faults, routes and the
//! monitor's decisions.

use super::distorted_gaps::DistortedGaps;
use crate::engine::gaps::Gaps;
use crate::engine::message::{FIRST, GATEWAY, GapHandling, Level, MONITOR, Note, STANDBY, Site};
use crate::engine::service::Process;
use sim::sorted::{SortedMap, SortedSet};
use sim::{Fault, NodeId, Span, Time};

/// A crash of a service's process or machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Failure {
    /// Time of the crash.
    pub(crate) at: Time,
    /// Time at which the monitor suspected the service, if it did so before the service recovered.
    /// If a suspicion was already open, this is the time of the crash.
    pub(crate) found: Option<Time>,
    /// Time at which a process was running again.
    pub(crate) ended: Option<Time>,
}

/// An interval during which the monitor suspected a service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Suspicion {
    /// Start of the interval.
    pub(crate) at: Time,
    /// End of the interval. Normally, this is when the service's next heartbeat arrived. If a
    /// wrongly suspected service really fails before then, the interval ends at that failure. It
    /// also ends if the monitor crashes.
    pub(crate) ended: Option<Time>,
    /// Whether the service had really failed when the suspicion began.
    pub(crate) truth: Truth,
}

/// Whether a suspicion was correct.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Truth {
    /// The service had failed.
    Right,
    /// The service was alive (a false positive).
    Wrong,
}

/// The history of one service.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ServiceHistory {
    /// The state of its process.
    pub(crate) process: Process,
    /// The destination of its traffic: the service itself, or the standby.
    pub(crate) site: Site,
    /// Start of the current downtime, if the service's traffic is not being served.
    pub(crate) down: Option<Time>,
    /// Total duration of past downtimes. A downtime that is still going on is not included.
    pub(crate) downtime: Span,
    /// Its failures.
    pub(crate) failures: Vec<Failure>,
    /// The monitor's suspicions of this service.
    pub(crate) suspicions: Vec<Suspicion>,
    /// Number of alerts sent to the on-call team.
    pub(crate) alerts: u32,
    /// Number of unnecessary restarts, in which a running process was replaced.
    pub(crate) needless: u32,
    /// The instance number and sequence number of the newest accepted heartbeat. The instance
    /// number grows with every start of the service's process.
    pub(crate) newest: (u32, u32),
    /// The evidence for the latest suspicion, or `None` if there was no suspicion. It is cleared
    /// when the first heartbeat of a newer instance arrives.
    pub(crate) convicted: Option<Evidence>,
}

/// The monitor's evidence at the moment it suspected a service.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Evidence {
    /// The suspected service.
    pub(crate) service: NodeId,
    /// Time for which the service had been silent.
    pub(crate) silence: Span,
    /// The monitor's sampling window: the recent gaps between heartbeats.
    pub(crate) gaps: Gaps,
}

/// A violation of one of the monitor's guarantees.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Violation {
    /// The monitor added a gap between heartbeats to its statistics, although it contained an
    /// outage.
    Learnt { service: NodeId, gap: Span },
    /// A duplicate or outdated heartbeat was accepted.
    Stale { service: NodeId, number: u32 },
    /// A failover was ordered for a service that was not suspected.
    Unfounded { service: NodeId },
}

/// The ground truth of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The history of each service.
    pub(crate) accounts: SortedMap<NodeId, ServiceHistory>,
    /// Time of the latest note or fault.
    pub(crate) now: Time,
    /// The evidence for each suspicion that began at `now`.
    pub(crate) verdicts: Vec<Evidence>,
    /// The violations that occurred at `now`.
    pub(crate) breaches: Vec<Violation>,
    /// The sender of the most recently accepted heartbeat.
    pub(crate) heard: Option<NodeId>,
    /// Number of times the monitor detected its own pause.
    pub(crate) slept: u32,
    /// Whether the monitor's clock was ever set back.
    pub(crate) set_back: bool,
    /// The offset of the monitor's clock, in microseconds.
    offset_us: i64,
    /// The services whose traffic the standby is ready to serve.
    ready: SortedSet<NodeId>,
    /// The nodes that are crashed or paused.
    halted: SortedSet<NodeId>,
    /// The nodes that are crashed.
    crashed: SortedSet<NodeId>,
    /// The services that the monitor suspects.
    suspected: SortedSet<NodeId>,
    /// The service of each routing order, oldest first.
    orders: Vec<NodeId>,
    /// Number of times that the gateway has moved each service's traffic.
    moves: SortedMap<NodeId, u32>,
    /// The gaps that the monitor's pauses have distorted.
    pub(crate) distorted: DistortedGaps,
    /// The history of the SWIM members.
    pub(crate) swim: super::swim::history::History,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, node: NodeId, note: &Note) {
        self.advance(now);
        self.distorted.record(now, node, note);
        match note {
            Note::Wanted { services } => {
                for service in (FIRST..).take(usize::from(*services)) {
                    self.service_history(NodeId(service));
                }
            }
            Note::Started { .. } => self.set_process(node, Process::Running),
            Note::Starting { .. } => self.set_process(node, Process::Starting),
            Note::Stopped => self.set_process(node, Process::Stopped),
            Note::Collecting { .. } if node != MONITOR => {
                self.set_process(node, Process::Collecting)
            }
            Note::Awake if node != MONITOR => self.set_process(node, Process::Running),
            Note::Heard { service, gap, learning, newest, was } => {
                self.record_heartbeat(*service, *gap, *learning, *newest, *was);
            }
            Note::Alerted { service, .. } => self.service_history(*service).alerts += 1,
            Note::Suspected { service, silence, gaps, .. } => {
                let (service, silence, gaps) = (*service, *silence, gaps.clone());
                self.record_suspicion(Evidence { service, silence, gaps });
            }
            Note::Slept { .. } => self.slept += 1,
            Note::Orders { service, to, .. } => {
                self.orders.push(*service);
                if *to == Site::Standby && !self.was_suspected(*service) {
                    self.breaches.push(Violation::Unfounded { service: *service });
                }
            }
            Note::Ready { service } => {
                self.ready.insert(*service);
            }
            Note::Moved { service, to } => {
                self.service_history(*service).site = *to;
                *self.moves.entry(*service).or_default() += 1;
            }
            Note::Swim(note) => return self.swim.record(now, node, note),
            _ => {}
        }
        self.update_downtime();
    }

    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        self.advance(now);
        self.distorted.record_fault(now, fault);
        match fault {
            Fault::Crash(node) => {
                self.halted.insert(*node);
                self.crashed.insert(*node);
                self.record_failure(*node);
                if *node == MONITOR {
                    self.record_monitor_crash();
                }
            }
            Fault::Pause(node) => {
                self.halted.insert(*node);
            }
            Fault::Restart(node) | Fault::Resume(node) => {
                self.halted.remove(node);
                self.crashed.remove(node);
            }
            Fault::Clock(MONITOR, offset_us, _) => {
                self.set_back |= *offset_us < self.offset_us;
                self.offset_us = *offset_us;
            }
            Fault::CrashAfter(..)
            | Fault::Cut(_)
            | Fault::Heal
            | Fault::Clock(..)
            | Fault::Disk(..) => {}
        }
        self.update_downtime();
        self.swim.record_fault(now, fault);
    }

    /// The monitor forgets its suspicions. It also forgets which heartbeats it has seen, so
    /// accepting an old one after its restart is not a violation.
    fn record_monitor_crash(&mut self) {
        self.suspected.clear();
        for service_history in self.accounts.values_mut() {
            service_history.newest = (0, 0);
            service_history.end_suspicion(self.now);
        }
    }

    fn advance(&mut self, now: Time) {
        if now > self.now {
            self.now = now;
            self.verdicts.clear();
            self.breaches.clear();
        }
    }

    fn service_history(&mut self, service: NodeId) -> &mut ServiceHistory {
        self.accounts.entry(service).or_default()
    }

    fn set_process(&mut self, node: NodeId, process: Process) {
        let now = self.now;
        let service_history = self.service_history(node);
        let was = std::mem::replace(&mut service_history.process, process);
        match process {
            Process::Running => {
                if let Some(failure) = service_history.failures.last_mut() {
                    failure.ended.get_or_insert(now);
                }
            }
            Process::Starting if matches!(was, Process::Running | Process::Collecting) => {
                let failing =
                    service_history.failures.last().is_some_and(|last| last.ended.is_none());
                service_history.needless += u32::from(!failing);
            }
            Process::Stopped => self.record_failure(node),
            Process::Starting | Process::Collecting => {}
        }
    }

    /// Records a crash of a service's process or machine.
    fn record_failure(&mut self, service: NodeId) {
        let now = self.now;
        let Some(service_history) = self.accounts.get_mut(&service) else { return };
        if service_history.failures.last().is_some_and(|last| last.ended.is_none()) {
            return;
        }
        service_history.end_suspicion(now);
        let detected_at = self.suspected.contains(&service).then_some(now);
        service_history.failures.push(Failure { at: now, found: detected_at, ended: None });
    }

    fn record_heartbeat(
        &mut self,
        service: NodeId,
        gap: Span,
        gap_handling: GapHandling,
        newest: (u32, u32),
        was: Level,
    ) {
        let now = self.now;
        self.heard = Some(service);
        let service_history = self.accounts.entry(service).or_default();
        let outage = was == Level::Suspected || newest.0 > service_history.newest.0;
        if newest <= service_history.newest {
            self.breaches.push(Violation::Stale { service, number: newest.1 });
        }
        if gap_handling == GapHandling::Learns && outage && service_history.newest.0 > 0 {
            self.breaches.push(Violation::Learnt { service, gap });
        }
        if newest.0 > service_history.newest.0 {
            service_history.convicted = None;
        }
        service_history.newest = newest.max(service_history.newest);
        service_history.end_suspicion(now);
        self.suspected.remove(&service);
    }

    fn record_suspicion(&mut self, evidence: Evidence) {
        let (now, service) = (self.now, evidence.service);
        let crashed = self.crashed.contains(&service);
        let service_history = self.accounts.entry(service).or_default();
        if let Some(failure) = service_history.failures.last_mut().filter(|one| one.ended.is_none())
        {
            failure.found.get_or_insert(now);
        }
        let truth = match service_history.process {
            _ if crashed => Truth::Right,
            Process::Running | Process::Collecting => Truth::Wrong,
            Process::Starting | Process::Stopped => Truth::Right,
        };
        service_history.suspicions.push(Suspicion { at: now, ended: None, truth });
        service_history.convicted = Some(evidence.clone());
        self.verdicts.push(evidence);
        self.suspected.insert(service);
    }

    /// Returns how long ago `service` failed, if it has not recovered.
    pub(crate) fn time_since_failure(&self, service: NodeId) -> Option<Span> {
        let failure = self.accounts.get(&service)?.failures.last()?;
        failure.ended.is_none().then(|| self.now.since(failure.at))
    }

    /// Returns whether the order `number`, which now routes `service`, has undone a newer one. The
    /// traffic has then moved more often than the orders up to that one explain.
    pub(crate) fn has_undone_order(&self, service: NodeId, number: u32) -> bool {
        let orders = self.orders.iter().take(number as usize).filter(|it| **it == service).count();
        self.moves.get(&service).is_some_and(|moves| *moves as usize > orders)
    }

    /// Returns whether the traffic of `service` is currently served.
    pub(crate) fn serves(&self, service: NodeId, service_history: &ServiceHistory) -> bool {
        let site_answers = match service_history.site {
            Site::Own => {
                !self.halted.contains(&service) && service_history.process == Process::Running
            }
            Site::Standby => !self.halted.contains(&STANDBY) && self.ready.contains(&service),
        };
        site_answers && !self.halted.contains(&GATEWAY)
    }

    /// Returns whether `service` has been suspected since the first heartbeat of its newest
    /// instance arrived.
    fn was_suspected(&self, service: NodeId) -> bool {
        self.accounts
            .get(&service)
            .is_some_and(|service_history| service_history.convicted.is_some())
    }

    /// Returns whether the latest suspicion of `service` was a false alarm.
    pub(crate) fn is_false_alarm(&self, service: NodeId) -> bool {
        let latest = self.accounts.get(&service).and_then(|it| it.suspicions.last());
        latest.is_some_and(|suspicion| suspicion.truth == Truth::Wrong)
    }

    /// Returns whether `node` is crashed or paused.
    pub(crate) fn is_halted(&self, node: NodeId) -> bool {
        self.halted.contains(&node)
    }

    /// Returns whether a service's machine is down or its process has stopped.
    pub(crate) fn is_dead(&self, service: NodeId) -> bool {
        let stopped =
            |service_history: &ServiceHistory| service_history.process == Process::Stopped;
        self.crashed.contains(&service) || self.accounts.get(&service).is_some_and(stopped)
    }

    /// Starts a downtime for each service that is no longer served, and ends the downtime of each
    /// service that is served again.
    fn update_downtime(&mut self) {
        let now = self.now;
        let mut histories = std::mem::take(&mut self.accounts);
        for (service, service_history) in histories.iter_mut() {
            match (self.serves(*service, service_history), service_history.down) {
                (true, Some(since)) => {
                    service_history.downtime.0 += now.since(since).0;
                    service_history.down = None;
                }
                (false, None) => service_history.down = Some(now),
                _ => {}
            }
        }
        self.accounts = histories;
    }
}

impl ServiceHistory {
    fn end_suspicion(&mut self, now: Time) {
        if let Some(suspicion) = self.suspicions.last_mut() {
            suspicion.ended.get_or_insert(now);
        }
    }

    /// Returns the service's total downtime up to `end`.
    pub(crate) fn unserved(&self, end: Time) -> Span {
        let open = self.down.map_or(Span(0), |since| end.since(since));
        Span(self.downtime.0 + open.0)
    }
}
