//! The menu of a clicked node ("Crash", "Pause", "Cut off") or message ("Hold", "Drop",
//! "Duplicate"). A node's first two commands are shown directly. "More" has all of its commands,
//! and the forms for its clock and disk. In an exercise, a hint says if nothing is allowed or no
//! interventions are left.

use super::clock_form::Clock;
use super::command_form::{Command, Fields};
use super::disk_form::Disk;
use super::menu_box::{MenuBox, Place};
use crate::panel::Panel;
use crate::widgets::icon::icon;
use patternscope::lesson::CommandSpec;
use patternscope::run::trace::{Actor, Message};
use patternscope::session::target_text::message_name;
use patternscope::session::{Action, NodeId, Session, Status, Time};
use patternscope::view::Target;
use patternscope::view::ring::overlay::Side;
use yew::prelude::*;

/// Number of commands that the menu shows without opening "More". Each is shown as a compact form.
const QUICK_COMMANDS: usize = 2;

/// The menu for the selected node or message. Without a `place`, it is put at the edge `side`.
pub fn selection_menu(
    panel: &Panel,
    side: Side,
    place: Option<Place>,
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
            Some(message) => {
                (trace.message_title(message).to_string(), message_buttons(panel, at, message))
            }
            None => return html! {},
        },
    };
    let inspect = inspect.reform(|_: MouseEvent| ());
    html! {
        <MenuBox {place} {side}>
            <button class="name" data-test="show-state" title="Show its state"
                onclick={inspect}>{ name }</button>
            { body }
            <button class="button square small bare close" aria-label="Select nothing" title="Esc"
                onclick={panel.on(Action::Select(None))}>{ icon("cross") }</button>
        </MenuBox>
    }
}

/// Returns the approximate size of the selected node's menu on the ring, in CSS pixels.
pub fn size(session: &Session) -> Option<(f64, f64)> {
    let Some(Target::Node(node)) = session.selected else { return None };
    let kind = session.trace.cast[node.index()].kind;
    let mut commands = session.declared.commands.iter();
    let has_commands = commands.any(|spec| spec.to == kind && session.offers(spec.verb));
    Some(match (has_commands, &session.exercise) {
        (true, _) => (560.0, 72.0),
        (false, Some(_)) => (440.0, 44.0),
        (false, None) => (340.0, 44.0),
    })
}

/// The actions for a node.
fn node_body(panel: &Panel, node: NodeId) -> Html {
    let session = &panel.session;
    let actor = &session.trace.cast[node.index()];
    let accepts = |verb: &str| session.accepts(&format!("{verb}.{}", actor.code));
    let commands = session.declared.commands.iter();
    let commands: Vec<_> = commands.filter(|it| it.to == actor.kind && accepts(it.verb)).collect();
    // An exercise allows few commands, so they all fit into the menu with all of their arguments.
    let (quick, fields, folded) = match session.exercise {
        Some(_) => (commands.len(), Fields::Inline, &[][..]),
        None => (QUICK_COMMANDS, Fields::Values, &commands[..]),
    };
    // Disk speed is irrelevant in a run without an fsync.
    let has_disk = session.trace.costs.forced_writes > 0 && accepts("disk");
    let clock = accepts("clock");
    let more = clock || has_disk || !folded.is_empty();
    let faults: Vec<Fault> = status_faults(session, node).chain(cut_off(session, node)).collect();
    if commands.is_empty() && faults.is_empty() && !more {
        return nothing_allowed(session);
    }
    let form = |spec: &CommandSpec, fields: Fields| {
        html! {
            <Command key={format!("{} {}", spec.verb, node.0)} spec={*spec} {fields}
                session={session.clone()} send={panel.send.clone()} to={node} />
        }
    };
    html! {
        <>
            { for commands.iter().take(quick).map(|spec| form(spec, fields)) }
            { for faults.into_iter().map(|fault| fault.button(panel)) }
            <details class="more" data-test="more" hidden={!more}>
                <summary class="button small">{ "More" }</summary>
                <div class="forms">
                    { for folded.iter().map(|spec| form(spec, Fields::All)) }
                    if clock {
                        <Clock key="clock" session={session.clone()} send={panel.send.clone()}
                            {node} />
                    }
                    if has_disk {
                        <Disk key="disk" session={session.clone()} send={panel.send.clone()}
                            {node} />
                    }
                </div>
            </details>
        </>
    }
}

/// Explains why an exercise offers no action for the selected node or message.
fn nothing_allowed(session: &Session) -> Html {
    let takes_command = |actor: &&Actor| {
        let mut commands = session.declared.commands.iter().filter(|it| it.to == actor.kind);
        commands.any(|it| session.accepts(&format!("{}.{}", it.verb, actor.code)))
    };
    let text = match session.trace.cast.iter().filter(takes_command).collect::<Vec<_>>()[..] {
        _ if session.is_budget_spent() => "No interventions left. Remove one first.".to_string(),
        [only] => format!("This exercise allows nothing here. Click {}.", only.name),
        _ => "This exercise allows nothing here.".to_string(),
    };
    html! { <span class="hint" data-test="nothing-allowed">{ text }</span> }
}

