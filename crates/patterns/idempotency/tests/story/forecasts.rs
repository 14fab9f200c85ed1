//! Tests the row about a later purchase by making one.

use super::has_fact;
use sim::Span;
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "later", check: later_purchase }];

fn later_purchase(sequel: &Sequel) -> Result<(), String> {
    let trace = sequel.with(&["pay.Ana"], Span(0));
    let happens =
        |fact| trace.records.iter().any(|it| it.time >= sequel.start() && has_fact(it, fact));
    // The crash of chapter 3 waits for the service's first message, so it may still be to come.
    let has_new_fault = trace.fault_intervals.len() > sequel.trace.fault_intervals.len();
    let got = match ["pays", "charged", "confirmed", "ships"].map(happens) {
        [false, ..] => "Cannot start",
        [_, false, false, _] => "No charge, no reply",
        [_, true, ..] if has_new_fault => "Gets through",
        [_, _, false, false] => "Only charged",
        [_, _, false, true] => "Shipped, no reply",
        [_, _, true, false] => "Paid, not shipped",
        [_, _, true, true] => "Gets through",
    };
    if sequel.row.cell_text == got { Ok(()) } else { Err(got.to_string()) }
}
