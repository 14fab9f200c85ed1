//! The chart of each service's suspicion level φ over time, with its threshold lines and axis
//! limit. A second plot shows the gaps between heartbeats. `scene/curve.rs` draws the curve inside
//! the scene.

use crate::engine::gaps::Gaps;
use crate::engine::message::{FIRST, MONITOR, Message, name};
use crate::engine::phi;
use crate::engine::watch::Watch;
use crate::settings::Detector;
use crate::text::{card, chart as words};
use crate::{FailureDetector, Model};
use lesson::chart::{ChartThreshold, ShadedState};
use lesson::{Chart, ChartSeries, Charts, Distribution, Tone};
use sim::{Event, NodeId, Span, Time, World};

pub(crate) const CHARTS: Charts<FailureDetector> = Charts {
    list,
    sample: |lesson, _, line, world, now| sample(lesson, line, world, now),
    may_jump: |_, line, event| jumps(line, event),
    tick: |_, event| tick(event),
    distribution: |lesson, _, line, world, now| distribution(lesson, line, world, now),
};

fn list(lesson: &FailureDetector) -> Vec<Chart> {
    match lesson.detector {
        Detector::Phi => charts(lesson),
        Detector::Swim => Vec::new(),
    }
}

const PHI: &str = "phi";
/// The limits of the φ axis's maximum. The highest possible threshold is 16.
const PHI_AXIS_MIN: f64 = 1.0;
const PHI_AXIS_MAX: f64 = 20.0;
/// Number of line segments in the density curve.
const SEGMENTS: u32 = 160;

type Cluster = World<FailureDetector>;

pub(crate) fn charts(detector: &FailureDetector) -> Vec<Chart> {
    let line = |service: NodeId| ChartSeries {
        name: name(service),
        node: Some(service),
        shaded_states: vec![ShadedState { node: MONITOR, state_label: card::suspected(service) }],
    };
    let level = |label, value, param, tone| ChartThreshold { label, value, param, tone };
    let threshold = detector.threshold() * scale(detector);
    let (title, unit, top, thresholds) = match detector.model {
        Model::Normal | Model::Logistic | Model::Exponential => {
            let alert = detector.alert_threshold().unwrap_or_default();
            let alert = level(words::ALERT, alert, Some("alert"), Tone::Warn);
            let action = level(words::action(detector.action), threshold, Some("phi"), Tone::Bad);
            let top = (threshold * 1.5).clamp(PHI_AXIS_MIN, PHI_AXIS_MAX);
            (words::PHI, "", top, vec![alert, action])
        }
        Model::Timeout => {
            let timeout = level(words::TIMEOUT, threshold, Some("timeout"), Tone::Bad);
            (words::SILENCE, "s", threshold * 1.5, vec![timeout])
        }
        Model::Adaptive => {
            let adaptive = level(words::TIMEOUT, threshold, None, Tone::Bad);
            (words::SHARE, "", threshold * 1.5, vec![adaptive])
        }
    };
    let series = detector.watched().map(line).collect();
    vec![Chart { name: PHI, title, unit, y_max: Some(top), series, thresholds }]
}

/// Returns the factor that converts a suspicion level to a chart value. φ is drawn as it is.
///
/// In the timeout models, the level is the fraction of the timeout that has elapsed. With a fixed
/// timeout of 2 s, the level 0.5 is drawn as 1 s. With an adaptive timeout it is drawn as 50%,
/// because each service has its own timeout.
fn scale(detector: &FailureDetector) -> f64 {
    match detector.model {
        Model::Normal | Model::Logistic | Model::Exponential => 1.0,
        Model::Timeout => detector.timeout.0 as f64 / 1e6,
        Model::Adaptive => 100.0,
    }
}

/// Returns a chart line's service, the monitor's state for that service, and how long it has been
/// silent. The silence is measured on the monitor's clock.
fn line_state(world: &Cluster, line: usize, now: Time) -> Option<(NodeId, &Watch, Span)> {
    let service = NodeId(FIRST + u16::try_from(line).ok()?);
    let slot = world.slot(MONITOR);
    let monitor = slot.node.monitor()?;
    let watch = monitor.watches.get(&service)?;
    // A paused monitor computes nothing, so its suspicion level is frozen.
    let is_running = world.is_up(MONITOR) && monitor.inbox.is_none();
    let local = if is_running { slot.clock.local(now) } else { monitor.seen };
    Some((service, watch, watch.silence(local)?))
}

