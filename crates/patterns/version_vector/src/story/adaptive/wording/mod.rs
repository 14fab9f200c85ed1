//! The story's text for runs outside the three chapters, such as experiments. Each story part has a
//! title and a narration. Some also have a hint on how to trigger them. The chapters have their own
//! text.
//!
//! A *movement* is a delivery or a shipment. A *dot*, such as A.1, names a write and the version
//! that it creates. *Siblings* are conflicting versions that a record holds side by side.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::checks::stock_counts::ExpectedStock;
use crate::engine::message::{
    CompareBy, Comparison, Read, RecordSummary, ShownStock, StoredWrite, WriteKind,
};
use crate::engine::record::{Record, Tag};
use crate::engine::version::{
    Vector, Version, Writer, dots, dotted, number, signed, versions, warehouse,
};
use crate::text::names::{
    counted_twice, describe_correct_stock, describe_movement, items, letters, shipment, short_list,
    tag_label, vector_suffix, warehouses,
};
use crate::{Scheme, VersionVectors};
use lesson::kit::words::english_list;
use lesson::{Phrase, phrase};
use sim::{Dot, NodeId, Span};

// Story parts: a title, and a hint on how to trigger the part. A part without a hint is listed only
// in runs in which it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("record", "Every warehouse has the same record", ""),
    phrase("write", "A warehouse changes the stock", "Ask a warehouse to receive or ship items."),
    phrase(
        "builds-on",
        "A write builds on an earlier one",
        "It takes two writes, and the author of the second had read the first.",
    ),
    phrase(
        "apart",
        "Two warehouses write separately",
        "It takes writes at two warehouses before either has heard of the other's.",
    ),
    phrase("sends", "A warehouse sends its record", "Ask a warehouse to sync."),
    phrase(
        "conflict",
        "Two records are compared",
        "It takes two records that each count a write the other lacks.",
    ),
    phrase("beside", "A write becomes a sibling", ""),
    phrase("blind", "A write without a context", ""),
    phrase(
        "stock",
        "The stock is worked out",
        "It takes a warehouse that holds several versions of the record.",
    ),
    phrase("lost", "A write is lost", ""),
    phrase("wrong-stock", "The stock is wrong", ""),
    phrase(
        "by-hand",
        "A person decides",
        "Ask a warehouse to merge versions in conflict, or to enter a count.",
    ),
    phrase(
        "newer",
        "A newer record arrives",
        "It takes a record that includes everything its receiver had, and more.",
    ),
    phrase(
        "agree",
        "All warehouses hold the same record",
        "It takes a sync after which all records are the same.",
    ),
    phrase(
        "replaces-all",
        "The next write",
        "It takes a write that replaces several versions at once.",
    ),
    phrase("known", "A record arrives again", ""),
    phrase("clerk-reads", "A clerk reads the record", ""),
    phrase("two-clerks", "Two clerks read the same record", ""),
    phrase("split", "A network partition", "Draw a line across the stage to split the network."),
    phrase("restart", "A warehouse restarts", "Crash a warehouse and restart it."),
    phrase(
        "rejected",
        "A shipment is rejected",
        "Ask a warehouse to ship more items than it knows of.",
    ),
    phrase("oversold", "More is shipped than there was", ""),
    phrase("pruned", "A vector is pruned", ""),
    phrase("false-conflict", "A false conflict", ""),
];

/// Lists up to six movements, such as "+20, +10 and −40". For more, returns only their number.
fn list_movements(movements: &[i64]) -> String {
    match movements.len() {
        0..=6 => english_list(&movements.iter().copied().map(signed).collect::<Vec<String>>()),
        more => format!("{more} in all"),
    }
}

/// Lists up to three versions, such as "130 at [2, 0, 0] and 60 at [0, 1, 0]". For more, returns
/// their number and the record's vector.
fn list_versions(record: &Record) -> String {
    let all = record.versions();
    let one = |version: &&Version| {
        let stock = number(version.value.stock);
        format!("{stock} at {}", tag_label(record.tag(version.dot).as_ref()))
    };
    match all.len() {
        0 => "the opening stock".to_string(),
        1..=3 => english_list(&all.iter().map(one).collect::<Vec<String>>()),
        many => format!("{}{}", versions(many), vector_suffix(&record.context())),
    }
}

