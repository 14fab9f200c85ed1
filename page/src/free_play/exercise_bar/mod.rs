//! The action bar of an exercise. A button opens a list or a form, and never spends the budget by
//! itself. `crates/session/src/teaching/exercise/controls.rs` decides what there is to choose.

mod offers;
mod pick_list;
mod sides;

use super::action_bar::action_button;
use crate::chunks::{LoadState, Place, Urgency, use_chunks};
use crate::panel::Panel;
use crate::stage::choices::{Effect, perform};
use lesson::live::AnyIntervention;
use offers::{Offer, offers};
use patternscope::patterns::catalog;
use pick_list::PickList;
use session::controls::InterventionControl;
use session::{Action, Play, Select};
use sides::{CutForm, SplitForm};
use sim::Time;
use std::rc::Rc;
use view::Target;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The properties of the list or the form that a button opens.
#[derive(Properties, PartialEq)]
pub struct ChooserProps {
    panel: Panel,
    control: InterventionControl,
    close: Callback<()>,
}

/// The bar.
#[component]
pub fn ExerciseBar(panel: &Panel) -> Html {
    let session = &panel.session;
    let chunks = vec![format!("{}-live", session.link.pattern)];
    let has_buttons = use_chunks(chunks, Place::Floating, Urgency::Now) == LoadState::Loaded;
    let moment = (Rc::as_ptr(&session.trace), session.link.budget.clone(), session.cursor());
    let all = use_memo((moment.clone(), session.link.exercise.clone(), has_buttons), |_| {
        let lesson = catalog().get(&session.link.pattern).filter(|_| has_buttons);
        let usual = lesson.map(|it| it.buttons(&session.trace, session.cursor()));
        offers(session, &usual.unwrap_or_default())
    });
    let open = use_state_eq(|| None::<InterventionControl>);
    use_effect_with((moment, session.selected()), {
        let open = open.setter();
        move |_| open.set(None)
    });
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
            { for all.iter().map(|it| offer(panel, it, &open)) }
        </div>
    }
}

fn offer(panel: &Panel, offer: &Offer, open: &UseStateHandle<Option<InterventionControl>>) -> Html {
    let control = offer.control;
    let has_chooser = !offer.picks.is_empty() && offer.only_menu().is_none();
    let is_open = has_chooser && **open == Some(control);
    let setter = open.setter();
    let set_open = Callback::from(move |control| setter.set(control));
    let close = set_open.reform(|()| None);
    let toggle = {
        let panel = panel.clone();
        set_open.reform(move |_: MouseEvent| {
            if panel.session.is_playing() {
                panel.send.emit(Action::Play(Play::Toggle));
            }
            (!is_open).then_some(control)
        })
    };
    let onclick = match offer.only_menu() {
        Some(only) => Some(choose(panel, &close, only.target, None)),
        None => has_chooser.then_some(toggle),
    };
    let props = ChooserProps { panel: panel.clone(), control, close };
    html! {
        <div class="live-offer" key={control.verb().unwrap_or_default()}>
            { action_button(&offer.button, onclick, has_chooser.then_some(is_open)) }
            if is_open {
                // A click between the choices must not move the focus out of the bar.
                <div class="live-picks" data-test="picks" tabindex="-1">{ chooser(props) }</div>
            }
        </div>
    }
}

fn chooser(props: ChooserProps) -> Html {
    match props.control {
        InterventionControl::Split => html! { <SplitForm ..props /> },
        InterventionControl::Cut => html! { <CutForm ..props /> },
        _ => html! { <PickList ..props /> },
    }
}

/// Returns the handler that carries out `intervention`, or else opens the menu of `target`.
fn choose(
    panel: &Panel,
    close: &Callback<()>,
    target: Option<Target>,
    intervention: Option<(Time, AnyIntervention)>,
) -> Callback<MouseEvent> {
    let panel = panel.clone();
    close.reform(move |_| {
        panel.send.emit(Action::Select(Select::Hover(None)));
        match &intervention {
            Some((time, intervention)) => {
                perform(&panel, Effect::InPlace, intervention, Some(*time))
            }
            None => panel.send.emit(Action::Select(Select::Target(target))),
        }
    })
}
