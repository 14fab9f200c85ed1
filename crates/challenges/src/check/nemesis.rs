//! Generates the faults of a run of version 1 from its seed. Faults of nodes are planned ahead, and
//! faults of messages are drawn as the messages are sent. All are ordinary interventions.
//! Worksheets rely on these runs, so no draw may change.
//!
//! Each run uses only some kinds of fault, and each type of message has its own rates (swarm
//! testing). Times are in milliseconds.

use super::Version;
use super::runner::Runner;
use super::workloads::{self, Plan, Planned, chance, one_of};
use crate::challenge::{Challenge, Feature, Kind};
use crate::protocol::{ChallengeProtocol, MESSAGE_DELAY};
use fault_search::Scenario;
use lesson::link::Link;
use lesson::live::{AnyIntervention, Dice};
use lesson::run::limits::INTERVENTIONS_MAX;
use lesson::run::trial::TrialRunner;
use serde::{Deserialize, Serialize};
use sim::fault::MessageFault;
use sim::sorted::sort_by_key;
use sim::time::TRUE_RATE_PPM;
use sim::{Event, MessageName, NodeId, Outcome, Span, Step, Time};
use std::rc::Rc;

/// No further faults are drawn once a run has this many interventions, so that it fits in a link.
const POSTED_MAX: usize = INTERVENTIONS_MAX - 100;

/// The label of each `Kind`.
const LABELS: [&str; 9] = [
    "Requests",
    "Lost messages",
    "Late messages",
    "Repeated messages",
    "Crashes",
    "Pauses",
    "Network splits",
    "Wrong clocks",
    "Servers that failed for good",
];

/// Number of interventions of each `Kind`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
pub(super) struct Tried([u32; 9]);

impl Tried {
    pub(super) fn add(&mut self, other: &Tried) {
        self.0.iter_mut().zip(other.0).for_each(|(sum, count)| *sum += count);
    }

    pub(super) fn labeled(&self) -> Vec<(&'static str, u32)> {
        LABELS.into_iter().zip(self.0).filter(|(_, count)| *count > 0).collect()
    }
}

/// The chances of the faults of one type of message, in percent.
#[derive(Copy, Clone)]
struct Rates {
    loss: u64,
    delay: u64,
    copy: u64,
    /// The chance that the receiver crashes in or just after its handler.
    crash: u64,
}

/// Plays the run of `seed` to its end or its failure. Returns that run and what it tried.
pub(super) fn play(runner: &mut Runner<'_>, base: &Link, seed: u32) -> (Scenario, Tried) {
    let link = base.clone().with_param("seed", Some(&seed.to_string()));
    runner.restart(&link);
    let mut nemesis = Nemesis::new(runner.challenge(), seed);
    nemesis.plan(runner);
    let mut posted = 0;
    loop {
        posted = nemesis.post(runner, posted);
        let Some(step) = runner.next_step() else { break };
        if posted < POSTED_MAX {
            nemesis.react(runner, &step);
        }
    }
    nemesis.into_run(runner, link)
}

pub(super) struct Nemesis {
    challenge: Challenge,
    /// The time at which the faults end.
    pub(super) end: u64,
    plan: &'static Plan,
    pub(super) dice: Dice,
    pub(super) interventions: Vec<(Time, AnyIntervention)>,
    tried: Tried,
    /// The server that fails for good, and the time.
    pub(super) death: Option<(NodeId, Time)>,
    /// The kinds of fault that this run aims at messages.
    aimed: Vec<Kind>,
    /// The rates of all messages, in a run in which they do not depend on the type.
    flat_rates: Option<Rates>,
    rates: Vec<(Rc<str>, Rates)>,
    /// The chance that a delivery releases a late message to the same receiver, in percent.
    release_percent: u64,
    /// The late messages that wait for such a delivery, with the period in which they can arrive.
    lurking: Vec<(MessageName, Time, Time)>,
    lost: Vec<MessageName>,
}

