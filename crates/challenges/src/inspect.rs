//! Reads from a trace what the page shows beside the code: the handler of an event, and the run's
//! failure.

use crate::challenge::Challenge;
use crate::changes::changes;
use crate::history::Violation;
use crate::judges;
use crate::protocol::{ChallengeProtocol, HandlerCall, Message, Note, Trigger};
use crate::scene::values::literal;
use crate::texts::phrases::clock;
use lesson::Shot;
use lesson::run::Trace;
use lesson::run::trace::{RecordKind, VerdictStatus};
use script::{Action, Error, ErrorKind, Warning};
use sim::sorted::sort_by_key;
use sim::{NodeId, Span, Time};
use std::fmt;

/// Maximum number of conflicting answers that are marked in the code.
const ANSWERS_MAX: usize = 3;

/// One call of a handler. Its texts may quote the learner's data, so show them as plain text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandlerReport {
    pub node: NodeId,
    /// The server's full name.
    pub server_name: &'static str,
    /// The handler's name: a message type, a timer such as "every 100 ms", or "start".
    pub handler_name: String,
    /// For a message, the sender's full name or "itself", and the fields: `{key: "k1"}`.
    pub sender_and_fields: Option<(&'static str, String)>,
    /// The first and last line of the handler.
    pub line_range: Option<(u32, u32)>,
    /// Each change of state: "disk.total 0 → 40".
    pub changes: Vec<String>,
    /// Each effect with its line. A call that failed has only its log lines.
    pub effects: Vec<(u32, Effect)>,
    /// The first warning of each line.
    pub warnings: Vec<Warning>,
    pub error: Option<Error>,
    /// Whether the call changed no state, and neither sent nor logged anything.
    pub is_idle: bool,
}

/// An effect of a handler. It is displayed as "Sent pay_ok {receipt: 1, id: 1} to Ana".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Sent {
        message: String,
        /// The receiver's name, which may be followed by a remark.
        to: String,
    },
    Logged(String),
    /// A timer, or a message that a crash has prevented.
    Other(String),
}

impl fmt::Display for Effect {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Effect::Sent { message, to } => write!(f, "Sent {message} to {to}"),
            Effect::Logged(text) => write!(f, "Logged {text}"),
            Effect::Other(text) => f.write_str(text),
        }
    }
}

/// An answer to a client that a violation is about.
#[derive(PartialEq)]
struct SentAnswer {
    event: u32,
    line: u32,
    effect: Effect,
    /// The same effect, with its server and its time.
    explained: Effect,
}

/// The first violation of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstViolation {
    pub violation: Violation,
    /// The event after which the judge found it.
    pub detection_event: u32,
    /// The event to blame, which for a wrong answer is the one that sent it.
    pub decisive_event: u32,
    /// The time of `decisive_event`.
    pub decisive_time: Time,
}

/// Returns the call of the learner's code at `event`, if there was one.
pub fn handler_report_at(trace: &Trace, event: u32) -> Option<HandlerReport> {
    trace.with_shot::<ChallengeProtocol, _>(event, |protocol, shot| {
        let notes = shot.notes();
        let own = &notes[notes.partition_point(|(at, ..)| *at < shot.event)..];
        own.iter().find_map(|(_, node, note)| match note {
            Note::Handled(call) if call.line_range.is_some() || call.result.is_err() => {
                Some(describe(protocol, trace, (shot.event, *node), call))
            }
            _ => None,
        })
    })?
}

/// Returns the first violation in `trace`, with its event.
pub(crate) fn first_violation(trace: &Trace) -> Option<(u32, Violation)> {
    let event = breaking_event(trace)?;
    trace.with_shot::<ChallengeProtocol, _>(event, |_, shot| {
        Some((event, shot.world.history().violations.first()?.clone()))
    })?
}

/// Returns the first event that breaks a guarantee.
pub(crate) fn breaking_event(trace: &Trace) -> Option<u32> {
    let events = trace.verdicts.iter().filter_map(|verdict| match verdict.status {
        VerdictStatus::Broken(event, _) => Some(event),
        _ => None,
    });
    events.min()
}

