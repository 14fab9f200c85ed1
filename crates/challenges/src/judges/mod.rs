//! Applies a challenge's rules to a history, and has the parts that the rules share.
//!
//! A rule must hold for every run that a link can describe, because learners and the shrinker edit
//! runs freely. It may use only what a client can observe, or the state that the task names.

mod progress;
mod watch;

pub(crate) use progress::{Progress, is_alone, others_within};
pub(crate) use watch::{Seen, Watch, Watching};

use crate::guarantees::WELL_FORMED;
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::json;
use crate::texts::phrases::{clock, quantity};
use serde_json::Value;

pub(crate) type Ruling = Result<(), Violation>;

/// Step limit of one search for a linearization. A history that needs more counts as valid.
pub(crate) const SEARCH_STEPS: u32 = 100_000;

type Rule = fn(&History, &Request) -> Ruling;

pub(crate) enum Judge {
    Answers(Rules),
    State(Watching),
}

/// The rules of a challenge with clients.
pub(crate) struct Rules {
    /// Judges a successful change, whatever the faults.
    pub(crate) change: Rule,
    /// Judges a successful read, whatever the faults.
    pub(crate) read: Rule,
    /// Judges whether a read in a calm period is up to date.
    pub(crate) convergence: Rule,
    /// Judges whether a refused change has had an effect.
    pub(crate) refused: Rule,
    /// Judges the first and a further outcome of a request.
    pub(crate) repeated: fn(&History, &Request, &Request) -> Ruling,
    /// Returns the assumption that a new change breaks, if any.
    pub(crate) unexpected: fn(&History, &Request) -> Option<&'static str>,
    pub(crate) progress: Progress,
}

impl Judge {
    fn rules(&self) -> &Rules {
        let Judge::Answers(rules) = self else { unreachable!("there are no clients") };
        rules
    }

    /// Whether each server answers from its own state.
    pub(crate) fn answers_alone(&self) -> bool {
        matches!(self, Judge::Answers(Rules { progress: Progress::Always, .. }))
    }

    /// Whether some requests have the deadline for a prompt answer.
    pub(crate) fn has_prompt_answers(&self) -> bool {
        !matches!(self.rules().progress, Progress::WhenCalm(_))
    }
}

/// The rule that everything satisfies.
pub(crate) fn accept(_: &History, _: &Request) -> Ruling {
    Ok(())
}

/// The rule that any further outcome satisfies.
pub(crate) fn ignore(_: &History, _: &Request, _: &Request) -> Ruling {
    Ok(())
}

fn is_change(history: &History, request: &Request) -> bool {
    request.kind == history.challenge.spec().requests[0].verb
}

/// Judges a request that has just ended.
pub(crate) fn ended(history: &History, request: &Request) -> Ruling {
    let (rules, is_change) = (history.challenge.judge().rules(), is_change(history, request));
    match request.outcome {
        Outcome::Answered(_) => {
            safety(history, request)?;
            let is_calm = history.faults.is_calm(history.grace(), request.began);
            if is_calm && !is_change { (rules.convergence)(history, request) } else { Ok(()) }
        }
        Outcome::Refused if is_change => {
            (rules.refused)(history, request)?;
            progress::unanswered(history, request)
        }
        _ => progress::unanswered(history, request),
    }
}

/// Judges a request that has missed the deadline for a prompt answer.
pub(crate) fn overdue(history: &History, id: u32) -> Ruling {
    history.request(id).map_or(Ok(()), |request| progress::prompt(history, request))
}

/// Judges a further answer to a request.
pub(crate) fn repeated(history: &History, id: u32, outcome: &Outcome) -> Ruling {
    let Some(first) = history.request(id).filter(|it| it.outcome != Outcome::TimedOut) else {
        return Ok(());
    };
    let again = Request { outcome: outcome.clone(), ended: Some(history.now), ..first.clone() };
    (history.challenge.judge().rules().repeated)(history, first, &again)
}

/// Judges the servers' current state in a challenge without clients.
pub(crate) fn watched(history: &History) -> Ruling {
    let Judge::State(watching) = history.challenge.judge() else { return Ok(()) };
    (watching.judge)(history)
}

