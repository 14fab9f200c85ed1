//! The picture of one moment of a challenge: the servers with their `disk` and `memory`, the
//! clients with their latest requests, the store, and the messages between them.
//!
//! The learner's code decides what the tables and messages contain, so every text is cut to fit.

mod client;
mod findings;
mod layout;
mod network;
mod server;
mod store;
#[cfg(test)]
mod quickjs_tests;
pub(crate) mod values;

use crate::challenge::Challenge;
use crate::history::Violation;
use crate::inspect::{breaking_event, first_violation};
use crate::protocol::{ChallengeProtocol, MESSAGE_DELAY, Node, Note, Trigger};
use layout::{Layout, Place};
use lesson::Shot;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Anchor, Color, Item, Rect, Room, Scene, Shape, things};
use lesson::run::Trace;
use server::Versions;
use sim::{NodeId, Status};

pub use layout::frame;

/// The key of the server that shows its tables beside a ring.
const DETAILS: &str = "details";
/// Maximum number of characters of a value in an accessible name.
const SPOKEN_MAX: usize = 80;

/// The inputs for drawing one moment.
struct SceneContext<'s> {
    protocol: &'s ChallengeProtocol,
    challenge: Challenge,
    shot: &'s Shot<'s, ChallengeProtocol>,
    layout: Layout,
    /// The violation that this moment shows.
    violation: Option<Violation>,
}

pub(crate) fn draw(
    protocol: &ChallengeProtocol,
    shot: &Shot<'_, ChallengeProtocol>,
    room: Room,
) -> Option<Scene> {
    let ctx = SceneContext::new(protocol, shot, room);
    let mut scene = Scene::new(room);
    network::add_connections(&ctx, &mut scene);
    for id in ctx.challenge.servers() {
        let (key, frame) = (ctx.key(id), ctx.layout.server(id.index()));
        let item = if ctx.layout.is_ring() {
            server::compact(&key, frame, ctx.challenge.node_code(id), shot.status(id))
        } else {
            ctx.server_with_tables(&key, id)
        };
        scene.add(ctx.marked_if_stopped(item, id).node(id));
    }
    if ctx.layout.is_ring() {
        scene.add(ctx.details(ctx.featured()));
        scene.items.extend((room == Room::Wide).then(|| advice(ctx.layout.details())));
    }
    scene.items.extend(store::item(&ctx));
    scene.items.extend(ctx.challenge.clients().flat_map(|id| client::items(&ctx, id)));
    scene.items.extend(ctx.challenge.servers().filter_map(|id| findings::item(&ctx, id)));
    network::add_messages(&ctx, &mut scene);
    // Outside a live run, the stage highlights the node of the event.
    if let Some(id) = ctx.active().filter(|_| shot.has_cue(lesson::live::LIVE_SCENE_CUE)) {
        scene.highlight(&ctx.key(id));
    }
    scene.summary = ctx.summary();
    Some(scene)
}

fn advice(details: Rect) -> Item {
    let below = details.at(details.width / 2.0, details.height + 24.0);
    let text = Shape::text(below, "Click a server to see its data.", MIN_FONT_SIZE);
    Item::of_text("advice", text.anchor(Anchor::Middle).fill(Color::MutedText))
}

/// Makes `node` the server that shows its tables, if `scene` has room for only one. `scene` shows
/// `event` of `trace`.
pub fn show_server_tables(scene: &mut Scene, trace: &Trace, event: u32, node: NodeId) {
    let room = scene.room;
    let Some(item) = scene.items.iter_mut().find(|item| item.key == DETAILS) else { return };
    trace.with_shot::<ChallengeProtocol, _>(event, |protocol, shot| {
        if protocol.challenge.is_server(node) {
            *item = SceneContext::new(protocol, shot, room).details(node);
        }
    });
}

/// Returns the accessible name of each node at `event` of `trace`, which includes its state.
pub fn node_labels(trace: &Trace, event: u32) -> Vec<(NodeId, String)> {
    let labels = trace.with_shot::<ChallengeProtocol, _>(event, |protocol, shot| {
        let (ctx, challenge) = (SceneContext::new(protocol, shot, Room::Wide), protocol.challenge);
        let nodes = challenge.servers().chain(challenge.store_node()).chain(challenge.clients());
        nodes.map(|id| (id, ctx.label(id))).collect()
    });
    labels.unwrap_or_default()
}

/// Returns the run's violation at its own moment, and while the message that causes it makes its
/// last hop. Playback pauses at one of the two.
fn shown_violation(shot: &Shot<'_, ChallengeProtocol>) -> Option<Violation> {
    let history = shot.world.history();
    if let Some(violation) = history.violations.first() {
        // The run may go on after the violation, and so does the picture.
        return (violation.time == history.now).then(|| violation.clone());
    }
    let record = shot.trace.record(breaking_event(shot.trace)?);
    let is_sent = record.message.is_some() && record.cause.is_some_and(|it| it <= shot.event);
    let is_near = record.time <= shot.now().after(MESSAGE_DELAY);
    (is_sent && is_near).then(|| first_violation(shot.trace))?.map(|(_, violation)| violation)
}

impl<'s> SceneContext<'s> {
    fn new(
        protocol: &'s ChallengeProtocol,
        shot: &'s Shot<'s, ChallengeProtocol>,
        room: Room,
    ) -> Self {
        let (challenge, spec) = (protocol.challenge, protocol.challenge.spec());
        let (servers, clients) = (spec.servers.len(), spec.clients.len());
        let layout = Layout { room, servers, clients, has_store: challenge.store_node().is_some() };
        SceneContext { protocol, challenge, shot, layout, violation: shown_violation(shot) }
    }

    fn key(&self, node: NodeId) -> String {
        format!("node-{}", self.challenge.node_code(node))
    }

