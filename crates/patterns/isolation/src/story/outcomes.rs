//! Tells what became of each transaction in any run, and how the boat and the ticket office end.

use super::Run;
use super::causes::{cause, trouble};
use crate::checks::requests::{self, Progress, Request, customers};
use crate::engine::commands::Command;
use crate::engine::message::Statement;
use crate::engine::note::{Cause, End, Note, Step};
use crate::engine::protocol::{ANA, BEN, DATABASE, database, name};
use lesson::kit::words::{capitalize, english_list};
use lesson::pluralize;
use lesson::run::trace::{FaultIntervalKind, PlannedIntervention};
use lesson::telling::Outcome;
use pieces::causes::{connection_obstacle, obstacle_clause};
use sim::{NodeId, Span};

/// The change in a wait that customers notice.
const NOTICED: Span = Span::ms(200);

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    let mut writers = Vec::new();
    for &clerk in run.settings.0.clerk_ids() {
        let mut requests = requests::all_of(run.end, clerk);
        // After a restart, the remaining commands of a transaction run as a new one.
        let last = requests.last().map(|request| request.tx);
        requests.retain(|it| {
            it.progress != Progress::Forgotten || it.is_committed || Some(it.tx) == last
        });
        all.extend(requests.iter().zip(1..).map(|(it, number)| transaction(run, it, number)));
        // Cy has no part in the scripts.
        if requests.is_empty() && [ANA, BEN].contains(&clerk) {
            all.push(never_started(run, clerk));
        }
        if requests.iter().any(|request| request.is_committed && request.saved.is_some()) {
            writers.push(name(clerk));
        }
    }
    all.push(boat(run, &writers));
    all.push(next_sale(run));
    all
}

fn with_row(outcome: Outcome, clerk: NodeId, number: u32, cell: &str) -> Outcome {
    let suffix = if number == 1 { String::new() } else { format!(" {number}") };
    let subject = format!("{}'s transaction{suffix}", name(clerk));
    outcome.row(&subject, &subject, cell)
}

/// Returns the commands for `clerk`, including those that it never saw.
fn commands<'r>(run: &Run<'r>, clerk: NodeId) -> impl Iterator<Item = &'r PlannedIntervention> {
    let all = run.orders().into_iter();
    all.filter(move |order| order.node == clerk).map(|order| order.intervention)
}

fn never_started(run: &Run, clerk: NodeId) -> Outcome {
    let event = commands(run, clerk).find_map(|it| it.event).unwrap_or(run.trace.last());
    let outcome = Outcome::new(event, format!("{} serves no customers.", name(clerk)));
    let cause = trouble(run, clerk, event).unwrap_or_default();
    with_row(outcome.because(cause), clerk, 1, "Never starts").failed()
}

fn transaction(run: &Run, request: &Request, number: u32) -> Outcome {
    let tx = request.tx;
    let event = decided(run, request);
    let time = run.trace.record(event).time;
    let ordered = commands(run, tx.clerk).filter_map(|it| it.time).filter(|it| *it <= time).max();
    let retry = if tx.attempt > 1 { " on a retry" } else { "" };
    let (brief, work) = work(request);
    let (cell, predicate) = match request.progress {
        Progress::Committed => (brief, format!("{work}{retry}")),
        Progress::RolledBack => ("Rolls back".into(), "rolls back".into()),
        _ if request.is_committed => {
            ("Commits, unconfirmed".into(), format!("{work}, but gets no confirmation"))
        }
        Progress::Failed => ("Error".into(), "ends with an error".into()),
        Progress::TimedOut => {
            ("Times out".into(), "gives up after 12\u{a0}s without a reply".into())
        }
        Progress::Open | Progress::Retrying | Progress::Forgotten => {
            ("Never finishes".into(), "never finishes the transaction".into())
        }
    };
    // Customers leave as soon as they are turned away, whether or not the clerk commits.
    let has_refused = !request.is_committed && !request.turned_away.is_empty();
    let refusal = if has_refused { "has turned customers away, and " } else { "" };
    let outcome = Outcome::new(event, format!("{tx} {refusal}{predicate}."));
    let has_ended = matches!(request.progress, Progress::Committed | Progress::RolledBack);
    let outcome = with_row(outcome.because(cause(run, request, event)), tx.clerk, number, &cell);
    let wait = time.since(ordered.unwrap_or(time));
    if has_ended { outcome.with_wait(wait, NOTICED) } else { outcome.failed() }
}

/// Returns the last step of `request`, or the later fault that keeps its clerk from finishing it.
fn decided(run: &Run, request: &Request) -> u32 {
    if request.progress == Progress::TimedOut {
        let is_timeout =
            |it: &Note| it.0.request() == request.tx.request() && it.1 == Step::TimedOut;
        return run.events_with_note(is_timeout).pop().unwrap_or(request.event);
    }
    if !request.is_open() && request.progress != Progress::Forgotten {
        return request.event;
    }
    let stops =
        [FaultIntervalKind::Down(request.tx.clerk), FaultIntervalKind::Paused(request.tx.clerk)];
    let stop = run.trace.fault_intervals.iter().rfind(|it| stops.contains(&it.kind));
    stop.map_or(request.event, |stop| stop.start_event.max(request.event))
}

