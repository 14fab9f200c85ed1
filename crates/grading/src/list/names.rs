//! Compares people's names as class lists and file names spell them: without case and punctuation,
//! in any Unicode normalization form, and with the family name first or last. A name may lack all
//! of its spaces or accents, but cannot have others: “Lin An” is not “Li Nan”, nor “Hà” “Hạ”.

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
    /// The offsets in [`Name::key`] at which the words start.
    starts: Vec<usize>,
    /// Those of `starts` that no spelling omits, unlike one after a hyphen or an apostrophe.
    spaces: Vec<usize>,
    /// The ASCII letters alone, which is all that some downloads keep.
    ascii: String,
    /// The letters with their accents, if there are any accents.
    accented: Option<String>,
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
        let ascii = text.to_ascii_lowercase().matches(|c: char| c.is_ascii_lowercase()).collect();
        let mut name = Name {
            words: Vec::new(),
            starts: Vec::new(),
            spaces: Vec::new(),
            ascii,
            accented: accented(text),
        };
        let mut offset = 0;
        for part in folded.split(|c: char| c.is_whitespace() || matches!(c, ',' | '_')) {
            for (at, word) in part.split(is_gap).filter(|it| !it.is_empty()).enumerate() {
                if at == 0 {
                    name.spaces.push(offset);
                }
                name.starts.push(offset);
                name.words.push(word.to_string());
                offset += word.len();
            }
        }
        name
    }

    pub(crate) fn words(&self) -> &[String] {
        &self.words
    }

    pub(crate) fn key(&self) -> String {
        self.words.concat()
    }

    /// Returns the [`Name::key`] of each way to write the name with another word first.
    pub(crate) fn keys(&self) -> impl Iterator<Item = String> {
        let starts = 0..self.words.len().min(ROTATIONS_MAX);
        starts.map(|at| self.words[at..].concat() + &self.words[..at].concat())
    }

    pub(crate) fn is_same(&self, other: &Name) -> bool {
        self.has_same_letters(other) && self.accents_agree(other)
    }

    pub(crate) fn has_accents(&self) -> bool {
        self.accented.is_some()
    }

    /// Whether both names have accents, and differ in nothing else.
    pub(crate) fn differs_in_accents(&self, other: &Name) -> bool {
        !self.accents_agree(other) && self.has_same_letters(other)
    }

    fn has_same_letters(&self, other: &Name) -> bool {
        self.rotates_to(other) || other.rotates_to(self)
    }

    fn accents_agree(&self, other: &Name) -> bool {
        let (Some(own), Some(other)) = (&self.accented, &other.accented) else { return true };
        // A doubled text contains each of its rotations.
        own.len() == other.len() && own.repeat(2).contains(other)
    }

    /// Whether this name, with any of its words first, has the letters and the words of `other`.
    fn rotates_to(&self, other: &Name) -> bool {
        let key = other.key();
        self.keys().zip(&self.starts).filter(|(own, _)| *own == key).any(|(_, shift)| {
            let is_in_other =
                |at: &usize| other.starts.contains(&((at + key.len() - shift) % key.len()));
            let is_in_own = |at: &usize| self.starts.contains(&((at + shift) % key.len()));
            let is_run_together = other.spaces.len() == 1 && other.starts.iter().all(is_in_own);
            is_run_together
                || self.spaces.iter().all(is_in_other) && other.spaces.iter().all(is_in_own)
        })
    }

    /// Whether `other` is a different name with the same letters.
    pub(super) fn is_lookalike(&self, other: &Name) -> bool {
        self.keys().any(|key| key == other.key()) && !self.is_same(other)
    }

    /// Whether each word of this name is a word of `other`.
    pub(crate) fn is_within(&self, other: &Name) -> bool {
        self.words.iter().all(|it| other.words.contains(it))
    }

    /// Whether this is `other`, or each of its words is a word of `other` or the initial of one.
    pub(crate) fn abbreviates(&self, other: &Name) -> bool {
        let fits = |word: &String, full: &String| {
            let is_initial = word.len() == 1 && !word.starts_with(char::is_numeric);
            word == full || is_initial && full.starts_with(word.as_str())
        };
        self.words.iter().all(|word| other.words.iter().any(|full| fits(word, full)))
            || self.is_same(other)
    }

    /// Whether `written` may be this name, with words added, left out or stripped to ASCII. That
    /// can confirm a number, but is too weak to find a student.
    pub(super) fn resembles(&self, written: &Name) -> bool {
        let key = written.key();
        let is_longer = !self.words.is_empty() && self.words.iter().all(|it| key.contains(it));
        let is_shorter = written.words.len() > 1 && written.is_within(self);
        is_longer || is_shorter || self.ascii == key || self.is_same(written)
    }

    pub(super) fn is_latin(&self) -> bool {
        !self.ascii.is_empty()
    }
}

/// Returns the letters and accents of `text` in lower case, or `None` if it has no accents.
fn accented(text: &str) -> Option<String> {
    if text.is_ascii() {
        return None;
    }
    let is_accent = |c: char| matches!(c, '\u{300}'..='\u{36f}' | 'ø' | 'ł' | 'đ' | 'ħ');
    // Going through upper case makes “ß” equal to “ss”, and “ı” to “i”.
    let lower = text.nfkd().flat_map(char::to_uppercase).flat_map(char::to_lowercase);
    let is_kept = |c: &char| is_accent(*c) || c.is_alphanumeric() && !matches!(c, 'ʻ' | 'ʼ');
    let letters = lower.filter(is_kept).collect::<String>().replace("i\u{307}", "i");
    letters.contains(is_accent).then_some(letters)
}
