//! Adds to the outcome of a request what a chapter that has stopped early leaves untold.

use super::has_room;
use crate::engine::message::OpKind;
use crate::lesson::telling::{Obstacle, Outcome};
use crate::story::Run;
use crate::story::facts::{Clinics, Order, Request, Status, crashed_before};
use crate::story::phrases::{named, subject};

pub(super) fn add(run: &Run, order: &Order, all: &[Request], outcome: &mut Outcome) {
    let further = match order.kind {
        OpKind::Write => other_outages(run, order),
        OpKind::Read => restarts(run, order, all),
    };
    for sentence in [early_replies(run, order), further].into_iter().flatten() {
        if has_room(outcome, &sentence) {
            outcome.cause = format!("{} {sentence}", outcome.cause).trim().to_string();
        }
    }
}

/// Names the clinics across the cut that a failed request has still heard from.
fn early_replies(run: &Run, order: &Order) -> Option<String> {
    let request = order.taken.filter(|it| matches!(it.status, Status::Failed { .. }))?;
    let across = Clinics::matching(run, &|id| run.is_cut_off(id, order.clinic, request.end));
    let early = across.among(request.quorum());
    (!early.is_empty()).then(|| format!("{} replied before the cut.", named(early)))
}

/// Names the other clinics that are down when a write finds no coordinator.
fn other_outages(run: &Run, order: &Order) -> Option<String> {
    let event = order.event.filter(|_| order.taken.is_none())?;
    let is_down = |id| run.stoppage(id, event) == Some(Obstacle::Down(id));
    let down = Clinics::matching(run, &|id| id != order.clinic && is_down(id));
    (!down.is_empty()).then(|| format!("{} crashed too.", subject(down, "has", "have")))
}

/// Names the clinics that are back for the first read, if that and every write come to nothing.
fn restarts(run: &Run, order: &Order, all: &[Request]) -> Option<String> {
    let read = order.taken?;
    let is_first = !all.iter().any(|it| it.kind == OpKind::Read && it.begin < read.begin);
    let finds_write = matches!(read.status, Status::Answered(_)) && !read.new_replies().is_empty();
    if !is_first || finds_write || all.iter().any(|it| it.status == Status::Confirmed) {
        return None;
    }
    let running = Clinics::matching(run, &|id| run.stoppage(id, read.begin).is_none());
    let back = crashed_before(run, read.begin).among(running);
    (!back.is_empty()).then(|| format!("{} restarted before this read.", named(back)))
}
