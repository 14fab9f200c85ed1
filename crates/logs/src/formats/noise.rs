//! Finds a log among other output, such as the progress of a build before or between its lines.
//! The parsers judge a text by its start, so they miss such a log, or read only the noise.
//!
//! Here each line is assigned to a format. If a format has more lines than the first reading
//! explained, the text is read again with only these lines. The others are left empty, which keeps
//! the line numbers.

use super::errors::refuse_printed_spans;
use super::lines::{is_replica, split_container};
use super::{Guess, Parsed, first_lines};
use super::{csv, detect, edn, json_events, lines, logfmt, maelstrom, shiviz, syslog};
use crate::columns::are_known;
use crate::expression::LogRegexes;
use crate::notes::Notes;
use crate::time_slices::checkpoint;
use crate::times::split_leading;
use crate::words::prefix;
use sim::sorted::sort_by_key;

/// Number of bytes at the start of a text in which a log is looked for.
const SEARCHED: usize = 2 * 1024 * 1024;
/// Maximum number of lines whose words are looked up as the names of columns.
const HEADERS_MAX: usize = 2_000;
/// With this line, `docker compose up` ends its own output and starts that of the containers.
const ATTACHING: &str = "Attaching to ";
/// Minimum number of events of a log that names no hosts.
const HOSTLESS_MIN: usize = 3;
/// From its start on, such a log or a table needs an event for this many unindented lines.
const SHARE_MIN: usize = 4;

#[derive(Copy, Clone, PartialEq)]
enum Format {
    Containers,
    Json,
    Edn,
    Access,
    Clocks,
    Maelstrom,
    Syslog,
    Logfmt,
    Timed,
    /// The header of a table.
    Table,
    /// The start of pretty-printed JSON.
    Document,
}

impl Format {
    fn of(line: &str, is_attached: bool) -> Option<Format> {
        let line = &line[..line.floor_char_boundary(4_096)];
        let is_container = |(name, _)| is_attached || is_replica(name) || line.starts_with('[');
        Some(match line {
            "{" | "[" => Format::Document,
            _ if split_container(line).is_some_and(is_container) => Format::Containers,
            _ if json_events::is_record(line) => Format::Json,
            _ if edn::map_start(line).is_some() => Format::Edn,
            _ if lines::is_access_log(line) => Format::Access,
            _ if shiviz::parse_inline(line).is_some() => Format::Clocks,
            _ if line.contains('{') && maelstrom::is_node_message(line) => Format::Maelstrom,
            _ if syslog::is_tagged(line) => Format::Syslog,
            _ if line.contains('=') && logfmt::parse(line).is_some() => Format::Logfmt,
            _ if split_leading(line).is_some() => Format::Timed,
            _ => return None,
        })
    }

    /// Whether every line from the first on belongs to the log, as records span several lines.
    fn takes_rest(self) -> bool {
        matches!(self, Format::Table | Format::Document)
    }

    /// Whether a log in this format also has lines that look like `other`.
    fn includes(self, other: Format) -> bool {
        let is_timed = matches!(other, Format::Timed | Format::Syslog);
        self == other || (is_timed && matches!(self, Format::Timed | Format::Maelstrom))
    }
}

/// The lines of one format.
struct Candidate {
    format: Format,
    first: usize,
    count: usize,
}

