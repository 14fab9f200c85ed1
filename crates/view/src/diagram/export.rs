//! The space-time diagram as it is saved to SVG or PNG, with the run's charts below it at a fixed
//! height. `page/src/save/pictures.rs` chooses the width and the range of events.

use super::{SpacetimeOptions, spacetime};
use crate::chart::{self, ChartOptions};
use crate::shapes::{Drawing, Group, Point, Shape};
use lesson::run::trace::Trace;

/// The height of a chart.
const CHART_HEIGHT: f64 = 220.0;
/// The gap above each chart.
const GAP: f64 = 16.0;

/// Draws the diagram of `trace` with its charts below, and the playhead at event `cursor`.
pub fn diagram_with_charts(trace: &Trace, cursor: u32, options: &SpacetimeOptions) -> Drawing {
    let mut scene = spacetime(trace, cursor, options);
    for number in 0..trace.charts.len() {
        let chart_options = ChartOptions {
            chart_index: number,
            height: CHART_HEIGHT,
            highlighted_line: chart::line_of_target(&trace.charts[number], options.selected),
            fixed_y_max: None,
        };
        let curves = trace.curves(number, &chart::sample_times(trace, options));
        let chart_scene = chart::chart(trace, cursor, options, &chart_options, &curves);
        scene.shapes.push(Shape::Group(Group {
            at: Point::new(0.0, scene.height + GAP),
            class: "chart".into(),
            label: Some(chart_scene.label.clone()),
            shapes: chart_scene.shapes,
            ..Group::default()
        }));
        scene.height += GAP + chart_scene.height;
        scene.label = format!("{} {}", scene.label, chart_scene.label);
    }
    scene
}
