//! The browser's address bar and history. A visit to a mode is one entry, and a change within the
//! mode replaces that entry. A pasted address stays as it is until the user changes the run or
//! moves within it, so that they can correct it.
//!
//! **Show me** gets an entry over that of the run. Closing it and Back both return to the run's
//! entry, and keep the session with any settings that were changed meanwhile.
//!
//! Browsers list every address among the visited pages, so the address does not follow a run that
//! plays. It catches up at the next action, and when the page loses the focus. Back and a reload
//! leave no time for that, so `moments.rs` keeps the moment at which an entry was left. It also
//! keeps the code that an assessed challenge leaves out of its address.

pub mod cover;

use super::moments::{self, Moment};
use crate::browser::{hash, href, window};
use crate::owner::tab;
use gloo_timers::callback::Timeout;
use session::{Mode, Session, SharedView};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// Minimum interval between address updates, because browsers rate-limit them.
const THROTTLE_MS: u32 = 400;

thread_local! {
    static STATE: RefCell<State> = RefCell::default();
}

/// The content of `history.state`.
#[derive(Default)]
struct Entry {
    /// The id of an entry over another one starts with that entry's id and a `+`.
    id: String,
    mode: Mode,
    /// The owner of the work that it shows (`session::ownership`). Empty until it is opened.
    owner: String,
}

impl Entry {
    fn new(mode: Mode) -> Entry {
        let id = ((js_sys::Math::random() * 1e15) as u64).to_string();
        Entry { id, mode, owner: String::new() }
    }

    /// Returns the current entry, if this page has written it.
    fn read() -> Option<Entry> {
        let text = window().history().ok()?.state().ok()?.as_string()?;
        let (id, mode) = text.split_once('\t')?;
        let (mode, owner) = mode.split_once('\t').unwrap_or((mode, ""));
        Some(Entry { id: id.to_string(), mode: Mode(mode.to_string()), owner: owner.to_string() })
    }

    fn state(&self) -> JsValue {
        JsValue::from_str(&format!("{}\t{}\t{}", self.id, self.mode.0, self.owner))
    }
}

/// The way in which the user came to an address.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Origin {
    /// A link or a button of this page.
    Inside,
    /// A link from elsewhere, or an edit of the address.
    Outside,
    /// Back, Forward or a reload, to a run that was playing.
    LeftPlaying,
    /// The same, to a run that was paused.
    LeftPaused,
}

/// An address to open.
pub struct Arrival {
    /// The text of the link, without the parts in `view`.
    pub text: String,
    pub view: SharedView,
    pub origin: Origin,
    /// The mode that the entry had when it was left.
    pub mode: Option<Mode>,
    owner: String,
    /// Whether the entry was left at a moment that its address does not have.
    is_behind: bool,
}

#[derive(Default)]
struct State {
    entry: Entry,
    /// The fragment as it was last read or written.
    known: String,
    /// The fragment that this page is navigating to.
    expected: Option<String>,
    /// The session of the entry, once it is open.
    shown: Option<Rc<Session>>,
    /// Whether the session has ever differed from the address with which the entry was opened.
    has_moved: bool,
    /// Whether the session differs from the address.
    is_behind: bool,
    /// Whether a moment may be stored for the entry.
    has_moment: bool,
    /// Whether this page has asked the browser to return to the entry below.
    is_returning: bool,
    timer: Option<Timeout>,
    /// The time of the last write that a released pointer or key caused, in ms.
    released_at: f64,
}

/// Replaces the current entry with a new one.
pub fn replace(fragment: &str) {
    let state = Entry::new(Mode::default()).state();
    let _ = window().history().and_then(|it| it.replace_state_with_url(&state, "", Some(fragment)));
}

