//! Assembles the Raft scene: the factory machine, the ring of nodes and the table of logs. Also has
//! the colors of the election terms, the summary for screen readers, and the picture for the home
//! page.

pub(crate) mod key_moments;
mod factory;
mod factory_state;
mod footer_lines;
mod layout;
mod messages;
mod network;
mod node;
mod observers;
mod overwrite;
mod remarks;
mod row;
mod status_line;
mod table;
mod tally;
#[cfg(test)]
mod tests;
mod timer_chart;

use super::{Raft, Replication, text};
use crate::engine::log::Log;
use crate::engine::state::{Role, Server};
use crate::engine::voters::Voters;
use crate::text::cards;
use factory_state::{Condition, FactoryState};
use layout::Layout;
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Color, Item, Point, Rect, Room, Scene, Shape};
use lesson::{Shot, Stage};
pub(super) use remarks::cue;
use sim::{NodeId, Status};

pub(crate) const STAGE: Stage<Raft> = Stage {
    is_linked,
    countdown: cards::awaits,
    brief_card: cards::summary_card,
    // Only the servers and the first sensor are shown from the start.
    joins_later: |lesson, node| node.0 > lesson.nodes,
    ..Stage::DEFAULT
};

/// Whether two participants are linked. A server is linked to every participant except the
/// database. The event stream is linked to every participant except the sensors.
fn is_linked(lesson: &Raft, a: NodeId, b: NodeId) -> bool {
    let (a, b) = (a.min(b), a.max(b));
    let stream = lesson.stream();
    match (a.0 < lesson.nodes, b == lesson.database()) {
        (true, at_database) => !at_database,
        (false, _) => a == stream && b > stream,
    }
}

/// A cue with which a chapter simplifies the scene. Messages that the chapter does not explain
/// become dots. The operator, the event stream and the database are hidden until a fault hits
/// one. Without replication, the operator appears once it has sent a request.
pub(super) const GUIDED: &str = "guided";
/// Cue: label one of the election timers.
pub(super) const TIMER: &str = "timer";

/// The background color of the scene.
const BACKGROUND: Color = Color::Material("--bg");

/// Returns the color of a term. Term 0 gets the neutral ink color.
pub(super) fn term_color(term: u32) -> Color {
    term.checked_sub(1).map_or(Color::Ink, |term| Color::Id((term % 5) as u16))
}

/// Names a term in a node or a tile, where "term" leaves room for only one digit.
fn term_label(term: u32) -> String {
    if term < 10 { format!("term {term}") } else { format!("T{term}") }
}

/// The inputs for drawing one moment: the run's state, the layout and the physical machine.
struct SceneContext<'s> {
    raft: &'s Raft,
    shot: &'s Shot<'s, Raft>,
    layout: Layout,
    factory: FactoryState,
    /// The voters according to the log that is most up to date.
    voters: Voters,
}

/// Draws the scene for one moment. Returns `None` if this many nodes or sensors do not fit in a
/// scene of size `room`.
pub(super) fn draw(raft: &Raft, shot: &Shot<'_, Raft>, room: Room) -> Option<Scene> {
    let layout = Layout::new(raft, room)?;
    let (factory, voters) = (FactoryState::of(raft, shot), raft.latest_voters(shot.world));
    let ctx = SceneContext { raft, shot, layout, factory, voters };
    let counts = footer_lines::replica_counts(&ctx);
    let mut scene = Scene::new(room);
    scene.items.extend(factory::items(&ctx));
    scene.items.extend(ctx.servers().map(|(id, server)| node::node(&ctx, id, server)));
    scene.items.extend(node::timer_label(&ctx));
    scene.add(table::table(&ctx, &counts));
    scene.items.extend(observers::items(&ctx));
    // A remark takes the observers' place.
    if !observers::have_fault(&ctx) {
        scene.items.extend(remarks::item(&ctx));
    }
    let partition = network::PartitionLine::of(&ctx);
    network::add_tracks(&ctx, &counts, partition.as_ref(), &mut scene);
    messages::add_messages(&ctx, &counts, partition.as_ref(), &mut scene);
    scene.summary = ctx.summary();
    scene.verdict_line = ctx.is_replicated().then(|| ctx.verdict());
    Some(scene)
}

/// Draws the picture for the home page: the machine, and the state that each of the first two nodes
/// reports for it.
pub(super) fn poster(raft: &Raft, shot: &Shot<'_, Raft>) -> Vec<Item> {
    let mut items =
        vec![factory::body(Point::new(78.0, 90.0), 0.86, &FactoryState::of(raft, shot))];
    for (id, y) in raft.servers().zip([30.0, 86.0]) {
        let Some(server) = shot.world.node(id).server() else { continue };
        let says =
            Shape::text(Point::new(170.0, y), format!("{} says", text::node(id)), MIN_FONT_SIZE);
        items.push(Item::of_text(format!("says-{}", id.0), says.fill(Color::MutedText)));
        let frame = Rect::new(170.0, y + 8.0, 118.0, 28.0);
        let condition = Condition::from(server.machine.view.status);
        items.push(factory::condition_label(&format!("answer-{}", id.0), frame, condition));
    }
    items
}

impl<'s> SceneContext<'s> {
    fn is_replicated(&self) -> bool {
        self.raft.replication == Replication::Raft
    }

    fn is_live(&self) -> bool {
        self.shot.has_cue(lesson::live::LIVE_SCENE_CUE)
    }

    fn is_down(&self, id: NodeId) -> bool {
        self.shot.status(id) == Status::Down
    }

    fn servers(&self) -> impl Iterator<Item = (NodeId, &'s Server)> + use<'s> {
        let world = self.shot.world;
        self.raft.servers().filter_map(move |id| Some((id, world.node(id).server()?)))
    }

    /// Returns the nodes that have not crashed and consider themselves leaders.
    fn leaders(&self) -> impl Iterator<Item = (NodeId, &'s Server)> {
        self.raft.leaders(self.shot.world)
    }

    /// Returns the log of a node. A crashed node has only the one on its disk.
    fn log_of(&self, id: NodeId, server: &'s Server) -> &'s Log {
        if self.is_down(id) { &server.disk.log } else { &server.log }
    }

    /// Returns whether `id` is a server that is running and not halted for repair.
    fn is_working(&self, id: NodeId) -> bool {
        let server = self.shot.world.node(id).server();
        self.shot.status(id) == Status::Up && server.is_some_and(|it| it.role != Role::Halted)
    }

    /// Returns whether `id` is connected to a working majority of `voters`.
    fn reaches_majority(&self, id: NodeId, voters: Voters) -> bool {
        let is_reached =
            |it: &NodeId| self.is_working(*it) && (*it == id || !self.shot.is_cut(id, *it));
        voters.iter().filter(is_reached).count() >= voters.majority()
    }

    fn summary(&self) -> String {
        let mut summary = format!("The machine is {}.", self.factory.condition().word());
        for (id, server) in self.servers() {
            let (role, _) = node::role(self, id, server);
            let log = self.log_of(id, server);
            summary += &format!(" {}: {role}", text::node(id));
            if self.is_replicated() {
                summary += &format!(", term {}", node::term(self, id, server));
            }
            summary += &format!(", {}.", text::entries(log.last().index as usize));
        }
        if self.is_replicated() {
            let committed = self.shot.world.history().committed().len();
            summary += &format!(" Committed: {}.", text::entries(committed));
        }
        summary
    }
}
