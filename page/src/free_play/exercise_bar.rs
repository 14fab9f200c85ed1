//! The action bar of an exercise. A button with several possible targets opens a list of them.

use super::action_bar::action_button;
use crate::chunks::{LoadState, Place, Urgency, use_chunks};
use crate::exercise::offers::{Offer, Pick, offers};
use crate::panel::{Highlight, Panel};
use crate::stage::choices::{Effect, perform};
use patternscope::patterns::catalog;
use patternscope::session::Action;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The bar.
#[component]
pub fn ExerciseBar(panel: &Panel) -> Html {
    let session = &panel.session;
    let chunks = vec![format!("{}-live", session.link.pattern)];
    let has_buttons = use_chunks(chunks, Place::Floating, Urgency::Now) == LoadState::Loaded;
    let moment = (Rc::as_ptr(&session.trace), session.link.may.clone(), session.cursor);
    let all = use_memo((moment.clone(), session.link.exercise.clone(), has_buttons), |_| {
        let lesson = catalog().get(&session.link.pattern).filter(|_| has_buttons);
        let usual = lesson.map(|it| it.buttons(&session.trace, session.cursor));
        offers(session, &usual.unwrap_or_default())
    });
    let open = use_state_eq(|| None::<&'static str>);
    use_effect_with((moment, session.selected), {
        let open = open.setter();
        move |_| open.set(None)
    });
    let choose = {
        let (panel, open) = (panel.clone(), open.setter());
        Callback::from(move |pick: Pick| {
            open.set(None);
            panel.send.emit(Action::Hover(None));
            match pick.act {
                Some((act, time)) => perform(&panel, Effect::InPlace, &act, time),
                None => panel.send.emit(Action::Select(pick.target)),
            }
        })
    };
    let offer = |Offer { button, picks }: &Offer| {
        let (id, is_open) = (button.id, *open == Some(button.id) && picks.len() > 1);
        let onclick = match &picks[..] {
            [] => None,
            [only] => {
                let only = only.clone();
                Some(choose.reform(move |_| only.clone()))
            }
            _ => {
                let (panel, open) = (panel.clone(), open.setter());
                Some(Callback::from(move |_| {
                    if panel.session.playing {
                        panel.send.emit(Action::TogglePlay);
                    }
                    open.set((!is_open).then_some(id));
                }))
            }
        };
        html! {
            <div class="live-offer" key={id}>
                { action_button(button, onclick, (picks.len() > 1).then_some(is_open)) }
                if is_open {
                    <div class="live-picks" data-test="picks">
                        { for picks.iter().map(|pick| line(panel, pick, &choose)) }
                        if matches!(id, "split" | "cut") {
                            <p class="hint">{ "For other groups, draw a line in the scene." }</p>
                        }
                    </div>
                }
            </div>
        }
    };
    let onfocusout = {
        let open = open.setter();
        move |event: FocusEvent| {
            let next = event.related_target().and_then(|it| it.dyn_into::<Element>().ok());
            if next.is_some_and(|it| !it.matches(".solving-bar *").unwrap_or_default()) {
                open.set(None);
            }
        }
    };
    let bar = use_node_ref();
    let onkeydown = {
        let (open, bar) = (open.setter(), bar.clone());
        move |event: KeyboardEvent| {
            let opener = || bar.cast::<Element>()?.query_selector("[aria-expanded=true]").ok()?;
            if let Some(opener) = opener().filter(|_| event.key() == "Escape") {
                let _ = opener.unchecked_into::<HtmlElement>().focus();
                open.set(None);
            }
        }
    };
    let class = classes!("live-bar", "solving-bar", (all.len() > 4).then_some("five"));
    html! {
        <div ref={bar} {class} role="group" aria-label="Actions" data-test="actions" {onfocusout}
            {onkeydown}>
            { for all.iter().map(offer) }
        </div>
    }
}

fn line(panel: &Panel, pick: &Pick, choose: &Callback<Pick>) -> Html {
    let (Highlight { enter, leave, .. }, chosen) = (panel.highlight(pick.target), pick.clone());
    html! {
        <button data-test="pick" onclick={choose.reform(move |_| chosen.clone())}
            onpointerenter={enter} onpointerleave={leave}>{ &pick.label }</button>
    }
}