/// Returns the cell of a committed request, and the predicate of a sentence about it.
fn work(request: &Request) -> (String, String) {
    let sold = customers(&request.sold);
    let refused = customers(&request.turned_away);
    let seen = request.seen.total();
    let rewrite = if request.has_overwritten_sale { " and then rewrites that count" } else { "" };
    let sells = format!("sells {}{rewrite}", pluralize(sold, "ticket"));
    let refuses = format!("turns {} away", pluralize(refused, "customer"));
    match (sold, refused, request.saved) {
        (0, 0, None) => (format!("Counts {seen}"), format!("counts {}", pluralize(seen, "ticket"))),
        (0, 0, Some(_)) => ("Commits".into(), "changes the tickets".into()),
        (_, 0, _) => (format!("Sells {}", pluralize(sold, "seat")), sells),
        (0, ..) => (format!("Turns {refused} away"), refuses),
        _ => (format!("Sells {sold} of {}", sold + refused), format!("{sells} and {refuses}")),
    }
}

/// Tells the final number of tickets. `writers` are the clerks who have committed a write.
fn boat(run: &Run, writers: &[&str]) -> Outcome {
    let history = run.end.world.history();
    let is_overbooked = history.boat.overbooked() > 0;
    let cause = match (history.anomalies.lost_update, writers) {
        (Some(loss), _) => {
            format!("{} overwrites {}'s write, a lost update.", loss.then, loss.first)
        }
        (None, []) => "No sale is committed, so 2 seats stay empty.".to_string(),
        (None, [writer]) => match stopped_clerk(run) {
            Some(other) => format!(
                "Only {writer} commits a change to the tickets. {} It is the fault that stops \
                 {}, not the isolation level.",
                trouble(run, other, run.trace.last()).unwrap_or_default(),
                name(other)
            ),
            None => format!("Only {writer} commits a change to the tickets."),
        },
        _ if is_overbooked && history.anomalies.disorder.is_some() => {
            "The clerks miss each other's writes, and still commit.".to_string()
        }
        _ => format!("{} each commit a write.", english_list(writers)),
    };
    let last_commit = run.events_with_note(|note| note.1 == Step::Ended(End::Committed)).pop();
    let event = last_commit.filter(|_| is_overbooked).unwrap_or(run.trace.last());
    let tickets = pluralize(history.boat.tickets(), "ticket");
    let outcome = Outcome::new(event, format!("The boat has {tickets} for 6 seats."));
    let outcome = outcome.failed_results(usize::from(is_overbooked));
    outcome.because(cause).row("boat", "The boat", &format!("{tickets}, 6 seats")).lasting()
}

/// Returns a clerk whom a fault stops before any conflict or a full boat does, and who would not
/// roll back anyway.
fn stopped_clerk(run: &Run) -> Option<NodeId> {
    let is_cut_short = |it: &Request| {
        !it.is_committed
            && it.turned_away.is_empty()
            && matches!(it.abort, None | Some(Cause::Idle))
    };
    let is_stopped = |clerk: &NodeId| {
        let mut orders = run.orders().into_iter().filter(|it| it.node == *clerk);
        // An idle retry hides the conflict that has aborted the first attempt.
        run.events_with_note(|note| note.0.clerk == *clerk && note.1 == Step::Retries).is_empty()
            && requests::all_of(run.end, *clerk).iter().all(is_cut_short)
            && !orders.any(|it| matches!(it.command, Command::Send(Statement::Rollback)))
            && trouble(run, *clerk, run.trace.last()).is_some()
    };
    [ANA, BEN].into_iter().find(is_stopped)
}

/// Tells which clerks could serve another customer.
fn next_sale(run: &Run) -> Outcome {
    let clerks = run.settings.0.clerk_ids();
    let mut obstacles: Vec<String> = clerks.iter().filter_map(|it| obstacle(run, *it)).collect();
    let cell = format!("{} of {}", clerks.len() - obstacles.len(), clerks.len());
    let idle = obstacles.len() as u64;
    obstacles.dedup();
    let cause = if obstacles.is_empty() {
        "Every clerk reaches the database.".to_string()
    } else {
        format!("{}.", capitalize(&english_list(&obstacles)))
    };
    let outcome = Outcome::new(run.trace.last(), format!("In the end, {cell} clerks can work."));
    outcome.because(cause).row("clerks", "Clerks able to work", &cell).costing(idle).lasting()
}

fn obstacle(run: &Run, clerk: NodeId) -> Option<String> {
    let world = run.end.world;
    if let Some(barrier) = connection_obstacle(run, DATABASE, clerk, run.trace.last()) {
        return Some(obstacle_clause(run, barrier, run.trace.last()));
    }
    let holder = database(world).locks.holders.iter().flatten().find(|it| it.clerk != clerk)?;
    Some(format!("{holder}'s lock is never released"))
}
