//! The monitor, which receives the services' heartbeats. If a service falls silent, the monitor
//! raises an alert and later suspects it. Also defines when a first heartbeat is due, and how late
//! a timer must fire to show that the monitor itself was paused. During the monitor's garbage
//! collection, messages are queued.
//!
//! A service's *silence* is the time since its last heartbeat. The monitor compares the silence
//! with the gaps between earlier heartbeats, and computes a suspicion level. At the alert threshold
//! it alerts the on-call team. At the failover threshold it suspects the service.
//!
//! The monitor does not poll. On every heartbeat it computes when the level will reach each
//! threshold, and sets a timer for each of those moments.
//!
//! The correction for the monitor's own pauses and clock jumps is in `monitor_pause.rs`.

use super::algorithm::Line;
use super::message::{Command, Level, Message, Note, Site, Timer};
use super::watch::{Corrected, HeartbeatOutcome, Watch};
use crate::{FailureDetector, Model};
use sim::sorted::SortedMap;
use sim::{Context, Input, LocalTime, NodeId, Span};

/// The progress of replacing one suspected service. The dispatcher (`dispatcher.rs`) keeps it
/// across crashes of the monitor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Incident {
    /// The number of the suspected instance or, once the service has recovered, of the new one.
    pub(crate) generation: u32,
    /// The last routing order sent to the gateway. `None` if the configured reaction to a suspicion
    /// involves no failover.
    pub(crate) order: Option<Order>,
    /// Whether a heartbeat from a newer instance has arrived since the suspicion.
    pub(crate) back: Recovered,
}

/// Whether a suspected service has recovered.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Recovered {
    /// No heartbeat from a newer instance has arrived.
    No,
    /// A heartbeat from a newer instance has arrived.
    Yes,
}

/// A routing order to the gateway.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Order {
    /// The order's sequence number.
    pub(crate) number: u32,
    /// The site that should get the traffic.
    pub(crate) to: Site,
    /// Whether the gateway has confirmed the order.
    pub(crate) confirmed: Confirmed,
}

/// Whether the gateway has confirmed an order.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Confirmed {
    /// The monitor has not received a confirmation.
    No,
    /// The monitor has received a confirmation.
    Yes,
}

/// The state of the monitor and of its dispatcher, the part that acts on a suspicion.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Monitor {
    /// The detector state of each service. Volatile.
    pub(crate) watches: SortedMap<NodeId, Watch>,
    /// The dispatcher's open incidents. Durable.
    pub(crate) cases: SortedMap<NodeId, Incident>,
    /// Number of routing orders issued, which is also the sequence number of the latest. Durable.
    pub(crate) orders: u32,
    /// The wall clock reading at the monitor's last step.
    pub(crate) seen: LocalTime,
    /// The monotonic clock reading at the monitor's last step. Clock jumps do not affect it.
    pub(crate) ran: LocalTime,
    /// Messages queued during a garbage collection, or `None` if none is in progress.
    pub(crate) inbox: Option<Vec<(NodeId, Message)>>,
}

/// If a timer is later than this, the monitor was paused. The tolerance covers rounding to 1 µs of
/// simulated time, which is 10 µs on the fastest clock.
pub(crate) const TIMER_TOLERANCE: Span = Span(20);

impl Monitor {
    /// Records the wall clock and the monotonic clock.
    pub(crate) fn read_clocks(&mut self, io: &Context<'_, FailureDetector>) {
        (self.seen, self.ran) = (io.now(), io.monotonic_now());
    }
}

