//! What a pattern outside the crate declares over time is sampled from the state of its runs.

use super::Ring;
use patternscope::lesson::{
    AnyLesson, Chart, ChartSeries, ChartThreshold, Charts, CurveSample, Distribution, Lesson,
    LessonAdapter, ShadedState, Tone,
};
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::run::trace::RecordKind;
use patternscope::sim::{Event, NodeId, Protocol, Time, World};
use patternscope::view::{
    Axis, ChartOptions, Drawing, DrawingKind, Group, Shape, SpacetimeOptions, YAxis, chart,
    spacetime, svg, window_edges,
};

pub(super) const CHARTS: Charts<Ring> = Charts {
    list: charts,
    sample,
    tick: |_, event| match event {
        Event::Deliver { to, .. } => Some(to.index()),
        _ => None,
    },
    distribution: |ring, _, line, world, now| Some(waits(ring, line, world, now)),
    ..Charts::DEFAULT
};

/// Declares the time-series charts below the diagram.
fn charts(ring: &Ring) -> Vec<Chart> {
    let work = ChartThreshold {
        label: "work",
        value: ring.work.as_ms(),
        param: Some("work"),
        tone: Tone::Active,
    };
    let line = |id: u16| {
        let (name, node) = (ring.cast()[usize::from(id)].name.clone(), NodeId(id));
        let state_label = format!("token {}", id + 1);
        ChartSeries {
            name,
            node: Some(node),
            shaded_states: vec![ShadedState { node, state_label }],
        }
    };
    vec![Chart {
        name: "waited",
        title: "Since a station last got the token",
        unit: "ms",
        series: (0..ring.nodes).map(line).collect(),
        thresholds: vec![work],
        ..Chart::default()
    }]
}

fn sample(_: &Ring, _: &str, line: usize, world: &World<Ring>, now: Time) -> Option<f64> {
    let seat = world.slot(NodeId(line as u16));
    let worked = seat.node.worked > 0;
    worked.then(|| seat.clock.local(now).since(seat.node.since).as_ms())
}

/// How long a station has waited each time, and how long it waits now.
pub(super) fn waits(ring: &Ring, line: usize, world: &World<Ring>, now: Time) -> Distribution {
    let node = world.node(NodeId(line as u16));
    let samples: Vec<f64> = node.waits.iter().skip(1).map(|wait| wait.as_ms()).collect();
    let mean = samples.iter().sum::<f64>() / samples.len() as f64;
    let density = |x: f64| (x, libm::exp(-x / mean) / mean);
    Distribution {
        title: "How long it waited".to_string(),
        unit: "ms",
        x_range: (0.0, 50.0),
        fitted_density: (0..=50).map(|x| density(f64::from(x))).collect(),
        samples,
        tail_start: sample(ring, "waited", line, world, now),
        tail_caption: String::new(),
    }
}

/// A chart is sampled from the state: it moves between events, and falls when the token comes.
#[test]
fn what_has_a_value_at_every_moment_is_a_curve() {
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse("token-ring?nodes=2&rounds=3"));
    let (end, steps) = (trace.record(trace.last()).time, 100);
    let grid: Vec<Time> = (0..=steps).map(|k| Time(end.0 * k / steps)).collect();
    let curves = trace.curves(0, &grid);
    let got = |node: u16, kind: RecordKind| -> Vec<u32> {
        let mine = |at: &u32| {
            let record = trace.record(*at);
            record.kind == kind && record.node == Some(NodeId(node))
        };
        (0..=trace.last()).filter(mine).collect()
    };
    for (node, curve) in (0..).zip(&curves) {
        assert_eq!(curve.tick_events, got(node, RecordKind::Deliver), "the token came");
        assert_eq!(curve.tick_events.len(), if node == 0 { 2 } else { 3 });
        let first = got(node, if node == 0 { RecordKind::Command } else { RecordKind::Deliver })[0];
        let mut since = trace.record(first).time;
        let mut jumps = curve.tick_events.iter().skip_while(|at| **at == first);
        let mut next = jumps.next();
        for dot in &curve.samples {
            if Some(&dot.after_event) == next {
                since = trace.record(dot.after_event).time;
                next = jumps.next();
            }
            let value = (dot.after_event >= first).then(|| dot.time.since(since).as_ms());
            assert_eq!(dot.value, value, "station {node} at {}", dot.time);
        }
        assert_eq!(next, None, "every fall is drawn");
        let places = curve.samples.windows(2);
        assert!(
            { places }
                .all(|two| (two[0].time, two[0].after_event) <= (two[1].time, two[1].after_event))
        );
    }
    let values: Vec<_> = curves.iter().map(|curve| curve.samples.last().unwrap().value).collect();
    assert_eq!(trace.chart_values_at_time(0, end), values);
    assert_eq!(trace.chart_values_at_event(0, trace.last()), values);
    assert_eq!(trace.curves(1, &grid), []);
    assert_eq!(trace.curves(0, &[]), []);
    assert!(
        trace.distribution(0, 1, 0).is_some_and(|it| it.fitted_density.is_empty()),
        "no mean yet"
    );
    let waits = trace.distribution(0, 1, trace.last()).expect("there is one");
    let ticks: Vec<Time> = curves[1].tick_events.iter().map(|at| trace.record(*at).time).collect();
    let gaps: Vec<f64> = ticks.windows(2).map(|two| two[1].since(two[0]).as_ms()).collect();
    assert_eq!(
        (waits.samples, waits.fitted_density.len(), waits.tail_start),
        (gaps, 51, values[1])
    );
}

