//! The playback bar of excerpts, which looks like a story's. Two runs have their captions below
//! their scenes, so the bar has only their time.

use super::clock::{Clock, Msg};
use crate::playback_controls::speed_list;
use crate::text;
use crate::widgets::icon::icon;
use patternscope::session::clip::described;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) fn transport(clock: &Clock, set_speed: UseStateSetter<u16>) -> Html {
    let Clock { playback, position, send, .. } = clock;
    let sides = &playback.0.shown.sides;
    let record = |side: usize| sides[side].trace.record(playback.0.moment(side, *position).0);
    let time = text::time((0..sides.len()).map(|side| record(side).time).max().unwrap_or_default());
    let caption = match &sides[..] {
        // The notes quote version vectors, which a picture of event clocks does not show.
        [side] if side.link.clocks.is_some() => record(0).text.clone(),
        [_] => described(record(0)),
        _ => String::new(),
    };
    let (step, last) = (playback.0.step(*position), playback.0.step(playback.0.end));
    let stepped = playback.clone();
    let oninput = send.reform(move |event: InputEvent| {
        let step = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        Msg::Seek(stepped.0.step_position(step as usize))
    });
    let (label, sign) = if clock.is_playing { ("Pause", "pause") } else { ("Play", "play") };
    html! {
        <div class="transport" role="group" aria-label="Playback">
            <div class="scrub">
                <input type="range" style={format!("--done:{}%", step * 100 / last)} min="0"
                    max={last.to_string()} value={step.to_string()} {oninput} aria-label="Time"
                    aria-valuetext={format!("{time} {caption}")} data-test="scrub" />
            </div>
            <div class="buttons">
                <button class="button play" aria-label={label} title={label} data-test="play"
                    onclick={send.reform(|_| Msg::Toggle)}>
                    { icon(sign) }<span>{ label }</span></button>
                <button class="button back" aria-label="Step back" data-test="back"
                    aria-disabled={(step == 0).then_some("true")}
                    onclick={(step != 0).then(|| send.reform(|_: MouseEvent| Msg::Previous))}>
                    { icon("previous") }</button>
                <button class="button forward" aria-label="Step forward" data-test="forward"
                    aria-disabled={(step == last).then_some("true")}
                    onclick={(step != last).then(|| send.reform(|_: MouseEvent| Msg::Next))}>
                    <span>{ "Step" }</span>{ icon("next") }</button>
            </div>
            <div class="caption">
                <p class="time">{ time }</p>
                if !caption.is_empty() {
                    <p class="sentence" data-test="caption" tabindex="0">
                        { text::prose(&caption) }</p>
                }
            </div>
            { speed_list(clock.speed, "speed", Callback::from(move |it| set_speed.set(it))) }
        </div>
    }
}
