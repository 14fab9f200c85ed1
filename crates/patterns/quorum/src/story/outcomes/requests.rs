//! The result of one write or read, and its cause.

use super::charts::why_unwritten;
use crate::Contact;
use crate::engine::algorithm::Line;
use crate::engine::message::OpKind;
use crate::engine::record::Copy;
use crate::story::Run;
use crate::story::facts::{
    Clinics, Order, Request, Status, follows_write, largest_group, takes_newest,
};
use crate::story::phrases::{
    counted, form, moved_reader, named, ordinal, replies, spelled, subject, why_no_old_quorum,
    why_silent, why_too_few,
};
use crate::text::names::change_text;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{DeliveryObstacle, Outcome};
use pieces::causes::{outage, with_wait_and_holdups};

/// The change in a wait that a doctor notices, in mean message delays.
const NOTICED_DELAYS: u64 = 20;

/// Returns the outcome of `order`, which is one of `orders`.
pub(super) fn outcome(run: &Run, order: &Order, orders: &[Order], all: &[Request]) -> Outcome {
    let alike = orders.iter().filter(|other| other.kind == order.kind);
    let earlier = alike.clone().take_while(|other| other.key != order.key).count();
    let place = (alike.count() > 1).then(|| ordinal(earlier as u16 + 1));
    let name = match (order.kind, place) {
        (OpKind::Write, None) => "Doctor 1’s write".to_string(),
        (OpKind::Read, None) => "Doctor 2’s read".to_string(),
        (OpKind::Write, Some(place)) => format!("The {place} write"),
        (OpKind::Read, Some(place)) => format!("The {place} read"),
    };
    let (mut outcome, cell) = match order.kind {
        OpKind::Write => write(run, order, &name, all),
        OpKind::Read => read(run, order, place, all),
    };
    let ended = order.taken.filter(|it| it.status != Status::Open);
    let stoppage = ended.and_then(|it| outage(run.trace, order.clinic, order.due, it.end));
    if stoppage == Some(DeliveryObstacle::Paused(order.clinic)) {
        let clinic = run.trace.name(order.clinic);
        outcome.cause = format!("The request waits until {clinic} resumes. {}", outcome.cause);
    }
    if let Some(moved) = moved_reader(run).filter(|_| order.kind == OpKind::Read && earlier == 0) {
        outcome.cause = format!("{moved} {}", outcome.cause);
    }
    let outcome = outcome.row(&order.key, &name, cell);
    match order.time.filter(|_| outcome.harm.failed_results == 0) {
        Some(due) => {
            with_wait_and_holdups(run, outcome, due, run.settings.delay.times(NOTICED_DELAYS))
        }
        None => outcome,
    }
}

/// Returns the outcome of a write, and its cell.
fn write(run: &Run, order: &Order, name: &str, all: &[Request]) -> (Outcome, &'static str) {
    let (predicate, cell) = match order.taken.filter(|write| write.status != Status::Open) {
        Some(write) if write.status == Status::Confirmed => {
            if let Some(loss) = lost_write(run, write, all) {
                return (loss.failed(), "Confirmed, then lost");
            }
            let outcome = Outcome::new(write.end, format!("{name} is confirmed."));
            let cell = if write.replies.is_empty() {
                "Confirmed too early"
            } else if !run.settings.is_enabled(Line::SaveFirst) {
                "Only in memory"
            } else {
                "Confirmed"
            };
            let is_unsafe = write.replies.is_empty() || !run.settings.is_enabled(Line::SaveFirst);
            return (outcome.because(why_saved(run, write)).costing(u64::from(is_unsafe)), cell);
        }
        Some(write) if write.sent.is_none() => ("fails before any clinic has stored it", "Fails"),
        Some(write) if keepers(run, write).is_empty() => ("fails", "Fails"),
        Some(_) => ("fails but is not undone", "Fails"),
        None if order.taken.is_none() => {
            ("should record an allergy, but gets no answer", "No answer")
        }
        None => ("gets no answer", "No answer"),
    };
    let (event, cause) = failure(run, order);
    (Outcome::new(event, format!("{name} {predicate}.")).because(cause).failed(), cell)
}

/// Returns the clinics that have `write` at the end of the run.
fn keepers(run: &Run, write: &Request) -> Clinics {
    Clinics::matching(run, &|id| write.is_in(&run.end.world.node(id).copy))
}

