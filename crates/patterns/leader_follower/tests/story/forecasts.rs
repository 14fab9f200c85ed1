//! Tests the rows about further saves and the followers by letting each user save once more.

use lesson::run::Trace;
use sim::{NodeId, Span};
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] =
    &[Forecast { key: "saving", check: saves }, Forecast { key: "sync", check: followers }];

#[derive(Copy, Clone, Debug, PartialEq)]
enum Fate {
    Confirmed,
    Unconfirmed,
    NoEffect,
}

fn saves(sequel: &Sequel) -> Result<(), String> {
    use Fate::*;
    let fates = ["Ana", "Ben"].map(|user| save(sequel, user).0);
    let is_true = match sequel.row.cell_text.as_str() {
        "Possible" => fates == [Confirmed; 2],
        "Not possible" => fates == [NoEffect; 2],
        "Only for Ana" => fates == [Confirmed, NoEffect],
        "Only for Ben" => fates == [NoEffect, Confirmed],
        "Ana’s unconfirmed" => fates == [Unconfirmed, Confirmed],
        "Ben’s unconfirmed" => fates == [Confirmed, Unconfirmed],
        "Not confirmed" => fates.contains(&Unconfirmed) && !fates.contains(&Confirmed),
        "Ana’s goes astray" => fates[0] == NoEffect,
        "Ben’s goes astray" => fates[1] == NoEffect,
        _ => false,
    };
    if is_true { Ok(()) } else { Err(format!("{fates:?}")) }
}

/// Counts the copies of each save that reaches the leader.
fn followers(sequel: &Sequel) -> Result<(), String> {
    for (fate, copies) in ["Ana", "Ben"].map(|user| save(sequel, user)) {
        if fate != Fate::NoEffect && !sequel.row.cell_text.starts_with(&format!("{copies} of")) {
            return Err(format!("{copies} copies"));
        }
    }
    Ok(())
}

/// Returns the fate of a save at the latest leader, and the number of followers that get it.
fn save(sequel: &Sequel, user: &str) -> (Fate, usize) {
    // The reload keeps the run going while lost copies are resent.
    let trace = sequel.with(&[&format!("save.{user}.pine"), "reload.Ben.A"], Span::seconds(5));
    let leader = authors(sequel.trace, "leads", "").pop().or(trace.node_by_code("A"));
    if authors(&trace, "appends", "Pine").pop() != leader {
        return (Fate::NoEffect, 0);
    }
    let is_confirmed = !authors(&trace, "confirmed", "Pine").is_empty();
    let fate = if is_confirmed { Fate::Confirmed } else { Fate::Unconfirmed };
    (fate, authors(&trace, "applies", "Pine").len())
}

fn authors(trace: &Trace, fact: &str, text: &str) -> Vec<NodeId> {
    let notes = trace.records.iter().flat_map(|record| &record.notes);
    notes.filter(|it| it.fact_id == fact && it.text.contains(text)).map(|it| it.node).collect()
}
