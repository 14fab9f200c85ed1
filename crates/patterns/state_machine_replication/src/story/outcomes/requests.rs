//! The results of the sensors' alerts and readings, and of the operator's requests.

use super::causes::{open_request, why_failed, with_course};
use super::obstacles::{self, told};
use super::{Task, asks_for, is_replicated};
use crate::engine::machine::{Action, Status};
use crate::story::Run;
use crate::story::facts::cluster::{Crash, Step, crashes, holders, until, wins};
use crate::story::facts::requests::{Order, Replies, Request};
use crate::text::{self, names};
use lesson::telling::Outcome;
use pieces::causes::outage;

/// Returns the place of `order` among the equal commands, if there are several.
fn number(run: &Run, order: &Order) -> Option<usize> {
    let mut equal = run.orders();
    equal.retain(|it| it.command == order.command);
    let index = equal.iter().position(|it| it.key == order.key)?;
    (equal.len() > 1).then_some(index + 1)
}

pub(super) fn alert(run: &Run, task: &Task) -> Outcome {
    let (order, request) = task;
    let subject = match number(run, order) {
        Some(number) => format!("Alert {number}, from {}", run.trace.name(order.node)),
        None => "The hot machine".to_string(),
    };
    let row =
        |event, result: &str, cell| Outcome::new(event, result).row(&order.key, &subject, cell);
    let applied = request.and_then(|it| it.applications(run).first().copied());
    let Some((alert, first)) = request.zip(applied) else {
        let (result, cell) = match order.time {
            None => ("No alert is raised.", "No alert"),
            Some(_) => ("The machine overheats, but this alert never stops it.", "Not shut down"),
        };
        // Without replication, the sensor does not retry, so a loss is final.
        let loss = request.and_then(|it| it.loss(run)).filter(|_| !is_replicated(run));
        let event = loss.map_or(run.trace.last(), |it| it.at);
        return row(event, result, cell).because(why_failed(run, task)).failed();
    };
    let node = text::node(first.node);
    if is_replicated(run) && until(&alert.commits(run), first.at + 1).is_empty() {
        let cause = format!("{node} acts on its own log, without waiting for a majority.");
        let result = "The machine overheats, and is shut down by an alert that is not committed.";
        return row(first.at, result, "Stops with no commit").because(cause).failed();
    }
    let plain = match alert.index(run).and_then(|index| holders(run, first, index)) {
        Some(nodes) => {
            let nodes = names::nodes(nodes);
            format!("A majority is enough. {node} commits the alert once it is on {nodes}")
        }
        None => format!("The alert reaches {node}, which acts on it"),
    };
    let plain = survival(run, &alert, first).unwrap_or(plain);
    let outcome = row(first.at, "The machine is shut down.", "Shut down");
    with_course(run, outcome, (order, &alert), &plain)
}

/// Tells how the entry of `alert` outlives its term, if a later leader commits it.
fn survival(run: &Run, alert: &Request, commit: Step) -> Option<String> {
    let append = alert.applied_append(run)?;
    let elections = wins(run, append.at, commit.at);
    let win = elections.last().filter(|win| win.node == commit.node)?;
    let (old, new) = (text::node(append.node), text::node(win.node));
    if win.node == append.node {
        return Some(format!(
            "{old} keeps the alert in its log, and commits it in term {}",
            win.term
        ));
    }
    let ends_term = |it: &Crash| it.node == append.node && (append.at..win.at).contains(&it.at);
    let has_led_again = elections.iter().any(|it| it.node == append.node);
    let has_crashed = crashes(run).iter().any(ends_term) && !has_led_again;
    let end = if has_crashed { "crashed" } else { "was replaced" };
    Some(format!(
        "{old} had sent the alert on before it {end}. The new leader, {new}, has it and commits it"
    ))
}

