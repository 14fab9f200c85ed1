//! The controls of an exercise, and the choices that each one offers at the current event. The
//! page draws them as its action bar, and the tests solve every exercise with them.

use crate::{CrashPoint, Session};
use lesson::CommandSpec;
use lesson::link::intervention::AnyIntervention;
use lesson::run::trace::{Message, MessageOutcome};
use sim::fault::MessageFault;
use sim::time::TRUE_RATE_PPM;
use sim::{LossReason, NodeId, Span, Status, Time};
use view::Target;

/// Maximum number of listed messages on each side of the current event.
pub const LISTED_MESSAGES_MAX: usize = 30;
/// Number of steps, from the current event on, in which a crash is offered.
const STEPS_MAX: usize = 2;
/// The times, in ms, by which a repair or a request can be put off. A run may have no event then.
pub const POSTPONE_DELAYS_MS: [u64; 11] =
    [0, 10, 20, 50, 100, 200, 500, 1_000, 1_500, 2_000, 5_000];

/// A kind of intervention.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum InterventionControl {
    Command(CommandSpec),
    Crash,
    Pause,
    Split,
    Cut,
    Clock,
    Disk,
    Drop,
    Duplicate,
    Hold,
    Delay,
    /// The end of any fault of the learner.
    Repair,
}

impl InterventionControl {
    /// Returns the verb in a budget. Repairs have none, and "repair" may be a pattern's command.
    pub fn verb(self) -> Option<&'static str> {
        Some(match self {
            InterventionControl::Command(spec) => spec.verb,
            InterventionControl::Crash => "crash",
            InterventionControl::Pause => "pause",
            InterventionControl::Split => "split",
            InterventionControl::Cut => "cut",
            InterventionControl::Clock => "clock",
            InterventionControl::Disk => "disk",
            InterventionControl::Drop => "drop",
            InterventionControl::Duplicate => "dup",
            InterventionControl::Hold => "hold",
            InterventionControl::Delay => "delay",
            InterventionControl::Repair => return None,
        })
    }

    /// Returns the fault, if the control acts on a message. A delay's length is chosen later.
    pub fn message_fault(self) -> Option<MessageFault> {
        match self {
            InterventionControl::Drop => Some(MessageFault::Drop),
            InterventionControl::Duplicate => Some(MessageFault::Duplicate),
            InterventionControl::Hold => Some(MessageFault::Hold),
            InterventionControl::Delay => Some(MessageFault::Delay(Span(1))),
            _ => None,
        }
    }

    /// Whether its picks can be put off by one of [`POSTPONE_DELAYS_MS`].
    pub fn can_be_postponed(self) -> bool {
        match self {
            InterventionControl::Command(spec) => spec.args.is_empty(),
            other => other == InterventionControl::Repair,
        }
    }
}

/// One way to use a control.
#[derive(Clone, Debug, PartialEq)]
pub struct ControlChoice {
    /// The heading that it is listed under. May be empty.
    pub heading: &'static str,
    pub label: String,
    /// The node or the message that it affects.
    pub target: Option<Target>,
    /// The intervention and its time. With `None`, the learner has more to choose: the arguments in
    /// the target's menu, or the other nodes of a split or a cut.
    pub intervention: Option<(Time, AnyIntervention)>,
}

/// The sender and the receiver to which a list of messages is limited.
#[derive(Copy, Clone, Debug, Default, PartialEq, Eq)]
pub struct MessageFilter {
    pub from: Option<NodeId>,
    pub to: Option<NodeId>,
}

/// Returns the controls that the session's exercise allows.
pub fn allowed_controls(session: &Session) -> Vec<InterventionControl> {
    use InterventionControl::{
        Clock, Crash, Cut, Delay, Disk, Drop, Duplicate, Hold, Pause, Repair, Split,
    };
    let commands = session.declared.commands.iter().copied().map(InterventionControl::Command);
    let others = [Crash, Pause, Split, Cut, Clock, Disk, Drop, Duplicate, Hold, Delay, Repair];
    let is_allowed = |control: &InterventionControl| match control.verb() {
        Some(verb) => session.teaching().offers_verb(verb),
        None => ["restart", "resume", "heal", "deliver"]
            .iter()
            .any(|verb| session.teaching().offers_verb(verb)),
    };
    commands.chain(others).filter(is_allowed).collect()
}

/// Returns the ways to use `control` now.
pub fn choices(
    session: &Session,
    control: InterventionControl,
    filter: MessageFilter,
) -> Vec<ControlChoice> {
    if let Some(fault) = control.message_fault() {
        return messages(session, fault, filter);
    }
    let statuses = session.trace.state_queries().statuses(session.cursor());
    let nodes = (0..).map(NodeId).zip(statuses);
    let mut all: Vec<ControlChoice> =
        nodes.filter_map(|(node, status)| node_pick(session, control, node, status)).collect();
    match control {
        InterventionControl::Crash => all.extend(crashes_in_steps(session, &all)),
        InterventionControl::Repair => all.extend(network_repairs(session)),
        _ => {}
    }
    all
}

