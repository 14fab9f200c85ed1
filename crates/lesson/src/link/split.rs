//! Splits a link into its parts at each `&`, and a list of interventions at each `~`. Substitutes
//! such as `;` and `%7E` work too, because other software may replace or encode the separators. A
//! part is a setting unless it has one of the reserved names listed here, such as `do` or `at`.
//!
//! Some interventions end in a free-text argument, which may contain any character. Inside such an
//! argument, a substitute is usually ordinary text. It counts as a separator only in certain
//! contexts, such as a `;` before `at=`.

use super::decode;
use super::intervention::{may_have_free_text, split_leading_time};
use super::spelling::{comparison_key, lower, normalize_text, to_halfwidth};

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
    let folded = || Some(name).filter(|name| name.len() <= NAME_MAX).map(comparison_key);
    find(name).or_else(|| find(&folded()?))
}

/// Whether the part called `name` holds a list of interventions.
fn is_intervention_list(name: &str) -> bool {
    matches!(reserved_name(name.trim()), Some("do" | "given"))
}

/// Splits a query into decoded names and raw values.
pub(super) fn split_query(query: &str) -> Vec<(String, &str)> {
    let mut all = Vec::new();
    for part in
        query.split('&').flat_map(split_at_semicolons).filter(|part| !part.trim().is_empty())
    {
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
fn split_at_semicolons(part: &str) -> Vec<&str> {
    let (mut all, mut start) = (Vec::new(), 0);
    // The offset at which the current intervention starts, or `None` outside a list of
    // interventions. It is needed to tell whether a `;` may be part of free text.
    let mut intervention_start = None;
    for (at, c) in part.char_indices() {
        match c {
            '=' if intervention_start.is_none() && is_intervention_list(&part[start..at]) => {
                intervention_start = Some(at + 1)
            }
            '~' if intervention_start.is_some() => intervention_start = Some(at + 1),
            ';' => {
                let rest = &part[at + 1..];
                let end = rest.bytes().take(NAME_MAX).position(|byte| byte == b'=');
                let name = end.and_then(|end| rest.get(..end)).map(str::trim);
                let is_identifier = |name: &str| {
                    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphabetic() || c == '_')
                };
                let in_free_text = || {
                    intervention_start.is_some_and(|intervention_start| {
                        may_have_free_text(&part[intervention_start..])
                    })
                };
                if name.is_some_and(|name| {
                    is_identifier(name) && (reserved_name(name).is_some() || !in_free_text())
                }) {
                    all.push(&part[start..at]);
                    (start, intervention_start) = (at + 1, None);
                }
            }
            _ => {}
        }
    }
    all.push(&part[start..]);
    all
}

/// Splits `value` into interventions.
pub(super) fn split_interventions(value: &str) -> Vec<String> {
    let has_literal_tilde = value.contains('~');
    let mut all = Vec::new();
    for one in value.split('~').map(str::trim) {
        let text = decode(one);
        let separators = separators(&text, has_literal_tilde);
        if separators.is_empty() {
            all.push(text);
            continue;
        }
        // This piece still holds several interventions, so another program has altered their
        // separators. If `value` has no literal `~`, assume that the program percent-encoded it.
        // Such programs also write a space as `+`, so undo that too.
        let text = if has_literal_tilde { text } else { decode(&one.replace('+', " ")) };
        let mut start = 0;
        for (from, to) in separators {
            all.push(text[start..from].trim().to_string());
            start = to;
        }
        all.push(text[start..].to_string());
    }
    all.retain(|intervention| !intervention.is_empty());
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
    let interventions = last.filter(|(name, _)| is_intervention_list(name));
    interventions
        .and_then(|(_, value)| self::split_interventions(value).pop())
        .is_some_and(|intervention| may_have_free_text(&intervention))
}

/// Returns the byte range of each separator between interventions in the decoded `text`. If the
/// original list had a literal `~`, nothing inside free text counts as a separator.
fn separators(text: &str, has_literal_tilde: bool) -> Vec<(usize, usize)> {
    let mut all = Vec::new();
    // Finding this out is slow, and most texts have no character that needs it.
    let mut in_free_text = None;
    for (at, c) in text.char_indices() {
        let rest = &text[at..];
        let (length, is_tilde) = match c {
            '~' | '˜' | '∼' | '～' => (c.len_utf8(), true),
            '%' if rest[1..].starts_with("7E") || rest[1..].starts_with("7e") => (3, true),
            ',' | ';' | '|' | ' ' | '+' => (1, false),
            _ => continue,
        };
        let next = &rest[length..];
        if !next.starts_with(|c: char| c.is_numeric() || c.is_whitespace() || c == '+') {
            continue;
        }
        let may_be_text = !is_tilde || has_literal_tilde;
        if may_be_text && *in_free_text.get_or_insert_with(|| may_have_free_text(text)) {
            continue;
        }
        // Split only if two conditions hold: the current intervention already has a letter, and the
        // text after the separator starts with a time and a verb. Before the first letter, a comma
        // is part of the time, as in `0,5s`.
        let start = all.last().map_or(0, |(_, start)| *start);
        let mut current = text[start.min(at)..at].chars().take(NAME_MAX);
        let starts_with_verb = |(_, verb): (String, &str)| verb.starts_with(char::is_alphabetic);
        if current.any(char::is_alphabetic)
            && split_leading_time(next).is_some_and(starts_with_verb)
        {
            all.push((at, at + length));
            in_free_text = Some(may_have_free_text(next));
        }
    }
    all
}

/// Splits the value of `skip=`, such as `4~5`. It lists the story's interventions to leave out.
pub(super) fn split_skips(value: &str) -> Vec<String> {
    let value: String = decode(value).chars().map(to_halfwidth).collect();
    let all = value.split(['~', ',', ';', ' ', '+']).map(|one| lower(&normalize_text(one)));
    all.filter(|one| !one.is_empty()).collect()
}