/// Returns what the current entry should show. An entry whose work is gone is replaced first.
pub fn current() -> Arrival {
    let link = SharedView::split(&hash()).0;
    if let Some(way_out) =
        Entry::read().and_then(|entry| tab().redirect_address(&entry.owner, &link))
    {
        replace(&way_out);
    }
    let entry = Entry::read();
    let owned = entry.as_ref().filter(|entry| !tab().is_owner_work_cleared(&entry.owner));
    let moment = owned.and_then(|entry| moments::find(&entry.id));
    let origin = match &moment {
        Some(moment) if moment.is_playing => Origin::LeftPlaying,
        Some(_) => Origin::LeftPaused,
        None => Origin::Outside,
    };
    let address = moment.and_then(|moment| moment.address).unwrap_or_else(hash);
    let (text, view) = SharedView::split(&address);
    let owner = tab().begin_visit(entry.as_ref().map_or("", |it| &it.owner), &text);
    let mode = entry.map(|it| it.mode).filter(|mode| !mode.0.is_empty());
    Arrival { text, view, origin, mode, owner, is_behind: address != hash() }
}

/// Leaves the previous entry for the current one, and returns what that should show.
pub fn enter() -> Arrival {
    STATE.with_borrow_mut(|state| {
        state.keep_moment();
        let (mut arrival, known) = (current(), hash());
        if state.expected.as_ref() == Some(&known) {
            arrival.origin = Origin::Inside;
        }
        let entry = Entry::read().unwrap_or_else(|| Entry::new(Mode::default()));
        let entry = Entry { owner: arrival.owner.clone(), ..entry };
        // A hand-in's page has no session, and a run may be left before it has opened.
        if !tab().next_storage_key_suffix().is_empty() {
            let _ = window().history().and_then(|it| it.replace_state(&entry.state(), ""));
        }
        let is_behind = arrival.is_behind;
        let has_moment = matches!(arrival.origin, Origin::LeftPlaying | Origin::LeftPaused);
        *state =
            State { entry, known, is_behind, has_moved: is_behind, has_moment, ..State::default() };
        arrival
    })
}

/// Whether the user or the browser has left the entry that the page shows.
pub fn has_changed() -> bool {
    STATE.with_borrow(State::is_elsewhere)
}

/// Replaces the address of the entry that was just entered by `link`, which has the same run.
pub fn amend(link: &str) {
    STATE.with_borrow_mut(|state| {
        if !state.is_left() {
            state.rewrite(&format!("#{link}"));
        }
    });
}

/// Gives the entry its newly opened session.
pub fn open(session: &Rc<Session>, mode: &Mode) {
    STATE.with_borrow_mut(|state| {
        state.shown = Some(session.clone());
        state.entry.mode.clone_from(mode);
        if state.is_behind {
            state.catch_up();
        } else if !state.is_left() {
            let _ = window().history().and_then(|it| it.replace_state(&state.entry.state(), ""));
        }
    });
}

/// Returns the session and the mode of the entry.
pub fn shown() -> Option<(Rc<Session>, Mode)> {
    STATE.with_borrow(|state| Some((state.shown.clone()?, state.entry.mode.clone())))
}

/// Takes the entry's next session, without writing the address.
pub fn follow(session: &Rc<Session>) {
    STATE.with_borrow_mut(|state| {
        let before = state.shown.replace(session.clone());
        state.is_behind = state.is_behind || before.is_some_and(|it| it.link != session.link);
        state.has_moved |= state.is_behind;
    });
}

/// Goes back to the entry below this one. Returns `false` if there is none.
pub fn go_below() -> bool {
    STATE.with_borrow_mut(|state| {
        if state.entry.id.contains('+') && !state.is_left() {
            state.catch_up();
            state.is_returning = window().history().and_then(|it| it.back()).is_ok();
        }
        state.is_returning
    })
}

/// If the browser has gone to the entry below, returns whether this page asked for that.
pub fn has_gone_below() -> Option<bool> {
    STATE.with_borrow(|state| {
        (state.entry.id.rsplit_once('+')?.0 == Entry::read()?.id).then_some(state.is_returning)
    })
}

/// Gives the entry that was just entered `session`, in place of what its address says.
pub fn adopt(session: &Rc<Session>, mode: &Mode) {
    STATE.with_borrow_mut(|state| (state.is_behind, state.has_moved) = (true, true));
    open(session, mode);
}

