//! The pseudocode listing that is shown beside a run and printed by `--algorithm`. For each step,
//! it says which lines are highlighted, which is the current line, and which are switched off.
//!
//! The lines are grouped by role, such as coordinator. Some lines are rules, which the learner can
//! switch off.
//!
//! A pattern writes the listing as text, in the form in which the learner reads it:
//!
//! ```text
//! Coordinator: the clinic where the doctor is
//!  4      send WRITE to all N = {n} clinics
//!  5  ●   wait for ACKs from W = {w} clinics
//! 10a ○   first write it back to W = {w} clinics
//! ```
//!
//! The heading names a role and says who plays it. The lines below it start with their numbers. `●`
//! marks a rule that is on by default, and `○` a rule that is off by default. `{n}` and `{w}` are
//! parameters, which the learner can edit in place.
//!
//! The pattern also declares an enum with [`lines!`], which has one variant for each line, in the
//! same order. When the protocol reaches a line, it passes the variant to
//! [`Context::line`](sim::Context::line). That call records the line for highlighting, and
//! returns whether the line is switched on.
//!
//! Each variant has an id, by which links and exports refer to its line. Patterns in this crate can
//! also use a freer format, in which only some lines have an id and the order does not matter: see
//! `algorithm/pseudocode.rs`.

mod pseudocode;
mod rules;
#[cfg(test)]
mod tests;
mod tokens;

pub use pseudocode::Pseudocode;
pub use rules::{Rule, off, rule_options};
pub use tokens::Token;

use crate::link::params::{Params, Values};
use sim::lines::Lines;
use sim::sorted::sort_by_key;
use std::fmt::Write;

/// A marker bit for pseudocode that lists the same line in two handlers. A step reports it to
/// highlight the second occurrence instead of the first. It has no id, so exports never show it.
pub const SECOND_OCCURRENCE: Lines = Lines::at(63);
/// A marker bit for a pseudocode line that is never highlighted. Two kinds of lines have it (see
/// `algorithm/pseudocode.rs`). A line tagged `~id` is switched off together with the line `id`. A
/// line tagged `-id` replaces the line `id` while that one is switched off.
const NEVER_HIGHLIGHTED: Lines = Lines::at(62);
/// The comment that is appended to a line that runs in place of a switched-off rule.
const REPLACEMENT_COMMENT: &str = "  // instead";

/// An enum of a listing's lines, from top to bottom. Declare it with [`lines!`].
pub trait LineEnum: Copy + Into<Lines> + 'static {
    /// Every line, with its id in links and exports.
    const ALL: &'static [(Self, &'static str)];

    /// Returns the line with this id.
    fn from_id(id: &str) -> Option<Self> {
        Self::ALL.iter().find(|(_, name)| *name == id).map(|(line, _)| *line)
    }
}

/// Declares the lines of a listing, from top to bottom: `ReadRepair = "read-repair",`. Ids must not
/// change, because links and exports use them.
#[macro_export]
macro_rules! lines {
    ($(#[$about:meta])* $vis:vis enum $name:ident { $($line:ident = $id:literal,)+ }) => {
        $(#[$about])*
        #[derive(Copy, Clone, Debug, PartialEq, Eq)]
        $vis enum $name {
            $(#[doc = concat!("`", $id, "`")] $line,)+
        }

        impl From<$name> for $crate::sim::Lines {
            fn from(line: $name) -> $crate::sim::Lines {
                $crate::sim::Lines::at(line as u8)
            }
        }

        impl $crate::lesson::algorithm::LineEnum for $name {
            const ALL: &'static [($name, &'static str)] = &[$(($name::$line, $id)),+];
        }
    };
}

pub use lines;

/// The listing for the settings of one run. Empty if the pattern has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Algorithm {
    /// Roles and lines, from top to bottom.
    pub rows: Vec<Row>,
    /// The lines that are switched off.
    pub off: Lines,
    /// Minor lines, such as sending a reply. A minor line becomes a step's current line only if the
    /// step ran nothing but minor lines.
    pub minor_lines: Lines,
}

/// A row of the listing.
#[derive(Clone, Debug, PartialEq)]
pub enum Row {
    /// A heading: the name of a role, and the nodes that play it.
    Role(String, String),
    /// A line.
    Line(Line),
}

/// A line of the listing.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The bit by which the protocol refers to the line. A line without an id can share the bit of
    /// its [owner](Algorithm::owning_line). `SECOND_OCCURRENCE` or `NEVER_HIGHLIGHTED` may be set
    /// too.
    pub bit: Lines,
    /// The stable id used in links and exports. Empty if the line has none.
    pub id: &'static str,
    /// The displayed line number, such as "10a".
    pub number: String,
    /// The indentation level.
    pub depth: u8,
    /// The line's text.
    pub parts: Vec<LineSegment>,
    /// The rule, if the line can be switched off.
    pub rule: Option<&'static Rule>,
}

