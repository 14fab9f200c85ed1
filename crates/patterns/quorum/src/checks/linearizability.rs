//! Checks whether a run is linearizable: whether the store behaved like a single copy, allowing for
//! failed and unfinished requests. A history with more than `MAX_CHECKED_OPS` requests is not
//! checked. That limit is in `lesson/src/kit/linearizability.rs`.
//!
//! An add is a read and then a write, and both take effect between its start and its end. Other
//! writes may come between the two, so a single copy can lose one of two overlapping adds too.
//! A single copy never returns siblings, so a read that does is a violation.

use super::history::{Entry, History, Outcome};
use super::violations::broken;
use crate::engine::message::OpKind;
use crate::engine::record::{Copy, INITIAL_VALUE, INITIAL_VERSION, Version};
use lesson::kit::history::{
    ALWAYS_CHECKABLE_OPS, MAX_CHECKED_OPS, check_step_limit, non_linearizable_ops,
};
use lesson::text::{history_too_long_reason, not_linearizable_reason};
use sim::Time;
use sim::linearizable::{Model, Operation, Register, RegisterCall};
use sim::sorted::{SortedSet, sort_by_key};

/// An operation in the form that the linearizability checker takes, with versions mapped to
/// integers.
type RegisterOp = Operation<Call, Option<u32>>;
/// The register, whose initial record has the integer 0.
const REGISTER: Register<u32> = Register { initial_value: 0 };

#[derive(Clone)]
struct Call {
    access: RegisterCall<u32>,
    /// The logical start time of the add to which this call belongs.
    add: Option<u32>,
}

/// The sequential specification: a register on which no add reads after its own write.
struct SingleCopy;

impl Model for SingleCopy {
    /// The register's value, and the adds that have written.
    type State = (u32, SortedSet<u32>);
    type Call = Call;
    type Answer = Option<u32>;

    fn initial_state(&self) -> Self::State {
        (REGISTER.initial_value, SortedSet::new())
    }

    fn step(&self, (value, written): &Self::State, call: &Call) -> (Self::State, Option<u32>) {
        let (value, answer) = REGISTER.step(value, &call.access);
        let is_too_late = call.add.is_some_and(|add| written.contains(&add));
        let mut written = written.clone();
        written.extend(call.add.filter(|_| !self.is_read_only(call)));
        ((value, written), answer.filter(|_| !is_too_late))
    }

    fn could_cause(&self, call: &Call, answer: &Option<u32>) -> bool {
        REGISTER.could_cause(&call.access, answer)
    }

    fn is_read_only(&self, call: &Call) -> bool {
        REGISTER.is_read_only(&call.access)
    }
}

/// One read or write of a request.
#[derive(Copy, Clone)]
struct Access<'h> {
    request: &'h Entry,
    /// The result, if this is a read.
    read: Option<&'h Copy>,
    is_in_add: bool,
}

impl History {
    /// Checks that the history is linearizable. The error describes a small set of operations that
    /// has no valid order.
    ///
    /// Also returns `Ok` if the history is too large to check.
    /// [`within_limits`](History::within_limits) reports that case.
    pub(crate) fn linearizable(&self) -> Result<(), String> {
        // Skip the check unless an operation just completed, because an invocation cannot break
        // linearizability. Also skip a history that is too long: its prefix was checked earlier.
        if self.just_ended.is_none() || self.entries.len() > MAX_CHECKED_OPS {
            return Ok(());
        }
        let accesses = self.accesses();
        let set = non_linearizable_ops(&SingleCopy, &operations(&accesses));
        let descriptions: Vec<String> = set.iter().map(|at| accesses[*at].describe()).collect();
        if descriptions.is_empty() { Ok(()) } else { Err(not_linearizable_reason(&descriptions)) }
    }

