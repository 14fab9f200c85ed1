//! Quorum register: reads and writes are linearizable.

use super::{Ruling, SEARCH_STEPS, asked, confirmed, got, required};
use crate::guarantees::LINEARIZABLE;
use crate::history::{History, Outcome, Request, Violation};
use crate::json::show;
use crate::sim::linearizable::{Operation, Register, RegisterCall, Verdict, check_linearizable};
use crate::sim::sorted::sort_by_key;
use serde_json::Value;

/// A value, as the position of its first write. `None` is the initial `null`.
type Version = Option<usize>;

pub(super) fn safety(history: &History, read: &Request) -> Ruling {
    let value = required(history, read, ("value", "a value or null"), Some)?;
    let is_source = |write: &Request| write.may_affect(read) && write.fields["value"] == *value;
    if !value.is_null() && !history.of_kind("write").any(is_source) {
        let text = "No accepted write has this value. Before the first write, the value is null.";
        let violation = Violation::new(LINEARIZABLE, "A read got an invented value", text);
        return Err(violation.showing([got(history, read, "value")]));
    }
    let counts =
        |it: &&Request| it.is_confirmed() || is_write(it) && it.outcome != Outcome::Refused;
    let requests: Vec<&Request> = history.requests.iter().filter(counts).collect();
    let operations: Vec<_> = requests.iter().map(|it| operation(history, it)).collect();
    match check_linearizable(&Register { start: None }, &operations, SEARCH_STEPS) {
        Verdict::Not(proof) => {
            Err(explain(history, proof.iter().map(|at| requests[*at]).collect()))
        }
        Verdict::Linearizable | Verdict::Unknown => Ok(()),
    }
}

fn is_write(request: &Request) -> bool {
    request.kind == "write"
}

fn value_of(request: &Request) -> &Value {
    request.fields.get("value").or(request.answer("value")).unwrap_or(&Value::Null)
}

fn operation(
    history: &History,
    request: &Request,
) -> Operation<RegisterCall<Version>, Option<Version>> {
    let version = history.of_kind("write").position(|it| value_of(it) == value_of(request));
    let (call, answer) = if is_write(request) {
        (RegisterCall::Write(version), None)
    } else {
        (RegisterCall::Read, Some(version))
    };
    let returned = request.is_confirmed().then_some((request.order.1, answer));
    Operation { call, invoked: request.order.0, returned }
}

/// Describes requests that have no valid order.
fn explain(history: &History, mut proof: Vec<&Request>) -> Violation {
    sort_by_key(&mut proof, |request| request.order.1);
    let (title, text) = match proof[..] {
        [.., newer, read] if !is_write(read) && newer.precedes(read) => {
            let title = if is_write(newer) {
                "A read missed a confirmed write"
            } else {
                "A later read got an older value"
            };
            let (new, old) = (show(value_of(newer)), show(value_of(read)));
            (title, format!("With one copy, the record could not have gone from {new} to {old}."))
        }
        _ => {
            let text = "With one copy, these requests could not have had these results.";
            ("No order explains the answers", text.to_string())
        }
    };
    let exhibit = |request: &Request| match (is_write(request), request.is_confirmed()) {
        (false, _) => got(history, request, "value"),
        (true, true) => confirmed(history, request),
        (true, false) => asked(history, request),
    };
    Violation::new(LINEARIZABLE, title, &text).showing(proof.into_iter().map(exhibit))
}
