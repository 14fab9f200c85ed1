//! The box in the diagram's toolbar that explains the selected event or the snapshot line ("Check a
//! snapshot"). It has "Compare with event", and a menu for crashing a node in the middle of an
//! event.
//!
//! For two events, the box says whether one happened before the other, and lists the first steps of
//! the causal chain. For a snapshot line (a cut), it says whether the cut is consistent.

use crate::panel::{Panel, event_button};
use crate::widgets::cells::columns;
use crate::widgets::icon::icon;
use session::{Action, Agreement, ClockComparison, Edit, EventRelation, Inspect, Select};
use view::Target;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Maximum number of listed steps of a causal chain.
const STEPS_MAX: usize = 5;

pub fn selection(panel: &Panel) -> Html {
    html! { <>{ selected_event(panel) }{ cut(panel) }</> }
}

/// Says whether the snapshot line (the cut) is consistent: no message is received before the line
/// but sent after it.
fn cut(panel: &Panel) -> Html {
    let session = &panel.session;
    let Some(cut) = session.selection.cut() else {
        return html! {};
    };
    let judged = cut.check_consistency(&session.trace);
    let class = if judged.consistent { "good" } else { "bad" };
    html! {
        <p class={classes!("finding", class)} role="status" data-test="cut-words">
            <b>{ "Cut. " }</b>{ judged.sentence(&session.trace) }
        </p>
    }
}

/// The selected event, and how it is related to another.
fn selected_event(panel: &Panel) -> Html {
    let session = &panel.session;
    let Some(Target::Event(event)) = session.selected() else {
        return html! {};
    };
    let body = match session.inspector().event_relation() {
        Some(related) => relation(panel, &related),
        None => single_event(panel, event),
    };
    html! {
        <div class="finding" role="group" aria-label={format!("Selected event {event}")}
            data-test="selected">
            { body }
            <button class="button square small bare" aria-label="Select nothing" title="Esc"
                onclick={panel.on(Select::Target(None))}>{ icon("cross") }</button>
        </div>
    }
}

fn relation(panel: &Panel, related: &EventRelation) -> Html {
    let between = related.chain.get(1..related.chain.len().saturating_sub(1)).unwrap_or_default();
    html! {
        <>
        <div class="words">
        <p role="status" data-test="related">
            { &related.sentence }
            if !between.is_empty() {
                <span class="soft">{ " By way of " }
                    { for between.iter().take(STEPS_MAX).map(|at| html! {
                        <>{ event_button(panel, *at) }{ " " }</>
                    }) }
                    if between.len() > STEPS_MAX { { "…" } }
                </span>
            }
        </p>
        if let Some(order) = &related.clock_comparison {
            { clocks(order) }
        }
        </div>
        if let Some(order) = related.clock_comparison.as_ref().filter(|it| !it.columns.is_empty()) {
            { columns(&order.columns, &event(related.events.0), &event(related.events.1)) }
        }
        </>
    }
}

fn event(at: u32) -> String {
    format!("event {at}")
}

/// Says how two events are ordered according to their logical clocks, and whether that matches
/// their causal order in the trace.
fn clocks(order: &ClockComparison) -> Html {
    let (class, sign) = match order.trace_agreement {
        Agreement::Agrees => ("good", Some("check")),
        Agreement::Differs => ("bad", Some("cross")),
        Agreement::HiddenFromClocks | Agreement::ClockMissing => ("warn", None),
    };
    html! {
        <p role="status" data-test="clock-words">
            <b>{ "Clocks. " }</b>{ crate::text::prose(&order.verdict) }{ " " }
            <span class={classes!("accord", class)}>
                { sign.map(icon).unwrap_or_default() }{ &order.trace_confirmation }
            </span>
        </p>
    }
}

fn single_event(panel: &Panel, event: u32) -> Html {
    let session = &panel.session;
    let record = session.trace.record(event);
    let message = record.message.filter(|_| !session.trace.is_imported()).map(|message| {
        let select = Action::Select(Select::Target(Some(Target::Message(message))));
        html! {
            <button class="button small" onclick={panel.on(select)}>{ "Its message" }</button>
        }
    });
    html! {
        <>
            <span class="words"><b>{ format!("Event {event}: ") }</b>
                { "its past and future stay clear; concurrent events are faint." }
                if session.cursor() == event {
                    <span class="soft">{ " Shift and click another to compare." }</span>
                }
            </span>
            if session.cursor() != event {
                <button class="button small" data-test="compare"
                    onclick={panel.on(Inspect::CompareEvents(Some(session.cursor())))}>
                    { format!("Compare with event {}", session.cursor()) }
                </button>
            }
            { message.unwrap_or_default() }
            { crash_menu(panel, event) }
        </>
    }
}

/// A menu of the crash points within an event.
fn crash_menu(panel: &Panel, event: u32) -> Html {
    let session = &panel.session;
    let points = session.acting().crash_points(event);
    let Some(node) = session.trace.record(event).node.filter(|_| !points.is_empty()) else {
        return html! {};
    };
    let name = session.trace.name_in_fault_text(node);
    let onchange = panel.send.reform(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Action::Edit(Edit::AddTimed(select.value()))
    });
    html! {
        <select class="small" aria-label={format!("Crash {name} in event {event}")}
            data-test="crash-here" {onchange}>
            <option value="" selected={true} disabled={true}>{ format!("Crash {name} …") }</option>
            { for points.iter().map(|point| html! {
                <option value={point.intervention.clone()}>{ &point.description }</option>
            }) }
        </select>
    }
}