pub(crate) fn record(lesson: &VersionVectors, vector: &Vector) -> String {
    let VersionVectors { warehouses, opening, scheme, .. } = lesson;
    let (last, stock) = (letters(&[NodeId(warehouses - 1)]), items(*opening));
    let to = if *warehouses == 2 { "and" } else { "to" };
    let how = match scheme {
        Scheme::VersionVector => format!(
            "The record has a version vector, which counts the writes made at each warehouse. It \
             is still {vector} everywhere."
        ),
        Scheme::Dotted => format!(
            "A version vector, still {vector} everywhere, counts the writes made at each \
             warehouse. Each version is named after its write by a dot, such as A.1."
        ),
        Scheme::LastWriterWins => "Each version carries the time on the clock of its warehouse. \
                                   Only that time tells which version is newer."
            .to_string(),
    };
    format!(
        "Warehouses A {to} {last} share a stock of {stock}, and each keeps a record of that total. \
         {how}"
    )
}

pub(crate) fn write(at: NodeId, stored: &StoredWrite, delta: i64) -> String {
    let StoredWrite { by, dot, tag, held, .. } = stored;
    let (location, moved) = (warehouse(at), describe_movement(delta));
    let through = match by {
        Writer::Warehouse(_) => String::new(),
        Writer::Clerk(_) => format!(" through {location}"),
    };
    let how = match tag {
        Some(Tag::Time(time)) => format!("It carries the time on the clock there, {time}"),
        Some(_) => {
            format!("{location} counts it in its own entry of the vector, now {}", held.vector)
        }
        None => "The record already has a later time, so the write is dropped at once".to_string(),
    };
    format!(
        "{by} {moved}{through} without asking the other warehouses. This write is called {}. \
         {how}, and the stock there is {}.",
        dotted(*dot),
        held.shows
    )
}

/// The reason why a write replaces the version that its author had read.
#[derive(Copy, Clone, Debug)]
pub(crate) enum ReplaceReason<'v> {
    /// The write has this vector, which covers the older version's vector.
    Vector(&'v Vector),
    /// The write's causal context covers the older version.
    Context,
    /// The write has a later timestamp.
    Time,
}

/// Describes how the write `new` replaces the write `old`. `kept_delta` is the change in stock that
/// `old` recorded. It is `None` unless the new version's stock includes that change.
pub(crate) fn builds_on(
    by: Writer,
    (old, new): (Dot, Dot),
    how: ReplaceReason<'_>,
    kept_delta: Option<i64>,
) -> String {
    let (old, new) = (dotted(old), dotted(new));
    let how = match how {
        ReplaceReason::Vector(vector) => format!(
            "The new vector, {vector}, includes that of {old}, so the new version replaces the old \
             one without a conflict."
        ),
        ReplaceReason::Context => {
            "The write says what was read, so it replaces that version without a conflict."
                .to_string()
        }
        ReplaceReason::Time => {
            "The new version has the later time, so it replaces the old one.".to_string()
        }
    };
    let kept_delta = kept_delta.map_or(String::new(), |delta| {
        format!(" Its stock still includes the {} of {old}.", signed(delta))
    });
    format!("{by} had read {old} before making the new write, {new}. {how}{kept_delta}")
}

pub(crate) fn diverged(
    (a, record_a): (NodeId, &RecordSummary),
    (b, record_b): (NodeId, &RecordSummary),
) -> String {
    format!(
        "{} shows {}{}, and {} shows {}{}. Each knows of a write that the other has not heard of.",
        warehouse(a),
        record_a.shows,
        vector_suffix(&record_a.vector),
        warehouse(b),
        record_b.shows,
        vector_suffix(&record_b.vector)
    )
}

pub(crate) fn sends(who: NodeId, to: &[NodeId], record: &Record) -> String {
    format!("{} sends its record to {}: {}.", warehouse(who), warehouses(to), list_versions(record))
}

