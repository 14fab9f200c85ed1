//! Tests the rows about later trades and changes by making those requests at every node.

use sim::Span;
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[
    Forecast { key: "trading", check: trading },
    Forecast { key: "saving", check: saving },
    Forecast { key: "holder", check: holder },
];

/// Counts the notes of this `fact` that follow `requests`.
fn count(sequel: &Sequel, requests: &[&str], fact: &str) -> usize {
    let trace = sequel.with(requests, Span(1));
    let later = trace.records.iter().filter(|it| it.time >= sequel.start());
    later.flat_map(|it| &it.notes).filter(|note| note.fact_id == fact).count()
}

fn saved_changes(sequel: &Sequel) -> usize {
    count(sequel, &["update.A.71", "update.B.72"], "accepts")
}

fn trading(sequel: &Sequel) -> Result<(), String> {
    let trades = count(sequel, &["read.T1.A", "read.T1.B", "read.T2.A", "read.T2.B"], "trades");
    let cell = format!("On {trades} of 4 routes");
    if sequel.row.cell_text == cell { Ok(()) } else { Err(cell) }
}

fn saving(sequel: &Sequel) -> Result<(), String> {
    let cell = format!("At {} of 2 nodes", saved_changes(sequel));
    if sequel.row.cell_text == cell { Ok(()) } else { Err(cell) }
}

fn holder(sequel: &Sequel) -> Result<(), String> {
    let can_write = matches!(sequel.row.cell_text.as_str(), "Node A" | "Node B");
    let saved = saved_changes(sequel);
    if saved == usize::from(can_write) { Ok(()) } else { Err(format!("{saved} changes are saved")) }
}
