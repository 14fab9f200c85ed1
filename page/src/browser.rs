//! Small wrappers around browser APIs. They read the URL fragment, set the tab's title, check
//! whether the tab is visible, watch the storage, wait for a given time, and read a file.
//!
//! This module imports nothing else from the page.

use js_sys::{Array, Reflect};
use js_sys::{Promise, Uint8Array};
use lesson::link::Link;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{CssStyleSheet, HtmlElement, MediaQueryList};
use yew::Callback;

/// Returns the global window. Panics in a worker.
pub fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

/// Returns the URL fragment, including its `#`.
pub fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Returns the `href` attribute for `link`.
pub fn href(link: &Link) -> String {
    format!("#{}", link.to_url_safe())
}

/// Returns a text from the tab's storage. It is empty if there is none, or if storage is blocked.
pub fn read_in_tab(key: &str) -> String {
    let storage = window().session_storage().ok().flatten();
    storage.and_then(|storage| storage.get_item(key).ok()?).unwrap_or_default()
}

/// Puts a text into the tab's storage. If it does not fit, the older text is removed all the same.
pub fn write_in_tab(key: &str, text: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(key, text).or_else(|_| storage.remove_item(key));
    }
}

/// Returns a preference of this browser. It is empty if there is none, or if storage is blocked.
pub fn read_preference(key: &str) -> String {
    let storage = window().local_storage().ok().flatten();
    storage.and_then(|storage| storage.get_item(key).ok()?).unwrap_or_default()
}

/// Stores a preference. If storage is blocked or full, it lasts only as long as the page.
pub fn write_preference(key: &str, text: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(key, text);
    }
}

/// A listener for an event of the window. The listener is removed when this value is dropped.
pub struct Watcher(Closure<dyn FnMut()>, &'static str);

impl Watcher {
    /// Listens for changes that other tabs make to the storage.
    pub fn new(changed: Callback<()>) -> Watcher {
        Watcher::of("storage", changed)
    }

    pub fn of(event: &'static str, notify: Callback<()>) -> Watcher {
        let closure = Closure::new(move || notify.emit(()));
        let _ = window().add_event_listener_with_callback(event, closure.as_ref().unchecked_ref());
        Watcher(closure, event)
    }
}

impl Drop for Watcher {
    fn drop(&mut self) {
        let function = self.0.as_ref().unchecked_ref();
        let _ = window().remove_event_listener_with_callback(self.1, function);
    }
}

/// Sets the title of the browser tab. Setting the same title again keeps its translation.
pub fn set_title(title: &str) {
    thread_local! {
        static TITLE: RefCell<String> = const { RefCell::new(String::new()) };
    }
    let is_new = TITLE.replace(title.to_string()) != title;
    if let Some(document) = window().document().filter(|_| is_new) {
        document.set_title(title);
    }
}

/// Whether the tab is visible.
pub fn is_visible() -> bool {
    window().document().is_some_and(|document| !document.hidden())
}

/// Yields to the browser for `ms` milliseconds. A pause of 0 is skipped in a hidden tab: the
/// browser throttles timers there, and has no input or painting to handle.
pub async fn pause(ms: f64) {
    if ms == 0.0 && !is_visible() {
        return;
    }
    let timeout = Promise::new(&mut |done, _| {
        let _ = window().set_timeout_with_callback_and_timeout_and_arguments_0(&done, ms as i32);
    });
    let _ = JsFuture::from(timeout).await;
}

/// Reads a file, and calls `notify` with its bytes or with an error message for the user.
pub fn read_file(file: &web_sys::File, notify: impl FnOnce(Result<Vec<u8>, String>) + 'static) {
    let (read, name) = (JsFuture::from(file.array_buffer()), file.name());
    spawn_local(async move {
        let bytes = read.await.map(|buffer| Uint8Array::new(&buffer).to_vec());
        notify(bytes.map_err(|_| {
            format!("“{name}” could not be read. It may be a folder, or it may have been moved.")
        }));
    });
}

/// Adds a chunk's styles to the document as a constructed style sheet. A linked CSS file would be
/// downloaded on every first visit, and the content security policy forbids a `<style>` element.
///
/// Only the first call with a text has an effect.
pub fn adopt_styles(css: &'static str) {
    adopt(css, |earlier, added| earlier.concat(added));
}

/// Like [`adopt_styles`], but the other chunks' styles take precedence, whenever they are added.
pub fn adopt_base_styles(css: &'static str) {
    adopt(css, |earlier, added| added.concat(earlier));
}

fn adopt(css: &'static str, join: fn(&Array, &Array) -> Array) {
    thread_local! {
        static ADOPTED: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    }
    if ADOPTED.with_borrow(|all| all.iter().any(|known| std::ptr::eq(*known, css))) {
        return;
    }
    ADOPTED.with_borrow_mut(|all| all.push(css));
    let (Ok(sheet), Some(document)) = (CssStyleSheet::new(), window().document()) else { return };
    let name = "adoptedStyleSheets".into();
    if let (Ok(()), Ok(adopted)) = (sheet.replace_sync(css), Reflect::get(&document, &name)) {
        let _ = Reflect::set(&document, &name, &join(&Array::from(&adopted), &Array::of1(&sheet)));
    }
}

/// Whether the window matches a media query.
pub fn matches_media(query: &'static str) -> bool {
    thread_local! {
        /// Each query is parsed once, because every render asks. The browser keeps it up to date.
        static PARSED: RefCell<Vec<(&'static str, Option<MediaQueryList>)>> =
            const { RefCell::new(Vec::new()) };
    }
    PARSED.with_borrow_mut(|all| {
        let at = all.iter().position(|(known, _)| *known == query).unwrap_or_else(|| {
            all.push((query, window().match_media(query).ok().flatten()));
            all.len() - 1
        });
        all[at].1.as_ref().is_some_and(MediaQueryList::matches)
    })
}

/// Whether the window is too small for the text and the drawer at once (`static/frame.css`).
pub fn is_phone() -> bool {
    matches_media("(max-width: 599px), (max-width: 959px) and (min-aspect-ratio: 4/3)")
}

/// Whether the frame's regions are stacked.
pub fn is_narrow() -> bool {
    matches_media("(max-width: 959px)")
}

/// Whether any element matches the selector.
pub fn is_present(css: &str) -> bool {
    find(css).is_some()
}

/// Whether a dialog covers the page. Playback waits meanwhile, and shortcuts rest.
pub fn is_dialog_open() -> bool {
    is_present("dialog[open]")
}

/// Returns the first HTML element that matches the selector.
pub fn find(css: &str) -> Option<HtmlElement> {
    window().document()?.query_selector(css).ok()??.dyn_into().ok()
}

/// Focuses the first element that matches `css`, which also scrolls it into view. Returns whether
/// there is one.
pub fn focus(css: &str) -> bool {
    find(css).is_some_and(|it| it.focus().is_ok())
}
