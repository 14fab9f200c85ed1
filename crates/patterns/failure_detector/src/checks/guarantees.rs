//! Judges the guarantees of the heartbeat monitor and its failovers, including completeness and
//! accuracy. In a run, each guarantee holds, breaks, or is not judged. The wording is in
//! `text/guarantees.rs` and `verdicts.rs`.
//!
//! φ is the monitor's level of suspicion that a service has crashed. It grows with the service's
//! silence, the time since its last heartbeat.

use super::history::{Evidence, ServiceHistory, Violation};
use crate::engine::algorithm::Line;
use crate::engine::message::{GATEWAY, Level, MONITOR, ORCHESTRATOR, STANDBY, Site};
use crate::engine::monitor::{Confirmed, Incident, Monitor, TIMER_TOLERANCE};
use crate::engine::protocol::Node;
use crate::engine::service::Process;
use crate::engine::watch::Watch;
use crate::kit::guarantees::{FinalFinding, Unmet, final_guarantee, guarantee};
use crate::sim::When::{Always, Sometimes};
use crate::sim::{NodeId, Property, Span, World};
use crate::text::{broken, unless};
use crate::{Action, FailureDetector, Mistake, Model};

/// φ is finite and never decreases as the silence grows.
pub const RISES: &str = "rises";
/// A heartbeat brings φ below both the alert threshold and the failover threshold.
pub const RESET: &str = "reset";
/// A service is suspected exactly while φ is at or above the failover threshold.
pub const EXACTLY: &str = "exactly";
/// No service is suspected because the monitor itself was paused.
pub const AWAKE: &str = "awake";
/// A gap between heartbeats that contains an outage is not added to the sampling window.
pub const LEARNT: &str = "learnt";
/// Duplicate and outdated heartbeats are ignored.
pub const NEWER: &str = "newer";
/// No failover is ordered below the failover threshold.
pub const FOUNDED: &str = "founded";
/// A service's traffic is routed as the monitor's most recent order to the gateway says.
pub const LATEST: &str = "latest";
/// Completeness: every crashed service is eventually suspected.
pub const COMPLETE: &str = "complete";
/// The clients of every service are eventually served, by the service itself or by the standby,
/// provided that the monitor, gateway, orchestrator and standby are running.
pub const SERVED: &str = "served";
/// Accuracy: no live service is suspected. No detector can guarantee this.
pub const ACCURATE: &str = "accurate";
/// At least one crash is detected.
pub const PROGRESS: &str = "progress";

type CheckResult = Result<(), String>;
type Cluster = World<FailureDetector>;

pub(crate) fn all() -> Vec<Property<FailureDetector>> {
    vec![
        guarantee(RISES, Always, phi_is_monotonic),
        guarantee(RESET, Always, heartbeat_resets_phi),
        guarantee(EXACTLY, Always, suspects_at_threshold),
        guarantee(AWAKE, Always, ignores_own_pause).of_history(),
        guarantee(LEARNT, Always, |_, world| {
            no_violation(world, |violation| matches!(violation, Violation::Learnt { .. }))
        })
        .of_history(),
        guarantee(NEWER, Always, |_, world| {
            no_violation(world, |violation| matches!(violation, Violation::Stale { .. }))
        })
        .of_history(),
        guarantee(FOUNDED, Always, |_, world| {
            no_violation(world, |violation| matches!(violation, Violation::Unfounded { .. }))
        })
        .of_history(),
        guarantee(LATEST, Always, follows_latest_order),
        final_guarantee!(COMPLETE, complete),
        final_guarantee!(SERVED, served).given(fails_over),
        guarantee(ACCURATE, Always, accurate).of_history().given(|it| Err(why_inaccurate(it))),
        guarantee(PROGRESS, Sometimes, crash_detected)
            .of_history()
            .given(|_| Err(unless::NOTHING_CRASHES.to_string())),
    ]
}

/// Returns the reason why `ACCURATE` is not guaranteed. Some settings suspect a service that is not
/// slow at all.
fn why_inaccurate(detector: &FailureDetector) -> String {
    match detector.model {
        Model::Timeout if detector.timeout <= detector.heartbeat => unless::SHORT_TIMEOUT,
        Model::Adaptive if detector.margin == 0 => unless::NO_MARGIN,
        model if model.is_graded() && detector.threshold() <= 1.0 => unless::LOW_THRESHOLD,
        _ if !detector.is_enabled(Line::OwnPause) => unless::NO_PAUSE_GUARD,
        _ => unless::SLOW_OR_CRASHED,
    }
    .to_string()
}

fn fails_over(detector: &FailureDetector) -> CheckResult {
    match detector.action {
        Action::Failover => Ok(()),
        Action::Restart => Err(unless::NO_FAILOVER.to_string()),
        Action::Alert => Err(unless::ONLY_ALERTS.to_string()),
    }
}

