//! Shows the session that an action or an address leads to. Records it for Undo, updates the
//! address, and decides whether a live run opens playing. An embedded run has no undo or redo.

use super::address::{self, Arrival, Origin};
use super::{App, Msg};
use crate::browser::{read_in_tab, write_in_tab};
use crate::chunks::{LATER, are_loaded, is_loaded};
use crate::owner::tab;
use crate::schedule::redraw::after_paint;
use crate::speed;
use crate::widgets::player::reduced_motion;
use crate::widgets::undo::History;
use lesson::link::Link;
use session::{
    Action, AuthorshipTracker, Edit, KeptAnswers, Live, LongRuns, Play, Read, Route, Select,
    Session, SharedView, Show, UndoHistory,
};
use std::cell::Cell;
use std::rc::Rc;
use yew::Context;

const UNDO_KEY: &str = "patternscope-undo";
const CREDIT_KEY: &str = "patternscope-credit";
/// Only the tab has them, so that the next person at a shared computer is asked anew.
const PREDICTIONS_KEY: &str = "patternscope-predictions";

thread_local! {
    /// Whether the stored memory was deleted, and the one in use has yet to follow.
    static IS_FORGOTTEN: Cell<bool> = const { Cell::new(false) };
}

/// Returns the storage key for the owner of the work on the screen.
fn key(name: &str) -> String {
    format!("{name}{}", tab().storage_key_suffix())
}

/// Deletes the runs that the tab remembers, so that Undo shows the next student none of them.
pub fn forget_work() {
    write_in_tab(&key(UNDO_KEY), "");
    write_in_tab(&key(CREDIT_KEY), "");
    write_in_tab(&key(PREDICTIONS_KEY), "");
    super::moments::forget();
    IS_FORGOTTEN.set(true);
}

/// The undo stack, task attribution and answers, persisted in `sessionStorage` across reloads.
pub struct Memory {
    pub undo: UndoHistory,
    credit: AuthorshipTracker,
    answers: KeptAnswers,
    is_unsaved: bool,
}

impl Memory {
    pub fn load() -> Memory {
        let (undo, credit) = (read_in_tab(&key(UNDO_KEY)), read_in_tab(&key(CREDIT_KEY)));
        Memory {
            undo: UndoHistory::read(&undo),
            credit: AuthorshipTracker::read(&credit),
            answers: KeptAnswers::read(&read_in_tab(&key(PREDICTIONS_KEY))),
            is_unsaved: false,
        }
    }

    pub fn save(&mut self) {
        if std::mem::take(&mut self.is_unsaved) && !IS_FORGOTTEN.get() {
            write_in_tab(&key(UNDO_KEY), &self.undo.text());
            write_in_tab(&key(CREDIT_KEY), &self.credit.text());
            write_in_tab(&key(PREDICTIONS_KEY), self.answers.text());
        }
    }

    fn keep_answers(&mut self, session: &Session) {
        self.is_unsaved |= !session.embedded() && self.answers.record(session);
    }
}

impl App {
    pub(super) fn session(&self) -> Option<Rc<Session>> {
        match &self.route {
            Route::Home(..) => None,
            Route::Lesson(session) => Some(session.clone()),
        }
    }

    /// Returns whether undo and redo are available.
    pub(super) fn history(&self) -> History {
        let (session, undo) =
            (self.session().filter(|it| !it.embedded()), &self.memory.borrow().undo);
        let back = session.as_ref().is_some_and(|session| undo.can_undo(session));
        let forward = session.is_some() && undo.can_redo();
        History { back, forward, go_history: self.go_history.clone() }
    }

    /// Undoes a change if `by` is negative, and otherwise redoes one. Undo cancels a change whose
    /// run is still being computed.
    pub(super) fn step(&mut self, ctx: &Context<App>, by: i32) {
        if self.pending.take_if(|it| by < 0 && it.is_change()).is_some() {
            return;
        }
        let session = self.session().filter(|it| !it.embedded() && self.arrival.is_none());
        let Some(session) = session else { return };
        let undo = &mut self.memory.borrow_mut().undo;
        if by < 0 && undo.returns_to_story(&session) {
            return self.send.emit(Action::Read(Read::BackToStory));
        }
        if let Some(link) = if by < 0 { undo.undo(&session) } else { undo.redo(&session) } {
            ctx.link().send_message(Msg::Open(link.into()));
        }
    }

