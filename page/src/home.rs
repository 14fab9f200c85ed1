//! The home page once the engine has loaded, with the reader's progress and cached pictures. Its
//! markup is in `src/guide/home.rs`, and its top bar is in `guide_pages.rs`.
//! `src/guide/home/resume.rs` decides where a story resumes.
//!
//! The home page contains pictures of real runs. A release build has them in a file. Otherwise they
//! are drawn one at a time, provided that their pattern is loaded.

use crate::browser::find;
use crate::chunks::{is_loaded, with_all_code};
use crate::context::AppContext;
use crate::owner::tab;
use crate::text::raw;
use course::catalog::Catalog;
use gloo_timers::callback::Timeout;
use patternscope::guide::home::{LIVE, LIVE_PATTERN, entries, home, live_scene};
use patternscope::guide::pictures;
use patternscope::patterns::catalog_with_exercises;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

const LOADING: &str =
    r#"<label class="scene-loading">Loading the scene…<progress></progress></label>"#;

thread_local! {
    /// The markup of the pictures that were drawn here, by name: each pattern's poster, and the
    /// animated scene (`LIVE`).
    static PICTURES: RefCell<Vec<(&'static str, String)>> = const { RefCell::new(Vec::new()) };
    /// Markup of the links to the static documents. Empty in a development build, which has none.
    static DOCUMENTS: RefCell<String> = const { RefCell::new(String::new()) };
}

#[wasm_bindgen(js_namespace = homePictures)]
extern "C" {
    /// Downloads the pictures, and calls `notify` if they were not there yet
    /// (static/home-pictures.js).
    #[wasm_bindgen(js_name = load)]
    fn load_pictures(notify: &JsValue);
    /// Returns the markup of a picture that has been downloaded.
    #[wasm_bindgen(js_name = get)]
    fn downloaded_picture(name: &str) -> Option<String>;
}

/// Saves the document links of the static home page, before the app replaces it.
pub fn keep_static_parts() {
    if let Some(links) = find("#home .documents") {
        DOCUMENTS.set(links.outer_html());
    }
}

/// Returns each picture's name, with the pattern that draws it. The animated scene comes last,
/// because drawing another picture would restart its animation.
fn picture_names() -> impl Iterator<Item = (&'static str, &'static str)> {
    let posters = entries().into_iter().map(|entry| (entry.pattern, entry.pattern));
    posters.chain([(LIVE, LIVE_PATTERN)])
}

fn can_draw(pattern: &str) -> bool {
    !cfg!(feature = "chunks") || is_loaded(pattern)
}

/// Returns the markup that stands for a picture until it is drawn.
fn placeholder(name: &str) -> String {
    if name == LIVE && can_draw(LIVE_PATTERN) { LOADING.to_string() } else { String::new() }
}

fn draw(catalog: &Catalog, name: &'static str) {
    let picture = match name {
        LIVE => live_scene(catalog),
        pattern => catalog.get(pattern).map(pictures::poster),
    };
    let markup = picture.map(|picture| picture.into_string()).unwrap_or_default();
    PICTURES.with_borrow_mut(|all| all.push((name, markup)));
}

fn cached_picture(wanted: &str) -> Option<String> {
    let drawn = PICTURES.with_borrow(|all| all.iter().find(|(name, _)| *name == wanted).cloned());
    drawn.map(|(_, markup)| markup).or_else(|| downloaded_picture(wanted))
}

/// The home page, which lists the catalog.
#[component]
pub fn Home(AppContext { catalog }: &AppContext) -> Html {
    let redraw = use_force_update();
    use_effect_with((), move |()| {
        load_pictures(&Closure::once_into_js(move || redraw.force_update()));
    });
    let count = use_state(|| 0);
    {
        // Draw one missing picture after each render, so that the page appears without waiting for
        // all of them.
        let (catalog, count) = (catalog.clone(), count.clone());
        use_effect_with(*count, move |_| {
            let missing = picture_names()
                .find(|(name, pattern)| cached_picture(name).is_none() && can_draw(pattern));
            let timeout = missing.map(|(name, _)| {
                Timeout::new(0, move || {
                    with_all_code(|| draw(&catalog, name));
                    count.set(*count + 1);
                })
            });
            move || drop(timeout)
        });
    }
    let picture = |name: &str| cached_picture(name).unwrap_or_else(|| placeholder(name));
    let mut markup = home(&catalog_with_exercises(), &tab().progress(), picture).into_string();
    DOCUMENTS.with_borrow(|links| markup.push_str(links));
    html! { <main class="home">{ raw(markup) }</main> }
}
