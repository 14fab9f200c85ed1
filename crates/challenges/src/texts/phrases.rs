//! The words for requests, answers and times, which the verdict, the speech bubbles and
//! the diagram share. In a template, `{name}` stands for the value of that field.

use crate::challenge::Challenge;
use crate::json;
use crate::protocol::Message;
use crate::scene::values::{member, shortened};
use lesson::kit::words::dollars;
use lesson::live::duration;
use serde_json::Value;
use sim::{Span, Time};

/// A message's title takes further fields only up to this number of characters.
const TITLE_MAX: usize = 26;
/// Number of characters that a flag in the diagram shows without a cut.
const FLAG_MAX: usize = 15;

/// Fills `template` from the first of the JSON `objects` that has each field. A value takes at most
/// `columns` characters, and a missing one reads as in JavaScript.
pub(crate) fn fill(template: &str, objects: &[&str], columns: usize) -> String {
    let mut pieces = template.split(['{', '}']);
    let mut text = pieces.next().unwrap_or_default().to_string();
    while let (Some(name), Some(after)) = (pieces.next(), pieces.next()) {
        let value = objects.iter().find_map(|json| member(json, name));
        text += &value.map_or_else(|| "undefined".to_string(), |it| shortened(it, columns));
        text += after;
    }
    text
}

/// Formats a time as the page's clock does.
pub(crate) fn clock(time: Time) -> String {
    duration(Span(time.0))
}

/// Formats the value of a field with its name or its unit: "receipt 2", "total $80", "3 likes".
pub(crate) fn quantity(challenge: Challenge, name: &str, value: &Value) -> String {
    let with_unit = value.as_i64().and_then(|number| (challenge.controls().quantity)(name, number));
    with_unit.unwrap_or_else(|| format!("{} {}", name.escape_debug(), json::show(value)))
}

/// Formats a field that is an `amount`, or the sum of money called `total`.
pub(crate) fn money(name: &str, sum: i64, total: &str) -> Option<String> {
    match name {
        "amount" => Some(dollars(sum)),
        _ => (name == total).then(|| format!("{name} {}", dollars(sum))),
    }
}

fn quantities(challenge: Challenge, message: &Message) -> impl Iterator<Item = String> {
    let fields = json::fields(&message.fields).into_iter().filter(|(name, _)| name != "id");
    fields.map(move |(name, value)| quantity(challenge, &name, &value))
}

/// Returns the diagram's flag for an answer to a client: its first field, with its name if it fits.
pub(crate) fn answer_flag(challenge: Challenge, message: &Message) -> String {
    let fields = json::fields(&message.fields);
    let Some((name, value)) = fields.iter().find(|(name, _)| name != "id") else {
        return if message.is_refusal() { "refused" } else { "confirmed" }.to_string();
    };
    let named = quantity(challenge, name, value);
    if named.chars().count() <= FLAG_MAX { named } else { shortened(&value.to_string(), FLAG_MAX) }
}

/// Returns the title of a message, such as "reply: receipt 2". A field that does not
/// fit is left out whole.
pub(crate) fn message_title(challenge: Challenge, message: &Message) -> String {
    let request = message.kind.strip_suffix("_ok");
    let bare = request.map_or(&*message.kind, |_| "reply");
    let mut title = bare.to_string();
    for field in quantities(challenge, message) {
        let longer = format!("{title}{} {field}", if title == bare { ':' } else { ',' });
        if longer.chars().count() <= TITLE_MAX {
            title = longer;
        }
    }
    request.filter(|_| title == bare).map_or(title, |request| format!("reply to {request}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_has_only_whole_fields_with_their_names_or_units() {
        for (kind, fields, expected) in [
            ("pay", r#"{"key":"k1","amount":40,"id":1}"#, r#"pay: key "k1", $40"#),
            ("total_ok", r#"{"total":80,"id":1}"#, "reply: total $80"),
            ("query_ok", r#"{"copy":{"value":"sulfa","number":1}}"#, "reply to query"),
        ] {
            let message = Message { kind: kind.into(), fields: fields.into() };
            assert_eq!(message_title(Challenge::ChargeOnce, &message), expected);
        }
    }
}
