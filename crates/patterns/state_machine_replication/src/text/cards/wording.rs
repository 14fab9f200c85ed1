//! The text of the nodes' cards in the inspector and the ring view, and of their badges and bars in
//! the diagram. The range of the temperature gauge is here too.

use crate::engine::log::{Entry, Log, Payload, Position};
use crate::engine::machine::{QUANTITIES, Quantity, Status, View};
use crate::engine::state::{Client, Subscriber};
use crate::engine::voters::MembershipStatus;
use crate::text::{entries, letter, letters, names, node};
use lesson::kit::words::pluralize;
use lesson::{Cell, Durability, Picture};
use sim::{LocalTime, NodeId};

// Row names.

pub(crate) const ROLE: &str = "role";
pub(crate) const VOTERS: &str = "voters";
pub(crate) const TERM: &str = "term";
pub(crate) const VOTE: &str = "vote";
pub(crate) const VOTES: &str = "votes";
pub(crate) const LOG: &str = "log";
pub(crate) const SNAPSHOT: &str = "snapshot";
pub(crate) const LOST_LOG: &str = "lost log";
pub(crate) const MACHINE: &str = "machine";
pub(crate) const READINGS: &str = "readings";
pub(crate) const ALERTS: &str = "alerts applied";
pub(crate) const SESSIONS: &str = "last requests";
pub(crate) const MEMORY: &str = "memory";
pub(crate) const LAST_REQUEST: &str = "last request";
pub(crate) const REQUEST: &str = "request";
pub(crate) const ASKS: &str = "asks";
pub(crate) const STREAM: &str = "event stream";
pub(crate) const NEXT_EVENT: &str = "next event";
pub(crate) const LAST_EVENT: &str = "last event";
pub(crate) const EVENTS: &str = "events";
pub(crate) const LEASE: &str = "lease";
pub(crate) const SUBSCRIBERS: &str = "subscribers";

// Labels that mark positions in a log.

pub(crate) const COMMIT: &str = "commit";
pub(crate) const APPLIED: &str = "applied";
pub(crate) const MATCH: &str = "match";
pub(crate) const NEXT: &str = "next";

// Row values.

pub(crate) const NO_VOTE: &str = "none";
pub(crate) const NO_ANSWER: &str = "–";
pub(crate) const YES: &str = "yes";
pub(crate) const NO: &str = "no";
pub(crate) const GONE: &str = "lost in the crash";
pub(crate) const DAMAGED: &str = "on a damaged disk";
pub(crate) const SUBSCRIBED: &str = "subscribed";
pub(crate) const NOT_SUBSCRIBED: &str = "not subscribed";
pub(crate) const NO_EVENTS: &str = "no events yet";
pub(crate) const WAITS_FOR_REPAIR: &str = "waits for repair";
pub(crate) const UNREADABLE: &str = "log unreadable";
pub(crate) const SHUT_DOWN: &str = names::status(Status::ShutDown);
pub(crate) const ANSWERS_ALONE: &str = "answers reads alone";
pub(crate) const THE_LEASE: &str = "the lease";
pub(crate) const IN_SNAPSHOT: &str = "These entries are in the snapshot.";
pub(crate) const LAST_APPLIED: &str = "The last request of this client that was applied.";

/// The range of the gauge, in degrees Celsius.
const GAUGE_RANGE: [i32; 2] = [0, 120];

/// Returns a gauge of the temperature in a node's replica.
pub(crate) fn gauge(view: &View) -> Picture {
    let [least, most] = GAUGE_RANGE;
    let percent = |value: i32| ((value.clamp(least, most) - least) * 100 / (most - least)) as u8;
    let (quantity, value) = (Quantity::Temperature, view.reading(Quantity::Temperature));
    Picture::Gauge {
        value: percent(value),
        limit: percent(quantity.limit()),
        words: format!("{} {value} {}", quantity.word(), quantity.unit()),
    }
}

// Status lines on the cards.

pub(crate) fn machine(status: Status) -> String {
    format!("machine {status}")
}

pub(crate) fn follows(status: Status, leader: Option<NodeId>) -> String {
    match leader {
        Some(leader) => format!("{status}, follows {}", letter(leader)),
        None => format!("{status}, no leader"),
    }
}

/// Describes a non-voter's membership status. Returns `None` for a voter.
pub(crate) fn membership(membership_status: MembershipStatus) -> Option<&'static str> {
    match membership_status {
        MembershipStatus::Votes => None,
        MembershipStatus::Copies => Some("copies the log"),
        MembershipStatus::StandsBy => Some("stands by"),
        MembershipStatus::Removed => Some("removed"),
    }
}

pub(crate) fn non_voter(status: Status, membership_status: &str) -> String {
    format!("{status}, {membership_status}")
}

pub(crate) fn leads(status: Status) -> String {
    format!("{status}, leads")
}

