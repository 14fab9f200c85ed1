//! Turns the list of patterns into catalog entries and profiles.

/// A pattern's entries in the catalog and the guide. Each pattern declares one as `guide::PROFILE`.
///
/// Read its fields only in constants. Using a whole profile at run time would link all of its texts
/// into the wasm chunk that does so.
pub(crate) struct Profile {
    /// The name in links, as in `About::name`.
    pub(crate) name: &'static str,
    /// Other names in links, each with the settings that it implies, such as `detector=swim`.
    pub(crate) aliases: &'static [(&'static str, &'static str)],
    /// The position on the learning path, lowest first. Ranks leave gaps for new patterns.
    pub(crate) path_rank: u32,
    /// The card on the home page: `# question | …`, then a line with the name, the teaser, the
    /// minutes and the query of the first chapter. Neighbors on the path with the same question
    /// share a column.
    pub(crate) home: &'static str,
    /// The rows of "Which pattern when?". Each follows a line `# rank N`, which orders it among the
    /// rows of all patterns.
    pub(crate) which: &'static str,
    /// The recap cards, one line for each chapter: the id of the part to show, a title and a text.
    pub(crate) recap: &'static str,
    /// The closing page: interview questions, advice, misconceptions and figures.
    pub(crate) closing: &'static str,
}

/// Defines `PROFILES`, `WORKSHEETS` and `all` from one `folder::Type` for each pattern.
///
/// The modules are declared outside this macro, because rustfmt would not find them in it.
macro_rules! register {
    ($($folder:ident :: $lesson:ident,)*) => {
        /// The profile of every pattern, in the order of the catalog.
        pub(crate) const PROFILES: &[registry::Profile] = &[$($folder::guide::PROFILE),*];

        /// The rank on the learning path and the ready worksheet of every pattern.
        const WORKSHEETS: &[(u32, fn() -> &'static str)] = &[$(
            ($folder::guide::PROFILE.path_rank, <$folder::$lesson as Lesson>::worksheet)
        ),*];

        fn all<const EXERCISES: bool>() -> Catalog {
            Catalog::new(vec![$(
                registry::listed!($folder::$lesson).also(const { $folder::guide::PROFILE.aliases })
            ),*])
        }
    };
}

/// Lists a pattern that is linked into the program.
#[cfg(not(feature = "chunks"))]
macro_rules! listed {
    ($folder:ident :: $lesson:ident) => {
        crate::lesson::Listed::new::<$folder::$lesson>()
    };
}

/// Lists a pattern that is its own wasm chunk, with a second chunk for its model checks.
#[cfg(feature = "chunks")]
macro_rules! listed {
    ($folder:ident :: $lesson:ident) => {{
        use crate::lesson::{AnyLesson, Check, Checking, Entry, Lesson, Listed};

        fn lesson() -> &'static dyn AnyLesson {
            static LESSON: &dyn AnyLesson = &Entry::<$folder::$lesson>::proved_by(prove);
            LESSON
        }

        crate::split_point!(stringify!($folder), fn enter() -> &'static dyn AnyLesson = lesson);
        crate::split_point!(
            concat!(stringify!($folder), "_checks"),
            fn prove(check: &Check) -> Box<dyn Checking> = $folder::$lesson::begin_check
        );

        let listed = Listed::found_by::<$folder::$lesson>(enter).in_short();
        if EXERCISES { listed } else { listed.without_exercises() }
    }};
}

pub(super) use {listed, register};
