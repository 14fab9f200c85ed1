//! Read your writes: no customer goes back to an older address, and followers catch up when it is
//! calm. Saves are ordered as the leader receives them.

use super::{Ruling, confirmed, got, required, server_of};
use crate::guarantees::{CATCHES_UP, NEVER_BACK, REAL_ADDRESS};
use crate::history::{Exhibit, History, Request, Violation};

pub(super) fn safety(history: &History, load: &Request) -> Ruling {
    let address = required(history, load, ("address", "an address or null"), Some)?;
    let is_source = |save: &Request| save.may_affect(load) && save.fields["address"] == *address;
    if !address.is_null() && !history.of_kind("save").any(is_source) {
        let text = "No accepted save has this address. Before the first save, the address is null.";
        let violation = Violation::new(REAL_ADDRESS, "A customer got an invented address", text);
        return Err(violation.showing([exhibit(history, load)]));
    }
    let seen = version(history, load);
    let own = history.requests.iter().filter(|it| it.client == load.client && it.precedes(load));
    let Some(newer) = own.rev().find(|it| version(history, it) > seen) else { return Ok(()) };
    let (customer, server) = (history.challenge.name_of(load.client), server_of(history, load));
    let verb = if newer.kind == "save" { "saved" } else { "seen" };
    let text = format!("{customer} had already {verb} a newer address than the one from {server}.");
    let violation = Violation::new(NEVER_BACK, &format!("{customer} got an older address"), &text);
    Err(violation.showing([exhibit(history, newer), exhibit(history, load)]))
}

pub(super) fn convergence(history: &History, load: &Request) -> Ruling {
    let grace = history.challenge.spec().grace;
    let latest = history.of_kind("save").rfind(|save| save.precedes_by(grace, load));
    let Some(save) = latest.filter(|save| version(history, save) > version(history, load)) else {
        return Ok(());
    };
    let server = server_of(history, load);
    let text = format!("Everything had worked for {grace}, so {server} had to be up to date.");
    let violation = Violation::new(CATCHES_UP, &format!("{server} is still stale"), &text);
    Err(violation.showing([exhibit(history, save), exhibit(history, load)]))
}

/// Returns the position among all saves of the address that `request` saved or loaded.
fn version(history: &History, request: &Request) -> Option<usize> {
    let address = request.fields.get("address").or(request.answer("address"))?;
    history.of_kind("save").position(|save| save.fields["address"] == *address)
}

fn exhibit(history: &History, request: &Request) -> Exhibit {
    if request.kind == "save" {
        confirmed(history, request)
    } else {
        got(history, request, "address")
    }
}
