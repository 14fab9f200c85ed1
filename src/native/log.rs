//! Implements `--log`, which prints the user's own log as a list of events or as an export, such as
//! an SVG whose width grows with the log. The importer's notes and the meanings of the columns go
//! to standard error. The parsing is in `crates/logs/src/`.

use super::cli::Cli;
use super::print::DRAWING_CSS;
use ::export::mermaid::{mermaid, size_warning};
use lesson::link::Link;
use lesson::pluralize;
use logs::{BYTES_MAX, Execution, Log, LogFile, LogReader, LogRegexes, Meaning, export};
use sim::sorted::sort_by_key;
use std::fmt::Write as _;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use view::{Axis, DrawingKind, SpacetimeOptions, spacetime, svg};

/// The width that each event takes in the SVG, in pixels.
const EVENT_WIDTH: f64 = 28.0;
/// The minimum and maximum width of the whole SVG, in pixels.
const WIDTHS: (f64, f64) = (960.0, 8_000.0);

/// Prints one of the log's executions (recorded runs) to `out`, and the importer's notes to
/// standard error.
pub(super) fn print(cli: &Cli, out: &mut impl Write) -> Result<(), String> {
    let sources = sources(&files(&cli.log)?)?;
    let typed = LogRegexes {
        event: cli.expression.clone().unwrap_or_default(),
        execution_separator: cli.separator.clone().unwrap_or_default(),
    };
    let log = LogReader::new(sources, typed, None).finish()?;
    let number = cli.execution.map_or(1, usize::from);
    let count = pluralize(log.executions.len() as u64, "execution");
    let execution = (log.executions.get(number - 1))
        .ok_or_else(|| format!("there is no execution {number}; the log has {count}"))?;
    if log.executions.len() > 1 {
        warn(&format!(
            "The log has {count}; this is number {number}. Use --execution for another."
        ));
    }
    report(&log, execution);
    let text = if cli.json {
        export::json(execution)? + "\n"
    } else if cli.shiviz {
        export::shiviz(execution)?
    } else if cli.svg {
        diagram(execution)
    } else if cli.mermaid {
        let text = mermaid(&Link::of(execution.trace.pattern), &execution.trace);
        size_warning(&text).inspect(|warning| warn(warning));
        text
    } else {
        listing(execution)
    };
    out.write_all(text.as_bytes()).map_err(|why| why.to_string())
}

/// Returns `paths`, with each folder replaced by the files below it.
pub(super) fn files(paths: &[PathBuf]) -> Result<Vec<PathBuf>, String> {
    let mut files = Vec::new();
    for path in paths {
        if path == Path::new("-") || !path.is_dir() {
            files.push(path.clone());
            continue;
        }
        let found = files_below(path)?;
        if found.is_empty() {
            return Err(format!("the folder {} has no files", path.display()));
        }
        files.extend(found);
    }
    Ok(files)
}

/// Returns the files in the order of their names, without hidden ones. A symbolic link is followed
/// only to a file, so that there is no cycle.
fn files_below(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = fs::read_dir(folder).and_then(|it| it.collect::<io::Result<Vec<_>>>());
    let mut entries = entries.map_err(|why| format!("{}: {why}", folder.display()))?;
    entries.retain(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    sort_by_key(&mut entries, fs::DirEntry::file_name);
    let mut files = Vec::new();
    for path in entries.iter().map(fs::DirEntry::path) {
        if path.is_file() {
            files.push(path);
        } else if path.is_dir() && !path.is_symlink() {
            files.extend(files_below(&path)?);
        }
    }
    Ok(files)
}

/// Reads the files, and stops as soon as they exceed the size limit.
fn sources(files: &[PathBuf]) -> Result<Vec<LogFile>, String> {
    let mut sources = Vec::new();
    let mut total = 0;
    for path in files {
        let name = path.display().to_string();
        let bytes = read(path).map_err(|why| format!("{name}: {why}"))?;
        let size = bytes.len() as u64;
        total += size;
        if total > BYTES_MAX {
            let subject = if size > BYTES_MAX { name.as_str() } else { "the selection" };
            let limit = BYTES_MAX >> 20;
            return Err(format!(
                "{subject} is larger than {limit} MB; cut out the part that matters"
            ));
        }
        sources.push(LogFile::new(name, bytes));
    }
    Ok(sources)
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let file: Box<dyn Read> =
        if path == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    file.take(BYTES_MAX + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Replaces control characters with spaces, so that text from a log cannot break a line or send
/// escape sequences to the terminal.
fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

fn warn(text: &str) {
    super::print::warn([printable(text)]);
}

/// Prints the column mapping and the importer's notes to standard error.
fn report(log: &Log, execution: &Execution) {
    if let Some(columns) = &log.columns {
        let used = columns.all().filter(|(_, meaning)| *meaning != Meaning::Other);
        let used =
            used.map(|(name, it)| format!("“{name}” as the {}", format!("{it:?}").to_lowercase()));
        warn(&format!("Columns: {}.", used.collect::<Vec<String>>().join(", ")));
    }
    for note in &execution.notes {
        let line = if note.line > 0 { format!("line {}: ", note.line) } else { String::new() };
        let kind = if note.is_contradiction { "contradiction: " } else { "" };
        warn(&format!("{kind}{line}{}", note.text));
    }
}

fn diagram(execution: &Execution) -> String {
    let trace = &execution.trace;
    let width = (trace.records.len() as f64 * EVENT_WIDTH).clamp(WIDTHS.0, WIDTHS.1);
    let options = SpacetimeOptions { axis: Axis::Steps, width, ..SpacetimeOptions::default() };
    svg(&spacetime(trace, trace.last(), &options), DrawingKind::Diagram, DRAWING_CSS)
}

/// Lists the events in order, each with the events that sent it a message.
fn listing(execution: &Execution) -> String {
    let trace = &execution.trace;
    let mut senders = vec![Vec::new(); trace.records.len()];
    for message in &trace.messages {
        if let lesson::run::trace::MessageOutcome::Arrived(event) = message.outcome {
            senders[event as usize].push(message.send_event);
        }
    }
    let (hosts, events) =
        (pluralize(trace.cast.len() as u64, "host"), pluralize(trace.last(), "event"));
    let mut text =
        format!("{hosts}, {events}, {}\n", pluralize(trace.messages.len() as u64, "arrow"));
    for (at, record) in trace.records.iter().enumerate().skip(1) {
        let host = record.node.map_or("all", |node| trace.name(node));
        let when = &execution.event_details[at].when;
        let gap = if when.is_empty() { "" } else { "  " };
        let mut line = format!("{at:>5}  {when}{gap}{host}: {}", record.text);
        // Writing to a String cannot fail.
        senders[at].iter().for_each(|sender| _ = write!(line, " ← {sender}"));
        record.notes.iter().for_each(|note| _ = write!(line, " {}", note.text));
        text += &(printable(&line) + "\n");
    }
    text
}
