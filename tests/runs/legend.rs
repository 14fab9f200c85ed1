//! Tests the symbols that a trace's legend lists.

use lesson::link::Link;
use test_catalog::catalog;

#[test]
fn the_legend_lists_only_the_symbols_in_use() {
    for (link, expected) in [
        ("vector-clock", &["[2, 1]", "<", "∥"][..]),
        ("version-vector", &["[2, 1]", "<", "∥"]),
        ("state-machine-replication", &["1 1 2"]),
        ("quorum", &[]),
        ("version-vector?scheme=last-writer-wins", &[]),
    ] {
        let trace = catalog().run(&Link::parse(link)).expect("a known pattern");
        let shown: Vec<&str> =
            trace.legend().into_iter().map(|(symbol_text, _)| symbol_text).collect();
        assert_eq!(shown, expected, "{link}");
        let notes = trace.records.iter().flat_map(|record| &record.notes);
        let flags: String = notes.filter_map(|note| note.flag_label.as_deref()).collect();
        for symbol_text in ["<", "∥"] {
            assert_eq!(
                flags.contains(symbol_text),
                shown.contains(&symbol_text),
                "{link}: {symbol_text}"
            );
        }
    }
}
