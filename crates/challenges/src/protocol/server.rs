//! A node that runs the learner's code. It calls the engine and carries out the handler's effects.
//! After an error it runs nothing more, so that faulty code cannot keep the lab busy.

use super::diagnosis::Inputs;
use super::{ChallengeProtocol, HandlerCall, Message, Note, Timer, Trigger};
use script::{Action, Error, ErrorKind, Handler, HandlerInput, HandlerOutput, Outline};
use sim::{Context, Input, NodeId, Span};
use std::cell::OnceCell;
use std::rc::Rc;

/// The wait before the first `start` handler. Clocks that a link sets at time 0 are then in place.
const START_DELAY: Span = Span::ms(1);
/// The period at which the judge looks at a challenge without clients.
pub(crate) const WATCH_PERIOD: Span = Span::ms(100);

/// The limit on a server's engine steps: a burst, and a sustained rate per millisecond.
const STEPS: Limit = Limit { burst: 8_000_000, per_ms: 4_000 };
/// The limit on a server's handler calls and effects together.
const ACTIONS: Limit = Limit { burst: 2_000, per_ms: 2 };

/// The inputs of a call, and its result.
type Called = (Option<Inputs>, Result<Rc<HandlerOutput>, Error>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The code's `disk`, as JSON.
    pub disk: Rc<str>,
    /// The code's `memory`, as JSON.
    pub memory: Rc<str>,
    /// The error that stopped the code.
    pub error: Option<Error>,
    has_booted: bool,
    load: Load,
}

impl Server {
    pub(super) fn new(protocol: &ChallengeProtocol, me: NodeId) -> Server {
        let (disk, memory) = match protocol.outline(me) {
            Ok(outline) => (outline.initial_disk.clone(), outline.initial_memory.clone()),
            Err(_) => ("{}".into(), "{}".into()),
        };
        Server { disk, memory, error: None, has_booted: false, load: Load::default() }
    }

    pub(super) fn rebooted(&self, protocol: &ChallengeProtocol, me: NodeId) -> Server {
        Server { memory: Server::new(protocol, me).memory, ..self.clone() }
    }

    pub(super) fn step(
        &mut self,
        protocol: &ChallengeProtocol,
        input: Input<ChallengeProtocol>,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        let ChallengeProtocol {
            challenge, has_random_faults, is_lenient, needs_any_amount, ..
        } = *protocol;
        if input == Input::Boot {
            io.note(Note::Booted { challenge, has_random_faults, is_lenient, needs_any_amount });
        }
        if self.error.is_some() {
            return;
        }
        let outline = match protocol.outline(io.me()) {
            Ok(outline) => outline,
            Err(error) => return self.finish(Trigger::Start, None, (None, Err(error)), io),
        };
        match input {
            Input::Boot => self.boot(protocol, &outline, io),
            Input::Timer(Timer::Start) => self.start(protocol, &outline, io),
            Input::Timer(Timer::Handler(index)) => {
                let handler = &outline.handlers[usize::from(index)];
                arm_if_periodic(index, handler, io);
                let result = self.call(protocol, script::Input::Timer(index), io);
                self.finish(Trigger::Timer(handler.name.clone()), Some(handler), result, io);
            }
            Input::Timer(Timer::Watch) => {
                io.note(Note::StateJudged);
                io.arm(Timer::Watch, WATCH_PERIOD);
            }
            Input::Message { from, message } => {
                let (kind, fields) = (&*message.kind, &*message.fields);
                let input =
                    script::Input::Message { kind, from: challenge.node_code(from), fields };
                let (result, handler) = (self.call(protocol, input, io), outline.handler(kind));
                self.finish(Trigger::Message { from, message }, handler, result, io);
            }
            Input::Timer(_) | Input::Fsynced(_) | Input::Command(_) => {}
        }
    }

    fn boot(
        &mut self,
        protocol: &ChallengeProtocol,
        outline: &Outline,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        let is_first = !std::mem::replace(&mut self.has_booted, true);
        if is_first {
            io.arm(Timer::Start, START_DELAY);
        }
        if protocol.challenge.is_judged_by_state() {
            io.arm(Timer::Watch, WATCH_PERIOD);
        }
        for (index, handler) in (0..=u8::MAX).zip(&outline.handlers) {
            arm_if_periodic(index, handler, io);
        }
        if !is_first {
            self.start(protocol, outline, io);
        }
    }

