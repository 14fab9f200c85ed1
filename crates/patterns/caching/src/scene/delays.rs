//! Marks each delayed message: it turns amber, says so, and travels on an amber band.

use super::View;
use lesson::draw::{Color, DeliveryProgress, Item, Point, Scene, Shape, Sign, Track};

/// Marks the delayed messages of `scene`, and adds them to its summary.
pub(crate) fn mark(view: &View<'_>, scene: &mut Scene) {
    let trace = view.shot.trace;
    for capsule in &mut scene.capsules {
        let name = trace.messages[capsule.message.id as usize].name;
        let is_moving = matches!(capsule.message.progress, DeliveryProgress::Moving(_));
        if !is_moving || !view.shot.world.history().delays.0.contains(name) {
            continue;
        }
        let message = view.shot.payloads[capsule.message.id as usize];
        scene.summary += &format!(" {message} from {} is delayed.", trace.name(name.from));
        let content = &mut capsule.content;
        content.color = Some(Color::Warn);
        content.leading_sign = Some(Sign::Wait);
        let mut band =
            capsule.track.solid_item(format!("delay-{}", capsule.message.id), Color::GOLD);
        band.shapes[0].stroke_width = 14.0;
        band.opacity = 0.45;
        scene.items.push(band);

        let key = format!("delayed-{}", capsule.message.id);
        let label = Item::of_text(key, label(view, &capsule.track));
        if scene.items.iter().all(|it| it.is_backdrop || !it.bounds.overlaps(label.bounds)) {
            scene.items.push(label);
        }
    }
}

/// Returns the word beside a track. The narrow layout has room for it only between its tracks.
fn label(view: &View<'_>, track: &Track) -> Shape {
    let middle = track.at(0.5);
    let bottom = track.at(0.0).y.max(track.at(1.0).y);
    let is_below = view.layout.is_narrow() && bottom < view.layout.cache.bottom();
    let x = if is_below { middle.x } else { (track.at(0.0).x + track.at(1.0).x) / 2.0 };
    let y = if is_below { bottom + 25.0 } else { bottom - 27.0 };
    Shape::centered_label(Point::new(x, y), "delayed", 15.0).fill(Color::Warn)
}
