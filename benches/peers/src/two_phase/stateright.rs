//! TwoPhase for Stateright: the variables and the actions of the specification, one to one.
//!
//! The state has the same layout as in Stateright's own example.

use super::{Graph, Rm, Tm, TwoPhase, is_consistent};
use stateright::{Checker, Model, Property, RewritePlan};
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    rms: Vec<Rm>,
    tm: Tm,
    /// tmPrepared: whether each resource manager is known to have prepared.
    prepared: Vec<bool>,
    messages: BTreeSet<Message>,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    Prepared(usize),
    Commit,
    Abort,
}

/// The actions, named as in the specification.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Action {
    TmCommit,
    TmAbort,
    TmRcvPrepared(usize),
    RmPrepare(usize),
    RmChooseToAbort(usize),
    RmRcvCommitMsg(usize),
    RmRcvAbortMsg(usize),
}

impl Model for TwoPhase {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let managers = usize::from(self.managers);
        vec![State {
            rms: vec![Rm::Working; managers],
            tm: Tm::Init,
            prepared: vec![false; managers],
            messages: BTreeSet::new(),
        }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let is_open = state.tm == Tm::Init;
        let is_sent = |message| state.messages.contains(&message);
        let mut add_if = |action, is_enabled: bool| actions.extend(is_enabled.then_some(action));
        add_if(Action::TmCommit, is_open && state.prepared.iter().all(|prepared| *prepared));
        add_if(Action::TmAbort, is_open);
        let (commit, abort) = (is_sent(Message::Commit), is_sent(Message::Abort));
        for (rm, now) in state.rms.iter().enumerate() {
            add_if(Action::TmRcvPrepared(rm), is_open && is_sent(Message::Prepared(rm)));
            add_if(Action::RmPrepare(rm), *now == Rm::Working);
            add_if(Action::RmChooseToAbort(rm), *now == Rm::Working);
            add_if(Action::RmRcvCommitMsg(rm), commit);
            add_if(Action::RmRcvAbortMsg(rm), abort);
        }
    }

    fn next_state(&self, before: &State, action: Action) -> Option<State> {
        let mut state = before.clone();
        match action {
            Action::TmCommit => {
                state.tm = Tm::Committed;
                state.messages.insert(Message::Commit);
            }
            Action::TmAbort => {
                state.tm = Tm::Aborted;
                state.messages.insert(Message::Abort);
            }
            Action::TmRcvPrepared(rm) => state.prepared[rm] = true,
            Action::RmPrepare(rm) => {
                state.rms[rm] = Rm::Prepared;
                state.messages.insert(Message::Prepared(rm));
            }
            Action::RmRcvCommitMsg(rm) => state.rms[rm] = Rm::Committed,
            Action::RmChooseToAbort(rm) | Action::RmRcvAbortMsg(rm) => {
                state.rms[rm] = Rm::Aborted;
            }
        }
        Some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![
            Property::always("consistent", |_, state: &State| {
                is_consistent(state.rms.iter().copied())
            }),
            Property::sometimes("all commit", |_, state: &State| {
                state.rms.iter().all(|rm| *rm == Rm::Committed)
            }),
            Property::sometimes("all abort", |_, state: &State| {
                state.rms.iter().all(|rm| *rm == Rm::Aborted)
            }),
        ]
    }
}

/// Explores all reachable states, breadth first and on one thread.
pub fn explore(managers: u16) -> Graph {
    let checker = TwoPhase { managers }.checker().threads(1).spawn_bfs().join();
    checker.assert_properties();
    let number = |count: usize| u32::try_from(count).expect("fewer than four thousand million");
    Graph { states: number(checker.unique_state_count()), levels: number(checker.max_depth()) }
}

/// Explores the reachable states with symmetry reduction, and returns their number. Stateright
/// reduces only in its depth-first search.
pub fn explore_reduced(managers: u16, representative: fn(&State) -> State) -> u32 {
    let builder = TwoPhase { managers }.checker().threads(1).symmetry_fn(representative);
    let checker = builder.spawn_dfs().join();
    checker.assert_properties();
    u32::try_from(checker.unique_state_count()).expect("fewer than four thousand million")
}

impl State {
    /// Sorts the managers by their own state, as Stateright's example does. Some symmetric states
    /// remain distinct.
    pub fn sorted_as_in_example(&self) -> State {
        self.rewritten(&RewritePlan::from_values_to_sort(&self.rms))
    }

    /// Sorts the managers by everything that the state records about them, which gives the maximal
    /// reduction.
    pub fn sorted_fully(&self) -> State {
        let has_voted = |rm| self.messages.contains(&Message::Prepared(rm));
        let all = (0..self.rms.len()).map(|rm| (self.rms[rm], self.prepared[rm], has_voted(rm)));
        self.rewritten(&RewritePlan::from_values_to_sort(&all.collect::<Vec<_>>()))
    }

    fn rewritten<S>(&self, plan: &RewritePlan<usize, S>) -> State {
        let mut state = State { messages: BTreeSet::new(), ..self.clone() };
        for rm in 0..self.rms.len() {
            let to = plan.rewrite(&rm);
            (state.rms[to], state.prepared[to]) = (self.rms[rm], self.prepared[rm]);
        }
        state.messages.extend(self.messages.iter().map(|message| match message {
            Message::Prepared(rm) => Message::Prepared(plan.rewrite(rm)),
            Message::Commit | Message::Abort => *message,
        }));
        state
    }
}
