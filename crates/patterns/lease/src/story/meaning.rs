//! The meaning of the reader's faults for the lease and the price.

use super::Run;
use super::facts::leases::time_left;
use super::message_faults::{duplicated, missing};
use crate::engine::message::Note;
use crate::engine::roles::Node;
use crate::text::{node, price};
use lesson::telling::FaultOrRepair;
use sim::NodeId;
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let lease = run.settings;
    let text = match *fault {
        FaultOrRepair::Message(_, MessageFault::Deliver) => return None,
        FaultOrRepair::Message(index, MessageFault::Duplicate) => {
            duplicated(run.end.payloads.get(index)?)?
        }
        FaultOrRepair::Message(index, _) => return missing(lease, run.end.payloads.get(index)?),
        FaultOrRepair::Crash(id) => crash(run, id, event),
        FaultOrRepair::Pause(id) if time_left(run, id, event).is_some() => {
            "A paused holder neither answers traders nor renews its lease, but the lease’s time \
             keeps running."
        }
        FaultOrRepair::Restart(id) => return restart(run, id, event),
        FaultOrRepair::Split(ref side) if *side == [lease.store()] => {
            "No node can read or save the price in the store while this cut lasts."
        }
        FaultOrRepair::Split(ref side) if side.iter().all(|id| *id > lease.store()) => {
            "A trader who reaches no node cannot buy. The nodes do not depend on the traders."
        }
        FaultOrRepair::Split(_) if lease.is_leased() => {
            "Every message across the cut is lost. A node needs the network to get or renew the \
             lease, to use the store, and to answer traders."
        }
        _ => return None,
    };
    Some(text.to_string())
}

fn crash(run: &Run, id: NodeId, event: u32) -> &'static str {
    let lease = run.settings;
    if id > lease.store() {
        "This trader cannot buy while the computer is down. No node depends on it."
    } else if id == lease.store() {
        "The price is safe on the store’s disk, but no node can read or change it there while the \
         store is down."
    } else if time_left(run, id, event).is_some() {
        "The holder answers no trader and sends no renewal while it is down. The crash does not \
         free its lease."
    } else if id.0 < lease.nodes {
        "While it is down, this node can neither answer traders nor set the price."
    } else if lease.coordinators() > 1 {
        "Granting or renewing a lease takes two of the three coordinators, so only one may be down."
    } else {
        "No lease is granted or renewed while the coordinator is down. A holder can still use the \
         time that it has left."
    }
}

/// Says what a restarted node, coordinator or store still knows.
fn restart(run: &Run, id: NodeId, event: u32) -> Option<String> {
    let lease = run.settings;
    let back = run.notes(event).first().filter(|(at, ..)| *at == event);
    Some(match back {
        Some((.., Note::Back { waits: Some(span), .. })) => format!(
            "It no longer knows which node holds the lease. So it grants nothing for {span}, until \
             any earlier lease must have expired."
        ),
        Some((.., Note::Back { holder: Some(holder), .. })) => {
            format!(
                "Its disk says that {} holds the lease, so it keeps that promise.",
                node(*holder)
            )
        }
        _ => run.at(event, |shot| match shot.world.node(id) {
            Node::Store(store) => Some(format!(
                "Its disk says {}, so no price that it had accepted is lost.",
                price(store.price)
            )),
            Node::Client(_) if lease.is_leased() => Some(
                "It has no lease and no copy of the price, because both were only in its memory."
                    .to_string(),
            ),
            _ => None,
        })?,
    })
}
