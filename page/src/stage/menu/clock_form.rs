//! The form that surrounds the dial of a node's clock. It shows the clock's reading, and has fields
//! for typing an offset and a rate.

use super::clock_dial::{DraggableDial, Setting, format_offset};
use super::duration_form::{DURATION, parse_duration};
use crate::text;
use lesson::live::AnyIntervention;
use session::{Action, Edit, Session};
use sim::time::parse_us;
use sim::{LocalTime, NodeId};
use std::rc::Rc;
use view::diagram::dial::ClockDial;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub send: Callback<Action>,
    pub node: NodeId,
}

/// A clock without offset or drift.
const TRUE_CLOCK: Setting = (0, 1_000_000);

/// The editor of a node's clock.
#[component]
pub fn Clock(props: &Props) -> Html {
    let (session, node) = (&props.session, props.node);
    let trace = &session.trace;
    let clock = trace.clocks.clock_after(node, session.cursor());
    let now = trace.record(session.cursor()).time;
    let setting: Setting = (clock.offset_us(), clock.rate_ppm());
    // The setting that is previewed while the user turns the dial. It is discarded when the cursor,
    // the node or the run changes, which includes setting the clock.
    let preview_state = use_state(|| None::<Setting>);
    {
        let preview_state = preview_state.setter();
        let at = (Rc::as_ptr(trace), session.cursor(), node);
        use_effect_with(at, move |_| preview_state.set(None));
    }
    let preview = preview_state.unwrap_or(setting);
    let on_preview = {
        let preview_state = preview_state.setter();
        Callback::from(move |setting| preview_state.set(Some(setting)))
    };
    let set = props
        .send
        .reform(move |(offset, rate): Setting| Action::Edit(Edit::SetClock(node, offset, rate)));
    let raw_time = clock.monotonic(now);
    let reading = LocalTime(raw_time.0.saturating_add(preview.0));
    let true_time = LocalTime(i64::try_from(now.0).unwrap_or(i64::MAX));
    let name = trace.name(node).to_string();
    let (reset, is_true) = (set.reform(|_: MouseEvent| TRUE_CLOCK), setting == TRUE_CLOCK);
    html! {
        <div class="timepiece" data-test="clock">
            <DraggableDial {name} dial={ClockDial::of(trace)} {raw_time} now={true_time} {setting}
                {preview}
                {on_preview}
                set={set.clone()} />
            <div class="reads">
                <p>{ "Its clock shows " }<b>{ text::local_time(reading) }</b></p>
                <p>{ "The true time is " }<b>{ text::local_time(true_time) }</b></p>
                if !is_true {
                    <button class="quiet" data-test="clock-true" onclick={reset}>
                        { "Reset the clock" }</button>
                }
            </div>
            <ExactFields key={format!("{preview:?}")} props={props.clone()} {preview} />
        </div>
    }
}

#[derive(Properties, Clone, PartialEq)]
struct ExactFieldsProps {
    props: Props,
    preview: Setting,
}

/// Reads an offset such as "-1.5s" and a rate such as "120%", which must be 10% to 1000%.
pub fn read(offset: &str, rate: &str) -> Option<Setting> {
    let size = i64::try_from(parse_duration(offset.trim_start_matches(['+', '-']))?.0).ok()?;
    // Read as seconds, 100% gives 100,000,000 µs.
    let rate_ppm = parse_us(&format!("{}s", rate.trim_end_matches('%')))? / 100;
    let rate_ppm = rate_ppm.clamp(100_000, 10_000_000) as u32;
    Some((if offset.starts_with('-') { -size } else { size }, rate_ppm))
}

/// Text fields for the exact offset and rate.
#[component]
fn ExactFields(ExactFieldsProps { props, preview }: &ExactFieldsProps) -> Html {
    let (offset, rate) = (use_node_ref(), use_node_ref());
    let onsubmit = {
        let (send, offset, rate) = (props.send.clone(), offset.clone(), rate.clone());
        let (session, node) = (props.session.clone(), props.node);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let value = |field: &NodeRef| {
                let field = field.cast::<HtmlInputElement>();
                field.map_or_else(String::new, |field| field.value().trim().replace('−', "-"))
            };
            if let Some((offset_us, rate_ppm)) = read(&value(&offset), &value(&rate)) {
                send.emit(session.acting().action_to_add(&AnyIntervention::SetClock(
                    node.into(),
                    offset_us,
                    rate_ppm,
                )));
            }
        })
    };
    html! {
        <form class="menu-form" {onsubmit} data-test="clock-typed">
            <label class="menu-field">
                <span>{ "Offset (the hand)" }</span>
                <input ref={offset} class="text" title="How far it is off: 5ms, -1.5s"
                    value={format_offset(preview.0)} required=true
                    pattern={format!(r"[+\-−]?{DURATION}")} />
            </label>
            <label class="menu-field">
                <span>{ "Speed (the ring)" }</span>
                <input ref={rate} class="text" title="How fast it runs: 100%, 120%"
                    value={format!("{}%", f64::from(preview.1) / 10_000.0)} required=true
                    pattern=r"\d{1,9}(\.\d{1,4})?%?" />
            </label>
            <button class="button primary">{ "Set clock" }</button>
        </form>
    }
}
