//! The wording of the heartbeat monitor's messages, timers and commands, such as "Slow its
//! connection". Also formats the suspicion level φ and its odds. SWIM's wording is in `swim/`.

use super::swim;
use crate::engine::message::{
    Command, LinkQuality, Message, SilenceStart, Site, Timer, code, name,
};
use lesson::{Caption, caption, group_digits};
use pieces::{MessageKind, answer, describe, question, request};
use sim::{NodeId, Span};
use std::fmt;

// Commands.

pub(crate) const MILLISECONDS: &str = "milliseconds";
pub(crate) const STOP: &str = "Crash only its process";
pub(crate) const RESTORE: &str = "Start its process";
pub(crate) const SLOW: &str = "Slow its connection";
pub(crate) const JITTER: &str = "Make it jittery";
pub(crate) const CALM: &str = "Normal connection";
pub(crate) const COLLECT: &str = "Pause for a while";
pub(crate) const FREEZE: &str = "Pause for a while";

pub(crate) const NEEDS_SWIM: &str =
    "only a SWIM member can do this, and there is none with detector=phi";
pub(crate) const NEEDS_MONITOR: &str =
    "only a service or its monitor can do this, and there is none with detector=swim";

pub(crate) fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

// Events.

/// Returns the name of a message's kind.
pub(crate) fn message_name(message: &Message) -> &'static str {
    match message {
        Message::Heartbeat { .. } => "Heartbeat",
        Message::Route { to: Site::Standby, .. } => "Fail over",
        Message::Route { to: Site::Own, .. } => "Fail back",
        Message::Routed { .. } => "Moved",
        Message::Serve { .. } => "Serve",
        Message::Ready { .. } => "Ready",
        Message::Replace { .. } => "Replace",
        Message::Start { .. } => "Start",
        Message::Started { .. } => "Started",
        Message::Swim(message) => swim::message_name(message),
    }
}

/// Returns the title of a message on the page. It is separate from the message's `Display` text,
/// which exports contain and which therefore does not change.
pub(crate) fn message_title(message: &Message) -> String {
    match message {
        Message::Route { service, .. } | Message::Replace { service, .. } => {
            format!("{} {}", message_name(message), name(*service))
        }
        Message::Swim(message) => swim::message_title(message),
        _ => message_name(message).to_string(),
    }
}

// A payload has 4 bytes for each sequence, instance or order number.
describe! {
    impl Message as MessageKind {
        Message::Heartbeat { number, .. } => question("Heartbeat", 8), "♥ {number}";
        Message::Route { service, to: Site::Standby, .. } => request("Route", 4),
            "FAIL OVER {}", code(service);
        Message::Route { service, to: Site::Own, .. } => request("Route", 4),
            "FAIL BACK {}", code(service);
        Message::Routed { service, .. } => answer("Routed", 4), "MOVED {}", code(service);
        Message::Serve { service, .. } => request("Serve", 4), "SERVE {}", code(service);
        Message::Ready { service, .. } => answer("Ready", 4), "READY {}", code(service);
        Message::Replace { service, .. } => request("Replace", 4), "REPLACE {}", code(service);
        Message::Start { .. } => request("Start", 4), "START";
        Message::Started { .. } => answer("Started", 4), "STARTED";
        Message::Swim(ref message) => message.describe(), "{message}";
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Timer::Beat => f.write_str("time for a heartbeat"),
            Timer::Started => f.write_str("the process has started"),
            Timer::Awake => f.write_str("garbage collection has ended"),
            Timer::Fail => f.write_str("the process crashes"),
            Timer::Alert(who) => write!(f, "{} reaches the alert threshold", name(*who)),
            Timer::Convict(who) => write!(f, "{} reaches the failover threshold", name(*who)),
            Timer::Retell(who) => write!(f, "time to repeat the orders for {}", name(*who)),
            Timer::Reconcile(who) => write!(f, "{} has not reported a new instance", name(*who)),
            Timer::Swim(timer) => timer.fmt(f),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Stop => f.write_str("crash the process"),
            Command::Restore => f.write_str("start the process again"),
            Command::Link(LinkQuality::Calm) => f.write_str("send at normal speed again"),
            Command::Link(LinkQuality::Slow) => f.write_str("send over a slow connection"),
            Command::Link(LinkQuality::Jittery) => f.write_str("send over a jittery connection"),
            Command::Collect(span) => write!(f, "collect garbage for {span}"),
            Command::Leave => f.write_str("leave the group"),
            Command::Join => f.write_str("join the group again"),
        }
    }
}

/// Formats a phrase such as "Service 1 has been silent for 1.56 s".
pub(crate) fn silent(service: NodeId, silence: Span, since: SilenceStart) -> Caption {
    match since {
        SilenceStart::Heard => {
            caption!("{} has been silent for {silence}", super::service_name(service))
        }
        SilenceStart::Due => {
            caption!("The first heartbeat of {} is {silence} late", super::service_name(service))
        }
    }
}

/// Formats a suspicion level with one decimal place.
pub(crate) fn format_level(level: f64) -> String {
    if level.is_finite() { format!("{level:.1}") } else { "∞".to_string() }
}

/// Formats 10^φ, rounded to three significant digits. For φ = 3 this is "1,000": one heartbeat gap
/// in 1,000 should be long enough to reach that level.
pub(crate) fn odds(phi: f64) -> String {
    let precision = libm::pow(10.0, libm::floor(phi) - 2.0).max(1.0);
    let odds = libm::round(libm::pow(10.0, phi) / precision) * precision;
    group_digits(&(odds as i64).to_string(), ',')
}