impl FailureDetector {
    /// Handles an input to the monitor.
    pub(crate) fn step_monitor(
        &self,
        monitor: &mut Monitor,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        if let Some(inbox) = &mut monitor.inbox {
            match input {
                Input::Message { from, message } => inbox.push((from, message)),
                Input::Timer(Timer::Awake) => self.resume(monitor, io),
                Input::Command(_) => io.note(Note::Idle),
                Input::Boot | Input::Timer(_) | Input::Fsynced(_) => {}
            }
            return;
        }
        if input == Input::Boot {
            monitor.read_clocks(io);
        }
        let was_paused = self.correct_for_pause(monitor, io);
        match input {
            // Ignore the overdue timer, because the correction for the pause has just rearmed it.
            Input::Timer(Timer::Alert(_) | Timer::Convict(_)) if was_paused => {}
            Input::Boot => {
                if io.line(Line::FirstHeartbeat) {
                    self.expect_heartbeats(monitor, io);
                }
                self.resume_incidents(monitor, io);
            }
            Input::Message { from, message } => self.receive(monitor, from, message, io),
            Input::Timer(Timer::Alert(service)) => self.alert(monitor, service, io),
            Input::Timer(Timer::Convict(service)) => self.suspect(monitor, service, io),
            Input::Timer(Timer::Retell(service)) => self.resend_orders(monitor, service, io),
            Input::Command(Command::Collect(span)) => {
                monitor.inbox = Some(Vec::new());
                io.arm(Timer::Awake, span);
                io.note(Note::Collecting { span });
            }
            Input::Command(_) => io.note(Note::Idle),
            Input::Timer(_) | Input::Fsynced(_) => {}
        }
        monitor.read_clocks(io);
    }

    /// Starts to watch every service before its first heartbeat has arrived. That heartbeat is due
    /// after one heartbeat interval plus the network delay, and the silence is measured from the
    /// due time.
    ///
    /// Without this, a service that never sends a heartbeat would never be suspected. For the same
    /// reason, Akka's RemoteWatcher pretends that a first heartbeat arrived when it was due.
    fn expect_heartbeats(&self, monitor: &mut Monitor, io: &mut Context<'_, Self>) {
        let wait = self.heartbeat.0 + self.delay.0;
        let due = LocalTime(io.now().0.saturating_add_unsigned(wait));
        for service in self.watched() {
            let mut watch = Watch::expected(due, self.heartbeat);
            self.set_timers(&mut watch, service, io);
            monitor.watches.insert(service, watch);
        }
    }

    fn receive(
        &self,
        monitor: &mut Monitor,
        from: NodeId,
        message: Message,
        io: &mut Context<'_, Self>,
    ) {
        match message {
            Message::Heartbeat { number, generation, .. } => {
                self.on_heartbeat(monitor, from, (generation, number), io);
            }
            Message::Routed { service, order, .. } => self.on_routed(monitor, service, order, io),
            _ => {}
        }
    }

