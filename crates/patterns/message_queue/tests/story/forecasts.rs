//! Tests the row about new orders by placing two for each customer.

use super::count;
use sim::Span;
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "new-orders", check: new_orders }];

fn new_orders(sequel: &Sequel) -> Result<(), String> {
    let trace = sequel.with(&["rush.S.6"], Span(0));
    let added = |fact| count(&trace.records, fact) - count(&sequel.trace.records, fact);
    let [placed, stored, shipped] = ["ordered", "appended", "shipped"].map(added);
    let is_true = match sequel.row.cell_text.as_str() {
        "Would ship" => placed == 6 && shipped >= placed,
        "Would pile up" => shipped < placed,
        "Would partly pile up" => (1..placed).contains(&shipped),
        "Would wait" | "Would not ship" => (placed, stored, shipped) == (6, 0, 0),
        "Cannot be placed" => placed == 0,
        _ => false,
    };
    if is_true {
        Ok(())
    } else {
        Err(format!("{placed} placed, {stored} stored, {shipped} shipped"))
    }
}
