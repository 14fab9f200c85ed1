//! The root component. It owns the session (the open run and the user's position in it), dispatches
//! actions and address changes, and sets the browser tab's title on a pattern's page.

pub mod address;
mod background_run;
mod events;
mod history;
mod lazy_views;
mod moments;
mod navigation;

use crate::arrival::Arrival;
use crate::browser::set_title;
use crate::chunks::{self, Wait};
use crate::context::{AppContext, PlayContext};
use crate::drawer::LinkedPlace;
use crate::lazy::{self, Lazy, LazyView};
use crate::owner::tab;
use crate::widgets::player::Player;
use crate::widgets::undo::History;
use crate::{breakdown, code, guide_pages, home, page, saved_progress, shortcuts, tab_only};
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::run::Trace;
use session::{Action, Live, LongRuns, Route, Set};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub use events::{navigate, redraw, reopen};

pub use history::forget_work;

/// Mounts the page in the document.
pub fn mount() {
    breakdown::install_hook();
    events::retry_when_online();
    lazy::set_chunks(lazy_views::chunk_of);
    shortcuts::watch_focus();
    crate::focus::watch();
    home::keep_static_parts();
    navigation::when_ready(|catalog| {
        yew::Renderer::<App>::with_props(AppContext { catalog }).render();
    });
}

/// Messages of the root component.
pub enum Msg {
    /// Apply an action to the session.
    Do(Action),
    /// The user or the browser changed the address.
    Address,
    /// Open this link of the same mode, in the current entry of the browser's history.
    Open(Box<Link>),
    /// A pointer or a key was released.
    Released,
    /// Undo (−1) or redo (1) a change.
    GoHistory(i32),
    /// Compute the next slice of the pending run.
    NextSlice,
    /// The runs of this link have been computed.
    Opened(Box<Link>, Route),
    /// The download for the next link has changed its state.
    Download,
    /// Give up loading the pattern.
    GiveUp,
    /// Render again, because a setting or the state of a download has changed.
    Redraw,
}

/// The root component.
pub struct App {
    catalog: Rc<Catalog>,
    route: Route,
    memory: Rc<RefCell<history::Memory>>,
    /// The new address, until its session is shown.
    arrival: Option<address::Arrival>,
    play: PlayContext,
    linked: LinkedPlace,
    /// Whether a link has opened since the last render. Until the next one, the clock of free play
    /// still reports the time of the run before.
    is_clock_stale: bool,
    player: Player,
    /// Kept between renders, so that components with unchanged properties are not re-rendered.
    send: Callback<Action>,
    go_history: Callback<i32>,
    /// The run that is being computed in response to an action.
    pending: Option<background_run::PendingRun>,
    /// The long runs that have been computed for that action so far.
    long_runs: LongRuns,
    /// The link to open next, while its pattern is loading or its run is being computed.
    loading: Option<navigation::Loading>,
    /// The actions that wait for their code, each with the moment at which the user chose it.
    postponed: Vec<(Option<Moment>, Wait)>,
    _keys: shortcuts::Listener,
}

/// A run and an event in it.
type Moment = (*const Trace, u32);

impl App {
    fn moment(&self) -> Option<Moment> {
        self.session().map(|session| (Rc::as_ptr(&session.trace), session.cursor()))
    }

    /// Sends `action` again once its code has loaded, unless the user has moved on by then.
    fn postpone(&mut self, needed: Vec<String>, action: Action) {
        let wait = Wait::new(needed, self.send.reform(move |()| action.clone()));
        self.postponed.push((self.moment(), wait));
    }
}

fn changes_setting(action: &Action) -> bool {
    matches!(action, Action::Set(Set::Param(..)) | Action::Set(Set::Params(_)))
}

impl Component for App {
    type Message = Msg;
    type Properties = AppContext;

