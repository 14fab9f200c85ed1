//! The wording of the heartbeat monitor's messages, timers, notes and commands, such as "Slow its
//! connection". Also has the flags, which are short labels on events in the diagram, and formats
//! the suspicion level φ and its odds. SWIM's wording is in `swim/`.

use super::{card, swim};
use crate::engine::message::{
    Command, GapHandling, Level, LinkQuality, MONITOR, Message, Note, SilenceStart, Site, Timer,
    code, name,
};
use crate::kit::words::pluralize;
use crate::lesson::group_digits;
use crate::sim::{NodeId, Span};
use std::fmt;

// Commands.

pub const MILLISECONDS: &str = "milliseconds";
pub const STOP: &str = "Crash only its process";
pub const RESTORE: &str = "Start its process";
pub const SLOW: &str = "Slow its connection";
pub const JITTER: &str = "Make it jittery";
pub const CALM: &str = "Normal connection";
pub const COLLECT: &str = "Pause for a while";
pub const FREEZE: &str = "Pause for a while";

pub const NEEDS_SWIM: &str = "only a SWIM member can do this, and there is none with detector=phi";
pub const NEEDS_MONITOR: &str =
    "only a service or its monitor can do this, and there is none with detector=swim";

pub fn no_command(verb: &str) -> String {
    format!("“{verb}” is not understood")
}

pub fn describe_command(who: NodeId, command: &Command) -> String {
    let who = match who {
        MONITOR => "The monitor".to_string(),
        who => name(who),
    };
    match command {
        Command::Stop => format!("{who} crashes."),
        Command::Restore => format!("{who} is started again."),
        Command::Link(LinkQuality::Slow) => format!("The connection of {who} slows down."),
        Command::Link(LinkQuality::Jittery) => format!("The connection of {who} gets jittery."),
        Command::Link(LinkQuality::Calm) => format!("The connection of {who} is back to normal."),
        Command::Collect(span) => format!("{who} pauses for {span} to collect garbage."),
        Command::Leave => format!("{who} leaves."),
        Command::Join => format!("{who} joins again."),
    }
}

// Flags on the diagram.

pub fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Alerted { service, .. } => Some(format!("{} late", name(*service))),
        Note::Suspected { service, .. } => Some(card::suspected(*service)),
        Note::Slept { .. } => Some("was paused".to_string()),
        Note::Moved { service, to: Site::Standby } => Some(card::moved(*service)),
        Note::Moved { service, to: Site::Own } => Some(format!("{} is back", name(*service))),
        _ => None,
    }
}

// Events.

/// Describes a heartbeat that arrives while the monitor collects garbage.
pub fn heartbeat_queued(service: NodeId, number: u32) -> String {
    format!(
        "Heartbeat {number} of {} has to wait, because the monitor is collecting garbage.",
        name(service)
    )
}

/// Describes a timer that fires while the monitor collects garbage.
pub const TIMER_UNNOTICED: &str = "\
A timer of the monitor expires, but the monitor is collecting garbage and does not notice it.";

/// Describes a heartbeat that the monitor ignores.
pub fn heartbeat_ignored(service: NodeId, number: u32) -> String {
    format!(
        "Heartbeat {number} of {} is a repeat or out of date, so it does not count.",
        name(service)
    )
}

