//! The facts that all chapters and the outcomes read from a run: which node was out of action when,
//! and which services the monitor declared dead, and why. They come from one pass over the notes,
//! because a chapter is told again at every step of a dragged threshold.

mod crash;
mod delay;
mod pause;
pub(super) mod swim;

pub(super) use crash::Takeover;
pub(super) use delay::{Delay, Reaction};
pub(super) use pause::PauseEnd;

use crate::engine::gaps::Gaps;
use crate::engine::message::{FIRST, GATEWAY, MONITOR, Note, Site};
use crate::{Action, FailureDetector, Latency, Model};
use lesson::run::trace::{FaultIntervalKind, Message, MessageOutcome};
use sim::{NodeId, Span, World};

pub(super) type Run<'r> = lesson::telling::Run<'r, FailureDetector>;

pub(super) const S2: NodeId = NodeId(FIRST + 1);
pub(super) const S3: NodeId = NodeId(FIRST + 2);
/// The event of something that does not happen in the run.
pub(super) const NEVER: u32 = u32::MAX;

pub(super) struct Facts<'r> {
    pub(super) run: &'r Run<'r>,
    pub(super) settings: &'r FailureDetector,
    pub(super) outages: Vec<Outage>,
    /// In the order of their events.
    pub(super) alarms: Vec<Alarm<'r>>,
}

/// A time during which a node or its process does not work.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) struct Outage {
    pub(super) node: NodeId,
    pub(super) kind: Trouble,
    pub(super) from: u32,
    /// The event that ends it, or [`NEVER`].
    pub(super) to: u32,
}

#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Trouble {
    Crash,
    Pause,
}

impl Trouble {
    pub(super) fn state(self) -> &'static str {
        match self {
            Trouble::Crash => "down",
            Trouble::Pause => "paused",
        }
    }
}

/// The monitor's decision to treat a service as dead.
#[derive(Copy, Clone)]
pub(super) struct Alarm<'r> {
    pub(super) service: NodeId,
    pub(super) at: u32,
    /// The event at which the service was last heard, or 0.
    pub(super) since: u32,
    pub(super) silence: Span,
    /// The gaps that the monitor had learned. `None` if it acts on a mere alert.
    pub(super) gaps: Option<&'r Gaps>,
}

/// The reason for the silence behind an [`Alarm`].
#[derive(Copy, Clone, PartialEq, Eq)]
pub(super) enum Cause {
    Outage(Trouble),
    /// The monitor's limit leaves no room for an ordinary gap.
    Impatience,
    LostHeartbeat,
    LateHeartbeat,
    Unknown,
}

