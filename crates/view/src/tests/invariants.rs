//! Checks what must hold for any drawing: coordinates are finite and in bounds, nodes do not
//! overlap, nor do event labels, and each group of shapes has a label or can be selected.

use crate::label_placement::BoundingBox;
use crate::labels::{FONT_SIZE_MIN, Face, text_width};
use crate::shapes::{Anchor, Drawing, Group, Motion, Point, Shape, Track};

/// Checks all invariants. `case` identifies the drawing in failure messages.
pub fn check(scene: &Drawing, case: &str) {
    assert_finite(scene, case);
    let mut points = Vec::new();
    for shape in &scene.shapes {
        extent(shape, Point::default(), &mut points);
    }
    for point in &points {
        let inside = (-1.0..=scene.width + 1.0).contains(&point.x)
            && (-1.0..=scene.height + 1.0).contains(&point.y);
        assert!(inside, "{case}: {point:?} is outside of {}×{}", scene.width, scene.height);
    }
    assert_disjoint(&boxes(scene, "node"), case);
    let texts: Vec<BoundingBox> =
        ["chip", "flag", "clocked"].iter().flat_map(|class| boxes(scene, class)).collect();
    assert_disjoint(&texts, case);
    for group in groups(&scene.shapes) {
        if let Some(Motion { from, to, start, end }) = group.motion {
            assert!(start <= end, "{case}: {group:?}");
            for point in [from, to] {
                let inside = (-1.0..=scene.width + 1.0).contains(&point.x)
                    && (-1.0..=scene.height + 1.0).contains(&point.y);
                assert!(inside, "{case}: moves to {point:?}");
            }
        }
        // Layers and the card in the center of a large ring are only containers, so they need no
        // label.
        let is_container =
            ["part", "focus"].contains(&&*group.class) || group.class.contains("focused");
        let is_described = is_container || group.label.is_some() || group.target.is_some();
        assert!(is_described, "{case}: a group of which nothing is said: {:?}", group.class);
    }
}

/// Checks that all coordinates are finite, and that the drawing has a label.
pub fn assert_finite(scene: &Drawing, case: &str) {
    assert!(scene.width.is_finite() && scene.height.is_finite(), "{case}");
    assert!(!scene.label.is_empty(), "{case}");
    let mut points = Vec::new();
    for shape in &scene.shapes {
        extent(shape, Point::default(), &mut points);
    }
    let good = |point: &Point| point.x.is_finite() && point.y.is_finite();
    assert!(points.iter().all(good), "{case}");
}

fn assert_disjoint(boxes: &[BoundingBox], case: &str) {
    for (at, a) in boxes.iter().enumerate() {
        for b in &boxes[at + 1..] {
            assert!(!a.overlaps(b), "{case}: {a:?} and {b:?} overlap");
        }
    }
}

/// Returns the bounding boxes within the groups whose first class is `class`: the node's border for
/// "node", and the texts for any other class.
fn boxes(scene: &Drawing, class: &str) -> Vec<BoundingBox> {
    let mut found = Vec::new();
    for group in groups(&scene.shapes) {
        if group.class.split(' ').next() != Some(class) {
            continue;
        }
        for shape in &group.shapes {
            match shape {
                Shape::Rect { at, width, height, class, .. } if class == "node-box" => {
                    let x = group.at.x + at.x + width / 2.0;
                    let middle = Point::new(x, group.at.y + at.y + height / 2.0);
                    found.push(BoundingBox::around(middle, *width, *height));
                }
                Shape::Text { at, anchor, text, .. } if class != "node" => {
                    let width = text_width(text, FONT_SIZE_MIN, Face::Mono);
                    let shift = match anchor {
                        Anchor::Start => width / 2.0,
                        Anchor::Middle => 0.0,
                        Anchor::End => -width / 2.0,
                    };
                    let x = group.at.x + at.x + shift;
                    let middle = Point::new(x, group.at.y + at.y - 4.2);
                    found.push(BoundingBox::around(middle, width, FONT_SIZE_MIN));
                }
                _ => {}
            }
        }
    }
    found
}

