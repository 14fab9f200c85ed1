//! Says where a hand-in came from. The command numbers the lines of all lists in one sequence, as
//! its column `line` does. The page shows code with line numbers, so it names the file or the list.

use super::Class;
use crate::list::HandIn;

/// The pasted list, or a file that is read as a list.
#[derive(Clone, Default)]
pub(crate) struct Source {
    /// `None` for the pasted list.
    pub(crate) path: Option<String>,
    /// The same for all sources whose hand-ins are in a known order.
    pub(crate) sequence: String,
    /// Number of lines in the sources before this one.
    pub(crate) offset: u32,
}

impl Source {
    pub(crate) fn of_file(path: &str) -> Source {
        Source { path: Some(path.to_string()), sequence: path.to_string(), offset: 0 }
    }
}

impl Class {
    /// Names the hand-in that starts on `line`: "ada.js", "line 3 of class.csv" or "line 3".
    pub(crate) fn hand_in_location(&self, line: u32) -> String {
        self.place_with(line, "", "line")
    }

    /// Like [`Class::hand_in_location`], for the start of a sentence.
    pub(crate) fn place_as_subject(&self, line: u32) -> String {
        self.place_with(line, "The file ", "Line")
    }

    /// Returns a name for the list or the series of files that has the entry `at`. Nothing says in
    /// which order the hand-ins of different sequences were made.
    pub(crate) fn sequence_of(&self, at: usize) -> &str {
        let hand_in = &self.list.hand_ins[at];
        let started = &self.sources[..self.sources.partition_point(|it| it.offset < hand_in.line)];
        let of_file = hand_in.file.as_ref().map(|it| &it.sequence);
        of_file.or(started.last().map(|it| &it.sequence)).map_or("", String::as_str)
    }

    fn entries_after(&self, line: u32) -> &[HandIn] {
        let all = &self.list.hand_ins;
        &all[all.partition_point(|it| it.line <= line)..]
    }

    fn place_with(&self, line: u32, before_file: &str, before_line: &str) -> String {
        if let Some(file) =
            self.entries_after(line.saturating_sub(1)).first().and_then(|it| it.file.as_ref())
        {
            return format!("{before_file}{}", file.path);
        }
        if !self.is_for_page {
            return format!("{before_line} {line}");
        }
        self.place_in_list(line, before_file, before_line)
    }

    /// Names the file of an entry, with the line if it is a list of several. Unlike
    /// [`Class::hand_in_location`], it does so for the command too.
    pub(crate) fn origin(&self, hand_in: &HandIn) -> String {
        let file = hand_in.file.as_ref().map(|it| it.path.clone());
        file.unwrap_or_else(|| self.place_in_list(hand_in.line, "", "line"))
    }

    fn place_in_list(&self, line: u32, before_file: &str, before_line: &str) -> String {
        let (started, later) =
            self.sources.split_at(self.sources.partition_point(|it| it.offset < line));
        let Source { path, offset, .. } = started.last().cloned().unwrap_or_default();
        let end = later.first().map_or(u32::MAX, |it| it.offset);
        let has_several =
            self.entries_after(offset).get(1).is_some_and(|it| it.line <= end && it.file.is_none());
        match path.as_deref() {
            Some(path) if !has_several => format!("{before_file}{path}"),
            path => format!("{before_line} {} of {}", line - offset, path.unwrap_or("the list")),
        }
    }
}
