//! Slides the placed messages of a scene along their tracks, to leave a gap around each and to
//! uncover labels, crosses, arrowheads and other tracks. Also removes the dots and crosses for
//! which there is no room.

use super::obstacles::{Obstacles, crosses, distance};
use lesson::draw::cross::cross_bounds;
use lesson::draw::{Capsule, CapsuleDetail, DeliveryProgress, Geometry, Rect, Scene};

/// The desired gap between a message and a box or another message.
const GAP: f64 = 8.0;
/// Distance between the positions that are tried.
const STEP: f64 = 3.0;
/// With more messages than this, the scene is crowded wherever they are.
const MESSAGES_MAX: usize = 16;

// A cost is the distance that a message would move to avoid the fault.
const COVERS_BOX: f64 = f64::INFINITY;
const COVERS_MARK: f64 = 150.0;
const COVERS_LINE: f64 = 30.0;
const PER_UNIT_OF_MISSING_GAP: f64 = 6.0;

/// Moves each message in turn to the position with the lowest cost, including the distance moved.
pub(super) fn spread_messages(scene: &mut Scene) {
    if !(1..=MESSAGES_MAX).contains(&scene.visible_capsules().count()) {
        return;
    }
    let (obstacles, area) = (Obstacles::of(scene), scene.room.area());
    for index in 0..scene.capsules.len() {
        let capsule = &scene.capsules[index];
        if capsule.is_hidden() {
            continue;
        }
        let others = scene.capsules.iter().enumerate().filter(|(other, _)| *other != index);
        let others = others.filter(|(_, it)| !it.is_hidden()).map(|(_, it)| it.bounds());
        let boxes: Vec<Rect> = others.chain(obstacles.boxes.iter().copied()).collect();
        let arrived =
            scene.visible_capsules().filter(|it| it.message.progress == DeliveryProgress::Arrived);
        let arrowheads: Vec<Rect> = arrived.filter_map(Capsule::tip_bounds).collect();
        let surroundings = Surroundings { area, boxes, arrowheads, obstacles: &obstacles };

        let (cost, mut best) = surroundings.best_position(capsule.clone());
        // A lost message has to end before the cut, which may leave room only for its short label.
        if cost >= COVERS_MARK
            && (best.detail, best.message.progress) == (CapsuleDetail::Full, DeliveryProgress::Lost)
        {
            let short = surroundings
                .best_position(Capsule { detail: CapsuleDetail::Short, ..best.clone() });
            best = if short.0 < COVERS_MARK { short.1 } else { best };
        }
        scene.capsules[index] = best;
    }
}

/// Hides each dot that lies on a box or on another message.
pub(super) fn hide_stray_dots(scene: &mut Scene) {
    let mut taken = Obstacles::of(scene).boxes;
    let labeled = scene.visible_capsules().filter(|it| it.detail != CapsuleDetail::Dot);
    taken.extend(labeled.flat_map(|it| it.tip_bounds().into_iter().chain([it.body_bounds()])));
    for dot in
        scene.capsules.iter_mut().filter(|it| it.detail == CapsuleDetail::Dot && !it.is_hidden())
    {
        if taken.iter().any(|it| it.overlaps(dot.body_bounds())) {
            dot.opacity = 0.0;
        } else {
            taken.push(dot.body_bounds());
        }
    }
}

/// Removes the cross of each cut connection that lies under a message or another cross. The
/// connection's dashed red line remains.
pub(super) fn remove_covered_crosses(scene: &mut Scene) {
    let mut taken: Vec<Rect> = scene.visible_capsules().map(Capsule::bounds).collect();
    for cut in scene.items.iter_mut().filter(|item| item.key.starts_with("cut-")) {
        let Some(cross) = cut.shapes.iter().find_map(cross_bounds) else { continue };
        if taken.iter().any(|it| it.overlaps(cross)) {
            let is_ring = |geometry: &Geometry| matches!(geometry, Geometry::Rect(..));
            cut.shapes.retain(|it| !is_ring(&it.geometry) && cross_bounds(it).is_none());
        } else {
            taken.push(cross);
        }
    }
}

/// The things around one message.
struct Surroundings<'s> {
    area: Rect,
    /// The bounds of the items and of the other messages.
    boxes: Vec<Rect>,
    /// The arrowheads of the messages that have arrived.
    arrowheads: Vec<Rect>,
    obstacles: &'s Obstacles,
}

impl Surroundings<'_> {
    /// Returns the lowest cost, and the message at the position that has it.
    fn best_position(&self, mut capsule: Capsule) -> (f64, Capsule) {
        let (start, length) = (capsule.track_fraction, capsule.track.length());
        let (mut best, mut moved) = ((self.cost(&capsule), start), STEP);
        while moved < best.0.min(length) {
            for fraction in [start - moved / length, start + moved / length] {
                if (0.0..=1.0).contains(&fraction) {
                    capsule.track_fraction = fraction;
                    let cost = moved + self.cost(&capsule);
                    best = if cost < best.0 { (cost, fraction) } else { best };
                }
            }
            moved += STEP;
        }
        (best.0, Capsule { track_fraction: best.1, ..capsule })
    }

    fn cost(&self, capsule: &Capsule) -> f64 {
        let (bounds, body) = (capsule.bounds(), capsule.body_bounds());
        if !self.area.contains(bounds) || self.boxes.iter().any(|it| it.overlaps(bounds)) {
            return COVERS_BOX;
        }
        let covered = self.obstacles.backdrop_label_bounds.iter().chain(&self.arrowheads);
        let cost = COVERS_MARK * covered.filter(|it| it.overlaps(bounds)).count() as f64;
        if capsule.detail == CapsuleDetail::Dot {
            return cost;
        }
        let near =
            self.boxes.iter().chain(&self.arrowheads).chain(&self.obstacles.backdrop_label_bounds);
        let gap = near.map(|it| distance(*it, bounds)).fold(GAP, f64::min);
        // A line through the center is the message's own track.
        let center = Rect::around(body.center(), 3.0, 3.0);
        let lines = self.obstacles.lines.iter();
        let lines = lines.filter(|line| crosses(line, body) && !crosses(line, center));
        cost + PER_UNIT_OF_MISSING_GAP * (GAP - gap) + COVERS_LINE * lines.count().min(2) as f64
    }
}
