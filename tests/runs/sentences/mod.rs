//! Checks the sentences of a run against its facts, for every pattern. The oracle reads captions,
//! notes, story parts and the status line, and compares them with the trace's messages, cuts and
//! rules. It uses none of the code that writes the sentences.
//!
//! Each submodule checks one kind of claim. `runs.rs` generates runs in which such claims are
//! likely to be false.

mod arrivals;
mod groups;
mod requests;
mod rules;
mod runs;
mod sends;
mod tests;

use lesson::run::Trace;
use sim::NodeId;

pub use runs::sentences_are_true;

/// A caption, a note or a story part.
struct Text<'t> {
    /// The event that it describes.
    at: u32,
    /// The node that "it" refers to, if any.
    node: Option<NodeId>,
    /// The note's fact or the part's id. Empty for a caption.
    id: &'static str,
    words: &'t str,
}

fn texts(trace: &Trace) -> Vec<Text<'_>> {
    let mut all = Vec::new();
    for (at, record) in (0..).zip(&trace.records) {
        all.push(Text { at, node: record.node, id: "", words: &record.text });
        let notes = record.notes.iter();
        all.extend(notes.map(|it| Text {
            at,
            node: Some(it.node),
            id: it.fact_id,
            words: &it.text,
        }));
    }
    all.extend(trace.parts.iter().filter_map(|part| {
        let at = part.trigger_event?;
        Some(Text { at, node: trace.record(at).node, id: part.name, words: &part.text })
    }));
    all
}

/// A sentence that is false of its run.
#[derive(Debug)]
struct Falsehood {
    /// The contradiction.
    why: String,
    /// The text that contains the sentence.
    text: String,
}

/// Returns the sentences of `trace` that its facts contradict.
fn falsehoods(trace: &Trace) -> Vec<Falsehood> {
    let all = texts(trace);
    let mut found = rules::check(trace, &all);
    for text in &all {
        let checks = [sends::check, arrivals::check, groups::check, requests::check];
        let reasons = checks.into_iter().filter_map(|check| check(trace, text).err());
        found.extend(reasons.map(|why| Falsehood {
            why: format!("{why} at event {}", text.at),
            text: text.words.to_string(),
        }));
    }
    found
}

/// Describes each sentence of `trace` that its facts contradict.
pub fn false_sentences(trace: &Trace) -> Vec<String> {
    falsehoods(trace).iter().map(|it| format!("{}: {}", it.why, it.text)).collect()
}

/// Returns the node whose name begins `words`, ignoring case and a leading "the".
fn node_named(trace: &Trace, words: &str) -> Option<NodeId> {
    let words = words.to_lowercase();
    let words = words.strip_prefix("the ").unwrap_or(&words);
    let named = (0..).map(NodeId).zip(&trace.cast).filter(|(_, info)| {
        let rest = words.strip_prefix(&info.name.to_lowercase());
        rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    });
    named.max_by_key(|(_, info)| info.name.len()).map(|(id, _)| id)
}
