//! Reads a log with a regular expression that matches one event. The expression is entered under
//! "How to read it", or is the file's first line. This module also suggests an expression, previews
//! the first matches, and reports a missing capture group or a lack of matches.
//!
//! A file can hold several recorded runs, called executions. By default, a line `=== name ===`
//! separates them.
//!
//! Expressions use JavaScript syntax, as in the log viewer ShiViz. This module does not run them
//! itself. It gives the caller a [`RegexSearchRequest`] to run, and converts the matches that come
//! back into events. The page runs the search in a web worker. Native builds use the `regex` crate.

use super::columns::{Meaning, meanings};
use super::draft::Draft;
use super::entry::{Entry, excerpt};
use super::formats::{Guess, sample};
use super::limits::RECORDS_MAX;
use super::notes::Notes;
use super::regex_matches::{RegexMatch, SearchMatches};
use super::time_slices::{block_on, checkpoint};
use super::times::split_leading;
use super::words::is_level;
use super::{FIELDS_MAX, Log, execution};
use lesson::with_thousands_separators;
use serde::Serialize;

/// The separator between executions in ShiViz's examples.
pub(super) const BANNER: &str = r"^===(?<trace>.*)===$";
pub(super) const UNMATCHED_LINE_NOTE: &str =
    "this line is not part of an event, so it is left out.";
/// Number of matches in a preview.
const PREVIEW: usize = 5;

/// The regular expressions that the user entered. If they are empty, the log's format is detected
/// automatically.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogRegexes {
    /// Matches one event.
    pub event: String,
    /// Matches the separator between two executions.
    pub execution_separator: String,
}

/// A search with JavaScript regular expressions, which the caller runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RegexSearchRequest {
    /// The text to search.
    pub text: String,
    /// The 1-based line number at which `text` starts in its file.
    pub line: u32,
    /// Matches one event. `^` and `$` match at every line.
    pub event: String,
    /// Matches the separator between executions. Empty if there is only one.
    pub between: String,
    /// The names of the capture groups to return.
    pub names: Vec<String>,
    /// Maximum number of matches to return for each execution.
    pub most: usize,
}

pub(super) fn is_banner(line: &str) -> bool {
    let line = line.trim_end();
    line.len() >= 6 && line.starts_with("===") && line.ends_with("===")
}

/// Returns the search to run on `text`, or `None` if there is no expression for events. The
/// expression is the one that the user entered (`typed`), or else the text's first line.
pub(super) fn search(
    text: &str,
    typed: &LogRegexes,
    guess: Guess,
) -> Result<Option<RegexSearchRequest>, String> {
    let from_header = header(text).0.event;
    let Some(event) = [typed.event.trim(), &from_header].into_iter().find(|it| !it.is_empty())
    else {
        return Ok(None);
    };
    let search = RegexSearchRequest::new(text, event, typed)?;
    if guess != Guess::ColumnsOrFile && !meanings(&search.names).contains(&Meaning::Host) {
        return Err(missing_group_error("host"));
    }
    Ok(Some(search))
}

fn missing_group_error(name: &str) -> String {
    format!(
        "The expression has no group (?<{name}>…). It needs one for the event, one for the host \
         and, for arrows, one for the clock or the message."
    )
}

/// Returns the expressions at the top of a file, and the number of lines that they occupy. As in
/// ShiViz, the first line may hold the expression for events, and the second line the expression
/// for the separator between executions.
fn header(text: &str) -> (LogRegexes, usize) {
    let mut lines = sample(text).split('\n').map(str::trim);
    let (first, second) = (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
    // A line that starts like JSON is a log record, even if it quotes an expression.
    let is_event =
        !group_names(first).is_empty() && !first.contains("(?<trace>") && !first.starts_with("{\"");
    // The separator expression is optional, so the second line may already be part of the log.
    let is_separator = second.starts_with(['^', '=', '-', '#', '*']) || second.contains("(?<");
    let between = if is_separator { second } else { "" };
    match (is_event, between.contains("(?<trace>")) {
        (true, _) if second.is_empty() || !between.is_empty() => {
            (LogRegexes { event: first.to_string(), execution_separator: between.to_string() }, 2)
        }
        (true, _) => {
            (LogRegexes { event: first.to_string(), execution_separator: String::new() }, 1)
        }
        (false, true) if first.is_empty() => {
            (LogRegexes { event: String::new(), execution_separator: between.to_string() }, 2)
        }
        (false, _) => (LogRegexes::default(), 0),
    }
}

fn group_names(expression: &str) -> Vec<String> {
    let groups = expression.split("(?<").skip(1).filter_map(|rest| rest.split_once('>'));
    let is_name = |name: &&str| {
        !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | '$'))
    };
    groups.map(|(name, _)| name).filter(is_name).take(FIELDS_MAX).map(str::to_string).collect()
}

/// Numbers the unnamed executions of a log that has several.
pub(super) fn name_executions(drafts: &mut [Draft]) {
    let is_single = drafts.len() == 1;
    for (number, draft) in (1..).zip(drafts).filter(|(_, it)| it.name.is_empty() && !is_single) {
        draft.name = format!("Execution {number}");
    }
}

