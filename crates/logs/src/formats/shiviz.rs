//! Reads logs with vector clocks in the standard layouts of ShiViz, GoVector and TLC. Guesses
//! whether an event's text is above or below its clock.
//!
//! ShiViz is a log viewer, GoVector is a logging library, and TLC is the TLA+ model checker. Their
//! logs need no regular expression from the user.
//!
//! Apart from TLC's traces, there are three layouts. In these examples, host `a` logs "sends vote"
//! with the clock `{"a":1}`:
//!
//! ```text
//! text first:    sends vote
//!                a {"a":1}
//!
//! clock first:   a {"a":1}
//!                sends vote
//!
//! one line:      [10:00:01] [user/a] {"a":1} sends vote
//! ```

use super::{Parsed, most_lines_match, sample};
use crate::clocks::parse_clock;
use crate::columns::Meaning;
use crate::direction::{Role, role_of_text};
use crate::draft::Draft;
use crate::entry::Entry;
use crate::expression::{
    BANNER, LogRegexes, RegexSearchRequest, UNMATCHED_LINE_NOTE, is_banner, name_executions,
};
use crate::limits::ITEMS_MAX;
use crate::notes::Notes;
use crate::time_slices::checkpoint;
use crate::times::{TimeFormat, split_leading, time_format};
use crate::words::prefix;
use sim::sorted::{SortedMap, SortedSet};

const TEXT_FIRST: &str = r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})";
const CLOCK_FIRST: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
/// The expression for an error trace of TLC, the TLA+ model checker. It expects the variables
/// `Host` and `Clock`, as in ShiViz's TLA+ examples.
const TLC: &str =
    r#"^State \d+: <(?<event>\w*).*>\n/\\ Host = (?<host>.*)\n/\\ Clock = "(?<clock>.*)""#;

/// The order of an event's two lines.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Layout {
    TextFirst,
    ClockFirst,
}

impl Layout {
    /// Returns the layout that `search` describes, if it uses one of ShiViz's standard expressions.
    /// Such a log is parsed by hand, because a regex engine would take quadratic time on a long
    /// line.
    pub(super) fn of(search: &RegexSearchRequest) -> Option<Layout> {
        let is_standard = ["", BANNER].contains(&search.between.as_str());
        match search.event.as_str() {
            TEXT_FIRST if is_standard => Some(Layout::TextFirst),
            CLOCK_FIRST if is_standard => Some(Layout::ClockFirst),
            _ => None,
        }
    }
}

/// Reads a log whose layout must be detected. Returns `None` if it has no vector clocks.
pub(super) async fn read(text: &str, typed: &LogRegexes, notes: &mut Notes) -> Option<Parsed> {
    let search = |event: &str| RegexSearchRequest::new(text, event, typed).map(Parsed::Search).ok();
    if sample(text).contains("\n/\\ Clock = \"") {
        return search(TLC);
    }
    if most_lines_match(text, |line| parse_inline(line).is_some()) {
        return Some(Parsed::Drafts(read_inline(text, notes).await));
    }
    let executions = split(text, 1).await;
    let first = executions.iter().find(|execution| !execution.hosts.is_empty())?;
    let standard = RegexSearchRequest::new(sample(text), TEXT_FIRST, typed).ok()?;
    if Layout::of(&standard).is_none() {
        let layout = first.layout(None, &mut Notes::default());
        return search(if layout == Layout::TextFirst { TEXT_FIRST } else { CLOCK_FIRST });
    }
    Some(Parsed::Drafts(drafts(executions, None, notes).await))
}

/// Reads a log with a known layout.
pub(super) async fn read_with(
    search: &RegexSearchRequest,
    layout: Layout,
    notes: &mut Notes,
) -> Result<Parsed, String> {
    let drafts = drafts(split(&search.text, search.line).await, Some(layout), notes).await;
    if drafts.is_empty() {
        return Err(search.no_match_error());
    }
    Ok(Parsed::Drafts(drafts))
}

/// A line of the form `host {…}`, with an optional time before it.
struct ClockLine<'t> {
    time: &'t str,
    host: &'t str,
    source: &'t str,
    clock: Option<Vec<(String, u64)>>,
}

struct Line<'t> {
    number: u32,
    text: &'t str,
    clock: Option<ClockLine<'t>>,
}

/// The lines of one execution.
#[derive(Default)]
struct Execution<'t> {
    name: &'t str,
    text: &'t str,
    first_line: u32,
    /// The known host names. They are collected only from trustworthy clock lines: those whose
    /// clock has a count for the line's own host.
    hosts: SortedSet<String>,
    clock_count: usize,
}

