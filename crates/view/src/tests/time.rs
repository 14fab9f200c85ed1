//! Tests how the space-time diagram draws clocks and leases: the ticks of a skewed clock, periods
//! in which two nodes hold the same lease, and when a lease's holder and grantor expect it to end.

use super::invariants::{check, class_of, groups};
use crate::diagram::{Axis, ELEMENTS_MAX, SpacetimeOptions, scale_of, spacetime};
use crate::shapes::{Drawing, Point, Shape};
use lesson::link::Link;
use lesson::run::Trace;

fn run(query: &str) -> Trace {
    let catalog = crate::patterns::catalog();
    let link = Link::parse(query);
    catalog.get(&link.pattern).expect("a pattern of the catalog").run(&link)
}

fn wide() -> SpacetimeOptions {
    SpacetimeOptions { width: 1200.0, lane_height: 60.0, ..SpacetimeOptions::default() }
}

/// Returns the x-coordinate and length of each tick on a lane, from left to right.
fn ticks(trace: &Trace, scene: &Drawing, code: &str) -> Vec<(f64, f64)> {
    let lane = lane(trace, scene, code);
    let mut found = Vec::new();
    for shape in &scene.shapes {
        let Shape::Path { d, class } = shape else { continue };
        if !class.starts_with("local-ticks") {
            continue;
        }
        for one in d.split('M').skip(1) {
            let (at, height) = one.split_once('v').expect("a stroke down");
            let (x, y) = at.split_once(' ').expect("a place");
            let number = |text: &str| text.parse::<f64>().expect("a number");
            let (x, y, height) = (number(x), number(y), number(height));
            if (y + height / 2.0 - lane).abs() < 0.2 {
                found.push((x, height));
            }
        }
    }
    found.sort_by(|a, b| a.0.total_cmp(&b.0));
    found
}

/// Returns the y-coordinate of a lane.
fn lane(trace: &Trace, scene: &Drawing, code: &str) -> f64 {
    let node = crate::shapes::Target::Node(trace.node_by_code(code).expect("on stage"));
    let all = groups(&scene.shapes);
    let lane =
        all.iter().find(|group| group.class.starts_with("lane") && group.target == Some(node));
    let line = lane.expect("a lane").shapes.iter().find_map(|shape| match shape {
        Shape::Line { from, class, .. } if class.starts_with("lane-line") => Some(from.y),
        _ => None,
    });
    line.expect("a line")
}

fn texts(scene: &Drawing, class: &str) -> Vec<(Point, String)> {
    let text = |shape: &Shape| match shape {
        Shape::Text { at, text, .. } if class_of(shape).starts_with(class) => {
            Some((*at, text.clone()))
        }
        _ => None,
    };
    scene.shapes.iter().filter_map(text).collect()
}

fn gaps(ticks: &[(f64, f64)]) -> Vec<f64> {
    ticks.windows(2).map(|pair| pair[1].0 - pair[0].0).collect()
}

#[test]
fn a_fast_clock_ticks_closer_and_a_slow_one_further_apart() {
    for (skew, rate) in [("0%", 1.0), ("50%", 1.5), ("-40%", 0.6), ("25%", 1.25)] {
        let trace = run(&format!("lease?latency=constant&skip=all&skew={skew}"));
        let scene = spacetime(&trace, 0, &wide());
        check(&scene, skew);
        let (a, b) = (ticks(&trace, &scene, "A"), ticks(&trace, &scene, "B"));
        let (step, width) = scale_of(&trace, &wide()).tick_interval();
        assert!(step > 0);
        for (gap, expected) in [(gaps(&b), width / 5.0), (gaps(&a), width / 5.0 / rate)] {
            assert!(gap.len() > 20, "{skew}: {gap:?}");
            // Coordinates are rounded to a tenth.
            assert!(gap.iter().all(|gap| (gap - expected).abs() < 0.11), "{skew}: {gap:?}");
        }
        // A clock without skew, like B's, has one long tick at each grid line.
        let long: Vec<f64> = b.iter().filter(|tick| tick.1 > 6.0).map(|tick| tick.0).collect();
        let grid: Vec<f64> = scale_of(&trace, &wide()).ticks().iter().map(|tick| tick.0).collect();
        assert_eq!(long.len(), grid.len());
        assert!(long.iter().zip(&grid).all(|(a, b)| (a - b).abs() < 0.06), "{long:?} {grid:?}");
        // Only a skewed clock has its readings labeled.
        assert_eq!(texts(&scene, "local-time").is_empty(), skew == "0%");
        assert!(ticks(&trace, &scene, "L").len() == b.len());
        assert!(ticks(&trace, &scene, "S").is_empty(), "no time matters to the store");
    }
}

