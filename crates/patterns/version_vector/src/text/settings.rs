//! The label and help text of each setting and option. The shorter names that appear above the
//! scene are in `story/chapters.rs`.

use lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("warehouses", "Warehouses", "How many warehouses keep a record of the item's stock"),
    phrase("scheme", "Versions by", "How a warehouse tells which version of the record is newer"),
    phrase("resolve", "On conflict", "Which stock is shown while versions are in conflict"),
    phrase(
        "sync",
        "Sync interval",
        "Whether a warehouse sends its record to those that lack it, and how often",
    ),
    phrase("context", "Context of a write", "Whether a write says what its author had read"),
    phrase(
        "prune",
        "Limit on entries",
        "Whether a vector drops its oldest entries, and how many it keeps",
    ),
    phrase("clerks", "Clerks", "How many clerks read and write the record through a warehouse"),
    phrase("opening", "Opening stock", "How many items there are at the start"),
    phrase("workload", "Scripted requests", "What happens by itself"),
];

pub(crate) const SCHEME: &[(&str, &str)] = &[
    ("last-writer-wins", "by timestamp: the last write wins (LWW)"),
    ("version-vector", "by vectors: each version has one, with an entry for each warehouse"),
    ("dotted", "by one vector for all versions, and a dot that names each of them (DVVSet)"),
];

pub(crate) const RESOLVE: &[(&str, &str)] = &[
    ("merge-movements", "the opening stock with every movement of every version"),
    ("priority", "the version of the first warehouse: A before B before C"),
    ("keep-highest", "the highest stock"),
    ("keep-siblings", "all siblings are shown until a person decides"),
];

pub(crate) const CONTEXT: &[(&str, &str)] = &[
    ("keep", "A write carries the vector that its author had read, and replaces those versions"),
    ("omit", "A write does not say what its author had read, so it should replace nothing"),
];

pub(crate) const WORKLOAD: &[(&str, &str)] = &[
    ("scenario", "the story"),
    ("busy", "every warehouse records three movements, then the first one records another"),
    ("empty", "nothing"),
];

pub(crate) const MISTAKE: &[(&str, &str)] = &[
    ("none", "every rule is kept"),
    ("sum-stocks", "in a conflict, the stocks of the versions are added"),
    ("replace-all", "a write replaces everything that is there, read or not"),
    ("prefer-own", "in a conflict, each warehouse shows its own version"),
    ("compare-by-sum", "vectors are compared by their sums"),
];
