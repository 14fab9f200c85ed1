//! Finds the glossary terms to underline in a story's text: whole words only, and only the first
//! occurrence of each term. Punctuation next to a term stays on the same line as the term.

use super::GLOSSARY;
use super::read::sections;
use super::spellings::SPELLINGS;
use std::sync::LazyLock;

/// A term of the glossary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Term {
    /// The term.
    pub name: &'static str,
    /// A one-sentence definition.
    pub meaning: &'static str,
    /// A run that demonstrates the term, as a link without `#/`. May be empty.
    pub link: &'static str,
    /// The spellings that match in running text.
    spellings: Vec<&'static str>,
}

/// A piece of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece<'t> {
    /// Plain text.
    Words(&'t str),
    /// A glossary term, as spelled in the text.
    Term(&'t str, &'static Term),
}

static TERMS: LazyLock<Vec<Term>> = LazyLock::new(|| {
    let all = sections(GLOSSARY);
    let items = all.iter().flat_map(|section| &section.items);
    let term = |item: &super::read::Item<'static>| Term {
        name: item.part(0),
        meaning: item.part(1),
        link: item.shown.first().map_or("", |run| run.link),
        spellings: split_spellings(item.part(2)),
    };
    items.map(term).collect()
});

/// The terms that can be underlined, without their meanings and links.
static UNDEFINED_TERMS: LazyLock<Vec<Term>> = LazyLock::new(|| {
    let term = |line: &'static str| {
        let (name, spellings) = line.split_once("||")?;
        Some(Term {
            name: name.trim(),
            meaning: "",
            link: "",
            spellings: split_spellings(spellings),
        })
    };
    SPELLINGS.lines().filter_map(term).collect()
});

fn split_spellings(list: &str) -> Vec<&str> {
    list.split(',').map(str::trim).filter(|it| !it.is_empty()).collect()
}

/// Returns the term with this name.
pub fn defined(name: &str) -> Option<&'static Term> {
    TERMS.iter().find(|term| term.name == name)
}

/// Splits `text` into plain text and terms. Only the first occurrence of each term is marked.
pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    split(text, &TERMS)
}

fn split<'t>(text: &'t str, terms: &'static [Term]) -> Vec<Piece<'t>> {
    let mut pieces = Vec::new();
    let mut marked: Vec<&str> = Vec::new();
    let (mut from, mut at) = (0, 0);
    while at < text.len() {
        let found = starts_word(text, at).then(|| term_at(text, at, terms)).flatten();
        match found.filter(|(term, _)| !marked.contains(&term.name)) {
            Some((term, length)) => {
                if from < at {
                    pieces.push(Piece::Words(&text[from..at]));
                }
                pieces.push(Piece::Term(&text[at..at + length], term));
                marked.push(term.name);
                at += length;
                from = at;
            }
            None => at += text[at..].chars().next().map_or(1, char::len_utf8),
        }
    }
    if from < text.len() {
        pieces.push(Piece::Words(&text[from..]));
    }
    pieces
}

/// A piece of a text, with the punctuation that must stay on the same line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Punctuated<'t> {
    /// The opening brackets and quotes directly before a term.
    pub before: &'t str,
    /// The term, or plain text without the punctuation that its neighbors took.
    pub piece: Piece<'t>,
    /// The punctuation directly after a term.
    pub after: &'t str,
}

/// Splits `text` like [`pieces`], and attaches to each term the punctuation that touches it.
///
/// These terms have only their names, so that a story can load without the glossary's definitions.
pub fn punctuated(text: &str) -> Vec<Punctuated<'_>> {
    const OPENING: [char; 3] = ['(', '“', '‘'];
    const CLOSING: [char; 9] = [')', '”', '’', '.', ',', ':', ';', '!', '?'];
    let bare = |piece| Punctuated { before: "", piece, after: "" };
    let mut all: Vec<Punctuated<'_>> =
        split(text, &UNDEFINED_TERMS).into_iter().map(bare).collect();
    // Plain pieces are never adjacent, so their neighbors are terms.
    for at in 0..all.len() {
        let Piece::Words(mut plain) = all[at].piece else { continue };
        if at > 0 {
            let length = plain.len() - plain.trim_start_matches(CLOSING).len();
            (all[at - 1].after, plain) = plain.split_at(length);
        }
        if let Some(next) = all.get_mut(at + 1) {
            (plain, next.before) = plain.split_at(plain.trim_end_matches(OPENING).len());
        }
        all[at].piece = Piece::Words(plain);
    }
    all
}

fn starts_word(text: &str, at: usize) -> bool {
    !text[..at].chars().next_back().is_some_and(|before| before.is_alphanumeric() || before == '-')
}

/// Returns the longest term that starts at byte `at`, and the length of the match.
fn term_at(text: &str, at: usize, terms: &'static [Term]) -> Option<(&'static Term, usize)> {
    let rest = &text[at..];
    let is_match = |form: &&str| {
        let here = rest.get(..form.len()).filter(|here| here.eq_ignore_ascii_case(form));
        let after = here.and_then(|_| rest[form.len()..].chars().next());
        here.is_some() && !after.is_some_and(|after| after.is_alphanumeric() || after == '-')
    };
    let longest = |term: &'static Term| {
        let lengths = term.spellings.iter().filter(|form| is_match(form)).map(|form| form.len());
        lengths.max().map(|length| (term, length))
    };
    terms.iter().filter_map(longest).max_by_key(|(_, length)| *length)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn terms_are_found_as_whole_words_and_once() {
        let text = "The lease expires. A lease is no fencing token; fencing tokens grow. Released.";
        let found: Vec<(&str, &str)> = pieces(text)
            .into_iter()
            .filter_map(|piece| match piece {
                Piece::Term(spelling, term) => Some((spelling, term.name)),
                Piece::Words(_) => None,
            })
            .collect();
        assert_eq!(found, [("lease", "lease"), ("fencing token", "fencing token")]);
        let whole = |piece: &Piece<'_>| match piece {
            Piece::Term(spelling, _) | Piece::Words(spelling) => spelling.to_string(),
        };
        assert_eq!(pieces(text).iter().map(whole).collect::<String>(), text);
        assert_eq!(pieces(""), []);
        assert_eq!(pieces("→ 3, ÷ 4").len(), 1);
    }

    #[test]
    fn the_terms_without_definitions_have_the_spellings_of_the_glossary() {
        let spelled = TERMS.iter().filter(|term| !term.spellings.is_empty());
        let bare = spelled.map(|term| Term { meaning: "", link: "", ..term.clone() });
        assert_eq!(*UNDEFINED_TERMS, bare.collect::<Vec<_>>());
    }

    #[test]
    fn a_term_takes_the_punctuation_that_touches_it() {
        let flat = |it: &Punctuated<'static>| match it.piece {
            Piece::Term(text, _) | Piece::Words(text) => [it.before, text, it.after],
        };
        let all = punctuated("…a right (“lease”), (and) a fencing token.");
        assert_eq!(
            all.iter().map(flat).collect::<Vec<_>>(),
            [
                ["", "…a right ", ""],
                ["(“", "lease", "”),"],
                ["", " (and) a ", ""],
                ["", "fencing token", "."],
                ["", "", ""],
            ]
        );
    }
}
