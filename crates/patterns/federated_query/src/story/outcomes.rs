//! Tells what each query and each sale gives the manager in any run, and why.

use super::Run;
use super::facts::first_note;
use super::facts::query::{Origin, Query};
use crate::Asked;
use crate::engine::algorithm::Line;
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Command, Message, Note, Why};
use crate::kit::words::{capitalize, listed};
use crate::lesson::telling::Outcome;
use crate::run::trace::Ending;
use crate::scene::format::price as dollars;
use crate::sim::simulation::Loss;
use crate::sim::sorted::sort_by_key;
use crate::sim::{NodeId, Span, Status};
use crate::text::short_duration;

/// The shortest wait that the manager notices.
const LONG_WAIT: Span = Span::ms(400);
const ORDINALS: [&str; 5] = ["first", "second", "third", "fourth", "fifth"];
const NO_RESULT: &str = "no result";
const NO_SALE: &str = "The sale does not take place.";

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let mut all = Vec::new();
    let mut queries = Vec::new();
    let mut ignored = ignored_commands(run, &mut all).into_iter().peekable();
    let mut orders = 0;
    for (event, _, note) in run.notes(0) {
        match note {
            Note::Asked { op } => {
                while let Some(earlier) = ignored.next_if(|it| it.event < *event) {
                    queries.push(earlier);
                }
                queries.push(query_outcome(run, op.number));
            }
            Note::Sells { .. } => {
                orders += 1;
                all.push(sale(run, orders));
            }
            Note::NothingToSell => {
                let cause = "The manager's screen shows no holding with a price from that feed.";
                all.push(Outcome::new(*event, NO_SALE).because(cause));
            }
            Note::SoldAgain { .. } => all.push(Outcome::new(*event, "The shares are sold twice.")),
            _ => {}
        }
    }
    queries.extend(ignored);
    name_queries(&queries, &mut all);
    sort_by_key(&mut all, |outcome| outcome.event);
    all
}

/// Makes sentences of `queries`, whose results are noun phrases. Many queries are counted.
fn name_queries(queries: &[Outcome], all: &mut Vec<Outcome>) {
    for (index, query) in queries.iter().enumerate() {
        let is_alike = |other: &&Outcome| other.result == query.result;
        let subject = match queries.iter().filter(is_alike).count() {
            _ if queries.len() <= ORDINALS.len() => format!("The {} query gives", ORDINALS[index]),
            _ if queries[index + 1..].iter().any(|later| is_alike(&later)) => continue,
            1 => "One query gives".to_string(),
            count => format!("{count} queries give"),
        };
        let result = format!("{subject} the manager {}.", query.result);
        all.push(Outcome::new(query.event, result).because(query.cause.clone()));
    }
}

/// Finds the commands to a node that was down or stayed paused. Returns the queries among them, and
/// adds the others to `all`.
fn ignored_commands(run: &Run, all: &mut Vec<Outcome>) -> Vec<Outcome> {
    let mut queries = Vec::new();
    for act in &run.trace.acts {
        let (event, state) = match act.event {
            Some(event) if act.void.is_some() => (event, "down"),
            None if act.time.is_some() && !act.skipped => (run.trace.last(), "paused"),
            _ => continue,
        };
        let primary = run.settings.replica(run.settings.last_feed(), 0);
        // No node has seen the command, so the run has only its description.
        let is = |command: Command| act.text.ends_with(&command.to_string());
        let (list, node, result) = if is(Command::Ask) {
            (&mut queries, MANAGER, NO_RESULT)
        } else if is(Command::Sell(primary)) {
            (&mut *all, MANAGER, NO_SALE)
        } else if is(Command::Tick(super::script::FALL)) {
            (&mut *all, primary, "The prices do not fall.")
        } else {
            continue;
        };
        if act.event.is_some() || run.end.status(node) == Status::Paused {
            list.push(Outcome::new(event, result).because(node_is(run, node, state)));
        }
    }
    queries
}

fn query_outcome(run: &Run, number: u32) -> Outcome {
    let Some(query) = Query::find(run, number) else {
        let is_theirs = |message: &Message| match message {
            Message::Ask { number: it } => *it == number,
            Message::Answer(answer) => answer.number == number,
            _ => false,
        };
        return unanswered(run, NO_RESULT, &is_theirs);
    };
    let (mut result, mut cause) = quality(run, &query);
    if query.answer.absent.is_empty() && query.wait(run) >= LONG_WAIT {
        result += ", after a long wait";
        if cause.is_empty() {
            cause = format!("That wait reaches {}.", short_duration(query.wait(run)));
        }
    }
    Outcome::new(query.received, result).because(cause)
}

