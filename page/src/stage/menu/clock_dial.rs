//! The dial that sets a node's clock, by dragging or with keys. Its hand sets the offset, and its
//! ring sets the rate. The range of rates and the hand's step size are in
//! `crates/view/src/diagram/dial.rs`.
//!
//! While the user turns the dial, the new setting is only previewed. It is applied when the pointer
//! is released, or shortly after the last key press.

use gloo_timers::callback::Timeout;
use sim::{LocalTime, Span};
use view::diagram::dial::{
    ClockDial, angle_of, point_at, ppm_from_percent, rate_angle, rate_at, rotation,
};
use view::{Point, format_length};
use web_sys::Element;
use yew::prelude::*;

/// Half the width of the dial.
const DIAL_RADIUS: f64 = 54.0;
/// Radii of the ring's knob, the clock's hand and the hand for true time.
const RING_RADIUS: f64 = 46.0;
const HAND_LENGTH: f64 = 29.0;
const TRUE_HAND_LENGTH: f64 = 34.0;
/// Radius beyond which a drag grabs the ring instead of the hand.
const RING_INNER: f64 = 39.0;
/// Time after the last key press until the previewed setting is applied, in ms.
const DEBOUNCE_MS: u32 = 600;

/// A clock's offset in microseconds, and its rate in parts per million (1,000,000 is true speed).
pub type Setting = (i64, u32);

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The node's name.
    pub name: AttrValue,
    pub dial: ClockDial,
    /// The clock's reading without its offset.
    pub raw_time: LocalTime,
    /// True time.
    pub now: LocalTime,
    /// The current setting.
    pub setting: Setting,
    /// The previewed setting.
    pub preview: Setting,
    /// Receives a preview.
    pub on_preview: Callback<Setting>,
    /// Receives the final setting.
    pub set: Callback<Setting>,
}

/// The part being turned.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
enum Part {
    Hand,
    Ring,
}

/// A drag in progress: the part being turned, the pointer's previous angle, and the total rotation
/// since the press. Angles are in radians.
type DragState = Option<(Part, f64, f64)>;

/// The dial of a node's clock.
#[component]
pub fn DraggableDial(props: &Props) -> Html {
    let root = use_node_ref();
    let drag = use_mut_ref(|| None::<(Part, f64, f64)>);
    let debounce = use_mut_ref(|| None::<Timeout>);
    let pointer_position = {
        let root = root.clone();
        move |event: &PointerEvent| {
            crate::widgets::gesture::position_of(event, &root, 2.0 * DIAL_RADIUS)
        }
    };
    let from_middle = |at: Point| Point::new(at.x - DIAL_RADIUS, at.y - DIAL_RADIUS);
    let onpointerdown = {
        let (root, drag, pointer_position) = (root.clone(), drag.clone(), pointer_position.clone());
        Callback::from(move |event: PointerEvent| {
            let at = from_middle(pointer_position(&event));
            let radius = at.distance(Point::default());
            if event.button() != 0 || radius > DIAL_RADIUS {
                return;
            }
            let part = if radius > RING_INNER { Part::Ring } else { Part::Hand };
            *drag.borrow_mut() = Some((part, angle_of(at), 0.0));
            if let Some(root) = root.cast::<Element>() {
                let _ = root.set_pointer_capture(event.pointer_id());
            }
        })
    };
    let onpointermove = {
        let (drag, props) = (drag.clone(), props.clone());
        Callback::from(move |event: PointerEvent| {
            let Some((part, last, by)) = *drag.borrow() else { return };
            let angle = angle_of(from_middle(pointer_position(&event)));
            let by = by + rotation(last, angle);
            *drag.borrow_mut() = Some((part, angle, by));
            props.on_preview.emit(match part {
                Part::Hand => (props.dial.offset_after_turn(props.setting.0, by), props.preview.1),
                Part::Ring => (props.preview.0, rate_at(angle)),
            });
        })
    };
    let onpointerup = {
        let (drag, props) = (drag.clone(), props.clone());
        Callback::from(move |_: PointerEvent| {
            if drag.borrow_mut().take().is_some() && props.preview != props.setting {
                props.set.emit(props.preview);
            }
        })
    };
    let onpointercancel = {
        let (on_preview, setting) = (props.on_preview.clone(), props.setting);
        Callback::from(move |_: PointerEvent| {
            let held: DragState = drag.borrow_mut().take();
            if held.is_some() {
                on_preview.emit(setting);
            }
        })
    };
    let key = |part: Part| {
        let (props, debounce) = (props.clone(), debounce.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Some(next) = after_key(&props, part, &event.key()) else { return };
            event.prevent_default();
            props.on_preview.emit(next);
            let set = props.set.clone();
            let delay_ms = if event.key() == "Enter" { 0 } else { DEBOUNCE_MS };
            *debounce.borrow_mut() = Some(Timeout::new(delay_ms, move || set.emit(next)));
        })
    };
    let (offset, rate) = props.preview;
    let reading = LocalTime(props.raw_time.0.saturating_add(offset));
    let (hand, true_angle) = (props.dial.angle(reading), props.dial.angle(props.now));
    let [hand_end, true_end] =
        [point_at(hand, HAND_LENGTH), point_at(true_angle, TRUE_HAND_LENGTH)];
    let knob = point_at(rate_angle(rate), RING_RADIUS);
    let percent = f64::from(rate) / 10_000.0;
    let view_box =
        format!("{} {} {} {}", -DIAL_RADIUS, -DIAL_RADIUS, 2.0 * DIAL_RADIUS, 2.0 * DIAL_RADIUS);
    html! {
        <svg ref={root} class="clock-dial" viewBox={view_box} role="group" data-test="dial"
            aria-label={format!("Clock of {}", props.name)}
            {onpointerdown} {onpointermove} {onpointerup} {onpointercancel}>
            <path class="dial-ring"
                d={arc(RING_RADIUS, rate_angle(100_000), rate_angle(10_000_000))} />
            <path class="dial-rate" d={arc(RING_RADIUS, 0.0, rate_angle(rate))} />
            <circle class="dial-face" r="36" />
            <path class="dial-marks" d={marks()} />
            if offset != 0 {
                <path class="dial-off"
                    d={arc(20.0, true_angle, true_angle + rotation(true_angle, hand))} />
            }
            <line class="dial-true" x2={coord(true_end.x)} y2={coord(true_end.y)} />
            <g class="dial-hand" role="slider" tabindex="0" aria-label="Offset"
                data-test="dial-hand" aria-valuenow={(offset / 1_000).to_string()}
                aria-valuetext={format_offset(offset)} onkeydown={key(Part::Hand)}>
                <title>{ format!("Turn the hand to set the clock; once round is {}",
                    props.dial.revolution()) }</title>
                <line x2={coord(hand_end.x)} y2={coord(hand_end.y)} />
                <circle class="hold" cx={coord(hand_end.x)} cy={coord(hand_end.y)} r="12" />
                <circle class="knob" cx={coord(hand_end.x)} cy={coord(hand_end.y)} r="5" />
            </g>
            <g class="dial-knob" role="slider" tabindex="0" aria-label="Speed"
                data-test="dial-ring" aria-valuemin="10" aria-valuemax="1000"
                aria-valuenow={percent.to_string()} aria-valuetext={format!("{percent}%")}
                onkeydown={key(Part::Ring)}>
                <title>{ "Turn the ring to make the clock faster or slower" }</title>
                <circle class="hold" cx={coord(knob.x)} cy={coord(knob.y)} r="12" />
                <circle class="knob" cx={coord(knob.x)} cy={coord(knob.y)} r="6" />
            </g>
        </svg>
    }
}

