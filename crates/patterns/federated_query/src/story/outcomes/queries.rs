//! The result of one query, and the causes of its flaws and of its wait.

use super::obstacles::{Failure, attempt_of, describe, failed_attempts, hindered, why_behind};
use super::{NOTICED, Told, commands};
use crate::Asked;
use crate::engine::algorithm::Line;
use crate::engine::answer::{Consistency, Read};
use crate::engine::cast::{ENGINE, MANAGER};
use crate::engine::message::{Command, Message, Note};
use crate::story::Run;
use crate::story::facts::feed::Feed;
use crate::story::facts::query::{Origin, Query, sent_by};
use crate::story::facts::{interruption, is_central};
use crate::story::script::FALL;
use lesson::kit::words::{capitalize, english_list};
use lesson::run::trace::{FaultInterval, FaultIntervalKind};
use lesson::telling::DeliveryObstacle;
use pieces::causes::{self, obstacle_clause, outage};
use sim::{Span, Time};

pub(super) fn no_result(event: u32, cause: &str) -> Told {
    Told::new(event, "returns no result", "No result", cause)
}

/// Tells the query with this number, which is `due` at some time and sent at the event `asked`.
pub(super) fn tell(run: &Run, number: u32, asked: u32, due: Time) -> Told {
    let obstacles = hindered(run, run.trace.last(), &|message| match message {
        Message::Ask { number: it } => *it == number,
        Message::Answer(answer) => answer.number == number,
        _ => false,
    });
    let Some(query) = Query::find(run, number) else { return unanswered(run, asked, &obstacles) };
    let mut told = quality(run, &query);
    let wait = run.trace.record(query.received).time.since(due);
    let holdup = hold_up(run, &query, wait, &obstacles).or_else(|| slow_source(run, &query));
    let course = holdup.or_else(|| told.cause.is_empty().then(|| how_served(run, &query)));
    let flaw = Some(told.cause).filter(|it| !it.is_empty()).or_else(|| caught_up(run, &query));
    told.cause = capitalize(&Vec::from_iter(course.into_iter().chain(flaw)).join(" "));
    Told { wait: Some(wait), ..told }
}

fn unanswered(run: &Run, asked: u32, obstacles: &[(u32, DeliveryObstacle)]) -> Told {
    let last = obstacles.last().map_or(run.trace.last(), |(event, _)| *event);
    if let Some((event, DeliveryObstacle::Down(_))) = interruption(run, MANAGER, asked, last) {
        return no_result(event, "Her laptop crashes and forgets the open query.");
    }
    let Some(&(_, obstacle)) = obstacles.last() else {
        let has_no_copy =
            run.end.world.node(ENGINE).engine().is_some_and(|it| it.copies.is_empty());
        if is_central(run) && has_no_copy {
            return no_result(last, "No table reaches the central database before its timeout.");
        }
        return no_result(last, "She stops waiting.");
    };
    no_result(
        last,
        &format!("No attempt gets a reply, because {}.", obstacle_clause(run, obstacle, last)),
    )
}

/// Explains a `wait` that is due to the manager's laptop, the engine or the way between them.
fn hold_up(
    run: &Run,
    query: &Query,
    wait: Span,
    obstacles: &[(u32, DeliveryObstacle)],
) -> Option<String> {
    let pause = (wait > query.wait(run)).then_some(DeliveryObstacle::Paused(MANAGER));
    let first = obstacles.first().map(|(_, obstacle)| *obstacle);
    let obstacle = pause.or(first).or(outage(run.trace, ENGINE, query.asked, query.answered))?;
    let why = obstacle_clause(run, obstacle, query.received);
    Some(match obstacle {
        DeliveryObstacle::Paused(_) | DeliveryObstacle::Late(..) => {
            format!("{why}, so she has to wait.")
        }
        _ => format!("{why}, but a retry gets through."),
    })
}

/// Names what holds up the sources that do answer `query`.
fn slow_source(run: &Run, query: &Query) -> Option<String> {
    let answering: Vec<u8> = query.answer.reads.iter().map(|read| read.source).collect();
    let mut failures = failed_attempts(run, query, &answering);
    failures.retain(|it| !matches!(it, Failure::TooOld(_)));
    if !failures.is_empty() {
        let next = if run.settings.replicas == 2 { "a primary" } else { "another machine" };
        let why = describe(run, &failures, query.received);
        return Some(format!("{why}, so the engine times out and asks {next}."));
    }
    let slowest = query.sub_queries.iter().max_by_key(|it| run.time_between(it.sent, it.ended))?;
    let read = query.read(slowest.source)?;
    let own = (query.answer.number, read.sub_query);
    let is_own = |it: &Message| attempt_of(it).is_some_and(|id| (id.query, id.sub_query) == own);
    let pause = outage(run.trace, read.from, slowest.sent, sent_by(run, slowest.ended)?);
    if let Some(obstacle) = hindered(run, slowest.ended, &is_own).pop().map(|it| it.1).or(pause) {
        return Some(format!(
            "{}, so the join waits.",
            obstacle_clause(run, obstacle, query.received)
        ));
    }
    let mut earlier = run.notes(0).iter().take_while(|it| it.0 < slowest.ended);
    earlier.find(|(_, node, note)| *node == read.from && matches!(note, Note::Speed(_)))?;
    Some(format!(
        "The join waits for {}, its slowest source.",
        causes::noun_for_node(run, read.from)
    ))
}

