//! The assumption **Pause length**, which adds a garbage-collection pause to the monitor's
//! pictures, and the need that survives it.

use super::pictures::{ALONE, Mishap};
use super::{WARM_UP, is, precise, time};
use crate::engine::gaps::Gaps;
use crate::engine::message::{FIRST, Note};
use crate::{FailureDetector, Latency, Model, scene};
use lesson::kit::trade_offs::{
    Column, FaultPlan, Figure, FigureUnit, Picture, PlannedFault, Statistic,
};
use lesson::run::Trace;
use lesson::run::trace::FaultIntervalKind;
use lesson::{Lesson, Param, Values};
use sim::Span;

const LENGTHS: &[(&str, &str)] = &[
    ("0", "None"),
    ("500ms", "500 ms"),
    ("1s", "1 s"),
    ("2s", "2 s"),
    ("3s", "3 s"),
    ("5s", "5 s"),
    ("10s", "10 s"),
];
/// The pause that the need is for while none is assumed.
const TYPICAL: Span = Span::seconds(3);
/// The longest pause of the command `gc`.
const LONGEST: Span = Span::seconds(600);
/// Number of runs for each value. Only the delays differ between them.
const RUNS: u32 = 20;

/// Adds the assumption. `columns` returns the picture's columns under a pause.
pub(super) fn with_pause(picture: Picture, columns: fn(&Values, u64) -> Vec<Column>) -> Picture {
    let size = Param::span("gc", "Pause length").range(|_| (0, LONGEST.0.cast_signed()));
    let fault = PlannedFault { size, size_in_run: longest_pause, columns, advise: describe };
    picture.with_planned_fault(fault, LENGTHS)
}

/// Adds the need for pauses to a picture that has the assumption.
pub(super) fn with_need(mut picture: Picture) -> Picture {
    picture.planned_fault.iter_mut().for_each(|fault| fault.advise = advise);
    picture
}

/// Returns the longest pause of a service's process or machine.
fn longest_pause(trace: &Trace) -> Option<u64> {
    let mut longest = trace.with_shot(trace.last(), |_: &FailureDetector, shot| {
        let lengths = shot.notes().iter().filter_map(|(_, node, note)| match note {
            Note::Collecting { span } if node.0 >= FIRST => Some(span.0),
            _ => None,
        });
        lengths.max().unwrap_or(0)
    })?;
    for interval in &trace.fault_intervals {
        if matches!(interval.kind, FaultIntervalKind::Paused(node) if node.0 >= FIRST) {
            let [from, to] = [interval.start_event, interval.end_event?].map(|it| trace.record(it));
            longest = longest.max(to.time.since(from.time).0);
        }
    }
    Some(longest.next_multiple_of(1_000).min(LONGEST.0))
}

/// Adds the share of pauses that cause `mishap` to `columns`, the last of which counts it under
/// jitter. That one gives up a third of its runs, so that the picture takes no longer.
pub(super) fn add_column(
    mut columns: Vec<Column>,
    mishap: &Mishap,
    values: &Values,
    pause: u64,
) -> Vec<Column> {
    columns.last_mut().into_iter().for_each(|jitter| jitter.runs -= jitter.runs / 3);
    // The worst moment is just before a heartbeat is due.
    let beat = values.span("heartbeat").0;
    let start = beat / 2 + WARM_UP * beat - 1;
    let (ms, end) = (pause.div_ceil(1_000), start + pause + 3 * values.span("delay").0 + 1_000);
    // A short window has dropped the two assumed gaps by then, as any window does in the end.
    let window = values.count("window").min(WARM_UP as u32 - 2);
    let query = format!(
        "{ALONE}&workload=empty&window={window}&do={}.gc.S1.{ms}~{}.crash.M",
        time(start),
        time(end)
    );
    let title = format!("The service is healthy, but pauses for {}.", length(pause));
    let figure = Figure::metric(mishap.metric, FigureUnit::Number);
    let column = Column::new("pauses", mishap.pause_label, query, RUNS, figure)
        .statistic(Statistic::Share(|count| count > 0.0))
        .with_failure_demo(|count| count > 0.0, title, mishap.tell);
    columns.push(column);
    columns
}

fn length(us: u64) -> String {
    precise(us as f64 / 1e3)
}

fn describe(mut picture: Picture, plan: &FaultPlan<'_>) -> Picture {
    if plan.size > 0 {
        picture.assumptions_text += &format!(
            " In further runs without jitter, it pauses for {} just before a heartbeat is due. \
             A pause and jitter together need more margin.",
            length(plan.size)
        );
    }
    picture
}