/// Suggests an expression for the user to edit, based on the first line of `text` that starts with
/// a time. If none of the first 20 lines does, it is based on the start of `text`.
pub fn suggest_expression(text: &str) -> String {
    let timed = sample(text).lines().take(20).find_map(|it| Some((it, split_leading(it)?)));
    let (mut expression, rest) = match timed {
        Some((line, (time, rest))) => {
            let (open, close) = if line.starts_with('[') { (r"\[", r"\]") } else { ("", "") };
            let more = r" +\S+".repeat(time.split_whitespace().count() - 1);
            (format!(r"^{open}(?<time>\S+{more}){close}\s+"), rest)
        }
        None => ("^".to_string(), sample(text).trim_start()),
    };
    let group = |word: &str, name: &str| {
        if word.starts_with('[') {
            format!(r"\[(?<{name}>[^\]]+)\]:?\s+")
        } else {
            format!(r"(?<{name}>\S+?):?\s+")
        }
    };
    let mut words = rest.split_whitespace().peekable();
    if let Some(level) = words.next_if(|it| is_level(it.trim_matches(['[', ']', ':']))) {
        expression += &group(level, "level");
    }
    expression + &group(words.next().unwrap_or_default(), "host") + "(?<event>.*)"
}

impl RegexSearchRequest {
    pub(super) fn new(
        text: &str,
        event: &str,
        typed: &LogRegexes,
    ) -> Result<RegexSearchRequest, String> {
        let (from_header, skipped) = header(text);
        let rest = text.splitn(skipped + 1, '\n').last().unwrap_or_default();
        let names = group_names(event);
        if !meanings(&names).contains(&Meaning::Event) {
            return Err(missing_group_error("event"));
        }
        let default = if rest.lines().any(is_banner) { BANNER } else { "" };
        let between = [typed.execution_separator.trim(), &from_header.execution_separator]
            .into_iter()
            .find(|it| !it.is_empty());
        Ok(RegexSearchRequest {
            text: rest.to_string(),
            line: skipped as u32 + 1,
            event: event.to_string(),
            between: between.unwrap_or(default).to_string(),
            names,
            most: RECORDS_MAX,
        })
    }

    /// Returns a search for the first few events of `text`, to show while the user types.
    pub fn preview(text: &str, typed: &LogRegexes) -> Result<RegexSearchRequest, String> {
        let start = super::normalize_newlines(sample(text).to_string());
        let search =
            search(&start, typed, Guess::Columns)?.ok_or_else(|| missing_group_error("event"))?;
        Ok(RegexSearchRequest { most: PREVIEW, ..search })
    }

    /// Converts the search's result to a log. The error is a message for the user.
    pub fn build_log(&self, found: SearchMatches) -> Result<Log, String> {
        block_on(async {
            let mut notes = Notes::default();
            let drafts = self.drafts(found, &mut notes).await?;
            Ok(Log { executions: execution::build_all(drafts, notes).await?, columns: None })
        })
    }

    pub(super) fn no_match_error(&self) -> String {
        format!("The expression finds no event in this text. It was: {}", excerpt(&self.event))
    }

    pub(super) async fn drafts(
        &self,
        found: SearchMatches,
        notes: &mut Notes,
    ) -> Result<Vec<Draft>, String> {
        self.report_unmatched(&found, notes).await;
        let meanings = meanings(&self.names);
        let mut drafts = Vec::new();
        for part in found.parts.into_iter().filter(|part| !part.matches.is_empty()) {
            let name = part.name.trim().to_string();
            let mut draft = Draft { name, omitted: usize::from(part.more), ..Draft::default() };
            for (at, RegexMatch(line, _, groups)) in part.matches.iter().enumerate() {
                checkpoint(at).await;
                let mut entry = Entry { line, ..Entry::default() };
                for ((name, meaning), value) in self.names.iter().zip(&meanings).zip(groups) {
                    entry.set(*meaning, name, &value.unwrap_or_default(), &mut draft.notes);
                }
                draft.entries.push(entry);
            }
            drafts.push(draft);
        }
        if drafts.is_empty() {
            return Err(self.no_match_error());
        }
        name_executions(&mut drafts);
        Ok(drafts)
    }

    /// Reports the lines that belong to no match, and those after the last match that is read.
    async fn report_unmatched(&self, found: &SearchMatches, notes: &mut Notes) {
        let mut matches = found.parts.iter().flat_map(|part| part.matches.lines()).peekable();
        let (mut part, mut unread) = (0, 0);
        for (line, text) in (self.line..).zip(self.text.lines()) {
            checkpoint(line as usize).await;
            while matches.next_if(|(_, last)| *last < line).is_some() {}
            while found.parts.get(part + 1).is_some_and(|next| next.line <= line) {
                part += 1;
            }
            let Some(current) = found.parts.get(part) else { return };
            let is_matched = matches.peek().is_some_and(|(from, _)| *from <= line);
            if is_matched || text.trim().is_empty() || (part > 0 && current.line == line) {
                continue;
            }
            if current.more && current.matches.last_start().is_some_and(|last| last < line) {
                unread += 1;
            } else {
                notes.add_line(line, UNMATCHED_LINE_NOTE);
            }
        }
        if found.parts.iter().any(|part| part.more) {
            let limit = with_thousands_separators(RECORDS_MAX);
            notes.add_general(format!(
                "The log is too long, so only its first {limit} events are read. Lines left out \
                 after them: {unread}."
            ));
        }
    }
}
