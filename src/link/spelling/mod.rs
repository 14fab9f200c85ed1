//! One normaliser for every word that a link may say: what is typed, and which declared word that
//! is.
//!
//! ```text
//! "read-repair"  "Read Repair"  "READ_REPAIR"   the same word: nothing to be told
//! "read_repiar"                                 near a word: "did you mean read_repair?"
//! ```
//!
//! Exact words are looked for first, by whoever asks; what is here comes after that.

pub mod amounts;

/// Words for "not at all". Who declares a switch declares one of them, and people try the others.
pub const NO: &[&str] =
    &["off", "none", "no", "false", "0", "disabled", "disable", "never", "without"];
/// Words for "yes".
pub const YES: &[&str] = &["on", "yes", "true", "1", "enabled", "enable", "always", "with"];

/// No word that anybody declares is longer; comparing longer ones would only cost time.
const LONGEST: usize = 40;

/// Characters that cannot be seen and that chats and text processors put into links.
pub fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')
}

/// Characters that only say how others are to be joined, ordered or coloured. In a word that
/// somebody typed they belong to it.
fn is_direction(c: char) -> bool {
    let joins = matches!(c, '\u{200c}'..='\u{200f}' | '\u{fe0e}' | '\u{fe0f}');
    joins || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// The character that a keyboard for programs has for `c`: of letters as wide as Chinese ones, of
/// dashes and of spaces.
pub fn narrow(c: char) -> char {
    match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        '\u{2010}'..='\u{2015}' | '\u{2212}' | '\u{fe58}' | '\u{fe63}' => '-',
        '\u{3001}' => ',',
        '\u{3002}' => '.',
        _ if c.is_whitespace() => ' ',
        _ => c,
    }
}

/// `text` in such characters, without those that cannot be seen, and without the punctuation that
/// a sentence puts around a link.
pub fn plain(text: &str) -> String {
    let seen = text.chars().filter(|c| !is_invisible(*c) && !is_direction(*c));
    let text: String = seen.map(narrow).collect();
    let inner = text.trim_start_matches(|c: char| c == ' ' || opens(c) || quotes(c));
    inner.trim_end_matches(|c: char| c == ' ' || ends_sentence(c)).to_string()
}

/// Brackets that open.
pub fn opens(c: char) -> bool {
    matches!(c, '(' | '<' | '[' | '{' | '“' | '„' | '‚' | '‘' | '«' | '»' | '‹' | '›')
}

/// Marks that look the same on both sides.
pub fn quotes(c: char) -> bool {
    matches!(c, '"' | '\'' | '`' | '*')
}

/// What may stand between a link and the end of its sentence.
pub fn ends_sentence(c: char) -> bool {
    quotes(c)
        || matches!(c, '.' | ',' | ';' | ':' | '!' | '?' | '…' | ')' | '>' | ']' | '}')
        || matches!(c, '”' | '’' | '“' | '‘' | '«' | '»' | '‹' | '›')
}

/// In lower case, as far as our own words need it: ASCII and φ. Tables of every script would weigh
/// as much as all that is done here.
pub fn lower(text: &str) -> String {
    text.to_ascii_lowercase().replace('Φ', "φ")
}

/// What is compared of a word: letters and digits, in lower case.
pub fn fold(text: &str) -> String {
    let letters = plain(text).chars().filter(|c| c.is_alphanumeric()).collect::<String>();
    lower(&letters)
}

/// The one of `words` that `text` is but for case, hyphens, underscores and spaces. `None` when
/// there are two: then nobody knows.
pub fn same<'w>(text: &str, words: impl IntoIterator<Item = &'w str>) -> Option<&'w str> {
    let folded = Some(text).filter(|text| text.len() <= 4 * LONGEST).map(fold)?;
    let mut all = words.into_iter().filter(|word| !folded.is_empty() && fold(word) == folded);
    let first = all.next()?;
    all.all(|other| other == first).then_some(first)
}

