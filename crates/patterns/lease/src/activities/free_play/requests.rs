//! Follows each trade and each write of a live run, and tells its outcome in the feed.

use crate::Lease;
use crate::engine::client::Stage;
use crate::engine::message::Note;
use crate::text::{node, price, role};
use lesson::Moment;
use lesson::live::{EntryId, Journal, ScoredRequest, duration};
use sim::{Event, Fault, NodeId, OpId, Status, Time};

const WRITE_FAILED: &str = "A new price was not set.";
const OVERWRITTEN: &str = "An old price overwrote a new one.";
const OUT_OF_ORDER: &str = "Its price history is out of order.";
const NO_TRADE: &str = "A trade failed.";

/// An operation whose outcome is still open.
#[derive(Clone)]
struct Open {
    op: OpId,
    /// Its entry in the feed, or `None` for Traffic.
    entry: Option<EntryId>,
    since: Time,
    progress: Progress,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum Progress {
    Reading,
    Preparing,
    Sent,
    /// The node no longer retries the write, but it may still reach the store.
    Abandoned,
}

/// The open trades and writes.
#[derive(Clone, Default)]
pub(super) struct Requests {
    open: Vec<Open>,
    /// Number of outdated trades before the current step.
    outdated: u32,
}

impl Requests {
    pub(super) fn observe(&mut self, moment: &Moment<'_, Lease>, journal: &mut Journal) {
        if let Some(Event::Fault(Fault::Resume(id))) = moment.step.event {
            self.follow_unsent_write(moment, id, journal);
        }
        for (by, note) in moment.notes() {
            self.on_trade_note(moment, by, note, journal);
            self.on_write_note(moment, note, journal);
        }
        let (now, timeout) = (moment.step.time, moment.protocol.reply_timeout());
        self.open.retain_mut(|open| {
            if open.progress == Progress::Abandoned {
                return now.since(open.since) < timeout.times(3);
            }
            if moment.world.slot(open.op.node).status != Status::Down {
                return true;
            }
            let text = match open.progress {
                Progress::Reading => "The trader's computer crashed before the price arrived.",
                Progress::Preparing => "The node crashed before it sent the write.",
                Progress::Sent | Progress::Abandoned => "The node crashed after it sent the write.",
            };
            journal.add_sentence(open.entry, text);
            std::mem::replace(&mut open.progress, Progress::Abandoned) == Progress::Sent
        });
    }

    /// Lets the entry of a resume show the outcome of the write that the pause has delayed.
    fn follow_unsent_write(&mut self, moment: &Moment<'_, Lease>, node: NodeId, journal: &Journal) {
        let Some(client) = moment.world.node(node).client() else { return };
        let unsent = client.writing.iter().find(|(_, write)| write.stage == Stage::Working);
        if let Some((number, _)) = unsent {
            self.begin(OpId { node, number: *number }, Progress::Preparing, moment, journal);
        }
    }

    fn begin(&mut self, op: OpId, progress: Progress, moment: &Moment<'_, Lease>, feed: &Journal) {
        self.open.push(Open { op, entry: feed.action_entry(), since: moment.step.time, progress });
    }

    /// Tells `text` under every entry of `op`, and forgets the operation. If it has no entry and
    /// `incident` is a title, adds an incident instead.
    fn finish(&mut self, op: OpId, text: &str, incident: Option<&str>, journal: &mut Journal) {
        let finished: Vec<Open> = self.open.extract_if(.., |open| open.op == op).collect();
        finished.iter().for_each(|open| journal.add_sentence(open.entry, text));
        if let Some(title) = incident.filter(|_| finished.iter().all(|it| it.entry.is_none())) {
            journal.add_incident(title, text);
        }
    }

