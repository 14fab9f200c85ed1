//! The text of a run's messages, timers, commands and notes, such as why a node refuses a vote or a
//! membership change. Also has the short labels (flags) that mark events in the diagram, such as
//! "steps down". The message labels here are for exported files. The page uses those in `names.rs`.

use super::captions::{self, range};
use super::names::{self, nodes};
use super::{entries, letter, letters, node};
use crate::engine::log::Payload;
use crate::engine::machine::{Action, Occurrence, Status};
use crate::engine::message::{ChangeStatus, Command, Item, Message, Note, Source, Timer, Why};
use crate::engine::rules::{Answer, Refusal, Round};
use crate::engine::state::{Health, Subscription};
use crate::engine::voters::Change;
use lesson::kit::words::{english_list, pluralize};
use std::fmt;

/// Requests that a node kept only in memory when it crashed.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Forgotten<'c> {
    /// A leader's queued membership changes.
    Changes(&'c [Change]),
    /// The sequence number of a client's pending request, and the number of requests queued behind
    /// it.
    Requests { open: u32, queued: usize },
}

impl fmt::Display for Forgotten<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Forgotten::Changes([change]) => {
                write!(f, "the queued change to {change}, which must be requested again")
            }
            Forgotten::Changes(changes) => {
                let all: Vec<String> = changes.iter().map(Change::to_string).collect();
                write!(
                    f,
                    "the queued changes to {}, which must be requested again",
                    english_list(&all)
                )
            }
            Forgotten::Requests { open, queued: 0 } => write!(f, "its open request #{open}"),
            Forgotten::Requests { open, queued } => {
                let unsent = pluralize(*queued as u64, "request");
                write!(f, "its open request #{open} and {unsent} that it has not sent")
            }
        }
    }
}

pub(crate) fn crashes_and_forgets(who: &str, forgotten: &Forgotten<'_>) -> String {
    format!("{who} crashes. It forgets {forgotten}.")
}

/// Like `crashes_and_forgets`, for a crash in the middle of a step whose caption is `step`. The
/// crash itself is not mentioned here, because the recorder appends a sentence about it.
pub(crate) fn forgets_in_step(step: &str, forgotten: &Forgotten<'_>) -> String {
    format!("{step} It forgets {forgotten}, because it does not finish this step.")
}

pub(crate) fn unheard_request(number: u32) -> String {
    format!("No node listens to it, so request #{number} is not sent.")
}

/// Returns a short label for `note` in the diagram, or `None` if the note gets no label.
pub(crate) fn flag(note: &Note) -> Option<String> {
    match note {
        Note::Leads { term } => Some(format!("leads term {term}")),
        Note::StepsDown { .. } => Some("steps down".to_string()),
        Note::Machine { status, .. } => Some(status.to_string()),
        Note::Counts { voters } => Some(letters(*voters)),
        _ => None,
    }
}

