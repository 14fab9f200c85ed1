//! Reads the JSON of cargo without declaring its types. Crates such as
//! `cargo_metadata` would delay the first start, because xtask compiles before anything else.

use serde_json::Value;

/// Returns the elements of an array, and none for any other value.
pub fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// Returns a string field, or an empty string if there is none.
pub fn field<'a>(object: &'a Value, name: &str) -> &'a str {
    object[name].as_str().unwrap_or_default()
}
