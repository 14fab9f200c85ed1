//! All learner-facing text about the φ accrual detector: the monitor and the services that it
//! watches.
//!
//! Fixed text is in tables keyed by id. The ids are stable, but the wording may change. Text that
//! depends on a run comes from functions that format their arguments; the callers decide when it is
//! shown. The text about the other detector, SWIM, is in `swim/text.rs`.

mod cards;
mod events;
mod guarantees;
mod story;

use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, Phrases, TradeOff, phrase};
use crate::patterns::failure_detector::swim::text as swim;
use crate::patterns::kit::tables::{bad, good};

pub use cards::{card, chart};
pub use events::*;
pub use guarantees::*;
pub use story::*;

// The pattern.

pub const TITLE: &str = "Failure detectors";
pub const SCENARIO: &str = "Cloud services";
pub const IDEA: &str = "\
A service has gone silent: has it crashed, or is it only slow? Set the threshold yourself, slow \
down the network, crash a machine, and look for the point between false alarms and long outages.";
pub const OMITTED: &str = "\
There is one monitor, and nothing watches it. The requests of clients are a steady flow and are \
not sent one by one. What the monitor has ordered, where the gateway sends traffic and what the \
orchestrator wants survive a crash: the forced writes for that take no time and are not counted \
among the costs. The exponential model has Cassandra's formula, but learns gaps of any length. \
Members of SWIM never forget the dead, send whole lists only to a member that joins, and do not \
ping less often when they are slow themselves.";

pub const TRADE_OFFS: &[TradeOff] = &[
    good(2, "The detector adapts to the network that it measures"),
    good(3, "One level of suspicion, and a threshold for each action"),
    good(13, "With failover, clients wait for seconds instead of minutes"),
    good(9, "SWIM: the load of a member is the same in a group of any size"),
    good(11, "SWIM: one broken connection does not look like a crash"),
    bad(4, "Fast detection costs false alarms"),
    bad(6, "Lost heartbeats make the detection slower"),
    bad(7, "Outages must be kept out of the statistics"),
    bad(8, "A monitor that was paused can suspect live services"),
];

// Settings: the label and description of each.

pub const SETTINGS: &[Phrase] = &[
    phrase("detector", "Detector", "Which nodes watch which others, and how"),
    phrase("model", "Model", "How the silence of a service becomes suspicion"),
    phrase("phi", "Failover at φ", "How high φ must rise before the monitor suspects a crash"),
    phrase("alert", "Alert at φ", "How high φ must rise before the on-call team is alerted"),
    phrase("heartbeat", "Heartbeat", "How often a service sends a heartbeat"),
    phrase("services", "Services", "How many services the monitor watches"),
    phrase("action", "Action", "What happens when the monitor suspects a crash"),
    phrase("pause", "Acceptable pause", "How much silence is accepted beyond the mean gap"),
    phrase("window", "Window", "How many recent gaps the monitor uses for its statistics"),
    phrase("sigma_min", "Minimum σ", "How small the standard deviation σ may get"),
    phrase("timeout", "Timeout", "How long a service may be silent"),
    phrase("margin", "Margin", "How much is added to the longest usual gap (99% quantile)"),
    phrase("start", "Start", "How long a service needs to start"),
    phrase("latency", "Latency", "How long messages take"),
    phrase("delay", "Mean delay", "How long a message takes on average"),
    phrase("slow", "Slow connection", "How much longer a message takes on a slow connection"),
    phrase(
        "jitter",
        "Jitter",
        "How much longer a message takes on average on a jittery connection",
    ),
    phrase("workload", "Workload", "What happens by itself"),
    phrase("after", "Crash after", "How long Service 1 runs until it crashes, about"),
    phrase("mistake", "Broken rule", "Which rule is broken on purpose"),
];

pub const DETECTOR: &[(&str, &str)] = &[
    ("phi", "one monitor, heartbeats, and a level of suspicion φ for each service"),
    ("swim", "all members ping each other in turn, and pass the news on"),
];

pub const MODEL: &[(&str, &str)] = &[
    ("normal", "φ of normally distributed gaps, exact (Hayashibara and others 2004)"),
    ("logistic", "φ of a logistic curve that is close to it (Akka, Pekko)"),
    ("exponential", "φ of exponentially distributed gaps (Cassandra)"),
    ("timeout", "a fixed time of silence"),
    ("adaptive", "the longest usual gap (99% quantile) and a margin"),
];

