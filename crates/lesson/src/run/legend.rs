//! The entries of the diagram's legend that explain a vector, "<", "∥" and a node's log. Only the
//! symbols that a run uses are listed. `page/src/diagram/legend.rs` renders them.

use super::trace::Trace;
use crate::lesson::inspect::{LegendSymbol, has_groups};

/// Each symbol as it is written, and its meaning.
const MEANINGS: [(LegendSymbol, &str, &str); 3] = [
    (LegendSymbol::Vector, "[2, 1]", "for example: changes known of each node"),
    (LegendSymbol::Older, "<", "older: known to the other"),
    (LegendSymbol::Concurrent, "∥", "concurrent: neither knew the other"),
];

impl Trace {
    /// The legend's symbol for a node's log. Each digit stands for one entry and shows its Raft
    /// term.
    pub const LOG_STRIP_SYMBOL: &str = "1 1 2";

    /// Returns each symbol that this run uses, with its meaning.
    pub fn legend(&self) -> Vec<(&'static str, String)> {
        let used = MEANINGS.iter().filter(|(symbol, ..)| self.symbols.contains(symbol));
        let mut all: Vec<_> =
            used.map(|(_, symbol_text, meaning)| (*symbol_text, meaning.to_string())).collect();
        let cards = self.state_queries().brief_cards(self.last());
        if let Some(log) = cards.iter().find(|card| has_groups(&card.cells)) {
            let own = log.marks.iter().filter(|mark| mark.whose.is_empty());
            let lines: Vec<&str> = own.map(|mark| mark.name.as_str()).collect();
            let lines = match lines.as_slice() {
                [] => String::new(),
                lines => format!("; lines below: {}", lines.join(", ")),
            };
            let meaning = format!("a node's log, the term of every entry{lines}");
            all.push((Self::LOG_STRIP_SYMBOL, meaning));
        }
        all
    }
}
