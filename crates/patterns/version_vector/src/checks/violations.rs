//! The text of the guarantees: what each means, how it was violated, or why it is not promised. The
//! titles of the model checks are here too. The sentences in a run's summary are in
//! `../verdicts.rs`.

use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};

// Guarantees: titles and explanations.

pub const GUARANTEES: &[Phrase] = &[
    phrase(
        "keeps",
        "A write is replaced only by one whose author had read it",
        "Whatever a warehouse has written or heard of is in its record, or was read by the author \
         of something that is. This is judged from what each author had really read, not from \
         the vectors.",
    ),
    phrase(
        "true_conflicts",
        "Every conflict is a real one",
        "Two versions are kept side by side only if neither author had read the other version.",
    ),
    phrase(
        "grows",
        "A record never forgets a write it has heard of",
        "No entry of its version vector ever becomes smaller.",
    ),
    phrase(
        "laws",
        "Records may be synced in any order, and more than once",
        "The records of this moment are synced in every order, also repeatedly: the result is \
         always the same (commutative, associative, idempotent).",
    ),
    phrase(
        "same",
        "Warehouses with the same versions show the same stock",
        "A rule looks at the versions and at nothing else.",
    ),
    phrase(
        "counted",
        "A warehouse that knows every movement shows the right stock",
        "That is the opening stock + receipts − shipments, and each movement counts once. After a \
         count of the shelves, it is the latest count and the movements since. This is not judged \
         after a person has kept one version and given up others.",
    ),
    phrase(
        "not_oversold",
        "The stock never falls below zero",
        "A warehouse ships only what its own record says is there.",
    ),
    phrase(
        "met",
        "At some point all warehouses hold the same record",
        "After the first write there is a moment at which all records are the same.",
    ),
    phrase(
        "converged",
        "Connected warehouses end up with the same record",
        "When nothing more happens, warehouses that are up and can reach each other, also by way \
         of others, have the same record.",
    ),
    phrase(
        "stock",
        "The final stock is opening + receipts − shipments",
        "When nothing more happens and all warehouses are up and connected, each shows this stock. \
         A count of the shelves takes the place of everything before it. It is not judged after a \
         person has kept one version and given up others.",
    ),
];

/// Each guarantee's id and its name in exports. The names are unchanged since the first release.
pub const EXPORTED: &[(&str, &str)] = &[
    ("keeps", "No acknowledged write vanishes unless somebody who had read it wrote"),
    ("true_conflicts", "No version stands beside one whose writer had read it"),
    ("grows", "What a record has heard of only grows"),
    ("laws", "Syncing is commutative, associative and idempotent"),
    ("same", "Warehouses with the same versions show the same stock"),
    ("counted", "Who has heard of every movement shows opening + receipts − shipments"),
    ("not_oversold", "The stock never falls below zero"),
    ("met", "Once something is booked, all warehouses hold the same record"),
    ("converged", "In the end all connected warehouses hold the same record"),
    ("stock", "In the end the stock is opening + receipts − shipments"),
];

/// Reasons why a guarantee is not promised, because of the settings or of what happened in the run.
pub mod unless {
    pub const PRUNED: &str = "a vector that drops entries no longer tells all that was heard of";
    pub const LATER_WINS: &str = "of two versions only the one with the later time is kept";
    pub const BLIND: &str = "\
writes do not say what was read, and a version vector includes all earlier writes of its warehouse";
    pub const WAITING: &str = "\
a write cannot replace versions that wait for a person, but its vector includes all earlier writes \
of its warehouse";
    pub const UNREAD: &str = "\
a write's vector includes all earlier writes of its warehouse, even those that its author had not \
read";
    pub const NOT_MERGED: &str =
        "no rule merges concurrent writes, and one may overwrite another at the same warehouse";
    pub const OWN_READ: &str = "a shipment is checked only against the stock that its author knows";
    pub const ONE_VERSION: &str =
        "the rule shows one version, and movements that are only in others do not count";
    pub const UNDECIDED: &str = "versions in conflict wait for a person";
    pub const LAST_ITEM: &str = "two warehouses may ship the same last item before they sync";
    pub const NOT_SENT_AGAIN: &str = "without periodic syncs, a record is sent only on request";
    pub const SIBLINGS_DISCARDED: &str =
        "a person kept one version and gave up the movements of others";
    pub const CONCURRENT_COUNT: &str = "\
a count is stored as a difference, and its warehouse had not heard of an earlier count or movement";
    pub const CUT_OFF: &str = "a warehouse is down or cut off, and its movements with it";
    pub const NO_PAIR: &str = "the records differ, and no two running warehouses are connected";
}

/// Descriptions of guarantee violations.
pub mod broken {
    use crate::checks::stock_counts::ExpectedStock;
    use crate::engine::message::ShownStock;
    use crate::engine::record::Record;
    use crate::engine::version::{Vector, dots, dotted, number, warehouse};
    use crate::sim::{Dot, NodeId};
    use crate::text::names::{counted_twice, describe_correct_stock, vector_suffix};

    /// Formats a record's write ids and its vector, such as "A.2 and B.1 at [2, 1, 0]".
    fn describe_record(record: &Record) -> String {
        format!("{}{}", dots(&record.dots()), vector_suffix(&record.context()))
    }

