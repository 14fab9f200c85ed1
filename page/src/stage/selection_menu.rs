//! The menu of a node or a message, in free play, in a story and in an exercise. It lists the
//! faults first, then a node's first commands, and closes when something is chosen. Its last line
//! unfolds all commands and the forms for the clock and the disk. `menu.css` has its styles.

use super::choices::{Choice, Effect, is_in_flight, message_choices, message_name};
use super::choices::{node_choices, perform};
use super::clock_form::Clock;
use super::command_form::{Command, Fields};
use super::delay_form::delay_form;
use super::disk_form::Disk;
use super::effects::apply;
use super::menu_box::{MenuBox, Place};
use super::operator_rows::operator_rows;
use crate::browser::adopt_styles;
use crate::chunks::{self, Urgency, use_chunks};
use crate::free_play::icons::{glyph, tone};
use crate::panel::Panel;
use crate::widgets::icon::icon;
use crate::widgets::node_picker::nodes;
use patternscope::lesson::CommandSpec;
use patternscope::live::{Act, Click, Style};
use patternscope::run::trace::Message;
use patternscope::session::{Action, NodeId, Session, Span, Status, Time};
use patternscope::sim::fault::MessageFault;
use patternscope::sim::time::TRUE_RATE_PPM;
use patternscope::view::ring::overlay::Side;
use patternscope::view::{Target, labels};
use yew::prelude::*;

/// Number of commands that the menu shows before it is unfolded.
const QUICK_COMMANDS: usize = 2;
/// The menu's approximate width and height, in CSS pixels.
pub const SIZE: (f64, f64) = (250.0, 270.0);

/// Carries out an intervention, at its own time if it has one.
type Choose = Callback<(Act, Option<Time>)>;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub panel: Panel,
    pub target: Target,
    pub effect: Effect,
    pub place: Option<Place>,
    /// The edge of the stage to use if there is no `place`.
    pub side: Side,
    /// Opens the inspector.
    pub inspect: Callback<()>,
}

/// The menu of `props.target`.
pub fn selection_menu(props: &Props) -> Html {
    adopt_styles(include_str!("menu.css"));
    html! { <Menu key={format!("{:?}", props.target)} ..props.clone() /> }
}

#[component]
fn Menu(Props { panel, target, effect, place, side, inspect }: &Props) -> Html {
    let (session, trace) = (&panel.session, &panel.session.trace);
    // The inspector needs the selection, so the menu closes without ending it.
    let is_inspected = use_state(|| false);
    // A choice may lead to free play. That navigation reports a failed download.
    let branch = use_memo(*effect, |effect| {
        if *effect == Effect::Branch { chunks::of_run(&session.live_until(0)) } else { Vec::new() }
    });
    use_chunks(branch.to_vec(), chunks::Place::InView, Urgency::Now);
    let effect = match target {
        Target::Letter(id) if !is_in_flight(session, *id) => Effect::InPlace,
        _ => *effect,
    };
    let choose = {
        let panel = panel.clone();
        Callback::from(move |(act, time)| perform(&panel, effect, &act, time))
    };
    let (title, lines, more) = match *target {
        _ if *is_inspected => return html! {},
        Target::Node(node) => match session.shown_operator {
            Some(index) => (trace.name(node), Some(operator_rows(panel, node, index)), None),
            None => {
                (trace.name(node), node_lines(panel, node, &choose), forms(panel, node, &choose))
            }
        },
        Target::Letter(id) => match trace.letters.get(id as usize) {
            Some(it) => (trace.message_title(it), message_lines(panel, id, it, &choose), None),
            None => return html! {},
        },
        // The diagram handles selected events.
        Target::Event(_) => return html! {},
    };
    let (name, label) = match *target {
        Target::Letter(id) => describe_message(session, id),
        Target::Node(node) => (title.to_string(), describe_node(session, node, place.as_ref())),
        Target::Event(_) => Default::default(),
    };
    let inspect = inspect.reform(move |_: MouseEvent| is_inspected.set(true));
    let note = match effect {
        Effect::Branch => Some("Your action continues in Free play."),
        Effect::InPlace => (session.live.is_some() && session.playing)
            .then_some("The clock waits while this is open."),
    };
    html! {
        <MenuBox place={place.clone()} side={*side} {label}
            class={classes!(session.shown_operator.map(|_| "with-rows"))}>
            <strong>{ title }</strong>
            { lines.unwrap_or_else(|| nothing_allowed(session)) }
            <button class="choice" data-test="show-state" onclick={inspect}
                aria-label={format!("Show state: {name}")}>
                { glyph(Style::Read) }{ "Show state" }</button>
            { more.unwrap_or_default() }
            <button class="button square small bare close" aria-label="Close the menu" title="Esc"
                onclick={panel.on(Action::Select(None))}>{ icon("cross") }</button>
            if let Some(note) = note {
                <p class="held">{ note }</p>
            }
        </MenuBox>
    }
}

