//! What a text is: a document of the lab, a structured log, a table, or a log that an expression
//! takes apart.

use super::columns::{Columns, Meaning, Reading, meanings};
use super::entry::{Entry, short};
use super::notes::Notes;
use super::{EVENTS_MAX, Execution, Log, document, objects, table};
use serde::{Deserialize, Serialize};

/// How ShiViz reads a log by itself.
const SHIVIZ: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
/// The same for logs that say first who and then what, as those of GoVector do.
const HOST_FIRST: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
/// How executions are separated in ShiViz's examples.
const BETWEEN: &str = r"^===(?<trace>.*)===$";

/// The expressions of ShiViz, as somebody typed them; empty where the log itself says them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expressions {
    /// What finds an event.
    pub event: String,
    /// What separates one execution from the next.
    pub between: String,
}

/// A text, as far as it is understood at once.
#[derive(Clone, Debug)]
pub enum Input {
    /// All of it.
    Log(Log),
    /// It takes a search.
    Search(Search),
}

/// What is to be searched for, by somebody who knows JavaScript's expressions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Search {
    /// Where.
    pub text: String,
    /// The number of its first line, from 1.
    pub line: u32,
    /// What finds an event, with `^` and `$` at every line.
    pub event: String,
    /// What separates one execution from the next; empty when there is only one.
    pub between: String,
    /// The groups that are asked for, by their names.
    pub names: Vec<String>,
    /// After so many matches in an execution one may stop.
    pub most: usize,
}

/// What was found.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Found {
    /// Every execution.
    pub parts: Vec<Part>,
}

/// What somebody who searches says in the end, as JSON.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Answer {
    /// What was found.
    pub found: Option<Found>,
    /// Why nothing could be searched for.
    pub wrong: Option<String>,
}

/// An execution.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Part {
    /// What its separator calls it.
    pub name: String,
    /// The line in which it begins.
    pub line: u32,
    /// Every match in it.
    pub matches: Vec<Match>,
    /// Whether the search has stopped before its end.
    pub more: bool,
}

/// A match: the line in which it begins, how many further ones it reaches into, and what the groups
/// say, in the order in which they were asked for.
#[derive(Clone, Debug, Deserialize)]
pub struct Match(pub u32, pub u32, pub Vec<Option<String>>);

impl Input {
    /// What `text` is. The error is a sentence for who has opened it.
    pub fn of(text: &str, typed: &Expressions) -> Result<Input, String> {
        if text.trim().is_empty() {
            return Err("There is nothing in it: the text is empty.".to_string());
        }
        // A letter that no text has, and nearly every picture.
        if text.contains('\0') {
            return Err("It is no text but another kind of file.".to_string());
        }
        let expression = typed.event.trim();
        if expression.is_empty() {
            if let Some(read) = document::read(text) {
                return read.map(Input::Log);
            }
            if let Some(read) = by_columns(text, Reading::Named) {
                return read.map(Input::Log);
            }
        }
        search(text, expression, typed.between.trim()).map(Input::Search)
    }
}

impl Columns {
    /// The log in the text that has these columns, read by them. The error is a sentence.
    pub fn read(&self, text: &str) -> Result<Log, String> {
        by_columns(text, Reading::Chosen(self)).unwrap_or_else(|| Err(UNKNOWN.to_string()))
    }
}

/// The log in a text that [`Input::of`] refuses, if it has columns at all: they are told apart by
/// what stands in them, which the reader has to check.
pub fn guessed(text: &str) -> Option<Log> {
    by_columns(Some(text).filter(|text| !text.contains('\0'))?, Reading::Guessed)?.ok()
}

fn by_columns(text: &str, reading: Reading<'_>) -> Option<Result<Log, String>> {
    objects::read(text, reading).or_else(|| table::read(text, reading))
}

fn search(text: &str, event: &str, between: &str) -> Result<Search, String> {
    let (head, from) = head(text);
    let rest = text.splitn(from + 1, '\n').last().unwrap_or_default();
    let event = [event, &head.event].into_iter().find(|it| !it.is_empty());
    let event = match event {
        Some(event) => event.to_string(),
        None => usual(rest).ok_or(UNKNOWN)?.to_string(),
    };
    let names = names(&event);
    let said = meanings(&names);
    for (meaning, name) in [(Meaning::Event, "event"), (Meaning::Host, "host")] {
        if !said.contains(&meaning) {
            return Err(format!(
                "The expression has no group (?<{name}>…). It needs one for the event, one for the \
                 host and, for arrows, one for the clock."
            ));
        }
    }
    let is_banner = |line: &str| {
        let line = line.trim_end();
        line.len() >= 6 && line.starts_with("===") && line.ends_with("===")
    };
    let usual = if rest.lines().any(is_banner) { BETWEEN } else { "" };
    let between = [between, &head.between].into_iter().find(|it| !it.is_empty());
    Ok(Search {
        text: rest.to_string(),
        line: from as u32 + 1,
        event,
        between: between.unwrap_or(usual).to_string(),
        names,
        most: EVENTS_MAX,
    })
}

