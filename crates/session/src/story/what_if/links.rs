//! The links that add a fault to a chapter, move it or take it back. Each keeps the
//! chapter's requests, and opens at the part about its change.

use super::WhatIfCard;
use crate::story::origin::Origin;
use crate::{Action, Edit, Session, StoryView};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::link::intervention::{AnyIntervention, split_time};
use lesson::run::trace::RecordKind;
use lesson::telling::FAULT_PART_PREFIX;
use sim::time::Time;
use what_if::{AddedIntervention, ConditionalRequests, is_request, numbered_part_id};

/// The time from a moved fault to the request that it precedes, in µs.
const LEAD_US: u64 = 1_000;

impl StoryView<'_> {
    /// Whether a fault stays in this run's story, and gets a **What if** card.
    pub fn keeps_faults_in_story(self) -> bool {
        self.follows_story() && self.place().is_in_chapter()
    }

    /// Whether `intervention` is a fault or a repair that stays in this run's story.
    pub fn keeps_in_story(self, intervention: &AnyIntervention) -> bool {
        let needs_free_play = matches!(
            intervention,
            AnyIntervention::Repair
                | AnyIntervention::SetTraffic(_)
                | AnyIntervention::ChaosOn
                | AnyIntervention::ChaosOff
        );
        let is_fault = self.lesson().is_some_and(|lesson| !is_request(lesson, intervention));
        self.keeps_faults_in_story() && is_fault && !needs_free_play
    }

    /// Returns `edited`, which has a new fault at the cursor, at the part about that fault.
    pub(crate) fn link_at_new_fault(self, catalog: &Catalog, edited: Link) -> Option<Link> {
        self.at_addition(catalog, self.keeping_requests(edited, self.intervention_time())?)
    }

    /// Returns `edited` with the chapter's requests, at the current time. Returns `None` if it has
    /// them already.
    pub(crate) fn link_with_requests(self, edited: Link) -> Option<Link> {
        let link = self.keeping_requests(edited.clone(), Time(0))?;
        if link.same_run_in_any_order(&edited) {
            return None;
        }
        let event = what_if::runs::run(self.lesson()?, &link).event_at(self.intervention_time());
        Some(Link { cursor_event: Some(event.to_string()), ..link })
    }

    /// Returns `edited` with the requests that it must keep from `since` on, and without a moment.
    pub(super) fn keeping_requests(self, edited: Link, since: Time) -> Option<Link> {
        let (lesson, place) =
            (self.lesson()?, self.place().origin().and_then(Origin::script_location));
        let kept = ConditionalRequests::keep_after(lesson, place, (self.link(), edited), since);
        let Link { embed, show_clocks, notes, origin, .. } = self.link().clone();
        Some(self.with_own_origin(Link { embed, show_clocks, notes, origin, ..kept.run_inputs() }))
    }

    /// Returns the value of `at=` for this run's last part at `event`. In the unchanged chapter, a
    /// plain number may select a closing part there, which is about another run.
    fn own_moment(self, event: u32) -> String {
        let chapter = self.storyboard().zip(self.chapter()).filter(|_| !self.is_further_run());
        let written = chapter.map_or(&[][..], |(all, (index, _))| all.chapters[index].parts);
        let count = written.iter().filter(|part| part.event == event).count();
        let shown = self.parts_at(event);
        if (1..count).contains(&shown) { format!("{event}.{shown}") } else { event.to_string() }
    }

    /// Returns `link` at the last of its additions that this run does not have.
    fn at_addition(self, catalog: &Catalog, link: Link) -> Option<Link> {
        let next = Session::open_as_written(catalog, link)?;
        let edits = next.place().edits()?;
        let is_new = |it: &AddedIntervention| {
            !self.link().interventions.contains(&next.link.interventions[it.index])
        };
        let (_, chapter) = next.chapter()?;
        let id = edits
            .faults
            .iter()
            .rposition(is_new)
            .map(|number| numbered_part_id(FAULT_PART_PREFIX, number));
        let at = match chapter.parts.iter().position(|part| Some(part.id) == id) {
            Some(index) => chapter.at_value_for_part(index),
            None => {
                let event = edits.additions().find(|it| is_new(it)).map(|it| it.effect_event);
                event.unwrap_or_else(|| next.trace.event_at(self.intervention_time())).to_string()
            }
        };
        Some(Link { cursor_event: Some(at), ..next.link })
    }
}

impl WhatIfCard {
    /// Returns the action that takes back the latest change. One click counts as one change.
    pub fn undo_action(&self, session: &Session) -> Option<Action> {
        if let Some(rule) = self.edits.rules_off.last() {
            return Some(Action::Edit(Edit::SwitchLine(rule.line, true)));
        }
        let time_of = |it: &AddedIntervention| session.trace.record(it.injection_event).time;
        let latest = self.edits.additions().max_by_key(|addition| addition.index)?;
        let is_undone = |it: &&AddedIntervention| {
            let are_repairs = it.is_repair() && latest.is_repair();
            let is_half = self.edits.is_first_direction(it) && it.index + 1 == latest.index;
            it.index == latest.index || is_half || (are_repairs && time_of(it) == time_of(latest))
        };
        let undone: Vec<&AddedIntervention> = self.edits.additions().filter(is_undone).collect();
        let interventions = session.link.interventions.iter().enumerate();
        let interventions =
            interventions.filter(|(index, _)| undone.iter().all(|it| it.index != *index));
        let edited = Link {
            interventions: interventions.map(|(_, intervention)| intervention.clone()).collect(),
            ..session.link.clone()
        };
        let is_last = undone.len() == self.edits.additions().count();
        let since = if is_last { Time(0) } else { time_of(latest) };
        let link = session.story().keeping_requests(edited, since)?;
        let before = undone.iter().map(|it| it.injection_event).min()?.saturating_sub(1);
        // The run without the change may end before the time of that change.
        let event =
            before.min(session.lesson()?.run(&link).last()).max(session.trace.opening_event);
        Some(Action::Open(Box::new(Link {
            cursor_event: Some(session.story().own_moment(event)),
            ..link
        })))
    }

    /// Returns the link that continues in free play at the cursor, but not before the first fault.
    pub fn free_play_link(&self, session: &Session) -> Link {
        session.acting().live_link_until(session.cursor().max(self.edits.first_effect_event()))
    }

    /// Whether the latest fault is late, and can move to just before the last request.
    pub fn can_move_fault_earlier(&self, session: &Session) -> bool {
        self.earlier_time(session).is_some()
    }

    /// Returns the link in which the latest fault comes just before the last request.
    pub fn link_with_earlier_fault(&self, catalog: &Catalog, session: &Session) -> Option<Link> {
        let time = self.earlier_time(session)?;
        let index = self.edits.faults.last()?.index;
        let (_, fault) = split_time(&session.link.interventions[index])?;
        let edited = session.acting().link_with((index, format!("{}.{fault}", time.exact())));
        session.story().at_addition(catalog, session.story().keeping_requests(edited, time)?)
    }

    fn earlier_time(&self, session: &Session) -> Option<Time> {
        let latest = self.edits.faults.last().filter(|_| self.is_fault_late)?;
        if latest.is_repair() || matches!(latest.intervention, AnyIntervention::MessageFault(..)) {
            return None;
        }
        let earlier = &session.trace.records[..latest.injection_event as usize];
        let request = earlier.iter().rfind(|record| record.kind == RecordKind::Command)?;
        Some(Time(request.time.0.checked_sub(LEAD_US)?))
    }
}
