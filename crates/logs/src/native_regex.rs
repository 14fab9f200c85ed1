//! Finds the events in a log with a regular expression ([`RegexSearchRequest`]), for the command
//! line's `--log`. The expression is translated from JavaScript syntax to that of the `regex`
//! crate, so lookaround and backreferences are errors. The browser runs the same search in
//! JavaScript.

use super::{ExecutionMatches, RegexMatch, RegexSearchRequest, SearchMatches};
use regex::{Regex, RegexBuilder};

/// Compiles an expression in JavaScript syntax. Lookaround and backreferences are errors.
fn compile(source: &str) -> Result<Regex, String> {
    let (mut out, mut chars, mut in_class) = (String::new(), source.char_indices(), false);
    while let Some((at, c)) = chars.next() {
        let is_count = || {
            let count = source[at + 1..].split_once('}').map_or("", |(count, _)| count);
            count.starts_with(|c: char| c.is_ascii_digit())
                && count.chars().all(|c| c.is_ascii_digit() || c == ',')
        };
        match c {
            '\\' => match chars.next().map(|(_, next)| next) {
                // In JavaScript, these classes are ASCII only.
                Some('d') => out.push_str("[0-9]"),
                Some('w') => out.push_str("[0-9A-Za-z_]"),
                Some(next @ ('<' | '>')) => out.push(next),
                next => out.extend([c].into_iter().chain(next)),
            },
            '[' if source[at..].starts_with("[^]") && !in_class => {
                out.push_str(r"[\s\S]");
                chars.nth(1);
            }
            // JavaScript treats these characters as literals here, but the `regex` crate needs them
            // escaped.
            '{' if !is_count() => out.push_str(r"\{"),
            '[' | '&' | '~' if in_class => out.extend(['\\', c]),
            _ => {
                in_class = c == '[' || (in_class && c != ']');
                out.push(c);
            }
        }
    }
    RegexBuilder::new(&out).multi_line(true).build().map_err(|error| {
        let text = error.to_string();
        let reason = text.lines().last().unwrap_or_default().trim_start_matches("error: ");
        format!("The expression cannot be used: {reason}.")
    })
}

fn newlines(text: &str) -> u32 {
    text.bytes().filter(|byte| *byte == b'\n').count() as u32
}

/// Returns the matches of `search`, or a message for the user.
pub(crate) fn find(search: &RegexSearchRequest) -> Result<SearchMatches, String> {
    let (text, event) = (search.text.as_str(), compile(&search.event)?);
    let (mut starts, mut ends) = (vec![(String::new(), 0)], Vec::new());
    if !search.between.is_empty() {
        for separator in compile(&search.between)?.captures_iter(text) {
            let name = separator.name("trace").map_or("", |name| name.as_str());
            ends.push(separator.get_match().start());
            starts.push((name.to_string(), separator.get_match().end()));
        }
    }
    ends.push(text.len());
    let (mut offset, mut line) = (0, search.line);
    let mut line_at = |at: usize| {
        line += newlines(&text[std::mem::replace(&mut offset, at)..at]);
        line
    };
    let mut parts = Vec::new();
    for ((name, start), end) in starts.into_iter().zip(ends) {
        let mut part =
            ExecutionMatches { name, line: line_at(start), ..ExecutionMatches::default() };
        let mut all = event.captures_iter(&text[start..end]);
        for found in all.by_ref().take(search.most) {
            let whole = found.get_match();
            let groups = search.names.iter().map(|it| Some(found.name(it)?.as_str().to_string()));
            let first = line_at(start + whole.start());
            part.matches.push(RegexMatch(first, newlines(whole.as_str()), groups.collect()));
        }
        part.more = all.next().is_some();
        parts.push(part);
    }
    Ok(SearchMatches { parts })
}
