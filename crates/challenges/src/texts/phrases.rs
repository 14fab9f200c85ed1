//! The words for each type of request, in speech bubbles and in the feed. In a template, `{name}`
//! stands for the value of that field.

use crate::scene::values::{member, shortened};

/// The templates for one type of request.
pub(crate) struct Phrases {
    /// The action, to follow "had Ana".
    pub(crate) action: &'static str,
    /// The client's words while it waits.
    pub(crate) waiting: &'static str,
    /// The client's words after a success. Fields of the request come before the answer's.
    pub(crate) done: &'static str,
}

/// Returns the templates for requests of the type `kind`.
pub(crate) fn phrases(kind: &str) -> Phrases {
    let (action, waiting, done) = match kind {
        "take" => ("take a number", "Ordering", "I got number {number}."),
        "pay" => ("pay ${amount} with key {key}", "Paying ${amount}", "I got receipt {receipt}."),
        "total" => ("ask for the total", "Checking", "The total is ${total}."),
        "order" => ("order {item}", "Ordering {item}", "I ordered {item}."),
        "shipped" => ("list the parcels", "Checking", "Shipped: {items}"),
        "like" => ("like the post", "Liking", "I liked it."),
        "count" => ("count the likes", "Counting", "I count {count}."),
        "post" => ("post {text}", "Posting {text}", "I posted {text}."),
        "save" => ("save {address}", "Saving {address}", "I saved {address}."),
        "load" => ("load the address", "Loading", "I see {address}."),
        "record" => ("record ${price}", "Adding ${price}", "I added ${price}."),
        "write" => ("write {value}", "Writing {value}", "I wrote {value}."),
        "transfer" => {
            ("move ${amount} from {payer} to {payee}", "Moving ${amount}", "I moved ${amount}.")
        }
        "balance" => ("ask for the balance", "Checking", "I see ${balance}."),
        "append" => ("append {entry}", "Adding {entry}", "The log is {log}."),
        // Gossip answers a read with `texts`, and the register with `value`.
        _ => ("read", "Reading", "I read {value|texts}."),
    };
    Phrases { action, waiting, done }
}

/// Fills `template` from the first of the JSON `objects` that has each field. A value takes at most
/// `columns` characters, and a missing one reads as in JavaScript.
pub(crate) fn fill(template: &str, objects: &[&str], columns: usize) -> String {
    let mut pieces = template.split(['{', '}']);
    let mut text = pieces.next().unwrap_or_default().to_string();
    while let (Some(names), Some(after)) = (pieces.next(), pieces.next()) {
        let find = |json| names.split('|').find_map(|name| member(json, name));
        let value = objects.iter().copied().find_map(find);
        text += &value.map_or_else(|| "undefined".to_string(), |it| shortened(it, columns));
        text += after;
    }
    text
}