/// Returns the assumption of the challenge that a new request breaks, if any.
pub(crate) fn unexpected_request(history: &History, request: &Request) -> Option<&'static str> {
    let unexpected = history.challenge.judge().rules().unexpected;
    is_change(history, request).then(|| unexpected(history, request))?
}

/// Whether an earlier request of the same type had the same value in `field`.
pub(crate) fn is_repeat(history: &History, request: &Request, field: &str) -> bool {
    history.of_kind(request.kind).any(|it| it.fields[field] == request.fields[field])
}

/// Judges a successful answer by the rules that hold whatever the faults.
fn safety(history: &History, request: &Request) -> Ruling {
    let rules = history.challenge.judge().rules();
    (if is_change(history, request) { rules.change } else { rules.read })(history, request)
}

/// Judges the earlier answers again, because they may show the effect of a refused request.
pub(crate) fn rejudge(history: &History, refused: &Request) -> Ruling {
    let is_witness = |it: &&Request| it.is_confirmed() && it.order.1 > refused.order.0;
    let ruling = history.requests.iter().filter(is_witness).try_for_each(|it| safety(history, it));
    ruling.map_err(|violation| {
        let title = "A refused request had an effect".to_string();
        let label = label(history, refused, "was refused");
        Violation { title, ..violation }.showing([Exhibit { label, ..asked(history, refused) }])
    })
}

/// Returns a field of an answer in the required form, which `form` describes: "a whole number".
pub(crate) fn required<'r, T>(
    history: &History,
    request: &'r Request,
    (name, form): (&str, &str),
    convert: impl FnOnce(&'r Value) -> Option<T>,
) -> Result<T, Violation> {
    request.answer_field(name).and_then(convert).ok_or_else(|| {
        let text = format!("The answer to {} needs the field {name}, with {form}.", request.kind);
        let shown = got(history, request, name);
        Violation::new(WELL_FORMED, "An answer has the wrong form", &text).showing([shown])
    })
}

pub(crate) fn whole_number(
    history: &History,
    request: &Request,
    name: &str,
) -> Result<i64, Violation> {
    required(history, request, (name, "a whole number"), Value::as_i64)
}

pub(crate) fn array<'r>(
    history: &History,
    request: &'r Request,
    name: &str,
) -> Result<&'r [Value], Violation> {
    required(history, request, (name, "an array"), |value| value.as_array().map(Vec::as_slice))
}

/// Returns the items of a field of an answer that has already been judged.
pub(crate) fn items<'r>(request: &'r Request, name: &str) -> &'r [Value] {
    request.answer_field(name).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

/// Returns the first item that occurs a second time.
pub(crate) fn first_repeat(items: &[Value]) -> Option<&Value> {
    (0..items.len()).find(|at| items[..*at].contains(&items[*at])).map(|at| &items[at])
}

pub(crate) fn server_of(history: &History, request: &Request) -> &'static str {
    history.challenge.node_name(request.server)
}

pub(crate) fn label(history: &History, request: &Request, verb: &str) -> String {
    let time = clock(request.ended.unwrap_or(request.began));
    format!("At {time}, {} {verb}", history.challenge.node_name(request.client))
}

/// Returns the exhibit of a field of an answer.
pub(crate) fn got(history: &History, request: &Request, name: &str) -> Exhibit {
    let value = match (&request.outcome, request.answer_field(name)) {
        (Outcome::Refused, _) => "a refusal".to_string(),
        (_, Some(value)) => quantity(history.challenge, name, value),
        (_, None) => format!("no {name}"),
    };
    Exhibit { label: label(history, request, "got"), value, request: Some(request.id) }
}

/// Returns the exhibit of a request as it was sent.
pub(crate) fn asked(history: &History, request: &Request) -> Exhibit {
    let value = match json::show_fields(&request.text).as_str() {
        "{}" => request.kind.to_string(),
        fields => format!("{} {fields}", request.kind),
    };
    let client = history.challenge.node_name(request.client);
    let label = format!("At {}, {client} sent", clock(request.began));
    Exhibit { label, value, request: Some(request.id) }
}

/// Returns the exhibit of a request that has succeeded.
pub(crate) fn confirmed(history: &History, request: &Request) -> Exhibit {
    Exhibit { label: label(history, request, "completed"), ..asked(history, request) }
}
