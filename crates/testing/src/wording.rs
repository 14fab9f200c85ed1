//! Test helpers that check which variant of a text is shown, without hard-coding its wording or
//! values.
//!
//! Given two variants, a helper returns the passage that they share or the one in which they
//! differ. The test then looks for that passage in the displayed text. [`empty_clause`] finds a gap
//! in a sentence.

/// Minimum length of a passage, in bytes. A shorter one could occur in an unrelated text by
/// accident.
const LENGTH_MIN: usize = 8;

/// Returns the common prefix of two variants.
#[track_caller]
pub fn common_prefix<'t>(one: &'t str, other: &str) -> &'t str {
    distinctive(&one[..matching_bytes(one.chars(), other.chars())])
}

/// Returns the common suffix of two variants.
#[track_caller]
pub fn common_suffix<'t>(one: &'t str, other: &str) -> &'t str {
    distinctive(&one[one.len() - matching_bytes(one.chars().rev(), other.chars().rev())..])
}

/// Returns what remains of the first text after removing the prefix and suffix that both share.
#[track_caller]
pub fn difference<'t>(with: &'t str, without: &str) -> &'t str {
    let start = matching_bytes(with.chars(), without.chars());
    let (with, without) = (&with[start..], &without[start..]);
    distinctive(&with[..with.len() - matching_bytes(with.chars().rev(), without.chars().rev())])
}

/// Asserts that a passage occurs in the first text, but not in the second. The first check keeps
/// the test from passing by accident after the passage is reworded.
#[track_caller]
pub fn assert_only_in(passage: &str, with: &str, without: &str) {
    assert!(with.contains(passage), "“{passage}” may have been reworded. It is not in: {with}");
    assert!(!without.contains(passage), "“{passage}” must not be in: {without}");
}

/// Returns the sign of a clause or a value that was filled in empty, as in "but .".
pub fn empty_clause(text: &str) -> Option<&'static str> {
    const SIGNS: [&str; 14] = [
        "  ",
        " . ",
        " , ",
        " ; ",
        " ? ",
        ",. ",
        ":. ",
        " ()",
        "“”",
        " but. ",
        " because. ",
        " although. ",
        " and. ",
        " or. ",
    ];
    let padded = format!(" {} ", text.trim());
    SIGNS.into_iter().find(|sign| !text.trim().is_empty() && padded.contains(sign))
}

fn matching_bytes(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(a, b)| a == b).map(|(a, _)| a.len_utf8()).sum()
}

#[track_caller]
fn distinctive(passage: &str) -> &str {
    assert!(passage.len() >= LENGTH_MIN, "“{passage}” is too short to identify a text");
    passage
}

#[test]
fn passages_are_cut_at_character_boundaries() {
    let (with, without) = ("The doctor sees “latex and iodine” today", "The doctor sees … today");
    assert_eq!(common_prefix(with, without), "The doctor sees ");
    assert_eq!(difference(with, without), "“latex and iodine”");
    assert_eq!(common_suffix("ä is missing", "Ĥ is missing"), " is missing");
}

#[test]
fn a_gap_in_a_sentence_is_found() {
    for text in ["It could, but .", "It fails, because. So.", ". Then", "Both  reply", "It is , so"]
    {
        assert!(empty_clause(text).is_some(), "{text}");
    }
    for text in ["", "It does so.", "It waits for a while.", "It has [1, 0], but B has 0.5."] {
        assert_eq!(empty_clause(text), None, "{text}");
    }
}
