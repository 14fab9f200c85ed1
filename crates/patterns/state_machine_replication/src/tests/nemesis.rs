//! A fault injector for tests. It is called a nemesis, as in the Jepsen testing tool. The nemesis
//! watches a run and aims random faults at the current leader, while clients keep sending requests.
//!
//! The nemesis holds messages back. It releases some of them whenever a node campaigns, wins an
//! election or restarts, so that they tend to arrive in a later term. The nemesis also restarts
//! leaders and lets them be elected again. To provoke stale reads, the nemesis isolates a new
//! leader together with the client that sends the reads. Every run ends with all faults healed.

use crate::Raft;
use crate::engine::machine::Action;
use crate::engine::message::{Command, Message, Note};
use crate::engine::voters::Change;
use crate::story::adaptive::Now;
use lesson::Lesson;
use lesson::run::limits::limits;
use rand_pcg::Pcg32;
use sim::random::{StreamPurpose, uniform_below};
use sim::simulation::{RunEndReason, SameTimePriority};
use sim::{
    Fault, Intervention, MessageFault, MessageName, NodeId, Random, Simulation, Span, Time, World,
};

/// Length of the fault injection phase, in election timeouts.
const TIMEOUTS: u64 = 24;

/// One seeded run under the nemesis.
pub(super) struct NemesisRun {
    pub(super) raft: Raft,
    pub(super) query: String,
    number: u64,
    rng: Pcg32,
}

fn pick<T: Copy>(rng: &mut Pcg32, all: &[T]) -> T {
    all[uniform_below(rng, all.len() as u64) as usize]
}

impl NemesisRun {
    /// Draws the settings of run `number`. `more` is appended to its query.
    pub(super) fn new(number: u64, more: &str) -> NemesisRun {
        let mut rng = Random::stream(number, StreamPurpose::Test, [11, 0, 0]);
        let nodes = pick(&mut rng, &[1, 2, 3, 3, 3, 3, 3, 3, 4, 5]);
        let reads = pick(&mut rng, &["index", "lease"]);
        let query = format!(
            "workload=idle&nodes={nodes}&standby={}&sensors=1&election=100ms&election_most={}ms&\
             retry={}ms&force={}&snapshot={}&batch={}&prevote={}&reads={reads}&check_quorum={}&\
             latency={}&delay={}ms{more}",
            pick(&mut rng, &[0_u16, 0, 0, 1]).min(nodes - 1),
            pick(&mut rng, &[130, 200]),
            pick(&mut rng, &[30, 100]),
            pick(&mut rng, &["off", "2ms"]),
            pick(&mut rng, &["off", "off", "3"]),
            pick(&mut rng, &[1, 20]),
            pick(&mut rng, &["on", "off"]),
            // Leases are not safe without CheckQuorum.
            if reads == "lease" { "on" } else { pick(&mut rng, &["on", "off"]) },
            pick(&mut rng, &["constant", "uniform", "exponential"]),
            pick(&mut rng, &[1, 3, 6]),
        );
        NemesisRun { raft: super::raft(&query), query, number, rng }
    }

    /// Plays the run and calls `on_step` for every step. Returns why the run ended and its final
    /// state.
    pub(super) fn play(&self, mut on_step: impl FnMut(&Now<'_>)) -> (RunEndReason, World<Raft>) {
        let (raft, mut rng) = (&self.raft, self.rng.clone());
        let mut network = raft.network();
        network.loss_ppm = pick(&mut rng, &[0, 0, 0, 30_000]);
        network.duplication_ppm = pick(&mut rng, &[0, 0, 0, 100_000]);
        let mut simulation =
            Simulation::new(raft, network, self.number, limits((Raft::SIMULATION.settle)(raft)));
        let mut nemesis = Nemesis::new(raft, rng);
        loop {
            for (time, intervention) in nemesis.plan.drain(..) {
                simulation.schedule_intervention(
                    (time, SameTimePriority::User),
                    intervention,
                    0,
                    None,
                );
            }
            let step = match simulation.step() {
                Ok(step) => step,
                Err(end) => return (end, simulation.world().clone()),
            };
            let (world, envelopes) = (simulation.world(), simulation.envelopes());
            let now = Now { protocol: raft, world, step: &step, envelopes };
            on_step(&now);
            nemesis.react(&now);
        }
    }
}

struct Nemesis<'r> {
    raft: &'r Raft,
    rng: Pcg32,
    plan: Vec<(Time, Intervention<Raft>)>,
    /// The time at which all faults are healed.
    end: Time,
    next_episode: Time,
    next_read: Time,
    next_write: Time,
    /// Each message between servers is held back with probability 1 / `hold_one_in`.
    hold_one_in: u64,
    held: Vec<MessageName>,
    /// Longest pause between reads, in tenths of an election timeout.
    read_gap: u64,
    /// The node that should win the next election: the vote requests of all others are held back.
    favorite: Option<NodeId>,
}

