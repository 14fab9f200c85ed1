//! The reducer `Session::update`, which the page, the command and the tests all use. An action
//! passes through three private layers:
//!
//! 1. `paced` turns it into clips that follow the picture.
//! 2. `edit` keeps a fault in its chapter, and a try within its exercise.
//! 3. `apply` changes the state.
//!
//! This file also decides what Esc clears first, and whether **Next part** plays, jumps ahead or
//! ends the story. It leaves the story and returns to it.

use super::on_demand;
use crate::settings::chosen;
use crate::{Action, Edit, Inspect, Live, Move, Pace, Play, Read, Select, Session, Set, Show};
use course::catalog::Catalog;
use lesson::link::Link;
use std::rc::Rc;
use view::Target;

impl Session {
    /// Returns the session that results from `action`. An action has no effect if it refers to a
    /// node, a message, an event or an answer that this run does not have.
    ///
    /// The action may start playback. Send `transport.action_after_clip()` whenever a clip has
    /// ended, until there is none.
    pub fn update(&self, catalog: &Catalog, action: impl Into<Action>) -> Session {
        let action = action.into();
        let next = match action {
            Action::Visit(typed) => {
                let full = crate::full_link(catalog, Link::clone(&typed));
                self.update(catalog, Action::Open(full.into())).arrived_by(catalog, &typed)
            }
            Action::Play(Play::Pause) => self.clone().without_playback(),
            _ if self.trace.is_imported() && action.is_read_only() => {
                self.apply(catalog, action.by_event())
            }
            _ if self.live().is_some() => (on_demand::later().paced_live)(self, catalog, action),
            _ => self.paced(catalog, action),
        };
        next.seen_as(self.transport.view_options())
    }

    /// Applies `action` to the state alone.
    pub(crate) fn apply(&self, catalog: &Catalog, action: Action) -> Session {
        if self.is_stale(&action) {
            return self.clone();
        }
        let next = self.reduce(catalog, action.clone()).with_detour_from(self);
        let next = next.with_ways_back(self).with_way_from_summary(self);
        next.with_playback_after(self, &action).with_stop_after(self, &action)
    }