/// Returns a reason to waive `EXACTLY` if the monitor's clock was set back. The monitor notices a
/// backward jump only if its clock then reads earlier than at its last step. A smaller jump goes
/// unnoticed, and the monitor underestimates how long services have been silent.
///
/// `AWAKE` is waived if gaps from a pause that no timer revealed have caused a false alarm.
pub(crate) fn excuse(
    detector: &FailureDetector,
    world: &Cluster,
    guarantee: &str,
) -> Option<String> {
    let history = world.history();
    if guarantee == EXACTLY && history.set_back {
        return Some(unless::CLOCK_SET_BACK.to_string());
    }
    let is_excused = guarantee == AWAKE
        && detector.is_enabled(Line::OwnPause)
        && history.distorted.has_hidden_pause
        && history.verdicts.iter().any(|it| undistorted_limit(detector, world, it).is_some());
    is_excused.then(|| unless::HIDDEN_PAUSE.to_string())
}

fn monitor(world: &Cluster) -> Option<&Monitor> {
    world.node(MONITOR).monitor()
}

/// Returns a copy of `detector` that computes φ accurately, for use as a reference. With the
/// `true-tail` rule off, a rounding error would make φ infinite after a long silence.
fn with_true_tail(detector: &FailureDetector) -> FailureDetector {
    let off = detector.off.without(Line::TrueTail.into());
    FailureDetector { mistake: Mistake::None, off, ..detector.clone() }
}

/// Returns the sender of the most recently accepted heartbeat and the monitor's detector state for
/// it, if the monitor still has that state.
fn last_heard(world: &Cluster) -> Option<(NodeId, &Watch)> {
    let service = world.history().heard?;
    Some((service, monitor(world)?.watches.get(&service)?))
}

fn phi_is_monotonic(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    const SAMPLES: u64 = 12;
    let Some((service, watch)) = last_heard(world) else { return Ok(()) };
    let fit = detector.fit(&watch.gaps);
    let far = fit.mean_us + 12.0 * fit.sigma_us;
    let mut last = 0.0;
    for sample in 0..=SAMPLES {
        let silence = Span((far * sample as f64 / SAMPLES as f64) as u64);
        let level = detector.level_of(&fit, silence);
        if !(level.is_finite() && level >= last) {
            return Err(broken::rises(service, silence, level, last));
        }
        last = level;
    }
    Ok(())
}

fn heartbeat_resets_phi(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    let Some((service, watch)) = last_heard(world) else { return Ok(()) };
    let level = detector.level(&watch.gaps, Span(0));
    let fresh = world.history().verdicts.is_empty() && watch.level == Level::Trusted;
    if fresh && level >= detector.alert_threshold().unwrap_or(1.0) {
        return Err(broken::reset(service, level));
    }
    Ok(())
}

fn suspects_at_threshold(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    let reference = with_true_tail(detector);
    for Evidence { service, silence, gaps } in &world.history().verdicts {
        let needed = reference.crossing(gaps, reference.threshold());
        if silence.0.abs_diff(needed.0) > TIMER_TOLERANCE.0 {
            return Err(broken::exactly(*service, *silence, needed));
        }
    }
    let Some(monitor) = monitor(world) else { return Ok(()) };
    for (service, watch) in monitor.watches.iter() {
        let Some(silence) = watch.silence(monitor.seen) else { continue };
        let before = Span(silence.0.saturating_sub(TIMER_TOLERANCE.0));
        let is_unsuspected = watch.level != Level::Suspected;
        if is_unsuspected && reference.level(&watch.gaps, before) >= reference.threshold() {
            return Err(broken::not_suspected(*service, silence));
        }
    }
    Ok(())
}

fn ignores_own_pause(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    world.history().verdicts.iter().try_for_each(|it| not_caused_by_pause(detector, world, it))
}

/// Checks that a suspicion rests neither on the time of a pause nor on the gaps that it distorted.
fn not_caused_by_pause(
    detector: &FailureDetector,
    world: &Cluster,
    evidence: &Evidence,
) -> CheckResult {
    let Evidence { service, silence, gaps } = evidence;
    let needed = detector.crossing(gaps, detector.threshold());
    if silence.0 > needed.0 + TIMER_TOLERANCE.0 {
        return Err(broken::awake(*service, *silence, needed));
    }
    match undistorted_limit(detector, world, evidence) {
        Some(limit) => Err(broken::distorted(*service, *silence, limit)),
        None => Ok(()),
    }
}

/// If gaps that a pause distorted have caused a false alarm, returns the silence that the monitor
/// would allow without them.
fn undistorted_limit(
    detector: &FailureDetector,
    world: &Cluster,
    evidence: &Evidence,
) -> Option<Span> {
    let history = world.history();
    let limit = history.distorted.true_limit(detector, evidence);
    limit.filter(|_| history.is_false_alarm(evidence.service))
}

fn no_violation(world: &Cluster, is_relevant: fn(&Violation) -> bool) -> CheckResult {
    let violation = world.history().breaches.iter().find(|violation| is_relevant(violation));
    violation.map_or(Ok(()), |violation| Err(broken::violation(violation)))
}

