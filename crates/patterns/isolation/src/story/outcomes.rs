//! Tells what became of each transaction and its customers in any run, and who has no seat.

use super::Run;
use crate::checks::history::Disorder;
use crate::checks::requests::{self, Progress, Request, customers};
use crate::engine::message::Message;
use crate::engine::note::{End, Step};
use crate::engine::protocol::{ANA, BEN, name};
use crate::lesson::pluralize;
use crate::lesson::telling::Outcome;
use crate::run::trace::Ending;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Status};

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    for &clerk in run.settings.0.clerk_ids() {
        let requests = requests::all_of(run.end, clerk);
        all.extend(requests.iter().map(|request| outcome(run, request)));
        // Cy has no part in the scripts.
        if requests.is_empty() && [ANA, BEN].contains(&clerk) {
            let result = format!("{} serves no customers.", name(clerk));
            all.push(Outcome::new(run.trace.last(), result).because(outage(run, clerk)));
        }
    }
    all.extend(overbooking(run));
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

fn outcome(run: &Run, request: &Request) -> Outcome {
    let tx = request.tx;
    let result = match request.progress {
        Progress::Committed if tx.attempt > 1 => format!("{tx} {} on a retry.", work(request)),
        Progress::Committed => format!("{tx} {}.", work(request)),
        Progress::RolledBack => format!("{tx} rolls back."),
        _ if request.is_committed => format!("{tx} {}, but gets no confirmation.", work(request)),
        Progress::Failed => format!("{tx} ends with an error."),
        Progress::TimedOut => format!("{tx} gives up without a reply."),
        Progress::Open | Progress::Retrying | Progress::Forgotten => {
            format!("{tx} never finishes the transaction.")
        }
    };
    Outcome::new(request.event, result).because(cause(run, request))
}

/// Returns the predicate of a sentence about a committed request.
fn work(request: &Request) -> String {
    let sells = format!("sells {}", pluralize(customers(&request.sold), "ticket"));
    let refuses = format!("turns {} away", pluralize(customers(&request.turned_away), "customer"));
    match (request.sold.as_slice(), request.turned_away.as_slice(), request.saved) {
        ([], [], None) => format!("counts {}", pluralize(request.seen.total(), "ticket")),
        ([], [], Some(_)) => "changes the tickets".to_string(),
        (_, [], _) => sells,
        ([], ..) => refuses,
        _ => format!("{sells} and {refuses}"),
    }
}

fn cause(run: &Run, request: &Request) -> String {
    match (request.progress, request.abort) {
        (Progress::Committed | Progress::Failed, Some(cause)) => {
            format!("That follows an abort, because {cause}.")
        }
        (Progress::Committed | Progress::Failed | Progress::RolledBack, _) => String::new(),
        (Progress::Forgotten, _) => format!("{}'s computer crashes.", request.tx),
        (Progress::TimedOut, _) => lost_message(run, request).unwrap_or_default(),
        (Progress::Open | Progress::Retrying, _) => outage(run, request.tx.clerk),
    }
}

/// Tells the last message of `request`, if that was lost.
fn lost_message(run: &Run, request: &Request) -> Option<String> {
    let is_theirs = |message: &Message| {
        let (Message::Statement(id, _) | Message::Reply(id, _)) = message;
        id.tx.request() == request.tx.request()
    };
    let last = run.trace.letters.get(run.end.payloads.iter().rposition(is_theirs)?)?;
    matches!(last.ending, Ending::Lost(..)).then(|| format!("The message {} is lost.", last.label))
}

fn outage(run: &Run, clerk: NodeId) -> String {
    match run.end.status(clerk) {
        Status::Up => String::new(),
        Status::Paused => format!("{}'s computer is paused.", name(clerk)),
        Status::Down => format!("{}'s computer is down.", name(clerk)),
    }
}

fn overbooking(run: &Run) -> Option<Outcome> {
    let history = run.end.world.history();
    let last_commit = run.events(|note| note.1 == Step::Ended(End::Committed)).pop()?;
    let cause = match (history.anomalies.lost_update, &history.anomalies.disorder) {
        (Some(loss), _) => format!("{loss}."),
        (None, Some(Disorder::Cycle(_))) => "A clerk missed another's write.".to_string(),
        (None, _) => String::new(),
    };
    let result = format!("The boat has {} tickets for 6 seats.", history.boat.tickets());
    (history.boat.overbooked() > 0).then(|| Outcome::new(last_commit, result).because(cause))
}
