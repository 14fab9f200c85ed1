//! A run of version 2 of the test. The strategies of a recipe add requests and faults while they
//! watch the run. Once those are over, final requests test progress at the stated deadline.
//!
//! Everything is an ordinary intervention, so a failure replays from its link. Times are in
//! milliseconds.

use super::Version;
use super::nemesis::{Nemesis, Tried, at};
use super::recipes::recipe;
use super::runner::Runner;
use super::workloads::{self, CHANGE, Numbering, Planned, READ, chance, one_of, reads, request};
use crate::challenge::{Challenge, Kind};
use crate::history::{Outcome, Request};
use crate::judges::Judge;
use crate::links;
use crate::protocol::{ChallengeProtocol, MESSAGE_DELAY, Note};
use fault_search::Scenario;
use lesson::link::Link;
use lesson::live::AnyIntervention;
use lesson::run::trial::TrialRunner;
use sim::fault::MessageFault;
use sim::{Effect, Envelope, Event, MessageName, NodeId, Span, Status, Step, Time};

pub(super) const HOP_MS: u64 = MESSAGE_DELAY.0 / 1_000;

/// The strategies stop once a run has this many interventions.
const INTERVENTIONS_MAX: usize = 500;
/// Maximum number of reads that they add to the usual workload.
const READS_MAX: u64 = 12;
/// An outage is prolonged only while its run has had fewer events and engine steps than these.
const EVENTS_MAX: u64 = 2_000;
const STEPS_MAX: u64 = 15_000_000;

/// One step of a node, as the strategies see it.
pub(super) struct Move<'r> {
    pub(super) node: NodeId,
    /// The sender and the type of the message that caused it.
    pub(super) cause: Option<(NodeId, &'r str)>,
    /// Whether the node has restarted, or changed its disk or its memory.
    pub(super) has_changed: bool,
    /// Whether it answered a client, other than by a refusal.
    pub(super) has_answered: bool,
    pub(super) sent: Vec<&'r Envelope<ChallengeProtocol>>,
    pub(super) runner: &'r Runner<'r>,
    pub(super) step: &'r Step<ChallengeProtocol>,
}

