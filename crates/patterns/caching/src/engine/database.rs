//! The database, which holds the price. It runs one query at a time, and saves a write at once.

use super::algorithm::Line;
use super::message::{Dollars, Message, Note, Price, Timer};
use super::protocol::Io;
use crate::Caching;
use sim::{Input, OpId, SortedSet, Span};
use std::collections::VecDeque;

pub(crate) const FIRST_PRICE: Price = Price { dollars: 40, version: 0 };
pub(crate) const QUERY_TIME: Span = Span::ms(100);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Database {
    /// On disk.
    pub(crate) price: Price,
    /// The writes that it has saved, so that a duplicate cannot undo a newer one. On disk.
    pub(crate) applied: SortedSet<OpId>,
    /// The reads whose queries are in line. The first is running. In memory.
    pub(crate) queue: VecDeque<OpId>,
}

impl Default for Database {
    fn default() -> Database {
        Database { price: FIRST_PRICE, applied: SortedSet::new(), queue: VecDeque::new() }
    }
}

impl Database {
    /// Returns the state that survives a crash.
    pub(crate) fn restarted(&self) -> Database {
        Database { queue: VecDeque::new(), ..self.clone() }
    }

    pub(crate) fn step(&mut self, input: Input<Caching>, io: &mut Io<'_>) {
        match input {
            Input::Message { message: Message::Query(read), .. } => self.enqueue(read, io),
            Input::Message { message: Message::Write(write, dollars), .. } => {
                self.save(write, dollars, io);
            }
            Input::Timer(Timer::QueryDone) => self.answer(io),
            _ => {}
        }
    }

    fn enqueue(&mut self, read: OpId, io: &mut Io<'_>) {
        io.line(Line::OnQuery);
        if self.queue.is_empty() {
            io.arm(Timer::QueryDone, QUERY_TIME);
        }
        self.queue.push_back(read);
        io.note(Note::Queued(read, self.queue.len() as u32));
    }

    fn answer(&mut self, io: &mut Io<'_>) {
        let Some(read) = self.queue.pop_front() else { return };
        io.line(Line::Answer);
        io.send(read.node, Message::Row(read, self.price));
        if !self.queue.is_empty() {
            io.arm(Timer::QueryDone, QUERY_TIME);
        }
    }

    fn save(&mut self, write: OpId, dollars: Dollars, io: &mut Io<'_>) {
        if self.applied.insert(write) {
            io.line(Line::Save);
            self.price = Price { dollars, version: self.price.version + 1 };
            io.note(Note::Saved(write, self.price));
            io.send(write.node, Message::Saved(write, self.price));
        }
    }
}
