//! Writes CSV with the `csv` crate: a byte order mark for Excel, and no field that is a formula.

use super::BOM;
use super::formulas::{guard, is_signed_number};
use csv::{QuoteStyle, WriterBuilder};

/// Returns the content of a CSV file: a byte order mark, then one line for each record.
pub fn format_file(records: impl IntoIterator<Item = Vec<String>>) -> String {
    let lines = records.into_iter().map(|fields| line(&fields));
    std::iter::once(BOM.to_string()).chain(lines).collect()
}

/// Escapes one field. A possible formula gets a leading apostrophe.
pub fn escape(text: &str) -> String {
    // `line` would write a lone empty field as `""`, to keep the record from being a blank line.
    if text.is_empty() {
        return String::new();
    }
    let mut record = line(&[text.to_string()]);
    // Remove the line terminator.
    record.pop();
    record
}

/// Formats one record. A possible formula gets a leading apostrophe.
pub fn line(fields: &[String]) -> String {
    // Quote fields that contain a semicolon or a tab, because spreadsheets may split there.
    // Declaring `;` as the comment character makes the writer quote any field that contains `;`.
    // There is no such setting for a tab, so a tab turns on quoting for the whole record.
    let has_tab = fields.iter().any(|field| field.contains('\t'));
    let mut writer = WriterBuilder::new()
        .comment(Some(b';'))
        .quote_style(if has_tab { QuoteStyle::Always } else { QuoteStyle::Necessary })
        .buffer_capacity(256)
        .from_writer(Vec::new());
    let mut guarded: Vec<String> = fields.iter().map(|field| guard(field)).collect();
    // A spreadsheet that expects semicolons reads the record as one cell, in which a later field
    // could continue a leading number with a call.
    if let [first, rest @ ..] = guarded.as_mut_slice()
        && is_signed_number(first)
        && rest.iter().any(|field| field.contains(['(', '|']))
    {
        first.insert(0, '\'');
    }
    // Writing to a vector cannot fail.
    let _ = writer.write_record(guarded);
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}
