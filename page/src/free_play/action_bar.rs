//! The buttons by the scene, and the switches for Traffic and Chaos.

use super::icons::{glyph, tone};
use crate::code;
use crate::panel::Panel;
use lesson::live::{ActionStyle, AnyIntervention, Button};
use std::rc::Rc;
use yew::prelude::*;

/// The action bar.
pub fn action_bar(panel: &Panel) -> Html {
    let session = &panel.session;
    let Some(run) = session.trace.live() else { return html! {} };
    let switches = run.journal.traffic_and_chaos_at(session.intervention_time());
    html! { <Bar panel={panel.clone()} {switches} /> }
}

#[derive(Properties)]
struct Props {
    panel: Panel,
    /// Whether Traffic and Chaos are on.
    switches: [bool; 2],
}

/// Ignores the clock, so that the bar is not rendered again between two events.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let (ours, theirs) = (&self.panel.session, &other.panel.session);
        Rc::ptr_eq(&ours.trace, &theirs.trace)
            && (ours.cursor(), ours.acting().has_reached_limit())
                == (theirs.cursor(), theirs.acting().has_reached_limit())
            && (self.switches, &self.panel.send) == (other.switches, &other.panel.send)
    }
}

#[component]
fn Bar(Props { panel, switches }: &Props) -> Html {
    let (session, [traffic, chaos]) = (&panel.session, *switches);
    let Some(run) = session.trace.live() else { return html! {} };
    let mut buttons = session.trace.live_buttons(session.cursor());
    let is_challenge = session.link.pattern == code::PATTERN_NAME;
    // Traffic does nothing in a challenge without requests.
    let has_clients = !is_challenge || buttons.iter().any(|it| it.style == ActionStyle::Request);
    // The bar beside the code editor is narrow.
    if let Some(repair) = buttons.last_mut().filter(|_| is_challenge) {
        repair.label = "Repair".into();
    }
    let flip_traffic = AnyIntervention::SetTraffic((!traffic).then_some(run.traffic_version));
    let flip_chaos = if chaos { AnyIntervention::ChaosOff } else { AnyIntervention::ChaosOn };
    let (in_rows, others) = buttons.split_at(buttons.partition_point(|it| it.node_row.is_some()));
    let has_rows = !in_rows.is_empty();
    let class =
        classes!("live-bar", (others.len() > 4).then_some("five"), has_rows.then_some("by-node"));
    html! {
        <div {class} role="group" aria-label="Actions" data-test="actions">
            if has_rows {
                <div class="node-rows">
                    { for in_rows.chunk_by(|a, b| a.node_row == b.node_row)
                        .map(|it| node_row(panel, it)) }
                </div>
            }
            { for others.iter().map(|it| button(panel, it)) }
            <div class="live-switches">
                if run.setup.traffic_interval_and_text.is_some() && has_clients {
                    { switch(panel, ("traffic", "Traffic"), traffic, &flip_traffic) }
                }
                { switch(panel, ("chaos", "Chaos"), chaos, &flip_chaos) }
            </div>
        </div>
    }
}

/// The buttons of one node, in its color.
fn node_row(panel: &Panel, buttons: &[Button]) -> Html {
    let Some((node, color)) = buttons[0].node_row else { return html! {} };
    let name = panel.session.trace.name(node);
    let style = format!(
        "--own: var({}); --own-bg: var({})",
        color.css_variable(),
        color.tint().css_variable()
    );
    html! {
        <div class="node-buttons" role="group" aria-label={name.to_string()} {style}>
            <b translate="no">{ name }</b>
            { for buttons.iter().map(|it| button(panel, it)) }
        </div>
    }
}

fn button(panel: &Panel, button: &Button) -> Html {
    let action = button.action.as_ref().filter(|_| !panel.session.acting().has_reached_limit());
    action_button(
        button,
        action.map(|intervention| panel.on(panel.session.acting().action_to_add(intervention))),
        None,
    )
}

/// A button of the bar. One that opens a list says whether that `is_open`. One without `onclick`
/// keeps the keyboard focus, so it is not `disabled`.
pub(super) fn action_button(
    Button { id, label, subtext: detail, style, .. }: &Button,
    onclick: Option<Callback<MouseEvent>>,
    is_open: Option<bool>,
) -> Html {
    html! {
        <button class={classes!("live-action", tone(*style))} data-test={format!("press-{id}")}
            aria-disabled={onclick.is_none().to_string()}
            aria-expanded={is_open.map(|it| it.to_string())} {onclick}>
            { glyph(*style) }<span><b>{ &**label }</b><small>{ detail }</small></span>
        </button>
    }
}

fn switch(
    panel: &Panel,
    (id, label): (&'static str, &'static str),
    is_on: bool,
    flip: &AnyIntervention,
) -> Html {
    let action = panel.session.acting().action_to_add(flip);
    html! {
        <label>
            <input type="checkbox" role="switch" class="switch" data-test={id} checked={is_on}
                disabled={panel.session.acting().has_reached_limit()} onclick={panel.on(action)} />
            { label }
        </label>
    }
}
