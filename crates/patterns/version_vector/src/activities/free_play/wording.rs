//! The feed of free play: the titles of the learner's commands, the outcomes of actions, and the
//! reasons for incidents.

use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Note, Read, RecordSummary, ShownStock, StoredWrite};
use crate::engine::version::{Writer, dotted, letter, number, warehouse};
use crate::text::names::items;
use crate::{Resolve, Scheme, VersionVectors};
use lesson::live::{ScoreSpec, TryThisTask, duration};
use sim::fault::{Fault, MessageFault};
use sim::{Dot, NodeId, Span};

pub(crate) const TRUE_STOCK: ScoreSpec = ScoreSpec { id: "stock", label: "True stock" };
pub(crate) const SHOWN: ScoreSpec = ScoreSpec { id: "shown", label: "Stock shown" };
pub(crate) const CONFLICTS: ScoreSpec = ScoreSpec { id: "conflicts", label: "Conflicts" };
pub(crate) const LOST: ScoreSpec = ScoreSpec { id: "lost", label: "Writes lost" };
/// The size of the vectors or the timestamp in the largest record.
pub(crate) const METADATA: ScoreSpec = ScoreSpec { id: "metadata", label: "Metadata bytes" };

pub(crate) const CAUSE_CONFLICT: TryThisTask = TryThisTask {
    id: "conflict",
    title: "Cause a conflict",
    hint: "With Clerks at 0, receive items at one warehouse, and ship from another before they \
        sync. Then wait for the sync.",
};
pub(crate) const OVERSELL: TryThisTask = TryThisTask {
    id: "oversell",
    title: "Ship more items than there are",
    hint: "With Clerks at 0 and an Opening stock of 100, ship three times in quick succession. \
        Each warehouse checks only its own copy.",
};
pub(crate) const LOSE_WRITE: TryThisTask = TryThisTask {
    id: "lose",
    title: "Lose a write by switching to timestamps",
    hint: "Cause a conflict, then set Versions by to Timestamp. Your actions are replayed.",
};

pub(crate) const TRAFFIC: &str =
    "About every {}, a warehouse ships 10 items, or restocks if it runs low.";
pub(crate) const TRAFFIC_WITH_CLERKS: &str =
    "About every {}, a warehouse or a clerk ships or restocks 10 items. A clerk reads first.";
pub(crate) const NEEDS_PERSON: &str = "A conflict needs a person.";
pub(crate) const HOW_TO_DECIDE: &str =
    "A warehouse with siblings has no single stock to build on until you merge them or keep one.";
pub(crate) const UNDECIDED: &str = "Siblings have been waiting";
pub(crate) const DECIDED: &str = "Every warehouse has a single stock again.";
pub(crate) const SPREADING: &str = "Waiting to reach every warehouse";
pub(crate) const IN_FLIGHT: &str = "On its way";
pub(crate) const NO_SYNC: &str = "Periodic syncs are off, so click a connection to send a record.";
pub(crate) const NOTHING_MISSED: &str = "No warehouse has any writes to catch up on.";
pub(crate) const OVERWRITTEN: &str = "This write was overwritten, so it is lost.";
pub(crate) const SOME_OVERWRITTEN: &str =
    "The warehouses synced again, but a write was overwritten.";
pub(crate) const THIS_WRITE: &str = "this write";
pub(crate) const BACKLOG: &str = "the writes that they missed";
pub(crate) const REJECTED: &str = "A shipment was rejected.";
pub(crate) const WRITE_LOST: &str = "A write was lost.";
pub(crate) const OVERSOLD: &str = "More items were shipped than there were.";
pub(crate) const WRONG_STOCK: &str = "The records agree on a wrong stock.";

