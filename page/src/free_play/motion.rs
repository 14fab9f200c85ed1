//! The animation loop of free play. It moves the clock and draws the scene for every frame, at the
//! pace that `LivePicture` sets.
//!
//! The clock waits while a menu or a dialog is open, while the user types in a panel, and while the
//! tab is hidden.

use super::clock::Clock;
use super::stage::Framing;
use crate::browser::{is_present, window};
use crate::schedule::frames::{Frame, Ticker};
use crate::schedule::redraw;
use crate::stage::scene_patch::{Handle, Layers};
use crate::widgets::elapsed::Stopwatch;
use crate::widgets::player::reduced_motion;
use lesson::draw::Scene;
use session::{Action, LivePicture, Session, ViewOptions};
use sim::Time;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The session learns the time at least this often, in ms.
const REPORT_MS: f64 = 200.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub send: Callback<Action>,
    pub clock: Rc<Clock>,
    /// The scene at the session's time, if there is one.
    pub scene: Option<Rc<Scene>>,
    pub handles: Rc<[Handle]>,
    pub framing: Option<Framing>,
    /// Whether the page holds the clock.
    pub holds: bool,
    /// Reports whether the running clock is held, for any reason.
    pub set_held: Callback<bool>,
}

/// A component that draws the items of the scene. It must be placed inside an `<svg>`.
pub struct Motion {
    layers: Layers,
    picture: LivePicture,
    stopwatch: Stopwatch,
    since_report_ms: f64,
    is_held: bool,
    ticker: Ticker,
}

impl Component for Motion {
    type Message = Frame;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Motion {
        let link = ctx.link().clone();
        Motion {
            layers: Layers::default(),
            picture: LivePicture::default(),
            stopwatch: Stopwatch::default(),
            since_report_ms: 0.0,
            is_held: false,
            ticker: Ticker::new(move |frame| link.send_message(frame)),
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.follow(ctx);
        false
    }

    fn update(&mut self, ctx: &Context<Self>, frame: Frame) -> bool {
        let Props { session, send, clock, scene, holds, set_held, .. } = ctx.props();
        let elapsed_ms = self.stopwatch.limited_lap_ms(frame.now_ms);
        self.picture.advance_transition(elapsed_ms);
        let is_held =
            session.is_playing() && (*holds || frame.is_dialog_open || waits_for_user(ctx.props()));
        if std::mem::replace(&mut self.is_held, is_held) != is_held {
            set_held.emit(is_held);
        }
        if !session.is_playing() || is_held {
            if self.picture.is_changing() {
                self.draw(ctx, scene.as_deref());
            }
            redraw::all_regions();
        } else if let Some(now) = self.tick(session, clock, elapsed_ms) {
            // The new session brings its own scene.
            clock.report(send, now);
            redraw::skip_frame();
        } else {
            let room = scene.as_ref().map(|scene| scene.room);
            let (trace, event) = (&session.trace, session.cursor());
            let mut scene = room.and_then(|room| {
                trace.cued_live_scene((event, clock.now()), room, session.free_play.cue())
            });
            if let Some((framing, scene)) = ctx.props().framing.zip(scene.as_mut()) {
                (framing.adjust)(session, scene);
            }
            self.draw(ctx, scene.as_ref());
            redraw::next_region();
        }
        if session.is_playing() || self.picture.is_changing() {
            self.ticker.request_frame();
        } else {
            self.stopwatch = Stopwatch::default();
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        self.layers.view()
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.follow(ctx);
    }
}

impl Motion {
    /// Takes in the session, and draws its scene.
    fn follow(&mut self, ctx: &Context<Self>) {
        let Props { session, clock, scene, .. } = ctx.props();
        clock.follow(session);
        let room = scene.as_ref().map(|scene| scene.room);
        let viewing = ViewOptions { room, shows_events: false, reduces_motion: reduced_motion() };
        self.picture.transition_to(session, viewing);
        self.draw(ctx, scene.as_deref());
        self.ticker.request_frame();
    }

    /// Moves the clock, and returns its time if the session should learn it now.
    fn tick(&mut self, session: &Session, clock: &Clock, elapsed_ms: f64) -> Option<Time> {
        clock.advance(session, &mut self.picture, elapsed_ms);
        self.since_report_ms += elapsed_ms;
        let has_event = session.trace.event_at(clock.now()) > session.cursor();
        if !has_event && self.since_report_ms < REPORT_MS {
            return None;
        }
        self.since_report_ms = 0.0;
        Some(if has_event { clock.now() } else { clock.rounded() })
    }

    fn draw(&mut self, ctx: &Context<Self>, scene: Option<&Scene>) {
        let Props { session, handles, .. } = ctx.props();
        let Some(scene) = scene else { return self.picture = LivePicture::default() };
        self.layers.draw(self.picture.frame(session, scene), scene, handles);
    }
}

/// Whether a menu is open, or the user types in a panel. This runs in every frame, and a list
/// of selectors would be matched against each element of the page.
fn waits_for_user(Props { session, scene, .. }: &Props) -> bool {
    let Some(document) = window().document() else { return false };
    let is_typed_in = |it: Element| it.matches(".drawer .text:focus").unwrap_or_default();
    // The ring of cards has a menu for partitions, which needs no selection.
    let may_have_menu = session.selected().is_some() || scene.is_none();
    document.active_element().is_some_and(is_typed_in)
        || may_have_menu && is_present(".free .picked")
}
