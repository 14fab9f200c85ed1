//! The quorum pattern's picture of one moment in a run. This file assembles the pieces and sets the
//! colors of reads and writes.
//!
//! Two doctors and the coordinators of their requests are on top. Below them is a row of clinics.
//! At the bottom, a panel shows which clinics are in which quorum.
//!
//! The left coordinator shows the latest write, in purple. The right one shows the latest read, in
//! teal.

pub(crate) mod key_moments;
mod clinic;
mod coordinator;
mod crack;
pub(super) mod cue;
mod doctor;
mod entries;
mod inset;
mod labels;
mod layout;
mod messages;
mod orders;
mod poster;
mod repair;
mod requests;
mod results;
mod rules_panel;
mod status_line;
mod summary;
mod timeout;
#[cfg(test)]
mod tests;

use super::Quorum;
use crate::engine::message::OpKind;
use crate::engine::record::Copy;
use crate::text::cards;
use cue::{NO_QUORUMS, REPAIR, SETUP, TRADE_OFF};
use layout::Layout;
use lesson::draw::{Color, Room, Scene};
use lesson::{Shot, Stage};
pub(super) use poster::poster;
use requests::Requests;
use sim::NodeId;

pub(crate) const STAGE: Stage<Quorum> =
    Stage { outlines: cards::outlines, countdown: timeout::latest_deadline, ..Stage::DEFAULT };

const WRITE: Color = Color::Id(0);
const READ: Color = Color::Id(1);

fn color(side: OpKind) -> Color {
    match side {
        OpKind::Write => WRITE,
        OpKind::Read => READ,
    }
}

/// The inputs for drawing one moment: the run's state, the layout and the latest requests.
struct SceneContext<'s> {
    lesson: &'s Quorum,
    shot: &'s Shot<'s, Quorum>,
    layout: Layout,
    requests: Requests,
    /// The side of each clinic in a split.
    sides: Vec<u16>,
}

/// Draws the scene for one moment. Returns `None` if this many clinics do not fit in a scene of
/// size `room`.
pub(super) fn draw(lesson: &Quorum, shot: &Shot<'_, Quorum>, room: Room) -> Option<Scene> {
    let mut layout = Layout::new(shot.world.slots().len() as u16, room)?;
    let requests = Requests::of(lesson, shot);
    layout.has_two_lanes = requests.has_two_writers && !shot.has_cue(cue::TWO_WRITERS);
    let ctx = SceneContext { lesson, shot, layout, requests, sides: crack::sides(shot) };
    let mut scene = Scene::new(room);
    if shot.has_cue(REPAIR) {
        repair::add_tracks(&ctx, &mut scene);
    } else {
        messages::add_tracks(&ctx, &mut scene);
        messages::add_messages(&ctx, &mut scene);
    }
    scene.items.extend(
        [OpKind::Write, OpKind::Read].into_iter().flat_map(|side| doctor::items(&ctx, side)),
    );
    scene.items.extend(ctx.nodes().map(|id| clinic::clinic(&ctx, id)));
    scene.items.extend(inset::items(&ctx));
    scene.items.extend(crack::items(&ctx));
    scene.items.extend(shot.has_cue(SETUP).then(|| rules_panel::rules(&ctx)));
    scene.items.extend(shot.has_cue(TRADE_OFF).then(|| rules_panel::trade_off(&ctx)));
    scene.summary = ctx.summary();
    scene.verdict_line = (!shot.has_cue(NO_QUORUMS)).then(|| status_line::verdict(lesson, shot));
    Some(scene)
}

impl SceneContext<'_> {
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.shot.world.slots().len() as u16).map(NodeId)
    }

    /// Returns the operation to draw at a coordinator. One `side` writes and the other reads,
    /// unless both doctors write.
    fn kind(&self, side: OpKind) -> OpKind {
        if self.requests.has_two_writers { OpKind::Write } else { side }
    }

    /// Returns the copy of the patient's record at clinic `id`.
    fn copy(&self, id: NodeId) -> &Copy {
        &self.shot.world.node(id).copy
    }

    /// Whether another clinic has a different chart with the same version number as clinic `id`.
    fn has_conflict(&self, id: NodeId) -> bool {
        let own = self.copy(id).newest();
        let mut versions = self.lesson.replicas().map(|other| self.copy(other).newest());
        versions.any(|other| other.counter == own.counter && other != own)
    }
}
