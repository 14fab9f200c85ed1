//! A `Shot` is the input from which a pattern draws a scene. It holds a run's state at one event,
//! in the pattern's own types. It also lists the messages to show: moving, held, waiting at a
//! paused node, arrived or lost.

use super::direction::SceneOptions;
use super::message_kind::MessageRole;
use crate::draw::{DeliveryProgress, SceneMessage};
use crate::run::trace::{Message, MessageOutcome, Trace};
use sim::protocol::Protocol;
use sim::simulation::LossReason;
use sim::time::{NodeId, Time};
use sim::world::{Status, World};

/// The most messages in a scene. A very fast clock can put thousands in flight. Nobody could tell
/// them apart, and **Step** draws many scenes to find the next change.
const MESSAGES_MAX: usize = 256;

/// One moment of a run, for [`Lesson::scene`](super::Lesson::scene).
pub struct Shot<'s, P: Protocol> {
    /// The number of the current event.
    pub event: u32,
    /// The cluster after the event.
    pub world: &'s World<P>,
    /// The cluster before the event.
    pub before: &'s World<P>,
    /// The whole run. A scene must not give away what happens after the current event.
    pub trace: &'s Trace,
    pub(crate) now: Time,
    pub(crate) direction: &'s SceneOptions,
    pub(crate) notes: &'s [(u32, NodeId, P::Note)],
    pub payloads: &'s [P::Message],
}

/// A message that has been sent.
pub struct SentMessage<'s, P: Protocol> {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The content.
    pub message: &'s P::Message,
    /// The event that sent it.
    pub send_event: u32,
}

impl<'s, P: Protocol> Shot<'s, P> {
    /// Returns the simulated time. In playback, it may lie between this event and the next.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns whether the current chapter or story part sets this cue, a named flag that changes
    /// what the scene draws.
    pub fn has_cue(&self, cue: &str) -> bool {
        self.direction.cues.contains(&cue)
    }

    /// Returns the nodes that the story's text names at this moment, in the order of the text. A
    /// panel that shows one of several nodes should show one of these.
    pub fn mentioned_nodes(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.direction.mentioned_nodes.iter().filter_map(|code| self.trace.node_by_code(code))
    }

    /// Returns whether `node` is up, paused or down.
    pub fn status(&self, node: NodeId) -> Status {
        self.world.slot(node).status
    }

    /// Returns whether the connection between two nodes is cut in at least one direction.
    pub fn is_cut(&self, a: NodeId, b: NodeId) -> bool {
        !self.world.is_link_intact(a, b) || !self.world.is_link_intact(b, a)
    }

    /// Returns every note that a node has announced so far, oldest first, as (event number, node,
    /// note).
    pub fn notes(&self) -> &'s [(u32, NodeId, P::Note)] {
        &self.notes[..self.notes.partition_point(|(event, ..)| *event <= self.event)]
    }

    /// Returns the first result of `find` for a note of the current event and its node.
    pub fn find_current_note<T>(
        &self,
        find: impl Fn(NodeId, &'s P::Note) -> Option<T>,
    ) -> Option<T> {
        let first = self.notes.partition_point(|(event, ..)| *event < self.event);
        self.notes()[first..].iter().find_map(|(_, node, note)| find(*node, note))
    }

    /// Returns the latest result of `find` for a note so far and its node.
    pub fn latest_note<T>(&self, find: impl Fn(NodeId, &'s P::Note) -> Option<T>) -> Option<T> {
        self.notes().iter().rev().find_map(|(_, node, note)| find(*node, note))
    }

    /// Returns the first result of `find` for a note after the current event. It is for checking
    /// a text that looks ahead, and not for scenes.
    pub fn next_note<T>(&self, find: impl Fn(NodeId, &'s P::Note) -> Option<T>) -> Option<T> {
        self.notes[self.notes().len()..].iter().find_map(|(_, node, note)| find(*node, note))
    }

    /// Returns every message delivered so far, in order of arrival, with the event of its arrival.
    pub fn deliveries(&self) -> impl DoubleEndedIterator<Item = (u32, SentMessage<'s, P>)> + '_ {
        (0..=self.event).filter_map(|event| {
            let id = self.trace.record(event).message?;
            let has_arrived =
                self.trace.messages[id as usize].outcome == MessageOutcome::Arrived(event);
            has_arrived.then(|| (event, self.sent(id)))
        })
    }

    /// Returns the messages to draw: those in flight, and those that have just arrived or been
    /// lost.
    pub fn visible_messages(&self) -> Vec<(SceneMessage, SentMessage<'s, P>)> {
        let visible =
            visible_flights(self.trace, (self.event, self.now), self.direction).into_iter();
        // A message that was lost because its receiver was down is shown only while the receiver is
        // still down. Otherwise a restarted node would seem to keep losing messages.
        let visible = visible.filter(|flight| {
            let message = &self.trace.messages[flight.id as usize];
            flight.is_in_transit()
                || !matches!(message.outcome, MessageOutcome::Lost(_, LossReason::ReceiverDown))
                || self.status(message.name.to) == Status::Down
        });
        let with_content = visible.map(|mut flight| {
            let sent = self.sent(flight.id);
            let is_under_way =
                matches!(flight.progress, DeliveryProgress::Moving(share) if share > 0.0);
            if is_under_way && self.status(sent.to) == Status::Paused {
                flight.progress = DeliveryProgress::QueuedAtPausedNode;
            }
            (flight, sent)
        });
        with_content.collect()
    }

    fn sent(&self, id: u32) -> SentMessage<'s, P> {
        let Message { name, send_event, .. } = self.trace.messages[id as usize];
        SentMessage {
            from: name.from,
            to: name.to,
            message: &self.payloads[id as usize],
            send_event,
        }
    }
}

fn visible_flights(
    trace: &Trace,
    (event, now): (u32, Time),
    direction: &SceneOptions,
) -> Vec<SceneMessage> {
    let losses_after = direction.show_losses_after.unwrap_or(event.saturating_sub(1));
    let blocks = trace.message_blocks().iter();
    let open =
        blocks.filter(|it| it.last_event.is_none_or(|last| last >= event || last > losses_after));
    let all = open.flat_map(|block| block.ids.clone()).map(|id| (id, &trace.messages[id as usize]));
    let sent = all.take_while(|(_, message)| message.send_event <= event);
    let envelopes = sent.filter_map(|(id, message)| {
        let progress = match message.outcome {
            MessageOutcome::Arrived(end) if end == event => DeliveryProgress::Arrived,
            MessageOutcome::Lost(end, _) if end <= event && end > losses_after => {
                DeliveryProgress::Lost
            }
            MessageOutcome::Arrived(end) | MessageOutcome::Lost(end, _) if end <= event => {
                return None;
            }
            _ => flight_progress(trace, message, now),
        };
        Some(SceneMessage { id, is_reply: message.role == MessageRole::Answer, progress })
    });
    let mut newest: Vec<SceneMessage> = envelopes.collect();
    newest.drain(..newest.len().saturating_sub(MESSAGES_MAX));
    newest
}

fn flight_progress(trace: &Trace, message: &Message, now: Time) -> DeliveryProgress {
    if message.held_at.is_some_and(|held| held <= now) {
        return DeliveryProgress::Held;
    }
    let elapsed = now.since(message.sent_at).0;
    let duration =
        trace.message_end_time(message).map_or(u64::MAX, |end| end.since(message.sent_at).0);
    DeliveryProgress::Moving((elapsed as f64 / duration.max(1) as f64).min(1.0))
}
