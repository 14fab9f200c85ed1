//! The browser front end, and the only crate that uses yew, web-sys and gloo. It is empty on native
//! targets.
//!
//! `app` owns the session and the address. Each region of the page has a folder: `story` and
//! `algorithm` on the left, `stage` and `diagram` in the middle, and `panels` on the right.
//! `widgets` and `browser` are shared and import no region. `lazy` loads the views that a first
//! visit does not need.
//!
//! ```text
//! address ─▶ App ── Rc<Session> ─▶ panels ── Action ─▶ App ─▶ Session::update ─▶ address
//!             └──────────────────▶ player (one animation frame loop) ── Tick ─▶ App
//! ```
#![cfg(target_arch = "wasm32")]

mod address;
mod algorithm;
mod arrival;
mod background_run;
mod closing;
mod deferred;
mod diagram;
mod exercise;
mod film;
mod header;
mod help;
mod history;
mod home;
mod keys;
mod later;
mod logs;
mod motion;
mod page;
mod panel;
mod panels;
mod panic;
mod part;
mod practice;
mod present;
mod progress;
mod save;
mod share;
mod stage;
mod story;
mod theme;
mod transport;
mod widgets;
mod words;
mod workers;

use address::Address;
use history::Ways;
use later::{Later, Part};
use motion::Player;
use patternscope::lesson::Catalog;
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::session::{Action, Place};
use std::rc::Rc;
use yew::prelude::*;

/// Mounts the page, or serves background jobs when running in a worker.
pub fn begin() {
    match web_sys::window() {
        Some(_) => mount(),
        None => workers::serve_orders(),
    }
}

/// Mounts the page in the document.
pub fn mount() {
    panic::watch();
    keys::watch_focus();
    home::keep_static_parts();
    arrival::when_here(|catalog| {
        let catalog = Rc::new(catalog);
        yew::Renderer::<App>::with_props(Begin { catalog }).render();
    });
}

/// Messages of the root component.
pub enum Msg {
    /// Apply an action to the session.
    Do(Action),
    /// The address was changed from outside.
    Address,
    /// A pointer was pressed (`true`) or released.
    Hand(bool),
    /// Move through the history by this many entries.
    Travel(i32),
    /// Compute the next slice of the pending run.
    More,
    /// The run of this link has been computed.
    Known(Link, Box<Trace>),
    /// The pattern with this name has loaded, or failed to load.
    Came(String, bool),
    /// Retry loading the pattern.
    Again,
}

/// The shared catalog, which already has the initial address's run cached.
#[derive(Clone, Properties)]
pub struct Begin {
    catalog: Rc<Catalog>,
}

impl PartialEq for Begin {
    fn eq(&self, other: &Begin) -> bool {
        Rc::ptr_eq(&self.catalog, &other.catalog)
    }
}

/// The root component.
pub struct App {
    catalog: Rc<Catalog>,
    place: Place,
    address: Address,
    player: Player,
    /// Created once, so that components with unchanged properties are not re-rendered.
    send: Callback<Action>,
    travel: Callback<i32>,
    /// The next run, while it is being computed.
    ahead: Option<background_run::Ahead>,
    /// The next link, while its pattern is loading.
    awaited: Option<arrival::Awaited>,
    _keys: keys::Listener,
    _hand: widgets::hand::Hand,
}

impl Component for App {
    type Message = Msg;
    type Properties = Begin;

