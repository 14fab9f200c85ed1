//! Tells the reader's crash or cut among plain quorums. `requests.rs` says what becomes of each
//! doctor's request, and `charts.rs` which charts go stale and how they catch up. This file offers
//! the read that shows the catch-up, and ends the story.

mod charts;
mod requests;

use super::Run;
use super::facts::{Clinics, Cluster, Order, Request, Status};
use super::phrases::{every, focus_on, form, named, spelled, subject};
use crate::engine::message::OpKind;
use crate::engine::record::letter;
use crate::scene::cue::NO_OVERLAP;
use crate::settings::Mistake;
use crate::{Contact, Handoff, Quorum, Workload};
use lesson::kit::words::capitalize;
use lesson::telling::{Offer, Outage, Recovery, Telling, ToldPart};
use sim::{Lines, NodeId};

/// The ids of the parts at which a story may stop, because only a repair can help.
const EFFECTS: &[&str] = &["closed", "unanswered", "too-few"];

/// Whether one doctor writes and another reads, with no mechanism but quorums and read repair.
fn is_plain(quorum: &Quorum) -> bool {
    (quorum.off, quorum.mistake, quorum.handoff) == (Lines::NONE, Mistake::None, Handoff::Off)
        && (quorum.workload, quorum.contact, quorum.clients)
            == (Workload::Scenario, Contact::All, 2)
        && quorum.anti_entropy.is_none()
        && !quorum.write_back
}

/// Returns the clinics whose charts are stale when `run` ends, although some clinic has the write.
fn stale_at_end(run: &Run) -> Clinics {
    let Cluster { old, holders, .. } = Cluster::at(run, run.trace.last(), NodeId(0));
    if holders.is_empty() { holders } else { old }
}

pub(super) fn outage(run: &Run, outage: &Outage, story: &mut Telling) -> Option<Recovery> {
    is_plain(run.settings).then_some(())?;
    let all = Request::all(run);
    let orders = Order::all(run, &all);
    let count = story.parts.len();
    requests::tell(run, outage, &orders, story);
    charts::tell(run, outage, &all, story);
    let Some(end) = outage.end else {
        return Some(Recovery::Pending { effects: EFFECTS, waiting: None });
    };
    if let Some(offer) = offered_read(run, outage, &orders, story) {
        return Some(Recovery::Request(offer));
    }
    if story.parts.len() > count || !outage.changed_results.is_empty() {
        return Some(Recovery::Complete(ending(run, outage, &all, end)));
    }
    let stale = Clinics::matching(run, &|id| outage.nodes.contains(&id)).among(stale_at_end(run));
    if stale.is_empty() {
        return Some(Recovery::Unneeded);
    }
    let mut ending = outage.ending(run.trace.last());
    ending.focus(focus_on(&[], "clinic", stale)).say(format!(
        "Your {} changes no result. {} with the old chart, as in the run without it.",
        outage.noun,
        subject(stale, "ends", "end")
    ));
    Some(Recovery::Complete(ending))
}

/// Offers one read, if the outage has left a chart stale, or Doctor 2 without an answer.
fn offered_read(
    run: &Run,
    outage: &Outage,
    orders: &[Order],
    story: &mut Telling,
) -> Option<Offer> {
    let last = run.trace.last();
    let cluster = Cluster::at(run, last, NodeId(0));
    (outage.requests.is_empty() && !cluster.holders.is_empty() && cluster.down.is_empty())
        .then_some(())?;
    let stale = stale_at_end(run).without(Run::read(outage.baseline, stale_at_end)?);
    let reads = orders.iter().filter(|it| it.kind == OpKind::Read && it.time.is_some());
    let is_unanswered =
        |it: &&Order| !it.taken.is_some_and(|it| matches!(it.status, Status::Answered(_)));
    let unanswered = reads.max_by_key(|it| it.time).filter(is_unanswered).map(|it| it.clinic);
    let clinic = stale.iter().next().or(unanswered)?;
    let told = story.parts.iter().map(|part| part.event).max();
    if !stale.is_empty() && told > outage.end {
        let part = story.outage_part("still-stale", last, "What is left of the outage");
        part.focus(focus_on(&[], "clinic", stale)).cues(&[NO_OVERLAP]).say(format!(
            "{} still {} the old chart, because no message has brought the write there.",
            named(stale),
            form(stale.len(), "has", "have")
        ));
    }
    let code = letter(clinic.0);
    Some(Offer::request(
        format!("Open the chart at Clinic {code}"),
        "Skip the read",
        format!("read.{code}"),
    ))
}

fn ending(run: &Run, outage: &Outage, all: &[Request], end: u32) -> Box<ToldPart> {
    let (n, last) = (run.settings.n, run.trace.last());
    let holders = Cluster::at(run, last, NodeId(0)).holders;
    let mut part = outage.ending(last.max(end));
    part.focus(focus_on(&[], "clinic", holders));
    if holders.is_empty() {
        part.say(
            "No chart has the allergy. [[Doctor 1]] got no confirmation, so she knows that \
             she has to record it again.",
        );
        return part;
    }
    part.say(match holders.len() {
        1 if n == 1 => "The only chart has the allergy.".to_string(),
        count if count == n => format!("{} charts have the allergy.", capitalize(&every(n))),
        count => format!(
            "{} of the {} charts {} the allergy.",
            capitalize(&spelled(count)),
            spelled(n),
            form(count, "has", "have")
        ),
    });
    let has_confirmation = |all: &[Request]| all.iter().any(|it| it.status == Status::Confirmed);
    let is_confirmed = has_confirmation(all);
    let usual = Run::read(outage.baseline, |usual| {
        let holders = Cluster::at(usual, usual.trace.last(), NodeId(0)).holders;
        (has_confirmation(&Request::all(usual)), holders.len())
    });
    // The chapter has told the write that fails in both runs.
    if let (false, Some((false, count))) = (is_confirmed, usual) {
        part.say(if count == holders.len() {
            format!("Your {} has not changed that number.", outage.noun)
        } else {
            format!("Without your {}, it would be {}.", outage.noun, spelled(count))
        });
        return part;
    }
    let has_missed_write = outage.nodes.iter().any(|id| Cluster::at(run, end, *id).old.has(*id));
    part.say(if !is_confirmed {
        "A write without a confirmation can still take effect, because nothing undoes it."
    } else if !has_missed_write {
        "A clinic keeps a write on its disk before it acknowledges it, so an outage can cost an \
         answer, but no confirmed write."
    } else if run.settings.quorums_overlap() {
        "A stale clinic may rejoin at once, because every read quorum includes a clinic with the \
         confirmed write."
    } else {
        "With R\u{a0}+\u{a0}W\u{a0}≤\u{a0}N, a stale clinic can cause a stale read."
    });
    part
}
