//! The monitor: it turns the silence of each service into suspicion, by the gaps it has measured.
//!
//! Between heartbeats nothing is polled. At every heartbeat the monitor works out when suspicion
//! will reach each threshold, and sets a timer for that microsecond.

use super::algorithm::Line;
use super::message::{Command, Level, Message, Note, Site, Timer};
use super::watch::{Heard, Mended, Watch};
use super::{FailureDetector, Model};
use crate::sim::sorted::SortedMap;
use crate::sim::{Context, Input, LocalTime, NodeId, Span};

/// What an action dispatcher has under way for one service. Durable.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Case {
    /// The instance that was suspected.
    pub life: u32,
    /// What the gateway was told last, and whether it has confirmed that.
    pub order: Option<Order>,
    /// Whether a later instance has been heard since.
    pub back: Back,
}

/// Whether a service that was suspected is back.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Back {
    /// Not yet.
    No,
    /// In a later instance.
    Yes,
}

/// What the gateway shall do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Order {
    /// Its number.
    pub number: u32,
    /// Where the traffic shall go.
    pub to: Site,
    /// Whether the gateway has said that it does.
    pub confirmed: Confirmed,
}

/// Whether an order was carried out.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Confirmed {
    /// Not that the monitor knew.
    No,
    /// Yes.
    Yes,
}

/// The monitor, and its action dispatcher.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Monitor {
    /// What it knows of each service. In memory.
    pub watches: SortedMap<NodeId, Watch>,
    /// What its dispatcher has under way. Durable.
    pub cases: SortedMap<NodeId, Case>,
    /// How many orders it has given. Durable.
    pub orders: u32,
    /// When it last did something, on its own clock.
    pub seen: LocalTime,
    /// How long its clock had run by itself then: setting it to another time does not move that.
    pub ran: LocalTime,
    /// What has arrived since it began to collect garbage; `None` when it does not.
    pub inbox: Option<Vec<(NodeId, Message)>>,
}

/// A timer that is more than this late proves that the monitor was paused: a clock at ten times the
/// true rate moves by less in a microsecond.
pub(super) const LATE: Span = Span(20);

impl Monitor {
    /// It runs and looks at its clock.
    fn look(&mut self, io: &Context<'_, FailureDetector>) {
        (self.seen, self.ran) = (io.now(), io.stopwatch());
    }
}

