//! Tests the layout of the chart below the diagram, at both ends of the settings that it shows.

use super::run;
use lesson::draw::{Rect, text};
use view::{Anchor, ChartOptions, Group, Shape, SpacetimeOptions, chart};

/// Collects the texts with their bounds, and the bounds of the playhead and the thresholds' lines.
fn collect(shapes: &[Shape], x: f64, texts: &mut Vec<(String, Rect)>, lines: &mut Vec<Rect>) {
    for shape in shapes {
        match shape {
            Shape::Group(Group { at, shapes, .. }) => collect(shapes, x + at.x, texts, lines),
            Shape::Line { from, to, class } if class.ends_with("-line") => {
                lines.push(Rect::new(x + from.x, from.y, to.x - from.x + 0.1, to.y - from.y + 0.1));
            }
            Shape::Text { at, anchor, text, .. } => {
                // The scenes measure bold text, which is wider than the chart's.
                let width = 0.85 * text::width(text, 12.0);
                let left = match anchor {
                    Anchor::Start => at.x,
                    Anchor::Middle => at.x - width / 2.0,
                    Anchor::End => at.x - width,
                };
                texts.push((text.to_string(), Rect::new(left, at.y - 9.0, width, 11.0)));
            }
            _ => {}
        }
    }
}

#[test]
fn every_threshold_has_a_label_and_no_label_is_covered() {
    for query in [
        "",
        "phi=0.5",
        "phi=16&alert=0.5",
        "phi=16&alert=15",
        "phi=16&alert=16",
        "services=16",
        "model=timeout&timeout=10ms&skip=all",
        "model=timeout&timeout=600s&skip=all",
        "model=adaptive",
    ] {
        let link = lesson::link::Link::parse(&format!("failure-detector?{query}"));
        let trace = super::lesson().run_within(&link, 60);
        for (width, height) in [(360.0, 110.0), (820.0, 130.0), (820.0, 300.0)] {
            let options = SpacetimeOptions { width, ..SpacetimeOptions::default() };
            let view = ChartOptions { height, ..ChartOptions::default() };
            let curves = trace.curves(0, &chart::sample_times(&trace, &options));
            for cursor in (0..=trace.last()).step_by(4) {
                let scene = chart::chart(&trace, cursor, &options, &view, &curves);
                let (mut texts, mut lines) = (Vec::new(), Vec::new());
                collect(&scene.shapes, 0.0, &mut texts, &mut lines);
                let place = format!("{query} at {cursor}, {width} by {height}");
                for level in &trace.charts[0].thresholds {
                    assert!(texts.iter().any(|it| it.0.starts_with(level.label)), "{place}");
                }
                for (index, (text, bounds)) in texts.iter().enumerate() {
                    let mut others = texts[..index].iter().map(|it| &it.1).chain(&lines);
                    assert!(!others.any(|it| it.overlaps(*bounds)), "“{text}”: {place}");
                }
            }
        }
    }
}

#[test]
fn the_axis_fits_the_threshold() {
    for phi in [0.5, 2.0, 8.0, 16.0] {
        let top = run(&format!("phi={phi}&skip=all")).charts[0].y_max.expect("a maximum");
        assert!((0.5..=0.8).contains(&(phi / top)), "{phi} of {top}");
    }
}
