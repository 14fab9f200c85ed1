//! Recovers a link from pasted text, such as a sentence, Markdown or a redirect URL. It undoes the
//! damage done by mail and chat software: wrapped lines, quoted-printable encoding, trailing
//! punctuation, an encoded `?` or `#`.
//!
//! In this example, the link was percent-encoded, HTML-escaped, put in angle brackets and followed
//! by a period:
//!
//! ```text
//! pasted:      <https://…/%23/quorum%3Fn%3D5&amp;do=…>.
//! recovered:   quorum?n=5&do=…
//! ```
//!
//! The lab's own links pass through unchanged, because each repair is triggered only by text that
//! the lab never writes.

use super::html_entities::repair_entities;
use super::spelling::{
    is_invisible, is_opening_mark, is_symmetric_quote, is_trailing_mark, to_halfwidth,
};
use super::{decode, split};

/// Maximum number of trailing punctuation marks to strip. Each one costs a scan of the whole link.
const PUNCTUATION_MAX: usize = 8;

/// Returns the link in `text`, in the form `pattern?part&part`.
pub fn extract_link(text: &str) -> String {
    let mut text: String = text.trim().chars().filter(|c| !is_invisible(*c)).collect();
    if text.contains('\n') {
        text = without_quote_markers(&text);
    }
    if text.contains("=\n") || text.contains("=\r\n") {
        text = without_soft_breaks(&text);
    }
    if is_quoted_printable(&text) {
        text = decode_quoted_printable(&text);
    }
    text = repair_entities(&text);
    if text.contains('\\') {
        text = without_escapes(&text);
    }
    let (found, is_embedded) = match embedded_link(&text) {
        Some(found) => (found, true),
        None => (without_line_breaks(&text), false),
    };
    // Decode again, because a line break may have split an `&amp;`.
    let found = repair_entities(&found);
    let trimmed = found.trim_start_matches(may_precede_link);
    let is_wrapped = found.starts_with(|c: char| is_opening_mark(c) || is_symmetric_quote(c));
    // If the whole text is a bare link that ends with free text, keep its trailing punctuation,
    // because free text may end with any character.
    let keeps_punctuation = || !is_embedded && !is_wrapped && split::ends_with_text(trimmed);
    let stripped = without_punctuation(trimmed);
    restore_delimiters(if stripped == trimmed || keeps_punctuation() { trimmed } else { stripped })
}

/// Whether `text` is quoted-printable, which writes `=` as `=3D`.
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

/// Decodes quoted-printable. An `=` that starts no escape is dropped as a soft line break, even if
/// no newline follows, because a browser strips the newlines from a URL.
fn decode_quoted_printable(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('=') {
        out.push_str(before);
        let decoded =
            after.get(..2).filter(|pair| !pair.contains(|c: char| c.is_ascii_lowercase()));
        let decoded = decoded.and_then(|pair| u8::from_str_radix(pair, 16).ok()).map(char::from);
        let decoded = decoded.filter(|c| (' '..='~').contains(c) && !c.is_ascii_alphanumeric());
        out.extend(decoded);
        rest = match decoded {
            Some(_) => &after[2..],
            None => after.strip_prefix('\r').unwrap_or(after).trim_start_matches('\n'),
        };
    }
    out + rest
}

/// Removes the `>` quote markers that an email reply puts before each line.
fn without_quote_markers(text: &str) -> String {
    let is_marker = |c: char| matches!(c, '>' | ' ' | '\t');
    let lines = text.split('\n').enumerate();
    let lines =
        lines.map(|(at, line)| if at == 0 { line } else { line.trim_start_matches(is_marker) });
    lines.collect::<Vec<_>>().join("\n")
}

/// Removes quoted-printable soft line breaks (`=` and a newline) from otherwise unencoded text.
///
/// An `=` right after a setting's name, as in `&seed=`, belongs to the link and is kept. It is
/// still removed if the next line has that setting's real `=`, as when `&se=` is followed by
/// `ed=2`.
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
        let before_name = out.trim_end_matches(is_letter);
        // The semicolon is that of `&amp;`.
        let ends_name = before_name.len() < out.len() && before_name.ends_with(['&', '?', ';']);
        let next_is_name = next.trim_start_matches(is_letter).starts_with('=');
        if ends_name && !next_is_name {
            out.push('=');
        }
        rest = next;
    }
    out + rest
}

