//! The text of a run's messages, timers, commands and notes, such as why a node refuses a vote or a
//! membership change. Also has the short labels (flags) that mark events in the diagram, such as
//! "steps down". The message labels here are for exported files. The page uses those in `names.rs`.

use super::captions::{self, range};
use super::names::{self, nodes};
use super::{actor, entries, letter, letters, node};
use crate::engine::log::Payload;
use crate::engine::machine::{Action, Occurrence, Status};
use crate::engine::message::{
    ChangeStatus, Command, Item, Message, Note, Snapshot, Source, Timer, Why,
};
use crate::engine::rules::{Answer, Refusal, Round};
use crate::engine::state::{Health, Subscription};
use crate::engine::voters::Change;
use lesson::kit::words::{english_list, pluralize};
use lesson::{Caption, Tone, caption};
use pieces::{MessageKind, NoteKind, answer, describe, fact, question, request};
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

pub(crate) fn crashes_and_forgets(who: Caption, forgotten: &Forgotten<'_>) -> Caption {
    caption!("{who} crashes. It forgets {forgotten}.")
}

/// Like `crashes_and_forgets`, for a crash in the middle of a step whose caption is `step`. The
/// crash itself is not mentioned here, because the recorder appends a sentence about it.
pub(crate) fn forgets_in_step(step: Caption, forgotten: &Forgotten<'_>) -> Caption {
    caption!("{step} It forgets {forgotten}, because it does not finish this step.")
}

pub(crate) fn unheard_request(number: u32) -> Caption {
    caption!("No node listens to it, so request #{number} is not sent.")
}

// The labels in exports, where T2 means term 2, and 3@T2 means the entry of term
// 2 at index 3. The page shows `names::title` instead.
//
// A payload has 4 bytes per index, term or number, 16 per entry, 20 for the machine's view, 24 per
// session, 5 per transition, and 2 for a configuration.
describe! {
    impl Message as MessageKind {
        Message::Vote { term, last, round: Round::Pre } => question("Vote", 8),
            "PREVOTE? T{term}, log {last}";
        Message::Vote { term, last, round: Round::Real } => question("Vote", 8),
            "VOTE? T{term}, log {last}";
        Message::Voted { term, answer: vote, round } => answer("Voted", 1),
            "{} T{term} {}", if round == Round::Pre { "PREVOTE" } else { "VOTE" },
            if vote == Answer::Yes { "yes" } else { "no" };
        Message::Append { term, prev, ref entries, commit, .. } if entries.is_empty() =>
            request("Heartbeat", 16).routine(), "HEARTBEAT T{term} after {prev}, commit {commit}";
        Message::Append { term, prev, ref entries, commit, .. } =>
            request("Append", 16 + 16 * entries.len() as u64),
            "APPEND T{term}: {} after {prev}, commit {commit}",
            numbers(prev.index + 1, entries.len());
        Message::Accepted { term, matched, .. } => answer("Accepted", 8), "HAVE T{term}: {matched}";
        Message::Rejected { term, at, hint, .. } => answer("Rejected", 16),
            "REJECT T{term}: {at}, try {hint}";
        Message::Install { term, ref snapshot, .. } => request("Install", snapshot_bytes(snapshot)),
            "SNAPSHOT T{term}: to {}", snapshot.last;
        Message::Request { sequence, ask } => request("Request", 9), "#{sequence} {ask}";
        Message::Reply { sequence, view } => answer("Reply", 24),
            "#{sequence} state: {}", view.status;
        Message::Redirect { sequence, leader: Some(leader) } => answer("Redirect", 6),
            "#{sequence}: ask {}", node(leader);
        Message::Redirect { sequence, leader: None } => answer("Redirect", 6),
            "#{sequence}: no leader";
        Message::Publish { first, ref transitions } if transitions.is_empty() =>
            request("Publish", 4), "PUBLISH {first}?";
        Message::Publish { first, ref transitions } =>
            request("Publish", 4 + 5 * transitions.len() as u64),
            "PUBLISH {}", numbers(first, transitions.len());
        Message::Published { next } => answer("Published", 4), "NEXT {next}";
        Message::Report { .. } => request("Report", 4), "LOG UNREADABLE";
        Message::Reported { .. } => answer("Reported", 4), "REPORTED";
        Message::Subscribe { next } => question("Subscribe", 4), "SUBSCRIBE {next}";
        Message::Unsubscribe => question("Unsubscribe", 1), "UNSUBSCRIBE";
        Message::Event { number, item } => request("Event", 9), "EVENT {number}: {item}";
        Message::Taken { next } => answer("Taken", 4), "NEXT {next}";
        Message::Noted { wants: Subscription::Events } => answer("Noted", 1), "SUBSCRIBED";
        Message::Noted { wants: Subscription::Nothing } => answer("Noted", 1), "UNSUBSCRIBED";
        Message::Reconfigure { change: Change::Add(id) } => request("Reconfigure", 3),
            "ADD {}", letter(id);
        Message::Reconfigure { change: Change::Remove(id) } => request("Reconfigure", 3),
            "REMOVE {}", letter(id);
    }
}

