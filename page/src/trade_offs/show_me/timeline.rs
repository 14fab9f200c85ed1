//! The controls of a demonstration: play, step, speed, the position with its marks, and the time.

use crate::playback_controls::speed_factor;
use crate::replay::clock::Clock;
use crate::replay::transport::step_buttons;
use crate::widgets::icon::icon;
use crate::widgets::live_region::timeline_speech;
use crate::widgets::size::use_size;
use session::Session;
use session::trade_offs::playhead::Msg;
use session::trade_offs::{MarkKind, TimelineMark};
use std::rc::Rc;
use view::format_length;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The speeds that the button goes through, in percent.
const SPEEDS: [u16; 4] = [25, 50, 100, 200];
const REPLAY: &str = "M2.6 2.6v3.6h3.6M2.9 6.2A5.5 5.5 0 1 1 2.6 9";
const BOLT: &str = "M9.2 1.8L3.8 9h3.6l-.8 5.2L12.2 7H8.5z";
/// Number of positions of the slider.
const STEPS: f64 = 500.0;
/// A drag that ends this close to the stop goes to the stop, as a share of the timeline.
const SNAP: f64 = 0.01;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub clock: Clock,
    pub session: Rc<Session>,
    pub set_speed: Callback<u16>,
}

#[component]
pub(super) fn Timeline(Props { clock, session, set_speed }: &Props) -> Html {
    let Clock { playback, position, is_playing, speed, send, .. } = clock;
    let track = use_node_ref();
    let (width, _) = use_size(&track);
    let marks = use_memo((playback.clone(), width), |_| {
        playback.0.marks(&session.declared.commands, width)
    });
    let (stop, end) = (playback.0.stop_position, playback.0.end_position);
    let (label, sign) = match is_playing {
        false if *position >= end => ("Replay", glyph("icon", REPLAY)),
        false => ("Play", icon("play")),
        _ => ("Pause", icon("pause")),
    };
    let oninput = send.reform(move |event: InputEvent| {
        let wanted = event.target_unchecked_into::<HtmlInputElement>().value_as_number() / STEPS;
        Msg::Seek(if (wanted - stop / end).abs() < SNAP { stop } else { wanted * end })
    });
    let (time, done) = (playback.0.format_time(playback.0.time(*position)), position / end);
    let (now, spoken) = timeline_speech((!is_playing).then(|| time.clone()));
    html! {
        <div class="show-timeline" role="group" aria-label="Transport">
            <button class="round big" aria-label={label} title={label} data-test="show-play"
                onclick={send.reform(|_| Msg::Toggle)}>{ sign }</button>
            { step_buttons(clock) }
            { speed_button(*speed, set_speed.clone()) }
            <div class="show-track" ref={track}>
                <input type="range" min="0" max={format_length(STEPS)} {oninput} aria-label="Time"
                    value={format_length((done * STEPS).round())} aria-valuetext={spoken}
                    aria-valuenow={now}
                    style={format!("--share:{done:.4}")} data-test="show-position" />
                <Marks {marks} has_outcomes={*position >= stop} />
            </div>
            <b class="show-time" data-test="show-time">{ time }</b>
        </div>
    }
}

/// The button that goes through the speeds. Orca would announce a new `<select>` before the title.
fn speed_button(speed: u16, set_speed: Callback<u16>) -> Html {
    let next = SPEEDS.into_iter().find(|it| *it > speed).unwrap_or(SPEEDS[0]);
    let factor = speed_factor(speed);
    html! {
        <button class="button speed" aria-label={format!("Speed {factor}")} title="Change the speed"
            data-test="show-speed" onclick={move |_: MouseEvent| set_speed.emit(next)}>
            { factor }</button>
    }
}

fn glyph(class: &'static str, d: &'static str) -> Html {
    html! { <svg {class} viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
}

#[derive(Properties, PartialEq)]
struct MarksProps {
    marks: Rc<Vec<TimelineMark>>,
    has_outcomes: bool,
}

#[component]
fn Marks(MarksProps { marks, has_outcomes }: &MarksProps) -> Html {
    let mark = |mark: &TimelineMark| {
        let (class, sign) = match mark.kind {
            MarkKind::Request => ("request", icon("right")),
            MarkKind::Fault => ("fault", glyph("icon filled", BOLT)),
            MarkKind::Repair => ("repair", icon("check")),
            MarkKind::Outcome => ("ending", html! {}),
            MarkKind::WorseOutcome => ("ending worse", html! {}),
        };
        let place = |x: f64| format!("left:{}px", format_length(x));
        html! {
            <>
                <i {class} style={place(mark.x)}>{ sign }</i>
                if !mark.label.is_empty() {
                    <span {class} style={place(mark.label_x)}>{ &mark.label }</span>
                }
            </>
        }
    };
    let shown = marks.iter().filter(|mark| *has_outcomes || !mark.is_outcome());
    html! { <div class="show-marks" data-test="show-marks">{ for shown.map(mark) }</div> }
}
