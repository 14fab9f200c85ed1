//! The commands that a run orders, in their pattern's own type.

use super::Run;
use crate::lesson::Lesson;
use crate::run::Trace;
use crate::run::trace::{InterventionSource, PlannedIntervention};
use sim::sorted::sort_by_key;
use sim::{NodeId, Time};

/// A command of the script or the link, whether or not its node takes it.
pub struct PlannedCommand<'t, L: Lesson> {
    /// Its description and its number among equal ones, which no fault or later addition changes.
    /// A request with several rows appends `/` and a word to it.
    pub key: String,
    pub intervention: &'t PlannedIntervention,
    pub node: NodeId,
    pub command: &'t L::Command,
    /// The time at which it is due, unless it waits for a condition that never holds.
    pub time: Option<Time>,
    /// The event at which it reaches its node, unless that stays paused.
    pub event: Option<u32>,
    /// Its own event if that is on time, or else the last event by that time.
    pub due_event: u32,
}

impl<'t, L: Lesson> PlannedCommand<'t, L> {
    /// Returns the orders by their times. Those that are never due come last.
    pub fn all_by_time(trace: &'t Trace) -> Vec<Self> {
        let mut all = Self::all_as_listed(trace);
        sort_by_key(&mut all, |order| order.time.unwrap_or(Time(u64::MAX)));
        all
    }

    /// Returns the orders of the script, and then those of the link.
    pub fn all_as_listed(trace: &'t Trace) -> Vec<Self> {
        let Some(replay) = trace.replay::<L>() else { return Vec::new() };
        let mut all: Vec<Self> = Vec::new();
        let find = |index: usize| replay.commands.binary_search_by_key(&index, |it| it.0 as usize);
        for (index, key) in request_keys(trace, &|index| find(index).is_ok()) {
            let Ok(position) = find(index) else { continue };
            let (_, node, ref command) = replay.commands[position];
            let intervention = &trace.interventions[index];
            all.push(PlannedCommand {
                key,
                intervention,
                node,
                command,
                time: intervention.time,
                event: intervention.event,
                due_event: due_event(trace, intervention),
            });
        }
        all
    }
}

/// Returns the index and the [key](PlannedCommand::key) of each wanted intervention that is not
/// skipped: those of the script, and then those of the link.
pub fn request_keys(trace: &Trace, is_wanted: &dyn Fn(usize) -> bool) -> Vec<(usize, String)> {
    let mut all: Vec<(usize, String)> = Vec::new();
    for is_from_link in [false, true] {
        for (index, own) in trace.interventions.iter().enumerate() {
            let is_next = matches!(own.source, InterventionSource::Link(_)) == is_from_link;
            if own.skipped || !is_next || !is_wanted(index) {
                continue;
            }
            let repeats = all.iter().filter(|it| trace.interventions[it.0].text == own.text);
            let key = format!("{} {}", own.text, repeats.count() + 1);
            all.push((index, key));
        }
    }
    all
}

fn due_event(trace: &Trace, intervention: &PlannedIntervention) -> u32 {
    let on_time =
        intervention.event.filter(|event| Some(trace.record(*event).time) == intervention.time);
    on_time.or(intervention.time.map(|time| trace.event_at(time))).unwrap_or(trace.last())
}

impl<'r, L: Lesson> Run<'r, L> {
    /// Returns [the orders](PlannedCommand::all_by_time) by their times.
    pub fn orders(&self) -> Vec<PlannedCommand<'r, L>> {
        PlannedCommand::all_by_time(self.trace)
    }
}
