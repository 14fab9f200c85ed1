//! Builds a node's card for the inspector from its rows.

use lesson::kit::cards::adjust_for_node_status;
use lesson::{Card, Row};
use sim::Status;

/// Maximum number of entries that a row spells out.
pub const LISTED_MAX: usize = 6;

/// Returns a card whose summary is its first row. A crashed node shows only its durable rows.
pub fn card(rows: Vec<Row>, status: Status) -> Card {
    let line = rows.first().map_or_else(String::new, |row| format!("{}: {}", row.name, row.value));
    adjust_for_node_status(Card { line, rows, ..Card::default() }, status)
}

/// Returns the last few entries, as in "a, b and 3 more", or "none".
pub fn recent(entries: impl IntoIterator<Item = String>) -> String {
    let all: Vec<String> = entries.into_iter().collect();
    match all.len() {
        0 => "none".to_string(),
        1..=LISTED_MAX => all.join(", "),
        count => {
            format!("{} and {} more", all[count - LISTED_MAX..].join(", "), count - LISTED_MAX)
        }
    }
}
