//! Finds out what an event changes in a scene. This decides whether the event is a step, whether
//! the time before it is worth watching, which item gets the halo, and which values are marked.
//!
//! Two consecutive scenes differ even if only time has passed. So the state before the event is
//! drawn again at the event's time, and then compared with the state after it.

use lesson::SceneOptions;
use lesson::draw::{
    Capsule, CapsuleDetail, DeliveryProgress, Item, Point, Rect, Room, Scene, Shape, Text,
};
use lesson::run::Trace;
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{Record, RecordKind};
use sim::time::{NodeId, Span, Time};
use std::rc::Rc;

/// The size of the area around the end of a track in which its receiver is looked for.
const REACH: f64 = 16.0;
/// The most values of one item that are marked. Of more that look alike, none stands out.
const VALUES_MAX: usize = 2;
/// An item with more new texts than this is redrawn as a whole, so no value stands out.
const REDRAWN: usize = 5;

/// The visible effect of an event.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// Whether a text or a shape's paint changes.
    pub changes_items: bool,
    /// Whether a labeled message leaves, arrives or is lost.
    pub moves_labeled_message: bool,
    /// Whether a dot or an item moves with the time since the previous event.
    pub moves_with_time: bool,
    pub drawn_participants: DrawnParticipants,
}

/// The things in an event that the scene draws. A node that the event lacks counts as drawn.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct DrawnParticipants {
    pub node: bool,
    /// The message that arrives, is lost or meets a fault, and its sender.
    pub incoming_message: bool,
    pub sender: bool,
    /// The first message that the event sends, and its receiver.
    pub outgoing_message: bool,
    pub receiver: bool,
}

impl Change {
    /// The change of every event in a run without a scene.
    pub const WITHOUT_SCENE: Change = Change {
        changes_items: true,
        moves_labeled_message: false,
        moves_with_time: false,
        drawn_participants: DrawnParticipants {
            node: true,
            incoming_message: true,
            sender: true,
            outgoing_message: true,
            receiver: true,
        },
    };

    /// Whether the event is more than routine.
    pub fn is_significant(self) -> bool {
        self.changes_items || self.moves_labeled_message
    }
}

/// The place at which an event acts.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Effect {
    /// The key of the item that gets the halo.
    pub(super) actor: Option<String>,
    /// The keys of the items that get it if nothing acts, as in a fault without effect.
    pub(super) concerned: Vec<String>,
    /// The bounds of the actor's texts that have changed.
    pub(super) values: Vec<Rect>,
    /// The message that is lost, held or delayed. If it has a label, it gets the halo instead.
    pub(super) victim: Option<u32>,
    /// The message that has arrived, as the event's own scene draws it.
    pub(super) arrival: Option<Capsule>,
}

/// Draws the scene after an event in place of the pattern's own, with its messages placed.
pub type ScenePainter = Rc<dyn Fn(u32) -> Option<Scene>>;

/// Draws a run in one room and under one direction, without placing its messages.
#[derive(Copy, Clone)]
pub struct SceneRenderer<'c> {
    pub trace: &'c Trace,
    pub room: Room,
    pub options: &'c SceneOptions,
    pub painter: Option<&'c ScenePainter>,
}

