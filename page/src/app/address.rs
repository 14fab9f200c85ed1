//! The browser's address bar and history, which provide undo and redo within a pattern. Address
//! updates are throttled, and quick changes to one setting, such as a slider drag, are one undo
//! step.
//!
//! The URL fragment holds the page's whole state.
//!
//! A change that leads to a different run pushes a history entry, so that the browser's Back button
//! undoes the change. Moving within a run only replaces the current entry. A pasted address is not
//! rewritten until the user changes the run or moves within it. This lets the user correct a
//! mistake in the address.
//!
//! Undo and redo must stay within the current pattern. Each history entry therefore stores two
//! indices in `history.state`: its own index, and the index of the entry at which its pattern was
//! opened. In the example below, the last of four entries stores "3.1", because its pattern was
//! opened at entry 1:
//!
//! ```text
//! index   address
//! 0       #/                   the home page
//! 1       #/quorum             the pattern is opened
//! 2       #/quorum?n=3         a setting is changed
//! 3       #/quorum?n=3&do=…    an intervention is added
//! ```

use crate::browser::{hash, href, window};
use gloo_timers::callback::Timeout;
use patternscope::lesson::SortedSet;
use patternscope::link::Link;
use patternscope::patterns::catalog;
use patternscope::session::Action;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::Callback;

/// Minimum interval between address updates, because browsers rate-limit them.
const THROTTLE_MS: u32 = 400;
/// Changes to one parameter share a history entry if they are less than this far apart, as when a
/// slider is dragged. They are then undone together.
const SAME_GESTURE_MS: f64 = 1_000.0;

/// The position of a history entry.
#[derive(Copy, Clone, Default)]
struct Entry {
    /// The entry's index: the number of earlier history entries that belong to this page.
    index: u32,
    /// Index of the entry at which the current pattern was opened.
    opened_at: u32,
}

impl Entry {
    /// Reads the entry from `history.state`. Returns `None` if this page has not written it.
    fn read() -> Option<Entry> {
        let text = window().history().ok()?.state().ok()?.as_string()?;
        let (index, opened) = text.split_once('.')?;
        Some(Entry { index: index.parse().ok()?, opened_at: opened.parse().ok()? })
    }

    fn state(self) -> JsValue {
        JsValue::from_str(&format!("{}.{}", self.index, self.opened_at))
    }
}

#[derive(Default)]
struct State {
    entry: Entry,
    /// Index of the last entry known to exist.
    last: u32,
    /// Indices of the entries at which a pattern was opened. Redo does not advance to such an
    /// entry.
    opened: SortedSet<u32>,
    /// The fragment as it was last read or written.
    known: String,
    pending: Option<(Timeout, String)>,
    gesture: Option<(&'static str, f64)>,
    /// Whether a pointer is down. A drag counts as one gesture, however slow it is.
    is_pressed: bool,
    /// Time in ms of the last pointer or key release that `set_pressed` did not throttle.
    released_at: f64,
}

/// Reads and writes the address.
pub struct Address {
    state: Rc<RefCell<State>>,
    listener: Closure<dyn FnMut()>,
}

impl Address {
    /// Calls `changed` when the user or the browser changes the address.
    pub fn new(changed: Callback<()>) -> Address {
        let listener = Closure::new(move || changed.emit(()));
        for event in ["hashchange", "popstate"] {
            let function = listener.as_ref().unchecked_ref();
            let _ = window().add_event_listener_with_callback(event, function);
        }
        Address { state: Rc::default(), listener }
    }

    /// Returns the current fragment and records the current history entry.
    pub fn read(&self) -> String {
        let text = hash();
        let mut state = self.state.borrow_mut();
        let entry = Entry::read().unwrap_or_default();
        (state.entry, state.last) = (entry, entry.index);
        write(&mut state, &text, HistoryMode::Replace);
        state.known.clone_from(&text);
        text
    }

    /// Returns `(back, forward)`: whether an entry of the current pattern exists in each direction.
    pub fn history(&self) -> (bool, bool) {
        let state = self.state.borrow();
        let next = state.entry.index + 1;
        let back = state.entry.index > state.entry.opened_at;
        (back, next <= state.last && !state.opened.contains(&next))
    }

    /// Writes any pending update, then moves `by` entries through the history.
    pub fn go(&self, by: i32) {
        let mut state = self.state.borrow_mut();
        write_pending(&mut state);
        if let Ok(history) = window().history() {
            let _ = history.go_with_delta(by);
        }
    }

    /// Returns the fragment if the user or the browser has changed it since it was last read or
    /// written.
    pub fn changed(&self) -> Option<String> {
        let text = hash();
        let mut state = self.state.borrow_mut();
        if state.known == text {
            return None;
        }
        record_navigation(&mut state, &text);
        state.known.clone_from(&text);
        state.pending = None;
        state.gesture = None;
        Some(text)
    }

