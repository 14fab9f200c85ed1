//! Extra content for printing: the diagram, the story so far, the guarantees and a node's state. On
//! screen, these sections appear only after a click, so a printout would otherwise lack them.

use super::guarantees::guarantees;
use super::inspector::inspector;
use crate::browser::window;
use crate::diagram::Viewport;
use crate::panel::Panel;
use crate::widgets::svg::picture;
use patternscope::session::Session;
use patternscope::view::{SpacetimeOptions, diagram_with_charts};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

/// Returns whether the page is laid out for print, and re-renders when that changes.
#[hook]
fn use_printing() -> bool {
    let printing = use_state(|| false);
    let setter = printing.setter();
    use_effect_with((), move |()| {
        let query = window().match_media("print").ok().flatten();
        let handler = query.map(|query| {
            let media = query.clone();
            let closure = Closure::<dyn FnMut()>::new(move || setter.set(media.matches()));
            query.set_onchange(Some(closure.as_ref().unchecked_ref()));
            (query, closure)
        });
        move || {
            if let Some((query, _)) = handler {
                query.set_onchange(None);
            }
        }
    });
    *printing
}

/// The section printed below the run.
#[component]
pub fn Print(panel: &Panel) -> Html {
    let printing = use_printing();
    let session = &panel.session;
    let reached = session.stops().into_iter().filter(|stop| stop.at <= session.cursor);
    html! {
        if printing {
            { diagram(session) }
            <section class="printed" data-test="printed">
                { for reached.flat_map(|stop| stop.parts).map(|part| html! {
                    <div class="block">
                        <h3>{ part.title }</h3><p>{ session.text_without_card(part) }</p>
                    </div>
                }) }
                { guarantees(panel) }
                { inspector(panel) }
            </section>
        }
    }
}

/// The range of the diagram that the tab shows, or would show.
fn diagram(session: &Session) -> Html {
    let Viewport { axis, from, to, .. } = Viewport::shown(session);
    let options = SpacetimeOptions {
        axis,
        from,
        to,
        selected: session.selected,
        compared: session.compared,
        cut: session.cut.clone(),
        clocks: session.clocks(),
        until: session.until(),
        discreet: session.has_open_question(),
        ..SpacetimeOptions::default()
    };
    html! {
        <div class="diagram printed-diagram" data-test="printed-diagram">
            { picture(&diagram_with_charts(&session.trace, session.cursor, &options)) }
        </div>
    }
}
