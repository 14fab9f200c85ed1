//! The menu of a node or a message in free play. It holds the clock, lists the faults first, and
//! closes when something is chosen.

use super::icons::{glyph, tone};
use crate::panel::Panel;
use crate::stage::clock_form::Clock;
use crate::stage::command_form::{Command, Fields};
use crate::stage::disk_form::Disk;
use crate::stage::scene::Fitted;
use crate::widgets::icon::icon;
use patternscope::live::{Style, duration};
use patternscope::run::trace::Message;
use patternscope::session::target_text::message_name;
use patternscope::session::{Action, NodeId, Session, Status};
use patternscope::view::Target;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// A delayed message arrives this many milliseconds later on the screen.
const DELAY_MS: u64 = 5_000;
/// The menu's width, and its distance from its subject, in CSS pixels.
const WIDTH: f64 = 250.0;
const GAP: f64 = 10.0;

/// A line of the menu: its label, its look and its intervention.
type Choice = (String, Style, String);

/// The menu of `target`.
pub fn menu(panel: &Panel, target: Target, fitted: &Fitted, inspect: &Callback<()>) -> Html {
    let (session, trace) = (&panel.session, &panel.session.trace);
    let send = panel.send.clone();
    let choose = Callback::from(move |action: Action| {
        let closes = matches!(action, Action::AddAct(_));
        send.emit(action);
        if closes {
            send.emit(Action::Select(None));
        }
    });
    let (title, choices, forms) = match target {
        Target::Node(node) => {
            (trace.name(node), node_choices(session, node), forms(session, node, &choose))
        }
        Target::Letter(id) => match trace.in_flight(session.cursor).find(|(it, _)| *it == id) {
            Some((_, message)) => {
                (trace.message_title(message), message_choices(session, message), html! {})
            }
            None => return html! {},
        },
        Target::Event(_) => return html! {},
    };
    let line = |(label, style, text): Choice| {
        let verb = text.split('.').next().unwrap_or_default().to_string();
        let onclick = choose.reform(move |_: MouseEvent| Action::AddAct(text.clone()));
        html! {
            <button class={classes!("live-choice", tone(style))} data-test={verb} {onclick}>
                { glyph(style) }{ label }</button>
        }
    };
    html! {
        <Frame key={format!("{target:?}")} left={left_edge(fitted, target)}>
            <strong>{ title }</strong>
            { for choices.into_iter().map(line) }
            <button class="live-choice" data-test="show-state"
                onclick={inspect.reform(|_: MouseEvent| ())}>
                { glyph(Style::Read) }{ "Inspect" }</button>
            { forms }
            <button class="button square small bare close" aria-label="Close the menu" title="Esc"
                onclick={panel.on(Action::Select(None))}>{ icon("cross") }</button>
            if session.playing {
                <p class="held">{ "The clock waits while this is open." }</p>
            }
        </Frame>
    }
}

/// Returns the menu's distance from the stage's left edge: beside its subject, on the right if it
/// fits there.
fn left_edge(fitted: &Fitted, target: Target) -> f64 {
    let Some(bounds) = fitted.bounds(target) else { return GAP };
    let to_stage = |x: f64| (x - fitted.frame.x) * fitted.scale;
    let right = to_stage(bounds.right()) + GAP;
    let fits = right + WIDTH + GAP <= fitted.frame.width * fitted.scale;
    if fits { right } else { (to_stage(bounds.x) - GAP - WIDTH).max(GAP) }
}

#[derive(Properties, PartialEq)]
struct FrameProps {
    left: f64,
    children: Html,
}

/// The menu's box. It takes the focus when it opens, and gives it back when it closes.
#[component]
fn Frame(FrameProps { left, children }: &FrameProps) -> Html {
    let root = use_node_ref();
    use_effect_with(root.clone(), |root| {
        let before = crate::browser::window().document().and_then(|it| it.active_element());
        if let Some(root) = root.cast::<HtmlElement>() {
            let _ = root.focus();
        }
        // The opener may be an SVG element, which has the same `focus` method.
        move || drop(before.map(|before| before.unchecked_into::<HtmlElement>().focus()))
    });
    html! {
        <div ref={root} class="picked live-menu" data-test="selected" role="group" tabindex="-1"
            aria-label="Selected" style={format!("--left:{}px", *left as i32)}>
            { children.clone() }
        </div>
    }
}

fn node_choices(session: &Session, node: NodeId) -> Vec<Choice> {
    let (stage, code) = (session.trace.stage(), &session.trace.cast[node.index()].code);
    let choice =
        |label: &str, style, verb: &str| (label.to_string(), style, format!("{verb}.{code}"));
    let crash = choice("Crash", Style::Crash, "crash");
    let mut all = match stage.statuses(session.cursor)[node.index()] {
        Status::Up => vec![crash, choice("Pause", Style::Pause, "pause")],
        Status::Paused => vec![crash, choice("Resume", Style::Repair, "resume")],
        Status::Down => vec![choice("Restart", Style::Repair, "restart")],
    };
    let cuts = stage.cuts(session.cursor);
    if cuts.iter().filter(|(from, _)| *from == node).count() + 1 < session.trace.cast.len() {
        all.push(choice("Cut off", Style::Split, "split"));
    }
    if !cuts.is_empty() {
        all.push(("Heal the network".to_string(), Style::Repair, "heal".to_string()));
    }
    all
}

fn message_choices(session: &Session, message: &Message) -> Vec<Choice> {
    let name = message_name(&session.trace, message);
    let Some(delay) = session.trace.live().map(|run| run.setup.screen_ms(DELAY_MS)) else {
        return Vec::new();
    };
    let delayed = format!("delay.{name}.{}", delay.exact());
    vec![
        ("Drop".to_string(), Style::Crash, format!("drop.{name}")),
        (format!("Delay by {}", duration(delay)), Style::Pause, delayed),
        ("Duplicate".to_string(), Style::Split, format!("dup.{name}")),
        ("Deliver now".to_string(), Style::Request, format!("deliver.{name}")),
    ]
}

/// The forms for the node's commands, its clock and its disk.
fn forms(session: &Rc<Session>, node: NodeId, send: &Callback<Action>) -> Html {
    let kind = session.trace.cast[node.index()].kind;
    let commands: Vec<_> = session.declared.commands.iter().filter(|it| it.to == kind).collect();
    let summary = if commands.is_empty() { "Clock and disk" } else { "Commands, clock, disk" };
    html! {
        <details class="more" data-test="more">
            <summary class="live-choice">{ icon("plus") }{ summary }</summary>
            <div class="forms">
                { for commands.into_iter().map(|spec| html! {
                    <Command key={spec.verb} spec={*spec} fields={Fields::All}
                        session={session.clone()} send={send.clone()} to={node} />
                }) }
                <Clock key="clock" session={session.clone()} send={send.clone()} {node} />
                <Disk key="disk" session={session.clone()} send={send.clone()} {node} />
            </div>
        </details>
    }
}
