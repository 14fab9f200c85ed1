//! The gains, prices and pictures of retries and idempotency.

use super::subject;

fn rows(query: &str, name: &'static str, from: &str, to: &str) -> Vec<String> {
    subject("idempotency").rows(query, name, from, to)
}

#[test]
fn what_a_change_gains_is_the_price_of_the_way_back() {
    for (query, name, from, to, gain, price) in [
        ("", "attempts", "1", "2", "survives", "load"),
        ("", "attempts", "19", "20", "survives", "load"),
        ("keys=off", "attempts", "4", "5", "survives", "charges"),
        ("", "backoff", "none", "jitter", "rush", "wait"),
        ("attempts=20", "backoff", "none", "jitter", "rush-load", "wait"),
        ("", "backoff", "none", "doubling", "outlasts", "wait"),
        ("", "backoff", "doubling", "jitter", "rush", "outlasts"),
    ] {
        assert_eq!(rows(query, name, from, to), [gain, price], "{query}: {from} → {to}");
        assert_eq!(rows(query, name, to, from), [price, gain], "{query}: {to} → {from}");
    }
    assert_eq!(rows("", "keys", "off", "on")[0], "lost-reply");
    assert_eq!(rows("attempts=1", "keys", "on", "off")[1], "copy");
}

#[test]
fn one_attempt_cancels_the_backoff() {
    let rows = rows("attempts=1", "backoff", "jitter", "none");
    assert!(rows.iter().all(|row| row.starts_with("Nothing while **Attempts**")), "{rows:?}");
}

#[test]
fn only_keys_prevent_a_second_charge_and_only_jitter_serves_a_rush() {
    let figures = |name, column, runs| -> Vec<(String, f64)> {
        let (sheet, all) = subject("idempotency").measured("", name, runs);
        let value = |cell| sheet.measured_figure(cell, column, &all).unwrap().value.unwrap();
        sheet
            .cells
            .iter()
            .enumerate()
            .map(|(at, it)| (it.settings[0].1.clone(), value(at)))
            .collect()
    };
    for (keys, twice) in figures("keys", "twice", 30) {
        assert_eq!(twice > 0.0, keys == "off");
    }
    for (backoff, paid) in figures("backoff", "paid", 2) {
        assert_eq!(paid > 20.0, backoff == "jitter");
    }
}