/// Returns the first violation in `trace`. In a live run, it may lie ahead of the time shown.
pub fn first_failure(trace: &Trace) -> Option<FirstViolation> {
    let (detection_event, violation) = first_violation(trace)?;
    let (challenge, is_too_late) = trace
        .with_shot::<ChallengeProtocol, _>(detection_event, |it, shot| {
            (it.challenge, repairs_too_late(shot))
        })?;
    let detection_event = detection_event - u32::from(is_too_late);
    let record = trace.record(detection_event);
    let is_received = record.kind == RecordKind::Deliver
        && record.node.is_some_and(|node| !challenge.is_server(node));
    let decisive_event = record.cause.filter(|_| is_received).unwrap_or(detection_event);
    let decisive_time = trace.record(decisive_event).time;
    Some(FirstViolation { violation, detection_event, decisive_event, decisive_time })
}

/// Whether a deadline has passed before this event, which changes the state that missed it.
fn repairs_too_late(shot: &Shot<'_, ChallengeProtocol>) -> bool {
    let (mut before, after) = (shot.before.history().clone(), shot.world.history());
    before.now = after.now;
    before.watch != after.watch && shot.event > 0 && judges::watched(&before).is_err()
}

/// Returns the call that the verdict of `failure` is about, with its event. Its effects include the
/// other answers in the verdict, each with its server and its time.
pub fn blamed_handler(trace: &Trace, failure: &FirstViolation) -> Option<(u32, HandlerReport)> {
    let (event, answers) =
        trace.with_shot::<ChallengeProtocol, _>(failure.detection_event, |protocol, shot| {
            let answers = sent_answers(protocol.challenge, shot, &failure.violation);
            let last = answers.last().map(|answer| answer.event);
            (blamed_event(protocol.challenge, shot, failure, last), answers)
        })?;
    let (event, mut step) = (event?, handler_report_at(trace, event?)?);
    if answers.len() > 1 {
        step.effects.retain(|(_, effect)| answers.iter().all(|it| it.effect != *effect));
        let skipped = answers.len().saturating_sub(ANSWERS_MAX);
        step.effects.extend(answers.into_iter().skip(skipped).map(|it| (it.line, it.explained)));
    }
    Some((event, step))
}

/// Chooses the call that sent the last of the conflicting answers. If no message broke the
/// guarantee, it is the latest call at the blamed server, or the last message that the
/// unanswered request led to.
fn blamed_event(
    challenge: Challenge,
    shot: &Shot<'_, ChallengeProtocol>,
    failure: &FirstViolation,
    answer: Option<u32>,
) -> Option<u32> {
    let (violation, trace) = (&failure.violation, shot.trace);
    let mut calls = shot.notes().iter().rev().filter_map(|(event, node, note)| match note {
        Note::Handled(call) => Some((*event, *node, call)),
        _ => None,
    });
    if let Some(blamed) = violation.node {
        return calls.find(|(_, node, call)| *node == blamed && !call.is_idle()).map(|it| it.0);
    }
    let record = trace.record(failure.detection_event);
    if record.node.is_some_and(|node| challenge.is_server(node))
        && violation.exhibits.iter().all(|it| it.request.is_none())
    {
        return None;
    }
    if record.message.is_some() {
        return answer.max(sending_event(trace, failure.detection_event));
    }
    let request = violation.exhibits.last()?.request?;
    let is_request = |note: &Note| matches!(note, Note::Requested { id, .. } if *id == request);
    let (asked, ..) = shot.notes().iter().find(|(.., note)| is_request(note))?;
    let mut caused = vec![*asked];
    for event in asked + 1..failure.detection_event {
        if trace.record(event).cause.is_some_and(|cause| caused.binary_search(&cause).is_ok()) {
            caused.push(event);
        }
    }
    let mut handled = calls.filter(|(.., call)| matches!(call.trigger, Trigger::Message { .. }));
    handled.find(|(event, ..)| caused.binary_search(event).is_ok()).map(|it| it.0)
}

/// Returns the event that first sent the message that arrives at `event`.
fn sending_event(trace: &Trace, event: u32) -> Option<u32> {
    let message = &trace.messages[trace.record(event).message? as usize];
    Some(message.copy_of.map_or(message, |original| &trace.messages[original as usize]).send_event)
}

