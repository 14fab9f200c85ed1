//! Computes the path of each message arrow in the space-time diagram, and clips it to the visible
//! part. A held message has a flat segment, as does one that still waits at a paused node when the
//! run ends. A message from a node to itself is an arc.

use super::layout::Plot;
use crate::shapes::Point;
use lesson::run::trace::{Message, MessageOutcome};

/// The path of a message in the diagram.
pub struct Route {
    /// The polylines along which it travels, from left to right.
    pub paths: Vec<Vec<Point>>,
    /// The horizontal segment along which the message is held, or waits for a receiver that stays
    /// paused to the end of the run.
    pub wait_segment: Option<[Point; 2]>,
}

/// Returns the path of a message.
pub fn route(plot: &Plot<'_>, message: &Message) -> Route {
    let (trace, scale) = (plot.trace, &plot.scale);
    let (begin, end) = x_extent(plot, message);
    let start = Point::new(begin, plot.lane_y(message.name.from));
    let target = Point::new(end, plot.arrow_end_y(message));
    if message.name.from == message.name.to {
        let extent = if matches!(message.outcome, MessageOutcome::Lost(..)) {
            Extent::FirstHalf
        } else {
            Extent::Whole
        };
        return Route { paths: vec![arc(plot, start, target, extent)], wait_segment: None };
    }
    let stop = match (message.held_at, message.outcome) {
        (Some(held), _) => Point::new(scale.x_time(trace, held), plot.held_y(message)),
        (None, MessageOutcome::InFlight(None)) => {
            Point::new(scale.x_time(trace, message.sent_at.after(plot.mean_latency)), target.y)
        }
        (None, _) => {
            return Route { paths: vec![vec![start, target]], wait_segment: None };
        }
    };
    let stop = Point::new(stop.x.clamp(begin, end), stop.y);
    let leave = Point::new(end, stop.y);
    let mut paths = vec![vec![start, stop]];
    if !matches!(message.outcome, MessageOutcome::InFlight(None)) && leave != target {
        paths.push(vec![leave, target]);
    }
    Route { paths, wait_segment: Some([stop, leave]) }
}

/// Returns the x-coordinates of a message's start and end. If it is still held or waiting when the
/// run ends, its end lies beyond the right edge.
pub fn x_extent(plot: &Plot<'_>, message: &Message) -> (f64, f64) {
    let (trace, scale) = (plot.trace, &plot.scale);
    let begin = scale.x_event(trace, message.send_event);
    let end = match message.outcome {
        MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => {
            scale.x_event(trace, event)
        }
        MessageOutcome::InFlight(Some(due)) => scale.x_time(trace, due),
        MessageOutcome::InFlight(None) => {
            scale.x_event(trace, trace.last()) + 4.0 * plot.scale.right
        }
    };
    (begin, end.max(begin))
}

/// Returns the ids of the messages that may cross the window (the visible part of the run). For
/// speed, it skips whole blocks of messages that lie outside.
pub fn messages_near_window<'p>(plot: &'p Plot<'_>) -> impl Iterator<Item = u32> + 'p {
    let x = move |event: u32| plot.scale.x_event(plot.trace, event);
    let blocks = plot.trace.message_blocks().iter().filter(move |block| {
        x(block.first_event) <= plot.scale.right
            && block.last_event.is_none_or(|last| x(last) >= plot.scale.left)
    });
    blocks.flat_map(|block| block.ids.clone())
}

/// Whether any part of a message's arrow is within the window.
pub fn is_in_window(plot: &Plot<'_>, message: &Message) -> bool {
    let (begin, end) = x_extent(plot, message);
    begin <= plot.scale.right && end >= plot.scale.left
}

/// The part of an arc to draw.
#[derive(Copy, Clone)]
pub(super) enum Extent {
    Whole,
    /// For a message that is lost.
    FirstHalf,
}

/// Returns the arc above a lane for a message that a node sends to itself.
pub(super) fn arc(plot: &Plot<'_>, start: Point, target: Point, extent: Extent) -> Vec<Point> {
    const STEPS: u8 = 8;
    let until = match extent {
        Extent::Whole => 1.0,
        Extent::FirstHalf => 0.5,
    };
    let point = |k: u8| {
        let fraction = f64::from(k) / f64::from(STEPS);
        let arc_progress = fraction * until;
        let up = 4.0 * arc_progress * (1.0 - arc_progress) * plot.self_message_height();
        Point::new(start.x + (target.x - start.x) * fraction, start.y - up)
    };
    (0..=STEPS).map(point).collect()
}

/// Clips a left-to-right polyline to the range from `left` to `right`.
pub fn clip(points: &[Point], left: f64, right: f64) -> Vec<Point> {
    let mut out: Vec<Point> = Vec::new();
    if left > right {
        return out;
    }
    for pair in points.windows(2) {
        let (from, to) = (pair[0], pair[1]);
        if to.x < left || from.x > right {
            continue;
        }
        let at = |x: f64| {
            if to.x > from.x { from.toward(to, (x - from.x) / (to.x - from.x)) } else { from }
        };
        let first = if from.x < left { at(left) } else { from };
        let last = if to.x > right { at(right) } else { to };
        if out.last() != Some(&first) {
            out.push(first);
        }
        out.push(last);
    }
    out.dedup();
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::svg::path::PathData;
    use crate::{Axis, SpacetimeOptions};
    use lesson::link::Link;

    #[test]
    fn a_window_visits_its_own_messages_and_few_others() {
        let reads = (1..=200).map(|number| format!("~{}ms.read.A", number * 20));
        let interventions = format!("1ms.hold.A-B.1{}", reads.collect::<String>());
        let link = Link::parse(&format!("quorum?skip=all&do={interventions}"));
        let trace = catalog().run(&link).expect("a known pattern");
        assert!(
            trace.messages.len() > 1_500 && trace.messages.iter().any(|it| it.held_at.is_some())
        );
        for axis in [Axis::Time, Axis::Steps] {
            for window_start in (0..50).map(|step| f64::from(step) / 50.0) {
                let options = SpacetimeOptions {
                    axis,
                    window_start,
                    window_end: window_start + 0.02,
                    ..Default::default()
                };
                let plot = Plot::new(&trace, 0, &options);
                let visited: Vec<u32> = messages_near_window(&plot).collect();
                assert!(visited.len() <= 256, "{} from {window_start}", visited.len());
                for (id, message) in (0..).zip(&trace.messages) {
                    let (begin, end) = x_extent(&plot, message);
                    let is_outside = begin > plot.scale.right || end < plot.scale.left;
                    assert!(is_outside || visited.contains(&id), "{id} from {window_start}");
                }
            }
        }
    }

    #[test]
    fn a_line_is_cut_at_the_playhead() {
        let line = [Point::new(0.0, 0.0), Point::new(100.0, 50.0)];
        let path = |points: &[Point]| String::from(PathData::through(points));
        let cut = |left, right| path(&clip(&line, left, right));
        assert_eq!(cut(-5.0, 40.0), "M0 0L40 20");
        assert_eq!(cut(40.0, 900.0), "M40 20L100 50");
        assert_eq!(cut(120.0, 900.0), "");
        assert_eq!(cut(f64::INFINITY, 900.0), "");
        let upright = [Point::new(5.0, 0.0), Point::new(5.0, 50.0)];
        assert_eq!(path(&clip(&upright, 0.0, 5.0)), "M5 0L5 50");
    }
}