/// Tells the worst flaw of the result. A correct one has a cause only if it is lucky.
fn quality(run: &Run, query: &Query) -> Told {
    let it = run.settings;
    let answer = query.answer;
    let noun = match it.query {
        Asked::Holdings => "result",
        Asked::Sectors => "list of sectors",
        Asked::Limits => "list of clients",
        Asked::Movers => "list of price moves",
        Asked::Largest | Asked::Crowded => "ranking of holdings",
    };
    let told = |result: String, cell: &str, cause: &str| {
        Told::new(query.received, &format!("returns {result}"), cell, cause)
    };
    if !answer.absent.is_empty() {
        let names = match &answer.names_of(&answer.missing)[..] {
            few @ ([_] | [_, _]) => english_list(few),
            many => format!("{} sources", many.len()),
        };
        let partial = format!("a partial {noun} without {names}");
        let (mut result, mut cell) = match answer.missing[..] {
            [] => (format!("a partial {noun} that looks complete"), "Partial, no warning".into()),
            _ if answer.rows.rows().is_empty() => {
                (format!("an empty {noun}, because the join lacks {names}"), "Empty".into())
            }
            [only] => (partial, format!("Without {}", it.short_source_name(only))),
            _ => (partial, format!("Without {} sources", answer.missing.len())),
        };
        let mut cause = why_partial(run, query);
        if let Some(read) = outdated_read(run, query).filter(|_| !answer.rows.rows().is_empty()) {
            result += &format!(", with old {} prices", it.short_source_name(read.source));
            cause += " The old prices come from an outdated copy.";
            if !answer.missing.is_empty() {
                cell = "Partial, old prices".into();
            }
        }
        if answer.missing.is_empty() {
            cause += " The result no longer names what is missing.";
        }
        return told(result, &cell, cause.trim_start());
    }
    if !query.is_sound(run) {
        let cause = match it.misread_feed() {
            Some(_) => "The engine takes one feed's cents for dollars.",
            None => "A rule of the engine is switched off.",
        };
        return told(format!("a wrong {noun}"), "Wrong", cause);
    }
    let Some(read) = outdated_read(run, query) else {
        if answer.stale.is_empty() && answer.reads.iter().any(hides_age) {
            let cause = "A replica stamps its rows with the time of its reply, although its last \
                         update was earlier. So they look newer than they are.";
            return told(format!("a {noun} that misstates its age"), "Wrong age", cause);
        }
        if let Some(cause) = frozen_prices(run, query).filter(|_| answer.stale.is_empty()) {
            return told("old prices that cannot be checked".into(), "Old, cannot check", &cause);
        }
        if answer.stale.is_empty() {
            return told(format!("a correct {noun}"), "Correct", &luck(run, query)).right(0);
        }
        let cause = "By then, some rows are older than the freshness bound.";
        return told(format!("a {noun} marked as stale"), "Marked stale", cause).right(1);
    };
    let earlier = |holder| format!("{holder} has prices from before the sudden change.");
    let cause = match query.origin(run, read) {
        Origin::Copy => earlier("the query reads only the central copy, which"),
        Origin::Cache => earlier("the engine's cache"),
        Origin::Snapshot => earlier("the common moment"),
        Origin::Replica | Origin::Primary => {
            let why = why_behind(run, read.from, query.planned);
            let ignores_bound = it.freshness.is_some() && !it.is_enabled(Line::RejectOld);
            let check = if ignores_bound { " It no longer checks the bound." } else { "" };
            format!(
                "{} has old prices, because {why}.{check}",
                causes::noun_for_node(run, read.from)
            )
        }
    };
    if answer.stale.contains(&read.source) {
        return told(format!("a stale {noun} with a warning"), "Old, flagged", &cause);
    }
    if hides_age(read) {
        let cause =
            format!("{cause} Stamped with the time of the reply, they seem as new as the rest.");
        return told(format!("a stale {noun} that looks fresh"), "Old, looks fresh", &cause);
    }
    if hides_skew(run, query) {
        let cause = format!("{cause} Nobody compares the times of the feeds' prices.");
        let result = format!("a stale {noun} that claims prices of one moment");
        return told(result, "Old, mix not noted", &cause);
    }
    told(format!("a stale {noun} without a warning"), "Old prices", &cause)
}

/// Finds prices in the result that are from before a sudden change.
fn outdated_read<'q>(run: &Run, query: &'q Query) -> Option<&'q Read> {
    let mut reads = query.answer.reads.iter();
    reads.find(|read| run.settings.depends_on(query.answer, read) && query.misses_jump(run, read))
}

/// Whether the rows of `read` are noticeably older than their stamp says.
fn hides_age(read: &Read) -> bool {
    read.as_of.since(read.true_as_of) >= NOTICED
}

