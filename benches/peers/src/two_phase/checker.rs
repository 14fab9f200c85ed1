//! TwoPhase for the product's own checker, as a protocol like any other.
//!
//! A message can arrive repeatedly, because the specification never removes one. A manager's
//! spontaneous actions are timers, which can fire at any moment. A manager cancels a timer once its
//! action is disabled, so that timers distinguish no more states than the specification does.
//!
//! This model does slightly more work than the specification: votes also reach a transaction
//! manager that has decided, where they have no effect.

use super::{Graph, Rm, Tm, TwoPhase, is_consistent};
use sim::protocol::{always_promised, no_check_limit};
use sim::{
    Checker, Context, DeliveryMode, GuaranteeCheck, GuaranteeScope, Input, NodeId, Protocol, Role,
    SearchOutcome, SortedSet, Span, Symmetry, When, World,
};
use std::convert::Infallible;
use std::fmt::{self, Debug, Display, Formatter};

const TM: NodeId = NodeId(0);
/// A zero delay, because time does not advance in a model checker.
const AT_ONCE: Span = Span(0);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The set is tmPrepared: the managers known to have prepared.
    Transaction(Tm, SortedSet<NodeId>),
    Resource(Rm),
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Prepared,
    Commit,
    Abort,
}

/// A manager's spontaneous action. For a resource manager, `Proceed` means prepare.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Choice {
    Proceed,
    Abort,
}

impl Display for Message {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        Debug::fmt(self, f)
    }
}

impl Display for Choice {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        Debug::fmt(self, f)
    }
}

impl Protocol for TwoPhase {
    type Node = Node;
    type Message = Message;
    type Timer = Choice;
    type Command = Infallible;
    type Note = Infallible;
    type History = ();

    fn cast(&self) -> Vec<Role> {
        let role = |id: u16| {
            let kind = if NodeId(id) == TM { "transaction manager" } else { "resource manager" };
            Role { code: id.to_string(), name: format!("{kind} {id}"), kind }
        };
        (0..=self.managers).map(role).collect()
    }

    fn boot(&self, me: NodeId, _before: Option<&Node>) -> Node {
        match me {
            TM => Node::Transaction(Tm::Init, SortedSet::new()),
            _ => Node::Resource(Rm::Working),
        }
    }

    fn step(&self, node: &mut Node, input: Input<Self>, io: &mut Context<'_, Self>) {
        match node {
            Node::Transaction(state, prepared) => self.transaction(state, prepared, input, io),
            Node::Resource(state) => resource(state, input, io),
        }
    }

    fn symmetry(&self, _commands: &[(NodeId, Infallible)]) -> Option<Symmetry<Self>> {
        Some(Symmetry {
            nodes: (1..=self.managers).map(NodeId).collect(),
            rename_node: |node, names| {
                if let Node::Transaction(_, prepared) = node {
                    names.rename_set(prepared);
                }
            },
            rename_message: |_, _| {},
            rename_timer: |_, _| {},
            rename_history: |_, _| {},
        })
    }

    fn guarantee_checks(&self) -> Vec<GuaranteeCheck<Self>> {
        let guarantee = |name, when, holds| {
            let scope = GuaranteeScope::World;
            GuaranteeCheck {
                name,
                about: "",
                when,
                scope,
                check_promised: always_promised,
                holds,
                check_limit: no_check_limit,
            }
        };
        vec![
            guarantee("consistent", When::Always, |_, world| to_result(is_consistent(rms(world)))),
            guarantee("all commit", When::Sometimes, |_, world| {
                to_result(rms(world).all(|rm| rm == Rm::Committed))
            }),
            guarantee("all abort", When::Sometimes, |_, world| {
                to_result(rms(world).all(|rm| rm == Rm::Aborted))
            }),
        ]
    }
}

impl TwoPhase {
    fn transaction(
        &self,
        state: &mut Tm,
        prepared: &mut SortedSet<NodeId>,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let message = match input {
            Input::Boot => return io.arm(Choice::Abort, AT_ONCE),
            Input::Message { from, .. } if *state == Tm::Init => {
                prepared.insert(from);
                if prepared.len() == usize::from(self.managers) {
                    io.arm(Choice::Proceed, AT_ONCE);
                }
                return;
            }
            Input::Timer(Choice::Proceed) => {
                *state = Tm::Committed;
                Message::Commit
            }
            Input::Timer(Choice::Abort) => {
                *state = Tm::Aborted;
                Message::Abort
            }
            _ => return,
        };
        cancel_timers(io);
        (1..=self.managers).for_each(|rm| io.send(NodeId(rm), message));
    }
}

fn resource(state: &mut Rm, input: Input<TwoPhase>, io: &mut Context<'_, TwoPhase>) {
    *state = match input {
        Input::Boot => {
            io.arm(Choice::Proceed, AT_ONCE);
            return io.arm(Choice::Abort, AT_ONCE);
        }
        Input::Timer(Choice::Proceed) => {
            io.send(TM, Message::Prepared);
            Rm::Prepared
        }
        Input::Message { message: Message::Commit, .. } => Rm::Committed,
        _ => Rm::Aborted,
    };
    cancel_timers(io);
}

/// Cancels all spontaneous actions of a manager.
fn cancel_timers(io: &mut Context<'_, TwoPhase>) {
    io.disarm(Choice::Proceed);
    io.disarm(Choice::Abort);
}

fn rms(world: &World<TwoPhase>) -> impl Iterator<Item = Rm> + Clone {
    world.slots().iter().filter_map(|slot| match slot.node {
        Node::Resource(state) => Some(state),
        Node::Transaction(..) => None,
    })
}

/// Converts `holds` to a guarantee result. The error has no message, to avoid formatting one in
/// every state.
fn to_result(holds: bool) -> Result<(), String> {
    if holds { Ok(()) } else { Err(String::new()) }
}

/// Explores all reachable states, breadth first.
pub fn explore(managers: u16) -> Graph {
    graph(&checker(managers).explore(&[]))
}

/// Explores the reachable states with symmetry reduction.
pub fn explore_reduced(managers: u16) -> Graph {
    graph(&checker(managers).explore_reduced(&[]))
}

fn checker(managers: u16) -> Checker<TwoPhase> {
    let plain = Checker::new(TwoPhase { managers }, Vec::new());
    Checker { delivery_mode: DeliveryMode::Redeliverable, states_max: u32::MAX, ..plain }
}

fn graph(found: &SearchOutcome<TwoPhase>) -> Graph {
    assert!(found.complete && found.violation.is_none(), "{:?}", found.violation);
    assert_eq!(found.reached_sometimes_guarantees.len(), 2, "all can commit, and all can abort");
    Graph { states: found.states, levels: found.depth + 1 }
}
