//! Tests the row about the next car by ordering that car.

use sim::Span;
use testing::stories::{Forecast, Sequel};
use testing::times_of;

pub const ALL: &[Forecast] = &[Forecast { key: "next-car", check }];

fn check(sequel: &Sequel) -> Result<(), String> {
    let is_painted_after = |faults: &[&str]| {
        let interventions = [faults, &["order.M.gold.2", "order.T.purple.2"]].concat();
        let later = sequel.with(&interventions, Span::seconds(3));
        times_of(&later, "painted").len() == times_of(sequel.trace, "painted").len() + 2
    };
    let cell = if !is_painted_after(&[]) {
        "Cannot be finished"
    } else if ["crash.A", "crash.B", "crash.C"].into_iter().all(|it| is_painted_after(&[it])) {
        "Can be painted"
    } else {
        "No acceptor to spare"
    };
    if cell == sequel.row.cell_text { Ok(()) } else { Err(cell.to_string()) }
}