/// Returns the node's name with its current state.
fn describe_node(session: &Session, node: NodeId, place: Option<&Place>) -> String {
    let summary = match place {
        Some(Place::Beside(fitted, _)) => fitted.scene.summary.as_str(),
        _ => "",
    };
    labels::nodes(&session.trace, session.cursor, summary).swap_remove(node.index())
}

/// Returns the name of the message with index `id`, without and with its current state.
fn describe_message(session: &Session, id: u32) -> (String, String) {
    let (trace, cursor) = (&session.trace, session.cursor);
    let (message, now) = (&trace.letters[id as usize], trace.record(cursor).time);
    let is_paused = trace.stage().statuses(cursor)[message.name.to.index()] == Status::Paused;
    let label = if is_in_flight(session, id) {
        labels::message_label_so_far(trace, message, now, is_paused && message.sent < now)
    } else {
        labels::message_label(trace, message)
    };
    (message_name(session, message), label)
}

fn line(choice: Choice, subject: &str, choose: &Choose) -> Html {
    let spoken = choice.spoken(subject);
    let chosen = (choice.act, choice.time);
    html! {
        <button class={classes!("choice", tone(choice.style))} data-test={choice.test_id}
            aria-label={spoken} onclick={choose.reform(move |_: MouseEvent| chosen.clone())}>
            { glyph(choice.style) }{ choice.label }</button>
    }
}

/// A line that the pattern adds to a node's menu in free play.
fn own_line(panel: &Panel, click: Click) -> Html {
    let style = if matches!(click, Click::Act(..)) { Style::Request } else { Style::Read };
    let (label, panel) = (click.label(&panel.session.trace).to_string(), panel.clone());
    let onclick = move |_: MouseEvent| apply(&panel, Effect::InPlace, &click);
    html! {
        <button class="choice" data-test="own-choice" {onclick}>{ glyph(style) }{ label }</button>
    }
}

/// Returns the commands that `node` takes, and that the session allows.
fn commands(session: &Session, node: NodeId) -> impl Iterator<Item = &CommandSpec> {
    let kind = session.trace.cast[node.index()].kind;
    let all = session.declared.commands.iter().filter(move |spec| spec.to == kind);
    all.filter(move |spec| session.accepts(&Act::command(node, spec.verb, [])))
}

/// Returns whether the session allows the forms for the clock and for the disk of `node`.
fn has_clock_and_disk(session: &Session, node: NodeId) -> (bool, bool) {
    // Disk speed is irrelevant in a run without an fsync.
    let uses_disk = session.trace.costs.forced_writes > 0 || session.live.is_some();
    let (clock, disk) = (Act::Clock(node.into(), 0, TRUE_RATE_PPM), Act::Disk(node.into(), None));
    (session.accepts(&clock), uses_disk && session.accepts(&disk))
}

