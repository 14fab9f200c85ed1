//! The notes under "About this log". A note is either a contradiction in the log or a remark on
//! something that was guessed, dropped or truncated. This file orders the notes and limits how many
//! are listed. The text of most notes is in the file that finds the problem.

use super::Execution;
use lesson::with_thousands_separators;
use std::rc::Rc;

/// Maximum number of contradictions to list. The rest are only counted.
const CONTRADICTIONS_MAX: usize = 50;
/// Maximum number of remarks of one kind to list. If there are more, only the first is listed,
/// along with the total.
const REMARKS_MAX: usize = 3;
/// The field that holds an event's file name, if several files were opened.
pub(super) const FILE: &str = "file";

/// A remark about a log, or a contradiction in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The line that the note is about, from 1, or 0 for the whole log.
    pub line: u32,
    /// The text for the user. If `line` is not 0, the text is worded to follow a prefix such as
    /// "Line 5: ".
    pub text: String,
    /// Whether the note reports a contradiction in the log, as opposed to a remark.
    pub is_contradiction: bool,
    /// The name of the file that contains the line, if the log consists of several files.
    pub file: Option<String>,
}

impl Note {
    /// Returns the event of `execution` that this note is about, if it is shown.
    pub fn event(&self, execution: &Execution) -> Option<u32> {
        let in_file = |fields: &[(String, String)]| match fields.last() {
            Some((name, file)) if name == FILE => self.may_be_about(file),
            _ => true,
        };
        let mut events = (0..).zip(&execution.event_details).filter(|_| self.line > 0);
        events.find(|(_, it)| it.line == self.line && in_file(&it.fields)).map(|(at, _)| at)
    }

    /// Whether the note names `file`, or no file at all.
    fn may_be_about(&self, file: &str) -> bool {
        self.file.as_ref().is_none_or(|own| own == file)
    }
}

/// Formats a count for a note, as in "40,000 events".
pub(super) fn count_of(count: usize, noun: &str) -> String {
    let ending = if count == 1 { "" } else { "s" };
    format!("{} {noun}{ending}", with_thousands_separators(count))
}

/// The files that make up a log. During reading, line numbers run on from one file to the next.
/// This type maps such a number back to a file and a line within it.
#[derive(Clone, Debug, Default)]
pub(super) struct Files {
    /// For each file, (number of lines in all earlier files, file name). Empty if the log is a
    /// single file.
    pub(super) starts: Vec<(u32, String)>,
}

impl Files {
    /// Returns the index of the file that contains `line`.
    pub(super) fn index(&self, line: u32) -> usize {
        self.starts.partition_point(|(before, _)| *before < line).saturating_sub(1)
    }

    /// Returns the line's number within its file, and the file's name if there are several.
    pub(super) fn locate(&self, line: u32) -> (u32, Option<&str>) {
        match self.starts.get(self.index(line)) {
            Some((before, name)) if line > 0 => (line - before, Some(name)),
            _ => (line, None),
        }
    }

    /// Formats "line 5" or "line 5 of “a.log”".
    pub(super) fn describe_line(&self, line: u32) -> String {
        match self.locate(line) {
            (line, Some(name)) => format!("line {line} of “{name}”"),
            (line, None) => format!("line {line}"),
        }
    }
}

/// The remarks of one kind.
#[derive(Clone, Debug)]
struct RemarkGroup {
    kind: &'static str,
    listed: Vec<(u32, String)>,
    count: usize,
}

/// Collects notes. Remarks are grouped by kind, so that a frequent one cannot hide a rare one.
#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    pub(super) files: Rc<Files>,
    /// The encoding of the file that these notes are about, if it is not Unicode.
    pub(super) guessed_encoding: Option<&'static str>,
    contradictions: Vec<(u32, String)>,
    unlisted: usize,
    general: Vec<String>,
    groups: Vec<RemarkGroup>,
}

impl Notes {
    /// Reports that the log contradicts itself in `line`.
    pub(super) fn add_contradiction(&mut self, line: u32, text: impl FnOnce() -> String) {
        if self.contradictions.len() < CONTRADICTIONS_MAX {
            self.contradictions.push((line, text()));
        } else {
            self.unlisted += 1;
        }
    }