pub const ACTION: &[(&str, &str)] = &[
    ("failover", "traffic moves to the standby, and the service is restarted"),
    ("restart", "the service is restarted, and its clients wait"),
    ("alert", "only the on-call team is alerted"),
];

pub const LATENCY: &[(&str, &str)] = &[
    ("constant", "always the mean"),
    ("uniform", "between half the mean and one and a half times the mean"),
    ("exponential", "exponential around the mean, so messages overtake each other"),
    ("pareto", "mostly short, sometimes very long (Pareto, tail index 1.5)"),
];

pub const WORKLOAD: &[(&str, &str)] = &[
    ("scenario", "the story"),
    ("probe", "one crash, at any moment between two heartbeats or pings"),
    ("empty", "nothing"),
];

pub const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("learns-outage", "the gap of an outage joins the statistics"),
    ("no-pause-guard", "a monitor that was paused takes its own pause for silence"),
    ("naive-tail", "the tail is computed as 1 − cdf"),
    ("counts-duplicates", "a heartbeat that arrives twice counts twice"),
    ("acts-on-alert", "traffic moves at the alert threshold"),
    ("raise-others", "a member raises the incarnation of another one"),
    ("no-refutation", "a member that hears that it is suspected does nothing"),
    ("alive-again", "old news that a member is alive clears a newer suspicion"),
    ("same-life", "a member returns under its old instance number"),
];

// Experiments: the title of each, and a hint on what to watch.

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "crash-found",
        "A crash is found at the time worked out beforehand",
        "Heartbeats come exactly once a second, so σ is at its floor of 100 ms. Watch the last \
         one: φ = 8 is reached 1.561201 s after it, to the microsecond.",
    ),
    phrase(
        "crash-exponential",
        "Cassandra's formula finds the same crash much later",
        "It assumes that long gaps are common, so φ = 8 takes 18.42 mean gaps. Watch the \
         suspicion: it comes 18.42 s after the last heartbeat.",
    ),
    phrase(
        "jitter-timeout",
        "On a jittery connection, a fixed timeout is often wrong",
        "Service 1 is alive all the time. Watch it between 15 s and 75 s: a timeout of 1.6 s \
         suspects it again and again.",
    ),
    phrase(
        "jitter-phi",
        "On the same connection, φ adapts",
        "Until 22\u{a0}s the heartbeats arrive at the same times as with the timeout, whose first \
         false alarm then restarts the service. The more uneven the gaps get, the larger σ is, and \
         the more slowly φ rises.",
    ),
    phrase(
        "alert-only",
        "Between the thresholds there is an alert, but no failover",
        "A late heartbeat of Service 2 brings φ over 3, but not to 8. Watch the monitor at 4.9 s: \
         it alerts the on-call team, and the traffic stays where it is.",
    ),
    phrase(
        "low-threshold",
        "A low threshold finds crashes early and is often wrong",
        "At φ = 1, 1 gap in 10 is long enough for a suspicion. Measure many seeds, and look at the \
         false alarms and at the time from crash to suspicion.",
    ),
    phrase(
        "high-threshold",
        "A high threshold is hardly ever wrong, but late",
        "Until 7.8\u{a0}s the heartbeats arrive at the same times as with φ = 1, where a false \
         alarm then restarts the service. A monitor that waits longer is wrong less often, and it \
         finds the crash later.",
    ),
    phrase(
        "unlike-connections",
        "Two connections are noisy, and one timeout is for all",
        "A timeout that suits the noisy connections is slow on the others. Over many runs φ = 4 \
         raises a fifth of the false alarms of an equally fast timeout, and it is a fifth faster \
         than one that is wrong as often.",
    ),
    phrase(
        "alike-connections",
        "If all connections are alike, a timeout is as good",
        "One number fits every connection all day, so there is nothing to learn. Over many runs φ \
         raises more false alarms here than an equally fast timeout.",
    ),
    phrase(
        "lost-heartbeats",
        "Lost heartbeats make the detection slower",
        "1 heartbeat in 4 is lost, so the gaps get longer and more uneven. Watch how late the \
         crash of Service 1 is found. Thanks to the acceptable pause of 3 s the monitor learns \
         these gaps.",
    ),
    phrase(
        "outage",
        "A long outage does not delay the next detection",
        "Service 1 is down for 20 s and comes back. Watch its second crash at 50 s: the monitor \
         finds it as fast as the first.",
    ),
    phrase(
        "monitor-paused",
        "A monitor that was paused for 5 s suspects no service",
        "Watch the monitor resume at 10.2 s. It finds its own timers late, so it knows that it was \
         paused itself, and it suspects no service.",
    ),
    phrase(
        "with-failover",
        "With failover, clients wait for seconds",
        "The restart takes 30 s, but the standby answers as soon as the monitor suspects the \
         crash. Over a year with 30 crashes clients wait for about 2 minutes: 99.9996% \
         availability.",
    ),
    phrase(
        "restart-alone",
        "Without failover, clients wait for the restart",
        "The same crash, but no standby answers until the new instance runs. Over the same year \
         clients wait for about 45 minutes: 99.99% availability.",
    ),
    phrase(
        "skip-outage",
        "Broken rule: an outage joins the statistics",
        "The monitor learns one gap of 20 s. Watch the second crash at 50 s: it takes many times \
         as long to find as the first.",
    ),
    phrase(
        "own-pause",
        "Broken rule: a paused monitor suspects every service",
        "The monitor resumes at 10.2 s and looks at its clock before it reads its messages. Watch \
         it suspect all four services at once.",
    ),
    phrase(
        "true-tail",
        "Broken rule: the tail is computed as 1 − cdf",
        "The two numbers are nearly equal, so from φ = 16 on nothing is left of their difference, \
         and φ is infinite. Watch the moment of the suspicion: it is not the right one.",
    ),
    phrase(
        "newer-only",
        "Broken rule: a repeated heartbeat counts again",
        "4 of 10 heartbeats arrive twice, and each copy makes a gap of almost nothing. The mean \
         falls and σ grows, so the statistics describe no real network.",
    ),
    phrase(
        "two-thresholds",
        "Broken rule: an alert causes a failover",
        "The connection of Service 2 is only slow. Watch the monitor at 4.9 s: it moves the \
         traffic of a live service and has it restarted.",
    ),
];

