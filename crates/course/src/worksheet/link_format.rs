//! Encodes worksheets and hand-ins (a student's answers) as links. Repairs a link that mail or chat
//! software has wrapped or quoted. Rejects a link that was cut off. Also rejects a worksheet's link
//! if the checksum shows that the link was edited.
//!
//! A link holds a list of fields as a URL query. The link is encoded so that it survives being
//! pasted into mail, chat or a CSV file.
//!
//! The first link below is a worksheet with one multiple-choice question. The second is a hand-in.
//! Its `sheet` identifies the worksheet, `id` and `name` identify the student, and `chose=2` means
//! that the student chose the second option.
//!
//! ```text
//! /worksheet?v=1&title=Quorums&choice=How+many%3F&option=2&option=3&end=5c1d09aa
//! /worksheet?hand-in=1&sheet=77e0b2c4&id=s123&name=Ada&chose=2&end=01
//! ```
//!
//! The first field's name says whether the link is a worksheet (`v`) or a hand-in (`hand-in`). That
//! field's value is the format version. The last field is always `end`, so a truncated link is
//! rejected instead of being read as a shorter worksheet or hand-in. The value of `end` is a
//! checksum in a worksheet, and the number of answers in a hand-in.

use super::fields::{Field, apply, check_version, groups};
use super::limits::PASTED_MAX;
use super::{PAGE_NAME, VERSION, Worksheet, short_hash};
use lesson::link::pasted::extract_link;
use lesson::link::{decode, encode};

/// The name of the first field of a worksheet's link.
pub(super) const WORKSHEET: &str = "v";
/// The name of the first field of a hand-in link.
pub(super) const HAND_IN: &str = "hand-in";
const END: &str = "&end=";

/// A link's fields between the version and the end, and the text that follows `end=`.
pub(super) struct Query {
    pub(super) fields: Vec<(String, String)>,
    pub(super) end: String,
}

pub(super) fn write(first: &str, fields: &[Field], end: &str) -> String {
    let mut out = format!("/{PAGE_NAME}?{first}={VERSION}");
    for (name, value) in fields {
        out.push_str(&format!("&{name}={}", encode(value, "-.").replace("%20", "+")));
    }
    format!("{out}{END}{end}")
}

/// Finds a link in `text` whose first field is named `first`, and returns its query, starting at
/// the version number.
fn find(text: &str, first: &str) -> Option<String> {
    let start = format!("{PAGE_NAME}?{first}=");
    let after_start = |text: &str| Some(extract_link(text).split_once(&start)?.1.to_string());
    // A mail client may have wrapped the link and quoted its lines with `>`. These links contain
    // neither whitespace nor `>`, so removing both restores the link.
    let joined = || {
        let text: String = text.chars().filter(|c| !c.is_whitespace() && *c != '>').collect();
        after_start(&text[text.find(&start).unwrap_or(0)..])
    };
    let is_wrapped = text.trim().contains(char::is_whitespace);
    let whole = is_wrapped.then(joined).flatten().filter(|query| query.contains(END));
    whole.or_else(|| after_start(text))
}

/// Whether `text` contains the start of a link whose first field is `first`.
pub(super) fn starts_with_field(text: &str, first: &str) -> bool {
    find(&text[..text.floor_char_boundary(PASTED_MAX)], first).is_some()
}

/// Rejects a pasted text of more than `PASTED_MAX` bytes. `what` names the expected kind of link in
/// the error.
pub(super) fn check_size(text: &str, what: &str) -> Result<(), String> {
    if text.len() > PASTED_MAX {
        return Err(format!("the link is too long to be a {what}"));
    }
    Ok(())
}

/// Reads the link in `text`. `what` names the expected kind of link in errors.
pub(super) fn read(text: &str, first: &str, what: &str) -> Result<Query, String> {
    let query = find(text, first).ok_or_else(|| format!("this is not the link of a {what}"))?;
    let cut_off = || format!("the end of the {what}'s link is missing, so it was cut off");
    let (version, _) = query.split_once('&').ok_or_else(cut_off)?;
    check_version(version)?;
    let (fields, end) = query.split_once(END).ok_or_else(cut_off)?;
    let field = |part: &str| {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        (name.to_string(), decode(&value.replace('+', " ")))
    };
    Ok(Query { fields: fields.split('&').skip(1).map(field).collect(), end: end.to_string() })
}

fn checksum<'f>(fields: impl Iterator<Item = (&'f str, &'f str)>) -> String {
    short_hash(fields.map(|(name, value)| format!("{name}={value}")))
}

pub(super) fn write_worksheet(sheet: &Worksheet) -> String {
    let fields = groups(sheet).concat();
    let sum = checksum(fields.iter().map(|(name, value)| (*name, value.as_str())));
    write(WORKSHEET, &fields, &sum)
}

pub(super) fn read_worksheet(text: &str) -> Result<Worksheet, String> {
    check_size(text, "worksheet")?;
    let Query { fields, end } = read(text, WORKSHEET, "worksheet")?;
    let fields = fields.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    if !end.starts_with(&checksum(fields.clone())) {
        return Err("the worksheet's link was damaged or edited after it was copied".to_string());
    }
    let mut sheet = Worksheet::default();
    for (name, value) in fields {
        apply(&mut sheet, name, value)?;
    }
    Ok(sheet)
}
