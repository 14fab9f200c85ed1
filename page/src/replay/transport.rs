//! The playback bar of excerpts, which looks like a story's, and the buttons that step.

use super::clock::Clock;
use super::sides::words;
use crate::playback_controls::speed_list;
use crate::text;
use crate::widgets::icon::icon;
use crate::widgets::live_region::timeline_speech;
use session::trade_offs::playhead::Msg;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) fn transport(clock: &Clock, set_speed: Callback<u16>) -> Html {
    let Clock { playback, position, send, .. } = clock;
    let time = text::time(playback.0.time(*position));
    let positions = playback.0.slider_positions();
    let step = positions.partition_point(|it| it <= position) - 1;
    let last = positions.len() - 1;
    let oninput = send.reform(move |event: InputEvent| {
        let step = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        Msg::Seek(positions[last.min(step as usize)])
    });
    let resting_at = (!clock.is_playing).then(|| format!("{time} {}", words(clock)));
    let (now, spoken) = timeline_speech(resting_at);
    let (label, sign) = if clock.is_playing { ("Pause", "pause") } else { ("Play", "play") };
    html! {
        <div class="transport recorded" role="group" aria-label="Playback">
            <div class="scrub">
                <input type="range" style={format!("--done:{}%", step * 100 / last)} min="0"
                    max={last.to_string()} value={step.to_string()} {oninput} aria-label="Time"
                    aria-valuenow={now} aria-valuetext={spoken} data-test="scrub" />
            </div>
            <div class="buttons">
                <button class="button play" aria-label={label} title={label} data-test="play"
                    onclick={send.reform(|_| Msg::Toggle)}>
                    { icon(sign) }<span>{ label }</span></button>
                { step_buttons(clock) }
            </div>
            <p class="time">{ time }</p>
            { speed_list(clock.speed, "speed", set_speed) }
        </div>
    }
}

/// **Step back** and **Step**.
pub fn step_buttons(Clock { playback, position, send, .. }: &Clock) -> Html {
    let (has_earlier, has_later) = (*position > 0.0, *position < playback.0.end_position);
    html! {
        <>
            <button class="button back" aria-label="Step back" title="One step back: ←"
                data-test="back" aria-disabled={(!has_earlier).then_some("true")}
                onclick={has_earlier.then(|| send.reform(|_: MouseEvent| Msg::Previous))}>
                { icon("previous") }</button>
            <button class="button forward" aria-label="Step forward" title="One step on: →"
                data-test="forward" aria-disabled={(!has_later).then_some("true")}
                onclick={has_later.then(|| send.reform(|_: MouseEvent| Msg::Next))}>
                <span>{ "Step" }</span>{ icon("next") }</button>
        </>
    }
}
