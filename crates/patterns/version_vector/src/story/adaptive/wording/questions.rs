//! The story's prediction questions, their answers, and the reasons for the right answer.

use crate::checks::stock_counts::ExpectedStock;
use crate::engine::message::{CompareBy, Comparison, Read, RecordSummary, ShownStock, StoredWrite};
use crate::engine::record::Tag;
use crate::engine::vectors::CausalOrder;
use crate::engine::version::{Writer, dotted, warehouse};
use crate::text::names::{describe_correct_stock, short_list, tag_label};
use sim::{Dot, NodeId};

pub(crate) fn comparison(writes: [Dot; 2]) -> String {
    let [a, b] = writes.map(dotted);
    format!(
        "One record has write {a}, and another has {b}. What will a warehouse find when they meet?"
    )
}

pub(crate) const ONE_IS_NEWER: &str = "One is newer and replaces the other";
pub(crate) const A_CONFLICT: &str = "A conflict: neither is newer";
pub(crate) const THE_LATER_TIME: &str = "The one with the later time wins";
pub(crate) const LOOK_EQUAL: &str = "They look the same";

/// Explains the result of comparing two records that each have a write which the other lacks.
pub(crate) fn compared(
    who: NodeId,
    Comparison { by, found, mine, theirs, .. }: &Comparison,
) -> String {
    let (who, mine, theirs) =
        (warehouse(who), tag_label(mine.as_ref()), tag_label(theirs.as_ref()));
    match (by, found) {
        (CompareBy::Time, _) => format!(
            "{who} compares only the timestamps, {theirs} and {mine}. They cannot show that each \
             record has a write that the other lacks."
        ),
        (CompareBy::Sum, _) => format!(
            "{who} compares only the sums of {theirs} and {mine}. A sum cannot show that each \
             record has a write that the other lacks."
        ),
        (CompareBy::Vector, CausalOrder::Concurrent) => format!(
            "{who} compares {theirs} and {mine} entry by entry. Each is larger in some entry, so \
             neither includes the other."
        ),
        (CompareBy::Vector, _) => format!(
            "Each record has a write that the other lacks. But {theirs} and {mine} do not show \
             that, so {who} finds no conflict."
        ),
    }
}

pub(crate) fn movements(who: NodeId) -> String {
    format!(
        "When this record reaches {}, will the stock there count the movements of both records?",
        warehouse(who)
    )
}

pub(crate) const ALL_ONCE: &str = "Yes, each of them once";
pub(crate) const NOT_ALL_OR_TWICE: &str = "No, one is missing or counts twice";
pub(crate) const NONE_YET: &str = "Not before a person decides";

/// Explains the stock after two conflicting records have met.
pub(crate) fn stock(who: NodeId, held: &RecordSummary, expected: &ExpectedStock) -> String {
    let (who, shows, right) = (warehouse(who), &held.shows, describe_correct_stock(expected));
    let versions = short_list(&held.dots);
    match (shows, held.dots.len()) {
        (ShownStock::Open(_), _) => {
            format!("{who} keeps {versions}, but no rule works out one stock from them.")
        }
        (ShownStock::One(stock), _) if *stock == expected.stock => {
            format!("{who} keeps {versions} and shows {shows}, which counts each movement once.")
        }
        (_, 1) => format!("{who} keeps only {versions} and shows {shows}, but {right}."),
        _ => format!("{who} keeps {versions}. Its rule for conflicts gives {shows}, but {right}."),
    }
}

pub(crate) const NEXT_WRITE: &str =
    "The record holds several versions. What will the next write do to them?";
pub(crate) const REPLACES_ALL: &str = "Replace them all";
pub(crate) const ONE_MORE: &str = "Become one more version";
pub(crate) const REPLACES_SOME: &str = "Replace some of them";

/// Explains which siblings a write has replaced.
pub(crate) fn written(StoredWrite { dot, read, gone, .. }: &StoredWrite) -> String {
    let (dot, replaced) = (dotted(*dot), short_list(gone));
    match (read, gone.is_empty()) {
        (Read::Nothing, true) => {
            format!("{dot} does not say what its author had read, so it replaces no version.")
        }
        (Read::Nothing, false) => format!(
            "{dot} does not say what its author had read. It still counts as newer than \
             {replaced}."
        ),
        (_, true) => format!("{dot} counts as newer than none of the versions, so they all stay."),
        (_, false) => format!(
            "A write replaces every version that it includes. {dot} counts as including {replaced}."
        ),
    }
}

pub(crate) fn which_write([a, b]: [Writer; 2]) -> String {
    format!("If {a} and {b} write through the same warehouse, which write will it keep?")
}

pub(crate) const BOTH: &str = "Both";
pub(crate) const THE_LATER: &str = "Only the later one";
pub(crate) const THE_EARLIER: &str = "Only the earlier one";

/// Explains which of two concurrent writes survive. `kept` has the fate of each, in order.
pub(crate) fn kept(first: Dot, second: &StoredWrite, kept: [bool; 2]) -> String {
    let (first, by, dot) = (dotted(first), second.by, dotted(second.dot));
    let fate = match (kept, &second.tag) {
        ([true, true], _) => format!("{dot} does not count as including it, so both stay"),
        ([true, false], _) => format!("But the record has a later time, so {dot} is dropped"),
        (_, Some(Tag::Time(_))) => "But only the version with the latest time stays".to_string(),
        _ => format!("But {dot} counts as including it, so {first} is gone"),
    };
    format!("{by} had not read {first} when writing {dot}. {fate}.")
}
