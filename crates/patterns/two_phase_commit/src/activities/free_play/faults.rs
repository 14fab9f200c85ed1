//! Tells in the feed what each fault and repair of a live run means for the accounts. A fault stays
//! pending until it is repaired, and a repair until the locks that it found are released.

use super::Now;
use super::orders::names;
use crate::checks::balances::Banks;
use crate::engine::message::Note;
use crate::engine::nodes::COORDINATOR;
use crate::engine::participant::Since;
use crate::engine::record::{Tx, node};
use crate::story::meaning::outage;
use crate::{TwoPhaseCommit, Variant};
use lesson::kit::words::{english_list, pluralize};
use lesson::live::{EntryId, Journal, duration};
use lesson::text::capitalize;
use sim::{Event, Fault, NodeId, Outcome, Status, Time};

/// A locked account's bank, and the transaction that holds the lock.
type Lock = (NodeId, Tx);

/// The faults and repairs whose entries are pending.
#[derive(Clone, Default)]
pub(super) struct Faults {
    outages: Vec<(EntryId, Time, Outage)>,
    /// Each repair with the locks that it found.
    repairs: Vec<(EntryId, Time, Vec<Lock>)>,
}

#[derive(Copy, Clone, PartialEq)]
enum Outage {
    Node(NodeId, Status),
    Split,
}

impl Faults {
    pub(super) fn observe(&mut self, moment: &Now<'_>, banks: &Banks<'_>, journal: &mut Journal) {
        let (world, now) = (moment.world, moment.step.time);
        if let (Some(entry), Some(Event::Fault(fault)), Outcome::TookEffect) =
            (journal.action_entry(), &moment.step.event, moment.step.applied.outcome)
        {
            self.begin(entry, fault, (moment, banks), journal);
        }
        self.outages.retain(|(entry, since, outage)| {
            let (is_over, state) = match *outage {
                Outage::Node(id, Status::Down) => {
                    (world.slot(id).status != Status::Down, "It was down")
                }
                Outage::Node(id, status) => (world.slot(id).status != status, "It was paused"),
                Outage::Split => (world.cut_links().is_empty(), "The network was split"),
            };
            if is_over {
                journal
                    .add_sentence(*entry, &format!("{state} for {}.", duration(now.since(*since))));
            }
            !is_over
        });
        self.repairs.retain(|(entry, since, locks)| {
            let is_locked = self::locks(banks).any(|lock| locks.contains(&lock));
            if !is_locked {
                let subject = if locks.len() == 1 { "account was" } else { "accounts were" };
                let wait = duration(now.since(*since));
                journal.add_sentence(*entry, &format!("The {subject} unlocked after {wait}."));
            }
            is_locked
        });
    }

    /// Adds to the entry of the coordinator's crash that a transfer is now blocked.
    pub(super) fn report_blocking(
        &self,
        lesson: &TwoPhaseCommit,
        banks: &Banks<'_>,
        journal: &mut Journal,
    ) {
        let crash = Outage::Node(COORDINATOR, Status::Down);
        if let Some((entry, ..)) = self.outages.iter().find(|(.., outage)| *outage == crash) {
            // A bank that has crashed since its vote never takes over.
            let mut held = banks.iter().flat_map(|(_, bank)| bank.held.values());
            let can_take_over = held.any(|it| it.since == Since::Vote);
            let text = if lesson.variant == Variant::ThreePhase && can_take_over {
                "The banks voted yes, so they keep their locks until a timeout lets one take over."
            } else {
                "The banks voted yes, so they have to wait until they learn the decision."
            };
            journal.add_sentence(*entry, text);
            journal.set_pending(*entry, "Down");
        }
    }

    fn begin(
        &mut self,
        entry: EntryId,
        fault: &Fault,
        (moment, banks): (&Now<'_>, &Banks<'_>),
        journal: &mut Journal,
    ) {
        let Some(text) = meaning(moment, fault) else { return };
        journal.add_sentence(entry, &text);
        let (outage, state) = match *fault {
            Fault::Crash(id) => (Outage::Node(id, Status::Down), "Down"),
            Fault::Pause(id) => (Outage::Node(id, Status::Paused), "Paused"),
            Fault::Cut(_) => (Outage::Split, "Split"),
            _ => {
                // "Repair everything" takes several steps under one entry.
                self.repairs.retain(|(other, ..)| *other != entry);
                let locks: Vec<_> = locks(banks).collect();
                if !locks.is_empty() {
                    let state = format!("{} locked", pluralize(locks.len() as u64, "account"));
                    journal.set_pending(entry, &state);
                    self.repairs.push((entry, moment.step.time, locks));
                }
                return;
            }
        };
        journal.set_pending(entry, state);
        self.outages.push((entry, moment.step.time, outage));
    }
}

fn locks(banks: &Banks<'_>) -> impl Iterator<Item = Lock> {
    banks.iter().filter_map(|(id, bank)| Some((*id, bank.lock?)))
}

/// Returns a sentence about the effect of an outage or a repair.
fn meaning(moment: &Now<'_>, fault: &Fault) -> Option<String> {
    Some(match *fault {
        Fault::Crash(id) | Fault::Pause(id) => outage(id, moment.world.node(id)),
        Fault::Cut(_) => "Messages between the two sides are lost.".to_string(),
        Fault::Heal => "All nodes can reach each other again.".to_string(),
        Fault::Resume(id) => format!("{} goes on where it stopped.", capitalize(&node(id))),
        Fault::Restart(id) => recovery(moment, id),
        Fault::CrashAfter(..) | Fault::Clock(..) | Fault::Disk(..) => return None,
    })
}

/// Returns a sentence about what the node `id` finds in its log when it restarts.
fn recovery(moment: &Now<'_>, id: NodeId) -> String {
    let (name, state) = (capitalize(&node(id)), moment.world.node(id));
    if !moment.notes().any(|(_, note)| matches!(note, Note::Recovered { .. })) {
        return format!("{name} is running again.");
    }
    let coordinated = state.coordinator().into_iter().flat_map(|it| it.transactions.keys());
    let held = state.bank().into_iter().flat_map(|bank| bank.held.keys());
    let open: Vec<String> = coordinated.chain(held).map(|tx| names(moment).numbered(*tx)).collect();
    if open.is_empty() {
        return format!("{name} finds nothing to finish in its log.");
    }
    format!("{name} finds {} still open in its log.", english_list(&open))
}