/// Describes a detected conflict. `record` is the record of `who` after the merge.
pub(crate) fn conflict(who: NodeId, comparison: &Comparison, record: &Record) -> String {
    let Comparison { mine, theirs, held, .. } = comparison;
    let (who, mine, theirs) =
        (warehouse(who), tag_label(mine.as_ref()), tag_label(theirs.as_ref()));
    let stays = match held.dots.len() {
        1 => "is left with one version",
        2 => "keeps both as siblings",
        _ => "keeps all as siblings",
    };
    format!(
        "{theirs} arrives at {who}, which has {mine}. Each counts a write that the other lacks, so \
         neither is newer: this is a conflict. It {stays}: {}.",
        list_versions(record)
    )
}

/// The way in which conflicting versions are resolved into a stock.
#[derive(Clone, Debug)]
pub(crate) enum Resolution {
    /// Apply each of these movements once.
    Merges(Vec<i64>),
    /// Take the version of the highest-priority warehouse.
    ByPriority,
    /// Take the highest stock.
    TakesHighest,
    /// Wait for manual resolution.
    Waits,
    /// Add up the stocks. This happens only if the rule `movements-once` is off.
    AddsStocks,
    /// Prefer the warehouse's own version. This happens only if the rule `same-for-all` is off.
    PrefersItsOwn,
}

pub(crate) fn stock(
    who: NodeId,
    stocks: &[i64],
    how: Resolution,
    shows: &ShownStock,
    opening: i64,
    vector: &Vector,
) -> String {
    let (who, opening) = (warehouse(who), number(opening));
    let all = match stocks.len() {
        2.. if stocks.iter().all(|stock| *stock == stocks[0]) => {
            format!("{} that each show {}", versions(stocks.len()), number(stocks[0]))
        }
        0..=4 => english_list(&stocks.iter().copied().map(number).collect::<Vec<String>>()),
        many => format!("the stocks of {}", versions(many)),
    };
    match how {
        Resolution::Merges(movements) => format!(
            "{who} does not add up {all}, because each includes the opening stock. It starts from \
             {opening} and applies every movement once: {}. That makes {shows}, at {vector}.",
            list_movements(&movements)
        ),
        Resolution::ByPriority => format!(
            "{who} has {all} to choose from. It shows {shows}, because the version of the first \
             warehouse has priority. Movements that are only in the others do not count."
        ),
        Resolution::TakesHighest => format!(
            "{who} has {all} to choose from. It shows {shows}, because the highest stock wins. \
             Movements that are only in the others do not count."
        ),
        Resolution::Waits => format!(
            "No rule chooses between {all}. {who} keeps every version until a person picks one, \
             merges them, or counts the shelves."
        ),
        Resolution::AddsStocks => format!(
            "{who} adds {all} and shows {shows}. But each of them includes the opening stock of \
             {opening}."
        ),
        Resolution::PrefersItsOwn => format!(
            "{who} has {all} to choose from and prefers a version of its own. It shows {shows}, \
             but another warehouse with the same versions may show something else."
        ),
    }
}

/// The cause of a lost update. A write is lost if it disappears from the record although no author
/// of a surviving version had read it.
#[derive(Copy, Clone, Debug)]
pub(crate) enum LossCause {
    /// The surviving version has a later timestamp.
    LaterTime,
    /// A write replaced all versions. This happens only if the rule `replace-what-was-read` is off.
    ReplacedAll,
    /// In a sync, the lost write's vector did not have a larger sum than the surviving version's.
    /// Vectors are compared by their sums only if the rule `by-entry` is off.
    SmallerSum,
    /// A surviving vector seems to include the lost write, because it counts a later write at the
    /// same warehouse.
    SameEntry,
    /// None of the above: a surviving vector only appears to include the lost write.
    SeemsIncluded,
}

pub(crate) fn namesake_lost(who: NodeId, dot: Dot) -> String {
    format!(
        "{} has used the number {} again after a restart. The vectors cannot tell those writes \
         apart, so {} drops one although it was confirmed.",
        warehouse(dot.participant),
        dotted(dot),
        warehouse(who)
    )
}

