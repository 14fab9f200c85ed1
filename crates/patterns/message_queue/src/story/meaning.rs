//! The meaning of the reader's faults for the shop, the broker, the packers and the dock.

use super::Run;
use super::facts::PACKER_1;
use crate::engine::algorithm::Line;
use crate::engine::message::Message;
use crate::engine::protocol::{BROKER, Node, SHOP};
use lesson::telling::{DeliveryObstacle, FaultOrRepair};
use sim::fault::MessageFault;

pub(super) fn meaning(run: &Run, fault: &FaultOrRepair, event: u32) -> Option<String> {
    let is_down = |node| run.crash_or_pause(node, event) == Some(DeliveryObstacle::Down(node));
    let is_unheard = |packer| {
        let node = run.settings.node_of(packer);
        run.is_cut_off(node, BROKER, event) && !is_down(node)
    };
    let is_call_cut = run.is_cut_off(SHOP, run.settings.node_of(PACKER_1), event);
    let text = match *fault {
        FaultOrRepair::Crash(id) => match run.end.world.node(id) {
            Node::Shop(_) => "It takes no new orders, but those that it has sent travel on.",
            Node::Broker(_) => {
                "Its log is safe on disk, but it accepts and hands out no more orders. Only an \
                 order that it has already handed out can still ship."
            }
            Node::Packer(_) if run.settings.queue => {
                "It forgets any order in its hands. The broker can notice the crash only by the \
                 missing heartbeats."
            }
            Node::Packer(_) => "It forgets its orders, and the shop never sends one again.",
            Node::Dock(_) => {
                "No parcel can ship, so a packer has to hold a packed order and retry."
            }
        },
        FaultOrRepair::Restart(BROKER) if run.settings.queue => {
            "It goes on from the log on its disk. Every packer’s session timeout starts over."
        }
        FaultOrRepair::Split(ref side) if matches!(side[..], [node] if is_down(node)) => {
            "It has already crashed. So the messages that are lost in the cut would not reach it \
             anyway, until it runs again."
        }
        FaultOrRepair::Split(_)
            if run.settings.queue && run.settings.packer_ids().any(is_unheard) =>
        {
            "Requests across the cut are lost, and are repeated every second. To the broker, a \
             packer on the other side looks as if it had crashed."
        }
        FaultOrRepair::Split(_) if run.settings.queue => {
            "No order can cross the cut. Its sender keeps it, and tries again every second."
        }
        FaultOrRepair::Split(_) if !is_call_cut => {
            "The shop’s calls do not cross this cut. But a packer that is cut off from the dock \
             cannot ship what it has packed."
        }
        FaultOrRepair::Split(_) => {
            "Messages across the cut are lost, and the shop calls only once."
        }
        FaultOrRepair::Message(_, MessageFault::Deliver) => return None,
        FaultOrRepair::Message(index, _)
            if run.settings.queue && is_down(run.trace.messages[index].name.to) =>
        {
            "Its receiver has crashed, and misses every message anyway while it is down."
        }
        FaultOrRepair::Message(index, MessageFault::Duplicate) => second_copy(run, index)?,
        FaultOrRepair::Message(index, _) => missing_message(run, index)?,
        _ => return None,
    };
    Some(text.to_string())
}

/// Says how the warehouse deals with a message that is lost or late.
fn missing_message(run: &Run, index: usize) -> Option<&'static str> {
    Some(match run.end.payloads.get(index)? {
        Message::Order(_) if !run.settings.queue => {
            "The shop calls only once, so the order depends on this one message reaching a running \
             packer."
        }
        Message::Order(_) => {
            "The shop resends an order every second until the broker confirms it. The broker \
             stores no later order before this one."
        }
        Message::Stored(_) => {
            "The shop resends unconfirmed orders every second. The broker knows them by their \
             numbers, so it stores none twice."
        }
        Message::Poll { .. } => {
            "A packer without work asks again every second, and the broker keeps its orders in the \
             log meanwhile."
        }
        Message::Record { .. } => {
            "Handing out an order does not remove it from the log. A running packer that gets \
             nothing asks again within a second."
        }
        Message::Ship { .. } | Message::Ack { .. } => {
            "The packer repeats its request every second until the dock confirms, and takes no new \
             order meanwhile. Such a retry ships no extra parcel."
        }
        Message::Commit { .. } | Message::Result { .. } => {
            "The packer repeats its commit every second until the broker answers, and packs \
             nothing meanwhile."
        }
        Message::Heartbeat if !run.settings.is_on(Line::Rebalance) => return None,
        Message::Heartbeat => {
            "A running packer sends two heartbeats a second. The broker replaces it only after \
             hearing nothing for a whole session timeout."
        }
    })
}

/// Says how the warehouse deals with a duplicate.
fn second_copy(run: &Run, index: usize) -> Option<&'static str> {
    Some(match run.end.payloads.get(index)? {
        Message::Order(_) if !run.settings.queue => {
            "A running packer packs every order that reaches it, even twice. One that is down gets \
             neither copy."
        }
        Message::Order(_) => "Orders are numbered, so the broker stores this one only once.",
        Message::Poll { .. } | Message::Record { .. } => {
            "A packer numbers its requests for work, and takes only one order for each number."
        }
        Message::Ship { .. } => {
            "Both copies carry the same request number, so the dock acts only on the first."
        }
        Message::Commit { .. } => {
            "A commit names the flag’s new position, so a second copy moves it no further."
        }
        Message::Stored(_) | Message::Ack { .. } | Message::Result { .. } => {
            "The receiver acts on the first reply, and the second tells it nothing new."
        }
        Message::Heartbeat => {
            "A heartbeat only says that the packer is alive, so hearing it twice does no harm."
        }
    })
}
