//! Registers the patterns with the catalog and the guide (the home page and the other explanatory
//! pages). Checks each pattern's name and home page card at compile time, and splits its code and
//! its model checks into wasm chunks that load on demand.
//!
//! Each pattern declares its names and its texts for the guide in a `Profile`. `build.rs` generates
//! a call of the `register!` macro, which collects the profiles and builds the catalog.

/// A pattern's entries in the catalog and the guide. Each pattern's `guide` module declares one as
/// `PROFILE`. That module also declares `Pattern`, an alias of the pattern's `Lesson` type.
///
/// Read the fields only in `const` contexts. If code used a whole profile at run time, all of the
/// profile's texts would end up in that code's wasm chunk.
pub(crate) struct Profile {
    /// The name in links, as in `About::name`: the folder's name with `-` for `_`.
    pub(crate) name: &'static str,
    /// Other names in links, each with the settings that it implies, such as `detector=swim`.
    pub(crate) aliases: &'static [(&'static str, &'static str)],
    /// The sort key for the learning path, which is the suggested order of the patterns. The lowest
    /// rank comes first. Ranks have gaps, so that a new pattern fits in without renumbering.
    pub(crate) path_rank: u32,
    /// The card on the home page, in two lines. The first is `# question | …`. The second has four
    /// fields separated by `|`: the pattern's name, a teaser, the duration in minutes, and the link
    /// query of the first chapter. Patterns that are adjacent on the learning path and have the
    /// same question share a column.
    pub(crate) home: &'static str,
    /// This pattern's rows in the table "Which pattern when?". Each row is preceded by a line
    /// `# rank N`, where N is its sort key among the rows of all patterns.
    pub(crate) which: &'static str,
    /// The recap cards that close the story, one line for each chapter. A line has the id of the
    /// story part that the card pictures, a title and a text.
    pub(crate) recap: &'static str,
    /// The closing page: interview questions, advice, misconceptions and figures.
    pub(crate) closing: &'static str,
}

impl Profile {
    /// Creates a profile with only a card on the home page, last on the learning path.
    #[allow(dead_code, reason = "a complete pattern sets every field")]
    pub(crate) const fn new(name: &'static str, home: &'static str) -> Profile {
        Profile { name, aliases: &[], path_rank: u32::MAX, home, which: "", recap: "", closing: "" }
    }

    /// Whether `home` has a question, followed by a card for this pattern.
    pub(super) const fn has_card(&self) -> bool {
        let (question, card) = split_line(self.home);
        let Some(fields) = strip_prefix(card, self.name) else { return false };
        strip_prefix(question, "# question | ").is_some() && strip_prefix(fields, " | ").is_some()
    }

    /// Whether the pattern is called `name`.
    pub(super) const fn is_named(&self, name: &str) -> bool {
        matches!(strip_prefix(self.name, name), Some(rest) if rest.is_empty())
    }
}

/// Splits `text` after its first line break.
pub(crate) const fn split_line(text: &str) -> (&str, &str) {
    let (bytes, mut end) = (text.as_bytes(), 0);
    while end < bytes.len() {
        end += 1;
        if bytes[end - 1] == b'\n' {
            break;
        }
    }
    text.split_at(end)
}

/// `str::strip_prefix` as a `const fn`.
const fn strip_prefix<'t>(text: &'t str, prefix: &str) -> Option<&'t str> {
    let mut at = 0;
    while at < prefix.len() {
        if at == text.len() || text.as_bytes()[at] != prefix.as_bytes()[at] {
            return None;
        }
        at += 1;
    }
    Some(text.split_at(at).1)
}

/// Defines `PROFILES`, `WORKSHEETS` and `all` from one `folder = "name-in-links"` for each pattern.
macro_rules! register {
    ($($folder:ident = $name:literal,)*) => {
        // The profile's name must match the pattern's folder. Otherwise the page would find neither
        // the pattern's card nor its wasm chunk.
        $(const _: () = {
            assert!(
                $folder::guide::PROFILE.is_named($name),
                concat!("PROFILE.name must be `", $name, "`, after the pattern's folder")
            );
            assert!(
                $folder::guide::PROFILE.has_card(),
                concat!("home.txt must have the lines `# question | …` and `", $name, " | …`")
            );
        };)*

        /// The profile of every pattern, in the order of the catalog.
        pub(crate) const PROFILES: &[registry::Profile] = &[$($folder::guide::PROFILE),*];

        /// For every pattern, its rank on the learning path and a function that returns its
        /// ready-made worksheet.
        const WORKSHEETS: &[(u32, fn() -> &'static str)] = &[$(
            ($folder::guide::PROFILE.path_rank, <$folder::guide::Pattern as Lesson>::worksheet)
        ),*];

        fn all<const EXERCISES: bool>() -> Catalog {
            Catalog::new(vec![$(
                registry::listed!($folder).also(const { $folder::guide::PROFILE.aliases })
            ),*])
        }
    };
}

/// Creates the catalog entry of a pattern, in a build without code splitting.
#[cfg(not(feature = "chunks"))]
macro_rules! listed {
    ($folder:ident) => {
        crate::lesson::CatalogEntry::new::<$folder::guide::Pattern>()
    };
}

/// Creates the catalog entry of a pattern, in a build with code splitting. The pattern is its own
/// wasm chunk, and its model checks are a second one.
#[cfg(feature = "chunks")]
macro_rules! listed {
    ($folder:ident) => {{
        use crate::lesson::{AnyLesson, Check, Checking, Entry, Lesson, CatalogEntry};

        fn lesson() -> &'static dyn AnyLesson {
            static LESSON: &dyn AnyLesson = &Entry::<$folder::guide::Pattern>::with_checker(prove);
            LESSON
        }

        crate::split_point!(stringify!($folder), fn enter() -> &'static dyn AnyLesson = lesson);
        crate::split_point!(
            concat!(stringify!($folder), "_checks"),
            fn prove(check: &Check) -> Box<dyn Checking> = $folder::guide::Pattern::begin_check
        );

        let listed = CatalogEntry::lazy::<$folder::guide::Pattern>(enter).without_details();
        if EXERCISES { listed } else { listed.without_exercises() }
    }};
}

pub(super) use {listed, register};

#[cfg(test)]
mod tests {
    use super::Profile;

    #[test]
    fn a_card_needs_a_question_and_the_exact_name() {
        assert!(Profile::new("ring", "# question | Why?\r\nring | Because. | 2").has_card());
        for home in ["", "ring | Because.", "# question | Why?\n", "# question | Why?\nrings | A"] {
            assert!(!Profile::new("ring", home).has_card(), "{home}");
        }
    }

    #[test]
    fn names_are_compared_exactly() {
        let profile = Profile::new("ring", "");
        let names = ["ring", "Ring", "rin", "rings"];
        assert_eq!(names.map(|name| profile.is_named(name)), [true, false, false, false]);
    }
}
