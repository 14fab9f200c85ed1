//! The tests of the version vector pattern, and the helpers that they share.

mod algorithm;
mod captions;
mod checker;
mod claims;
mod stock_counts;
#[cfg(not(target_arch = "wasm32"))]
mod data_types;
mod negative_stock;
mod dot_ranges;
mod dvvset;
mod oracle;
mod published;
mod free_play;
mod story;
mod broken_rules;
mod story_oracles;
mod sweep_results;
mod verdicts;

use super::VersionVectors;
use crate::checks::stock_counts::ExpectedStock;
use crate::engine::message::{Comparison, Note, StoredWrite};
use crate::engine::record::Tag;
use crate::engine::vectors::CausalOrder;
use crate::engine::version::parse_dot;
use crate::text::cards::wording::HAS_READ;
use lesson::run::Trace;
use sim::{Dot, NodeId};
use testing::{experiment, notes};

testing::use_library!(version_vector);

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

fn run(query: &str) -> Trace {
    testing::run::<VersionVectors>(query)
}

/// Returns the link query of the experiment with the given id.
fn link(id: &str) -> &'static str {
    experiment::<VersionVectors>(id)
}

fn means<const N: usize>(query: &str, names: [&str; N], seeds: u64) -> [f64; N] {
    testing::means::<VersionVectors, N>(query, names, seeds)
}

/// Returns an `ExpectedStock` of `stock` items, for a run in which nobody counts the shelves.
fn expected_stock(stock: i64) -> ExpectedStock {
    ExpectedStock { stock, count: None, missed: Vec::new() }
}

/// Parses a dot such as "A.2".
fn dot(name: &str) -> Dot {
    parse_dot(name).expect("a name like A.2")
}

/// Returns the stock that each warehouse shows at the end.
fn shown(trace: &Trace) -> Vec<String> {
    stocks(trace, trace.last())
}

fn stocks(trace: &Trace, at: u32) -> Vec<String> {
    let cards = trace.state_queries().cards(at).into_iter();
    let stock = |line: String| {
        let stock = line.strip_prefix("stock ").unwrap_or(&line);
        stock.split(", ").next().unwrap_or_default().to_string()
    };
    let warehouses = cards.filter(|card| !card.line.starts_with(HAS_READ));
    warehouses.map(|card| stock(card.line)).collect()
}

/// Returns the versions that warehouse `who` holds after event `at`.
fn versions(trace: &Trace, who: NodeId, at: u32) -> Vec<String> {
    let rows = trace.state_queries().cards(at).swap_remove(who.index()).rows;
    let names = rows.iter().filter_map(|row| row.name.strip_prefix("version "));
    names.map(str::to_string).collect()
}

/// Returns the indexes of the events that have a note with the id `fact`, in order.
fn events(trace: &Trace, fact: &str) -> Vec<u32> {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    (0..=trace.last()).filter(has_fact).collect()
}

/// Returns the narration of the story part with the given id.
#[track_caller]
fn narration<'t>(trace: &'t Trace, id: &str) -> &'t str {
    let part = trace.parts.iter().find(|part| part.name == id && part.trigger_event.is_some());
    &part.unwrap_or_else(|| panic!("“{id}” is not narrated")).text
}

/// Returns the writes that were stored in the run.
fn stored_writes(query: &str) -> Vec<StoredWrite> {
    let all = notes::<VersionVectors>(query).into_iter();
    let writes = all.filter_map(|(_, _, note)| match note {
        Note::Booked(write) => Some(write),
        _ => None,
    });
    writes.collect()
}

/// A comparison of records: (receiver, local vector, received vector, result).
type ComparisonRow = (NodeId, String, String, CausalOrder);

fn comparisons(query: &str) -> Vec<ComparisonRow> {
    let all = notes::<VersionVectors>(query).into_iter();
    let tag = |tag: Option<Tag>| tag.map_or(String::new(), |tag| tag.to_string());
    let compared = all.filter_map(|(_, who, note)| match note {
        Note::Compared(Comparison { mine, theirs, found, .. }) => {
            Some((who, tag(mine), tag(theirs), found))
        }
        _ => None,
    });
    compared.collect()
}

fn comparison_row(who: NodeId, local: &str, received: &str, order: CausalOrder) -> ComparisonRow {
    (who, local.to_string(), received.to_string(), order)
}
