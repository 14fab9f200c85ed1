//! The text format of a worksheet's file: a version line, then one field per line, with `#`
//! comments and `|` continuation lines. A field's name may have capitals or a colon. An error in a
//! field gives its line number. The fields are listed in `fields.rs`.
//!
//! The lecturer does not share the file, because it includes the answer keys.
//!
//! Each field is a name followed by its value. This worksheet has a title and one question, which
//! is worth 2 points:
//!
//! ```text
//! worksheet 1
//! title Quorums
//!
//! # A comment.
//! question Why is a majority enough?
//! | A line that starts with a bar continues the text above it.
//! points 2
//! ```

use super::fields::{NAMES, apply, check_version, groups};
use super::{PAGE_NAME, VERSION, Worksheet};

/// Returns the lines that are neither blank nor comments, each with its 1-based line number. A
/// line ends with LF, CRLF or CR.
fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.lines().flat_map(|line| line.split('\r')).map(str::trim);
    (1..).zip(lines).filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
}

/// Splits a line into the field's name, in lower case, and its value.
fn split(line: &str) -> (String, &str) {
    let (name, value) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    (name.trim_end_matches(':').to_lowercase(), value)
}

pub(super) fn has_header(text: &str) -> bool {
    let mut lines = lines(text).map(|(_, line)| line);
    let Some(first) = lines.next().filter(|line| split(line).0 == PAGE_NAME) else { return false };
    // "Worksheet 3" may also be the title of a class list.
    first.starts_with(PAGE_NAME)
        || lines.next().is_some_and(|line| NAMES.contains(&&*split(line).0))
}

pub(super) fn read(text: &str) -> Result<Worksheet, String> {
    let mut lines = lines(text).peekable();
    let header = lines.next().map(|(_, line)| split(line));
    let Some((_, version)) = header.filter(|(name, _)| name == PAGE_NAME) else {
        return Err(format!(
            "this is not a worksheet file, which starts with “{PAGE_NAME} {VERSION}”"
        ));
    };
    check_version(version)?;
    let mut sheet = Worksheet::default();
    // The number of the item whose points were given last.
    let mut item_with_points = None;
    while let Some((number, line)) = lines.next() {
        let (name, value) = split(line);
        let mut value = value.to_string();
        while let Some((_, more)) = lines.next_if(|(_, line)| line.starts_with('|')) {
            value.push('\n');
            value.push_str(more.strip_prefix("| ").unwrap_or(&more[1..]));
        }
        apply(&mut sheet, &name, &value).map_err(|why| format!("line {number}: {why}"))?;
        let item = sheet.items.len();
        if name == "points" && item_with_points.replace(item) == Some(item) {
            return Err(format!("line {number}: “points” is given twice"));
        }
    }
    Ok(sheet)
}

pub(super) fn write(sheet: &Worksheet) -> String {
    let mut out = format!("{PAGE_NAME} {VERSION}\n");
    for (at, group) in groups(sheet).into_iter().enumerate() {
        if at > 0 {
            out.push('\n');
        }
        for (name, value) in group {
            for line in format!("{name} {}", value.replace('\n', "\n| ")).lines() {
                out.push_str(line.trim_end());
                out.push('\n');
            }
        }
    }
    out
}
