//! Generates requests and faults for a run of any pattern. Such a generator is called a nemesis.
//!
//! Independent random faults rarely line up. So the nemesis watches the run, and reacts to it: it
//! drops a message that was just sent, or crashes the node that just voted. Each run draws its own
//! rates, with one set for each kind of message. Every fault becomes an ordinary intervention.

mod chase;

use super::requests::Requests;
use super::scales::Scales;
use super::scenario::Scenario;
use super::targets::used_option;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::{AnyIntervention, CommandSpec, SearchSubstitute};
use lesson::live::Dice;
use lesson::run::trace::NodeInfo;
use lesson::run::trial::{ObservedMessage, StepObservation, TrialRunner};
use sim::fault::{MessageFault, MessageName};
use sim::time::{NodeId, Span, TRUE_RATE_PPM, Time};

/// The nemesis's number among the generators that share the link's seed.
const GENERATOR: u64 = 2;
/// Maximum number of interventions that react to the run.
const REACTIONS_MAX: usize = 120;

/// The generator for one pattern with one set of settings.
pub struct Nemesis {
    seed: u64,
    cast: Vec<NodeInfo>,
    commands: Vec<CommandSpec>,
    scales: Scales,
    /// The time by which the cluster has started up, in microseconds.
    ready: u64,
}

impl Nemesis {
    /// Creates the generator for the settings of `base`, which `trial` simulates.
    pub fn new(lesson: &dyn AnyLesson, base: &Link, trial: &mut dyn TrialRunner) -> Nemesis {
        Nemesis::with_option(lesson, base, used_option(lesson, base), trial)
    }

    /// Like `new`, but draws the pattern's optional command only if `option` has it.
    pub(crate) fn with_option(
        lesson: &dyn AnyLesson,
        base: &Link,
        option: Option<SearchSubstitute>,
        trial: &mut dyn TrialRunner,
    ) -> Nemesis {
        let values = lesson.params().resolve(&base.params).0;
        let left_out =
            option.map(|it| it.replaced_verb).or(lesson.optional_command().map(|it| it.verb));
        let mut commands = lesson.commands(&values);
        commands
            .retain(|it| Some(it.verb) != left_out && !lesson.bulk_commands().contains(&it.verb));
        Nemesis {
            seed: values.number("seed").unsigned_abs(),
            cast: trial.cast().to_vec(),
            commands,
            scales: Scales::measure(trial, base),
            ready: lesson.play_setup().opens_at.0,
        }
    }

    /// Simulates run `number` to its end. Returns `base` with that run's requests and faults.
    pub fn run(&self, trial: &mut dyn TrialRunner, base: &Link, number: u64) -> Scenario {
        let mut dice = Dice::new(self.seed, GENERATOR, number);
        let start = if dice.one_in(8) { 0 } else { self.ready };
        let length = self.scales.duration(&mut dice) * dice.between(1, 5);
        let mut run = Run::start(self, trial, base, (start, start + length), dice);
        run.plan();
        let (mut seen, most) =
            (StepObservation::default(), run.interventions.len() + REACTIONS_MAX);
        while run.trial.step(&mut seen) {
            run.release(&seen);
            if (run.period.0..run.period.1).contains(&seen.time.0) && run.interventions.len() < most
            {
                run.react(&seen);
            }
        }
        run.into_scenario(base)
    }
}

/// The kinds of fault that one run uses. Rates are in percent.
struct Mix {
    /// The outages that it chooses from.
    outages: Vec<Outage>,
    has_message_faults: bool,
    /// The rate at which a node that reports something is hit by an outage.
    outage_after_note: u64,
    /// The rate at which a request follows such a report.
    request_after_note: u64,
    /// The rate at which a delivery releases a held message for the same receiver.
    release: u64,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Outage {
    Crash,
    Pause,
    Partition,
}

impl Mix {
    fn draw(dice: &mut Dice) -> Mix {
        let all = [Outage::Crash, Outage::Pause, Outage::Partition];
        Mix {
            outages: all.into_iter().filter(|_| dice.between(1, 10) <= 6).collect(),
            has_message_faults: !dice.one_in(3),
            outage_after_note: one_of(&[0, 0, 3, 10, 30], dice),
            request_after_note: one_of(&[0, 0, 10, 30], dice),
            release: one_of(&[0, 10, 40], dice),
        }
    }
}

/// The fault rates of one kind of message, in percent.
#[derive(Copy, Clone)]
struct Rates {
    loss: u64,
    delay: u64,
    copy: u64,
    /// The rate of an outage of the receiver, right after it handled such a message.
    outage: u64,
}

impl Rates {
    fn draw(dice: &mut Dice) -> Rates {
        Rates {
            loss: one_of(&[0, 0, 0, 10, 30, 70], dice),
            delay: one_of(&[0, 0, 10, 30, 70], dice),
            copy: one_of(&[0, 0, 0, 10, 40], dice),
            outage: one_of(&[0, 0, 0, 3, 15, 40], dice),
        }
    }
}

fn one_of(all: &[u64], dice: &mut Dice) -> u64 {
    dice.pick(all).copied().unwrap_or_default()
}

/// Returns the intervention that lets the clock of `node` run at `percent` of the true rate.
fn drift(node: NodeId, percent: u64) -> AnyIntervention {
    AnyIntervention::SetClock(node.into(), 0, percent as u32 * (TRUE_RATE_PPM / 100))
}

/// A run under construction. Times are in microseconds.
struct Run<'r> {
    nemesis: &'r Nemesis,
    trial: &'r mut dyn TrialRunner,
    interventions: Vec<(Time, AnyIntervention)>,
    dice: Dice,
    requests: Requests<'r>,
    /// The start and the end of the time in which faults begin.
    period: (u64, u64),
    mix: Mix,
    /// The rates of each kind of message that has been used.
    rates: Vec<Rates>,
    held: Vec<MessageName>,
    /// The latest outage of each node that had one, with its end. Partitions have no node.
    outages: Vec<(Option<NodeId>, u64)>,
}

