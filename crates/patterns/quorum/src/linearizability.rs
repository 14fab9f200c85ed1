//! Checks whether a run is linearizable: whether the store behaved like a single copy, allowing for
//! failed and unfinished requests. A history with more than `MAX_CHECKED_OPS` operations is not
//! checked. That limit is in `lesson/src/kit/linearizability.rs`.

use super::chart::has_chart;
use super::history::{Entry, History, Outcome};
use super::message::OpKind;
use super::record::INITIAL_VERSION;
use super::text;
use crate::kit::history::{MAX_CHECKED_OPS, SHORT, judged, non_linearizable_ops};
use crate::lesson::text::{not_linearizable, too_long};
use crate::sim::linearizable::{Operation, Register, RegisterCall};
use crate::sim::sorted::sort_by_key;

/// An operation in the form that the linearizability checker takes, with versions mapped to
/// integers.
type RegisterOp = Operation<RegisterCall<u32>, Option<u32>>;
/// The integer that stands for the initial record in the linearizability checker's input.
const INITIAL_VALUE_ID: u32 = 0;

impl History {
    /// Checks that the history is linearizable. The error describes a small set of operations that
    /// has no valid order.
    ///
    /// Also returns `Ok` if the history is too large to check.
    /// [`within_limits`](History::within_limits) reports that case.
    pub fn linearizable(&self) -> Result<(), String> {
        // Skip the check unless an operation just completed, because an invocation cannot break
        // linearizability. Also skip a history that is too long: its prefix was checked earlier.
        if self.just_ended.is_none() || self.entries.len() > MAX_CHECKED_OPS {
            return Ok(());
        }
        let (entries, ops) = self.operations();
        let set = non_linearizable_ops(&Register { start: INITIAL_VALUE_ID }, &ops);
        let descriptions: Vec<String> = set.iter().map(|at| entries[*at].describe()).collect();
        if descriptions.is_empty() { Ok(()) } else { Err(not_linearizable(&descriptions)) }
    }

    /// Whether the whole history could be checked. The error names the limit that was reached.
    pub fn within_limits(&self) -> Result<(), String> {
        if self.entries.values().any(|entry| entry.returns_charts()) {
            return Err(text::unless::SEVERAL_CHARTS.to_string());
        }
        match self.entries.len() {
            count if count <= SHORT => Ok(()),
            count if count > MAX_CHECKED_OPS => Err(too_long(MAX_CHECKED_OPS)),
            _ => judged(&Register { start: INITIAL_VALUE_ID }, &self.operations().1),
        }
    }

    /// Returns the operations that matter for linearizability, sorted by invocation. The two lists
    /// are parallel: the first has the history entries, and the second has the same operations as
    /// input for the checker.
    fn operations(&self) -> (Vec<&Entry>, Vec<RegisterOp>) {
        let mut entries: Vec<&Entry> = self.entries.values().map(|entry| &**entry).collect();
        sort_by_key(&mut entries, |entry| entry.began);
        entries.retain(|entry| match (&entry.ended, entry.ask) {
            // An unanswered read and a write that was never sent constrain nothing.
            (None | Some((_, _, Outcome::Refused)), OpKind::Read) => false,
            (Some((_, _, Outcome::Refused)), OpKind::Write) => entry.version.is_some(),
            _ => !entry.returns_charts(),
        });
        // Values may repeat, so identify a read's result by its set of versions. Intern the sets as
        // integers, which compare quickly.
        let mut interned = vec![vec![INITIAL_VERSION.id()]];
        let mut intern = |versions: Vec<(u32, u16)>| {
            let known = interned.iter().position(|set| *set == versions);
            known.unwrap_or_else(|| {
                interned.push(versions);
                interned.len() - 1
            }) as u32
        };
        let ops = entries.iter().map(|entry| entry.operation(&mut intern)).collect();
        (entries, ops)
    }
}

impl Entry {
    /// Whether this read returned sibling charts. The check compares versions, so it cannot tell
    /// whether a single chart could have had all their entries.
    fn returns_charts(&self) -> bool {
        let Some((_, _, Outcome::Answered { copy, .. })) = &self.ended else { return false };
        copy.items().len() > 1 && has_chart(copy)
    }

    fn operation(&self, intern: &mut impl FnMut(Vec<(u32, u16)>) -> u32) -> RegisterOp {
        let call = match (self.ask, self.version) {
            (OpKind::Write, Some(version)) => RegisterCall::Write(intern(vec![version.id()])),
            // A write that has not been sent has no version, so no read can have seen it. Give it a
            // value that no read returns.
            (OpKind::Write, None) => RegisterCall::Write(u32::MAX),
            (OpKind::Read, _) => RegisterCall::Read,
        };
        let returned = match &self.ended {
            Some((position, _, Outcome::Saved)) => Some((*position, None)),
            Some((position, _, Outcome::Answered { copy, .. })) => {
                let versions = copy.items().iter().map(|item| item.version.id());
                Some((*position, Some(intern(versions.collect()))))
            }
            Some((_, _, Outcome::Refused)) | None => None,
        };
        Operation { call, invoked: self.began, returned }
    }

    fn describe(&self) -> String {
        let (returned, ended_at) = match &self.ended {
            Some((_, at, Outcome::Saved)) => (None, Some(*at)),
            Some((_, at, Outcome::Answered { copy, .. })) => (Some(copy), Some(*at)),
            Some((_, _, Outcome::Refused)) | None => (None, None),
        };
        text::broken::operation(returned, self.version, self.began_at, ended_at)
    }
}