/// A fault or repair that one click applies to a node.
struct Fault {
    label: &'static str,
    test_id: &'static str,
    intervention: String,
}

impl Fault {
    fn button(self, panel: &Panel) -> Html {
        html! {
            <button class="button small" data-test={self.test_id}
                onclick={panel.on(Action::AddAct(self.intervention))}>{ self.label }</button>
        }
    }
}

/// The crash, restart, pause and resume buttons that apply to the node's status.
pub fn node_buttons(panel: &Panel, node: NodeId) -> Html {
    status_faults(&panel.session, node).map(|fault| fault.button(panel)).collect()
}

fn status_faults(session: &Session, node: NodeId) -> impl Iterator<Item = Fault> {
    let all: &[_] = match session.trace.stage().statuses(session.cursor)[node.index()] {
        Status::Up => &[("Crash", "crash"), ("Pause", "pause")],
        Status::Paused => &[("Crash", "crash"), ("Resume", "resume")],
        Status::Down => &[("Restart", "restart")],
    };
    let code = &session.trace.cast[node.index()].code;
    let fault = move |&(label, verb)| Fault {
        label,
        test_id: verb,
        intervention: format!("{verb}.{code}"),
    };
    all.iter().map(fault).filter(|fault| session.accepts(&fault.intervention))
}

/// Returns the fault that cuts all connections of `node`. If any of them is cut already, returns
/// the repair of the whole network instead. Returns `None` if there is no other node, or if the
/// session does not accept the intervention.
fn cut_off(session: &Session, node: NodeId) -> Option<Fault> {
    let trace = &session.trace;
    let cuts = trace.stage().cuts(session.cursor);
    let (label, test, intervention) = if cuts.iter().any(|(from, to)| *from == node || *to == node)
    {
        ("Reconnect", "reconnect", "heal".to_string())
    } else {
        ("Cut off", "cut-off", format!("split.{}", trace.cast[node.index()].code))
    };
    (trace.cast.len() > 1 && session.accepts(&intervention)).then_some(Fault {
        label,
        test_id: test,
        intervention,
    })
}

/// The fault buttons for the message with index `at`. If the message is in flight, a fault is added
/// at the current event. Otherwise it is added at the moment when the message is sent.
pub fn message_buttons(panel: &Panel, at: u32, message: &Message) -> Html {
    let session = &panel.session;
    let trace = &session.trace;
    let is_in_flight = trace.in_flight(session.cursor).any(|(other, _)| other == at);
    let name = message_name(trace, message);
    let accepts = |verb: &str| session.accepts(&format!("{verb}.{name}"));
    let can_delay = session.exercise.is_some() && accepts("delay");
    let has_buttons = ["hold", "drop", "dup"].into_iter().any(accepts);
    if !(has_buttons || can_delay || is_in_flight && accepts("deliver")) {
        return nothing_allowed(session);
    }
    let button = |label: &'static str, verb: &'static str| {
        let text = format!("{verb}.{name}");
        let action = match fault_time(session, message).filter(|_| verb != "deliver") {
            Some(time) => Action::Insert(format!("{}.{text}", time.exact())),
            None => Action::AddAct(text),
        };
        // Dropping or delivering a message closes its menu.
        let (send, closes_menu) = (panel.send.clone(), matches!(verb, "drop" | "deliver"));
        let onclick = move |_: MouseEvent| {
            send.emit(action.clone());
            if closes_menu {
                send.emit(Action::Select(None));
            }
        };
        html! {
            if accepts(verb) {
                <button class="button small" data-test={format!("letter-{verb}")} {onclick}>
                    { label }</button>
            }
        }
    };
    html! {
        <>
            if is_in_flight {
                { button("Deliver now", "deliver") }
            } else if has_buttons {
                <span class="soft">{ "When it is sent:" }</span>
            }
            { button("Hold", "hold") }
            { button("Drop", "drop") }
            { button("Duplicate", "dup") }
            if can_delay {
                <span class="hint">{ "Drag its arrow to delay it" }</span>
            }
        </>
    }
}

/// Returns the time at which a fault reaches `message`, or `None` if the current time does.
///
/// Interventions come after all events of their time. So a fault for a message that arrives at this
/// very time must come a microsecond earlier.
fn fault_time(session: &Session, message: &Message) -> Option<Time> {
    let (trace, now) = (&session.trace, session.act_time());
    let mut in_flight = trace.in_flight(session.cursor);
    let time = if in_flight.any(|(_, other)| std::ptr::eq(other, message)) {
        Some(now).filter(|now| trace.end_time(message) == Some(*now) && message.held.is_none())?
    } else {
        message.sent
    };
    let is_too_late = trace.end_time(message) == Some(time);
    Some(Time(time.0.saturating_sub(u64::from(is_too_late))))
}
