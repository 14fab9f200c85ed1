//! Labels for the versions, copies and values of the patient record, such as "v2 from Clinic A".
//! The clinics' names are in `engine/record.rs`, and the doctors' are in `scene/doctor.rs`.

use crate::engine::chart::{self, ChartEntry, Value};
use crate::engine::record::{Copy, Item, Version, clinic};
use lesson::kit::words::english_list;
use sim::NodeId;
use std::fmt;

/// Returns "v2". The scene and the event lines leave out the clinic that wrote a version.
pub(crate) fn version_label(version: Version) -> String {
    format!("v{}", version.counter)
}

/// Returns a label such as "v2", or "2 siblings" if the copy holds conflicting versions.
pub(crate) fn copy_label(copy: &Copy) -> String {
    match copy.items() {
        [one] => version_label(one.version),
        siblings => format!("{} siblings", siblings.len()),
    }
}

/// Lists the values of a copy with their version numbers, such as “latex” (v2). The number alone
/// would be ambiguous, because two values can share it. The initial copy is just "v1".
pub(crate) fn contents(copy: &Copy) -> String {
    if *copy == Copy::default() {
        return copy_label(copy);
    }
    let one =
        |item: &Item| format!("“{}” ({})", value_text(&item.value), version_label(item.version));
    english_list(&copy.items().iter().map(one).collect::<Vec<_>>())
}

/// Like `contents`, but spells out the initial copy as "no allergies (v1)".
pub(crate) fn read_result(copy: &Copy) -> String {
    if *copy == Copy::default() { "no allergies (v1)".to_string() } else { contents(copy) }
}

/// Returns "v2 from Clinic A", for texts that compare versions with the same number.
pub(crate) fn origin(version: Version) -> String {
    // `clinic` counts from 1. It is 0 for the initial version, which no clinic wrote.
    match version.clinic {
        0 => version_label(version),
        writer => format!("{} from {}", version_label(version), clinic(NodeId(writer - 1))),
    }
}

/// Returns the [`origin`] of each sibling.
pub(crate) fn origins(copy: &Copy) -> String {
    english_list(&copy.items().iter().map(|item| origin(item.version)).collect::<Vec<_>>())
}

/// Returns a clinic's badge on the diagram, such as "v2". If `is_ambiguous` is true for the
/// version, the badge also names the clinic that wrote it: "v2 from Clinic A".
pub(crate) fn badge(copy: &Copy, is_ambiguous: impl Fn(Version) -> bool) -> String {
    match copy.items() {
        [one] if is_ambiguous(one.version) => origin(one.version),
        _ => copy_label(copy),
    }
}

impl fmt::Display for ChartEntry<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.kind, self.text)
    }
}

/// Returns a value as text: a plain value as it is, and a chart as a list of its latest entries.
pub(crate) fn value_text(value: &str) -> String {
    let all: Vec<String> = match Value::parse(value) {
        Value::Plain(allergy) => return allergy.to_string(),
        Value::Chart(entries) => entries.iter().map(ChartEntry::to_string).collect(),
    };
    match &all[..] {
        [earlier @ .., last] if all.len() > 3 => format!("{last}, and {} more", earlier.len()),
        _ => all.join(", "),
    }
}

/// Returns what a write brings: the entry of an add, or else its value.
pub fn change_text(value: &str) -> String {
    chart::added(value).map_or_else(|| value.to_string(), |entry| entry.to_string())
}

pub(crate) fn entry_count(count: usize) -> String {
    if count == 1 { "1 entry".to_string() } else { format!("{count} entries") }
}

pub(crate) fn reply_count(count: u16) -> String {
    if count == 1 { "1 reply".to_string() } else { format!("{count} replies") }
}

/// Like `read_result`, but short however many entries or siblings the copy has.
pub(crate) fn brief_contents(copy: &Copy) -> String {
    match copy.items() {
        [one] if chart::entries(&one.value).count() > 1 => copy_label(copy),
        [_] => read_result(copy),
        siblings => format!("{} conflicting versions (siblings)", siblings.len()),
    }
}