    fn start(
        &mut self,
        protocol: &ChallengeProtocol,
        outline: &Outline,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        let result = self.call(protocol, script::Input::Start, io);
        self.finish(Trigger::Start, outline.handler("start"), result, io);
    }

    fn call(
        &mut self,
        protocol: &ChallengeProtocol,
        input: script::Input<'_>,
        io: &mut Context<'_, ChallengeProtocol>,
    ) -> Called {
        let (node, now) = (io.me().index(), io.now().0.div_euclid(1_000));
        let (disk, memory, mut rolls) = (self.disk.clone(), self.memory.clone(), Vec::new());
        let call = HandlerInput { node, disk: &disk, memory: &memory, now, input };
        let mut roll = |sides| {
            let number = io.roll(sides);
            rolls.push(number);
            number
        };
        let steps_before = script::steps_used();
        let result = protocol.program().and_then(|program| program.run_handler(&call, &mut roll));
        self.load.latest_steps = script::steps_used() - steps_before;
        let result = result.and_then(|step| {
            self.load.add(io.monotonic_now().0 / 1_000, step.effects.len() as u64 + 1)?;
            Ok(step)
        });
        let timer_handler = if let script::Input::Timer(index) = input { index } else { 0 };
        (
            Some(Inputs {
                node,
                disk,
                memory,
                now,
                timer_handler,
                rolls,
                diagnosis: OnceCell::new(),
            }),
            result,
        )
    }

    /// Saves the state and carries out the effects. The note comes first, because a crash in
    /// mid-step drops the later effects.
    fn finish(
        &mut self,
        trigger: Trigger,
        handler: Option<&Handler>,
        (inputs, result): Called,
        io: &mut Context<'_, ChallengeProtocol>,
    ) {
        io.note(Note::Handled(Rc::new(HandlerCall {
            trigger,
            line_range: handler.map(|handler| (handler.first_line, handler.last_line)),
            changes_disk: result.as_ref().is_ok_and(|step| step.disk != self.disk),
            changes_memory: result.as_ref().is_ok_and(|step| step.memory != self.memory),
            result: result.clone(),
            steps: std::mem::take(&mut self.load.latest_steps),
            inputs,
        })));
        match result {
            Ok(step) => {
                (self.disk, self.memory) = (step.disk.clone(), step.memory.clone());
                step.effects.iter().for_each(|effect| carry_out(&effect.action, io));
            }
            Err(error) => self.error = Some(error),
        }
    }
}

fn arm_if_periodic(index: u8, handler: &Handler, io: &mut Context<'_, ChallengeProtocol>) {
    if let Some(period) = handler.period {
        io.arm(Timer::Handler(index), Span::ms(period.into()));
    }
}

fn carry_out(action: &Action, io: &mut Context<'_, ChallengeProtocol>) {
    match action {
        Action::Send { to, kind, fields } => {
            io.send(NodeId(*to as u16), Message { kind: kind.clone(), fields: fields.clone() });
        }
        Action::SetTimer { timer, least, most } => {
            let wait = |ms: &u32| Span::ms((*ms).into());
            // Draw whole milliseconds, so that times are easy to read.
            let extra = if most > least { io.roll(most - least + 1) } else { 0 };
            io.arm(Timer::Handler(*timer), wait(&(least + extra)));
        }
        Action::CancelTimer { timer } => io.disarm(Timer::Handler(*timer)),
        Action::Log(_) => {}
    }
}

struct Limit {
    burst: u64,
    per_ms: u64,
}

/// Two leaky buckets, which stop code whose handlers are too expensive or too many together.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Load {
    steps: u64,
    actions: u64,
    updated_ms: i64,
    /// The steps of the call that is being handled.
    latest_steps: u64,
}

impl Load {
    fn add(&mut self, now_ms: i64, actions: u64) -> Result<(), Error> {
        let elapsed = now_ms.abs_diff(std::mem::replace(&mut self.updated_ms, now_ms));
        self.steps = self.steps.saturating_sub(elapsed * STEPS.per_ms) + self.latest_steps;
        self.actions = self.actions.saturating_sub(elapsed * ACTIONS.per_ms) + actions;
        let message = if self.actions > ACTIONS.burst {
            "The code sends too many messages or sets too many timers. Look for handlers that \
             keep answering each other."
        } else if self.steps > STEPS.burst {
            "The handlers together take too many steps. Do less work in each, or run them less \
             often."
        } else {
            return Ok(());
        };
        Err(Error { kind: ErrorKind::Limit, line: None, message: message.to_string() })
    }
}
