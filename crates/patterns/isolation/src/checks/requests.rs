//! Follows each transaction through its attempts, as its clerk and the customers experience it.
//! The scene, the story's outcomes and the shared narrator's ending all start from this.

use crate::Isolation;
use crate::engine::message::TxId;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol;
use crate::engine::rows::{Counts, Party};
use lesson::Shot;
use sim::NodeId;

/// The state of a request, as far as its clerk knows.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    Open,
    /// An attempt was aborted, and the next has had no reply yet.
    Retrying,
    Committed,
    RolledBack,
    Failed,
    TimedOut,
    /// The clerk crashed while it was open.
    Forgotten,
}

/// A transaction with its retries. The fields describe the latest attempt that has had a reply.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    pub(crate) tx: TxId,
    /// The event of its latest step.
    pub(crate) event: u32,
    pub(crate) progress: Progress,
    pub(crate) seen: Counts,
    /// The sales whose writes are saved.
    pub(crate) sold: Vec<Party>,
    /// Whether a later write that is no sale has replaced the count of one of those sales.
    pub(crate) has_overwritten_sale: bool,
    pub(crate) turned_away: Vec<Party>,
    /// The sale whose write has had no reply.
    selling: Option<Party>,
    /// The row and the value of the latest saved write.
    pub(crate) saved: Option<Party>,
    /// Whether the database has committed it, even if the clerk has not heard so.
    pub(crate) is_committed: bool,
    /// The cause of the latest abort of any attempt.
    pub(crate) abort: Option<Cause>,
}

impl Request {
    fn new(tx: TxId, event: u32) -> Request {
        Request {
            tx,
            event,
            progress: Progress::Open,
            seen: Counts::default(),
            sold: Vec::new(),
            has_overwritten_sale: false,
            turned_away: Vec::new(),
            selling: None,
            saved: None,
            is_committed: false,
            abort: None,
        }
    }

    pub(crate) fn is_open(&self) -> bool {
        matches!(self.progress, Progress::Open | Progress::Retrying)
    }

    fn advance(&mut self, event: u32, Note(tx, step): Note) {
        if tx != self.tx && matches!(step, Step::Saw(_) | Step::Saved(..)) {
            *self = Request { abort: self.abort, ..Request::new(tx, event) };
        }
        match step {
            Step::Saw(counts) => self.seen.update(counts),
            Step::Sells(party) => self.selling = Some(party),
            Step::SoldOut(party, _) => self.turned_away.push(party),
            Step::Saved(row, size) => {
                self.seen.set(row, size);
                self.saved = Some(Party { row, size });
                self.has_overwritten_sale |=
                    self.selling.is_none() && self.sold.iter().any(|sale| sale.row == row);
                self.sold.extend(self.selling.take());
            }
            Step::Retries => self.progress = Progress::Retrying,
            Step::Committed => self.progress = Progress::Committed,
            Step::RolledBack => self.progress = Progress::RolledBack,
            Step::GaveUp => self.progress = Progress::Failed,
            Step::TimedOut => self.progress = Progress::TimedOut,
            Step::Ended(End::Committed) => self.is_committed = true,
            Step::Ended(End::Aborted(cause)) => self.abort = Some(cause),
            _ => return,
        }
        self.event = event;
    }
}

/// Returns the number of customers in `parties`.
pub(crate) fn customers(parties: &[Party]) -> u32 {
    parties.iter().map(|party| u32::from(party.size)).sum()
}

/// Returns the requests of `clerk` so far, oldest first.
pub(crate) fn all_of(shot: &Shot<'_, Isolation>, clerk: NodeId) -> Vec<Request> {
    begun_from(shot, clerk, 0)
}

pub(crate) fn latest_of(shot: &Shot<'_, Isolation>, clerk: NodeId) -> Option<Request> {
    let mut notes = shot.notes().iter();
    let start = notes.rposition(|(_, node, note)| *node == clerk && note.1 == Step::Begins)?;
    begun_from(shot, clerk, start).pop()
}

/// Returns the requests that `clerk` has begun from the note with the index `start` on.
fn begun_from(shot: &Shot<'_, Isolation>, clerk: NodeId, start: usize) -> Vec<Request> {
    let mut all: Vec<Request> = Vec::new();
    for &(event, _, note) in shot.notes()[start..].iter().filter(|(.., it)| it.0.clerk == clerk) {
        let Note(tx, step) = note;
        if step == Step::Begins {
            all.push(Request::new(tx, event));
        } else if let Some(request) = all.iter_mut().rfind(|it| it.tx.number == tx.number) {
            request.advance(event, note);
        }
    }
    let busy = protocol::clerk(shot.world, clerk).filter(|it| it.is_in_transaction());
    let remembered = busy.map(|it| it.latest.tx.number);
    for request in all.iter_mut().filter(|it| it.is_open() && Some(it.tx.number) != remembered) {
        request.progress = Progress::Forgotten;
    }
    all
}