/// Removes the backslash escapes that Markdown editors and shells add.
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

/// Returns the link that `text` contains in a URL, a Markdown link or a sentence. `None` means that
/// all of `text` is the link.
fn embedded_link(text: &str) -> Option<String> {
    // Markdown: [text](url) or [text](#/link).
    if let Some((before, after)) = text.rsplit_once("](").filter(|(text, _)| text.contains('[')) {
        let inner = after.trim_start_matches(['<', ' ']);
        let is_link = inner.starts_with(['#', '/']) || inner.contains('?');
        if is_link && !inner.contains("://") {
            let end = inner.find([')', '>', ' ']).unwrap_or(inner.len());
            return Some(inner[..end].to_string());
        }
        let in_text = before.contains("://") && !after.contains("://");
        return link_in_url(if in_text { before } else { after });
    }
    link_in_url(text)
}

/// Returns the link inside the first URL in `text`. If there is no URL, looks for a word that
/// starts with `#/`.
fn link_in_url(text: &str) -> Option<String> {
    let Some(scheme) = text.find("://") else { return link_in_sentence(text) };
    let text = leading_link(&text[scheme + 3..]);
    // Mail filters and search engines wrap the URL in a redirect of their own.
    let wrapped = text.find("%3A%2F%2F").or_else(|| text.find("%3a%2f%2f"));
    if let Some(at) = wrapped.filter(|at| !text[..*at].contains('#')) {
        let inner = text[at + 9..].split('&').next().unwrap_or_default();
        return Some(fragment(&decode(inner)).to_string());
    }
    Some(fragment(&text).to_string())
}

/// Returns the link that starts with `#/` in a sentence.
fn link_in_sentence(text: &str) -> Option<String> {
    let at = text.find("#/")?;
    let before = text[..at].trim_end_matches(|c: char| is_opening_mark(c) || is_symmetric_quote(c));
    before.ends_with(char::is_whitespace).then(|| leading_link(&text[at..]))
}

/// Returns the fragment of a URL that is given without its scheme. If the `#` was lost, returns
/// everything from the last path segment on.
fn fragment(address: &str) -> &str {
    for hash in ["#", "%23", "%2523"] {
        if let Some((_, link)) = address.split_once(hash).filter(|(_, link)| !link.is_empty()) {
            return link;
        }
    }
    let end = address.find(['?', '&']).or_else(|| address.find("%3F")).unwrap_or(address.len());
    let path = address[..end].trim_end_matches('/');
    path.rfind('/').map_or("", |slash| &address[slash + 1..])
}

/// Returns the prefix of `text` that forms one link, with wrapped lines rejoined. The link ends at
/// a character that never occurs in a URL. It also ends at whitespace, unless the next word looks
/// like a continuation of the link.
fn leading_link(text: &str) -> String {
    let is_terminator =
        |c: char| matches!(c, '"' | '<' | '>' | '|' | '`' | '”' | '“' | '»' | '«' | '）');
    let text = &text[..text.find(is_terminator).unwrap_or(text.len())];
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    let mut line_length = 0;
    while let Some(at) = rest.find(char::is_whitespace) {
        out.push_str(&rest[..at]);
        line_length += at;
        let after = rest[at..].trim_start();
        let gap = &rest[at..rest.len() - after.len()];
        let is_line_break = gap.contains('\n');
        let next = after.split(char::is_whitespace).next().unwrap_or_default();
        let is_last = next.len() == after.len();
        let has_dot = next.trim_end_matches(is_trailing_mark).contains('.');
        let continues = out.ends_with(['&', '=', '~'])
            || next.contains(['&', '=', '~'])
            // A line break after 60 or more bytes is probably automatic wrapping, which happens at
            // about 72 characters. Manual breaks come earlier.
            || is_line_break && line_length >= 60 && (is_last || has_dot)
            || is_line_break && out.ends_with(['?', '#', '%', '/'])
            || !is_line_break && names_node(&out, next)
            || !is_line_break && out.ends_with(|c: char| c.is_ascii_digit()) && is_unit(next);
        if !continues {
            return out;
        }
        if is_line_break {
            line_length = 0;
        } else {
            out.push(' ');
        }
        rest = after;
    }
    out + rest
}

