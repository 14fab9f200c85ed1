//! The phrases and highlights that several chapters share.

use super::Run;
use super::facts::Resolution;
use crate::Resolve;
use crate::engine::algorithm::Line;
use crate::engine::version::{letter, number, warehouse};
use crate::text::names::warehouses;
use lesson::draw::Color;
use lesson::kit::words::number_in_words;
use lesson::telling::{ToldPart, intern_all};
use sim::NodeId;
use std::fmt::Display;

pub(super) const AT_A: &[&str] = &["warehouse-A"];
pub(super) const AT_B: &[&str] = &["warehouse-B"];
pub(super) const INSET: &[&str] = &["inset"];

/// Returns the key of a warehouse in the scene.
pub(super) fn key(id: NodeId) -> String {
    format!("warehouse-{}", letter(id))
}

pub(super) fn every_warehouse(run: &Run) -> &'static [&'static str] {
    intern_all(run.settings.ids().map(key))
}

/// Names warehouses. A single one is a marked word.
pub(super) fn named(ids: &[NodeId]) -> String {
    match ids {
        [only] => format!("[[{}]]", warehouse(*only)),
        _ => warehouses(ids),
    }
}

/// Names the warehouses besides A.
pub(super) fn the_others(run: &Run) -> String {
    match run.settings.warehouses {
        2 => "Warehouse B".to_string(),
        count => format!("the other {}", number_in_words(usize::from(count) - 1)),
    }
}

/// Formats a vector or a timestamp so that it stays on one line.
pub(super) fn unbroken(tag: &dyn Display) -> String {
    tag.to_string().replace(' ', "\u{a0}")
}

/// Returns a correct stock as a marked word of `part`.
pub(super) fn correct(part: &mut ToldPart, stock: i64) -> String {
    part.color_word(number(stock), Color::Answer);
    format!("[[{}]]", number(stock))
}

/// Names the reader's change that has replaced the vectors with timestamps.
pub(super) fn with_timestamps(run: &Run) -> &'static str {
    if run.settings.off.intersects(Line::KeepBoth.into()) {
        "With the rule switched off"
    } else {
        "With “Versions by” set to Timestamp"
    }
}

pub(super) fn with_opening_stock(run: &Run) -> String {
    format!("With “Opening stock” set to {}", run.settings.opening)
}

/// Says that B cannot ship the 40 items of the first two chapters.
pub(super) fn rejection(run: &Run) -> String {
    let setting = with_opening_stock(run);
    format!("{setting}, [[Warehouse B]] has to reject an order for 40, so it writes nothing.")
}

/// Returns a clause that says what `who` does with siblings, and which setting decides that.
pub(super) fn resolves(run: &Run, who: &str) -> String {
    let (setting, action) = match Resolution::of(run) {
        Resolution::Chosen(Resolve::MergeMovements) => {
            return format!("{who} merges the [[siblings]]");
        }
        Resolution::Chosen(Resolve::Priority) => ("“Prefer A, then B”", "uses only A's version"),
        Resolution::Chosen(Resolve::KeepHighest) => {
            ("“Keep the highest”", "takes the highest stock")
        }
        Resolution::Chosen(Resolve::KeepSiblings) => ("“Ask a person”", "waits for a decision"),
        Resolution::AddsStocks => ("switched off", "adds up the two stocks"),
        Resolution::PrefersOwn => ("switched off", "favors its own writes"),
    };
    format!("With the rule {setting}, {who} {action}")
}
