//! Declares a pattern's list of guarantees, and a rule that protects one.

use lesson::Rule;

/// Creates [`Guarantees`](crate::Guarantees) in a constant. If a run breaks several, the first one
/// is reported, unless they are [ranked](crate::Guarantee::ranked).
///
/// ```text
/// const GUARANTEES: Guarantees<Caching> = guarantees![
///     Guarantee::new("fresh", "No read shows a replaced price", "Checked at every read.")
///         .reported("a read showed a stale price", "no read has shown a stale price")
///         .checked(|id| guarantee(id, Always, check_fresh).of_history()),
/// ];
/// ```
#[macro_export]
macro_rules! guarantees {
    ($($guarantee:expr),+ $(,)?) => {
        $crate::Guarantees {
            all: &[$($guarantee),+],
            phrases: &[$($guarantee.phrase),+],
            exported: &[$($guarantee.exported),+],
            statements: &$crate::Guarantee::statements([$($guarantee),+]),
        }
    };
}

/// Declares that the pseudocode line `line` can be switched off, and `purpose` it is needed. The
/// run of the link query `run` keeps the guarantee `protected_guarantee` with the line, and
/// violates it without.
pub const fn rule(
    line: &'static str,
    protected_guarantee: &'static str,
    purpose: &'static str,
    run: &'static str,
) -> Rule {
    Rule { line, enabling_setting: None, off: None, purpose, protected_guarantee, run, check: None }
}
