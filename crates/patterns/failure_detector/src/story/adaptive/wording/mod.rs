//! The story text for runs in which a monitor watches heartbeats, as opposed to SWIM. The chapters
//! have their own text.

pub(crate) mod comparison;
pub(crate) mod ending;
pub(crate) mod questions;

use crate::engine::algorithm::Line;
use crate::engine::gaps::Gaps;
use crate::engine::message::{GapHandling, Level, SilenceStart, name};
use crate::text::{format_level, odds, silent};
use crate::{Action, FailureDetector, Model};
use lesson::{Phrase, phrase};
use sim::{NodeId, Span, Time};

// Story parts: the title of each, and a hint for runs in which it does not occur. A part without a
// hint is listed only when it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("services", "Services send heartbeats", ""),
    phrase(
        "first-heartbeat",
        "The first heartbeat arrives",
        "It takes a heartbeat that the monitor reads.",
    ),
    phrase("slows", "A connection slows down", "Slow down the connection of a service."),
    phrase(
        "alert",
        "The silence grows long",
        "It takes a silence that reaches the alert threshold.",
    ),
    phrase("late", "The late heartbeat arrives", "It takes a late heartbeat that ends an alert."),
    phrase("crash", "A service crashes", "Crash a service."),
    phrase(
        "suspected",
        "The monitor suspects a crash",
        "It takes a silence that reaches the failover threshold.",
    ),
    phrase(
        "failover",
        "Traffic is redirected",
        "It takes a failover, and a standby that is ready.",
    ),
    phrase(
        "start",
        "A new instance is starting",
        "It takes a suspicion, and an orchestrator that reaches the service.",
    ),
    phrase(
        "instance",
        "The service is heard from again",
        "It takes a heartbeat of a service that was started again.",
    ),
    phrase("stays", "The suspect was alive", ""),
    phrase(
        "restored",
        "The end of the recovery",
        "It takes a crash or a suspicion, and afterwards all services at work and trusted.",
    ),
    phrase("collects", "A service collects garbage", ""),
    phrase("in-time", "A heartbeat ends a long gap", ""),
    phrase("old-heartbeat", "An old heartbeat arrives", ""),
    phrase("unlike", "The connections differ", ""),
    phrase("outlasts", "A very late heartbeat", ""),
];

/// The parts whose text says that their step sends a message. All of them are SWIM's.
pub(crate) const SENDING_PARTS: &[&str] = &["probe", "ask-others", "refutes"];

/// Formats a phrase such as "φ reaches 3.0: only about 1 gap in 1,000 should last this long".
/// The actual `level` can be far above the threshold `phi`, as after a pause of the monitor.
fn reaches(phi: f64, level: f64) -> String {
    if level > phi + 0.1 {
        return format!("φ jumps past {}", format_level(phi));
    }
    format!(
        "φ reaches {}: only about 1 gap in {} should last this long",
        format_level(phi),
        odds(phi)
    )
}

fn span(us: f64) -> Span {
    Span(us as u64)
}

pub(crate) fn services(detector: &FailureDetector) -> String {
    let FailureDetector { services, heartbeat, .. } = detector;
    let send = match services {
        1 => "1 service sends".to_string(),
        _ => format!("{services} services send"),
    };
    let suspicion = if detector.model.is_graded() {
        "The longer a silence lasts, the higher the monitor's suspicion, called φ."
    } else {
        "If a silence lasts too long, the monitor suspects a crash."
    };
    format!(
        "{send} a heartbeat every {heartbeat}. The monitor cannot see whether a silent service has \
         crashed or is only slow. {suspicion}"
    )
}

/// Returns the silence after which a service with these gaps is suspected.
fn limit(detector: &FailureDetector, gaps: &Gaps) -> Span {
    detector.crossing(gaps, detector.threshold())
}

/// Describes how the model judges a silence, starting from the two assumed gaps.
pub(crate) fn first_heartbeat(detector: &FailureDetector, service: NodeId, gaps: &Gaps) -> String {
    let (service, limit) = (name(service), limit(detector, gaps));
    let method = match detector.model {
        Model::Timeout => {
            return format!(
                "The monitor hears from {service} for the first time. It suspects a crash after \
                 {limit} of silence, whatever the earlier gaps were, and gives no alert before."
            );
        }
        Model::Normal => {
            "φ comes from a bell curve, fitted to the gaps between heartbeats".to_string()
        }
        Model::Logistic => {
            "A logistic formula approximates the bell curve of the gaps between heartbeats"
                .to_string()
        }
        Model::Exponential => {
            "Here φ grows in proportion to the silence, divided by the mean gap between heartbeats"
                .to_string()
        }
        Model::Adaptive => format!(
            "The timeout is the 99th percentile of the gaps between heartbeats, plus {}%",
            detector.margin
        ),
    };
    let gaps: Vec<String> = gaps.iter().map(|gap| gap.to_string()).collect();
    format!(
        "{method}. For {service}, the monitor first assumes gaps of {}, and so allows {limit} of \
         silence.",
        gaps.join(" and ")
    )
}

