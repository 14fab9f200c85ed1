//! Keeps Measure's results and choices while their chart is not shown. Opening Measure for another
//! pattern discards them.

use super::compare::Comparison;
use super::survey::Surveyed;
use lesson::SortedMap;
use session::trade_offs::ChangedAssumptions;
use std::cell::RefCell;

#[derive(Default)]
pub struct Kept {
    pattern: &'static str,
    /// The id of the chart that was shown last.
    pub chart: Option<String>,
    /// The assumptions of **All values** that the learner has changed.
    pub assumed: ChangedAssumptions,
    /// The number of the address whose assumptions were adopted last.
    pub visits: u32,
    /// The surveys by the name of their sweep. The one without a name is that of the learner's run.
    pub surveys: SortedMap<Option<&'static str>, Surveyed>,
    pub comparison: Comparison,
}

thread_local! {
    static KEPT: RefCell<Kept> = RefCell::default();
}

/// Calls `access` with what is kept for `pattern`.
pub fn with_kept<T>(pattern: &'static str, access: impl FnOnce(&mut Kept) -> T) -> T {
    KEPT.with_borrow_mut(|kept| {
        if kept.pattern != pattern {
            *kept = Kept { pattern, ..Kept::default() };
        }
        access(kept)
    })
}
