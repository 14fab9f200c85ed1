//! The drawer below or beside the scene: its button, its title bar, its row of tabs, and the frame
//! around the open tab. A closed tab renders nothing, and the tabs' code loads on demand
//! (`tabs.rs`).

mod linked;
mod needs;
mod state;
pub mod tabs;
mod window;

use crate::browser::focus;
use crate::lazy::{Lazy, LazyView};
use crate::stage::Props as Run;
use crate::widgets::icon::icon;
use gloo_timers::callback::Timeout;
use session::Session;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

pub use linked::{LinkedPlace, use_linked_place};
pub use needs::use_needed_tab;
pub use state::{
    Change, Drawer, FAULTS, Layout, PLAN, PROOFS, Place, Tab, on_show, use_drawer, use_new_drawer,
};

/// Whether `tab` is offered. Measure could solve an assessed exercise.
fn is_offered(tab: Tab, session: &Session) -> bool {
    tab != Tab::Measure || session.exercise().is_none() || !crate::owner::tab().is_assessed()
}

/// Returns the open place, unless its tab is withheld.
pub fn shown_place<'d>(drawer: &'d Drawer, session: &Session) -> Option<&'d Place> {
    drawer.open().filter(|place| is_offered(place.tab, session))
}

/// Returns the name of `tab`.
pub fn label(tab: Tab) -> &'static str {
    match tab {
        Tab::Diagram => "Diagram",
        Tab::Algorithm => "Algorithm",
        Tab::Settings => "Settings",
        Tab::State => "State",
        Tab::Guarantees => "Guarantees",
        Tab::Measure => "Measure",
    }
}

/// The button that opens and closes the drawer.
#[component]
pub fn DrawerButton() -> Html {
    needs::use_diagram_keys();
    let Some(drawer) = use_drawer() else { return html! {} };
    let is_open = drawer.open().is_some();
    html! {
        <button class="button drawer-button" data-test="drawer" aria-expanded={is_open.to_string()}
            onclick={move |_: MouseEvent| drawer.dispatch(Change::Toggle)}>
            <span class="long">{ "Diagram, code, charts" }</span>
            <span class="short">{ "More" }</span>
            { icon(if is_open { "down" } else { "up" }) }
        </button>
    }
}

/// The drawer, if it is open.
pub fn drawer(run: &Run, drawer: &Drawer) -> Html {
    let Some(place) = shown_place(drawer, &run.session) else { return html! {} };
    let tabs: Vec<Tab> = Tab::ALL.into_iter().filter(|it| is_offered(*it, &run.session)).collect();
    let (id, body) = (place.tab.id(), LazyView::Tab(place.tab, run.clone()));
    // A tab that the run has opened stays open once the user works in it.
    let dispatcher = drawer.dispatcher();
    let keep = move |_: FocusEvent| dispatcher.dispatch(Change::Keep);
    html! {
        <section class="drawer" aria-label="Diagram, code, charts">
            // Without a key, the row would be rebuilt with each new body, and lose the focus.
            <TabRow key="tabs" {tabs} drawer={drawer.clone()} />
            <div key="title" class="drawer-head">
                <h2 data-test="drawer-title">{ label(place.tab) }</h2>
                if matches!(drawer.layout(), Layout::Divided | Layout::Enlarged) {
                    { size_button(drawer) }
                }
                { close_button(drawer) }
            </div>
            <div class={classes!("drawer-body", format!("tab-{id}"))} key={id} role="tabpanel"
                aria-labelledby={format!("tab-{id}")} data-test={format!("{id}-panel")}
                tabindex="0" onfocusin={keep}>
                <Lazy view={body} />
            </div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct TabRowProps {
    tabs: Vec<Tab>,
    drawer: Drawer,
}

#[component]
fn TabRow(TabRowProps { tabs, drawer }: &TabRowProps) -> Html {
    let list = use_node_ref();
    use_effect_with(drawer.tab(), {
        let list = list.clone();
        move |_| _ = reveal_selected(&list)
    });
    let button = |&tab: &Tab| {
        let id = format!("tab-{}", tab.id());
        html! {
            <button role="tab" id={id.clone()} data-test={id} onclick={on_show(drawer, tab)}
                aria-selected={(drawer.tab() == Some(tab)).to_string()}>{ label(tab) }</button>
        }
    };
    html! {
        <div class="drawer-tabs">
            <div role="tablist" aria-label="Views" ref={list}>{ for tabs.iter().map(button) }</div>
        </div>
    }
}

/// Scrolls a row that is wider than the screen to its selected tab. If a button outside the drawer
/// has opened it, moves the focus there, because that button may be covered now.
fn reveal_selected(list: &NodeRef) -> Option<()> {
    let list = list.cast::<Element>()?;
    let tab: HtmlElement = list.query_selector("[aria-selected=true]").ok()??.unchecked_into();
    list.set_scroll_left(tab.offset_left() + (tab.offset_width() - list.client_width()) / 2);
    let focused = list.owner_document()?.active_element()?;
    if focused.matches(".drawer-button:focus-visible, .more-settings:focus-visible").ok()? {
        tab.focus().ok()?;
    }
    Some(())
}

fn close_button(drawer: &Drawer) -> Html {
    let drawer = drawer.dispatcher();
    let onclick = move |_: MouseEvent| {
        drawer.dispatch(Change::Close);
        // Measure hides this button until the drawer has closed.
        Timeout::new(0, || _ = focus(".drawer-button")).forget();
    };
    html! {
        <button data-test="drawer-close" aria-label="Close the panel" {onclick}>
            { icon("cross") }</button>
    }
}

fn size_button(drawer: &Drawer) -> Html {
    let is_enlarged = drawer.layout() == Layout::Enlarged;
    let covers_scene = drawer.open().is_some_and(Place::covers_scene);
    let drawer = drawer.dispatcher();
    let onclick = move |_: MouseEvent| {
        drawer.dispatch(if covers_scene { Change::MoveOn } else { Change::Enlarge(!is_enlarged) });
    };
    html! {
        <button class="drawer-size" data-test="drawer-size" {onclick}>
            <span>{ if is_enlarged { "Back to the scene" } else { "Enlarge" } }</span>
            { icon(if is_enlarged { "down" } else { "wide" }) }
        </button>
    }
}
