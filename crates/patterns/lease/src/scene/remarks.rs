//! The small label below a node, such as "Lease renewed", "Two holders" or "Never told". Decides
//! which one is shown, and how long "Resumed" stays after a pause. The label for an inaccurate
//! clock is worded in `labels.rs`.

use super::labels::{Remark, seconds};
use super::{SceneContext, cue};
use crate::engine::client::{Leaving, Stage};
use crate::engine::message::{Loss, Note, Why};
use crate::text::{node, price};
use lesson::draw::{Color, Dash, Item, Room, Shape, Sign};
use sim::{NodeId, Status};

pub(super) fn item(ctx: &SceneContext<'_>, id: NodeId) -> Option<Item> {
    let (layout, frame) = (&ctx.layout, ctx.layout.nodes[id.index()]);
    let key = format!("remark-{}", id.0);
    let mut center = frame.at(frame.width / 2.0, frame.height + 16.0);
    if layout.is_pair && layout.room == Room::Presenting {
        // Shift the chip outward, so that it does not overlap the gate drawn in front of the store.
        center.x += layout.side(center) * 12.0;
    }
    if let Some(stale) = stale_copy_remark(ctx, id) {
        if !layout.is_pair {
            return stale.chip(&key, center, frame.width);
        }
        let (left, right) = (layout.nodes[0], layout.nodes[1]);
        let gap = right.x - left.right();
        // If only one node's copy of the price is outdated, its chip goes between the two nodes.
        // Both copies can briefly be outdated at once, and then each chip goes below its own node.
        let is_alone =
            ctx.lease.clients().filter(|it| stale_copy_remark(ctx, *it).is_some()).count() == 1;
        let between = left.at(left.width + gap / 2.0, left.height * 0.25);
        if !is_alone {
            return stale.chip(&key, center, frame.width);
        }
        let mut chip = stale.chip(&format!("untold-{}", id.0), between, gap - 6.0)?;
        let line = Shape::line(&[-gap, gap].map(|dx| between.offset(dx / 2.0, 0.0)));
        chip.shapes.insert(0, line.stroke(Color::ThinLine, 2.0).dash(Dash::Dotted));
        return Some(chip);
    }
    let is_up = ctx.shot.status(id) != Status::Down;
    let remark =
        late_write_remark(ctx, id).or_else(|| is_up.then(|| activity(ctx, id)).flatten())?;
    remark.chip(&key, center, frame.width)
}

fn stale_copy_remark(ctx: &SceneContext<'_>, id: NodeId) -> Option<Remark> {
    let copy = ctx.client(id).copied.filter(|_| !ctx.lease.is_leased())?;
    let long = format!("{} is never told", node(id));
    let wordings = [&long, "Never told", "Stale"];
    (copy.price != ctx.price()).then(|| Remark::new(&wordings, Color::Bad, Sign::Cross))
}

fn late_write_remark(ctx: &SceneContext<'_>, id: NodeId) -> Option<Remark> {
    let late = ctx.late_write.filter(|late| late.by == id)?;
    let label = if late.token == 0 { "Write" } else { "Late write" };
    let long = format!("{label} replaced {}", price(late.replaced));
    Some(Remark::new(&[&long, label, "Late"], Color::Bad, Sign::Alert))
}

/// Returns the highest-priority remark about a node that is not down.
fn activity(ctx: &SceneContext<'_>, id: NodeId) -> Option<Remark> {
    let warn = |wordings: &[&str], sign| Some(Remark::new(wordings, Color::Warn, sign));
    let client = ctx.client(id);
    if let Some((from, Some(to))) = ctx.pause(id)
        && ctx.shot.now().since(to).0 <= ctx.lease.lease.0 / 20
        && to > from
    {
        let long = format!("Resumed after {}", seconds(to.since(from)));
        let wordings = vec![long, "Resumed".to_string()];
        return Some(Remark { wordings, color: Color::Warn, sign: None });
    }
    // A grant makes the node's earlier setbacks obsolete.
    let is_hidden = |it: &Note| matches!(it, Note::Denied { .. }) && ctx.shot.has_cue(cue::WAITING);
    let own_notes = ctx.current_notes().filter(|(_, by, note)| *by == id && !is_hidden(note));
    let mut own_notes = own_notes.take_while(|(.., note)| !matches!(note, Note::Holds { .. }));
    if let Some(remark) = own_notes.find_map(|(.., note)| of_note(note)) {
        return Some(remark);
    }
    if ctx.holders.len() > 1 && ctx.holders.contains(&id) {
        return warn(&["Not the only holder", "Two holders", "Clash"], Sign::Alert);
    }
    if ctx.shot.has_cue(cue::RENEWED) && ctx.holders.contains(&id) {
        return Some(Remark::new(&["Lease renewed", "Renewed"], Color::Answer, Sign::Check));
    }
    if client.leaving == Leaving::Yes {
        return warn(&["Releasing the lease", "Releasing"], Sign::Wait);
    }
    if let Some(write) = client.writing.values().find(|it| it.stage == Stage::Working) {
        let to = price(write.price);
        let wordings = [&format!("About to write {to}"), &format!("{to} not sent"), &to];
        return Some(Remark::new(&wordings.map(String::as_str), Color::Request, Sign::Wait));
    }
    if let Some(copy) = client.copied.filter(|it| !ctx.lease.is_leased() && it.update > 0) {
        let to = price(copy.price);
        let wordings = [&format!("Price set to {to}"), &format!("Set to {to}"), "Set"];
        return Some(Remark::new(&wordings, Color::Answer, Sign::Check));
    }
    Remark::of_clock(&ctx.shot.world.slot(id).clock).filter(|_| ctx.lease.is_leased())
}

fn of_note(note: &Note) -> Option<Remark> {
    let bad = |wordings: &[&str]| Some(Remark::new(wordings, Color::Bad, Sign::Cross));
    let warn = |wordings: &[&str]| Some(Remark::new(wordings, Color::Warn, Sign::Cross));
    match note {
        Note::NotHolder { price: to, .. } => {
            let to = price(*to);
            bad(&[&format!("Cannot set {to}: no lease"), &format!("{to} rejected"), "No"])
        }
        Note::Failed { price: to, .. } => bad(&[&format!("{} rejected", price(*to)), "Failed"]),
        Note::Denied { why: Why::Held(holder) } => {
            warn(&[&format!("Denied: {} has it", node(*holder)), "Denied"])
        }
        Note::Denied { .. } => warn(&["Denied"]),
        Note::TooLate { .. } => warn(&["Grant came too late", "Too late"]),
        Note::Lost { why: Loss::Released, .. } => {
            Some(Remark::new(&["Lease released", "Released"], Color::Answer, Sign::Check))
        }
        Note::Lost { .. } => warn(&["Stops using the lease", "Stops"]),
        _ => None,
    }
}