/// Returns each answer in `violation`, in the order of sending.
fn sent_answers(
    challenge: Challenge,
    shot: &Shot<'_, ChallengeProtocol>,
    violation: &Violation,
) -> Vec<SentAnswer> {
    let (trace, notes) = (shot.trace, shot.notes());
    let origin = |(arrival, client, note): &(u32, NodeId, Note)| {
        let (Note::Answered { id, message } | Note::AnsweredAgain { id, message }) = note else {
            return None;
        };
        let event = sending_event(trace, *arrival).filter(|_| violation.involves(*id))?;
        let step = handler_report_at(trace, event)?;
        let sent_to = |to| Effect::Sent { message: message.whole(), to };
        let client = challenge.node_name(*client);
        let effect = sent_to(client.to_string());
        let (line, _) = step.effects.iter().find(|(_, other)| *other == effect)?;
        let time = clock(trace.record(event).time);
        let explained = sent_to(format!("{client} ({}, at {time})", step.server_name));
        Some(SentAnswer { event, line: *line, effect, explained })
    };
    let mut answers: Vec<_> = notes.iter().filter_map(origin).collect();
    sort_by_key(&mut answers, |answer| answer.event);
    answers.dedup();
    answers
}

/// Runs the top level of `source` on the first server, and returns its error.
pub fn top_level_error(challenge: Challenge, source: &str) -> Option<Error> {
    let protocol = ChallengeProtocol::from_packed(challenge, &script::pack(source), 0);
    protocol.outline(NodeId(0)).err().filter(|error| error.kind != ErrorKind::NoEngine)
}

/// Describes `call`, which `node` made at `event`.
pub(crate) fn describe(
    protocol: &ChallengeProtocol,
    trace: &Trace,
    (event, node): (u32, NodeId),
    call: &HandlerCall,
) -> HandlerReport {
    let (challenge, diagnosis) = (protocol.challenge, call.diagnosis(protocol));
    let sent = trace.record(event).sent.iter();
    let sent = sent.filter(|id| trace.messages[**id as usize].copy_of.is_none()).count();
    let (handler_name, from) = match &call.trigger {
        Trigger::Start => ("start".to_string(), None),
        Trigger::Timer(name) => (name.to_string(), None),
        Trigger::Message { from, message } => {
            let sender = name_for(challenge, node, *from);
            (message.kind.to_string(), Some((sender, literal(&message.fields))))
        }
    };
    let outline = protocol.outline(node).ok();
    let timer_name = |timer: &u8| {
        let handler = outline.as_ref().and_then(|it| it.handlers.get(usize::from(*timer)));
        handler.map_or("", |handler| &handler.name)
    };
    let mut sends = 0;
    let mut effect = |action: &Action| match action {
        Action::Send { to, kind, fields } => {
            sends += 1;
            let message = Message { kind: kind.clone(), fields: fields.clone() }.whole();
            let to = name_for(challenge, node, NodeId(*to as u16)).to_string();
            if sends <= sent {
                Effect::Sent { message, to }
            } else {
                Effect::Other(format!("Crashed before sending {message} to {to}"))
            }
        }
        Action::SetTimer { timer, least, most } => {
            let (least, most) = (Span::ms((*least).into()), Span::ms((*most).into()));
            let wait = if least == most { least.to_string() } else { format!("{least} to {most}") };
            Effect::Other(format!("Set the timer “{}” for {wait}", timer_name(timer)))
        }
        Action::CancelTimer { timer } => {
            Effect::Other(format!("Canceled the timer “{}”", timer_name(timer)))
        }
        Action::Log(text) => Effect::Logged(text.to_string()),
    };
    let effects = match &call.result {
        Ok(step) => step.effects.iter().map(|it| (it.line, effect(&it.action))).collect(),
        Err(_) => diagnosis
            .logs
            .iter()
            .map(|(line, it)| (*line, Effect::Logged(it.to_string())))
            .collect(),
    };
    let changes =
        call.result.as_ref().ok().zip(call.state_before()).map(|(step, [disk, memory])| {
            [changes("disk", disk, &step.disk), changes("memory", memory, &step.memory)].concat()
        });
    let mut warnings = diagnosis.warnings.clone();
    sort_by_key(&mut warnings, |it| (it.line, it.is_routine));
    warnings.dedup_by_key(|it| it.line);
    HandlerReport {
        node,
        server_name: challenge.node_name(node),
        handler_name,
        sender_and_fields: from,
        line_range: call.line_range,
        changes: changes.unwrap_or_default(),
        effects,
        warnings,
        error: call.result.as_ref().err().cloned(),
        is_idle: call.is_idle(),
    }
}

/// Returns the name of `other` in a sentence about `node`.
fn name_for(challenge: Challenge, node: NodeId, other: NodeId) -> &'static str {
    if other == node { "itself" } else { challenge.node_name(other) }
}
