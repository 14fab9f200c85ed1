//! The tree in the "Plan" panel, which shows a query plan as an indented outline with one operator
//! per row. This file draws the lines and progress markers, and formats the text for screen
//! readers.
//!
//! Each operator has a marker that shows its progress, drawn as `●` or `○` in this example. The
//! width of an edge shows how much data passed along that edge. Here, the first child's edge
//! carried the most:
//!
//! ```text
//! ●          root
//! ├━●        first child
//! │ └─○      grandchild
//! └─●        second child
//! ```

use super::shapes::{Class, Drawing, Point, Shape};
use super::svg::path::PathData;
use lesson::tree::{Operator, OperatorState, Tree};

/// The height of a row, in drawing units.
pub const ROW_HEIGHT: f64 = 24.0;
/// The indentation of a child relative to its parent.
const INDENT: f64 = 15.0;
const MARKER_RADIUS: f64 = 4.2;
/// Number of edge widths. The thinnest is for edges that have carried no data yet.
const WIDTHS: u32 = 5;

/// The drawing of one operator.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The tree lines to the left of its label, with its status marker.
    pub branch_lines: Drawing,
    /// Its full description, for screen readers.
    pub accessible_label: String,
}

/// Returns the rows of a tree, in the order of its operators.
pub fn rows(tree: &Tree) -> Vec<Row> {
    let max_weight = tree.operators.iter().map(|it| it.output_volume).max().unwrap_or(0);
    let row = |(at, it): (usize, &Operator)| Row {
        branch_lines: guide(&tree.operators, at, max_weight),
        accessible_label: describe(tree, it),
    };
    tree.operators.iter().enumerate().map(row).collect()
}

/// Whether the operator's ancestor at `depth` has a later sibling. An operator counts as its own
/// ancestor.
fn has_later_sibling(all: &[Operator], at: usize, depth: u16) -> bool {
    let later = all[at + 1..].iter().find(|it| it.depth <= depth);
    later.is_some_and(|it| it.depth == depth)
}

fn guide(all: &[Operator], at: usize, max_weight: u64) -> Drawing {
    let it = &all[at];
    let x = |depth: u16| INDENT * (f64::from(depth) + 0.5);
    let (middle, here) = (ROW_HEIGHT / 2.0, x(it.depth));
    let mut lines = PathData::default();
    for depth in (1..it.depth).filter(|depth| has_later_sibling(all, at, *depth)) {
        lines = lines.move_to(x(depth - 1), 0.0).down(ROW_HEIGHT);
    }
    if it.depth > 0 {
        let far = if has_later_sibling(all, at, it.depth) { ROW_HEIGHT } else { middle };
        lines = lines.move_to(x(it.depth - 1), 0.0).down(far);
    }
    if all.get(at + 1).is_some_and(|next| next.depth > it.depth) {
        lines =
            lines.move_to(here, middle + MARKER_RADIUS).down(ROW_HEIGHT - middle - MARKER_RADIUS);
    }
    let mut shapes = vec![Shape::path(lines, "tree-lines")];
    if it.depth > 0 {
        let from = Point::new(x(it.depth - 1), middle);
        let class = format!("tree-edge width-{}", width(it.output_volume, max_weight));
        shapes.push(Shape::line(from, Point::new(here - MARKER_RADIUS, middle), class));
    }
    shapes.push(mark(it.state, Point::new(here, middle)));
    Drawing {
        width: here + INDENT / 2.0,
        height: ROW_HEIGHT,
        label: it.state.word().into(),
        shapes,
    }
}

/// Returns an edge's width class, from 0 (no data) to `WIDTHS - 1`. `weight` is the amount of data
/// that the edge has carried, and `max_weight` is the largest weight in the tree. The scale is
/// logarithmic: each class stands for ten times the weight of the previous one.
fn width(weight: u64, max_weight: u64) -> u32 {
    if weight == 0 {
        return 0;
    }
    let (mut width, mut threshold) = (WIDTHS - 1, max_weight);
    while width > 1 && weight < threshold.div_ceil(3) {
        (width, threshold) = (width - 1, threshold / 10);
    }
    width
}

