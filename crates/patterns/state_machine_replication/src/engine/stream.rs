//! The event stream, a node that forwards events to two subscribers: the database and the
//! operators. It accepts subscriptions, drops duplicates, and resends each event until it is
//! acknowledged. The leader's side of publishing is in `service.rs`.
//!
//! There are two kinds of event. A transition is a change of the factory machine's status. A report
//! says that a node's log is unreadable.
//!
//! Leaders publish the transitions with sequence numbers. The stream can therefore store each
//! transition once and in order, even when the leader changes. The stream sends one event at a time
//! to a subscriber, and waits for the subscriber's acknowledgment. A subscriber accepts only the
//! event with the next number. Each subscriber therefore consumes every event exactly once, despite
//! crashes, losses and duplicates.

use super::machine::Transition;
use super::message::{Command, Item, Message, Note, Timer};
use super::state::{Operators, Stream, Subscriber, Subscription};
use crate::Raft;
use sim::{Context, Input, NodeId};

impl Raft {
    pub(crate) fn step_stream(
        &self,
        stream: &mut Stream,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Boot | Input::Timer(_) => self.deliver_all(stream, io),
            Input::Message { from, message } => match message {
                Message::Publish { first, transitions } => {
                    self.store_transitions(stream, first, &transitions, io);
                    io.send(from, Message::Published { next: stream.transitions + 1 });
                }
                Message::Report { number } => {
                    if stream.reports.get(&from).is_none_or(|last| *last < number) {
                        stream.reports.insert(from, number);
                        self.add(stream, [Item::Unreadable(from)], io);
                    }
                    io.send(from, Message::Reported { number });
                }
                Message::Subscribe { next } => {
                    stream.subscribers.insert(from, next);
                    io.note(Note::Subscribed { who: from, next });
                    io.send(from, Message::Noted { wants: Subscription::Events });
                    self.deliver(stream, from, io);
                }
                Message::Unsubscribe => {
                    if stream.subscribers.remove(&from).is_some() {
                        io.note(Note::Unsubscribed { who: from });
                    }
                    io.send(from, Message::Noted { wants: Subscription::Nothing });
                }
                Message::Taken { next } => {
                    let known = stream.subscribers.get_mut(&from).filter(|before| **before < next);
                    if let Some(before) = known {
                        *before = next;
                        self.deliver(stream, from, io);
                    }
                }
                _ => {}
            },
            Input::Fsynced(_) | Input::Command(_) => {}
        }
    }

    /// Stores the `transitions` that are new. `first` is the sequence number of the first one.
    /// Stores nothing if an earlier transition is still missing.
    fn store_transitions(
        &self,
        stream: &mut Stream,
        first: u32,
        transitions: &[Transition],
        io: &mut Context<'_, Self>,
    ) {
        let mut items = Vec::new();
        for (number, transition) in (first..).zip(transitions) {
            if number == stream.transitions + 1 {
                stream.transitions = number;
                items.push(Item::Transition(*transition));
            }
        }
        self.add(stream, items, io);
    }

    /// Publishes `items` as the next events.
    fn add(
        &self,
        stream: &mut Stream,
        items: impl IntoIterator<Item = Item>,
        io: &mut Context<'_, Self>,
    ) {
        for (number, item) in (stream.items.len() as u32 + 1..).zip(items) {
            stream.items.push(item);
            io.note(Note::Published { number, item });
            // Send an event only to subscribers that have acknowledged all earlier ones. A
            // subscriber that is behind gets it after it acknowledges the previous event.
            for (who, _) in stream.subscribers.iter().filter(|(_, next)| **next == number) {
                self.deliver(stream, *who, io);
            }
        }
    }

    fn deliver(&self, stream: &Stream, to: NodeId, io: &mut Context<'_, Self>) {
        let Some(number) = stream.subscribers.get(&to).copied() else { return };
        if let Some(item) = stream.items.get(number.saturating_sub(1) as usize) {
            io.send(to, Message::Event { number, item: *item });
            io.arm(Timer::Redeliver, self.retry);
        }
    }

    fn deliver_all(&self, stream: &Stream, io: &mut Context<'_, Self>) {
        for who in stream.subscribers.keys() {
            self.deliver(stream, *who, io);
        }
    }

    pub(crate) fn step_subscriber(
        &self,
        subscriber: &mut Subscriber,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        let Input::Message { message: Message::Event { number, item }, .. } = input else { return };
        if subscriber.wants == Subscription::Nothing {
            return io.send(self.stream(), Message::Unsubscribe);
        }
        if number == subscriber.next {
            (subscriber.next, subscriber.last) = (number + 1, Some(item));
            io.note(Note::Took { number, item });
        }
        io.send(self.stream(), Message::Taken { next: subscriber.next });
    }

    pub(crate) fn step_operators(
        &self,
        operators: &mut Operators,
        input: Input<Self>,
        io: &mut Context<'_, Self>,
    ) {
        match input {
            Input::Command(Command::Subscribe) => {
                operators.subscriber.wants = Subscription::Events;
                self.send_subscription(operators, io);
            }
            Input::Command(Command::Unsubscribe) => {
                operators.subscriber.wants = Subscription::Nothing;
                self.send_subscription(operators, io);
            }
            Input::Timer(Timer::Subscribe) => self.send_subscription(operators, io),
            // A crash cancels the retry timer.
            Input::Boot if operators.awaits_noted => self.send_subscription(operators, io),
            Input::Message { message: Message::Noted { wants }, .. } => {
                if wants == operators.subscriber.wants {
                    operators.awaits_noted = false;
                    io.disarm(Timer::Subscribe);
                } else if wants == Subscription::Nothing {
                    // A late `Unsubscribe` may have canceled the newer subscription, even if the
                    // acknowledgment of that subscription is still to come.
                    self.send_subscription(operators, io);
                }
            }
            Input::Message { message: Message::Event { .. }, .. } => {
                self.step_subscriber(&mut operators.subscriber, input, io);
            }
            input => self.step_client(&mut operators.client, input, io),
        }
    }

    /// Sends `Subscribe` or `Unsubscribe` to the event stream, and retries until acknowledged.
    fn send_subscription(&self, operators: &mut Operators, io: &mut Context<'_, Self>) {
        operators.awaits_noted = true;
        let subscriber = &operators.subscriber;
        let message = match subscriber.wants {
            Subscription::Events => Message::Subscribe { next: subscriber.next },
            Subscription::Nothing => Message::Unsubscribe,
        };
        io.send(self.stream(), message);
        io.arm(Timer::Subscribe, self.retry);
    }
}
