//! The machinery that registers patterns: the `Profile` that each pattern declares, and the
//! `register!` macro, which builds the catalog and the list of profiles.

/// A pattern's entries in the catalog and the guide. Each pattern declares one as `guide::PROFILE`.
///
/// Read its fields only in `const` contexts. Code that uses a whole profile at run time would pull
/// all of the profile's texts into its own wasm chunk.
pub(crate) struct Profile {
    /// The name in links, as in `About::name`.
    pub(crate) name: &'static str,
    /// Other names in links, each with the settings that it implies, such as `detector=swim`.
    pub(crate) aliases: &'static [(&'static str, &'static str)],
    /// The sort key for the learning path, lowest first. Ranks are not consecutive, so that a new
    /// pattern can be inserted without renumbering the others.
    pub(crate) path_rank: u32,
    /// The card on the home page, in two lines. The first is `# question | …`. The second has four
    /// fields separated by `|`: the pattern's name, a teaser, the duration in minutes, and the link
    /// query of the first chapter. Patterns that are adjacent on the learning path and have the
    /// same question share a column.
    pub(crate) home: &'static str,
    /// This pattern's rows in the table "Which pattern when?". Each row is preceded by a line `#
    /// rank N`, where N is its sort key among the rows of all patterns.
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

        /// For every pattern, its rank on the learning path and a function that returns its
        /// ready-made worksheet.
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

/// Creates the catalog entry of a pattern, in a build without code splitting.
#[cfg(not(feature = "chunks"))]
macro_rules! listed {
    ($folder:ident :: $lesson:ident) => {
        crate::lesson::Listed::new::<$folder::$lesson>()
    };
}

/// Creates the catalog entry of a pattern, in a build with code splitting. The pattern is its own
/// wasm chunk, and its model checks are a second one.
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
