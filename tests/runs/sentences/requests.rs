//! Checks that a sentence about one request names it while its node has several. In the patterns
//! that are not listed, such sentences always name their value, cart or transfer.

use super::Text;
use lesson::run::Trace;

/// The requests of a pattern.
struct Requests {
    pattern: &'static str,
    /// The word that precedes a request's number.
    noun: &'static str,
    /// The fact that starts a request.
    begins: &'static str,
    /// The fact that completes one.
    ends: &'static str,
    /// The facts and story parts that are about one request.
    about_one: &'static [&'static str],
}

const REQUESTS: &[Requests] = &[
    Requests {
        pattern: "idempotency",
        noun: "purchase",
        begins: "pays",
        ends: "confirmed",
        about_one: &["backs-off", "retries", "gives-up", "confirmed", "retry", "give-up"],
    },
    Requests {
        pattern: "federated-query",
        noun: "query",
        begins: "asks",
        ends: "receives-result",
        about_one: &["misses-source"],
    },
];

pub(super) fn check(trace: &Trace, text: &Text<'_>) -> Result<(), String> {
    let applies = |it: &&Requests| it.pattern == trace.pattern && it.about_one.contains(&text.id);
    let Some(Requests { noun, begins, ends, .. }) = REQUESTS.iter().find(applies) else {
        return Ok(());
    };
    let notes = || trace.records[..text.at as usize].iter().flat_map(|record| &record.notes);
    // A client speaks of its own requests, and a server of those of all clients.
    let client = notes().find(|note| Some(note.node) == text.node && note.fact_id == *begins);
    let count = |fact: &str| {
        notes()
            .filter(|it| it.fact_id == fact && client.is_none_or(|own| own.node == it.node))
            .count()
    };
    let mut after_noun = text.words.split(noun).skip(1).map(str::trim_start);
    let is_named = after_noun.any(|rest| rest.starts_with(|first: char| first.is_ascii_digit()));
    let is_named = is_named || text.words.contains("for the copy");
    if !is_named && count(begins) > count(ends) + 1 {
        return Err(format!("it does not say which {noun} it means"));
    }
    Ok(())
}
