//! Reruns the simulation after an intervention, a changed setting, a reset, or the browser's Back
//! or Forward. Decides whether the current moment, the selection and the reader's answers carry
//! over. Finds where the new run first differs from the previous one.

use super::on_demand;
use crate::Session;
use crate::measure::found_run::told_finding;
use crate::opening::target_text;
use course::catalog::Catalog;
use lesson::link::Link;
use std::rc::Rc;
use what_if::first_difference;

impl Session {
    /// Opens `link`, which a button, **Undo** or the address bar leads to.
    pub(super) fn followed(&self, catalog: &Catalog, link: &Link) -> Session {
        let next = if self.offers_further_run(link) {
            self.opened(catalog, link.clone()).playing_further_run()
        } else {
            self.visited(catalog, catalog.normalize(link.clone()))
        };
        next.with_older_change_of(self)
    }

    /// Keeps the card about a changed setting, if only the faults differ from `before`.
    pub(super) fn with_older_change_of(mut self, before: &Session) -> Session {
        if self.story().has_other_faults_than(before)
            && let Some(change) = self.settings().older_change_of(before)
        {
            self.changes.set_before(Some(Rc::new(change)));
        }
        self
    }

    /// Runs `link`, an edit of this run that stays in its chapter or experiment.
    pub(crate) fn rerun(&self, catalog: &Catalog, link: Link) -> Session {
        self.rerun_as_is(catalog, self.story().with_own_origin(link))
    }

    /// Runs `link`, keeping the current moment and selection.
    pub(crate) fn rerun_as_is(&self, catalog: &Catalog, link: Link) -> Session {
        let link = Link { run: None, ..link };
        let (select, keeps_time) = (self.link.select.clone(), link.cursor_event.is_some());
        let Some(fresh) = Session::open_as_written(catalog, link) else {
            return self.clone();
        };
        let fresh = fresh.without_lost_view(self);
        let has_exercise = self.exercise().is_some() || fresh.exercise().is_some();
        if has_exercise && let Some(why) = (on_demand::later().refusal_reason)(self, &fresh) {
            return self.clone().with_refusal(Some(why));
        }
        let authorship = self.teaching().authorship_of(&fresh);
        let mut next = self.carry_over(fresh);
        next.solving.set_authorship(authorship);
        if next.live().is_some() {
            return if keeps_time { next.with_clock_of(self) } else { next };
        }
        let differs = next.changes.previous_run().and_then(|(_, differs)| *differs);
        let cursor = match differs {
            Some(first) if self.cursor() >= first => {
                let now = self.trace.record(self.cursor()).time;
                next.trace.event_at(now)
            }
            _ => self.cursor(),
        };
        // Deselect once an exercise's budget is spent, so that the selection's menu does not hide
        // the result.
        let was_last = next.link.interventions.len() > self.link.interventions.len()
            && next.teaching().is_budget_spent();
        let select = select.filter(|_| !was_last);
        let selected = select.and_then(|text| target_text::read(&next.trace, &text));
        let cut = next.selection.cut().cloned();
        // After a change by the user, reveal the whole run.
        next.playhead.reveal(next.trace.last());
        next.with_cursor(cursor).with_selection(selected).with_cut(cut)
    }

    /// Returns the newly opened session `fresh`, with the state that carries over from this one:
    /// the speed, the revealed events, the reader's answers and the previous run.
    pub(crate) fn carry_over(&self, mut fresh: Session) -> Session {
        let differs = first_difference(&self.trace, &fresh.trace);
        let until = differs.unwrap_or(u32::MAX);
        let known = self.playhead.furthest_seen().min(until.saturating_sub(1));
        fresh.playhead.reveal(known.min(fresh.trace.last()));
        if self.live().is_some() == fresh.live().is_some() {
            fresh.transport.set_speed(self.transport.speed());
        }
        fresh.transport.set_presented(self.transport.is_presented());
        fresh.transport.set_playing(self.is_playing() && self.live().and(fresh.live()).is_some());
        fresh.reading.set_answers(self.story().answers_for(&fresh.trace, until));
        fresh.reading.set_return_link(self.reading.return_link().cloned());
        // Free play has no end, so it is not compared with another run.
        let is_recorded = self.live().or(fresh.live()).is_none();
        let all_values =
            fresh.changes.setting_in_all_values().or(self.changes.setting_in_all_values());
        fresh.changes.set_previous_run(is_recorded.then(|| (self.trace.clone(), differs)));
        fresh.changes.set_shows_previous_run(self.changes.shows_previous_run());
        fresh.changes.show_all_values(all_values.filter(|_| fresh.exercise().is_none()));
        fresh.changes.set_choices(self.settings().choices_for(&fresh));
        fresh.left.last_what_if_link = self.story().earlier_what_if_for(&fresh);
        fresh.left.last_part_link = self.story().last_part_link();
        fresh.left.chapters = self.story().chapters_left_for(fresh.place().chapter_index());
        fresh
    }

    /// Opens another link of this pattern, after the address was edited or Back was pressed.
    pub(crate) fn opened(&self, catalog: &Catalog, link: Link) -> Session {
        let is_same_story = link.same_run(&self.link)
            && link.origin() == self.link.origin()
            && told_finding(&link) == told_finding(&self.link);
        if is_same_story && link.run == self.link.run {
            let mut next = self.clone().playing_if(self.is_playing() && self.live().is_some());
            next.solving.reopen(catalog.exercise(&link));
            next.link = link;
            if next.exercise().is_some() {
                next.changes.set_before(None);
                next.changes.show_all_values(None);
            }
            return next.with_view_state();
        }
        let Some(mut fresh) = Session::open_as_written(catalog, link) else { return self.clone() };
        fresh.changes.set_before(fresh.settings().change_kept_from(self));
        let fresh = fresh.with_parts_of(self);
        let is_other = fresh.place().chapter_index() != self.place().chapter_index()
            || fresh.place().further_run() != self.place().further_run();
        let is_other_of_story =
            self.place().is_in_chapter() && fresh.place().is_in_chapter() && is_other;
        let seen = fresh.playhead.furthest_seen();
        let mut next = self.carry_over(fresh);
        if is_other_of_story {
            next.left.had_custom_settings =
                self.place().has_changed_parts() && !next.story().is_changed();
            next.playhead.reveal_only(seen);
        }
        // Switching to another exercise or another run of the story is not an edit, so there is no
        // previous run to compare with.
        if is_other_of_story
            || next.exercise() != self.exercise()
            || self.story().shows_closing_page()
        {
            next.changes.set_previous_run(None);
        }
        next
    }

    /// Like [`Session::opened`], and tells the story even if the user had left it.
    pub(crate) fn opened_with_story(&self, catalog: &Catalog, link: Link) -> Session {
        let mut next = self.opened(catalog, link);
        next.reading.set_return_link(None);
        next
    }
}
