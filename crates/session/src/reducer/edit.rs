//! Handles the edits of a run. A chapter keeps its requests and the selection. An exercise turns
//! down an intervention without effect, so that the budget stays as it is, and holds the run while
//! the task needs a further one. Grading does not depend on any of this.

use super::action::Pacing;
use super::stale_ids::exists;
use crate::teaching::exercise::solving::repair_of;
use crate::teaching::notes::{NO_STORY, NOTES_MAX, Note, parse};
use crate::{Action, Edit, Move, Session};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::link::intervention::AnyIntervention;
use lesson::live;
use lesson::run::trace::{InterventionSource, RecordKind};
use view::Target;

impl Session {
    pub(super) fn edit(&self, catalog: &Catalog, edit: &Edit) -> Session {
        if self.exercise().is_some() {
            return self.edit_in_exercise(catalog, edit);
        }
        let next = if matches!(edit, Edit::TakeOffer) {
            self.with_offer_taken(catalog).unwrap_or_else(|| self.clone())
        } else if let Some(link) = self.link_with_fault(catalog, edit) {
            self.apply(catalog, &Action::Open(link.into())).with_selection_of(self)
        } else {
            self.edited(catalog, edit)
        };
        next.with_older_change_of(self)
    }

    /// Makes `edit` as it is, without the rules of a chapter or an exercise.
    fn edited(&self, catalog: &Catalog, edit: &Edit) -> Session {
        if self.is_stale(edit) {
            return self.clone();
        }
        let now = self.clone().with_refusal(None);
        let next = match edit {
            Edit::Add(text) if let Some(clock) = now.live() => {
                let mut next = now.acted(catalog, clock, text);
                next.free_play.set_cue(None);
                next
            }
            Edit::Add(text) => now.intervened(catalog, now.acting().intervention(text)),
            Edit::AddTimed(text) if now.exercise().is_some() => {
                now.intervened(catalog, (now.link.interventions.len(), text.clone()))
            }
            Edit::SetClock(node, offset_us, rate_ppm) => now
                .intervened(catalog, now.acting().clock_intervention(*node, *offset_us, *rate_ppm)),
            Edit::SetNotes(notes) => now.with_notes(notes),
            Edit::Reset if now.exercise().is_some() => now.restarted(catalog),
            Edit::AddTimed(_)
            | Edit::DeliverAt(..)
            | Edit::Replace(..)
            | Edit::Remove(_)
            | Edit::TakeOffer
            | Edit::SwitchLine(..)
            | Edit::SkipScriptLine(_)
            | Edit::UnskipScriptLine(_)
            | Edit::SkipScript
            | Edit::Reset => match now.edited_link(edit) {
                Some(link) if matches!(edit, Edit::Reset) => now.rerun_as_is(catalog, link),
                Some(link) => now.rerun(catalog, link),
                None => now,
            },
        };
        next.corrected(self, &edit.clone().into())
    }

    /// Whether `edit` refers to something that this run does not have.
    fn is_stale(&self, edit: &Edit) -> bool {
        match *edit {
            Edit::SetClock(node, ..) => !exists(&self.trace, Target::Node(node)),
            Edit::DeliverAt(message, _) => !exists(&self.trace, Target::Message(message)),
            Edit::Replace(index, _) | Edit::Remove(index) => {
                index as usize >= self.link.interventions.len()
            }
            Edit::SkipScriptLine(line) => self
                .trace
                .interventions
                .iter()
                .all(|it| it.source != InterventionSource::Script(line)),
            Edit::Add(_)
            | Edit::AddTimed(_)
            | Edit::TakeOffer
            | Edit::SwitchLine(..)
            | Edit::UnskipScriptLine(_)
            | Edit::SkipScript
            | Edit::SetNotes(_)
            | Edit::Reset => false,
        }
    }

    /// Returns the link with the rule or the intervention that `edit` changes.
    pub(super) fn edited_link(&self, edit: &Edit) -> Option<Link> {
        Some(match edit {
            _ if self.is_stale(edit) => return None,
            Edit::SwitchLine(line, on) => self.inspector().switched(line, *on),
            Edit::Add(text) => match self.live() {
                None => self.acting().link_with(self.acting().intervention(text)),
                Some(clock) if clock.is_rewound() => self.acting().live_link_with(clock, text),
                // The run is continued, which is quick.
                Some(_) => return None,
            },
            Edit::SetClock(node, offset_us, rate_ppm) => self
                .acting()
                .link_with(self.acting().clock_intervention(*node, *offset_us, *rate_ppm)),
            Edit::AddTimed(text) => {
                self.acting().link_with((self.link.interventions.len(), text.clone()))
            }
            Edit::DeliverAt(message, time) => {
                let span = time.since(self.trace.messages[*message as usize].sent_at);
                self.acting().link_with(self.acting().delay_intervention(*message, span))
            }
            Edit::Replace(index, text) => self.acting().link_with((*index as usize, text.clone())),
            Edit::Remove(index) => {
                let mut link = self.link.clone();
                link.interventions.remove(*index as usize);
                link
            }
            Edit::SkipScriptLine(line) => self.acting().link_skipping(*line),
            Edit::SkipScript => {
                Link { skipped_lines: vec!["all".to_string()], ..self.link.clone() }
            }
            Edit::UnskipScriptLine(line) => self.acting().link_unskipping(*line),
            Edit::Reset if self.exercise().is_some() => self.teaching().starting_link()?,
            Edit::Reset if self.live().is_some() => {
                live::opening_link(&self.link.pattern, self.trace.live()?.setup.opening_query)
            }
            Edit::Reset => {
                let (show_clocks, embed) = (self.link.show_clocks.clone(), self.link.embed.clone());
                Link { show_clocks, embed, ..Link::of(&self.link.pattern) }
            }
            Edit::TakeOffer | Edit::SetNotes(_) => return None,
        })
    }