pub(super) fn operator(run: &Run, task: &Task) -> Outcome {
    let (order, request) = task;
    let kind = if asks_for(order, Action::Read) { "check" } else { "reset" };
    let number = number(run, order).map(|it| format!(" {it}")).unwrap_or_default();
    let subject = format!("The operator’s {kind}{number}");
    let row = |event, result: &str, cell: &str| {
        Outcome::new(event, result).row(&order.key, &subject, cell)
    };
    let Some((read, (at, view))) = request.zip(request.and_then(|it| it.answer(run))) else {
        let event = if request.is_some() { run.trace.last() } else { order.due_event };
        let outcome = match order.time {
            None => row(event, "The operator never asks.", "Not made"),
            Some(_) => row(event, "The operator gets no answer.", "No answer"),
        };
        return outcome.because(why_failed(run, task)).failed();
    };
    let replies = Replies::find(run, &read).filter(|_| !is_replicated(run));
    let at = replies.as_ref().map_or(at, |it| it.at);
    if replies.as_ref().is_some_and(Replies::disagree) {
        let outcome = row(at, "The operator gets contradictory answers.", "Two answers").failed();
        let cause = "The nodes do not share their inputs.";
        return with_course(run, outcome, (order, &read), "").because(cause);
    }
    let status = names::status(view.status);
    let is_stale = run.end.world.history().calls.is_stale(read.op);
    let (wrongly, verb) = if is_stale { ("wrongly ", "Wrongly") } else { ("", "Told") };
    let result = format!("The operator is {wrongly}told that the machine is {status}.");
    let lacks_alert = view.status != Status::ShutDown && view.alerts == 0;
    let is_misled = is_stale || (lacks_alert && due_alert(run, at).is_some());
    let outcome =
        row(at, &result, &format!("{verb} “{status}”")).failed_results(usize::from(is_misled));
    let heard = replies.map(|it| it.running.with(it.shut_down).count());
    let cause = if !is_stale && lacks_alert {
        why_no_alert(run, at, "no alert has gone into this answer")
    } else if heard.is_some_and(|count| count < run.settings.nodes.into()) {
        let last = run.trace.last();
        let why = told(run, ", because ", &obstacles::of_request(run, &read, last), last);
        format!("The operator does not hear from every node{why}.")
    } else if is_stale {
        "The answer comes from a node that has fallen behind.".to_string()
    } else {
        let plain = "The answer reflects every input that has been applied";
        return with_course(run, outcome, (order, &read), plain);
    };
    outcome.because(cause)
}

/// Returns the first alert that is due before `event`.
fn due_alert<'r>(run: &Run<'r>, event: u32) -> Option<Order<'r>> {
    run.orders().into_iter().find(|it| asks_for(it, Action::Alert) && it.due_event < event)
}

/// Explains why no alert has had an effect by `event`. `lack` is the clause that says so.
pub(super) fn why_no_alert(run: &Run, event: u32, lack: &str) -> String {
    let Some(alert) = due_alert(run, event) else {
        return "No sensor has raised an alert by then.".to_string();
    };
    let mut faults = Vec::from_iter(outage(run.trace, alert.node, alert.due_event, event));
    let open = open_request(run, alert.node, event);
    faults.extend(open.iter().flat_map(|it| obstacles::of_request(run, it, event)));
    let why = told(run, ", because ", &faults, event);
    format!("The machine overheats, but {lack}{why}.")
}

/// Sums up the readings. If all are confirmed, the row has the wait and the cause of the slowest.
pub(super) fn readings(run: &Run, tasks: &[Task]) -> Option<Outcome> {
    let answer = |(_, request): &Task| Some(request.as_ref()?.answer(run)?.0);
    let event = tasks.iter().map(|task| answer(task).unwrap_or(run.trace.last())).max()?;
    let confirmed = tasks.iter().filter_map(answer).count();
    let total = tasks.len();
    let noun = if total == 1 { "reading" } else { "readings" };
    let mut outcome =
        Outcome::new(event, format!("Replies confirm {confirmed} of {total} {noun}."))
            .row("readings", "Sensor readings", &format!("{confirmed} of {total} confirmed"))
            .failed_results(total - confirmed);
    let mut failed = tasks.iter().filter(|task| answer(task).is_none());
    if let Some(first) = failed.next() {
        let other = failed.find(|task| task.0.node != first.0.node);
        let mut causes = vec![why_failed(run, first)];
        let has_leader = run.settings.working_leader(run.end.world).is_some();
        causes.extend(other.filter(|_| has_leader).map(|task| why_failed(run, task)));
        causes.dedup();
        return Some(outcome.because(causes.join(" ")));
    }
    let slowest = tasks.iter().max_by_key(|task| Some(task.1?.age(run, answer(task)?)))?;
    outcome.event = answer(slowest)?;
    outcome =
        with_course(run, outcome, (&slowest.0, &slowest.1?), "The slowest one needs no retry");
    outcome.event = event;
    Some(outcome)
}