impl SceneRenderer<'_> {
    /// Returns the state after `event` as it looks at the time `now`.
    pub(super) fn at(self, event: u32, now: Time) -> Option<Scene> {
        match self.painter {
            Some(paint) => paint(event),
            None => self.trace.state_queries().scene_at(
                self.trace,
                (event, now),
                self.room,
                self.options,
            ),
        }
    }

    /// Returns the scene right after `event`.
    pub fn scene_after(self, event: u32) -> Option<Scene> {
        match self.painter {
            Some(paint) => paint(event),
            None => self.trace.state_queries().scene(self.trace, event, self.room, self.options),
        }
    }

    fn before(self, event: u32) -> Option<Scene> {
        self.at(event.checked_sub(1)?, self.trace.record(event).time)
    }

    /// Classifies `event`. The scenes are those [after](Self::scene_after) its predecessor and
    /// itself. A time between the two that exceeds `long` counts only if something moves all
    /// through it.
    pub fn visible_change(self, event: u32, [previous, after]: [&Scene; 2], long: Span) -> Change {
        let record = self.trace.record(event);
        let start = self.trace.record(event - 1).time;
        let gap = record.time.since(start);
        let aged = self.before(event);
        let before = aged.as_ref().unwrap_or(previous);
        let differs_at = |quarters: u64, other: &Scene| {
            let scene = self.at(event - 1, Time(start.0 + gap.0 * quarters / 4));
            scene.is_some_and(|scene| scene.items != other.items)
        };
        let is_steady = || gap <= long || differs_at(1, previous) && differs_at(3, before);
        let has_dot = gap.0 > 0 && previous.capsules.iter().any(is_moving_dot);
        Change {
            changes_items: !is_idle(record) && !look_alike(&before.items, &after.items),
            moves_labeled_message: moves_label(record, before, after),
            moves_with_time: has_dot || previous.items != before.items && is_steady(),
            drawn_participants: self.drawn(event, [before, after]),
        }
    }

    fn drawn(self, event: u32, scenes: [&Scene; 2]) -> DrawnParticipants {
        let record = self.trace.record(event);
        let has_node = |node: Option<NodeId>| {
            node.is_none_or(|node| scenes.iter().any(|scene| self.shows_node(scene, event, node)))
        };
        let has_message = |id: Option<u32>| {
            let mut capsules = scenes.iter().flat_map(|scene| &scene.capsules);
            capsules.any(|capsule| Some(capsule.message.id) == id)
        };
        let name = |id: u32| self.trace.messages[id as usize].name;
        let sent = record.sent.first().copied();
        DrawnParticipants {
            node: has_node(record.node),
            incoming_message: has_message(record.message),
            sender: has_node(record.message.map(|id| name(id).from)),
            outgoing_message: has_message(sent),
            receiver: has_node(sent.map(|id| name(id).to)),
        }
    }

    /// Whether `scene` has an item for `node`, or else a text with one of its names.
    fn shows_node(self, scene: &Scene, event: u32, node: NodeId) -> bool {
        if scene.node(node).is_some() {
            return true;
        }
        let title = self.trace.state_queries().node_name(self.trace, event, node);
        let names = [Some(self.trace.name(node)), title.as_deref()];
        let mut texts = scene.items.iter().flat_map(Item::texts);
        texts.any(|text| names.iter().flatten().any(|name| text.content.contains(name)))
    }

    /// Returns the place at which `event` acts.
    pub fn event_highlight(self, event: u32) -> Option<Effect> {
        let (before, after) = (self.before(event)?, self.scene_after(event)?);
        let record = self.trace.record(event);
        let actor = actor(record, &before, &after);
        let values = actor.map(|new| changed_values(before.item(&new.key), new));
        let arrival =
            after.capsules.iter().find(|it| it.message.progress == DeliveryProgress::Arrived);
        Some(Effect {
            actor: actor.map(|item| item.key.clone()),
            concerned: self.concerned(event, &after),
            values: values.unwrap_or_default(),
            victim: record.message.filter(|_| record.kind != RecordKind::Deliver),
            arrival: arrival.cloned(),
        })
    }

    /// Returns the keys of the nodes that `event` is about: one end of its message, or both ends of
    /// a cut. A fault without effect that names no node is about all of them.
    fn concerned(self, event: u32, scene: &Scene) -> Vec<String> {
        let (trace, record) = (self.trace, self.trace.record(event));
        let key = |node: NodeId| scene.node(node).map(|item| item.key.clone());
        if let Some(id) = record.message {
            let name = trace.messages[id as usize].name;
            return Vec::from_iter(key(name.from).or_else(|| key(name.to)));
        }
        if trace.fault_kind(event) != Some(FaultKind::CutConnections) && !trace.has_no_effect(event)
        {
            return Vec::new();
        }
        let all = (0..).map(NodeId).take(trace.cast.len());
        let is_named =
            |node: &NodeId| record.caption.as_ref().is_some_and(|it| it.names_node(*node));
        let names_none = !all.clone().any(|node| is_named(&node));
        all.filter(|node| names_none || is_named(node)).filter_map(key).collect()
    }
}

/// Returns the item that gets the halo. That is the event's node if it changes. A scene may draw a
/// node's role apart from the node, so the item that a message reaches or leaves comes next, and
/// then any item that changes or appears.
fn actor<'s>(record: &Record, before: &Scene, after: &'s Scene) -> Option<&'s Item> {
    let has_changed = |item: &&Item| {
        can_act(item) && before.item(&item.key).is_some_and(|old| !looks_like(old, item))
    };
    let node = record.node.and_then(|node| after.node(node));
    let item = node.filter(has_changed).or_else(|| receiver(record, before, after));
    let item = item.or_else(|| sender(record, after));
    let is_new = |item: &&Item| can_act(item) && before.item(&item.key).is_none();
    let item = item.or_else(|| after.items.iter().find(has_changed));
    // A lost message never reaches its node.
    let item = item.or(node.filter(|_| record.kind != RecordKind::Lost));
    item.or_else(|| after.items.iter().find(is_new))
}

