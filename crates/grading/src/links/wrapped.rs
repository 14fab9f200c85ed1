//! Rejoins links that mail software or a form has wrapped, in a cell or across the lines of a list.
//! A form with a one-line field turns the line breaks into spaces.
//!
//! The text after a break may also be a greeting or the next student. So it is joined only if it
//! adds link syntax, such as a parameter or an intervention. A last line without any, such as the
//! `2` of `crash.N2`, is the link's [`tail`], which counts only if the exercise understands it.

use super::{intervention, is_param};
use lesson::link::LENGTH_MAX;

/// Number of bytes before a break in which syntax may start that ends after it.
const WINDOW: usize = 100;
/// Minimum length of a line in the middle of a wrapped link.
const WIDTH_MIN: usize = 16;
/// Maximum number of consecutive lines without link syntax, as in a long written answer.
const PLAIN_LINES_MAX: usize = 150;
const LINE_BREAKS: [&str; 7] = ["\r\n", "\n", "\r", "<br>", "<br/>", "<br />", "<wbr>"];

/// Returns `text` with each wrapped link on one line. The removed line breaks move to the end of
/// that line, so that later lines keep their numbers.
pub(crate) fn rejoin(text: &str) -> String {
    let (mut out, mut rest) = (String::with_capacity(text.len()), text);
    let mut removed_breaks = 0;
    loop {
        let word = first_word(rest);
        rest = &rest[word.len()..];
        if starts_link(word) {
            let mut link = word.to_string();
            while let Some(taken) = extend(&mut link, rest) {
                removed_breaks += rest[..taken].replace("\r\n", "\n").matches(['\r', '\n']).count();
                rest = &rest[taken..];
            }
            out.push_str(&link);
        } else {
            out.push_str(word);
        }
        let Some(next) = rest.chars().next() else { return out };
        if matches!(next, '\r' | '\n') {
            out.push_str(&"\n".repeat(std::mem::take(&mut removed_breaks)));
        }
        out.push(next);
        rest = &rest[next.len_utf8()..];
    }
}

/// Returns the next line if it is one word, and so may be the end of the link that `after` follows.
pub(super) fn tail(after: &str) -> Option<String> {
    let (comma, after) = after.strip_prefix(',').map_or(("", after), |rest| (",", rest));
    let is_break = LINE_BREAKS.iter().any(|it| after.trim_start_matches(' ').starts_with(it));
    let after = after.trim_start();
    let line = &after[gap(after).unwrap_or(0)..].trim_start_matches(['>', ' ']);
    let word = first_word(line);
    let is_alone = line[word.len()..].chars().next().is_none_or(|it| "\r\n<".contains(it));
    let is_tail = is_break && is_alone && (1..WINDOW).contains(&word.len()) && !starts_link(word);
    is_tail.then(|| format!("{comma}{word}"))
}

fn first_word(text: &str) -> &str {
    text.split(|c: char| c.is_whitespace() || matches!(c, '"' | '<' | '>'))
        .next()
        .unwrap_or_default()
}

fn starts_link(word: &str) -> bool {
    ["://", "/#", "#/"].iter().any(|it| word.contains(it))
        || word.contains('?') && word.contains('=')
}

/// Returns the length of the spaces, line breaks and quote markers at the start of `text`, if any.
fn gap(text: &str) -> Option<usize> {
    let mut rest = text.trim_start_matches([' ', '\u{a0}']);
    // Two, because HTML may have both a tag and a line break.
    for _ in 0..2 {
        if let Some(line) = LINE_BREAKS.iter().find_map(|it| rest.strip_prefix(it)) {
            rest = line.trim_start_matches(['>', ' ']);
        }
    }
    Some(text.len() - rest.len()).filter(|length| *length > 0)
}

