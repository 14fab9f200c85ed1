//! Parses the syntax in which patterns write pseudocode, with tags such as `# +id`, and numbers the
//! lines. A pattern can then edit the listing to match the run's settings.
//!
//! As the protocol runs, it reports the id of each line that it reaches, and the page highlights
//! that line. Some lines are rules, which the learner can switch off.
//!
//! In the listing's source text, a `##` heading names a role and says who plays it. A trailing `#`
//! tag ties a line to an id. The tag `# id` marks the main line for that id. A tag with a sign,
//! such as `# +id`, attaches another line to the main line. For example:
//!
//! ```text
//! ## Participant: each node with an account
//! on Prepare(change):            # on-prepare
//!   if balance + change < 0:     # check-money
//!     send Vote(me, no)          # +check-money
//!   lock the account  // a comment
//! ```
//!
//! Here, `send Vote` is highlighted and switched off together with the `if` above it. The last line
//! has a comment but no tag, so it is never highlighted. These are all the tags:
//!
//! | Tag | Highlighted | Switched off |
//! |---|---|---|
//! | `# id` | when the engine runs this line | if it is a rule |
//! | `# +id` | with the main line | with the main line |
//! | `# ~id` | never, because it runs only sometimes | with the main line |
//! | `# ^id` | instead of the main line, if the step reports [`SECOND_OCCURRENCE`] | never |
//! | `# -id` | never | listed only while the main line is off, as the code that runs instead |
//!
//! Ids may appear in any order, and a listing may omit the ids that the current settings do not
//! use. Lines are numbered from top to bottom, and blank lines are ignored.

use super::{
    Algorithm, Line, LineEnum, LineSegment, NEVER_HIGHLIGHTED, REPLACEMENT_COMMENT, Row, Rule,
    SECOND_OCCURRENCE, parts,
};
use sim::lines::Lines;
use std::marker::PhantomData;
use std::ops::Range;

/// A listing under construction. Its methods panic if an id is unknown, or if the line to edit is
/// not in the listing. Otherwise, after a change to the pseudocode, an outdated edit would silently
/// do nothing.
pub struct Pseudocode<L> {
    rows: Vec<Row>,
    rules: &'static [Rule],
    off: Lines,
    ids: PhantomData<L>,
}

impl<L: LineEnum> Pseudocode<L> {
    /// Parses `text`. `off` is the set of lines that are switched off.
    pub fn parse(text: &str, rules: &'static [Rule], off: Lines) -> Self {
        let mut code = Pseudocode { rows: Vec::new(), rules, off, ids: PhantomData };
        code.append(text);
        code
    }

    /// Adds `text` at the end.
    pub fn append(&mut self, text: &str) {
        self.splice(self.rows.len()..self.rows.len(), text);
    }

    /// Replaces the text of `line`, and keeps its indentation.
    pub fn reword(&mut self, line: L, text: &str) {
        super::find_line(&mut self.rows, line.into()).parts = parts(text);
    }

    /// Puts `text` in place of `line`, and removes the lines tagged `+`, `~` or `-` with its id.
    pub fn replace(&mut self, line: L, text: &str) {
        let belongs = |row: &Row| match row {
            Row::Line(it) => it.bit.without(NEVER_HIGHLIGHTED) == line.into(),
            Row::Role(..) => false,
        };
        let at = self.rows[..self.position(line)].iter().filter(|row| !belongs(row)).count();
        self.rows.retain(|row| !belongs(row));
        self.splice(at..at, text);
    }

    /// Removes `line`, and the lines tagged `+`, `~` or `-` with its id.
    pub fn remove(&mut self, line: L) {
        self.replace(line, "");
    }

    /// Puts `text` in place of the whole handler that contains `line`. A handler is an unindented
    /// line and the indented lines below it.
    pub fn replace_handler(&mut self, line: L, text: &str) {
        self.splice(self.handler(line), text);
    }

    /// Adds `text` after the handler that holds `line`.
    pub fn add_after_handler(&mut self, line: L, text: &str) {
        let end = self.handler(line).end;
        self.splice(end..end, text);
    }

    /// Numbers the lines and returns the listing. `minor_lines` are minor lines, such as sending a
    /// reply, which become a step's current line only if it ran nothing else.
    ///
    /// A replacement line (tagged `-`) gets a number such as "4a", so switching a rule off
    /// renumbers no other line.
    pub fn finish(mut self, minor_lines: Lines) -> Algorithm {
        let (mut number, mut named) = (0, Lines::NONE);
        for row in &mut self.rows {
            let Row::Line(line) = row else { continue };
            if line.has_id() {
                assert!(!named.intersects(line.bit), "{} is listed twice", line.id);
                named = named.with(line.bit);
            }
            if line.is_replacement() {
                line.number = format!("{number}a");
            } else {
                number += 1;
                line.number = number.to_string();
            }
        }
        Algorithm { rows: self.rows, off: self.off, minor_lines }
    }

    fn position(&self, line: L) -> usize {
        let is_target =
            |row: &Row| matches!(row, Row::Line(it) if it.has_id() && it.bit == line.into());
        self.rows.iter().position(is_target).expect("a variant must name a line that is listed")
    }

    fn handler(&self, line: L) -> Range<usize> {
        let is_body = |row: &Row| matches!(row, Row::Line(it) if it.depth > 0);
        let at = self.position(line);
        let start = self.rows[..=at].iter().rposition(|row| !is_body(row)).unwrap_or(0);
        start..at + 1 + self.rows[at + 1..].iter().take_while(|row| is_body(row)).count()
    }

    fn splice(&mut self, range: Range<usize>, text: &str) {
        let lines = text.lines().filter(|line| !line.trim().is_empty());
        let rows: Vec<Row> = lines.filter_map(|line| self.row(line)).collect();
        self.rows.splice(range, rows);
    }

    /// Parses one line. Returns `None` for a line tagged `-id` while the line `id` is switched on.
    fn row(&self, text: &str) -> Option<Row> {
        if let Some(heading) = text.strip_prefix("## ") {
            let (role, who) = heading.split_once(": ").unwrap_or((heading, ""));
            return Some(Row::Role(role.to_string(), who.to_string()));
        }
        let (code, tag) = text.rsplit_once(" # ").unwrap_or((text, ""));
        let mut line = Line {
            bit: Lines::NONE,
            id: "",
            number: String::new(),
            depth: super::depth(code),
            parts: parts(code.trim()),
            rule: None,
        };
        if tag.is_empty() {
            return Some(Row::Line(line));
        }
        let name = tag.trim_start_matches(['+', '~', '^', '-']);
        let Some(&(owner, id)) = L::ALL.iter().find(|(_, id)| *id == name) else {
            panic!("no line has the id {name}")
        };
        line.bit = owner.into();
        match &tag[..tag.len() - name.len()] {
            "" => (line.id, line.rule) = (id, self.rules.iter().find(|rule| rule.line == id)),
            "+" => {}
            "~" => line.bit = line.bit.with(NEVER_HIGHLIGHTED),
            "^" => line.bit = line.bit.with(SECOND_OCCURRENCE),
            "-" if self.off.intersects(line.bit) => {
                line.bit = line.bit.with(NEVER_HIGHLIGHTED);
                line.parts.push(LineSegment::Text(REPLACEMENT_COMMENT.to_string()));
            }
            "-" => return None,
            _ => panic!("the tag {tag} has more than one sign"),
        }
        Some(Row::Line(line))
    }
}
