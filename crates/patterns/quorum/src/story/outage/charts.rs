//! The charts during an outage: the message that a clinic misses, the chart with which it returns,
//! and the read repair that updates it.

use super::stale_at_end;
use crate::engine::algorithm::Line;
use crate::engine::message::{Message, OpKind};
use crate::scene::cue::{NO_OVERLAP, REPAIR};
use crate::story::Run;
use crate::story::facts::{Clinics, Cluster, Repair, Request};
use crate::story::phrases::{counted, focus_on, form, named};
use lesson::run::fault_kinds::FaultKind;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use lesson::telling::{Outage, Telling, intern_label};
use sim::NodeId;

pub(super) fn tell(run: &Run, outage: &Outage, requests: &[Request], story: &mut Telling) {
    missed_message(run, outage, requests, story);
    for interval in &run.trace.fault_intervals {
        let Some(back) = interval.end_event.filter(|end| *end > outage.start) else { continue };
        let Some(part) = story.fault_part(back) else { continue };
        let is_burst = run.trace.fault_kind(back - 1) == Some(FaultKind::Restart);
        let (id, opening) = match interval.kind {
            FaultIntervalKind::Down(id) if outage.nodes.contains(&id) => (id, ""),
            FaultIntervalKind::Down(id) if !is_burst => (id, "It is back after an earlier crash. "),
            FaultIntervalKind::Cut(_) if let [id] = outage.nodes[..] => {
                (id, "Messages get through again. ")
            }
            _ => continue,
        };
        if Cluster::at(run, back, id).down.has(id) {
            continue;
        }
        part.focus(focus_on(&[], "clinic", Clinics::only(id)));
        part.text = format!("{opening}{}", chart_on_return(run, id, back)).into();
    }
    for read in requests.iter().filter(|it| it.kind == OpKind::Read) {
        repairs(run, outage, requests, read, story);
    }
}

/// Tells the first message whose loss keeps the write from a clinic.
fn missed_message(run: &Run, outage: &Outage, requests: &[Request], story: &mut Telling) {
    let left_stale =
        Run::read(outage.baseline, stale_at_end).map(|usual| stale_at_end(run).without(usual));
    let has_repair_part = story.event_of("read-repairs").is_some();
    let lost = outage.losses.iter().find_map(|event| {
        let index = run.trace.record(*event).message? as usize;
        let name = run.trace.messages[index].name;
        let (clinic, is_write) = match run.end.payloads[index] {
            Message::Write { .. } => (name.to, true),
            Message::Read { .. } => (name.to, false),
            Message::Repair { .. } if !has_repair_part => (name.to, false),
            Message::Has { .. } => (name.from, false),
            _ => return None,
        };
        let cluster = Cluster::at(run, *event, name.from);
        let request = requests
            .iter()
            .rfind(|it| it.begin < *event && (it.kind == OpKind::Write) == is_write)?;
        // A request that fails or loses its coordinator has a part of its own.
        let succeeds =
            request.is_confirmed(run) == Some(true) || request.sees_allergy(run).is_some();
        let would_repair = run.settings.is_enabled(Line::ReadRepair)
            && left_stale.is_some_and(|stale| stale.has(clinic));
        // Chapter 1 lists the clinics that lack the write when it is confirmed.
        let is_listed = story.event_of("records-allergy") > Some(*event);
        let matters = if is_write { !is_listed } else { would_repair };
        (succeeds && matters && cluster.old.has(clinic)).then_some((*event, clinic, request))
    });
    let Some((event, id, request)) = lost else { return };
    let clinic = named(Clinics::only(id));
    let title = intern_label(format!("{} is out of reach", run.trace.name(id)));
    let part = story.outage_part("misses-message", event, title);
    part.focus(focus_on(&[], "clinic", Clinics::only(id)));
    if request.kind == OpKind::Read {
        part.say(format!(
            "The read loses touch with {clinic}, so it cannot repair the old chart there."
        ));
        return;
    }
    part.say(format!("The write does not reach {clinic}."));
    part.say(if request.end < event {
        "It was confirmed without that clinic.".to_string()
    } else {
        format!(
            "It needs only {}, so it can succeed without that clinic.",
            counted(run.settings.w, "ACK")
        )
    });
}

/// Says what the clinic `id` holds when it returns at `event`.
fn chart_on_return(run: &Run, id: NodeId, event: u32) -> String {
    let chart = format!("The chart at {}", named(Clinics::only(id)));
    let cluster = Cluster::at(run, event, id);
    if cluster.holders.has(id) {
        let is_restart = run.trace.record(event).node == Some(id);
        let rest = if is_restart { ", which was safe on its disk" } else { "" };
        return format!("{chart} has the allergy (v2){rest}.");
    }
    let is_underway = run.trace.messages.iter().zip(run.end.payloads).any(|(message, content)| {
        let arrives_later = matches!(message.outcome, MessageOutcome::Arrived(at) if at > event);
        let is_copy = matches!(content, Message::Write { .. } | Message::Repair { .. });
        is_copy && arrives_later && message.name.to == id && message.send_event < event
    });
    let sequel = if is_underway {
        "The write is still on its way there, so the clinic has not missed it."
    } else if cluster.holders.is_empty() {
        "No clinic has stored a newer version."
    } else if run.settings.is_enabled(Line::ReadRepair) {
        "No clinic resends a missed write, so it stays stale until a read finds it."
    } else {
        "No clinic resends a missed write, and read repair is off, so it stays stale."
    };
    format!("{chart} says [[“No allergies”]] (v1). {sequel}")
}

/// Tells the repairs of `read` after the fault, unless a written part does.
fn repairs(run: &Run, outage: &Outage, all: &[Request], read: &Request, story: &mut Telling) {
    let next = all.iter().find(|it| it.begin > read.begin).map_or(u32::MAX, |it| it.begin);
    let Some(Repair { event, first, later, missed }) = Repair::find(run, read, next) else {
        return;
    };
    let repaired = first.with(later).without(missed);
    if event < outage.start || repaired.is_empty() || story.written_events().contains(&event) {
        return;
    }
    let part = story.outage_part("catches-up", event, "The read repairs old copies");
    part.focus(focus_on(&[], "clinic", repaired)).cues(&[NO_OVERLAP, REPAIR]).say(format!(
        "{} replied with the old chart, so the coordinator has sent v2 there. With this read \
         repair, {} caught up.",
        named(repaired),
        form(repaired.len(), "the clinic has", "these clinics have")
    ));
}