/// Returns the value of chart line `line` at `now`. It is 0 until the service's first heartbeat
/// arrives or is due. An infinite φ is replaced by a large finite value.
pub(crate) fn sample(
    detector: &FailureDetector,
    line: usize,
    world: &Cluster,
    now: Time,
) -> Option<f64> {
    let level = match line_state(world, line, now) {
        Some((_, watch, silence)) => detector.level(&watch.gaps, silence),
        None => 0.0,
    };
    let level = level * scale(detector);
    Some(level).filter(|level| level.is_finite()).or(Some(f64::from(u16::MAX)))
}

/// If `event` is the arrival of a heartbeat, returns the chart line that gets a tick mark.
pub(crate) fn tick(event: &Event<FailureDetector>) -> Option<usize> {
    match event {
        Event::Deliver { from, message: Message::Heartbeat { .. }, .. } => {
            from.0.checked_sub(FIRST).map(usize::from)
        }
        _ => None,
    }
}

/// Returns whether `event` can make chart line `line` jump. Among messages, only a heartbeat from
/// the line's service can. Among timers and commands, only those of the monitor can. To be safe,
/// this returns true for every other kind of event.
pub(crate) fn jumps(line: usize, event: &Event<FailureDetector>) -> bool {
    match event {
        Event::Deliver { from, message: Message::Heartbeat { .. }, .. } => {
            usize::from(from.0) == line + usize::from(FIRST)
        }
        Event::Deliver { .. } => false,
        Event::Timer { node, .. } | Event::Command { node, .. } => *node == MONITOR,
        _ => true,
    }
}

/// Returns the plot of the gaps between the heartbeats of the service on chart line `line`. It has
/// the recorded gaps and the probability density fitted to them. It also marks the tail: the gaps
/// that are longer than the time since the last heartbeat.
pub(crate) fn distribution(
    detector: &FailureDetector,
    line: usize,
    world: &Cluster,
    now: Time,
) -> Option<Distribution> {
    let (service, watch, silence) = line_state(world, line, now)?;
    let seconds = |us: f64| us / 1e6;
    let limit_span = detector.crossing(&watch.gaps, detector.threshold());
    let limit = seconds(limit_span.0 as f64);
    let longest = watch.gaps.iter().max().map_or(0.0, |gap| seconds(gap.0 as f64));
    let axis_max = limit.max(longest).max(seconds(detector.heartbeat.0 as f64) * 2.0) * 1.1;
    let tail = seconds(silence.0 as f64);
    let level = detector.level(&watch.gaps, silence);
    let caption = match detector.model {
        Model::Timeout | Model::Adaptive => words::of_timeout(silence, limit_span),
        _ => words::tail(tail, level),
    };
    Some(Distribution {
        title: words::gaps(service),
        unit: "s",
        x_range: (0.0, axis_max),
        samples: watch.gaps.iter().map(|gap| seconds(gap.0 as f64)).collect(),
        fitted_density: density_curve(detector, &watch.gaps, axis_max),
        tail_start: Some(tail),
        tail_caption: caption,
    })
}

/// Samples the model's probability density for gaps from 0 to `axis_max` seconds. Each point is
/// (gap in seconds, density per second). The timeout models have no density, so they return no
/// points.
fn density_curve(detector: &FailureDetector, gaps: &Gaps, axis_max: f64) -> Vec<(f64, f64)> {
    let (mean, sigma) = (detector.mean_us(gaps) / 1e6, detector.sigma_us(gaps) / 1e6);
    let density = |x: f64| match detector.model {
        Model::Normal => phi::normal_density((x - mean) / sigma) / sigma,
        Model::Logistic => phi::logistic_density((x - mean) / sigma) / sigma,
        Model::Exponential => libm::exp(-x / mean) / mean,
        Model::Timeout | Model::Adaptive => 0.0,
    };
    if matches!(detector.model, Model::Timeout | Model::Adaptive) {
        return Vec::new();
    }
    let at = |index: u32| axis_max * f64::from(index) / f64::from(SEGMENTS);
    (0..=SEGMENTS).map(at).map(|x| (x, density(x))).collect()
}

#[cfg(test)]
mod tests {
    use super::words::probability;

    #[test]
    fn probabilities_are_formatted() {
        for (phi, expected) in [
            (0.0, "100.0%"),
            (0.226_214, "59.4%"),
            (1.999, "1.0%"),
            (2.0, "1.0 × 10⁻²"),
            (2.301_03, "5.0 × 10⁻³"),
            (8.0, "1.0 × 10⁻⁸"),
            (7.999_999, "1.0 × 10⁻⁸"),
            (15.206_143, "6.2 × 10⁻¹⁶"),
            (1_234.5, "3.2 × 10⁻¹²³⁵"),
            (f64::INFINITY, "0"),
        ] {
            assert_eq!(probability(phi), expected, "{phi}");
        }
    }
}
