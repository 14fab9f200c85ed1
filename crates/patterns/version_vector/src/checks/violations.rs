//! The sentences that say how a guarantee was violated, or why it is not promised or not judged.

/// Reasons why a guarantee is not promised, because of the settings or of what happened in the run.
pub(crate) mod unless {
    pub(crate) const PRUNED: &str =
        "a vector that drops entries no longer tells all that was heard of";
    pub(crate) const NO_VECTORS: &str = "the records have timestamps instead of vectors";
    pub(crate) const LATER_WINS: &str = "of two versions only the one with the later time is kept";
    pub(crate) const BLIND: &str = "\
writes do not say what was read, and a version vector includes all earlier writes of its warehouse";
    pub(crate) const WAITING: &str = "\
a write cannot replace versions that wait for a person, but its vector includes all earlier writes \
of its warehouse";
    pub(crate) const UNREAD: &str = "\
a write's vector includes all earlier writes of its warehouse, even those that its author had not \
read";
    pub(crate) const NOT_MERGED: &str =
        "no rule merges concurrent writes, and one may overwrite another at the same warehouse";
    pub(crate) const OWN_READ: &str =
        "a shipment is checked only against the stock that its author knows";
    pub(crate) const ONE_VERSION: &str =
        "the rule shows one version, and movements that are only in others do not count";
    pub(crate) const UNDECIDED: &str = "versions in conflict wait for a person";
    pub(crate) const LAST_ITEM: &str =
        "two warehouses may ship the same last item before they sync";
    pub(crate) const NOT_SENT_AGAIN: &str =
        "without periodic syncs, a record is sent only on request";
    pub(crate) const SIBLINGS_DISCARDED: &str =
        "a person kept one version and gave up the movements of others";
    pub(crate) const CONCURRENT_COUNT: &str = "\
a count is stored as a difference, and its warehouse had not heard of an earlier count or movement";
    pub(crate) const CUT_OFF: &str = "a warehouse is down or cut off, and its movements with it";
    pub(crate) const NO_PAIR: &str =
        "the records differ, and no two running warehouses are connected";
}

/// Descriptions of guarantee violations.
pub(crate) mod broken {
    use crate::checks::stock_counts::ExpectedStock;
    use crate::engine::message::ShownStock;
    use crate::engine::record::Record;
    use crate::engine::version::{Vector, dots, dotted, number, warehouse};
    use crate::text::names::{counted_twice, describe_correct_stock, vector_suffix};
    use sim::{Dot, NodeId};

    /// Formats a record's write ids and its vector, such as "A.2 and B.1 at [2, 1, 0]".
    fn describe_record(record: &Record) -> String {
        format!("{}{}", dots(&record.dots()), vector_suffix(&record.context()))
    }

    pub(crate) fn lost_update(who: NodeId, lost: Dot) -> String {
        let lost = dotted(lost);
        format!(
            "{} had {lost} and dropped it, but no author of what is left had read {lost}",
            warehouse(who)
        )
    }

    pub(crate) fn lost_namesake(who: NodeId, lost: Dot) -> String {
        format!("{} dropped one of the writes named {} unread", warehouse(who), dotted(lost))
    }

    pub(crate) fn false_conflict(who: NodeId, old: Dot, new: Dot) -> String {
        let (old, new) = (dotted(old), dotted(new));
        format!(
            "{} holds {old} beside {new}, although the author of {new} had read {old}",
            warehouse(who)
        )
    }

    pub(crate) fn grows(who: NodeId, before: &Vector, after: &Vector) -> String {
        format!("the vector of {} went back from {before} to {after}", warehouse(who))
    }

    /// A warehouse and the stock that it shows.
    pub(crate) type WarehouseStock<'s> = (NodeId, &'s ShownStock);

    pub(crate) fn same(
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

    pub(crate) fn counted(who: NodeId, shows: &ShownStock, expected: &ExpectedStock) -> String {
        format!(
            "{} has heard of every movement, but it shows {shows} instead of {}{}",
            warehouse(who),
            number(expected.stock),
            counted_twice(expected, shows)
        )
    }

    /// Returns a sentence to append to the description of a wrong stock.
    pub(crate) fn overwritten(lost: Dot) -> String {
        format!(". Write {} was overwritten", dotted(lost))
    }

    pub(crate) fn not_oversold(who: NodeId, stock: i64, expected: &ExpectedStock) -> String {
        let shows = format!("{} shows {}", warehouse(who), number(stock));
        match expected.stock {
            ..0 => format!("{shows}: more was shipped than there was"),
            _ => format!("{shows}, although {}", describe_correct_stock(expected)),
        }
    }

    pub(crate) fn oversold_unnoticed(expected: &ExpectedStock) -> String {
        format!("more was shipped than there was: {}", describe_correct_stock(expected))
    }

    pub(crate) const MET: &str = "the warehouses have not held the same record yet";

    pub(crate) fn converged(
        (a, record_a): (NodeId, &Record),
        (b, record_b): (NodeId, &Record),
    ) -> String {
        let (a, b) = (warehouse(a), warehouse(b));
        match (describe_record(record_a), describe_record(record_b)) {
            (record_a, record_b) if record_a == record_b => {
                format!("{a} and {b} both hold {record_a}, but the two records differ")
            }
            (record_a, record_b) => format!("{a} holds {record_a}, but {b} holds {record_b}"),
        }
    }

    pub(crate) fn stock(who: NodeId, shows: &ShownStock, expected: &ExpectedStock) -> String {
        let (right, why) = (describe_correct_stock(expected), counted_twice(expected, shows));
        format!("{} shows {shows}, but {right}{why}", warehouse(who))
    }

    /// Describes a violation of commutativity: syncing `a` with `b` gives `ab`, but syncing `b`
    /// with `a` gives `ba`.
    pub(crate) fn not_commutative([a, b]: [&Record; 2], ab: &Record, ba: &Record) -> String {
        format!(
            "{} synced with {} would give {}, but the other way round it would give {}",
            describe_record(a),
            describe_record(b),
            describe_record(ab),
            describe_record(ba)
        )
    }

    pub(crate) fn not_idempotent([a, b]: [&Record; 2]) -> String {
        format!(
            "{} and {} would give something else if they were synced once more",
            describe_record(a),
            describe_record(b)
        )
    }

    pub(crate) fn not_associative([a, b, c]: [&Record; 3]) -> String {
        format!(
            "it would matter which of {}; {}; {} are synced first",
            describe_record(a),
            describe_record(b),
            describe_record(c)
        )
    }
}
