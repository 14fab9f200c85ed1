//! The sentences of the notes of the monitor and its services, which follow an event's caption
//! (`captions.rs`). `Display` gives what a note says alone, and `note` adds what depends on the
//! settings and the monitor's state.

use super::swim;
use crate::engine::message::{GapHandling, Level, LinkQuality, MONITOR, Note, Site, name};
use crate::engine::monitor::Recovered;
use crate::scene::seconds;
use crate::{FailureDetector, Model};
use lesson::kit::words::pluralize;
use sim::World;
use std::fmt;

/// Returns the sentence for a note. `world` is the state after its step.
pub(crate) fn note(
    detector: &FailureDetector,
    world: &World<FailureDetector>,
    note: &Note,
) -> String {
    let tenths = match note {
        Note::Alerted { .. } => detector.alert,
        Note::Suspected { .. } if detector.model.is_graded() => detector.phi,
        Note::Suspected { .. } => return format!("The timeout expires, so {note}"),
        _ => return heartbeat(detector, world, note).unwrap_or_else(|| note.to_string()),
    };
    let level = format!("{}.{}", tenths / 10, tenths % 10);
    format!("φ reaches {}, so {note}", level.strip_suffix(".0").unwrap_or(&level))
}

/// Says what the monitor makes of a heartbeat. Returns `None` for one of a backlog, because a step
/// can have dozens of those.
fn heartbeat(
    detector: &FailureDetector,
    world: &World<FailureDetector>,
    note: &Note,
) -> Option<String> {
    let Note::Heard { service, gap, learning, newest, was } = note else { return None };
    let monitor = world.node(MONITOR).monitor()?;
    let watch = monitor.watches.get(service).filter(|watch| watch.newest == *newest)?;
    let is_replacing = monitor.cases.get(service).is_some_and(|it| it.back == Recovered::No);
    let limit = || seconds(detector.crossing(&watch.gaps, detector.acting_threshold()));
    let it = if *was == Level::Alerted { "It ends the alert, " } else { "It " };
    let pieces: &[&str] = match learning {
        GapHandling::Asleep => return None,
        GapHandling::Learns if gap.0 == 0 => return None,
        _ if is_replacing => &["That is too late, because it has already ordered a restart."],
        _ if detector.model == Model::Timeout => &["The timeout of ", &limit(), " starts again."],
        GapHandling::Invents => &["With no gap measured yet, it allows ", &limit(), " of silence."],
        GapHandling::Outage => &["The gap, ", &seconds(*gap), ", counts as an outage."],
        GapHandling::Learns => {
            &[it, "learns the gap, ", &seconds(*gap), ", and now allows ", &limit(), " of silence."]
        }
    };
    Some(pieces.concat())
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pieces: &[&str] = match self {
            Note::Wanted { services } => {
                &["The orchestrator keeps ", &pluralize(*services, "service"), " running."]
            }
            Note::Started { generation } => {
                &["It now runs as instance ", &generation.to_string(), "."]
            }
            Note::Starting { .. } => {
                &["A fresh copy (a new instance) is starting and cannot answer clients yet."]
            }
            Note::Stopped => &["It sends no heartbeats and answers no requests."],
            Note::Collecting { span } => &["It does nothing else for ", &span.to_string(), "."],
            Note::Awake => &["It is running again."],
            Note::Link { weather: LinkQuality::Calm } => &["Its heartbeats take as long as usual."],
            Note::Link { weather: LinkQuality::Slow } => &["Its heartbeats take longer to arrive."],
            Note::Link { weather: LinkQuality::Jittery } => {
                &["Some of its heartbeats take much longer to arrive."]
            }
            Note::Idle => &["That changes nothing."],
            Note::Heard { service, .. } => &[&name(*service), "'s silence ends."],
            Note::Alerted { service, .. } => {
                &[&name(*service), "'s silence triggers the monitor's alert."]
            }
            Note::Suspected { service, .. } => &[&name(*service), " counts as dead."],
            Note::Slept { span } => &[
                "A timer is late, so the monitor was paused. It discounts ",
                &span.to_string(),
                " of silence.",
            ],
            Note::SetBack { span } => {
                &["It corrects for its clock, which was set back by ", &span.to_string(), "."]
            }
            Note::SetForward { span } => {
                &["It corrects for its clock, which was set forward by ", &span.to_string(), "."]
            }
            Note::Orders { to: Site::Standby, .. } => {
                &["The monitor orders both failover and restart."]
            }
            Note::Orders { service, to: Site::Own, .. } => {
                &["It orders the clients back to ", &name(*service), "."]
            }
            Note::Ready { service } => {
                &["It replies that it is ready for the clients of ", &name(*service), "."]
            }
            Note::Moved { service, to: Site::Standby } => {
                &["It now routes the clients of ", &name(*service), " to the standby."]
            }
            Note::Moved { service, to: Site::Own } => {
                &["It routes the clients back to ", &name(*service), "."]
            }
            Note::Wants { .. } => &["That asks for a fresh copy of the service."],
            Note::Swim(note) => return note.fmt(f),
        };
        pieces.iter().try_for_each(|piece| f.write_str(piece))
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Orders { .. } => &["orders"],
        Note::Ready { .. } => &["replies"],
        Note::Swim(note) => swim::sending_verbs(note),
        _ => &[],
    }
}
