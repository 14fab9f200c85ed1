//! Replaces `patternscope::patterns` in the shared tests. Its catalog also has the tutorial's
//! example, so every test run shows that the smallest pattern passes them once it is registered.
//!
//! The shared tests check whatever a pattern declares. Only the example is exempt from a check of
//! correctness, and only the patterns in [`COMPLETE`] must have every feature.

pub use patternscope::patterns::*;

pub mod chunks;

use course::catalog::{Catalog, CatalogEntry};
use lesson::{AnyLesson, Lesson};
use patternscope::patterns;
use std::path::{Path, PathBuf};
use tutorial::guide::{PROFILE, Pattern};

/// The patterns that must keep every feature, such as an adaptive story, a worksheet and variants
/// of each exercise. A new pattern need not join them.
pub const COMPLETE: [&str; 11] = [
    "vector-clock",
    "two-phase-commit",
    "quorum",
    "failure-detector",
    "version-vector",
    "lease",
    "state-machine-replication",
    "federated-query",
    "leader-follower",
    "sharding",
    "idempotency",
];

/// The name of the tutorial's example in links.
pub const EXAMPLE: &str = PROFILE.name;

/// Whether the pattern with this name is in [`COMPLETE`].
pub fn is_complete(pattern: &str) -> bool {
    COMPLETE.contains(&pattern)
}

/// Whether the pattern must give the shared tests a minimum of cases, such as golden files and
/// faults that take effect. A new pattern may be too small for that.
pub fn has_quotas(pattern: &str) -> bool {
    is_complete(pattern) || ["caching", "message-queue", "paxos", "isolation"].contains(&pattern)
}

/// Whether the pattern with this name is the tutorial's example, or a reader's renamed copy of it.
pub fn is_example(pattern: &str) -> bool {
    catalog().get(pattern).is_some_and(|it| it.about().scenario == Pattern::about().scenario)
}

/// Returns the lessons of [`COMPLETE`].
pub fn complete() -> impl Iterator<Item = &'static dyn AnyLesson> {
    COMPLETE.into_iter().map(|name| patterns::catalog().get(name).expect("a registered pattern"))
}

/// Whether `pattern` is the example, and no reader has registered a copy of it.
fn is_added(pattern: &str) -> bool {
    pattern == EXAMPLE && patterns::catalog().get(EXAMPLE).is_none()
}

/// Returns the lab's catalog, followed by the example.
pub fn catalog() -> Catalog {
    patterns::catalog_with(CatalogEntry::lazy::<Pattern>(tutorial::guide::lesson))
}

/// Returns what the settings of `pattern` buy and cost.
pub fn trade_offs(pattern: &str) -> lesson::kit::trade_offs::TradeOffs {
    if is_added(pattern) { Pattern::trade_offs() } else { patterns::trade_offs(pattern) }
}

/// Returns the folder of the crate of `pattern`.
pub fn folder(pattern: &str) -> PathBuf {
    let parent = if is_added(pattern) { "../../examples" } else { "../../crates/patterns" };
    Path::new(env!("CARGO_MANIFEST_DIR")).join(parent).join(pattern.replace('-', "_"))
}

/// Returns the lesson in the crate `package`.
pub fn lesson_in(package: &str) -> &'static dyn AnyLesson {
    let name = if package == "tutorial" { EXAMPLE.to_string() } else { package.replace('_', "-") };
    catalog().get(&name).expect("a registered pattern")
}

/// Like `patternscope::with_patterns!`, but calls `$then` once more for the example. Use it to
/// declare a test for each pattern, so that the tests run in parallel and can be filtered.
#[macro_export]
macro_rules! for_each_pattern {
    ($then:ident) => {
        patternscope::with_patterns!($then);
        $then!(tutorial,);
    };
}
