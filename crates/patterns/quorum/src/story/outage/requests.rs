//! Tells each request's outcome during and after an outage, unless a written part does: its
//! clinic is down, its coordinator crashes, too few clinics reply, or a read is answered.

use crate::engine::message::{Message, OpKind};
use crate::scene::cue::{NO_OVERLAP, NO_REPAIR};
use crate::story::Run;
use crate::story::facts::{Clinics, Cluster, Order, Request, Status};
use crate::story::phrases::{
    all_clinics, counted, few_lack, focus_on, form, named, replies, subject, why_too_few,
};
use lesson::kit::words::capitalize;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{Outage, Question, Telling, ToldPart, intern_label};
use std::mem::discriminant;

const WHAT_SHE_SEES: Question = Question {
    text: "This clinic’s own chart is stale. What will Doctor 2 see?",
    options: &["The allergy", "“No allergies”"],
};

/// Returns the doctor who makes a request of this kind, and her key in the scene.
fn doctor(kind: OpKind) -> (&'static str, &'static [&'static str]) {
    match kind {
        OpKind::Write => ("[[Doctor 1]]", &["writer"]),
        OpKind::Read => ("[[Doctor 2]]", &["reader"]),
    }
}

pub(super) fn tell(run: &Run, outage: &Outage, orders: &[Order], story: &mut Telling) {
    let written = story.written_events();
    let (mut missed, mut previous) = (Vec::new(), None);
    for order in orders {
        let Some(request) = order.taken else {
            if let Some(event) = order.event.filter(|it| outage.missed_commands.contains(it)) {
                closed(run, story, order, event, missed.contains(&order.kind));
                missed.push(order.kind);
            }
            continue;
        };
        if request.end < outage.start
            || request.status != Status::Open && written.contains(&request.end)
        {
            continue;
        }
        let is_offered = outage.requests.contains(&request.begin);
        if is_offered {
            opens_again(run, story, request);
        }
        let summary = (request.kind, request.sees_allergy(run), discriminant(&request.status));
        let is_repeat = previous.replace(summary) == Some(summary) && !is_offered;
        let part = match request.status {
            Status::Open => unanswered(run, story, request),
            _ if is_repeat => Some(same_again(story, request)),
            Status::Failed { had, needs } => Some(too_few(run, story, request, [had, needs])),
            Status::Confirmed => None,
            Status::Answered(_) => Some(answered(run, story, request)),
        };
        let Some(part) = part else { continue };
        let is_introduced =
            is_offered || written.iter().any(|at| (request.begin..=part.event).contains(at));
        if !is_introduced && !is_repeat {
            let (doctor, action) = (
                doctor(request.kind).0,
                if request.kind == OpKind::Write {
                    "records the allergy"
                } else {
                    "opens the chart"
                },
            );
            part.text = format!("{doctor} {action}. {}", part.text).into();
        }
        if is_offered && matches!(request.status, Status::Answered(_)) {
            answer(run, part, request);
        }
    }
}

fn same_again<'t>(story: &'t mut Telling, read: &Request) -> &'t mut ToldPart {
    let part = story.outage_part("same-again", read.end, "The second read").focus(&["reader"]);
    part.say("[[Doctor 2]] has opened the chart again, and this read ends in the same way.")
}

fn closed(run: &Run, story: &mut Telling, order: &Order, event: u32, is_repeat: bool) {
    let (doctor, focus) = doctor(order.kind);
    let clinic = named(Clinics::only(order.clinic));
    let part = story.outage_part("closed", event, "A doctor at a crashed clinic").focus(focus);
    if is_repeat {
        part.say(format!("{doctor} tries again, but {clinic} is still down."));
        return;
    }
    let action = if order.kind == OpKind::Write { "record the allergy" } else { "open the chart" };
    part.say(format!(
        "{doctor} cannot {action}, because her request needs a coordinator at {clinic}."
    ));
    if Cluster::at(run, event, order.clinic).down != Clinics::all(run) {
        part.say("Any running clinic could coordinate it instead.");
    }
}

