//! Measures **Break it** in the page: the time from the click to the first failing run, and the
//! frames that are missed during a search.

use e2e::Page;

use crate::page::{numbers, open_tab, percent_missed, percentile_95, start};
use crate::table::{Row, Table, catch_panic};

const BUTTON: &str = "[data-test=risk] [data-test=break-it]";

/// Settings that give up a guarantee. Each is searched with the seeds 1 to `SEEDS`.
const UNSAFE: [&str; 5] = [
    "quorum?w=2",
    "quorum?n=7&r=3&w=4",
    "vector-clock?merge=last-writer-wins",
    "lease?fencing=off",
    "idempotency?keys=off",
];
const SEEDS: u32 = 3;

pub fn measure(table: &Table) {
    let page = match catch_panic(start) {
        Ok(page) => page,
        Err(reason) => return table.add(&Row::missing("Break it", reason)),
    };
    table.measure("time to a failing run", || Ok(time_to_failure(&page).into()));
    table.measure("frames during a search", || Ok(vec![missed_frames(&page)]));
}

/// Includes starting the worker and loading its code.
fn time_to_failure(page: &Page) -> [Row; 2] {
    let mut times = Vec::new();
    for (link, seed) in UNSAFE.iter().flat_map(|link| (1..=SEEDS).map(move |seed| (link, seed))) {
        eprintln!("Break it, {link}, seed {seed}");
        page.visit(&format!("#/{link}&seed={seed}"));
        page.wait_for(BUTTON);
        times.extend(page.exec(&format!("return watch.breakIt('{BUTTON}')")).as_f64());
    }
    let p95 = vec![percentile_95(&times)];
    [
        Row::new("Break it, click to the first failing run", "ms", times),
        Row::new("Break it, click to the first failing run: p95", "ms", p95),
    ]
}

/// Raft is safe with an additional node, so the search uses all its runs.
fn missed_frames(page: &Page) -> Row {
    page.visit("#/raft?at=20");
    page.click("[data-test='key-nodes+1']");
    open_tab(page, "guarantees");
    page.click("[data-test=promised] [data-test=break-it]");
    page.wait_text("[data-test=guarantees]", "with random faults:");
    let missed = percent_missed(&numbers(&page.exec("return watch.gaps(3000)")));
    Row::new("Break it, frames missed during a search", "%", vec![missed]).at_most(0.0)
}