/// Formats the message's label in exports, where T2 means term 2, and 3@T2 means the entry of term
/// 2 at index 3. The page shows `names::title` instead.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Vote { term, last, round: Round::Pre } => {
                write!(f, "PREVOTE? T{term}, log {last}")
            }
            Message::Vote { term, last, round: Round::Real } => {
                write!(f, "VOTE? T{term}, log {last}")
            }
            Message::Voted { term, answer, round } => {
                let what = if *round == Round::Pre { "PREVOTE" } else { "VOTE" };
                let answer = if *answer == Answer::Yes { "yes" } else { "no" };
                write!(f, "{what} T{term} {answer}")
            }
            Message::Append { term, prev, entries, commit, .. } if entries.is_empty() => {
                write!(f, "HEARTBEAT T{term} after {prev}, commit {commit}")
            }
            Message::Append { term, prev, entries, commit, .. } => {
                write!(f, "APPEND T{term}: {}", prev.index + 1)?;
                if entries.len() > 1 {
                    write!(f, "–{}", prev.index + entries.len() as u32)?;
                }
                write!(f, " after {prev}, commit {commit}")
            }
            Message::Accepted { term, matched, .. } => write!(f, "HAVE T{term}: {matched}"),
            Message::Rejected { term, at, hint, .. } => {
                write!(f, "REJECT T{term}: {at}, try {hint}")
            }
            Message::Install { term, snapshot, .. } => {
                write!(f, "SNAPSHOT T{term}: to {}", snapshot.last)
            }
            Message::Request { sequence, ask } => write!(f, "#{sequence} {ask}"),
            Message::Reply { sequence, view } => write!(f, "#{sequence} state: {}", view.status),
            Message::Redirect { sequence, leader: Some(leader) } => {
                write!(f, "#{sequence}: ask {}", node(*leader))
            }
            Message::Redirect { sequence, leader: None } => write!(f, "#{sequence}: no leader"),
            Message::Publish { first, transitions } if transitions.is_empty() => {
                write!(f, "PUBLISH {first}?")
            }
            Message::Publish { first, transitions } => {
                write!(f, "PUBLISH {first}")?;
                if transitions.len() > 1 {
                    write!(f, "–{}", *first + transitions.len() as u32 - 1)?;
                }
                Ok(())
            }
            Message::Published { next } | Message::Taken { next } => write!(f, "NEXT {next}"),
            Message::Report { .. } => f.write_str("LOG UNREADABLE"),
            Message::Reported { .. } => f.write_str("REPORTED"),
            Message::Subscribe { next } => write!(f, "SUBSCRIBE {next}"),
            Message::Unsubscribe => f.write_str("UNSUBSCRIBE"),
            Message::Event { number, item } => write!(f, "EVENT {number}: {item}"),
            Message::Noted { wants: Subscription::Events } => f.write_str("SUBSCRIBED"),
            Message::Noted { wants: Subscription::Nothing } => f.write_str("UNSUBSCRIBED"),
            Message::Reconfigure { change: Change::Add(id) } => write!(f, "ADD {}", letter(*id)),
            Message::Reconfigure { change: Change::Remove(id) } => {
                write!(f, "REMOVE {}", letter(*id))
            }
        }
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Item::Transition(transition) => transition.status.fmt(f),
            Item::Unreadable(who) => write!(f, "{}'s log is unreadable", node(*who)),
        }
    }
}

impl fmt::Display for Status {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(names::status(*self))
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Reading(quantity, value) => {
                write!(f, "{} {value} {}", quantity.word(), quantity.unit())
            }
            Action::Alert => f.write_str("high temperature alert"),
            Action::Reset => f.write_str("reset"),
            Action::Read => f.write_str("read"),
        }
    }
}

impl fmt::Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Timer::Election => "the election timeout is over",
            Timer::Heartbeat => "time for a heartbeat",
            Timer::Quorum => "time to check that it still reaches a majority",
            Timer::Report => "it still waits for repair",
            Timer::Fail => "the workload plans its crash for now",
            Timer::Retry => "no answer yet",
            Timer::Persist => "still no answer",
            Timer::Subscribe => "no answer from the event stream yet",
            Timer::Redeliver => "time to check for events that are not acknowledged",
        })
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Ask(Action::Read) => f.write_str("check the machine's state"),
            Command::Ask(Action::Reset) => f.write_str("reset the machine"),
            Command::Ask(ask) => ask.fmt(f),
            Command::Subscribe => f.write_str("subscribe to the event stream"),
            Command::Unsubscribe => f.write_str("unsubscribe from the event stream"),
            Command::Damage => f.write_str("the disk with its log is damaged"),
            Command::Repair => f.write_str("it gets a new disk for its log"),
            Command::Reconfigure(change) => change.fmt(f),
            Command::AskNode(action, to) => write!(f, "{action}, for {}", node(*to)),
        }
    }
}