    /// Returns the link to open in place of `edit`, which changes the interventions of a chapter.
    /// Returns `None` if the edit as it is does all that is needed.
    pub fn link_with_fault(&self, catalog: &Catalog, edit: &Edit) -> Option<Link> {
        let story = self.story();
        let edited = || story.keeps_faults_in_story().then(|| self.edited_link(edit))?;
        match edit {
            Edit::Add(_) | Edit::SetClock(..) => story.link_at_new_fault(catalog, edited()?),
            Edit::AddTimed(_)
            | Edit::DeliverAt(..)
            | Edit::Replace(..)
            | Edit::Remove(_)
            | Edit::SwitchLine(..) => story.link_with_requests(edited()?),
            Edit::TakeOffer
            | Edit::SkipScriptLine(_)
            | Edit::UnskipScriptLine(_)
            | Edit::SkipScript
            | Edit::SetNotes(_)
            | Edit::Reset => None,
        }
    }

    /// Opens the run with the repair or the offered request just before that change, and plays on
    /// to the next part. A run that has none shows its end.
    fn with_offer_taken(&self, catalog: &Catalog) -> Option<Session> {
        let cursor = self.story().keeps_faults_in_story().then_some(self.cursor())?;
        let (link, time) = self.story().link_with_offer(cursor)?;
        let link = Link { cursor_event: Some(cursor.to_string()), ..link };
        let next = self.apply(catalog, &Action::Open(link.into()));
        let additions = next.place().edits()?.additions().map(|it| it.injection_event);
        let change =
            additions.filter(|at| *at > cursor && next.trace.record(*at).time == time).min()?;
        if next.trace.parts.iter().all(|part| part.trigger_event < Some(change)) {
            return Some(next.apply(catalog, &Move::To(next.trace.last()).into()));
        }
        Some(next.apply(catalog, &Move::To(change - 1).into()).advanced(catalog))
    }

    /// Replaces the session's notes, and drops its reason.
    fn with_notes(mut self, notes: &[Note]) -> Session {
        let origin = self.link.origin().map(String::from);
        let is_found = self.story().follows_found_run_story();
        self.link.notes.retain(|text| {
            let names_finding = is_found && text.starts_with(fault_search::FINDING_NOTE_PREFIX);
            text == NO_STORY || names_finding
        });
        self.link = self.link.with_origin(origin);
        self.link.notes.extend(notes.iter().take(NOTES_MAX).map(Note::to_link_text));
        self.reading.set_notes(parse(&self.link.notes, self.trace.last()).0);
        self
    }

    /// Applies an intervention and moves to its effect: the intervention's own event, or the
    /// arrival of a message that it released.
    fn intervened(&self, catalog: &Catalog, intervention: (usize, String)) -> Session {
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

    fn edit_in_exercise(&self, catalog: &Catalog, edit: &Edit) -> Session {
        if let Edit::Add(_) | Edit::AddTimed(_) = edit {
            let next = self.edited(catalog, edit).with_messages_of(self, catalog);
            next.with_hold_after(self, Pacing::PlaysResult).added_to(self)
        } else if let Edit::Remove(index) = edit {
            let next = self.taken_back(catalog, *index).with_messages_of(self, catalog);
            next.with_hold_after(self, Pacing::Follows)
        } else if let Edit::SetClock(node, offset_us, rate_ppm) = *edit
            && !self.teaching().budget_allows_verb("clock")
            && let Some(Action::Edit(adjustment)) = self
                .teaching()
                .clock_adjustment(&AnyIntervention::SetClock(node.into(), offset_us, rate_ppm))
        {
            self.edited(catalog, &adjustment)
        } else {
            self.edited(catalog, edit)
        }
    }

    /// Undoes all of the learner's changes in the exercise, and moves to the event at which the
    /// exercise opens.
    fn restarted(&self, catalog: &Catalog) -> Session {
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
            let next = self.edited(catalog, &Edit::Remove(position));
            if next.link.interventions.len() < self.link.interventions.len() {
                return next.taken_back(catalog, index - u32::from(position < index));
            }
        }
        self.edited(catalog, &Edit::Remove(index))
    }
}
