//! Finds the links in a row of the class list, up to 64 of them, even with no space between them.
//! Rejoins a link that was split at its own commas or semicolons.
//!
//! The CSV reader may split such a link unless it is quoted. For example, this row has two fields,
//! a name and a link:
//!
//! ```text
//! Ann,quorum?do=1ms.split.A,B.C
//! ```
//!
//! The first comma is a delimiter. The second belongs to the link, which splits the network into
//! the groups `A,B` and `C`. The CSV reader returns `B.C` as a third field, and this module appends
//! it to the link.

pub(crate) mod html;
pub(crate) mod redirects;
pub(crate) mod wrapped;

use course::catalog::Catalog;
use course::exercise::assignment::{normalize_id, student_of};
use course::worksheet::Submission;
use export::csv::Field;
use lesson::link::intervention::split_time;
use lesson::link::{LENGTH_MAX, Link};
use lesson::run::trace::NodeInfo;
use std::ops::Range;

/// Maximum number of links that are examined in a field, and in a record.
pub(crate) const LINKS_MAX: usize = 64;
/// Maximum number of occurrences of each marker (`http`, `#/` or `?`) that one call of `find`
/// examines.
const CANDIDATES_MAX: usize = 16;
/// Maximum number of fields that are tested one by one with `fit` and appended to a link.
const PIECES_MAX: usize = 256;

/// Texts that show that a URL is a link to a run.
const RUN_MARKERS: [&str; 4] = ["#/", "%23", "exercise", "do="];
/// Characters that people put between two links.
const SEPARATORS: [char; 6] = [',', ';', '|', '，', '；', '、'];

/// A link in a row of the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FoundLink {
    /// The link, without any redirect around it.
    pub(crate) text: String,
    /// The index in `List::columns` of the column that has the link.
    pub(crate) column: Option<usize>,
    /// Whether the link is a worksheet's hand-in, even a damaged one.
    pub(crate) is_submission: bool,
    /// The normalized student ID that a worksheet's hand-in, or a link to a student's variant of an
    /// exercise, states. It is stored because each step of matching students needs it.
    pub(crate) claim: Option<String>,
    /// The next line, or the text after an inline tag, if it may be the link's end.
    tail: Option<String>,
}

impl FoundLink {
    /// Creates the link `text`, which the text `after` follows.
    pub(crate) fn new(text: &str, after: &str, column: Option<usize>) -> FoundLink {
        let mut text = html::decode_entities(text);
        // In a cell of HTML, tags such as `<b>` may split the link.
        let rest = html::rest_of_word(&after[..after.floor_char_boundary(3 * LENGTH_MAX)]);
        let mut rest = token(&rest);
        let is_damaged = || Submission::is_link(&text) && Submission::from_link(&text).is_err();
        if rest.contains("://") || starts_next_link(&text, rest, true) {
            rest = "";
        } else if !rest.is_empty() && (rest.contains(['=', '~', '%']) || is_damaged()) {
            text.push_str(std::mem::take(&mut rest));
        }
        let text = without_markdown(text.split(is_break).next().unwrap_or_default());
        let tail = if rest.is_empty() { wrapped::tail(after) } else { Some(rest.to_string()) };
        let (text, tail) = match redirects::target(text) {
            Some(target) => (target, None),
            None => (text.to_string(), tail),
        };
        let is_submission = Submission::is_link(&text);
        let claim = if is_submission {
            Submission::from_link(&text).ok().and_then(|it| normalize_id(&it.student_id).ok())
        } else {
            Link::parse(&text).exercise.and_then(|id| normalize_id(student_of(&id)?).ok())
        };
        FoundLink { text, column, is_submission, claim, tail }
    }

    /// Whether `label` is this link, shortened by an ellipsis or cut off at a delimiter.
    pub(crate) fn completes(&self, label: &FoundLink) -> bool {
        let start = label.text.trim_end_matches(['.', '…']);
        let rest = self.text.strip_prefix(start);
        rest.is_some_and(|it| start != label.text || it.is_empty() || it.starts_with([',', ';']))
    }

