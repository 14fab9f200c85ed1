//! Checks that the two-phase commit engine refines Lamport's TwoPhase.tla: the specification must
//! allow every step that the engine's handlers take.
//!
//! ```text
//!  engine: nodes and messages ────handlers───▶ engine
//!     │ rmState, tmState, tmPrepared, msgs       │
//!     ▼                                          ▼
//!  TwoPhase ─────────────one action─────────▶ TwoPhase     (or a stuttering step)
//! ```
//!
//! In TwoPhase, the participants are called resource managers, and the coordinator is the
//! transaction manager. Resource managers prepare and abort spontaneously. The transaction manager
//! may abort at any time before it commits. Messages form a reliable set that only grows, and there
//! are no failures.
//!
//! In these tests, every fsync is instant except that of the coordinator's COMMIT record. That one
//! takes a step, because TwoPhase also has a state between the last vote and the commit.
//!
//! The transaction manager's abort maps to one of two things in the engine. While votes are
//! missing, it is the coordinator's vote timeout. Once all votes are in, the coordinator loses its
//! COMMIT record before it is durable, reads an empty log, and presumes abort.
//!
//! For three resource managers, the model checker TLC finds 288 distinct states at depth 11. For
//! TCommit, the more abstract specification that TwoPhase implements, it finds 34 states at depth
//! 7.

mod spec;

use crate::engine::coordinator::Phase;
use crate::engine::message::{Command, Message, Timer};
use crate::engine::nodes::{COORDINATOR, Node};
use crate::engine::record::{Decision, Tx};
use crate::{TwoPhaseCommit, Variant};
use lesson::Lesson;
use sim::random::StreamPurpose;
use sim::time::LocalTime;
use sim::{Context, Effect, Input, NodeId, Protocol, Random};
use spec::{Msg, Rm, State, Tm, depth, reachable};
use std::collections::{BTreeMap, BTreeSet, HashMap, VecDeque};

const T1: Tx = Tx(1);

/// The engine's state: every node, the messages sent, and the votes received. The coordinator keeps
/// the votes only while the transaction is open, but the specification keeps them afterward.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Engine {
    nodes: Vec<Node>,
    prepares: BTreeMap<NodeId, Message>,
    yes: BTreeMap<NodeId, Message>,
    decided: BTreeSet<Message>,
    votes_received: BTreeSet<u16>,
    commit_record: Option<u64>,
}

struct Model {
    protocol: TwoPhaseCommit,
}

impl Model {
    fn new(variant: Variant, n: u16) -> Model {
        let (values, _) = TwoPhaseCommit::params().resolve(&[]);
        let defaults = TwoPhaseCommit::new(&values);
        Model { protocol: TwoPhaseCommit { variant, participants: n, ..defaults } }
    }

    /// Runs one handler, and returns the messages and fsyncs that it requested.
    fn step(
        &self,
        node: &mut Node,
        id: NodeId,
        input: Input<TwoPhaseCommit>,
    ) -> (Vec<(NodeId, Message)>, Vec<u64>) {
        let mut random = Random::Seeded(Random::stream(0, StreamPurpose::Test, [0; 3]));
        let mut io = Context::new(id, LocalTime(0), &mut random);
        self.protocol.step(node, input, &mut io);
        let (mut sent, mut forced) = (Vec::new(), Vec::new());
        for effect in io.into_effects_and_rolls().0 {
            match effect {
                Effect::Send { to, message } => sent.push((to, message)),
                Effect::Fsync(token) => forced.push(token),
                Effect::SetTimer { .. } | Effect::CancelTimer(_) | Effect::Note(_) => {}
            }
        }
        (sent, forced)
    }

    /// Runs one handler, and completes its fsyncs immediately.
    fn step_and_fsync(
        &self,
        engine: &mut Engine,
        id: NodeId,
        input: Input<TwoPhaseCommit>,
    ) -> Vec<(NodeId, Message)> {
        let node = &mut engine.nodes[id.index()];
        let (mut sent, mut forced) = self.step(node, id, input);
        while let Some(token) = forced.pop() {
            let (more, again) = self.step(node, id, Input::Fsynced(token));
            sent.extend(more);
            forced.extend(again);
        }
        sent
    }

    /// Returns the initial state: the transfer has been requested, and PREPARE has been sent to
    /// every participant.
    fn start(&self) -> Engine {
        let n = self.protocol.participants;
        let mut engine = Engine {
            nodes: (0..=n).map(|id| self.protocol.boot(NodeId(id), None)).collect(),
            prepares: BTreeMap::new(),
            yes: BTreeMap::new(),
            decided: BTreeSet::new(),
            votes_received: BTreeSet::new(),
            commit_record: None,
        };
        let (from, amount) = (NodeId(1), 100);
        let command = match n {
            // A single account cannot transfer money, so audit it instead.
            1 => Command::Audit,
            _ => Command::Share { from, amount },
        };
        engine.prepares = self
            .step_and_fsync(&mut engine, COORDINATOR, Input::Command(command))
            .into_iter()
            .collect();
        assert_eq!(engine.prepares.len(), usize::from(n));
        engine
    }

