//! Plays the sides of a demonstration on one clock, and takes the keys that would move the run
//! behind it. A narrow window shows one side with a switch, and so does a run that needs the whole
//! width.

use super::Shared;
use super::side::{SideView, needs_width};
use super::timeline::Timeline;
use crate::browser::window;
use crate::shortcuts::{Listener, capture, is_inside, unclaimed_key};
use crate::widgets::player::reduced_motion;
use patternscope::session::Session;
use patternscope::session::trade_offs::{Playback, SIDES, Side};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// A frame counts for at most this long, in ms. So no time passes while the tab is hidden.
const FRAME_MAX_MS: f64 = 100.0;
/// The length of a scene's transition in ms: the most while it plays, and after a step.
const PLAYING_MS: f64 = 1_600.0;
const STEP_MS: f64 = 700.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub playback: Shared,
    pub session: Rc<Session>,
    pub close: Callback<()>,
}

pub(super) enum Msg {
    /// An animation frame, with its time in ms.
    Frame(f64),
    Toggle,
    Replay,
    /// Pause at this position.
    Seek(f64),
    Next,
    Previous,
    /// A presenter's "next": play, skip to the outcomes, and finally leave.
    Onward,
    Speed(u16),
    /// Show this side in a narrow window.
    Switch(usize),
}

pub(super) struct Player {
    position: f64,
    /// The position at which it pauses, while it plays.
    target: Option<f64>,
    speed: u16,
    side: usize,
    /// Whether one side takes the whole width in any window.
    is_alone: bool,
    last_frame_ms: Option<f64>,
    on_frame: Closure<dyn FnMut(f64)>,
    /// The id of the pending animation frame.
    request: Option<i32>,
    send: Callback<Msg>,
    _keys: Listener,
}

