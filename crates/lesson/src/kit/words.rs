//! Formats whole dollar amounts ("$1,250") and lists of names ("A, B and C") for the patterns.
//! Plurals and capitalization are in `crates/lesson/src/lesson/text.rs`.

use crate::lesson::group_digits;
pub use crate::lesson::text::{capitalize, pluralize};

/// Joins names as an English list: `A`, `A and B`, `A, B and C`.
pub fn english_list<S: AsRef<str>>(names: &[S]) -> String {
    match names {
        [] => "nothing".to_string(),
        [one] => one.as_ref().to_string(),
        [all @ .., last] => {
            let all: Vec<&str> = all.iter().map(AsRef::as_ref).collect();
            format!("{} and {}", all.join(", "), last.as_ref())
        }
    }
}

/// Spells out a count up to twelve, as in `three`. Larger counts are written in digits.
pub fn number_in_words(count: usize) -> String {
    const WORDS: [&str; 13] = [
        "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten",
        "eleven", "twelve",
    ];
    WORDS.get(count).map_or_else(|| count.to_string(), |word| word.to_string())
}

/// Spells out a count with a regular plural: `one row`, `two rows`.
pub fn count_in_words(count: usize, noun: &str) -> String {
    let ending = if count == 1 { "" } else { "s" };
    format!("{} {noun}{ending}", number_in_words(count))
}

/// Formats whole dollars: `$1,250`, `−$40`.
pub fn dollars(amount: i64) -> String {
    let sign = if amount < 0 { "−" } else { "" };
    let grouped = group_digits(&amount.unsigned_abs().to_string(), ',');
    format!("{sign}${grouped}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_amounts_and_lists_are_formatted_in_english() {
        assert_eq!(
            [0_u8, 1, 2].map(|count| pluralize(count, "row")),
            ["0 rows", "1 row", "2 rows"]
        );
        assert_eq!(english_list(&["A"; 0]), "nothing");
        assert_eq!(english_list(&["A"]), "A");
        assert_eq!(english_list(&["A", "B", "C"]), "A, B and C");
        assert_eq!(capitalize("élan vital"), "Élan vital");
        assert_eq!(["φ is 3", "÷ 2", "ß"].map(capitalize), ["φ is 3", "÷ 2", "ß"]);
        let sums = [0, 999, -40, 1_250, 1_234_567].map(dollars);
        assert_eq!(sums, ["$0", "$999", "−$40", "$1,250", "$1,234,567"]);
    }
}
