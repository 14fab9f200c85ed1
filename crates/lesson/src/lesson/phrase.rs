//! Pairs a stable id with the text that is displayed for it. A pattern's guarantees and story parts
//! each have such an id.
//!
//! Links, exports, exercises and tests use ids, which never change. Learners read the wording,
//! which may change at any time.

/// A stable id with its current wording.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    /// The id, such as `fresh`.
    pub id: &'static str,
    /// The displayed title.
    pub title: &'static str,
    /// A longer text. Its meaning depends on the kind of item: see `Phrases`.
    pub text: &'static str,
}

/// Creates a phrase.
pub const fn phrase(id: &'static str, title: &'static str, text: &'static str) -> Phrase {
    Phrase { id, title, text }
}

/// A run that is offered after a wrong prediction. In this run, the learner's answer is right.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct AlternateAnswer {
    /// The id of the story part that asks the question.
    pub part: &'static str,
    /// The index of the answer that is correct in this run.
    pub correct_answer_index: usize,
    /// The run's link, without the pattern's name.
    pub run_query: &'static str,
}

/// The wording for the ids of a pattern's guarantees and story parts.
#[derive(Copy, Clone, Debug, Default)]
pub struct Phrases {
    /// The guarantees, each with a description. The id is the guarantee's name.
    pub guarantees: &'static [Phrase],
    /// The story's parts, each with the text that is shown if the part does not occur. A part's id
    /// is the `title` field of its [`Beat`](super::Beat).
    pub parts: &'static [Phrase],
    /// Pairs of a guarantee's id and its stable name in exports. If `guarantees` is empty,
    /// [`GuaranteeCheck`](sim::GuaranteeCheck) values must use the exported name instead of the id.
    pub export_names: &'static [(&'static str, &'static str)],
    /// Runs in which the prediction questions have other answers than in the story.
    pub alternate_answers: &'static [AlternateAnswer],
}

/// Returns the phrase in `all` with this id.
///
/// # Panics
///
/// If no phrase has this id. In a constant, that panic is a compile error.
pub const fn phrase_by_id(id: &str, all: &'static [Phrase]) -> &'static Phrase {
    let mut at = 0;
    while at < all.len() {
        if const_eq(all[at].id, id) {
            return &all[at];
        }
        at += 1;
    }
    panic!("no phrase has this id")
}

/// Returns the description for this id from `all`, a list of (id, description) pairs.
///
/// # Panics
///
/// If there is none.
pub const fn description_by_id(
    id: &str,
    all: &'static [(&'static str, &'static str)],
) -> &'static str {
    let mut at = 0;
    while at < all.len() {
        if const_eq(all[at].0, id) {
            return all[at].1;
        }
        at += 1;
    }
    panic!("no description has this id")
}

/// Pairs each keyword in `words`, the options of a parameter, with its description. `all` holds
/// (keyword, description) pairs, and must list the same keywords in the same order.
pub const fn with_descriptions<const N: usize>(
    words: [&'static str; N],
    all: &'static [(&'static str, &'static str)],
) -> [(&'static str, &'static str); N] {
    assert!(all.len() == N, "every id must have a description");
    let mut described = [("", ""); N];
    let mut at = 0;
    while at < N {
        assert!(const_eq(words[at], all[at].0), "descriptions must be in the order of the ids");
        described[at] = all[at];
        at += 1;
    }
    described
}

/// String equality as a `const fn`.
const fn const_eq(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    at == a.len() && at == b.len()
}

/// Returns the phrase in `all` with this id, if there is one.
pub(crate) fn find(id: &str, all: &'static [Phrase]) -> Option<&'static Phrase> {
    all.iter().find(|phrase| phrase.id == id)
}

impl Phrases {
    /// Creates the phrases of a pattern that only declares the exported names of its guarantees.
    pub const fn from_export_names(
        export_names: &'static [(&'static str, &'static str)],
    ) -> Phrases {
        Phrases { guarantees: &[], parts: &[], export_names, alternate_answers: &[] }
    }

    /// Returns the id and the exported name of a guarantee. `name` may be either of the two. For a
    /// guarantee that is not in `from_export_names`, returns no id and `name` itself.
    pub(crate) fn export(&self, name: &'static str) -> (Option<&'static str>, &'static str) {
        let known = self.export_names.iter().find(|(id, export)| *id == name || *export == name);
        known.map_or((None, name), |(id, export)| (Some(id), export))
    }
}

#[cfg(test)]
mod tests {
    use super::{Phrase, find, phrase, phrase_by_id};

    const ALL: &[Phrase] = &[phrase("a", "One", ""), phrase("ab", "Two", "")];

    #[test]
    fn a_phrase_is_found_by_its_whole_id() {
        const TWO: &Phrase = phrase_by_id("ab", ALL);
        assert_eq!((TWO.title, phrase_by_id("a", ALL).title), ("Two", "One"));
        assert_eq!(find("abc", ALL), None);
    }

    #[test]
    #[should_panic(expected = "no phrase has this id")]
    fn an_unknown_id_panics() {
        phrase_by_id("b", ALL);
    }
}
