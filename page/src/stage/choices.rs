//! The faults and repairs that a node or a message offers, and the effect of choosing one. Free
//! play, stories and exercises share them. An exercise leaves out those that it does not allow.

use crate::browser::{href, window};
use crate::panel::Panel;
use patternscope::live::{Style, duration};
use patternscope::run::trace::Message;
use patternscope::session::target_text::message_name;
use patternscope::session::{Action, NodeId, Session, Span, Status, Time};
use yew::prelude::*;

/// In free play, a delayed message arrives this many milliseconds later on the screen.
const DELAY_MS: u64 = 5_000;
/// In a recorded run, a delay is this many times the message's own time in flight.
const DELAY_FACTOR: u64 = 5;

/// An intervention that one click makes.
pub struct Choice {
    pub label: String,
    pub style: Style,
    pub test_id: String,
    /// The intervention, without its time.
    text: String,
    /// Its time, if that is earlier than the current one.
    time: Option<Time>,
}

impl Choice {
    fn new(label: &str, style: Style, text: String) -> Choice {
        let test_id = verb(&text).to_string();
        Choice { label: label.to_string(), style, test_id, text, time: None }
    }

    /// Returns the action that adds this intervention to the run.
    pub fn action(&self) -> Action {
        match self.time {
            Some(time) => Action::Insert(format!("{}.{}", time.exact(), self.text)),
            None => Action::AddAct(self.text.clone()),
        }
    }

    /// The choice as a button of a panel.
    pub fn button(self, panel: &Panel) -> Html {
        html! {
            <button class="button small" data-test={self.test_id.clone()}
                onclick={panel.on(self.action())}>{ self.label }</button>
        }
    }
}

/// Returns the first word of an intervention that has no time.
pub fn verb(intervention: &str) -> &str {
    intervention.split('.').next().unwrap_or_default()
}

/// Where an action on the scene takes effect.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Effect {
    /// In the run that is open.
    InPlace,
    /// In free play, which branches off from the story.
    Branch,
}

/// Closes the menu and carries out `action`, which adds an intervention.
pub fn perform(panel: &Panel, effect: Effect, action: Action) {
    let session = &panel.session;
    panel.send.emit(Action::Select(None));
    let timed = match &action {
        _ if effect == Effect::InPlace => None,
        Action::AddAct(text) => Some((session.act_time(), text.as_str())),
        Action::Insert(text) => patternscope::link::intervention::split_time(text),
        _ => None,
    };
    match timed {
        // Going through the address loads the code of free play.
        Some((time, text)) => _ = window().location().set_hash(&href(&session.branch(time, text))),
        None => panel.send.emit(action),
    }
}

/// Returns the choices that apply to the node's status: crash, pause, resume or restart.
pub fn status_choices(session: &Session, node: NodeId) -> Vec<Choice> {
    let crash = ("Crash", Style::Crash, "crash");
    let all = match session.trace.stage().statuses(session.cursor)[node.index()] {
        Status::Up => &[crash, ("Pause", Style::Pause, "pause")][..],
        Status::Paused => &[crash, ("Resume", Style::Repair, "resume")],
        Status::Down => &[("Restart", Style::Repair, "restart")],
    };
    let code = &session.trace.cast[node.index()].code;
    let choice = |&(label, style, verb)| Choice::new(label, style, format!("{verb}.{code}"));
    all.iter().map(choice).filter(|choice| session.accepts(&choice.text)).collect()
}

/// Returns the choices for a node's status and for its connections.
pub fn node_choices(session: &Session, node: NodeId) -> Vec<Choice> {
    let (cast, cuts) = (&session.trace.cast, session.trace.stage().cuts(session.cursor));
    let is_connected = cuts.iter().filter(|(from, _)| *from == node).count() + 1 < cast.len();
    let split = format!("split.{}", cast[node.index()].code);
    let network = [
        is_connected.then(|| Choice::new("Cut off", Style::Split, split)),
        (!cuts.is_empty()).then(|| Choice::new("Heal the network", Style::Repair, "heal".into())),
    ];
    let mut all = status_choices(session, node);
    all.extend(network.into_iter().flatten().filter(|choice| session.accepts(&choice.text)));
    all
}

/// Whether the message with index `id` is on its way.
pub fn is_in_flight(session: &Session, id: u32) -> bool {
    session.trace.in_flight(session.cursor).any(|(other, _)| other == id)
}

/// Returns the choices for the message with index `id`. Unless the message is in flight, they apply
/// at the moment when it is sent. Free play cannot go back to that moment, so it then has none.
pub fn message_choices(session: &Session, id: u32, message: &Message) -> Vec<Choice> {
    let (name, is_in_flight) = (message_name(&session.trace, message), is_in_flight(session, id));
    if session.live.is_some() && !is_in_flight {
        return Vec::new();
    }
    let time = fault_time(session, id, message).filter(|_| session.live.is_none());
    let fault = |label: &str, style, verb: &str| Choice {
        time,
        ..Choice::new(label, style, format!("{verb}.{name}"))
    };
    // In an exercise the length of a delay matters, so the learner sets it in the diagram.
    let delay = delay(session, message).filter(|_| session.exercise.is_none()).map(|span| Choice {
        text: format!("delay.{name}.{}", span.exact()),
        ..fault(&format!("Delay by {}", duration(span)), Style::Pause, "delay")
    });
    let deliver = Choice { time: None, ..fault("Deliver now", Style::Request, "deliver") };
    let all = [
        Some(fault("Drop", Style::Crash, "drop")),
        delay,
        Some(fault("Duplicate", Style::Split, "dup")),
        Some(fault("Hold", Style::Pause, "hold")),
        is_in_flight.then_some(deliver),
    ];
    let allowed = all.into_iter().flatten().filter(|choice| session.accepts(&choice.text));
    allowed
        .map(|choice| Choice { test_id: format!("letter-{}", choice.test_id), ..choice })
        .collect()
}

/// Returns a delay for `message` that is long enough to be noticed.
fn delay(session: &Session, message: &Message) -> Option<Span> {
    if let Some(run) = session.trace.live() {
        return Some(run.setup.screen_ms(DELAY_MS));
    }
    let flight = session.trace.end_time(message)?.since(message.sent);
    Some(Span(flight.0.div_ceil(1_000).max(1) * 1_000 * DELAY_FACTOR))
}

/// Returns the time at which a fault reaches `message`, or `None` if the current time does.
///
/// Interventions come after all events of their time. So a fault for a message that arrives at this
/// very time must come a microsecond earlier.
fn fault_time(session: &Session, id: u32, message: &Message) -> Option<Time> {
    let (trace, now) = (&session.trace, session.act_time());
    let time = if is_in_flight(session, id) {
        Some(now).filter(|now| trace.end_time(message) == Some(*now) && message.held.is_none())?
    } else {
        message.sent
    };
    let is_too_late = trace.end_time(message) == Some(time);
    Some(Time(time.0.saturating_sub(u64::from(is_too_late))))
}
