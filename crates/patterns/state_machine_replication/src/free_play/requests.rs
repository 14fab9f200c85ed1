//! Follows the requests of free play from the command to the answer, and reports their waits.

use super::TYPICAL_WAIT;
use crate::algorithm::Line;
use crate::lesson::{Moment, Tone};
use crate::live::{EntryId, Journal, Request, duration};
use crate::machine::{Action, Status, View};
use crate::message::{Command, Note};
use crate::sim::{self, OpId, Span, Time};
use crate::{Raft, Replication};

/// A request that is queued at its client, or that waits for its answer.
#[derive(Clone)]
struct OpenRequest {
    op: OpId,
    /// Its entry in the feed, unless Traffic or the workload sent it.
    entry: Option<EntryId>,
    since: Time,
    /// Number of times that it was sent. Following a redirect does not count.
    tries: u32,
}

#[derive(Clone, Default)]
pub(super) struct Requests {
    open: Vec<OpenRequest>,
    /// Number of requests that were answered.
    pub answered: u64,
}

impl Requests {
    pub fn waiting(&self) -> usize {
        self.open.len()
    }

    pub fn observe(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (world, since) = (moment.world, moment.step.time);
        if let Some((at, Command::Ask(_))) = moment.command()
            && let Some(client) = world.node(at).client().filter(|_| world.is_up(at))
        {
            // A client numbers its requests in the order of its queue.
            let op = OpId { at, number: client.sequence + client.queued().len() as u32 };
            self.open.push(OpenRequest { op, entry: journal.action(), since, tries: 1 });
            journal.pend(journal.action(), "No answer");
        }
        for (_, note) in moment.notes() {
            match note {
                Note::Asked { op, .. } if self.position(*op).is_none() => {
                    self.open.push(OpenRequest { op: *op, entry: None, since, tries: 1 });
                }
                Note::AsksAgain { op, .. } => {
                    if let Some(at) = self.position(*op) {
                        self.open[at].tries += 1;
                    }
                }
                Note::Answered { op, ask, view } => self.finish(moment, *op, (*ask, view), journal),
                Note::Contradicted { first, view, .. } => {
                    let (one, other) =
                        (first.describe_difference(view), view.describe_difference(first));
                    let reason = format!("One node reports {one}, and another reports {other}.");
                    journal.incident("Two nodes gave different answers.", &reason);
                }
                _ => {}
            }
        }
        self.open.retain(|request| {
            let is_lost = world.slot(request.op.at).status == sim::Status::Down;
            if is_lost {
                journal.tell(request.entry, "Its sender crashed before an answer arrived.");
            }
            !is_lost
        });
    }

    fn position(&self, op: OpId) -> Option<usize> {
        self.open.iter().position(|request| request.op == op)
    }

    fn finish(
        &mut self,
        moment: &Moment<'_, Raft>,
        op: OpId,
        (ask, view): (Action, &View),
        journal: &mut Journal,
    ) {
        let Some(at) = self.position(op) else { return };
        let OpenRequest { entry, since, tries, .. } = self.open.remove(at);
        let wait = moment.step.time.since(since);
        self.answered += 1;
        journal.request(Request { wait, is_bad: tries > 1 });
        journal.score(TYPICAL_WAIT, journal.typical_wait(), Tone::Plain);
        let outcome = answer(moment.protocol, (ask, view), wait, tries);
        if entry.is_none() && tries > 1 {
            journal.incident("A sensor had to retry a request.", &outcome);
        }
        journal.tell(entry, &outcome);
    }
}

fn answer(raft: &Raft, (ask, view): (Action, &View), wait: Span, tries: u32) -> String {
    let verb = match raft.replication {
        _ if ask == Action::Read => "Answered",
        Replication::None => "Applied without agreement, and answered",
        Replication::Raft if raft.is_enabled(Line::CommittedOnly) => "Committed and answered",
        Replication::Raft => "Answered",
    };
    let retries = if tries > 1 { format!(", on try {tries}") } else { String::new() };
    let state = match (ask, view.status) {
        (Action::Reading(..), Status::Running) => String::new(),
        (Action::Alert, Status::ShutDown) => {
            " The alert shut the machine down. Click the machine to reset it.".to_string()
        }
        (_, status) => format!(" The answer says that the machine is {status}."),
    };
    format!("{verb} after {}{retries}.{state}", duration(wait))
}
