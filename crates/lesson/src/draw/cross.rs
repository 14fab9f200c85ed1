//! Finds the cross that marks a cut connection in a scene.

use super::{Color, Geometry, Item, Point, Rect, Shape, Sign, Track};

/// Width and height of the box around a cross, including the ring on a cut connection.
pub(crate) const CROSS: f64 = 20.0;
/// Number of equal steps into which a track is divided when searching for its cross.
const STEPS: u32 = 40;

/// Returns the box around `shape`, if it is a cross.
pub fn cross_bounds(shape: &Shape) -> Option<Rect> {
    let cross = Sign::Cross.shape(Point::default(), Color::Bad, 1.0);
    match (&shape.geometry, &cross.geometry) {
        (Geometry::Path { d, at, .. }, Geometry::Path { d: expected, .. }) if d == expected => {
            Some(Rect::around(*at, CROSS, CROSS))
        }
        _ => None,
    }
}

/// Returns the fraction at which `track` first meets the cross of a cut among `items`.
pub fn cut_cross_fraction(track: &Track, items: &[Item]) -> Option<f64> {
    let mut crosses = Vec::new();
    for cut in items.iter().filter(|item| item.key.starts_with("cut-")) {
        crosses.extend(cut.shapes.iter().find_map(cross_bounds));
    }
    if crosses.is_empty() {
        return None;
    }
    let is_crossed = |fraction: &f64| {
        let spot = Rect::around(track.at(*fraction), 1.0, 1.0);
        crosses.iter().any(|cross| cross.contains(spot))
    };
    (0..STEPS).map(|step| f64::from(step) / f64::from(STEPS)).find(is_crossed)
}
