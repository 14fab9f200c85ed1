//! The results of the sensors' alerts and readings, and of the operator's requests.

use super::causes::{own_setbacks, why_failed, why_late, why_stuck};
use super::{Task, asks_for, is_replicated};
use crate::engine::machine::{Action, Status};
use crate::engine::voters::{Change, Voters};
use crate::lesson::telling::Outcome;
use crate::sim::Span;
use crate::story::Run;
use crate::story::facts::cluster::{nodes_of, until};
use crate::story::facts::requests::{Order, Replies, Request};
use crate::text::{self, names};
use pieces::causes::because;

/// The unit in which the machine's overheating is told. Less than one makes no difference.
const TENTH: Span = Span::ms(100);
/// The shortest wait that makes a reply late.
const LONG_WAIT: Span = Span::ms(500);

pub(super) fn alert(run: &Run, task: &Task) -> Outcome {
    let (order, request) = task;
    let row = |event, result: &str, cell: &str, cause: String| {
        Outcome::new(event, result).because(cause).row(&order.key, "The hot machine", cell)
    };
    let applied = request.and_then(|it| it.applications(run).first().copied());
    let Some((alert, first)) = request.zip(applied) else {
        let (result, cell) = match order.time {
            None => ("No alert is raised.", "No alert"),
            Some(_) => ("The machine overheats, but is never shut down.", "Not shut down"),
        };
        // Without replication, the sensor does not retry, so a loss is final.
        let loss = request.and_then(|it| it.loss(run)).filter(|_| !is_replicated(run));
        return row(loss.map_or(run.trace.last(), |it| it.at), result, cell, why_failed(run, task))
            .failed();
    };
    let node = text::node(first.node);
    if is_replicated(run) && until(&alert.commits(run), first.at + 1).is_empty() {
        let cause = format!("{node} acts on its own log, without waiting for a majority.");
        let result = "The machine overheats, and is shut down by an alert that is not committed.";
        return row(first.at, result, "Stops with no commit", cause).failed();
    }
    let heat = alert.age(run, first.at);
    if heat < TENTH {
        let cause = if is_replicated(run) {
            let copies = nodes_of(run, until(&alert.copies(run), first.at + 1));
            let holders = names::nodes(copies.after(Change::Add(first.node)));
            format!("A majority is enough. When {node} committed the alert, it was on {holders}.")
        } else {
            format!("The alert reaches {node}, which acts alone.")
        };
        return row(first.at, "The machine is shut down promptly.", "Shut down at once", cause);
    }
    let tenths = (heat.0 + TENTH.0 / 2) / TENTH.0;
    let seconds = format!("{}.{}\u{a0}s", tenths / 10, tenths % 10);
    let result = format!("The machine is shut down after about {seconds}.");
    let cause = why_late(run, order, &alert, first.at);
    // The rhythm of the retries alone moves the shutdown by about a tenth.
    row(first.at, &result, &format!("Stops after {seconds}"), cause)
        .compared_as(&tenths.div_ceil(5).to_string())
        .costing(tenths)
}