pub(crate) fn write_lost(who: NodeId, dot: Dot, left: &[Dot], why: LossCause) -> String {
    let (lost, left_over) = (dotted(dot), dots(left));
    let why = match why {
        LossCause::LaterTime => format!("{left_over} counts as written later"),
        LossCause::ReplacedAll => "a write replaced everything that was there".to_string(),
        LossCause::SmallerSum => {
            "the sum of its vector is not larger than that of the other".to_string()
        }
        LossCause::SeemsIncluded => "another version seemed to include it".to_string(),
        LossCause::SameEntry => {
            format!(
                "the vector of {left_over} counts higher in the same entry and seems to include it"
            )
        }
    };
    let unread = match left {
        [one] => format!("The author of {} had not read {lost}", dotted(*one)),
        _ => format!("No author of {left_over} had read {lost}"),
    };
    format!("{lost} was confirmed, but {} does not keep it: {why}. {unread}.", warehouse(who))
}

pub(crate) fn wrong_stock(
    who: NodeId,
    movements: &[i64],
    opening: i64,
    expected: &ExpectedStock,
    shows: &ShownStock,
) -> String {
    if expected.count.is_some() {
        let (right, why) = (describe_correct_stock(expected), counted_twice(expected, shows));
        return format!(
            "{} has heard of every write and shows {shows}, but {right}{why}.",
            warehouse(who)
        );
    }
    format!(
        "{} has heard of every movement: {}. With the opening stock of {} that makes {}, but the \
         warehouse shows {shows}.",
        warehouse(who),
        list_movements(movements),
        number(opening),
        number(expected.stock)
    )
}

/// Describes a manual resolution or a stock count. Returns `None` for a movement.
pub(crate) fn manual_resolution(who: NodeId, stored: &StoredWrite) -> Option<String> {
    let StoredWrite { what, dot, gone, held, tag, .. } = stored;
    let how = match what {
        WriteKind::Movement(_) => return None,
        WriteKind::Picked(kept) => format!(
            "keeps {} and gives up the movements that are only in other versions",
            dotted(*kept)
        ),
        WriteKind::Merged => "merges the movements of all versions".to_string(),
        WriteKind::Counted(_) if tag.is_none() => {
            "has counted the shelves, but the count is dropped at once".to_string()
        }
        WriteKind::Counted(delta) => format!(
            "has counted the shelves, and the difference of {} is recorded as one more movement",
            signed(*delta)
        ),
    };
    let dot = dotted(*dot);
    let then = match (gone.is_empty(), held.dots.len()) {
        (false, 1) => format!("{dot} replaces {}, and the stock", dots(gone)),
        (_, 1) => "The stock".to_string(),
        (_, many) => format!("There are {} now, and the stock", versions(many)),
    };
    Some(format!("A person at {} {how}. {then} is {}.", warehouse(who), held.shows))
}

pub(crate) fn unseen_decision(other: Dot) -> String {
    format!(" This person has not heard of the decision at {}.", warehouse(other.participant))
}

pub(crate) const RIVAL_DECISIONS: &str = " So two independent decisions conflict again.";

pub(crate) fn newer(who: NodeId, comparison: &Comparison) -> String {
    let Comparison { by, mine, theirs, .. } = comparison;
    let (who, mine, theirs) =
        (warehouse(who), tag_label(mine.as_ref()), tag_label(theirs.as_ref()));
    match by {
        CompareBy::Vector => format!(
            "{theirs} includes everything that {who} had at {mine}, and more. {who} takes the new \
             record, and there is no conflict between the two."
        ),
        CompareBy::Time if theirs == mine => format!(
            "Both records were written at {mine}, so the later letter in the alphabet wins. {who} \
             takes the new record."
        ),
        CompareBy::Time => format!(
            "The record that arrives was written at {theirs}, and that of {who} at {mine}. The \
             later time wins, so {who} takes the new record."
        ),
        CompareBy::Sum => format!(
            "{theirs} has a larger sum than {mine} of {who}, so it counts as newer. {who} takes \
             the new record."
        ),
    }
}

