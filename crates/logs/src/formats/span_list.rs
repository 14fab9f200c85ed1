//! `Spans`, the earliest spans of a trace. Later ones are dropped while the trace is read, because
//! none of their events can be shown. The first span of each process stays, to keep its lane.

use super::spans::Span;
use crate::notes::Notes;
use crate::{EVENTS_MAX, HOSTS_MAX};
use sim::sorted::{SortedSet, sort_by};

pub(super) const DUPLICATE: &str = "this span is a duplicate, so it is left out.";
/// Number of spans that may be added before the latest ones are dropped again.
const SLACK: usize = EVENTS_MAX / 4;

#[derive(Debug, Default)]
pub(crate) struct Spans {
    pub(crate) kept: Vec<Span>,
    /// Number of events of the spans that were dropped.
    pub(super) omitted: usize,
    /// Number of spans that were kept only as the first of their process.
    late: usize,
}

impl Spans {
    pub(super) fn push(&mut self, span: Span, notes: &mut Notes) {
        self.kept.push(span);
        if self.kept.len() >= EVENTS_MAX + self.late + SLACK {
            self.drop_latest(notes);
        }
    }

    /// Adds the spans of another file, with `offset` added to their line numbers.
    pub(crate) fn append(&mut self, other: Spans, offset: u32, notes: &mut Notes) {
        self.omitted += other.omitted;
        for span in other.kept {
            self.push(Span { line: span.line + offset, ..span }, notes);
        }
    }

    /// Keeps `EVENTS_MAX` spans. Each has a start event, so the log is cut before the next one.
    pub(super) fn drop_latest(&mut self, notes: &mut Notes) {
        if self.kept.len() <= EVENTS_MAX {
            return;
        }
        sort_by(&mut self.kept, |a, b| (a.start, a.identity()).cmp(&(b.start, b.identity())));
        self.kept.dedup_by(|a, b| {
            let is_same = a.identity() == b.identity();
            if is_same {
                notes.add_line(a.line, DUPLICATE);
            }
            is_same
        });
        let (mut processes, mut count) = (SortedSet::new(), 0);
        self.kept.retain(|span| {
            let is_first = processes.len() <= HOSTS_MAX
                && processes.insert((span.service.clone(), span.instance.clone()));
            count += 1;
            let is_kept = is_first || count <= EVENTS_MAX;
            if !is_kept {
                self.omitted += 1 + usize::from(span.end.is_some()) + span.events.len();
            }
            is_kept
        });
        self.late = self.kept.len().saturating_sub(EVENTS_MAX);
    }
}
