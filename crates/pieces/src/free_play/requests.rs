//! Follows each request of free play from its first milestone to its result. Requests that one
//! command begins, in its own step or in later steps at the same time, share its entry in the feed.

use super::FeedWording;
use lesson::live::{EntryId, Journal, ScoredRequest};
use lesson::{Lesson, Milestone, Moment};
use sim::{OpId, Span, Time};

/// The result of a request, as a sentence for the feed.
#[derive(Clone, Debug)]
pub struct RequestResult {
    text: String,
    is_bad: bool,
}

impl RequestResult {
    /// Reports a request that went well.
    pub fn good(text: impl Into<String>) -> RequestResult {
        RequestResult { text: text.into(), is_bad: false }
    }

    /// Reports a request that failed or had a wrong result.
    pub fn bad(text: impl Into<String>) -> RequestResult {
        RequestResult { text: text.into(), is_bad: true }
    }
}

/// A request that has completed or is lost.
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub struct FinishedRequest {
    /// The request's id.
    pub op: OpId,
    /// The time since it began.
    pub wait: Span,
    /// Whether it is lost or has a bad result.
    pub is_bad: bool,
    /// Whether it has no entry in the feed, because Traffic or a later timer began it.
    pub is_background: bool,
}

/// The requests that one action began.
#[derive(Copy, Clone, Debug)]
#[non_exhaustive]
pub struct Batch {
    /// Number of requests.
    pub count: u32,
    /// Number of those that are lost or have a bad result.
    pub bad_count: u32,
    /// The time until the last one finished.
    pub time_to_finish: Span,
}

#[derive(Copy, Clone)]
struct Open {
    op: OpId,
    began: Time,
    entry: Option<EntryId>,
}

#[derive(Clone, Default)]
pub(super) struct Requests {
    open: Vec<Open>,
    /// The entries that have an open request.
    batches: Vec<(EntryId, Batch)>,
    /// The time and the entry of the latest command. Traffic's commands have no entry.
    command: Option<(Time, EntryId)>,
}

impl Requests {
    pub(super) fn observe<L: Lesson>(
        &mut self,
        now: &Moment<'_, L>,
        journal: &mut Journal,
        wording: &FeedWording<L>,
    ) -> Vec<FinishedRequest> {
        let time = now.step.time;
        if now.command().is_some() {
            self.command = journal.action_entry().map(|entry| (time, entry));
        }
        let mut finished = Vec::new();
        for (_, note) in now.notes() {
            match now.protocol.note_kind(note).milestone {
                Some(Milestone::Begins(op)) => {
                    self.begin(op, time, (wording.waiting_status)(note), journal);
                }
                Some(Milestone::Completes(op)) => {
                    let Some(index) = self.open.iter().position(|it| it.op == op) else { continue };
                    let verdict =
                        (wording.request_result)(now, note, time.since(self.open[index].began));
                    finished.push(self.finish(
                        index,
                        time,
                        &verdict,
                        wording.batch_result,
                        journal,
                    ));
                }
                None => {}
            }
        }
        let mut index = 0;
        while let Some(request) = self.open.get(index) {
            match (wording.loss_reason)(now, request.op).map(RequestResult::bad) {
                Some(why) => {
                    finished.push(self.finish(index, time, &why, wording.batch_result, journal))
                }
                None => index += 1,
            }
        }
        finished
    }

    fn begin(&mut self, op: OpId, began: Time, state: &str, journal: &mut Journal) {
        let entry = self.command.filter(|(time, _)| *time == began).map(|(_, entry)| entry);
        self.open.push(Open { op, began, entry });
        let Some(entry) = entry else { return };
        match self.batches.last_mut().filter(|(last, _)| *last == entry) {
            Some((_, batch)) => batch.count += 1,
            None => {
                journal.set_pending(entry, state);
                self.batches
                    .push((entry, Batch { count: 1, bad_count: 0, time_to_finish: Span(0) }));
            }
        }
    }

    /// Closes the open request at `index`. The last request of an entry tells the result.
    fn finish(
        &mut self,
        index: usize,
        time: Time,
        verdict: &RequestResult,
        summarize: fn(&Batch) -> String,
        journal: &mut Journal,
    ) -> FinishedRequest {
        let Open { op, began, entry } = self.open.remove(index);
        let wait = time.since(began);
        let is_bad = verdict.is_bad;
        journal.record_request(ScoredRequest { wait, is_bad });
        if let Some(at) = self.batches.iter().position(|(id, _)| Some(*id) == entry) {
            let batch = &mut self.batches[at].1;
            batch.bad_count += u32::from(is_bad);
            batch.time_to_finish = wait;
            if !self.open.iter().any(|other| other.entry == entry) {
                let text = if batch.count == 1 { verdict.text.clone() } else { summarize(batch) };
                journal.add_sentence(entry, &text);
                self.batches.remove(at);
            }
        }
        FinishedRequest { op, wait, is_bad, is_background: entry.is_none() }
    }
}
