//! Reruns the simulation after an intervention, a changed setting, a reset, or the browser's Back
//! or Forward. Decides what a reset clears, and whether the current moment, the selection and the
//! reader's answers carry over. Finds where the new run first differs from the previous one.

use super::left::Left;
use super::on_demand;
use crate::measure::found_run::told_finding;
use crate::opening::target_text;
use crate::settings::chosen;
use crate::{Action, Authorship, Session};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live;
use std::rc::Rc;
use what_if::first_difference;

impl Session {
    /// Returns the link that `action` would run, or `None` if the action needs no new run.
    pub fn rerun_link(&self, action: &Action) -> Option<Link> {
        Some(match action {
            _ if self.is_stale(action) => return None,
            Action::SetParam(name, text) => self.applied(&[(name, text.as_deref())])?.link,
            Action::SetParams(all) => self.applied(&chosen(all))?.link,
            Action::BackToStory => match (&self.story_return_link, &self.exercise) {
                (Some(link), _) => (**link).clone(),
                (None, Some(_)) => self.story_link(),
                (None, None) if self.live.is_some() => self.with_choices(self.left_story()),
                (None, None) => return None,
            },
            Action::NextPart => {
                self.part_elsewhere(action).or_else(|| self.link_after_chapter())?
            }
            Action::Part(_) => self.part_elsewhere(action)?,
            Action::Open(link) if !link.same_run(&self.link) => (**link).clone(),
            _ if action.needs_deferred_chunk() => (on_demand::later().edited_link)(self, action)?,
            _ => return None,
        })
    }

    /// Returns the link with the rule or the intervention that `action` changes.
    pub(crate) fn edited_link(&self, action: &Action) -> Option<Link> {
        Some(match action {
            Action::SwitchLine(line, on) => self.switched(line, *on),
            Action::AddIntervention(text) => match self.live {
                None => self.with_intervention(self.intervention(text)),
                Some(clock) if clock.is_rewound() => self.with_live_action(clock, text),
                // The run is continued, which is quick.
                Some(_) => return None,
            },
            Action::SetClock(node, offset_us, rate_ppm) => {
                self.with_intervention(self.clock_intervention(*node, *offset_us, *rate_ppm))
            }
            Action::AddTimedIntervention(text) => self.with_appended_intervention(text.clone()),
            Action::DeliverAt(message, time) => self.with_arrival(*message, *time),
            Action::EditIntervention(index, text) => {
                self.with_edited_intervention(*index, Some(text.clone()))
            }
            Action::RemoveIntervention(index) => self.with_edited_intervention(*index, None),
            Action::SkipScriptLine(line) => self.with_skip(*line),
            Action::SkipScript => {
                Link { skipped_lines: vec!["all".to_string()], ..self.link.clone() }
            }
            Action::UnskipScriptLine(line) => self.without_skip(*line),
            Action::Reset if self.exercise.is_some() => self.starting_link()?,
            Action::Reset if self.live.is_some() => {
                live::opening_link(&self.link.pattern, self.trace.live()?.setup.opening_query)
            }
            Action::Reset => {
                let (show_clocks, embed) = (self.link.show_clocks.clone(), self.link.embed.clone());
                Link { show_clocks, embed, ..Link::of(&self.link.pattern) }
            }
            _ => return None,
        })
    }

    /// Runs `link`, an edit of this run that stays in its chapter or experiment.
    pub(crate) fn rerun(&self, catalog: &Catalog, link: Link) -> Session {
        self.rerun_as_is(catalog, self.with_own_origin(link))
    }