impl fmt::Display for Why {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Why::HigherTerm => f.write_str("there is a later term"),
            Why::Leader(who) => write!(f, "{} leads this term", node(*who)),
            Why::Outvoted => f.write_str("too many nodes have rejected it"),
            Why::NoQuorum => f.write_str("no majority has answered it in time"),
            Why::Removed => f.write_str("it has been removed"),
        }
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::OldTerm => f.write_str("that term is over"),
            Refusal::HearsLeader => f.write_str("it leads or has recently heard from a leader"),
            Refusal::Restarted => {
                f.write_str("it has just restarted, and may have heard a leader before")
            }
            Refusal::Voted(other) => write!(f, "it has voted for {}", node(*other)),
            Refusal::LogBehind => f.write_str("the candidate's log is not up to date"),
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Add(id) => write!(f, "add {}", node(*id)),
            Change::Remove(id) => write!(f, "remove {}", node(*id)),
        }
    }
}

/// Describes what happens to a membership change. In the returned text, "it" is the node that was
/// asked for the change.
fn change_status(change: Change, status: ChangeStatus) -> String {
    let (Change::Add(id) | Change::Remove(id)) = change;
    let who = node(id);
    match (status, change) {
        (ChangeStatus::PassedOn(leader), _) => format!("It asks {} to {change}.", node(leader)),
        (ChangeStatus::NoVotes, _) => "Here no node votes, so nothing changes.".to_string(),
        (ChangeStatus::NoLeader, _) => format!(
            "It is not the leader, so it cannot {change}. That change must be requested again."
        ),
        (ChangeStatus::NotNeeded, Change::Add(_)) => format!(
            "{who} is a voter already, or queued to become one. To add a node, let one stand by in \
             Settings."
        ),
        (ChangeStatus::NotNeeded, Change::Remove(_)) => {
            format!("{who} is not a voter, or its removal is queued already, so nothing changes.")
        }
        (ChangeStatus::LastVoter, _) => {
            format!("Without {who} no voter would be left, so it stays.")
        }
        (ChangeStatus::CopiesFirst, _) => {
            format!("It sends {who} its log. Until {who} has copied it, it does not vote.")
        }
        (ChangeStatus::AfterOwnCommit, _) => {
            format!("It queues the change to {change}: no entry of its own term is committed yet.")
        }
        (ChangeStatus::AfterLastChange, _) => {
            format!("It queues the change to {change}: the previous change is not committed yet.")
        }
        (ChangeStatus::NoProgress, _) => {
            format!("{who} has not copied the log in time, so it is not added.")
        }
        (ChangeStatus::Dropped, _) => format!("It drops {}.", Forgotten::Changes(&[change])),
    }
}

/// Formats a sentence, usually with the announcing node as its subject.
impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Stands { .. }
            | Note::Votes { .. }
            | Note::WouldVote { .. }
            | Note::Refuses { .. }
            | Note::Leads { .. }
            | Note::Follows { .. }
            | Note::StepsDown { .. }
            | Note::SplitVote { .. } => self.fmt_election(f),
            Note::Logged { .. }
            | Note::Cut { .. }
            | Note::Saved { .. }
            | Note::Mismatch { .. }
            | Note::Committed { .. }
            | Note::Applied { .. }
            | Note::Machine { .. }
            | Note::Snapshot { .. }
            | Note::Installed { .. } => self.fmt_log(f),
            Note::Back { .. }
            | Note::Unreadable { .. }
            | Note::Damaged
            | Note::Repaired { .. }
            | Note::Restored { .. }
            | Note::Fails => self.fmt_recovery(f),
            Note::Asked { .. }
            | Note::AsksAgain { .. }
            | Note::Redirected { .. }
            | Note::Answered { .. }
            | Note::Contradicted { .. } => self.fmt_client(f),
            Note::Counts { voters } => match voters.count() {
                1 => write!(f, "Its only voter is Node {}.", letters(*voters)),
                _ => write!(f, "Its voters are {}.", nodes(*voters)),
            },
            Note::Reconfigures { change, course } => f.write_str(&change_status(*change, *course)),
            _ => self.fmt_service(f),
        }
    }
}

