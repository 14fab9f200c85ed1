//! The menu of actions for the selected node or message.

use super::clock::Clock;
use super::command::{Command, Fields};
use super::disk::Disk;
use crate::panel::Panel;
use crate::widgets::icon::icon;
use patternscope::run::trace::Message;
use patternscope::session::pointer::message_name;
use patternscope::session::{Action, NodeId, Session, Status};
use patternscope::view::Target;
use patternscope::view::ring::overlay::Side;
use yew::prelude::*;

/// Number of commands that the menu shows without opening "More", each as a short form.
const QUICK: usize = 2;

/// The menu for the selected node or message. `place` is its position on the stage, in CSS pixels.
/// Without a position, the menu is put at the edge `side`.
pub fn toolbar(
    panel: &Panel,
    side: Side,
    place: Option<(f64, f64)>,
    inspect: &Callback<()>,
) -> Html {
    let session = &panel.session;
    let trace = &session.trace;
    let Some(target) = session.selected else {
        return html! {};
    };
    let (name, body) = match target {
        Target::Node(node) => (trace.name(node).to_string(), node_body(panel, node)),
        // The diagram handles selected events.
        Target::Event(_) => return html! {},
        Target::Letter(at) => match trace.letters.get(at as usize) {
            Some(letter) => {
                (trace.message_title(letter).to_string(), message_buttons(panel, at, letter))
            }
            None => return html! {},
        },
    };
    let style = place.map(|(x, y)| format!("left:{x:.0}px;top:{y:.0}px"));
    let side = if place.is_some() { "near" } else { side.word() };
    let inspect = inspect.reform(|_: MouseEvent| ());
    html! {
        <div class="picked" data-test="selected" data-side={side} {style} role="group"
            aria-label="Selected">
            <button class="name" data-test="show-state" title="Show its state"
                onclick={inspect}>{ name }</button>
            { body }
            <button class="button square small bare close" aria-label="Select nothing" title="Esc"
                onclick={panel.on(Action::Select(None))}>{ icon("cross") }</button>
        </div>
    }
}

/// Returns the approximate size of the selected node's menu, in CSS pixels.
pub fn size(session: &Session) -> Option<(f64, f64)> {
    let Some(Target::Node(node)) = session.selected else { return None };
    let kind = session.trace.cast[node.index()].kind;
    let mut commands = session.declared.commands.iter();
    let has_commands = commands.any(|spec| spec.to == kind && session.offers(spec.verb));
    Some(if has_commands { (560.0, 72.0) } else { (340.0, 44.0) })
}

/// The actions for a node.
fn node_body(panel: &Panel, node: NodeId) -> Html {
    let session = &panel.session;
    let kind = session.trace.cast[node.index()].kind;
    let commands = session.declared.commands.iter();
    let commands = commands.filter(|spec| spec.to == kind && session.offers(spec.verb));
    // Disk speed is irrelevant in a run without an fsync.
    let writes = session.trace.costs.forced_writes > 0 && session.offers("disk");
    let clock = session.offers("clock");
    let more = clock || writes || commands.clone().next().is_some();
    let quick = commands.clone().take(QUICK).map(|spec| {
        html! {
            <Command key={format!("{} {}", spec.verb, node.0)} spec={*spec} fields={Fields::Values}
                session={session.clone()} send={panel.send.clone()} to={node} />
        }
    });
    html! {
        <>
            { for quick }
            { node_buttons(panel, node) }
            { cut_off(panel, node) }
            <details class="more" data-test="more" hidden={!more}>
                <summary class="button small">{ "More" }</summary>
                <div class="forms">
                    { for commands.map(|spec| html! {
                        <Command key={format!("{} {}", spec.verb, node.0)} spec={*spec}
                            session={session.clone()} send={panel.send.clone()} to={node} />
                    }) }
                    if clock {
                        <Clock key="clock" session={session.clone()} send={panel.send.clone()}
                            {node} />
                    }
                    if writes {
                        <Disk key="disk" session={session.clone()} send={panel.send.clone()}
                            {node} />
                    }
                </div>
            </details>
        </>
    }
}

/// The crash, restart, pause and resume buttons that apply to the node's status.
pub fn node_buttons(panel: &Panel, node: NodeId) -> Html {
    let trace = &panel.session.trace;
    let status = trace.stage().statuses(panel.session.cursor)[node.index()];
    let code = &trace.cast[node.index()].code;
    let button = |label: &'static str, verb: &'static str| {
        let onclick = panel.on(Action::AddAct(format!("{verb}.{code}")));
        html! {
            if panel.session.offers(verb) {
                <button class="button small" data-test={verb} {onclick}>{ label }</button>
            }
        }
    };
    html! {
        <>
            { match status {
                Status::Down => button("Restart", "restart"),
                Status::Up | Status::Paused => button("Crash", "crash"),
            } }
            { match status {
                Status::Up => button("Pause", "pause"),
                Status::Paused => button("Resume", "resume"),
                Status::Down => html! {},
            } }
        </>
    }
}

/// A button that cuts all connections of `node`. If any of them is cut already, the button heals
/// the whole network instead.
fn cut_off(panel: &Panel, node: NodeId) -> Html {
    let trace = &panel.session.trace;
    if trace.cast.len() < 2 {
        return html! {};
    }
    let cuts = trace.stage().cuts(panel.session.cursor);
    let (label, test, act) = match cuts.iter().any(|(from, to)| *from == node || *to == node) {
        true => ("Reconnect", "reconnect", "heal".to_string()),
        false => ("Cut off", "cut-off", format!("split.{}", trace.cast[node.index()].code)),
    };
    html! {
        if panel.session.offers(act.split('.').next().unwrap_or_default()) {
            <button class="button small" data-test={test} onclick={panel.on(Action::AddAct(act))}>
                { label }</button>
        }
    }
}

/// The fault buttons for the message with index `at`. If the message is in flight, a fault is added
/// at the current event. Otherwise it is added at the time when the message is sent.
pub fn message_buttons(panel: &Panel, at: u32, letter: &Message) -> Html {
    let session = &panel.session;
    let trace = &session.trace;
    let flying = trace.in_flight(session.cursor).any(|(other, _)| other == at);
    let button = |label: &'static str, verb: &'static str| {
        let text = format!("{verb}.{}", message_name(trace, letter));
        let action = match flying {
            true => Action::AddAct(text),
            false => Action::Insert(format!("{}.{text}", letter.sent.exact())),
        };
        // Dropping or delivering a message closes its menu.
        let (send, over) = (panel.send.clone(), matches!(verb, "drop" | "deliver"));
        let onclick = move |_: MouseEvent| {
            send.emit(action.clone());
            if over {
                send.emit(Action::Select(None));
            }
        };
        html! {
            if session.offers(verb) {
                <button class="button small" data-test={format!("letter-{verb}")} {onclick}>
                    { label }</button>
            }
        }
    };
    let delayed = session.exercise.is_some() && session.offers("delay");
    html! {
        <>
            if flying {
                { button("Deliver now", "deliver") }
            } else {
                <span class="soft">{ "When it is sent:" }</span>
            }
            { button("Hold", "hold") }
            { button("Drop", "drop") }
            { button("Duplicate", "dup") }
            if delayed {
                <span class="soft">{ "Drag its arrow to delay it" }</span>
            }
        </>
    }
}
