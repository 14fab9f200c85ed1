//! The lines between SWIM members: the pings or heartbeats of the last protocol period, and the
//! connections that a network fault has cut. Each cut gets a cross, unless there are too many.

use super::{Group, add_chip, swim_note};
use crate::engine::swim::Note;
use lesson::draw::{Color, Dash, Item, Point, Scene, Shape, Sign};
use sim::NodeId;

/// Maximum number of cut connections that are drawn individually, each with a cross. If there are
/// more, all of them are drawn as one shape, with a count instead of crosses.
const CUTS_MAX: usize = 16;

/// Returns straight lines between pairs of members, as one faint shape.
fn lines(group: &Group<'_>, key: &str, pairs: &[(NodeId, NodeId)], style: (Color, Dash)) -> Item {
    let mut path = String::new();
    for (a, b) in pairs {
        for (command, at) in [('M', group.ring.position(*a)), ('L', group.ring.position(*b))] {
            path.push_str(&format!("{command}{} {}", at.x as i64, at.y as i64));
        }
    }
    let shape = Shape::path(Point::default(), path).stroke(style.0, 1.0).dash(style.1);
    Item { opacity: 0.4, ..Item::new(key, group.ring.room.area()).shape(shape).into_backdrop() }
}

/// Returns faint lines for the routine traffic of the last period: one line for each member's ping,
/// or a full mesh with all-to-all heartbeats.
pub(super) fn recent_traffic(group: &Group<'_>) -> Item {
    let (shot, config) = (group.shot, &group.detector.swim);
    let is_recent = |event: u32| shot.now().since(shot.trace.record(event).time) < config.period;
    let mut pairs = Vec::new();
    for (_, from, note) in shot.notes().iter().rev().take_while(|it| is_recent(it.0)) {
        match swim_note(note) {
            Some(Note::Probes { target, .. }) => pairs.push((*from, *target)),
            Some(Note::Beats { .. }) => pairs.extend(group.members().map(|(to, _)| (*from, to))),
            _ => {}
        }
    }
    lines(group, "recent", &pairs, (Color::ThinLine, Dash::Solid))
}

pub(super) fn add_cuts(group: &Group<'_>, scene: &mut Scene) {
    let members = group.detector.swim.members;
    let pairs = (0..members).flat_map(|a| (a + 1..members).map(move |b| (NodeId(a), NodeId(b))));
    let cuts: Vec<_> = pairs.filter(|(a, b)| group.shot.is_cut(*a, *b)).collect();
    if cuts.len() <= CUTS_MAX {
        for (a, b) in cuts {
            scene.add_cut_link(&format!("track-{}-{}", a.0, b.0), &group.ring.track(a, b));
        }
        return;
    }
    scene.add(lines(group, "cuts", &cuts, (Color::Bad, Dash::Dashed)));
    let text = format!("{} connections cut", cuts.len());
    add_chip(scene, "cut-count", &[group.ring.center], (&text, Color::Bad, Some(Sign::Cross)));
}
