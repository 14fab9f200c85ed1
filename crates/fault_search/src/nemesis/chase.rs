//! Runs in which the faults follow the node that is in charge.
//!
//! Some failures need several leaders in a row to fail right after they take over, as in figure 8
//! of the Raft paper. Independent faults almost never do that. A chase strikes a node that has just
//! taken a new role or answered a client, and repairs its previous strike at the same time.

use super::{GENERATOR, Nemesis, Run, Scenario, drift, one_of};
use lesson::link::Link;
use lesson::live::{AnyIntervention, Dice};
use lesson::run::trial::{StepObservation, TrialRunner};
use sim::time::{NodeId, Span};

/// The random stream of the first chase. Ordinary runs use the streams below it.
const FIRST_STREAM: u64 = 1 << 32;

impl Nemesis {
    /// Simulates chase `number` to its end. Returns `base` with its requests and faults.
    pub(crate) fn chase(&self, trial: &mut dyn TrialRunner, base: &Link, number: u64) -> Scenario {
        let mut dice = Dice::new(self.seed, GENERATOR, FIRST_STREAM + number);
        // Half of the chases strike every new role from the start, and nothing else.
        let is_mixed = dice.one_in(2);
        let start = if is_mixed && dice.one_in(2) { self.ready } else { 0 };
        let period = (start, self.ready + self.scales.longest() * 12);
        let mut draw = |all: &[u64]| if is_mixed { one_of(all, &mut dice) } else { all[0] };
        let mut chase = Chase {
            after_role: draw(&[100, 80, 50]),
            after_answer: draw(&[0, 50, 100]),
            after_note: draw(&[0, 30]),
            clock: draw(&[100, 100, 99, 90, 80, 70]),
            stall_at: draw(&[2, 1, 0, 0]) * u64::from(self.scales.uses_disks),
            strikes_left: dice.between(3, 5),
            broadcasts: vec![None; self.cast.len()],
            isolated: None,
            busy_until: start,
            run: Run::start(self, trial, base, period, dice),
        };
        for _ in 0..chase.run.dice.between(1, 3) {
            let time = self.ready + chase.run.duration();
            chase.run.request(time);
        }
        let mut seen = StepObservation::default();
        while chase.run.trial.step(&mut seen) {
            chase.react(&seen);
        }
        chase.run.into_scenario(base)
    }
}

/// A chase under construction. Rates are in percent, and times in microseconds.
struct Chase<'r> {
    run: Run<'r>,
    /// The rate of strikes on a node that takes a new role.
    after_role: u64,
    /// The rate of strikes on a node that answers a client.
    after_answer: u64,
    /// The rate of strikes on a node that reports anything else after a message.
    after_note: u64,
    /// The rate to which a node's clock slows down when it is cut off.
    clock: u64,
    /// The strike that stalls the disk instead of cutting the node off, counted from the last one,
    /// or 0 for none.
    stall_at: u64,
    strikes_left: u64,
    /// The kind of message that each node last broadcast.
    broadcasts: Vec<Option<usize>>,
    /// The node that is cut off, and the time at which that ends.
    isolated: Option<(NodeId, u64)>,
    /// The time before which no strike begins.
    busy_until: u64,
}

impl Chase<'_> {
    fn react(&mut self, seen: &StepObservation) {
        let now = seen.time.0;
        if self.isolated.is_some_and(|(_, end)| end <= now) {
            self.heal(now);
        }
        let Some(node) = seen.node else { return };
        let rate = self.strike_rate(node, seen);
        let is_open = self.strikes_left > 0 && (self.busy_until..self.run.period.1).contains(&now);
        let is_isolated = self.isolated.is_some_and(|(other, _)| other == node);
        if !is_open || is_isolated || !self.run.happens(rate) {
            return;
        }
        if self.strikes_left == self.stall_at {
            self.stall_and_crash(now, node);
        } else {
            self.isolate(now, node);
        }
        self.strikes_left -= 1;
        for _ in 0..self.run.dice.between(0, 2) {
            self.run.request(now + 1);
        }
    }

    /// Returns the rate of a strike after the step `seen`. A node takes a new role when a message
    /// makes it broadcast another kind of message than it did last time.
    fn strike_rate(&mut self, node: NodeId, seen: &StepObservation) -> u64 {
        let Some(first) = seen.sent.first() else {
            return if seen.has_note && seen.arrival_kind_and_delay.is_some() {
                self.after_note
            } else {
                0
            };
        };
        let cast = &self.run.nemesis.cast;
        if seen
            .sent
            .iter()
            .any(|it| it.variant_index == first.variant_index && it.name.to != first.name.to)
        {
            let last = self.broadcasts[node.index()].replace(first.variant_index);
            if last != Some(first.variant_index) && seen.arrival_kind_and_delay.is_some() {
                return self.after_role;
            }
        }
        if !seen.has_note || seen.arrival_kind_and_delay.is_none() {
            return 0;
        }
        let is_client = |to: NodeId| cast[to.index()].kind != cast[node.index()].kind;
        let answers = seen.sent.iter().any(|it| is_client(it.name.to));
        if answers { self.after_answer } else { self.after_note }
    }

    fn heal(&mut self, time: u64) {
        if self.isolated.take().is_some() {
            self.run.add(time, AnyIntervention::Heal);
        }
    }

    fn isolate(&mut self, now: u64, node: NodeId) {
        self.heal(now);
        if self.clock < 100 {
            self.run.add(now, drift(node, self.clock));
        }
        self.run.add(now, AnyIntervention::partition([node]));
        self.isolated = Some((node, now + self.run.nemesis.scales.longest() * 4));
    }

    /// Lets `node` act for a few round trips on writes that never reach its disk.
    fn stall_and_crash(&mut self, now: u64, node: NodeId) {
        let scales = &self.run.nemesis.scales;
        let wait = scales.rounded(scales.latency * self.run.dice.between(4, 10));
        let back = scales.rounded(now + wait + scales.latency / 8);
        self.run.add(now, AnyIntervention::SetFsyncLatency(node.into(), Some(Span(wait * 2))));
        self.run.add(now + wait, AnyIntervention::crash(node));
        self.run.add(back, AnyIntervention::SetFsyncLatency(node.into(), None));
        self.run.add(back, AnyIntervention::restart(node));
        self.heal(back);
        self.busy_until = back;
    }
}
