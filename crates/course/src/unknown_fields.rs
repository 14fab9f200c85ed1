//! Preserves the fields of saved JSON that a later version has added, at any depth. They are kept
//! beside the parsed data, so that no type in it needs a field for them.
//!
//! An entry of a list is identified by its `ids`, the fields that name it. Its unknown fields thus
//! follow it when the list is reordered, and disappear when it is removed.

use serde_json::{Map, Value};
use sim::sorted::SortedMap;

/// The unknown fields of each object, by the object's path.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnknownFields(SortedMap<String, Map<String, Value>>);

impl UnknownFields {
    /// Finds the fields of `saved` that are missing in `known`, the result of parsing it and
    /// serializing it again.
    pub fn find(saved: &Value, known: &Value, ids: &[&str]) -> UnknownFields {
        let mut unknown = UnknownFields::default();
        unknown.collect("", saved, known, ids);
        unknown
    }

    fn collect(&mut self, path: &str, saved: &Value, known: &Value, ids: &[&str]) {
        match (saved, known) {
            _ if saved == known => {}
            (Value::Object(saved), Value::Object(known)) => {
                for (name, value) in saved {
                    match known.get(name) {
                        Some(known) => self.collect(&format!("{path}/{name}"), value, known, ids),
                        None => self.insert(path, name, value),
                    }
                }
            }
            (Value::Array(saved), Value::Array(known)) => {
                for (at, entry) in known.iter().enumerate() {
                    let is_same = |other: &&Value| {
                        ids.iter().all(|id| entry.get(id).is_none_or(|it| *it == other[id]))
                    };
                    // Parsing rarely reorders a list, so try the same index first.
                    if let Some(saved) = saved.get(at).into_iter().chain(saved).find(is_same) {
                        self.collect(&entry_path(path, entry, ids), saved, entry, ids);
                    }
                }
            }
            _ => {}
        }
    }

    fn insert(&mut self, path: &str, name: &str, value: &Value) {
        self.0.entry(path.to_string()).or_default().insert(name.to_string(), value.clone());
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds the fields of `other`, which replace any with the same name.
    pub fn merge(&mut self, other: &UnknownFields) {
        self.merge_under("", other);
    }

    /// Like [`merge`](Self::merge), for the objects whose path starts with `prefix`: `/replies`.
    pub fn merge_under(&mut self, prefix: &str, other: &UnknownFields) {
        for (path, fields) in other.0.iter().filter(|(path, _)| path.starts_with(prefix)) {
            fields.iter().for_each(|(name, value)| self.insert(path, name, value));
        }
    }

    /// Puts the fields back into `json`, which is about to be saved.
    pub fn restore(&self, json: &mut Value, ids: &[&str]) {
        if !self.is_empty() {
            self.restore_at(String::new(), json, ids);
        }
    }

    fn restore_at(&self, path: String, json: &mut Value, ids: &[&str]) {
        match json {
            Value::Object(fields) => {
                for (name, value) in fields.iter_mut() {
                    self.restore_at(format!("{path}/{name}"), value, ids);
                }
                for (name, value) in self.0.get(&path).into_iter().flatten() {
                    fields.entry(name).or_insert_with(|| value.clone());
                }
            }
            Value::Array(entries) => {
                for entry in entries {
                    self.restore_at(entry_path(&path, entry, ids), entry, ids);
                }
            }
            _ => {}
        }
    }
}

/// Returns the path of a list's entry. One without ids is identified by its whole content.
fn entry_path(list: &str, entry: &Value, ids: &[&str]) -> String {
    let id: String = ids.iter().filter_map(|id| entry.get(id)).map(Value::to_string).collect();
    if id.is_empty() { format!("{list}/{entry}") } else { format!("{list}/{id}") }
}