/// Whether `next` is a node's code that completes a name at the end of `before`, as "E" completes
/// "Clinic".
fn names_node(before: &str, next: &str) -> bool {
    let word = before.rsplit(|c: char| !c.is_alphabetic()).next().unwrap_or_default();
    let code = next.trim_end_matches(is_trailing_mark);
    let is_code = (1..=3).contains(&code.len())
        && code.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit());
    is_code && word.len() >= 3 && before.contains("do=")
}

fn is_unit(next: &str) -> bool {
    let unit = next.split('.').next().unwrap_or_default();
    matches!(unit, "us" | "µs" | "ms" | "s" | "min" | "h")
}

/// Removes the line breaks from `text`.
fn without_line_breaks(text: &str) -> String {
    text.split(['\n', '\r']).map(str::trim).collect()
}

/// Whether `c` may precede a link.
fn may_precede_link(c: char) -> bool {
    c.is_whitespace() || is_opening_mark(c) || is_symmetric_quote(c) || matches!(c, '#' | '/' | '!')
}

/// Strips trailing sentence punctuation from `text`.
fn without_punctuation(text: &str) -> &str {
    let mut text = text;
    for _ in 0..PUNCTUATION_MAX {
        let Some(last) = text.chars().next_back() else { break };
        let inner = &text[..text.len() - last.len_utf8()];
        // Keep a closing bracket or quote if the link also contains the matching opening one.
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
            None => is_symmetric_quote(last) && last != '*' && count(last) % 2 == 1,
        };
        if closes || !(last.is_whitespace() || is_trailing_mark(last)) {
            break;
        }
        text = inner;
    }
    text
}

/// Restores the delimiters `?`, `=` and `&` of a link if they were percent-encoded, entered as
/// full-width characters, or lost.
fn restore_delimiters(text: &str) -> String {
    // Drop the text fragment that a browser's "Copy link to highlight" appends.
    let mut text = text.split(":~:text=").next().unwrap_or_default().to_string();
    if text.split_once('?').is_some_and(|(_, query)| query.starts_with(VERBATIM_MARKER)) {
        return text;
    }
    for _ in 0..2 {
        // A link that was percent-encoded as a whole has no literal `=`. It may have been encoded
        // twice, hence the loop.
        if !text.contains('=') && EQUALS.iter().any(|equals| text.contains(equals)) {
            text = decode(&text);
        }
    }
    if !text.contains('=') && text.contains('＝') {
        text = text.chars().map(to_halfwidth).collect();
    }
    let head = &text[..text.find('?').unwrap_or(text.len())];
    if let Some((at, length)) = find_earliest(head, QUESTION_MARKS) {
        text.replace_range(at..at + length, "?");
    }
    // Drop everything up to the last `#` before the query. This removes the host and path of a URL
    // that has no scheme, and a repeated `#`.
    let mut head = &text[..text.find('?').unwrap_or(text.len())];
    while let Some((at, length)) = find_earliest(head, &["#", "%23", "%2523"]) {
        head = &head[at + length..];
    }
    let end = text.find('?').unwrap_or(text.len());
    let link = text[end - head.len()..].trim_start_matches(['/', '!', ' ']);
    match link.split_once('&') {
        // The `?` was lost, or was replaced by another separator.
        Some((pattern, rest)) if !pattern.contains(['?', '=']) => format!("{pattern}?{rest}"),
        None if !link.contains('?') => join_spaced_parts(link),
        _ => link.to_string(),
    }
}

/// Converts space-separated parts, as in the command `quorum n=3 r=1`, to link syntax.
fn join_spaced_parts(link: &str) -> String {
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

/// A character at the start of the query that tells `restore_delimiters` to leave the link
/// unchanged. The lab writes this marker if it had to percent-encode the pattern's name. Without
/// it, a `%3F` in that name would be "repaired" to the `?` that starts the query.
pub(super) const VERBATIM_MARKER: char = '=';

/// `?`, percent-encoded once or twice, or full-width.
const QUESTION_MARKS: &[&str] = &["%3F", "%3f", "%253F", "%253f", "？", "%EF%BC%9F"];

/// `=`, percent-encoded once or twice, or full-width.
const EQUALS: &[&str] = &["%3D", "%3d", "%253D", "%253d", "%EF%BC%9D"];

/// Returns the offset and length of the earliest occurrence of any of `needles` in `text`.
fn find_earliest(text: &str, needles: &[&str]) -> Option<(usize, usize)> {
    needles.iter().filter_map(|needle| Some((text.find(needle)?, needle.len()))).min()
}
