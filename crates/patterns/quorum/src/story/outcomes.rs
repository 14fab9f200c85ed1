//! What the doctors get in any run: how each request ends, and whether a confirmed write is lost.
//! As in the scene, Doctor 1 writes and Doctor 2 reads.

use super::Run;
use super::facts::{Clinics, Request, Status};
use super::phrases::{counted, form, named, ordinal, spelled, subject, why_too_few};
use crate::engine::message::{Command, OpKind};
use crate::engine::record::Copy;
use crate::kit::words::capitalize;
use crate::lesson::telling::Outcome;
use crate::run::trace::{RecordKind, StretchKind};
use crate::sim::sorted::sort_by_key;
use crate::text::names::change_text;

/// The most requests that are told one by one.
const LISTED_MAX: usize = 5;

pub(super) fn outcomes(run: &Run) -> Vec<Outcome> {
    let requests = Request::all(run);
    let ignored = ignored_requests(run);
    let mut all = Vec::new();
    if requests.len() + ignored.len() > LISTED_MAX {
        all.extend(totals(run, &requests, &ignored));
    } else {
        let number = |kind: OpKind, event: u32| {
            let taken = requests.iter().filter(|it| it.kind == kind && it.begin <= event);
            let others = ignored.iter().filter(|it| it.kind == kind && it.event <= event);
            (taken.count() + others.count()) as u16
        };
        let reads = number(OpKind::Read, u32::MAX);
        for request in &requests {
            let number = number(request.kind, request.begin);
            all.push(match request.kind {
                OpKind::Write => write_outcome(run, request, number),
                OpKind::Read => read_outcome(run, request, number, reads),
            });
        }
        for Ignored { event, kind, cause } in &ignored {
            all.push(Outcome::new(*event, unanswered(*kind, number(*kind, *event))).because(cause));
        }
    }
    all.extend(lost_write(run, &requests));
    sort_by_key(&mut all, |outcome| outcome.event);
    for outcome in &mut all {
        outcome.cause = outcome.cause.replace("[[", "").replace("]]", "");
    }
    all
}

/// A request that no clinic takes.
struct Ignored {
    event: u32,
    kind: OpKind,
    cause: String,
}

/// Returns the requests to a crashed clinic, and those to one that stays paused.
fn ignored_requests(run: &Run) -> Vec<Ignored> {
    // Such a request leaves no note, so only its text has its kind.
    let read = Command::Read.to_string();
    let kind = |text: &str| if text.contains(&read) { OpKind::Read } else { OpKind::Write };
    let mut ignored = Vec::new();
    for (event, record) in (0..).zip(&run.trace.records) {
        let is_silent = record.kind == RecordKind::Command && record.notes.is_empty();
        if let Some(node) = record.node.filter(|_| is_silent) {
            let cause = format!("{} is down when the request arrives.", run.trace.name(node));
            ignored.push(Ignored { event, kind: kind(&record.text), cause });
        }
    }
    for stretch in run.trace.stretches.iter().filter(|stretch| stretch.to.is_none()) {
        let StretchKind::Paused(node) = stretch.kind else { continue };
        let clinic = run.trace.name(node);
        let waiting = run.trace.acts.iter().filter(|act| act.time.is_some() && !act.skipped);
        for act in waiting.filter(|act| act.event.is_none() && act.text.starts_with(clinic)) {
            let cause = format!("{clinic} is paused and never takes the request.");
            ignored.push(Ignored { event: run.trace.last(), kind: kind(&act.text), cause });
        }
    }
    ignored
}

/// Returns the result of a request that gets no answer. `number` counts those of its kind.
fn unanswered(kind: OpKind, number: u16) -> String {
    match (kind, number) {
        (OpKind::Read, 1) => "Doctor 2 cannot open the chart.".to_string(),
        (OpKind::Read, _) => format!("The {} read gets no answer.", ordinal(number)),
        (OpKind::Write, _) => format!("{} gets no answer.", write_name(number)),
    }
}

fn write_name(number: u16) -> String {
    if number == 1 { "Doctor 1’s write".into() } else { format!("The {} write", ordinal(number)) }
}

fn write_outcome(run: &Run, write: &Request, number: u16) -> Outcome {
    let name = write_name(number);
    let outcome = |result: String| Outcome::new(write.end, result);
    match write.status {
        Status::Confirmed => {
            outcome(format!("{name} is confirmed.")).because(why_saved(run, write))
        }
        Status::Failed { had, needs } => {
            let ending = match write.sent {
                None => " before any clinic has stored it",
                Some(_) if keepers(run, write).is_empty() => "",
                Some(_) => " but is not undone",
            };
            outcome(format!("{name} fails{ending}.")).because(shortfall(run, write, had, needs))
        }
        _ => still_open(run, write, number),
    }
}

/// Returns the clinics that have `write` at the end of the run.
fn keepers(run: &Run, write: &Request) -> Clinics {
    Clinics::matching(run, &|id| write.is_in(&run.end.world.node(id).copy))
}

