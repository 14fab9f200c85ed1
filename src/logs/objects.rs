//! A structured log: a JSON object for each event, one after the other or in a list.

use super::columns::{Meaning, Reading, meanings};
use super::notes::Notes;
use super::table::{self, Row};
use super::{FIELDS_MAX, Log};
use serde_json::{Deserializer, Map, Value};

/// So deep are objects in objects looked into; what is deeper is shown as it is written.
const DEPTH: usize = 4;

/// The log in such a text; `None` for what is none.
pub(super) fn read(text: &str, reading: Reading<'_>) -> Option<Result<Log, String>> {
    let start = text.trim_start();
    let rest = start.strip_prefix('[').unwrap_or(start);
    let line = 1 + newlines(&text[..text.len() - rest.len()]);
    let mut objects = Objects { rest, line, notes: Notes::default() };
    // Otherwise it is a log of another kind with something like JSON in it.
    let first = objects.next().filter(|_| objects.notes.is_empty() || is_mostly_objects(text))?;
    let (mut names, mut rows) = (Vec::new(), Vec::new());
    let mut add = |(line, object): (u32, Map<String, Value>)| {
        let mut cells = Vec::new();
        flatten(&mut cells, "", object, DEPTH);
        let mut row = Row { line, cells: vec![String::new(); names.len()] };
        for (name, cell) in cells {
            match names.iter().position(|known| *known == name) {
                Some(at) if row.cells[at].is_empty() => row.cells[at] = cell,
                Some(_) => {}
                None if names.len() < FIELDS_MAX => {
                    names.push(name);
                    row.cells.push(cell);
                }
                None => {}
            }
        }
        rows.push(row);
    };
    add(first);
    objects.by_ref().take(super::EVENTS_MAX).for_each(add);
    let lacks = |meaning| reading == Reading::Named && !meanings(&names).contains(&meaning);
    if lacks(Meaning::Event) {
        return None;
    }
    if lacks(Meaning::Host) {
        let names = names.join(", ");
        return Some(Err(format!(
            "Each event is a JSON object, but none says where it happened. One of its fields has \
             to be called host, node, service or process. These are there: {names}."
        )));
    }
    Some(table::log(&names, rows.into_iter(), reading, objects.notes))
}

/// Whether most of the first lines begin as objects, as they do below the banner of a program.
fn is_mostly_objects(text: &str) -> bool {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty()).take(20);
    2 * lines().filter(|line| line.starts_with('{')).count() > lines().count()
}

fn newlines(text: &str) -> u32 {
    text.matches('\n').count() as u32
}

/// What an object says, by name. Objects in it are looked into, as many libraries put what they say
/// into a `fields` or a `host.name`; a vector clock is one value.
fn flatten(cells: &mut Vec<(String, String)>, of: &str, object: Map<String, Value>, depth: usize) {
    for (name, value) in object {
        let name = if name == "name" && !of.is_empty() { of.to_string() } else { name };
        let cell = match value {
            Value::Null => continue,
            Value::String(text) => text,
            Value::Object(inside) if depth > 0 && !is_clock(&inside) => {
                flatten(cells, &name, inside, depth - 1);
                continue;
            }
            other => other.to_string(),
        };
        cells.push((name, cell));
    }
}

fn is_clock(object: &Map<String, Value>) -> bool {
    !object.is_empty() && object.values().all(Value::is_u64)
}

/// The objects in a text, each with its line. What is none is told and left out.
struct Objects<'t> {
    rest: &'t str,
    line: u32,
    notes: Notes,
}

impl Objects<'_> {
    fn skip(&mut self, bytes: usize) {
        let (before, rest) = self.rest.split_at(bytes);
        self.line += newlines(before);
        self.rest = rest;
    }
}

impl Iterator for Objects<'_> {
    type Item = (u32, Map<String, Value>);

    fn next(&mut self) -> Option<(u32, Map<String, Value>)> {
        loop {
            let between = |c: char| c.is_whitespace() || matches!(c, ',' | ']');
            let next = self.rest.trim_start_matches(between).len();
            self.skip(self.rest.len() - next);
            if self.rest.is_empty() {
                return None;
            }
            let line = self.line;
            let mut values = Deserializer::from_str(self.rest).into_iter::<Map<String, Value>>();
            if let Some(Ok(object)) = values.next() {
                let read = values.byte_offset();
                self.skip(read);
                return Some((line, object));
            }
            self.notes
                .remark(line, || "this line is no JSON object, so it is left out.".to_string());
            self.skip(self.rest.find('\n').unwrap_or(self.rest.len()));
        }
    }
}
