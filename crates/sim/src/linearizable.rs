//! Checks whether a history of operations is linearizable. If not, spends a limited effort on
//! finding a minimal set of operations that proves it. The limits on a history's length and on
//! search steps are in `crates/lesson/src/kit/linearizability.rs`.
//!
//! The search is due to Wing and Gong (1993). It repeatedly picks a remaining operation and applies
//! it to a sequential model of the object. An operation can be picked only if no other remaining
//! one returned before it was invoked.
//!
//! A configuration consists of the model's state and the operations that have been picked so far.
//! Following Lowe (2017), visited configurations are memoized, so no dead end is explored twice.

mod register;

pub use register::{Register, RegisterCall};

use super::sorted::SortedSet;
use crate::sorted::sort_by_key;
use std::collections::BTreeSet;

/// The sequential specification of an object.
pub trait Model {
    /// The object's state.
    type State: Clone + Ord;
    /// A request to the object.
    type Call: Clone;
    /// The object's response.
    type Answer: Clone + PartialEq;

    /// Returns the initial state.
    fn initial_state(&self) -> Self::State;
    /// Returns the state after `call`, and the correct answer.
    fn step(&self, state: &Self::State, call: &Self::Call) -> (Self::State, Self::Answer);
    /// Whether `call` could be the cause of another operation's `answer`. For example, a write
    /// explains a read that returns the written value. The search skips a call with an unknown
    /// outcome unless it explains some answer in the history. Returning `true` is always correct,
    /// only slower.
    fn could_cause(&self, _call: &Self::Call, _answer: &Self::Answer) -> bool {
        true
    }
    /// Whether `call` is read-only in every state. Knowing this makes the search much faster.
    /// Returning `false` is always correct, only slower.
    fn is_read_only(&self, _call: &Self::Call) -> bool {
        false
    }
}

/// An invocation and its response, if any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation<C, A> {
    /// The request.
    pub call: C,
    /// The invocation's position in the order of all invocations and responses.
    pub invocation_index: u32,
    /// The response's position and its answer. `None` if it is unknown whether the call took
    /// effect.
    pub response: Option<(u32, A)>,
}

/// The result of a linearizability check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some sequential order explains every answer.
    Linearizable,
    /// The history is not linearizable. Holds the indices of some operations that have no valid
    /// order, no matter when or whether the others took effect. This set is minimal, unless
    /// minimizing ran out of steps.
    NotLinearizable(Vec<usize>),
    /// The search reached its step limit without a result.
    Unknown,
}

/// A history of operations on `M`.
pub type History<M> = [Operation<<M as Model>::Call, <M as Model>::Answer>];

/// Checks whether `history` is linearizable, in at most `bound` steps. Minimizing a counterexample
/// may take up to 5 × `bound` further steps. If those steps run out, the counterexample is valid
/// but may not be minimal.
pub fn check_linearizable<M: Model>(model: &M, history: &History<M>, bound: u32) -> Verdict {
    if history.len() <= bound as usize && is_valid_sequential(model, history) {
        return Verdict::Linearizable;
    }
    let keep_all = vec![true; history.len()];
    let mut steps_left = bound;
    match is_linearizable(model, history, &keep_all, &mut steps_left) {
        Some(true) => Verdict::Linearizable,
        Some(false) => Verdict::NotLinearizable(minimize(model, history, bound.saturating_mul(5))),
        None => Verdict::Unknown,
    }
}

/// Fast path: whether no calls overlap and every answer is correct, so that no search is needed.
fn is_valid_sequential<M: Model>(model: &M, history: &History<M>) -> bool {
    let (mut state, mut last_return) = (model.initial_state(), None);
    history.iter().all(|op| {
        let Some((returned, observed)) = &op.response else { return false };
        let is_next = Some(op.invocation_index) > last_return;
        let (after, answer) = model.step(&state, &op.call);
        (state, last_return) = (after, Some(*returned));
        is_next && answer == *observed
    })
}

/// Whether the `kept` operations are linearizable, given that every other operation may have taken
/// effect at any time or never. Returns `None` if `steps_left` runs out.
fn is_linearizable<M: Model>(
    model: &M,
    history: &History<M>,
    kept: &[bool],
    steps_left: &mut u32,
) -> Option<bool> {
    let answers = || {
        let kept = history.iter().zip(kept).filter(|(_, kept)| **kept);
        kept.filter_map(|(op, _)| op.response.as_ref().map(|(_, answer)| answer))
    };
    let explains = |call| answers().any(|answer| model.could_cause(call, answer));
    let mut ops: Vec<Operation<M::Call, M::Answer>> = Vec::with_capacity(history.len());
    for (op, kept) in history.iter().zip(kept) {
        let returned = op.response.as_ref().filter(|_| *kept);
        if returned.is_some() || explains(&op.call) {
            let (call, invocation_index) =
                (op.call.clone(), if *kept { op.invocation_index } else { 0 });
            ops.push(Operation { call, invocation_index, response: returned.cloned() });
        }
    }
    sort_by_key(&mut ops, |op| op.invocation_index);
    // A segment may have several valid orders that end in different states. Carry all of those
    // states into the next segment.
    let mut states = SortedSet::from([model.initial_state()]);
    for ops in segments(&ops) {
        let mut after = SortedSet::new();
        for state in states {
            let mut search =
                Search { model, ops, visited: BTreeSet::new(), steps_left: &mut *steps_left };
            after.extend(search.run(state)?);
        }
        states = after;
    }
    Some(!states.is_empty())
}

