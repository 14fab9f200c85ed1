//! Recognizes misspelled and abbreviated words in a link, and synonyms for "on" and "off", such as
//! `yes` and `false`. A typo that is close enough to a known word gets a "did you mean" suggestion.
//!
//! For example, `read-repair`, `Read Repair` and `READ_REPAIR` all count as the word `read_repair`,
//! and are accepted silently. A typo such as `read_repiar` gets a suggestion: "did you mean
//! read_repair?"
//!
//! Callers try an exact match first, and use this module as a fallback.

pub mod amounts;
mod characters;

pub use characters::{
    is_invisible, is_opening_mark, is_symmetric_quote, is_trailing_mark, normalize_text,
    to_halfwidth,
};

/// Synonyms for "off". A parameter declares only one of them as an option, but users may enter any.
pub const OFF_SYNONYMS: &[&str] =
    &["off", "none", "no", "false", "0", "disabled", "disable", "never", "without"];
/// Synonyms for "on".
pub const ON_SYNONYMS: &[&str] = &["on", "yes", "true", "1", "enabled", "enable", "always", "with"];

/// An upper bound on the length of a word that a pattern declares, in bytes. Input that is much
/// longer cannot match, so it is rejected without a comparison.
const WORD_MAX: usize = 40;

/// Lowercases ASCII letters and Φ, which covers all words that patterns declare.
/// `str::to_lowercase` would add Unicode case tables that are as large as this whole module.
pub fn lower(text: &str) -> String {
    text.to_ascii_lowercase().replace('Φ', "φ")
}

/// Returns the comparison key of a word: its letters and digits, in lowercase.
pub fn comparison_key(text: &str) -> String {
    let letters = normalize_text(text).chars().filter(|c| c.is_alphanumeric()).collect::<String>();
    lower(&letters)
}

/// Returns the word in `words` that equals `text`, ignoring case, punctuation and spaces. Returns
/// `None` if no word or several different words match.
pub fn find_equivalent<'w>(
    text: &str,
    words: impl IntoIterator<Item = &'w str>,
) -> Option<&'w str> {
    let folded = Some(text).filter(|text| text.len() <= 4 * WORD_MAX).map(comparison_key)?;
    let mut all =
        words.into_iter().filter(|word| !folded.is_empty() && comparison_key(word) == folded);
    let first = all.next()?;
    all.all(|other| other == first).then_some(first)
}

/// Returns the only word in `words` that `text` abbreviates, as a prefix (`exp`) or as initials
/// (`lww`).
pub fn expand_abbreviation<'w>(
    text: &str,
    words: impl IntoIterator<Item = &'w str>,
) -> Option<&'w str> {
    let folded = Some(text).filter(|text| text.len() <= 4 * WORD_MAX).map(comparison_key)?;
    let initials = |word: &str| {
        let parts = word.split(['-', '_', ' ']).filter_map(|part| part.chars().next());
        lower(&parts.collect::<String>())
    };
    let fits = |word: &&str| {
        let begins = folded.chars().count() >= 3 && comparison_key(word).starts_with(&folded);
        begins || folded.len() >= 2 && initials(word) == folded
    };
    let mut all = words.into_iter().filter(fits);
    let first = all.next()?;
    all.next().is_none().then_some(first)
}

/// Returns the word in `words` of which `text` is most likely a typo.
pub fn correct_typo<'w>(text: &str, words: impl IntoIterator<Item = &'w str>) -> Option<&'w str> {
    let folded = Some(text).filter(|text| text.len() <= WORD_MAX).map(comparison_key)?;
    let edits = |word: &'w str| {
        let other = comparison_key(word);
        let allowed = match folded.chars().count().min(other.chars().count()) {
            0..=2 => 0,
            3..=4 => 1,
            5..=8 => 2,
            _ => 3,
        };
        let edits = strsim::osa_distance(&folded, &other);
        (edits <= allowed).then_some((edits, word))
    };
    words.into_iter().filter_map(edits).min_by_key(|(edits, _)| *edits).map(|(_, word)| word)
}

/// Returns a suggestion to append to a complaint, such as " (did you mean raft?)", or `""`.
pub fn did_you_mean<'w>(text: &str, words: impl IntoIterator<Item = &'w str>) -> String {
    let words: Vec<&str> = words.into_iter().collect();
    let search = |find: fn(&str, Vec<&'w str>) -> Option<&'w str>| find(text, words.clone());
    let word = search(find_equivalent)
        .or_else(|| search(correct_typo))
        .or_else(|| search(expand_abbreviation));
    word.map(|word| format!(" (did you mean {word}?)")).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_match_despite_case_abbreviation_and_typos() {
        let words = ["read_repair", "write_back", "last-writer-wins", "exponential", "on", "off"];
        for (text, expected) in [
            ("read-repair", Some("read_repair")),
            ("Read Repair", Some("read_repair")),
            ("ＲＥＡＤ＿ｒｅｐａｉｒ", Some("read_repair")),
            ("“write\u{200b}back”.", Some("write_back")),
            ("read", None),
            ("", None),
            ("-", None),
        ] {
            assert_eq!(find_equivalent(text, words), expected, "{text}");
        }
        for (text, expected) in
            [("lww", Some("last-writer-wins")), ("exp", Some("exponential")), ("o", None)]
        {
            assert_eq!(expand_abbreviation(text, words), expected, "{text}");
        }
        for (text, expected) in [
            ("read_repiar", Some("read_repair")),
            ("exponentail", Some("exponential")),
            ("wirteback", Some("write_back")),
            ("of", None),
            ("colour", None),
        ] {
            assert_eq!(correct_typo(text, words), expected, "{text}");
        }
        assert_eq!(did_you_mean("of", ["off", "hints"]), "");
        assert_eq!(did_you_mean("hint", ["off", "hints"]), " (did you mean hints?)");
    }

    /// Input that matches two different words matches neither.
    #[test]
    fn ambiguous_input_matches_nothing() {
        assert_eq!(find_equivalent("a-b", ["ab", "a_b"]), None);
        assert_eq!(expand_abbreviation("con", ["constant", "concurrent"]), None);
    }
}