fn why_saved(run: &Run, write: &Request) -> String {
    if write.has_stand_in(run) {
        "The ACKs of stand-ins count toward W, but reads do not ask them.".to_string()
    } else if write.replies.is_empty() {
        "Its coordinator does not wait for any ACK.".to_string()
    } else {
        format!("{} acknowledged it.", subject(write.quorum(), "has", "have"))
    }
}

fn read_outcome(run: &Run, read: &Request, number: u16, reads: u16) -> Outcome {
    match &read.status {
        Status::Answered(copy) => {
            let seen = match copy.value() {
                _ if *copy == Copy::default() => "“No allergies”".to_string(),
                value if value == "penicillin" => "the allergy".to_string(),
                value => format!("“{}”", value.replace(" | ", "” and “")),
            };
            let result = match number {
                1 if reads > 1 => format!("Doctor 2 sees {seen} in the first read."),
                1 => format!("Doctor 2 sees {seen}."),
                _ => format!("The {} read shows {seen}.", ordinal(number)),
            };
            Outcome::new(read.end, result).because(why_seen(run, read, copy))
        }
        Status::Failed { had, needs } => Outcome::new(read.end, unanswered(read.kind, number))
            .because(shortfall(run, read, *had, *needs)),
        _ => still_open(run, read, number),
    }
}

fn why_seen(run: &Run, read: &Request, copy: &Copy) -> String {
    let new = read.new_replies();
    if *copy != Copy::default() {
        if is_stale(run, read) {
            return "That answer misses a confirmed write.".to_string();
        }
        return format!("That answer comes from {}.", named(read.quorum()));
    }
    if !new.is_empty() {
        format!(
            "{} with the allergy, but only the first reply is used.",
            subject(new, "replies", "reply")
        )
    } else if read.at_end(run).holders.is_empty() {
        "No clinic has the allergy at that time.".to_string()
    } else {
        format!("The read waits only for {}, with the old chart.", named(read.quorum()))
    }
}

/// Whether `read` misses a write that was confirmed before it began.
fn is_stale(run: &Run, read: &Request) -> bool {
    let Status::Answered(copy) = &read.status else { return false };
    let history = run.end.world.history();
    let entry = history.entries.get(&read.op);
    entry.is_some_and(|it| !history.missed(copy, it.began, run.settings.conflict).is_empty())
}

fn shortfall(run: &Run, request: &Request, had: u16, needs: u16) -> String {
    if request.writes_back.is_some() {
        return "Its write-back gets too few ACKs in time.".to_string();
    }
    let noun = if request.sent.is_some() { ["ACK", "ACKs"] } else { ["reply", "replies"] };
    format!(
        "The request needs {} {} and gets {}, because {}.",
        spelled(needs),
        form(needs, noun[0], noun[1]),
        if had == 0 { "none".to_string() } else { spelled(had) },
        why_too_few(run, request, needs)
    )
}

fn still_open(run: &Run, request: &Request, number: u16) -> Outcome {
    let result = unanswered(request.kind, number);
    let clinic = run.trace.name(request.op.at);
    let mut later = run.trace.stretches.iter().filter(|stretch| stretch.from > request.begin);
    match later.find(|stretch| stretch.kind == StretchKind::Down(request.op.at)) {
        Some(crash) => Outcome::new(crash.from, result)
            .because(format!("Its coordinator, {clinic}, crashes and forgets the request.")),
        None => Outcome::new(request.end, result)
            .because(format!("That request is still open at {clinic} when the run ends.")),
    }
}

/// Returns the first confirmed write that no clinic has in the end, although no later write was
/// meant to replace it.
fn lost_write(run: &Run, requests: &[Request]) -> Option<Outcome> {
    let writes = || requests.iter().filter(|request| request.sent.is_some());
    let is_lost = |write: &&Request| {
        let is_replaced = writes().any(|later| later.begin > write.end);
        write.status == Status::Confirmed && keepers(run, write).is_empty() && !is_replaced
    };
    let write = writes().find(is_lost)?;
    let result = format!("The confirmed write of “{}” is lost.", change_text(&write.value));
    let has_rival = writes().any(|other| other.op != write.op && other.end > write.begin);
    let cause = if has_rival { "Another write at the same time has replaced it." } else { "" };
    Some(Outcome::new(run.trace.last(), result).because(cause))
}

/// Sums up a run with many requests.
fn totals(run: &Run, requests: &[Request], ignored: &[Ignored]) -> Vec<Outcome> {
    let has_failed = |it: &&Request| !matches!(it.status, Status::Confirmed | Status::Answered(_));
    let failed = requests.iter().filter(has_failed).count() + ignored.len();
    let total = counted((requests.len() + ignored.len()) as u16, "request");
    let result = match failed as u16 {
        0 => format!("All {total} succeed."),
        failed => format!("Of {total}, {} {}.", spelled(failed), form(failed, "fails", "fail")),
    };
    let stale = match requests.iter().filter(|read| is_stale(run, read)).count() as u16 {
        0 => "no read misses".to_string(),
        stale => format!("{} {}", counted(stale, "read"), form(stale, "misses", "miss")),
    };
    let last = run.trace.last();
    let stale = format!("{} a confirmed write.", capitalize(&stale));
    vec![Outcome::new(last, result), Outcome::new(last, stale)]
}