/// Splits operations, sorted by invocation, at quiescent points, where no operation is pending. A
/// linearization of the whole history is a concatenation of linearizations of the segments.
fn segments<C, A>(ops: &[Operation<C, A>]) -> impl Iterator<Item = &[Operation<C, A>]> {
    let mut remaining = ops;
    std::iter::from_fn(move || {
        let mut open_until = 0;
        let is_cut = |(at, op): (usize, &Operation<C, A>)| {
            let is_cut = at > 0 && op.invocation_index > open_until;
            open_until = open_until.max(op.response.as_ref().map_or(u32::MAX, |(at, _)| *at));
            is_cut
        };
        let cut = remaining.iter().enumerate().position(is_cut).unwrap_or(remaining.len());
        let (segment, rest) = remaining.split_at(cut);
        remaining = rest;
        (!segment.is_empty()).then_some(segment)
    })
}

struct Search<'s, M: Model> {
    model: &'s M,
    ops: &'s [Operation<M::Call, M::Answer>],
    /// Visited configurations, each as a bit set of the linearized operations and the model's
    /// state. This is a B-tree rather than a `SortedSet`, because a long search inserts many
    /// thousands in no particular order.
    visited: BTreeSet<(Vec<u64>, M::State)>,
    steps_left: &'s mut u32,
}

impl<M: Model> Search<'_, M> {
    /// Returns the final states of all linearizations of `ops` that start in `state`, or `None` if
    /// the step budget runs out.
    fn run(&mut self, state: M::State) -> Option<SortedSet<M::State>> {
        if let [Operation { call, response: Some((_, seen)), .. }] = self.ops {
            // Fast path: most calls overlap no other call, so there is only one order.
            *self.steps_left = self.steps_left.checked_sub(1)?;
            let (after, answer) = self.model.step(&state, call);
            return Some((answer == *seen).then_some(after).into_iter().collect());
        }
        let words = self.ops.len().div_ceil(64);
        let mut final_states = SortedSet::new();
        let mut stack = vec![(vec![0_u64; words], state)];
        while let Some((taken, state)) = stack.pop() {
            let (next, finished) = self.candidates(&taken);
            if finished {
                final_states.insert(state.clone());
            }
            let mut branches = Vec::new();
            for at in next {
                *self.steps_left = self.steps_left.checked_sub(1)?;
                let op = &self.ops[at];
                let (after, answer) = self.model.step(&state, &op.call);
                if op.response.as_ref().is_some_and(|(_, seen)| *seen != answer) {
                    continue;
                }
                let mut taken = taken.clone();
                taken[at / 64] |= 1 << (at % 64);
                if op.response.is_some() && self.model.is_read_only(&op.call) {
                    // If a read-only call gets the right answer here, linearize it now and skip the
                    // alternatives. It changes no state, so this rules out no valid order.
                    //
                    // A write of the current value cannot take this shortcut. It may be needed
                    // later, to restore that value after another write.
                    branches = vec![(taken, after)];
                    break;
                }
                branches.push((taken, after));
            }
            // Last in, first out: push in reverse so that the earliest call is tried first.
            for branch in branches.into_iter().rev() {
                if self.visited.insert(branch.clone()) {
                    stack.push(branch);
                }
            }
        }
        Some(final_states)
    }

    /// Returns the indices of the operations that may be linearized next, and whether all
    /// operations that returned are already linearized. `taken` is the bit set of those linearized
    /// so far.
    fn candidates(&self, taken: &[u64]) -> (Vec<usize>, bool) {
        let mut first_return = u32::MAX;
        let mut next = Vec::new();
        let mut finished = true;
        for (at, op) in self.ops.iter().enumerate() {
            if taken[at / 64] >> (at % 64) & 1 == 1 {
                continue;
            }
            if op.invocation_index > first_return {
                break;
            }
            if let Some((returned, _)) = op.response {
                first_return = first_return.min(returned);
                finished = false;
            }
            next.push(at);
        }
        next.retain(|at| self.ops[*at].invocation_index < first_return);
        (next, finished)
    }
}