/// Returns the setting after a key press.
fn after_key(props: &Props, part: Part, key: &str) -> Option<Setting> {
    let (offset, rate) = props.preview;
    let steps = match key {
        "ArrowRight" | "ArrowUp" => 1,
        "ArrowLeft" | "ArrowDown" => -1,
        "PageUp" => 10,
        "PageDown" => -10,
        "Enter" => 0,
        "Home" => {
            return Some(match part {
                Part::Hand => (0, rate),
                Part::Ring => (offset, ppm_from_percent(100)),
            });
        }
        _ => return None,
    };
    Some(match part {
        Part::Hand => (offset.saturating_add(steps * props.dial.step_us()), rate),
        Part::Ring => (offset, ppm_from_percent(i64::from(rate / 10_000) + steps)),
    })
}

/// Formats an offset as "+2s", "−1.5s" or "0".
pub fn format_offset(offset_us: i64) -> String {
    let size = Span(offset_us.unsigned_abs()).exact();
    match offset_us {
        0 => "0".to_string(),
        ..0 => format!("−{size}"),
        _ => format!("+{size}"),
    }
}

fn coord(x: f64) -> AttrValue {
    AttrValue::from(format_length(x))
}

/// Returns the SVG path of an arc with radius `r` around the center. The angles are in radians,
/// clockwise from the top.
fn arc(r: f64, from: f64, to: f64) -> String {
    let (start, end) = (point_at(from, r), point_at(to, r));
    let large = u8::from((to - from).abs() > std::f64::consts::PI);
    let sweep = u8::from(to > from);
    let [x, y, to_x, to_y] = [start.x, start.y, end.x, end.y].map(format_length);
    let r = format_length(r);
    format!("M{x} {y}A{r} {r} 0 {large} {sweep} {to_x} {to_y}")
}

/// Returns the path of the ten tick marks.
fn marks() -> String {
    let stroke = |tenth: i32| {
        let angle = f64::from(tenth) * std::f64::consts::TAU / 10.0;
        let (outer, inner) = (point_at(angle, 34.0), point_at(angle, 31.0));
        let [x, y, to_x, to_y] = [outer.x, outer.y, inner.x, inner.y].map(format_length);
        format!("M{x} {y}L{to_x} {to_y}")
    };
    (0..10).map(stroke).collect()
}
