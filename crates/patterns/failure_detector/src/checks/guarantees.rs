//! Declares the guarantees of both detectors, and judges the invariants of the heartbeat monitor
//! and its failovers. In a run, each guarantee holds, breaks, or is not judged. The monitor's
//! guarantees about the end of a run are judged in `liveness.rs`, and SWIM's in
//! `swim/guarantees.rs`.
//!
//! φ is the monitor's level of suspicion that a service has crashed. It grows with the service's
//! silence, the time since its last heartbeat.

use super::history::{Evidence, ServiceHistory, Violation};
use super::liveness;
use super::swim::guarantees as swim;
use super::swim::violations::unless::IMPOSSIBLE;
use super::violations::{broken, unless};
use crate::engine::algorithm::Line;
use crate::engine::message::{GATEWAY, Level, MONITOR, Site};
use crate::engine::monitor::{Confirmed, Monitor, TIMER_TOLERANCE};
use crate::engine::protocol::Node;
use crate::engine::watch::Watch;
use crate::{Action, Detector, FailureDetector, Mistake, Model};
use lesson::kit::guarantees::{final_guarantee, guarantee, require};
use pieces::{Guarantee, Guarantees, guarantees};
use sim::When::{Always, Sometimes};
use sim::{NodeId, Span, World};

/// φ is finite and never decreases as the silence grows.
pub(crate) const RISES: &str = "rises";
/// A heartbeat brings φ below both the alert threshold and the failover threshold.
pub(crate) const RESET: &str = "reset";
/// A service is suspected exactly while φ is at or above the failover threshold.
pub(crate) const EXACTLY: &str = "exactly";
/// No service is suspected because the monitor itself was paused.
pub(crate) const AWAKE: &str = "awake";
/// A gap between heartbeats that contains an outage is not added to the sampling window.
pub(crate) const LEARNT: &str = "learnt";
/// Duplicate and outdated heartbeats are ignored.
pub(crate) const NEWER: &str = "newer";
/// No failover is ordered below the failover threshold.
pub(crate) const FOUNDED: &str = "founded";
/// A service's traffic is routed as the monitor's most recent order to the gateway says.
pub(crate) const LATEST: &str = "latest";
/// Completeness: every crashed service is eventually suspected.
pub(crate) const COMPLETE: &str = "complete";
/// The clients of every service are eventually served, by the service itself or by the standby,
/// provided that the monitor, gateway, orchestrator and standby are running.
pub(crate) const SERVED: &str = "served";
/// Accuracy: no live service is suspected. No detector can guarantee this.
pub(crate) const ACCURATE: &str = "accurate";
/// At least one crash is detected.
pub(crate) const PROGRESS: &str = "progress";

type CheckResult = Result<(), String>;
type Cluster = World<FailureDetector>;

