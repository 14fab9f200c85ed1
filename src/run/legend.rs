//! The diagram's legend: the symbols in a run that need an explanation.

use super::trace::Trace;
use crate::lesson::inspect::grouped;

impl Trace {
    /// Returns each symbol that this run uses, with its meaning.
    pub fn legend(&self) -> Vec<(&'static str, String)> {
        let notes = || self.records.iter().flat_map(|record| &record.notes);
        let flags = || notes().filter_map(|note| note.flag.as_deref());
        let flagged = |sign: &str| flags().any(|flag| flag.split(' ').any(|word| word == sign));
        let chips = self.records.iter().filter_map(|record| record.chip.as_ref());
        let counts = chips.map(|(text, _)| text.as_str()).chain(flags()).any(has_counts);
        let mut all = Vec::new();
        if counts {
            all.push(("[2, 1]", "for example: changes known of each node".to_string()));
        }
        if flagged("<") {
            all.push(("<", "older: known to the other".to_string()));
        }
        if flagged("∥") {
            all.push(("∥", "concurrent: neither knew the other".to_string()));
        }
        let cards = self.stage().glances(self.last());
        if let Some(log) = cards.iter().find(|card| grouped(&card.cells)) {
            let own = log.marks.iter().filter(|mark| mark.whose.is_empty());
            let lines: Vec<&str> = own.map(|mark| mark.name.as_str()).collect();
            let lines = match lines.as_slice() {
                [] => String::new(),
                lines => format!("; lines below: {}", lines.join(", ")),
            };
            all.push(("1 1 2", format!("a node's log, the term of every entry{lines}")));
        }
        all
    }

    /// The old name of [`legend`](Trace::legend).
    #[deprecated(note = "now called `legend`")]
    pub fn signs(&self) -> Vec<(&'static str, String)> {
        self.legend()
    }
}

/// Whether `text` contains a vector of counters, such as `[1, 0]`.
fn has_counts(text: &str) -> bool {
    let inside = text.split_once('[').and_then(|(_, rest)| rest.split_once(']'));
    inside.is_some_and(|(row, _)| {
        row.contains(", ") && row.split(", ").all(|count| count.parse::<u64>().is_ok())
    })
}

#[cfg(test)]
mod tests {
    use crate::link::Link;
    use crate::patterns::catalog;

    #[test]
    fn the_legend_lists_only_the_symbols_in_use() {
        for (link, signs) in [
            ("vector-clock", &["[2, 1]", "<", "∥"][..]),
            ("version-vector", &["[2, 1]", "<", "∥"]),
            ("state-machine-replication", &["1 1 2"]),
            ("quorum", &[]),
        ] {
            let trace = catalog().run(&Link::parse(link)).expect("a known pattern");
            let shown: Vec<&str> = trace.legend().into_iter().map(|(sign, _)| sign).collect();
            assert_eq!(shown, signs, "{link}");
        }
    }
}
