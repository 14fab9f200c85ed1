//! Like counter: a server's count never falls or exceeds the likes, and catches up when it is calm.

use super::{Ruling, got, server_of, whole_number};
use crate::guarantees::{CONVERGES, NEVER_FALLS, NO_EXTRA};
use crate::history::{Exhibit, History, Request, Violation};
use crate::lesson::pluralize;
use serde_json::Value;

pub(super) fn safety(history: &History, request: &Request) -> Ruling {
    let count = whole_number(history, request, "count")?;
    let (server, shown) = (server_of(history, request), |it| got(history, it, "count"));
    let sent = likes(history, |like| like.may_affect(request));
    if count > sent.into() {
        let text = format!("{server} shows more likes than there are.");
        let violation = Violation::new(NO_EXTRA, "A count is too high", &text);
        return Err(violation.showing([tally("The clients had sent", sent), shown(request)]));
    }
    let is_own = |it: &Request| it.server == request.server && it.precedes(request);
    let is_higher = |it: &Request| it.answer("count").and_then(Value::as_i64) > Some(count);
    if let Some(higher) = history.of_kind("count").rfind(|it| is_own(it) && is_higher(it)) {
        let text = format!("Both answers came from {server}, and no like can be taken back.");
        let violation = Violation::new(NEVER_FALLS, "A count fell", &text);
        return Err(violation.showing([shown(higher), shown(request)]));
    }
    let own = likes(history, is_own);
    if count < own.into() {
        let text = format!("The count of {server} must include every like that it has confirmed.");
        let violation = Violation::new(NEVER_FALLS, "A server lost its own like", &text);
        let confirmed = tally(&format!("{server} had confirmed"), own);
        return Err(violation.showing([confirmed, shown(request)]));
    }
    Ok(())
}

pub(super) fn convergence(history: &History, request: &Request) -> Ruling {
    let grace = history.challenge.spec().grace;
    let old = likes(history, |like| like.precedes_by(grace, request));
    if whole_number(history, request, "count")? >= old.into() {
        return Ok(());
    }
    let server = server_of(history, request);
    let text = format!("Everything had worked for {grace}, so {server} had to show all of them.");
    let confirmed = tally(&format!("Confirmed at least {grace} earlier"), old);
    let violation = Violation::new(CONVERGES, &format!("{server} still lacks a like"), &text);
    Err(violation.showing([confirmed, got(history, request, "count")]))
}

fn likes(history: &History, counts: impl Fn(&Request) -> bool) -> u32 {
    history.of_kind("like").filter(|like| counts(like)).count() as u32
}

fn tally(label: &str, likes: u32) -> Exhibit {
    Exhibit { label: label.to_string(), value: pluralize(likes, "like"), request: None }
}
