//! Judges an intervention in an exercise: whether it has any effect, and whether the task needs a
//! further one. Grading does not depend on any of this.

use super::controls::can_affect;
use crate::{Action, Edit, Session, TeachingView};
use lesson::link::intervention::AnyIntervention;
use lesson::run::trace::{FaultIntervalKind, InterventionSource, Message};
use sim::Time;
use sim::fault::{MessageFault, MessageName};

impl TeachingView<'_> {
    /// Whether the learner has interventions left that the task calls for.
    pub fn needs_further_action(self) -> bool {
        let Some((exercise, attempt)) = self.exercise().zip(self.attempt()) else {
            return false;
        };
        // Playing on by itself would give away how few are enough.
        if attempt.is_solved() && !exercise.asks_for_fewest() {
            return false;
        }
        let has_room =
            exercise.budget.iter().any(|it| it.verb != "set" && self.budget_allows_verb(&it.verb));
        has_room || self.needs_repair()
    }

    /// Whether the learner has yet to end a pause, or a fault whose repair the task names.
    pub fn needs_repair(self) -> bool {
        let task = self.exercise().map_or("", |it| it.task.as_str());
        let is_named = |verb: &str| task.split(' ').any(|word| word.eq_ignore_ascii_case(verb));
        let own = self.own_interventions();
        own.iter().filter_map(|(_, intervention)| repair_of(intervention)).any(|repair| {
            let is_wanted = matches!(repair, AnyIntervention::Resume(_)) || is_named(repair.verb());
            is_wanted && own.iter().all(|(_, intervention)| *intervention != repair)
        })
    }

    /// Returns the link's interventions, without those that cannot be read.
    pub(crate) fn own_interventions(self) -> Vec<(Time, AnyIntervention)> {
        (0..self.link().interventions.len())
            .filter_map(|index| self.own_intervention(index))
            .collect()
    }

    pub(crate) fn own_intervention(self, index: usize) -> Option<(Time, AnyIntervention)> {
        self.parse_intervention(self.link().interventions.get(index)?)
    }

    /// Returns the name in this run of the message `name` of `before`, if it has changed.
    pub(crate) fn new_name(self, before: &Session, name: MessageName) -> Option<MessageName> {
        let old = before.trace.messages.iter().find(|it| it.name == name)?;
        let identity = |it: &Message| (it.name.from, it.name.to, it.sent_at, it.role);
        let alike = self.trace().messages.iter().filter(|it| identity(it) == identity(old));
        let names: Vec<MessageName> = alike.map(|it| it.name).collect();
        names.first().copied().filter(|_| !names.contains(&name))
    }

    /// Returns the reason why `intervention`, which this session adds to `before`, changes nothing.
    pub(crate) fn futility(
        self,
        before: &Session,
        intervention: &AnyIntervention,
    ) -> Option<&'static str> {
        let source = InterventionSource::Link(before.link.interventions.len() as u32);
        let planned = self.trace().interventions.iter().find(|it| it.source == source)?;
        planned.no_effect.or_else(|| match intervention {
            AnyIntervention::MessageFault(name, fault) => {
                let message = before.trace.messages.iter().find(|it| it.name == *name)?;
                (!can_affect(message, *fault)).then_some("the message is already held or lost")
            }
            AnyIntervention::Partition(_) | AnyIntervention::CutConnections(..) => {
                let event = planned.event?;
                let stage = self.trace().state_queries();
                let is_same =
                    stage.cut_connections(event) == stage.cut_connections(event.saturating_sub(1));
                is_same.then_some("those connections are already cut")
            }
            _ => None,
        })
    }

    /// Returns the step in which `intervention` crashes its node. Only then can the node be
    /// restarted.
    pub(crate) fn crash_in_step(self, intervention: &AnyIntervention) -> Option<u32> {
        let AnyIntervention::CrashAfter(target, _) = intervention else { return None };
        let down = FaultIntervalKind::Down(target.node()?);
        let crashes = self.trace().fault_intervals.iter().filter(|it| it.kind == down);
        crashes.map(|it| it.start_event).find(|event| *event >= self.cursor())
    }

    /// Returns the action that puts `intervention` in place of the learner's change of the same
    /// clock. It keeps the earlier time, because the run has usually been played past the moment
    /// that counts.
    pub(crate) fn clock_adjustment(self, intervention: &AnyIntervention) -> Option<Action> {
        let AnyIntervention::SetClock(node, ..) = intervention else { return None };
        let index = self.acting().position_of(
            &|_, it| matches!(it, AnyIntervention::SetClock(other, ..) if other == node),
        );
        let time = self.own_intervention(index)?.0.min(self.intervention_time());
        Some(Action::Edit(Edit::Replace(
            index as u32,
            intervention.text_at(time, &self.trace().cast),
        )))
    }
}

pub(crate) fn repair_of(intervention: &AnyIntervention) -> Option<AnyIntervention> {
    match intervention {
        AnyIntervention::MessageFault(name, MessageFault::Hold) => {
            Some(AnyIntervention::MessageFault(*name, MessageFault::Deliver))
        }
        _ => Some(intervention.inverse()).filter(|repair| *repair != AnyIntervention::Repair),
    }
}