impl Nemesis {
    pub(super) fn new(challenge: Challenge, seed: u32) -> Nemesis {
        let mut dice = Dice::new(seed.into(), challenge as u64, 0);
        let kinds = [Kind::Loss, Kind::Delay, Kind::Copy, Kind::Crash].into_iter();
        Nemesis {
            challenge,
            end: challenge.plan().end,
            plan: challenge.plan(),
            interventions: Vec::new(),
            tried: Tried::default(),
            death: None,
            aimed: kinds.filter(|_| chance(&mut dice, 70)).collect(),
            flat_rates: dice.one_in(4).then_some(Rates { loss: 10, delay: 10, copy: 10, crash: 0 }),
            rates: Vec::new(),
            release_percent: one_of(&mut dice, &[0, 10, 40]),
            lurking: Vec::new(),
            lost: Vec::new(),
            dice,
        }
    }

    /// Adds a request or a fault.
    pub(super) fn add(&mut self, kind: Kind, time: Time, intervention: AnyIntervention) {
        self.tried.0[kind as usize] += 1;
        self.follow_up(time, intervention);
    }

    /// Adds a further part of a fault, such as its repair.
    pub(super) fn follow_up(&mut self, time: Time, intervention: AnyIntervention) {
        self.interventions.push((time, intervention));
    }

    /// Gives `runner` the interventions after the first `posted`, and returns the number of all.
    pub(super) fn post(&self, runner: &mut Runner<'_>, posted: usize) -> usize {
        for (time, intervention) in &self.interventions[posted..] {
            let is_valid = runner.schedule(*time, intervention);
            debug_assert!(is_valid, "{intervention:?}");
        }
        self.interventions.len()
    }

    pub(super) fn into_run(mut self, runner: &Runner<'_>, link: Link) -> (Scenario, Tried) {
        // The sort is stable, so simultaneous interventions keep the order of their posting.
        sort_by_key(&mut self.interventions, |(time, _)| *time);
        (runner.scenario(link, self.interventions), self.tried)
    }

    fn plan(&mut self, runner: &Runner<'_>) {
        let (challenge, end) = (self.challenge, self.end);
        let after_end = |ms| end + runner.stretched(ms);
        self.plan_clocks();
        match self.draw_late_death() {
            Some((ms, server)) => {
                self.add(Kind::Death, at(after_end(ms)), AnyIntervention::crash(server))
            }
            None => self.plan_death(),
        }
        self.plan_outages();
        let victim = self.death.map(|(server, _)| server);
        let survivors: Vec<NodeId> = challenge.servers().filter(|it| Some(*it) != victim).collect();
        let (mut all, last) =
            workloads::random(challenge, Version::One, &mut self.dice, end, &survivors);
        all.extend(last.into_iter().map(|it| Planned { ms: after_end(it.ms), ..it }));
        for (time, request) in workloads::interventions(challenge, all) {
            self.add(Kind::Request, time, request);
        }
    }

    pub(super) fn plan_clocks(&mut self) {
        if self.challenge.suffers(Kind::Clock) {
            self.challenge.servers().for_each(|server| self.maybe_set_clock(server));
        }
    }

    pub(super) fn plan_outages(&mut self) {
        for kind in [Kind::Crash, Kind::Pause, Kind::Split] {
            if self.challenge.suffers(kind) && chance(&mut self.dice, 60) {
                (0..self.dice.between(1, 4)).for_each(|_| self.plan_outage(kind));
            }
        }
    }

    fn maybe_set_clock(&mut self, server: NodeId) {
        if self.dice.one_in(2) {
            let rates =
                if self.challenge.suffers(Kind::Drift) { &[80, 100, 125][..] } else { &[100] };
            let (offset, rate) = (self.dice.between(1, 5_000), one_of(&mut self.dice, rates));
            let (offset_us, rate_ppm) =
                (offset.cast_signed() * 1_000, rate * (TRUE_RATE_PPM / 100));
            self.add(
                Kind::Clock,
                Time(0),
                AnyIntervention::SetClock(server.into(), offset_us, rate_ppm),
            );
        }
    }

    pub(super) fn draw_late_death(&mut self) -> Option<(u64, NodeId)> {
        self.plan.late_death.filter(|_| chance(&mut self.dice, 30))
    }