pub(super) fn operator(run: &Run, task: &Task) -> Outcome {
    let (order, request) = task;
    let subject = if asks_for(order, Action::Read) {
        "The operator’s check"
    } else {
        "The operator’s reset"
    };
    let row = |event, result: &str, cell: &str, cause: String| {
        Outcome::new(event, result).because(cause).row(&order.key, subject, cell)
    };
    if order.time.is_none() {
        return row(order.due, "The operator never asks.", "Not made", why_failed(run, task))
            .failed();
    }
    let Some((read, (at, view))) = request.zip(request.and_then(|it| it.answer(run))) else {
        let event = if request.is_some() { run.trace.last() } else { order.due };
        return row(event, "The operator gets no answer.", "No answer", why_failed(run, task))
            .failed();
    };
    let replies = Replies::find(run, &read).filter(|_| !is_replicated(run));
    if let Some(replies) = replies.as_ref().filter(|it| it.disagree()) {
        let cause = "The nodes do not share their inputs.".to_string();
        return row(replies.at, "The operator gets contradictory answers.", "Two answers", cause)
            .failed();
    }
    let status = names::status(view.status);
    let is_stale = run.end.world.history().calls.is_stale(read.op);
    let (wrongly, told) = if is_stale { ("wrongly ", "Wrongly") } else { ("", "Told") };
    let result = format!("The operator is {wrongly}told that the machine is {status}.");
    if !is_stale && let Some(cause) = lateness(run, task) {
        return row(at, &result, &format!("“{status}”, late"), cause).costing(1);
    }
    let cause = match &replies {
        _ if !is_stale && view.status != Status::ShutDown && view.alerts == 0 => {
            why_no_alert(run, at)
        }
        Some(replies) => why_one_answer(run, &read, replies.running.with(replies.shut_down)),
        None if is_stale => "The answer comes from a node that has fallen behind.".to_string(),
        None => "The leader answers from the entries that it has applied.".to_string(),
    };
    row(replies.map_or(at, |it| it.at), &result, &format!("{told} “{status}”"), cause)
        .failures(usize::from(is_stale))
}

fn why_no_alert(run: &Run, event: u32) -> String {
    let is_due = |it: &Order| asks_for(it, Action::Alert) && it.due < event;
    let alert = run.orders().into_iter().find(is_due);
    let opening = if alert.is_some() { "It overheats, but no" } else { "No" };
    let why = alert.map(|it| why_stuck(run, it.node, event)).unwrap_or_default();
    format!("{opening} alert has taken effect by then{why}.")
}

fn why_one_answer(run: &Run, read: &Request, heard: Voters) -> String {
    let last = run.trace.last();
    let silent = run.settings.servers().find(|id| !heard.has(*id));
    let Some(silent) = silent else { return "Every node gives that answer.".to_string() };
    let obstacle = own_setbacks(run, read, last).pop().or(run.stoppage(silent, last));
    format!("The operator does not hear from every node{}.", because(run, obstacle, last))
}

pub(super) fn readings(run: &Run, tasks: &[Task]) -> Option<Outcome> {
    let answer = |(_, request): &Task| Some(request.as_ref()?.answer(run)?.0);
    let event = tasks.iter().map(|task| answer(task).unwrap_or(run.trace.last())).max()?;
    let confirmed = tasks.iter().filter_map(answer).count();
    let is_repeated = |(_, request): &Task| request.is_some_and(|it| it.tries(run, event) > 1);
    let total = tasks.len();
    let mut result = format!("The sensors get a reply to {confirmed} of {total} readings.");
    let mut cell = format!("{confirmed} of {total} confirmed");
    if tasks.iter().all(|(order, _)| order.time.is_none()) {
        result = "The sensors send no reading.".to_string();
        cell = "None sent".to_string();
    }
    let late: Vec<String> = tasks.iter().filter_map(|task| lateness(run, task)).collect();
    let cause = if let Some(task) = tasks.iter().find(|task| answer(task).is_none()) {
        why_failed(run, task)
    } else if let Some(cause) = late.first() {
        cell = format!("{} of {total} late", late.len());
        result = format!("Every reading is confirmed, but {} only after a long wait.", late.len());
        cause.clone()
    } else if tasks.iter().any(is_repeated) {
        "A sensor without a reply tries other nodes, until it finds a working leader.".to_string()
    } else {
        "No reading has to be repeated.".to_string()
    };
    let outcome = Outcome::new(event, result).because(cause).failures(total - confirmed);
    Some(outcome.costing(late.len() as u64).row("readings", "Sensor readings", &cell))
}

/// Returns why the reply to a request is late, if it is.
fn lateness(run: &Run, (order, request): &Task) -> Option<String> {
    let request = request.as_ref()?;
    let (at, _) = request.answer(run)?;
    (request.age(run, at) >= LONG_WAIT).then(|| why_late(run, order, request, at))
}
