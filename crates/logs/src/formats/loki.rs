//! Reads logs in the JSON format of Grafana Loki: a query response or a push request. Loki's labels
//! become columns, up to a size limit. The ranking in `../columns/names.rs` decides which label
//! becomes the host.
//!
//! Responses and requests both hold a list of streams. Each stream has labels and a list of
//! `[time, line]` values.

use super::json_syntax::{LineCounter, Object, elements, text};
use crate::FIELDS_MAX;
use crate::notes::Notes;
use crate::table::Table;
use crate::time_slices::checkpoint;
use crate::words::prefix;

/// Maximum total size, in bytes, of the labels that are copied from a stream to each of its rows.
const LABELS_MAX: usize = 1_000;

/// Adds the lines of the streams in `object` to `table`, and returns whether it has streams.
pub(super) async fn read(
    object: &Object<'_>,
    lines: &mut LineCounter<'_>,
    table: &mut Table,
    notes: &mut Notes,
) -> bool {
    let list = if object.has("status") {
        object.object("data").raw("result")
    } else {
        object.raw("streams")
    };
    let mut streams = elements(list).map(Object::new).peekable();
    if !streams.peek().is_some_and(|it| it.has("stream") && it.has("values")) {
        return false;
    }
    for stream in streams {
        let (all, mut size) = (stream.object("stream").flatten(), 0);
        let labels = all.iter().take(FIELDS_MAX).take_while(|(name, value)| {
            size += name.len() + prefix(value).len();
            size <= LABELS_MAX
        });
        let labels: Vec<(String, String)> =
            labels.map(|(name, value)| (format!("stream.{name}"), prefix(value).into())).collect();
        if labels.len() < all.len() {
            let line = lines.line(stream.raw("stream"));
            notes.add_line(line, "this stream's labels are too long, so some are left out.");
        }
        let first = table.rows.len();
        for (at, source) in stream.list("values").enumerate() {
            checkpoint(at).await;
            if !table.overflows() {
                let own = ["time", "log"].into_iter().zip(elements(source));
                let own = own.map(|(name, value)| (name.to_string(), text(value).into_owned()));
                table.push(lines.line(source), own.chain(labels.clone()).collect(), notes);
            }
        }
        // By default, Loki returns the newest line first.
        let time = table.column_or_insert("time").unwrap_or(0);
        let mut times = (first..table.rows.len()).map(|at| table.rows.get(at).cell(time));
        if times.next().zip(times.next_back()).is_some_and(|(first, last)| first > last) {
            table.rows.reverse_from(first);
        }
    }
    true
}
