//! Reads the operation histories of the testing tools Jepsen, Maelstrom and Porcupine. Each process
//! in a history gets its own lane in the diagram. So does each node whose messages Maelstrom logs.
//!
//! A history has one of two formats. `history.edn` uses EDN, which is Clojure's data format.
//! `jepsen.log` and `history.txt` use plain text. Both lines below say that process 0 invokes a
//! write of the value 3, first in EDN and then in plain text:
//!
//! ```text
//! {:process 0, :type :invoke, :f :write, :value 3}
//! INFO  jepsen.util - 0  :invoke  :write  3
//! ```

use super::edn::{form_length, map_start, members};
use super::first_lines;
use super::json_syntax::LineCounter;
use super::lines::{Fields, fields};
use super::maelstrom::{check_both_ends, network_message};
use crate::columns::{Meaning, meanings};
use crate::notes::Notes;
use crate::rows::Row;
use crate::table::Table;
use crate::time_slices::checkpoint;
use crate::times::split_leading;

const TYPES: [&str; 4] = ["invoke", "ok", "fail", "info"];
/// After this many unclosed EDN maps, a map may no longer span lines. Each unclosed map costs a
/// scan of the rest of the file, so many of them would take quadratic time.
const UNCLOSED_MAPS_MAX: usize = 8;

/// Reads a history in EDN or in Jepsen's text format. Returns `None` for any other text.
pub(super) async fn read(text: &str, notes: &mut Notes) -> Option<Table> {
    let is_edn = first_lines(text).take(20).any(|line| map_start(line).is_some());
    // Search 2 MB, far more than `first_lines` does, because `jepsen.log` has a long setup phase
    // before its first operation.
    let start = &text[..text.floor_char_boundary(2 * 1024 * 1024)];
    let is_text = start.lines().any(|it| {
        (it.contains(":invoke") && operation(it).is_some()) || network_message(it).is_some()
    });
    let (mut table, mut own_notes) = (Table::default(), Notes::default());
    if is_text {
        for (at, line) in text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
            checkpoint(at).await;
            let fields = message(line).or_else(|| operation(line));
            add(&mut table, at as u32 + 1, fields, &mut own_notes);
        }
        check_both_ends(&mut table, &mut own_notes).await;
        describe(&mut table).await;
    } else if is_edn {
        read_edn(text, &mut table, &mut own_notes).await;
        adapt(&mut table).await;
    }
    table.rows.iter().next()?;
    notes.append(own_notes, 0);
    Some(table)
}

fn add(table: &mut Table, line: u32, fields: Option<Fields>, notes: &mut Notes) {
    match fields {
        Some(_) if table.overflows() => {}
        Some(fields) => table.push(line, fields, notes),
        None => notes.add_line(line, "this line is not an operation, so it is left out."),
    }
}

async fn read_edn(text: &str, table: &mut Table, notes: &mut Notes) {
    let (mut rest, mut lines, mut unclosed_maps) = (text, LineCounter::new(text), 0);
    for step in 0.. {
        checkpoint(step).await;
        rest = rest.trim_start_matches(|c: char| c.is_whitespace() || ",[]()".contains(c));
        if rest.is_empty() {
            break;
        }
        let line = lines.line(rest);
        let map = map_start(rest).and_then(|map| {
            let scope =
                if unclosed_maps < UNCLOSED_MAPS_MAX { map } else { lines.rest_of_line(map) };
            let length = form_length(scope);
            unclosed_maps += usize::from(length.is_none());
            Some(map.split_at(length?))
        });
        if !rest.starts_with(';') {
            add(table, line, map.map(|(map, _)| members(map)), notes);
        }
        rest = map.map_or_else(|| &rest[lines.rest_of_line(rest).len()..], |(_, after)| after);
    }
}