/// Returns the bounds of the largest texts of `new` that `old` does not have in the same place.
fn changed_values(old: Option<&Item>, new: &Item) -> Vec<Rect> {
    let Some(old) = old.map(Item::texts) else { return Vec::new() };
    let mut texts = new.texts();
    texts.retain(|new| {
        let is_same =
            |old: &&Text| old.content == new.content && old.at.distance(new.at) < new.size;
        !new.content.is_empty() && !old.iter().any(is_same)
    });
    if texts.len() > REDRAWN {
        return Vec::new();
    }
    // A text that has only moved, such as an older record of a log, comes last.
    let rank = |new: &&Text| {
        (old.iter().any(|old| old.content == new.content), -(new.size as i64), !new.bold)
    };
    let best = texts.iter().map(rank).min();
    texts.retain(|text| Some(rank(text)) == best);
    texts.iter().filter(|_| texts.len() <= VALUES_MAX).map(|text| text.bounds()).collect()
}

/// Whether `record` is a timer that has nothing to do. It may still reset an age in the picture.
fn is_idle(record: &Record) -> bool {
    let is_silent = record.notes.is_empty() && record.sent.is_empty() && record.badge.is_none();
    record.kind == RecordKind::Timer && is_silent
}

/// Whether an item is more than a backdrop or a label.
fn can_act(item: &Item) -> bool {
    let is_label =
        item.children.is_empty() && item.click_target.is_none() && item.shapes.len() <= 2;
    !item.is_backdrop && !is_label && item.opacity > 0.0
}

/// Returns the item at the end of the track on which the event's message arrives.
fn receiver<'s>(record: &Record, before: &Scene, after: &'s Scene) -> Option<&'s Item> {
    let id = record.message.filter(|_| record.kind == RecordKind::Deliver)?;
    let capsule = after.capsules.iter().chain(&before.capsules).find(|it| it.message.id == id)?;
    item_at(after, capsule.track.at(1.0))
}

/// Returns the item at the start of the track on which the event's first message leaves.
fn sender<'s>(record: &Record, after: &'s Scene) -> Option<&'s Item> {
    let capsule = after.capsules.iter().find(|it| record.sent.contains(&it.message.id))?;
    item_at(after, capsule.track.at(0.0))
}

fn item_at(scene: &Scene, point: Point) -> Option<&Item> {
    let spot = Rect::around(point, REACH, REACH);
    scene.items.iter().find(|item| can_act(item) && item.bounds.overlaps(spot))
}

pub(super) fn is_moving_dot(capsule: &Capsule) -> bool {
    capsule.detail == CapsuleDetail::Dot
        && matches!(capsule.message.progress, DeliveryProgress::Moving(_))
}

/// Whether the event sends, delivers, holds or loses a labeled message.
fn moves_label(record: &Record, before: &Scene, after: &Scene) -> bool {
    let all = before.capsules.iter().chain(&after.capsules);
    all.filter(|capsule| capsule.detail != CapsuleDetail::Dot).any(|Capsule { message, .. }| {
        let is_only_delayed = record.kind == RecordKind::MessageFault
            && matches!(message.progress, DeliveryProgress::Moving(_));
        record.sent.contains(&message.id) || record.message == Some(message.id) && !is_only_delayed
    })
}

fn look_alike(old: &[Item], new: &[Item]) -> bool {
    old.len() == new.len() && old.iter().zip(new).all(|(old, new)| looks_like(old, new))
}

/// Whether two items differ at most in their geometry.
pub(super) fn looks_like(old: &Item, new: &Item) -> bool {
    old.opacity == new.opacity
        && old.shapes.len() == new.shapes.len()
        && old.shapes.iter().zip(&new.shapes).all(|(old, new)| has_same_paint_and_text(old, new))
        && look_alike(&old.children, &new.children)
}

fn has_same_paint_and_text(old: &Shape, new: &Shape) -> bool {
    (old.fill, old.stroke, old.dash) == (new.fill, new.stroke, new.dash)
        && old.as_text().map(|text| &text.content) == new.as_text().map(|text| &text.content)
}