/// Whether the result claims that its prices are from one moment, although they are not.
fn hides_skew(run: &Run, query: &Query) -> bool {
    let prices = query.answer.reads.iter().filter(|read| run.settings.is_feed(read.source));
    let intervals: Vec<_> = prices.map(|read| (read.since, read.as_of)).collect();
    query.answer.consistency != Consistency::of(&intervals)
}

fn why_partial(run: &Run, query: &Query) -> String {
    let it = run.settings;
    let lacking =
        query.answer.absent.iter().map(|at| it.split.parts[usize::from(*at)].query.source);
    let failures = failed_attempts(run, query, &Vec::from_iter(lacking));
    let why = describe(run, &failures, query.received);
    match failures[..] {
        [] => String::new(),
        [_] if it.replicas == 1 => format!("{why}, and that source has no replica."),
        [_] if !it.is_enabled(Line::NextReplica) => {
            format!("{why}, and the engine no longer tries another machine.")
        }
        [Failure::Fault(_), Failure::Fault(_)] => format!("{why}, so both time out."),
        _ => format!("{why}."),
    }
}

/// Says that a fault has kept the script's prices from falling by `event`, if it has.
pub(super) fn no_fall(run: &Run, event: u32) -> Option<String> {
    let (_, fall) = commands(run, |it| *it == Command::Tick(FALL)).into_iter().next()?;
    let has_fallen =
        fall.intervention.no_effect.is_none() && fall.event.is_some_and(|at| at < event);
    let stoppage = run
        .crash_or_pause(fall.node, fall.due_event)
        .filter(|_| !has_fallen && fall.due_event < event)?;
    Some(format!(
        "{}, so the fall in prices is not published.",
        obstacle_clause(run, stoppage, event)
    ))
}

/// Explains a result with the prices of a feed that has been stopped since before their fall.
fn frozen_prices(run: &Run, query: &Query) -> Option<String> {
    let it = run.settings;
    let read = query.read(it.last_feed()).filter(|read| it.depends_on(query.answer, read))?;
    run.crash_or_pause(it.replica(read.source, 0), query.planned)?;
    Some(no_fall(run, query.planned)? + " Her prices are from before.")
}

/// Names the luck to which a result owes being correct, if any.
fn luck(run: &Run, query: &Query) -> String {
    let it = run.settings;
    let Some(read) = query.read(it.last_feed()) else { return String::new() };
    if query.misses_jump(run, read) {
        return "That is luck: none of its rows uses the stale feed's prices.".into();
    }
    if !follows_fall(run, query) {
        return no_fall(run, query.planned).unwrap_or_default();
    }
    let is_cut = run.is_cut_off(read.from, it.replica(read.source, 1), query.planned);
    match query.origin(run, read) {
        Origin::Copy
            if outage(run.trace, ENGINE, 0, query.planned)
                == Some(DeliveryObstacle::Down(ENGINE)) =>
        {
            "After the crash, a new copy has brought the fallen prices.".into()
        }
        Origin::Copy => "By luck, a new copy has been made since the prices fell.".into(),
        Origin::Primary if is_cut && it.replicas > 1 && it.freshness.is_none() => {
            "By luck, she avoids the replica's old prices.".into()
        }
        _ => String::new(),
    }
}

fn follows_fall(run: &Run, query: &Query) -> bool {
    Feed::find(run).is_some_and(|feed| feed.fall < query.planned)
}

/// Says that the followed feed's replica has the fallen prices, if it serves them after a cut.
fn caught_up(run: &Run, query: &Query) -> Option<String> {
    let read = query.read(run.settings.last_feed())?;
    let is_healed_cut = |fault: &FaultInterval| {
        matches!(fault.kind, FaultIntervalKind::Cut(_))
            && fault.end_event.is_some_and(|to| to < query.planned)
    };
    let has_caught_up = query.origin(run, read) == Origin::Replica
        && follows_fall(run, query)
        && run.trace.fault_intervals.iter().any(is_healed_cut);
    let replica = causes::noun_for_node(run, read.from);
    has_caught_up.then(|| format!("By then every cut has healed, so {replica} has the new prices."))
}

/// Says where a correct result comes from.
fn how_served(run: &Run, query: &Query) -> String {
    let it = run.settings;
    let rejected = query.sub_queries.iter().filter(|sub| sub.rejected_age.is_some());
    let read = rejected.filter_map(|sub| query.read(sub.source));
    if let Some(read) = read.min_by_key(|read| read.source == it.last_feed()) {
        return format!(
            "A replica is too old, so {} answers instead.",
            causes::noun_for_node(run, read.from)
        );
    }
    let all_from = |origin| query.answer.reads.iter().all(|read| query.origin(run, read) == origin);
    let text = if all_from(Origin::Copy) {
        "The central copy answers, so the query needs no source."
    } else if is_central(run) {
        "A table is missing from the central copy, so the database asks its source for the rows."
    } else if query.sub_queries.len() < query.answer.reads.len() {
        "The engine's cache still has rows for this query."
    } else if !all_from(Origin::Replica) {
        "The engine gets rows from every source."
    } else {
        "A replica of each source answers, so the query needs no primary."
    };
    text.to_string()
}
