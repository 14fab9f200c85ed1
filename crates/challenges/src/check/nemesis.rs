//! Generates the faults of a run from its seed. Faults of nodes are planned ahead, and faults of
//! messages are drawn as the messages are sent. All are ordinary interventions.
//!
//! Each run uses only some kinds of fault, and each type of message has its own rates (swarm
//! testing). Times are in milliseconds.

use super::runner::Runner;
use super::workloads::{self, Plan, chance, one_of};
use crate::challenge::{Challenge, Feature, Kind};
use crate::link::Link;
use crate::live::{Act, Dice};
use crate::protocol::{HOP, Scripted};
use crate::run::limits::ACTS_MAX;
use crate::run::trial::Trial;
use crate::sim::fault::MessageFault;
use crate::sim::sorted::sort_by_key;
use crate::sim::time::TRUE_RATE_PPM;
use crate::sim::{Event, MessageName, NodeId, Outcome, Span, Step, Time};
use fault_search::Scenario;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// No further faults are drawn once a run has this many interventions, so that it fits in a link.
const INTERVENTIONS_MAX: usize = ACTS_MAX - 100;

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
    nemesis.plan();
    let mut posted = 0;
    loop {
        for (time, act) in &nemesis.interventions[posted..] {
            let is_valid = runner.post(*time, act);
            debug_assert!(is_valid, "{act:?}");
        }
        posted = nemesis.interventions.len();
        let Some(step) = runner.next_step() else { break };
        if posted < INTERVENTIONS_MAX {
            nemesis.react(runner, &step);
        }
    }
    // The sort is stable, so simultaneous interventions keep the order in which they were posted.
    sort_by_key(&mut nemesis.interventions, |(time, _)| *time);
    (runner.scenario(link, nemesis.interventions), nemesis.tried)
}

struct Nemesis {
    challenge: Challenge,
    plan: &'static Plan,
    dice: Dice,
    interventions: Vec<(Time, Act)>,
    tried: Tried,
    /// The server that fails for good, and the time.
    death: Option<(NodeId, Time)>,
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
    fn new(challenge: Challenge, seed: u32) -> Nemesis {
        let mut dice = Dice::new(seed.into(), challenge as u64, 0);
        let kinds = [Kind::Loss, Kind::Delay, Kind::Copy, Kind::Crash].into_iter();
        Nemesis {
            challenge,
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
    fn add(&mut self, kind: Kind, time: Time, act: Act) {
        self.tried.0[kind as usize] += 1;
        self.follow_up(time, act);
    }

    /// Adds a further part of a fault, such as its repair.
    fn follow_up(&mut self, time: Time, act: Act) {
        self.interventions.push((time, act));
    }

    fn plan(&mut self) {
        let (challenge, end) = (self.challenge, self.plan.end);
        if challenge.suffers(Kind::Clock) {
            challenge.servers().for_each(|server| self.maybe_set_clock(server));
        }
        self.plan_death();
        for kind in [Kind::Crash, Kind::Pause, Kind::Split] {
            if challenge.suffers(kind) && chance(&mut self.dice, 60) {
                (0..self.dice.between(1, 4)).for_each(|_| self.plan_outage(kind));
            }
        }
        let victim = self.death.map(|(server, _)| server);
        let survivors: Vec<NodeId> = challenge.servers().filter(|it| Some(*it) != victim).collect();
        for (time, request) in workloads::random(challenge, &mut self.dice, end, &survivors) {
            self.add(Kind::Request, time, request);
        }
    }

    fn maybe_set_clock(&mut self, server: NodeId) {
        if self.dice.one_in(2) {
            let rates =
                if self.challenge.suffers(Kind::Drift) { &[80, 100, 125][..] } else { &[100] };
            let (offset, rate) = (self.dice.between(1, 5_000), one_of(&mut self.dice, rates));
            let (offset_us, rate_ppm) =
                (offset.cast_signed() * 1_000, rate * (TRUE_RATE_PPM / 100));
            self.add(Kind::Clock, Time(0), Act::Clock(server.into(), offset_us, rate_ppm));
        }
    }

    fn plan_death(&mut self) {
        let (mortal, end) = (self.challenge.spec().mortal.clone(), self.plan.end);
        if let Some((ms, server)) = self.plan.late_death
            && chance(&mut self.dice, 30)
        {
            self.add(Kind::Death, at(end + ms), Act::crash(server));
        } else if !mortal.is_empty() && chance(&mut self.dice, 40) {
            let server = NodeId(self.dice.between(0, u64::from(mortal.end) - 1) as u16);
            let time = at(if self.dice.one_in(2) { end } else { self.dice.between(1, end) });
            self.death = Some((server, time));
            self.add(Kind::Death, time, Act::crash(server));
        }
    }

    /// Plans a crash, a pause or a split, with its repair.
    fn plan_outage(&mut self, kind: Kind) {
        let (challenge, start) = (self.challenge, self.dice.between(1, self.plan.end - 1));
        let servers: Vec<NodeId> = challenge.servers().collect();
        let (server, longest) = (one_of(&mut self.dice, &servers), self.plan.end - start);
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
                let joins = |it: &&NodeId| {
                    **it == server || servers.len() > 3 && chance(&mut self.dice, 30)
                };
                let split = Act::split(servers.iter().filter(joins).copied());
                self.add(kind, from, split);
                self.follow_up(to, Act::Heal);
            }
            Kind::Pause => {
                self.add(kind, from, Act::pause(server));
                self.follow_up(to, Act::resume(server));
            }
            _ if self.may_restart(server, to) => self.crash(server, from, to),
            _ => {}
        }
    }