    fn create(ctx: &Context<Self>) -> App {
        let catalog = ctx.props().catalog.clone();
        let link = ctx.link();
        let memory = Rc::new(RefCell::new(history::Memory::load()));
        events::listen(link.callback(|msg| msg), &memory);
        let arrival = address::enter();
        let open = || Route::open(&catalog, code::completed(Link::parse(&arrival.text)));
        let route = navigation::FIRST_ROUTE.take().unwrap_or_else(open);
        let player = Player::new(link.callback(Msg::Do));
        let go_history = link.callback(Msg::GoHistory);
        let send = link.callback(Msg::Do);
        let keys = shortcuts::listen(send.clone(), go_history.clone());
        let mut app = App {
            catalog,
            route: Route::Home(Box::default(), None),
            memory,
            arrival: Some(arrival),
            play: PlayContext::default(),
            linked: LinkedPlace::default(),
            is_clock_stale: false,
            player,
            send,
            go_history,
            pending: None,
            long_runs: LongRuns::default(),
            loading: None,
            postponed: Vec::new(),
            _keys: keys,
        };
        app.arrive(route);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            // Ignore actions from the old view while the next link loads, because the address
            // already holds that link.
            Msg::Do(_) if self.loading.is_some() => false,
            // Free play's clock waits while a changed run is computed.
            Msg::Do(Action::Live(Live::Advance(_)))
                if self.pending.is_some() || self.is_clock_stale =>
            {
                false
            }
            Msg::Do(action) if !chunks::are_loaded(&chunks::of_action(&self.catalog, &action)) => {
                self.postpone(chunks::of_action(&self.catalog, &action), action);
                false
            }
            Msg::Do(action) if changes_setting(&action) => {
                // Yew yields after 16 ms, and the browser would then paint the old scene again. A
                // microtask gives the rendering its own 16 ms, still before that paint.
                if !self.is_ready(ctx, &action) || self.apply(ctx, action) {
                    spawn_local(async { redraw() });
                }
                false
            }
            Msg::Do(action) => !self.is_ready(ctx, &action) || self.apply(ctx, action),
            Msg::NextSlice => self.next_slice(ctx),
            Msg::Opened(link, route) => self.on_opened(&link, route),
            Msg::Download => self.on_download(ctx),
            Msg::GiveUp => self.give_up(),
            Msg::Redraw => true,
            Msg::Address => self.follow_address(ctx),
            Msg::Open(link) => {
                self.go_to(ctx, *link);
                true
            }
            Msg::Released => {
                address::hurry();
                false
            }
            Msg::GoHistory(by) => {
                self.step(ctx, by);
                true
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let page = match &self.route {
            Route::Home(link, complaint) => {
                guide_pages::view(ctx.props(), link, complaint.as_ref())
            }
            // The key keeps what the components remember from passing to another owner.
            Route::Lesson(session) => html! {
                <ContextProvider<AppContext> key={tab().storage_key_suffix()}
                    context={ctx.props().clone()}>
                <ContextProvider<History> context={self.history()}>
                <ContextProvider<PlayContext> context={self.play}>
                <ContextProvider<LinkedPlace> context={self.linked.clone()}>
                    <Arrival session={session.clone()} />
                    { self.progress_bar() }
                    if !session.embedded() {
                        <Lazy view={LazyView::Progress(session.clone())} />
                    }
                    <page::Page session={session.clone()} send={self.send.clone()}
                        player={self.player.clone()} />
                </ContextProvider<LinkedPlace>>
                </ContextProvider<PlayContext>>
                </ContextProvider<History>>
                </ContextProvider<AppContext>>
            },
        };
        html! { <>{ tab_only::notice() }{ self.loading_status(ctx) }{ page }</> }
    }

    fn rendered(&mut self, _: &Context<Self>, _first: bool) {
        self.is_clock_stale = false;
        let now = self.moment();
        self.postponed.retain(|(moment, _)| *moment == now);
        match &self.route {
            Route::Home(..) => self.player.stop(),
            // The page of a challenge sets its own title.
            Route::Lesson(session) if session.link.pattern == code::PATTERN_NAME => {
                self.player.show(session);
            }
            Route::Lesson(session) => {
                self.player.show(session);
                saved_progress::keep_early_position(session);
                let title = session.declared.about.title;
                set_title(&format!("{title} · patternscope"));
            }
        }
    }
}
