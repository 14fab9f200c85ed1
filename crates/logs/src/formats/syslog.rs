//! Reads syslog: RFC 5424, or `Dec 31 23:59:59 host program[7]: text`. Many other logs also have
//! two words and a colon after the time, so the whole file decides whether the first word is a
//! host. The user is told if that is a guess.

use super::lines::{Fields, fields, is_name, table};
use super::{first_lines, most_lines_match};
use crate::HOSTS_MAX;
use crate::entry::excerpt;
use crate::notes::Notes;
use crate::table::Table;
use crate::times::{TimeFormat, split_leading, time_format};
use crate::words::{is_level, is_state, prefix};
use sim::sorted::SortedSet;

const LEVELS: [&str; 8] = ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];

struct Line<'t> {
    /// The level that the priority gives, or an empty string.
    level: &'static str,
    time: &'t str,
    host: &'t str,
    /// The program with its process ID, as in `cron[5]`. Empty if the line has none.
    tag: &'t str,
    text: &'t str,
}

/// Reads `text` if it is syslog.
pub(super) async fn read(text: &str, notes: &mut Notes) -> Option<Table> {
    most_lines_match(text, is_tagged).then_some(())?;
    let lines: Vec<Line<'_>> = first_lines(text).filter_map(tagged).take(100).collect();
    let first = lines.first()?;
    let most = |test: fn(&Line<'_>) -> bool| {
        2 * lines.iter().filter(|line| test(line)).count() > lines.len()
    };
    let has_month_name = most(|it| it.time.starts_with(char::is_alphabetic));
    let has_usual_time = has_month_name || most(|it| !it.time.contains(' '));
    let has_states = lines.iter().any(|it| is_state(it.host));
    let is_certain = most(|it| !it.level.is_empty())
        || (has_usual_time && !has_states && lines.iter().any(|it| has_pid(it.tag)));
    if !is_certain {
        let is_likely = has_month_name
            || most(|it| has_pid(it.tag))
            || most(|it| it.host.contains(char::is_numeric));
        (is_likely && !has_states).then_some(())?;
        notes.add_general(format!(
            "The lines are read as syslog, so the word after the time, such as “{}”, is the host. \
             That is a guess.",
            excerpt(first.host)
        ));
    }
    let mut hosts: SortedSet<&str> = lines.iter().map(|it| it.host).collect();
    let row = |line| {
        // Without a tag, only a known host shows that the line has a host at all.
        let line = parse(line).filter(|it| !it.tag.is_empty() || hosts.contains(it.host))?;
        if hosts.len() < HOSTS_MAX {
            hosts.insert(line.host);
        }
        Some(line.fields())
    };
    Some(table(text, row, "this line is not in syslog format, so it is left out.", notes).await)
}

impl Line<'_> {
    fn fields(&self) -> Fields {
        fields([
            ("time", self.time),
            ("host", self.host),
            ("app", self.tag.split('[').next().unwrap_or_default()),
            ("event", self.text),
            ("level", self.level),
        ])
    }
}

pub(super) fn is_tagged(line: &str) -> bool {
    tagged(line).is_some()
}

fn tagged(line: &str) -> Option<Line<'_>> {
    parse(line).filter(|it| !it.tag.is_empty())
}

fn parse(line: &str) -> Option<Line<'_>> {
    let priority = line.strip_prefix('<').and_then(|rest| rest.split_once('>'));
    let priority = priority.and_then(|(number, rest)| Some((number.parse::<u8>().ok()?, rest)));
    let line = priority.map_or(line, |(_, rest)| rest);
    let level = priority.map_or("", |(number, _)| LEVELS[usize::from(number % 8)]);
    let (time, host, tag, text) = match line.strip_prefix("1 ") {
        Some(rest) if priority.is_some() => {
            let parts: Vec<&str> = rest.splitn(6, ' ').collect();
            let [time, host, program, _, _, text] = parts[..] else { return None };
            (time, host, program, text.strip_prefix("- ").unwrap_or(text))
        }
        _ => {
            let (time, rest) = split_leading(line)
                .filter(|(time, _)| time_format(time) == TimeFormat::DateAndTime)?;
            let (host, rest) = rest.split_once(' ')?;
            let (tag, text) = split_tag(rest.trim_start());
            (time, host, tag, text)
        }
    };
    (is_name(host) && !is_level(host)).then_some(Line { level, time, host, tag, text })
}

/// Splits off the tag, which may contain spaces only if it has a process ID.
fn split_tag(rest: &str) -> (&str, &str) {
    let split = rest.split_once(": ").or_else(|| Some((rest.strip_suffix(':')?, "")));
    let is_tag =
        |tag: &str| tag.contains(char::is_alphabetic) && (!tag.contains(' ') || has_pid(tag));
    split.filter(|(tag, _)| is_tag(tag)).unwrap_or(("", rest))
}

fn has_pid(tag: &str) -> bool {
    let inside = prefix(tag).split_once('[').and_then(|(_, rest)| rest.split_once(']'));
    inside.is_some_and(|(pid, _)| pid.parse::<u32>().is_ok())
}