/// Returns the split that separates `nodes` from all others, if the exercise allows it.
pub fn allowed_split(session: &Session, nodes: &[NodeId]) -> Option<AnyIntervention> {
    let has_two_sides = (1..session.trace.cast.len()).contains(&nodes.len());
    Some(AnyIntervention::partition(nodes.iter().copied()))
        .filter(|intervention| has_two_sides && session.teaching().budget_allows(intervention))
}

/// Returns the cut of all messages from `senders` to `receivers`, if the exercise allows it.
pub fn allowed_cut(
    session: &Session,
    senders: &[NodeId],
    receivers: &[NodeId],
) -> Option<AnyIntervention> {
    let has_connection = senders.iter().any(|from| receivers.iter().any(|to| from != to));
    let intervention = AnyIntervention::cut_connections(senders.to_vec(), receivers.to_vec());
    (has_connection && session.teaching().budget_allows(&intervention)).then_some(intervention)
}

/// Returns the stops of a slider from `least` to `most`. A wide range, such as that of a duration
/// in ms, has steps that grow with the value.
pub fn slider_stops(least: i64, most: i64) -> Vec<i64> {
    let step = |value: i64| match value {
        _ if most.saturating_sub(least) <= 100 => 1,
        ..20 => 1 + value.min(0) / -10,
        20..100 => 5,
        100..1_000 => 10,
        1_000..5_000 => 50,
        5_000..20_000 => 100,
        _ => 10_i64.pow(value.ilog10()) / 2,
    };
    let next = |&value: &i64| {
        let step = step(value);
        (value < most).then(|| (value - value % step).saturating_add(step).min(most))
    };
    std::iter::successors(Some(least), next).collect()
}

/// Returns the stops of the slider for a message's delay, in ms.
pub fn delay_stops() -> Vec<i64> {
    slider_stops(1, 30_000)
}

fn node_pick(
    session: &Session,
    control: InterventionControl,
    node: NodeId,
    status: Status,
) -> Option<ControlChoice> {
    let info = &session.trace.cast[node.index()];
    let (verb, intervention) = match (control, status) {
        (InterventionControl::Command(spec), Status::Up | Status::Paused)
            if info.kind == spec.to =>
        {
            ("", AnyIntervention::command(node, spec.verb, []))
        }
        (InterventionControl::Crash, Status::Up | Status::Paused) => {
            ("", AnyIntervention::crash(node))
        }
        (InterventionControl::Pause, Status::Up) => ("", AnyIntervention::pause(node)),
        (InterventionControl::Split, _) => ("", AnyIntervention::partition([node])),
        (InterventionControl::Cut, _) => {
            ("", AnyIntervention::cut_connections([node], [NodeId(u16::from(node.0 == 0))]))
        }
        (InterventionControl::Clock, _) => {
            ("", AnyIntervention::SetClock(node.into(), 0, TRUE_RATE_PPM))
        }
        (InterventionControl::Disk, _) => ("", AnyIntervention::SetFsyncLatency(node.into(), None)),
        (InterventionControl::Repair, Status::Down) => ("Restart ", AnyIntervention::restart(node)),
        (InterventionControl::Repair, Status::Paused) => ("Resume ", AnyIntervention::resume(node)),
        _ => return None,
    };
    let is_complete = control.can_be_postponed()
        || matches!(control, InterventionControl::Crash | InterventionControl::Pause);
    session.teaching().budget_allows(&intervention).then(|| ControlChoice {
        heading: "",
        label: format!("{verb}{}", info.name),
        target: Some(Target::Node(node)),
        intervention: is_complete.then(|| (session.intervention_time(), intervention)),
    })
}

/// Returns the crashes before each message of the next steps that the nodes of `crashes` take.
fn crashes_in_steps(session: &Session, crashes: &[ControlChoice]) -> Vec<ControlChoice> {
    let trace = &session.trace;
    let sends = |event: &u32| {
        let record = trace.record(*event);
        let may_crash = crashes.iter().any(|it| it.target == record.node.map(Target::Node));
        may_crash && record.kind.runs_protocol_code() && !record.sent.is_empty()
    };
    let parse =
        |point: CrashPoint| AnyIntervention::parse(&[], &trace.cast, &point.intervention).ok();
    let mut all = Vec::new();
    for event in (session.cursor()..=trace.last()).filter(sends).take(STEPS_MAX) {
        let mut interventions: Vec<_> =
            session.acting().crash_points(event).into_iter().filter_map(parse).collect();
        interventions
            .retain(|(_, intervention)| matches!(intervention, AnyIntervention::CrashAfter(..)));
        let sent = trace.record(event).sent.iter().map(|id| &trace.messages[*id as usize]);
        let sent: Vec<&Message> = sent.filter(|it| it.copy_of.is_none()).collect();
        // Only the first message can lack its crash point.
        for (message, intervention) in
            sent[sent.len() - interventions.len()..].iter().zip(interventions)
        {
            let [from, to] = [message.name.from, message.name.to].map(|it| trace.name(it));
            let title = trace.message_title(message);
            all.push(ControlChoice {
                heading: "In the middle of a step",
                label: format!("{from} at {}, before it sends {title} to {to}", message.sent_at),
                target: Some(Target::Node(message.name.from)),
                intervention: Some(intervention),
            });
        }
    }
    all
}

