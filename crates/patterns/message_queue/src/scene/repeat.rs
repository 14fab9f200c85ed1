//! Finds out why an order has reached the dock again, and which packers brought it.

use crate::MessageQueue;
use crate::engine::message::{Order, PackerId};
use crate::engine::note::Note;
use crate::engine::protocol::Cluster;
use lesson::Shot;
use lesson::run::trace::{FaultIntervalKind, Message};
use sim::sorted::sort_by_key;

type Now<'s> = Shot<'s, MessageQueue>;

/// An order that has reached the dock again.
pub(crate) struct Repeat {
    pub(crate) order: Order,
    pub(crate) is_skipped: bool,
    /// The packer that brought it first, and the one that has brought it now.
    pub(crate) packers: [PackerId; 2],
    /// The full and the short wording of the reason.
    pub(crate) cause: [String; 2],
}

impl Repeat {
    /// Returns the latest repeat, until there is other news. The rejection of its packer's commit
    /// still belongs to it.
    pub(crate) fn find(settings: &MessageQueue, shot: &Now<'_>) -> Option<Repeat> {
        let is_news = |note: &Note| !matches!(note, Note::Ordered(_) | Note::Took(_));
        let mut news = shot.notes().iter().rev().filter(|(.., note)| is_news(note)).peekable();
        let rejection = news.next_if(|(.., note)| matches!(note, Note::Rejected { .. }));
        let (event, _, note) = *news.next()?;
        let (Note::ShippedAgain(order) | Note::Skipped(order)) = note else { return None };
        let sender = |event| Some(settings.packer_at(received(shot, event)?.name.from));
        if rejection.is_some_and(|(rejected, ..)| sender(*rejected) != sender(event)) {
            return None;
        }
        let (first, ..) = news.find(|(.., note)| *note == Note::Shipped(order))?;
        Some(Repeat {
            order,
            is_skipped: note == Note::Skipped(order),
            packers: [sender(*first)?, sender(event)?],
            cause: cause(settings, shot, order)?,
        })
    }
}

fn received<'s>(shot: &Now<'s>, event: u32) -> Option<&'s Message> {
    Some(&shot.trace.messages[shot.trace.record(event).message? as usize])
}

/// Says why the broker has handed out `order` once more.
fn cause(settings: &MessageQueue, shot: &Now<'_>, order: Order) -> Option<[String; 2]> {
    let taken = shot.notes().iter().filter(|(.., note)| *note == Note::Took(order));
    let mut records: Vec<&Message> = taken.filter_map(|(at, ..)| received(shot, *at)).collect();
    // A paused packer may take its record after its successor has.
    sort_by_key(&mut records, |record| record.send_event);
    let [.., earlier, later] = records[..] else { return None };
    let partitions = &shot.world.broker()?.partitions;
    let moves_back = |note: &Note| match *note {
        Note::Committed { partition, from, to } if to < from => {
            partitions[partition as usize].log[to as usize..from as usize].contains(&order)
        }
        _ => false,
    };
    let between = earlier.send_event..=later.send_event;
    if shot.notes().iter().any(|(at, _, note)| between.contains(at) && moves_back(note)) {
        let short = "The flag moved back";
        return Some([format!("{short}, so {order} was handed out again"), short.to_string()]);
    }
    let node = earlier.name.to;
    let had = |kind: FaultIntervalKind| {
        let mut faults = shot.trace.fault_intervals.iter().filter(|it| it.kind == kind);
        faults.any(|it| {
            it.start_event < later.send_event
                && it.end_event.is_none_or(|to| to > earlier.send_event)
        })
    };
    let fate = if had(FaultIntervalKind::Down(node)) {
        "crashed"
    } else if had(FaultIntervalKind::Paused(node)) {
        "paused"
    } else {
        "lost its partition"
    };
    let effect = if later.name.to == node {
        format!("it got {order} again")
    } else {
        format!("{} got {order} too", settings.packer_at(later.name.to))
    };
    let full = format!("{} {fate} before its commit, so {effect}", settings.packer_at(node));
    Some([full, "No commit in time, so".to_string()])
}
