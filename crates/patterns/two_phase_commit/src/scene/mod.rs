//! Two-phase commit's picture of one moment in a run, and its summary for screen readers. It shows
//! the customer, the coordinator, the banks and the lines between them. A small panel, the inset,
//! adds up all the money, or shows the state of an audit.

pub(crate) mod key_moments;
mod audit;
mod bank;
mod coordinator;
mod customer;
mod layout;
mod log;
mod messages;
mod poster;
mod status_line;
pub(super) mod step_card;
mod total;

use super::{TwoPhaseCommit, Variant};
use crate::checks::balances::{bank_state, initial_total};
use crate::checks::transit;
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Task, Tx, account, money, node};
use layout::Layout;
use lesson::Shot;
use lesson::draw::{Color, DeliveryProgress, Room, Scene};
pub(super) use poster::poster;
use sim::NodeId;

/// Cue from a story part: the idle coordinator states the goal of the protocol.
pub(super) const GOAL: &str = "goal";
/// Cue: highlight that the banks all depend on a single coordinator.
pub(super) const DEPENDS: &str = "depends";

/// Cue: light up the newest record of a node that has just restarted.
pub(super) const READS_LOG: &str = "reads-log";

/// The inputs for drawing one moment: the run's state and the layout.
struct SceneContext<'s> {
    lesson: &'s TwoPhaseCommit,
    shot: &'s Shot<'s, TwoPhaseCommit>,
    layout: Layout,
    /// The total of all accounts in dollars, including money that is in transit between them.
    total: i64,
    /// Whether log records carry the number of their transaction, because there are several.
    has_numbers: bool,
}

/// Draws a moment, or returns `None` if the room is too small for this many nodes.
pub(super) fn draw(
    lesson: &TwoPhaseCommit,
    shot: &Shot<'_, TwoPhaseCommit>,
    room: Room,
) -> Option<Scene> {
    let flights = shot.visible_messages();
    let in_flight = flights.iter().filter(|(flight, _)| flight.is_in_transit());
    let in_flight: Vec<_> = in_flight.map(|(_, sent)| (sent.to, sent.message)).collect();
    let total = transit::total_with(lesson, shot.world, &in_flight);
    // A story tells its audit apart from its transfer in words.
    let counts = |task| task == Task::Transfer || shot.has_cue(lesson::live::LIVE_SCENE_CUE);
    let mut counted = shot.world.history().transactions().filter(|(_, it)| counts(it.task));
    let has_numbers = counted.nth(1).is_some();
    let ctx = SceneContext { lesson, shot, layout: Layout::new(lesson, room)?, total, has_numbers };
    let mut scene = Scene::new(room);
    ctx.add_tracks(&mut scene);
    scene.items.extend(customer::items(&ctx));
    if let Some(card) = step_card::card(&ctx) {
        scene.items.retain(|item| ctx.layout.is_spacious() || item.key != "speech");
        scene.add(card);
    }
    scene.add(coordinator::coordinator(&ctx));
    scene.add(total::inset(&ctx));
    scene.items.extend(lesson.banks().map(|id| bank::bank(&ctx, id)));
    scene.items.extend(lesson.backups().map(|id| coordinator::backup(&ctx, id)));
    scene.items.extend(coordinator::missing_credit(&ctx));
    scene.items.extend(shot.has_cue(DEPENDS).then(|| coordinator::dependence(&ctx)));
    let successor = ctx.successor();
    for (flight, sent) in flights {
        // After a takeover, the messages that the crashed coordinator misses no longer matter, and
        // the other backups only repeat the decision. Both show only at their own events.
        let is_decision = matches!(sent.message, Message::Commit { .. } | Message::Abort { .. });
        let is_repeat = |successor| is_decision && sent.from != successor;
        let is_minor =
            successor.is_some_and(|it| flight.progress == DeliveryProgress::Lost || is_repeat(it));
        let is_current = sent.send_event == shot.event
            || shot.trace.record(shot.event).message == Some(flight.id);
        if is_minor && !is_current {
            continue;
        }
        scene.send(
            flight,
            ctx.layout.track(sent.from, sent.to),
            messages::capsule_content(&ctx, &sent),
        );
    }
    scene.verdict_line =
        shot.has_cue(lesson::live::LIVE_SCENE_CUE).then(|| status_line::verdict(&ctx));
    scene.summary = ctx.summary();
    Some(scene)
}

impl SceneContext<'_> {
    /// Returns the initial total minus the current total, in dollars. It is negative if money was
    /// created.
    fn missing_money(&self) -> i64 {
        initial_total(self.lesson) - self.total
    }

    /// Returns whether a participant that is in doubt has begun to ask for the decision.
    fn has_asked(&self, node: NodeId, about: Tx) -> bool {
        let mut notes = self.shot.notes().iter().rev().filter(|(_, who, _)| *who == node);
        notes.any(|(.., note)| matches!(note, Note::InDoubt { tx, .. } if *tx == about))
    }

    /// If the story is about a takeover, returns the node that has taken over from the coordinator.
    fn successor(&self) -> Option<NodeId> {
        let notes = self.shot.has_cue(step_card::TAKEOVER).then(|| self.shot.notes())?;
        let takeover = notes.iter().rfind(|(.., note)| matches!(note, Note::TakesOver { .. }));
        takeover.map(|(_, node, _)| *node)
    }

    fn add_tracks(&self, scene: &mut Scene) {
        let nodes = || self.lesson.banks().chain(self.lesson.backups());
        let peers_talk = self.lesson.is_replicated()
            || matches!(self.lesson.variant, Variant::Cooperative | Variant::ThreePhase);
        for to in nodes() {
            let peers = nodes().filter(|peer| peers_talk && *peer < to);
            for from in peers.chain([COORDINATOR]) {
                let key = format!("track-{}-{}", from.0, to.0);
                if self.shot.is_cut(from, to) {
                    scene.add_cut_link(&key, &self.layout.track(from, to));
                } else if self.shot.has_cue(DEPENDS) {
                    scene.add(self.layout.track(from, to).solid_item(key, Color::Warn));
                } else if from == COORDINATOR && self.successor().is_none() {
                    scene.add(self.layout.track(from, to).dotted_item(key));
                }
            }
        }
    }

    fn summary(&self) -> String {
        let state = |id: NodeId| {
            let bank = bank_state(self.lesson, self.shot.world, id);
            let lock = if bank.lock.is_some() { ", locked" } else { "" };
            let state = bank::state(self, id).map(|(labels, ..)| labels);
            let labels = state.into_iter().chain(bank::further_queue(self, id));
            let state: String = labels.map(|labels| format!(", {}", labels[0])).collect();
            let (name, account, balance) = (node(id), account(id), money(bank.balance));
            format!("{name}: account {account} has {balance}{lock}{state}.")
        };
        let banks: Vec<String> = self.lesson.banks().map(state).collect();
        let coordinator = coordinator::summary(self);
        let total = total::total_text(self);
        let audit = audit::Audit::of(self).map_or(String::new(), |it| format!(" {}.", it.text()));
        format!("{coordinator}{} All money in the bank: {total}.{audit}", banks.join(" "))
    }
}