impl Component for Player {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Player {
        let (link, send) = (ctx.link().clone(), ctx.link().callback(|msg| msg));
        let mut player = Player {
            position: 0.0,
            target: None,
            speed: 100,
            side: 0,
            is_alone: false,
            last_frame_ms: None,
            on_frame: Closure::new(move |now_ms| link.send_message(Msg::Frame(now_ms))),
            request: None,
            _keys: listen(send.clone(), ctx.props().close.clone()),
            send,
        };
        player.open(&ctx.props().playback.0);
        player
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if ctx.props().playback != old.playback {
            self.open(&ctx.props().playback.0);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let playback = &*ctx.props().playback.0;
        let (position, is_over) = (self.position, self.position >= playback.end);
        let goal = if position < playback.stop { playback.stop } else { playback.end };
        (self.position, self.target) = match (msg, self.target) {
            (Msg::Frame(now_ms), target) => {
                self.request = None;
                let last_ms = self.last_frame_ms.replace(now_ms).unwrap_or(now_ms - 16.0);
                let elapsed_ms = (now_ms - last_ms).clamp(0.0, FRAME_MAX_MS);
                let next = position + elapsed_ms * f64::from(self.speed) / 100.0;
                (target.map_or(position, |it| it.min(next)), target.filter(|it| next < *it))
            }
            (Msg::Toggle, Some(_)) => (position, None),
            (Msg::Onward, Some(target)) => (target, None),
            (Msg::Onward, None) if is_over => {
                ctx.props().close.emit(());
                return false;
            }
            (Msg::Toggle | Msg::Onward, None) if !is_over => (position, Some(goal)),
            (Msg::Toggle | Msg::Onward | Msg::Replay, _) => (0.0, Some(playback.stop)),
            (Msg::Seek(position), _) => (position.clamp(0.0, playback.end), None),
            (Msg::Next, _) => (playback.next(position), None),
            (Msg::Previous, _) => (playback.previous(position), None),
            (Msg::Speed(speed), target) => {
                self.speed = speed;
                (position, target)
            }
            (Msg::Switch(side), target) => {
                self.side = side;
                (position, target)
            }
        };
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { playback, session, .. } = ctx.props();
        let (shown, position) = (&playback.0.shown, self.position);
        let (has_outcomes, is_pair) = (position >= playback.0.stop, shown.sides.len() > 1);
        let name = |index: usize| if is_pair { SIDES[index] } else { "One of the counted runs" };
        let side = |(index, side): (usize, &Side)| {
            let rest = playback.0.rest(index, position).filter(|_| self.target.is_some());
            let rest = rest.map_or(STEP_MS, |ms| ms.min(PLAYING_MS));
            let time = playback.0.text(playback.0.outcomes[index]);
            let class = classes!(
                "show-side",
                (is_pair && index == 1).then_some("now"),
                (index == self.side).then_some("chosen"),
                has_outcomes.then_some("ended"),
                side.is_worse.then_some("worse"),
            );
            html! {
                <section {class} data-test={format!("show-side-{index}")}>
                    <h3>
                        <span>{ name(index) }</span>{ " " }<b>{ &side.label }</b>
                        if playback.0.is_held(index, position) {
                            <small>{ format!(" at {}", time) }</small>
                        }
                    </h3>
                    <SideView playback={playback.clone()} {index} is_alone={self.is_alone}
                        moment={playback.0.moment(index, position)}
                        duration_ms={rest * 100.0 / f64::from(self.speed)} />
                    <p class="show-outcome" data-test={format!("show-outcome-{index}")}>
                        <span>{ &side.outcome.text }</span></p>
                </section>
            }
        };
        let option = |(index, side): (usize, &Side)| {
            html! {
                <button aria-pressed={(index == self.side).to_string()}
                    data-test={format!("show-switch-{index}")}
                    onclick={self.send.reform(move |_| Msg::Switch(index))}>
                    <span>{ name(index) }{ " " }<b>{ &side.label }</b></span>
                    if has_outcomes { <small>{ &side.outcome.mark }</small> }
                </button>
            }
        };
        let told = |(index, side): (usize, &Side)| {
            format!("{}, {}: {} ", name(index), side.label, side.outcome.text)
        };
        let switched = (is_pair && self.is_alone).then_some("switched");
        let sides = || shown.sides.iter().enumerate();
        html! {
            <>
                if shown.is_example {
                    <p class="show-same" data-test="show-same">
                        { "This is a test run, whose figures can differ from yours." }</p>
                } else if shown.is_same_script {
                    <p class="show-same" data-test="show-same">
                        { "Both sides get the same requests and faults." }</p>
                }
                <div class={classes!("show-sides", switched)}>
                    { for sides().map(side) }</div>
                if is_pair {
                    <div class="show-switch" role="group" aria-label="Side">
                        { for sides().map(option) }</div>
                }
                <p class="hidden" role="status" data-test="show-status">
                    { sides().filter(|_| has_outcomes).map(told).collect::<String>() }</p>
                <Timeline playback={playback.clone()} session={session.clone()} {position}
                    is_playing={self.target.is_some()} speed={self.speed}
                    send={self.send.clone()} />
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if self.target.is_none() {
            self.last_frame_ms = None;
        } else if self.request.is_none() {
            let callback = self.on_frame.as_ref().unchecked_ref();
            self.request = window().request_animation_frame(callback).ok();
        }
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let Some(request) = self.request {
            let _ = window().cancel_animation_frame(request);
        }
    }
}

impl Player {
    fn open(&mut self, playback: &Playback) {
        let sides = &playback.shown.sides;
        self.side = sides.len() - 1;
        self.is_alone = sides.len() == 1 || sides.iter().any(needs_width);
        self.target = (!reduced_motion()).then_some(playback.stop);
        self.position = self.target.map_or(playback.stop, |_| playback.opening());
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct NothingProps {
    pub why: &'static str,
    pub close: Callback<()>,
}

/// Takes the player's place if there is nothing to play.
#[component]
pub(super) fn Nothing(NothingProps { why, close }: &NothingProps) -> Html {
    use_effect_with(close.clone(), |close| {
        let onward = close.filter_reform(|msg| matches!(msg, Msg::Onward).then_some(()));
        let keys = listen(Callback::from(move |msg| _ = onward.emit(msg)), close.clone());
        move || drop(keys)
    });
    html! { <p class="show-nothing" role="status" data-test="show-nothing">{ *why }</p> }
}

fn listen(send: Callback<Msg>, close: Callback<()>) -> Listener {
    capture(move |event| {
        let key = event.key();
        let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
        let is_own = is_plain && is_inside(&event, ".show-track")
            || key == "Escape" && is_inside(&event, ".show-me :is(select, [type=range])");
        if !is_own && unclaimed_key(&event).is_none() {
            return;
        }
        match key.as_str() {
            "Escape" => close.emit(()),
            " " => send.emit(Msg::Toggle),
            "ArrowRight" => send.emit(Msg::Next),
            "ArrowLeft" => send.emit(Msg::Previous),
            "ArrowUp" if is_own => send.emit(Msg::Next),
            "ArrowDown" if is_own => send.emit(Msg::Previous),
            "Home" => send.emit(Msg::Seek(0.0)),
            "End" => send.emit(Msg::Seek(f64::MAX)),
            "PageDown" => send.emit(Msg::Onward),
            "PageUp" => send.emit(Msg::Replay),
            // These would select in the hidden run, or answer its question.
            _ if key.len() == 1 && "nmeclx123456789".contains(&key.to_ascii_lowercase()) => {}
            _ => return,
        }
        event.prevent_default();
    })
}
