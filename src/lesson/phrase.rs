//! Words for what a pattern names by short ids: its guarantees, the parts of its story, its
//! experiments and checks.
//!
//! Links, exports, exercises and tests say an id, which never changes. People read the words, which
//! may be improved at any time.

/// What is said of a thing that has an id.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// Its id: `fresh`.
    pub id: &'static str,
    /// What it is called.
    pub title: &'static str,
    /// More about it; what that is depends on the thing.
    pub text: &'static str,
}

/// A phrase.
pub const fn phrase(id: &'static str, title: &'static str, text: &'static str) -> Phrase {
    Phrase { id, title, text }
}

/// A run in which a question of the story has this answer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Elsewhere {
    /// The part that asks, by its id.
    pub part: &'static str,
    /// The answer, by its place.
    pub answer: usize,
    /// The link without the pattern's name.
    pub run: &'static str,
}

/// Everything that a pattern names by ids.
#[derive(Copy, Clone, Debug, Default)]
pub struct Phrases {
    /// What shall hold, each with more about it. The id is the property's name.
    pub guarantees: &'static [Phrase],
    /// The parts of the story, each with what is said when it did not come. The id is the title of
    /// the [`Beat`](super::Beat).
    pub parts: &'static [Phrase],
    /// The experiments, each with what to look at.
    pub experiments: &'static [Phrase],
    /// What is checked in every order.
    pub checks: &'static [Phrase],
    /// The ids of guarantees, each with the name by which exports have always called it. Where a
    /// pattern has no other words for its guarantees yet, that is also the property's name.
    pub exported: &'static [(&'static str, &'static str)],
    /// Runs in which questions have the answers that they do not have in the story.
    pub elsewhere: &'static [Elsewhere],
}

/// The phrase of this id.
///
/// # Panics
/// When there is none: in a constant the program is not built then.
pub const fn said_of(id: &str, all: &'static [Phrase]) -> &'static Phrase {
    let mut at = 0;
    while at < all.len() {
        if same(all[at].id, id) {
            return &all[at];
        }
        at += 1;
    }
    panic!("no phrase has this id")
}

/// What `all` says of this id.
///
/// # Panics
/// When it says nothing of it.
pub const fn described_by(id: &str, all: &'static [(&'static str, &'static str)]) -> &'static str {
    let mut at = 0;
    while at < all.len() {
        if same(all[at].0, id) {
            return all[at].1;
        }
        at += 1;
    }
    panic!("nothing is said of this id")
}

/// The words of a parameter, each with what `all` says of it.
pub const fn described<const N: usize>(
    words: [&'static str; N],
    all: &'static [(&'static str, &'static str)],
) -> [(&'static str, &'static str); N] {
    assert!(all.len() == N, "a sentence for every word");
    let mut described = [("", ""); N];
    let mut at = 0;
    while at < N {
        assert!(same(words[at], all[at].0), "words and sentences in the same order");
        described[at] = all[at];
        at += 1;
    }
    described
}

/// `==` for constants.
const fn same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    at == a.len() && at == b.len()
}

/// Of `all`, the one with this id, if there is one.
pub(crate) fn find(id: &str, all: &'static [Phrase]) -> Option<&'static Phrase> {
    all.iter().find(|phrase| phrase.id == id)
}

impl Phrases {
    /// The ids of a pattern that has no other words for its guarantees yet.
    pub const fn exported(exported: &'static [(&'static str, &'static str)]) -> Phrases {
        Phrases {
            guarantees: &[],
            parts: &[],
            experiments: &[],
            checks: &[],
            exported,
            elsewhere: &[],
        }
    }

    /// The id of the property of this name, if it has one, and how exports call it.
    pub(crate) fn export(&self, name: &'static str) -> (Option<&'static str>, &'static str) {
        let known = self.exported.iter().find(|(id, export)| *id == name || *export == name);
        known.map_or((None, name), |(id, export)| (Some(id), export))
    }
}

#[cfg(test)]
mod tests {
    use super::{Phrase, find, phrase, said_of};

    const ALL: &[Phrase] = &[phrase("a", "One", ""), phrase("ab", "Two", "")];

    #[test]
    fn a_phrase_is_found_by_its_whole_id() {
        const TWO: &Phrase = said_of("ab", ALL);
        assert_eq!((TWO.title, said_of("a", ALL).title), ("Two", "One"));
        assert_eq!(find("abc", ALL), None);
    }

    #[test]
    #[should_panic(expected = "no phrase has this id")]
    fn an_id_without_a_phrase_is_a_mistake() {
        said_of("b", ALL);
    }
}
