//! The facts about a run that no node keeps: the first violation of each guarantee, and the counts
//! for the metrics.

use crate::engine::message::Order;
use crate::engine::note::Note;
use lesson::kit::history::DisplayOnly;
use sim::{SortedSet, Time};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    pub(crate) shipped: SortedSet<Order>,
    pub(crate) shipped_twice: Option<Order>,
    /// An order, and the later order of the same customer that shipped before it.
    pub(crate) overtaken: Option<(Order, Order)>,
    /// A partition, and its offset before and after it moved back.
    pub(crate) moved_back: Option<(u32, u32, u32)>,
    pub(crate) counts: DisplayOnly<Counts>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Counts {
    pub(crate) repeats: u32,
    pub(crate) rejected_commits: u32,
    pub(crate) peak_lag: u32,
    pub(crate) last_parcel: Option<Time>,
    /// Whether the last two orders were placed at the same moment.
    pub(crate) is_rush: bool,
    last_order: Option<Time>,
    lag: u32,
}

impl History {
    pub(crate) fn record(&mut self, now: Time, note: &Note) {
        match *note {
            Note::Shipped(order) => {
                let later = self.shipped.iter().find(|other| other.follows(order));
                self.overtaken = self.overtaken.or(later.map(|later| (order, *later)));
                self.shipped.insert(order);
            }
            Note::ShippedAgain(order) => self.shipped_twice = self.shipped_twice.or(Some(order)),
            Note::Committed { partition, from, to } if to < from => {
                self.moved_back = self.moved_back.or(Some((partition, from, to)));
            }
            _ => {}
        }
        self.counts.0.record(now, note);
    }
}

impl Counts {
    fn record(&mut self, now: Time, note: &Note) {
        match *note {
            Note::Ordered(_) => self.is_rush = self.last_order.replace(now) == Some(now),
            Note::Appended(..) => self.lag += 1,
            // The model checker may pair these counts with another run's state.
            Note::Committed { from, to, .. } => self.lag = (self.lag + from).saturating_sub(to),
            Note::Rejected { .. } => self.rejected_commits += 1,
            Note::Skipped(_) | Note::ShippedAgain(_) => self.repeats += 1,
            _ => {}
        }
        if matches!(note, Note::Shipped(_) | Note::ShippedAgain(_)) {
            self.last_parcel = Some(now);
        }
        self.peak_lag = self.peak_lag.max(self.lag);
    }
}