    /// Parses a link to an exercise. Its tail is included if the result `is_valid`, unless the link
    /// is valid without it and the tail could be a word or a number of its own. A sign such as a
    /// dash or an arrow ends the link if only that makes it valid.
    pub(crate) fn parse(&self, catalog: &Catalog, is_valid: impl Fn(&Link) -> bool) -> Link {
        let parse = |text: &str| catalog.resolve_alias(Link::parse(text));
        let plain = parse(&self.text);
        let last = self.text.rfind(['=', '~']).unwrap_or_default();
        // An ellipsis may show that the link was cut off.
        let sign = self.text[last..].find(|c: char| !c.is_ascii() && c != '…');
        let before_sign = sign.map(|at| parse(&self.text[..last + at]));
        if let Some(link) = before_sign.filter(|it| !is_valid(&plain) && is_valid(it)) {
            return link;
        }
        let Some(tail) = &self.tail else { return plain };
        let is_word = tail.starts_with(char::is_alphabetic) || tail.parse::<u64>().is_ok();
        let stands_alone = is_word && !self.text.ends_with(['.', '-']);
        if stands_alone && is_valid(&plain) {
            return plain;
        }
        // A final `=` is either the link's own, or quoted-printable's mark of a wrapped line.
        let starts = std::iter::once(self.text.as_str()).chain(self.text.strip_suffix('='));
        starts.map(|start| parse(&format!("{start}{tail}"))).find(is_valid).unwrap_or(plain)
    }
}

/// Returns the link in a part of `[label](target)`: the target if it is one, and else the label.
fn without_markdown(text: &str) -> &str {
    let link = match text.split_once("](") {
        Some((_, target)) if find(target).is_some() => target,
        Some((label, _)) => label,
        None => text,
    };
    // A free text in a link may have brackets of its own.
    let closes = |(at, mark): &(usize, &str)| {
        let opening = if *mark == ")" { '(' } else { '[' };
        !link[..*at].contains(opening) && !link[*at..].contains(['&', '=', '~', '+', '%'])
    };
    link.match_indices([')', ']']).find(closes).map_or(link, |(at, _)| &link[..at])
}

/// Returns the byte ranges of the links in `text`, in order and up to `LINKS_MAX` of them.
pub(crate) fn find_all(text: &str) -> Vec<Range<usize>> {
    let mut all: Vec<Range<usize>> = Vec::new();
    while all.len() < LINKS_MAX {
        let from = all.last().map_or(0, |last| last.end);
        let Some(found) = find(&text[from..]) else { break };
        all.push(from + found.start..from + found.end);
    }
    all
}

/// Returns the byte range of a link in `text`. In order of preference, this is the first full URL
/// that looks like a link to a run, the first text that starts with `#/`, or the first
/// `name?key=value`.
fn find(text: &str) -> Option<Range<usize>> {
    let from = |start: usize| start..start + token(&text[start..]).len();
    let starts =
        |marker: &'static str| text.match_indices(marker).map(|(at, _)| at).take(CANDIDATES_MAX);
    let is_url = |at: &usize| ["http://", "https://"].iter().any(|it| text[*at..].starts_with(it));
    let is_run = |span: &Range<usize>| {
        let url = &text[span.clone()];
        has_run_marker(url) || redirects::target(url).is_some_and(|it| has_run_marker(&it))
    };
    // `quorum?exercise=…`, the form that the command line accepts.
    let bare = |mark: usize| {
        let in_name = |c: char| c.is_ascii_alphanumeric() || c == '-';
        let start = text[..mark].trim_end_matches(in_name).len();
        (start < mark && token(&text[mark..]).contains('=')).then(|| from(start))
    };
    let url = starts("http").filter(is_url).map(from).find(is_run);
    url.or_else(|| starts("#/").next().map(from)).or_else(|| starts("?").find_map(bare))
}

fn has_run_marker(url: &str) -> bool {
    RUN_MARKERS.iter().any(|marker| url.contains(marker))
}

/// Returns the start of `text`, up to the first character that cannot be part of a link, or up to
/// the next link.
fn token(text: &str) -> &str {
    let breaks = |(at, c): &(usize, char)| {
        is_break(*c) || *c == '&' && starts_with_escaped_break(&text[*at..])
    };
    let mut has_route = false;
    let ends = |(at, c): &(usize, char)| {
        let (before, rest) = text.split_at(*at);
        has_route |= matches!(c, '#' | '%') && has_route_at(rest);
        breaks(&(*at, *c)) || *at > 0 && starts_next_link(before, rest, has_route)
    };
    let end = text.char_indices().find(ends).map_or(text.len(), |(at, _)| at);
    text[..end].trim_end_matches(SEPARATORS)
}

