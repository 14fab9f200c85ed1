//! Listens to the whole window: for a changed address, a followed link, the start and the end of a
//! drag, a restored connection, and the user turning away.

use super::history::Memory;
use super::{Msg, address};
use crate::browser::{href, window};
use crate::chunks::retry_all;
use crate::owner::tab;
use lesson::link::Link;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, Event, MouseEvent};
use yew::Callback;

thread_local! {
    static SEND: RefCell<Callback<Msg>> = RefCell::default();
}

/// Adds the listeners, which stay for as long as the page. They do not wait for the app to handle a
/// message, because the page may be gone by then.
pub fn listen(send: Callback<Msg>, memory: &Rc<RefCell<Memory>>) {
    SEND.set(send.clone());
    on(&["hashchange", "popstate"], Box::new(move |_| send.emit(Msg::Address)));
    // Another tab may have deleted the work that this one shows.
    let follow_other_tabs = |_| {
        tab().shown_redirect_address().iter().for_each(|it| reopen(it));
        tab().announce_worksheet();
    };
    on(&["storage", "pageshow"], Box::new(follow_other_tabs));
    on(&["pagehide"], Box::new(|_| tab().withdraw_worksheet()));
    tab().announce_worksheet();
    crate::tab_only::follow_storage();
    let ask = |event: Event| {
        if tab().has_work_at_risk() {
            event.prevent_default();
        }
    };
    on(&["beforeunload"], Box::new(ask));
    on(&["click"], Box::new(|event| _ = follow_link(event.unchecked_ref())));
    let [pressed, released, left] = [memory.clone(), memory.clone(), memory.clone()];
    on(
        &["pointerdown"],
        Box::new(move |_| pressed.borrow_mut().undo.record_pointer_down(js_sys::Date::now())),
    );
    let release = move |_| {
        released.borrow_mut().undo.record_pointer_up();
        // The action of this event is still on its way to the app.
        SEND.with_borrow(Clone::clone).emit(Msg::Released);
    };
    on(&["pointerup", "pointercancel", "change", "keyup"], Box::new(release));
    let leave = move |_| {
        address::leave();
        left.borrow_mut().save();
    };
    on(&["blur", "visibilitychange", "pagehide"], Box::new(leave));
}

/// Retries failed downloads whenever the connection returns, also before the app has mounted.
pub fn retry_when_online() {
    on(&["online"], Box::new(|_| retry_all()));
}

fn on(names: &[&str], listener: Box<dyn FnMut(Event)>) {
    let closure = Closure::wrap(listener);
    for name in names {
        let _ = window().add_event_listener_with_callback(name, closure.as_ref().unchecked_ref());
    }
    closure.forget();
}

/// Renders the root component again.
pub fn redraw() {
    SEND.with_borrow(Clone::clone).emit(Msg::Redraw);
}

/// Opens `link` as a click on it would.
pub fn navigate(link: &Link) {
    if open_in_place(link) {
        return;
    }
    let (fragment, public) = (href(link), href(&tab().public_link(link.clone())));
    if public == fragment {
        address::expect(&fragment);
        let _ = window().location().set_hash(&fragment);
    } else {
        address::push_hidden(&public, fragment);
        SEND.with_borrow(Clone::clone).emit(Msg::Address);
    }
}

/// Opens `fragment` as a new entry of the history, which takes the place of the current one.
pub fn reopen(fragment: &str) {
    address::replace(fragment);
    SEND.with_borrow(Clone::clone).emit(Msg::Address);
}

/// Opens `link` in the current entry of the history, if it only changes the open mode's run.
fn open_in_place(link: &Link) -> bool {
    let is_change = address::shown().is_some_and(|(it, mode)| it.is_undoable_change(link, &mode));
    if is_change {
        SEND.with_borrow(Clone::clone).emit(Msg::Open(link.clone().into()));
    }
    is_change
}

fn follow_link(event: &MouseEvent) -> Option<()> {
    let has_key = event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key();
    let target = event.target().filter(|_| !has_key && !event.default_prevented())?;
    let anchor = target.dyn_ref::<Element>()?.closest("a[href^='#']:not([target])").ok()??;
    let fragment = anchor.get_attribute("href")?;
    // A result of the search is always a visit.
    if anchor.closest("dialog").ok()?.is_none() && open_in_place(&Link::parse(&fragment)) {
        event.prevent_default();
    } else {
        address::expect(&fragment);
    }
    Some(())
}
