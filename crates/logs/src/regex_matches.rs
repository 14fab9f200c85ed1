//! The matches of the user's regular expression, as the page's worker or `native_regex.rs` returns
//! them. They are packed as they arrive, because a log may have far more than can be shown.

#[cfg(doc)]
use super::RegexSearchRequest;
use super::rows::Rows;
use serde::de::{SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use std::fmt;

/// The result of a [`RegexSearchRequest`].
#[derive(Debug, Default, Deserialize)]
pub struct SearchMatches {
    /// The executions, in order.
    pub parts: Vec<ExecutionMatches>,
}

/// The JSON reply of the page's search worker.
#[derive(Debug, Default, Deserialize)]
pub struct Answer {
    /// The result, if the search ran.
    pub found: Option<SearchMatches>,
    /// The error, if an expression is invalid.
    pub wrong: Option<String>,
}

/// The matches in one execution.
#[derive(Debug, Default, Deserialize)]
pub struct ExecutionMatches {
    /// The execution's name, from the capture group `trace` of the separator before it.
    pub name: String,
    /// The line on which the execution starts.
    pub line: u32,
    /// The matches, in order.
    pub matches: Matches,
    /// Whether the search stopped at [`RegexSearchRequest::most`] matches.
    pub more: bool,
}

/// A match: its first line, the number of further lines that it spans, and the values of the groups
/// in the order of [`RegexSearchRequest::names`].
#[derive(Clone, Debug, Deserialize)]
pub struct RegexMatch(pub u32, pub u32, pub Vec<Option<String>>);

/// A list of matches.
#[derive(Debug, Default)]
pub struct Matches {
    /// The groups that took part in each match.
    groups: Rows,
    further_lines: Vec<u32>,
    group_count: usize,
}

impl Matches {
    /// Whether there is no match.
    pub fn is_empty(&self) -> bool {
        self.groups.is_empty()
    }

    /// Returns the matches, in order.
    pub fn iter(&self) -> impl Iterator<Item = RegexMatch> {
        self.groups.iter().zip(&self.further_lines).map(|(row, further)| {
            let mut groups = vec![None; self.group_count];
            row.cells().for_each(|(at, text)| groups[at] = Some(text.to_string()));
            RegexMatch(row.line, *further, groups)
        })
    }

    /// Returns the first and the last line of each match.
    pub(super) fn lines(&self) -> impl Iterator<Item = (u32, u32)> {
        self.groups.iter().zip(&self.further_lines).map(|(row, more)| (row.line, row.line + more))
    }

    pub(super) fn last_start(&self) -> Option<u32> {
        self.groups.iter().next_back().map(|row| row.line)
    }

    pub(super) fn push(&mut self, RegexMatch(line, further, groups): RegexMatch) {
        self.group_count = self.group_count.max(groups.len());
        self.groups.push(line, (0..).zip(groups).filter_map(|(at, text)| Some((at, text?))));
        self.further_lines.push(further);
    }
}

impl<'de> Deserialize<'de> for Matches {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Matches, D::Error> {
        deserializer.deserialize_seq(Packer)
    }
}

struct Packer;

impl<'de> Visitor<'de> for Packer {
    type Value = Matches;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list of matches")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Matches, A::Error> {
        let mut matches = Matches::default();
        while let Some(found) = list.next_element()? {
            matches.push(found);
        }
        Ok(matches)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reply_of_a_worker_keeps_its_lines_and_its_missing_groups() {
        let reply = r#"[[3, 1, ["a", null, ""]], [9, 0, [null, "up", null]]]"#;
        let matches: Matches = serde_json::from_str(reply).expect("matches");
        let groups: Vec<_> = matches.iter().map(|it| it.2).collect();
        let text = |it: &str| Some(it.to_string());
        assert_eq!(groups, [[text("a"), None, text("")], [None, text("up"), None]]);
        assert_eq!(matches.lines().collect::<Vec<_>>(), [(3, 4), (9, 9)]);
    }
}