    pub(super) fn plan_death(&mut self) {
        let (mortal, end) = (&self.challenge.spec().servers_allowed_down, self.end);
        if !mortal.is_empty() && chance(&mut self.dice, 40) {
            let server = NodeId(self.dice.between(0, u64::from(mortal.end) - 1) as u16);
            let time = at(if self.dice.one_in(2) { end } else { self.dice.between(1, end) });
            self.kill(server, time);
        }
    }

    pub(super) fn kill(&mut self, server: NodeId, time: Time) {
        self.death = Some((server, time));
        self.add(Kind::Death, time, AnyIntervention::crash(server));
    }

    /// Returns a split that cuts off `server`, in a large cluster with some others.
    pub(super) fn split_around(&mut self, server: NodeId) -> AnyIntervention {
        let is_large = self.challenge.spec().servers.len() > 3;
        let joins = |it: &NodeId| *it == server || is_large && chance(&mut self.dice, 30);
        AnyIntervention::partition(self.challenge.servers().filter(joins))
    }

    /// Plans a crash, a pause or a split, with its repair.
    fn plan_outage(&mut self, kind: Kind) {
        let (challenge, start) = (self.challenge, self.dice.between(1, self.end - 1));
        let servers: Vec<NodeId> = challenge.servers().collect();
        let (server, longest) = (one_of(&mut self.dice, &servers), self.end - start);
        let length = match kind {
            Kind::Split => self.dice.between(100, 900),
            _ if challenge.has(Feature::Timely) && self.dice.one_in(2) => {
                self.dice.between(1, longest)
            }
            _ => self.mostly_short(5, 1_200),
        };
        let (from, to) = (at(start), at(start + length.min(longest)));
        match kind {
            Kind::Split => {
                let split = self.split_around(server);
                self.add(kind, from, split);
                self.follow_up(to, AnyIntervention::Heal);
            }
            Kind::Pause => {
                self.add(kind, from, AnyIntervention::pause(server));
                self.follow_up(to, AnyIntervention::resume(server));
            }
            _ if self.may_restart(server, to) => self.crash(server, from, to),
            _ => {}
        }
    }

    pub(super) fn may_restart(&self, server: NodeId, time: Time) -> bool {
        self.death.is_none_or(|(victim, death)| victim != server || time < death)
    }

    pub(super) fn crash(&mut self, server: NodeId, from: Time, to: Time) {
        self.add(Kind::Crash, from, AnyIntervention::crash(server));
        self.follow_up(to, AnyIntervention::restart(server));
    }

    /// Draws a number whose order of magnitude is uniform.
    pub(super) fn mostly_short(&mut self, least: u64, most: u64) -> u64 {
        let low = least << self.dice.between(0, (most / least).ilog2().into());
        self.dice.between(low, most.min(2 * low))
    }

    pub(super) fn react(&mut self, runner: &Runner<'_>, step: &Step<ChallengeProtocol>) {
        if let (Some(Event::Deliver { to, .. }), Outcome::TookEffect) =
            (&step.event, step.applied.outcome)
        {
            self.release(*to, step.time);
        }
        if step.time >= at(self.end) {
            return;
        }
        let sent = step.sent_envelopes.iter().map(|id| &runner.messages()[*id as usize]);
        for envelope in sent.filter(|envelope| envelope.copy_of.is_none()) {
            let (name, rates) = (envelope.name, self.rates_of(&envelope.message.kind));
            if self.may_disturb(name) {
                self.disturb(name, rates, step.time);
            }
            if self.challenge.is_server(name.to) && chance(&mut self.dice, rates.crash) {
                self.crash_receiver(name.to, step.time.after(MESSAGE_DELAY));
            }
        }
    }

    fn rates_of(&mut self, message_type: &Rc<str>) -> Rates {
        let known = self.rates.iter().find(|(it, _)| it == message_type).map(|(_, rates)| *rates);
        self.flat_rates.or(known).unwrap_or_else(|| {
            let mut rate = |kind, all: &[u64]| {
                if self.aimed.contains(&kind) { one_of(&mut self.dice, all) } else { 0 }
            };
            let rates = Rates {
                loss: rate(Kind::Loss, &[0, 0, 10, 30, 70]),
                delay: rate(Kind::Delay, &[0, 10, 30, 70]),
                copy: rate(Kind::Copy, &[0, 0, 10, 40]),
                crash: rate(Kind::Crash, &[0, 0, 3, 15, 40]),
            };
            self.rates.push((message_type.clone(), rates));
            rates
        })
    }