/// Returns the name of a message's kind.
pub fn message_name(message: &Message) -> &'static str {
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
/// which has been released and therefore does not change.
pub fn message_title(message: &Message) -> String {
    match message {
        Message::Route { service, .. } | Message::Replace { service, .. } => {
            format!("{} {}", message_name(message), name(*service))
        }
        Message::Swim(message) => swim::message_title(message),
        _ => message_name(message).to_string(),
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Heartbeat { number, .. } => write!(f, "♥ {number}"),
            Message::Route { service, to: Site::Standby, .. } => {
                write!(f, "FAIL OVER {}", code(*service))
            }
            Message::Route { service, to: Site::Own, .. } => {
                write!(f, "FAIL BACK {}", code(*service))
            }
            Message::Routed { service, .. } => write!(f, "MOVED {}", code(*service)),
            Message::Serve { service, .. } => write!(f, "SERVE {}", code(*service)),
            Message::Ready { service, .. } => write!(f, "READY {}", code(*service)),
            Message::Replace { service, .. } => write!(f, "REPLACE {}", code(*service)),
            Message::Start { .. } => f.write_str("START"),
            Message::Started { .. } => f.write_str("STARTED"),
            Message::Swim(message) => message.fmt(f),
        }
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

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Wanted { services } => {
                write!(f, "The orchestrator keeps {} running.", pluralize(*services, "service"))
            }
            Note::Started { life } => write!(f, "Instance {life} is running."),
            Note::Starting { life } => write!(f, "Instance {life} is starting."),
            Note::Stopped => f.write_str("It sends no heartbeats and answers no requests."),
            Note::Collecting { span } => write!(f, "It does nothing else for {span}."),
            Note::Awake => f.write_str("It resumes."),
            Note::Link { weather: LinkQuality::Calm } => {
                f.write_str("Its messages take as long as usual.")
            }
            Note::Link { weather: LinkQuality::Slow } => {
                f.write_str("Its messages take longer now.")
            }
            Note::Link { weather: LinkQuality::Jittery } => {
                f.write_str("Some of its messages take much longer now.")
            }
            Note::Idle => f.write_str("That changes nothing."),
            Note::Heard { service, gap, learning, was, .. } => {
                describe_heartbeat(f, &name(*service), *gap, *learning, *was)
            }
            Note::Alerted { service, silence, since } => {
                let silent = no_heartbeat(*service, *silence, *since);
                write!(f, "{silent}: the monitor alerts the on-call team.")
            }
            Note::Suspected { service, silence, since, .. } => {
                let silent = no_heartbeat(*service, *silence, *since);
                write!(f, "{silent}: the monitor suspects a crash.")
            }
            Note::Slept { span } => write!(
                f,
                "Its own timer is late, so the monitor was paused. It does not count the last \
                 {span} as silence."
            ),
            Note::SetBack { span } => write!(
                f,
                "The monitor's clock was set back by {span}. It goes on measuring from there."
            ),
            Note::SetForward { span } => write!(
                f,
                "The monitor's clock was set forward by {span}. It does not count that time as \
                 silence."
            ),
            Note::Orders { service, to: Site::Standby, .. } => {
                let service = name(*service);
                write!(f, "It orders both a failover to the standby and a restart of {service}.")
            }
            Note::Orders { service, to: Site::Own, after: 0 } => {
                write!(f, "It has heard from {}, so it orders its traffic back.", name(*service))
            }
            Note::Orders { service, to: Site::Own, .. } => write!(
                f,
                "It has heard from a new instance of {}, so it orders its traffic back.",
                name(*service)
            ),
            Note::Ready { service } => {
                write!(f, "It is ready to answer the clients of {}.", name(*service))
            }
            Note::Moved { service, to: Site::Standby } => {
                write!(f, "The clients of {} are sent to the standby now.", name(*service))
            }
            Note::Moved { service, to: Site::Own } => {
                write!(f, "The clients of {} are sent to the service itself again.", name(*service))
            }
            Note::Wants { service, after } => {
                write!(f, "{} has to run as instance {} or later.", name(*service), after + 1)
            }
            Note::Swim(note) => note.fmt(f),
        }
    }
}

/// Formats a phrase such as "No heartbeat from Service 2 for 1.49 s".
fn no_heartbeat(service: NodeId, silence: Span, since: SilenceStart) -> String {
    match since {
        SilenceStart::Heard => format!("No heartbeat from {} for {silence}", name(service)),
        SilenceStart::Due => silent(service, silence, since),
    }
}

fn describe_heartbeat(
    f: &mut fmt::Formatter<'_>,
    service: &str,
    gap: Span,
    handling: GapHandling,
    was: Level,
) -> fmt::Result {
    let ends = match was {
        Level::Trusted => "",
        Level::Alerted => ", so the alert ends",
        Level::Suspected => ", so the monitor trusts the service again",
    };
    match (handling, was) {
        (GapHandling::Invents, Level::Trusted) => write!(
            f,
            "The monitor knows no gaps of {service} yet, so it assumes two to start with."
        ),
        (GapHandling::Invents, _) => {
            write!(f, "This heartbeat of {service} is the first since the monitor started{ends}.")
        }
        (GapHandling::Learns, _) => {
            write!(f, "Heartbeat of {service}, {gap} after the last{ends}.")
        }
        (GapHandling::Outage, _) => write!(
            f,
            "Heartbeat of {service}, {gap} after the last. The gap counts as an outage and is not \
             recorded."
        ),
        (GapHandling::Asleep, _) => write!(
            f,
            "{service} is heard from{ends}. The true gap is unknown, so none joins the statistics."
        ),
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Orders { .. } => &["orders"],
        Note::Swim(note) => swim::sending_verbs(note),
        _ => &[],
    }
}

/// Formats a phrase such as "Service 1 has been silent for 1.56 s".
pub fn silent(service: NodeId, silence: Span, since: SilenceStart) -> String {
    match since {
        SilenceStart::Heard => format!("{} has been silent for {silence}", name(service)),
        SilenceStart::Due => format!("The first heartbeat of {} is {silence} late", name(service)),
    }
}

/// Formats a suspicion level with one decimal place.
pub fn format_level(level: f64) -> String {
    if level.is_finite() { format!("{level:.1}") } else { "∞".to_string() }
}

/// Formats 10^φ, rounded to three significant digits. For φ = 3 this is "1,000": one heartbeat gap
/// in 1,000 should be long enough to reach that level.
pub fn odds(phi: f64) -> String {
    let precision = libm::pow(10.0, libm::floor(phi) - 2.0).max(1.0);
    let odds = libm::round(libm::pow(10.0, phi) / precision) * precision;
    group_digits(&(odds as i64).to_string(), ',')
}