    fn phase(engine: &Engine) -> Option<Phase> {
        let coordinator = engine.nodes[0].coordinator().expect("the coordinator");
        coordinator.transactions.get(&T1).map(|transaction| transaction.phase)
    }

    /// The refinement mapping from the engine's state to that of TwoPhase.
    fn refinement_map(engine: &Engine) -> State {
        let coordinator = engine.nodes[0].coordinator().expect("the coordinator");
        let of = |decision| match decision {
            Decision::Commit => Tm::Committed,
            Decision::Abort => Tm::Aborted,
        };
        let tm = match Self::phase(engine) {
            Some(Phase::Voting | Phase::Deciding(_)) => {
                let yes: BTreeSet<u16> =
                    coordinator.transactions[&T1].yes.keys().map(|who| who.0).collect();
                assert_eq!(
                    yes, engine.votes_received,
                    "while it is open, the coordinator remembers"
                );
                Tm::Init
            }
            Some(Phase::Telling(decision)) => of(decision),
            Some(other) => unreachable!("{other:?} is no phase of two-phase commit"),
            None => of(coordinator.decision(T1).unwrap_or(Decision::Abort)),
        };
        let rm = engine.nodes[1..].iter().map(|node| {
            let bank = node.bank().expect("a participant");
            match bank.done.get(&T1) {
                Some(Decision::Commit) => Rm::Committed,
                Some(Decision::Abort) => Rm::Aborted,
                None if bank.held.contains_key(&T1) => Rm::Prepared,
                None => Rm::Working,
            }
        });
        let votes = engine.yes.keys().map(|who| Msg::Prepared(who.0));
        let decisions = engine.decided.iter().map(|message| match message {
            Message::Commit { .. } => Msg::Commit,
            _ => Msg::Abort,
        });
        let msgs = votes.chain(decisions).collect();
        State { rm: rm.collect(), tm, prepared: engine.votes_received.clone(), msgs }
    }

    /// Records the sent messages that TwoPhase models. The specification has no NO or ACK message.
    fn record_sent(engine: &mut Engine, from: NodeId, sent: Vec<(NodeId, Message)>) {
        for (_, message) in sent {
            match message {
                Message::Yes { .. } => {
                    engine.yes.insert(from, message);
                }
                Message::Commit { .. } | Message::Abort { .. } => {
                    engine.decided.insert(message);
                }
                _ => {}
            }
        }
    }

    /// Returns the successor states, one for each enabled handler.
    fn next(&self, engine: &Engine) -> Vec<Engine> {
        let mut all = Vec::new();
        let mut step = |id: NodeId, input: Input<TwoPhaseCommit>| {
            let mut after = engine.clone();
            let sent = self.step_and_fsync(&mut after, id, input);
            Self::record_sent(&mut after, id, sent);
            all.push(after);
        };
        let delivery = |from, message: &Message| Input::Message { from, message: message.clone() };
        for (rm, prepare) in &engine.prepares {
            let bank = engine.nodes[rm.index()].bank().expect("a participant");
            if !bank.done.contains_key(&T1) && !bank.held.contains_key(&T1) {
                step(*rm, delivery(COORDINATOR, prepare));
                // A spontaneous abort is modeled as a request for more money than the account
                // holds.
                let Message::Prepare { tx, peers, .. } = prepare.clone() else { unreachable!() };
                let change = -self.protocol.balance - 1;
                step(*rm, delivery(COORDINATOR, &Message::Prepare { tx, change, peers }));
            }
            for decided in &engine.decided {
                step(*rm, delivery(COORDINATOR, decided));
            }
        }
        match Self::phase(engine) {
            Some(Phase::Voting) => {
                step(COORDINATOR, Input::Timer(Timer::Deadline(T1)));
                all.extend(engine.yes.iter().map(|(rm, yes)| self.vote_arrives(engine, *rm, yes)));
            }
            Some(Phase::Deciding(Decision::Commit)) => {
                let token = engine.commit_record.expect("it is being forced");
                step(COORDINATOR, Input::Fsynced(token));
                all.push(self.record_is_lost(engine));
            }
            _ => {}
        }
        all
    }