type Reaction = Box<dyn FnMut(&mut Hunt, &Move<'_>)>;

pub(super) struct Hunt {
    pub(super) challenge: Challenge,
    /// Holds the dice, the end of the faults, and the interventions so far.
    pub(super) nemesis: Nemesis,
    pub(super) now: Time,
    /// The time to which the end of the faults is put off, if the code is cheap enough.
    pub(super) latest_end: u64,
    /// The repair of the current outage, with its time.
    pub(super) repair: Option<(u64, AnyIntervention)>,
    /// The server that fails for good when the faults end.
    pub(super) victim: Option<NodeId>,
    /// The requests that have not been sent yet.
    pub(super) pending: Vec<Planned>,
    /// A usual workload, which also lends its amounts to other requests.
    pub(super) usual: Vec<Planned>,
    /// Number of changes and of reads that strategies may still add.
    pub(super) left: [u64; 2],
    numbering: Numbering,
    /// The first client's share of the requests in percent. With `None`, clients take turns.
    share: Option<u64>,
    /// The messages of the current step that have got a fault.
    disturbed: Vec<MessageName>,
    reactions: Vec<Reaction>,
    /// Number of interventions that the runner has.
    posted: usize,
}

/// Whether the ids and the values of the requests have no order in the run of `seed`. Few runs are
/// like that, because their calls miss the cache.
pub(super) fn is_scrambled(seed: u32) -> bool {
    seed % 12 == 6
}

/// Plays the run of `seed` to its end or its failure. Returns that run and what it tried.
pub(super) fn play(runner: &mut Runner<'_>, base: &Link, seed: u32) -> (Scenario, Tried) {
    let link = base.clone().with_param("seed", Some(&seed.to_string()));
    let link = if is_scrambled(seed) { links::with_random_ids(link) } else { link };
    let link = if runner.protocol().needs_any_amount { links::with_any_amount(link) } else { link };
    runner.restart(&link);
    let mut hunt = Hunt::new(runner.challenge(), seed);
    hunt.cause_faults(runner);
    hunt.test_progress(runner);
    let cursor_event = runner.failure().map(|(violation, _)| violation.time.exact().to_string());
    hunt.nemesis.into_run(runner, Link { cursor_event, ..link })
}

impl Hunt {
    fn new(challenge: Challenge, seed: u32) -> Hunt {
        let (percent, strategies) = recipe(challenge, seed);
        let mut nemesis = Nemesis::new(challenge, seed);
        nemesis.end = nemesis.end * percent / 100;
        let (dice, servers) = (&mut nemesis.dice, challenge.servers().collect::<Vec<_>>());
        let (mut usual, _) =
            workloads::random(challenge, Version::Two, dice, nemesis.end, &servers);
        usual.retain(|it| it.ms < nemesis.end);
        let order = is_scrambled(seed).then(|| (dice.between(0, 255), dice.between(1, 255) | 1));
        let mut hunt = Hunt {
            challenge,
            now: Time(0),
            latest_end: 0,
            repair: None,
            victim: None,
            pending: Vec::new(),
            usual,
            left: [challenge.plan().changes_max, READS_MAX],
            numbering: Numbering::new(challenge, order),
            share: one_of(dice, &[None, None, None, None, Some(50), Some(85)]),
            disturbed: Vec::new(),
            reactions: Vec::new(),
            posted: 0,
            nemesis,
        };
        // With wrong clocks, all calls that read the time miss the cache.
        if hunt.chance(40) {
            hunt.nemesis.plan_clocks();
        }
        strategies.iter().for_each(|strategy| strategy(&mut hunt));
        hunt
    }

    /// Plays the period of the faults.
    fn cause_faults(&mut self, runner: &mut Runner<'_>) {
        while !runner.has_failed() {
            let repair = self.repair.as_ref().map(|(ms, _)| *ms);
            let next = self.pending.iter().map(|it| it.ms).chain(repair).min();
            let until = next.unwrap_or(u64::MAX).min(self.end());
            if self.advance(runner, until) {
                continue;
            }
            let is_cheap = runner.events < EVENTS_MAX && runner.steps < STEPS_MAX;
            if until == self.end() && until < self.latest_end && is_cheap {
                self.nemesis.end = self.latest_end.min(until + 200);
            }
            if repair.is_some_and(|ms| ms <= until) || until == self.end() {
                self.end_outage(until);
            }
            let due: Vec<Planned> = self.pending.extract_if(.., |it| it.ms <= until).collect();
            due.into_iter().for_each(|planned| self.send(planned));
            if until == self.end() {
                self.reactions.clear();
                return self.victim.into_iter().for_each(|server| self.kill(server, until));
            }
        }
    }

    /// Waits until the last fault and the last request are over, and then tests the deadline.
    fn test_progress(&mut self, runner: &mut Runner<'_>) {
        let interventions = self.nemesis.interventions.iter();
        let over = |(time, intervention): &(Time, AnyIntervention)| match intervention {
            AnyIntervention::Command(..) => time.after(MESSAGE_DELAY).after(MESSAGE_DELAY),
            _ => *time,
        };
        let last_intervention = interventions.map(over).max().unwrap_or_default();
        self.wait(runner, last_intervention.0.div_ceil(1_000).max(self.now()));
        let mut calm =
            last_intervention.max(runner.history().faults.last_end().unwrap_or_default());
        let is_up = |it: &NodeId| runner.history().faults.status(*it) == Status::Up;
        let survivors: Vec<NodeId> = self.challenge.servers().filter(is_up).collect();
        if runner.has_failed() || survivors.is_empty() {
            return;
        }
        if self.nemesis.death.is_some() && self.challenge.judge().answers_alone() {
            // The others must also get whatever a survivor has from the dead server.
            reads(&survivors, self.now(), 0).into_iter().for_each(|planned| self.send(planned));
            calm = calm.max(self.now.after(MESSAGE_DELAY).after(MESSAGE_DELAY));
        }
        let deadline = calm.after(runner.history().grace()).0.div_ceil(1_000);
        let first = (deadline + HOP_MS + 1).max(self.now());
        if let Judge::State(watching) = self.challenge.judge() {
            return self.wait(runner, first + watching.lasts.0 / 1_000);
        }
        let (end, dice) = (self.end(), &mut self.nemesis.dice);
        let (_, last) = workloads::random(self.challenge, Version::Two, dice, end, &survivors);
        let start = last.iter().map(|it| it.ms).min().unwrap_or_default();
        let moved = |ms| first + runner.stretched(ms - start);
        if let Some((ms, server)) = self.nemesis.draw_late_death() {
            self.nemesis.add(Kind::Death, at(moved(ms)), AnyIntervention::crash(server));
        }
        let mut until = first;
        for planned in last {
            let ms = moved(planned.ms);
            until = until.max(ms);
            self.send(Planned { ms, ..planned });
        }
        self.wait(runner, until);
        let is_open = |it: &Request| it.outcome == Outcome::Open;
        while !runner.has_failed() && runner.history().requests.iter().any(is_open) {
            self.wait(runner, self.now() + 50);
        }
    }

    fn wait(&mut self, runner: &mut Runner<'_>, until: u64) {
        while self.advance(runner, until) {}
    }

    /// Plays the next step and reacts to it. Returns false if there is none by the time `until`.
    fn advance(&mut self, runner: &mut Runner<'_>, until: u64) -> bool {
        self.posted = self.nemesis.post(runner, self.posted);
        let Some(step) = runner.step_until(at(until)) else {
            self.now = at(until);
            return false;
        };
        self.now = step.time;
        if self.now < at(self.end())
            && self.posted < INTERVENTIONS_MAX
            && !self.reactions.is_empty()
            && let Some(seen) = Move::of(runner, &step)
        {
            self.disturbed.clear();
            let mut reactions = std::mem::take(&mut self.reactions);
            reactions.iter_mut().for_each(|react| react(self, &seen));
            self.reactions = reactions;
        }
        true
    }

    fn send(&mut self, mut planned: Planned) {
        if planned.client.is_none() {
            planned.client = self.share.map(|share| usize::from(!self.chance(share)));
        }
        // The amount of the run without faults also meets the faults.
        planned.amount = planned.amount.map(|amount| if self.chance(25) { 1 } else { amount });
        let (time, intervention) = self.numbering.intervention(planned);
        self.nemesis.add(Kind::Request, time.max(self.now), intervention);
    }
}

/// The means of the strategies.
impl Hunt {
    pub(super) fn on_step(&mut self, react: impl FnMut(&mut Hunt, &Move<'_>) + 'static) {
        self.reactions.push(Box::new(react));
    }

    /// Reacts to each message that may get a fault, and has none yet.
    pub(super) fn on_send(
        &mut self,
        mut react: impl FnMut(&mut Hunt, &Move<'_>, &Envelope<ChallengeProtocol>) + 'static,
    ) {
        self.on_step(move |hunt, seen| {
            for envelope in &seen.sent {
                let name = envelope.name;
                if hunt.nemesis.may_disturb(name) && !hunt.disturbed.contains(&name) {
                    react(hunt, seen, envelope);
                }
            }
        });
    }

    pub(super) fn now(&self) -> u64 {
        self.now.0.div_ceil(1_000)
    }

    pub(super) fn end(&self) -> u64 {
        self.nemesis.end
    }

    pub(super) fn between(&mut self, least: u64, most: u64) -> u64 {
        self.nemesis.dice.between(least, most.max(least))
    }

    pub(super) fn chance(&mut self, percent: u64) -> bool {
        chance(&mut self.nemesis.dice, percent)
    }

    pub(super) fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        one_of(&mut self.nemesis.dice, all)
    }

    pub(super) fn any_server(&mut self) -> NodeId {
        NodeId(self.between(1, self.challenge.spec().servers.len() as u64) as u16 - 1)
    }

    /// Returns another server than `server`, if there is one.
    pub(super) fn other(&mut self, server: NodeId) -> NodeId {
        let count = self.challenge.spec().servers.len() as u64;
        NodeId(((u64::from(server.0) + self.between(1, count - 1)) % count) as u16)
    }

    pub(super) fn has_reads(&self) -> bool {
        self.challenge.spec().requests.len() > READ
    }

    /// Plans a request to `server`, or to a random one if that takes no such request. A read
    /// becomes a change in a challenge without reads.
    pub(super) fn ask(&mut self, ms: u64, kind: usize, server: NodeId) {
        let kind = if self.has_reads() { kind } else { CHANGE };
        if self.left[kind] == 0 || ms >= self.end().max(self.latest_end) {
            return;
        }
        self.left[kind] -= 1;
        let servers = self.challenge.spec().requests[kind].servers(self.challenge);
        let server = if servers.contains(&server) { server } else { self.one_of(&servers) };
        let alike = self.usual.iter().filter(|it| it.kind == kind);
        let values: Vec<_> = alike.map(|it| (it.serial, it.amount)).collect();
        let (serial, amount) = self.nemesis.dice.pick(&values).copied().unwrap_or_default();
        self.pending.push(Planned { serial, amount, ..request(ms, kind, server) });
    }

    /// Plans a request of any type to any server.
    pub(super) fn ask_anything(&mut self, ms: u64) {
        let (kind, server) = (self.one_of(&[CHANGE, READ]), self.any_server());
        self.ask(ms, kind, server);
    }

    /// Crashes `server` right after this step, for `ms`.
    pub(super) fn restart(&mut self, server: NodeId, ms: u64) {
        let (from, to) = (at(self.now() + 1), at(self.now() + 1 + ms));
        if self.challenge.is_server(server) && self.nemesis.may_restart(server, to) {
            self.nemesis.crash(server, from, to);
        }
    }

    /// Makes `server` fail for good, if the challenge allows it.
    pub(super) fn kill(&mut self, server: NodeId, ms: u64) {
        if self.nemesis.death.is_none()
            && self.challenge.spec().servers_allowed_down.contains(&server.0)
        {
            self.nemesis.kill(server, at(ms));
        }
    }

    /// Ends the current outage at `from`, and starts the split or crash `fault`, which ends at `to`
    /// or with the faults.
    pub(super) fn begin_outage(&mut self, fault: AnyIntervention, from: u64, to: u64) {
        self.end_outage(from);
        self.repair = Some((to, fault.inverse()));
        let kind =
            if matches!(fault, AnyIntervention::Partition(_)) { Kind::Split } else { Kind::Crash };
        self.nemesis.add(kind, at(from), fault);
    }

    fn end_outage(&mut self, ms: u64) {
        if let Some((_, repair)) = self.repair.take() {
            self.nemesis.follow_up(at(ms), repair);
        }
    }

    pub(super) fn lose(&mut self, name: MessageName) {
        self.disturbed.push(name);
        self.nemesis.lose(name, self.now);
    }

    pub(super) fn delay(&mut self, name: MessageName, ms: u64) {
        self.disturbed.push(name);
        self.nemesis.delay(name, self.now, Span::ms(ms));
    }

    /// Repeats a message. The copy arrives `ms` after the original, unless it is released earlier.
    pub(super) fn copy(&mut self, name: MessageName, ms: u64) {
        self.disturbed.push(name);
        self.nemesis.copy(name, self.now, Span::ms(ms));
    }

    pub(super) fn release(&mut self, name: MessageName, ms: u64) {
        self.nemesis.follow_up(at(ms), AnyIntervention::MessageFault(name, MessageFault::Deliver));
    }
}

impl<'r> Move<'r> {
    fn of(runner: &'r Runner<'r>, step: &'r Step<ChallengeProtocol>) -> Option<Move<'r>> {
        let (node, _) = step.applied.effects.first()?;
        let sent = step.sent_envelopes.iter().map(|id| &runner.messages()[*id as usize]);
        let sent: Vec<_> = sent.filter(|it| it.copy_of.is_none()).collect();
        let is_change = |(_, effect): &(_, Effect<ChallengeProtocol>)| match effect {
            Effect::Note(Note::Handled(call)) => call.changes_disk || call.changes_memory,
            Effect::Note(Note::Booted { .. }) => step.index > 0,
            _ => false,
        };
        let is_answer = |it: &&Envelope<ChallengeProtocol>| {
            runner.challenge().is_client(it.name.to) && !it.message.is_refusal()
        };
        Some(Move {
            node: *node,
            cause: match &step.event {
                Some(Event::Deliver { from, message, .. }) => Some((*from, &message.kind)),
                _ => None,
            },
            has_changed: step.applied.effects.iter().any(is_change),
            has_answered: sent.iter().any(is_answer),
            sent,
            runner,
            step,
        })
    }

    /// Returns the messages to other servers and to the store.
    pub(super) fn to_others(
        &self,
    ) -> impl Iterator<Item = &'r Envelope<ChallengeProtocol>> + Clone {
        let is_other = |to: NodeId| to != self.node && !self.runner.challenge().is_client(to);
        self.sent.iter().copied().filter(move |it| is_other(it.name.to))
    }
}
