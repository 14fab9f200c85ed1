//! Replicated log: all answers are prefixes of one sequence of real entries.

use super::{Ruling, array, first_repeat, got, items};
use crate::guarantees::{LOGGED_ONCE, ONE_ORDER};
use crate::history::{History, Request, Violation};
use crate::json::show;
use serde_json::Value;

pub(super) fn safety(history: &History, append: &Request) -> Ruling {
    let (log, shown) = (array(history, append, "log")?, |it| got(history, it, "log"));
    if let Some((title, text)) = flaw(history, append, log) {
        return Err(Violation::new(LOGGED_ONCE, title, &text).showing([shown(append)]));
    }
    let disagrees = |other: &&Request| {
        let other = items(other, "log");
        !other.starts_with(log) && !log.starts_with(other)
    };
    let Some(other) = history.requests.iter().rfind(disagrees) else { return Ok(()) };
    let pairs = items(other, "log").iter().zip(log);
    let place = pairs.take_while(|(one, other)| one == other).count() + 1;
    let text = format!("They differ at entry {place}, so the machine’s steps have two orders.");
    let violation = Violation::new(ONE_ORDER, "Two logs disagree", &text);
    Err(violation.showing([shown(other), shown(append)]))
}

/// Returns the title and the text of a mistake that shows in `log` alone.
fn flaw(history: &History, append: &Request, log: &[Value]) -> Option<(&'static str, String)> {
    let own = &append.fields["entry"];
    let is_real = |entry: &Value| {
        history.requests.iter().any(|it| it.may_affect(append) && it.fields["entry"] == *entry)
    };
    if let Some(entry) = first_repeat(log) {
        Some(("An entry is in the log twice", format!("{} was sent only once.", show(entry))))
    } else if log.last() != Some(own) {
        let text = format!("The answer must be the log up to {}.", show(own));
        Some(("A log does not end with its entry", text))
    } else {
        let entry = show(log.iter().find(|entry| !is_real(entry))?);
        Some(("A log has a refused or invented entry", format!("No accepted request has {entry}.")))
    }
}
