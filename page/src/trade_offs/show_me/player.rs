//! Plays the sides of a demonstration, and takes the keys that would move the run behind it.

use super::handout::handout;
use super::timeline::Timeline;
use crate::replay::Shared;
use crate::replay::clock::use_clock;
use crate::replay::sides::Sides;
use crate::replay::staging::use_staged;
use crate::save::offer::{Savable, Subject};
use crate::shortcuts::{Listener, capture, is_inside, unclaimed_key};
use crate::speed::use_speed;
use session::Session;
use session::trade_offs::FirstPlayPhase;
use session::trade_offs::playhead::Msg;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub playback: Shared,
    pub session: Rc<Session>,
    pub close: Callback<()>,
}

#[component]
pub(super) fn Player(Props { playback, session, close }: &Props) -> Html {
    let (speed, set_speed) = use_speed();
    let staged = use_staged(playback, &None);
    let clock = use_clock(&staged.playback, FirstPlayPhase::Playing, speed);
    let is_over = clock.position >= clock.playback.0.end_position && !clock.is_playing;
    let latest = use_mut_ref(|| is_over);
    latest.replace(is_over);
    use_effect_with((clock.send.clone(), close.clone()), move |(send, close)| {
        let (send, leave) = (send.clone(), close.clone());
        let handle = move |msg| {
            let is_leaving = matches!(msg, Msg::NextPart) && *latest.borrow();
            if is_leaving { leave.emit(()) } else { send.emit(msg) }
        };
        let keys = listen(Callback::from(handle), close.clone());
        move || drop(keys)
    });
    let shown = &playback.0.demonstration;
    let remark = if shown.card_quotes_own_run {
        Some("This is a test run, whose figures can differ from yours.")
    } else {
        shown.is_same_script.then_some("Both sides get the same requests and faults.")
    };
    let saved = clock.clone();
    let content = Callback::from(move |session: Rc<Session>| handout(&session, &saved, remark));
    html! {
        <>
            if let Some(remark) = remark {
                <p class="show-same" data-test="show-same">{ remark }</p>
            }
            <Savable subject={Subject::Demonstration} name="show-me" {content} />
            <Sides clock={clock.clone()} {staged} />
            <Timeline {clock} session={session.clone()} {set_speed} />
        </>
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
        let next_part = close.filter_reform(|msg| matches!(msg, Msg::NextPart).then_some(()));
        let keys = listen(Callback::from(move |msg| _ = next_part.emit(msg)), close.clone());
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
            "PageDown" => send.emit(Msg::NextPart),
            "PageUp" => send.emit(Msg::Replay),
            // These would select in the hidden run, or answer its question.
            _ if key.len() == 1 && "nmeclx123456789".contains(&key.to_ascii_lowercase()) => {}
            _ => return,
        }
        event.prevent_default();
    })
}