/// Checks that the gateway routes each service's traffic as the monitor last ordered. Normally,
/// traffic goes to the service itself. While the monitor handles a failure, the route is checked
/// only once the gateway has confirmed the order.
fn follows_latest_order(_: &FailureDetector, world: &Cluster) -> CheckResult {
    let (Some(monitor), Node::Gateway(gateway)) = (monitor(world), world.node(GATEWAY)) else {
        return Ok(());
    };
    for (service, (site, _)) in &gateway.routes {
        let ordered = match monitor.cases.get(service).map(|incident| &incident.order) {
            None => Some(Site::Own),
            Some(Some(order)) if order.confirmed == Confirmed::Yes => Some(order.to),
            Some(_) => None,
        };
        if ordered.is_some_and(|to| to != *site) {
            return Err(broken::latest(*service, *site));
        }
    }
    Ok(())
}

/// Checks that the monitor had time to detect every failure: the monitor is running, and each
/// failed service is either suspected or has been silent long enough to reach the threshold.
fn had_time_to_detect(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    let history = world.history();
    let Some(monitor) = monitor(world).filter(|_| !history.is_halted(MONITOR)) else {
        return Err(unless::MONITOR_IS_DOWN.to_string());
    };
    if monitor.inbox.is_some() {
        return Err(unless::MONITOR_IS_PAUSED.to_string());
    }
    let now = world.slot(MONITOR).clock.local(history.now);
    for (service, watch) in monitor.watches.iter() {
        let silence = watch.silence(now).unwrap_or(Span(0));
        let Some(service_history) = history.accounts.get(service) else { continue };
        let has_failed = history.is_dead(*service) || !history.serves(*service, service_history);
        let needed = detector.crossing(&watch.gaps, detector.threshold());
        if has_failed && watch.level != Level::Suspected && silence < needed {
            return Err(unless::too_early(*service, needed));
        }
    }
    Ok(())
}

/// Like `had_time_to_detect`, but also requires that the gateway has confirmed every routing order,
/// unless the rule that resends orders is switched off.
fn had_time_to_fail_over(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    had_time_to_detect(detector, world)?;
    let Some(monitor) = monitor(world) else { return Ok(()) };
    let is_unconfirmed = |incident: &Incident| {
        incident.order.as_ref().is_none_or(|order| order.confirmed == Confirmed::No)
    };
    if detector.is_enabled(Line::RepeatOrders) && monitor.cases.values().any(is_unconfirmed) {
        let has_orders = detector.action == Action::Failover;
        Err(if has_orders { unless::NOT_MOVED_YET } else { unless::NOT_REPLACED_YET }.to_string())
    } else {
        Ok(())
    }
}

fn complete(detector: &FailureDetector, world: &Cluster) -> FinalFinding {
    had_time_to_detect(detector, world).map_err(Unmet::NotJudged)?;
    let suspects = |service: &NodeId| {
        let watch = monitor(world).and_then(|monitor| monitor.watches.get(service));
        watch.is_some_and(|watch| watch.level == Level::Suspected)
    };
    let missed = |service: &NodeId| world.history().is_dead(*service) && !suspects(service);
    match detector.watched().find(missed) {
        None => Ok(()),
        Some(service) => Err(Unmet::Broken(broken::complete(service))),
    }
}

fn served(detector: &FailureDetector, world: &Cluster) -> FinalFinding {
    let history = world.history();
    let needed = [(GATEWAY, "gateway"), (ORCHESTRATOR, "orchestrator"), (STANDBY, "standby")];
    let halted = needed.into_iter().find(|(node, _)| history.is_halted(*node));
    let unserved = || history.accounts.iter().filter(|(id, it)| !history.serves(**id, it));
    if let Some(((service, _), (_, role))) = unserved().next().zip(halted) {
        return Err(Unmet::NotJudged(unless::unserved(*service, &unless::not_running(role))));
    }
    had_time_to_fail_over(detector, world).map_err(Unmet::NotJudged)?;
    let mut finding = Ok(());
    for (service, account) in unserved() {
        let obstacle = if account.site == Site::Own && account.process == Process::Collecting {
            unless::COLLECTING
        } else if monitor(world).is_none_or(|it| !it.watches.contains_key(service)) {
            unless::NOT_WATCHED
        } else {
            return Err(Unmet::Broken(broken::served(*service)));
        };
        finding = finding.and(Err(Unmet::NotJudged(unless::unserved(*service, obstacle))));
    }
    finding
}

fn accurate(detector: &FailureDetector, world: &Cluster) -> CheckResult {
    let history = world.history();
    let Some(wrong) = history.verdicts.iter().find(|it| history.is_false_alarm(it.service)) else {
        return Ok(());
    };
    if not_caused_by_pause(detector, world, wrong).is_err() {
        return Err(broken::suspected_after_pause(wrong.service));
    }
    Err(broken::accurate(wrong.service, wrong.silence))
}

fn crash_detected(_: &FailureDetector, world: &Cluster) -> CheckResult {
    let has_detection = |service_history: &ServiceHistory| {
        service_history.failures.iter().any(|failure| failure.found.is_some())
    };
    if world.history().accounts.values().any(has_detection) {
        Ok(())
    } else {
        Err(broken::PROGRESS.to_string())
    }
}