    fn on_trade_note(
        &mut self,
        moment: &Moment<'_, Lease>,
        by: NodeId,
        note: &Note,
        journal: &mut Journal,
    ) {
        let op = match *note {
            Note::Asked { op, at } => {
                if moment.world.slot(at).status == Status::Down {
                    let (at, patience) = (node(at), duration(moment.protocol.reply_timeout()));
                    let text = format!("{at} is down. The trader will give up after {patience}.");
                    journal.add_sentence(journal.action_entry(), &text);
                }
                journal
                    .set_pending(journal.action_entry(), &format!("No answer from {}", node(at)));
                return self.begin(op, Progress::Reading, moment, journal);
            }
            Note::Traded { op, .. } | Note::Unanswered { op } => op,
            _ => return,
        };
        let Some(open) = self.open.iter().find(|open| open.op == op) else { return };
        let (wait, history) = (moment.step.time.since(open.since), moment.world.history());
        let (trader, waited) = (role::trader(by.0 - moment.protocol.store().0), duration(wait));
        let (text, incident) = match *note {
            Note::Traded { at, price: paid, .. } if history.trades.stale > self.outdated => {
                let (at, paid, current) = (node(at), price(paid), price(history.price()));
                let text = format!("{trader} paid {paid} at {at}, but the price is {current}.");
                (text, Some("A trader bought at an outdated price."))
            }
            Note::Traded { price: paid, .. } => {
                (format!("{trader} bought at {} after {waited}.", price(paid)), None)
            }
            _ => (format!("{trader} got no price and gave up after {waited}."), Some(NO_TRADE)),
        };
        self.outdated = history.trades.stale;
        journal.record_request(ScoredRequest { wait, is_bad: incident.is_some() });
        self.finish(op, &text, incident, journal);
    }

    fn on_write_note(&mut self, moment: &Moment<'_, Lease>, note: &Note, journal: &mut Journal) {
        let ledger = moment.world.history().ledger();
        let (op, text, incident) = match *note {
            Note::Checked { op, .. } | Note::Unchecked { op, .. } => {
                journal.set_pending(journal.action_entry(), "Preparing the write");
                return self.begin(op, Progress::Preparing, moment, journal);
            }
            Note::Writing { op, .. } => {
                for open in self.open.iter_mut().filter(|open| open.op == op) {
                    open.progress = Progress::Sent;
                    journal.set_pending(open.entry, "Waiting on the store");
                }
                return;
            }
            Note::Unknown { op, .. } => {
                for open in self.open.iter_mut().filter(|open| open.op == op) {
                    (open.progress, open.since) = (Progress::Abandoned, moment.step.time);
                    journal
                        .add_sentence(open.entry, "The node got no reply, and no longer retries.");
                }
                return;
            }
            Note::Changed { .. } => {
                let text = "The node changed its own copy, but the other nodes are never told.";
                return journal.add_sentence(journal.action_entry(), text);
            }
            Note::Stored { op, .. } => {
                let Some((older, newer)) = ledger.last_inversion() else { return };
                let (older, newer) = (price(older), price(newer));
                let text = format!("The store recorded {older} after the newer {newer}.");
                (op, format!("{text} {OUT_OF_ORDER}"), Some(OVERWRITTEN))
            }
            Note::NotHolder { op, price: to } => {
                self.begin(op, Progress::Preparing, moment, journal);
                let (at, to) = (node(op.node), price(to));
                (op, format!("{at} rejected {to}, because it has no lease."), Some(WRITE_FAILED))
            }
            Note::Dropped { op, price: to } => {
                let (at, to) = (node(op.node), price(to));
                (op, format!("{at} lost the lease, so it did not send {to}."), Some(WRITE_FAILED))
            }
            Note::Rejected { op, price: to, token, highest } => {
                let write = describe_write(to, token);
                let text = format!("The store has seen token {highest}, so it rejected {write}.");
                (op, text, Some("The store rejected a write."))
            }
            Note::Accepted { op, price: to, token } => {
                let accepted = format!("The store accepted {}", describe_write(to, token));
                let late = moment.world.history().late_write().filter(|it| it.is_out_of_order);
                match (ledger.last_inversion(), late) {
                    (Some((_, newer)), _) => {
                        let text = format!("{accepted} after the newer {}.", price(newer));
                        (op, format!("{text} {OUT_OF_ORDER}"), Some(OVERWRITTEN))
                    }
                    (None, Some(late)) => {
                        let newer = price(late.replaced);
                        let text = format!("{accepted}, which overwrote the newer price {newer}.");
                        (op, text, Some(OVERWRITTEN))
                    }
                    _ if moment.world.history().holders.newer_than(token).is_some() => {
                        (op, format!("{accepted}, although a newer lease exists."), None)
                    }
                    _ => (op, format!("{accepted}."), None),
                }
            }
            // An accepted write is no longer open, so the store has acknowledged this one without
            // applying it.
            Note::Updated { op, .. } => {
                (op, "The store skipped the write, because a later one came first.".into(), None)
            }
            _ => return,
        };
        self.finish(op, &text, incident, journal);
    }
}

fn describe_write(to: i64, token: u32) -> String {
    match token {
        0 => format!("{} without a token", price(to)),
        _ => format!("{} with token {token}", price(to)),
    }
}