/// Looks for a small set of operations that is not linearizable, in at most `steps_left` steps.
///
/// First removes operations one at a time to get a minimal set. A different set may be smaller
/// still, so it then tries every subset of size 1, 2 and so on. Gives up at the first size that has
/// more than `SUBSETS_MAX` subsets.
fn minimize<M: Model>(model: &M, history: &History<M>, mut steps_left: u32) -> Vec<usize> {
    let mut broken =
        |kept: &[bool]| is_linearizable(model, history, kept, &mut steps_left) == Some(false);
    let mut kept = vec![true; history.len()];
    for at in 0..history.len() {
        kept[at] = false;
        if !broken(&kept) {
            kept[at] = true;
        }
    }
    let mut best: Vec<usize> = (0..kept.len()).filter(|at| kept[*at]).collect();
    const SUBSETS_MAX: u64 = 2_000;
    let count = history.len() as u64;
    for size in 1..best.len() {
        let sets = (0..size as u64).fold(1_u64, |sets, k| sets.saturating_mul(count - k) / (k + 1));
        if sets > SUBSETS_MAX {
            break;
        }
        if let Some(found) = find_subset(history.len(), size, &mut broken) {
            best = found;
            break;
        }
    }
    best
}

/// Returns the first subset of `0..count`, in lexicographic order, that has `size` elements and
/// satisfies `broken`.
fn find_subset(
    count: usize,
    size: usize,
    broken: &mut dyn FnMut(&[bool]) -> bool,
) -> Option<Vec<usize>> {
    let mut chosen: Vec<usize> = (0..size).collect();
    loop {
        let mut kept = vec![false; count];
        chosen.iter().for_each(|at| kept[*at] = true);
        if broken(&kept) {
            return Some(chosen);
        }
        let pivot = (0..size).rev().find(|k| chosen[*k] < count - size + k)?;
        chosen[pivot] += 1;
        for k in pivot + 1..size {
            chosen[k] = chosen[k - 1] + 1;
        }
    }
}

pub mod oracle;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::uniform_below;

    /// Asserts the verdict for a history written as comma-separated operations. `w1 0-3` is a write
    /// of 1 that is invoked at time 0 and returns at time 3. `r1 2-5` is a read that saw 1. `w1 0-`
    /// never returned.
    fn check(text: &str, expected: Verdict) {
        let op = |line: &str| {
            let (call, span) = line.split_once(' ').unwrap();
            let (from, to) = span.split_once('-').unwrap();
            let value: u8 = call[1..].parse().unwrap();
            let (call, answer) = match &call[..1] {
                "w" => (RegisterCall::Write(value), None),
                _ => (RegisterCall::Read, Some(value)),
            };
            let response = to.parse().ok().map(|to: u32| (to, answer));
            Operation { call, invocation_index: from.parse().unwrap(), response }
        };
        let history: Vec<_> = text.split(", ").map(op).collect();
        assert_eq!(
            check_linearizable(&Register { initial_value: 0 }, &history, 100_000),
            expected,
            "{text}"
        );
    }

    #[test]
    fn registers() {
        use Verdict::{Linearizable, NotLinearizable};
        check("w1 1-2, r1 3-4", Linearizable);
        check("w1 1-2, r0 3-4", NotLinearizable(vec![0, 1]));
        check("w1 1-6, r1 2-3, r0 4-5", NotLinearizable(vec![1, 2]));
        check("w1 1-6, r0 2-3, r1 4-5", Linearizable);
        check("w1 1-, r0 2-3, r1 4-5, r1 6-7", Linearizable);
        check("w1 1-, r1 2-3, r0 4-5", NotLinearizable(vec![1, 2]));
        check("w1 1-2, w2 3-12, r2 4-5, r1 6-7, r2 8-9", NotLinearizable(vec![2, 3, 4]));
        check("w1 1-4, w2 2-3, r1 5-6, r2 7-8", NotLinearizable(vec![1, 2, 3]));
        check("r7 1-2", NotLinearizable(vec![0]));
        check("w1 1-4, w2 2-3, r1 5-6, r1 7-8", Linearizable);
        // The second write of 1 would change nothing if linearized before the write of 2. It must
        // come after that write, or the read could not see 1.
        check("w1 0-1, w2 2-5, w1 3-6, r1 7-8", Linearizable);
        check("w0 1-4, w1 2-3, r0 5-6", Linearizable);
    }

    #[test]
    fn register_verdicts_match_brute_force() {
        let call = |rng: &mut _| match uniform_below(rng, 5) {
            0..3 => RegisterCall::Read,
            _ => RegisterCall::Write(uniform_below(rng, 3) as u8),
        };
        let (yes, no) =
            oracle::assert_matches_brute_force(&Register { initial_value: 0 }, call, 4_000);
        assert!(yes > 1_000 && no > 200, "{yes} have an order, {no} have none");
    }

    #[test]
    fn reaching_the_step_limit_gives_unknown() {
        let write = |value: u8| Operation {
            call: RegisterCall::Write(value),
            invocation_index: 1,
            response: Some((100, None)),
        };
        let mut history: Vec<_> = (1..12).map(write).collect();
        let (invocation_index, response) = (200, Some((201, Some(77))));
        history.push(Operation { call: RegisterCall::Read, invocation_index, response });
        assert_eq!(
            check_linearizable(&Register { initial_value: 0 }, &history, 50),
            Verdict::Unknown
        );
    }
}
