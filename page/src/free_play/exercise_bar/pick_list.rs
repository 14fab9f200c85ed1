//! The list of a button's nodes or messages. Messages can be limited to a sender and a receiver,
//! and a repair or a request can be put off.

use super::{ChooserProps, choose};
use crate::panel::Highlight;
use crate::text::time;
use lesson::run::Trace;
use session::controls::{
    ControlChoice, LISTED_MESSAGES_MAX, MessageFilter, POSTPONE_DELAYS_MS, choices,
};
use sim::{NodeId, Span, Time};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// A run with more messages gets the lists of senders and receivers.
const UNFILTERED_MAX: usize = 8;

#[component]
pub fn PickList(ChooserProps { panel, control, close }: &ChooserProps) -> Html {
    let session = &panel.session;
    let from = use_state(|| 0);
    let to = use_state(|| 0);
    let wait = use_state(|| 0);
    let node = |option: usize| option.checked_sub(1).map(|index| NodeId(index as u16));
    let all = choices(session, *control, MessageFilter { from: node(*from), to: node(*to) });
    let line = |pick: &ControlChoice| {
        let Highlight { enter, leave, .. } = panel.highlight(pick.target);
        let span = Span(POSTPONE_DELAYS_MS[*wait] * 1_000);
        let intervention =
            pick.intervention.clone().map(|(time, intervention)| (time.after(span), intervention));
        html! {
            <button data-test="pick" onclick={choose(panel, close, pick.target, intervention)}
                onpointerenter={enter} onpointerleave={leave}>{ &pick.label }</button>
        }
    };
    let group = |picks: &[ControlChoice]| {
        let heading = picks[0].heading;
        html! {
            <div class="pick-lines">
                if !heading.is_empty() { <p class="hint">{ heading }</p> }
                { for picks.iter().map(line) }
                if control.message_fault().is_some() && picks.len() == LISTED_MESSAGES_MAX {
                    <p class="hint">{ "For more, choose From and To, or go to another moment." }</p>
                }
            </div>
        }
    };
    html! {
        <>
            if control.can_be_postponed() {
                <div class="pick-options">
                    { select("When", waits(session.intervention_time()), &wait) }
                </div>
            }
            if control.message_fault().is_some() && session.trace.messages.len() > UNFILTERED_MAX {
                <div class="pick-options">
                    { select("From", names(&session.trace), &from) }
                    { select("To", names(&session.trace), &to) }
                </div>
            }
            { for all.chunk_by(|a, b| a.heading == b.heading).map(group) }
            if all.is_empty() { <p class="hint">{ "There is no such message to choose." }</p> }
        </>
    }
}

fn names(trace: &Trace) -> Vec<String> {
    let names = trace.cast.iter().map(|info| info.name.clone());
    std::iter::once("any node".to_string()).chain(names).collect()
}

fn waits(now: Time) -> Vec<String> {
    let label = |ms: &u64| match Span(ms * 1_000) {
        Span(0) => format!("now, at {}", time(now)),
        span => format!("in {span}, at {}", now.after(span)),
    };
    POSTPONE_DELAYS_MS.iter().map(label).collect()
}

fn select(label: &'static str, options: Vec<String>, chosen: &UseStateHandle<usize>) -> Html {
    let set = chosen.setter();
    let onchange = move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        set.set(select.selected_index().max(0) as usize);
    };
    let option = |(index, text): (usize, String)| {
        html! { <option selected={index == **chosen}>{ text }</option> }
    };
    html! {
        <label>{ label }
            <select {onchange}>{ for options.into_iter().enumerate().map(option) }</select>
        </label>
    }
}
