//! Applies an action, and decides whether it becomes an undo step: an entry in the browser's
//! history. An embedded run has no undo or redo. `address.rs` merges a slider drag into one step.

use super::App;
use crate::browser::hash;
use crate::widgets::undo::History;
use patternscope::link::Link;
use patternscope::session::{Action, Route};
use std::rc::Rc;

impl App {
    /// Returns whether undo and redo are available. A page without a run has neither. An embedded
    /// run has neither, because an iframe shares its host page's history.
    pub(super) fn history(&self) -> History {
        let is_disabled = match &self.route {
            Route::Home(..) => true,
            Route::Lesson(session) => session.embedded(),
        };
        let (back, forward) = self.address.history();
        let go_history = self.go_history.clone();
        History { back: back && !is_disabled, forward: forward && !is_disabled, go_history }
    }

    /// Applies an action to the session and updates the address. Returns whether to re-render.
    pub(super) fn apply(&mut self, action: Action) -> bool {
        let Route::Lesson(session) = &self.route else {
            return false;
        };
        let next = session.update(&self.catalog, action.clone());
        // If the trace is the same object, the run has not changed. This cheap test avoids
        // comparing long links below.
        let rerun = !Rc::ptr_eq(&next.trace, &session.trace);
        if let Action::Open(opened) = &action {
            // A link from the address bar stays as the user typed it. The notes editor and the list
            // of story parts also open links, which change only the notes or the current event.
            // Write those to the address.
            let has_moved = || opened.at != Link::parse(&hash()).at;
            if !rerun && (next.link.notes != session.link.notes || has_moved()) {
                self.address.replace_soon(&next.address());
            }
        } else if next.is_closed() != session.is_closed() {
            // The story's closing page gets its own history entry, so that Back returns to the last
            // event.
            self.address.push(&next.address(), &action);
        } else if rerun && !next.link.same_experiment(&session.link) {
            self.address.push(&next.address(), &action);
        } else if next.link != session.link {
            self.address.replace_soon(&next.address());
        }
        let has_changed = next != **session;
        self.route = Route::Lesson(Rc::new(next));
        has_changed
    }
}
