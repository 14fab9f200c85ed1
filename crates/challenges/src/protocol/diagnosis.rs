//! The log lines and warnings of a run's handlers. They come from running a handler again when it
//! is shown, so they cost a test nothing.

use super::{ChallengeProtocol, HandlerCall, Note, Trigger};
use lesson::link::Link;
use lesson::run::Trace;
use script::{Diagnosis, HandlerInput, Input, Warning};
use std::cell::OnceCell;
use std::rc::Rc;

/// Maximum number of warnings that go with a verdict.
const WARNINGS_MAX: usize = 3;
/// Number of calls at each end of a run that are searched for such warnings.
const CALLS_SEARCHED: usize = 200;

/// The inputs of a call, apart from its trigger.
#[derive(Clone, Debug)]
pub(super) struct Inputs {
    pub node: usize,
    pub disk: Rc<str>,
    pub memory: Rc<str>,
    pub now: i64,
    /// The index of the handler, for a timer.
    pub timer_handler: u8,
    pub rolls: Vec<u32>,
    pub diagnosis: OnceCell<Rc<Diagnosis>>,
}

impl HandlerCall {
    /// Returns the `disk` and the `memory` with which the call began.
    pub(crate) fn state_before(&self) -> Option<[&str; 2]> {
        self.inputs.as_ref().map(|it| [&*it.disk, &*it.memory])
    }

    /// Returns the call's log lines and warnings, also if it failed.
    pub fn diagnosis(&self, protocol: &ChallengeProtocol) -> Rc<Diagnosis> {
        let (Some(inputs), Ok(program)) = (&self.inputs, &protocol.program) else {
            return Rc::default();
        };
        let input = match &self.trigger {
            Trigger::Start => Input::Start,
            Trigger::Timer(_) => Input::Timer(inputs.timer_handler),
            Trigger::Message { from, message } => {
                let from = &program.node_names()[from.index()];
                Input::Message { kind: &message.kind, from, fields: &message.fields }
            }
        };
        let Inputs { node, ref disk, ref memory, now, ref rolls, .. } = *inputs;
        let call = HandlerInput { node, disk, memory, now, input };
        inputs.diagnosis.get_or_init(|| Rc::new(program.diagnose(&call, rolls))).clone()
    }
}

/// Returns the log lines and warnings of the handler that ran at `event`, if one did.
pub fn diagnosis(trace: &Trace, event: u32) -> Option<Rc<Diagnosis>> {
    trace.with_shot::<ChallengeProtocol, _>(event, |protocol, shot| {
        let mut own = shot.notes().iter().rev().take_while(|(at, ..)| *at == shot.event);
        own.find_map(|(.., note)| Some(call_of(note)?.diagnosis(protocol)))
    })?
}

/// Returns the warnings to show with a failure at `event`, each with its event: the earliest ones
/// that are not routine, one for each line of code.
pub fn warnings_until(trace: &Trace, event: u32) -> Vec<(u32, Warning)> {
    let mut found: Vec<(u32, Warning)> = Vec::new();
    trace.with_shot::<ChallengeProtocol, _>(event, |protocol, shot| {
        let calls = shot.notes().iter().filter_map(|(at, _, note)| Some((*at, call_of(note)?)));
        let calls: Vec<_> = calls.collect();
        let (first, rest) = calls.split_at(CALLS_SEARCHED.min(calls.len()));
        for (at, call) in first.iter().chain(&rest[rest.len().saturating_sub(CALLS_SEARCHED)..]) {
            for warning in call.diagnosis(protocol).warnings.iter().filter(|it| !it.is_routine) {
                if found.iter().all(|(_, known)| known.line != warning.line) {
                    found.push((*at, warning.clone()));
                }
            }
        }
    });
    found.truncate(WARNINGS_MAX);
    found
}

/// Plays the link of a failed run, and returns the warnings to show with its verdict.
pub fn warnings_of(link: &Link) -> Vec<Warning> {
    let trace = crate::lesson().run(link);
    let event =
        crate::first_failure(&trace).map_or(trace.last(), |failure| failure.detection_event);
    warnings_until(&trace, event).into_iter().map(|(_, warning)| warning).collect()
}

fn call_of(note: &Note) -> Option<&HandlerCall> {
    match note {
        Note::Handled(call) => Some(call),
        _ => None,
    }
}
