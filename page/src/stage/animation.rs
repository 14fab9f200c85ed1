//! Plays the transition from one scene to the next, with messages in the top layer. It plays in
//! reverse on a step back, and is skipped if the user prefers reduced motion. During playback,
//! the session's clip draws the frames. The easing is in `crates/view/src/stage/motion.rs`.

use super::scene_patch::{Handle, Layers};
use crate::schedule::frames::{Frame, Ticker};
use crate::widgets::elapsed::Elapsed;
use crate::widgets::player::reduced_motion;
use lesson::draw::Scene;
use session::Session;
use session::clip::Clip;
use std::rc::Rc;
use view::stage::frame;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub scene: Rc<Scene>,
    pub handles: Rc<[Handle]>,
    /// The index of the current event and the number of the story's current page. When this pair
    /// decreases, the user went back, so the transition plays in reverse.
    pub position: (u32, usize),
    /// How long the transition to this scene takes. With zero, the scene is drawn at once.
    pub duration_ms: f64,
    /// The session whose clip takes the place of that transition.
    #[prop_or_default]
    pub playback: Option<Rc<Session>>,
    /// The picture from which a new clip starts, if not the one that is showing.
    #[prop_or_default]
    pub start: Option<Rc<Scene>>,
    /// Receives each picture that is drawn, so that HTML above the scene can follow it.
    #[prop_or_default]
    pub on_draw: Option<Callback<Rc<Scene>>>,
}

impl Props {
    fn clip(&self) -> Option<*const Clip> {
        self.playback.as_ref()?.clip().map(Rc::as_ptr)
    }
}

struct Transition {
    from: Rc<Scene>,
    is_reverse: bool,
    elapsed: Elapsed,
}

/// A component that draws the items of a scene. It must be placed inside an `<svg>`.
pub struct Animation {
    shown: Rc<Scene>,
    transition: Option<Transition>,
    ticker: Ticker,
    root: NodeRef,
    layers: Layers,
}

impl Component for Animation {
    type Message = Frame;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Animation {
        let link = ctx.link().clone();
        let ticker = Ticker::new(move |frame| link.send_message(frame));
        let (shown, root, layers) =
            (ctx.props().scene.clone(), NodeRef::default(), Default::default());
        Animation { shown, transition: None, ticker, root, layers }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let new = ctx.props();
        let is_same = match (old.clip(), new.clip()) {
            (None, None) => Rc::ptr_eq(&new.scene, &old.scene) || new.scene == old.scene,
            (old, new) => old == new,
        };
        let has_nothing_to_play =
            || new.clip().is_none() && (reduced_motion() || new.scene == self.shown);
        let is_resized = new.scene.room != self.shown.room;
        if is_same && !is_resized {
            // The speed may have changed.
            if let Some(transition) = self.transition.as_mut().filter(|_| new.clip().is_some()) {
                transition.elapsed.duration_ms = new.duration_ms;
            }
            self.draw(ctx);
        } else if new.duration_ms == 0.0 || is_resized || has_nothing_to_play() {
            self.finish(ctx);
        } else {
            self.transition = Some(Transition {
                from: new.start.as_ref().unwrap_or(&self.shown).clone(),
                is_reverse: new.position < old.position,
                elapsed: Elapsed::of(new.duration_ms),
            });
            new.on_draw.iter().for_each(|it| it.emit(self.shown.clone()));
            self.mark_moving();
            self.ticker.request_frame();
        }
        false
    }

    fn update(&mut self, ctx: &Context<Self>, Frame { now_ms, is_dialog_open }: Frame) -> bool {
        let Some(transition) = &mut self.transition else { return false };
        let playback = ctx.props().playback.as_ref();
        // A clip waits together with the player.
        if playback.is_some() && is_dialog_open {
            transition.elapsed.wait(now_ms);
            self.ticker.request_frame();
            return false;
        }
        let (time, target) = (transition.elapsed.advance(now_ms), &ctx.props().scene);
        // A clip keeps its last frame until the player has ended it.
        if time >= 1.0 && playback.is_none() {
            self.finish(ctx);
            return false;
        }
        self.shown = Rc::new(if let Some(session) = playback {
            session.playback().clip_frame(&transition.from, target, time)
        } else if transition.is_reverse {
            frame(target, &transition.from, 1.0 - time)
        } else {
            frame(&transition.from, target, time)
        });
        self.draw(ctx);
        if time < 1.0 {
            self.ticker.request_frame();
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! { <g ref={self.root.clone()}>{ self.layers.view() }</g> }
    }

    fn rendered(&mut self, ctx: &Context<Self>, _: bool) {
        self.draw(ctx);
    }
}

impl Animation {
    /// Updates the DOM to match the current frame.
    fn draw(&mut self, ctx: &Context<Self>) {
        self.layers.draw(&self.shown, &ctx.props().scene, &ctx.props().handles);
        ctx.props().on_draw.iter().for_each(|it| it.emit(self.shown.clone()));
    }

    fn finish(&mut self, ctx: &Context<Self>) {
        (self.shown, self.transition) = (ctx.props().scene.clone(), None);
        self.draw(ctx);
        self.mark_moving();
    }

    /// Sets `data-moving` while a transition runs, for tests and screenshots to wait on.
    fn mark_moving(&self) {
        if let Some(root) = self.root.cast::<Element>() {
            let _ = root.toggle_attribute_with_force("data-moving", self.transition.is_some());
        }
    }
}