/// Parses a line of Jepsen's text format, which ends with a process, a type, a function and a
/// value, as in `0 :invoke :write 3`.
fn operation(line: &str) -> Option<Fields> {
    let position = |kind: &'static str| {
        let mut found = line.match_indices(':').take(20).map(|(at, _)| line.split_at(at));
        found.find_map(|(before, after)| {
            let after = after[1..].strip_prefix(kind)?.strip_prefix([' ', '\t'])?;
            Some((before.strip_suffix([' ', '\t'])?, kind, after.trim()))
        })
    };
    let (before, kind, after) =
        TYPES.into_iter().filter_map(position).min_by_key(|it| it.0.len())?;
    let process = before.split_whitespace().next_back()?;
    (process == ":nemesis" || process.parse::<u64>().is_ok()).then_some(())?;
    let (function, rest) = after.split_once([' ', '\t']).unwrap_or((after, ""));
    let (value, error) = rest.trim().split_once('\t').unwrap_or((rest, ""));
    let fields = [
        ("logged at", logged_at(before)),
        ("process", process),
        ("type", kind),
        ("f", function),
        ("value", value),
        ("error", error),
    ];
    let field = |(name, it): (&str, &str)| (name.into(), it.trim().trim_start_matches(':').into());
    Some(fields.into_iter().map(field).collect())
}

/// Parses a line in which Maelstrom logs a message, into the fields of an operation.
fn message(line: &str) -> Option<Fields> {
    let message = network_message(line)?;
    let (text, more) = message.describe();
    let own = fields([("logged at", logged_at(line)), ("process", message.host()), ("f", &text)]);
    Some([own, more].concat())
}

/// Returns the time at the start of a line of `jepsen.log`, or an empty string.
fn logged_at(line: &str) -> &str {
    let after_level = line.trim_start_matches(|c: char| c.is_ascii_uppercase() || c == ' ');
    // Some versions of Jepsen append the time zone in braces, as in `10:00:00,000{GMT}`.
    let after_level = after_level.split('{').next().unwrap_or_default();
    split_leading(after_level).map_or("", |(time, _)| time)
}

/// Prepares a table that holds an operation history, and leaves any other table unchanged. A
/// history may lack the function `f`, the process or the invocations.
pub(super) async fn adapt(table: &mut Table) {
    let find = |name: &str| table.names.iter().position(|it| it == name);
    let Some(kind) = find("type").filter(|_| find("event").is_none()) else { return };
    let is_invoked = table.rows.iter().any(|row| row.cell(kind) == "invoke");
    let is_complete = is_invoked && find("process").is_some() && find("f").is_some();
    let is_partial = || {
        meanings(&table.names)[kind] == Meaning::Event
            && ["f", "value", "txn"].into_iter().any(|name| find(name).is_some())
            && (is_invoked || table.rows.iter().all(|row| TYPES.contains(&row.cell(kind))))
    };
    if is_complete || is_partial() {
        describe(table).await;
    }
}

/// Makes the process the host, adds an `event` column with a text such as "invoke write 3", and
/// marks the numbers in `time` as nanoseconds.
async fn describe(table: &mut Table) {
    let find = |name: &str| table.names.iter().position(|it| it == name);
    let parts = ["type", "f", "key", "value", "txn"].map(find);
    let (process, time) = (find("process"), find("time"));
    if let Some(logged) = find("logged at") {
        table.rename(logged, "timestamp");
    }
    let Some(event) = table.column_or_insert("event") else { return };
    table.host = process;
    let described = |row: Row<'_>| {
        let mut cells = row.to_cells();
        let words = parts.into_iter().flatten().map(|at| row.cell(at));
        let text = words.filter(|word| !word.is_empty()).collect::<Vec<&str>>().join(" ");
        // Remove the cells whose values are now part of the event's text. Keep `type`, because a
        // type of "fail" is what marks the event as an error.
        cells.retain(|(at, _)| !parts[1..].contains(&Some(*at)));
        cells.push((event, text));
        for (at, cell) in cells.iter_mut().filter(|(_, cell)| cell.parse::<u64>().is_ok()) {
            if Some(*at) == time {
                cell.push_str("ns");
            } else if Some(*at) == process {
                cell.insert_str(0, "process ");
            }
        }
        Some(cells)
    };
    table.rows.edit(described).await;
}