/// Tells a request whose coordinator has crashed, at the first reply after the crash.
fn unanswered<'t>(
    run: &Run,
    story: &'t mut Telling,
    request: &Request,
) -> Option<&'t mut ToldPart> {
    let clinic = request.op.node;
    let mut faults = run.trace.fault_intervals.iter();
    let is_own = |kind: &FaultIntervalKind| *kind == FaultIntervalKind::Down(clinic);
    let crash = faults.find(|it| it.start_event > request.begin && is_own(&it.kind))?;
    let is_reply = |event: &u32| {
        let message = run.trace.record(*event).message.map(|id| &run.end.payloads[id as usize]);
        let is_reply = |it: &Message| matches!(it, Message::Ack { .. } | Message::Has { .. });
        message.is_some_and(|it| request.owns(it) && is_reply(it))
    };
    let event = (crash.start_event..=run.trace.last()).find(is_reply).unwrap_or(crash.start_event);
    let (doctor, focus) = doctor(request.kind);
    let things = if request.kind == OpKind::Write { "ACKs" } else { "replies" };
    let part = story.outage_part("unanswered", event, "A request without a coordinator");
    part.focus(focus).say(format!(
        "The crash of {} has erased the count of {things}, so {doctor} gets no answer.",
        named(Clinics::only(clinic))
    ));
    let holders = Cluster::at(run, event, clinic).holders;
    if request.kind == OpKind::Write && !holders.is_empty() {
        part.say(format!(
            "{} stored v2, and nothing undoes that.",
            subject(holders, "has", "have")
        ));
    }
    Some(part)
}

fn too_few<'t>(
    run: &Run,
    story: &'t mut Telling,
    request: &Request,
    [had, needs]: [u16; 2],
) -> &'t mut ToldPart {
    let (doctor, focus) = doctor(request.kind);
    let (counted_replies, effect): (fn(u16) -> String, _) = match request.kind {
        OpKind::Write => {
            (|count| counted(count, "ACK"), "cannot tell whether the allergy was saved")
        }
        OpKind::Read => (replies, "gets an error instead of a possibly stale chart"),
    };
    let title = intern_label(format!("Waiting for {}", counted_replies(needs)));
    let count = if had == 0 {
        "Nothing arrives".to_string()
    } else {
        format!("Only {} {}", counted_replies(had), form(had, "arrives", "arrive"))
    };
    story.outage_part("too-few", request.end, title).focus(focus).say(format!(
        "{count} in time, because {}. So {doctor} {effect}.",
        why_too_few(run, request)
    ))
}

fn opens_again(run: &Run, story: &mut Telling, read: &Request) {
    let part = story.outage_part("opens-again", read.begin, "A read after the outage");
    part.focus(&["reader"]).cues(&[NO_OVERLAP, NO_REPAIR]).say(format!(
        "[[Doctor 2]] opens the chart at {}. Her coordinator asks {}, and waits for {}.",
        named(Clinics::only(read.op.node)),
        all_clinics(run),
        replies(run.settings.r)
    ));
}

fn answered<'t>(run: &Run, story: &'t mut Telling, read: &Request) -> &'t mut ToldPart {
    let (new, quorum) = (read.new_replies(), read.quorum());
    let holders = read.at_end(run).holders;
    let old = quorum.without(new);
    let part = story.outage_part("read-answered", read.end, "The read is answered");
    part.focus(focus_on(&["reader"], "clinic", quorum)).cues(&[NO_OVERLAP, NO_REPAIR]);
    part.say(if holders.is_empty() {
        "No clinic has the write, so [[Doctor 2]] sees [[“No allergies”]].".to_string()
    } else if new.is_empty() {
        format!(
            "{} with v1. So [[Doctor 2]] sees [[“No allergies”]], although {} v2.",
            subject(quorum, "replies", "reply"),
            subject(holders, "has", "have")
        )
    } else if old.is_empty() {
        format!("{} with v2. So [[Doctor 2]] sees the allergy.", subject(new, "replies", "reply"))
    } else {
        format!(
            "{} with v1, and {} with v2. The newest version wins, so [[Doctor 2]] sees the \
             allergy.",
            subject(old, "replies", "reply"),
            named(new)
        )
    })
}

/// Lets `part` answer what a read at a stale clinic shows, if no quorum can miss the write.
fn answer(run: &Run, part: &mut ToldPart, read: &Request) {
    let old = read.at_begin(run).old;
    if old.has(read.op.node) && old.len() < run.settings.r {
        let reason = format!(
            "{} the write, so any {} must include v2.",
            capitalize(&few_lack(old)),
            replies(run.settings.r)
        );
        part.answer_question(WHAT_SHE_SEES, WHAT_SHE_SEES.options[0], reason);
    }
}