/// Formats the votes granted and the votes needed for a majority: "2 of 3".
pub(crate) fn vote_count(yes: usize, needed: usize) -> String {
    format!("{yes} of {needed}")
}

pub(crate) fn pre_candidate(votes: &str) -> String {
    format!("would win {votes}")
}

pub(crate) fn candidate(votes: &str) -> String {
    format!("votes {votes}")
}

pub(crate) fn request_status(client: &Client) -> String {
    match (client.open, client.told) {
        (Some(open), _) => format!("waits: {}", open.ask),
        (None, Some(view)) => format!("told: {}", view.status),
        (None, None) => "has asked nothing".to_string(),
    }
}

pub(crate) fn last_event(subscriber: &Subscriber) -> String {
    subscriber.last.map_or("no event yet".to_string(), |item| item.to_string())
}

// Badges: the short labels on nodes.

pub(crate) fn term(term: u32) -> String {
    format!("term {term}")
}

/// A one-word form of [`membership`].
pub(crate) fn membership_badge(membership_status: MembershipStatus) -> Option<&'static str> {
    match membership_status {
        MembershipStatus::Votes => None,
        MembershipStatus::Copies => Some("joining"),
        MembershipStatus::StandsBy => Some("standby"),
        MembershipStatus::Removed => Some("removed"),
    }
}

pub(crate) fn number(number: u32) -> String {
    format!("#{number}")
}

pub(crate) fn event(number: u32) -> String {
    format!("event {number}")
}

// Labels of the bars that show how long a node was in a state.

pub(crate) fn leads_term(term: u32) -> String {
    format!("leads term {term}")
}

pub(crate) fn candidate_in(term: u32) -> String {
    format!("candidate, term {term}")
}

// Values of inspector rows.

/// Formats a lease's expiry time on its holder's clock. The wording has no tense, because the card
/// does not know whether that time has passed.
pub(crate) fn until(end: LocalTime) -> String {
    format!("expiry time {end} on its clock")
}

/// A server's role, for the inspector.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum RoleLabel {
    /// A follower, with its leader if known.
    Follower(Option<NodeId>),
    /// A pre-candidate for this term.
    PreCandidate(u32),
    /// A candidate in this term.
    Candidate(u32),
    /// The leader of this term.
    Leader(u32),
    /// Unable to read its log.
    Halted,
}

pub(crate) fn role(label: RoleLabel) -> String {
    match label {
        RoleLabel::Follower(Some(leader)) => format!("follows {}", node(leader)),
        RoleLabel::Follower(None) => "follows no node".to_string(),
        RoleLabel::PreCandidate(term) => format!("asks whether it could win term {term}"),
        RoleLabel::Candidate(term) => format!("candidate in term {term}"),
        RoleLabel::Leader(term) => leads_term(term),
        RoleLabel::Halted => "cannot read its log and waits for repair".to_string(),
    }
}

/// Summarizes a log: "4 entries, the last of term 2".
pub(crate) fn log(log: &Log) -> String {
    let last = log.last();
    match last.index {
        0 => "empty".to_string(),
        1 => entries(1),
        many => format!("{}, the last of term {}", entries(many as usize), last.term),
    }
}

pub(crate) fn entry(entry: &Entry) -> String {
    match entry.what {
        Payload::Noop => "no-op".to_string(),
        Payload::Apply(request) => request.ask.to_string(),
        Payload::Voters(voters) => format!("voters {}", letters(voters)),
    }
}

/// Returns the cell that stands for all entries in the snapshot.
pub(crate) fn snapshot_cell(index: u32, keep: Durability) -> Cell {
    Cell { keep, about: IN_SNAPSHOT.to_string(), ..Cell::new(format!("≤{index}"), SNAPSHOT) }
}

pub(crate) fn snapshot(base: Position) -> String {
    match base.index {
        1 => format!("entry 1, of term {}", base.term),
        last => format!("entries 1 to {last}, the last of term {}", base.term),
    }
}

pub(crate) fn lost(last: Position) -> String {
    match last.index {
        0 => "it was empty".to_string(),
        index => format!("it ended at {index}, of term {}", last.term),
    }
}

pub(crate) fn slowed_above(quantity: Quantity) -> String {
    format!("The machine is slowed above {} {}.", quantity.limit(), quantity.unit())
}

pub(crate) fn reading(quantity: Quantity, view: &View) -> String {
    format!("{} {}", view.reading(quantity), quantity.unit())
}

pub(crate) fn readings(view: &View) -> String {
    QUANTITIES.map(|quantity| format!("{} {}", quantity.word(), view.reading(quantity))).join(", ")
}

pub(crate) fn clients(count: usize) -> String {
    pluralize(count as u64, "client")
}

pub(crate) fn in_order(count: usize) -> String {
    format!("{count} in order")
}