impl FailureDetector {
    /// Everything that reaches the monitor.
    pub(super) fn monitor(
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
                Input::Boot | Input::Timer(_) | Input::Forced(_) => {}
            }
            return;
        }
        if input == Input::Boot {
            monitor.look(io);
        }
        let was_paused = self.notice_a_pause(monitor, io);
        match input {
            // A late timer was set again just now.
            Input::Timer(Timer::Alert(_) | Timer::Convict(_)) if was_paused => {}
            Input::Boot => {
                if io.line(Line::FirstHeartbeat) {
                    self.expect_heartbeats(monitor, io);
                }
                self.resume_cases(monitor, io);
            }
            Input::Message { from, message } => self.receive(monitor, from, message, io),
            Input::Timer(Timer::Alert(service)) => self.alert(monitor, service, io),
            Input::Timer(Timer::Convict(service)) => self.suspect(monitor, service, io),
            Input::Timer(Timer::Retell(service)) => self.repeat_orders(monitor, service, io),
            Input::Command(Command::Collect(span)) => {
                monitor.inbox = Some(Vec::new());
                io.arm(Timer::Awake, span);
                io.note(Note::Collecting { span });
            }
            Input::Command(_) => io.note(Note::Idle),
            Input::Timer(_) | Input::Forced(_) => {}
        }
        monitor.look(io);
    }

    /// Every service is wanted, so a heartbeat of each is due: after a period, and the way that it
    /// takes. Akka's RemoteWatcher pretends for the same reason that a first heartbeat came when it
    /// was due.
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
            Message::Heartbeat { number, life, .. } => {
                self.hear(monitor, from, (life, number), io);
            }
            Message::Routed { service, order, .. } => self.confirm(monitor, service, order, io),
            _ => {}
        }
    }

    fn hear(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        newest: (u32, u32),
        io: &mut Context<'_, Self>,
    ) {
        io.line(Line::OnHeartbeat);
        let (watch, now) = (monitor.watches.entry(service).or_default(), io.now());
        let Some(heard) = self.listen(watch, newest, now, |line| io.line(line)) else { return };
        self.set_timers(watch, service, io);
        io.line(Line::TrustAgain);
        let Heard { gap, learning, was } = heard;
        io.note(Note::Heard { service, gap, learning, newest, was });
        self.on_instance(monitor, service, newest.0, io);
    }

    /// Sets the timers for the moments at which suspicion reaches each threshold.
    fn set_timers(&self, watch: &mut Watch, service: NodeId, io: &mut Context<'_, Self>) {
        let Some(last) = watch.last else { return };
        let now = io.now();
        // A silence that has not begun makes the wait longer.
        let (passed, ahead) = match watch.silence(now) {
            Some(silence) => (silence.0, 0),
            None => (0, last.since(now).0),
        };
        let mut arm = |timer, level: f64| {
            let wait = self.crossing(&watch.gaps, level).0.saturating_sub(passed) + ahead;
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

    /// Runs the lines by which a silence is judged.
    fn judges_silence(&self, io: &mut Context<'_, Self>) {
        io.line(Line::WhileSilent);
        if matches!(self.model, Model::Normal | Model::Logistic) {
            io.line(Line::SigmaFloor);
        }
        io.line(if self.model.is_graded() { Line::TrueTail } else { Line::Limit });
    }

    /// Suspicion has reached the alert threshold.
    fn alert(&self, monitor: &mut Monitor, service: NodeId, io: &mut Context<'_, Self>) {
        let Some(watch) = monitor.watches.get_mut(&service) else { return };
        let Some(silence) = watch.silence(io.now()) else { return };
        if watch.level != Level::Trusted {
            return;
        }
        self.judges_silence(io);
        io.line(Line::Alert);
        watch.level = Level::Alerted;
        let (life, since) = (watch.newest.0, watch.since());
        self.set_timers(watch, service, io);
        io.note(Note::Alerted { service, silence, since });
        if !self.keeps(Line::TwoThresholds) {
            self.on_suspicion(monitor, service, life, io);
        }
    }

    /// Suspicion has reached the failover threshold.
    fn suspect(&self, monitor: &mut Monitor, service: NodeId, io: &mut Context<'_, Self>) {
        let Some(watch) = monitor.watches.get_mut(&service) else { return };
        let Some(silence) = watch.silence(io.now()) else { return };
        if watch.level == Level::Suspected {
            return;
        }
        self.judges_silence(io);
        io.line(Line::Suspect);
        watch.level = Level::Suspected;
        watch.due = None;
        let (life, since, gaps) = (watch.newest.0, watch.since(), watch.gaps.clone());
        io.note(Note::Suspected { service, silence, since, gaps });
        self.on_suspicion(monitor, service, life, io);
    }

    /// A monitor that finds a timer of its own late was paused, and takes the time since it last
    /// did something out of every silence. Whether that was so.
    ///
    /// A monitor that was paused finds its timers overdue and its messages waiting. Nothing orders
    /// the thread that looks at the clock and the thread that reads the messages; here the clock
    /// comes first, which is the dangerous order: without the rule it suspects everybody.
    fn notice_a_pause(&self, monitor: &mut Monitor, io: &mut Context<'_, Self>) -> bool {
        let (now, seen) = (io.now(), monitor.seen);
        let late = |due: LocalTime| now.since(due) > LATE;
        let overdue = monitor.watches.values().filter_map(|watch| watch.due).any(late);
        // A jump forward must be handled at once: it moves deadlines toward the past, and after the
        // next look at the clock an overdue timer could not be told from a pause.
        let passed = now.since(seen);
        let set = Span(passed.0.saturating_sub(io.stopwatch().since(monitor.ran).0));
        if !(overdue || now < seen || set > LATE) {
            return false;
        }
        if !io.line(Line::OwnPause) {
            if overdue {
                self.judge_all(monitor, io);
            }
            return false;
        }
        io.note(match now < seen {
            true => Note::SetBack { span: seen.since(now) },
            false if set > LATE => Note::SetForward { span: set },
            false => Note::Slept { span: passed },
        });
        let moved = now.0.saturating_sub(seen.0);
        for (service, watch) in monitor.watches.iter_mut() {
            let Some(last) = &mut watch.last else { continue };
            last.0 = last.0.saturating_add(moved);
            watch.mended = Mended::Yes;
            self.set_timers(watch, *service, io);
        }
        true
    }

    /// Back after garbage was collected: first the clock, then the messages.
    fn resume(&self, monitor: &mut Monitor, io: &mut Context<'_, Self>) {
        let waiting = monitor.inbox.take().unwrap_or_default();
        io.note(Note::Awake);
        self.notice_a_pause(monitor, io);
        self.judge_all(monitor, io);
        for (from, message) in waiting {
            self.receive(monitor, from, message, io);
        }
        self.resume_cases(monitor, io);
        monitor.look(io);
    }

    /// Looks at the clock and judges every silence by it.
    fn judge_all(&self, monitor: &mut Monitor, io: &mut Context<'_, Self>) {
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
