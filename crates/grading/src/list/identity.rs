//! Decides which student a row of the class list belongs to. Each row holds the links that a
//! student submitted (hand-ins). The student is identified by the ID column, or else by the text
//! beside the links. Timestamps in that text and leading zeros in numeric IDs are ignored.
//!
//! A row is also called an entry. Its type is `HandIn`.
//!
//! The list is authoritative. A link can contain a student ID too, but that ID is only a claim,
//! because a student can enter any ID.
//!
//! The claimed IDs have two uses. First, `id_column.rs` compares them with the list's cells to find
//! the column that holds the IDs. Second, if a row does not name its student, the ID in the row's
//! link is used instead.

use super::id_column::is_placeholder;
use super::{Column, HandIn, List};
use crate::identify::uploaded::Uploaded;
use course::exercise::assignment::normalize_id;

/// The student to whom an entry belongs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Identity {
    /// Equal for all entries of one student.
    pub(crate) key: String,
    /// The normalized ID, from which the student's own variants of the exercises are derived.
    pub(crate) id: Option<String>,
    /// Whether `id` was taken on trust from the link, because the row does not name the student.
    pub(crate) is_claimed: bool,
}

/// Whether two normalized IDs are the same. Leading zeros of a numeric ID are ignored, because
/// spreadsheets drop them.
pub(crate) fn is_same_id(one: &str, other: &str) -> bool {
    comparable_id(one) == comparable_id(other)
}

/// Returns `id` in the form in which IDs are compared.
pub(crate) fn comparable_id(id: &str) -> &str {
    if id.bytes().all(|byte| byte.is_ascii_digit()) { id.trim_start_matches('0') } else { id }
}

impl List {
    /// Treats the list and `files` as the work of one student. Text without a link is dropped.
    pub(crate) fn assign_to(&mut self, id: &str, files: Vec<Uploaded>) {
        let entry = |line, links| HandIn {
            id: Some(id.to_string()),
            ..HandIn::new(line, String::new(), links)
        };
        let has_other_url = self.hand_ins.iter().any(|it| it.has_other_url);
        let handed_in = self.hand_ins.drain(..).filter(|it| !it.links.is_empty());
        self.hand_ins = handed_in.map(|it| entry(it.line, it.links)).collect();
        let key = entry(0, Vec::new()).identity().key;
        for file in files {
            self.push_file(Uploaded { key: key.clone(), id: Some(id.to_string()), ..file });
        }
        if self.hand_ins.is_empty() {
            self.hand_ins.push(HandIn { has_other_url, ..entry(1, Vec::new()) });
        }
        (self.columns, self.preamble) = (Vec::new(), 0);
        self.tables.clear();
    }

    /// Returns the student's name. It is empty if `hand_in.name` is only a guess from other
    /// columns, and the entry has an ID or those columns say nothing about its student.
    pub(crate) fn name_of(&self, hand_in: &HandIn) -> String {
        if let Some(file) = &hand_in.file {
            return file.sender.name.clone();
        }
        let is_guess = hand_in.id.is_some() && !self.columns.iter().any(Column::is_name);
        if is_guess || hand_in.label.is_empty() { String::new() } else { hand_in.name.clone() }
    }
}

impl HandIn {
    /// Returns the first ID that the links claim.
    pub(crate) fn claim(&self) -> Option<String> {
        self.links.iter().find_map(|link| link.claim.clone())
    }

    /// Returns the student to whom this entry belongs.
    pub(crate) fn identity(&self) -> Identity {
        if let Some(file) = &self.file {
            return file.identity();
        }
        let mut identity = self.stated_identity();
        if self.namesake > 0 {
            identity.key.push_str(&format!("\n{}", self.namesake));
        }
        identity
    }

    /// Returns the identity that the entry states, which different people may share.
    fn stated_identity(&self) -> Identity {
        let listed = |key: &str, id| Identity { key: key.to_lowercase(), id, is_claimed: false };
        if let Some(text) = &self.id {
            let id = normalize_id(text).ok();
            return listed(comparable_id(id.as_ref().unwrap_or(text)), id.clone());
        }
        let is_about_student = |word: &&str| !is_time(word) && !word.contains("://");
        let words: Vec<&str> = self.label.split_whitespace().filter(is_about_student).collect();
        let claimed = self.claim();
        if words.iter().all(|word| is_placeholder(word)) {
            let key = claimed.as_deref().map(comparable_id).map(str::to_string);
            // An anonymous row counts as a student of its own. The newline keeps its key distinct
            // from any numeric ID.
            let key = key.unwrap_or_else(|| format!("\n{}", self.line));
            return Identity { key, is_claimed: claimed.is_some(), id: claimed };
        }
        // Without an ID column, look for the ID in the text beside the link. Prefer a candidate
        // that matches the link's claim. Otherwise take the first valid one:
        //
        // 1. the first word with a digit
        // 2. the first email address
        // 3. the whole text
        // 4. each word, if the text has no number and no address
        //
        // Later numbers and addresses are ignored, because they may be part of a student's comment.
        let name = words.join(" ");
        let address = words.iter().copied().find(|word| word.contains('@'));
        let number =
            words.iter().copied().find(|it| it.contains(char::is_numeric) && !it.contains('@'));
        let mut texts: Vec<&str> = number.into_iter().chain(address).collect();
        let single_words = if texts.is_empty() { words.as_slice() } else { &[] };
        texts.push(&name);
        texts.extend(single_words);
        let ids: Vec<String> = texts.iter().filter_map(|text| normalize_id(text).ok()).collect();
        let agreeing = ids.iter().find(|id| claimed.iter().any(|claim| is_same_id(id, claim)));
        listed(address.unwrap_or(&name), agreeing.or(ids.first()).cloned())
    }
}

/// Whether `word` is part of a timestamp, such as `2026-03-14`, `3/14/26`, `9:05` or `PM`.
pub(crate) fn is_time(word: &str) -> bool {
    let is_date = |separator: char| {
        let lengths: Vec<usize> = word.split(separator).map(str::len).collect();
        matches!(lengths[..], [4, 1..=2, 1..=2] | [1..=2, 1..=2, 2 | 4])
    };
    matches!(word.split(['+', '-']).next(), Some("AM" | "PM" | "UTC" | "GMT"))
        || word.starts_with(|c: char| c.is_ascii_digit())
            && (word.contains(':') || ['-', '/', '.'].into_iter().any(is_date))
}
