//! Opens a link: downloads its pattern if necessary, computes its run in time slices, and shows the
//! result. Meanwhile, the old view stays on screen with "Loading the pattern…". A failed download
//! shows an error with "Try again" and "Go back".

use super::background_run::provide;
use crate::app::{App, Msg, address, lazy_views};
use crate::browser::{hash, window};
use crate::chunks::{self, LoadState, Place, Urgency, Wait, are_loaded};
use crate::code;
use crate::owner::tab;
use crate::schedule::slices::derive;
use course::catalog::Catalog;
use gloo_timers::callback::Timeout;
use lesson::link::Link;
use patternscope::guide::text_lessons;
use session::{Action, LongRuns, Route};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// A link to show once its pattern is loaded and its run is computed.
pub struct Loading {
    link: Link,
    /// The download of its code, or `None` while its run is computed.
    wait: Option<Wait>,
}

impl Loading {
    fn download(&self) -> Option<LoadState> {
        self.wait.as_ref().map(Wait::state)
    }
}

thread_local! {
    /// The session of the initial address, until the root component takes it.
    pub(super) static FIRST_ROUTE: Cell<Option<Route>> = const { Cell::new(None) };
}

/// Calls `notify` with the result of `work`, after computing in slices each long run that it needs.
fn with_long_runs<T>(
    catalog: Rc<Catalog>,
    mut runs: LongRuns,
    work: impl Fn(&Catalog) -> T + 'static,
    notify: impl FnOnce(T, LongRuns) + 'static,
) {
    let missing = match runs.attempt(|| work(&catalog)) {
        Ok(result) => return notify(result, runs),
        Err(missing) => missing,
    };
    let Some(lesson) = catalog.get(&missing.pattern) else { return };
    derive(lesson.derive(&missing), move |trace| {
        runs.add(&missing, trace);
        with_long_runs(catalog, runs, work, notify);
    });
}

/// Opens `typed`, which names a pattern of the catalog, after computing its runs in slices.
fn open_in_slices(catalog: Rc<Catalog>, typed: Link, notify: Callback<Route>) {
    let (short, shared) = (typed.clone(), catalog.clone());
    let full = move |catalog: &Catalog| session::full_link(catalog, short.clone());
    with_long_runs(shared, LongRuns::default(), full, move |link, mut runs| {
        let Some(lesson) = catalog.get(&link.pattern) else { return };
        derive(lesson.derive(&link), move |trace| {
            // Opening a long run takes several frames, and so does its first drawing.
            let notify = if LongRuns::is_long(&trace) {
                Callback::from(move |route| {
                    let notify = notify.clone();
                    Timeout::new(0, move || notify.emit(route)).forget();
                })
            } else {
                notify
            };
            provide(&catalog, &mut runs, &link, trace);
            let open = move |catalog: &Catalog| Route::open(catalog, typed.clone());
            with_long_runs(catalog, runs, open, move |route, _| notify.emit(route));
        });
    });
}

/// Loads the pattern of the initial address, computes its run, and then calls `on_ready` with the
/// catalog. Until then, the static HTML page shows the progress or a loading error.
pub fn when_ready(on_ready: fn(Rc<Catalog>)) {
    let catalog = Rc::new(patternscope::patterns::catalog());
    let address = hash();
    let typed = Link::parse(&address::current().text);
    let link = catalog.resolve_alias(typed.clone());
    // The user can follow links on the static page, so the address may have changed by the time
    // loading is done. Each wait therefore starts over.
    let start_over = Callback::from(move |()| when_ready(on_ready));
    let needed = chunks::of_session(&catalog, &link);
    if !are_loaded(&needed) {
        return Wait::new(needed, start_over).forget();
    }
    if catalog.get(&link.pattern).is_some() {
        let shared = catalog.clone();
        let mount = Callback::from(move |route| {
            FIRST_ROUTE.set((hash() == address).then_some(route));
            if hash() == address { on_ready(shared.clone()) } else { when_ready(on_ready) }
        });
        return open_in_slices(catalog, code::completed(typed), mount);
    }
    // Load the page's view before mounting, so that "Loading…" does not replace the static page.
    let is_lesson = text_lessons::NAMES.contains(&link.pattern.as_str());
    let view = if is_lesson { lazy_views::REPLAY } else { lazy_views::GUIDE };
    if view.get().is_none() {
        return Wait::new(vec![view.name()], start_over).forget();
    }
    on_ready(catalog);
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
                    && are_loaded(&chunks::of_session(&self.catalog, &link))
                    && !tab().is_owner_changing() =>
            {
                let full = || session::full_link(&self.catalog, code::completed(link.clone()));
                let Ok(full) = self.long_runs.attempt(full) else { return self.open(ctx, link) };
                let open = Action::Open(Box::new(full));
                if self.is_ready(ctx, &open) {
                    self.apply(ctx, open);
                }
            }
            _ => self.open(ctx, link),
        }
    }

    /// Shows `link`, after loading its pattern if necessary.
    pub(super) fn open(&mut self, ctx: &Context<App>, link: Link) {
        (self.pending, self.loading) = (None, None);
        let link = self.catalog.resolve_alias(link);
        let needed = chunks::of_session(&self.catalog, &link);
        if !are_loaded(&needed) {
            let on_change = ctx.link().callback(|_| Msg::Download);
            let wait = Wait::watched(needed, Place::InView, Urgency::Now, on_change);
            self.loading = Some(Loading { link, wait: Some(wait) });
            return;
        }
        let link = code::completed(link);
        if self.catalog.get(&link.pattern).is_none() {
            return self
                .arrive(Route::open(&self.catalog, session::full_link(&self.catalog, link)));
        }
        self.loading = Some(Loading { link: link.clone(), wait: None });
        let typed = self.typed_link().unwrap_or_else(|| link.clone());
        let notify = ctx.link().callback(move |route| Msg::Opened(link.clone().into(), route));
        open_in_slices(self.catalog.clone(), typed, notify);
    }

    /// Continues once the code for the next link has loaded.
    pub(super) fn on_download(&mut self, ctx: &Context<App>) -> bool {
        if let Some(loading) = self.loading.take_if(|it| it.download() == Some(LoadState::Loaded)) {
            self.go_to(ctx, loading.link);
        }
        true
    }

    /// Shows the computed run, unless the user has navigated elsewhere.
    pub(super) fn on_opened(&mut self, link: &Link, route: Route) -> bool {
        if self.loading.take_if(|loading| loading.link == *link).is_none() {
            return false;
        }
        self.arrive(route);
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
            None => chunks::floating_notice(),
            Some(loading) if loading.download() != Some(LoadState::Failed) => html! {
                <div class="coming" role="status" data-test="arriving">
                    <span>{ "Loading the pattern…" }</span>
                    <progress aria-label="Loading the pattern"></progress>
                </div>
            },
            Some(_) => html! {
                <div class="coming" role="alert" data-test="lost">
                    <span>{ "The lesson did not arrive. " }{ chunks::advice() }</span>
                    { chunks::buttons() }
                    <button class="button small" data-test="give-up"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::GiveUp)}>
                        { "Go back" }</button>
                </div>
            },
        }
    }
}
