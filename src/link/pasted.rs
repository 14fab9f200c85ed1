//! Finds the link in what was pasted, and undoes what mail, chats and wikis did to it.
//!
//! ```text
//! <https://…/%23/quorum%3Fn%3D5&amp;do=…>.        as it comes
//!                quorum?n=5&do=…                  as it was
//! ```
//!
//! Whatever is undone here is a form that we never write, so that a link of ours stays as it is.

use super::html::without_entities;
use super::spelling::{ends_sentence, is_invisible, narrow, opens, quotes};
use super::{decode, parts};

/// So many signs at most end a sentence; each is compared with all of the link.
const PUNCTUATION_MAX: usize = 8;

/// The link in `text`: pattern, `?`, and parts between `&`.
pub(super) fn link_in(text: &str) -> String {
    let mut text: String = text.trim().chars().filter(|c| !is_invisible(*c)).collect();
    if text.contains('\n') {
        text = without_answer_marks(&text);
    }
    if text.contains("=\n") || text.contains("=\r\n") {
        text = without_soft_breaks(&text);
    }
    if is_quoted_printable(&text) {
        text = unquoted(&text);
    }
    text = without_entities(&text);
    if text.contains('\\') {
        text = without_escapes(&text);
    }
    let (found, is_address) = match target(&text) {
        Some(found) => (found, true),
        None => (joined(&text), false),
    };
    // Lines are broken in the middle of `&amp;`, too.
    let found = without_entities(&found);
    let begun = found.trim_start_matches(is_before);
    let is_wrapped = found.starts_with(|c: char| opens(c) || quotes(c));
    // A word that somebody typed may end with any sign.
    let is_whole = !is_address && !is_wrapped && parts::ends_with_text(begun);
    structured(if is_whole { begun } else { ended(begun) })
}

/// Whether `=` is written `=3D`, as in the source of a mail.
fn is_quoted_printable(text: &str) -> bool {
    let mut rest = text;
    while let Some((_, after)) = rest.split_once('=') {
        if !after.starts_with(['\n', '\r']) {
            return after.starts_with("3D");
        }
        rest = after.trim_start();
    }
    false
}

/// Undoes quoted-printable. A browser takes line breaks out of an address: then a `=` is left of
/// each.
fn unquoted(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('=') {
        out.push_str(before);
        let sign = after.get(..2).filter(|pair| !pair.contains(|c: char| c.is_ascii_lowercase()));
        let sign = sign.and_then(|pair| u8::from_str_radix(pair, 16).ok()).map(char::from);
        let sign = sign.filter(|c| (' '..='~').contains(c) && !c.is_ascii_alphanumeric());
        out.extend(sign);
        rest = match sign {
            Some(_) => &after[2..],
            None => after.strip_prefix('\r').unwrap_or(after).trim_start_matches('\n'),
        };
    }
    out + rest
}

/// Takes out the `>` that an answer puts before every line of what it answers.
fn without_answer_marks(text: &str) -> String {
    let mark = |c: char| matches!(c, '>' | ' ' | '\t');
    let lines = text.split('\n').enumerate();
    let lines = lines.map(|(at, line)| if at == 0 { line } else { line.trim_start_matches(mark) });
    lines.collect::<Vec<_>>().join("\n")
}

/// Takes out the line breaks of quoted-printable where its `=` is the only other trace of it. A
/// break after the name of a part is no such break: there the `=` is meant.
fn without_soft_breaks(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('=') {
        out.push_str(before);
        rest = after;
        let next = after.strip_prefix('\r').unwrap_or(after).strip_prefix('\n');
        let Some(next) = next else {
            out.push('=');
            continue;
        };
        let is_letter = |c: char| c.is_ascii_alphabetic() || c == '_';
        let name = out.trim_end_matches(is_letter);
        let names = name.len() < out.len() && name.ends_with(['&', '?']);
        let goes_on = next.trim_start_matches(is_letter).starts_with('=');
        if names && !goes_on {
            out.push('=');
        }
        rest = next;
    }
    out + rest
}

