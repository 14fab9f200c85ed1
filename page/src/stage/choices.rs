//! The faults and repairs that a node or a message offers, and the effect of choosing one. Free
//! play, stories and exercises share them. An exercise leaves out those that it does not allow.

use crate::app::navigate;
use crate::panel::Panel;
use lesson::CommandSpec;
use lesson::live::{ActionStyle, AnyIntervention, duration};
use lesson::run::trace::Message;
use session::controls::can_affect;
use session::{Action, Edit, Select, Session};
use sim::fault::MessageFault;
use sim::{NodeId, Span, Status, Time};
use yew::prelude::*;

/// In free play, a delayed message arrives this many milliseconds later on the screen.
const DELAY_MS: u64 = 5_000;
/// In a recorded run, a delay is this many times the message's own time in flight.
const DELAY_FACTOR: u64 = 5;

/// An intervention that one click makes.
pub struct Choice {
    pub label: String,
    pub style: ActionStyle,
    pub test_id: String,
    pub intervention: AnyIntervention,
    /// Its time, if that is earlier than the current one.
    pub time: Option<Time>,
}

impl Choice {
    fn new(label: &str, style: ActionStyle, intervention: AnyIntervention) -> Choice {
        let test_id = intervention.verb().to_string();
        Choice { label: label.to_string(), style, test_id, intervention, time: None }
    }

    /// Returns the choice of a command, without its arguments.
    pub fn command(node: NodeId, spec: &CommandSpec) -> Choice {
        let choice = Choice::new(
            spec.label,
            ActionStyle::Request,
            AnyIntervention::command(node, spec.verb, []),
        );
        Choice { test_id: format!("do-{}", spec.verb), ..choice }
    }

    /// Returns the name for a screen reader, such as "Crash Node A". It begins with the label.
    pub fn spoken(&self, subject: &str) -> String {
        match self.intervention {
            AnyIntervention::Heal => self.label.clone(),
            AnyIntervention::Command(..)
            | AnyIntervention::MessageFault(_, MessageFault::Delay(_) | MessageFault::Deliver) => {
                format!("{}: {subject}", self.label)
            }
            _ => format!("{} {subject}", self.label),
        }
    }

    /// The choice as a button of a panel.
    pub fn button(self, panel: &Panel, subject: &str) -> Html {
        let onclick = panel.on(action(&panel.session, &self.intervention, self.time));
        let spoken = self.spoken(subject);
        html! {
            <button class="button small" aria-label={spoken} data-test={self.test_id} {onclick}>
                { self.label }</button>
        }
    }
}

/// Returns the action that adds `intervention` to the run, at `time` or else at the current moment.
pub fn action(session: &Session, intervention: &AnyIntervention, time: Option<Time>) -> Action {
    match time {
        Some(time) => Action::Edit(Edit::AddTimed(intervention.text_at(time, &session.trace.cast))),
        None => session.acting().action_to_add(intervention),
    }
}

/// Where an action on the scene takes effect.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Effect {
    /// In the run that is open.
    InPlace,
    /// In free play, which branches off from the story.
    Branch,
}

impl Effect {
    /// Returns where `intervention` takes effect. A fault stays in its chapter.
    pub fn of(self, session: &Session, intervention: &AnyIntervention) -> Effect {
        if session.story().keeps_in_story(intervention) { Effect::InPlace } else { self }
    }
}

/// Closes the menu and carries out `intervention`, at `time` or else at the current moment.
pub fn perform(panel: &Panel, effect: Effect, intervention: &AnyIntervention, time: Option<Time>) {
    let session = &panel.session;
    // Closing the menu resumes the playback, which must not move an exercise's intervention.
    let time = time.or_else(|| session.exercise().map(|_| session.intervention_time()));
    panel.send.emit(Action::Select(Select::Target(None)));
    match effect.of(session, intervention) {
        Effect::InPlace => panel.send.emit(action(session, intervention, time)),
        Effect::Branch => {
            let time = time.unwrap_or_else(|| session.intervention_time());
            let link = session.acting().branch_link(time, &intervention.text(&session.trace.cast));
            // Going through the address loads the code of free play.
            navigate(&link);
        }
    }
}

pub fn status(session: &Session, node: NodeId) -> Status {
    session.trace.state_queries().statuses(session.cursor())[node.index()]
}