fn why_saved(run: &Run, write: &Request) -> String {
    let w = run.settings.w;
    if write.has_stand_in(run) {
        "The ACKs of stand-ins count toward W, but reads here skip them.".to_string()
    } else if write.replies.is_empty() {
        "The coordinator does not wait for any ACK, so no clinic has stored it yet.".to_string()
    } else if !run.settings.is_enabled(Line::SaveFirst) {
        "No clinic saves it to disk before its ACK, so a crash erases that copy.".to_string()
    } else {
        format!(
            "The write needs {}, and gets {} from {}.",
            counted(w, "ACK"),
            form(w, "it", "them"),
            named(write.quorum())
        ) + &despite(run, write)
    }
}

/// Returns the loss of `write`, if it is confirmed and no clinic has it in the end, although no
/// later write was meant to replace it.
pub(super) fn lost_write(run: &Run, write: &Request, all: &[Request]) -> Option<Outcome> {
    let mut others = all.iter().filter(|other| other.sent.is_some() && other.op != write.op);
    let is_replaced = others.clone().any(|later| later.begin > write.end);
    if write.status != Status::Confirmed || is_replaced || !keepers(run, write).is_empty() {
        return None;
    }
    let result = format!("The confirmed write of “{}” is lost.", change_text(&write.value));
    let cause = if others.any(|other| other.end > write.begin) {
        "Another write at the same time has replaced it."
    } else {
        "No clinic has kept it."
    };
    Some(Outcome::new(run.trace.last(), result).because(cause))
}

/// Returns the outcome of a read, and its cell. `place` is its ordinal among several reads.
fn read(run: &Run, order: &Order, place: Option<&str>, all: &[Request]) -> (Outcome, &'static str) {
    let when = place.map(|place| format!(" in the {place} read")).unwrap_or_default();
    let Some(read @ Request { status: Status::Answered(copy), .. }) = order.taken else {
        let (event, cause) = failure(run, order);
        let mut later = all.iter().filter(|it| Some(it.begin) > order.event);
        // The scene shows only her latest read.
        let asks_again =
            later.any(|it| it.kind == OpKind::Read && (it.begin..it.end).contains(&event));
        let next = if asks_again { ", and already waits for another" } else { "" };
        let result = format!("Doctor 2 cannot open the chart{when}{next}.");
        return (Outcome::new(event, result).because(cause).failed(), "No chart");
    };
    let is_old = *copy == Copy::default();
    let value = copy.value();
    let quoted = format!("“{}”", value.replace(" | ", "” and “"));
    let misses = is_old && follows_write(run, read.begin);
    let (seen, cell) = if misses {
        ("“No allergies”", "Misses the allergy")
    } else if is_old {
        ("“No allergies”", "Sees the chart")
    } else if value == "penicillin" {
        ("the allergy", "Sees the allergy")
    } else if copy.items().len() > 1 {
        (quoted.as_str(), "Sees siblings")
    } else {
        (quoted.as_str(), "Sees another entry")
    };
    let cause = if is_old { why_missed(run, read, all) } else { why_seen(run, read) };
    let outcome = Outcome::new(read.end, format!("Doctor 2 sees {seen}{when}.")).because(cause);
    (outcome.failed_results(usize::from(misses || read.is_stale(run))), cell)
}

fn why_seen(run: &Run, read: &Request) -> String {
    if read.is_stale(run) {
        return "That answer misses a confirmed write.".to_string();
    }
    let source = format!("That answer comes from {}.", named(read.quorum()));
    let new = read.new_replies();
    let unheard = read.at_end(run).old.without(read.quorum());
    let is_luck = unheard.len() >= new.len() && read.writes_back.is_none();
    if !takes_newest(run.settings) && new != read.quorum() {
        "Only the first reply is used, and by luck it has the write.".to_string()
    } else if let Some(why) = why_no_old_quorum(run, read) {
        format!("{source} {why}")
    } else if is_luck && let Some(why) = why_lucky(run, read, unheard) {
        format!("{source} That is luck: {why}.")
    } else {
        let needed = replies(run.settings.replies_needed());
        format!("{source} The read needs {needed}.{}", despite(run, read))
    }
}

/// Returns a clause about why the old charts of `unheard` have not answered `read`, if it is known.
fn why_lucky(run: &Run, read: &Request, unheard: Clinics) -> Option<String> {
    let why = why_silent(run, read, unheard, read.end);
    if !why.is_empty() {
        return Some(format!("old charts alone could have answered, but {why}"));
    }
    (run.settings.contact == Contact::Quorum).then(|| {
        format!(
            "the read asks only {}, chosen at random, and {} the write",
            counted(run.settings.r, "clinic"),
            subject(read.new_replies(), "has", "have")
        )
    })
}