/// Like `newer`, if a rule is off without which a vector does not show what a record includes.
pub(crate) fn looks_newer(who: NodeId, Comparison { mine, theirs, .. }: &Comparison) -> String {
    let (who, mine, theirs) =
        (warehouse(who), tag_label(mine.as_ref()), tag_label(theirs.as_ref()));
    format!("{theirs} looks newer than {mine} of {who}, so {who} takes the new record.")
}

pub(crate) fn nothing_new(who: NodeId, comparison: &Comparison) -> String {
    let Comparison { had, held, .. } = comparison;
    let then = if held.dots == *had {
        "so nothing changes".to_string()
    } else {
        format!("but it now holds {}", dots(&held.dots))
    };
    format!("{} already knows every write in this record, {then}.", warehouse(who))
}

/// Describes converged records. `is_same_stock` says whether all warehouses show the same stock.
/// `expected` is the correct stock, or `None` if a user has discarded siblings.
pub(crate) fn converged(
    warehouses: u16,
    held: &RecordSummary,
    is_same_stock: bool,
    expected: Option<&ExpectedStock>,
) -> String {
    let all = match warehouses {
        2 => "Both warehouses".to_string(),
        many => format!("All {many} warehouses"),
    };
    let shows = &held.shows;
    let stock = match (is_same_stock, shows.agreed(), expected) {
        (false, ..) => ", but they do not show the same stock".to_string(),
        (true, None, _) => format!(". The stock is {shows} until a person decides"),
        (true, Some(stock), Some(expected)) if stock != expected.stock => match expected.count {
            None => {
                format!(
                    " and show {shows}. But all movements together make {}",
                    number(expected.stock)
                )
            }
            Some(_) => format!(" and show {shows}. But {}", describe_correct_stock(expected)),
        },
        (true, Some(_), _) => format!(" and show {shows}"),
    };
    format!("{all} now hold {}{}{stock}.", short_list(&held.dots), vector_suffix(&held.vector))
}

/// Describes a write that replaces several siblings. `has_read` says whether its author had read
/// all of them.
pub(crate) fn replaces_all(stored: &StoredWrite, has_read: bool) -> String {
    let StoredWrite { by, gone, dot, held, read, .. } = stored;
    let all = if gone.len() == 2 { "both" } else { "them all" };
    let (dot, gone) = (dotted(*dot), short_list(gone));
    let why = match (read, has_read) {
        (Read::Nothing, _) => {
            format!("The write {dot} does not say what {by} had read, but it replaces {gone}")
        }
        (_, true) => {
            format!("{by} had read {gone} before writing {dot}. So {dot} replaces {all}")
        }
        (_, false) => {
            format!("{by} had not read all of {gone} when writing {dot}, but {dot} replaces them")
        }
    };
    let left = match held.dots.len() {
        1 => "one version is left".to_string(),
        many => format!("{} are left", versions(many)),
    };
    format!("{why}, and {left}: a stock of {}{}.", held.shows, vector_suffix(&held.vector))
}

pub(crate) fn adds_sibling(dot: Dot, others: &[Dot]) -> String {
    let (dot, other) = (dotted(dot), short_list(others));
    let (is, them) = if others.len() == 1 { ("is", "it") } else { ("are", "them") };
    format!(
        "{dot} says what its author had read, and {other} {is} not part of that. So {dot} does not \
         replace {them}, and the record has {} now.",
        versions(others.len() + 1)
    )
}

