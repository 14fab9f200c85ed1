//! The timeline of the query that the scene shows: when each attempt of each sub-query started,
//! when it ended, and with what outcome. It is reconstructed from the run's notes.

use crate::Federation;
use crate::engine::answer::Answer;
use crate::engine::cast::ENGINE;
use crate::engine::message::{Note, SubId, Why};
use crate::engine::query_engine::SubQueryRun;
use lesson::Shot;
use sim::{NodeId, Span, Status};

/// The state of an attempt.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Running,
    Rows,
    TooOld,
    TimedOut,
    /// Another attempt of the same sub-query returned its rows first.
    Overtaken,
}

/// One attempt of a sub-query. Times are relative to the start of the query.
#[derive(Copy, Clone)]
pub(super) struct Attempt {
    pub(super) id: SubId,
    pub(super) to: NodeId,
    pub(super) why: Why,
    pub(super) start: Span,
    /// The end time, or the current time while the attempt is running.
    pub(super) end: Span,
    pub(super) outcome: Outcome,
    /// Whether the receiver has rejected the attempt. The engine may not know that yet.
    is_rejected: bool,
}

/// The timeline of a query that is running or finished.
pub(super) struct Timeline<'s> {
    pub(super) sub_queries: &'s [SubQueryRun],
    pub(super) answer: Option<&'s Answer>,
    pub(super) attempts: Vec<Attempt>,
    /// Time from the query's start until now, or until its result.
    pub(super) elapsed: Span,
}

impl<'s> Timeline<'s> {
    /// Returns the timeline of the oldest running query, or else of the one that finished last.
    pub(super) fn of(shot: &Shot<'s, Federation>) -> Option<Timeline<'s>> {
        let is_alive = shot.status(ENGINE) != Status::Down;
        let engine = shot.world.node(ENGINE).engine().filter(|_| is_alive)?;
        // Skip query 0, which only refreshes the engine's central copy of the data.
        let (number, running, answer) = match engine.running.iter().find(|(it, _)| **it > 0) {
            Some((number, running)) => (*number, running, None),
            None => {
                engine.last.as_ref().map(|it| (it.answer.number, &it.running, Some(&*it.answer)))?
            }
        };
        let notes = shot.notes();
        let is_start =
            |note: &Note| matches!(note, Note::Planned { number: it, .. } if *it == number);
        let notes = &notes[notes.iter().rposition(|(.., note)| is_start(note))?..];
        let started_at = shot.trace.record(notes[0].0).time;
        let elapsed = shot.now().since(started_at);
        let mut timeline =
            Timeline { sub_queries: &running.sub_queries, answer, attempts: Vec::new(), elapsed };
        for (event, _, note) in notes {
            let time = shot.trace.record(*event).time.since(started_at);
            match note {
                Note::Answered { answer } if answer.number == number => {
                    timeline.elapsed = time;
                    break;
                }
                Note::Sent { id, .. }
                | Note::RowsReceived { id, .. }
                | Note::TooOld { id, .. }
                | Note::Missing { id, .. }
                    if id.query == number =>
                {
                    timeline.apply(*id, note, time);
                }
                _ => {}
            }
        }
        Some(timeline)
    }

    /// Updates the attempts of sub-query `id` with `note`. No note reports a timeout, so a timeout
    /// is inferred from what the engine does next: it sends a retry, or reports the sub-query as
    /// missing. A retry ends at most one running attempt.
    fn apply(&mut self, id: SubId, note: &Note, time: Span) {
        let mut has_closed_one = false;
        for attempt in self.attempts.iter_mut().filter(|it| it.id.sub_query == id.sub_query) {
            let outcome = match note {
                Note::TooOld { .. } => {
                    attempt.is_rejected |= attempt.id == id;
                    continue;
                }
                Note::RowsReceived { .. } if attempt.id == id => Outcome::Rows,
                _ if attempt.outcome != Outcome::Running => continue,
                Note::RowsReceived { .. } => Outcome::Overtaken,
                Note::Missing { .. } if attempt.is_rejected => Outcome::TooOld,
                Note::Missing { .. } => Outcome::TimedOut,
                _ if has_closed_one => continue,
                Note::Sent { why: Why::Rejected, .. } if attempt.is_rejected => Outcome::TooOld,
                Note::Sent { why: Why::TimedOut, .. } => Outcome::TimedOut,
                _ => continue,
            };
            (attempt.outcome, attempt.end, has_closed_one) = (outcome, time, true);
        }
        if let Note::Sent { to, why, .. } = *note {
            let (end, outcome) = (self.elapsed, Outcome::Running);
            self.attempts.push(Attempt {
                id,
                to,
                why,
                start: time,
                end,
                outcome,
                is_rejected: false,
            });
        }
    }

    /// Returns whether the query has had no retry, hedged request, rejection or timeout.
    pub(super) fn is_first_try(&self) -> bool {
        let is_fine = |it: &Attempt| matches!(it.outcome, Outcome::Running | Outcome::Rows);
        self.attempts.iter().all(|it| it.why == Why::First && is_fine(it))
    }

    /// Returns the sum of the latencies of all attempts.
    pub(super) fn total(&self) -> Span {
        Span(self.attempts.iter().map(|it| it.latency().0).sum())
    }
}

impl Attempt {
    pub(super) fn latency(&self) -> Span {
        Span(self.end.0.saturating_sub(self.start.0))
    }
}