    /// Delivers a vote. The COMMIT record that the last vote triggers is not yet durable.
    fn vote_arrives(&self, engine: &Engine, rm: NodeId, yes: &Message) -> Engine {
        let mut after = engine.clone();
        let input = Input::Message { from: rm, message: yes.clone() };
        let (sent, forced) = self.step(&mut after.nodes[0], COORDINATOR, input);
        assert_eq!(sent, [], "nobody is told before COMMIT is durable");
        after.commit_record = forced.first().copied();
        after.votes_received.insert(rm.0);
        after
    }

    /// Loses the COMMIT record before it is durable. The coordinator then has no record, and
    /// presumes abort when asked.
    fn record_is_lost(&self, engine: &Engine) -> Engine {
        let mut after = engine.clone();
        after.nodes[0] = self.protocol.boot(COORDINATOR, Some(&engine.nodes[0]));
        after.commit_record = None;
        let mut sent = self.step_and_fsync(&mut after, COORDINATOR, Input::Boot);
        let message = Message::Ask { tx: T1 };
        sent.extend(self.step_and_fsync(
            &mut after,
            COORDINATOR,
            Input::Message { from: NodeId(1), message },
        ));
        assert!(sent.contains(&(NodeId(1), Message::Abort { tx: T1 })));
        Self::record_sent(&mut after, COORDINATOR, sent);
        after
    }

    /// Returns every mapped state with the depth at which it is first reached, and every transition
    /// between mapped states.
    fn explore(&self) -> (BTreeMap<State, u32>, BTreeSet<(State, State)>) {
        let start = self.start();
        let mut levels = BTreeMap::from([(Self::refinement_map(&start), 1)]);
        let mut steps = BTreeSet::new();
        let mut visited = HashMap::from([(start.clone(), 1)]);
        let mut open = VecDeque::from([start]);
        while let Some(engine) = open.pop_front() {
            let (level, before) = (visited[&engine], Self::refinement_map(&engine));
            for after in self.next(&engine) {
                let mapped = Self::refinement_map(&after);
                steps.insert((before.clone(), mapped.clone()));
                if !visited.contains_key(&after) {
                    levels.entry(mapped).or_insert(level + 1);
                    visited.insert(after.clone(), level + 1);
                    open.push_back(after);
                }
            }
        }
        (levels, steps)
    }
}

const VARIANTS: [Variant; 3] = [Variant::Basic, Variant::PresumedAbort, Variant::Cooperative];

/// For each number of resource managers: the distinct states and the depth, as TLC counts them.
const TWO_PHASE: [(u16, usize, u32); 4] = [(1, 12, 5), (2, 56, 8), (3, 288, 11), (4, 1568, 14)];
const COMMIT: [(u16, usize, u32); 4] = [(1, 4, 3), (2, 12, 5), (3, 34, 7), (4, 96, 9)];

#[test]
fn the_specification_has_as_many_states_as_tlc_finds() {
    for (n, states, levels) in TWO_PHASE {
        let all = reachable(spec::init(n), spec::next);
        assert_eq!((all.len(), depth(&all)), (states, levels), "{n} resource managers");
    }
    for (n, states, levels) in COMMIT {
        let all = reachable(spec::init(n).rm, |rm| spec::commit_next(rm));
        assert_eq!((all.len(), depth(&all)), (states, levels), "{n} resource managers");
    }
}

#[test]
fn the_handlers_reach_exactly_the_states_of_two_phase() {
    for variant in VARIANTS {
        for (n, states, levels) in TWO_PHASE {
            let (found, steps) = Model::new(variant, n).explore();
            assert_eq!((found.len(), depth(&found)), (states, levels), "{variant:?}, {n}");
            assert_eq!(found, reachable(spec::init(n), spec::next), "{variant:?}, {n}");
            for (before, after) in steps {
                let allowed = before == after || spec::next(&before).contains(&after);
                assert!(allowed, "{variant:?}: {before:?} to {after:?} is no action");
            }
        }
    }
}

/// TwoPhase implements TCommit, so the resource managers' states must also satisfy TCommit.
#[test]
fn the_handlers_refine_tcommit() {
    for variant in VARIANTS {
        for (n, states, levels) in COMMIT {
            let (_, steps) = Model::new(variant, n).explore();
            let mut successors: BTreeMap<Vec<Rm>, BTreeSet<Vec<Rm>>> = BTreeMap::new();
            for (before, after) in steps {
                let allowed =
                    before.rm == after.rm || spec::commit_next(&before.rm).contains(&after.rm);
                assert!(allowed, "{variant:?}: {:?} to {:?}", before.rm, after.rm);
                successors.entry(before.rm).or_default().insert(after.rm);
            }
            let next = |rm: &Vec<Rm>| successors.get(rm).into_iter().flatten().cloned().collect();
            let all = reachable(spec::init(n).rm, next);
            assert_eq!((all.len(), depth(&all)), (states, levels), "{variant:?}, {n}");
        }
    }
}
