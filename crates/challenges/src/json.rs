//! Reads and displays the JSON text of states and messages.

use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::Value;
use std::fmt;

/// Maximum number of characters of a value in a sentence.
const SHOWN_MAX: usize = 80;

/// Parses text from the engine. Invalid text becomes `null`.
pub(crate) fn parse(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_default()
}

/// Returns the fields of an object in their original order, which `Value` does not keep.
pub(crate) fn fields(text: &str) -> Vec<(String, Value)> {
    struct InOrder;

    impl<'de> Visitor<'de> for InOrder {
        type Value = Vec<(String, Value)>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<M: MapAccess<'de>>(self, mut map: M) -> Result<Self::Value, M::Error> {
            std::iter::from_fn(|| map.next_entry().transpose()).collect()
        }
    }

    serde_json::Deserializer::from_str(text).deserialize_map(InOrder).unwrap_or_default()
}

/// Formats `value` as a JavaScript literal, and cuts it if it is long.
pub(crate) fn show(value: &Value) -> String {
    cut(literal(value))
}

/// Formats the fields of a message like [`show`], without its `id`.
pub(crate) fn show_fields(text: &str) -> String {
    let all = fields(text);
    cut(object(all.iter().filter(|(name, _)| name != "id").map(|(name, value)| (name, value))))
}

fn literal(value: &Value) -> String {
    match value {
        Value::Array(items) => {
            format!("[{}]", items.iter().map(literal).collect::<Vec<_>>().join(", "))
        }
        Value::Object(fields) => object(fields.iter()),
        plain => plain.to_string(),
    }
}

fn object<'v>(fields: impl Iterator<Item = (&'v String, &'v Value)>) -> String {
    let field =
        |(name, value): (&String, _)| format!("{}: {}", name.escape_debug(), literal(value));
    format!("{{{}}}", fields.map(field).collect::<Vec<_>>().join(", "))
}

fn cut(mut text: String) -> String {
    if let Some((end, _)) = text.char_indices().nth(SHOWN_MAX) {
        text.truncate(end);
        text.push('…');
    }
    text
}
