//! The notes from which the history, the captions and the marked lines of code are made.

use super::diagnosis::Inputs;
use super::{Command, Message};
use crate::challenge::Challenge;
use script::{Action, Error, HandlerOutput};
use sim::NodeId;
use std::fmt;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub enum Note {
    /// A server has started or restarted.
    Booted {
        challenge: Challenge,
        has_random_faults: bool,
        is_lenient: bool,
        needs_any_amount: bool,
    },
    /// A server ran the learner's code.
    Handled(Rc<HandlerCall>),
    /// The judge's timer fired.
    StateJudged,
    /// A client sent a new request.
    Requested { id: u32, command: Command },
    /// A client sent nothing, because it makes one request at a time.
    ClientBusy,
    /// A client sent a request again.
    Retried(u32),
    /// A client got the first answer or refusal for a request.
    Answered { id: u32, message: Message },
    /// A client got a further answer, or one for which it had stopped waiting.
    AnsweredAgain { id: u32, message: Message },
    /// A request has missed the deadline for a prompt answer.
    Overdue(u32),
    /// A client stopped waiting, so the request's outcome is unknown.
    TimedOut(u32),
    /// The store replaced its prices with this JSON array, on behalf of a worker.
    Stored { by: NodeId, prices: Rc<str> },
    /// The store refused a worker's token, because it has seen a higher one.
    Fenced { by: NodeId, token: i64 },
    /// A client or the store got a message that it cannot handle, for this reason.
    UnexpectedMessage(String),
}

/// One call of the learner's code.
#[derive(Clone, Debug)]
pub struct HandlerCall {
    pub trigger: Trigger,
    /// The first and last line of the handler, if there is one.
    pub line_range: Option<(u32, u32)>,
    /// The new state and the effects. After an error, nothing was saved or sent.
    pub result: Result<Rc<HandlerOutput>, Error>,
    pub changes_disk: bool,
    pub changes_memory: bool,
    /// Number of engine steps that the call took.
    pub(crate) steps: u64,
    /// `None` if the top level failed, so that no handler could be called.
    pub(super) inputs: Option<Inputs>,
}

/// The reason why a handler ran.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trigger {
    Start,
    /// A timer with this name, such as "timeout" or "every 100 ms".
    Timer(Rc<str>),
    Message {
        from: NodeId,
        message: Message,
    },
}

impl HandlerCall {
    /// Whether the call changed no state, and neither sent nor logged anything.
    pub fn is_idle(&self) -> bool {
        let is_timer = |action: &Action| {
            matches!(action, Action::SetTimer { .. } | Action::CancelTimer { .. })
        };
        let is_silent =
            |step: &Rc<HandlerOutput>| step.effects.iter().all(|it| is_timer(&it.action));
        !self.changes_disk && !self.changes_memory && self.result.as_ref().is_ok_and(is_silent)
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::Booted { .. } => f.write_str("It loads the code."),
            Note::Handled(handled) => handled.fmt(f),
            Note::StateJudged => f.write_str("The lab looks at its state."),
            Note::Requested { command, .. } => write!(f, "It sends {command}."),
            Note::ClientBusy => {
                f.write_str("It is still waiting for an answer, so it sends nothing.")
            }
            Note::Retried(_) => f.write_str("It repeats the request."),
            Note::Answered { message, .. } if message.is_refusal() => {
                f.write_str("The request is refused.")
            }
            Note::Answered { .. } => f.write_str("The request has succeeded."),
            Note::AnsweredAgain { .. } => f.write_str("It was no longer waiting for that answer."),
            Note::Overdue(_) => f.write_str("It has waited for more than 100\u{a0}ms."),
            Note::TimedOut(_) => f.write_str("It stops waiting, so the outcome is unknown."),
            Note::Stored { .. } => f.write_str("It replaces its prices."),
            Note::Fenced { token, .. } => write!(f, "It refuses the old token {token}."),
            Note::UnexpectedMessage(why) => f.write_str(why),
        }
    }
}

impl fmt::Display for HandlerCall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let step = match &self.result {
            Ok(step) => step,
            Err(error) => return error.fmt(f),
        };
        f.write_str(match (self.changes_disk, self.changes_memory) {
            (true, true) => "Its disk and its memory change.",
            (true, false) => "Its disk changes.",
            (false, true) => "Its memory changes.",
            (false, false) => "Its state stays the same.",
        })?;
        step.effects.iter().try_for_each(|effect| match &effect.action {
            Action::Log(text) => write!(f, " It logs “{text}”."),
            _ => Ok(()),
        })
    }
}
