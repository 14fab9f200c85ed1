//! The names in links that open a page of the guide instead of a pattern.

pub const WHICH_PATTERN: &str = "which-pattern";
pub const INTERVIEW: &str = "interview";
pub const EXERCISES: &str = course::exercise::LIST_PAGE;
pub const MARK_HAND_INS: &str = "mark-hand-ins";
pub const GLOSSARY: &str = "glossary";
pub const CHALLENGES: &str = course::challenge::LIST_PAGE;
/// The section of the home page for teachers.
pub const TEACHERS: &str = "for-teachers";

/// The ids of the comparisons, repeated from the guide's `comparisons.txt`. This keeps that file
/// out of WebAssembly chunks that only look up a page by name.
pub const COMPARISON_IDS: &[&str] = &[
    "two-phase-commit-and-raft",
    "saga-and-two-phase-commit",
    "quorum-and-raft",
    "vector-clock-and-version-vector",
    "lease-and-lock",
    "phi-accrual-and-timeout",
    "federation-and-warehouse",
];

/// Whether `name` is the name of a page.
pub(crate) fn is_page(name: &str) -> bool {
    let tools = [course::worksheet::PAGE_NAME, lesson::run::imported::IMPORTED_PATTERN_NAME];
    let others =
        [WHICH_PATTERN, INTERVIEW, EXERCISES, MARK_HAND_INS, GLOSSARY, CHALLENGES, TEACHERS];
    others.iter().chain(&tools).chain(COMPARISON_IDS).any(|page| *page == name)
}
