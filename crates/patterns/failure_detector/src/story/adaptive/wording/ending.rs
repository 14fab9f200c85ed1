//! The sentences that end the monitor's story.

use crate::engine::message::name;
use lesson::kit::words::english_list;
use sim::{NodeId, Span};

/// Names up to two services, and counts more.
pub(crate) fn services(all: &[NodeId]) -> String {
    match all.len() {
        0..=2 => english_list(&all.iter().map(|id| name(*id)).collect::<Vec<String>>()),
        count => format!("{count} services"),
    }
}

/// The outages of several services may overlap, so their times are not added.
pub(crate) fn downtime(all: &[(NodeId, Span)]) -> String {
    let ids: Vec<NodeId> = all.iter().map(|(service, _)| *service).collect();
    let longest = all.iter().map(|(_, span)| *span).max().unwrap_or(Span(0));
    let up_to = if all.len() > 1 { "up to " } else { "" };
    format!("The clients of {} got no answers for {up_to}{longest}.", services(&ids))
}

/// `suspects` has one entry for each false alarm.
pub(crate) fn false_alarms(suspects: &[NodeId]) -> String {
    match suspects {
        [service] => format!("{} was suspected in a false alarm.", name(*service)),
        _ => format!("The monitor raised {} false alarms.", suspects.len()),
    }
}

pub(crate) fn crash(service: NodeId, detected_after: Option<Span>) -> String {
    let service = name(service);
    match detected_after {
        None => format!("The crash of {service} has not been detected."),
        Some(Span(0)) => format!("{service} crashed under suspicion."),
        Some(span) => format!("The crash of {service} was detected after {span}."),
    }
}

pub(crate) fn crashes(detected: usize, all: usize) -> String {
    format!("The monitor detected {detected} of {all} crashes.")
}

pub(crate) fn final_state(unserved: &[NodeId], on_standby: &[NodeId]) -> String {
    match (unserved, on_standby) {
        ([], []) => "Every service now serves its own clients.".to_string(),
        ([], _) => format!("The standby now stands in for {}.", services(on_standby)),
        _ => format!("The clients of {} are still waiting.", services(unserved)),
    }
}