/// Returns the choices that apply to the node's status: crash, pause, resume or restart.
fn status_choices(session: &Session, node: NodeId) -> Vec<Choice> {
    let crash = Choice::new("Crash", ActionStyle::Crash, AnyIntervention::crash(node));
    let mut all = match status(session, node) {
        Status::Up => {
            vec![crash, Choice::new("Pause", ActionStyle::Pause, AnyIntervention::pause(node))]
        }
        Status::Paused => {
            vec![crash, Choice::new("Resume", ActionStyle::Repair, AnyIntervention::resume(node))]
        }
        Status::Down => {
            vec![Choice::new("Restart", ActionStyle::Repair, AnyIntervention::restart(node))]
        }
    };
    all.retain(|choice| session.teaching().budget_allows(&choice.intervention));
    all
}

/// Returns the choices for a node's status and for its connections.
pub fn node_choices(session: &Session, node: NodeId) -> Vec<Choice> {
    let (cast, cuts) =
        (&session.trace.cast, session.trace.state_queries().cut_connections(session.cursor()));
    let is_connected = cuts.iter().filter(|(from, _)| *from == node).count() + 1 < cast.len();
    let network = [
        is_connected.then(|| {
            Choice::new("Cut off", ActionStyle::NetworkFault, AnyIntervention::partition([node]))
        }),
        (!cuts.is_empty())
            .then(|| Choice::new("Heal the network", ActionStyle::Repair, AnyIntervention::Heal)),
    ];
    let mut all = status_choices(session, node);
    all.extend(
        network
            .into_iter()
            .flatten()
            .filter(|choice| session.teaching().budget_allows(&choice.intervention)),
    );
    all
}

/// Returns a message's name, such as "ACK from Node B to Node A".
pub fn message_name(session: &Session, message: &Message) -> String {
    let trace = &session.trace;
    let (from, to) = (trace.name(message.name.from), trace.name(message.name.to));
    format!("{} from {from} to {to}", trace.message_title(message))
}

/// Whether the message with index `id` is on its way.
pub fn is_in_flight(session: &Session, id: u32) -> bool {
    session.trace.in_flight(session.cursor()).any(|(other, _)| other == id)
}

/// Returns the choices for the message with index `id`. Unless the message is in flight, they apply
/// at the moment when it is sent. Free play cannot go back to that moment, so it then has none.
pub fn message_choices(session: &Session, id: u32, message: &Message) -> Vec<Choice> {
    let is_in_flight = is_in_flight(session, id);
    if session.live().is_some() && !is_in_flight {
        return Vec::new();
    }
    let time = session.acting().fault_time(id, message).filter(|_| session.live().is_none());
    let fault = |label: &str, style, fault| Choice {
        time,
        ..Choice::new(label, style, AnyIntervention::MessageFault(message.name, fault))
    };
    let delay = suggested_delay(session, message).map(|span| {
        fault(
            &format!("Delay by {}", duration(span)),
            ActionStyle::Pause,
            MessageFault::Delay(span),
        )
    });
    let deliver = fault("Deliver now", ActionStyle::Request, MessageFault::Deliver);
    let all = [
        Some(fault("Drop", ActionStyle::Crash, MessageFault::Drop)),
        Some(fault("Hold", ActionStyle::Pause, MessageFault::Hold)),
        Some(fault("Duplicate", ActionStyle::NetworkFault, MessageFault::Duplicate)),
        delay,
        is_in_flight.then_some(Choice { time: None, ..deliver }),
    ];
    let allowed = all
        .into_iter()
        .flatten()
        .filter(|choice| session.teaching().budget_allows(&choice.intervention));
    let is_futile = |intervention: &AnyIntervention| match intervention {
        AnyIntervention::MessageFault(_, fault) => !can_affect(message, *fault),
        _ => false,
    };
    allowed
        .filter(|choice| session.exercise().is_none() || !is_futile(&choice.intervention))
        .map(|choice| Choice { test_id: format!("letter-{}", choice.test_id), ..choice })
        .collect()
}

/// Returns a delay for `message` that is long enough to be noticed. An exercise gets none, because
/// it could give the answer away.
pub fn suggested_delay(session: &Session, message: &Message) -> Option<Span> {
    if session.exercise().is_some() {
        return None;
    }
    if let Some(run) = session.trace.live() {
        return Some(run.setup.span_of_screen_ms(DELAY_MS));
    }
    let flight = session.trace.message_end_time(message)?.since(message.sent_at);
    Some(Span(flight.0.div_ceil(1_000).max(1) * 1_000 * DELAY_FACTOR))
}
