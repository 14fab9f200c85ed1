//! The list of requests and faults in Settings, which shows all of a run's interventions.
//! Users can edit or remove their own. The story's interventions can be removed and
//! restored. An intervention is flagged if it had no effect or could not be parsed.

use crate::panel::{Highlight, Panel};
use crate::text;
use crate::widgets::icon::icon;
use lesson::link::intervention::split_time;
use lesson::run::trace::{InterventionSource, PlannedIntervention};
use lesson::sort_by_key;
use session::{Action, Edit, Move, Show};
use view::Target;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The interventions in time order, with skipped ones last.
#[component]
pub fn Interventions(panel: &Panel) -> Html {
    let session = &panel.session;
    let edited = use_state(|| None::<u32>);
    let mut interventions: Vec<&PlannedIntervention> = session.trace.interventions.iter().collect();
    sort_by_key(&mut interventions, |planned| {
        (planned.skipped, planned.time.is_none(), planned.time, planned.event)
    });
    let is_scripted = (interventions.iter())
        .any(|planned| matches!(planned.source, InterventionSource::Script(_)) && !planned.skipped);
    // A run without the story's script would list more lines that it lacks than lines that it has.
    let (unused, listed): (Vec<_>, Vec<_>) =
        interventions.into_iter().partition(|planned| planned.skipped && !is_scripted);
    let row = |planned: &PlannedIntervention| match planned.source {
        InterventionSource::Link(index) if *edited == Some(index) => html! {
            <Editor key={format!("edit-{index}")} panel={panel.clone()} {index}
                close={close(&edited)} />
        },
        _ => item(panel, planned, &edited),
    };
    html! {
        <>
            <ul class="acts" data-test="acts">
                { for listed.into_iter().map(row) }
            </ul>
            if !unused.is_empty() && session.exercise().is_none() {
                <details class="hint" data-test="unused-script">
                    <summary>{ "The story's requests and faults, not in this run" }</summary>
                    <ul class="acts">{ for unused.into_iter().map(row) }</ul>
                </details>
            }
            if is_scripted && session.exercise().is_none() {
                <button class="button small" data-test="skip-script"
                    onclick={panel.on(Edit::SkipScript)}>
                    { "Remove the story's requests and faults" }</button>
            }
        </>
    }
}

fn close(edited: &UseStateHandle<Option<u32>>) -> Callback<()> {
    let edited = edited.setter();
    Callback::from(move |()| edited.set(None))
}

fn item(
    panel: &Panel,
    planned: &PlannedIntervention,
    edited: &UseStateHandle<Option<u32>>,
) -> Html {
    let (class, change, verb, icon_name) = match planned.source {
        InterventionSource::Script(line) if planned.skipped => {
            ("act skipped", Action::Edit(Edit::UnskipScriptLine(line)), "Restore", "undo")
        }
        InterventionSource::Script(line) => {
            ("act script", Action::Edit(Edit::SkipScriptLine(line)), "Remove", "cross")
        }
        InterventionSource::Link(index) => {
            ("act own", Action::Edit(Edit::Remove(index)), "Remove", "cross")
        }
        InterventionSource::Given(_) => {
            ("act given", Action::Show(Show::DiscardPreviousRun), "", "")
        }
    };
    let is_given = matches!(planned.source, InterventionSource::Given(_));
    let test = if planned.skipped { "unskip" } else { "remove-act" };
    let past = planned.event.is_some_and(|event| event <= panel.session.cursor());
    let description = match planned.parse_error {
        Some(_) => planned.text.clone(),
        None => text::capitalize(&planned.text),
    };
    let label = format!("{verb}: {description}");
    let text = match planned.event {
        Some(event) => html! {
            <button class="plain"
                onclick={panel.on(Move::To(event))}>{ &description }</button>
        },
        None => html! { <span>{ &description }</span> },
    };
    let why = match (&planned.parse_error, planned.no_effect, planned.event) {
        _ if planned.skipped => Some("Removed.".to_string()),
        (Some(why), ..) => Some(format!("Not understood: {why}.")),
        (None, Some(why), _) => Some(format!("No effect: {why}.")),
        (None, None, None) => Some("Its moment did not come.".to_string()),
        _ => None,
    };
    let edit = match planned.source {
        InterventionSource::Link(index) => {
            let edited = edited.setter();
            let label = format!("Change: {description}");
            html! {
                <button class="button square small bare" aria-label={label.clone()} title={label}
                    data-test="edit-act" onclick={move |_: MouseEvent| edited.set(Some(index))}>
                    { icon("pencil") }</button>
            }
        }
        InterventionSource::Script(_) | InterventionSource::Given(_) => html! {},
    };
    let Highlight { enter, leave, class: highlight_class } =
        panel.highlight(planned.event.map(Target::Event));
    html! {
        <li class={classes!(class, past.then_some("past"), highlight_class)}
            data-test={if planned.skipped { "skipped" } else { "act" }}
            onpointerenter={enter} onpointerleave={leave}>
            <span class="mono time">
                { planned.time.map_or_else(|| "–".to_string(), text::time) }
            </span>
            <span>{ text }
                if let Some(why) = why {
                    <small>{ why }</small>
                }
            </span>
            <span class="tools">
                { edit }
                if !is_given {
                    <button class="button square small bare" aria-label={label.clone()}
                        title={label} data-test={test} onclick={panel.on(change)}>
                        { icon(icon_name) }
                    </button>
                }
            </span>
        </li>
    }
}

#[derive(Properties, Clone, PartialEq)]
struct EditorProps {
    panel: Panel,
    /// Index of the intervention in the link.
    index: u32,
    close: Callback<()>,
}

/// The form that edits an intervention's time and text, in link syntax.
#[component]
fn Editor(props: &EditorProps) -> Html {
    let (time, what) = (use_node_ref(), use_node_ref());
    let interventions = &props.panel.session.link.interventions;
    let text = interventions.get(props.index as usize).cloned().unwrap_or_default();
    let (old_time, old_what) = match split_time(&text) {
        Some((_, rest)) => (text[..text.len() - rest.len() - 1].to_string(), rest.to_string()),
        None => (String::new(), text),
    };
    {
        // A `value` property would undo the typing at each render, such as after a hover.
        let (time, what) = (time.clone(), what.clone());
        use_effect_with((old_time, old_what), move |(old_time, old_what)| {
            if let Some(field) = what.cast::<HtmlInputElement>() {
                field.set_value(old_what);
            }
            if let Some(field) = time.cast::<HtmlInputElement>() {
                field.set_value(old_time);
                let _ = field.focus();
                field.select();
            }
        });
    }
    let onsubmit = {
        let (props, time, what) = (props.clone(), time.clone(), what.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let value = |field: &NodeRef| {
                field.cast::<HtmlInputElement>().map_or_else(String::new, |field| field.value())
            };
            let (time, what) = (value(&time), value(&what));
            let parts = [time.trim(), what.trim()];
            let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
            props.panel.send.emit(Action::Edit(Edit::Replace(props.index, parts.join("."))));
            props.close.emit(());
        })
    };
    let cancel = props.close.reform(|_: MouseEvent| ());
    let escape = {
        let close = props.close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            }
        })
    };
    html! {
        <li class="act own editing" data-test="act" onkeydown={escape}>
            <form class="row" {onsubmit} data-test="act-editor">
                <input ref={time} class="text mono when" aria-label="When" />
                <input ref={what} class="text mono what" aria-label="What, as links say it" />
                <button class="button small" data-test="act-save">{ "Change" }</button>
                <button class="button small bare" type="button" onclick={cancel}>{ "Cancel" }
                </button>
            </form>
        </li>
    }
}
