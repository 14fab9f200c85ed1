//! The course of one query that the manager got a result for.

use super::{Run, first_note, interruption};
use crate::engine::answer::{Answer, Read};
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Note, Why};
use crate::{Execution, Moment};
use sim::{NodeId, Span};

pub(in crate::story) struct Query<'r> {
    pub(crate) asked: u32,
    pub(crate) planned: u32,
    pub(crate) answered: u32,
    pub(crate) received: u32,
    pub(crate) answer: &'r Answer,
    /// The sub-queries that went to a source, in the order in which they were sent.
    pub(crate) sub_queries: Vec<SubQuery>,
}

pub(in crate::story) struct SubQuery {
    index: u8,
    pub(crate) source: u8,
    pub(crate) sent: u32,
    /// The event at which the engine got its rows, or gave up.
    pub(crate) ended: u32,
    /// The age of the data at a replica that rejected it.
    pub(crate) rejected_age: Option<Span>,
    /// Its last attempt, unless that was the first.
    pub(crate) retry: Option<Retry>,
}

#[derive(Copy, Clone)]
pub(in crate::story) struct Retry {
    pub(crate) at: u32,
    pub(crate) to: NodeId,
    pub(crate) why: Why,
}

/// The order in which the engine sends the sub-queries.
#[derive(Copy, Clone, PartialEq)]
pub(in crate::story) enum Order {
    AtOnce,
    OneByOne,
    /// A bind join needs the rows of an earlier sub-query.
    InRounds,
}

impl Order {
    pub(crate) fn of(run: &Run) -> Order {
        if run.settings.execution == Execution::Sequential {
            Order::OneByOne
        } else if run.settings.split.has_bind_join() {
            Order::InRounds
        } else {
            Order::AtOnce
        }
    }
}

/// The place from which the engine got the rows of a source.
#[derive(Copy, Clone, PartialEq)]
pub(in crate::story) enum Origin {
    Copy,
    Cache,
    /// Any node, as of a common moment in the past.
    Snapshot,
    Replica,
    Primary,
}

/// Returns the event at which the manager sends the query with this number.
pub(in crate::story) fn asked(run: &Run, number: u32) -> Option<u32> {
    Some(first_note(run, 0, &|it| matches!(it, Note::Asked { op } if op.number == number))?.0)
}

impl<'r> Query<'r> {
    pub(crate) fn find(run: &Run<'r>, number: u32) -> Option<Query<'r>> {
        let asked = asked(run, number)?;
        let is_result = |it: &Note| matches!(it, Note::Received { op, .. } if op.number == number);
        let (received, Note::Received { answer, .. }) = first_note(run, asked, &is_result)? else {
            return None;
        };
        let answered = sent_by(run, received)?;
        let sub_queries = Vec::new();
        let mut query = Query { asked, planned: asked, answered, received, answer, sub_queries };
        for (event, _, note) in run.notes(asked).iter().take_while(|it| it.0 <= answered) {
            query.record(*event, note);
        }
        Some(query)
    }

    fn record(&mut self, at: u32, note: &Note) {
        let id = match *note {
            // The engine starts over if the manager sends her query again.
            Note::Planned { number, .. } if number == self.answer.number => {
                self.planned = at;
                return self.sub_queries.clear();
            }
            Note::Sent { id, .. }
            | Note::TooOld { id, .. }
            | Note::RowsReceived { id, .. }
            | Note::Missing { id, .. }
                if id.query == self.answer.number =>
            {
                id
            }
            _ => return,
        };
        let index = id.sub_query;
        match (note, self.sub_queries.iter_mut().find(|it| it.index == index)) {
            (&Note::Sent { source, .. }, None) => {
                let new = SubQuery {
                    index,
                    source,
                    sent: at,
                    ended: at,
                    rejected_age: None,
                    retry: None,
                };
                self.sub_queries.push(new);
            }
            (&Note::Sent { to, why, .. }, Some(known)) => known.retry = Some(Retry { at, to, why }),
            (&Note::TooOld { age, .. }, Some(known)) => known.rejected_age = Some(age),
            (_, Some(known)) => known.ended = at,
            (_, None) => {}
        }
    }

    pub(crate) fn sub_query(&self, source: u8) -> Option<&SubQuery> {
        self.sub_queries.iter().find(|it| it.source == source)
    }

    pub(crate) fn read(&self, source: u8) -> Option<&'r Read> {
        self.answer.reads.iter().find(|it| it.source == source)
    }

    /// Returns the manager's wait.
    pub(crate) fn wait(&self, run: &Run) -> Span {
        run.time_between(self.asked, self.received)
    }

    /// Whether it needs no retry, and neither the manager nor the engine stops during it.
    pub(crate) fn is_uninterrupted(&self, run: &Run) -> bool {
        let keeps_running = |node, until| interruption(run, node, self.asked, until).is_none();
        self.wait(run) < run.settings.manager_timeout()
            && keeps_running(MANAGER, self.received)
            && keeps_running(ENGINE, self.answered)
    }

    /// Whether the result has every source, and is right for the data that was read.
    pub(crate) fn is_sound(&self, run: &Run) -> bool {
        self.answer.absent.is_empty()
            && !run.settings.is_wrong(self.answer, run.end.world.history())
    }

    pub(crate) fn origin(&self, run: &Run, read: &Read) -> Origin {
        match self.sub_query(read.source) {
            None if super::is_central(run) => Origin::Copy,
            None => Origin::Cache,
            Some(_) if run.settings.cut == Moment::Common => Origin::Snapshot,
            Some(_) if run.settings.replica_of(read.from) > 0 => Origin::Replica,
            Some(_) => Origin::Primary,
        }
    }

    /// Whether `read` lacks a price jump from before the engine began its last attempt.
    pub(crate) fn misses_jump(&self, run: &Run, read: &Read) -> bool {
        let is_missed = |note: &Note| {
            matches!(*note, Note::Ticked { source, version, jump, .. }
                if source == read.source && version > read.version && jump != 0)
        };
        first_note(run, 0, &is_missed).is_some_and(|(event, _)| event < self.planned)
    }
}

/// Returns the event that sent the message which arrives at `event`.
pub(in crate::story) fn sent_by(run: &Run, event: u32) -> Option<u32> {
    Some(run.trace.messages[run.trace.record(event).message? as usize].send_event)
}
