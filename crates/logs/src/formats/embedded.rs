//! Extracts the fields that are embedded in a log event's text, either as JSON or as logfmt
//! (`key=value` pairs). Also fills in the placeholders of a message template, such as
//! `Order {Id} shipped`.

use super::json_syntax::{Object, validate};
use super::logfmt::pairs;
use crate::FIELDS_MAX;
use crate::clocks::is_own_clock;
use crate::columns::{Meaning, leaf, meanings, rank};
use crate::notes::Notes;
use crate::rows::{Cells, Row};
use crate::table::{Table, report_too_many_fields};
use crate::words::{is_in, prefix};

/// Maximum length of a text to expand, in bytes. Longer texts are left unchanged.
const TEXT_MAX: usize = 16 * 1024;

/// Fills in templates, and adds the fields inside an event's text as columns named `log.…`.
///
/// The fields are added only if one of these is true:
/// - A field such as `msg` holds the event's description. That description replaces the text.
/// - A field is a message or request ID.
/// - The whole text is a JSON object in an unnamed column.
pub(super) async fn expand(table: &mut Table, notes: &mut Notes) {
    let event = meanings(&table.names).iter().position(|it| *it == Meaning::Event);
    // If no column is named for the event and the table has no header, use the last column, because
    // that is where loggers put their structured fields.
    let last = table.names.iter().rposition(|name| name.starts_with("column "));
    let Some(column) = event.or(last) else { return };
    let is_template = is_in(&leaf(&table.names[column]), "mt messagetemplate");
    let mut rows = std::mem::take(&mut table.rows);
    let expanded = |row: Row<'_>| {
        let text = Some(row.cell(column)).filter(|it| it.len() <= TEXT_MAX)?;
        if is_template {
            return Some(replaced(row, column, fill_template(text, row, &table.names)));
        }
        let (before, mut fields) = embedded_fields(text)?;
        let is_text = |name: &str| is_in(name, "msg message event") && before.is_empty();
        let is_id =
            |name: &str| matches!(rank(name), Some((Meaning::Message | Meaning::Request, _)));
        let description = fields.iter().position(|(name, _)| is_text(name) && event.is_some());
        let mut cells = if let Some(at) = description {
            replaced(row, column, fields.remove(at).1)
        } else if event.is_none()
            && text.starts_with('{')
            && !is_own_clock(text, row.cells().map(|it| it.1))
        {
            replaced(row, column, String::new())
        } else {
            fields.iter().take(FIELDS_MAX).any(|(name, _)| is_id(name)).then(|| row.to_cells())?
        };
        for (name, value) in fields.into_iter().filter(|(_, value)| !value.is_empty()) {
            match table.column_or_insert(&format!("log.{name}")) {
                Some(at) if cells.iter().all(|it| it.0 != at) => cells.push((at, value)),
                Some(_) => {}
                None => {
                    report_too_many_fields(row.line, notes);
                    break;
                }
            }
        }
        Some(cells)
    };
    rows.edit(expanded).await;
    table.rows = rows;
}

/// Returns the cells of `row`, with `text` in `column`.
fn replaced(row: Row<'_>, column: usize, text: String) -> Cells {
    let mut cells = row.to_cells();
    if let Some((_, cell)) = cells.iter_mut().find(|(at, _)| *at == column) {
        *cell = text;
    }
    cells
}

/// Parses the fields embedded in `text`, which must either end with a JSON object or be logfmt
/// throughout. Returns the text before the fields (empty for logfmt), and the fields as (name,
/// value) pairs.
fn embedded_fields(text: &str) -> Option<(&str, Vec<(String, String)>)> {
    let split = text.find("{\"").filter(|_| text.ends_with('}')).map(|at| text.split_at(at));
    match split.filter(|(_, json)| validate(json).is_ok()) {
        Some((before, json)) => Some((before, Object::new(json).flatten())),
        None => Some(("", pairs(text)?)),
    }
}

/// Replaces Serilog's placeholders, such as `{Id}`, `{@Order}` and `{Took:0.0}`, with their values.
fn fill_template(template: &str, row: Row<'_>, names: &[String]) -> String {
    let value = |placeholder: &str| {
        let name = placeholder.trim_start_matches(['@', '$']).split([':', ',']).next()?;
        let is_named = |it: &str| it.strip_prefix("Properties.").unwrap_or(it) == name;
        row.cells().find(|(at, _)| is_named(&names[*at])).map(|(_, value)| value)
    };
    let mut pieces = template.split('{');
    let mut filled = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        // Stop substituting once the text has grown a lot, so that repeated placeholders cannot
        // inflate it.
        let placeholder =
            piece.split_once('}').filter(|_| filled.len() < 2 * template.len() + 1_000);
        match placeholder.and_then(|(placeholder, rest)| Some((value(placeholder)?, rest))) {
            Some((value, rest)) => filled.extend([prefix(value), rest]),
            None => filled.extend(["{", piece]),
        }
    }
    filled
}