/// A stretch of a run is the same whoever asks for it: from its own key frame or from the start.
#[test]
fn a_stretch_of_a_curve_is_the_stretch_of_the_whole() {
    let query = "token-ring?nodes=6&rounds=50&do=700ms.crash.C~900ms.restart.C~1s.begin.D";
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse(query));
    assert_eq!(trace.complaints, []);
    let grid: Vec<Time> =
        (0..=trace.record(trace.last()).time.0 / 500).map(|k| Time(k * 500)).collect();
    let whole = trace.curves(0, &grid);
    for (from, to) in [(0, 10), (700, 790), (1_390, 1_410), (grid.len() - 100, grid.len())] {
        let (first, last) = (grid[from], grid[to - 1]);
        for (one, all) in trace.curves(0, &grid[from..to]).iter().zip(&whole) {
            let inside = |dot: &&CurveSample| (first..=last).contains(&dot.time);
            let mut all: Vec<CurveSample> = all.samples.iter().filter(inside).copied().collect();
            all.drain(..all.iter().position(|dot| *dot == one.samples[0]).expect("its first"));
            assert_eq!(one.samples, all);
        }
    }
}

fn drawn(trace: &Trace, cursor: u32, options: &SpacetimeOptions, view: &ChartOptions) -> Drawing {
    let curves = trace.curves(view.chart_index, &chart::sample_times(trace, options));
    chart::chart(trace, cursor, options, view, &curves)
}

/// Every coordinate that a scene draws, but for what is in words.
pub fn numbers(shapes: &[Shape]) -> Vec<f64> {
    let mut all = Vec::new();
    for shape in shapes {
        match shape {
            Shape::Line { from, to, .. } => all.extend([from.x, from.y, to.x, to.y]),
            Shape::Path { d, .. } => {
                let words = d.split(|c: char| c.is_ascii_alphabetic() || c == ' ');
                let words = words.filter(|word| !word.is_empty());
                all.extend(words.map(|word| word.parse::<f64>().expect("a number")));
            }
            Shape::Circle { at, r, .. } => all.extend([at.x, at.y, *r]),
            Shape::Rect { at, width, height, .. } => all.extend([at.x, at.y, *width, *height]),
            Shape::Text { at, .. } => all.extend([at.x, at.y]),
            Shape::Dial(dial) => all.extend([dial.at.x, dial.at.y, dial.r]),
            Shape::Group(group) => {
                all.extend([group.at.x, group.at.y]);
                all.extend(numbers(&group.shapes));
            }
        }
    }
    all
}

/// The groups of a scene that carry a class.
pub fn groups<'s>(scene: &'s Drawing, class: &str) -> Vec<&'s Group> {
    fn walk<'s>(shapes: &'s [Shape], class: &str, found: &mut Vec<&'s Group>) {
        for shape in shapes {
            if let Shape::Group(group) = shape {
                if group.class.split(' ').any(|word| word == class) {
                    found.push(group);
                }
                walk(&group.shapes, class, found);
            }
        }
    }
    let mut found = Vec::new();
    walk(&scene.shapes, class, &mut found);
    found
}

/// Whatever is asked for, nothing is drawn outside of the drawing or nowhere.
#[test]
fn a_chart_is_drawn_in_every_window_on_both_axes() {
    let query = "token-ring?nodes=6&rounds=20&do=70ms.crash.C~90ms.restart.C~95ms.begin.D";
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse(query));
    assert_eq!(trace.complaints, []);
    let sizes = [(390.0, 150.0), (760.0, 190.0), (0.0, 10.0), (f64::NAN, 300.0)];
    for axis in [Axis::Time, Axis::Steps] {
        for (window_start, window_end) in [(0.0, 1.0), (0.4, 0.41), (0.98, 1.0), (0.5, 0.5)] {
            for (width, height) in sizes {
                for cursor in [0, 31, trace.last()] {
                    let options = SpacetimeOptions {
                        axis,
                        window_start,
                        window_end,
                        width,
                        ..Default::default()
                    };
                    let highlighted_line = (cursor > 0).then_some(2);
                    let view = ChartOptions {
                        chart_index: 0,
                        height,
                        highlighted_line,
                        fixed_y_max: None,
                    };
                    let scene = drawn(&trace, cursor, &options, &view);
                    assert!(scene.element_count() < 120, "{}", scene.element_count());
                    assert!(scene.label.contains("Station B "), "{}", scene.label);
                    let places = numbers(&scene.shapes);
                    let sane = |place: &&f64| !(-1_000.0..=2_000.0).contains(*place);
                    assert_eq!(
                        places.iter().find(sane),
                        None,
                        "{axis:?} {window_start} {window_end} {width}"
                    );
                }
            }
        }
    }
}

