//! Draws a network partition as a crack between neighboring clinics. The tracks show only the cuts
//! of the latest request, which differ from one coordinator to the next.
//!
//! Cracks would separate the clinics of a side that are not neighbors. In such a split, each
//! clinic's roof names its side instead.

use super::SceneContext;
use crate::Quorum;
use lesson::Shot;
use lesson::draw::{Color, Item, Point, Rect, Room, Shape, things};
use sim::NodeId;

/// Returns the side of each clinic, counted from 0. Clinics that can talk share a side.
pub(super) fn sides(shot: &Shot<'_, Quorum>) -> Vec<u16> {
    let mut sides = vec![0; shot.world.slots().len()];
    let mut unplaced: Vec<NodeId> = (0..sides.len() as u16).map(NodeId).collect();
    let mut side = 0;
    while !unplaced.is_empty() {
        let mut reached = vec![unplaced.remove(0)];
        while let Some(id) = reached.pop() {
            sides[id.index()] = side;
            reached.extend(unplaced.extract_if(.., |other| !shot.is_cut(id, *other)));
        }
        side += 1;
    }
    sides
}

/// Returns the side that the roof of clinic `id` names, if cracks cannot show the split.
pub(super) fn named_side(ctx: &SceneContext<'_>, id: NodeId) -> Option<u16> {
    (!ctx.sides.is_sorted()).then(|| ctx.sides[id.index()])
}

/// Returns the cracks. In free play, the first has a label, and a click on any heals the network.
pub(super) fn items(ctx: &SceneContext<'_>) -> Vec<Item> {
    let mut items = Vec::new();
    for right in ctx.nodes().skip(1) {
        let left = NodeId(right.0 - 1);
        if !ctx.shot.is_cut(left, right) {
            continue;
        }
        let frame = ctx.layout.clinic(left);
        let is_live = ctx.shot.has_cue(lesson::live::LIVE_SCENE_CUE);
        let x = (frame.right() + ctx.layout.clinic(right).x) / 2.0;
        if is_live && items.is_empty() && ctx.layout.room != Room::Presenting {
            let center = Point::new(x, frame.y - 16.0);
            items.push(things::chip("cut-label", center, "Heal", Color::Answer, None));
        }
        if named_side(ctx, left).is_some() || ctx.sides[left.index()] == ctx.sides[right.index()] {
            continue;
        }
        let (top, bottom) = (frame.y - 12.0, ctx.layout.cell(left, 1).bottom());
        let corner = |step: u8| {
            let side = if step.is_multiple_of(2) { -2.5 } else { 2.5 };
            Point::new(x + side, top + (bottom - top) * f64::from(step) / 14.0)
        };
        let line = Shape::line(&(0..=14).map(corner).collect::<Vec<_>>()).stroke(Color::Bad, 3.0);
        let bounds = Rect::new(x - 4.0, top, 8.0, bottom - top);
        items.push(Item::new(format!("cut-crack-{}", right.0), bounds).shape(line).into_backdrop());
    }
    items
}
