//! Says how the detectors deal with a message that is missing or duplicated.

use super::facts::Run;
use crate::engine::algorithm::Line;
use crate::engine::message::{Level, MONITOR, Message};
use crate::engine::swim::Message::{Ack, Ping, PingReq};
use crate::scene::seconds;
use sim::NodeId;
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, index: usize, fault: MessageFault, event: u32) -> Option<String> {
    match (run.end.payloads.get(index)?, fault) {
        (_, MessageFault::Deliver) => None,
        (message, MessageFault::Duplicate) => duplicated(run, message).map(String::from),
        (Message::Heartbeat { .. }, _) => {
            missing_heartbeat(run, run.trace.messages[index].name.from, event)
        }
        (message, _) => missing(run, message),
    }
}

fn duplicated(run: &Run, message: &Message) -> Option<&'static str> {
    let is_on = |rule| run.settings.is_enabled(rule);
    Some(match message {
        Message::Heartbeat { .. } if is_on(Line::NewerOnly) => {
            "Heartbeats are numbered, so the monitor ignores the second copy and measures no gap \
             for it."
        }
        Message::Route { .. }
        | Message::Routed { .. }
        | Message::Serve { .. }
        | Message::Ready { .. }
            if is_on(Line::LatestOrder) =>
        {
            "Both carry the number of the same order, and the gateway moves the clients only once \
             for each order."
        }
        Message::Replace { .. } | Message::Start { .. } | Message::Started { .. } => {
            "Every start of a service has a number, and both copies name the same one, so they \
             cause no second restart."
        }
        Message::Swim(Ping { .. } | Ack { .. } | PingReq { .. }) => {
            "Pings are numbered and one reply is enough, so a second copy only adds traffic."
        }
        _ => return None,
    })
}

fn missing_heartbeat(run: &Run, service: NodeId, event: u32) -> Option<String> {
    let settings = run.settings;
    if run.crash_or_pause(MONITOR, event).is_some() {
        return None;
    }
    let watch =
        run.at(event, |shot| shot.world.node(MONITOR).monitor()?.watches.get(&service).cloned())?;
    if watch.level == Level::Suspected {
        let text = "No heartbeat is resent, so the service counts as dead until one gets through.";
        return Some(text.to_string());
    }
    let limit = seconds(settings.crossing(&watch.gaps, settings.acting_threshold()));
    Some(if watch.is_heard() {
        format!(
            "No heartbeat is resent, so a missing one means about {} of silence or more, and the \
             monitor currently allows this service {limit}.",
            seconds(settings.heartbeat.times(2)),
        )
    } else {
        format!(
            "The monitor allows {limit} of silence, counted only from when a first heartbeat is \
             due, and a running service sends another every {}.",
            seconds(settings.heartbeat),
        )
    })
}

fn missing(run: &Run, message: &Message) -> Option<String> {
    let is_on = |rule| run.settings.is_enabled(rule);
    let retry = seconds(run.settings.retry());
    Some(match message {
        Message::Swim(Ping { .. } | Ack { .. } | PingReq { .. }) if is_on(Line::AskOthers) => {
            "A member whose ping gets no reply asks others to try, and accuses its target only if \
             no reply arrives by any route."
                .to_string()
        }
        Message::Start { .. } => format!(
            "The orchestrator repeats this order every {retry} until the service reports that it \
             has started again."
        ),
        Message::Started { .. } => {
            "Without this report, the orchestrator only repeats its order, which restarts nothing \
             twice, and the monitor relies on heartbeats anyway."
                .to_string()
        }
        _ if !is_on(Line::RepeatOrders) => return None,
        Message::Route { .. } => format!(
            "The gateway moves no clients without an order, so the monitor repeats its latest one \
             every {retry} until that is confirmed."
        ),
        Message::Routed { .. } => format!(
            "The gateway has already moved the clients, so without this confirmation the monitor \
             at most repeats its order after {retry}."
        ),
        Message::Serve { .. } | Message::Ready { .. } if is_on(Line::ReadyFirst) => format!(
            "The gateway moves the clients only once the standby answers Ready, and asks again \
             only if the monitor repeats its order after {retry}."
        ),
        Message::Replace { .. } => format!(
            "The monitor repeats this order every {retry} until it hears a heartbeat from the \
             restarted service."
        ),
        _ => return None,
    })
}
