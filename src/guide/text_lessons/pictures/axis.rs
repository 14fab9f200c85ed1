//! The time axis of a strip. It keeps the order of all starts and ends, stretches until every label
//! fits, and depends on the whole history, so that nothing shifts during playback. A part about
//! latency draws it to scale instead.

use super::bar::Bar;
use super::history::History;
use super::layout::Layout;
use lesson::run::Trace;
use sim::sorted::SortedSet;

/// The least distance between two moments.
const GAP: f64 = 8.0;
/// The length of an arrow between two bars of one lane.
const ARROW: f64 = 46.0;

/// The position of each event at which an operation starts or ends.
pub(super) struct Axis(Vec<(u32, f64)>);

impl Axis {
    pub fn new(trace: &Trace, history: &History, layout: &Layout) -> Axis {
        let spans = spans(history, layout);
        let events: SortedSet<u32> = spans.iter().flat_map(|it| [it.0, it.1]).collect();
        let lane = layout.lane(0);
        if let Some(scale) = history.scale {
            let start = trace.record(spans.first().map_or(0, |first| first.0)).time;
            let share = |event| trace.record(event).time.since(start).as_ms() / scale.as_ms();
            return Axis(
                events.into_iter().map(|it| (it, lane.x + lane.width * share(it))).collect(),
            );
        }
        let mut axis = Axis(Vec::new());
        for event in events {
            let next = axis.0.last().map_or(lane.x, |last| last.1 + GAP);
            let ending = spans.iter().filter(|(_, end, _)| *end == event);
            let x = ending.map(|(start, _, width)| axis.x(*start) + width).fold(next, f64::max);
            axis.0.push((event, x));
        }
        axis.stretch(trace, lane.right());
        axis
    }

    /// Shares out the space up to `right`. Longer intervals get more, but not in proportion.
    fn stretch(&mut self, trace: &Trace, right: f64) {
        let time = |event| trace.record(event).time;
        let weight =
            |pair: &[(u32, f64)]| time(pair[1].0).since(time(pair[0].0)).as_ms().sqrt() + 1.0;
        let weights: Vec<f64> = self.0.windows(2).map(weight).collect();
        let unit = (right - self.x(u32::MAX)) / weights.iter().sum::<f64>();
        let mut shift = 0.0;
        for ((_, x), weight) in self.0.iter_mut().skip(1).zip(weights) {
            shift += unit * weight;
            *x += shift;
        }
    }

    pub fn x(&self, event: u32) -> f64 {
        let index = self.0.partition_point(|knot| knot.0 <= event).saturating_sub(1);
        match self.0[index..] {
            [(from, left), (to, right), ..] => {
                left + (right - left) * f64::from(event.saturating_sub(from)) / f64::from(to - from)
            }
            [(_, x)] => x,
            [] => 0.0,
        }
    }
}

/// Returns the first event, the last event and the least width of everything on the axis.
fn spans(history: &History, layout: &Layout) -> Vec<(u32, u32, f64)> {
    let mut spans = Vec::new();
    for operation in &history.operations {
        let width = Bar::new(operation, history.stop, layout).width();
        spans.push((operation.start, operation.end.unwrap_or(history.stop + 1), width));
    }
    if let Some(pair) = history.pair(history.stop).filter(|it| it.earlier.person == it.read.person)
    {
        spans.extend(pair.earlier.end.map(|end| (end, pair.read.start, ARROW)));
    }
    spans
}
