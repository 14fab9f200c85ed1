//! The labels and help texts of the settings and their options. The options of "Broken rule" are
//! all here, including the options for SWIM. The settings that appear above the scene have labels
//! of their own.

use lesson::{Phrase, phrase};

/// The settings that appear above the scene, with their labels.
pub(crate) const STORY_SETTINGS: &[(&str, &str)] = &[
    ("detector", "Detector"),
    ("model", "Model"),
    ("alert", "Alert at φ"),
    ("phi", "Fail over at φ"),
    ("timeout", "Timeout"),
    ("margin", "Margin"),
    ("members", "Members"),
    ("k", "Indirect pings"),
];

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("detector", "Detector", "Which nodes watch which others, and how"),
    phrase("model", "Model", "How the silence of a service becomes suspicion"),
    phrase("phi", "Failover at φ", "How high φ must rise before the monitor suspects a crash"),
    phrase("alert", "Alert at φ", "How high φ must rise before the on-call team is alerted"),
    phrase("heartbeat", "Heartbeat interval", "How often a service sends a heartbeat"),
    phrase("services", "Services", "How many services the monitor watches"),
    phrase("action", "On a suspected crash", "What happens when the monitor suspects a crash"),
    phrase(
        "pause",
        "Acceptable pause",
        "How much extra silence the monitor accepts, on top of the mean gap",
    ),
    phrase("window", "Gaps remembered", "How many recent gaps the monitor uses for its statistics"),
    phrase(
        "sigma_min",
        "Minimum spread (σ)",
        "How narrow the bell curve may get; a narrow curve makes a short delay look like a crash",
    ),
    phrase("timeout", "Timeout", "How long a service may be silent"),
    phrase("margin", "Margin", "How much is added to the longest usual gap (99% quantile)"),
    phrase("start", "Time to start", "How long a service needs to start"),
    phrase("latency", "Delay varies", "How long messages take"),
    phrase("delay", "Mean delay", "How long a message takes on average"),
    phrase("slow", "Slow connection", "How much longer a message takes on a slow connection"),
    phrase(
        "jitter",
        "Jitter",
        "How much longer a message takes on average on a jittery connection",
    ),
    phrase("workload", "Scripted faults", "What happens by itself"),
    phrase("after", "Crash after", "How long Service 1 runs, roughly, before it crashes"),
    phrase("mistake", "Broken rule", "Which rule is broken on purpose"),
];

pub(crate) const DETECTOR: &[(&str, &str)] = &[
    ("phi", "one monitor, heartbeats, and a level of suspicion φ for each service"),
    ("swim", "all members ping each other in turn, and pass the news on"),
];

pub(crate) const MODEL: &[(&str, &str)] = &[
    ("normal", "φ of normally distributed gaps, exact (Hayashibara and others 2004)"),
    ("logistic", "φ of a logistic curve that is close to it (Akka, Pekko)"),
    ("exponential", "φ of exponentially distributed gaps (Cassandra)"),
    ("timeout", "a fixed time of silence"),
    ("adaptive", "the longest usual gap (99% quantile) and a margin"),
];

pub(crate) const ACTION: &[(&str, &str)] = &[
    ("failover", "Traffic moves to the standby, and the service is restarted"),
    ("restart", "The service is restarted, and its clients wait until it is back"),
    ("alert", "The monitor alerts the on-call team, and nothing else happens"),
];

pub(crate) const LATENCY: &[(&str, &str)] = &[
    ("constant", "always the mean"),
    ("uniform", "between half the mean and one and a half times the mean"),
    ("exponential", "exponential around the mean, so messages overtake each other"),
    ("pareto", "mostly short, sometimes very long (Pareto, tail index 1.5)"),
];

pub(crate) const WORKLOAD: &[(&str, &str)] = &[
    ("scenario", "the story"),
    ("probe", "one crash, at any moment between two heartbeats or pings"),
    ("empty", "nothing"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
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