/// Formats `count` consecutive numbers as `3` or `3–5`.
fn numbers(first: u32, count: usize) -> String {
    if count > 1 { format!("{first}–{}", first + count as u32 - 1) } else { first.to_string() }
}

fn snapshot_bytes(Snapshot { machine, .. }: &Snapshot) -> u64 {
    let voters = if machine.voters.0.is_some() { 2 } else { 0 };
    32 + 24 * machine.sessions.len() as u64 + 5 * machine.transitions.len() as u64 + voters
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
fn change_status(change: Change, status: ChangeStatus) -> Caption {
    let (Change::Add(id) | Change::Remove(id)) = change;
    let who = actor(id);
    match (status, change) {
        (ChangeStatus::PassedOn(leader), _) => caption!("It asks {} to {change}.", actor(leader)),
        (ChangeStatus::NoVotes, _) => caption!("Here no node votes, so nothing changes."),
        (ChangeStatus::NoLeader, _) => caption!(
            "It is not the leader, so it cannot {change}. That change must be requested again."
        ),
        (ChangeStatus::NotNeeded, Change::Add(_)) => caption!(
            "{who} is a voter already, or queued to become one. To add a node, let one stand by in \
             Settings."
        ),
        (ChangeStatus::NotNeeded, Change::Remove(_)) => {
            caption!("{who} is not a voter, or its removal is queued already, so nothing changes.")
        }
        (ChangeStatus::LastVoter, _) => {
            caption!("Without {who} no voter would be left, so it stays.")
        }
        (ChangeStatus::CopiesFirst, _) => {
            caption!(
                "It sends {} its log. Until {who} has copied it, it does not vote.",
                who.clone()
            )
        }
        (ChangeStatus::AfterOwnCommit, _) => {
            caption!("It queues the change to {change}: no entry of its own term is committed yet.")
        }
        (ChangeStatus::AfterLastChange, _) => {
            caption!("It queues the change to {change}: the previous change is not committed yet.")
        }
        (ChangeStatus::NoProgress, _) => {
            caption!("{who} has not copied the log in time, so it is not added.")
        }
        (ChangeStatus::Dropped, _) => caption!("It drops {}.", Forgotten::Changes(&[change])),
    }
}

// A sentence usually has the announcing node as its subject.
describe! {
    impl Note as NoteKind with captions {
        Note::Stands { term, round: Round::Pre } => fact("asks-first").sending(&["checks"]),
            "It first checks whether a majority would vote for it in term {term}.";
        Note::Stands { term, round: Round::Real } => fact("stands"),
            "It becomes a candidate in term {term}.";
        Note::Votes { term, candidate } => fact("votes"),
            "It votes for {} in term {term}.", actor(candidate);
        Note::WouldVote { term, candidate } => fact("would-vote"),
            "It would vote for {} in term {term}.", actor(candidate);
        Note::Refuses { why, .. } => fact("rejects-vote"), "It rejects that: {why}.";
        Note::Leads { term } => fact("leads").flag(format!("leads term {term}"), Tone::Plain),
            "It now leads term {term}.";
        Note::Follows { leader, .. } => fact("follows"), "It now follows {}.", actor(leader);
        Note::StepsDown { term, why } => fact("steps-down").flag("steps down", Tone::Plain),
            "It steps down from term {term}: {why}.";
        Note::SplitVote { term } => fact("wins-nothing"), "It has not won term {term}.";
        Note::Logged { prev, ref entries }
            if entries.len() == 1 && entries[0].what == Payload::Noop => fact("appends"),
            "It appends entry {}, which is empty.", prev.index + 1;
        Note::Logged { prev, ref entries } => fact("appends"),
            "It appends {}.", range(prev.index + 1, entries.len());
        Note::Cut { from, ref entries } => fact("cuts"),
            "It removes {}.", range(from, entries.len());
        Note::Saved { term, last, health: Health::Sound } if last.index == 0 => fact("saves"),
            "It has saved term {term}.";
        Note::Saved { term, last, health: Health::Sound } => fact("saves"),
            "It has saved term {term} and {}.", range(1, last.index as usize);
        Note::Saved { term, health: Health::Damaged, .. } => fact("saves"),
            "It has saved term {term}, but its log's disk is damaged.";
        Note::Mismatch { at, .. } => fact("lacks-entry"),
            "It rejects that, because it lacks entry {} of term {}.", at.index, at.term;
        Note::Committed { index, ref entries, .. } => fact("commits"),
            "It commits {}.", range(index + 1 - entries.len().max(1) as u32, entries.len().max(1));
        Note::Applied { request, turn: Occurrence::First, .. } => fact("applies"),
            "It applies {}.", captions::request(request.ask);
        Note::Applied { index, turn: Occurrence::Again, .. } => fact("skips"),
            "It skips entry {index}, a repeat.";
        Note::Machine { status: status @ Status::Running, .. } =>
            fact("machine-runs").flag(status.to_string(), Tone::Plain), "It says “running”.";
        Note::Machine { status: status @ Status::Slowed, .. } =>
            fact("machine-slows").flag(status.to_string(), Tone::Plain), "It says “slowed”.";
        Note::Machine { status: status @ Status::ShutDown, .. } =>
            fact("machine-stops").flag(status.to_string(), Tone::Plain), "It says “shut down”.";
        Note::Snapshot { last } => fact("takes-snapshot"),
            "A snapshot replaces {}.", range(1, last.index as usize);
        Note::Installed { last } => fact("installs-snapshot"),
            "It installs the state as of entry {}.", last.index;
        Note::Back { term, entries: count } => fact("restarts"),
            "It is in term {term}, and finds {} on its disk.", entries(count as usize);
        Note::Unreadable { lost } if lost.index == 0 => fact("cannot-read-log"),
            "It cannot read its log. It waits for repair.";
        Note::Unreadable { lost } => fact("cannot-read-log"),
            "It cannot read its log, which ended at entry {}. It waits for repair.", lost.index;
        Note::Damaged => fact("disk-breaks"), "A node notices that only when it starts.";
        Note::Repaired { lost } if lost.index == 0 => fact("repaired"), "It takes part again.";
        Note::Repaired { lost } => fact("repaired"),
            "It rejoins, but may not lead until it has made up for {}.",
            range(1, lost.index as usize);
        Note::Restored { last } if last.index == 0 => fact("log-is-complete"),
            "The log that it lost was empty, so it lacks nothing.";
        Note::Restored { last } => fact("log-is-complete"),
            "It has its log up to entry {} again.", last.index;
        Note::Asked { op, ask } => fact(asked_id(ask)).begins(op).sending(&["sends"]),
            "It sends request #{}: “{ask}”.", op.number;
        Note::AsksAgain { op, node: to } => fact("asks-again").sending(&["sends"]),
            "It sends request #{} again, to {}.", op.number, actor(to);
        Note::Redirected { op, leader: Some(leader) } => fact("redirected").sending(&["is sent"]),
            "The reply names {} as the leader, so request #{} is sent there.", actor(leader),
            op.number;
        Note::Redirected { op, leader: None } => fact("redirected"),
            "That node knows no leader, so request #{} has to wait.", op.number;
        Note::TakesUp { request, index } => fact("takes-request"),
            "It appends {} as entry {index}.", captions::request(request.ask);
        Note::Duplicate { request } => fact("has-request"),
            "It has already taken request #{}, so it appends nothing.", request.sequence;
        // The preceding note already named the applied request.
        Note::Replies { source: Source::Applied, .. } => fact("answers").sending(&["answers"]),
            "It answers the client.";
        Note::Replies { request, source: Source::Session } =>
            fact("answers-again").sending(&["answers"]),
            "It answers that {} was applied before.", captions::request(request.ask);
        Note::Reads { .. } => fact("takes-read"),
            "It may answer the read only after a majority confirms that it leads.";
        Note::ReadReplies { index: 0, .. } => fact("answers-read").sending(&["answers"]),
            "It answers the read before it has applied any entry.";
        Note::ReadReplies { index, .. } => fact("answers-read").sending(&["answers"]),
            "It answers the read as of entry {index}.";
        Note::ReadsAlone { left, .. } => fact("answers-alone").sending(&["answers"]),
            "It answers at once, because its lease lasts another {left} by its clock.";
        Note::Answered { op, ask: ask @ Action::Read, view } =>
            fact(answered_id(ask)).completes(op),
            "The reply says that the machine is {}.", view.status;
        Note::Answered { op, ask, .. } => fact(answered_id(ask)).completes(op),
            "The request, {}, is done.", captions::request(ask);
        Note::Contradicted { first, view, .. } => fact("answered-otherwise"),
            "This one says “{}”, which contradicts the first reply.",
            view.describe_difference(&first);
        Note::Published { number, item: Item::Unreadable(who) } => fact("publishes-lost-log"),
            "Event {number}, for the operator: {}'s log is unreadable.", actor(who);
        Note::Published { number, item } => fact("publishes"),
            "It publishes event {number}: “{item}”.";
        Note::Subscribed { next, .. } => fact("subscribes").sending(&["sends"]),
            "It sends the subscriber events from {next} on.";
        Note::Unsubscribed { .. } => fact("unsubscribes"),
            "It sends the subscriber no more events.";
        Note::Took { number, item } => fact("takes-event"), "Event {number} says “{item}”.";
        Note::Fails => fact("fails"),
            "It is the first leader, whose failure starts the measurement.";
        Note::Reconfigures { change, course } => change_kind(course),
            "{}", change_status(change, course);
        Note::Counts { voters } if voters.count() == 1 =>
            fact("changes-voters").flag(letters(voters), Tone::Plain),
            "Its only voter is Node {}.", letters(voters);
        Note::Counts { voters } => fact("changes-voters").flag(letters(voters), Tone::Plain),
            "Its voters are {}.", nodes(voters);
    }
}

fn asked_id(ask: Action) -> &'static str {
    match ask {
        Action::Reading(..) => "sends-reading",
        Action::Alert => "sends-alert",
        Action::Reset => "sends-reset",
        Action::Read => "sends-read",
    }
}

fn answered_id(ask: Action) -> &'static str {
    match ask {
        Action::Reading(..) => "reading-answered",
        Action::Alert => "alert-answered",
        Action::Reset => "reset-answered",
        Action::Read => "read-answered",
    }
}

fn change_kind(course: ChangeStatus) -> NoteKind {
    match course {
        ChangeStatus::PassedOn(_) => fact("passes-change-on").sending(&["asks"]),
        ChangeStatus::NoVotes => fact("has-no-votes"),
        ChangeStatus::NoLeader => fact("knows-no-leader"),
        ChangeStatus::NotNeeded => fact("needs-no-change"),
        ChangeStatus::LastVoter => fact("keeps-last-voter"),
        ChangeStatus::CopiesFirst => fact("sends-log-first").sending(&["sends"]),
        ChangeStatus::AfterOwnCommit => fact("waits-for-own-commit"),
        ChangeStatus::AfterLastChange => fact("waits-for-last-change"),
        ChangeStatus::NoProgress => fact("gives-up-change"),
        ChangeStatus::Dropped => fact("drops-change"),
    }
}
