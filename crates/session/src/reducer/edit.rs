//! The reducer's middle layer, which edits a run. A chapter keeps its requests and the selection.
//! An exercise turns down an intervention without effect, so that the budget stays as it is, and
//! holds the run while the task needs a further one. Grading does not depend on any of this.

use crate::reducer::on_demand;
use crate::teaching::exercise::solving::repair_of;
use crate::{Action, Edit, Move, Session};
use course::catalog::Catalog;
use lesson::link::intervention::AnyIntervention;
use lesson::run::trace::{InterventionSource, RecordKind};
use std::rc::Rc;

impl Session {
    /// Applies `action` without any clips. An edit of the faults keeps the card about a changed
    /// setting.
    pub(crate) fn edit(&self, catalog: &Catalog, action: Action) -> Session {
        let mut next = if action.needs_deferred_chunk() || self.live().is_some() {
            (on_demand::later().edit_run)(self, catalog, action)
        } else {
            self.apply(catalog, action)
        };
        if next.story().has_other_faults_than(self)
            && let Some(change) = next.settings().older_change_of(self)
        {
            next.changes.set_before(Some(Rc::new(change)));
        }
        next
    }

    /// Opens the [link with a fault](crate::StoryView::link_with_fault) in place of an edit. In
    /// free play, a move can also let time pass.
    pub(crate) fn edit_run(&self, catalog: &Catalog, action: Action) -> Session {
        if let Action::Move(Move::By(by)) = action
            && let Some(next) = self.stepped_live(catalog, by)
        {
            return next;
        }
        if self.exercise().is_some() {
            return self.update_solving(catalog, action);
        }
        if action == Action::Edit(Edit::TakeOffer) {
            return self.story().with_offer_taken(catalog).unwrap_or_else(|| self.clone());
        }
        match self.story().link_with_fault(catalog, &action) {
            Some(link) => self.apply(catalog, Action::Open(link.into())).with_selection_of(self),
            None => self.apply(catalog, action),
        }
    }

    /// Applies an intervention and moves to its effect: the intervention's own event, or the
    /// arrival of a message that it released.
    pub(crate) fn intervened(&self, catalog: &Catalog, intervention: (usize, String)) -> Session {
        let index = intervention.0 as u32;
        let next = self.rerun(catalog, self.acting().link_with(intervention));
        let planned = &next.trace.interventions;
        let own = planned
            .iter()
            .find(|intervention| intervention.source == InterventionSource::Link(index));
        let Some(event) = own.and_then(|intervention| intervention.event) else {
            return next;
        };
        let (record, after) = (next.trace.record(event), next.trace.record(event + 1));
        let arrives = record.message.is_some()
            && after.kind == RecordKind::Deliver
            && (record.message, record.time) == (after.message, after.time);
        next.with_cursor(event + u32::from(arrives))
    }

    pub(crate) fn update_solving(&self, catalog: &Catalog, action: Action) -> Session {
        match action {
            Action::Edit(Edit::Add(_)) | Action::Edit(Edit::AddTimed(_)) => {
                let next = self.apply(catalog, action.clone()).with_messages_of(self, catalog);
                next.with_playback_after(self, &action).added_to(self)
            }
            Action::Edit(Edit::Remove(index)) => {
                let next = self.taken_back(catalog, index).with_messages_of(self, catalog);
                next.with_playback_after(self, &action)
            }
            Action::Edit(Edit::SetClock(node, offset_us, rate_ppm))
                if !self.teaching().budget_allows_verb("clock") =>
            {
                let adjustment = self.teaching().clock_adjustment(&AnyIntervention::SetClock(
                    node.into(),
                    offset_us,
                    rate_ppm,
                ));
                self.apply(catalog, adjustment.unwrap_or(action))
            }
            _ => self.apply(catalog, action),
        }
    }

    /// Undoes all of the learner's changes in the exercise, and moves to the event at which the
    /// exercise opens.
    pub(crate) fn restarted(&self, catalog: &Catalog) -> Session {
        let Some(link) = self.teaching().starting_link() else { return self.clone() };
        let next = self.rerun(catalog, link);
        let opening = next.teaching().opening();
        next.seek(opening)
    }

    /// Keeps each fault on the message that it had in `before`. A link names a message by its
    /// number on its connection, which an earlier intervention can change.
    fn with_messages_of(self, before: &Session, catalog: &Catalog) -> Session {
        let mut link = self.link.clone();
        for (index, text) in link.interventions.iter_mut().enumerate() {
            if let Some((time, AnyIntervention::MessageFault(name, fault))) =
                self.teaching().own_intervention(index)
                && let Some(renamed) = self.teaching().new_name(before, name)
            {
                *text =
                    AnyIntervention::MessageFault(renamed, fault).text_at(time, &self.trace.cast);
            }
        }
        if link == self.link { self } else { self.rerun(catalog, link) }
    }

    /// Returns the session to show, given that this one adds an intervention to `before`.
    fn added_to(self, before: &Session) -> Session {
        let Some((_, intervention)) =
            self.teaching().own_intervention(before.link.interventions.len())
        else {
            return self;
        };
        if let Some(why) = self.teaching().futility(before, &intervention) {
            let reason = format!("that would have no effect, because {why}");
            return before.clone().playing_if(false).with_refusal(Some(reason));
        }
        if !self.teaching().needs_further_action() {
            return self;
        }
        let event = self.teaching().crash_in_step(&intervention).unwrap_or(self.cursor());
        let mut next = self.seek(event);
        next.solving.set_awaits_result(event < next.trace.last());
        next
    }

    pub(crate) fn with_refusal(mut self, reason: Option<String>) -> Session {
        self.solving.set_refusal(reason);
        self
    }

    /// Removes an intervention together with its repairs, which are not allowed without it.
    fn taken_back(&self, catalog: &Catalog, index: u32) -> Session {
        let repair = self
            .teaching()
            .own_intervention(index as usize)
            .and_then(|(_, intervention)| repair_of(&intervention));
        let faults = self
            .teaching()
            .own_interventions()
            .iter()
            .filter(|(_, intervention)| repair_of(intervention) == repair)
            .count();
        let position =
            self.acting().position_of(&|_, intervention| Some(intervention) == repair.as_ref())
                as u32;
        if faults == 1 && (position as usize) < self.link.interventions.len() {
            let next = self.apply(catalog, Action::Edit(Edit::Remove(position)));
            if next.link.interventions.len() < self.link.interventions.len() {
                return next.taken_back(catalog, index - u32::from(position < index));
            }
        }
        self.apply(catalog, Action::Edit(Edit::Remove(index)))
    }
}