/// Returns a further sentence about the faults that `request` has withstood, or else nothing.
fn despite(run: &Run, request: &Request) -> String {
    let mut all = run.trace.messages.iter().zip(run.end.payloads);
    let has_copy = all.any(|(it, content)| it.copy_of.is_some() && request.owns(content));
    if has_copy && run.settings.is_enabled(Line::CountOnce) {
        return " Despite the duplicate, no clinic counts twice.".to_string();
    }
    let why = faults_of(run, request, Clinics::all(run));
    why.map(|why| format!(" It succeeds although {why}.")).unwrap_or_default()
}

/// Returns a clause about the faults that keep any of `clinics` out of the quorum of `request`.
fn faults_of(run: &Run, request: &Request, clinics: Clinics) -> Option<String> {
    let unheard = clinics.without(request.quorum());
    let hindered = unheard.without(request.obstacles(run, unheard, request.end).late);
    Some(why_silent(run, request, hindered, request.end)).filter(|why| !why.is_empty())
}

fn why_missed(run: &Run, read: &Request, all: &[Request]) -> String {
    let new = read.new_replies();
    if !new.is_empty() {
        let reply = subject(new, "replies", "reply");
        return format!("{reply} with the allergy, but only the first reply is used.");
    }
    let cluster = read.at_end(run);
    let mut causes = Vec::new();
    if all.iter().any(|it| it.status == Status::Confirmed && it.replies.is_empty()) {
        causes.push("The write was confirmed without a quorum.".to_string());
    }
    if !cluster.old.is_empty() {
        causes.push(why_unwritten(run, cluster.old, all, read.end));
    }
    if !cluster.holders.is_empty() {
        let why = faults_of(run, read, cluster.holders).map(|why| format!(", while {why}"));
        let reply = subject(read.quorum(), "replies", "reply");
        causes.push(format!("{reply} first, with the old chart{}.", why.unwrap_or_default()));
    }
    causes.join(" ")
}

/// Returns the event and the cause of a request that does not succeed.
pub(super) fn failure(run: &Run, order: &Order) -> (u32, String) {
    let clinic = run.trace.name(order.clinic);
    let stopped = |event: u32, state: &str| {
        let remark = other_coordinator(run, order.kind, event);
        (event, format!("The doctor’s coordinator runs at {clinic}, which {state}.{remark}"))
    };
    let Some(request) = order.taken else {
        return match order.event {
            Some(event) if Some(run.trace.record(event).time) > order.time => {
                stopped(event, "is paused, and crashes before it takes the request")
            }
            Some(event) => stopped(event, "is down when the request arrives"),
            None => stopped(order.due, "is paused and never takes the request"),
        };
    };
    if let Status::Failed { had, needs } = request.status {
        return (request.end, shortfall(run, request, had, needs));
    }
    for interval in
        run.trace.fault_intervals.iter().filter(|interval| interval.start_event >= request.begin)
    {
        if interval.kind == FaultIntervalKind::Down(order.clinic) {
            return stopped(interval.start_event, "crashes and forgets the request");
        }
        if interval.kind == FaultIntervalKind::Paused(order.clinic) && interval.end_event.is_none()
        {
            return stopped(interval.start_event, "stays paused and counts no more replies");
        }
    }
    if run.settings.is_enabled(Line::GiveUp) {
        return (request.end, String::new());
    }
    let why = why_too_few(run, request);
    (request.end, format!("Without a timeout, the request waits forever, because {why}."))
}

/// Returns a further sentence if enough clinics are left at `event` for a request of this kind.
fn other_coordinator(run: &Run, kind: OpKind, event: u32) -> &'static str {
    let quorum = run.settings;
    let needs = match kind {
        OpKind::Read if !quorum.write_back => quorum.r,
        _ => quorum.r.max(quorum.w),
    };
    if largest_group(run, event) < needs {
        return "";
    }
    " That is no failure of quorums, because another clinic could have coordinated the request."
}

fn shortfall(run: &Run, request: &Request, had: u16, needs: u16) -> String {
    if had >= needs {
        // An add to a full chart is rejected, and its note says so.
        let note = run.trace.record(request.end).notes.last();
        return note.map(|note| note.text.clone()).unwrap_or_default();
    }
    let why = why_too_few(run, request);
    if request.writes_back.is_some() {
        return format!("Its write-back gets too few ACKs, because {why}.");
    }
    let needed = if request.sent.is_some() { counted(needs, "ACK") } else { replies(needs) };
    let got = if had == 0 { "none".to_string() } else { spelled(had) };
    let cause = format!("The request needs {needed} and gets {got}, because {why}.");
    let across = Clinics::matching(run, &|id| run.is_cut_off(id, request.op.node, request.end));
    let early = across.among(request.quorum());
    if early.is_empty() { cause } else { format!("{cause} {} replied earlier.", named(early)) }
}
