//! Tracks the faults of a run, to tell when it was calm and which nodes were running.
//!
//! A run is calm while no fault is in effect, except a wrong clock or the loss of one server that
//! the challenge must survive. A judge cannot know whether that server will restart, and neither
//! can the code. Its crash and its restart still interrupt the calm.

use crate::challenge::{Challenge, Feature};
use crate::protocol::MESSAGE_DELAY;
use sim::fault::AppliedMessageFault;
use sim::time::TRUE_RATE_PPM;
use sim::{Fault, MessageFault, MessageName, NodeId, SortedMap, Span, Status, Time};
use std::ops::RangeInclusive;

/// The clock rates that every challenge tolerates, in parts per million.
const RATES: RangeInclusive<u32> = 800_000..=1_250_000;
/// The longest delay that the failure detector must tolerate.
const DETECTOR_DELAY: Span = Span::ms(300);

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Faults {
    /// The status of each node that has ever stopped, and the time of its last change.
    nodes: SortedMap<NodeId, (Status, Time)>,
    is_split: bool,
    /// The nodes whose clocks run at a rate outside `RATES`.
    wild_clocks: Vec<NodeId>,
    /// The late messages that may still be in flight, with their arrival. Held ones have none.
    late: Vec<(MessageName, Option<Time>)>,
    /// The lost messages, if the challenge limits losses.
    lost: Vec<MessageName>,
    /// The time of the latest fault or repair.
    latest: Option<Time>,
    /// Whether a fault of nodes or connections is in effect.
    is_troubled: bool,
    /// The calm periods that have ended and were long enough for progress.
    calm_periods: Vec<(Time, Time)>,
    /// The time until which a fault affected a client's message.
    clients_disturbed: Option<Time>,
}

impl Faults {
    pub(super) fn record(&mut self, challenge: Challenge, now: Time, fault: &Fault) {
        let is_change = match fault {
            Fault::Restart(node) => self.status(*node) == Status::Down,
            Fault::Clock(node, _, rate) => !RATES.contains(rate) || self.wild_clocks.contains(node),
            Fault::CrashAfter(..) | Fault::Disk(..) => false,
            Fault::Crash(_) | Fault::Pause(_) | Fault::Resume(_) | Fault::Cut(_) | Fault::Heal => {
                true
            }
        };
        if !is_change {
            return;
        }
        self.interrupt(challenge, now);
        let mut set = |node: &NodeId, status| self.nodes.insert(*node, (status, now));
        match fault {
            Fault::Crash(node) => drop(set(node, Status::Down)),
            Fault::Pause(node) => drop(set(node, Status::Paused)),
            Fault::Restart(node) | Fault::Resume(node) => drop(set(node, Status::Up)),
            Fault::Cut(pairs) => self.is_split |= !pairs.is_empty(),
            Fault::Heal => self.is_split = false,
            Fault::Clock(node, _, rate) => {
                self.wild_clocks.retain(|wild| wild != node);
                self.wild_clocks.extend((!RATES.contains(rate)).then_some(*node));
            }
            Fault::CrashAfter(..) | Fault::Disk(..) => {}
        }
        let mut stopped = self.nodes.iter().filter(|(_, (status, _))| *status != Status::Up);
        let is_tolerated = stopped.next().is_none_or(|(node, (status, _))| {
            *status == Status::Down && challenge.spec().servers_allowed_down.contains(&node.0)
        });
        let are_nodes_fine = is_tolerated && stopped.next().is_none();
        self.is_troubled = self.is_split || !self.wild_clocks.is_empty() || !are_nodes_fine;
    }

    pub(super) fn record_disturbance(
        &mut self,
        challenge: Challenge,
        now: Time,
        it: &AppliedMessageFault,
    ) {
        self.interrupt(challenge, now);
        // Any fault but a duplication replaces the earlier faults of the same message.
        let is_replaced = |name| name == it.name && it.fault != MessageFault::Duplicate;
        self.late.retain(|(name, due)| !is_replaced(*name) && due.is_none_or(|due| due > now));
        if it.fault != MessageFault::Drop {
            self.late.push((it.name, it.arrives_at));
        } else if challenge.has(Feature::Timely) {
            self.lost.push(it.name);
        }
        if challenge.is_client(it.name.from) || challenge.is_client(it.name.to) {
            self.clients_disturbed = Some(now);
        }
    }

