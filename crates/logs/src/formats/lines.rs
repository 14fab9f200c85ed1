//! Reads text logs that have one event per line: `docker compose logs`, `kubectl logs --prefix`,
//! and web server access logs. Also tries `syslog.rs` and `logfmt.rs`.

use super::json_syntax::{Object, validate};
use super::logfmt::{self, pairs};
use super::{first_lines, most_lines_match, syslog};
use crate::columns::host::FILE_HOST;
use crate::columns::{Meaning, leaf, rank};
use crate::notes::Notes;
use crate::table::Table;
use crate::time_slices::checkpoint;
use crate::times::{TimeFormat, split_leading, time_format};
use crate::words::{is_in, is_level};

pub(super) type Fields = Vec<(String, String)>;

/// The host column of a log of containers.
pub(super) const CONTAINER: &str = "container";

/// Reads `text` in the first format that parses most of its lines, if there is one.
pub(super) async fn read(text: &str, notes: &mut Notes) -> Option<Table> {
    if most_lines_match(text, is_access_log) {
        let skipped = "this line is not in access log format, so it is left out.";
        let mut table = table(text, access_log, skipped, notes).await;
        table.host = table.column_or_insert(FILE_HOST);
        return Some(table);
    }
    if has_containers(text) {
        let skipped = "this line names no container, so it is left out.";
        let mut table = table(text, container_log, skipped, notes).await;
        table.host = table.column_or_insert(CONTAINER);
        if !table.names.iter().any(|name| name == "time") {
            notes.add_general(
                "The lines have no times, and Docker does not print containers in order. Use \
                 --timestamps to compare events of different containers.",
            );
        }
        return Some(table);
    }
    if let Some(table) = syslog::read(text, notes).await {
        return Some(table);
    }
    most_lines_match(text, |line| logfmt::parse(line).is_some()).then_some(())?;
    let skipped = "this line has no key=value pairs, so it is left out.";
    Some(table(text, logfmt::parse, skipped, notes).await)
}

/// Makes a row of each line that `parse` accepts, and adds `skip_note` for the others.
pub(super) async fn table<'t>(
    text: &'t str,
    mut parse: impl FnMut(&'t str) -> Option<Fields>,
    skip_note: &'static str,
    notes: &mut Notes,
) -> Table {
    let mut table = Table::default();
    for (number, line) in (1..).zip(text.lines()) {
        checkpoint(number as usize).await;
        if line.trim().is_empty() || table.overflows() {
            continue;
        }
        match parse(line) {
            Some(fields) => table.push(number, fields, notes),
            None => notes.add_line(number, skip_note),
        }
    }
    table
}

pub(super) fn fields<const N: usize>(pairs: [(&str, &str); N]) -> Fields {
    pairs.into_iter().map(|(name, value)| (name.to_string(), value.to_string())).collect()
}

pub(super) fn is_name(text: &str) -> bool {
    let is_part = |c: char| c.is_alphanumeric() || "._-@/".contains(c);
    text.starts_with(|c: char| c.is_alphanumeric() || "_@".contains(c)) && text.chars().all(is_part)
}

/// Splits a line that starts with a container name: `web-1  | text` (Docker Compose) or
/// `[pod/web/app] text` (kubectl).
pub(super) fn split_container(line: &str) -> Option<(&str, &str)> {
    let (container, rest) = match line.strip_prefix("[pod/") {
        Some(rest) => rest.split_once(']')?,
        None => line.split_once(" |")?,
    };
    let container = container.trim_end();
    (is_name(container) && container.contains(char::is_alphabetic)).then_some((container, rest))
}

pub(super) fn is_replica(container: &str) -> bool {
    container.trim_end_matches(char::is_numeric).ends_with(['-', '_'])
}

/// Whether most lines start with a container name. A table with `|` between its columns looks
/// similar. But all its rows have further `|` signs, and its first cells do not end in a replica
/// number as `web-1` does.
fn has_containers(text: &str) -> bool {
    let is_no_row = |(name, rest): (&str, &str)| is_replica(name) || !rest.contains(" |");
    most_lines_match(text, |line| split_container(line).is_some_and(|(name, _)| !is_level(name)))
        && first_lines(text).take(100).filter_map(split_container).any(is_no_row)
}

/// Parses a container's line. The text may start with a time, and may be JSON or logfmt.
fn container_log(line: &str) -> Option<Fields> {
    let (container, rest) = split_container(line)?;
    let (time, text) = split_leading(rest.trim()).unwrap_or(("", rest.trim()));
    let is_json = text.starts_with('{') && validate(text).is_ok();
    let inner = if is_json { Object::new(text).flatten() } else { pairs(text).unwrap_or_default() };
    let find = |fits: &dyn Fn(&str) -> bool| inner.iter().position(|(name, _)| fits(name));
    let event = find(&|name| is_in(&leaf(name), "msg message event"));
    let is_time = |name: &str| rank(name).is_some_and(|(meaning, _)| meaning == Meaning::Time);
    let own_time = find(&is_time).filter(|_| time.is_empty());
    let value = |at: Option<usize>| at.map(|at| inner[at].1.as_str());
    let (time, text) = (value(own_time).unwrap_or(time), value(event).unwrap_or(text));
    let mut all = fields([(CONTAINER, container), ("time", time), ("event", text)]);
    let others =
        inner.into_iter().enumerate().filter(|(at, _)| ![event, own_time].contains(&Some(*at)));
    all.extend(others.map(|(_, (name, value))| (format!("log.{name}"), value)));
    Some(all)
}

pub(super) fn is_access_log(line: &str) -> bool {
    access_log(line).is_some()
}

/// Parses a web server's common or combined format: `client - user [time] "request" status size …`.
fn access_log(line: &str) -> Option<Fields> {
    let (identity, rest) = line.split_once(" [")?;
    let [client, _, user] = identity.splitn(4, ' ').collect::<Vec<&str>>()[..] else { return None };
    let (time, rest) = rest.split_once("] \"")?;
    let (request, rest) = rest.split_once("\" ")?;
    let (status, details) = rest.split_once(' ')?;
    (status.parse::<u16>().is_ok() && time_format(time) == TimeFormat::DateAndTime).then(|| {
        fields([
            ("time", time),
            ("event", request),
            ("client", client),
            ("user", user),
            ("status", status),
            ("details", details),
        ])
    })
}