#[test]
fn a_set_clock_jumps_and_a_pause_leaves_a_gap() {
    let trace =
        run("lease?latency=constant&skip=all&do=2.1s.clock.A.2.3s,100%~5s.pause.B~8s.resume.B");
    let scene = spacetime(&trace, trace.last(), &wide());
    let scale = scale_of(&trace, &wide());
    let x = |seconds: f64| scale.x(seconds * 1e6);
    let jumps = texts(&scene, "local-time jump");
    assert_eq!(jumps.len(), 1, "{jumps:?}");
    assert!(jumps[0].1 == "+2.3\u{a0}s" && (jumps[0].0.x - x(2.1)).abs() < 0.1, "{jumps:?}");
    // After the jump, the long ticks are at round readings of A's clock, which is 2.3 s ahead.
    let (step, _) = scale.tick_interval();
    let a = ticks(&trace, &scene, "A");
    let after = a.iter().filter(|tick| tick.1 > 6.0 && tick.0 > x(2.11)).map(|tick| tick.0);
    for tick_x in after {
        let local = scale.value(tick_x) + 2_300_000.0;
        let off = (local / step as f64).round() * step as f64 - local;
        assert!(off.abs() < 2.0 * scale.value(0.2).abs().max(4_000.0), "{local} is no long tick");
    }
    let b = ticks(&trace, &scene, "B");
    let inside = b.iter().filter(|tick| (x(5.0) + 0.2..x(8.0) - 0.2).contains(&tick.0)).count();
    assert_eq!(inside, 0, "B does not look at its clock");
    assert!(b.iter().any(|tick| tick.0 > x(8.0)) && b.iter().any(|tick| tick.0 < x(5.0)));
    // The event axis has no ticks, because equal distances are not equal times there.
    let steps = SpacetimeOptions { axis: Axis::Steps, ..wide() };
    assert!(ticks(&trace, &spacetime(&trace, 0, &steps), "A").is_empty());
}

#[test]
fn a_clock_that_is_set_has_ticks_in_every_pattern() {
    let plain = run("quorum");
    assert!(ticks(&plain, &spacetime(&plain, 0, &wide()), "B").is_empty());
    let set = run("quorum?do=5ms.clock.B.20ms,150%");
    let scene = spacetime(&set, 0, &wide());
    assert!(!ticks(&set, &scene, "B").is_empty() && ticks(&set, &scene, "A").is_empty());
    assert_eq!(texts(&scene, "local-time jump")[0].1, "+20\u{a0}ms, 150%");
}

#[test]
fn extreme_clocks_are_cheap() {
    let interventions: Vec<String> = (0..200)
        .map(|k| format!("{}ms.clock.A.{}s,{}%", 40 * k, k % 7, [10, 1_000][k % 2]))
        .collect();
    let trace = run(&format!("lease?skip=all&do={}", interventions.join("~")));
    for (window_start, window_end, width) in
        [(0.0, 1.0, 1_400.0), (0.3, 0.3001, 390.0), (0.0, 1.0, 160.0)]
    {
        let options =
            SpacetimeOptions { window_start, window_end, width, ..SpacetimeOptions::default() };
        let scene = spacetime(&trace, trace.last() / 2, &options);
        check(&scene, &format!("{window_start} {window_end} {width}"));
        assert!(scene.element_count() <= ELEMENTS_MAX);
        let strokes = |shape: &Shape| match shape {
            Shape::Path { d, class } if class.starts_with("local-ticks") => d.matches('M').count(),
            _ => 0,
        };
        let all: usize = scene.shapes.iter().map(strokes).sum();
        assert!(all < 4 * options.width as usize, "{all}");
    }
}

#[test]
fn two_holders_are_shaded_and_one_is_not() {
    let slow = run("lease?skew=-40%&latency=constant&skip=all&do=1s.cut.A-L");
    let scene = spacetime(&slow, slow.last(), &wide());
    let bands = |scene: &Drawing| -> Vec<String> {
        let all = groups(&scene.shapes).into_iter();
        let bands = all.filter(|group| group.class.starts_with("overlap"));
        bands.map(|group| group.label.clone().expect("a label")).collect()
    };
    assert_eq!(
        bands(&scene),
        ["Node A and Node B both have the lease, from 5.08\u{a0}s until 5.5\u{a0}s: 420\u{a0}ms"]
    );
    assert_eq!(texts(&scene, "overlap-text")[0].1, "2 holders: 420\u{a0}ms");
    for query in [
        "lease",
        "lease?latency=constant&skip=all&do=1s.cut.A-L",
        // A is paused beyond the end of its lease. The lease still expires on time by A's clock,
        // although A cannot react, so there are never two holders.
        "lease?latency=constant&skip=all&do=1s.pause.A~8s.resume.A",
    ] {
        let trace = run(query);
        assert_eq!(bands(&spacetime(&trace, trace.last(), &wide())), [""; 0], "{query}");
    }
}

#[test]
fn a_lease_is_drawn_until_its_node_expects_it_to_end() {
    let trace = run("lease?latency=constant&skip=all&do=1s.pause.A~8s.resume.A");
    let bar = trace
        .state_intervals
        .iter()
        .find(|bar| bar.state.words == "holds, token 33")
        .expect("held");
    // The lease expires at 3.3 s by A's clock, and A notices when it resumes.
    assert_eq!(bar.end(&trace).map(|end| end.0), Some(3_300_000));
    assert_eq!(trace.record(bar.end_event.expect("it wakes")).time.0, 8_000_000);
    // While A holds the lease, both A and the node that granted it show when they expect it to end.
    let holds = trace.event_at(sim::time::Time(40_000));
    let scene = spacetime(&trace, holds, &wide());
    let ends: Vec<f64> = groups(&scene.shapes)
        .iter()
        .flat_map(|group| &group.shapes)
        .filter(|shape| class_of(shape) == "bar-until")
        .map(|shape| match shape {
            Shape::Path { d, .. } => {
                let last = d.rsplit('M').next().expect("its end");
                last.split(' ').next().and_then(|x| x.parse().ok()).expect("a number")
            }
            _ => f64::NAN,
        })
        .collect();
    let scale = scale_of(&trace, &wide());
    let expected = [5_020_000.0, 3_300_000.0].map(|us| scale.x(us));
    assert_eq!(ends.len(), 2, "{ends:?}");
    assert!(ends.iter().zip(expected).all(|(a, b)| (a - b).abs() < 0.06), "{ends:?} {expected:?}");
}
