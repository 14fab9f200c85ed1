//! Follows the faults of free play: outages until their repair, and message faults until they hit.

use lesson::Moment;
use lesson::kit::faults::fault_in_step;
use lesson::live::{EntryId, Journal, duration};
use sim::{Fault, MessageFault, MessageName, NodeId, Outcome, Protocol, Time};

/// The crashes, pauses and cuts that are not repaired.
#[derive(Clone, Default)]
pub struct OpenOutages(Vec<Outage>);

#[derive(Clone)]
struct Outage {
    entry: Option<EntryId>,
    began: Time,
    /// The stopped node, or `None` for a cut.
    node: Option<NodeId>,
}

impl OpenOutages {
    /// Whether everything is repaired.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Tells the consequence of this step's fault or repair, and how long an outage has lasted.
    /// `crash` and `recovery` return the sentences about a node.
    pub fn observe<P: Protocol>(
        &mut self,
        now: &Moment<'_, P>,
        journal: &mut Journal,
        crash: fn(&Moment<'_, P>, NodeId) -> String,
        recovery: fn(&Moment<'_, P>, NodeId) -> String,
    ) {
        let Some(fault) = fault_in_step(now) else { return };
        let (text, state) = match fault {
            Fault::Crash(node) => (crash(now, *node), Some("Down")),
            Fault::Pause(_) => ("Messages for it wait until it resumes.".into(), Some("Paused")),
            Fault::Cut(_) => ("Every message across the cut is lost.".into(), Some("Cut")),
            Fault::Restart(node) | Fault::Resume(node) => (recovery(now, *node), None),
            Fault::Heal => ("Messages get through again.".into(), None),
            Fault::CrashAfter(..) | Fault::Clock(..) | Fault::Disk(..) => return,
        };
        // A further cut leaves the earlier ones in place. Any other fault ends its node's outage.
        if !matches!(fault, Fault::Cut(_)) {
            for outage in self.0.extract_if(.., |it| it.node == fault.node()) {
                let lasted = duration(now.step.time.since(outage.began));
                journal.add_sentence(outage.entry, &format!("The outage lasted {lasted}."));
            }
        }
        let entry = journal.action_entry();
        journal.add_sentence(entry, &text);
        if let Some(state) = state {
            journal.set_pending(entry, state);
            self.0.push(Outage { entry, began: now.step.time, node: fault.node() });
        }
    }
}

/// The faults for messages that have not been sent yet.
#[derive(Clone, Default)]
pub struct PendingMessageFaults(Vec<(MessageName, EntryId, MessageFault)>);

impl PendingMessageFaults {
    /// Returns the faults that hit a message in this step, each with its entry in the feed. Until
    /// then, an entry shows the state that `waiting` returns.
    pub fn observe<'m, P: Protocol>(
        &mut self,
        now: &Moment<'m, P>,
        journal: &mut Journal,
        waiting: fn(MessageName) -> &'static str,
    ) -> Vec<(EntryId, &'m P::Message, MessageFault)> {
        let mut hits = Vec::new();
        if let (Some((name, fault)), Some(entry)) = (now.step.message_fault, journal.action_entry())
            && now.step.applied.outcome == Outcome::TookEffect
        {
            match now.step.envelope_index {
                Some(id) => hits.push((entry, &now.envelopes[id as usize].message, fault)),
                None => {
                    journal.set_pending(entry, waiting(name));
                    self.0.push((name, entry, fault));
                }
            }
        }
        for sent in now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]) {
            let due = self.0.extract_if(.., |(name, ..)| *name == sent.name);
            hits.extend(due.map(|(_, entry, fault)| (entry, &sent.message, fault)));
        }
        hits
    }
}