/// A part of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineSegment {
    /// Literal text.
    Text(String),
    /// The current value of the named parameter.
    Param(String),
}

impl Algorithm {
    /// Parses `text`, whose numbered lines correspond to the variants of `L`.
    ///
    /// # Panics
    ///
    /// If `text` does not follow the format in the module documentation. That is a bug in the
    /// pattern, and any test that builds the listing reveals it.
    pub fn read<L: LineEnum>(
        text: &str,
        rules: &'static [Rule],
        off: Lines,
        minor_lines: Lines,
    ) -> Algorithm {
        let mut lines = L::ALL.iter();
        let mut row = |text: &str| {
            let number = text
                .get(..3)
                .map(str::trim)
                .filter(|number| number.starts_with(|first: char| first.is_ascii_digit()));
            let Some(number) = number else {
                let (role, who) = text.split_once(": ").unwrap_or((text, ""));
                return Row::Role(role.to_string(), who.to_string());
            };
            let (line, id) = *lines.next().expect("every line must have an id");
            let rest = text[3..].trim_start_matches([' ', '●', '○']);
            let code_column = text.chars().count() - rest.chars().count();
            let rule = rules.iter().find(|rule| rule.line == id);
            assert_eq!(rule.is_some(), text.contains(['●', '○']), "{text}");
            Row::Line(Line {
                bit: line.into(),
                id,
                number: number.to_string(),
                depth: (code_column.saturating_sub(CODE_COLUMN) / 2) as u8,
                parts: parts(rest),
                rule,
            })
        };
        let rows = text.lines().map(&mut row).collect();
        assert!(lines.next().is_none(), "every id must have a line");
        Algorithm { rows, off, minor_lines }
    }

    /// Removes `lines`, which do not apply under the current settings, and any role that becomes
    /// empty.
    pub fn without(mut self, lines: Lines) -> Algorithm {
        self.rows.retain(|row| !matches!(row, Row::Line(line) if lines.intersects(line.bit)));
        let is_role_or_end = |row: Option<&Row>| row.is_none_or(|row| matches!(row, Row::Role(..)));
        let mut at = 0;
        while at < self.rows.len() {
            if is_role_or_end(self.rows.get(at)) && is_role_or_end(self.rows.get(at + 1)) {
                drop(self.rows.remove(at))
            } else {
                at += 1
            }
        }
        self
    }

    /// Returns all lines from top to bottom, including those without an id.
    pub fn all_lines(&self) -> impl Iterator<Item = &Line> {
        self.rows.iter().filter_map(|row| match row {
            Row::Line(line) => Some(line),
            Row::Role(..) => None,
        })
    }

    /// Returns the lines that have an id, in the order that exports and links use. For a listing
    /// from `read`, that is top to bottom. For the freer pseudocode format, it is the order of the
    /// enum's variants, so that rearranging the pseudocode changes no export.
    pub fn lines(&self) -> impl Iterator<Item = &Line> {
        let mut lines: Vec<&Line> = self.all_lines().filter(|line| line.has_id()).collect();
        if self.is_pseudocode() {
            sort_by_key(&mut lines, |line| line.bit);
        }
        lines.into_iter()
    }

    /// Returns whether the listing uses the freer pseudocode format, in which some lines have no
    /// id.
    pub fn is_pseudocode(&self) -> bool {
        self.all_lines().any(|line| !line.has_id())
    }

    /// Returns the line with this id.
    pub fn line(&self, id: &str) -> Option<&Line> {
        self.all_lines().find(|line| line.has_id() && line.id == id)
    }

    /// Returns `line` if it has an id, or else the line whose id it is tagged with. Returns `None`
    /// for an untagged line, for a second occurrence (`^id`), and if the owner is not listed.
    pub fn owning_line(&self, line: &Line) -> Option<&Line> {
        let owns = |it: &&Line| it.bit == line.bit || it.bit.with(NEVER_HIGHLIGHTED) == line.bit;
        self.all_lines().filter(|it| it.has_id()).find(owns)
    }

    /// Returns whether `line` is switched off, either directly or because its
    /// [owner](Algorithm::owning_line) is. A replacement line (`-id`) and a second occurrence
    /// (`^id`) are never off.
    pub fn is_off(&self, line: &Line) -> bool {
        let is_switchable = line.has_id() || !line.bit.intersects(SECOND_OCCURRENCE);
        is_switchable && !line.is_replacement() && self.off.intersects(line.bit)
    }

    /// Returns the lines to highlight for several steps. Each item of `steps` is the set of lines
    /// that one step reached.
    pub fn highlights(&self, steps: impl IntoIterator<Item = Lines>) -> Highlights {
        let twice =
            self.all_lines().filter(|it| !it.has_id() && it.bit.intersects(SECOND_OCCURRENCE));
        let twice = twice.fold(Lines::NONE, |all, line| all.with(line.bit));
        let mut highlights = Highlights { first: Lines::NONE, second: Lines::NONE };
        for reached in steps {
            let ran = reached.without(self.off);
            let first =
                if reached.intersects(SECOND_OCCURRENCE) { ran.without(twice) } else { ran };
            highlights.first = highlights.first.with(first);
            highlights.second = highlights.second.with(ran.without(first));
        }
        highlights
    }

