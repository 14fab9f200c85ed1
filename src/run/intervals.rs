//! What lasted at nodes, and where two of what only one may have were there at once.
//!
//! ```text
//! A   ├──── holds, 33 ────────┤
//! B                     ├─────▒────── holds, 34 ────┤      ▒ both at once
//! ```

use super::trace::Trace;
use crate::lesson::inspect::Lasting;
use crate::sim::time::{NodeId, Time};

/// Something that lasted at a node, from an event to another or to the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// Where.
    pub node: NodeId,
    /// The event that began it.
    pub from: u32,
    /// The event that ended it, or the first at which its node could see that it was over.
    pub to: Option<u32>,
    /// What it was, as it was when its node last looked.
    pub what: Lasting,
}

impl Bar {
    /// When it was over: at the event that ended it, or before, by the clock of its node. `None`
    /// when the run ended first.
    pub fn end(&self, trace: &Trace) -> Option<Time> {
        let seen = self.to.map(|to| trace.record(to).time);
        let last = trace.record(trace.last()).time;
        let counted = self.what.until.filter(|until| *until <= seen.unwrap_or(last));
        counted.or(seen)
    }
}

/// Two bars that were there at once, though only one of their kind may be.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Overlap {
    /// Indexes into [`Trace::bars`], the one that began first first.
    pub bars: (u32, u32),
    /// From when.
    pub from: Time,
    /// Until when.
    pub to: Time,
}

impl Trace {
    /// Where bars that exclude each other were there at once, in order of their beginnings.
    pub fn overlaps(&self) -> Vec<Overlap> {
        let last = self.record(self.last()).time;
        let mut open: Vec<(u32, Time)> = Vec::new();
        let mut found = Vec::new();
        for (number, bar) in (0..).zip(&self.bars).filter(|(_, bar)| bar.what.sole.is_some()) {
            let from = self.record(bar.from).time;
            let end = bar.end(self).unwrap_or(last);
            open.retain(|(_, until)| *until > from);
            for (other, until) in &open {
                let earlier = &self.bars[*other as usize];
                let to = end.min(*until);
                if earlier.what.sole == bar.what.sole && earlier.node != bar.node && to > from {
                    found.push(Overlap { bars: (*other, number), from, to });
                }
            }
            open.push((number, end));
        }
        found
    }
}