fn clock_line(line: &str) -> Option<ClockLine<'_>> {
    let line = Some(line.trim_end()).filter(|line| line.ends_with('}'))?;
    let at = line.find(" {")?;
    let (before, source) = (line[..at].trim(), &line[at + 1..]);
    let (time, host) = before.rsplit_once(' ').unwrap_or(("", before));
    let is_time =
        time.is_empty() || time.parse::<u64>().is_ok() || time_format(time) != TimeFormat::Other;
    (is_time && !host.is_empty()).then(|| ClockLine {
        time,
        host,
        source,
        clock: parse_clock(source),
    })
}

/// Splits a text into executions at lines such as `=== name ===`.
async fn split(text: &str, first_line: u32) -> Vec<Execution<'_>> {
    let mut executions = Vec::new();
    let mut execution = Execution { first_line, ..Execution::default() };
    let (mut start, mut end) = (0, 0);
    for (number, line) in (first_line..).zip(text.split_inclusive('\n')) {
        checkpoint(number as usize).await;
        end += line.len();
        if is_banner(line) {
            let name = line.trim().trim_matches('=');
            let next = Execution { name, first_line: number + 1, ..Execution::default() };
            executions.push(std::mem::replace(&mut execution, next));
            start = end;
            continue;
        }
        execution.text = &text[start..end];
        if let Some(ClockLine { host, clock: Some(clock), .. }) = &clock_line(line)
            && clock.iter().any(|(name, _)| name == host)
        {
            execution.clock_count += 1;
            for (name, _) in clock.iter().take(ITEMS_MAX.saturating_sub(execution.hosts.len())) {
                if !execution.hosts.contains(name) && execution.hosts.len() <= crate::HOSTS_MAX {
                    execution.hosts.insert(name.clone());
                }
            }
        }
    }
    executions.push(execution);
    executions
}

impl<'t> Execution<'t> {
    /// Parses a clock line. An event's text may look like one, as `PUT {"key":1}` does. Such a line
    /// is text if its supposed host is neither a known host nor counted in its own clock.
    fn clock_line(&self, text: &'t str) -> Option<ClockLine<'t>> {
        let counts_itself =
            |it: &ClockLine<'_>| it.clock.iter().flatten().any(|(name, _)| name == it.host);
        clock_line(text).filter(|it| self.hosts.contains(it.host) || counts_itself(it))
    }

    /// Returns each line that is not the text of a clock line. A clock line comes with its text,
    /// and with the number of the first of the two lines.
    fn records(&self, layout: Layout) -> impl Iterator<Item = Line<'t>> {
        let line = |(number, text)| Line { number, text, clock: self.clock_line(text) };
        let mut lines = (self.first_line..).zip(self.text.lines()).map(line).peekable();
        std::iter::from_fn(move || {
            let first = lines.next()?;
            let has_clock = first.clock.is_some();
            let starts_pair = has_clock == (layout == Layout::ClockFirst);
            Some(match lines.next_if(|next| starts_pair && next.clock.is_some() != has_clock) {
                Some(second) if has_clock => Line { text: second.text, ..first },
                Some(second) => Line { clock: second.clock, ..first },
                None if has_clock => Line { text: "", ..first },
                None => first,
            })
        })
    }

    /// Whether text comes directly before the first clock line of `lines`.
    fn starts_with_text(&self, lines: impl Iterator<Item = &'t str>) -> bool {
        let mut previous = "";
        for line in lines {
            if self.clock_line(line).is_some() {
                return !previous.trim().is_empty();
            }
            previous = line;
        }
        false
    }

    /// Returns `given` if it is set, and otherwise detects the layout.
    ///
    /// If there is no text directly above the first clock line, the clock comes first. If there is,
    /// that text could be an event or a title, so the layout with the higher `layout_score` wins.
    ///
    /// The user is told about this guess, except in the clear case: `TextFirst` wins, and no text
    /// follows the last clock line.
    fn layout(&self, given: Option<Layout>, notes: &mut Notes) -> Layout {
        let lines = self.text.lines();
        match (given, self.starts_with_text(lines.clone()), self.starts_with_text(lines.rev())) {
            (Some(layout), ..) => return layout,
            (None, false, _) => return Layout::ClockFirst,
            (None, true, false)
                if self.layout_score(Layout::ClockFirst)
                    <= self.layout_score(Layout::TextFirst) =>
            {
                return Layout::TextFirst;
            }
            _ => {}
        }
        let is_clock_first =
            self.layout_score(Layout::ClockFirst) > self.layout_score(Layout::TextFirst);
        notes.add_general(format!(
            "An event's text could be the line above or below its clock. For all {} events, the \
             line {} is used. If that is wrong, give the expression {}",
            self.clock_count,
            if is_clock_first { "below" } else { "above" },
            if is_clock_first { TEXT_FIRST } else { CLOCK_FIRST },
        ));
        if is_clock_first { Layout::ClockFirst } else { Layout::TextFirst }
    }

