//! Says why a clerk's transaction ends as it does.

use super::Run;
use crate::checks::requests::{Progress, Request};
use crate::engine::algorithm::Line;
use crate::engine::commands::Command;
use crate::engine::message::{Message, Reply, Statement, TxId};
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{ANA, BEN, DATABASE, database, name};
use crate::settings::Level;
use lesson::kit::words::capitalize;
use lesson::run::trace::{self, FaultIntervalKind, MessageOutcome};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{fault_delays, message_obstacle, messages};
use sim::{NodeId, Status, Time};

/// Explains the result that `request` has at `event`: the faults and their effect, in order.
pub(super) fn cause(run: &Run, request: &Request, event: u32) -> String {
    let clerk = request.tx.clerk;
    let own = trouble(run, clerk, event);
    let other = if clerk == ANA { BEN } else { ANA };
    let theirs = || trouble(run, other, event).or_else(|| undone_by_restart(run, other, event));
    let wait = long_wait(run, request);
    let (fault, effect) = match request.progress {
        Progress::RolledBack => (own, "A rollback undoes every write of its transaction.".into()),
        Progress::Committed | Progress::Failed => {
            // Ana goes first, so her trouble can leave the seats to another clerk.
            let has_seats = clerk != ANA && !request.sold.is_empty();
            let is_overbooked = run.end.world.history().boat.overbooked() > 0;
            let is_affected = wait.is_some() || (has_seats && !is_overbooked && do_sales_meet(run));
            let fault =
                theirs().filter(|_| is_affected && (wait.is_some() || own.is_none())).or(own);
            let is_held = !fault_delays(run, Time(0), event).is_empty();
            let lock = || Some(format!("{} {} waits for the lock.", theirs()?, name(clerk)));
            let fault = fault.or_else(|| lock().filter(|_| is_held));
            let fault = fault.or_else(|| earlier_crash(run, request));
            let effect = wait.or_else(|| abort(request));
            (fault, effect.unwrap_or_else(|| count(run, request)))
        }
        _ if own.is_none() && wait.is_some() => {
            (theirs().filter(|_| run.end.world.is_up(DATABASE)), wait.unwrap_or_default())
        }
        _ => (own, leftovers(run, request)),
    };
    let fault = fault.unwrap_or_default();
    if is_troubled_afterward(run, request, event) {
        return format!("{effect} {fault} The COMMIT still succeeds.");
    }
    format!("{fault} {effect}").trim().to_string()
}

/// Whether a committed request meets its first fault only after its last write or refusal.
fn is_troubled_afterward(run: &Run, request: &Request, event: u32) -> bool {
    let tx = request.tx;
    let mut steps =
        run.events_with_note(|it| it.0 == tx && matches!(it.1, Step::Wrote(_) | Step::SoldOut(..)));
    request.progress == Progress::Committed
        && trouble(run, tx.clerk, event).is_some()
        && steps.pop().is_some_and(|last| trouble(run, tx.clerk, last).is_none())
}

/// Tells the faults up to `event` that stop `clerk` or one of its messages.
pub(super) fn trouble(run: &Run, clerk: NodeId, event: u32) -> Option<String> {
    let is_end =
        |note: &Note| note.0.clerk == clerk && matches!(note.1, Step::Committed | Step::RolledBack);
    let event = run.events_with_note(is_end).pop().map_or(event, |end| end.min(event));
    let start = run.orders().iter().find(|it| it.node == clerk)?.due_event;
    let is_awaited =
        |resume| resume < run.trace.last() && run.time_between(resume, resume + 1).0 == 0;
    let begun = run.trace.fault_intervals.iter().filter(|it| it.start_event <= event);
    let stop =
        begun.rev().filter(|it| it.end_event.is_none_or(|end| end > start)).find_map(|interval| {
            let verb = match interval.kind {
                FaultIntervalKind::Down(id) if id == clerk => "crashed",
                FaultIntervalKind::Paused(id)
                    if id == clerk && interval.end_event.is_none_or(is_awaited) =>
                {
                    "paused"
                }
                _ => return None,
            };
            let is_back = interval.end_event.is_some_and(|end| end <= event);
            let sequel = if is_back { " and come back" } else { "" };
            Some(format!("{}'s computer has {verb}{sequel}.", name(clerk)))
        });
    // A stopped clerk no longer waits for a slow message.
    let is_up = run.crash_or_pause(clerk, event).is_none();
    let matters = |it: &trace::Message| is_up || matches!(it.outcome, MessageOutcome::Lost(..));
    let own = messages(run, event.saturating_sub(1), &|it, _| {
        [it.name.from, it.name.to].contains(&clerk) && it.copy_of.is_none() && matters(it)
    });
    let mishaps = own.into_iter().filter_map(|(it, content)| mishap(run, it, *content, event));
    let all: Vec<String> = mishaps.chain(stop).collect();
    (!all.is_empty()).then(|| all.join(" "))
}