    fn on_heartbeat(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        newest: (u32, u32),
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnHeartbeat);
        self.correct_for_backlog(monitor, service, newest, io);
        let has_waited = monitor.is_reading_backlog(io);
        let (watch, now) = (monitor.watches.entry(service).or_default(), io.now());
        let Some(outcome) = self.process_heartbeat(watch, newest, now, |line| io.line(line)) else {
            return;
        };
        if has_waited {
            // The time of its arrival is unknown, so the next gap cannot be measured either.
            watch.mended = Corrected::Yes;
        }
        self.set_timers(watch, service, io);
        io.line(Line::TrustAgain);
        let HeartbeatOutcome { gap, learning, was } = outcome;
        io.note(Note::Heard { service, gap, learning, newest, was });
        self.fail_back_if_replaced(monitor, service, newest.0, io);
    }

    /// Sets the timers for the moments at which suspicion reaches each threshold.
    pub(crate) fn set_timers(
        &self,
        watch: &mut Watch,
        service: NodeId,
        io: &mut Context<'_, Self>,
    ) {
        let Some(last) = watch.last else { return };
        let now = io.now();
        // `elapsed` is the silence so far. If the first heartbeat is not due yet, the silence has
        // not begun, and `until_due` is the time until it begins.
        let (elapsed, until_due) = match watch.silence(now) {
            Some(silence) => (silence.0, 0),
            None => (0, last.since(now).0),
        };
        let mut arm = |timer, level: f64| {
            let wait = self.crossing(&watch.gaps, level).0.saturating_sub(elapsed) + until_due;
            io.arm(timer, Span(wait));
            let wait = i64::try_from(wait).unwrap_or(i64::MAX);
            LocalTime(io.now().0.saturating_add(wait))
        };
        watch.due = match watch.level {
            Level::Trusted => {
                let alert = self.alert_threshold().map(|level| arm(Timer::Alert(service), level));
                let suspect = arm(Timer::Convict(service), self.threshold());
                alert.or(Some(suspect))
            }
            Level::Alerted => Some(arm(Timer::Convict(service), self.threshold())),
            Level::Suspected => None,
        };
    }

    /// Marks the pseudocode lines that evaluate a silence as executed.
    fn mark_silence_lines(&self, io: &mut Context<'_, Self>) {
        io.line(Line::WhileSilent);
        if matches!(self.model, Model::Normal | Model::Logistic) {
            io.line(Line::SigmaFloor);
        }
        io.line(if self.model.is_graded() { Line::TrueTail } else { Line::Limit });
    }

    /// Raises an alert for a service that has reached the alert threshold.
    fn alert(&self, monitor: &mut Monitor, service: NodeId, io: &mut Context<'_, Self>) {
        let Some(watch) = monitor.watches.get_mut(&service) else { return };
        let Some(silence) = watch.silence(io.now()) else { return };
        if watch.level != Level::Trusted {
            return;
        }
        self.mark_silence_lines(io);
        io.line(Line::Alert);
        watch.level = Level::Alerted;
        let (generation, since) = (watch.newest.0, watch.since());
        self.set_timers(watch, service, io);
        io.note(Note::Alerted { service, silence, since });
        if !self.is_enabled(Line::TwoThresholds) {
            self.on_suspicion(monitor, service, generation, io);
        }
    }

    /// Suspects a service that has reached the failover threshold.
    fn suspect(&self, monitor: &mut Monitor, service: NodeId, io: &mut Context<'_, Self>) {
        let Some(watch) = monitor.watches.get_mut(&service) else { return };
        let Some(silence) = watch.silence(io.now()) else { return };
        if watch.level == Level::Suspected {
            return;
        }
        self.mark_silence_lines(io);
        io.line(Line::Suspect);
        watch.level = Level::Suspected;
        watch.due = None;
        let (generation, since, gaps) = (watch.newest.0, watch.since(), watch.gaps.clone());
        io.note(Note::Suspected { service, silence, since, gaps });
        self.on_suspicion(monitor, service, generation, io);
    }

    /// Resumes after a garbage collection. Corrects the silences for the pause and checks them
    /// against the thresholds, and only then handles the queued messages.
    fn resume(&self, monitor: &mut Monitor, io: &mut Context<'_, Self>) {
        let queued = monitor.inbox.take().unwrap_or_default();
        io.note(Note::Awake);
        self.correct_for_pause(monitor, io);
        self.check_thresholds(monitor, io);
        let has_heartbeats = queued.iter().any(|(_, it)| matches!(it, Message::Heartbeat { .. }));
        if has_heartbeats && io.line(Line::OwnPause) {
            monitor.begin_backlog(io);
        }
        for (from, message) in queued {
            self.receive(monitor, from, message, io);
        }
        self.resume_incidents(monitor, io);
        monitor.read_clocks(io);
    }

    /// Checks every service's current silence against both thresholds.
    pub(crate) fn check_thresholds(&self, monitor: &mut Monitor, io: &mut Context<'_, Self>) {
        let watched: Vec<NodeId> = monitor.watches.keys().copied().collect();
        for service in watched {
            let watch = &monitor.watches[&service];
            let silence = watch.silence(io.now()).unwrap_or(Span(0));
            let level = self.level(&watch.gaps, silence);
            if self.alert_threshold().is_some_and(|alert| level >= alert) {
                self.alert(monitor, service, io);
            }
            if level >= self.threshold() {
                self.suspect(monitor, service, io);
            }
        }
    }
}
