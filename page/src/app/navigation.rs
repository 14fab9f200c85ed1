//! Opens a link: downloads its pattern if necessary, computes its run in time slices, and shows the
//! result. Meanwhile, the old view stays on screen with "Loading the pattern…". A failed download
//! shows an error with "Try again" and "Go back".

use crate::app::background_run::derive;
use crate::app::{App, Msg, address};
use crate::browser::{hash, window};
use crate::chunks::{missing_chunk, when_loaded};
use crate::owner::tab;
use crate::{code, lazy, retry};
use patternscope::guide::text_lessons;
use patternscope::lesson::Catalog;
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::session::{Action, Route};
use yew::prelude::*;

/// A link to show once its pattern is loaded and its run is computed.
pub struct Loading {
    link: Link,
    /// Whether loading failed.
    has_failed: bool,
}

/// Loads the pattern of the initial address, computes its run, and then calls `on_ready` with the
/// catalog. Until then, the static HTML page shows the progress or a loading error.
pub fn when_ready(on_ready: fn(Catalog)) {
    let catalog = patternscope::patterns::catalog();
    let address = hash();
    let link = catalog.resolve_alias(Link::parse(&address::current().text));
    // The user can follow links on the static page, so the address may have changed by the time
    // loading is done. In that case, start over.
    let finish =
        move |catalog| if hash() == address { on_ready(catalog) } else { when_ready(on_ready) };
    let Some(chunk) = missing_chunk(&link) else {
        let link = catalog.normalize(code::completed(link));
        let Some(run) = catalog.get(&link.pattern).map(|lesson| lesson.derive(&link)) else {
            // Load the page's view before mounting, so that "Loading…" does not replace the static
            // page.
            let is_lesson = text_lessons::NAMES.contains(&link.pattern.as_str());
            let chunk = if is_lesson { lazy::REPLAY } else { lazy::GUIDE };
            return when_loaded(chunk, move |_| finish(catalog));
        };
        return derive(run, move |trace| {
            catalog.keep(&link, trace);
            finish(catalog);
        });
    };
    // Start over once the pattern has loaded, because the address may have changed meanwhile.
    let notify = move |loaded: bool| {
        if loaded {
            when_ready(on_ready)
        }
    };
    when_loaded(&chunk, notify);
}

impl App {
    /// Navigates after the user edited the address, followed a link or pressed Back.
    pub(super) fn follow_address(&mut self, ctx: &Context<Self>) -> bool {
        if !address::has_changed() {
            return false;
        }
        if address::has_gone_below().and_then(|is_asked| self.return_below(is_asked)).is_some() {
            return true;
        }
        let arrival = self.arrival.insert(address::enter());
        let link = self.catalog.resolve_alias(Link::parse(&arrival.text));
        self.go_to(ctx, link);
        true
    }

    /// Shows `link`. Within a pattern, the session carries over, unless its owner changes.
    pub(super) fn go_to(&mut self, ctx: &Context<Self>, link: Link) {
        (self.pending, self.loading) = (None, None);
        match &self.route {
            Route::Lesson(session)
                if session.link.pattern == link.pattern
                    && missing_chunk(&link).is_none()
                    && !tab().is_changing() =>
            {
                let open = Action::Open(Box::new(self.catalog.normalize(code::completed(link))));
                if self.is_ready(ctx, &open) {
                    self.apply(open);
                }
            }
            _ => self.open(ctx, link),
        }
    }

    /// Shows `link`, after loading its pattern if necessary.
    pub(super) fn open(&mut self, ctx: &Context<App>, link: Link) {
        (self.pending, self.loading) = (None, None);
        let link = self.catalog.resolve_alias(link);
        let scope = ctx.link().clone();
        let Some(chunk) = missing_chunk(&link) else {
            let link = self.catalog.normalize(code::completed(link));
            let Some(lesson) = self.catalog.get(&link.pattern) else {
                return self.arrive(Route::open(&self.catalog, link));
            };
            let (run, computed) = (lesson.derive(&link), link.clone());
            self.loading = Some(Loading { link, has_failed: false });
            return derive(run, move |trace| {
                scope.send_message(Msg::Computed(computed, trace.into()))
            });
        };
        let pattern = link.pattern.clone();
        let notify = move |loaded: bool| scope.send_message(Msg::Loaded(pattern, loaded));
        when_loaded(&chunk, notify);
        self.loading = Some(Loading { link, has_failed: false });
    }

    /// Continues after a pattern has loaded or failed, unless the user has navigated elsewhere.
    pub(super) fn on_loaded(&mut self, ctx: &Context<App>, pattern: &str, loaded: bool) -> bool {
        match self.loading.take_if(|loading| loading.link.pattern == pattern) {
            Some(Loading { link, .. }) if loaded => self.go_to(ctx, link),
            Some(Loading { link, .. }) => self.loading = Some(Loading { link, has_failed: true }),
            None => return false,
        }
        true
    }

    /// Shows the computed run, unless the user has navigated elsewhere.
    pub(super) fn on_computed(&mut self, link: Link, trace: Trace) -> bool {
        if self.loading.take_if(|loading| loading.link == link).is_none() {
            return false;
        }
        self.catalog.keep(&link, trace);
        self.arrive(Route::open(&self.catalog, link));
        true
    }

    /// Retries loading the pattern, if that has failed.
    pub(super) fn retry(&mut self, ctx: &Context<App>) -> bool {
        let Some(loading) = self.loading.take_if(|it| it.has_failed) else { return false };
        self.open(ctx, loading.link);
        true
    }

    /// Gives up loading the pattern, so that the shown view responds again.
    pub(super) fn give_up(&mut self) -> bool {
        // Without an arrival, the address is still that of the shown view.
        if self.arrival.is_some() {
            let _ = window().history().and_then(|history| history.back());
        } else {
            self.loading = None;
        }
        true
    }

    /// The loading indicator, or the error of a download. They float in the same place.
    pub(super) fn loading_status(&self, ctx: &Context<App>) -> Html {
        match &self.loading {
            None => retry::floating_notice(),
            Some(Loading { has_failed: false, .. }) => html! {
                <div class="coming" role="status" data-test="arriving">
                    <span>{ "Loading the pattern…" }</span>
                    <progress aria-label="Loading the pattern"></progress>
                </div>
            },
            Some(Loading { has_failed: true, .. }) => html! {
                <div class="coming" role="alert" data-test="lost">
                    <span>{ "The lesson did not arrive. Check your connection." }</span>
                    <button class="button primary" data-test="try-again"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::Retry)}>
                        { "Try again" }</button>
                    <button class="button" data-test="give-up"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::GiveUp)}>
                        { "Go back" }</button>
                </div>
            },
        }
    }
}
