//! The outcomes of orders, deliveries and reads.

use super::NOTICED;
use crate::VersionVectors;
use crate::checks::guarantees::shown_at;
use crate::engine::algorithm::Line;
use crate::engine::message::{Command, Note, Read, StoredWrite};
use crate::engine::version::{letter, number, warehouse};
use crate::story::Run;
use crate::story::facts::{news, true_stock};
use crate::text::names::{describe_movement, items};
use lesson::kit::words::capitalize;
use lesson::telling::{DeliveryObstacle, Harm, Outcome, PlannedCommand};
use pieces::causes::{
    because_clause, message_obstacle, messages, obstacle_clause, with_wait_and_holdups,
};
use sim::Time;

pub(super) const BLIND_WRITES: &str =
    "A write ignores the record and starts from the opening stock.";

const UNCHECKED: &str = "A warehouse ships without checking its stock.";

/// A request that becomes due, whether or not its node takes it.
pub(super) struct Request<'r> {
    pub(crate) order: PlannedCommand<'r, VersionVectors>,
    due: Time,
    /// Whether an equal request comes before it.
    is_repeat: bool,
    /// The change in stock, or 0 for a read.
    pub(crate) delta: i64,
}

impl<'r> Request<'r> {
    /// Returns the requests of the script, and then those of the link.
    pub(crate) fn all(run: &Run<'r>) -> Vec<Request<'r>> {
        let mut all: Vec<Request> = Vec::new();
        for order in PlannedCommand::<VersionVectors>::all_as_listed(run.trace) {
            let (Some(due), Some(delta)) = (order.time, delta_of(order.command)) else {
                continue;
            };
            let is_repeat = all.iter().any(|it| it.order.node == order.node && it.delta == delta);
            all.push(Request { order, due, is_repeat, delta });
        }
        all
    }

    pub(crate) fn is_missed(&self) -> bool {
        self.order.intervention.no_effect.is_some() || self.order.event.is_none()
    }

    /// Returns the crash or pause of its node at the time when it is due.
    pub(crate) fn stoppage(&self, run: &Run) -> Option<DeliveryObstacle> {
        run.crash_or_pause(self.order.node, self.order.due_event)
    }

    fn noun(&self) -> String {
        match self.delta {
            0 => "read".to_string(),
            1.. => format!("delivery of {}", self.delta),
            _ => format!("order for {}", -self.delta),
        }
    }

    /// Returns its outcome. It is one of `all`.
    pub(crate) fn outcome(&self, run: &Run, all: &[Request]) -> Outcome {
        let (outcome, cell) = self.result(run, all);
        let next = if self.is_repeat { "next " } else { "" };
        let code = &run.trace.cast[self.order.node.index()].code;
        let subject = capitalize(&format!("{next}{} at {code}", self.noun()));
        let outcome = outcome.row(&self.order.key, &subject, &cell);
        if self.is_missed() {
            outcome
        } else {
            with_wait_and_holdups(run, outcome, self.due, NOTICED)
        }
    }

    /// Returns its outcome without a row, and its cell.
    fn result(&self, run: &Run, all: &[Request]) -> (Outcome, String) {
        let who = run.trace.name(self.order.node);
        // Only the end of the run shows that a paused node never takes it.
        let start = self.order.event.unwrap_or(run.trace.last());
        let told = |event, predicate: &str, cause: &str, cell: &str| {
            (Outcome::new(event, format!("{who} {predicate}.")).because(cause), cell.to_string())
        };
        let failed = |(outcome, cell): (Outcome, String)| (outcome.failed(), cell);
        let stoppage = run.crash_or_pause(self.order.node, start);
        if self.is_missed() && matches!(stoppage, Some(DeliveryObstacle::Paused(_))) {
            let cause = format!("{who} stays paused, and no other warehouse takes over.");
            let predicate = format!("has still not handled the {}", self.noun());
            return failed(told(start, &predicate, &cause, "Still waiting"));
        }
        if self.is_missed() {
            let why = because_clause(run, stoppage.or(self.stoppage(run)), start);
            let cause = format!("The request is not handled{why}. No other warehouse takes over.");
            return failed(told(start, &format!("misses the {}", self.noun()), &cause, "Missed"));
        }
        let Some((event, note)) = self.reply(run, start) else {
            let last = run.trace.last();
            let own = messages(run, last, &|it, _| {
                it.send_event >= start && [it.name.from, it.name.to].contains(&self.order.node)
            });
            let why = because_clause(
                run,
                own.iter().find_map(|it| message_obstacle(run, it.0, last)),
                last,
            );
            let cause = format!("No reply arrives{why}. A clerk never retries.");
            return failed(told(last, "gets no reply", &cause, "No reply"));
        };
        match note {
            Note::TooFew { known, .. } => {
                let since = self.latest_sync(run, event).unwrap_or_default();
                let cause = format!("{who} knows of {}{since}.", items(*known));
                let (outcome, cell) =
                    told(event, &format!("rejects the {}", self.noun()), &cause, "Rejected");
                (outcome.costing(2), cell)
            }
            Note::Said { held } | Note::HasRead { held, .. } => {
                let predicate = format!("reads a stock of {}", held.shows);
                let cell = held.shows.agreed().map_or("Siblings".to_string(), items);
                told(event, &predicate, "A read asks only one warehouse.", &cell)
            }
            _ if self.delta > 0 => {
                let cause = if run.settings.is_enabled(Line::SayWhatYouRead) {
                    "A warehouse records a delivery without asking the others."
                } else {
                    BLIND_WRITES
                };
                told(event, &describe_movement(self.delta), cause, "Recorded")
            }
            _ if true_stock(run, event) < 0 && true_stock(run, run.trace.last()) < 0 => {
                let cause = why_oversold(run, event);
                failed(told(
                    event,
                    "sells an item that does not exist",
                    &cause,
                    "Sold, but no item",
                ))
            }
            _ => {
                let mut cause = why_shipped(run, all, self.due, event);
                cause.extend(self.booking(run, event, note));
                told(event, &describe_movement(self.delta), &cause, "Shipped")
            }
        }
    }

    /// Names the last sync that brings news to its warehouse before `event`.
    fn latest_sync(&self, run: &Run, event: u32) -> Option<String> {
        let sync = news(run).filter(|it| it.node == self.order.node && it.at < event).last()?;
        Some(format!(" after a sync from {}", letter(sync.comparison.from)))
    }

    /// Returns a further sentence with the stock before and after the write of `note`.
    fn booking(&self, run: &Run, event: u32, note: &Note) -> Option<String> {
        let Note::Booked(write) = note else { return None };
        let old =
            run.with_world_before(event, |world| shown_at(run.settings, world, self.order.node));
        let [old, new] = [old.agreed()?, write.held.shows.agreed()?].map(number);
        let since = self.latest_sync(run, event).unwrap_or_default();
        let who = letter(self.order.node);
        Some(format!(" {who}'s record said {old}{since}, and now says {new}."))
    }

    /// Returns the note that ends the request, which its node takes at `start`.
    fn reply<'n>(&self, run: &Run<'n>, start: u32) -> Option<(u32, &'n Note)> {
        let mut notes = run.notes(start).iter().filter(|(_, id, _)| *id == self.order.node);
        let (.., first) = notes.clone().next()?;
        let (event, _, note) = notes.find(|(.., note)| match first {
            _ if self.delta == 0 => matches!(note, Note::Said { .. } | Note::HasRead { .. }),
            Note::Sends { op: sent, .. } => {
                matches!(note, Note::Confirmed { op, .. } if op == sent)
            }
            _ => true,
        })?;
        Some((*event, note))
    }
}