    fn may_restart(&self, server: NodeId, time: Time) -> bool {
        self.death.is_none_or(|(victim, death)| victim != server || time < death)
    }

    fn crash(&mut self, server: NodeId, from: Time, to: Time) {
        self.add(Kind::Crash, from, Act::crash(server));
        self.follow_up(to, Act::restart(server));
    }

    /// Draws a number whose order of magnitude is uniform.
    fn mostly_short(&mut self, least: u64, most: u64) -> u64 {
        let low = least << self.dice.between(0, (most / least).ilog2().into());
        self.dice.between(low, most.min(2 * low))
    }

    fn react(&mut self, runner: &Runner<'_>, step: &Step<Scripted>) {
        if let (Some(Event::Deliver { to, .. }), Outcome::Done) =
            (&step.event, step.applied.outcome)
        {
            self.release(*to, step.time);
        }
        if step.time >= at(self.plan.end) {
            return;
        }
        let sent = step.sent.iter().map(|id| &runner.messages()[*id as usize]);
        for envelope in sent.filter(|envelope| envelope.copy_of.is_none()) {
            let (name, rates) = (envelope.name, self.rates_of(&envelope.message.kind));
            let has_client = self.challenge.is_client(name.from.max(name.to));
            if name.from != name.to && (!has_client || self.challenge.has_lossy_clients()) {
                self.disturb(name, rates, step.time);
            }
            if self.challenge.is_server(name.to) && chance(&mut self.dice, rates.crash) {
                self.crash_receiver(name.to, step.time.after(HOP));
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

    fn disturb(&mut self, name: MessageName, rates: Rates, sent: Time) {
        let fault = |fault| Act::Message(name, fault);
        if chance(&mut self.dice, rates.loss) && self.may_lose(name) {
            self.lost.push(name);
            self.add(Kind::Loss, sent, fault(MessageFault::Drop));
        } else if chance(&mut self.dice, rates.delay) {
            let delay = Span(HOP.0 + self.draw_lateness(name, sent).0);
            self.add(Kind::Delay, sent, fault(MessageFault::Delay(delay)));
        } else if chance(&mut self.dice, rates.copy) {
            self.add(Kind::Copy, sent.after(Span::ms(1)), fault(MessageFault::Duplicate));
            // The original has arrived by then, so the delay applies only to the copy.
            let delay = self.draw_lateness(name, sent);
            self.follow_up(sent.after(HOP), fault(MessageFault::Delay(delay)));
        }
    }

    /// Whether the challenge allows `name` to be lost. The failure detector limits losses in a row.
    fn may_lose(&self, name: MessageName) -> bool {
        let is_lost = |back| {
            self.lost.contains(&MessageName { ordinal: name.ordinal.saturating_sub(back), ..name })
        };
        !self.challenge.has(Feature::Timely) || !(is_lost(1) && is_lost(2))
    }

    /// Draws the time by which a message is late, unless it is released earlier.
    fn draw_lateness(&mut self, name: MessageName, sent: Time) -> Span {
        let slowest = self.plan.slowest;
        Span::ms(if self.release_percent > 0 && chance(&mut self.dice, 70) {
            let due = sent.after(HOP);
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
                self.follow_up(arrival, Act::Message(name, MessageFault::Deliver));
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
            let crash = Act::CrashAfter(server.into(), self.dice.between(0, 1) as u32);
            self.follow_up(Time(arrival.0 - 1_000), crash);
        }
        self.crash(server, arrival, restart);
    }
}

fn at(ms: u64) -> Time {
    Time(ms * 1_000)
}