    /// Whether the whole history could be checked. The error names the limit that was reached.
    pub(crate) fn within_limits(&self) -> Result<(), String> {
        match self.entries.len() {
            count if count + self.read_by_adds.len() <= ALWAYS_CHECKABLE_OPS => Ok(()),
            count if count > MAX_CHECKED_OPS => Err(history_too_long_reason(MAX_CHECKED_OPS)),
            _ => check_step_limit(&SingleCopy, &operations(&self.accesses())),
        }
    }

    /// Returns the reads and writes that matter for linearizability, sorted by invocation.
    fn accesses(&self) -> Vec<Access<'_>> {
        let mut accesses = self.binding_reads();
        for (op, request) in self.entries().filter(|(_, it)| it.ask == OpKind::Write) {
            // A write that has failed before it was sent constrains nothing.
            if request.version.is_some() || request.ended.is_none() {
                let is_in_add = self.read_by_adds.contains_key(&op);
                accesses.push(Access { request, read: None, is_in_add });
            }
        }
        sort_by_key(&mut accesses, |it| (it.request.began, it.read.is_none()));
        accesses
    }

    /// Returns the reads that a single copy must explain. An unconfirmed add may never have
    /// happened, so its read counts only if another of these reads has returned its chart.
    fn binding_reads(&self) -> Vec<Access<'_>> {
        let reads = self.all_reads();
        let (mut binding, mut unconfirmed): (Vec<_>, Vec<_>) =
            reads.into_iter().partition(|read| read.request.latency().is_some());
        let mut accesses = Vec::new();
        while let Some(read) = binding.pop() {
            let (request, copy) = (read.request, read.copy);
            let is_seen =
                |add: &Entry| copy.items().iter().any(|it| Some(it.version) == add.version);
            binding.extend(unconfirmed.extract_if(.., |add| is_seen(add.request)));
            accesses.push(Access { request, read: Some(copy), is_in_add: read.is_in_add() });
        }
        accesses
    }
}

/// Returns `accesses` as input for the checker.
fn operations<'h>(accesses: &[Access<'h>]) -> Vec<RegisterOp> {
    // Values may repeat, and so may versions if a rule is off, so identify a read's result by both.
    // Intern the results as integers, which compare quickly.
    let mut interned = vec![vec![(INITIAL_VERSION, INITIAL_VALUE)]];
    let mut intern = |versions: Vec<(Version, &'h str)>| {
        let known = interned.iter().position(|set| *set == versions);
        known.unwrap_or_else(|| {
            interned.push(versions);
            interned.len() - 1
        }) as u32
    };
    accesses.iter().map(|access| access.operation(&mut intern)).collect()
}

impl<'h> Access<'h> {
    /// Returns the logical and the simulated time at which the request succeeded.
    fn success(&self) -> Option<(u32, Time)> {
        let (position, at, outcome) = self.request.ended.as_ref()?;
        (*outcome != Outcome::Refused).then_some((*position, *at))
    }

    fn operation(&self, intern: &mut impl FnMut(Vec<(Version, &'h str)>) -> u32) -> RegisterOp {
        let end = self.success().map(|(position, _)| position);
        let (access, response) = match self.read {
            Some(copy) => {
                let items = copy.items().iter().map(|it| (it.version, it.value.as_str()));
                let result = intern(items.collect());
                // An unconfirmed add sets its read no deadline.
                (RegisterCall::Read, Some((end.unwrap_or(u32::MAX), Some(result))))
            }
            None => {
                // A write that has not been sent has no version, so no read can have seen it. Give
                // it a value that no read returns.
                let text = self.request.value.as_str();
                let value = self.request.version.map_or(u32::MAX, |it| intern(vec![(it, text)]));
                (RegisterCall::Write(value), end.map(|position| (position, None)))
            }
        };
        let invocation_index = self.request.began;
        Operation {
            call: Call { access, add: self.is_in_add.then_some(invocation_index) },
            invocation_index,
            response,
        }
    }

    fn describe(&self) -> String {
        let ended_at = self.success().map(|(_, at)| at);
        broken::operation(self.read, self.request.version, self.request.began_at, ended_at)
    }
}
