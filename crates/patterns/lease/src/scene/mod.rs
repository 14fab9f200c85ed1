//! Assembles the scene of the lease pattern from its parts, and gives each node its color.
//!
//! At the top of the scene is the coordinator, which grants the lease. In the middle are the nodes
//! that compete for the lease, and the traders who ask those nodes for a stock's price. At the
//! bottom is the store, which keeps the price. A gate in front of the store shows how it checks
//! each write's fencing token.

pub(crate) mod key_moments;
mod bill;
mod callout;
mod coordinator;
pub(super) mod cue;
mod key;
mod labels;
mod layout;
mod messages;
mod node;
mod poster;
mod prices;
mod remarks;
mod status_line;
mod store;
mod summary;
mod terms;
#[cfg(test)]
mod tests;
mod timeline;
mod trader;
mod trades;

pub(super) use poster::poster;

use super::Lease;
use crate::checks::history::LateWrite;
use crate::engine::client::Client;
use crate::engine::message::Note;
use crate::engine::roles::Node;
use crate::engine::store::Store;
use crate::text::cards;
use crate::text::cards::harmful_write;
use layout::Layout;
use lesson::draw::{Color, Room, Scene};
use lesson::run::trace::FaultIntervalKind;
use lesson::{Shot, Stage};
use sim::{NodeId, Span, Status, Time};
use trades::Trade;

pub(crate) const STAGE: Stage<Lease> = Stage {
    is_linked,
    // The remaining lease at a holder or a coordinator.
    countdown: cards::awaits,
    ..Stage::DEFAULT
};

/// Connections are drawn only between a client and a coordinator, the store or a trader.
fn is_linked(lesson: &Lease, a: NodeId, b: NodeId) -> bool {
    let is_client = |id: NodeId| id.0 < lesson.nodes;
    is_client(a) != is_client(b)
}

/// How long the label for a note stays in free play.
const LIVE_NOTE_SPAN: Span = Span::seconds(1);

/// The inputs for drawing one moment: settings, state and layout.
struct SceneContext<'s> {
    lease: &'s Lease,
    shot: &'s Shot<'s, Lease>,
    layout: Layout,
    /// The nodes whose lease is valid by their own clocks.
    holders: Vec<NodeId>,
    /// The last trade of each trader.
    trades: [Option<Trade>; 2],
    /// The write that set the current price, if it came from a former lease holder and did harm: it
    /// replaced a newer write, or left the current holder with an outdated copy.
    late_write: Option<LateWrite>,
}

pub(super) fn draw(lease: &Lease, shot: &Shot<'_, Lease>, room: Room) -> Scene {
    let holds = |id: &NodeId| {
        let slot = shot.world.slot(*id);
        let client = slot.node.client().filter(|_| slot.status != Status::Down);
        client.is_some_and(|it| lease.valid_lease(it, slot.clock.monotonic(shot.now())).is_some())
    };
    let has_accepted = shot.world.history().writes.accepted > 0;
    let has_gate = lease.is_leased() && (has_accepted || !shot.has_cue(cue::GRADUAL));
    let ctx = SceneContext {
        lease,
        shot,
        layout: Layout { has_gate, ..Layout::new(lease, room) },
        holders: lease.clients().filter(holds).collect(),
        trades: [1, 2].map(|number| Trade::last(shot, lease.trader_id(number))),
        late_write: harmful_write(lease, shot.world),
    };
    let mut scene = Scene::new(room);
    messages::add(&ctx, &mut scene);
    for id in lease.clients() {
        scene.add(node::item(&ctx, id));
        scene.items.extend(remarks::item(&ctx, id));
    }
    scene.items.extend(lease.coordinator_ids().flat_map(|id| coordinator::items(&ctx, id)));
    scene.add(store::cylinder(&ctx).node(lease.store()));
    if has_gate {
        scene.items.extend(store::fencing(&ctx));
    }
    scene.items.extend(prices::strip(&ctx));
    scene.items.extend((1..=2).flat_map(|number| trader::items(&ctx, number)));
    scene.items.extend(timeline::item(&ctx));
    scene.items.extend(bill::bill(&ctx).or_else(|| callout::item(&ctx)));
    scene.summary = summary::summary(&ctx);
    scene.verdict_line = Some(status_line::verdict(&ctx));
    scene
}

/// Returns the color of a node and of its leases.
fn color(node: NodeId) -> Color {
    Color::Id(node.0)
}

impl<'s> SceneContext<'s> {
    fn client(&self, id: NodeId) -> &'s Client {
        self.shot.world.node(id).client().expect("the id of a node")
    }

    fn store(&self) -> &'s Store {
        match self.shot.world.node(self.lease.store()) {
            Node::Store(store) => store,
            _ => unreachable!("the id of the store"),
        }
    }

    /// Returns the current price, which is the one that was set most recently.
    fn price(&self) -> i64 {
        self.shot.world.history().price()
    }

    /// Returns whether some trader's last trade used an outdated price that came from this node.
    fn has_misled(&self, id: NodeId) -> bool {
        self.trades.iter().flatten().any(|trade| trade.at == id && trade.is_stale())
    }

    fn is_live(&self) -> bool {
        self.shot.has_cue(lesson::live::LIVE_SCENE_CUE)
    }

    /// Returns the notes of the current event, last first. In free play, the next event may follow
    /// at once, so a note stays current for `LIVE_NOTE_SPAN`.
    fn current_notes(&self) -> impl Iterator<Item = &'s (u32, NodeId, Note)> + use<'s> {
        let (shot, is_live) = (self.shot, self.is_live());
        shot.notes().iter().rev().take_while(move |(at, ..)| {
            if is_live {
                shot.now().since(shot.trace.record(*at).time) < LIVE_NOTE_SPAN
            } else {
                *at == shot.event
            }
        })
    }

    /// Returns the start of a node's latest pause, and its end if it is over.
    fn pause(&self, id: NodeId) -> Option<(Time, Option<Time>)> {
        let (trace, event) = (self.shot.trace, self.shot.event);
        let mut begun = trace.fault_intervals.iter().filter(|it| it.start_event <= event);
        let pause = begun.rfind(|it| it.kind == FaultIntervalKind::Paused(id))?;
        let end = pause.end_event.filter(|to| *to <= event);
        Some((trace.record(pause.start_event).time, end.map(|to| trace.record(to).time)))
    }

    /// Returns the last moment at which a node could read its clock: the start of its current
    /// pause, or now.
    fn last_awake(&self, id: NodeId) -> Time {
        match self.pause(id) {
            Some((from, None)) => from,
            _ => self.shot.now(),
        }
    }
}