    fn reduce(&self, catalog: &Catalog, action: Action) -> Session {
        if self.solving.refusal_reason().is_some()
            && !matches!(action, Action::Select(Select::Hover(_)))
        {
            return self.clone().with_refusal(None).reduce(catalog, action);
        }
        if let Some(next) =
            self.live().and_then(|_| (on_demand::later().update_live)(self, catalog, &action))
        {
            return next;
        }
        if let Some(next) = self.update_further_run(catalog, &action) {
            return next;
        }
        // Stays before a part that continues a further run, as a link to this event does. The
        // reader would otherwise skip the beginning of that run.
        let go_to = |event: u32| {
            let next = self.clone().seek(event);
            match next.story().sequels_at(next.cursor()) {
                0 => next,
                sequels => next.with_pending_parts(sequels),
            }
        };
        // Several story parts can share one event. The first two arms step through them without
        // moving the cursor. `pending_parts` counts those that have not been shown yet.
        match action {
            Action::Play(Play::NextPart)
            | Action::Play(Play::Toggle)
            | Action::Move(Move::Part(1..))
                if self.playhead.pending_parts() > 0 =>
            {
                self.clone().with_pending_parts(self.playhead.pending_parts() - 1)
            }
            Action::Move(Move::Part(..=-1))
                if self.playhead.pending_parts() + 1 < self.story().parts_at(self.cursor()) =>
            {
                self.clone().with_pending_parts(self.playhead.pending_parts() + 1)
            }
            Action::Play(Play::NextPart) if self.story().link_after_chapter().is_some() => self
                .story()
                .link_after_chapter()
                .map_or_else(|| self.clone(), |link| self.opened(catalog, link)),
            Action::Move(Move::To(at)) => go_to(at),
            Action::Move(Move::By(by)) => go_to(self.cursor().saturating_add_signed(by)),
            // At either end of the run, seeking would start over with the parts of that event.
            Action::Move(Move::Part(1..)) if self.cursor() == self.trace.last() => {
                self.clone().seek(self.cursor())
            }
            Action::Move(Move::Part(..=-1)) if self.cursor() == 0 => {
                self.clone().seek(0).at_first_part()
            }
            Action::Move(Move::Part(by @ 1..)) => {
                self.clone().seek(self.story().adjacent_part(by)).at_first_part()
            }
            Action::Move(Move::Part(by)) => self.clone().seek(self.story().adjacent_part(by)),
            Action::Move(Move::Home) => self.clone().seek(0),
            Action::Move(Move::End) => self.clone().seek(self.trace.last()),
            Action::Play(Play::Toggle) => self.clone().toggle_play(),
            Action::Play(Play::NextPart) if self.is_playing() => {
                self.clone().seek(self.story().next_stop()).at_first_part()
            }
            Action::Play(Play::NextPart) if self.story().is_at_story_end() => self.clone().closed(),
            Action::Play(Play::NextPart) => self.clone().toggle_play(),
            Action::Pace(Pace::Speed(speed)) => self.changed(|it| it.transport.set_speed(speed)),
            Action::Select(Select::Target(target)) => {
                self.clone().with_selection(target).with_compared(None)
            }
            Action::Select(Select::Hover(hovered)) => {
                self.changed(|it| it.selection.hover(hovered))
            }
            Action::Select(Select::ToggleClocks) => {
                self.clone().with_clocks(!self.inspector().shows_clocks())
            }
            Action::Escape if self.settings().demonstration_spec().is_some() => {
                self.clone().with_showing(None)
            }
            Action::Escape if self.selected().is_some() => self.clone().with_selection(None),
            Action::Escape if self.changes.setting_in_all_values().is_some() => {
                self.changed(|it| it.changes.show_all_values(None))
            }
            Action::Escape => self.clone().with_cut(None),
            Action::Show(Show::PreviousRun(shows_previous_run)) => {
                self.changed(|it| it.changes.set_shows_previous_run(shows_previous_run))
            }
            Action::Read(Read::BackToStory)
                if self.live().is_some() && self.reading.return_link().is_none() =>
            {
                self.switched_to(catalog, self.acting().left_story())
            }
            Action::Read(Read::BackToStory) => match self.rerun_link(&action) {
                Some(link) => self.opened_with_story(catalog, link),
                None if self.settings().demonstration_spec().is_some() => {
                    self.clone().with_showing(None)
                }
                None => self.clone(),
            },
            Action::Read(Read::Guess(part, guess)) => {
                self.changed(|it| it.reading.answer(part, guess))
            }
            Action::Set(Set::Param(name, text)) => {
                self.with_setting(catalog, name, text.as_deref())
            }
            Action::Set(Set::Params(all)) => {
                let mut next = self.with_settings(catalog, &chosen(&all));
                next.changes.forget_rejection();
                next
            }
            Action::Show(Show::Demonstration(showing)) => {
                self.clone().with_showing(showing.as_ref())
            }
            Action::Show(Show::AllValues(_)) if self.exercise().is_some() => self.clone(),
            Action::Show(Show::AllValues(setting)) => {
                let next = self.changed(|it| it.changes.show_all_values(setting));
                if self.settings().demonstration_spec().is_some() {
                    next.with_showing(None)
                } else {
                    next
                }
            }
            Action::Play(Play::Step)
            | Action::Play(Play::StepBack)
            | Action::Play(Play::Pause)
            | Action::Play(Play::Tick)
            | Action::Visit(_)
            | Action::Live(Live::Advance(_))
            | Action::Live(Live::Seek(_))
            | Action::Pace(Pace::Present(_)) => self.clone(),
            Action::Live(Live::Cue(cue)) => {
                self.changed(|it| it.free_play.set_cue(Some(cue))).with_selection(None)
            }
            Action::Open(link) => self.visited(catalog, catalog.normalize(*link)),
            _ => (on_demand::later().apply_deferred_action)(self, catalog, &action),
        }
    }