pub(crate) fn greeting(lesson: &VersionVectors) -> String {
    let syncs = lesson.sync_period().map_or(String::new(), |period| {
        format!(" About every {}, each passes on its changes.", duration(period))
    });
    let clerks = match (lesson.scheme, lesson.clerks) {
        (Scheme::Dotted, 0) => " Dots matter when writers share a warehouse, so set Clerks to 2.",
        (_, 0) => "",
        _ => " A clerk reads the stock and then writes, and another write can come in between.",
    };
    let opening = items(lesson.opening);
    format!("Each keeps its own copy of the total stock, which starts at {opening}.{syncs}{clerks}")
}

/// Returns the title of a command, which follows "You".
pub(crate) fn title(who: Writer, command: &Command) -> String {
    match *command {
        Command::Receive(count) => format!("received {} at {who}", items(count)),
        Command::Ship(count) => format!("ordered {} from {who}", items(count)),
        Command::Read => format!("read the record at {who}"),
        Command::Sync => format!("made {who} sync"),
        Command::Pick(dot) => format!("picked sibling {} at {who}", dotted(dot)),
        Command::Merge => format!("merged the siblings at {who}"),
        Command::Count(stock) => format!("entered a count of {} at {who}", items(stock)),
        Command::Look(at) => format!("had {who} read the record at {}", warehouse(at)),
        Command::Book(at, delta) => {
            let verb = if delta < 0 { "ship" } else { "receive" };
            format!("had {who} {verb} {} through {}", items(delta.abs()), warehouse(at))
        }
        Command::Forget => format!("made {who} forget the last read"),
    }
}

/// Explains what a fault means for the workers. Returns `None` for a repair.
pub(crate) fn fault(lesson: &VersionVectors, fault: &Fault) -> Option<&'static str> {
    Some(match fault {
        Fault::Restart(_) | Fault::Resume(_) | Fault::Heal => return None,
        Fault::Crash(id) if id.0 >= lesson.warehouses => "The clerk forgets the last read.",
        Fault::Crash(_) => "It cannot receive or ship now, but its record is safe on its disk.",
        Fault::CrashAfter(..) => "Some of its next messages may never be sent.",
        Fault::Pause(_) => "Its orders and messages wait until it resumes.",
        Fault::Cut(_) => "Running warehouses still receive and ship, but no sync crosses the cut.",
        Fault::Clock(..) if lesson.scheme == Scheme::LastWriterWins => {
            "Timestamps decide which version wins, so a wrong clock can change the winner."
        }
        Fault::Clock(..) => "Version vectors count writes, so comparing them needs no clock.",
        Fault::Disk(..) => "Warehouses do not wait for their disks here, so nothing changes.",
    })
}

pub(crate) fn message_fault(to: Writer, fate: MessageFault) -> String {
    match fate {
        MessageFault::Drop => format!("{to} never gets this message."),
        MessageFault::Duplicate => format!("A second one is on its way to {to}."),
        MessageFault::Hold => format!("{to} does not get it until you release it."),
        MessageFault::Deliver => format!("It reaches {to} without further delay."),
        MessageFault::Delay(span) => format!("It is now due at {to} in {}.", duration(span)),
    }
}

pub(crate) fn message_lost(to: Writer) -> String {
    format!("The message to {to} was lost.")
}

pub(crate) fn no_effect(to: Writer) -> String {
    format!("The message reached {to}, but changed nothing.")
}

pub(crate) fn arrived(at: Writer, note: &Note) -> String {
    let note = note.to_string();
    match note.strip_prefix("It ") {
        Some(rest) => format!("{at} {rest}"),
        None => format!("The message reached {at}. {note}"),
    }
}

pub(crate) fn unreachable(who: Writer) -> String {
    let device = if matches!(who, Writer::Clerk(_)) { "'s computer" } else { "" };
    format!("{who}{device} is down, so nothing happened.")
}

pub(crate) fn too_few(who: Writer, asked: i64, known: i64) -> String {
    format!(
        "{who} rejected the order for {asked}, because it goes by a stock of {}.",
        number(known)
    )
}

