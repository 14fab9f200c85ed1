//! Compares the scoreboard of this pattern with its trace.

use super::board::Board;
use std::collections::BTreeMap;

pub(super) fn check(board: &Board<'_>) {
    board.assert_count("ballots", board.facts("started"));

    // A robot paints when it gets a reply such as "Accepted 3 for car 2 (gold)".
    let trace = board.trace;
    let mut cars: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for record in &trace.records[..=board.event as usize] {
        if record.notes.iter().any(|note| note.fact_id == "painted") {
            let reply = &trace.messages[record.message.expect("a reply") as usize];
            let (ballot, color) = reply.label.split_once(" (").expect("a color");
            let car = ballot.split_once(" for car ").map_or("1", |(_, car)| car);
            cars.entry(car).or_default().push(color);
        }
    }
    let painted = cars.values().filter(|halves| halves.len() == 2);
    board.assert_count("finished", painted.clone().filter(|it| it[0] == it[1]).count());
    board.assert_count("ruined", painted.filter(|it| it[0] != it[1]).count());
}
