//! A pattern's entries in the catalog and the guide (the home page and the explanatory pages):
//! its `Profile`, and an entry point to its code. `src/patterns.rs` collects both.

/// A pattern's entries in the catalog and the guide. Each pattern's `guide` module declares one as
/// `PROFILE`. That module also calls [`entry_point!`].
///
/// Read the fields only in `const` contexts. If code used a whole profile at run time, all of the
/// profile's texts would end up in that code's wasm chunk.
pub struct Profile {
    /// The name in links, as in `About::name`: the folder's name with `-` for `_`.
    pub name: &'static str,
    /// Other names in links, each with the settings that it implies, such as `detector=swim`.
    pub aliases: &'static [(&'static str, &'static str)],
    /// The sort key for the learning path, which is the suggested order of the patterns. The lowest
    /// rank comes first. Ranks have gaps, so that a new pattern fits in without renumbering.
    pub path_rank: u32,
    /// The card on the home page, in two lines. The first is `# question | …`. The second has four
    /// fields separated by `|`: the pattern's name, a teaser, the duration in minutes, and the link
    /// query of the first chapter. Patterns that are adjacent on the learning path and have the
    /// same question share a column.
    pub home_card: &'static str,
    /// This pattern's rows in the table "Which pattern when?". Each row is preceded by a line
    /// `# rank N`, where N is its sort key among the rows of all patterns.
    pub which_pattern_rows: &'static str,
    /// The recap cards that close the story, one line for each chapter. A line has the id of the
    /// story part that the card pictures, a title and a text.
    pub recap_cards: &'static str,
    /// The closing page: interview questions, advice, misconceptions and figures.
    pub closing_page: &'static str,
}

impl Profile {
    /// Creates a profile with only a card on the home page, last on the learning path.
    pub const fn new(name: &'static str, home_card: &'static str) -> Profile {
        Profile {
            name,
            aliases: &[],
            path_rank: u32::MAX,
            home_card,
            which_pattern_rows: "",
            recap_cards: "",
            closing_page: "",
        }
    }

    /// Whether `home_card` has a question, followed by a card for this pattern.
    pub const fn has_card(&self) -> bool {
        let (question, card) = split_first_line(self.home_card);
        let Some(fields) = strip_prefix(card, self.name) else { return false };
        strip_prefix(question, "# question | ").is_some() && strip_prefix(fields, " | ").is_some()
    }

    /// Whether the pattern's name is that of the crate `package`, with `-` for `_`.
    pub const fn matches_crate_name(&self, package: &str) -> bool {
        let (mut name, mut package) = (self.name.as_bytes(), package.as_bytes());
        while let ([a, name_rest @ ..], [b, package_rest @ ..]) = (name, package) {
            if *a != if *b == b'_' { b'-' } else { *b } {
                return false;
            }
            (name, package) = (name_rest, package_rest);
        }
        name.is_empty() && package.is_empty()
    }
}

/// Splits `text` after its first line break.
pub const fn split_first_line(text: &str) -> (&str, &str) {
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

/// Defines `Pattern`, an alias of the pattern's `Lesson` type, and the function `lesson`, which
/// returns the type-erased pattern. That function is not generic, so the pattern's recorder and
/// model checker are compiled once, in the pattern's crate. The optional second argument is the
/// pattern's free play.
///
/// In the page, the pattern is a chunk that is named after its crate. Its model checks, its free
/// play and its adaptive story are three more.
#[macro_export]
macro_rules! entry_point {
    ($pattern:ty) => {
        $crate::entry_point!($pattern, $crate::live::DefaultPlay);
    };
    ($pattern:ty, $play:ty) => {
        pub type Pattern = $pattern;

        #[inline(never)]
        pub fn lesson() -> &'static dyn $crate::lesson::AnyLesson {
            fn erased() -> &'static dyn $crate::lesson::AnyLesson {
                static LESSON: &dyn $crate::lesson::AnyLesson =
                    &$crate::lesson::LessonAdapter::<Pattern>::with_entry_points(
                        prove,
                        play,
                        || ADAPTIVE.get(),
                        <$play as $crate::live::Play<Pattern>>::SETUP,
                        <$play as $crate::live::Play<Pattern>>::FAULTS,
                    );
                LESSON
            }

            $crate::split_point!(
                env!("CARGO_CRATE_NAME"),
                fn enter() -> &'static dyn $crate::lesson::AnyLesson = erased
            );
            $crate::split_point!(
                concat!(env!("CARGO_CRATE_NAME"), "_checks"),
                fn prove(check: &$crate::Check) -> Box<dyn $crate::AnyRunningCheck> =
                    begin_check
            );
            $crate::split_point!(
                concat!(env!("CARGO_CRATE_NAME"), "_live"),
                fn play() -> $crate::live::LiveEntryPoints =
                    $crate::live::live_entry_points::<Pattern, $play>
            );

            type Derive = fn(&$crate::link::Link, u32) -> $crate::run::IncrementalRun;
            const ADAPTIVE: $crate::split::Chunk<Derive> = $crate::chunk!(
                concat!(env!("CARGO_CRATE_NAME"), "_adaptive"),
                Derive,
                $crate::run::recorder::start_recording::<Pattern>
            );

            fn begin_check(check: &$crate::Check) -> Box<dyn $crate::AnyRunningCheck> {
                (const { <Pattern as $crate::lesson::Lesson>::CHECKS.start })(check)
            }

            enter()
        }
    };
}

pub use entry_point;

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
        assert_eq!(names.map(|name| profile.matches_crate_name(name)), [true, false, false, false]);
        assert!(Profile::new("hash-ring", "").matches_crate_name("hash_ring"));
        assert!(!Profile::new("hash_ring", "").matches_crate_name("hash_ring"));
    }
}