/// The one of `words` that begins with `text`, or whose parts begin with its letters: `exp`, `lww`.
pub fn short_for<'w>(text: &str, words: impl IntoIterator<Item = &'w str>) -> Option<&'w str> {
    let folded = Some(text).filter(|text| text.len() <= 4 * LONGEST).map(fold)?;
    let initials = |word: &str| {
        let parts = word.split(['-', '_', ' ']).filter_map(|part| part.chars().next());
        lower(&parts.collect::<String>())
    };
    let fits = |word: &&str| {
        let begins = folded.chars().count() >= 3 && fold(word).starts_with(&folded);
        begins || folded.len() >= 2 && initials(word) == folded
    };
    let mut all = words.into_iter().filter(fits);
    let first = all.next()?;
    all.next().is_none().then_some(first)
}

/// The one of `words` that `text` is most likely a slip for.
pub fn nearest<'w>(text: &str, words: impl IntoIterator<Item = &'w str>) -> Option<&'w str> {
    let folded: Vec<char> =
        Some(text).filter(|text| text.len() <= LONGEST).map(fold)?.chars().collect();
    let slips = |word: &'w str| {
        let other: Vec<char> = fold(word).chars().collect();
        let allowed = match folded.len().min(other.len()) {
            0..=2 => 0,
            3..=4 => 1,
            5..=8 => 2,
            _ => 3,
        };
        let slips = distance(&folded, &other);
        (slips <= allowed).then_some((slips, word))
    };
    words.into_iter().filter_map(slips).min_by_key(|(slips, _)| *slips).map(|(_, word)| word)
}

/// A question to be put after a complaint: " (did you mean raft?)", or nothing.
pub fn did_you_mean<'w>(text: &str, words: impl IntoIterator<Item = &'w str>) -> String {
    let words: Vec<&str> = words.into_iter().collect();
    let known = |find: fn(&str, Vec<&'w str>) -> Option<&'w str>| find(text, words.clone());
    let word = known(same).or_else(|| known(nearest)).or_else(|| known(short_for));
    word.map(|word| format!(" (did you mean {word}?)")).unwrap_or_default()
}

/// How many letters are wrong, missing, too many or swapped with the next.
fn distance(a: &[char], b: &[char]) -> usize {
    let mut before: Vec<usize> = Vec::new();
    let mut last: Vec<usize> = (0..=b.len()).collect();
    for i in 1..=a.len() {
        let mut row = vec![i];
        for j in 1..=b.len() {
            let wrong = last[j - 1] + usize::from(a[i - 1] != b[j - 1]);
            let mut least = wrong.min(last[j] + 1).min(row[j - 1] + 1);
            if i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                least = least.min(before[j - 2] + 1);
            }
            row.push(least);
        }
        before = std::mem::replace(&mut last, row);
    }
    last[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_compared_by_what_is_meant() {
        let words = ["read_repair", "write_back", "last-writer-wins", "exponential", "on", "off"];
        for (text, is) in [
            ("read-repair", Some("read_repair")),
            ("Read Repair", Some("read_repair")),
            ("ＲＥＡＤ＿ｒｅｐａｉｒ", Some("read_repair")),
            ("“write\u{200b}back”.", Some("write_back")),
            ("read", None),
            ("", None),
            ("-", None),
        ] {
            assert_eq!(same(text, words), is, "{text}");
        }
        for (text, is) in
            [("lww", Some("last-writer-wins")), ("exp", Some("exponential")), ("o", None)]
        {
            assert_eq!(short_for(text, words), is, "{text}");
        }
        for (text, is) in [
            ("read_repiar", Some("read_repair")),
            ("exponentail", Some("exponential")),
            ("wirteback", Some("write_back")),
            ("of", None),
            ("colour", None),
        ] {
            assert_eq!(nearest(text, words), is, "{text}");
        }
        assert_eq!(did_you_mean("of", ["off", "hints"]), "");
        assert_eq!(did_you_mean("hint", ["off", "hints"]), " (did you mean hints?)");
    }

    /// Two words that differ only in what is not compared are never taken for each other.
    #[test]
    fn what_may_be_two_words_is_neither() {
        assert_eq!(same("a-b", ["ab", "a_b"]), None);
        assert_eq!(short_for("con", ["constant", "concurrent"]), None);
    }
}
