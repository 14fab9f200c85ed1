//! The parts of a link between `&`, and the interventions between `~`.
//!
//! A word that somebody typed into an intervention may hold any sign. So a sign that was encoded or
//! changed on the way counts as one between parts only where no such word can hold it, or where
//! nothing else would make sense.

use super::decode;
use super::intervention::{holds_text, loose_time};
use super::spelling::{fold, lower, narrow, plain};

/// The names that every link knows; all others are parameters.
const WORDS: &[&str] = &[
    "do", "skip", "at", "select", "with", "cut", "clocks", "embed", "run", "exercise", "given",
    "goal", "may", "task", "note",
];

/// Longer names are none: looking further for the end of one would cost time.
const NAME_MAX: usize = 40;

/// The word of every link that `name` is.
pub(super) fn word(name: &str) -> Option<&'static str> {
    let find = |name: &str| WORDS.iter().find(|word| **word == name).copied();
    let folded = || Some(name).filter(|name| name.len() <= NAME_MAX).map(fold);
    find(name).or_else(|| find(&folded()?))
}

/// Whether a part of this name lists interventions.
fn lists_acts(name: &str) -> bool {
    matches!(word(name.trim()), Some("do" | "given"))
}

/// Names, decoded, and values as they stand.
pub(super) fn parts(query: &str) -> Vec<(String, &str)> {
    let mut all = Vec::new();
    for part in query.split('&').flat_map(pieces).filter(|part| !part.trim().is_empty()) {
        let equals = || part.find("%3D").or_else(|| part.find("%3d"));
        let (name, value) = match (part.split_once('='), equals()) {
            (Some(pair), _) => pair,
            (None, Some(at)) => (&part[..at], &part[at + 3..]),
            (None, None) => (part, ""),
        };
        let name = decode(name).trim().to_string();
        if !name.is_empty() || !decode(value).trim().is_empty() {
            all.push((name, value));
        }
    }
    all
}

/// `part`, taken apart at each `;` after which another name follows.
fn pieces(part: &str) -> Vec<&str> {
    let (mut all, mut start) = (Vec::new(), 0);
    // Where the intervention begins in which a `;` may be a part of a word.
    let mut act = None;
    for (at, c) in part.char_indices() {
        match c {
            '=' if act.is_none() && lists_acts(&part[start..at]) => act = Some(at + 1),
            '~' if act.is_some() => act = Some(at + 1),
            ';' => {
                let rest = &part[at + 1..];
                let end = rest.bytes().take(NAME_MAX).position(|byte| byte == b'=');
                let name = end.and_then(|end| rest.get(..end)).map(str::trim);
                let names = |name: &str| {
                    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic() || c == '_')
                };
                let text = || act.is_some_and(|act| holds_text(&part[act..]));
                if name.is_some_and(|name| names(name) && (word(name).is_some() || !text())) {
                    all.push(&part[start..at]);
                    (start, act) = (at + 1, None);
                }
            }
            _ => {}
        }
    }
    all.push(&part[start..]);
    all
}

/// The interventions in `value`.
pub(super) fn acts(value: &str) -> Vec<String> {
    let is_exact = value.contains('~');
    let mut all = Vec::new();
    for one in value.split('~').map(str::trim) {
        let text = decode(one);
        let cuts = cuts(&text, is_exact);
        if cuts.is_empty() {
            all.push(text);
            continue;
        }
        // Whoever encodes a `~` writes a space as `+`.
        let text = if is_exact { text } else { decode(&one.replace('+', " ")) };
        let mut start = 0;
        for (from, to) in cuts {
            all.push(text[start..from].trim().to_string());
            start = to;
        }
        all.push(text[start..].to_string());
    }
    all.retain(|act| !act.is_empty());
    all
}

/// Whether the last thing that a link says is a word that somebody typed.
pub(super) fn ends_with_text(link: &str) -> bool {
    // A word may hold a `?`, and an `&` only encoded.
    let query = link.split_once('?').map_or(link, |(_, query)| query);
    let last = query.rsplit('&').next().and_then(|part| part.split_once('='));
    if last.is_some_and(|(name, _)| matches!(word(name.trim()), Some("task" | "note"))) {
        return true;
    }
    let acts = last.filter(|(name, _)| lists_acts(name));
    acts.and_then(|(_, value)| self::acts(value).pop()).is_some_and(|act| holds_text(&act))
}

/// Where `text` has a sign between two interventions, and where the next of them begins.
fn cuts(text: &str, is_exact: bool) -> Vec<(usize, usize)> {
    let mut all = Vec::new();
    let mut holds = holds_text(text);
    for (at, c) in text.char_indices() {
        let rest = &text[at..];
        let length = match c {
            '~' | '˜' | '∼' | '～' if !(holds && is_exact) => c.len_utf8(),
            '%' if !(holds && is_exact) && rest[1..].starts_with("7E") => 3,
            '%' if !(holds && is_exact) && rest[1..].starts_with("7e") => 3,
            ',' | ';' | '|' | ' ' | '+' if !holds => 1,
            _ => continue,
        };
        let next = &rest[length..];
        if !next.starts_with(|c: char| c.is_numeric() || c.is_whitespace() || c == '+') {
            continue;
        }
        // An intervention has a verb; before that a comma stands in its time.
        let start = all.last().map_or(0, |(_, start)| *start);
        let mut verb = text[start.min(at)..at].chars().take(NAME_MAX);
        let follows = |(_, verb): (String, &str)| verb.starts_with(char::is_alphabetic);
        if verb.any(char::is_alphabetic) && loose_time(next).is_some_and(follows) {
            all.push((at, at + length));
            holds = holds_text(next);
        }
    }
    all
}

/// The lines of the script in `value`.
pub(super) fn skips(value: &str) -> Vec<String> {
    let value: String = decode(value).chars().map(narrow).collect();
    let all = value.split(['~', ',', ';', ' ', '+']).map(|one| lower(&plain(one)));
    all.filter(|one| !one.is_empty()).collect()
}
