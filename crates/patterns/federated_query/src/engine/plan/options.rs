//! The planner's options: pushdown, join strategy, parallel or sequential sub-queries, maximum
//! replica lag and deliberate mistakes. The lab's defaults are in the pattern's `settings/mod.rs`.

use lesson::Switch;

/// Planner options.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Options {
    /// Whether operators are pushed down to the sources.
    pub pushdown: Switch,
    /// The join strategy.
    pub join: JoinChoice,
    /// Whether sub-queries run in parallel. Used for cost estimates.
    pub execution: Execution,
    /// Maximum lag of an eligible replica, in microseconds; `None` for no limit.
    pub lag_us: Option<u64>,
    /// The planner rules to break on purpose.
    pub mistake: Mistake,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            pushdown: Switch::On,
            join: JoinChoice::Cheapest,
            execution: Execution::Parallel,
            lag_us: None,
            mistake: Mistake::None,
        }
    }
}

/// The strategy for joins across sources.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum JoinChoice {
    /// The strategy with the lower estimated time, or with fewer bytes on a tie. With pushdown off,
    /// the same as `Hash`.
    Cheapest,
    /// Bind join, where possible: send the join keys of one input to the source of the other, which
    /// returns only the matching rows.
    Bind,
    /// Hash join: fetch both sides in full, unless a source refuses full scans.
    Hash,
}

/// The scheduling of sub-queries.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Execution {
    /// Each sub-query is sent as soon as its dependencies have replied.
    Parallel,
    /// One sub-query at a time.
    Sequential,
}

/// A set of planner rules that are broken on purpose, to demonstrate why they exist. Use one of the
/// constants, or combine several with [`and`](Mistake::and).
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mistake(u8);

#[expect(non_upper_case_globals, reason = "they are said like the variants of an enum")]
impl Mistake {
    /// No rule is broken.
    pub const None: Mistake = Mistake(0);
    /// A limit that was pushed below a union is not applied again above it.
    pub const LimitOnce: Mistake = Mistake(1);
    /// For a table that is split across sources, the average of the sources' averages is used as
    /// the average of all rows.
    pub const AverageOfAverages: Mistake = Mistake(2);
    /// A source is skipped because the catalog's value ranges rule it out, even though the catalog
    /// is known to be stale.
    pub const StaleCatalog: Mistake = Mistake(4);
    /// A filter above a left join is pushed down to the side that the join pads with NULLs.
    pub const OuterFilter: Mistake = Mistake(8);
    /// The cost of a bind join counts the side that supplies its keys twice, as in release 0.2.0.
    pub(crate) const KeysCountedTwice: Mistake = Mistake(16);

    /// Returns the union of both sets.
    #[must_use]
    pub const fn and(self, other: Mistake) -> Mistake {
        Mistake(self.0 | other.0)
    }

    /// Returns whether the set contains `one`.
    pub const fn has(self, one: Mistake) -> bool {
        self.0 & one.0 != 0
    }
}
