//! The root component. It owns the session (the open run and the user's position in it), dispatches
//! actions and address changes, and sets the browser tab's title on a pattern's page.

mod address;
mod background_run;
mod history;
mod lazy_views;
mod navigation;
mod panic;
mod pointer;

use crate::browser::set_title;
use crate::context::AppContext;
use crate::lazy::{self, Lazy, LazyView};
use crate::widgets::player::Player;
use crate::widgets::undo::History;
use crate::{code, guide_pages, home, page, shortcuts};
use address::Address;
use patternscope::lesson::Catalog;
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::session::{Action, Route};
use std::rc::Rc;
use yew::prelude::*;

pub use background_run::derive;

/// Mounts the page in the document.
pub fn mount() {
    panic::install_hook();
    lazy::set_renderer(lazy_views::render);
    shortcuts::watch_focus();
    crate::focus::watch();
    home::keep_static_parts();
    navigation::when_ready(|catalog| {
        let catalog = Rc::new(catalog);
        yew::Renderer::<App>::with_props(AppContext { catalog }).render();
    });
}

/// Messages of the root component.
pub enum Msg {
    /// Apply an action to the session.
    Do(Action),
    /// The user or the browser changed the address.
    Address,
    /// A pointer was pressed (`true`) or released.
    Pointer(bool),
    /// Move through the browser's history by this many entries. A negative number goes back.
    GoHistory(i32),
    /// Compute the next slice of the pending run.
    NextSlice,
    /// The run of this link has been computed.
    Computed(Link, Box<Trace>),
    /// The pattern with this name has loaded, or failed to load.
    Loaded(String, bool),
    /// Retry loading the pattern.
    Retry,
}

/// The root component.
pub struct App {
    catalog: Rc<Catalog>,
    route: Route,
    address: Address,
    player: Player,
    /// Created once, so that components with unchanged properties are not re-rendered.
    send: Callback<Action>,
    go_history: Callback<i32>,
    /// The run that is being computed in response to an action.
    pending: Option<background_run::PendingRun>,
    /// The link to open next, while its pattern is loading or its run is being computed.
    loading: Option<navigation::Loading>,
    _keys: shortcuts::Listener,
    _pointer: pointer::PointerListener,
}

impl Component for App {
    type Message = Msg;
    type Properties = AppContext;

    fn create(ctx: &Context<Self>) -> App {
        let catalog = ctx.props().catalog.clone();
        let link = ctx.link();
        let address = Address::new(link.callback(|()| Msg::Address));
        let route = Route::open(&catalog, code::completed(Link::parse(&address.read())));
        let player = Player::new(link.callback(|()| Msg::Do(Action::Tick)));
        let go_history = link.callback(Msg::GoHistory);
        let send = link.callback(Msg::Do);
        let keys = shortcuts::listen(send.clone(), go_history.clone());
        let pointer = pointer::listen(link.callback(Msg::Pointer));
        App {
            catalog,
            route,
            address,
            player,
            send,
            go_history,
            pending: None,
            loading: None,
            _keys: keys,
            _pointer: pointer,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            // Ignore actions from the old view while the next link loads, because the address
            // already holds that link.
            Msg::Do(_) if self.loading.is_some() => false,
            // Free play's clock waits while a changed run is computed.
            Msg::Do(Action::Advance(_)) if self.pending.is_some() => false,
            Msg::Do(action) => !self.is_ready(ctx, &action) || self.apply(action),
            Msg::NextSlice => self.next_slice(ctx),
            Msg::Computed(link, trace) => self.on_computed(link, *trace),
            Msg::Loaded(pattern, loaded) => self.on_loaded(ctx, &pattern, loaded),
            Msg::Retry => self.retry(ctx),
            Msg::Address => self.follow_address(ctx),
            Msg::Pointer(down) => {
                self.address.set_pressed(down);
                false
            }
            Msg::GoHistory(by) => {
                let History { back, forward, .. } = self.history();
                if by < 0 && back || by > 0 && forward {
                    self.address.go(by);
                }
                false
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let page = match &self.route {
            Route::Home(link, complaint) => {
                guide_pages::view(ctx.props(), link, complaint.as_ref())
            }
            Route::Lesson(session) => html! {
                <ContextProvider<AppContext> context={ctx.props().clone()}>
                <ContextProvider<History> context={self.history()}>
                    { self.progress_bar() }
                    if !session.embedded() {
                        <Lazy view={LazyView::Progress(session.clone())} />
                    }
                    <page::Page session={session.clone()} send={self.send.clone()}
                        player={self.player.clone()} />
                </ContextProvider<History>>
                </ContextProvider<AppContext>>
            },
        };
        html! { <>{ self.loading_status(ctx) }{ page }</> }
    }

    fn rendered(&mut self, _: &Context<Self>, _first: bool) {
        match &self.route {
            Route::Home(..) => self.player.stop(),
            // The page of a challenge sets its own title.
            Route::Lesson(session) if session.link.pattern == code::PATTERN => {
                self.player.show(session);
            }
            Route::Lesson(session) => {
                self.player.show(session);
                let title = session.declared.about.title;
                set_title(&format!("{title} · patternscope"));
            }
        }
    }
}