    fn create(ctx: &Context<Self>) -> App {
        let catalog = ctx.props().catalog.clone();
        let link = ctx.link();
        let address = Address::new(link.callback(|()| Msg::Address));
        let place = Place::open(&catalog, Link::parse(&address.read()));
        let player = Player::new(link.callback(|()| Msg::Do(Action::Tick)));
        let travel = link.callback(Msg::Travel);
        let send = link.callback(Msg::Do);
        let keys = keys::listen(send.clone(), travel.clone());
        let hand = widgets::hand::listen(link.callback(Msg::Hand));
        App {
            catalog,
            place,
            address,
            player,
            send,
            travel,
            ahead: None,
            awaited: None,
            _keys: keys,
            _hand: hand,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            // The address already points to the next page.
            Msg::Do(_) if self.awaited.is_some() => false,
            Msg::Do(action) => !self.is_ready(ctx, &action) || self.done(action),
            Msg::More => self.more(ctx),
            Msg::Known(link, trace) => self.known(link, *trace),
            Msg::Came(pattern, came) => self.came(ctx, &pattern, came),
            Msg::Again => self.again(ctx),
            Msg::Address => self.follow_address(ctx),
            Msg::Hand(down) => {
                self.address.held(down);
                false
            }
            Msg::Travel(by) => {
                let Ways { back, forward, .. } = self.ways();
                if by < 0 && back || by > 0 && forward {
                    self.address.travel(by);
                }
                false
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let page = match &self.place {
            Place::Home(link, complaint) => home::reading(ctx.props(), link, complaint.as_ref()),
            Place::Lesson(session) => html! {
                <ContextProvider<Begin> context={ctx.props().clone()}>
                <ContextProvider<Ways> context={self.ways()}>
                    { self.coming() }
                    <page::Page session={session.clone()} send={self.send.clone()}
                        player={self.player.clone()} />
                    if !session.embedded() {
                        <Later part={Part::Progress(session.clone())} />
                    }
                </ContextProvider<Ways>>
                </ContextProvider<Begin>>
            },
        };
        html! { <>{ self.awaited(ctx) }{ page }</> }
    }

    fn rendered(&mut self, _: &Context<Self>, _first: bool) {
        match &self.place {
            Place::Home(..) => self.player.rest(),
            Place::Lesson(session) => {
                self.player.show(session);
                let title = session.declared.about.title;
                words::set_title(&format!("{title} · patternscope"));
            }
        }
    }
}

impl App {
    /// Returns the available history moves. An iframe has none, since it shares its host's history.
    fn ways(&self) -> Ways {
        let framed = match &self.place {
            Place::Home(..) => true,
            Place::Lesson(session) => session.embedded(),
        };
        let (back, forward) = self.address.ways();
        let travel = self.travel.clone();
        Ways { back: back && !framed, forward: forward && !framed, travel }
    }

    /// Applies an action to the session and updates the address. Returns whether to re-render.
    fn done(&mut self, action: Action) -> bool {
        let Place::Lesson(session) = &self.place else {
            return false;
        };
        let next = session.update(&self.catalog, action.clone());
        // An unchanged trace implies the same experiment, which saves comparing long links.
        let rerun = !Rc::ptr_eq(&next.trace, &session.trace);
        if matches!(action, Action::Open(_)) {
            // The action came from the address, which is already up to date.
        } else if next.is_closed() != session.is_closed() {
            // The closing page gets its own entry, so that Back returns to the last event.
            self.address.push(&next.address(), &action);
        } else if rerun && !next.link.same_experiment(&session.link) {
            self.address.push(&next.address(), &action);
        } else if next.link != session.link {
            self.address.replace_soon(&next.address());
        }
        let seen = next != **session;
        self.place = Place::Lesson(Rc::new(next));
        seen
    }

    /// Navigates after the user edited the address, followed a link or pressed Back.
    fn follow_address(&mut self, ctx: &Context<Self>) -> bool {
        let Some(text) = self.address.changed() else {
            return false;
        };
        let link = self.catalog.called_by_name(Link::parse(&text));
        self.awaited = None;
        match &self.place {
            Place::Lesson(session) if session.link.pattern == link.pattern => {
                let open = Action::Open(Box::new(self.catalog.meant(link)));
                if self.is_ready(ctx, &open) {
                    self.done(open);
                }
            }
            _ => self.open(ctx, link),
        }
        true
    }
}