impl<'r> Facts<'r> {
    pub(super) fn find(run: &'r Run<'r>) -> Facts<'r> {
        let mut facts =
            Facts { run, settings: run.settings, outages: Vec::new(), alarms: Vec::new() };
        for interval in &run.trace.fault_intervals {
            let (node, kind) = match interval.kind {
                FaultIntervalKind::Down(node) => (node, Trouble::Crash),
                FaultIntervalKind::Paused(node) => (node, Trouble::Pause),
                _ => continue,
            };
            let to = interval.end_event.unwrap_or(NEVER);
            facts.outages.push(Outage { node, kind, from: interval.start_event, to });
        }
        facts.read_notes();
        facts
    }

    /// Finds the alarms, and the outages of processes.
    fn read_notes(&mut self) {
        let mut heard = vec![0; self.run.trace.cast.len()];
        let mut latest = None;
        for (at, node, note) in self.run.notes(0) {
            let alarm = |service: NodeId, silence, gaps| {
                Some(Alarm { service, at: *at, since: heard[service.index()], silence, gaps })
            };
            match note {
                Note::Heard { service, .. } => heard[service.index()] = *at,
                Note::Alerted { service, silence, .. } => latest = alarm(*service, *silence, None),
                Note::Suspected { service, silence, gaps, .. } => {
                    latest = alarm(*service, *silence, Some(gaps));
                    self.alarms.extend(latest.filter(|_| self.settings.action != Action::Failover));
                }
                // A service that is being replaced may be suspected again, which changes nothing.
                Note::Orders { to: Site::Standby, .. } => self.alarms.extend(latest),
                Note::Stopped => self.add_outage(*node, Trouble::Crash, *at),
                Note::Collecting { .. } => self.add_outage(*node, Trouble::Pause, *at),
                _ => {}
            }
        }
    }

    fn add_outage(&mut self, node: NodeId, kind: Trouble, from: u32) {
        let end = self.first(from + 1, &|by, note| match note {
            Note::Started { .. } => by == node,
            Note::Awake | Note::Starting { .. } => by == node && kind == Trouble::Pause,
            _ => false,
        });
        self.outages.push(Outage { node, kind, from, to: end.unwrap_or(NEVER) });
    }

    /// Returns the first event from `from` on with a note that is `wanted`.
    pub(super) fn first(&self, from: u32, wanted: &dyn Fn(NodeId, &Note) -> bool) -> Option<u32> {
        self.run.notes(from).iter().find(|(_, by, note)| wanted(*by, note)).map(|it| it.0)
    }

    /// Returns the last event before `until` with a note that is `wanted`.
    pub(super) fn last(&self, until: u32, wanted: &dyn Fn(NodeId, &Note) -> bool) -> Option<u32> {
        let all = self.run.notes(0);
        let earlier = &all[..all.len() - self.run.notes(until).len()];
        earlier.iter().rfind(|(_, by, note)| wanted(*by, note)).map(|it| it.0)
    }

    /// Returns the event at which the last heartbeat before `until` arrives.
    pub(super) fn last_heartbeat(&self, until: u32) -> Option<u32> {
        self.last(until, &|_, note| matches!(note, Note::Heard { .. }))
    }

    pub(super) fn last_heartbeat_of(&self, of: NodeId, until: u32) -> Option<u32> {
        self.last(until, &|_, note| matches!(note, Note::Heard { service, .. } if *service == of))
    }

    /// Returns the first heartbeat of a service that arrives from event `from` on, with its note.
    pub(super) fn next_heartbeat_of(&self, of: NodeId, from: u32) -> Option<(u32, &'r Note)> {
        self.run.find_note_from(from, |note| {
            matches!(note, Note::Heard { service, .. } if *service == of).then_some(note)
        })
    }

    /// Returns the first heartbeat that `service` sends after the event `after`.
    pub(super) fn sent_heartbeat(&self, service: NodeId, after: u32) -> Option<&'r Message> {
        let mut all = self.run.trace.messages.iter();
        all.find(|it| it.send_event > after && it.name.from == service && it.name.to == MONITOR)
    }

    /// Returns the event at which the gateway next sends the clients of `service` to a site.
    pub(super) fn moved(&self, service: NodeId, to: Site, from: u32) -> Option<u32> {
        self.first(from, &|_, note| *note == Note::Moved { service, to })
    }

    /// Returns whether the standby has the clients of `of` just before event `at`.
    pub(super) fn is_on_standby(&self, of: NodeId, at: u32) -> bool {
        let moved = |to| self.last(at, &|_, note| *note == Note::Moved { service: of, to });
        moved(Site::Standby) > moved(Site::Own)
    }

    /// Returns the event at which the next instance of `service` begins to start.
    pub(super) fn restart(&self, service: NodeId, from: u32) -> Option<u32> {
        self.first(from, &|by, note| by == service && matches!(note, Note::Starting { .. }))
    }

    /// Returns what keeps `node` from working between two events. A crash outweighs a pause.
    pub(super) fn trouble(&self, node: NodeId, from: u32, to: u32) -> Option<Trouble> {
        let applies = |it: &Outage| it.node == node && it.from <= to && from < it.to;
        let occurs = |kind: &Trouble| self.outages.iter().any(|it| it.kind == *kind && applies(it));
        [Trouble::Crash, Trouble::Pause].into_iter().find(occurs)
    }

    /// Returns the outage of `node` that the script begins `time` into the run.
    pub(super) fn outage_at(&self, node: NodeId, kind: Trouble, time: Span) -> Option<Outage> {
        let is_it = |it: &&Outage| (it.node, it.kind) == (node, kind);
        self.outages
            .iter()
            .filter(is_it)
            .find(|it| self.run.time_between(0, it.from) == time)
            .copied()
    }

    /// Returns whether clients reach `node` at event `at`, and it can answer them.
    pub(super) fn can_answer(&self, node: NodeId, at: u32) -> bool {
        self.trouble(node, at, at).is_none() && self.trouble(GATEWAY, at, at).is_none()
    }

    pub(super) fn alarm_about(&self, service: NodeId, from: u32) -> Option<Alarm<'r>> {
        self.alarms.iter().find(|it| it.service == service && it.at >= from).copied()
    }

    pub(super) fn cause(&self, alarm: &Alarm) -> Cause {
        if let Some(trouble) = self.trouble(alarm.service, alarm.since, alarm.at) {
            return Cause::Outage(trouble);
        }
        if alarm.silence.0 <= self.settings.heartbeat.0 + self.wobble().0 {
            return Cause::Impatience;
        }
        let trace = self.run.trace;
        let heard =
            trace.record(alarm.since).message.and_then(|it| trace.messages.get(it as usize));
        let Some(next) = self.sent_heartbeat(alarm.service, heard.map_or(0, |it| it.send_event))
        else {
            return Cause::Unknown;
        };
        let usual = self.settings.delay.0 + self.wobble().0;
        match next.outcome {
            MessageOutcome::Lost(at, _) if at < alarm.at => Cause::LostHeartbeat,
            _ if self.run.time_between(next.send_event, alarm.at).0 > usual => Cause::LateHeartbeat,
            _ => Cause::Unknown,
        }
    }

    /// Returns the first alarm that an ordinary gap sets off under a fixed timeout.
    pub(super) fn impatient_alarm(&self, wanted: &dyn Fn(&Alarm) -> bool) -> Option<Alarm<'r>> {
        let mut all = self.alarms.iter().filter(|it| self.cause(it) == Cause::Impatience);
        let first = all.next().filter(|_| self.settings.model == Model::Timeout)?;
        (wanted(first) || all.any(wanted)).then_some(*first)
    }

    /// Returns how far random delays can be expected to stretch a gap.
    pub(super) fn wobble(&self) -> Span {
        self.settings.delay.times(match self.settings.latency {
            Latency::Constant => 0,
            Latency::Uniform => 1,
            Latency::Exponential | Latency::Pareto => 4,
        })
    }

    /// Returns whether `gap` is longer than random delays explain.
    pub(super) fn is_long(&self, gap: Span) -> bool {
        gap.0 > self.settings.heartbeat.0 * 5 / 4 + self.wobble().0
    }

    /// Returns whether an order that follows `alarm` takes effect at `event` without a holdup.
    pub(super) fn is_prompt(&self, alarm: &Alarm, event: u32) -> bool {
        let hop = self.settings.delay.0 + self.wobble().0;
        self.run.time_between(alarm.at, event).0 <= 3 * hop + Span::ms(500).0
    }

    /// Returns the silence after which a service with these gaps counts as dead.
    pub(super) fn limit(&self, gaps: &Gaps) -> Span {
        self.settings.crossing(gaps, self.settings.threshold())
    }

    /// Returns whether the monitor raised `alarm` as soon as the silence reached its limit.
    pub(super) fn is_punctual(&self, alarm: &Alarm) -> bool {
        alarm.gaps.is_some_and(|gaps| is_close(alarm.silence, self.limit(gaps), Span::ms(5)))
    }

    /// Returns whether the failover threshold, and nothing else, causes a failover.
    pub(super) fn fails_over_at_threshold(&self) -> bool {
        self.settings.action == Action::Failover && !self.settings.acts_on_alert()
    }

    /// Returns whether all measured gaps, which follow the two guesses, are near the interval.
    pub(super) fn is_steady(&self, gaps: &Gaps) -> bool {
        let interval = self.settings.heartbeat;
        gaps.iter().skip(2).all(|gap| is_close(gap, interval, Span(interval.0 / 5)))
    }
}

fn is_close(one: Span, other: Span, tolerance: Span) -> bool {
    one.0.abs_diff(other.0) <= tolerance.0
}

/// Returns the gaps that the monitor has learned for `service`.
pub(super) fn gaps_in(world: &World<FailureDetector>, service: NodeId) -> Option<Gaps> {
    Some(world.node(MONITOR).monitor()?.watches.get(&service)?.gaps.clone())
}
