//! Navigation: loads a link's pattern and computes its run, while the old view stays on screen.
//!
//! ```text
//! link ─▶ is its pattern here? ─ yes ──────────▶ run, slice by slice ─▶ Place::open
//!                └ no ─▶ bar ─┬─ it comes ──────▶┘
//!                             └─ it does not ─▶ words, "Try again"
//! ```

use super::{App, Msg};
use crate::background_run::derive;
use crate::later;
use patternscope::lesson::Catalog;
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::session::Place;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

// static/boot.js
#[wasm_bindgen(js_namespace = patternscope)]
extern "C" {
    /// Whether the chunk with this name is loaded.
    fn has(pattern: &str) -> bool;
    /// Loads a chunk and calls `told` with whether that succeeded.
    fn bring(pattern: &str, told: &JsValue);
}

/// Whether the chunk with this name, such as a pattern, is loaded.
pub fn is_here(pattern: &str) -> bool {
    has(pattern)
}

/// Loads a chunk if necessary, then calls `told` with whether it is available.
pub fn when_there(pattern: &str, told: impl FnOnce(bool) + 'static) {
    match has(pattern) {
        true => told(true),
        false => bring(pattern, &Closure::once_into_js(told)),
    }
}

/// A link to show once its pattern is loaded and its run is computed.
pub struct Awaited {
    link: Link,
    /// Whether loading failed.
    lost: bool,
}

/// Calls `there` with the catalog once the address's run is computed. Until then, the static HTML
/// page shows the progress or a loading error.
pub fn when_here(there: fn(Catalog)) {
    let catalog = patternscope::patterns::catalog();
    let link = catalog.called_by_name(Link::parse(&crate::address::hash()));
    if has(&link.pattern) {
        let link = catalog.meant(link);
        let Some(run) = catalog.get(&link.pattern).map(|lesson| lesson.derive(&link)) else {
            // Load the lazy chunk first, so that the static page is not replaced by "Loading…".
            return when_there(later::NAME, move |_| there(catalog));
        };
        return derive(run, move |trace| {
            catalog.keep(&link, trace);
            there(catalog);
        });
    }
    let pattern = link.pattern;
    // The address may have changed meanwhile.
    let told = move |came: bool| {
        if came {
            when_here(there)
        }
    };
    bring(&pattern, &Closure::once_into_js(told));
}

impl App {
    /// Shows `link`, after loading its pattern if necessary.
    pub(super) fn open(&mut self, ctx: &Context<App>, link: Link) {
        (self.ahead, self.awaited) = (None, None);
        let link = self.catalog.called_by_name(link);
        let page = ctx.link().clone();
        if has(&link.pattern) {
            let link = self.catalog.meant(link);
            let Some(lesson) = self.catalog.get(&link.pattern) else {
                self.place = Place::open(&self.catalog, link);
                return;
            };
            let (run, known) = (lesson.derive(&link), link.clone());
            self.awaited = Some(Awaited { link, lost: false });
            return derive(run, move |trace| page.send_message(Msg::Known(known, trace.into())));
        }
        let pattern = link.pattern.clone();
        let told = move |came: bool| page.send_message(Msg::Came(pattern, came));
        bring(&link.pattern, &Closure::once_into_js(told));
        self.awaited = Some(Awaited { link, lost: false });
    }

    /// Continues after a pattern has loaded or failed, unless the user has navigated elsewhere.
    pub(super) fn came(&mut self, ctx: &Context<App>, pattern: &str, came: bool) -> bool {
        match self.awaited.take_if(|awaited| awaited.link.pattern == pattern) {
            Some(Awaited { link, .. }) if came => self.open(ctx, link),
            Some(Awaited { link, .. }) => self.awaited = Some(Awaited { link, lost: true }),
            None => return false,
        }
        true
    }

    /// Shows the computed run, unless the user has navigated elsewhere.
    pub(super) fn known(&mut self, link: Link, trace: Trace) -> bool {
        if self.awaited.take_if(|awaited| awaited.link == link).is_none() {
            return false;
        }
        self.catalog.keep(&link, trace);
        self.place = Place::open(&self.catalog, link);
        true
    }

    /// Retries loading the pattern.
    pub(super) fn again(&mut self, ctx: &Context<App>) -> bool {
        let Some(awaited) = self.awaited.take() else { return false };
        self.open(ctx, awaited.link);
        true
    }

    /// The loading indicator, or the error with a retry button.
    pub(super) fn awaited(&self, ctx: &Context<App>) -> Html {
        match &self.awaited {
            None => Html::default(),
            Some(Awaited { lost: false, .. }) => html! {
                <div class="coming" role="status" data-test="arriving">
                    <span>{ "Loading the pattern…" }</span>
                    <progress aria-label="Loading the pattern"></progress>
                </div>
            },
            Some(Awaited { lost: true, .. }) => html! {
                <div class="coming" role="alert" data-test="lost">
                    <span>{ "The pattern did not arrive. Nothing is wrong with your link." }</span>
                    <button class="button primary" data-test="try-again"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::Again)}>
                        { "Try again" }</button>
                </div>
            },
        }
    }
}