fn undone_by_restart(run: &Run, clerk: NodeId, event: u32) -> Option<String> {
    let aborts = run.events_with_note(|it| {
        it.0.clerk == clerk && it.1 == Step::Ended(End::Aborted(Cause::Restart))
    });
    aborts.first().filter(|abort| **abort <= event)?;
    Some(format!("The database's restart undoes {}'s open transaction.", name(clerk)))
}

/// Tells a crash that has aborted an attempt of `request`, unless its latest abort says so.
fn earlier_crash(run: &Run, request: &Request) -> Option<String> {
    let tx = request.tx;
    let aborts = run.events_with_note(|it| {
        it.0.request() == tx.request() && it.1 == Step::Ended(End::Aborted(Cause::Restart))
    });
    let is_untold = !aborts.is_empty() && request.abort != Some(Cause::Restart);
    is_untold.then(|| format!("The database's crash makes {tx} start over."))
}

fn mishap(run: &Run, message: &trace::Message, content: Message, event: u32) -> Option<String> {
    let what = match content {
        Message::Statement(id, Statement::Read(_)) if id.tx.attempt > 1 => {
            format!("the read of {}'s retry", id.tx)
        }
        Message::Statement(id, Statement::Read(_)) => format!("{}'s read", id.tx),
        Message::Statement(id, Statement::Write(..)) => format!("{}'s write", id.tx),
        Message::Statement(id, Statement::Commit) => format!("{}'s COMMIT", id.tx),
        Message::Statement(id, Statement::Rollback) => format!("{}'s ROLLBACK", id.tx),
        Message::Reply(id, Reply::Aborted) => {
            format!("the reply that tells {} of the abort", id.tx)
        }
        Message::Reply(id, _) => format!("a reply to {}", id.tx),
    };
    let fate = match message_obstacle(run, message, event)? {
        DeliveryObstacle::Down(DATABASE) => "arrives while the database is down",
        DeliveryObstacle::Paused(DATABASE) => "waits while the database is paused",
        DeliveryObstacle::Cut(..) => "is lost at the cut",
        DeliveryObstacle::Lost(..) => return Some(format!("The network loses {what}.")),
        DeliveryObstacle::Late(..) if message.held_at.is_some() => "is held back",
        DeliveryObstacle::Late(..) => "is delayed",
        _ => return None,
    };
    Some(capitalize(&format!("{what} {fate}.")))
}

/// Tells a wait for a lock whose holder neither commits nor rolls back.
fn long_wait(run: &Run, request: &Request) -> Option<String> {
    const CRASH: &str = "when the database crashes, so no reply comes";
    let tx = request.tx;
    let (since, holder) = run.find_note_from(0, |note| match note.1 {
        Step::Waits(_, holder) if note.0.request() == tx.request() => Some(holder),
        _ => None,
    })?;
    let sequel = match end_of(run, holder) {
        Some(End::Aborted(Cause::Idle)) => {
            "until the database's idle timeout aborts that transaction"
        }
        Some(End::Aborted(Cause::Restart)) => CRASH,
        Some(_) => return None,
        None if run.end.status(DATABASE) == Status::Down => CRASH,
        None if !run.end.world.is_up(DATABASE) => "when the database pauses, so no reply comes",
        None if run.notes(since).iter().any(|(.., note)| note.1 == Step::Deadlocked) => {
            "in a deadlock, which the database does not break"
        }
        None if run.settings.0.off.intersects(Line::Idle.into()) => {
            "in vain, because the database never aborts a silent transaction"
        }
        None => return None,
    };
    Some(format!("{tx} waits for {holder}'s lock {sequel}."))
}

