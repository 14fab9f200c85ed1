//! The quorum pattern's picture of one moment in a run. This file assembles the pieces and sets the
//! colors of reads and writes. It also decides when the story shows an illustration, such as a
//! hypothetical write-back, instead of the run's real messages.
//!
//! Two doctors and the coordinators of their requests are on top. Below them is a row of clinics.
//! At the bottom, a panel shows which clinics are in which quorum.
//!
//! The left coordinator shows the latest write, in purple. The right one shows the latest read, in
//! teal.

mod clinic;
mod concurrent_writes;
mod coordinator;
mod crack;
pub(super) mod cue;
mod doctor;
mod inset;
mod labels;
mod layout;
mod messages;
mod poster;
mod quorum_sizes;
mod repair;
mod requests;
mod rules_panel;
mod status_line;
mod summary;
#[cfg(test)]
mod tests;
mod write_back;

use super::Quorum;
use super::message::OpKind;
use super::record::Copy;
use crate::draw::{Color, Room, Scene};
use crate::lesson::Shot;
use crate::sim::NodeId;
use cue::{NO_QUORUMS, REPAIR, SETUP, TWO_WRITERS, WRITE_BACK};
use layout::Layout;
pub(super) use poster::poster;
use requests::Requests;
use write_back::WriteBack;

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
    write_back: Option<WriteBack>,
    /// The winning copy, while the story illustrates two concurrent writes (the `TWO_WRITERS` cue).
    later_write: Option<Copy>,
}

/// Draws the scene for one moment. Returns `None` if this many clinics do not fit in a scene of
/// size `room`.
pub(super) fn draw(lesson: &Quorum, shot: &Shot<'_, Quorum>, room: Room) -> Option<Scene> {
    let layout = Layout::new(shot.world.slots().len() as u16, room)?;
    let mut requests = Requests::of(lesson, shot);
    let later_write = if shot.has_cue(TWO_WRITERS) {
        concurrent_writes::apply(&mut requests, lesson.n)
    } else {
        None
    };
    let write_back = if shot.has_cue(WRITE_BACK) {
        WriteBack::apply(&mut requests, lesson.conflict)
    } else {
        None
    };
    let ctx = SceneContext { lesson, shot, layout, requests, write_back, later_write };
    let mut scene = Scene::new(room);
    if let Some(write_back) = &ctx.write_back {
        write_back.add_tracks(&ctx, &mut scene);
    } else if let Some(later) = &ctx.later_write {
        concurrent_writes::add_tracks(&ctx, later, &mut scene);
    } else if let Some(callout) = quorum_sizes::item(&ctx) {
        scene.add(callout);
    } else if shot.has_cue(REPAIR) {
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
    if shot.has_cue(crate::live::CUE) {
        scene.items.extend(crack::items(&ctx));
    }
    scene.items.extend(shot.has_cue(SETUP).then(|| rules_panel::rules(&ctx)));
    scene.summary = ctx.summary();
    scene.verdict = (!shot.has_cue(NO_QUORUMS)).then(|| status_line::verdict(lesson));
    Some(scene)
}

impl SceneContext<'_> {
    fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.shot.world.slots().len() as u16).map(NodeId)
    }

    /// Returns the copy that this clinic would receive from the hypothetical write-back of the
    /// `WRITE_BACK` cue.
    fn written_back(&self, id: NodeId) -> Option<&Copy> {
        self.write_back.as_ref().filter(|it| it.clinics.contains(&id)).map(|it| &it.copy)
    }

    /// Returns the operation to draw at a coordinator. One `side` writes and the other reads,
    /// except in the example of two concurrent writes.
    fn kind(&self, side: OpKind) -> OpKind {
        if self.later_write.is_some() { OpKind::Write } else { side }
    }

    /// Returns the copy of the patient's record to draw at clinic `id`. A hypothetical copy from an
    /// illustration takes precedence over the real one.
    fn copy(&self, id: NodeId) -> &Copy {
        self.written_back(id)
            .or(self.later_write.as_ref())
            .unwrap_or(&self.shot.world.node(id).copy)
    }
}