fn delta_of(command: &Command) -> Option<i64> {
    match *command {
        Command::Receive(delta) | Command::Book(_, delta) => Some(delta),
        Command::Ship(amount) => Some(-amount),
        Command::Read | Command::Look(_) => Some(0),
        _ => None,
    }
}

fn why_shipped(run: &Run, all: &[Request], due: Time, event: u32) -> String {
    let left = true_stock(run, run.trace.last());
    let mut missed = all.iter().filter(|other| other.is_missed() && other.due < due);
    let rival = missed.find(|other| other.delta < 0 && left + other.delta < 0);
    match rival.and_then(|rival| rival.stoppage(run)) {
        Some(stoppage) => format!(
            "The stock is enough only because {} and has not shipped an earlier order.",
            obstacle_clause(run, stoppage, event)
        ),
        None if !run.settings.is_enabled(Line::CheckStock) => UNCHECKED.to_string(),
        None if !run.settings.is_enabled(Line::SayWhatYouRead) => BLIND_WRITES.to_string(),
        None => "A warehouse checks only its own record, and does not ask the others.".to_string(),
    }
}

/// Explains the latest write up to `event`, which sells more than there is.
fn why_oversold(run: &Run, event: u32) -> String {
    let latest = run.notes(0).iter().rev().find_map(|(at, _, note)| match note {
        Note::Booked(write) if *at <= event => Some((*at, write)),
        _ => None,
    });
    let Some((at, StoredWrite { held, dot, read, .. })) = latest else { return String::new() };
    let is_known = held.shows.agreed().is_some_and(|stock| stock < 0);
    let is_behind =
        !run.with_world_before(at, |world| world.history().has_seen_all(dot.participant));
    if is_known && !run.settings.is_enabled(Line::CheckStock) {
        UNCHECKED.to_string()
    } else if !run.settings.is_enabled(Line::CheckStock) {
        format!("{UNCHECKED} A check would not help, because its record is too high.")
    } else if is_behind && *read == Read::Nothing {
        format!("{} has not heard of an earlier change.", warehouse(dot.participant))
    } else if is_behind {
        format!(
            "{} checks only its own record, which lacks an earlier change.",
            warehouse(dot.participant)
        )
    } else if *read == Read::Nothing {
        BLIND_WRITES.to_string()
    } else {
        "The sale relies on a stock that is too high.".to_string()
    }
}

/// Counts the orders and deliveries that fail, and tells the last of them.
pub(super) fn summary(run: &Run, all: &[Request]) -> Outcome {
    let mut failed = 0;
    let mut cause = "No warehouse needs another for its own requests.".to_string();
    for request in all.iter().filter(|request| request.delta != 0) {
        let (outcome, _) = request.result(run, all);
        if outcome.harm != Harm::default() {
            failed += 1;
            cause = format!("{} {}", outcome.result, outcome.cause);
        }
    }
    let result = match failed {
        0 => "Every order and delivery succeeds.".to_string(),
        1 => "One request fails.".to_string(),
        _ => format!("In all, {failed} requests fail."),
    };
    let outcome = Outcome::new(run.trace.last(), result).because(cause);
    outcome.row("failed", "Failed requests", &failed.to_string()).failed_results(failed)
}
