//! The messages, timers and notes, each with its wording.

use super::ballot::{Ballot, Car, Paint, Vote, for_car};
use lesson::Tone;
use pieces::{MessageKind, NoteKind, answer, describe, fact, request};
use sim::{NodeId, OpId};
use std::fmt::{self, Display};

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// Phase 1a.
    Prepare(Ballot),
    /// Phase 1b, with the acceptor's report: the last vote that it has accepted.
    Promise(Ballot, Option<Vote>),
    /// Phase 2a.
    Accept(Vote),
    /// Phase 2b.
    Accepted(Vote),
    /// The acceptor has promised the ballot with this higher number.
    Reject(Ballot, u32),
}

describe! {
    impl Message as MessageKind {
        Message::Prepare(ballot) => request("Prepare", 8), "Prepare {ballot}";
        Message::Promise(ballot, None) => answer("Promise", 8), "Promise {ballot} (no color)";
        Message::Promise(ballot, Some(vote)) => answer("Promise", 16), "Promise {ballot} ({vote})";
        Message::Accept(Vote { ballot, color }) => request("Accept", 12),
            "Accept {ballot} ({color})";
        Message::Accepted(Vote { ballot, color }) => answer("Accepted", 12),
            "Accepted {ballot} ({color})";
        Message::Reject(ballot, promised) => answer("Reject", 12),
            "Reject {ballot} (promised {promised})";
    }
}

impl Message {
    pub(crate) fn ballot(self) -> Ballot {
        match self {
            Message::Prepare(ballot) | Message::Promise(ballot, _) | Message::Reject(ballot, _) => {
                ballot
            }
            Message::Accept(vote) | Message::Accepted(vote) => vote.ballot,
        }
    }

    /// Returns the vote that it proposes, confirms or reports.
    pub(crate) fn vote(self) -> Option<Vote> {
        match self {
            Message::Prepare(_) | Message::Reject(..) => None,
            Message::Promise(_, report) => report,
            Message::Accept(vote) | Message::Accepted(vote) => Some(vote),
        }
    }
}

#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    Timeout(Car),
    Backoff(Car),
}

impl Display for Timer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Timer::Timeout(car) => write!(f, "its attempt{} has timed out", for_car(car)),
            Timer::Backoff(car) => write!(f, "its backoff{} is over", for_car(car)),
        }
    }
}

/// A Promise or an Accepted that a proposer has counted.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Reply {
    pub(crate) from: NodeId,
    pub(crate) vote: Option<Vote>,
}

/// An event that a node reports, for the captions, the guarantees and the scene.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Note {
    // At a proposer
    Proposes(OpId, Paint),
    Busy,
    AlreadyPainted,
    /// A ballot starts, and this is the robot's own color.
    Started(Ballot, Paint),
    /// The number is that of the promises so far.
    CountedPromise(Ballot, Reply, u16),
    /// The number is that of the replies so far with the same color.
    CountedAccepted(Ballot, Reply, u16),
    Outdated,
    Repeated,
    /// The promises report both colors, and this report prevails.
    Compared(Vote),
    /// The ballot takes the color of this report, which differs from the robot's own.
    Adopted(Ballot, Vote),
    Asked(Vote),
    Painted(Vote),
    Abandoned(Ballot),
    BacksOff,
    GaveUp(Ballot),
    ForgotBallots,

    // At an acceptor
    Promised(Ballot),
    Accepted(Vote),
    /// The new vote replaces one of this other color.
    Overwrote(Paint),
    /// The number is that of the promised ballot.
    Rejected(Message, u32),
    ForgotPromises,
    ForgotVotes,
}

describe! {
    impl Note as NoteKind with captions {
        Note::Proposes(request, color) => fact("proposes").begins(request),
            "It plans {color}.";
        Note::Busy => fact("ignored"), "It ignores this, because it is still busy with that car.";
        Note::AlreadyPainted => fact("ignored"),
            "It ignores this, because it has already painted that car.";
        Note::Started(ballot, _) => fact("started").sending(&["sends"]),
            "It starts ballot {ballot} and sends Prepare to every acceptor.";
        Note::CountedPromise(..) | Note::CountedAccepted(..) => fact("counted"),
            "That makes a quorum.";
        Note::Outdated => fact("outdated"), "It no longer waits for this reply, so it ignores it.";
        Note::Repeated => fact("repeated"), "It has already counted this acceptor.";
        Note::Compared(report) => fact("compared").flag("compares", Tone::Plain),
            "Reports differ, and ballot {} prevails.", report.ballot.number;
        Note::Adopted(_, report) => fact("adopted").flag("adopts", Tone::Good),
            "It adopts the reported {}.", report.color;
        Note::Asked(vote) => fact("asked").sending(&["sends"]),
            "It sends Accept with {}.", vote.color;
        Note::Painted(Vote { ballot, color }) =>
            fact("painted").completes(ballot.request()).flag("paints", Tone::Plain),
            "It paints its half {color}.";
        Note::Abandoned(ballot) => fact("abandoned"), "It abandons ballot {}.", ballot.number;
        Note::BacksOff => fact("backs-off").flag("backs off", Tone::Plain),
            "It waits a random time before its next try.";
        Note::GaveUp(ballot) =>
            fact("gave-up").completes(ballot.request()).flag("gives up", Tone::Bad),
            "That was its last try, so it gives up.";
        Note::ForgotBallots => fact("forgot").flag("forgets", Tone::Bad),
            "It has forgotten which ballots it used.";
        Note::Promised(ballot) => fact("promised").sending(&["replies"]),
            "It promises ballot {}, and replies with the color it holds, if any.", ballot.number;
        Note::Accepted(vote) =>
            fact("accepted").sending(&["replies"]).flag(vote.color.name(), Tone::Plain),
            "It accepts {vote}.";
        Note::Overwrote(color) => fact("overwrote").flag("overwrites", Tone::Warn),
            "That overwrites {color}.";
        Note::Rejected(message, promised) => fact("rejected").flag("rejects", Tone::Warn),
            "It rejects the {}, because it has promised ballot {promised}.",
            message.describe().name;
        Note::ForgotPromises => fact("forgot").flag("forgets", Tone::Bad),
            "It has forgotten what it promised.";
        Note::ForgotVotes => fact("forgot").flag("forgets", Tone::Bad),
            "It has forgotten what it accepted.";
    }
}