fn is_break(c: char) -> bool {
    c.is_whitespace() || matches!(c, '<' | '>' | '"' | '“' | '”')
}

/// Whether `text` starts with a whole entity for a character that ends a link, such as `&ensp;`.
fn starts_with_escaped_break(text: &str) -> bool {
    html::entity(text).is_some_and(|(decoded, rest)| {
        decoded.starts_with(is_break) && text[..text.len() - rest.len()].ends_with(';')
    })
}

fn has_route_at(text: &str) -> bool {
    text.starts_with('#') || text.starts_with("%23")
}

/// Whether `rest` starts another link directly after the link `before`. Until a link `has_route`
/// (its `#`), a further URL in it is the target of a redirect.
fn starts_next_link(before: &str, rest: &str, has_route: bool) -> bool {
    if rest.starts_with("http://") || rest.starts_with("https://") {
        // After these, the URL is a value, a word of a task's text or a Markdown link's target.
        let is_inside = before.ends_with(['=', '+']) || before.ends_with("](");
        return !is_inside && (has_route || before.ends_with(SEPARATORS) || before.ends_with('$'));
    }
    if rest.starts_with('[') {
        return before.trim_end_matches(SEPARATORS).ends_with(')');
    }
    let in_address = |c: char| c.is_ascii_alphanumeric() || "-./#".contains(c);
    before.ends_with(SEPARATORS)
        && !before.ends_with("&amp;")
        && rest.trim_start_matches(in_address).strip_prefix('?').is_some_and(is_param)
}

/// Joins the fields into which a link with unquoted commas or semicolons was split.
///
/// `columns` is the number of fields in the header, if there is one. A record with exactly that
/// many fields is valid CSV as it is, so its fields are joined only where they certainly continue
/// the link.
pub(crate) fn rejoin(fields: &[Field], columns: Option<usize>, cast: &[NodeInfo]) -> Vec<Field> {
    let mut spare = columns.and_then(|it| fields.len().checked_sub(it)).unwrap_or(usize::MAX);
    let (mut joined, mut rest) = (Vec::new(), fields);
    while let Some((first, after)) = rest.split_first() {
        let mut field = first.clone();
        rest = after;
        // A Markdown link can have the commas in its label, and again in its target.
        for _ in 0..2 {
            let last = find_all(&field.text).pop();
            let Some(link) = last.filter(|it| !field.is_quoted && it.end == field.text.len())
            else {
                break;
            };
            let target = field.text[link.clone()].rfind("](").map_or(0, |at| at + 2);
            let taken = extend(&mut field.text, link.start + target, rest, spare, cast);
            let ends_label = rest[..taken].last().is_some_and(|it| it.text.contains("]("));
            (spare, rest) = (spare.saturating_sub(taken), &rest[taken..]);
            if !ends_label {
                break;
            }
        }
        joined.push(field);
    }
    joined
}

/// Extends the link at `text[start..]` with the leading fields of `next` that continue it. Returns
/// the number of appended fields.
///
/// A field that only possibly continues the link is appended if it is among the first `spare`
/// fields. Callers pass the number of surplus fields in the record, or `usize::MAX` if that is
/// unknown.
fn extend(
    text: &mut String,
    start: usize,
    next: &[Field],
    spare: usize,
    cast: &[NodeInfo],
) -> usize {
    let pieces = pieces(next);
    let certain_count =
        pieces.iter().rposition(|(delimiter, piece)| has_link_syntax(*delimiter, piece));
    let certain_count = certain_count.map_or(0, |at| at + 1);
    for (at, (delimiter, piece)) in pieces.iter().enumerate() {
        if at >= certain_count {
            let is_bounded = at < certain_count + PIECES_MAX && text.len() <= 3 * LENGTH_MAX;
            match is_bounded.then(|| fit(&text[start..], piece, cast)) {
                Some(Fit::Certain) => {}
                Some(Fit::Possible) if at < spare => {}
                _ => return at,
            }
        }
        text.push(*delimiter);
        text.push_str(&next[at].text);
    }
    pieces.len()
}