/// Plans for the longer of the assumed pause and that of the learner's run. The other needs are
/// about jitter, and such a pause would refute them.
fn advise(picture: Picture, plan: &FaultPlan<'_>) -> Picture {
    let mut picture = describe(picture, plan);
    let pause = plan.size_in_run.map(|own| own.max(plan.size));
    if pause != Some(0) && !picture.use_cases.is_empty() {
        picture.use_cases.clear();
        picture.missing_needs = "The needs about jitter are left out, because they assume that no \
                                 service pauses."
            .to_string();
    }
    let pause = pause.map(|pause| if pause == 0 { TYPICAL.0 } else { pause });
    match pause.and_then(|pause| remedy(plan, pause)) {
        Some((settings, reason)) => picture.need("Survive GC pauses", settings, reason),
        None => picture,
    }
}

/// Returns the most by which two delays differ, in microseconds. `None` for a heavy tail.
fn delay_spread(detector: &FailureDetector) -> Option<u64> {
    match detector.latency {
        Latency::Constant => Some(0),
        Latency::Uniform => Some(detector.delay.0),
        // Only 1 delay in 22,000 is longer.
        Latency::Exponential => Some(10 * detector.delay.0),
        Latency::Pareto => None,
    }
}

/// Returns the silence after which `detector` suspects a service whose gaps all last `gap`.
fn steady_limit(detector: &FailureDetector, gap: u64) -> Span {
    let mut gaps = Gaps::default();
    (0..2).for_each(|_| gaps.push(Span(gap), 2));
    detector.crossing(&gaps, detector.threshold())
}

/// Returns the settings that outlast `pause` whenever it comes, and the reason for them. `None` if
/// there are none, or if losses or broken rules could add to the silence.
fn remedy(plan: &FaultPlan<'_>, pause: u64) -> Option<(String, String)> {
    let values = plan.own;
    if values.number("loss") > 0 || values.subset_mask("off") != 0 || !is(values, "mistake", "none")
    {
        return None;
    }
    let own = FailureDetector::new(values);
    let spread = delay_spread(&own)?.max(delay_spread(&FailureDetector::new(plan.assumed))?);
    // The longest silence, and the lowest mean of the three or more gaps in a window.
    let (silence, gap) =
        (own.heartbeat.0 + pause + spread, own.heartbeat.0.saturating_sub(spread / 3));
    let outlasts = |detector: &FailureDetector| steady_limit(detector, gap).0 > silence;
    let with_phi = |phi: u32| FailureDetector { phi: 10 * phi, ..own.clone() };
    let threshold = |all: &[u32]| {
        let is_enough =
            |phi: &&u32| outlasts(&FailureDetector { pause: Span(0), ..with_phi(**phi) });
        all.iter().find(is_enough).map(|phi| (format!("phi={phi}"), with_phi(*phi)))
    };
    let allowance = || {
        let bare = steady_limit(&FailureDetector { pause: Span(0), ..with_phi(8) }, gap);
        let most = FailureDetector::params().get("pause")?.range_for(values).1.cast_unsigned();
        let allowed = pause.max((silence + 1).saturating_sub(bare.0)).next_multiple_of(100_000);
        let detector = FailureDetector { pause: Span(allowed.min(most)), ..with_phi(8) };
        Some((format!("phi=8&pause={}", time(detector.pause.0)), detector))
    };
    let (settings, detector) = match own.model {
        // Lower thresholds than these raise false alarms under jitter.
        Model::Normal | Model::Logistic => threshold(&[8, 12, 16]).or_else(allowance)?,
        Model::Exponential => threshold(&[2, 3, 4, 6, 8, 12, 16])?,
        Model::Timeout => {
            let timeout = Span((silence + 1).next_multiple_of(1_000_000).min(LONGEST.0));
            (format!("timeout={}", time(timeout.0)), FailureDetector { timeout, ..own.clone() })
        }
        Model::Adaptive => {
            let with_margin = |margin| FailureDetector { margin, ..own.clone() };
            let margin = (100..=2_000).step_by(50).find(|it| outlasts(&with_margin(*it)))?;
            (format!("margin={margin}%"), with_margin(margin))
        }
    };
    let pause = length(pause);
    let verdict = if settings.contains("pause=") {
        format!("With that allowance, the monitor outlasts a garbage-collection pause of {pause}.")
    } else {
        format!("The monitor outlasts a garbage-collection pause of {pause}.")
    };
    outlasts(&detector).then(|| (settings, format!("{verdict} {}", price(&detector, spread))))
}

/// Says how long `detector` takes to find a crash. Uneven gaps can only raise its limit.
fn price(detector: &FailureDetector, spread: u64) -> String {
    let is_exact = match detector.model {
        // The standard deviation of the gaps is at most spread / √6.
        Model::Normal | Model::Logistic => {
            spread as f64 <= detector.sigma_min.0 as f64 * libm::sqrt(6.0)
        }
        Model::Adaptive => spread == 0,
        Model::Exponential | Model::Timeout => true,
    };
    let bound = if is_exact { "" } else { "at least " };
    let limit = scene::seconds(steady_limit(detector, detector.heartbeat.0));
    format!("With steady heartbeats, a crash is found after {bound}{limit} of silence.")
}