/// Takes away the backslashes that Markdown editors and shells put before signs.
fn without_escapes(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        let escapes = |next: &char| "_&%#~*=?-.![]()".contains(*next);
        if c != '\\' || !chars.peek().is_some_and(escapes) {
            out.push(c);
        }
    }
    out
}

/// What an address in `text` leads to; `None` when there is none, so that all of it is the link.
fn target(text: &str) -> Option<String> {
    // [text](address) and [text](#/link)
    if let Some((before, after)) = text.rsplit_once("](").filter(|(text, _)| text.contains('[')) {
        let inner = after.trim_start_matches(['<', ' ']);
        let is_link = inner.starts_with(['#', '/']) || inner.contains('?');
        if is_link && !inner.contains("://") {
            let end = inner.find([')', '>', ' ']).unwrap_or(inner.len());
            return Some(inner[..end].to_string());
        }
        let in_text = before.contains("://") && !after.contains("://");
        return address(if in_text { before } else { after });
    }
    address(text)
}

/// What the first address in `text` leads to.
fn address(text: &str) -> Option<String> {
    let Some(scheme) = text.find("://") else { return sentence(text) };
    let text = extent(&text[scheme + 3..]);
    // Mail filters and search engines put the address into one of their own.
    let wrapped = text.find("%3A%2F%2F").or_else(|| text.find("%3a%2f%2f"));
    if let Some(at) = wrapped.filter(|at| !text[..*at].contains('#')) {
        let inner = text[at + 9..].split('&').next().unwrap_or_default();
        return Some(fragment(&decode(inner)).to_string());
    }
    Some(fragment(&text).to_string())
}

/// The link at `#/` in a sentence.
fn sentence(text: &str) -> Option<String> {
    let at = text.find("#/")?;
    let before = text[..at].trim_end_matches(|c: char| opens(c) || quotes(c));
    before.ends_with(char::is_whitespace).then(|| extent(&text[at..]))
}

/// What an address, from its host on, says after `#`, or where that was lost at its end.
fn fragment(address: &str) -> &str {
    for sign in ["#", "%23", "%2523"] {
        if let Some((_, link)) = address.split_once(sign).filter(|(_, link)| !link.is_empty()) {
            return link;
        }
    }
    let end = address.find(['?', '&']).or_else(|| address.find("%3F")).unwrap_or(address.len());
    let path = address[..end].trim_end_matches('/');
    path.rfind('/').map_or("", |slash| &address[slash + 1..])
}

/// The part of `text` that is one link: up to what never stands in an address, or to a space after
/// which a sentence goes on.
fn extent(text: &str) -> String {
    let ends = |c: char| matches!(c, '"' | '<' | '>' | '|' | '`' | '”' | '“' | '»' | '«' | '）');
    let text = &text[..text.find(ends).unwrap_or(text.len())];
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    let mut line = 0;
    while let Some(at) = rest.find(char::is_whitespace) {
        out.push_str(&rest[..at]);
        line += at;
        let after = rest[at..].trim_start();
        let gap = &rest[at..rest.len() - after.len()];
        let broken = gap.contains('\n');
        let next = after.split(char::is_whitespace).next().unwrap_or_default();
        let is_last = next.len() == after.len();
        let names = next.trim_end_matches(ends_sentence).contains('.');
        let goes_on = out.ends_with(['&', '=', '~'])
            || next.contains(['&', '=', '~'])
            // Programs break lines at 72 characters or so, people before.
            || broken && line >= 60 && (is_last || names)
            || broken && out.ends_with(['?', '#', '%', '/'])
            || !broken && names_node(&out, next)
            || !broken && out.ends_with(|c: char| c.is_ascii_digit()) && is_unit(next);
        if !goes_on {
            return out;
        }
        if broken {
            line = 0;
        } else {
            out.push(' ');
        }
        rest = after;
    }
    out + rest
}