/// Explains a write whose author names no version that it has read.
pub(crate) fn blind(lesson: &VersionVectors, by: Writer) -> String {
    let start = format!("starts from the opening stock of {}", number(lesson.opening));
    if lesson.is_enabled(Line::SayWhatYouRead) {
        format!("{by} has read no single stock to build on, so this write {start}.")
    } else {
        format!("This write carries no context, so it {start}.")
    }
}

/// Reports that a write has become a sibling at the warehouse that stored it.
pub(crate) fn beside_sibling(write: &StoredWrite) -> String {
    let (at, held) = (warehouse(write.dot.participant), &write.held);
    format!("{at} keeps it as one of {} siblings, and shows {}.", held.dots.len(), held.shows)
}

/// Reports that warehouse `id` compared a write with the concurrent version `other`.
pub(crate) fn conflict(
    lesson: &VersionVectors,
    id: NodeId,
    other: Dot,
    held: &RecordSummary,
) -> String {
    let merges = lesson.resolve == Resolve::MergeMovements
        && lesson.is_enabled(Line::MovementsOnce)
        && lesson.is_enabled(Line::SameForAll);
    let result = match held.shows {
        _ if held.dots.len() < 2 => "does not notice, keeps one version and shows",
        ShownStock::Open(_) => "keeps both until a person decides, and shows",
        ShownStock::One(_) if merges => "counts both and shows",
        ShownStock::One(_) => "keeps both as siblings and shows",
    };
    let (other, at) = (letter(other.participant), warehouse(id));
    format!("It conflicts with another write, made at {other}. {at} {result} {}.", held.shows)
}

/// Reports that every warehouse has `what` after `wait`. `agreed` is their stock, if they all show
/// the same.
pub(crate) fn spread(
    lesson: &VersionVectors,
    (wait, what): (Span, &str),
    agreed: Option<&ShownStock>,
) -> String {
    let all = match lesson.warehouses {
        2 => "both warehouses".to_string(),
        count => format!("all {count} warehouses"),
    };
    let state = agreed.map_or(format!("have {what}"), |it| format!("show {it}"));
    format!("After {}, {all} {state}.", duration(wait))
}

/// Explains the loss of a write in the step that reported `cause`.
pub(crate) fn why_lost(lesson: &VersionVectors, cause: Option<&Note>) -> &'static str {
    let is_unread =
        matches!(cause, Some(Note::Booked(StoredWrite { read: Read::Nothing | Read::Before, .. })));
    match lesson.scheme {
        Scheme::VersionVector if is_unread && lesson.is_enabled(Line::ReplaceWhatWasRead) => {
            "A later write through the same warehouse has a larger vector, although its author had \
             not read this one. Dotted vectors keep both."
        }
        Scheme::LastWriterWins => {
            "The version with the later timestamp won, and did not include it."
        }
        _ => "It was replaced by a version whose author had not read it.",
    }
}

pub(crate) fn why_oversold(lesson: &VersionVectors, id: NodeId, stock: i64) -> String {
    let reason = if lesson.is_enabled(Line::CheckStock) {
        "A shipment is checked against one copy only, which can be stale"
    } else {
        "Shipments are not checked against the stock"
    };
    format!("{} shows {}. {reason}.", warehouse(id), number(stock))
}

pub(crate) fn why_wrong(lesson: &VersionVectors, stock: i64, truth: i64) -> String {
    let picks_one = lesson.scheme != Scheme::LastWriterWins
        && matches!(lesson.resolve, Resolve::Priority | Resolve::KeepHighest);
    let reason =
        if picks_one { " This rule counts the movements of only one sibling." } else { "" };
    let [stock, truth] = [stock, truth].map(number);
    format!("Every warehouse shows {stock}, but the true stock is {truth}.{reason}")
}

/// Formats a range of stocks for the scoreboard: "70" or "60 to 110".
pub(crate) fn range(least: i64, most: i64) -> String {
    if least == most { number(least) } else { format!("{} to {}", number(least), number(most)) }
}
