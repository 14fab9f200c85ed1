//! Finds the lines of the two φ thresholds on the bell curve, so that the reader can drag them.

use super::fleet::Fleet;
use super::{DetectorShot, INSET, close_up, curve};
use crate::{Detector, FailureDetector};
use lesson::draw::{Color, DraggableSettingLine, Item, Room, Scene};
use sim::Span;
use std::rc::Rc;

/// Returns the lines that `scene`, the scene of `shot`, has drawn.
pub(crate) fn threshold_lines(
    detector: &FailureDetector,
    shot: &DetectorShot<'_>,
    scene: &Scene,
) -> Option<Vec<DraggableSettingLine>> {
    // The scene then has no separate failover line to drag.
    if detector.acts_on_alert() {
        return None;
    }
    let alert = detector.alert_threshold().filter(|_| detector.detector == Detector::Phi)?;
    let fleet = Fleet::new(detector, shot, scene.room)?;
    let view = fleet.subject().view.as_ref()?;
    let (plot, has_alert) = if let Some(inset) = scene.item(INSET) {
        // The narrow inset's curve is too small to drag.
        let sketch = descendant(inset, curve::SKETCH).filter(|_| scene.room != Room::Narrow)?;
        (curve::Plot::new(detector, view, sketch.bounds), false)
    } else {
        let monitor = scene.item("monitor")?;
        descendant(monitor, close_up::FAILOVER)?;
        let has_alert = descendant(monitor, close_up::ALERT).is_some();
        (close_up::plot(&fleet, &view.watch.gaps), has_alert)
    };
    let line =
        |(setting, item_key): (&'static str, &'static str), phi: f64, share: f64, color: Color| {
            let crossing = detector.crossing(&view.watch.gaps, phi);
            let (detector, fit) = (detector.clone(), detector.fit(&view.watch.gaps));
            let height = plot.frame().height;
            let value_at = move |x: f64| {
                let silence = Span(plot.gap_at(x) as u64);
                libm::round(10.0 * detector.level_of(&fit, silence)) as i64
            };
            let lower_end = plot.on_axis(crossing.0 as f64);
            DraggableSettingLine {
                setting,
                item_key,
                lower_end,
                height,
                knob_height: share * height,
                color,
                value_at_x: Rc::new(value_at),
            }
        };
    // The inset's line is only a short tick on the axis.
    let is_inset = scene.item(INSET).is_some();
    let (share, item_key) =
        if is_inset { (0.3, curve::SKETCH) } else { (0.75, close_up::FAILOVER) };
    let mut lines = vec![line(("phi", item_key), detector.threshold(), share, Color::Bad)];
    lines.extend(has_alert.then(|| line(("alert", close_up::ALERT), alert, 0.4, Color::Warn)));
    Some(lines)
}

fn descendant<'i>(item: &'i Item, key: &str) -> Option<&'i Item> {
    let mut children = item.children.iter();
    children.find_map(|child| if child.key == key { Some(child) } else { descendant(child, key) })
}
