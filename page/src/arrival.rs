//! Patterns that have yet to come: a released page loads each when it is opened, works its run out
//! and shows what it showed until then.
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
    /// Whether nothing has to be loaded for the pattern of this name.
    fn has(pattern: &str) -> bool;
    /// Loads it and calls `told` with whether it has come.
    fn bring(pattern: &str, told: &JsValue);
}

/// Whether the pattern of this name is there.
pub fn is_here(pattern: &str) -> bool {
    has(pattern)
}

/// Calls `told` when the pattern of this name is there, or has not come.
pub fn when_there(pattern: &str, told: impl FnOnce(bool) + 'static) {
    match has(pattern) {
        true => told(true),
        false => bring(pattern, &Closure::once_into_js(told)),
    }
}

/// What is shown when its pattern has come.
pub struct Awaited {
    link: Link,
    /// Whether it did not come.
    lost: bool,
}

/// Calls `there` with the catalog when the run of the address is known; until then, and if its
/// pattern does not come, the page that is not yet ours says so.
pub fn when_here(there: fn(Catalog)) {
    let catalog = patternscope::patterns::catalog();
    let link = catalog.called_by_name(Link::parse(&crate::address::hash()));
    if has(&link.pattern) {
        let link = catalog.meant(link);
        let Some(run) = catalog.get(&link.pattern).map(|lesson| lesson.derive(&link)) else {
            // What stands there is to be replaced by the page, not by words that it is coming.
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
    /// Shows what `link` names, now or when its pattern has come.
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

    /// Goes on when it has come, unless somebody has gone elsewhere meanwhile.
    pub(super) fn came(&mut self, ctx: &Context<App>, pattern: &str, came: bool) -> bool {
        match self.awaited.take_if(|awaited| awaited.link.pattern == pattern) {
            Some(Awaited { link, .. }) if came => self.open(ctx, link),
            Some(Awaited { link, .. }) => self.awaited = Some(Awaited { link, lost: true }),
            None => return false,
        }
        true
    }

    /// Shows the run that has been worked out, unless somebody has gone elsewhere meanwhile.
    pub(super) fn known(&mut self, link: Link, trace: Trace) -> bool {
        if self.awaited.take_if(|awaited| awaited.link == link).is_none() {
            return false;
        }
        self.catalog.keep(&link, trace);
        self.place = Place::open(&self.catalog, link);
        true
    }

    /// Asks once more for what did not come.
    pub(super) fn again(&mut self, ctx: &Context<App>) -> bool {
        let Some(awaited) = self.awaited.take() else { return false };
        self.open(ctx, awaited.link);
        true
    }

    /// That something is on its way, or is not.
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
