//! Puts a run into words. Asks the pattern for each event's caption and notes, each message's
//! title, and the badge that summarizes each node's state. If a node crashed mid-step, says which
//! messages it had sent, and rewords notes about the others. `step_summary.rs` chooses the default
//! captions.

use super::builder::StepDetails;
use super::step_summary::StepSummary;
use super::{Recorder, Replay};
use crate::lesson::story::Moment;
use crate::lesson::{Lesson, MessageKind, NoteKind, text};
use crate::run::titles::Titles;
use crate::run::trace::{EventNote, Message, MessageOutcome};
use sim::fingerprint::fingerprint;
use sim::simulation::{DeliveryStatus, Envelope};
use sim::time::NodeId;
use sim::world::{Event, Outcome, World};
use std::rc::Rc;

impl<L: Lesson> Recorder<'_, L> {
    /// Returns the details of a step. Must be idempotent: if the pattern's code takes too long,
    /// this function is interrupted and called again (see `retry_until_complete`).
    pub(super) fn describe(
        &mut self,
        moment: &Moment<'_, L>,
        step: &StepSummary<'_>,
    ) -> StepDetails {
        let (kind, node) = step.kind_and_node();
        let (lesson, world) = (self.lesson, moment.world);
        if step.index == 0 {
            let badges = world.nodes().map(|(id, _)| lesson.badge(world, id).0);
            self.builder.badges = badges.collect();
        }
        let up = node.filter(|id| world.is_up(*id));
        let badge = up.map(|id| lesson.badge(world, id));
        let stepped =
            node.filter(|_| step.outcome == Outcome::TookEffect && kind.runs_protocol_code());
        let clock =
            stepped.and_then(|node| (const { L::DIAGRAM.vector_clock })(lesson, world, node));
        let title = || match &moment.step.event {
            Some(Event::Deliver { message, .. }) => {
                (const { L::WORDING.message_title })(lesson, world, message)
            }
            _ => None,
        };
        let cast = &self.builder.cast;
        let cuts = world.cut_links().as_slice();
        let caption = (const { L::WORDING.caption })(moment).unwrap_or_else(|| {
            step.default_caption(cast, L::devices_by_node_kind(), cuts, title())
        });
        let crash = step.crashed.map(|id| {
            let recipients: Vec<NodeId> = moment.sent().map(|it| it.name.to).collect();
            text::crashes_mid_step(id, &recipients, cast, L::devices_by_node_kind())
        });
        let mut notes = Vec::new();
        for (node, note) in moment.notes() {
            let NoteKind { fact, flag, tone, sending_verbs, symbols, .. } = lesson.note_kind(note);
            for symbol in symbols {
                if !self.builder.symbols.contains(symbol) {
                    self.builder.symbols.push(*symbol);
                }
            }
            let caption = (const { L::WORDING.note_text })(lesson, world, note);
            let verbs = if crash.is_some() { sending_verbs } else { &[] };
            let text = text::as_intention(caption.text(), verbs);
            let flag_label = flag.map(String::from);
            notes.push(EventNote {
                node,
                fact_id: fact,
                caption: Some(caption),
                text,
                flag_label,
                tone,
            });
        }
        let changed = world
            .nodes()
            .filter(|(id, _)| step.index == 0 || node == Some(*id) || step.crashed == Some(*id));
        let states = changed.map(|(_, state)| L::fingerprint(state));
        let states = states.fold(0, |all, state| fingerprint(&(all, state)));
        StepDetails { caption, crash, notes, badge, clock, states }
    }
}

/// Returns the titles that the pattern gives to messages. `world` is the run's last state.
pub(super) fn titles<L: Lesson>(
    replay: Rc<Replay<L>>,
    world: World<L>,
    envelopes: Vec<Envelope<L>>,
) -> Titles {
    let count = envelopes.len();
    let write = move |id: usize| {
        (const { L::WORDING.message_title })(&replay.lesson, &world, &envelopes[id].message)
    };
    Titles::new(count, Rc::new(write))
}

/// Returns the message of each envelope. Reuses `past`, which holds the first ones.
pub(super) fn messages<L: Lesson>(
    envelopes: &[Envelope<L>],
    mut past: Vec<Message>,
) -> Vec<Message> {
    for (message, envelope) in past.iter_mut().zip(envelopes) {
        (message.held_at, message.outcome) = (envelope.first_held_at, ending(envelope.status));
    }
    past.extend(envelopes[past.len()..].iter().map(to_message));
    past
}

fn to_message<L: Lesson>(envelope: &Envelope<L>) -> Message {
    let MessageKind { role, is_routine, .. } = L::message_kind(&envelope.message);
    Message {
        name: envelope.name,
        label: envelope.message.to_string(),
        role,
        is_routine,
        send_event: envelope.sent_in_step,
        sent_at: envelope.sent_at,
        held_at: envelope.first_held_at,
        copy_of: envelope.copy_of,
        outcome: ending(envelope.status),
    }
}

fn ending(status: DeliveryStatus) -> MessageOutcome {
    match status {
        DeliveryStatus::Arrived(event) => MessageOutcome::Arrived(event),
        DeliveryStatus::Lost(event, loss) => MessageOutcome::Lost(event, loss),
        DeliveryStatus::DueAt(due) => MessageOutcome::InFlight(Some(due)),
        DeliveryStatus::Held | DeliveryStatus::QueuedAtPausedNode => MessageOutcome::InFlight(None),
    }
}
