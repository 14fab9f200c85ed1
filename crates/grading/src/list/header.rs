//! Recognizes the header row and the delimiter of a class list in CSV. `headings.rs` has the known
//! headings.
//!
//! A hand-in is a link, and a header usually has none. But the row of a student who submitted
//! nothing has no link either. If that row were taken for a header, the student would be missing
//! from the results. So a row counts as a header only if it has known headings, or if it has a text
//! label above a column of IDs.

use super::headings::{id_kind, is_heading, is_name_heading};
use super::id_column::are_participants;
use crate::links;
use export::csv::{Field, Reader};

/// Delimiters that spreadsheets and learning platforms export.
pub(super) const DELIMITERS: [char; 3] = [',', ';', '\t'];

/// Number of records below a candidate header that are compared with it.
const SAMPLE: usize = 20;

/// The header row of a table.
pub(super) struct Header {
    pub(crate) delimiter: char,
    pub(crate) fields: Vec<Field>,
}

impl Header {
    /// Returns the header that `reader` is about to read, if its next record is one.
    pub(crate) fn peek(reader: &Reader<'_>) -> Option<Header> {
        let candidate = |delimiter: char| {
            let mut below = reader.clone();
            let header = Header { delimiter, fields: below.record(&[delimiter])? };
            header.is_plausible(below).then_some(header)
        };
        let all = DELIMITERS.into_iter().filter_map(candidate);
        all.max_by_key(|header| (header.known_headings(), header.fields.len()))
    }

    /// Whether `fields` are plainly the header of another export that was appended to the list.
    pub(super) fn starts_table(fields: &[Field]) -> bool {
        let texts = || fields.iter().map(|field| field.text.as_str());
        texts().filter(|text| is_heading(text)).count() >= 2
            && texts().any(|text| is_name_heading(text) || id_kind(text).is_some())
            && link_column(fields).is_none()
    }

    /// Returns the indexes of the columns that hold a student's name.
    pub(super) fn name_columns(&self) -> Vec<usize> {
        (0..self.fields.len()).filter(|at| is_name_heading(&self.fields[*at].text)).collect()
    }

    fn known_headings(&self) -> usize {
        self.fields.iter().filter(|field| is_heading(&field.text)).count()
    }

    fn is_plausible(&self, below: Reader<'_>) -> bool {
        // A row with a link is usually a hand-in. But a quiz export uses the question, including
        // its link, as a heading. Accept such a row if it has known headings and the link has no
        // interventions (`do=`).
        if let Some(at) = link_column(&self.fields) {
            return self.known_headings() >= 2 && !self.fields[at].text.contains("do=");
        }
        self.known_headings() >= self.fields.len().min(2)
            || !self.name_columns().is_empty()
            || self.labels_participants(below.clone())
            || self.labels_ids(below)
    }

    /// Whether this is the header of Moodle's grading worksheet, in any language.
    fn labels_participants(&self, mut below: Reader<'_>) -> bool {
        let records = std::iter::from_fn(|| below.record(&[self.delimiter])).take(SAMPLE);
        let rows: Vec<Vec<Field>> = records.filter(|it| it.len() == self.fields.len()).collect();
        self.fields.len() > 3
            && !self.fields[0].text.contains(char::is_numeric)
            && are_participants(&rows.iter().map(|it| it[0].text.as_str()).collect::<Vec<_>>())
    }

    /// Whether this row has a text label above a column of IDs. An ID is an email address, or a
    /// number or a date to the left of a link. Rows without a link are ignored.
    fn labels_ids(&self, mut below: Reader<'_>) -> bool {
        let records = std::iter::from_fn(|| below.record(&[self.delimiter])).take(SAMPLE);
        let rows: Vec<(usize, Vec<Field>)> =
            records.filter_map(|fields| Some((link_column(&fields)?, fields))).collect();
        let is_id = |text: &str| text.contains('@') || text.starts_with(char::is_numeric);
        let is_label = |text: &str| !text.trim().is_empty() && !text.contains(char::is_numeric);
        let labels = |(at, field): (usize, &Field)| {
            let has_id = |(link, row): &(usize, Vec<Field>)| {
                row.get(at).is_some_and(|it| {
                    is_id(&it.text) && (at < *link || at > *link && it.text.contains('@'))
                })
            };
            is_label(&field.text) && !is_id(&field.text) && rows.iter().all(has_id)
        };
        rows.iter().any(|(link, row)| (link + 1..=row.len()).contains(&self.fields.len()))
            && self.fields.iter().enumerate().any(labels)
    }
}

fn link_column(fields: &[Field]) -> Option<usize> {
    fields.iter().position(|field| !links::find_all(&field.text).is_empty())
}