/// Returns a better reading of `text` than `first`, with its notes, if there is one.
pub(super) async fn read_without(
    text: &str,
    first: Option<&Parsed>,
    typed: &LogRegexes,
    guess: Guess,
) -> Option<(Parsed, Notes)> {
    let start = &text[..text.floor_char_boundary(SEARCHED)];
    if matches!(first_lines(start).next(), Some("{" | "[")) {
        return None;
    }
    let is_attached = is_attached(start);
    let explained = match first {
        None => 0,
        Some(parsed @ Parsed::Table(table)) => {
            let is_named_table = table.has_header && are_known(&table.names);
            let is_compose = table.host.is_some_and(|at| table.names[at] == lines::CONTAINER);
            let is_most = 2 * events(parsed) >= start.lines().count();
            (!is_named_table && (!is_most || is_attached && !is_compose)).then(|| events(parsed))?
        }
        Some(_) => return None,
    };
    let (mut candidates, mut headers) = (Vec::<Candidate>::new(), HEADERS_MAX);
    for (at, line) in start.lines().enumerate() {
        checkpoint(at).await;
        let header = || csv::is_named_header(prefix(line), &mut headers).then_some(Format::Table);
        let Some(format) = Format::of(line, is_attached).or_else(header) else { continue };
        match candidates.iter_mut().find(|it| it.format == format) {
            Some(candidate) => candidate.count += 1,
            None => candidates.push(Candidate { format, first: at, count: 1 }),
        }
    }
    let is_certain = |it: &Candidate| is_attached && it.format == Format::Containers;
    sort_by_key(&mut candidates, |it| (!is_certain(it), usize::MAX - it.count));
    for candidate in &candidates {
        let to_beat = if is_certain(candidate) { 0 } else { explained.max(1) };
        let may_have_more = candidate.format.takes_rest() || candidate.format == Format::Json;
        let is_quoted = candidate.format == Format::Document
            && !text.trim_end().trim_end_matches(['`', '\n']).ends_with(['}', ']']);
        if is_quoted || (candidate.count <= to_beat && !may_have_more) {
            continue;
        }
        let mut notes = Notes::default();
        let kept = candidate.lines(text, is_attached, &mut notes).await;
        let Ok(parsed) = detect::read(&kept, typed, guess, &mut notes).await else { continue };
        // A few lines of any text may look like a header, or have a time or pairs by chance.
        let count = events(&parsed);
        let rest = start.lines().skip(candidate.first);
        let rest = rest.filter(|line| line.starts_with(|c: char| !c.is_whitespace())).count();
        let is_dense = count * SHARE_MIN >= rest;
        let is_log = if names_hosts(&parsed) {
            is_dense || candidate.format != Format::Table
        } else {
            is_dense && count >= HOSTLESS_MIN && refuse_printed_spans(text).is_ok()
        };
        if count > to_beat && is_log {
            return Some((parsed, notes));
        }
    }
    None
}

/// Whether `text` announces containers, and then has a line from one of them.
fn is_attached(text: &str) -> bool {
    let mut starts = text.match_indices(ATTACHING).map(|it| it.0);
    let Some(at) = starts.find(|at| *at == 0 || text[..*at].ends_with('\n')) else { return false };
    let (names, rest) = text[at + ATTACHING.len()..].split_once('\n').unwrap_or_default();
    let is_listed = |name| prefix(names).split(',').any(|it| it.trim().ends_with(name));
    rest.lines().filter_map(split_container).any(|(name, _)| is_replica(name) || is_listed(name))
}

impl Candidate {
    /// Returns `text` with the lines of other formats left empty.
    async fn lines(&self, text: &str, is_attached: bool, notes: &mut Notes) -> String {
        let mut kept = String::new();
        for (at, line) in text.lines().enumerate() {
            checkpoint(at).await;
            let fits = || Format::of(line, is_attached).is_some_and(|it| self.format.includes(it));
            let is_kept = if self.format.takes_rest() { at >= self.first } else { fits() };
            if is_kept {
                kept.push_str(line);
            } else if !line.trim().is_empty() {
                let why = "this line is not in the format of the log, so it is left out.";
                notes.add_line(at as u32 + 1, why);
            }
            kept.push('\n');
        }
        kept
    }
}

/// Returns the number of records. A row of one cell is a line that a table merely swallowed.
fn events(parsed: &Parsed) -> usize {
    match parsed {
        Parsed::Table(table) => {
            table.rows.iter().filter(|row| row.cells().nth(1).is_some()).count()
        }
        Parsed::Spans(spans) => 2 * spans.kept.len(),
        Parsed::Drafts(drafts) => drafts.iter().map(|draft| draft.entries.len()).sum(),
        Parsed::Document(execution) => execution.event_details.len(),
        Parsed::Search(_) => 0,
    }
}

fn names_hosts(parsed: &Parsed) -> bool {
    let Parsed::Table(table) = parsed else { return true };
    table.host.is_some() || are_known(&table.names)
}