pub(crate) fn slows(service: NodeId, slow: Span, is_sending: bool) -> String {
    let service = name(service);
    let late = if is_sending {
        format!(" {service} is still running, but its heartbeats are delayed, too.")
    } else {
        String::new()
    };
    format!("Everything that {service} sends now takes {slow} longer.{late}")
}

pub(crate) fn jitters(service: NodeId, jitter: Span) -> String {
    format!(
        "Everything that {} sends now takes {jitter} longer on average: sometimes much longer, and \
         sometimes hardly at all.",
        name(service)
    )
}

/// Returns the end of the sentence about an alert, which says what happens at the failover
/// threshold.
fn failover_clause(detector: &FailureDetector) -> String {
    let action = match detector.action {
        Action::Failover => "moves traffic",
        Action::Restart => "has the service restarted",
        Action::Alert => "suspects a crash",
    };
    let (alert, phi) = (detector.alert_threshold().unwrap_or_default(), detector.threshold());
    if !detector.is_enabled(Line::TwoThresholds) && detector.action != Action::Alert {
        format!(", and {action} at once. It should wait for φ = {}.", format_level(phi))
    } else if alert >= phi {
        format!(", and {action} at the same level.")
    } else {
        format!(", but {action} only at φ = {}.", format_level(phi))
    }
}

pub(crate) fn alert(
    detector: &FailureDetector,
    service: NodeId,
    silence: Span,
    since: SilenceStart,
    gaps: Option<&Gaps>,
) -> String {
    let threshold = detector.alert_threshold().unwrap_or_default();
    let level = gaps.map_or(threshold, |gaps| detector.level(gaps, silence));
    format!(
        "{}, and {}. The monitor alerts the on-call team{}",
        silent(service, silence, since).text(),
        reaches(threshold, level),
        failover_clause(detector)
    )
}

/// Describes the silence that the monitor allows after it has learned a long gap.
fn allowance(detector: &FailureDetector, gaps: &Gaps) -> String {
    let (limit, mean) = (limit(detector, gaps), span(gaps.mean_us()));
    match detector.model {
        Model::Normal | Model::Logistic => format!(
            "With a mean gap of {mean} and a standard deviation σ of {}, it now allows {limit} of \
             silence.",
            span(gaps.variance_us2().sqrt())
        ),
        Model::Exponential => {
            format!("With a mean gap of {mean}, it now allows {limit} of silence.")
        }
        Model::Timeout => format!("After a real crash, it would also allow {limit} of silence."),
        Model::Adaptive => format!("With this gap in its statistics, its timeout is now {limit}."),
    }
}

/// Describes a late heartbeat that ends an alert and whose gap joins the statistics. If a rule is
/// switched off, such a heartbeat can also end a suspicion.
pub(crate) fn late(
    detector: &FailureDetector,
    service: NodeId,
    gap: Span,
    was: Level,
    gaps: &Gaps,
) -> String {
    let ends = match was {
        Level::Suspected => "suspicion",
        Level::Trusted | Level::Alerted => "alert",
    };
    let (service, allowance) = (name(service), allowance(detector, gaps));
    format!("{service} is heard from after {gap}, so the monitor ends the {ends}. {allowance}")
}

/// Describes a late heartbeat that arrives before any threshold is reached.
pub(crate) fn in_time(
    detector: &FailureDetector,
    service: NodeId,
    gap: Span,
    gaps: &Gaps,
) -> String {
    let (service, allowance) = (name(service), allowance(detector, gaps));
    format!("{service} is heard from after {gap}, before the monitor has reacted. {allowance}")
}

pub(crate) fn collects(service: NodeId, pause: Span) -> String {
    format!(
        "{} pauses for {pause} to free unused memory. It has not crashed, but meanwhile it sends \
         no heartbeats and serves no clients.",
        name(service)
    )
}

pub(crate) fn crash(service: NodeId, clients_wait: bool, is_watched: bool) -> String {
    let clients = if clients_wait {
        "its clients get no answers"
    } else {
        "the standby already answers its clients"
    };
    let notices = if is_watched {
        "The monitor cannot see the crash. All it notices is the silence."
    } else {
        "The monitor is not running either, so for now the crash goes unnoticed."
    };
    format!("{} crashes: it sends no more heartbeats, and {clients}. {notices}", name(service))
}

pub(crate) fn crash_of_suspect(service: NodeId) -> String {
    format!(
        "{} crashes while the monitor already suspects it, so the monitor notices no change.",
        name(service)
    )
}

