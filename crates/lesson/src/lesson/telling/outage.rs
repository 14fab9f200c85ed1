//! The reader's crashes and cuts in a chapter, as a pattern's
//! [outage function](super::Story::outage) reads and tells them.
//!
//! # Writing the function
//!
//! 1. Return `None` for settings that it has no words for. The session then tells the results.
//! 2. The [`Telling`] already has the written parts, and one for each fault and repair. Add the
//!    effect and the catch-up with [`Telling::outage_part`], unless a written part tells them.
//! 3. Tell the whole outage each time. The session keeps the parts that the reader has read before
//!    their latest change, and drops the new ones from that time.
//! 4. Blame only what differs from the [baseline](Outage::baseline).

use super::{FAULT_PART_PREFIX, Telling, ToldPart, intern_label};
use crate::run::Trace;
use sim::NodeId;

/// The reader's latest crash or cut, and those that overlap it.
pub struct Outage<'t> {
    /// The event of the first fault.
    pub start: u32,
    /// The event of the last repair, unless a fault lasts to the end of the run.
    pub end: Option<u32>,
    /// "crash", "cut" or "outage".
    pub noun: &'static str,
    /// Each crashed node, with the event of its crash.
    pub crashes: Vec<(NodeId, u32)>,
    /// The crashed nodes, and those on the smaller side of a cut.
    pub nodes: Vec<NodeId>,
    /// The events at which it loses a message that the baseline does not lose, in order.
    pub losses: Vec<u32>,
    /// The events at which a crashed node misses a command, in order.
    pub missed_commands: Vec<u32>,
    /// The events of the [offered requests](Recovery::Request) that the reader has made.
    pub requests: Vec<u32>,
    /// The run without the reader's changes.
    pub baseline: &'t Trace,
    /// Whether a row of the **What if** card differs from the baseline's.
    pub has_changed_result: bool,
}

/// The state in which an outage's parts leave the story.
pub enum Recovery {
    /// A fault still lasts. Unless the last part has the id of one of its `effects`, a further part
    /// says so. `waiting` is a sentence for it about what waits for the repair.
    Pending { effects: &'static [&'static str], waiting: Option<String> },
    /// The faults are repaired, but only a further request shows the catch-up.
    Request(Offer),
    /// The nodes have caught up. The part is the [ending](Outage::ending).
    Complete(Box<ToldPart>),
    /// The faults are repaired, and nothing was missed.
    Unneeded,
}

/// The repair or the request that the main button offers at a run's last part.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub label: &'static str,
    /// The label of the button that goes on without it.
    pub skip_label: &'static str,
    /// The request as a link writes it, without a time. `None` repairs the reader's faults.
    pub request: Option<&'static str>,
    /// The names of the broken guarantees that hold with the request. The session fills them in.
    pub restored_guarantees: &'static [&'static str],
}

impl Offer {
    /// Offers `request`, such as `read.B`. Both texts are [labels](intern_label).
    pub fn request(label: String, skip_label: &'static str, request: String) -> Offer {
        let (label, request) = (intern_label(label), Some(intern_label(request)));
        Offer { label, skip_label, request, restored_guarantees: &[] }
    }
}

impl Outage<'_> {
    /// Returns the story's last part, without its text.
    pub fn ending(&self, event: u32) -> Box<ToldPart> {
        let title = intern_label(format!("What the {} cost", self.noun));
        Box::new(ToldPart::new("outage-cost", event, title))
    }
}

impl Telling {
    /// Adds a part about an outage. The session moves it to its event, before the written parts
    /// there, and numbers an id that repeats.
    pub fn outage_part(
        &mut self,
        id: &'static str,
        event: u32,
        title: &'static str,
    ) -> &mut ToldPart {
        let part = self.part(id, event, title);
        part.is_about_outage = true;
        part
    }

    /// Returns the part about the fault or the repair at `event`, unless a written part tells it.
    pub fn fault_part(&mut self, event: u32) -> Option<&mut ToldPart> {
        self.parts.iter_mut().find(|part| part.event == event && part.is_about_fault())
    }

    /// Returns the event of the part with this id.
    pub fn event_of(&self, id: &str) -> Option<u32> {
        self.parts.iter().find(|part| part.id == id).map(|part| part.event)
    }

    /// Returns the events of the parts that the chapter's function has written.
    pub fn written_events(&self) -> Vec<u32> {
        let is_written = |part: &&ToldPart| !part.is_about_outage && !part.is_about_fault();
        self.parts.iter().filter(is_written).map(|part| part.event).collect()
    }
}

impl ToldPart {
    /// Whether the session has added it for a fault, a repair or a switched-off rule.
    pub fn is_about_fault(&self) -> bool {
        self.id.starts_with(FAULT_PART_PREFIX)
    }
}