    /// Adds a remark about the whole log.
    pub(super) fn add_general(&mut self, text: impl Into<String>) {
        let text = text.into();
        if !self.general.contains(&text) {
            self.general.push(text);
        }
    }

    /// Adds a remark about `line`. Remarks with the same `kind` are counted together.
    pub(super) fn add_remark(
        &mut self,
        kind: &'static str,
        line: u32,
        text: impl FnOnce() -> String,
    ) {
        let group = self.group(kind);
        group.count += 1;
        if group.listed.len() < REMARKS_MAX {
            group.listed.push((line, text()));
        }
    }

    /// Adds a remark with a fixed text about `line`.
    pub(super) fn add_line(&mut self, line: u32, text: &'static str) {
        self.add_remark(text, line, || text.to_string());
    }

    fn group(&mut self, kind: &'static str) -> &mut RemarkGroup {
        let at = self.groups.iter().position(|group| group.kind == kind).unwrap_or_else(|| {
            self.groups.push(RemarkGroup { kind, listed: Vec::new(), count: 0 });
            self.groups.len() - 1
        });
        &mut self.groups[at]
    }

    /// Adds the notes of `other`, with `offset` added to their line numbers.
    pub(super) fn append(&mut self, other: Notes, offset: u32) {
        for (line, text) in other.contradictions {
            self.add_contradiction(line + offset, || text);
        }
        self.unlisted += other.unlisted;
        other.general.into_iter().for_each(|text| self.add_general(text));
        for RemarkGroup { kind, listed, count } in other.groups {
            self.group(kind).count += count - listed.len();
            for (line, text) in listed {
                self.add_remark(kind, line + offset, || text);
            }
        }
    }

    /// Returns the contradictions, then the remarks about the whole log, then those about lines.
    pub(super) fn finish(self) -> Vec<Note> {
        let remark = |(line, text): (u32, String)| {
            let (line, file) = self.files.locate(line);
            let prefix = file.map_or(String::new(), |file| format!("in “{file}”, "));
            Note {
                line,
                text: prefix + &text,
                is_contradiction: false,
                file: file.map(String::from),
            }
        };
        let mut contradictions = self.contradictions;
        if self.unlisted > 0 {
            let more = count_of(self.unlisted, "more contradiction");
            contradictions.push((0, format!("Not listed: {more}.")));
        }
        let contradiction = |it| Note { is_contradiction: true, ..remark(it) };
        let mut all: Vec<Note> = contradictions.into_iter().map(contradiction).collect();
        all.extend(self.general.into_iter().map(|text| remark((0, text))));
        for RemarkGroup { mut listed, count, .. } in self.groups {
            if count > listed.len() {
                let next = match listed[1].0 {
                    0 => String::new(),
                    line => format!(", the next in {}", self.files.describe_line(line)),
                };
                listed.truncate(1);
                listed[0].1 += &format!(" There are {}{next}.", count_of(count, "such case"));
            }
            all.extend(listed.into_iter().map(remark));
        }
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMES: [&str; 2] = ["a.log", "a.log.1"];

    /// Creates a note about `line`. Returns its line number within its file, and whether it may be
    /// about each of the files in `NAMES`.
    fn locate_note(files: &Files, line: u32) -> (u32, [bool; 2]) {
        let mut notes = Notes { files: Rc::new(files.clone()), ..Notes::default() };
        notes.add_line(line, "a remark.");
        let note = notes.finish().remove(0);
        (note.line, NAMES.map(|name| note.may_be_about(name)))
    }

    #[test]
    fn a_note_matches_only_the_file_of_its_line() {
        let files = Files { starts: vec![(0, NAMES[0].into()), (10, NAMES[1].into())] };
        assert_eq!(locate_note(&files, 2), (2, [true, false]));
        assert_eq!(locate_note(&files, 12), (2, [false, true]));
    }

    #[test]
    fn a_note_about_a_single_file_matches_any_file_field() {
        assert_eq!(locate_note(&Files::default(), 12), (12, [true, true]));
    }
}