    /// Scores how well the event texts fit their clocks under `layout`. Higher is better.
    ///
    /// A text that describes a receipt should have a clock in which another host's count increased.
    /// For a text that describes a send, no other host's count should have increased. GoVector also
    /// logs "Initialization Complete" as the first event of each host.
    fn layout_score(&self, layout: Layout) -> i32 {
        let mut seen: SortedMap<&str, u64> = SortedMap::new();
        let mut score = 0;
        for line in self.records(layout).take(1_000) {
            let Some(ClockLine { host, clock: Some(clock), .. }) = &line.clock else { continue };
            let others = clock.iter().filter(|(name, _)| name != host);
            let sum = others.fold(0, |sum: u64, (_, count)| sum.saturating_add(*count));
            let before = seen.insert(*host, sum);
            let is_receipt = sum > before.unwrap_or(0);
            let text = line.text.trim();
            score += match role_of_text(text) {
                _ if text == "Initialization Complete" => 2 * i32::from(before.is_none()),
                Role::Receive if is_receipt => 1,
                Role::Receive => -1,
                Role::Send if is_receipt => -1,
                _ => 0,
            };
        }
        score
    }
}

async fn drafts(
    executions: Vec<Execution<'_>>,
    given: Option<Layout>,
    notes: &mut Notes,
) -> Vec<Draft> {
    let mut drafts = Vec::new();
    for execution in executions {
        let mut draft = Draft { name: execution.name.trim().to_string(), ..Draft::default() };
        let layout = execution.layout(given, &mut draft.notes);
        let mut unused = Notes::default();
        for (at, Line { number, text, clock }) in execution.records(layout).enumerate() {
            checkpoint(at).await;
            let Some(ClockLine { time, host, source, clock }) = clock else {
                if !text.trim().is_empty() {
                    unused.add_line(number, UNMATCHED_LINE_NOTE);
                }
                continue;
            };
            let mut entry = Entry { line: number, clock, ..Entry::default() };
            let unread = if entry.clock.is_none() { source } else { "" };
            for (meaning, value) in [
                (Meaning::Host, host),
                (Meaning::Time, time),
                (Meaning::Event, text),
                (Meaning::Clock, unread),
            ] {
                entry.set(meaning, "", value, &mut draft.notes);
            }
            draft.entries.push(entry);
        }
        let notes = if draft.entries.is_empty() { &mut *notes } else { &mut draft.notes };
        notes.append(unused, 0);
        drafts.extend((!draft.entries.is_empty()).then_some(draft));
    }
    name_executions(&mut drafts);
    drafts
}

/// Parses a line in the one-line layout into `[time, host, clock, text]`. The host is the last word
/// before the clock that is also a name in the clock.
pub(super) fn parse_inline(line: &str) -> Option<[&str; 4]> {
    let start = prefix(line).find("{\"")?;
    let (before, rest) = line.split_at(start);
    let (source, text) = rest.split_at(rest.find('}')? + 1);
    // Doubled quotes belong to a cell of a table.
    (!source.starts_with("{\"\"")).then_some(())?;
    let clock = parse_clock(source).filter(|_| !text.trim().is_empty())?;
    let mut names = before.rsplit(|c: char| c.is_whitespace() || "[]()/|,".contains(c));
    let host = names.find(|word| clock.iter().any(|(name, _)| name == word))?;
    let starts = [0].into_iter().chain(before.match_indices('[').map(|(at, _)| at));
    let time = starts.take(3).find_map(|at| split_leading(&before[at..]));
    Some([time.map_or("", |(time, _)| time), host, source, text])
}

async fn read_inline(text: &str, notes: &mut Notes) -> Vec<Draft> {
    let (mut drafts, mut draft) = (Vec::new(), Draft::default());
    for (line, text) in (1..).zip(text.lines()).filter(|(_, text)| !text.trim().is_empty()) {
        checkpoint(line as usize).await;
        if is_banner(text) {
            let name = text.trim().trim_matches('=').trim().to_string();
            drafts.push(std::mem::replace(&mut draft, Draft { name, ..Draft::default() }));
        } else if let Some(values) = parse_inline(text) {
            let mut entry = Entry { line, ..Entry::default() };
            let meanings = [Meaning::Time, Meaning::Host, Meaning::Clock, Meaning::Event];
            for (meaning, value) in meanings.into_iter().zip(values) {
                entry.set(meaning, "", value, &mut draft.notes);
            }
            draft.entries.push(entry);
        } else {
            notes.add_line(line, UNMATCHED_LINE_NOTE);
        }
    }
    drafts.push(draft);
    drafts.retain(|draft| !draft.entries.is_empty());
    name_executions(&mut drafts);
    drafts
}