/// Returns all groups, including nested ones.
pub fn groups(shapes: &[Shape]) -> Vec<&Group> {
    let mut found = Vec::new();
    for shape in shapes {
        if let Shape::Group(group) = shape {
            found.push(group);
            found.extend(groups(&group.shapes));
        }
    }
    found
}

/// Returns the classes of a shape.
pub fn class_of(shape: &Shape) -> &str {
    match shape {
        Shape::Line { class, .. }
        | Shape::Path { class, .. }
        | Shape::Circle { class, .. }
        | Shape::Rect { class, .. }
        | Shape::Text { class, .. } => class,
        Shape::Dial(dial) => &dial.class,
        Shape::Group(group) => &group.class,
    }
}

/// Appends to `points` the points that bound a shape, offset by `origin`. A text contributes only
/// its anchor point.
fn extent(shape: &Shape, origin: Point, points: &mut Vec<Point>) {
    let translate = |at: &Point| Point::new(origin.x + at.x, origin.y + at.y);
    match shape {
        Shape::Line { from, to, .. } => points.extend([translate(from), translate(to)]),
        Shape::Path { d, .. } => points.extend(path_points(d).iter().map(translate)),
        Shape::Circle { at, r, .. } => {
            points.push(translate(&Point::new(at.x - r, at.y - r)));
            points.push(translate(&Point::new(at.x + r, at.y + r)));
        }
        Shape::Rect { at, width, height, .. } => {
            assert!(*width >= 0.0 && *height >= 0.0, "{shape:?}");
            points.push(translate(at));
            points.push(translate(&Point::new(at.x + width, at.y + height)));
        }
        Shape::Text { at, text, .. } => {
            assert!(!text.is_empty() || class_of(shape).starts_with("node-"), "{shape:?}");
            points.push(translate(at));
        }
        Shape::Dial(dial) if dial.track == Track::Line => {
            points.push(translate(&dial.at));
            points.push(translate(&Point::new(dial.at.x + dial.length(), dial.at.y)));
        }
        Shape::Dial(dial) => {
            points.push(translate(&Point::new(dial.at.x - dial.r, dial.at.y - dial.r)));
            points.push(translate(&Point::new(dial.at.x + dial.r, dial.at.y + dial.r)));
        }
        Shape::Group(group) => {
            let origin = translate(&group.at);
            group.shapes.iter().for_each(|shape| extent(shape, origin, points));
        }
    }
}

/// Returns the points of a path that uses the commands M, L, C, H, V, h, v, l and Z.
fn path_points(d: &str) -> Vec<Point> {
    let mut points = Vec::new();
    let mut at = Point::default();
    let mut rest = d;
    while let Some(command) = rest.chars().next() {
        let end = rest[1..].find(|c: char| c.is_ascii_alphabetic()).map_or(rest.len(), |k| k + 1);
        let numbers: Vec<f64> = rest[1..end]
            .replace('-', " -")
            .split([' ', ','])
            .filter(|part| !part.is_empty())
            .map(|part| part.parse().unwrap_or_else(|_| panic!("{part:?} in {d}")))
            .collect();
        match (command, numbers.as_slice()) {
            ('M' | 'L', [x, y]) => at = Point::new(*x, *y),
            // A Bézier curve stays within the convex hull of its control points.
            ('C', [a, b, c, d, x, y]) => {
                points.extend([Point::new(*a, *b), Point::new(*c, *d)]);
                at = Point::new(*x, *y);
            }
            ('l', [x, y]) => at = Point::new(at.x + x, at.y + y),
            ('H', [x]) => at.x = *x,
            ('h', [x]) => at.x += x,
            ('V', [y]) => at.y = *y,
            ('v', [y]) => at.y += y,
            ('Z' | 'z', []) => {}
            _ => panic!("{command} {numbers:?} in {d}"),
        }
        points.push(at);
        rest = &rest[end..];
    }
    points
}

/// The texts directly in a group.
pub fn texts(group: &Group) -> Vec<&str> {
    let shapes = group.shapes.iter();
    shapes
        .filter_map(|shape| match shape {
            Shape::Text { text, .. } => Some(text.as_str()),
            _ => None,
        })
        .collect()
}