    /// Applies an action to the session. Returns whether to re-render.
    pub(super) fn apply(&mut self, ctx: &Context<App>, action: Action) -> bool {
        let Some(before) = self.session() else { return false };
        speed::follow(&before, &action);
        let typed = matches!(action, Action::Open(_)).then(|| self.typed_link()).flatten();
        let sent = typed.map_or_else(|| action.clone(), |link| Action::Visit(link.into()));
        let seen = Session::clone(&before).seen_as(self.player.viewing());
        let next = match self.long_runs.attempt(|| seen.update(&self.catalog, sent)) {
            Ok(next) => next,
            Err(missing) => {
                return !self.compute(ctx, (*missing, true), &action) || self.apply(ctx, action);
            }
        };
        if self.pending.is_none() {
            self.long_runs = LongRuns::default();
        }
        let mut next = speed::applied_to(next, &self.catalog);
        if !are_loaded(&next.missing_chunks()) {
            // Playing on would leave the action's moment, and so cancel it.
            self.route = Route::Lesson(before.update(&self.catalog, Play::Pause).into());
            self.postpone(next.missing_chunks(), action);
            return true;
        }
        self.is_clock_stale |= matches!(action, Action::Open(_)) && next != *before;
        if self.arrival.is_some() {
            if let Action::Open(_) = action {
                self.arrive(Route::Lesson(next.into()));
            } else {
                // The address already belongs to the next session.
                self.route = Route::Lesson(next.into());
            }
            return true;
        }
        let is_acting =
            matches!(action, Action::Edit(Edit::Add(_))) && !next.transport.is_presented();
        if self.play.is_waiting && is_acting && !reduced_motion() {
            next = self.with_clock_running(next);
        }
        self.play.is_waiting &= !next.is_playing() && next.live().is_some();
        let (has_changed, next) = (next != *before, Rc::new(next));
        self.route = Route::Lesson(next.clone());
        if matches!(
            action,
            Action::Play(Play::Tick)
                | Action::Live(Live::Advance(_))
                | Action::Select(Select::Hover(_))
        ) {
            address::follow(&next);
            if before.is_playing() && !next.is_playing() {
                address::write_soon();
            }
        } else {
            self.record(&before, &next, &action);
        }
        has_changed
    }

    /// Records an action of the user.
    fn record(&mut self, before: &Session, next: &Rc<Session>, action: &Action) {
        let memory = &mut *self.memory.borrow_mut();
        let mode = memory.undo.mode().clone();
        memory.undo.record_action((before, next), action, js_sys::Date::now());
        let is_other_run = !next.link.same_run(&before.link);
        if is_other_run || next.reading.guesses() != before.reading.guesses() {
            memory.keep_answers(next);
        }
        if is_other_run {
            tab().claim_run();
            memory.credit.record_run_change(Some(before), next, Some(action));
            memory.is_unsaved |= !next.embedded();
            self.play.authors = memory.credit.authors(next);
        }
        // The story's closing page has its own entry, so that Back returns to the last event. A
        // frame adds no entries, because it shares the history of its host.
        let [showed, shows] = [before, next].map(|it| it.settings().demonstration_spec().is_some());
        let is_visit = *memory.undo.mode() != mode
            || next.story().shows_closing_page() != before.story().shows_closing_page()
            || shows && !showed;
        if is_visit && !next.embedded() {
            return address::push(next, memory.undo.mode());
        }
        if showed && !shows && address::go_below() {
            return;
        }
        address::follow(next);
        let is_setting = super::changes_setting(action);
        let is_pause = next.live().is_some()
            && matches!(action, Action::Play(Play::Toggle))
            && !next.is_playing();
        if is_other_run && is_setting && !memory.undo.is_dragging() {
            after_paint(Box::new(address::write));
        } else if is_other_run && !is_setting || is_pause {
            address::write();
        } else {
            address::write_soon();
        }
    }

