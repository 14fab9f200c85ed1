//! Checks that a sentence with "sends", or a verb like it, describes a message that was sent. If
//! the sentence names a recipient, the message must go there.

use super::{Text, node_named};
use lesson::run::Trace;
use sim::NodeId;

/// Verbs that say that a message leaves now. The recipient follows the next "to".
const VERBS: &[&str] = &[
    "sends",
    "resends",
    "is sent",
    "replies",
    "forwards",
    "retries",
    "hands",
    "grants",
    "promises the lease",
    "announces",
    "votes yes",
    "votes no",
    "votes YES",
    "votes NO",
    "orders both",
    "orders its",
    "orders the clients",
    "acknowledges it",
    "publishes version",
    "copies a table",
    "syncs",
];
/// Like `VERBS`, but the recipient follows the verb directly.
const VERBS_WITH_RECIPIENT: &[&str] =
    &["asks", "tells", "answers", "pings", "notifies", "promotes"];
/// Words after a verb that negate it.
const NEGATIONS: &[&str] = &["no ", "nothing", "the subscriber no "];
/// Words before a verb, in the same clause, that make it a condition or a noun.
const NOT_AN_ACTION: &[&str] = &[
    "if ",
    "before it",
    "until ",
    "when ",
    "that ",
    "for ",
    "no ",
    "of ",
    "in ",
    "without ",
    "by ",
    "the first ",
    "two ",
];
/// Passages with such a verb that state a rule of the protocol, or do not mean a message.
const NOT_ABOUT_A_MESSAGE: &[&str] = &[
    "answers, so it raises",
    "each one sends a heartbeat",
    "rides on pings",
    "1 service sends",
    "standby already answers",
    "standby now answers",
    "The query asks every source",
    "grants the lease for",
    "tells the doctor",
    "With its next messages",
    "With PreVote",
    "nor asks",
    " off here: ",
    " breaks: ",
    "the comment it answers",
];

pub(super) fn check(trace: &Trace, text: &Text<'_>) -> Result<(), String> {
    if !VERBS.iter().chain(VERBS_WITH_RECIPIENT).any(|verb| text.words.contains(verb)) {
        return Ok(());
    }
    if text.words.contains(" is sent twice. It has no effect: ") {
        return Ok(());
    }
    for sentence in without_quotes(text.words).split(". ") {
        if NOT_ABOUT_A_MESSAGE.iter().any(|passage| sentence.contains(passage)) {
            continue;
        }
        for verb in VERBS.iter().chain(VERBS_WITH_RECIPIENT) {
            for rest in claims(sentence, verb) {
                let to = recipient(trace, verb, rest);
                if !was_sent(trace, text, to) {
                    let to = to.map_or(String::new(), |id| format!(" to {}", trace.name(id)));
                    return Err(format!("“{verb}”, but no message is sent{to}"));
                }
            }
        }
    }
    Ok(())
}

/// Removes what users wrote.
fn without_quotes(words: &str) -> String {
    words.split(['“', '”']).step_by(2).collect::<Vec<_>>().join("…")
}

/// Returns the rest of the sentence after each use of `verb` as something that happens now.
fn claims<'s>(sentence: &'s str, verb: &'s str) -> impl Iterator<Item = &'s str> {
    sentence.match_indices(verb).filter_map(|(start, verb)| {
        let (before, rest) = (&sentence[..start], &sentence[start + verb.len()..]);
        let is_word = before.ends_with(' ') && !rest.starts_with(char::is_alphanumeric);
        let rest = rest.trim_start();
        let clause = before.rsplit([',', ':']).next()?.to_lowercase();
        let clause = clause.rsplit(" and ").next()?;
        let is_plural_noun = clause.trim_end().rsplit(' ').next()?.parse::<u32>().is_ok()
            && ["answers", "replies"].contains(&verb)
            && !clause.contains("node");
        let is_hedged =
            NOT_AN_ACTION.iter().any(|word| format!(" {clause}").contains(&format!(" {word}")));
        let is_negated = NEGATIONS.iter().any(|word| rest.starts_with(word));
        (is_word && !is_plural_noun && !is_hedged && !is_negated).then_some(rest)
    })
}

fn recipient(trace: &Trace, verb: &str, rest: &str) -> Option<NodeId> {
    if VERBS_WITH_RECIPIENT.contains(&verb) {
        return node_named(trace, rest);
    }
    // An order says where the traffic goes, not where the message goes.
    let clause = rest.split([',', ':']).next().filter(|_| !verb.starts_with("orders"))?;
    node_named(trace, clause.split_once("to ")?.1)
}

/// Whether the event sent a message, or else delivered one from the node that the text starts with.
/// A story part may tell a message when it arrives.
fn was_sent(trace: &Trace, text: &Text<'_>, to: Option<NodeId>) -> bool {
    let record = trace.record(text.at);
    let name = |id: &u32| trace.messages[*id as usize].name;
    // The name of a replica contains that of its source, which stands for all its replicas.
    let is_to = |id: NodeId| to.is_none_or(|to| trace.name(id).contains(trace.name(to)));
    let subject = node_named(trace, text.words);
    let delivered = record.message.as_ref().map(name);
    record.sent.iter().map(name).any(|it| is_to(it.to))
        || delivered
            .is_some_and(|it| subject == Some(it.from) && subject != text.node && is_to(it.to))
}

/// Some of the passages are too rare to expect in a run, so this looks at the texts' source.
#[test]
fn every_exempt_passage_is_still_in_a_text() {
    let texts = crate::tidy::pattern_texts();
    // A final colon may come from the sentence that embeds the passage.
    let is_stale = |passage: &&&str| !texts.contains(passage.trim_end_matches(": "));
    let stale: Vec<_> = NOT_ABOUT_A_MESSAGE.iter().filter(is_stale).collect();
    assert!(stale.is_empty(), "remove from NOT_ABOUT_A_MESSAGE: {stale:?}");
}
