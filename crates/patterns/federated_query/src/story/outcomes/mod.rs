//! The outcomes of any run: a row for each query and each sale, and one for what later queries
//! would get.

mod later;
mod obstacles;
mod queries;
mod sales;

use super::Run;
use super::facts::first_note;
use crate::Workload;
use crate::engine::cast::MANAGER;
use crate::engine::message::{Command, Note};
use lesson::kit::words::capitalize;
use lesson::telling::{Harm, Outcome};
use pieces::causes::because_clause;
use sim::sorted::sort_by_key;
use sim::{Span, Time};

type Order<'r> = lesson::telling::PlannedCommand<'r, crate::Federation>;

/// The shortest added wait or age that the manager notices.
const NOTICED: Span = Span::ms(300);
const ORDINALS: [&str; 5] = ["first", "second", "third", "fourth", "fifth"];

/// An outcome before it has a subject.
struct Told {
    event: u32,
    /// The rest of a sentence that begins with the request.
    predicate: String,
    cell: String,
    cause: String,
    harm: Harm,
    /// The wait for a reply, if one comes.
    wait: Option<Span>,
}

impl Told {
    /// Creates a wrong or missing result.
    fn new(event: u32, predicate: &str, cell: &str, cause: &str) -> Told {
        let harm = Harm { failed_results: 1, cost: 0 };
        Told {
            event,
            predicate: predicate.into(),
            cell: cell.into(),
            cause: capitalize(cause),
            harm,
            wait: None,
        }
    }

    /// Marks the result as right, at this cost.
    fn right(self, cost: u64) -> Told {
        Told { harm: Harm { failed_results: 0, cost }, ..self }
    }

    fn outcome(self, key: &str, subject: &str) -> Outcome {
        let mut outcome = Outcome::new(self.event, format!("{subject} {}.", self.predicate));
        outcome.harm = self.harm;
        let outcome = outcome.because(self.cause).row(key, subject, &self.cell);
        let Some(wait) = self.wait else { return outcome };
        outcome.with_wait(wait, NOTICED)
    }
}

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    let key = |order: &Order| format!("{:?}", order.intervention.source);
    let asks = commands(run, |it| *it == Command::Ask);
    if run.settings.workload == Workload::Story && asks.len() <= ORDINALS.len() {
        for ((due, order), ordinal) in asks.into_iter().zip(ORDINALS) {
            let told = match taken(run, &order) {
                Ok((event, Note::Asked { op })) => queries::tell(run, op.number, event, due),
                Ok((event, limit)) => queries::no_result(event, &limit.to_string()),
                Err((event, cause)) => queries::no_result(event, &cause),
            };
            all.push((due, told.outcome(&key(&order), &format!("The {ordinal} query"))));
        }
    } else {
        all.push((Time(0), summary(run)));
    }
    for (due, order) in commands(run, |it| matches!(it, Command::Sell(_))) {
        let start = taken(run, &order);
        let which = match &start {
            Ok((_, Note::Sells { shares, symbol, .. })) => format!("of {shares} {symbol} shares"),
            _ => "that the manager has planned".to_string(),
        };
        let mut told = match start {
            Ok((event, note)) => sales::tell(run, note, event, due),
            Err((event, cause)) => sales::no_sale(event, &cause),
        };
        told.predicate = format!("{which} {}", told.predicate);
        all.push((due, told.outcome(&key(&order), "The sale")));
    }
    sort_by_key(&mut all, |(due, _)| *due);
    let mut all: Vec<Outcome> = all.into_iter().map(|(_, outcome)| outcome).collect();
    all.push(later::tell(run).outcome("later", "Later queries").lasting());
    all
}

/// Returns the orders of the wanted commands that become due, each with its time.
fn commands<'r>(run: &Run<'r>, is_wanted: fn(&Command) -> bool) -> Vec<(Time, Order<'r>)> {
    let orders = run.orders().into_iter().filter(|order| is_wanted(order.command));
    orders.filter_map(|order| Some((order.time?, order))).collect()
}

/// Returns the event and the note with which the manager takes `order`, or else when and why not.
fn taken<'r>(run: &Run<'r>, order: &Order) -> Result<(u32, &'r Note), (u32, String)> {
    let start = order.event.filter(|_| order.intervention.no_effect.is_none());
    start.and_then(|event| first_note(run, event, &|_| true)).ok_or_else(|| {
        let event = order.event.unwrap_or(run.trace.last());
        let why = because_clause(run, run.crash_or_pause(MANAGER, order.due_event), event);
        (event, format!("She cannot send it{why}."))
    })
}

/// Counts the queries with a correct result, and explains the last other one.
fn summary(run: &Run) -> Outcome {
    let (mut good, mut total) = (0, 0);
    let mut cause = "Only the queries that her laptop sends are counted.".to_string();
    for (event, _, note) in run.notes(0) {
        let Note::Asked { op } = note else { continue };
        let told = queries::tell(run, op.number, *event, run.trace.record(*event).time);
        total += 1;
        if told.harm == Harm::default() {
            good += 1;
        } else {
            cause = told.cause;
        }
    }
    let cell = format!("{good} of {total}");
    let result = format!("The manager gets a correct result for {cell} queries.");
    Outcome::new(run.trace.last(), result)
        .because(cause)
        .row("queries", "Good results", &cell)
        .failed_results(total - good)
}
