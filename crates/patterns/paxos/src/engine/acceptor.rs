//! An acceptor, which remembers one promise and one vote for each car. Both are on disk before it
//! replies.

use super::algorithm::Line;
use super::ballot::{Ballot, Car, Vote};
use super::message::{Message, Note};
use super::protocol::Io;
use crate::Paxos;
use crate::settings::{Settings, Variant};
use sim::{Input, SortedMap};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    pub(crate) cars: SortedMap<Car, Slot>,
}

/// An acceptor's state for one car.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Slot {
    /// The number of the lowest ballot that is still open, or 0 before any promise.
    pub(crate) promised: u32,
    pub(crate) accepted: Option<Vote>,
}

impl Acceptor {
    pub(crate) fn step(&mut self, settings: &Settings, input: Input<Paxos>, io: &mut Io<'_>) {
        match input {
            Input::Boot if settings.is_paxos() && !self.cars.is_empty() => self.restore(io),
            Input::Message { from, message } => {
                let slot = self.cars.entry(message.ballot().car).or_default();
                let reply = match message {
                    Message::Prepare(ballot) => slot.on_prepare(ballot, io),
                    Message::Accept(vote) => slot.on_accept(settings.protocol, vote, io),
                    _ => unreachable!("only proposers get replies"),
                };
                io.send(from, reply);
            }
            _ => {}
        }
    }

    /// Erases whatever a switched-off rule has kept from reaching the disk.
    fn restore(&mut self, io: &mut Io<'_>) {
        io.line(Line::OnRestart);
        if !io.line(Line::SavePromise) && self.cars.values().any(|slot| slot.promised > 0) {
            self.cars.values_mut().for_each(|slot| slot.promised = 0);
            io.note(Note::ForgotPromises);
        }
        if !io.line(Line::SaveAccepted) && self.cars.values().any(|slot| slot.accepted.is_some()) {
            self.cars.values_mut().for_each(|slot| slot.accepted = None);
            io.note(Note::ForgotVotes);
        }
    }
}

impl Slot {
    fn on_prepare(&mut self, ballot: Ballot, io: &mut Io<'_>) -> Message {
        io.line(Line::OnPrepare);
        if io.line(Line::CheckPrepare) && ballot.number < self.promised {
            return self.reject(Message::Prepare(ballot), io);
        }
        io.line(Line::Promise);
        self.promised = ballot.number;
        io.note(Note::Promised(ballot));
        Message::Promise(ballot, self.accepted)
    }

    fn on_accept(&mut self, protocol: Variant, mut vote: Vote, io: &mut Io<'_>) -> Message {
        io.line(Line::OnAccept);
        match protocol {
            Variant::Paxos => {
                if io.line(Line::CheckAccept) && vote.ballot.number < self.promised {
                    return self.reject(Message::Accept(vote), io);
                }
                // This ballot's Prepare may never have arrived here.
                if io.line(Line::RaisePromise) {
                    self.promised = self.promised.max(vote.ballot.number);
                }
            }
            Variant::First => vote.color = self.accepted.unwrap_or(vote).color,
            Variant::Latest => {}
        }
        io.line(Line::Accept);
        let previous = self.accepted.replace(vote);
        io.note(Note::Accepted(vote));
        if let Some(old) = previous.filter(|old| old.color != vote.color) {
            io.note(Note::Overwrote(old.color));
        }
        Message::Accepted(vote)
    }

    fn reject(&self, request: Message, io: &mut Io<'_>) -> Message {
        io.note(Note::Rejected(request, self.promised));
        Message::Reject(request.ballot(), self.promised)
    }
}