/// Returns a noun phrase for the result of `query`, and the cause of its worst flaw.
fn quality(run: &Run, query: &Query) -> (String, String) {
    let it = run.settings;
    let answer = query.answer;
    let noun = match it.query {
        Asked::Holdings => "result",
        Asked::Sectors => "list of sectors",
        Asked::Limits => "list of clients",
        Asked::Movers => "list of price moves",
        Asked::Largest | Asked::Crowded => "ranking of holdings",
    };
    if !answer.absent.is_empty() {
        let result = match &answer.names_of(&answer.missing)[..] {
            [] => format!("a partial {noun} that looks complete"),
            _ if answer.rows.rows().is_empty() => format!("an empty {noun} with a warning"),
            names => format!("a partial {noun} without {}", listed(names)),
        };
        return (result, why_partial(run, query));
    }
    if !query.is_sound(run) {
        let cause = match it.misread_feed() {
            Some(_) => "The engine takes one feed's cents for dollars.",
            None => "A rule of the engine is switched off.",
        };
        return (format!("a wrong {noun}"), cause.to_string());
    }
    let mut reads = answer.reads.iter().filter(|read| it.depends_on(answer, read));
    let Some(read) = reads.find(|read| query.misses_jump(run, read)) else {
        if answer.stale.is_empty() {
            return (format!("a correct {noun}"), why_correct(run, query));
        }
        let cause = "Some of its data is older than the freshness bound.";
        return (format!("a {noun} marked as stale"), cause.to_string());
    };
    let holder = match query.origin(run, read) {
        Origin::Copy => "the central copy".to_string(),
        Origin::Cache => "the engine's cache".to_string(),
        Origin::Snapshot => "the common moment".to_string(),
        Origin::Replica | Origin::Primary => name(run, read.from),
    };
    let warning = if answer.stale.contains(&read.source) { "with" } else { "without" };
    let cause = format!("{} has prices from before the sudden change.", capitalize(&holder));
    (format!("a stale {noun} {warning} a warning"), cause)
}

fn why_partial(run: &Run, query: &Query) -> String {
    let it = run.settings;
    let mut lacking = query.sub_queries.iter().filter(|it| query.read(it.source).is_none());
    let timeout = short_duration(it.timeout);
    if it.replicas > 1 && !it.is_enabled(Line::NextReplica) {
        "The engine gives up after one replica.".to_string()
    } else if it.replicas > 1 && lacking.all(|it| it.rejected_age.is_some()) {
        format!("The replica is too old and no rows come from the primary within {timeout}.")
    } else {
        format!("The missing rows do not arrive within the timeout of {timeout}.")
    }
}

fn why_correct(run: &Run, query: &Query) -> String {
    let feed = query.read(run.settings.last_feed());
    if feed.is_some_and(|read| query.origin(run, read) == Origin::Cache) {
        return "The engine's cache still has the prices.".to_string();
    }
    let mut retries = query.sub_queries.iter().filter_map(|it| it.retry);
    match retries.find(|retry| retry.why == Why::TimedOut) {
        Some(retry) => format!("The engine turns to {} after a timeout.", name(run, retry.to)),
        None if feed.is_some_and(|read| query.misses_jump(run, read)) => {
            "That is luck: none of its rows uses the stale feed's prices.".to_string()
        }
        None => String::new(),
    }
}

/// Tells the manager's sell order with this number.
fn sale(run: &Run, order: u32) -> Outcome {
    let is_reply = |it: &Message| matches!(it, Message::Sold { number, .. } if *number == order);
    let mut result = NO_SALE;
    for (message, payload) in run.trace.letters.iter().zip(run.end.payloads) {
        if !is_reply(payload) {
            continue;
        }
        result = "The sale is never confirmed to the manager.";
        if let Ending::Arrived(event) = message.ending
            && let Some((_, &Note::Sold { expected, paid, .. })) = first_note(run, event, &|_| true)
        {
            return proceeds(event, expected, paid);
        }
    }
    let is_order = |it: &Message| matches!(it, Message::Sell { number, .. } if *number == order);
    unanswered(run, result, &|message| is_order(message) || is_reply(message))
}

fn proceeds(event: u32, expected: i64, paid: i64) -> Outcome {
    if paid == expected {
        return Outcome::new(event, "The sale brings what the manager expects.");
    }
    let direction = if paid < expected { "less" } else { "more" };
    let cause =
        format!("Her screen shows {} for a share worth {}.", dollars(expected), dollars(paid));
    let result = format!("The sale brings {direction} than the manager expects.");
    Outcome::new(event, result).because(cause)
}

/// Tells a request without a reply, by the first of its messages that did not arrive.
fn unanswered(run: &Run, result: &str, is_theirs: &dyn Fn(&Message) -> bool) -> Outcome {
    let messages = run.trace.letters.iter().zip(run.end.payloads);
    let mut began = run.trace.last();
    for (message, _) in messages.filter(|(_, payload)| is_theirs(payload)) {
        began = began.min(message.sent_by);
        let to = message.name.to;
        let (event, cause) = match message.ending {
            Ending::Lost(event, Loss::Down) => (event, node_is(run, to, "down")),
            Ending::Lost(event, Loss::Cut) => (event, node_is(run, to, "unreachable")),
            Ending::Lost(event, _) => (event, format!("A message to {} is lost.", name(run, to))),
            Ending::Open(_) if run.end.status(to) == Status::Paused => {
                (message.sent_by, node_is(run, to, "paused"))
            }
            _ => continue,
        };
        return Outcome::new(event, result).because(cause);
    }
    let has_no_copy = run.end.world.node(ENGINE).engine().is_some_and(|it| it.copies.is_empty());
    let outcome = Outcome::new(began, result);
    if super::facts::is_central(run) && has_no_copy {
        return outcome.because("No table reaches the central database before its timeout.");
    }
    outcome
}

fn node_is(run: &Run, node: NodeId, state: &str) -> String {
    format!("{} is {state}.", capitalize(&name(run, node)))
}

fn name(run: &Run, node: NodeId) -> String {
    match node {
        MANAGER => "her laptop".to_string(),
        ENGINE => format!("the {}", run.trace.name(ENGINE).to_ascii_lowercase()),
        _ if run.settings.replicas == 1 => run.settings.node_name(node),
        _ => run.settings.node_in_sentence(node),
    }
}