    /// Runs `link`, keeping the current moment and selection.
    pub(crate) fn rerun_as_is(&self, catalog: &Catalog, link: Link) -> Session {
        let link = Link { run: None, ..link };
        let (select, keeps_time) = (self.link.select.clone(), link.cursor_event.is_some());
        let Some(fresh) = self.open_next(catalog, link) else {
            return self.clone();
        };
        let fresh = fresh.without_lost_view(self);
        let has_exercise = self.exercise.is_some() || fresh.exercise.is_some();
        if has_exercise && let Some(why) = (on_demand::later().refusal_reason)(self, &fresh) {
            return Session { refusal_reason: Some(why), ..self.clone() };
        }
        let authorship = self.authorship_of(&fresh);
        let next = Session { authorship, ..self.carry_over(fresh) };
        if next.live.is_some() {
            return if keeps_time { next.with_clock_of(self) } else { next };
        }
        let differs = next.previous_run.as_ref().and_then(|(_, differs)| *differs);
        let cursor = match differs {
            Some(first) if self.cursor >= first => {
                let now = self.trace.record(self.cursor).time;
                next.trace.event_at(now)
            }
            _ => self.cursor,
        };
        // Deselect once an exercise's budget is spent, so that the selection's menu does not hide
        // the result.
        let was_last =
            next.link.interventions.len() > self.link.interventions.len() && next.is_budget_spent();
        let select = select.filter(|_| !was_last);
        let selected = select.and_then(|text| target_text::read(&next.trace, &text));
        let cut = next.cut.clone();
        // After a change by the user, reveal the whole run.
        let next = Session { furthest_seen: next.trace.last(), ..next };
        next.with_cursor(cursor).with_selection(selected).with_cut(cut)
    }

    /// Returns the newly opened session `fresh`, with the state that carries over from this one:
    /// the speed, the revealed events, the reader's answers and the previous run.
    pub(crate) fn carry_over(&self, fresh: Session) -> Session {
        let differs = first_difference(&self.trace, &fresh.trace);
        let until = differs.unwrap_or(u32::MAX);
        let known = self.furthest_seen.min(until.saturating_sub(1)).min(fresh.trace.last());
        let (guesses, answered) = self.answers_for(&fresh.trace, until);
        Session {
            speed: self.speed_for(&fresh),
            furthest_seen: fresh.furthest_seen.max(known),
            guesses,
            answered,
            // Free play has no end, so it is not compared with another run.
            previous_run: (self.live.or(fresh.live).is_none())
                .then(|| (self.trace.clone(), differs)),
            playing: self.playing && self.live.and(fresh.live).is_some(),
            shows_previous_run: self.shows_previous_run,
            setting_in_all_values: fresh
                .setting_in_all_values
                .or(self.setting_in_all_values)
                .filter(|_| fresh.exercise.is_none()),
            story_return_link: self.story_return_link.clone(),
            choices: self.choices_for(&fresh),
            left: Left {
                last_what_if_link: self.earlier_what_if_for(&fresh),
                last_part_link: self.last_part_link(),
                chapters: self.chapters_left_for(fresh.place.chapter_index()),
                ..fresh.left
            },
            ..fresh
        }
    }

    /// Opens another link of this pattern, after the address was edited or Back was pressed.
    pub(crate) fn opened(&self, catalog: &Catalog, link: Link) -> Session {
        let is_same_story = link.same_run(&self.link)
            && link.origin() == self.link.origin()
            && told_finding(&link) == told_finding(&self.link);
        if is_same_story && link.run == self.link.run {
            let exercise = catalog.exercise(&link).map(Rc::new);
            let is_same = exercise == self.exercise;
            let authorship = if is_same { self.authorship } else { Authorship::Opened };
            let playing = self.playing && self.live.is_some();
            let mut next = Session { link, exercise, authorship, playing, ..self.clone() };
            if next.exercise.is_some() {
                (next.before, next.setting_in_all_values) = (None, None);
            }
            return next.with_view_state();
        }
        let fresh =
            self.open_next(catalog, link).map(|it| it.with_change_of(self).with_parts_of(self));
        fresh.map_or_else(
            || self.clone(),
            |fresh| {
                // Switching to another exercise or another run of the story is not an edit, so
                // there is no previous run to compare with.
                let is_other = fresh.place.chapter_index() != self.place.chapter_index()
                    || fresh.place.further_run() != self.place.further_run();
                if self.place.is_in_chapter() && fresh.place.is_in_chapter() && is_other {
                    let has_changes = self.place.has_changed_parts() && !fresh.is_changed();
                    let furthest_seen = fresh.furthest_seen;
                    let mut next = self.carry_over(fresh);
                    next.left.had_custom_settings = has_changes;
                    Session { previous_run: None, furthest_seen, ..next }
                } else if fresh.exercise != self.exercise || self.shows_closing_page() {
                    Session { previous_run: None, ..self.carry_over(fresh) }
                } else {
                    self.carry_over(fresh)
                }
            },
        )
    }
}
