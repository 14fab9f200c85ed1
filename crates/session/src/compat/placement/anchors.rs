//! Finds the events of a changed run that correspond to an event of the chapter's own run.
//!
//! An event is located by the latest command or fault before it, and by counting the events of its
//! kind from there. An anchor proves nothing about a part's text, which the pattern has to check.

use crate::lesson::MessageRole;
use crate::run::Trace;
use crate::run::fault_kinds::FaultKind;
use crate::run::trace::RecordKind;
use crate::sim::sorted::sort_by_key;
use std::ops::Range;

/// Maximum number of events of one kind that count as a round, such as the votes on a transfer.
const ROUND_MAX: usize = 8;
/// Maximum number of candidates for one part.
const CANDIDATES_MAX: usize = 32;

/// The kind of an event, without its node and numbers.
#[derive(PartialEq)]
enum Signature {
    Fault(FaultKind),
    Fact(&'static str),
    /// An event without notes: its kind, its message's role, and its first line of pseudocode.
    Step(RecordKind, Option<(MessageRole, bool)>, Option<u8>),
}

impl Signature {
    fn of(trace: &Trace, event: u32) -> Signature {
        let record = trace.record(event);
        if let Some(kind) = trace.fault_kind(event) {
            return Signature::Fault(kind);
        }
        if let Some(note) = record.notes.iter().find(|note| !note.fact.is_empty()) {
            return Signature::Fact(note.fact);
        }
        let message = record.message.map(|id| &trace.letters[id as usize]);
        let role = message.map(|message| (message.look, message.is_routine));
        Signature::Step(record.kind, role, record.lines.numbers().next())
    }

    fn matches(&self, trace: &Trace, event: u32) -> bool {
        match self {
            Signature::Fact(fact) => trace.record(event).notes.iter().any(|it| it.fact == *fact),
            _ => *self == Signature::of(trace, event),
        }
    }

    fn events(&self, trace: &Trace, range: Range<u32>) -> Vec<u32> {
        range.filter(|event| self.matches(trace, *event)).collect()
    }
}

/// A chapter's own run, and a changed one.
pub(super) struct Runs<'t> {
    pub own: &'t Trace,
    pub changed: &'t Trace,
}

impl Runs<'_> {
    /// Returns the events of the changed run that may stand for `event`, the most likely first.
    /// `later` has the events of the later parts, whose commands and faults are never passed.
    pub fn candidates(&self, event: u32, later: &[u32]) -> Vec<u32> {
        let Runs { own, changed } = *self;
        if event <= own.opening {
            return vec![changed.opening];
        }
        let from = self.latest_intervention(event);
        let Some(start) = self.counterpart(from) else { return Vec::new() };
        if from == event {
            return vec![start];
        }
        let ends = later.iter().map(|it| self.latest_intervention(*it)).filter(|it| *it > event);
        let end = ends.clone().filter_map(|it| self.counterpart(it)).find(|it| *it > start);
        let signature = Signature::of(own, event);
        let theirs = signature.events(own, from..ends.min().unwrap_or(own.last() + 1));
        let mut ours = signature.events(changed, start..end.unwrap_or(changed.last() + 1));
        let Some(best) = self.same_turn(event, &theirs, &ours) else { return Vec::new() };
        let is_elsewhere = |other: u32| code(changed, other) != code(own, event);
        sort_by_key(&mut ours, |it| (*it != best, is_elsewhere(*it), it.abs_diff(best)));
        ours.truncate(CANDIDATES_MAX);
        ours
    }

    /// Returns the event of `ours` that has the place of `event` in `theirs`. The last of a round
    /// stays the last. Otherwise, events are counted at the same node if there are any.
    fn same_turn(&self, event: u32, theirs: &[u32], ours: &[u32]) -> Option<u32> {
        if (2..=ROUND_MAX).contains(&theirs.len()) && theirs.last() == Some(&event) {
            return ours.last().copied();
        }
        let at_node = |trace: &Trace, events: &[u32]| -> Vec<u32> {
            let is_there = |other: &u32| code(trace, *other) == code(self.own, event);
            events.iter().copied().filter(is_there).collect()
        };
        let local = same_position(event, &at_node(self.own, theirs), &at_node(self.changed, ours));
        local.or_else(|| same_position(event, theirs, ours))
    }

    /// Returns the latest command or fault of the chapter's run up to `event`, or else its start.
    fn latest_intervention(&self, event: u32) -> u32 {
        (0..=event).rfind(|it| is_intervention(self.own, *it)).unwrap_or(0)
    }

    /// Returns the event at which the changed run has the chapter's command or fault at `event`.
    fn counterpart(&self, event: u32) -> Option<u32> {
        let Runs { own, changed } = *self;
        if event == 0 {
            return Some(0);
        }
        let among = |is_alike: &dyn Fn(&Trace, u32) -> bool| {
            let [theirs, ours] = [own, changed].map(|trace| -> Vec<u32> {
                let all = (0..=trace.last()).filter(|it| is_intervention(trace, *it));
                all.filter(|it| is_alike(trace, *it)).collect()
            });
            let is_last = theirs.len() > 1 && theirs.last() == Some(&event);
            if is_last { ours.last().copied() } else { same_position(event, &theirs, &ours) }
        };
        // An adapted script may name other nodes, and a command may have another outcome.
        let signature = Signature::of(own, event);
        among(&|trace, other| description(trace, other) == description(own, event))
            .or_else(|| among(&|trace, other| signature.matches(trace, other)))
    }
}

/// Returns the element of `ours` with the index of `event` in `theirs`, or else the last one.
fn same_position(event: u32, theirs: &[u32], ours: &[u32]) -> Option<u32> {
    let index = theirs.iter().position(|other| *other == event)?;
    ours.get(index).or(ours.last()).copied()
}

fn is_intervention(trace: &Trace, event: u32) -> bool {
    let record = trace.record(event);
    record.act.is_some() && matches!(record.kind, RecordKind::Command | RecordKind::Fault)
}

fn description(trace: &Trace, event: u32) -> Option<&str> {
    Some(&trace.acts[trace.record(event).act? as usize].text)
}

/// Returns the code of the node at which `event` happens.
pub(super) fn code(trace: &Trace, event: u32) -> Option<&str> {
    Some(&trace.cast[trace.record(event).node?.index()].code)
}