    /// Like [`current_line`](Algorithm::current_line), but returns the line's second occurrence if
    /// it has one and `reached` contains `SECOND_OCCURRENCE`.
    pub fn current_occurrence(&self, reached: Lines) -> Option<&Line> {
        let line = self.current_line(reached)?;
        let is_second = |it: &&Line| it.bit == line.bit.with(SECOND_OCCURRENCE);
        self.all_lines()
            .find(is_second)
            .filter(|_| reached.intersects(SECOND_OCCURRENCE))
            .or(Some(line))
    }

    /// Returns a step's current line: the last one in `reached`, in the order of `Self::lines`.
    /// Lines that are switched off are ignored. Minor lines count only if no other line ran.
    pub fn current_line(&self, reached: Lines) -> Option<&Line> {
        let ran = reached.without(self.off);
        let major = ran.without(self.minor_lines);
        let ran = if major.is_empty() { ran } else { major };
        self.lines().filter(|line| ran.intersects(line.bit)).last()
    }

    /// Formats the listing as plain text, with parameter values and line ids.
    pub fn text(&self, params: &Params, values: &Values) -> String {
        let mut out = String::new();
        for row in &self.rows {
            // Writing to a String cannot fail.
            let _ = match row {
                Row::Role(role, who) if who.is_empty() => writeln!(out, "{role}"),
                Row::Role(role, who) => writeln!(out, "{role}: {who}"),
                Row::Line(line) => {
                    let is_on = !self.off.intersects(line.bit);
                    let marker = match line.rule {
                        None => ' ',
                        Some(_) if is_on => '●',
                        Some(_) => '○',
                    };
                    let indent = usize::from(line.depth) * 2;
                    let code = line.text(params, values);
                    let width = ID_OFFSET.saturating_sub(indent);
                    let (number, id) = (&line.number, line.id);
                    let text = format!("{number:>3} {marker} {:indent$}{code:width$} {id}", "");
                    writeln!(out, "{}", text.trim_end())
                }
            };
        }
        out
    }
}

/// The lines of a listing to highlight for one or more steps.
#[derive(Copy, Clone, Debug)]
pub struct Highlights {
    first: Lines,
    /// Lines that ran at their second occurrence.
    second: Lines,
}

impl Highlights {
    /// Returns whether `line` is highlighted.
    pub fn contains(self, line: &Line) -> bool {
        if line.has_id() {
            self.first.intersects(line.bit)
        } else if line.bit.intersects(SECOND_OCCURRENCE) {
            self.second.intersects(line.bit.without(SECOND_OCCURRENCE))
        } else {
            !line.bit.intersects(NEVER_HIGHLIGHTED) && self.first.intersects(line.bit)
        }
    }
}

/// The 0-based column at which the code of an unindented line begins, after the line number and the
/// rule marker.
const CODE_COLUMN: usize = 6;
/// The number of columns that plain-text output reserves for a line's code, before the line's id.
const ID_OFFSET: usize = 48;

impl Line {
    /// Returns whether the line has an id.
    pub fn has_id(&self) -> bool {
        !self.id.is_empty()
    }

    /// Returns whether this is the code that runs in place of a rule that is off.
    pub fn is_replacement(&self) -> bool {
        matches!(self.parts.last(), Some(LineSegment::Text(text)) if text == REPLACEMENT_COMMENT)
    }

    /// Returns the line's text, with parameter values substituted.
    pub fn text(&self, params: &Params, values: &Values) -> String {
        let part = |part: &LineSegment| match part {
            LineSegment::Text(text) => text.clone(),
            LineSegment::Param(name) => {
                let value = values.get(name);
                params.get(name).map_or_else(String::new, |param| param.text(value))
            }
        };
        self.parts.iter().map(part).collect()
    }
}

fn find_line(rows: &mut [Row], line: Lines) -> &mut Line {
    let found = rows.iter_mut().find_map(|row| match row {
        Row::Line(it) if it.has_id() && it.bit == line => Some(it),
        _ => None,
    });
    found.expect("a variant must name a line that is listed")
}

/// Returns the indentation of `text`, in steps of two spaces.
fn depth(text: &str) -> u8 {
    ((text.len() - text.trim_start().len()) / 2) as u8
}

fn parts(text: &str) -> Vec<LineSegment> {
    let mut parts = Vec::new();
    for (literal, name) in super::template::segments(text) {
        parts.push(LineSegment::Text(literal.to_string()));
        parts.extend(name.map(|name| LineSegment::Param(name.to_string())));
    }
    parts.retain(|part| *part != LineSegment::Text(String::new()));
    parts
}