/// Returns the messages that have not arrived yet, and then the latest ones that have.
fn messages(session: &Session, fault: MessageFault, filter: MessageFilter) -> Vec<ControlChoice> {
    let trace = &session.trace;
    // A budget depends only on the sender, except that a delay can always be adjusted.
    let mut senders: Vec<Option<bool>> = vec![None; trace.cast.len()];
    let own = session.teaching().own_interventions();
    let mut is_allowed = |message: &Message| {
        let accepts = || {
            session.teaching().budget_allows(&AnyIntervention::MessageFault(message.name, fault))
        };
        let is_about_it = |intervention: &AnyIntervention| match intervention {
            AnyIntervention::MessageFault(name, _) => *name == message.name,
            _ => false,
        };
        if own.iter().any(|(_, intervention)| is_about_it(intervention)) {
            return accepts();
        }
        *senders[message.name.from.index()].get_or_insert_with(accepts)
    };
    let listed = (0..).zip(&trace.messages).filter(|(_, it)| {
        it.copy_of.is_none()
            && filter.from.is_none_or(|node| node == it.name.from)
            && filter.to.is_none_or(|node| node == it.name.to)
            && can_affect(it, fault)
            && is_allowed(it)
    });
    let (earlier, coming): (Vec<_>, Vec<_>) = listed.partition(|(_, it)| match it.outcome {
        MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => {
            event <= session.cursor()
        }
        MessageOutcome::InFlight(_) => false,
    });
    let pick = |heading, &(id, message): &(u32, &Message)| {
        let time =
            session.acting().fault_time(id, message).unwrap_or_else(|| session.intervention_time());
        let needs_length = matches!(fault, MessageFault::Delay(_));
        let intervention =
            (!needs_length).then_some((time, AnyIntervention::MessageFault(message.name, fault)));
        ControlChoice {
            heading,
            label: describe(session, message),
            target: Some(Target::Message(id)),
            intervention,
        }
    };
    let earlier = &earlier[earlier.len().saturating_sub(LISTED_MESSAGES_MAX)..];
    let coming = coming.iter().take(LISTED_MESSAGES_MAX).map(|it| pick("", it));
    coming.chain(earlier.iter().map(|it| pick("Earlier in the run", it))).collect()
}

/// Whether `fault` would change what happens to `message`.
pub fn can_affect(message: &Message, fault: MessageFault) -> bool {
    match (fault, message.outcome) {
        (MessageFault::Drop, MessageOutcome::Lost(..)) => false,
        (
            MessageFault::Hold | MessageFault::Delay(_),
            MessageOutcome::Lost(_, LossReason::Dropped),
        ) => false,
        (MessageFault::Hold, _) => message.held_at.is_none(),
        _ => true,
    }
}

/// Names a message: "ACK, Clinic B to Clinic A, sent at 12 ms".
fn describe(session: &Session, message: &Message) -> String {
    let trace = &session.trace;
    let [from, to] = [message.name.from, message.name.to].map(|it| trace.name(it));
    format!("{}, {from} to {to}, sent at {}", trace.message_title(message), message.sent_at)
}

fn network_repairs(session: &Session) -> Vec<ControlChoice> {
    let trace = &session.trace;
    let now = session.intervention_time();
    let mut all = Vec::new();
    let mut offer = |label, target, intervention| {
        if session.teaching().budget_allows(&intervention) {
            all.push(ControlChoice {
                heading: "",
                label,
                target,
                intervention: Some((now, intervention)),
            });
        }
    };
    if !trace.state_queries().cut_connections(session.cursor()).is_empty() {
        offer("Heal the network".to_string(), None, AnyIntervention::Heal);
    }
    for (id, message) in trace.in_flight(session.cursor()) {
        if message.held_at.is_some_and(|since| since <= now) {
            let intervention = AnyIntervention::MessageFault(message.name, MessageFault::Deliver);
            offer(
                format!("Deliver {}", describe(session, message)),
                Some(Target::Message(id)),
                intervention,
            );
        }
    }
    all
}
