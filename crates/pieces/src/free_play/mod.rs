//! The standard observer of free play. It writes the outcomes of faults and requests to the feed,
//! in a pattern's own words. The pattern adds its scores and tasks.

mod faults;
mod requests;

pub use faults::{OpenOutages, PendingMessageFaults};
pub use requests::{Batch, FinishedRequest, RequestResult};

use lesson::live::{Button, Journal};
use lesson::{Lesson, Moment};
use requests::Requests;
use sim::{MessageFault, NodeId, OpId, Span, Status};

/// A pattern's sentences for the [`FeedObserver`].
pub struct FeedWording<L: Lesson> {
    /// Returns the consequence of a node's crash.
    pub crash: fn(&Moment<'_, L>, NodeId) -> String,
    /// Returns the consequence of restarting or resuming a node.
    pub recovery_consequence: fn(&Moment<'_, L>, NodeId) -> String,
    /// Returns the consequence of a fault that has hit this message.
    pub message_fault: fn(&Moment<'_, L>, &L::Message, MessageFault) -> String,
    /// Returns the state of the request that this note begins: "Waiting for the price".
    pub waiting_status: fn(&L::Note) -> &'static str,
    /// Returns the result of the request that this note completes after the given wait.
    pub request_result: fn(&Moment<'_, L>, &L::Note, Span) -> RequestResult,
    /// Returns the reason why an open request will never complete, if there is one.
    pub loss_reason: fn(&Moment<'_, L>, OpId) -> Option<String>,
    /// Returns the result of an action that began several requests at once.
    pub batch_result: fn(&Batch) -> String,
}

/// Follows outages, message faults, and the requests that notes [begin](crate::NoteKind::begins).
#[derive(Clone, Default)]
pub struct FeedObserver {
    outages: OpenOutages,
    message_faults: PendingMessageFaults,
    requests: Requests,
}

impl FeedObserver {
    /// Observes a step, and returns the requests that it has finished.
    pub fn observe<L: Lesson>(
        &mut self,
        now: &Moment<'_, L>,
        journal: &mut Journal,
        wording: &FeedWording<L>,
    ) -> Vec<FinishedRequest> {
        self.outages.observe(now, journal, wording.crash, wording.recovery_consequence);
        let hits = self.message_faults.observe(now, journal, |_| "Waiting for the next message");
        for (entry, message, fault) in hits {
            journal.add_sentence(entry, &(wording.message_fault)(now, message, fault));
        }
        self.requests.observe(now, journal, wording)
    }
}

/// Disables `button` while the node called `name` is down.
pub fn disable_if_down(button: Button, status: Status, name: &str) -> Button {
    if status == Status::Down { button.unavailable(format!("{name} is down")) } else { button }
}