/// Appends the next lines of `rest` to `link`, up to the first that adds link syntax. Returns the
/// number of bytes taken, or `None` if the link does not continue.
fn extend(link: &mut String, rest: &str) -> Option<usize> {
    if link.len() > 3 * LENGTH_MAX {
        return None;
    }
    let kept = link.floor_char_boundary(link.len().saturating_sub(WINDOW));
    let (mut end, mut taken) = (link[kept..].to_string(), 0);
    let is_proofpoint = link.contains("urldefense");
    let count = |text: &str| {
        let escapes = ["-3D", "-26", "&d=", "*", "__;", "!!"].iter().filter(|_| is_proofpoint);
        syntax_count(text) + escapes.map(|it| text.matches(it).count()).sum::<usize>()
    };
    let before = count(&end);
    for _ in 0..PLAIN_LINES_MAX {
        taken += gap(&rest[taken..])?;
        let word = first_word(&rest[taken..]);
        taken += word.len();
        if ends_with_soft_break(link, &end, word) {
            end.pop();
        }
        if is_other_link(link, word) || !is_proofpoint && is_other_text(&end, word) {
            return None;
        }
        end.push_str(word);
        if count(&end) > before {
            link.truncate(kept);
            link.push_str(&end);
            return Some(taken);
        }
        if word.len() < WIDTH_MIN || word.contains('@') {
            return None;
        }
    }
    None
}

/// Whether the `=` at the end of `end` is quoted-printable's mark of a wrapped line.
fn ends_with_soft_break(link: &str, end: &str, next: &str) -> bool {
    let Some(before) = end.strip_suffix('=') else { return false };
    let has_value = last_part(before).contains('=') || !before.contains(['?', '&']);
    has_value || is_param(next) || link.contains("=3D") || next.starts_with("=3D")
}

fn last_part(link: &str) -> &str {
    link.rsplit(['?', '&']).next().unwrap_or_default()
}

fn is_other_link(link: &str, word: &str) -> bool {
    let awaits_query = if link.contains('#') {
        !link.contains('?')
    } else {
        link.contains("=http") || link.contains("__http")
    };
    word.contains("://") || word.contains('#') || word.contains('?') && !awaits_query
}

/// Whether `word` is a name, a row of the list, or settings or interventions that stand alone.
fn is_other_text(end: &str, word: &str) -> bool {
    let letters = word.trim_end_matches(['.', ',', '!']);
    let is_name = letters.len() > 1
        && letters.starts_with(char::is_uppercase)
        && letters.chars().skip(1).all(char::is_lowercase)
        && letters.len() < WIDTH_MIN;
    let is_row = word.split_once([',', ';']).is_some_and(|(first, others)| {
        let is_code = first.len() <= 3 && !first.contains(char::is_lowercase);
        let is_piece = is_code || first.contains(['&', '=', '~', '%', '.']) && !first.contains('@');
        !is_piece || others.split(',').skip(usize::from(first.ends_with("&amp"))).any(is_param)
    });
    let last = last_part(end);
    let has_intervention = last.rsplit(['~', '=']).next().is_some_and(is_whole_intervention);
    is_name
        || is_row
        || is_param(word) && last.contains('=')
        || is_whole_intervention(word) && has_intervention
}

fn is_whole_intervention(text: &str) -> bool {
    intervention(text).is_some_and(|(verb, args)| verb == "heal" || !args.is_empty())
}

/// Counts the parameters, interventions and percent escapes in `text`, and a hand-in's end mark.
fn syntax_count(text: &str) -> usize {
    let text = text.replace("=3D", "=");
    let starts_with_two = |text: &&str, is_digit: fn(&u8) -> bool| {
        text.as_bytes().get(..2).is_some_and(|pair| pair.iter().all(is_digit))
    };
    text.split(['?', '&']).skip(1).filter(|it| is_param(it)).count()
        + text.split(['~', '=']).skip(1).filter(|it| is_whole_intervention(it)).count()
        + text.split('%').skip(1).filter(|it| starts_with_two(it, u8::is_ascii_hexdigit)).count()
        + text.split("end=").skip(1).filter(|it| starts_with_two(it, u8::is_ascii_digit)).count()
}
