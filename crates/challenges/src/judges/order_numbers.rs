//! Order numbers: every number is in range and is used once.

use super::{Ruling, got, server_of, whole_number};
use crate::guarantees::{IN_RANGE, UNIQUE};
use crate::history::{History, Request, Violation};

pub(super) fn safety(history: &History, take: &Request) -> Ruling {
    let number = whole_number(history, take, "number")?;
    let shown = |request| got(history, request, "number");
    if !(1..=9_999).contains(&number) {
        let text = "An order number must be between 1 and 9999.";
        let violation = Violation::new(IN_RANGE, "A number is out of range", text);
        return Err(violation.showing([shown(take)]));
    }
    let is_same = |it: &&Request| it.id != take.id && it.answer("number") == take.answer("number");
    let Some(first) = history.requests.iter().find(is_same) else { return Ok(()) };
    let (one, other) = (server_of(history, first), server_of(history, take));
    let text = if one == other {
        format!("{one} handed out number {number} twice.")
    } else {
        format!("{one} and {other} both handed out number {number}.")
    };
    let violation = Violation::new(UNIQUE, "Two orders got the same number", &text);
    Err(violation.showing([shown(first), shown(take)]))
}
