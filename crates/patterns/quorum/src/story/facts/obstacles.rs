//! Traces from a run's messages what keeps a coordinator from hearing or reaching clinics.

use super::Clinics;
use crate::engine::message::Message;
use crate::lesson::telling::Obstacle;
use crate::run::fault_kinds::FaultKind;
use crate::run::trace::{self, Ending, Source};
use crate::sim::NodeId;
use crate::story::Run;

/// Clinics, grouped by the fate of their latest message to or from a coordinator.
#[derive(Default)]
pub(crate) struct Obstacles {
    pub down: Clinics,
    pub paused: Clinics,
    pub cut: Clinics,
    pub lost: Clinics,
    pub held: Clinics,
    /// The reader has delayed the message on its way.
    pub delayed: Clinics,
    /// The message is slow for any other reason.
    pub late: Clinics,
    pub unhindered: Clinics,
}

impl Obstacles {
    /// Groups `clinics` by the `wanted` messages up to `event`. A coordinator that misses a reply
    /// because it is down or paused is listed in place of the sender.
    pub fn find(
        run: &Run,
        coordinator: NodeId,
        clinics: Clinics,
        event: u32,
        wanted: &dyn Fn(&Message) -> bool,
    ) -> Obstacles {
        let mut all = Obstacles::default();
        for clinic in clinics.iter() {
            let ways = [(coordinator, clinic), (clinic, coordinator)];
            let latest = run.trace.letters.iter().zip(run.end.payloads).rfind(|(it, content)| {
                it.sent_by <= event && ways.contains(&(it.name.from, it.name.to)) && wanted(content)
            });
            // A cut makes no difference to a clinic that is down anyway.
            let is_down = latest.is_some_and(|(message, _)| match message.ending {
                Ending::Lost(at, _) if message.name.to == clinic => {
                    run.stoppage(clinic, at) == Some(Obstacle::Down(clinic))
                }
                _ => false,
            });
            let is_held = latest.is_some_and(|(message, _)| message.held.is_some());
            let is_delayed = latest.is_some_and(|(message, _)| is_slowed(run, message, event));
            match latest.and_then(|(message, _)| run.obstacle_of(message, event)) {
                Some(Obstacle::Down(id)) => all.down.insert(id),
                Some(Obstacle::Paused(id)) => all.paused.insert(id),
                Some(Obstacle::Cut(..)) if is_down => all.down.insert(clinic),
                Some(Obstacle::Cut(..)) => all.cut.insert(clinic),
                Some(Obstacle::Lost(..)) => all.lost.insert(clinic),
                Some(Obstacle::Late(..)) if is_delayed && is_held => all.held.insert(clinic),
                Some(Obstacle::Late(..)) if is_delayed => all.delayed.insert(clinic),
                Some(Obstacle::SlowDisk(_) | Obstacle::Late(..)) => all.late.insert(clinic),
                None => all.unhindered.insert(clinic),
            }
        }
        all
    }
}

/// Whether the link holds or delays `message` in flight by `event`. A chapter's own delays are in
/// the script, or are planned before their messages exist.
fn is_slowed(run: &Run, message: &trace::Message, event: u32) -> bool {
    let is_hit = |id: u32| run.trace.letters[id as usize].name == message.name;
    let added = run.trace.acts.iter().filter(|act| matches!(act.source, Source::Link(_)));
    added.filter_map(|act| act.event).filter(|at| *at <= event).any(|at| {
        run.trace.record(at).message.is_some_and(is_hit)
            && run.trace.fault_kind(at) == Some(FaultKind::Delay)
    })
}

/// Returns the most clinics that a running coordinator can exchange messages with after `event`.
pub(crate) fn largest_group(run: &Run, event: u32) -> u16 {
    let running = Clinics::matching(run, &|id| run.stoppage(id, event).is_none());
    let group = |own: NodeId| {
        let is_cut_off = |id| run.is_cut_off(own, id, event) || run.is_cut_off(id, own, event);
        running.without(Clinics::matching(run, &is_cut_off)).len()
    };
    running.iter().map(group).max().unwrap_or(0)
}
