//! Compares people's names as class lists and file names spell them: without case, accents, spaces
//! and punctuation, in any Unicode normalization form, and with the family name first or last.

use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::canonical_combining_class;

/// Maximum number of words with which a name may start.
const ROTATIONS_MAX: usize = 8;

/// Letters that Unicode does not decompose, with their usual spelling in ASCII.
const SPELLINGS: [(char, &str); 10] = [
    ('ß', "ss"),
    ('æ', "ae"),
    ('œ', "oe"),
    ('ø', "o"),
    ('ł', "l"),
    ('đ', "d"),
    ('ð', "d"),
    ('þ', "th"),
    ('ħ', "h"),
    ('ı', "i"),
];

/// A name in the form in which names are compared.
#[derive(Clone)]
pub(crate) struct Name {
    words: Vec<String>,
    /// The ASCII letters alone, which is all that some downloads keep.
    ascii: String,
}

impl Name {
    pub(crate) fn new(text: &str) -> Name {
        let mut folded = String::new();
        for c in text.nfkd().flat_map(char::to_lowercase) {
            match c {
                // Accents, and the apostrophes that count as letters.
                '\u{300}'..='\u{36f}' | 'ʻ' | 'ʼ' => {}
                'ς' => folded.push('σ'),
                _ => match SPELLINGS.iter().find(|it| it.0 == c) {
                    Some((_, spelling)) => folded.push_str(spelling),
                    None => folded.push(c),
                },
            }
        }
        // In other scripts, a combining mark makes another letter.
        let is_gap = |c: char| !c.is_alphanumeric() && canonical_combining_class(c) == 0;
        let words = folded.split(is_gap).filter(|it| !it.is_empty()).map(str::to_string).collect();
        let ascii = text.to_ascii_lowercase().matches(|c: char| c.is_ascii_lowercase()).collect();
        Name { words, ascii }
    }

    pub(super) fn key(&self) -> String {
        self.words.concat()
    }

    /// Returns the [`Name::key`] of each way to write the name with another word first.
    pub(super) fn keys(&self) -> impl Iterator<Item = String> {
        let starts = 0..self.words.len().min(ROTATIONS_MAX);
        starts.map(|at| self.words[at..].concat() + &self.words[..at].concat())
    }

    pub(crate) fn is_same(&self, other: &Name) -> bool {
        let key = other.key();
        self.keys().any(|own| own == key)
    }

    /// Whether `written` may be this name, with words added, left out or stripped to ASCII. That
    /// can confirm a number, but is too weak to find a student.
    pub(super) fn resembles(&self, written: &Name) -> bool {
        let key = written.key();
        let is_longer = !self.words.is_empty() && self.words.iter().all(|it| key.contains(it));
        let is_shorter =
            written.words.len() > 1 && written.words.iter().all(|it| self.words.contains(it));
        is_longer || is_shorter || self.ascii == key || self.is_same(written)
    }

    pub(super) fn is_latin(&self) -> bool {
        !self.ascii.is_empty()
    }
}
