//! Tests the layout of a parameter sweep's graph: its lines, confidence bands, theoretical curves
//! and ticks.

use super::*;
use crate::shapes::Shape;

fn measured(mean: f64, margin: f64) -> Option<SampleSummary> {
    let confidence_interval = (mean - margin, mean + margin);
    Some(SampleSummary { count: 10, mean, confidence_interval, p999: confidence_interval.1 })
}

fn example() -> Graph {
    Graph {
        title: "Bytes".to_string(),
        varied_param_name: "Warehouses".to_string(),
        x_values: [2.0, 4.0, 8.0].map(|at| (at.to_string(), Some(at))).to_vec(),
        lines: vec![
            GraphLine {
                name: "dotted".to_string(),
                data_points: vec![
                    (measured(24.0, 2.0), Some(24.0)),
                    (measured(48.0, 2.0), Some(48.0)),
                    (measured(96.0, 4.0), Some(96.0)),
                ],
            },
            GraphLine {
                name: "one time".to_string(),
                data_points: vec![
                    (measured(12.0, 0.0), None),
                    (None, None),
                    (measured(12.0, 0.0), None),
                ],
            },
        ],
        ..Graph::default()
    }
}

fn paths<'s>(scene: &'s Drawing, line: usize, wanted: &str) -> Vec<&'s str> {
    let groups = scene.shapes.iter().filter_map(|shape| match shape {
        Shape::Group(group) => Some(group),
        _ => None,
    });
    let group = groups.into_iter().nth(line).expect("a line");
    let found = group.shapes.iter().filter_map(|shape| match shape {
        Shape::Path { d, class } if class == wanted => Some(d.as_str()),
        _ => None,
    });
    found.collect()
}

fn texts(scene: &Drawing, anchored: Anchor) -> Vec<&str> {
    let found = scene.shapes.iter().filter_map(|shape| match shape {
        Shape::Text { anchor, text, class, .. } if class == "tick" && *anchor == anchored => {
            Some(text.as_str())
        }
        _ => None,
    });
    found.collect()
}

fn xs(of: &Graph) -> Vec<f64> {
    let marks = graph(of, 300.0, 160.0).marker_positions;
    let first = marks.iter().filter(|(line, ..)| *line == 0);
    first.map(|(.., at)| at.x.round()).collect()
}

#[test]
fn values_are_spaced_as_they_are_declared() {
    let linear = xs(&example());
    assert!((2.0 * (linear[1] - linear[0]) - (linear[2] - linear[1])).abs() <= 2.0, "{linear:?}");
    let log = xs(&Graph { x_spacing: AxisScale::Log, ..example() });
    assert!((log[1] - log[0] - (log[2] - log[1])).abs() <= 1.0, "{log:?}");
    let mut off = example();
    off.x_values[2] = ("off".to_string(), None);
    let even = xs(&off);
    assert!((even[1] - even[0] - (even[2] - even[1])).abs() <= 1.0, "{even:?}");
    let mut one = example();
    one.x_values.truncate(1);
    one.lines.iter_mut().for_each(|line| line.data_points.truncate(1));
    assert_eq!(xs(&one).len(), 1);
}

#[test]
fn a_line_has_a_band_theory_and_a_mark_for_each_mean() {
    let plotted = graph(&example(), 300.0, 160.0);
    let scene = &plotted.drawing;
    assert_eq!(plotted.marker_positions.len(), 5, "where nothing was measured there is no mark");
    let points = |d: &str| d.matches(['M', 'L']).count();
    assert_eq!(paths(scene, 0, "band").iter().map(|d| points(d)).collect::<Vec<_>>(), [6]);
    assert_eq!(paths(scene, 0, "curve-theory").iter().map(|d| points(d)).sum::<usize>(), 3);
    // A prediction that matches the measurements coincides with their line.
    assert_eq!(paths(scene, 0, "curve-theory"), paths(scene, 0, "curve-line"));
    assert_eq!(paths(scene, 1, "curve-theory"), [""]);
    assert_eq!(points(paths(scene, 1, "curve-line")[0]), 2);
    assert_eq!(texts(scene, Anchor::Middle), ["2", "4", "8"]);
    assert_eq!(texts(scene, Anchor::End)[..2], ["0", "50"]);
    let label = "Bytes over Warehouses. dotted: 2: 24; 4: 48; 8: 96. one time: 2: 12; 8: 12.";
    assert_eq!(scene.label, label);
}

#[test]
fn a_logarithmic_y_axis_spans_whole_decades() {
    let mut log = Graph { y_spacing: AxisScale::Log, ..example() };
    log.lines[1].data_points[0] = (measured(0.02, 0.03), None);
    log.lines[1].data_points[2] = (measured(0.0, 0.0), None);
    let plotted = graph(&log, 300.0, 160.0);
    assert_eq!(texts(&plotted.drawing, Anchor::End), ["0.01", "0.1", "1", "10", "100"]);
    let floor = 160.0 - MARGIN_BOTTOM;
    let at = |line: usize, value: usize| {
        let found = plotted.marker_positions.iter().find(|(l, v, _)| (*l, *v) == (line, value));
        found.expect("a mark").2.y
    };
    assert_eq!(at(1, 2), floor, "nothing is at the lower end");
    assert!((at(1, 0) - (floor - (floor - MARGIN_TOP) * 2.0_f64.log10() / 4.0)).abs() < 0.01);
}

/// A narrow graph omits some value labels, so that none overlap.
#[test]
fn value_labels_do_not_overlap() {
    let mut many = example();
    let value = |at: u32| (format!("{at}.25s"), Some(f64::from(at)));
    many.x_values = (1..=12).map(value).collect();
    many.lines.truncate(1);
    many.lines[0].data_points = (1..=12).map(|at| (measured(f64::from(at), 0.5), None)).collect();
    let scene = graph(&many, 200.0, 160.0).drawing;
    let spans: Vec<(f64, f64)> = scene
        .shapes
        .iter()
        .filter_map(|shape| match shape {
            Shape::Text { at, anchor: Anchor::Middle, text, class } if class == "tick" => {
                let half = text_width(text, TEXT_SIZE, Face::Sans) / 2.0;
                Some((at.x - half, at.x + half))
            }
            _ => None,
        })
        .collect();
    assert!(spans.len() > 2 && spans.len() < 12, "{}", spans.len());
    assert!(spans.windows(2).all(|pair| pair[0].1 < pair[1].0), "{spans:?}");
}

#[test]
fn a_legend_breaks_into_rows() {
    let names = ["version-vector", "dotted", "last-writer-wins", "pruned to four entries"];
    let wide = legend(&names, Some("theory"), 900.0);
    let narrow = legend(&names, Some("theory"), 200.0);
    assert!(wide.height < 20.0 && narrow.height > 40.0, "{} {}", wide.height, narrow.height);
    assert_eq!(wide.shapes.len(), 5);
}