/// Returns the leading fields that could be part of a link, each with the delimiter before it.
fn pieces(fields: &[Field]) -> Vec<(char, &str)> {
    let mut pieces = Vec::new();
    for field in fields {
        let piece = token(&field.text).split("](").next().unwrap_or_default();
        let piece = piece.trim_end_matches('?');
        let is_other = field.is_quoted || piece.is_empty() || piece.contains(['?', '#', '/']);
        let Some(delimiter @ (',' | ';')) = field.delimiter.filter(|_| !is_other) else { break };
        pieces.push((delimiter, piece));
        if piece.len() < field.text.len() {
            break;
        }
    }
    pieces
}

/// Whether `piece` contains the start of another parameter or intervention, as `B~5ms.heal` does.
/// Such a field must be part of the link, and so must all fields between the link and it.
fn has_link_syntax(delimiter: char, piece: &str) -> bool {
    let piece = piece.replace("%7E", "~").replace("%7e", "~");
    piece.split('&').skip(1).any(is_param)
        // `!!` is in the last part of a Proofpoint redirect.
        || delimiter == ';' && (is_param(&piece) || piece.contains("!!") && piece.contains('$'))
        || intervention(&piece).is_none() && piece.split('~').any(|it| intervention(it).is_some())
}

/// Whether `text` starts with the name of a parameter and `=`.
pub(crate) fn is_param(text: &str) -> bool {
    let text = text.trim_start_matches("amp;");
    let rest = text.trim_start_matches(|c: char| c.is_ascii_lowercase() || matches!(c, '_' | '-'));
    rest.len() < text.len() && rest.starts_with('=')
}

/// Splits an intervention into its verb and its arguments.
pub(crate) fn intervention(text: &str) -> Option<(&str, &str)> {
    let (_, rest) = split_time(text)?;
    let (verb, args) = rest.split_once('.').or((rest == "heal").then_some((rest, "")))?;
    verb.starts_with(char::is_alphabetic).then_some((verb, args))
}

/// The confidence that a field continues a link.
enum Fit {
    No,
    /// The link is valid both with and without the field.
    Possible,
    /// The link is invalid without the field, or the field has a form that occurs only in links.
    Certain,
}

/// Returns the confidence that `piece`, the text of the next field, continues `link`.
///
/// The result depends on the link's last parameter. In `do` and `given`, it also depends on the
/// last intervention. For example, a `split` can continue with node codes, which are looked up in
/// `cast`.
fn fit(link: &str, piece: &str, cast: &[NodeInfo]) -> Fit {
    let part = link.rsplit(['?', '&']).next().unwrap_or_default();
    let (name, value) = part.trim_start_matches("amp;").split_once('=').unwrap_or_default();
    let last = value.rsplit('~').next().unwrap_or_default();
    // Ignore trailing punctuation, which may belong to the sentence around the link.
    let piece = piece.split([')', ']']).next().unwrap_or_default();
    let piece = piece.trim_end_matches(['.', '!', '`', '*']);
    let is_node = |code: &str| cast.iter().any(|info| info.code.eq_ignore_ascii_case(code));
    let is_nodes = piece.split(['.', '-']).all(is_node);
    let is_number = piece.starts_with(|c: char| c.is_ascii_digit());
    let possible = |is: bool| if is { Fit::Possible } else { Fit::No };
    match (name, intervention(last)) {
        ("do" | "given", Some(("clock", args))) if is_number && !args.contains(',') => Fit::Certain,
        ("do" | "given", Some(("cut", args))) if is_nodes && !args.contains('-') => Fit::Certain,
        ("do" | "given", Some((verb @ ("split" | "cut"), args))) if is_nodes => {
            let list = if verb == "cut" { args.rsplit('-').next().unwrap_or(args) } else { args };
            if piece.contains('.') {
                return Fit::Certain;
            }
            possible(!list.split(['.', ',']).any(|code| code == piece))
        }
        ("do" | "given", _) => {
            possible(intervention(piece).is_some() || is_nodes && takes_node_list(last))
        }
        ("may", _) => possible(is_nodes || last.starts_with("set.") && piece.contains(':')),
        // A decimal comma, as in `deadline=2,95s`.
        _ => possible(is_number && piece.ends_with('s') && value.parse::<u32>().is_ok()),
    }
}

/// Whether the last of `interventions`, which may be separated by commas or semicolons, takes a
/// list of nodes. Only `split` and `cut` do.
fn takes_node_list(interventions: &str) -> bool {
    let last = interventions.rsplit([',', ';']).find_map(intervention);
    last.is_some_and(|(verb, _)| matches!(verb, "split" | "cut"))
}
