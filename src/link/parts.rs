//! Splits a link into its parts at `&`, and a list of interventions at `~`.
//!
//! Other software may have percent-encoded or replaced these separators, so substitutes such as
//! `%7E` and `;` are accepted too.
//!
//! Some interventions end in a free-text argument, which may contain any character. There, a
//! substitute is usually ordinary text. It counts as a separator only in certain contexts, such as
//! a `;` before `at=`.

use super::decode;
use super::intervention::{holds_text, loose_time};
use super::spelling::{fold, lower, narrow, plain};

/// The reserved names of link parts. All other names are parameters.
const RESERVED_NAMES: &[&str] = &[
    "do", "skip", "at", "select", "with", "cut", "clocks", "embed", "run", "exercise", "given",
    "goal", "may", "task", "note",
];

/// Maximum length of a name, which bounds the search for its end.
const NAME_MAX: usize = 40;

/// Returns the reserved name that `name` matches, if any.
pub(super) fn reserved_name(name: &str) -> Option<&'static str> {
    let find = |name: &str| RESERVED_NAMES.iter().find(|word| **word == name).copied();
    let folded = || Some(name).filter(|name| name.len() <= NAME_MAX).map(fold);
    find(name).or_else(|| find(&folded()?))
}

/// Whether the part called `name` holds a list of interventions.
fn lists_acts(name: &str) -> bool {
    matches!(reserved_name(name.trim()), Some("do" | "given"))
}

/// Splits a query into decoded names and raw values.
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

/// Splits `part` at each `;` that stands for `&`. A `;` stands for `&` if `name=` follows it.
/// Inside free text, that name must also be a reserved one.
fn pieces(part: &str) -> Vec<&str> {
    let (mut all, mut start) = (Vec::new(), 0);
    // The offset at which the current intervention starts, or `None` outside a list of
    // interventions. It is needed to tell whether a `;` may be part of free text.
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
                if name
                    .is_some_and(|name| names(name) && (reserved_name(name).is_some() || !text()))
                {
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

/// Splits `value` into interventions.
pub(super) fn acts(value: &str) -> Vec<String> {
    let is_exact = value.contains('~');
    let mut all = Vec::new();
    for one in value.split('~').map(str::trim) {
        let text = decode(one);
        let separators = separators(&text, is_exact);
        if separators.is_empty() {
            all.push(text);
            continue;
        }
        // Other software has altered the separators in this text. Software that percent-encodes `~`
        // also writes a space as `+`. So turn each `+` back into a space, unless the list still has
        // a literal `~`.
        let text = if is_exact { text } else { decode(&one.replace('+', " ")) };
        let mut start = 0;
        for (from, to) in separators {
            all.push(text[start..from].trim().to_string());
            start = to;
        }
        all.push(text[start..].to_string());
    }
    all.retain(|act| !act.is_empty());
    all
}

/// Whether `link` ends with free text.
pub(super) fn ends_with_text(link: &str) -> bool {
    // Split at the first `?` and the last `&`: free text may contain a literal `?`, but never a
    // literal `&`.
    let query = link.split_once('?').map_or(link, |(_, query)| query);
    let last = query.rsplit('&').next().and_then(|part| part.split_once('='));
    if last.is_some_and(|(name, _)| matches!(reserved_name(name.trim()), Some("task" | "note"))) {
        return true;
    }
    let acts = last.filter(|(name, _)| lists_acts(name));
    acts.and_then(|(_, value)| self::acts(value).pop()).is_some_and(|act| holds_text(&act))
}

/// Returns the start and end offsets of each separator between two interventions in `text`, which
/// is already decoded. If the original list had a literal `~` (`has_literal_tilde`), nothing inside
/// free text counts as a separator.
fn separators(text: &str, is_exact: bool) -> Vec<(usize, usize)> {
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
        // Split only if two conditions hold: the current intervention already has a letter, and the
        // text after the separator starts with a time and a verb. Before the first letter, a comma
        // is part of the time, as in `0,5s`.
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

/// Splits `value` into the script lines to skip.
pub(super) fn skips(value: &str) -> Vec<String> {
    let value: String = decode(value).chars().map(narrow).collect();
    let all = value.split(['~', ',', ';', ' ', '+']).map(|one| lower(&plain(one)));
    all.filter(|one| !one.is_empty()).collect()
}
