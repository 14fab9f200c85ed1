//! Reads the messages that Maelstrom and its nodes log. Both ends of a message get the same ID, so
//! that they are joined by an arrow.
//!
//! The first line below is from a node's own log, the second from `jepsen.log`:
//!
//! ```text
//! 2026/05/04 10:00:01 Received {n0 n1 {"type":"read","msg_id":4}}
//! INFO maelstrom.net :recv {:id 7, :src "n0", :dest "n1", :body {:type "read", :msg_id 4}}
//! ```

use super::edn::{form_length, map_start, members};
use super::first_lines;
use super::json_syntax::{Object, text as unquote};
use super::lines::{Fields, fields, is_name, table};
use crate::direction::{Role, role_of_word};
use crate::notes::Notes;
use crate::table::Table;
use crate::times::split_leading;
use crate::words::prefix;
use serde_json::Value;

/// The column of the IDs.
const ID: &str = "message_id";

/// One end of a message.
pub(super) struct Message {
    role: Role,
    src: String,
    dest: String,
    body: String,
    id: String,
}

impl Message {
    /// Returns the node that logged this end.
    pub(super) fn host(&self) -> &str {
        if self.role == Role::Send { &self.src } else { &self.dest }
    }

    /// Returns the event's text, and the fields that pair it with the other end.
    pub(super) fn describe(&self) -> (String, Fields) {
        let Message { role, src, dest, body, id } = self;
        let (direction, text) = if *role == Role::Send {
            ("send", format!("sends {body} to {dest}"))
        } else {
            ("receive", format!("receives {body} from {src}"))
        };
        (text, fields([("direction", direction), ("src", src), ("dest", dest), (ID, id)]))
    }
}

/// Parses a `:send` or `:recv` line of `jepsen.log`.
pub(super) fn network_message(line: &str) -> Option<Message> {
    let at = prefix(line).find("maelstrom.net")?;
    let rest = line[at + "maelstrom.net".len()..].trim_start_matches([':', ' ', '\t', '-']);
    let (word, rest) = rest.split_once(' ')?;
    let role = Some(role_of_word(word)).filter(|role| *role != Role::Unknown)?;
    let map = map_start(rest)?;
    let members = members(&map[..form_length(map)?]);
    let member = |name: &str| {
        members.iter().find(|(it, _)| it == name).map(|(_, value)| unquote(value).into_owned())
    };
    let (src, dest) = (member("src")?, member("dest")?);
    Some(Message { role, src, dest, body: member("body")?, id: member("id")? })
}

/// Removes the IDs if the log has only the sends or only the receipts, so that no message is
/// reported as lost.
pub(super) async fn check_both_ends(table: &mut Table, notes: &mut Notes) {
    let find = |name: &str| table.names.iter().position(|it| it == name);
    let (Some(direction), Some(id)) = (find("direction"), find(ID)) else { return };
    let has = |value: &&str| table.rows.iter().any(|row| row.cell(direction) == *value);
    if !["send", "receive"].iter().all(has) {
        table
            .rows
            .edit(|row| Some(row.to_cells().into_iter().filter(|it| it.0 != id).collect()))
            .await;
        notes.add_general(
            "The log has only one end of each message, so it has no arrows. Run Maelstrom with \
             both --log-net-send and --log-net-recv.",
        );
    }
}

/// Reads the log of a node, or of several nodes one after the other. Returns `None` for any other
/// text.
pub(super) async fn read_node_log(text: &str, notes: &mut Notes) -> Option<Table> {
    let split = |line| split_leading(line).unwrap_or(("", line));
    let mut start = first_lines(text).take(50).map(split);
    let (first_time, first) = start.find_map(|(time, rest)| Some((time, node_message(rest)?)))?;
    let mut host = prefix(first.host()).to_string();
    let row = |line| {
        let (time, rest) = split(line);
        let (event, more) = match node_message(rest) {
            Some(message) => {
                host = prefix(message.host()).to_string();
                message.describe()
            }
            None if time.is_empty() && !first_time.is_empty() => return None,
            None => (rest.to_string(), Fields::new()),
        };
        Some([fields([("time", time), ("host", &host), ("event", &event)]), more].concat())
    };
    let skipped = "this line does not start with a time, so it is left out.";
    let mut table = table(text, row, skipped, notes).await;
    table.host = table.column_or_insert("host");
    Some(table)
}

pub(super) fn is_node_message(line: &str) -> bool {
    node_message(split_leading(line).map_or(line, |(_, rest)| rest)).is_some()
}

/// Parses a word such as "Sent" and a message, which is JSON or Go's `{src dest body}`.
fn node_message(text: &str) -> Option<Message> {
    let (word, message) = text.trim_end().split_once(' ')?;
    let role = Some(role_of_word(word.trim_end_matches(':'))).filter(|it| *it != Role::Unknown)?;
    let inside = message.strip_prefix('{')?.strip_suffix('}')?;
    let (src, dest, body) = if inside.starts_with('"') {
        let object = Object::new(message);
        (object.text("src"), object.text("dest"), object.raw("body"))
    } else {
        let (src, rest) = inside.split_once(' ')?;
        let (dest, body) = rest.split_once(' ')?;
        (src.to_string(), dest.to_string(), body)
    };
    (is_name(&src) && is_name(&dest)).then_some(())?;
    // `msg_id` is optional and unique only per sender, so the whole message is its ID. Maelstrom
    // reorders the keys on the way.
    let mut sorted: Value = serde_json::from_str(body).ok().filter(Value::is_object)?;
    sorted.sort_all_objects();
    let id = format!("{src}→{dest} {sorted}");
    Some(Message { role, src, dest, body: body.to_string(), id })
}
