//! The ids, flags and sentences of the notes of the monitor and its services. A sentence follows an
//! event's caption (`captions.rs`). `Display` gives what a note says alone, and `note` adds what
//! depends on the settings and the monitor's state.

use crate::engine::message::{GapHandling, Level, LinkQuality, MONITOR, Note, Site, name};
use crate::engine::monitor::Recovered;
use crate::scene::seconds;
use crate::text::{card, service_name};
use crate::{FailureDetector, Model};
use lesson::kit::words::pluralize;
use lesson::{Caption, Tone, caption};
use pieces::{NoteKind, describe, fact};
use sim::World;

/// Returns the sentence for a note. `world` is the state after its step.
pub(crate) fn note(
    detector: &FailureDetector,
    world: &World<FailureDetector>,
    note: &Note,
) -> Caption {
    let tenths = match note {
        Note::Alerted { .. } => detector.alert,
        Note::Suspected { .. } if detector.model.is_graded() => detector.phi,
        Note::Suspected { .. } => return caption!("The timeout expires, so {}", note.caption()),
        _ => return heartbeat(detector, world, note).unwrap_or_else(|| note.caption()),
    };
    match (tenths / 10, tenths % 10) {
        (whole, 0) => caption!("φ reaches {whole}, so {}", note.caption()),
        (whole, tenth) => caption!("φ reaches {whole}.{tenth}, so {}", note.caption()),
    }
}

/// Says what the monitor makes of a heartbeat. Returns `None` for one of a backlog, because a step
/// can have dozens of those.
fn heartbeat(
    detector: &FailureDetector,
    world: &World<FailureDetector>,
    note: &Note,
) -> Option<Caption> {
    let Note::Heard { service, gap, learning, newest, was } = note else { return None };
    let monitor = world.node(MONITOR).monitor()?;
    let watch = monitor.watches.get(service).filter(|watch| watch.newest == *newest)?;
    let is_replacing = monitor.cases.get(service).is_some_and(|it| it.back == Recovered::No);
    let limit = || seconds(detector.crossing(&watch.gaps, detector.acting_threshold()));
    let it = if *was == Level::Alerted { "It ends the alert, " } else { "It " };
    Some(match learning {
        GapHandling::Asleep => return None,
        GapHandling::Learns if gap.0 == 0 => return None,
        _ if is_replacing => {
            caption!("That is too late, because it has already ordered a restart.")
        }
        _ if detector.model == Model::Timeout => {
            caption!("The timeout of {} starts again.", limit())
        }
        GapHandling::Invents => {
            caption!("With no gap measured yet, it allows {} of silence.", limit())
        }
        GapHandling::Outage => caption!("The gap, {}, counts as an outage.", seconds(*gap)),
        GapHandling::Learns => {
            caption!(
                "{it}learns the gap, {}, and now allows {} of silence.",
                seconds(*gap),
                limit()
            )
        }
    })
}

describe! {
    impl Note as NoteKind with captions {
        Note::Wanted { services } => fact("wants-services"),
            "The orchestrator keeps {} running.", pluralize(services, "service");
        Note::Started { generation } => fact("runs"), "It now runs as instance {generation}.";
        Note::Starting { .. } => fact("starts"),
            "A fresh copy (a new instance) is starting and cannot answer clients yet.";
        Note::Stopped => fact("crashes"), "It sends no heartbeats and answers no requests.";
        Note::Collecting { span } => fact("pauses"), "It does nothing else for {span}.";
        Note::Awake => fact("resumes"), "It is running again.";
        Note::Link { weather: LinkQuality::Calm } => fact("connection-normal"),
            "Its heartbeats take as long as usual.";
        Note::Link { weather: LinkQuality::Slow } => fact("connection-slow"),
            "Its heartbeats take longer to arrive.";
        Note::Link { weather: LinkQuality::Jittery } => fact("connection-jittery"),
            "Some of its heartbeats take much longer to arrive.";
        Note::Idle => fact("no-effect"), "That changes nothing.";
        Note::Heard { service, learning, was, .. } => fact(heard_id(learning, was)),
            "{}'s silence ends.", service_name(service);
        Note::Alerted { service, .. } =>
            fact("alerts").flag(format!("{} late", name(service)), Tone::Plain),
            "{}'s silence triggers the monitor's alert.", service_name(service);
        Note::Suspected { service, .. } =>
            fact("suspects").flag(card::suspected(service), Tone::Plain),
            "{} counts as dead.", service_name(service);
        Note::Slept { span } => fact("was-paused").flag("was paused", Tone::Plain),
            "A timer is late, so the monitor was paused. It discounts {span} of silence.";
        Note::SetBack { span } => fact("clock-was-set"),
            "It corrects for its clock, which was set back by {span}.";
        Note::SetForward { span } => fact("clock-was-set"),
            "It corrects for its clock, which was set forward by {span}.";
        Note::Orders { to: Site::Standby, .. } => fact("orders-failover").sending(&["orders"]),
            "The monitor orders both failover and restart.";
        Note::Orders { service, to: Site::Own, .. } => fact("orders-failback").sending(&["orders"]),
            "It orders the clients back to {}.", service_name(service);
        Note::Ready { service } => fact("standby-ready").sending(&["replies"]),
            "It replies that it is ready for the clients of {}.", service_name(service);
        Note::Moved { service, to: Site::Standby } =>
            fact("failover").flag(card::moved(service), Tone::Plain),
            "It now routes the clients of {} to the standby.", service_name(service);
        Note::Moved { service, to: Site::Own } =>
            fact("failback").flag(format!("{} is back", name(service)), Tone::Plain),
            "It routes the clients back to {}.", service_name(service);
        Note::Wants { .. } => fact("wants-instance"), "That asks for a fresh copy of the service.";
        Note::Swim(ref note) => note.describe(), "{}", note.caption();
    }
}

/// Returns the id of a heartbeat's arrival at a service that was at the level `was`.
fn heard_id(learning: GapHandling, was: Level) -> &'static str {
    match (learning, was) {
        (GapHandling::Invents, _) => "heard-first",
        (GapHandling::Outage, _) => "heard-after-outage",
        (GapHandling::Asleep, _) => "heard-after-pause",
        (GapHandling::Learns, Level::Trusted) => "heard",
        (GapHandling::Learns, _) => "heard-late",
    }
}