impl<'r> Run<'r> {
    fn start(
        nemesis: &'r Nemesis,
        trial: &'r mut dyn TrialRunner,
        base: &Link,
        period: (u64, u64),
        mut dice: Dice,
    ) -> Self {
        trial.restart(base);
        Run {
            nemesis,
            trial,
            interventions: Vec::new(),
            requests: Requests::new(&nemesis.commands, &nemesis.cast, &mut dice),
            period,
            mix: Mix::draw(&mut dice),
            rates: Vec::new(),
            held: Vec::new(),
            outages: Vec::new(),
            dice,
        }
    }

    fn into_scenario(mut self, base: &Link) -> Scenario {
        sim::sorted::sort_by_key(&mut self.interventions, |(time, _)| *time);
        Scenario {
            base: base.clone(),
            cast: self.nemesis.cast.clone(),
            interventions: self.interventions,
        }
    }

    /// Adds `intervention` to the run, unless the pattern refuses a request with these random
    /// arguments.
    fn add(&mut self, time: u64, intervention: AnyIntervention) {
        if self.trial.schedule(Time(time), &intervention) {
            self.interventions.push((Time(time), intervention));
        }
    }

    fn happens(&mut self, percent: u64) -> bool {
        percent > 0 && self.dice.between(1, 100) <= percent
    }

    fn duration(&mut self) -> u64 {
        self.nemesis.scales.duration(&mut self.dice)
    }

    fn moment(&mut self) -> u64 {
        self.nemesis.scales.rounded(self.dice.between(self.period.0, self.period.1))
    }

    fn any_node(&mut self) -> NodeId {
        NodeId(self.dice.between(0, self.nemesis.cast.len() as u64 - 1) as u16)
    }

    fn request(&mut self, time: u64) {
        if let Some(request) = self.requests.draw(&mut self.dice) {
            self.add(self.nemesis.scales.rounded(time), request);
        }
    }

    /// Schedules the requests and faults that do not depend on the run.
    fn plan(&mut self) {
        let scales = &self.nemesis.scales;
        for _ in 0..self.dice.between(1, 4) {
            let start = self.moment();
            let width = one_of(
                &[0, scales.latency * 3, self.period.1 - start.min(self.period.1)],
                &mut self.dice,
            );
            for _ in 0..one_of(&[1, 2, 3, 6], &mut self.dice) {
                let time = start + self.dice.between(0, width);
                self.request(time);
            }
        }
        // Later requests show the damage that the faults have done.
        let mut time = self.period.1;
        for _ in 0..self.dice.between(0, 4) {
            time += self.duration();
            self.request(time);
        }
        let mut times: Vec<u64> = (0..self.dice.between(0, 3)).map(|_| self.moment()).collect();
        sim::sorted::sort_by_key(&mut times, |time| *time);
        for time in times {
            let node = self.any_node();
            self.outage(time, node);
        }
        if scales.uses_disks && self.dice.one_in(5) {
            self.slow_disk();
        }
        if self.dice.one_in(4) {
            self.wrong_clock();
        }
    }

    fn slow_disk(&mut self) {
        let (time, node, latency) = (self.moment(), self.any_node(), self.duration());
        self.add(time, AnyIntervention::SetFsyncLatency(node.into(), Some(Span(latency))));
        self.add(
            time.max(self.period.1) + latency,
            AnyIntervention::SetFsyncLatency(node.into(), None),
        );
    }

    /// Makes a clock drift, or sets a clock that tells the time of day. A pattern excuses the
    /// violations that follow if its settings do not allow for that.
    fn wrong_clock(&mut self) {
        let node = self.any_node();
        let time = if self.dice.one_in(2) { 0 } else { self.moment() };
        let change = if self.trial.reads_wall_clock(node) && self.dice.one_in(2) {
            let sign = if self.dice.one_in(2) { -1 } else { 1 };
            AnyIntervention::SetClock(
                node.into(),
                sign * self.duration().cast_signed(),
                TRUE_RATE_PPM,
            )
        } else {
            drift(node, one_of(&[50, 70, 90, 95, 99, 101, 105, 110], &mut self.dice))
        };
        self.add(time, change);
    }