    /// Follows the browser from the entry of **Show me** to the one below. `is_asked` tells whether
    /// the demonstration was closed already.
    pub(super) fn return_below(&mut self, is_asked: bool) -> Option<()> {
        let mut session = self.session().filter(|_| self.arrival.is_none())?;
        let mode = self.memory.borrow().undo.mode().clone();
        let run = match session.settings().demonstration_spec() {
            Some(_) => Rc::new(session.update(&self.catalog, Show::Demonstration(None))),
            None => session.clone(),
        };
        address::enter();
        address::adopt(&run, &mode);
        if is_asked && session.settings().demonstration_spec().is_some() {
            // It was opened again before the browser had returned.
            address::push(&session, &mode);
        } else {
            session = run;
        }
        self.route = Route::Lesson(session);
        Some(())
    }

    /// Returns the link of the new address, until its session is shown.
    pub(super) fn typed_link(&self) -> Option<Link> {
        Some(crate::code::completed(Link::parse(&self.arrival.as_ref()?.text)))
    }

    /// Starts the clock of a live run, unless that has reached a limit.
    fn with_clock_running(&self, session: Session) -> Session {
        if session.is_playing() { session } else { session.update(&self.catalog, Play::Toggle) }
    }

    /// Returns the session that `typed` has `opened`, with the card that its `view` names. If the
    /// link is told as a chapter that it does not name, the address gets that name.
    fn with_view(&self, opened: &Session, typed: Link, view: &SharedView) -> Session {
        if opened.is_retold(&typed) {
            address::amend(&view.address(&typed.with_notes_of(&opened.link)));
        }
        let was = view.earlier_settings.as_ref().filter(|_| is_loaded(LATER));
        was.and_then(|was| opened.with_earlier_settings(was)).unwrap_or_else(|| opened.clone())
    }

    /// Shows the route of a new address.
    pub(super) fn arrive(&mut self, route: Route) {
        let is_other_owner = tab().is_owner_changing();
        if tab().is_work_removed() {
            forget_work();
        } else if is_other_owner {
            self.memory.borrow_mut().save();
        }
        tab().show_current_entry();
        if IS_FORGOTTEN.take() || is_other_owner {
            *self.memory.borrow_mut() = Memory::load();
        }
        let (before, arrival) = (self.session().filter(|_| !is_other_owner), self.arrival.take());
        let (Route::Lesson(opened), Some(Arrival { text, origin, mode, view, .. })) =
            (&route, arrival)
        else {
            self.route = route;
            return;
        };
        self.linked = self.linked.next(view.tab.clone());
        let mut next = self.with_view(opened, Link::parse(&text), &view);
        next = speed::applied_to(
            crate::example::with_way_back(next, before.as_deref()),
            &self.catalog,
        );
        // A new link to the start of a story asks its questions again.
        let is_continued = mode.is_some() || !next.story().is_at_start();
        let is_carried = before.as_ref().is_some_and(|it| it.link.pattern == next.link.pattern);
        if is_continued && !is_carried && !next.embedded() {
            next = self.memory.borrow().answers.restored(next);
        }
        // A found run rests at its failure.
        let has_clock =
            next.live().is_some() && !next.embedded() && !next.story().is_at_found_violation();
        let is_moment = origin == Origin::Outside && next.link.cursor_event.is_some();
        self.play.is_waiting = has_clock && (is_moment || origin == Origin::LeftPaused);
        // In a presentation, the session decides how far the clock runs.
        if has_clock && !next.transport.is_presented() {
            let plays = next.is_playing() || origin == Origin::LeftPlaying || !reduced_motion();
            next = if plays && !self.play.is_waiting {
                self.with_clock_running(next)
            } else {
                next.update(&self.catalog, Play::Pause)
            };
        }
        let (next, memory) = (Rc::new(next), &mut *self.memory.borrow_mut());
        memory.undo.record_visit(before.as_deref(), &next, mode);
        memory.credit.record_run_change(before.as_deref(), &next, None);
        memory.keep_answers(&next);
        memory.is_unsaved |= !next.embedded();
        self.play.authors = memory.credit.authors(&next);
        address::open(&next, memory.undo.mode());
        self.route = Route::Lesson(next);
    }
}