    pub fn lost_update(who: NodeId, lost: Dot) -> String {
        let lost = dotted(lost);
        format!(
            "{} had {lost} and dropped it, but no author of what is left had read {lost}",
            warehouse(who)
        )
    }

    pub fn false_conflict(who: NodeId, old: Dot, new: Dot) -> String {
        let (old, new) = (dotted(old), dotted(new));
        format!(
            "{} holds {old} beside {new}, although the author of {new} had read {old}",
            warehouse(who)
        )
    }

    pub fn grows(who: NodeId, before: &Vector, after: &Vector) -> String {
        format!("the vector of {} went back from {before} to {after}", warehouse(who))
    }

    /// A warehouse and the stock that it shows.
    pub type WarehouseStock<'s> = (NodeId, &'s ShownStock);

    pub fn same(
        held: &[Dot],
        (a, shown_a): WarehouseStock<'_>,
        (b, shown_b): WarehouseStock<'_>,
    ) -> String {
        format!(
            "{} and {} both hold {}, but show {shown_a} and {shown_b}",
            warehouse(a),
            warehouse(b),
            dots(held)
        )
    }

    pub fn counted(who: NodeId, shows: &ShownStock, expected: &ExpectedStock) -> String {
        format!(
            "{} has heard of every movement, but it shows {shows} instead of {}{}",
            warehouse(who),
            number(expected.stock),
            counted_twice(expected, shows)
        )
    }

    /// Returns a sentence to append to the description of a wrong stock.
    pub fn overwritten(lost: Dot) -> String {
        format!(". Write {} was overwritten", dotted(lost))
    }

    pub fn not_oversold(who: NodeId, stock: i64, expected: &ExpectedStock) -> String {
        let shows = format!("{} shows {}", warehouse(who), number(stock));
        match expected.stock {
            ..0 => format!("{shows}: more was shipped than there was"),
            _ => format!("{shows}, although {}", describe_correct_stock(expected)),
        }
    }

    pub const MET: &str = "the warehouses have not held the same record yet";

    pub fn converged((a, record_a): (NodeId, &Record), (b, record_b): (NodeId, &Record)) -> String {
        let (a, b) = (warehouse(a), warehouse(b));
        match (describe_record(record_a), describe_record(record_b)) {
            (record_a, record_b) if record_a == record_b => {
                format!("{a} and {b} both hold {record_a}, but the two records differ")
            }
            (record_a, record_b) => format!("{a} holds {record_a}, but {b} holds {record_b}"),
        }
    }

    pub fn stock(who: NodeId, shows: &ShownStock, expected: &ExpectedStock) -> String {
        let (right, why) = (describe_correct_stock(expected), counted_twice(expected, shows));
        format!("{} shows {shows}, but {right}{why}", warehouse(who))
    }

    /// Describes a violation of commutativity: syncing `a` with `b` gives `ab`, but syncing `b`
    /// with `a` gives `ba`.
    pub fn not_commutative([a, b]: [&Record; 2], ab: &Record, ba: &Record) -> String {
        format!(
            "{} synced with {} would give {}, but the other way round it would give {}",
            describe_record(a),
            describe_record(b),
            describe_record(ab),
            describe_record(ba)
        )
    }

    pub fn not_idempotent([a, b]: [&Record; 2]) -> String {
        format!(
            "{} and {} would give something else if they were synced once more",
            describe_record(a),
            describe_record(b)
        )
    }

    pub fn not_associative([a, b, c]: [&Record; 3]) -> String {
        format!(
            "it would matter which of {}; {}; {} are synced first",
            describe_record(a),
            describe_record(b),
            describe_record(c)
        )
    }
}

// Titles of the model checks.

pub const CHECKS: &[Phrase] = &[
    phrase("keeps", "No write is lost unread, with a loss and a repeat", ""),
    phrase("counted", "A warehouse that knows every movement is right", ""),
    phrase("true-conflicts", "Three warehouses: nothing that was replaced comes back", ""),
    phrase("laws", "Three warehouses with dots: syncs work in any order", ""),
    phrase("converged", "After every exchange, both records are the same", ""),
    phrase("grows", "A crash in between forgets no write", ""),
    phrase("clerks-dotted", "With dots, two clerks at one warehouse lose nothing", ""),
    phrase("blind-dotted", "With dots, writes without reading bring nothing back", ""),
    phrase("last-writer-wins", "With last write wins, a write is lost", ""),
    phrase("clerks", "Without dots, two clerks at one warehouse lose a write", ""),
    phrase("blind", "Without dots, a write without reading replaces another", ""),
    phrase("pruned", "A pruned vector reports a false conflict", ""),
    phrase("priority", "Priority ignores a movement that all have heard of", ""),
    phrase("last-piece", "Two warehouses ship the same last item", ""),
    phrase("movements-once", "Broken rule: added stocks count the opening stock twice", ""),
    phrase("replace-what-was-read", "Broken rule: a write replaces what was not read", ""),
    phrase("same-for-all", "Broken rule: each warehouse prefers its own version", ""),
    phrase("by-entry", "Broken rule: vectors compared by their sums lose a write", ""),
];

/// Returns the title of the check with the given id.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
