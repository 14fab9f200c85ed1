//! The gains, prices and pictures of the federated query.

use super::subject;

const QUERY: &str = "federated-query";

#[test]
fn each_change_has_its_gain_and_price() {
    let marks = "Nothing: the bound only marks the central copy, and never refreshes it.";
    let simplicity = "Only simplicity: the engine waits for one source at a time.";
    let slow = "Nothing while the sources are slower than the engine's **timeout**.";
    for (query, name, from, to, rows) in [
        ("", "freshness", "off", "3s", ["age", "outage"]),
        ("", "freshness", "3s", "4s", ["outage", "age"]),
        ("query=largest&sources=6", "freshness", "3s", "off", ["outage", "age"]),
        ("centralised=on", "freshness", "off", "3s", ["marked", marks]),
        ("", "centralised", "off", "on", ["outage", "age"]),
        ("", "centralised", "on", "off", ["age", "outage"]),
        ("work=1s", "centralised", "off", "on", [slow, slow]),
        ("", "execution", "parallel", "sequential", ["rows", "wait"]),
        ("", "execution", "sequential", "parallel", ["wait", "rows"]),
        ("join=hash", "execution", "parallel", "sequential", [simplicity, "wait"]),
    ] {
        assert_eq!(subject(QUERY).rows(query, name, from, to), rows, "{query} {name} {to}");
    }
}

#[test]
fn a_change_of_the_formats_shows_the_wrong_result_or_else_the_rows() {
    for (to, row) in [("mixed", "rows"), ("changed", "wrong")] {
        assert_eq!(subject(QUERY).rows("", "formats", "same", to), [row]);
    }
}

#[test]
fn a_looser_bound_trades_fresh_data_for_complete_results() {
    let (sheet, all) = subject(QUERY).measured("rows=10&sources=2&tick=10s", "freshness", 1);
    let figures = |id| -> Vec<f64> {
        let figure = |cell| sheet.measured_figure(cell, id, &all).unwrap().value.unwrap();
        (0..sheet.cells.len()).map(figure).collect()
    };
    let (ages, partial) = (figures("age"), figures("outage"));
    assert!(ages.is_sorted() && partial.iter().rev().is_sorted(), "{ages:?} {partial:?}");
    assert_eq!([partial[0], partial[partial.len() - 1]], [1.0, 0.0]);
}