    fn rates(&mut self, kind: usize) -> Rates {
        while self.rates.len() <= kind {
            self.rates.push(Rates::draw(&mut self.dice));
        }
        self.rates[kind]
    }

    /// Adds the faults and requests that follow the step `seen`.
    fn react(&mut self, seen: &StepObservation) {
        let (now, latency) = (seen.time.0, self.nemesis.scales.latency);
        if self.mix.has_message_faults {
            seen.sent.iter().for_each(|sent| self.tamper(now, *sent));
        }
        let Some(node) = seen.node else { return };
        let after_message =
            seen.arrival_kind_and_delay.map_or(0, |(kind, _)| self.rates(kind).outage);
        let after_note = if seen.has_note { self.mix.outage_after_note } else { 0 };
        if self.happens(after_message.max(after_note)) {
            let wait = if self.dice.one_in(2) { 0 } else { self.dice.between(0, latency * 2) };
            self.outage(now + wait, node);
        }
        if seen.has_note && self.happens(self.mix.request_after_note) {
            let wait = self.dice.between(1, latency * 2);
            self.request(now + wait);
        }
    }

    /// Drops, delays or duplicates a message, or leaves it alone.
    fn tamper(&mut self, now: u64, ObservedMessage { name, variant_index }: ObservedMessage) {
        let Rates { loss, delay, copy, .. } = self.rates(variant_index);
        if self.happens(loss) {
            return self.add(now, AnyIntervention::MessageFault(name, MessageFault::Drop));
        }
        if self.happens(copy) {
            self.add(now, AnyIntervention::MessageFault(name, MessageFault::Duplicate));
        }
        if !self.happens(delay) {
            return;
        }
        if self.mix.release > 0 && self.dice.one_in(2) {
            self.held.push(name);
            self.add(now, AnyIntervention::MessageFault(name, MessageFault::Hold));
        } else {
            let delay = Span(self.duration());
            self.add(now, AnyIntervention::MessageFault(name, MessageFault::Delay(delay)));
        }
    }

    /// Delivers some of the messages that are held for the node of `seen`. They then tend to
    /// arrive in a later term or phase. Delivers all of them once the faults are over.
    fn release(&mut self, seen: &StepObservation) {
        let is_over = seen.time.0 > self.period.1 + self.nemesis.scales.longest();
        let is_news = seen.has_note || seen.arrival_kind_and_delay.is_some();
        for name in std::mem::take(&mut self.held) {
            if is_over || is_news && seen.node == Some(name.to) && self.happens(self.mix.release) {
                self.add(seen.time.0, AnyIntervention::MessageFault(name, MessageFault::Deliver));
            } else {
                self.held.push(name);
            }
        }
    }

    /// Crashes, pauses or cuts off `node`, and usually repairs that later.
    fn outage(&mut self, time: u64, node: NodeId) {
        let Some(kind) = self.dice.pick(&self.mix.outages).copied() else { return };
        let victim = (kind != Outage::Partition).then_some(node);
        if self.outages.iter().any(|(other, end)| *other == victim && *end > time) {
            return;
        }
        let fault = match kind {
            Outage::Crash if self.dice.one_in(5) => {
                AnyIntervention::CrashAfter(node.into(), self.dice.between(0, 3) as u32)
            }
            Outage::Crash => AnyIntervention::crash(node),
            Outage::Pause => AnyIntervention::pause(node),
            Outage::Partition => self.partition(node),
        };
        let scales = &self.nemesis.scales;
        let length = match self.dice.between(0, 4) {
            // The node is back before the others can notice.
            0 if kind == Outage::Crash => scales.latency / 8,
            1 => self.period.1.saturating_sub(time) + scales.longest() * self.dice.between(1, 8),
            _ => self.duration(),
        };
        let end = if self.dice.one_in(10) { u64::MAX } else { scales.rounded(time + length) };
        self.outages.retain(|(other, _)| *other != victim);
        self.outages.push((victim, end));
        let repair = fault.inverse();
        self.add(time, fault);
        if end < u64::MAX {
            self.add(end, repair);
        }
    }

    /// Returns a partition that separates `node` and some others from the rest, in one direction
    /// or in both.
    fn partition(&mut self, node: NodeId) -> AnyIntervention {
        let (victim, share) =
            (&self.nemesis.cast[node.index()], one_of(&[0, 25, 50], &mut self.dice));
        let (mut near, mut far) = (Vec::new(), Vec::new());
        for (other, info) in (0..).map(NodeId).zip(&self.nemesis.cast) {
            let stays = self.happens(if info.kind == victim.kind { share } else { 40 });
            if stays || other == node { &mut near } else { &mut far }.push(other);
        }
        match self.dice.between(0, 5) {
            _ if far.is_empty() => AnyIntervention::partition([node]),
            0 => AnyIntervention::cut_connections(near, far),
            1 => AnyIntervention::cut_connections(far, near),
            _ => AnyIntervention::partition(near),
        }
    }
}