/// The faults and the first commands of a node, or `None` if nothing can be done with it.
fn node_lines(panel: &Panel, node: NodeId, choose: &Choose) -> Option<Html> {
    let session = &panel.session;
    // An exercise allows few commands, so they all fit into the menu with all of their arguments.
    let (most, fields) = match session.exercise {
        Some(_) => (usize::MAX, Fields::Inline),
        None => (QUICK_COMMANDS, Fields::Values),
    };
    let name = session.trace.name(node);
    let faults = node_choices(session, node).into_iter().map(|choice| line(choice, name, choose));
    let own = session.trace.live_menu(session.cursor, node);
    let faults = faults.chain(own.into_iter().map(|click| own_line(panel, click)));
    let form = |spec: &CommandSpec| {
        html! {
            <Command key={spec.verb} spec={*spec} {fields} session={session.clone()}
                send={choose.reform(|act| (act, None))} to={node} />
        }
    };
    let (faults, forms): (Vec<Html>, Vec<Html>) =
        (faults.collect(), commands(session, node).take(most).map(form).collect());
    let has_more = has_clock_and_disk(session, node) != (false, false);
    (has_more || faults.len() + forms.len() > 0).then(|| html! { <>{ for faults }{ for forms }</> })
}

/// The line that unfolds the node's commands, its clock and its disk. Outside free play, the clock
/// and the disk are set in the recorded run, and the menu stays open for further adjustments.
fn forms(panel: &Panel, node: NodeId, choose: &Choose) -> Option<Html> {
    let session = &panel.session;
    let (has_clock, has_disk) = has_clock_and_disk(session, node);
    let folded: Vec<_> = commands(session, node).filter(|_| session.exercise.is_none()).collect();
    let parts = [(!folded.is_empty(), "commands"), (has_clock, "clock"), (has_disk, "disk")];
    let parts: Vec<&str> = parts.into_iter().filter(|(has, _)| *has).map(|(_, it)| it).collect();
    parts.first()?;
    Some(html! {
        <details class="more" data-test="more">
            <summary class="choice">
                { icon("plus") }{ crate::text::capitalize(&parts.join(", ")) }</summary>
            <div class="forms">
                { for folded.into_iter().map(|spec| html! {
                    <Command key={spec.verb} spec={*spec} fields={Fields::All}
                        session={session.clone()} send={choose.reform(|act| (act, None))}
                        to={node} />
                }) }
                if has_clock {
                    <Clock session={session.clone()} send={panel.send.clone()} {node} />
                }
                if has_disk {
                    <Disk session={session.clone()} send={panel.send.clone()} {node} />
                }
            </div>
        </details>
    })
}

/// The faults of a message, or `None` if an exercise allows none.
fn message_lines(panel: &Panel, id: u32, message: &Message, choose: &Choose) -> Option<Html> {
    let session = &panel.session;
    let choices = message_choices(session, id, message);
    let (name, is_exercise) = (message_name(session, message), session.exercise.is_some());
    let delay = Act::Message(message.name, MessageFault::Delay(Span(1)));
    let can_drag = is_exercise && session.accepts(&delay);
    (!is_exercise || can_drag || !choices.is_empty()).then(|| {
        html! {
            <>
                if !choices.is_empty() && !is_in_flight(session, id) {
                    <p class="hint">{ "When it is sent:" }</p>
                }
                { for choices.into_iter().map(|choice| line(choice, &name, choose)) }
                if can_drag {
                    { delay_form(panel, id, message) }
                    <p class="hint">{ "Or drag its arrow in the diagram." }</p>
                }
            </>
        }
    })
}

/// Explains why an exercise offers no action for the selected node or message.
fn nothing_allowed(session: &Session) -> Html {
    let takes_command = |node: &NodeId| commands(session, *node).next().is_some();
    let text = match nodes(&session.trace).filter(takes_command).collect::<Vec<_>>()[..] {
        _ if session.is_budget_spent() => "No interventions left. Remove one first.".to_string(),
        [only] => format!("This exercise allows nothing here. Click {}.", session.trace.name(only)),
        _ => "This exercise allows nothing here.".to_string(),
    };
    html! { <p class="hint" data-test="nothing-allowed">{ text }</p> }
}