    /// Ends the current calm period, if there is one.
    fn interrupt(&mut self, challenge: Challenge, now: Time) {
        let is_long = |since: &Time| now.since(*since) >= challenge.spec().grace_period;
        self.calm_periods.extend(self.calm_since().filter(is_long).map(|since| (since, now)));
        self.latest = Some(now);
    }

    /// Returns the time at which the latest fault ends, if that is known.
    pub(crate) fn last_end(&self) -> Option<Time> {
        self.late.iter().filter_map(|(_, due)| *due).chain(self.latest).max()
    }

    /// Returns the start of the current calm period, which may lie ahead. Returns `None` if a fault
    /// without a known end is in effect.
    pub(crate) fn calm_since(&self) -> Option<Time> {
        let is_open = self.is_troubled || self.late.iter().any(|(_, due)| due.is_none());
        (!is_open).then(|| self.last_end().unwrap_or_default())
    }

    /// Whether the run has been calm from `span` before `time` until now.
    pub(crate) fn is_calm(&self, span: Span, time: Time) -> bool {
        self.calm_since().is_some_and(|since| self.latest.is_none() || since.after(span) < time)
    }

    /// Whether the run was calm for `span` without a break, some time between `from` and `to`.
    pub(crate) fn had_calm(&self, span: Span, (from, to): (Time, Time)) -> bool {
        let current = self.calm_since().map(|since| (since, to));
        let mut periods = self.calm_periods.iter().copied().chain(current);
        periods.any(|(start, end)| start.max(from).after(span) < end.min(to))
    }

    pub(crate) fn status(&self, node: NodeId) -> Status {
        self.nodes.get(&node).map_or(Status::Up, |(status, _)| *status)
    }

    /// Returns the time at which the status of `node` last changed, if it ever has.
    pub(crate) fn changed(&self, node: NodeId) -> Option<Time> {
        self.nodes.get(&node).map(|(_, since)| *since)
    }

    /// Whether `node` has been running from `time` until now.
    pub(crate) fn has_run_since(&self, node: NodeId, time: Time) -> bool {
        self.status(node) == Status::Up && self.changed(node).is_none_or(|since| since < time)
    }

    /// Whether `client` has been running and well connected from `time` until now.
    pub(crate) fn has_reached(&self, client: NodeId, time: Time) -> bool {
        let is_disturbed = self.clients_disturbed.is_some_and(|last| last >= time);
        self.has_run_since(client, time) && !is_disturbed && !self.wild_clocks.contains(&client)
    }

    /// Returns the assumption of `challenge` that a recorded message fault breaks, if any.
    pub(super) fn unexpected(
        &self,
        challenge: Challenge,
        it: &AppliedMessageFault,
    ) -> Option<&'static str> {
        let is_lost = it.fault == MessageFault::Drop;
        if !challenge.has(Feature::Timely) {
            let is_reliable = challenge.is_client(it.name.from) && !challenge.has_lossy_clients();
            return (is_reliable && !is_lost)
                .then_some("a client’s request was delayed or repeated");
        }
        let is_gone = |ordinal| self.lost.contains(&MessageName { ordinal, ..it.name });
        let mut firsts = it.name.ordinal.saturating_sub(2)..=it.name.ordinal;
        if is_lost {
            let is_streak = firsts.any(|first| (first..first + 3).all(is_gone));
            return is_streak.then_some("three messages in a row were lost");
        }
        let is_in_time = it
            .arrives_at
            .is_some_and(|due| due <= it.sent_at.after(MESSAGE_DELAY).after(DETECTOR_DELAY));
        (!is_in_time).then_some("a message was held, or more than 300\u{a0}ms late")
    }
}

/// Returns the assumption of `challenge` that `fault` breaks, if any.
pub(super) fn unexpected_fault(
    challenge: Challenge,
    now: Time,
    fault: &Fault,
) -> Option<&'static str> {
    match fault {
        _ if !challenge.has(Feature::Timely) => None,
        Fault::Cut(_) => Some("the network was split"),
        Fault::Pause(_) => Some("a server was paused"),
        Fault::Clock(_, _, rate) if now > Time(0) || *rate != TRUE_RATE_PPM => {
            Some("a clock jumped or drifted")
        }
        _ => None,
    }
}
