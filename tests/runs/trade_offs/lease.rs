//! The gains, prices and pictures of the lease.

use super::subject;

#[test]
fn each_change_has_its_gain_and_price() {
    let simplicity = "Only simplicity: the store accepts prices without checking tokens.";
    let unused = "Nothing: these nodes do not use a lease.";
    for (query, name, from, to, rows) in [
        ("", "lease", "5s", "6s", &["renewals", "takeover"][..]),
        ("", "lease", "5s", "500ms", &["takeover", "renewals"]),
        ("renew=2s", "lease", "5s", "6s", &["outage", "takeover"]),
        ("coordinator=replicated", "lease", "5s", "4s", &["takeover", "renewals"]),
        ("deadline=3s&renew=2s", "lease", "5s", "6s", &["margin", "takeover"]),
        ("coordination=none", "lease", "5s", "6s", &[unused, unused]),
        ("", "deadline", "3.3s", "3.4s", &["outage", "margin"]),
        ("coordinator=durable", "deadline", "5s", "4.9s", &["margin", "outage"]),
        ("", "skew", "0%", "-40%", &["holders"]),
        ("", "skew", "0%", "10%", &["outage"]),
        ("", "fencing", "on", "off", &[simplicity, "overwrite"]),
        ("nodes=5&coordinator=replicated", "fencing", "on", "off", &[simplicity, "overwrite"]),
    ] {
        assert_eq!(subject("lease").rows(query, name, from, to), rows, "{query} {name} {to}");
    }
}

#[test]
fn a_slow_clock_stops_the_holder_even_after_the_next_one_has_started() {
    let (sheet, all) = subject("lease").measured("deadline=5s", "skew", 1);
    assert!(sheet.measured_figure(0, "outage", &all).unwrap().value.is_some_and(|ms| ms > 9_900.0));
}

#[test]
fn the_holders_time_and_the_margin_add_up_to_the_lease() {
    let (sheet, all) = subject("lease").measured("", "deadline", 1);
    for cell in 0..sheet.cells.len() {
        let figure = |id| sheet.measured_figure(cell, id, &all).unwrap().value.unwrap();
        // The connection is cut one round trip after the request.
        assert!((4_950.0..5_000.0).contains(&(figure("outage") + figure("margin"))), "{cell}");
    }
}