const UNKNOWN: &str = "This page does not know how to read this text. No line has a vector clock \
    such as {\"alice\":1}, and it is no table with a column for the host (called host, node or \
    service) and one for the event (event, message or text). Rename its columns, or type a ShiViz \
    expression under “How to read it”.";

/// The expressions in the first two lines of a file, and how many lines they take.
fn head(text: &str) -> (Expressions, usize) {
    let mut lines = text.split('\n').map(str::trim);
    let (first, second) = (lines.next().unwrap_or_default(), lines.next().unwrap_or_default());
    let is_event = !names(first).is_empty() && !first.contains("(?<trace>");
    // Who leaves out the second line has the log there.
    let separates = second.starts_with(['^', '=', '-', '#', '*']) || second.contains("(?<");
    let between = if separates { second } else { "" };
    match (is_event, between.contains("(?<trace>")) {
        (true, _) if second.is_empty() || !between.is_empty() => {
            let (event, between) = (first.to_string(), between.to_string());
            (Expressions { event, between }, 2)
        }
        (true, _) => (Expressions { event: first.to_string(), between: String::new() }, 1),
        (false, true) if first.is_empty() => {
            (Expressions { event: String::new(), between: between.to_string() }, 2)
        }
        (false, _) => (Expressions::default(), 0),
    }
}

/// The expression for a log that says none: by what its first clock stands beside.
fn usual(text: &str) -> Option<&'static str> {
    let is_clock = |line: &str| {
        let (host, rest) = line.trim_end().split_once(' ')?;
        let fits = !host.is_empty() && rest.starts_with('{') && rest.ends_with('}');
        fits.then_some(())
    };
    let told = |line: &&str| !line.trim().is_empty() && !line.starts_with("===");
    let first = text.lines().find(told)?;
    text.lines().find_map(is_clock)?;
    Some(if is_clock(first).is_some() { HOST_FIRST } else { SHIVIZ })
}

/// The names of the groups of an expression, in order.
fn names(expression: &str) -> Vec<String> {
    let groups = expression.split("(?<").skip(1).filter_map(|rest| rest.split_once('>'));
    let is_name = |name: &&str| {
        !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '_' | '$'))
    };
    groups.map(|(name, _)| name).filter(is_name).map(str::to_string).collect()
}

impl Search {
    /// The log that was found.
    pub fn log(&self, found: Found) -> Result<Log, String> {
        let meanings = meanings(&self.names);
        let mut executions = Vec::new();
        let left_out = self.left_out(&found);
        let last = found.parts.len().saturating_sub(1);
        for part in found.parts {
            if part.matches.is_empty() {
                continue;
            }
            let mut notes = Notes::default();
            if let Some((line, text)) = left_out.as_ref().filter(|_| executions.is_empty()) {
                notes.remark(*line, || text.clone());
            }
            if part.more {
                notes.remark(0, || {
                    format!("The log has more events: the first {EVENTS_MAX} are shown.")
                });
            }
            let entry = |Match(line, _, groups): Match| {
                let mut entry = Entry { line, ..Entry::default() };
                let told = self.names.iter().zip(&meanings).zip(groups);
                for ((name, meaning), said) in told {
                    entry.take(*meaning, name, &said.unwrap_or_default(), &mut notes);
                }
                entry
            };
            let entries: Vec<Entry> = part.matches.into_iter().map(entry).collect();
            let name = match part.name.trim() {
                "" if last == 0 => String::new(),
                "" => format!("Execution {}", executions.len() + 1),
                name => name.to_string(),
            };
            executions.push(Execution::of(name, entries, notes)?);
        }
        match executions.is_empty() {
            true => Err(format!(
                "The expression finds no event in this text. It was: {}",
                short(&self.event)
            )),
            false => Ok(Log { executions, columns: None }),
        }
    }

    /// How many lines belong to no event, and the first of them.
    fn left_out(&self, found: &Found) -> Option<(u32, String)> {
        let mut covered = found.parts.iter().flat_map(|part| &part.matches).peekable();
        let between = |line: u32| {
            !self.between.is_empty() && found.parts.iter().any(|part| part.line == line)
        };
        if found.parts.iter().any(|part| part.more) {
            return None;
        }
        let (mut first, mut count) = (None, 0_usize);
        for (line, text) in (self.line..).zip(self.text.lines()) {
            while covered.next_if(|Match(from, more, _)| from + more < line).is_some() {}
            let is_in = covered.peek().is_some_and(|Match(from, ..)| *from <= line);
            if !is_in && !text.trim().is_empty() && !between(line) {
                first = first.or(Some(line));
                count += 1;
            }
        }
        let text = match count {
            0 => return None,
            1 => "this line is no event by the expression, so it is left out.".to_string(),
            many => {
                format!("this line and {} more are no events, so they are left out.", many - 1)
            }
        };
        Some((first?, text))
    }
}
