//! Tests the row about further alerts by raising one at each sensor.

use super::has_note;
use sim::Span;
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "alerts", check: alerts }];

#[derive(Copy, Clone, Debug, PartialEq)]
enum Fate {
    Confirmed,
    Unconfirmed,
    NoEffect,
}

fn alerts(sequel: &Sequel) -> Result<(), String> {
    use Fate::*;
    let raised = ["S1", "S2"].map(|sensor| raise(sequel, sensor));
    let fates = raised.map(|(fate, _)| fate);
    let blocked = fates.map(|fate| fate == NoEffect);
    let is_true = match sequel.row.cell_text.as_str() {
        "Get through" => fates == [Confirmed; 2],
        "Work, unconfirmed" => blocked == [false; 2] && fates.contains(&Unconfirmed),
        "Not from Sensor 1" => blocked == [true, false],
        "Not from Sensor 2" => blocked == [false, true],
        "Not from 2 sensors" => blocked == [true; 2],
        "Wait for a leader" => raised.iter().all(|(fate, wins)| *fate == NoEffect || *wins > 0),
        _ => false,
    };
    if is_true { Ok(()) } else { Err(format!("{raised:?}")) }
}

/// Returns the fate of another alert, and the number of elections that are won meanwhile.
fn raise(sequel: &Sequel, sensor: &str) -> (Fate, usize) {
    let trace = sequel.with(&[&format!("alert.{sensor}")], Span(0));
    let later = trace.records.iter().skip_while(|it| it.time < sequel.start());
    let wins = later.clone().filter(|it| has_note(it, "leads", "")).count();
    let mut course = later.skip_while(|it| !has_note(it, "sends-alert", ""));
    if !course.any(|it| has_note(it, "applies", "ALERT")) {
        return (Fate::NoEffect, wins);
    }
    let is_confirmed = course.any(|it| has_note(it, "alert-answered", ""));
    (if is_confirmed { Fate::Confirmed } else { Fate::Unconfirmed }, wins)
}