/// Whether `next` goes on with a name such as "Clinic E".
fn names_node(before: &str, next: &str) -> bool {
    let word = before.rsplit(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
    let code = next.trim_end_matches(ends_sentence);
    let is_code = (1..=3).contains(&code.len())
        && code.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    is_code && word.len() >= 3 && before.contains("do=")
}

fn is_unit(next: &str) -> bool {
    let unit = next.split('.').next().unwrap_or_default();
    matches!(unit, "us" | "µs" | "ms" | "s" | "min" | "h")
}

/// `text` without the ends of its lines.
fn joined(text: &str) -> String {
    text.split(['\n', '\r']).map(str::trim).collect()
}

/// What may stand before a link.
fn is_before(c: char) -> bool {
    c.is_whitespace() || opens(c) || quotes(c) || matches!(c, '#' | '/' | '!')
}

/// `text` without what a sentence puts after it.
fn ended(text: &str) -> &str {
    let mut text = text;
    for _ in 0..PUNCTUATION_MAX {
        let Some(last) = text.chars().next_back() else { break };
        let inner = &text[..text.len() - last.len_utf8()];
        // Both ends of what stands in brackets belong to it.
        let pair = match last {
            ')' => Some('('),
            ']' => Some('['),
            '}' => Some('{'),
            '>' => Some('<'),
            '”' => Some('“'),
            '»' => Some('«'),
            _ => None,
        };
        let count = |c: char| inner.chars().filter(|other| *other == c).count();
        let closes = match pair {
            Some(pair) => count(pair) > count(last),
            None => quotes(last) && last != '*' && count(last) % 2 == 1,
        };
        if closes || !(last.is_whitespace() || ends_sentence(last)) {
            break;
        }
        text = inner;
    }
    text
}

/// `text` with the signs that part it, where those were percent-encoded or typed as wide as Chinese
/// letters.
fn structured(text: &str) -> String {
    let mut text = text.split(":~:text=").next().unwrap_or_default().to_string();
    if text.split_once('?').is_some_and(|(_, query)| query.starts_with(EXACT)) {
        return text;
    }
    for _ in 0..2 {
        // A whole link that was encoded shows no sign of its own.
        if !text.contains('=') && EQUALS.iter().any(|sign| text.contains(sign)) {
            text = decode(&text);
        }
    }
    if !text.contains('=') && text.contains('＝') {
        text = text.chars().map(narrow).collect();
    }
    let head = &text[..text.find('?').unwrap_or(text.len())];
    if let Some((at, sign)) = first(head, QUESTION_MARKS) {
        text.replace_range(at..at + sign, "?");
    }
    // Of an address without its scheme, and of `#` that came twice, the last counts.
    let mut head = &text[..text.find('?').unwrap_or(text.len())];
    while let Some((at, sign)) = first(head, &["#", "%23", "%2523"]) {
        head = &head[at + sign..];
    }
    let end = text.find('?').unwrap_or(text.len());
    let link = text[end - head.len()..].trim_start_matches(['/', '!', ' ']);
    match link.split_once('&') {
        // The `?` was lost, or written as any other sign between parts.
        Some((pattern, rest)) if !pattern.contains(['?', '=']) => format!("{pattern}?{rest}"),
        None if !link.contains('?') => spaced(link),
        _ => link.to_string(),
    }
}

/// A link whose parts are words of a line, as of a command: `quorum n=3 r=1`.
fn spaced(link: &str) -> String {
    let mut out = String::with_capacity(link.len());
    let mut parts = 0;
    for word in link.split_whitespace() {
        let is_part = word.contains('=') && !word.starts_with('=') && !out.is_empty();
        parts += usize::from(is_part);
        out.push_str(if out.is_empty() {
            ""
        } else if !is_part {
            " "
        } else if parts == 1 {
            "?"
        } else {
            "&"
        });
        out.push_str(word);
    }
    out
}

/// The first part of a link whose pattern holds signs that part links. We write it so that nothing
/// is made of them.
pub(super) const EXACT: char = '=';

/// `?`, encoded once or twice, or a wide one.
const QUESTION_MARKS: &[&str] = &["%3F", "%3f", "%253F", "%253f", "？", "%EF%BC%9F"];

/// `=`, encoded once or twice, or a wide one.
const EQUALS: &[&str] = &["%3D", "%3d", "%253D", "%253d", "%EF%BC%9D"];

/// Where the first of `signs` is in `text`, and its length.
fn first(text: &str, signs: &[&str]) -> Option<(usize, usize)> {
    signs.iter().filter_map(|sign| Some((text.find(sign)?, sign.len()))).min()
}
