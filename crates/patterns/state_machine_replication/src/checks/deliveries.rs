//! Tracks the event stream, which mostly reports changes in the factory machine's status. Records
//! what was published and how far each subscriber has consumed it. Detects events that are out of
//! order, or that a log does not cause.

use super::violations::broken;
use crate::engine::log::{Entry, Payload};
use crate::engine::machine::{Machine, Transition};
use crate::engine::message::Item;
use sim::NodeId;
use sim::sorted::SortedMap;

/// Published events and each subscriber's progress.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Deliveries {
    /// Every event, oldest first.
    items: Vec<Item>,
    /// Log index of the entry that caused the last published change of the machine's status.
    last_index: u32,
    /// Number of the last event that each subscriber consumed.
    consumed: SortedMap<NodeId, u32>,
}

impl Deliveries {
    /// Returns every event, oldest first. Event numbers start at 1.
    pub(crate) fn items(&self) -> &[Item] {
        &self.items
    }

    /// Returns the number of the last event that `who` consumed.
    #[cfg(test)]
    pub(crate) fn last_consumed(&self, who: NodeId) -> u32 {
        self.consumed.get(&who).copied().unwrap_or(0)
    }

    /// Records a published event. Returns a description of the violation if the event is out of
    /// order.
    pub(crate) fn publish(&mut self, number: u32, item: Item) -> Option<String> {
        self.items.push(item);
        if number as usize != self.items.len() {
            return Some(broken::published_after(number, self.items.len() - 1));
        }
        let Item::Transition(transition) = item else { return None };
        let before = std::mem::replace(&mut self.last_index, transition.index);
        (transition.index <= before).then(|| broken::published_late(transition, before))
    }

    /// Records that `who` consumed an event. Returns a description of the violation if the event is
    /// not the next one for `who`, or differs from the one that was published.
    pub(crate) fn consume(&mut self, who: NodeId, number: u32, item: Item) -> Option<String> {
        let before = self.consumed.insert(who, number).unwrap_or(0);
        if number != before + 1 {
            return Some(broken::consumed_out_of_order(number, before));
        }
        let published = self.items.get(number as usize - 1);
        (published != Some(&item)).then(|| broken::consumed_unpublished(number, item))
    }
}

/// Whether `transition` is the last change that applying `log` causes. A repeated request may take
/// effect or not, because another guarantee judges that.
pub(super) fn is_change_of(log: &[Entry], transition: Transition) -> bool {
    let mut with_repeats = Machine::default();
    let mut without_repeats = Machine::default();
    for (index, entry) in (1..).zip(log) {
        let Payload::Apply(request) = entry.what else { continue };
        with_repeats.apply(index, request);
        if !without_repeats.has_applied(request.client, request.sequence) {
            without_repeats.apply(index, request);
        }
    }
    [with_repeats, without_repeats].iter().any(|it| it.transitions.last() == Some(&transition))
}