/// Headings that group the experiments, each keyed by the id of its first experiment.
pub const TOPICS: &[Phrase] = &[
    phrase(
        "crash-found",
        "Timeouts and thresholds",
        "Every detector trades fast detection against false alarms.",
    ),
    phrase(
        "unlike-connections",
        "Bad connections, outages and pauses",
        "A monitor can learn from some gaps, and has to ignore others.",
    ),
    phrase(
        "constant-load",
        "SWIM: large groups without a monitor",
        "Members ping each other and pass the news on.",
    ),
    phrase(
        "others-reach-it",
        "SWIM: avoiding false alarms",
        "Other members try too, and a suspect gets time to answer.",
    ),
    phrase("with-failover", "Failover", "A standby shortens the time that clients have to wait."),
    phrase("skip-outage", "Break a rule of the monitor", "Each run switches off one line."),
    phrase("own-incarnation", "Break a rule of SWIM", "Each run switches off one line."),
];

// Rules of the algorithm: why each line exists.

pub const RULES: &[(&str, &str)] = &[
    (
        "first-heartbeat",
        "A service that crashes before its first heartbeat would never be missed. So Akka assumes \
         that one came when it was due (RemoteWatcher, source).",
    ),
    (
        "newer-only",
        "A copy of a heartbeat shows that the network works, not that the service does.",
    ),
    (
        "skip-outage",
        "One long gap makes σ huge, and the next crash is found much later. So Akka leaves out the \
         first gap after a failure (PhiAccrualFailureDetector, source).",
    ),
    (
        "sigma-floor",
        "In a quiet network σ gets close to 0, and every small delay looks like a crash. Akka has \
         the same floor, called min-std-deviation.",
    ),
    (
        "true-tail",
        "1 − cdf subtracts two nearly equal numbers. From φ = 16 on the result is 0, and φ is \
         infinite (Goldberg 1991).",
    ),
    (
        "own-pause",
        "A monitor that was paused has heard from no service. So Cassandra and ScyllaDB mark no \
         node down after a pause of their own of more than 5 s (ScyllaDB issue 957, 2016).",
    ),
    (
        "two-thresholds",
        "A failover that comes too early is expensive. In 2018, 43 s without a connection and an \
         automatic failover cost GitHub a day of degraded service (GitHub 2018).",
    ),
    (
        "repeat-orders",
        "A lost order cannot be told from a slow one, so the monitor repeats it until it is \
         confirmed.",
    ),
    (
        "latest-order",
        "Messages overtake each other. Without a number, a late Fail over would take the traffic \
         away again.",
    ),
    (
        "ready-first",
        "Without this rule, clients could be sent to a standby that is down, and one failure would \
         become two.",
    ),
];

