//! Follows the requests of free play from the command to the answer, and reports their waits.

use super::TYPICAL_WAIT;
use crate::engine::algorithm::Line;
use crate::engine::log::{Entry, Payload};
use crate::engine::machine::{self, Action, Status, View};
use crate::engine::message::{Command, Note};
use crate::text::{self, Cluster, names};
use crate::{Raft, Replication};
use lesson::live::{EntryId, Journal, ScoredRequest, duration};
use lesson::{Moment, Tone};
use sim::{NodeId, OpId, Span, Time};

const NO_ANSWER: &str = "No answer";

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
    /// The requests whose entries were overwritten. Several nodes may lose the same entry.
    overwritten: Vec<OpId>,
    /// Number of requests that were answered.
    pub(crate) answered: u64,
}

impl Requests {
    pub(crate) fn waiting(&self) -> usize {
        self.open.len()
    }

    pub(crate) fn observe(&mut self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (world, since) = (moment.world, moment.step.time);
        if let Some((node, Command::Ask(_) | Command::AskNode(..))) = moment.command()
            && let Some(client) = world.node(node).client().filter(|_| world.is_up(node))
        {
            // A client numbers its requests in the order of its queue.
            let op = OpId { node, number: client.sequence + client.queue.len() as u32 };
            self.open.push(OpenRequest { op, entry: journal.action_entry(), since, tries: 1 });
            let ahead = client.queue.iter().rev().nth(1).copied();
            if let Some(ahead) = ahead.or(client.open.map(|it| it.ask)) {
                journal.set_pending(
                    journal.action_entry(),
                    &format!("Queued behind {}", describe(ahead)),
                );
            }
        }
        for (by, note) in moment.notes() {
            match note {
                Note::Asked { op, .. } => match self.position(*op) {
                    Some(node) => journal.set_pending(self.open[node].entry, NO_ANSWER),
                    None => self.open.push(OpenRequest { op: *op, entry: None, since, tries: 1 }),
                },
                Note::TakesUp { request, index } => {
                    self.tell_append(moment, by, (request, *index), journal)
                }
                Note::Cut { from, entries } if moment.protocol.preserves_committed_entries() => {
                    (*from..).zip(entries).for_each(|it| self.tell_overwrite(by, it, journal));
                }
                Note::AsksAgain { op, .. } => {
                    if let Some(node) = self.position(*op) {
                        self.open[node].tries += 1;
                    }
                }
                Note::Answered { op, ask, view } => self.finish(moment, *op, (*ask, view), journal),
                Note::Contradicted { first, view, .. } => {
                    let (one, other) =
                        (first.describe_difference(view), view.describe_difference(first));
                    let reason = format!("One node reports {one}, and another reports {other}.");
                    journal.add_incident("Two nodes gave different answers.", &reason);
                }
                _ => {}
            }
        }
        self.tell_blocked_client(moment, journal);
        self.open.retain(|request| {
            let is_lost = world.slot(request.op.node).status == sim::Status::Down;
            if is_lost {
                journal.add_sentence(request.entry, "Its sender crashed before an answer arrived.");
            }
            !is_lost
        });
    }

    fn position(&self, op: OpId) -> Option<usize> {
        self.open.iter().position(|request| request.op == op)
    }

    fn entry(&self, request: &machine::Request) -> Option<EntryId> {
        self.open[self.position(op_of(request))?].entry
    }

    /// Tells that a client without replication has lost its last chance of an answer.
    fn tell_blocked_client(&self, moment: &Moment<'_, Raft>, journal: &mut Journal) {
        let (raft, world) = (moment.protocol, moment.world);
        let is_unreplicated = raft.replication == Replication::None;
        let Some((from, to, _)) = moment.lost_message().filter(|_| is_unreplicated) else { return };
        let client = from.max(to);
        let mut own = moment.envelopes.iter().filter(|it| it.name.from.max(it.name.to) == client);
        let is_hopeful = own.any(|it| it.status.is_in_flight())
            || raft.listeners(client).any(|it| world.slot(it).status == sim::Status::Paused);
        let Some(open) = self.open.iter().find(|it| it.op.node == client && !is_hopeful) else {
            return;
        };
        let text = "A message was lost. Without replication the sender never retries, so it is \
                    blocked until you crash and restart it.";
        match open.entry {
            Some(entry) => journal.add_sentence(entry, text),
            None => journal.add_incident("A request got no answer.", text),
        }
    }

    /// Tells that a leader without a majority has appended a request.
    fn tell_append(
        &self,
        moment: &Moment<'_, Raft>,
        leader: NodeId,
        (request, index): (&machine::Request, u32),
        journal: &mut Journal,
    ) {
        let (raft, world) = (moment.protocol, moment.world);
        let (voters, reached) = (raft.latest_voters(world), raft.voters_reached(world, leader));
        if raft.replication == Replication::Raft && reached < voters.majority() {
            let (name, share) = (text::node(leader), Cluster::new(voters, raft.nodes).of(reached));
            let text = format!("{name} appended it as entry {index}, but reaches only {share}.");
            journal.add_sentence(self.entry(request), &text);
            journal.set_pending(self.entry(request), NO_ANSWER);
        }
    }

    fn tell_overwrite(&mut self, by: NodeId, (index, lost): (u32, &Entry), journal: &mut Journal) {
        let Payload::Apply(request) = &lost.what else { return };
        if self.overwritten.contains(&op_of(request)) {
            return;
        }
        self.overwritten.push(op_of(request));
        let reason = format!(
            "{} had {} as entry {index}. It was never committed, so a newer log replaced it.",
            text::node(by),
            describe(request.ask)
        );
        journal.add_incident("An entry was overwritten.", &reason);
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
        journal.record_request(ScoredRequest { wait, is_bad: tries > 1 });
        journal.set_score(TYPICAL_WAIT, journal.median_wait(), Tone::Plain);
        let outcome = answer(moment.protocol, (ask, view), wait, tries);
        if entry.is_none() && tries > 1 {
            journal.add_incident("A sensor had to retry a request.", &outcome);
        }
        journal.add_sentence(entry, &outcome);
    }
}

/// Names a request inside a sentence: "71 °C", "the alert".
fn describe(ask: Action) -> String {
    match ask {
        Action::Reading(..) => names::request(ask).replace(' ', "\u{a0}"),
        _ => format!("the {}", names::request(ask).to_lowercase()),
    }
}

fn op_of(request: &machine::Request) -> OpId {
    OpId { node: request.client, number: request.sequence }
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
