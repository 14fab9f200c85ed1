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

use super::{FAULT_PART_PREFIX, Outcome, Telling, ToldPart, intern_label};
use crate::run::Trace;
use sim::NodeId;

/// The id of the part that waits for the repair.
pub const AWAY_PART: &str = "outage-lasts";

/// Maximum number of changed results that get parts of their own.
const RESULTS_MAX: usize = 3;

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
    /// The outcomes that differ from the baseline's, in the order of their events.
    pub changed_results: Vec<&'t Outcome>,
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

    /// Whether one of its faults is in effect at `event`.
    pub fn lasts(&self, event: u32) -> bool {
        self.start < event && self.end.is_none_or(|end| event < end)
    }

    /// Whether `node` crashes in it.
    pub fn has_crashed(&self, node: NodeId) -> bool {
        self.crashes.iter().any(|(crashed, _)| *crashed == node)
    }

    /// Tells the first changed results of requests with their causes, one of each kind. `is_final`
    /// says whether a result stands, so that no repair can make its words false.
    pub fn tell_results(&self, story: &mut Telling, is_final: &dyn Fn(&Outcome) -> bool) {
        let mut told: Vec<&str> = Vec::new();
        for outcome in self.changed_results.iter().filter(|it| it.event > self.start) {
            let Some(row) = outcome.row.as_ref().filter(|row| !row.is_final_state) else {
                continue;
            };
            if told.len() < RESULTS_MAX
                && !told.contains(&&*row.compared_value)
                && is_final(outcome)
                && let Some(part) =
                    story.untold_part("result", outcome.event, intern_label(row.subject.as_str()))
            {
                part.say(outcome.whole_result()).say(&outcome.cause);
                told.push(&row.compared_value);
            }
        }
    }

    /// Returns the recovery once its faults have ended. Unless nothing was missed, the ending
    /// follows the event `settled`, and has the `cost` for the people and one `lesson`.
    pub fn recovery(&self, story: &Telling, settled: u32, cost: &str, lesson: &str) -> Recovery {
        let mut told = story.parts.iter().filter(|it| it.is_about_outage && it.event > self.start);
        if self.changed_results.is_empty() && !told.any(|it| it.id != AWAY_PART) {
            return Recovery::Unneeded;
        }
        let mut ending = self.ending(settled.max(self.end.unwrap_or(0)));
        ending.say(cost).say(lesson);
        Recovery::Complete(ending)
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

    /// Like [`outage_part`](Self::outage_part), unless a written part is at that event.
    pub fn untold_part(
        &mut self,
        id: &'static str,
        event: u32,
        title: &'static str,
    ) -> Option<&mut ToldPart> {
        (!self.written_events().contains(&event)).then(|| self.outage_part(id, event, title))
    }

    /// Returns the event of the last part that the chapter's function has written.
    pub fn last_written_event(&self) -> u32 {
        self.written_events().into_iter().max().unwrap_or(0)
    }

    /// Returns the event of the last part that is not about a fault.
    pub fn last_told_event(&self) -> u32 {
        self.parts.iter().filter(|it| !it.is_about_fault()).map(|it| it.event).max().unwrap_or(0)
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