/// The horizontal is that of the diagram: a tick is below the arrival it stands for.
#[test]
fn what_is_in_the_chart_is_below_the_same_in_the_diagram() {
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse("token-ring?rounds=3"));
    for axis in [Axis::Time, Axis::Steps] {
        let options =
            SpacetimeOptions { axis, window_start: 0.2, window_end: 0.9, ..Default::default() };
        let view = ChartOptions { height: 180.0, ..ChartOptions::default() };
        let scene = drawn(&trace, 4, &options, &view);
        let lines = groups(&scene, "curve");
        let lines = lines.iter().filter(|group| !group.class.contains("end"));
        let mut ticks = Vec::new();
        for line in lines {
            let Some(Shape::Path { d, .. }) = line.shapes.last() else { panic!("no ticks") };
            let places = d.split('M').skip(1).map(|part| part.split(' ').next().unwrap_or(""));
            ticks.extend(places.map(|x| x.parse::<f64>().expect("a number")));
        }
        ticks.sort_by(f64::total_cmp);
        let events = spacetime(&trace, 4, &options);
        let arrived = groups(&events, "kind-deliver");
        let mut arrived: Vec<f64> = arrived.iter().map(|group| group.at.x).collect();
        arrived.sort_by(f64::total_cmp);
        assert_eq!(ticks.len(), arrived.len());
        assert!(ticks.len() > 4);
        for (tick, event) in ticks.iter().zip(&arrived) {
            assert!((tick - event).abs() < 0.051, "{tick} {event}");
        }
        let head = |scene: &Drawing| groups(scene, "playhead")[0].motion;
        assert_eq!(head(&scene), head(&events), "both playheads move alike");
    }
}

/// A level leads to the value of its parameter, and what lasts is shaded below its line.
#[test]
fn levels_and_shades_are_where_they_belong() {
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse("token-ring?rounds=2&work=4ms"));
    let (options, view) =
        (SpacetimeOptions::default(), ChartOptions { height: 200.0, ..ChartOptions::default() });
    let scene = drawn(&trace, trace.last(), &options, &view);
    let level = groups(&scene, "level")[0];
    let Shape::Line { from, .. } = level.shapes[0] else { panic!("no line") };
    let y_axis = YAxis::new(&trace, &view);
    let params = Ring::params();
    let (param, values) = (params.get("work").expect("it is one"), params.resolve(&[]).0);
    let typed = |y: f64| trace.charts[0].param_text(param, &values, y_axis.value(y));
    assert_eq!(typed(from.y), "4ms");
    assert_eq!((typed(1e9), typed(-1e9)), ("500us".to_string(), "9ms".to_string()));
    // "token 1" lasts at A, "token 2" at B and "token 3" at C, once each, for as long as the work.
    let shades = groups(&scene, "shade");
    assert_eq!(shades.len(), 3);
    for shade in shades {
        let Shape::Rect { width, .. } = shade.shapes[1] else { panic!("no row") };
        let whole = 4_000.0 / trace.record(trace.last()).time.0 as f64;
        let (left, right) = window_edges(&trace, &options);
        assert!((width - whole * (right - left)).abs() < 0.2, "{width}");
    }
    // What is to come is covered while a question is open, and no name tells where a line will be.
    let open = SpacetimeOptions { hides_future: true, ..options };
    let scene = drawn(&trace, 3, &open, &view);
    let covers =
        |shape: &Shape| matches!(shape, Shape::Rect { class, .. } if class == "veil discreet");
    assert!(scene.shapes.iter().any(covers));
    assert!(groups(&scene, "end").is_empty());
}

/// Every stay of the token is a bar, from its arrival to the end of the work.
#[test]
fn what_lasts_is_told_and_drawn() {
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse("token-ring?rounds=1"));
    let bars: Vec<(u16, &str, bool)> = trace
        .state_intervals
        .iter()
        .map(|bar| (bar.node.0, bar.state.words.as_str(), bar.end_event.is_some()))
        .collect();
    assert_eq!(bars, [(0, "token 1", true), (1, "token 2", true), (2, "token 3", true)]);
    for bar in &trace.state_intervals {
        assert_eq!(trace.record(bar.start_event).node, Some(bar.node));
        assert!(bar.end_event.is_none_or(|to| trace.record(to).node == Some(bar.node)));
    }
    let drawn = |at, hides_future| {
        let options = SpacetimeOptions { hides_future, ..SpacetimeOptions::default() };
        svg(&spacetime(&trace, at, &options), DrawingKind::Diagram, "").matches("bar-text").count()
    };
    assert!(
        drawn(0, false) > drawn(0, true),
        "what is to come is kept back while a question is open"
    );
}
