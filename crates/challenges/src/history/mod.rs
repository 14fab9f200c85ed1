//! The record of a run that the judges read: requests with their outcomes, faults, and the
//! violations found so far. A run is judged up to its first violation.

mod faults;
mod request;
mod violation;

pub(crate) use faults::Faults;
pub use request::{Outcome, Request};
pub use violation::{Exhibit, Violation};

use crate::challenge::Challenge;
use crate::definitions;
use crate::guarantees::NO_ERROR;
use crate::json;
use crate::judges::{self, Seen, Watch};
use crate::protocol::{Command, HandlerCall, Message, Note};
use serde_json::Value;
use sim::fault::AppliedMessageFault;
use sim::{Fault, NodeId, Span, Time};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct History {
    /// The challenge, which the first note of a run names.
    pub(crate) challenge: Challenge,
    is_lenient: bool,
    pub(crate) needs_any_amount: bool,
    /// Every request, in the order in which they were sent.
    pub requests: Vec<Request>,
    /// The first violation. It may be followed by the first error in the code.
    pub violations: Vec<Violation>,
    /// The reason why the run went beyond the challenge's assumptions, after which only errors in
    /// the code are reported.
    pub unjudged_reason: Option<&'static str>,
    /// The time of the latest note or fault.
    pub(crate) now: Time,
    pub(crate) faults: Faults,
    pub(crate) watch: Watch,
    /// The store's prices, as a JSON array.
    pub(crate) prices: Rc<Value>,
    /// Number of requests and outcomes so far, which orders those that share a time.
    ticks: u32,
}

impl Default for History {
    fn default() -> History {
        History {
            challenge: Challenge::ALL[0],
            is_lenient: false,
            needs_any_amount: false,
            requests: Vec::new(),
            violations: Vec::new(),
            unjudged_reason: None,
            now: Time(0),
            faults: Faults::default(),
            watch: Watch::default(),
            prices: Rc::new(Value::Array(Vec::new())),
            ticks: 0,
        }
    }
}

impl History {
    /// Returns the length of the calm period after which progress is required.
    pub(crate) fn grace(&self) -> Span {
        let grace = self.challenge.spec().grace_period;
        if self.is_lenient { Span(lenient(grace.0)) } else { grace }
    }

    /// Returns the request with this id.
    pub fn request(&self, id: u32) -> Option<&Request> {
        self.requests.iter().rfind(|request| request.id == id)
    }

    /// Returns the requests of one type.
    pub fn of_kind<'h>(
        &'h self,
        kind: &'h str,
    ) -> impl DoubleEndedIterator<Item = &'h Request> + Clone {
        self.requests.iter().filter(move |request| request.kind == kind)
    }

    pub(crate) fn remember(&mut self, now: Time, who: NodeId, note: &Note) {
        self.advance(now);
        match note {
            Note::Booted { challenge, has_random_faults, is_lenient, needs_any_amount } => {
                (self.challenge, self.is_lenient) = (*challenge, *is_lenient);
                self.needs_any_amount = *needs_any_amount;
                if *has_random_faults {
                    self.unjudged_reason = Some("the link loses or repeats messages at random");
                }
                self.faults.record(*challenge, now, &Fault::Restart(who));
            }
            Note::Handled(handled) => self.record_call(who, handled),
            Note::Requested { id, command } => self.record_request(*id, who, command),
            Note::Answered { id, message } => self.end(*id, outcome_of(message)),
            Note::TimedOut(id) => self.end(*id, Outcome::TimedOut),
            Note::AnsweredAgain { id, message } => {
                self.judge(|it| judges::repeated(it, *id, &outcome_of(message)));
            }
            Note::Overdue(id) => self.judge(|it| judges::overdue(it, *id)),
            Note::Stored { by, prices } => {
                let prices = json::parse(prices);
                self.judge(|it| definitions::stored(it, *by, &prices));
                self.prices = Rc::new(prices);
            }
            Note::UnexpectedMessage(why) => {
                self.report_error(Violation::new(NO_ERROR, "A message cannot be handled", why));
            }
            Note::StateJudged | Note::ClientBusy | Note::Retried(_) | Note::Fenced { .. } => {}
        }
    }

    pub(crate) fn record_fault(&mut self, now: Time, fault: &Fault) {
        self.advance(now);
        self.unjudged_reason =
            self.unjudged_reason.or(faults::unexpected_fault(self.challenge, now, fault));
        self.faults.record(self.challenge, now, fault);
        if let Fault::Crash(node) = fault {
            self.watch.forget(*node);
        }
    }

    pub(crate) fn record_disturbance(&mut self, now: Time, disturbance: &AppliedMessageFault) {
        self.faults.record_disturbance(self.challenge, now, disturbance);
        self.unjudged_reason =
            self.unjudged_reason.or(self.faults.unexpected(self.challenge, disturbance));
    }

    /// Moves on to `now`. A deadline of a watched challenge may have passed since the last event.
    fn advance(&mut self, now: Time) {
        if std::mem::replace(&mut self.now, now) < now && self.challenge.is_judged_by_state() {
            self.judge(judges::watched);
        }
    }

    fn record_call(&mut self, server: NodeId, handled: &HandlerCall) {
        match &handled.result {
            Err(error) => self.report_error(Violation::of_error(self.challenge, server, error)),
            Ok(step) if self.challenge.is_judged_by_state() => {
                if handled.changes_disk || handled.changes_memory || !self.watch.knows(server) {
                    let seen = self.watch.update(&Seen {
                        challenge: self.challenge,
                        now: self.now,
                        server,
                        step,
                    });
                    self.judge(|it| seen.and_then(|()| judges::watched(it)));
                }
            }
            Ok(_) => {}
        }
    }

    fn record_request(&mut self, id: u32, client: NodeId, command: &Command) {
        self.ticks += 1;
        let request = Request::new(id, client, command, (self.now, self.ticks));
        self.unjudged_reason = self.unjudged_reason.or(judges::unexpected_request(self, &request));
        self.requests.push(request);
    }

    fn end(&mut self, id: u32, outcome: Outcome) {
        self.ticks += 1;
        let Some(index) = self.requests.iter().rposition(|request| request.id == id) else {
            return;
        };
        self.requests[index].end(outcome, (self.now, self.ticks));
        self.judge(|it| judges::ended(it, &it.requests[index]));
    }

    fn judge(&mut self, rule: impl FnOnce(&History) -> Result<(), Violation>) {
        if self.violations.is_empty()
            && self.unjudged_reason.is_none()
            && let Err(violation) = rule(self)
        {
            self.violations.push(Violation { time: self.now, ..violation });
        }
    }

    fn report_error(&mut self, violation: Violation) {
        if self.violations.iter().all(|known| known.guarantee != NO_ERROR) {
            self.violations.push(Violation { time: self.now, ..violation });
        }
    }
}

/// Returns the time that lenient judges allow in place of `time`.
pub(crate) fn lenient(time: u64) -> u64 {
    time * 3 / 2
}

pub(crate) fn outcome_of(answer: &Message) -> Outcome {
    if answer.is_refusal() {
        Outcome::Refused
    } else {
        Outcome::Answered(Rc::new(json::parse(&answer.fields)))
    }
}
