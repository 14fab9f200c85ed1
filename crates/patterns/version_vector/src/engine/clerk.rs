//! A clerk is a client that reads the stock and records deliveries and shipments. It may read at
//! one warehouse and write through another. It caches its last read and ignores late replies.
//!
//! A write carries its causal context: the version vector that the clerk had read. It replaces only
//! the versions that this vector covers. A write without a context is *blind*. It applies the
//! delivery or shipment to the opening stock.

use super::algorithm::Line;
use super::message::{Command, Message, Note, RecordSummary, ShownStock};
use super::version::{Value, Vector};
use super::writes::reject_shortage;
use crate::VersionVectors;
use sim::{Context, Dot, Input, NodeId, OpId};

/// The state of a clerk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Clerk {
    /// Number of requests sent. It survives crashes.
    pub(crate) asked: u32,
    /// The result of the last read. Volatile.
    pub(crate) read: Option<Reading>,
}

/// The result of a clerk's read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reading {
    /// The warehouse that was read.
    pub(crate) at: NodeId,
    /// The id of the read request. A late reply to an older request is ignored.
    pub(crate) op: OpId,
    /// The ids (dots) of the versions that were read.
    pub(crate) versions: Vec<Dot>,
    /// The resolved value, or `None` if the versions conflict and need manual resolution.
    pub(crate) value: Option<Value>,
    /// The causal context: the warehouse's version vector.
    pub(crate) context: Vector,
}

impl VersionVectors {
    /// Handles one input at a clerk.
    pub(crate) fn step_clerk(
        &self,
        clerk: &mut Clerk,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Command(Command::Look(at)) => {
                io.line(Line::OnLook);
                let op = clerk.next_op_id(io.me());
                io.send(at, Message::Look { op });
            }
            Input::Command(Command::Book(at, delta)) => self.send_write(clerk, at, delta, io),
            Input::Command(Command::Forget) => {
                clerk.read = None;
                io.note(Note::Forgot);
            }
            Input::Message { from, message } => match message {
                Message::Stock { op, versions, value, context } => {
                    if clerk.read.as_ref().is_some_and(|read| read.op >= op) {
                        return;
                    }
                    io.line(Line::OnLook);
                    let shown = match &value {
                        Some(value) => ShownStock::One(value.stock),
                        None => {
                            ShownStock::Open(versions.iter().map(|one| one.value.stock).collect())
                        }
                    };
                    let dots: Vec<Dot> = versions.iter().map(|one| one.dot).collect();
                    let held =
                        RecordSummary { dots: dots.clone(), vector: context.clone(), shows: shown };
                    clerk.read = Some(Reading { at: from, op, versions: dots, value, context });
                    io.note(Note::HasRead { at: from, held });
                }
                Message::Booked { op, dot } => {
                    io.line(Line::OnBook);
                    io.note(Note::Confirmed { op, dot });
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Sends a write request for a movement of `delta` items to the warehouse `at`. A shipment of
    /// more items than the clerk knows of is rejected instead.
    fn send_write(&self, clerk: &mut Clerk, at: NodeId, delta: i64, io: &mut Context<'_, Self>) {
        let read = clerk.read.as_ref().filter(|_| self.is_enabled(Line::SayWhatYouRead));
        // If the read returned conflicting versions that await manual resolution, the clerk has no
        // single stock to build on. It then writes blind, so that its write does not replace them.
        let resolved = read.and_then(|read| Some((read, read.value.clone()?)));
        let blind = || Value::opening(self.opening);
        let (context, versions, base) = match resolved {
            Some((read, value)) => (Some(read.context.clone()), read.versions.clone(), value),
            None => (None, Vec::new(), blind()),
        };
        if let Some(rejection) = reject_shortage(&base, delta, io) {
            io.note(rejection);
            return;
        }
        io.line(Line::OnBook);
        let op = clerk.next_op_id(io.me());
        io.note(Note::Sends { op, at, delta, read: versions, context: context.clone() });
        io.send(at, Message::Book { op, delta, base, context });
    }
}

impl Clerk {
    fn next_op_id(&mut self, me: NodeId) -> OpId {
        self.asked = self.asked.saturating_add(1);
        OpId { node: me, number: self.asked }
    }
}