/// Describes a crash before the first heartbeat, while the rule `first-heartbeat` is off.
pub(crate) fn unwatched_crash(service: NodeId) -> String {
    format!(
        "{} crashes before the monitor has heard from it. Until a heartbeat arrives, the monitor \
         expects none, so it does not notice the silence.",
        name(service)
    )
}

/// The length of a silence, the point from which it is measured, and the recent gaps that it is
/// compared with.
pub(crate) type SuspicionEvidence<'g> = (Span, SilenceStart, &'g Gaps);

pub(crate) fn suspected(
    detector: &FailureDetector,
    service: NodeId,
    (silence, since, gaps): SuspicionEvidence<'_>,
    is_wrong: bool,
) -> String {
    let limit = limit(detector, gaps);
    let timeout_origin = match since {
        SilenceStart::Heard => "learned from its gaps",
        SilenceStart::Due => "for the assumed gaps",
    };
    let why = match detector.model {
        Model::Timeout => format!(". The timeout is {limit}, so the"),
        Model::Adaptive => format!(". The timeout {timeout_origin} is {limit}, so the"),
        _ => format!(", and {}. The", reaches(detector.threshold(), detector.level(gaps, silence))),
    };
    let wrong = if is_wrong { " This is a false alarm." } else { "" };
    format!("{}{why} monitor suspects a crash.{wrong}", silent(service, silence, since).text())
}

/// Describes a failover. `waited` is the downtime so far, and `is_served` is whether clients now
/// get answers.
pub(crate) fn failover(service: NodeId, waited: Span, is_served: bool) -> String {
    let service = name(service);
    match (is_served, waited) {
        (false, _) => format!(
            "The clients of {service} are sent to the standby. But the standby does not answer \
             them, so they still have to wait."
        ),
        (true, Span(0)) => format!("The standby now answers the clients of {service}."),
        (true, _) => format!(
            "The standby now answers the clients of {service}. They have had no answers for \
             {waited} in all."
        ),
    }
}

/// The reason for which the orchestrator starts a new instance.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum StartReason {
    Crash,
    FalseAlarm,
    /// The monitor has not heard from the service since its own start.
    NeverHeard,
}

/// Describes the start of a new instance.
pub(crate) fn start(service: NodeId, startup_time: Span, reason: StartReason) -> String {
    let service = name(service);
    let starts = match reason {
        StartReason::Crash => format!(
            "The monitor suspected a crash, so the orchestrator replaces {service} with a new \
             instance."
        ),
        StartReason::FalseAlarm => format!(
            "{service} is alive, but the orchestrator replaces it because the monitor ordered that."
        ),
        StartReason::NeverHeard => format!(
            "The orchestrator keeps every service running, so it starts a new instance of \
             {service}."
        ),
    };
    format!(
        "{starts} The start takes {startup_time}, and until then the new instance answers no \
         clients."
    )
}

/// Describes a heartbeat from a restarted service.
pub(crate) fn instance(service: NodeId, gap: Span, handling: GapHandling) -> String {
    let heard = format!("The monitor hears from {}", name(service));
    match handling {
        GapHandling::Invents => format!(
            "{heard} for the first time since its own start, so there is no gap to learn from."
        ),
        GapHandling::Learns => format!(
            "{heard} again, {gap} after the last heartbeat. The gap joins the statistics, although \
             it was an outage."
        ),
        GapHandling::Outage => format!(
            "{heard} again, {gap} after the last heartbeat. This gap was an outage. It says \
             nothing about how regular heartbeats are, so the monitor leaves it out of its \
             statistics."
        ),
        GapHandling::Asleep => format!(
            "{heard} again. The monitor could not measure the true gap, so it adds none to its \
             statistics."
        ),
    }
}

pub(crate) fn old_heartbeat(service: NodeId) -> String {
    format!(
        "{} sent this heartbeat before it crashed. The monitor cannot know that, so it trusts the \
         service until the next long silence.",
        name(service)
    )
}

pub(crate) fn suspect_was_alive(service: NodeId) -> String {
    format!(
        "The monitor hears from {} and trusts it again. But it has already ordered a failover and \
         a new instance, so it waits for that instance before it sends the traffic back.",
        name(service)
    )
}

/// Describes the end of the recovery, with the downtime of each affected service. The text includes
/// the time, so that it stays true after a later crash.
pub(crate) fn restored(at: Time, waited: &[(NodeId, Span)]) -> String {
    let waited: Vec<String> =
        waited.iter().map(|(service, span)| format!("{span} for {}", name(*service))).collect();
    if waited.is_empty() {
        format!(
            "At {at}, all services answer their own clients. Until then, no client had to wait."
        )
    } else {
        format!(
            "At {at}, all services answer their own clients again. Time without answers until \
             then: {}.",
            waited.join(", ")
        )
    }
}