/// Adds an entry for `session`.
pub fn push(session: &Rc<Session>, mode: &Mode) {
    STATE.with_borrow_mut(|state| {
        if state.is_left() {
            return;
        }
        state.catch_up();
        state.keep_moment();
        let (mut entry, text) = (Entry::new(mode.clone()), public_address(session));
        entry.owner.clone_from(&state.entry.owner);
        if session.settings().demonstration_spec().is_some() {
            entry.id = format!("{}+{}", state.entry.id, entry.id);
        }
        let pushed = (window().history())
            .and_then(|history| history.push_state_with_url(&entry.state(), "", Some(&text)));
        // If the browser refuses, the old entry serves the new mode.
        let id = if pushed.is_ok() { entry.id } else { std::mem::take(&mut state.entry.id) };
        let (entry, shown) = (Entry { id, ..entry }, Some(session.clone()));
        let (known, is_behind) = (hash(), pushed.is_err());
        *state = State { entry, known, shown, is_behind, has_moved: true, ..State::default() };
    });
}

/// Adds an entry that opens `fragment`, while its address is `public`.
pub fn push_hidden(public: &str, fragment: String) {
    STATE.with_borrow_mut(|state| {
        state.catch_up();
        let entry = Entry::new(Mode::default());
        moments::keep(&entry.id, Some(Moment { address: Some(fragment), is_playing: false }));
        let history = window().history();
        let _ = history.and_then(|it| it.push_state_with_url(&entry.state(), "", Some(public)));
        state.expected = Some(hash());
    });
}

fn public_address(session: &Session) -> String {
    href(&tab().public_link(session.address()))
}

/// Writes the address now, if it is behind.
pub fn write() {
    STATE.with_borrow_mut(State::catch_up);
}

/// Writes the address after a short delay, if it is behind.
pub fn write_soon() {
    STATE.with_borrow_mut(|state| {
        if state.is_behind && state.timer.is_none() {
            state.timer = Some(Timeout::new(THROTTLE_MS, write));
        }
    });
}

/// Makes a delayed write at once, because a pointer or a key was released. That happens at most
/// once per `THROTTLE_MS`, because a key may be pressed repeatedly.
pub fn hurry() {
    STATE.with_borrow_mut(|state| {
        let now = js_sys::Date::now();
        if state.timer.is_some() && now - state.released_at >= f64::from(THROTTLE_MS) {
            state.released_at = now;
            state.catch_up();
        }
    });
}

/// Prepares for a navigation of this page to `fragment`. The browser would ignore it if the address
/// were still that fragment.
pub fn expect(fragment: &str) {
    STATE.with_borrow_mut(|state| {
        state.catch_up();
        state.expected = (fragment != state.known).then(|| fragment.to_string());
    });
}

/// Saves the present moment, because the user turns away from the page.
pub fn leave() {
    STATE.with_borrow_mut(|state| {
        state.catch_up();
        state.keep_moment();
    });
}

impl State {
    fn is_left(&self) -> bool {
        self.is_returning || self.is_elsewhere()
    }

    fn is_elsewhere(&self) -> bool {
        self.known != hash() || Entry::read().is_some_and(|entry| entry.id != self.entry.id)
    }

    /// Writes the address, unless the user has navigated and the page has yet to follow. If the
    /// browser refuses (rate limit or sandbox), the address stays behind.
    fn catch_up(&mut self) {
        self.timer = None;
        let Some(session) = self.shown.as_ref().filter(|_| self.is_behind && !self.is_left())
        else {
            return;
        };
        self.is_behind = !self.rewrite(&public_address(session));
        if std::mem::take(&mut self.has_moment) {
            moments::keep(&self.entry.id, None);
        }
    }

    /// Replaces the entry's address. Returns whether the browser has allowed that.
    fn rewrite(&mut self, fragment: &str) -> bool {
        let state = self.entry.state();
        let history = window().history();
        let result = history.and_then(|it| it.replace_state_with_url(&state, "", Some(fragment)));
        self.known = hash();
        result.is_ok()
    }

    fn keep_moment(&mut self) {
        let Some(session) = self.shown.as_ref().filter(|_| !self.is_returning) else { return };
        let address = self.has_moved.then(|| href(&session.address()));
        moments::keep(&self.entry.id, Some(Moment { address, is_playing: session.is_playing() }));
        self.has_moment = true;
    }
}
