//! Gossip: a server shows only real posts, and gets every post that a running server has.

use super::{Ruling, array, confirmed, first_repeat, got, items, server_of};
use crate::guarantees::{REAL_POSTS, SPREADS};
use crate::history::{History, Request, Violation};
use crate::json::show;
use crate::sim::Status;
use serde_json::Value;

pub(super) fn safety(history: &History, read: &Request) -> Ruling {
    let texts = array(history, read, "texts")?;
    let is_real = |text: &Value| {
        history.of_kind("post").any(|post| post.may_affect(read) && post.fields["text"] == *text)
    };
    let (title, text) = if let Some(text) = texts.iter().find(|text| !is_real(text)) {
        (
            "A server shows an invented post",
            format!("No accepted post has the text {}.", show(text)),
        )
    } else if let Some(text) = first_repeat(texts) {
        ("A server shows a post twice", format!("{} was posted only once.", show(text)))
    } else {
        return Ok(());
    };
    Err(Violation::new(REAL_POSTS, title, &text).showing([got(history, read, "texts")]))
}

pub(super) fn convergence(history: &History, read: &Request) -> Ruling {
    let (texts, grace) = (items(read, "texts"), history.challenge.spec().grace);
    let is_due = |it: &&Request| {
        it.precedes_by(grace, read) && history.faults.status(it.server) == Status::Up
    };
    for witness in history.requests.iter().filter(is_due) {
        let posted = witness.fields.get("text");
        let known = posted.map_or_else(|| items(witness, "texts"), std::slice::from_ref);
        let Some(missing) = known.iter().find(|text| !texts.contains(text)) else { continue };
        let (source, server) = (server_of(history, witness), server_of(history, read));
        let text = format!(
            "{source} had {} and is running. {server} still lacks it after {grace} without a new \
             fault.",
            show(missing)
        );
        let proof = match posted {
            Some(_) => confirmed(history, witness),
            None => got(history, witness, "texts"),
        };
        let violation = Violation::new(SPREADS, &format!("A post did not reach {server}"), &text);
        return Err(violation.showing([proof, got(history, read, "texts")]));
    }
    Ok(())
}