    /// Applies an action that [needs later code](Action::needs_deferred_chunk).
    pub(crate) fn explore(&self, catalog: &Catalog, action: &Action) -> Session {
        assert!(action.needs_deferred_chunk(), "the page would not have loaded this code");
        match action.clone() {
            Action::Inspect(Inspect::CompareEvents(event)) => {
                self.clone().with_compared_event(event)
            }
            Action::Inspect(Inspect::CurrentEvent) => {
                let here = Target::Event(self.cursor());
                self.clone().with_selection(Some(here)).with_compared(None)
            }
            Action::Inspect(Inspect::CompareWithCurrentEvent) => {
                self.clone().with_compared_event(Some(self.cursor()))
            }
            Action::Inspect(Inspect::CompareNodes(node, other)) => {
                self.clone().with_compared_node(node, other)
            }
            Action::Inspect(Inspect::CellOrigin(node, row, cell)) => {
                match self.inspector().last_cell_change(node, &row, &cell) {
                    Some(event) => self.clone().with_selection(Some(Target::Event(event))),
                    None => self.clone(),
                }
            }
            Action::Inspect(Inspect::ToggleCut) => self.clone().with_cut_toggled(),
            Action::Inspect(Inspect::Next(kind)) => self.clone().select_next(kind),
            Action::Inspect(Inspect::Cut(cut)) => self.clone().with_cut(cut),
            Action::Read(Read::LeaveStory) if self.reading.return_link().is_some() => self.clone(),
            Action::Read(Read::LeaveStory) => {
                let mut free = match self.exercise() {
                    Some(_) => self.opened(catalog, self.teaching().without_exercise()),
                    None => self.clone(),
                };
                free.reading.set_return_link(Some(Rc::new(self.settings().own_link())));
                free.playhead.place_at(free.cursor(), 0);
                free
            }
            Action::Edit(Edit::SetNotes(notes)) => self.clone().with_notes(&notes),
            Action::Edit(Edit::Add(text)) => {
                self.intervened(catalog, self.acting().intervention(&text))
            }
            Action::Edit(Edit::AddTimed(text)) if self.exercise().is_some() => {
                self.intervened(catalog, (self.link.interventions.len(), text))
            }
            Action::Edit(Edit::SetClock(node, offset_us, rate_ppm)) => self
                .intervened(catalog, self.acting().clock_intervention(node, offset_us, rate_ppm)),
            Action::Edit(Edit::Reset) if self.exercise().is_some() => self.restarted(catalog),
            Action::Edit(Edit::SwitchLine(..))
            | Action::Edit(Edit::AddTimed(_))
            | Action::Edit(Edit::DeliverAt(..))
            | Action::Edit(Edit::Replace(..))
            | Action::Edit(Edit::Remove(_))
            | Action::Edit(Edit::SkipScriptLine(_))
            | Action::Edit(Edit::UnskipScriptLine(_))
            | Action::Edit(Edit::SkipScript)
            | Action::Edit(Edit::Reset) => match self.rerun_link(action) {
                Some(link) if matches!(action, Action::Edit(Edit::Reset)) => {
                    self.rerun_as_is(catalog, link)
                }
                Some(link) => self.rerun(catalog, link),
                None => self.clone(),
            },
            Action::Inspect(Inspect::OperatorRows(node, operator)) => {
                let mut next = self.clone().with_selection(Some(Target::Node(node)));
                next.selection.show_operator(operator);
                next
            }
            Action::Show(Show::DiscardPreviousRun) => {
                let mut next = self.clone();
                next.changes.set_previous_run(None);
                next.changes.set_before(None);
                next.report.forget_digest();
                next.with_showing_of(self)
            }
            _ => self.clone(),
        }
    }

    /// Returns a copy of this session, after `change`.
    fn changed(&self, change: impl FnOnce(&mut Session)) -> Session {
        let mut next = self.clone();
        change(&mut next);
        next
    }
}
