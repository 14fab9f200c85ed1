//! Passes the past of a live run from one trace to a later one. Every trace owns its events and
//! messages, and copying thousands of them would delay each action. So a new trace takes them over
//! from a trace that is no longer shown, and adds only the newer ones.

use super::trace::{Message, Record, Trace, VerdictStatus};
use std::rc::Rc;

/// The first events and messages of a run. A message's fate may be outdated.
#[derive(Default)]
pub(crate) struct Past {
    pub(crate) records: Vec<Record>,
    pub(crate) messages: Vec<Message>,
}

impl Past {
    /// Returns a past for the trace that continues `trace`.
    pub(crate) fn for_successor_of(trace: &Trace) -> Past {
        let Some(live) = trace.live() else { return Past::default() };
        let unused = live.replaced.take().and_then(Rc::into_inner);
        let mut past = unused.map(Past::taken_from).unwrap_or_default();
        let missing = trace.messages.get(past.messages.len()..live.past_messages);
        past.messages.extend_from_slice(missing.unwrap_or_default());
        past
    }

    fn taken_from(mut trace: Trace) -> Past {
        let Some(live) = trace.live.take() else { return Past::default() };
        // The new trace marks its own violations.
        for verdict in &trace.verdicts {
            if let VerdictStatus::Broken(event, _) = verdict.status {
                trace.records[event as usize].violated_guarantees.clear();
            }
        }
        trace.records.truncate(live.past_events);
        trace.messages.truncate(live.past_messages);
        Past { records: std::mem::take(&mut *trace.records), messages: trace.messages }
    }
}

impl Trace {
    /// Keeps the trace that this one replaces, so that the next one can reuse its memory. Does
    /// nothing unless one recorder made both.
    pub fn keep_for_reuse(&self, earlier: Rc<Trace>) {
        if let Some((own, other)) = self.live().zip(earlier.live())
            && let Some((recorder, theirs)) = own.recorder.as_ref().zip(other.recorder.as_ref())
            && Rc::ptr_eq(recorder, theirs)
        {
            own.replaced.set(Some(earlier));
        }
    }
}
