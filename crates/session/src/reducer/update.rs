//! The reducer `Session::update`, which the page, the command and the tests all use. It hands an
//! action to the handler of its group, and then paces the playback as the action's policy asks.
//!
//! A handler takes only the state that it changes. That is the whole session only if an action of
//! its group can replace the trace, because all other state refers to the trace's events.

use super::action::Pacing;
use super::on_demand::later;
use super::play::set_pace;
use crate::{Action, Session};
use course::catalog::Catalog;
use lesson::link::Link;

impl Session {
    /// Returns the session that results from `action`. An action has no effect if it refers to a
    /// node, a message, an event or an answer that this run does not have.
    ///
    /// The action may start playback. Send `transport.action_after_clip()` whenever a clip has
    /// ended, until there is none.
    #[inline(always)]
    pub fn update(&self, catalog: &Catalog, action: impl Into<Action>) -> Session {
        self.apply_and_pace(catalog, action.into())
    }

    /// Not generic, so that the page has one copy of it.
    fn apply_and_pace(&self, catalog: &Catalog, action: Action) -> Session {
        let next = self.apply(catalog, &action).paced(self, action.policy().pacing);
        next.seen_as(self.transport.view_options())
    }

    /// Applies `action` without the step that paces the playback.
    pub(crate) fn apply(&self, catalog: &Catalog, action: &Action) -> Session {
        let mut next = self.clone();
        if action.policy().pacing != Pacing::Ignores {
            next.solving.set_refusal(None);
        }
        // A handler returns `None` for an id that the run does not have.
        let next = match action {
            Action::Move(to) => Some(next.moved(catalog, *to)),
            Action::Pace(pace) => {
                set_pace(&mut next.transport, next.free_play.clicker_mut(), *pace);
                Some(next)
            }
            Action::Live(live) => Some((later().apply_live)(next, *live)),
            Action::Select(select) => next.selecting().select(*select).map(|()| next),
            Action::Inspect(it) => (later().inspect)(&mut next.selecting(), it).map(|()| next),
            Action::Show(show) => next.showing().show(show).map(|()| next),
            Action::Read(read) => next.read(catalog, *read),
            Action::Set(set) => next.with_settings_set(catalog, set),
            Action::Open(link) => Some(next.followed(catalog, link)),
            // These handlers go on from a corrected session, and so correct it themselves.
            Action::Play(play) => return self.played(catalog, *play),
            Action::Edit(edit) => return (later().edit)(self, catalog, edit),
            Action::Visit(typed) => {
                let open = Action::Open(crate::full_link(catalog, Link::clone(typed)).into());
                return self.apply_and_pace(catalog, open).arrived_by(catalog, typed);
            }
        };
        next.map_or_else(|| self.clone(), |next| next.corrected(self, action))
    }

    /// Returns the link that `action` would run, or `None` if the action needs no new run.
    pub fn rerun_link(&self, action: &Action) -> Option<Link> {
        match action {
            Action::Move(to) => self.link_of_move(*to),
            Action::Play(play) => self.link_of_play(*play),
            Action::Read(read) => self.link_of_reading(*read),
            Action::Set(set) => self.link_with_settings(set),
            Action::Edit(edit) => (later().edited_link)(self, edit),
            Action::Open(link) => (!link.same_run(&self.link)).then(|| Link::clone(link)),
            Action::Pace(_)
            | Action::Live(_)
            | Action::Select(_)
            | Action::Inspect(_)
            | Action::Show(_)
            | Action::Visit(_) => None,
        }
    }

    /// Runs the passes that no handler can own, because they compare the result of any `action`
    /// with the session `before` it.
    pub(super) fn corrected(self, before: &Session, action: &Action) -> Session {
        let next = self.with_ways_back(before).with_hold_after(before, action.policy().pacing);
        next.with_stop_after(before, action)
    }
}