    pub(super) fn may_disturb(&self, name: MessageName) -> bool {
        let has_client = self.challenge.is_client(name.from.max(name.to));
        name.from != name.to && (!has_client || self.challenge.has_lossy_clients())
    }

    fn disturb(&mut self, name: MessageName, rates: Rates, sent: Time) {
        if chance(&mut self.dice, rates.loss) && self.may_lose(name) {
            self.lose(name, sent);
        } else if chance(&mut self.dice, rates.delay) {
            let lateness = self.draw_lateness(name, sent);
            self.delay(name, sent, lateness);
        } else if chance(&mut self.dice, rates.copy) {
            let lateness = self.draw_lateness(name, sent);
            self.copy(name, sent, lateness);
        }
    }

    /// Loses a message, if the challenge allows it.
    pub(super) fn lose(&mut self, name: MessageName, sent: Time) {
        if self.may_lose(name) {
            self.lost.push(name);
            self.add(Kind::Loss, sent, AnyIntervention::MessageFault(name, MessageFault::Drop));
        }
    }

    pub(super) fn delay(&mut self, name: MessageName, sent: Time, lateness: Span) {
        let delay = MessageFault::Delay(Span(MESSAGE_DELAY.0 + lateness.0));
        self.add(Kind::Delay, sent, AnyIntervention::MessageFault(name, delay));
    }

    pub(super) fn copy(&mut self, name: MessageName, sent: Time, lateness: Span) {
        self.add(
            Kind::Copy,
            sent.after(Span::ms(1)),
            AnyIntervention::MessageFault(name, MessageFault::Duplicate),
        );
        // The original has arrived by then, so the delay applies only to the copy.
        self.follow_up(
            sent.after(MESSAGE_DELAY),
            AnyIntervention::MessageFault(name, MessageFault::Delay(lateness)),
        );
    }

    /// Whether the challenge allows `name` to be lost. The failure detector limits losses in a row.
    fn may_lose(&self, name: MessageName) -> bool {
        let is_lost = |back| {
            self.lost.contains(&MessageName { ordinal: name.ordinal.saturating_sub(back), ..name })
        };
        !(self.challenge.has(Feature::Timely) && is_lost(1) && is_lost(2))
    }

    /// Draws the time by which a message is late, unless it is released earlier.
    fn draw_lateness(&mut self, name: MessageName, sent: Time) -> Span {
        let slowest = self.plan.slowest;
        Span::ms(if self.release_percent > 0 && chance(&mut self.dice, 70) {
            let due = sent.after(MESSAGE_DELAY);
            self.lurking.push((name, due, due.after(Span::ms(slowest))));
            slowest
        } else if self.dice.one_in(2) {
            self.mostly_short(5, slowest)
        } else {
            self.dice.between(5, slowest)
        })
    }

    /// Lets some late messages arrive right after `receiver` has handled another one.
    fn release(&mut self, receiver: NodeId, now: Time) {
        let arrival = now.after(Span::ms(1));
        for (name, earliest, latest) in std::mem::take(&mut self.lurking) {
            if arrival >= latest {
                continue;
            }
            if name.to == receiver
                && now >= earliest
                && chance(&mut self.dice, self.release_percent)
            {
                self.follow_up(arrival, AnyIntervention::MessageFault(name, MessageFault::Deliver));
            } else {
                self.lurking.push((name, earliest, latest));
            }
        }
    }

    fn crash_receiver(&mut self, server: NodeId, arrival: Time) {
        let restart = arrival.after(Span::ms(self.mostly_short(1, 100)));
        if !self.may_restart(server, restart) {
            return;
        }
        if chance(&mut self.dice, 30) {
            // Crash in mid-step. If the handler sends too few messages, the plain crash follows.
            let crash = AnyIntervention::CrashAfter(server.into(), self.dice.between(0, 1) as u32);
            self.follow_up(Time(arrival.0 - 1_000), crash);
        }
        self.crash(server, arrival, restart);
    }
}

pub(super) fn at(ms: u64) -> Time {
    Time(ms * 1_000)
}
