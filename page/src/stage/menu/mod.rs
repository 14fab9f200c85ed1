//! The menu of a node, a message, a wire or a split, in a story, in free play and in an exercise.
//! It is one box with a name and a state, tiles for the faults, a list and a footer. A form
//! replaces these contents until **Back** is pressed.

mod argument_form;
mod clock_dial;
pub mod clock_form;
pub mod duration_form;
mod menu_box;
mod message;
mod node;
mod operator_rows;
mod parts;
pub mod split;
pub mod wire;

use super::choices::{Effect, is_in_flight};
use crate::browser::focus;
use crate::chunks::{self, Urgency, use_chunks};
use crate::panel::Panel;
use lesson::CommandSpec;
use menu_box::MenuBox;
use session::{Action, Select, Session};
use view::Target;
use view::ring::overlay::PanelPosition;
use yew::prelude::*;

pub use menu_box::Place;

/// The menu's width and its typical height, in CSS pixels.
pub const SIZE: (f64, f64) = (280.0, 300.0);

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub target: Target,
    pub effect: Effect,
    pub place: Option<Place>,
    /// The edge of the stage to use if there is no `place`.
    pub side: PanelPosition,
    /// Opens the inspector.
    pub inspect: Callback<()>,
}

/// A form that replaces the menu's contents.
#[derive(Copy, Clone, PartialEq)]
enum Form {
    Command(CommandSpec),
    Clock,
    Disk,
    Delay,
}

impl Form {
    fn title(self) -> &'static str {
        match self {
            Form::Command(spec) => spec.label,
            Form::Clock => "Clock",
            Form::Disk => "Disk",
            Form::Delay => "Delay",
        }
    }

    /// Returns the name of the button that opens it.
    fn opener(self) -> String {
        match self {
            Form::Command(spec) => format!("open-{}", spec.verb),
            _ => format!("open-{}", self.title().to_ascii_lowercase()),
        }
    }
}

/// The state and the callbacks that the menu's contents share.
struct Menu<'a> {
    panel: &'a Panel,
    effect: Effect,
    /// The form that is open.
    form: Option<Form>,
    open: Callback<Option<Form>>,
    inspect: Callback<MouseEvent>,
}

/// The contents of the box.
struct Contents {
    name: String,
    state: String,
    /// The name and the state for a screen reader.
    label: String,
    body: Html,
}

/// The menu of `props.target`.
pub fn selection_menu(props: &Props) -> Html {
    // A key counts only in a list.
    html! { <><SelectionMenu key={format!("{:?}", props.target)} ..props.clone() /></> }
}

#[component]
fn SelectionMenu(Props { panel, target, effect, place, side, inspect }: &Props) -> Html {
    let session = &panel.session;
    // The inspector needs the selection, so the menu closes without ending it.
    let is_inspected = use_state(|| false);
    let opened = use_state(|| only_form(session, *target));
    // A changed setting or a spent budget may take the open form away.
    let form = opened.filter(|form| forms(session, *target).contains(form));
    use_form_focus(form);
    // A choice may lead to free play. That navigation reports a failed download.
    let branch = use_memo(*effect, |effect| {
        if *effect == Effect::Branch {
            chunks::of_run(&session.acting().live_link_until(0))
        } else {
            Vec::new()
        }
    });
    use_chunks(branch.to_vec(), chunks::Place::InView, Urgency::Now);
    if *is_inspected {
        return html! {};
    }
    let effect = match target {
        Target::Message(id) if !is_in_flight(session, *id) => Effect::InPlace,
        _ => *effect,
    };
    let open = Callback::from(move |form| opened.set(form));
    let inspect = inspect.reform(move |_| is_inspected.set(true));
    let menu = Menu { panel, effect, form, open, inspect };
    let contents = match *target {
        Target::Node(node) => Some(node::contents(&menu, node, place.as_ref())),
        Target::Message(id) => message::contents(&menu, id),
        // The diagram handles selected events.
        Target::Event(_) => None,
    };
    let Some(Contents { name, state, label, body }) = contents else { return html! {} };
    let (title, subtitle) = match form {
        Some(form) => (form.title().to_string(), name),
        None => (name, state),
    };
    html! {
        <MenuBox place={place.clone()} side={*side} {title} {subtitle} {label} test_id="selected"
            class={classes!(session.selection.operator().map(|_| "with-rows"))}
            back={form.map(|_| menu.open.reform(|_: MouseEvent| None))}
            close={panel.send.reform(|()| Action::Select(Select::Target(None)))}>
            { body }
        </MenuBox>
    }
}

/// Returns the forms that the menu of `target` leads to.
fn forms(session: &Session, target: Target) -> Vec<Form> {
    match target {
        Target::Node(node) if session.selection.operator().is_none() => node::forms(session, node),
        Target::Message(id) if message::can_delay(session, id) => vec![Form::Delay],
        _ => Vec::new(),
    }
}

/// Returns the form to begin with, if an exercise allows nothing else with `target`.
fn only_form(session: &Session, target: Target) -> Option<Form> {
    session.exercise()?;
    let [only] = forms(session, target)[..] else { return None };
    let has_more = match target {
        Target::Node(node) => node::has_one_click_action(session, node),
        Target::Message(id) => message::has_one_click_action(session, id),
        Target::Event(_) => false,
    };
    (!has_more).then_some(only)
}

/// Moves the focus into a form that opens, and back to its button when it closes.
#[hook]
fn use_form_focus(form: Option<Form>) {
    let shown = use_mut_ref(|| form);
    use_effect_with(form, move |form| match (shown.replace(*form), form) {
        (None, Some(_)) => menu_box::take_focus(),
        (Some(left), None) => _ = focus(&format!(".picked [name={}]", left.opener())),
        _ => {}
    });
}