// Titles of the model checks.

pub const CHECKS: &[Phrase] = &[
    phrase("skip-outage", "Broken rule: an outage joins the statistics", ""),
    phrase("two-thresholds", "Broken rule: an alert causes a failover", ""),
    phrase("newer-only", "Broken rule: a repeated heartbeat counts again", ""),
];

/// Returns the title of the model check `id`.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}

// Metrics.

/// The metrics of a run, each as its name in exports and its label on the page.
pub const METRICS: &[(&str, &str)] = &[
    ("failures", "Services that crashed"),
    ("detected", "Crashes that were found"),
    ("detection_ms", "From crash to suspicion, ms"),
    ("missed_ms", "Time crashed and not suspected, ms"),
    ("alerts", "Alerts"),
    ("false_alarms", "Live services suspected"),
    ("false_alarms_per_hour", "False alarms per service and hour"),
    ("mistake_ms", "How long a false alarm lasts, ms"),
    ("needless", "Live services restarted"),
    ("downtime_ms", "Clients without answers, all services, ms"),
    ("failed_requests", "Requests without an answer, at 100/s a service"),
    ("availability", "Availability, %"),
    ("messages", "Heartbeats per service and period"),
];

pub const DETECTION_FORMULA: &str = "delay + longest accepted silence − half a period";

/// Parameter sweeps: the title of each, and a hint on what to watch.
pub const SWEEPS: &[Phrase] = &[
    phrase(
        "threshold",
        "A lower threshold is faster and more often wrong",
        "Delays are exponential, so heartbeats come unevenly. A lower threshold finds a crash \
         sooner and suspects live services more often (Hayashibara and others 2004).",
    ),
    phrase(
        "probing",
        "What watching costs in a growing group",
        "A member pings one other in each period, so its load is the same in a group of any size. \
         A crash waits about 1.58 periods for its first ping. Heartbeats to all cost a message for \
         every other member.",
    ),
    phrase(
        "relays",
        "What it is worth to ask others",
        "Some messages are lost, and all members are alive. Each further member that is asked has \
         its own way there and back, so fewer live members seem dead.",
    ),
    phrase(
        "downtime",
        "What a crash costs the clients",
        "A service crashes, and each model notices it in its own time. With a standby, clients \
         wait until then. Without one they also wait for the start, which takes 30 s.",
    ),
];

/// Concatenates a table of the φ monitor and the corresponding table of SWIM at compile time.
macro_rules! both {
    ($monitor:expr, $members:expr) => {
        &$crate::patterns::failure_detector::text::concat_tables::<
            _,
            { $monitor.len() + $members.len() },
        >($monitor, $members)
    };
}

pub(super) use both;

pub const fn concat_tables<T: Copy, const N: usize>(monitor: &[T], members: &[T]) -> [T; N] {
    let mut all = [monitor[0]; N];
    let mut at = 0;
    while at < N {
        all[at] = if at < monitor.len() { monitor[at] } else { members[at - monitor.len()] };
        at += 1;
    }
    all
}

pub const PHRASES: Phrases = Phrases {
    guarantees: both!(GUARANTEES, swim::GUARANTEES),
    parts: both!(PARTS, swim::PARTS),
    experiments: both!(EXPERIMENTS, swim::EXPERIMENTS),
    checks: both!(CHECKS, swim::CHECKS),
    exported: both!(EXPORTED, swim::EXPORTED),
    elsewhere: &[],
};