impl Note {
    fn fmt_election(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Stands { term, round: Round::Pre } => {
                write!(f, "It first checks whether a majority would vote for it in term {term}.")
            }
            Note::Stands { term, round: Round::Real } => {
                write!(f, "It becomes a candidate in term {term}.")
            }
            Note::Votes { term, candidate } => {
                write!(f, "It votes for {} in term {term}.", node(*candidate))
            }
            Note::WouldVote { term, candidate } => {
                write!(f, "It would vote for {} in term {term}.", node(*candidate))
            }
            Note::Refuses { why, .. } => write!(f, "It rejects that: {why}."),
            Note::Leads { term } => write!(f, "It now leads term {term}."),
            Note::Follows { leader, .. } => write!(f, "It now follows {}.", node(*leader)),
            Note::StepsDown { term, why } => write!(f, "It steps down from term {term}: {why}."),
            Note::SplitVote { term } => {
                write!(f, "It has not won term {term}.")
            }
            _ => Ok(()),
        }
    }

    fn fmt_log(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Logged { prev, entries }
                if entries.len() == 1 && entries[0].what == Payload::Noop =>
            {
                write!(f, "It appends entry {}, which is empty.", prev.index + 1)
            }
            Note::Logged { prev, entries } => {
                write!(f, "It appends {}.", range(prev.index + 1, entries.len()))
            }
            Note::Cut { from, entries } => {
                write!(f, "It removes {}.", range(*from, entries.len()))
            }
            Note::Saved { term, last, health: Health::Sound } => match last.index {
                0 => write!(f, "It has saved term {term}."),
                index => write!(f, "It has saved term {term} and {}.", range(1, index as usize)),
            },
            Note::Saved { term, health: Health::Damaged, .. } => {
                write!(f, "It has saved term {term}, but its log's disk is damaged.")
            }
            Note::Mismatch { at, .. } => {
                write!(
                    f,
                    "It rejects that, because it lacks entry {} of term {}.",
                    at.index, at.term
                )
            }
            Note::Committed { index, entries, .. } => {
                let count = entries.len().max(1);
                write!(f, "It commits {}.", range(index + 1 - count as u32, count))
            }
            Note::Applied { request, turn: Occurrence::First, .. } => {
                write!(f, "It applies {}.", captions::request(request.ask))
            }
            Note::Applied { index, turn: Occurrence::Again, .. } => {
                write!(f, "It skips entry {index}, a repeat.")
            }
            Note::Machine { status, .. } => f.write_str(match status {
                Status::Running => "It says “running”.",
                Status::Slowed => "It says “slowed”.",
                Status::ShutDown => "It says “shut down”.",
            }),
            Note::Snapshot { last } => {
                write!(f, "A snapshot replaces {}.", range(1, last.index as usize))
            }
            Note::Installed { last } => {
                write!(f, "It installs the state as of entry {}.", last.index)
            }
            _ => Ok(()),
        }
    }

    fn fmt_recovery(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Back { term, entries: count } => {
                write!(
                    f,
                    "It is in term {term}, and finds {} on its disk.",
                    entries(*count as usize)
                )
            }
            Note::Unreadable { lost } => match lost.index {
                0 => f.write_str("It cannot read its log. It waits for repair."),
                index => write!(
                    f,
                    "It cannot read its log, which ended at entry {index}. It waits for repair."
                ),
            },
            Note::Damaged => f.write_str("A node notices that only when it starts."),
            Note::Repaired { lost } if lost.index == 0 => f.write_str("It takes part again."),
            Note::Repaired { lost } => write!(
                f,
                "It rejoins, but may not lead until it has made up for {}.",
                range(1, lost.index as usize)
            ),
            Note::Restored { last } if last.index == 0 => {
                f.write_str("The log that it lost was empty, so it lacks nothing.")
            }
            Note::Restored { last } => {
                write!(f, "It has its log up to entry {} again.", last.index)
            }
            Note::Fails => {
                f.write_str("It is the first leader, whose failure starts the measurement.")
            }
            _ => Ok(()),
        }
    }

    fn fmt_client(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Asked { op, ask } => write!(f, "It sends request #{}: “{ask}”.", op.number),
            Note::AsksAgain { op, node: to } => {
                write!(f, "It sends request #{} again, to {}.", op.number, node(*to))
            }
            Note::Redirected { op, leader: Some(leader) } => write!(
                f,
                "The reply names {} as the leader, so request #{} is sent there.",
                node(*leader),
                op.number
            ),
            Note::Redirected { op, leader: None } => {
                write!(f, "That node knows no leader, so request #{} has to wait.", op.number)
            }
            Note::Answered { ask: Action::Read, view, .. } => {
                write!(f, "The reply says that the machine is {}.", view.status)
            }
            Note::Answered { ask, .. } => {
                write!(f, "The request, {}, is done.", captions::request(*ask))
            }
            Note::Contradicted { first, view, .. } => write!(
                f,
                "This one says “{}”, which contradicts the first reply.",
                view.describe_difference(first)
            ),
            _ => Ok(()),
        }
    }

    fn fmt_service(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::TakesUp { request, index } => {
                write!(f, "It appends {} as entry {index}.", captions::request(request.ask))
            }
            Note::Duplicate { request } => {
                write!(
                    f,
                    "It has already taken request #{}, so it appends nothing.",
                    request.sequence
                )
            }
            // The preceding note already named the applied request.
            Note::Replies { source: Source::Applied, .. } => f.write_str("It answers the client."),
            Note::Replies { request, source: Source::Session } => {
                write!(f, "It answers that {} was applied before.", captions::request(request.ask))
            }
            Note::Reads { .. } => {
                f.write_str("It may answer the read only after a majority confirms that it leads.")
            }
            Note::ReadReplies { index: 0, .. } => {
                f.write_str("It answers the read before it has applied any entry.")
            }
            Note::ReadReplies { index, .. } => {
                write!(f, "It answers the read as of entry {index}.")
            }
            Note::ReadsAlone { left, .. } => {
                write!(
                    f,
                    "It answers at once, because its lease lasts another {left} by its clock."
                )
            }
            Note::Published { number, item: Item::Unreadable(who) } => {
                write!(f, "Event {number}, for the operator: {}'s log is unreadable.", node(*who))
            }
            Note::Published { number, item } => write!(f, "It publishes event {number}: “{item}”."),
            Note::Subscribed { next, .. } => {
                write!(f, "It sends the subscriber events from {next} on.")
            }
            Note::Unsubscribed { .. } => f.write_str("It sends the subscriber no more events."),
            Note::Took { number, item } => write!(f, "Event {number} says “{item}”."),
            _ => Ok(()),
        }
    }
}

/// Returns the verbs with which the sentence for a note says that a message is sent.
pub(crate) fn sending_verbs(note: &Note) -> &'static [&'static str] {
    match note {
        Note::Stands { round: Round::Pre, .. } => &["checks"],
        Note::Reconfigures { course: ChangeStatus::PassedOn(_), .. } => &["asks"],
        Note::Asked { .. }
        | Note::AsksAgain { .. }
        | Note::Subscribed { .. }
        | Note::Reconfigures { course: ChangeStatus::CopiesFirst, .. } => &["sends"],
        Note::Redirected { leader: Some(_), .. } => &["is sent"],
        Note::Replies { .. } | Note::ReadReplies { .. } | Note::ReadsAlone { .. } => &["answers"],
        _ => &[],
    }
}