    fn place(&self, node: NodeId) -> Place {
        match node.index().checked_sub(self.challenge.client(0).index()) {
            Some(index) => Place::Client(index),
            None if self.challenge.is_server(node) => Place::Server(node.index()),
            None => Place::Store,
        }
    }

    /// Returns the server that most recently handled a message or did something on a timer.
    fn active(&self) -> Option<NodeId> {
        let is_busy = |note: &Note| match note {
            Note::Handled(call) => {
                !call.is_idle() || matches!(call.trigger, Trigger::Message { .. })
            }
            _ => false,
        };
        let latest = self.shot.notes().iter().rfind(|(.., note)| is_busy(note));
        latest.map(|(_, node, _)| *node)
    }

    /// Returns the server that shows its tables until the learner selects one. Among nine, it
    /// follows the requests, because the active server changes too often.
    fn featured(&self) -> NodeId {
        let history = self.shot.world.history();
        let blamed = history.violations.first().and_then(|violation| violation.node);
        let asked = history.requests.last().map(|request| request.server);
        let usual = if self.layout.servers > 3 { asked } else { self.active() };
        blamed.or(usual).filter(|node| self.challenge.is_server(*node)).unwrap_or(NodeId(0))
    }

    fn details(&self, id: NodeId) -> Item {
        self.marked_if_stopped(self.server_with_tables(DETAILS, id), id).with_click_node(id)
    }

    fn server_with_tables(&self, key: &str, id: NodeId) -> Item {
        let layout = &self.layout;
        let frame = if layout.is_ring() { layout.details() } else { layout.server(id.index()) };
        let Node::Server(state) = self.shot.world.node(id) else { return Item::new(key, frame) };
        let outline = self.protocol.outline(id).ok();
        let initial =
            outline.as_ref().map_or(("{}", "{}"), |it| (&*it.initial_disk, &*it.initial_memory));
        let before = self.state_before(id, initial).unwrap_or((&state.disk, &state.memory));
        let tables = [
            Versions { initial: initial.0, before: before.0, now: &state.disk },
            Versions { initial: initial.1, before: before.1, now: &state.memory },
        ];
        let title = (key, self.challenge.node_name(id));
        server::with_tables(title, (frame, layout.rows()), self.shot.status(id), tables)
    }

    /// Returns the `disk` and `memory` of a server before the latest handler that did something.
    /// Returns `None` if there has been none since the server started.
    fn state_before<'t>(
        &'t self,
        id: NodeId,
        initial: (&'t str, &'t str),
    ) -> Option<(&'t str, &'t str)> {
        let own = self.shot.notes().iter().rev().filter(|(_, node, _)| *node == id);
        let mut notes = own.map(|(.., note)| note);
        let latest = notes.find(|note| match note {
            Note::Handled(call) => !call.is_idle(),
            other => matches!(other, Note::Booted { .. }),
        });
        let Note::Handled(_) = latest? else { return None };
        let mut has_restarted = false;
        for note in notes {
            has_restarted |= matches!(note, Note::Booted { .. });
            if let Note::Handled(call) = note
                && let Ok(step) = &call.result
            {
                return Some((&step.disk, if has_restarted { initial.1 } else { &step.memory }));
            }
        }
        Some(initial)
    }

    fn has_error(&self, id: NodeId) -> bool {
        matches!(self.shot.world.node(id), Node::Server(server) if server.error.is_some())
    }

    /// Outlines a server in red if an error has stopped its code.
    fn marked_if_stopped(&self, mut item: Item, id: NodeId) -> Item {
        if !self.has_error(id) || self.shot.status(id) != Status::Up {
            return item;
        }
        let lights = item.children.iter_mut().flat_map(|child| child.shapes.first_mut());
        for light in lights.chain(&mut item.shapes).filter(|it| it.fill == Some(Color::Answer)) {
            light.fill = Some(Color::Bad);
        }
        let radius = if item.children.is_empty() { 9.0 } else { 12.0 };
        let outline = Shape::rect(item.bounds, radius).hollow().stroke(Color::Bad, 2.0);
        item.shape(outline)
    }

    /// Returns a sentence with the name and the status of a server or the store.
    fn status(&self, id: NodeId) -> String {
        let state = match things::outage_label(self.shot.status(id)) {
            Some((word, ..)) => format!("has {word}"),
            None if self.has_error(id) => "has stopped at an error".to_string(),
            None => findings::text(self, id).unwrap_or_else(|| "is running".to_string()),
        };
        format!("{} {state}.", self.challenge.node_name(id))
    }

    fn label(&self, id: NodeId) -> String {
        let value = |name: &str, json: &str| format!(" {name}: {}.", values::cut(json, SPOKEN_MAX));
        match self.shot.world.node(id) {
            Node::Server(server) => {
                let has_memory = self.shot.status(id) != Status::Down;
                let memory = has_memory.then(|| value("Memory", &server.memory));
                self.status(id) + &value("Disk", &server.disk) + &memory.unwrap_or_default()
            }
            Node::Store(store) => {
                let prices = value("Prices", &store.price_history);
                format!("{}{prices} Highest token: {}.", self.status(id), store.highest_token)
            }
            Node::Client(_) => client::summary(self, id).unwrap_or_else(|| {
                format!("{} has made no request.", self.challenge.node_name(id))
            }),
        }
    }

    fn summary(&self) -> String {
        let nodes = self.challenge.servers().chain(self.challenge.store_node());
        let running = nodes.filter(|id| self.shot.status(*id) == Status::Up);
        let sentences = running.map(|id| self.status(id));
        let clients = self.challenge.clients().filter_map(|id| client::summary(self, id));
        sentences.chain(clients).collect::<Vec<_>>().join(" ")
    }
}