    /// Pushes a history entry for `link`. If `action` continues a gesture, such as dragging a
    /// slider, replaces the current entry instead.
    pub fn push(&self, link: &Link, action: &Action) {
        let mut state = self.state.borrow_mut();
        let now = js_sys::Date::now();
        let name = match action {
            Action::SetParam(name, _) => Some(*name),
            _ => None,
        };
        let continues = state.gesture.is_some_and(|(earlier, at)| {
            Some(earlier) == name && (state.is_pressed || now - at < SAME_GESTURE_MS)
        });
        state.gesture = name.map(|name| (name, now));
        if continues {
            drop(state);
            return self.replace_soon(link);
        }
        write_pending(&mut state);
        write(&mut state, &href(link), HistoryMode::Push);
    }

    /// Records a press (`true`) or a release of a pointer or key. A release writes the pending
    /// address update immediately. That happens at most once per `THROTTLE_MS`, because a key may
    /// be pressed repeatedly.
    pub fn set_pressed(&self, is_pressed: bool) {
        let mut state = self.state.borrow_mut();
        let now = js_sys::Date::now();
        state.is_pressed = is_pressed;
        if is_pressed {
            // While a pointer is down, `push` merges changes of one parameter however far apart
            // they are. Forget an old gesture now, or this drag would join its undo step.
            state.gesture = state.gesture.filter(|(_, at)| now - at < SAME_GESTURE_MS);
        }
        if is_pressed || now - state.released_at < f64::from(THROTTLE_MS) {
            return;
        }
        state.released_at = now;
        write_pending(&mut state);
    }

    /// Replaces the current entry with the latest link after a short delay. Updates are throttled
    /// rather than debounced, so the address keeps up while a run plays.
    pub fn replace_soon(&self, link: &Link) {
        let text = href(link);
        if let Some((_, pending)) = &mut self.state.borrow_mut().pending {
            *pending = text;
            return;
        }
        let state = self.state.clone();
        let timeout = Timeout::new(THROTTLE_MS, move || {
            let mut state = state.borrow_mut();
            write_pending(&mut state);
        });
        self.state.borrow_mut().pending = Some((timeout, text));
    }
}

/// Records the history entry that the user navigated to, which may be a new one.
fn record_navigation(state: &mut State, text: &str) {
    let catalog = catalog();
    let pattern = |text: &str| catalog.resolve_alias(Link::parse(text)).pattern;
    match Entry::read() {
        Some(entry) => state.entry = entry,
        None => {
            let same = pattern(text) == pattern(&state.known);
            push_entry(state);
            if !same {
                state.entry.opened_at = state.entry.index;
            }
            write(state, text, HistoryMode::Replace);
        }
    }
    let Entry { index, opened_at: opened } = state.entry;
    state.last = state.last.max(index);
    state.opened.insert(opened);
}

/// Advances to a new entry, which discards the forward history.
fn push_entry(state: &mut State) {
    state.entry.index += 1;
    state.last = state.entry.index;
    let index = state.entry.index;
    state.opened.retain(|opened| *opened < index);
}

/// Whether a new address adds a history entry or replaces the current one.
#[derive(Copy, Clone, PartialEq, Eq)]
enum HistoryMode {
    Push,
    Replace,
}

/// Writes the pending update, unless the user has navigated and the page has yet to follow. The
/// update would undo that navigation.
fn write_pending(state: &mut State) {
    if let Some((_, text)) = state.pending.take().filter(|_| state.known == hash()) {
        write(state, &text, HistoryMode::Replace);
    }
}

fn write(state: &mut State, text: &str, mode: HistoryMode) {
    let before = (state.entry, state.last);
    if mode == HistoryMode::Push {
        push_entry(state);
    }
    let entry = state.entry.state();
    // Pass no URL for an empty fragment, because an empty URL would refer to the document itself.
    let text = (!text.is_empty()).then_some(text);
    let written = window().history().and_then(|history| {
        if mode == HistoryMode::Push {
            history.push_state_with_url(&entry, "", text)
        } else {
            history.replace_state_with_url(&entry, "", text)
        }
    });
    if written.is_err() {
        (state.entry, state.last) = before;
    }
    // If the browser refuses (rate limit or sandbox), the address goes stale, which is harmless.
    if written.is_ok() {
        state.known = hash();
    }
}

impl Drop for Address {
    fn drop(&mut self) {
        for event in ["hashchange", "popstate"] {
            let function = self.listener.as_ref().unchecked_ref();
            let _ = window().remove_event_listener_with_callback(event, function);
        }
    }
}