fn end_of(run: &Run, tx: TxId) -> Option<End> {
    run.notes(0).iter().find_map(|(.., note)| match note.1 {
        Step::Ended(end) if note.0 == tx => Some(end),
        _ => None,
    })
}

fn abort(request: &Request) -> Option<String> {
    let is_full = request.tx.attempt > 1 && !request.turned_away.is_empty();
    let sequel = if is_full { " The retry finds too few seats." } else { "" };
    Some(format!("{}'s attempt is aborted, because {}.{sequel}", request.tx, request.abort?))
}

/// Tells what becomes of a transaction whose clerk never learns of its end.
fn leftovers(run: &Run, request: &Request) -> String {
    let world = run.end.world;
    let mut open = database(world).transactions.open();
    let is_open = open.any(|it| it.id.request() == request.tx.request());
    let text = match request.abort {
        _ if is_open && !world.is_up(DATABASE) => {
            "The transaction stays open, because a stopped database cannot even abort it."
        }
        _ if is_open && run.settings.0.off.intersects(Line::Idle.into()) => {
            "Without the idle timeout, the transaction stays open and keeps any locks."
        }
        _ if request.is_committed && request.saved.is_none() => {
            "The database has committed the transaction, which sells nothing."
        }
        _ if request.is_committed => "The COMMIT has reached the database, so it counts.",
        Some(Cause::Idle) => {
            "After 5\u{a0}s of silence, the database's idle timeout aborts the transaction and \
             frees any locks."
        }
        _ if request.progress == Progress::TimedOut => {
            "“Retry” applies only when the clerk hears of an abort, not when a reply is missing."
        }
        _ => "Without a commit, this clerk sells nothing.",
    };
    text.to_string()
}

/// Whether one clerk's unfinished sale can affect the other's.
fn do_sales_meet(run: &Run) -> bool {
    let mut rows = run.orders().into_iter().filter_map(|it| match it.command {
        Command::Sell(party) => Some(party.row),
        _ => None,
    });
    let is_blind = matches!(run.settings.0.level, Level::ReadCommitted | Level::Snapshot);
    !is_blind || run.settings.0.for_update || rows.next() == rows.next()
}

fn first_writer(run: &Run) -> Option<TxId> {
    let (_, tx) =
        run.find_note_from(0, |note| matches!(note.1, Step::Wrote(_)).then_some(note.0))?;
    Some(tx)
}

/// Tells the count on which a committed transaction has relied.
fn count(run: &Run, request: &Request) -> String {
    let tx = request.tx;
    let anomalies = &run.end.world.history().anomalies;
    if let Some(read) = anomalies.dirty_read.filter(|read| read.then == tx) {
        return format!("{tx} reads {}'s uncommitted write, a dirty read.", read.first);
    }
    if anomalies.lost_update.is_some_and(|loss| loss.then == tx) {
        return format!("Nothing checks whether the row has changed since {tx} read it.");
    }
    if !request.turned_away.is_empty() {
        format!("Too few seats are left when {tx} counts.")
    } else if request.sold.is_empty() {
        format!("The database finds no conflict, so {tx} commits.")
    } else if tx.clerk == BEN && first_writer(run) == Some(tx) {
        "Ana has written no sale yet, so Ben finds the seats free and writes first.".to_string()
    } else if tx.clerk == BEN && run.settings.0.level == Level::Snapshot && !do_sales_meet(run) {
        "Ben's snapshot does not show Ana's sale, so the seats still look free to him.".to_string()
    } else {
        format!("The seats still look free to {tx}, and the database accepts the sale.")
    }
}