/// The outcome of a blind write, which does not say what its author had read.
#[derive(Copy, Clone, Debug)]
pub(crate) enum BlindWriteOutcome<'d> {
    /// It became a sibling of these versions, which is correct.
    Sibling(&'d [Dot]),
    /// It was discarded immediately.
    Dropped,
    /// It replaced these versions.
    Replaced(&'d [Dot]),
}

pub(crate) fn blind(who: NodeId, dot: Dot, outcome: BlindWriteOutcome<'_>) -> String {
    let dot = dotted(dot);
    let outcome = match outcome {
        BlindWriteOutcome::Sibling(others) => {
            format!("So {dot} becomes one more version, beside {}", short_list(others))
        }
        BlindWriteOutcome::Dropped => {
            format!("But the record has a later time, so {dot} is dropped")
        }
        BlindWriteOutcome::Replaced(gone) => {
            format!("But {dot} replaces {}, which its author may not have read", short_list(gone))
        }
    };
    format!(
        "{} records {dot}, which does not say what its author had read. Such a write should \
         replace nothing. {outcome}.",
        warehouse(who)
    )
}

/// Describes a clerk's read. `sends_context` is whether the clerk's writes will carry the causal
/// context.
pub(crate) fn clerk_reads(
    who: Writer,
    from: NodeId,
    held: &RecordSummary,
    sends_context: bool,
) -> String {
    let (shows, vector) = (&held.shows, vector_suffix(&held.vector));
    let then = match (sends_context, shows) {
        (true, ShownStock::One(_)) if !vector.is_empty() => {
            " The next write should replace what this vector includes, and nothing else."
        }
        _ => "",
    };
    format!("{who} has read the record of {}: a stock of {shows}{vector}.{then}", warehouse(from))
}

pub(crate) fn two_clerks(read: &[Dot]) -> String {
    let what = if read.is_empty() { "the opening stock".to_string() } else { short_list(read) };
    format!("Two clerks have read {what}. Neither knows what the other will write.")
}

pub(crate) const SPLIT: &str = "\
Some connections are cut. A running warehouse can still record movements, because a \
write needs no other warehouse.";

/// Describes a restart. `period` is the interval between periodic syncs, if they are enabled.
pub(crate) fn restart(who: NodeId, shows: &ShownStock, period: Option<Span>) -> String {
    let forgotten = period.map_or("", |_| {
        " It has forgotten which warehouses have this record, so it has to send it to them again."
    });
    format!(
        "{} restarts with the record on its disk, a stock of {shows}.{forgotten}",
        warehouse(who)
    )
}

pub(crate) fn rejected(who: Writer, asked: i64, known: i64) -> String {
    format!("{who} sees a stock of {} and therefore rejects {}.", items(known), shipment(asked))
}

pub(crate) const UNHEARD_DELIVERIES: &str = " This seller has not heard of some deliveries.";

/// Like `rejected`, for a blind write, which is checked against the opening stock.
pub(crate) fn rejected_blindly(who: Writer, asked: i64, opening: i64) -> String {
    format!(
        "{who} does not build on any version, and starts from the opening stock of {}. So it \
         rejects {}.",
        items(opening),
        shipment(asked)
    )
}

/// Describes overselling. `was_checked` says whether every warehouse checked each shipment against
/// its own record.
pub(crate) fn oversold(who: NodeId, shows: &ShownStock, was_checked: bool) -> String {
    let looked = if was_checked {
        " Each warehouse shipped only items that it saw in its own record. A version vector \
             makes this visible afterwards, but it cannot prevent it."
    } else {
        ""
    };
    format!("{} shows a stock of {shows}.{looked}", warehouse(who))
}

pub(crate) fn oversold_unnoticed(stock: i64) -> String {
    format!("The true stock is now {}, but no record shows a stock below zero.", number(stock))
}

pub(crate) fn pruned(who: NodeId, gone: &[NodeId], vector: &Vector) -> String {
    let plural = if gone.len() == 1 { "entry" } else { "entries" };
    format!(
        "{} keeps only some entries of a vector and drops the oldest {plural}, {}. What is left, \
         {vector}, no longer shows that the record includes those writes.",
        warehouse(who),
        letters(gone)
    )
}

/// Describes a false conflict. `is_pruned` says whether pruning is the only possible cause.
pub(crate) fn false_conflict(who: NodeId, old: Dot, new: Dot, is_pruned: bool) -> String {
    let why = if is_pruned { ", and the entry that proved it was pruned" } else { "" };
    let (old, new) = (dotted(old), dotted(new));
    format!(
        "{} holds {old} and {new} as if they were in conflict. But the author of {new} had read \
         {old}{why}.",
        warehouse(who)
    )
}