/// The monitor's guarantees, and then SWIM's. They are ranked by how directly a user would notice a
/// violation.
pub(crate) const GUARANTEES: Guarantees<FailureDetector> = guarantees![
    Guarantee::new(
        RISES,
        "φ stays finite and never falls while a service is silent",
        "After every heartbeat the formula is tried for silences from 0 to far beyond the \
         threshold. φ is a number all the way, and it is never negative.",
    )
    .exported_as("φ is never negative and never falls while a service is silent")
    .reported("φ did not rise steadily with the silence", "no silence has made φ fall or overflow")
    .ranked(9)
    .checked(|id| guarantee(id, Always, phi_is_monotonic).with_limit_check(computes_phi))
    .only_if(uses_monitor),
    Guarantee::new(
        RESET,
        "A heartbeat brings φ below both thresholds",
        "A service that has just been heard from is trusted.",
    )
    .exported_as("A heartbeat resets φ")
    .reported(
        "a heartbeat did not bring φ below the thresholds",
        "no heartbeat has left φ at or above a threshold",
    )
    .ranked(8)
    .checked(|id| guarantee(id, Always, heartbeat_resets_phi).with_limit_check(computes_phi))
    .only_if(uses_monitor),
    Guarantee::new(
        EXACTLY,
        "A service is suspected exactly while φ is at or above the threshold",
        "Nothing is polled. At every heartbeat the monitor works out when φ will reach each \
         threshold, and sets a timer for that microsecond. Without φ, the timeout is the \
         threshold.",
    )
    .exported_as("Suspected exactly while φ has reached the threshold")
    .reported(
        "a suspicion did not match the threshold",
        "no suspicion has come too early or too late",
    )
    .ranked(7)
    .checked(|id| guarantee(id, Always, suspects_at_threshold))
    .excused(clock_set_back)
    .only_if(uses_monitor),
    Guarantee::new(
        AWAKE,
        "No service is suspected because the monitor itself was paused",
        "A monitor that was paused has heard from no service. It must not take its own pause for \
         their silence, or learn from the heartbeats that had to wait.",
    )
    .exported_as("Nobody is suspected for a time in which the monitor was not awake")
    .reported(
        "the monitor suspected a service because of its own pause",
        "no service has been suspected because of the monitor's own pause",
    )
    .ranked(3)
    .checked(|id| guarantee(id, Always, ignores_own_pause).of_history())
    .excused(hidden_pause)
    .only_if(uses_monitor),
    Guarantee::new(
        LEARNT,
        "Outages are left out of the statistics",
        "A gap in which a service was suspected, or was started again, says nothing about how \
         regular its heartbeats are.",
    )
    .exported_as("The gap of an outage is never learnt")
    .reported(
        "the monitor counted an outage as a normal gap",
        "no outage has been counted as a normal gap",
    )
    .ranked(10)
    .checked(|id| {
        guarantee(id, Always, |_, world| {
            no_violation(world, |violation| matches!(violation, Violation::Learnt { .. }))
        })
        .of_history()
    })
    .only_if(uses_monitor),
    Guarantee::new(
        NEWER,
        "Repeated and outdated heartbeats do not count",
        "A copy, or a heartbeat that a newer one has overtaken, is no sign of life.",
    )
    .exported_as("Only a newer heartbeat counts")
    .reported(
        "a repeated or outdated heartbeat was counted",
        "no repeated or outdated heartbeat has been counted",
    )
    .ranked(11)
    .checked(|id| {
        guarantee(id, Always, |_, world| {
            no_violation(world, |violation| matches!(violation, Violation::Stale { .. }))
        })
        .of_history()
    })
    .only_if(uses_monitor),
    Guarantee::new(
        FOUNDED,
        "No failover below the failover threshold",
        "Traffic is ordered away only from a service that the monitor suspects.",
    )
    .reported(
        "traffic moved away from a service that was not suspected",
        "no traffic has moved away from a trusted service",
    )
    .ranked(5)
    .checked(|id| {
        guarantee(id, Always, |_, world| {
            no_violation(world, |violation| matches!(violation, Violation::Unfounded { .. }))
        })
        .of_history()
    })
    .only_if(uses_monitor),
    Guarantee::new(
        LATEST,
        "Traffic follows the latest confirmed order",
        "Orders can overtake each other on their way. One that arrives late must not undo a newer \
         one.",
    )
    .exported_as("Traffic follows the latest order")
    .reported(
        "traffic did not follow the latest order",
        "no traffic has gone against the latest order",
    )
    .ranked(6)
    .checked(|id| guarantee(id, Always, follows_latest_order))
    .only_if(uses_monitor),
    Guarantee::new(
        COMPLETE,
        "Every crashed service is suspected in the end (completeness)",
        "That happens as soon as its silence is long enough, also if the monitor has never heard \
         from it.",
    )
    .exported_as("In the end every service that died is suspected")
    .reported(
        "a crashed service was not suspected in the end",
        "no service that stayed down was left unsuspected",
    )
    .ranked(2)
    .checked(|id| final_guarantee!(id, liveness::complete))
    .excused(liveness::why_undetected)
    .only_if(uses_monitor),
    Guarantee::new(
        SERVED,
        "In the end all clients are served, if a server for them is up",
        "Traffic goes to the service or to the standby, whichever works. A cut connection stops \
         heartbeats and orders, but not the requests of clients.",
    )
    .exported_as("In the end all traffic is served, if anybody is left to serve it")
    .reported(
        "clients were left without a working service",
        "all clients were served in the end, wherever a server was up",
    )
    .ranked(1)
    .checked(|id| final_guarantee!(id, liveness::served).promised_if(fails_over))
    .excused(liveness::why_stranded)
    .only_if(uses_monitor),
    Guarantee::new(
        ACCURATE,
        "No false alarm: no live service is ever suspected (accuracy)",
        "Where messages may take any time, a slow service cannot be told from a crashed one \
         (Chandra and Toueg 1996).",
    )
    .exported_as("No service is suspected that is alive")
    .reported("the monitor suspected a live service", "no live service has been suspected")
    .ranked(4)
    .checked(|id| guarantee(id, Always, accurate)
        .of_history()
        .promised_if(|it| Err(why_inaccurate(it))))
    .only_if(uses_monitor),
    Guarantee::new(
        PROGRESS,
        "A crashed service is suspected",
        "At some moment the monitor finds a crash.",
    )
    .exported_as("A service that died is suspected")
    .reported("the monitor detected a crash", "no crash has been detected")
    .ranked(12)
    .checked(|id| {
        guarantee(id, Sometimes, crash_detected)
            .promised_if(|_| Err(unless::NOTHING_CRASHES.to_string()))
    })
    .only_if(uses_monitor),
    Guarantee::new(
        swim::OWNER,
        "Only a member itself raises its incarnation",
        "No member knows of an incarnation that its owner has not reached.",
    )
    .exported_as("Only its owner raises an incarnation")
    .reported(
        "a member's incarnation was raised by another member",
        "no member has raised another member's incarnation",
    )
    .ranked(21)
    .checked(|id| guarantee(id, Always, swim::only_owner_increments).of_history())
    .only_if(uses_swim),
    Guarantee::new(
        swim::SUICIDE,
        "No member declares itself dead",
        "Only others do. A member that hears that it is dead starts as a new instance.",
    )
    .exported_as("Nobody declares itself dead")
    .reported("a member declared itself dead", "no member has declared itself dead")
    .ranked(19)
    .checked(|id| guarantee(id, Always, swim::never_declares_self_dead).of_history())
    .only_if(uses_swim),
    Guarantee::new(
        swim::FORWARD,
        "News about a member only goes forward",
        "The order is alive 0, suspect 0, alive 1, suspect 1 and so on, then dead, then the next \
         instance. So news may come late, twice and in any order.",
    )
    .exported_as("What is known of a member only goes forward")
    .reported(
        "older news about a member replaced newer news",
        "no older news has replaced newer news",
    )
    .ranked(20)
    .checked(|id| {
        guarantee(id, Always, swim::updates_are_monotonic)
            .of_history()
            .with_limit_check(swim::has_news)
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::REFUTES,
        "A member that hears that it is suspected refutes it at once",
        "In the very step in which it hears of the suspicion, it raises its incarnation.",
    )
    .exported_as("Who hears that it is suspected refutes at once")
    .reported(
        "a member did not refute a suspicion that it heard of",
        "no member has ignored a suspicion about itself",
    )
    .ranked(18)
    .checked(|id| guarantee(id, Always, swim::refutes).of_history())
    .only_if(uses_swim),
    Guarantee::new(
        swim::LIVES,
        "No instance number is used twice",
        "The number is on the disk before any other member hears of it. So after any crash the \
         next one is higher.",
    )
    .exported_as("No life begins twice")
    .reported("a member used an instance number twice", "no instance number has been used twice")
    .ranked(22)
    .checked(|id| {
        guarantee(id, Always, swim::instances_are_unique)
            .of_history()
            .with_limit_check(swim::has_instances)
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::TIME,
        "No member is declared dead before its time to refute is over",
        "On the clock of the member that declares it dead, the suspicion has lasted for the \
         multiplier times the period at least. Without a suspicion, there is no time at all.",
    )
    .exported_as("Nobody is declared dead before its time to refute is up")
    .reported(
        "a member was declared dead before its time to refute was over",
        "no member has been declared dead before its time to refute was over",
    )
    .ranked(16)
    .checked(|id| {
        guarantee(id, Always, swim::time_to_refute)
            .of_history()
            .promised_if(swim::requires_suspicion)
            .with_limit_check(swim::has_probes)
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::WAIT,
        "A running member pings each one on its list within 2n − 1 periods",
        "Members go through rounds in random order. So two pings of one member by the same other \
         are never further apart than two rounds, however often members come and go. Those that \
         are listed as dead or as having left do not count.",
    )
    .exported_as("Within 2n − 1 periods everybody is probed by everybody")
    .reported(
        "a member waited too long for a ping from another one",
        "no member has waited too long for a ping",
    )
    .ranked(23)
    .checked(|id| {
        guarantee(id, Always, swim::probe_wait_is_bounded)
            .of_history()
            .promised_if(swim::requires_round_robin)
            .with_limit_check(swim::has_probes)
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::HASTY,
        "No member suspects another one because of its own pause",
        "A member that was paused has missed answers. That proves nothing about the others.",
    )
    .exported_as("No member is suspected because another one was paused")
    .reported(
        "a member suspected another one because of its own pause",
        "no member has suspected another one because of its own pause",
    )
    .ranked(17)
    .checked(|id| guarantee(id, Always, swim::ignores_own_pause).of_history())
    .excused(swim::unnoticed_pause)
    .only_if(uses_swim),
    Guarantee::new(
        swim::LEARN,
        "In the end all members that are up know of every crash",
        "Every member that has been up and undisturbed for long enough after a crash takes the \
         crashed one for dead. If no news comes, its own pings tell.",
    )
    .exported_as("In the end everybody that is up knows of every crash")
    .reported(
        "a member never learned of a crash",
        "no member that had time to learn of a crash missed it",
    )
    .ranked(14)
    .checked(|id| {
        final_guarantee!(id, swim::all_know_of_crashes).promised_if(swim::requires_endless_probing)
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::SOON,
        "All members soon know that a crashed one was declared dead",
        "That takes no longer than log₂ n periods, rounded up, as long as each member passes the \
         news on. Members that are down or have left do not count.",
    )
    .reported("the news of a crash spread too slowly", "no news of a crash spread too slowly")
    .ranked(24)
    .checked(|id| {
        final_guarantee!(id, swim::death_spreads_in_time)
            .promised_if(|it| Err(swim::why_news_is_slow(it)))
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::REUNITED,
        "In the end connected members know each other",
        "After a partition each side has declared the other one dead. Members that can reach each \
         other again take each other for alive again, or at worst for suspect. A member that takes \
         itself for dead has left the group.",
    )
    .reported(
        "a member could reach another one but did not list it as alive",
        "connected members ended up listing each other as alive",
    )
    .ranked(15)
    .checked(|id| {
        final_guarantee!(id, swim::reunited).promised_if(|it| Err(swim::why_members_stay_apart(it)))
    })
    .only_if(uses_swim),
    Guarantee::new(
        swim::LIVE,
        "No false alarm: no live member is declared dead (accuracy)",
        "A member that is slow or cut off looks like one that has crashed (Fischer, Lynch and \
         Paterson 1985; Chandra and Toueg 1996).",
    )
    .exported_as("No live member is declared dead")
    .reported("a live member was declared dead", "no live member has been declared dead")
    .ranked(13)
    .checked(|id| {
        guarantee(id, Always, swim::accurate)
            .of_history()
            .promised_if(|_| Err(IMPOSSIBLE.to_string()))
    })
    .only_if(uses_swim),
];

fn uses_monitor(it: &FailureDetector) -> bool {
    it.detector == Detector::Phi
}

fn uses_swim(it: &FailureDetector) -> bool {
    it.detector == Detector::Swim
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

fn computes_phi(detector: &FailureDetector, _: &Cluster) -> CheckResult {
    require(detector.model.is_graded(), unless::NO_PHI)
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
fn clock_set_back(_: &FailureDetector, world: &Cluster) -> Option<String> {
    world.history().set_back.then(|| unless::CLOCK_SET_BACK.to_string())
}

/// Returns a reason to waive `AWAKE` if gaps from a pause that no timer revealed have caused a
/// false alarm.
fn hidden_pause(detector: &FailureDetector, world: &Cluster) -> Option<String> {
    let history = world.history();
    let is_excused = detector.is_enabled(Line::OwnPause)
        && history.distorted.has_hidden_pause
        && history.verdicts.iter().any(|it| undistorted_limit(detector, world, it).is_some());
    is_excused.then(|| unless::HIDDEN_PAUSE.to_string())
}

pub(super) fn monitor(world: &Cluster) -> Option<&Monitor> {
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
    let history = world.history();
    let is_late = silence.0 > needed.0 + TIMER_TOLERANCE.0;
    // A service that has been down for this long would have been suspected without the pause too.
    let is_deserved = history.time_since_failure(*service).is_some_and(|time| time >= needed);
    if is_late && history.distorted.has_resumed_at(history.now) && !is_deserved {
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
/// once the gateway has confirmed the order, or if it has gone back to an earlier one.
fn follows_latest_order(_: &FailureDetector, world: &Cluster) -> CheckResult {
    let (Some(monitor), Node::Gateway(gateway)) = (monitor(world), world.node(GATEWAY)) else {
        return Ok(());
    };
    for (service, (site, number)) in &gateway.routes {
        let ordered = match monitor.cases.get(service).map(|incident| &incident.order) {
            None => Some(Site::Own),
            Some(Some(order)) if order.confirmed == Confirmed::Yes => Some(order.to),
            Some(_) => None,
        };
        if ordered.is_some_and(|to| to != *site)
            || world.history().has_undone_order(*service, *number)
        {
            return Err(broken::latest(*service, *site));
        }
    }
    Ok(())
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
