//! Tests the number of usable carts by viewing each of them.

use lesson::link::Link;
use sim::Span;
use testing::stories::{Forecast, Sequel};

pub const ALL: &[Forecast] = &[Forecast { key: "carts", check }];

const GAP: Span = Span::ms(250);
/// Number of rounds in which the app server may learn the new map, before the one that counts.
const EARLY_ROUNDS: usize = 3;

fn check(sequel: &Sequel) -> Result<(), String> {
    let views = views(sequel.link);
    let round: Vec<&str> = views.iter().map(String::as_str).collect();
    let later = sequel.with(&round.repeat(EARLY_ROUNDS + 1), GAP);
    let start = sequel.start().after(GAP.times((EARLY_ROUNDS * round.len()) as u64));
    let notes = later.records.iter().filter(|it| it.time >= start).flat_map(|it| &it.notes);
    let full = notes.filter(|note| note.fact_id == "answered" && note.text.contains("sees “book"));
    let cell = format!("{} of {}", full.count(), round.len());
    if cell == sequel.row.cell_text { Ok(()) } else { Err(cell) }
}

/// Returns a view of each cart, as even traffic asks for them.
fn views(link: &Link) -> Vec<String> {
    let trace = crate::run(&format!("traffic=6&nodes={}", link.param("nodes").unwrap_or("3")));
    let carts = trace.messages.iter().filter_map(|it| it.label.strip_prefix("Get cart "));
    carts.filter_map(|it| it.split(' ').next()).map(|cart| format!("view.R.{cart}")).collect()
}