impl<'r> Nemesis<'r> {
    fn new(raft: &'r Raft, mut rng: Pcg32) -> Nemesis<'r> {
        let (start, end) = (Time(raft.election.0 * 5), Time(raft.election.0 * TIMEOUTS));
        let mut plan = vec![(end, Intervention::Fault(Fault::Heal))];
        for id in (0..=raft.operators().0).map(NodeId) {
            // At the end, restart and resume every node. Each server is crashed first, because that
            // cancels any `CrashAfter` fault that has not triggered yet.
            let crash = (id.0 < raft.nodes).then_some(Fault::Crash(id));
            let faults = crash.into_iter().chain([Fault::Restart(id), Fault::Resume(id)]);
            plan.extend(faults.map(|fault| (end, Intervention::Fault(fault))));
        }
        Nemesis {
            hold_one_in: pick(&mut rng, &[4, 10, 40]),
            raft,
            rng,
            plan,
            end,
            next_episode: start,
            next_read: Time(0),
            next_write: Time(0),
            held: Vec::new(),
            read_gap: 1,
            favorite: None,
        }
    }

    fn one_in(&mut self, cases: u64) -> bool {
        uniform_below(&mut self.rng, cases) == 0
    }

    /// Returns a random moment after `time` and before `self.end`. `tenths` is the longest wait, in
    /// tenths of an election timeout.
    fn soon_after(&mut self, time: Time, tenths: u64) -> Time {
        let wait = Span(1 + uniform_below(&mut self.rng, self.raft.election.0 * tenths / 10));
        time.after(wait).min(Time(self.end.0 - 1))
    }

    fn fault(&mut self, time: Time, fault: Fault) {
        self.plan.push((time, Intervention::Fault(fault)));
    }

    fn any_node(&mut self) -> NodeId {
        NodeId(uniform_below(&mut self.rng, self.raft.nodes.into()) as u16)
    }

    fn react(&mut self, now: &Now<'_>) {
        let time = now.step.time;
        if time.0 + 1 >= self.end.0 {
            return;
        }
        self.generate_load(now);
        self.hold(now);
        for (who, note) in now.notes() {
            match note {
                Note::Leads { .. } => self.attack_new_leader(time, who),
                Note::Stands { .. } | Note::Back { .. } => self.release(time, 10),
                _ => {}
            }
        }
        if time >= self.next_episode {
            let leader = now.world.history().leading.iter().max_by_key(|(_, term)| **term);
            let victim = leader.map(|(id, _)| *id).filter(|_| !self.one_in(5));
            let victim = victim.unwrap_or_else(|| self.any_node());
            self.favorite = None;
            let ends_at = self.episode(time, victim);
            self.next_episode = self.soon_after(ends_at, 80);
        }
    }

    /// Stresses a newly elected leader: releases held messages, sends a write and changes the read
    /// rate. Often also isolates the leader early in its term.
    fn attack_new_leader(&mut self, time: Time, leader: NodeId) {
        self.release(time, 2);
        self.next_write = time;
        self.read_gap = pick(&mut self.rng, &[1, 4, 10]);
        if self.favorite.take().is_some() && !self.one_in(3) || self.one_in(8) {
            let start = self.soon_after(time, 10);
            let (cut, ends_at) = (self.isolate(leader), self.soon_after(start, 80));
            self.fault(start, cut);
            self.fault(ends_at, Fault::Heal);
            self.next_episode = self.soon_after(ends_at, 40);
        }
    }

    /// Generates load from two clients: the operators keep reading, and the sensor keeps sending
    /// alerts. Now and then the operators reset the factory machine, so that later alerts change
    /// its status again.
    fn generate_load(&mut self, now: &Now<'_>) {
        let time = now.step.time;
        let is_idle = |id: NodeId| now.world.node(id).client().is_some_and(|it| it.open.is_none());
        let (operators, sensor) = (self.raft.operators(), self.raft.sensor(1));
        if time >= self.next_read && is_idle(operators) {
            let ask = if self.one_in(20) { Action::Reset } else { Action::Read };
            self.plan.push((time, Intervention::Command(operators, Command::Ask(ask))));
            self.next_read = self.soon_after(time, self.read_gap);
        }
        if time >= self.next_write && is_idle(sensor) {
            self.plan.push((time, Intervention::Command(sensor, Command::Ask(Action::Alert))));
            self.next_write = self.soon_after(time, 15);
        }
    }

    fn hold(&mut self, now: &Now<'_>) {
        for envelope in now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]) {
            let name = envelope.name;
            let is_rival = matches!(envelope.message, Message::Vote { .. })
                && self.favorite.is_some_and(|id| id != name.from);
            let is_internal = name.from.max(name.to).0 < self.raft.nodes;
            if is_rival || is_internal && self.one_in(self.hold_one_in) {
                self.plan
                    .push((now.step.time, Intervention::MessageFault(name, MessageFault::Hold)));
                self.held.push(name);
            }
        }
    }

    /// Schedules each held message for delivery with probability 1 / `one_in`.
    fn release(&mut self, time: Time, one_in: u64) {
        for name in std::mem::take(&mut self.held) {
            if self.one_in(one_in) {
                let due = self.soon_after(time, 3);
                self.plan.push((due, Intervention::MessageFault(name, MessageFault::Deliver)));
            } else {
                self.held.push(name);
            }
        }
    }

    /// Plans an episode: one fault and its repair, or a burst of membership changes. Returns the
    /// moment after which the next episode may start, which is usually the moment of the repair.
    fn episode(&mut self, time: Time, victim: NodeId) -> Time {
        let mut ends_at = self.soon_after(time, 60);
        let (fault, repair) = match uniform_below(&mut self.rng, 16) {
            0..=3 | 13 | 14 => {
                self.favorite = (!self.one_in(4)).then_some(victim);
                ends_at = self.soon_after(time, 1);
                (Fault::Crash(victim), Fault::Restart(victim))
            }
            4 => {
                (Fault::CrashAfter(victim, pick(&mut self.rng, &[0, 1, 2])), Fault::Restart(victim))
            }
            5 => (Fault::Pause(victim), Fault::Resume(victim)),
            6..=8 => (self.isolate(victim), Fault::Heal),
            9 => {
                let (other, at) = (self.any_node(), self.soon_after(time, 1).min(ends_at));
                self.fault(at, Fault::Crash(other));
                self.fault(ends_at, Fault::Restart(other));
                (self.isolate(victim), Fault::Heal)
            }
            10 | 11 => (Fault::Cut(vec![(victim, self.any_node())]), Fault::Heal),
            12 => {
                let outsider = NodeId(self.raft.nodes + uniform_below(&mut self.rng, 4) as u16);
                (Fault::Crash(outsider), Fault::Restart(outsider))
            }
            _ => return self.reconfigure(time, victim),
        };
        self.fault(time, fault);
        self.fault(ends_at, repair);
        // Sometimes the next episode overlaps with this one.
        if self.one_in(4) { time } else { ends_at }
    }

    /// Returns a partition that isolates `victim` together with the operators, who send the reads.
    /// Sometimes one more server is on their side.
    fn isolate(&mut self, victim: NodeId) -> Fault {
        let companion = if self.one_in(4) { self.any_node() } else { victim };
        let near = [victim, companion, self.raft.operators()];
        let far = (0..self.raft.operators().0).map(NodeId).filter(|id| !near.contains(id));
        Fault::Cut(far.flat_map(|id| near.map(|it| [(it, id), (id, it)])).flatten().collect())
    }

    /// Asks node `at` for three membership changes at once, so that some of them are queued.
    /// Returns `time`.
    fn reconfigure(&mut self, time: Time, at: NodeId) -> Time {
        for _ in 0..3 {
            let node = self.any_node();
            let change = if self.one_in(2) { Change::Add(node) } else { Change::Remove(node) };
            self.plan.push((time, Intervention::Command(at, Command::Reconfigure(change))));
        }
        time
    }
}
