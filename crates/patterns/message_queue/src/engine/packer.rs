//! A packer (a consumer). In each turn it polls for one record, packs the order, hands it to the
//! dock, and commits its offset before or after that work. It repeats a request until the reply
//! comes, and gives up on a poison message after three tries.

use super::algorithm::Line;
use super::message::{Message, Order, Position, Timer};
use super::note::Note;
use super::protocol::{BROKER, HEARTBEAT, Io, RESEND};
use crate::MessageQueue;
use sim::Input;
use std::collections::VecDeque;

/// Number of failed tries after which an order becomes a dead letter.
pub(crate) const TRIES: u32 = 3;

/// A packer's state. Only `turn` is on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Packer {
    /// Number of turns begun. Requests and replies carry it, so that late ones can be ignored.
    pub(crate) turn: u32,
    /// The work of this turn, or `None` while the packer waits for an order.
    pub(crate) job: Option<Job>,
    /// The orders that came straight from the shop, if there is no queue.
    pub(crate) inbox: VecDeque<Order>,
}

/// An order in a packer's hands.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Job {
    pub(crate) order: Order,
    pub(crate) position: Position,
    pub(crate) stage: Stage,
    pub(crate) failures: u32,
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Stage {
    Packing,
    /// Waiting for the dock's acknowledgment.
    Shipping,
    /// Waiting for the broker's result.
    Committing,
}

impl Packer {
    pub(crate) fn step(
        &mut self,
        settings: &MessageQueue,
        input: Input<MessageQueue>,
        io: &mut Io<'_>,
    ) {
        match input {
            Input::Boot => {
                self.next_turn(settings, io);
                if settings.queue {
                    io.arm(Timer::Heartbeat, HEARTBEAT);
                }
            }
            Input::Timer(Timer::Heartbeat) => {
                io.line(Line::Heartbeat);
                io.send(BROKER, Message::Heartbeat);
                io.arm(Timer::Heartbeat, HEARTBEAT);
            }
            Input::Timer(Timer::Resend) => self.request(settings, io),
            Input::Timer(Timer::Pack | Timer::PackAgain) => self.finish_packing(settings, io),
            Input::Message { message, .. } => self.receive(settings, message, io),
            _ => {}
        }
    }

    fn receive(&mut self, settings: &MessageQueue, message: Message, io: &mut Io<'_>) {
        if message.turn().is_some_and(|turn| turn != self.turn) {
            return;
        }
        match (message, self.job) {
            (Message::Order(order), job) => {
                self.inbox.push_back(order);
                if job.is_none() {
                    self.next_turn(settings, io);
                }
            }
            (Message::Record { position, order, .. }, None) => {
                self.take(settings, order, position, io);
            }
            (Message::Ack { .. }, Some(job)) if job.stage == Stage::Shipping => {
                if settings.commits_after() {
                    self.enter(settings, job, Stage::Committing, io);
                } else {
                    self.next_turn(settings, io);
                }
            }
            (Message::Result { is_accepted, .. }, Some(job)) if job.stage == Stage::Committing => {
                if is_accepted && settings.commits_before() {
                    self.enter(settings, job, Stage::Packing, io);
                } else {
                    self.next_turn(settings, io);
                }
            }
            _ => {}
        }
    }

    fn next_turn(&mut self, settings: &MessageQueue, io: &mut Io<'_>) {
        self.turn += 1;
        self.job = None;
        if settings.queue {
            self.request(settings, io);
        } else if let Some(order) = self.inbox.pop_front() {
            self.take(settings, order, Position::default(), io);
        } else {
            io.disarm(Timer::Resend);
        }
    }

    fn take(&mut self, settings: &MessageQueue, order: Order, position: Position, io: &mut Io<'_>) {
        io.note(Note::Took(order));
        let stage = if settings.commits_before() { Stage::Committing } else { Stage::Packing };
        self.enter(settings, Job { order, position, stage, failures: 0 }, stage, io);
    }

    fn enter(&mut self, settings: &MessageQueue, job: Job, stage: Stage, io: &mut Io<'_>) {
        self.job = Some(Job { stage, ..job });
        if stage == Stage::Packing {
            io.line(Line::Pack);
            io.disarm(Timer::Resend);
            io.arm(
                if job.failures < TRIES { Timer::Pack } else { Timer::PackAgain },
                settings.work,
            );
        } else {
            self.request(settings, io);
        }
    }

    fn finish_packing(&mut self, settings: &MessageQueue, io: &mut Io<'_>) {
        let Some(mut job) = self.job else { return };
        if !job.order.is_poison {
            self.enter(settings, job, Stage::Shipping, io);
            return;
        }
        job.failures += 1;
        io.note(Note::Failed(job.order, job.failures));
        if !settings.commits_after() {
            io.line(Line::Drop);
            io.note(Note::Dropped(job.order));
            self.next_turn(settings, io);
        } else if job.failures >= TRIES && io.line(Line::DeadLetter) {
            self.enter(settings, job, Stage::Committing, io);
        } else {
            self.enter(settings, job, Stage::Packing, io);
        }
    }

    /// Sends the request whose reply the packer awaits, for the first time or again.
    fn request(&self, settings: &MessageQueue, io: &mut Io<'_>) {
        let turn = self.turn;
        match self.job {
            None => {
                io.line(Line::Poll);
                io.send(BROKER, Message::Poll { turn });
            }
            Some(Job { order, stage: Stage::Shipping, .. }) => {
                io.line(Line::SendShip);
                io.send(settings.dock(), Message::Ship { turn, order });
            }
            Some(Job { position, failures, .. }) => {
                let is_dead = failures >= TRIES;
                io.line(if is_dead { Line::DeadLetter } else { Line::Commit });
                io.send(BROKER, Message::Commit { turn, position, is_dead });
            }
        }
        io.arm(Timer::Resend, RESEND);
    }
}
