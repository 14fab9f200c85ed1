//! Draws the panel "Who thinks Member N is". It groups the other SWIM members by whether they
//! consider that member alive, suspect or dead. A countdown shows the time left to refute a
//! suspicion.
//!
//! The code calls member N the *subject*, and each group's box a *lane*.

use super::Group;
use crate::engine::swim::member_status::State;
use crate::scene::INSET;
use crate::scene::labels::{caption, label, seconds};
use crate::text::swim::member as member_name;
use lesson::draw::{Anchor, Color, Item, Rect, Room, Shape, Sign, things};
use sim::{NodeId, Span};

const LANES: [(&str, Color, Sign); 3] = [
    ("alive", Color::Answer, Sign::Check),
    ("suspect", Color::Warn, Sign::Alert),
    ("dead", Color::Bad, Sign::Cross),
];

/// Returns three groups of members: those that consider `subject` alive, those that suspect it, and
/// those that consider it dead or to have left.
pub(super) fn members_by_belief(group: &Group<'_>, subject: NodeId) -> [Vec<NodeId>; 3] {
    let mut lanes = [Vec::new(), Vec::new(), Vec::new()];
    for (id, member) in group.active_members().filter(|(id, _)| *id != subject) {
        match member.roster.get(&subject).map(|status| status.state) {
            Some(State::Alive) => lanes[0].push(id),
            Some(State::Suspect) => lanes[1].push(id),
            Some(State::Dead | State::Left) => lanes[2].push(id),
            None => {}
        }
    }
    lanes
}

/// Returns how long `subject` still has to refute the suspicion before any member declares it dead.
/// Returns `None` if no member suspects it.
fn time_to_refute(group: &Group<'_>, subject: NodeId) -> Option<Span> {
    let left = group.active_members().filter_map(|(id, member)| {
        let now = group.shot.world.slot(id).clock.monotonic(group.shot.now());
        Some(member.suspicions.get(&subject)?.left(now))
    });
    left.min()
}

pub(super) fn inset(group: &Group<'_>, subject: NodeId) -> Item {
    let (space, members) = (group.ring.inset, group.detector.swim.members);
    let is_narrow = group.ring.room == Room::Narrow;
    let (per_row, pitch): (u16, f64) = match members {
        _ if is_narrow => (5, 21.5),
        ..=15 => (7, (space.width - 26.0) / 7.0),
        _ => (7, 22.0),
    };
    let height = 30.0 + pitch * f64::from((members - 1).div_ceil(per_row));
    let (frame, first, step, header) = if is_narrow {
        (space, space.sub_rect(4.0, 22.0, 113.0, 61.0), (116.5, 0.0), 18.0)
    } else {
        let frame = Rect::around(space.center(), space.width, 3.0 * (height + 3.0) + 49.0);
        (frame, frame.sub_rect(8.0, 29.0, frame.width - 16.0, height), (0.0, height + 3.0), 26.0)
    };
    let title = format!("Who thinks {} is", member_name(subject));
    let mut inset = things::titled_panel(INSET, frame, &title, Color::ThinLine);
    if is_narrow {
        inset.shapes[1] = label(frame.at(8.0, 11.0), title, Color::MutedText).anchor(Anchor::Start);
    }
    let has_left = group.active_members().any(|(_, member)| {
        member.roster.get(&subject).is_some_and(|status| status.state == State::Left)
    });
    let by_belief = members_by_belief(group, subject);
    let is_undecided = by_belief[2].is_empty();
    let lanes = LANES.into_iter().zip(by_belief);
    let mut member_icons = Vec::new();
    for (index, ((word, color, icon), ids)) in (0_u8..).zip(lanes) {
        let shift = f64::from(index);
        let lane = first.sub_rect(step.0 * shift, step.1 * shift, first.width, first.height);
        let word = if has_left && color == Color::Bad { "gone" } else { word };
        let at = lane.at(14.0, header / 2.0 + 1.0);
        let nobody = caption(lane.at(8.0, header + pitch / 2.0), "nobody");
        let lane_item = Item::new(word, lane)
            .shape(Shape::rect(lane, 9.0).flat_fill(color.tint()))
            .shape(icon.shape(at, color, 0.75))
            .shape(label(at.offset(13.0, 0.0), word, color).anchor(Anchor::Start))
            .children(ids.is_empty().then(|| Item::of_text("nobody", nobody)));
        inset = inset.child(lane_item.into_backdrop());
        for (position, id) in (0..).zip(ids) {
            let (column, row) = (f64::from(position % per_row), f64::from(position / per_row));
            let center = lane.at(4.0 + pitch * (column + 0.5), header + pitch * (row + 0.5));
            let disc = Shape::circle(center, pitch / 2.0 - 1.0).fill(Color::METAL);
            let number = label(center, (id.0 + 1).to_string(), Color::Ink);
            let item =
                Item::new(format!("member-{}", id.0 + 1), Rect::around(center, pitch, pitch));
            member_icons.push(item.shapes([disc.stroke(Color::Ink, 1.0), number]));
        }
    }
    let countdown = time_to_refute(group, subject).filter(|_| is_undecided).map(|left| {
        let at = frame.at(frame.width - 10.0, if is_narrow { 11.0 } else { frame.height - 12.0 });
        let text = label(at, format!("{} left to refute", seconds(left)), Color::Warn);
        Item::of_text("countdown", text.anchor(Anchor::End))
    });
    inset.children(member_icons).children(countdown)
}