fn mark(progress: OperatorState, at: Point) -> Shape {
    let class = |name: &'static str| Class::Borrowed(name);
    let cross = |r: f64| {
        let down = [Point::new(at.x - r, at.y - r), Point::new(at.x + r, at.y + r)];
        let up = [Point::new(at.x - r, at.y + r), Point::new(at.x + r, at.y - r)];
        PathData::through(&down).append(PathData::through(&up))
    };
    match progress {
        OperatorState::Waiting => {
            Shape::Circle { at, r: MARKER_RADIUS, class: class("tree-mark waiting") }
        }
        OperatorState::Running => {
            Shape::Circle { at, r: MARKER_RADIUS, class: class("tree-mark running") }
        }
        OperatorState::Done => {
            Shape::Circle { at, r: MARKER_RADIUS, class: class("tree-mark done") }
        }
        OperatorState::Failed => Shape::path(cross(MARKER_RADIUS), "cross"),
        OperatorState::Skipped => {
            let ends =
                [Point::new(at.x - MARKER_RADIUS, at.y), Point::new(at.x + MARKER_RADIUS, at.y)];
            Shape::path(PathData::through(&ends), "tree-mark skipped")
        }
    }
}

fn describe(tree: &Tree, it: &Operator) -> String {
    let place = if it.location.is_empty() { String::new() } else { format!(", {}", it.location) };
    let readings = tree.statistic_names.iter().zip(&it.statistics);
    let readings = readings.filter(|(_, reading)| !reading.text.is_empty());
    let readings = readings.map(|(name, reading)| format!("; {name} {}", reading.text));
    format!("{}{place}: {}{}", it.label, it.state.word(), readings.collect::<String>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use lesson::tree::OperatorStatistic;

    fn tree(depths: &[u16]) -> Tree {
        let operator = |depth: &u16| Operator { depth: *depth, ..Operator::default() };
        Tree { operators: depths.iter().map(operator).collect(), ..Tree::default() }
    }

    #[test]
    fn lines_lead_to_the_children_and_end_at_the_last() {
        // A root with two children, the first of which has a child of its own.
        let rows = rows(&tree(&[0, 1, 2, 1]));
        let lines = |row: &Row| match &row.branch_lines.shapes[0] {
            Shape::Path { d, .. } => d.clone(),
            other => panic!("{other:?}"),
        };
        let all: Vec<String> = rows.iter().map(lines).collect();
        let expected =
            ["M7.5 16.2v7.8", "M7.5 0v24M22.5 16.2v7.8", "M7.5 0v24M22.5 0v12", "M7.5 0v12"];
        assert_eq!(all, expected);
        let widths: Vec<f64> = rows.iter().map(|row| row.branch_lines.width).collect();
        assert_eq!(widths, [15.0, 30.0, 45.0, 30.0]);
    }

    #[test]
    fn edge_width_grows_with_the_data_carried() {
        for (weight, max_weight, expected) in [
            (0, 0, 0),
            (0, 900, 0),
            (5, 5, 4),
            (900_000, 1_000_000, 4),
            (300_000, 1_000_000, 3),
            (100_000, 1_000_000, 3),
            (4_000, 1_000_000, 2),
            (1, 1_000_000, 1),
            (u64::MAX, u64::MAX, 4),
        ] {
            assert_eq!(width(weight, max_weight), expected, "{weight} of {max_weight}");
        }
    }

    #[test]
    fn a_row_has_an_accessible_description() {
        let mut one = tree(&[0]);
        one.statistic_names = vec!["rows", "bytes"];
        one.operators[0] = Operator {
            label: "join on symbol".into(),
            location: "engine".into(),
            state: OperatorState::Running,
            statistics: vec![OperatorStatistic::new(12), OperatorStatistic::default()],
            ..Operator::default()
        };
        assert_eq!(rows(&one)[0].accessible_label, "join on symbol, engine: running; rows 12");
    }
}
