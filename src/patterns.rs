//! The list of all patterns, from which the catalog and the list of built-in worksheets are made.
//! The catalog keeps the order of this list. The learning path (the suggested order of study) is
//! separate: each pattern sets its position there in its own `guide/mod.rs`.
//!
//! docs/adding-a-pattern.md shows how to add a pattern.

/// Passes the crate of every pattern to the macro `$then`, in the order of the catalog.
#[doc(hidden)]
#[macro_export]
macro_rules! with_patterns {
    ($then:ident) => {
        $then! {
            vector_clock,
            two_phase_commit,
            quorum,
            failure_detector,
            version_vector,
            lease,
            state_machine_replication,
            federated_query,
            leader_follower,
            sharding,
            idempotency,
            caching,
            message_queue,
            paxos,
            isolation,
        }
    };
}

use course::catalog::{Catalog, CatalogEntry};
use lesson::kit::trade_offs::TradeOffs;
use lesson::registry::Profile;
use lesson::{ExperimentPurpose, Lesson, sort_by_key};

macro_rules! export {
    ($($folder:ident,)*) => { $(#[doc(inline)] pub use ::$folder;)* };
}

/// Defines `PROFILES`, `WORKSHEETS`, `TRADE_OFFS` and `entries`.
macro_rules! register {
    ($($folder:ident,)*) => {
        // The profile's name must match the pattern's crate. Otherwise the page would find neither
        // the pattern's card nor its wasm chunk.
        $(const _: () = {
            assert!(
                $folder::guide::PROFILE.matches_crate_name(stringify!($folder)),
                concat!("PROFILE.name must be `", stringify!($folder), "`, with `-` for `_`")
            );
            assert!(
                $folder::guide::PROFILE.has_card(),
                concat!(stringify!($folder), ": home.txt needs `# question | …` and `NAME | …`")
            );
        };)*

        /// The profile of every pattern, in the order of the catalog.
        pub(crate) const PROFILES: &[Profile] = &[$($folder::guide::PROFILE),*];

        /// For every pattern, its rank on the learning path and its ready-made worksheet.
        const WORKSHEETS: &[(u32, &str)] = &[$(
            ($folder::guide::PROFILE.path_rank, <$folder::guide::Pattern as Lesson>::WORKSHEET)
        ),*];

        /// For every pattern, its name and a function that returns its trade-offs.
        const TRADE_OFFS: &[(&str, fn() -> TradeOffs)] = &[$(
            ($folder::guide::PROFILE.name, <$folder::guide::Pattern as Lesson>::trade_offs)
        ),*];

        fn entries<const EXERCISES: bool>() -> Vec<CatalogEntry> {
            vec![$({
                let entry = CatalogEntry::lazy::<$folder::guide::Pattern>($folder::guide::lesson);
                trimmed::<EXERCISES>(entry).with_aliases(const { $folder::guide::PROFILE.aliases })
            }),*]
        }
    };
}

/// Registers the tutorial's example too, unless the list has a reader's copy of it. This crate's
/// unit tests then check the guide and the static pages with the smallest pattern.
#[cfg(test)]
macro_rules! register_with_example {
    ([$($seen:ident)*]) => {
        use tutorial as sequence_number;
        register!($($seen,)* sequence_number,);
    };
    ([$($seen:ident)*] sequence_number, $($rest:ident,)*) => { with_patterns!(register); };
    ([$($seen:ident)*] $next:ident, $($rest:ident,)*) => {
        register_with_example!([$($seen)* $next] $($rest,)*);
    };
    ($($folder:ident,)*) => { register_with_example!([] $($folder,)*); };
}

with_patterns!(export);
#[cfg(not(test))]
with_patterns!(register);
#[cfg(test)]
with_patterns!(register_with_example);

fn catalog_of(entries: Vec<CatalogEntry>) -> Catalog {
    let challenges = CatalogEntry::lazy::<challenges::ChallengeProtocol>(challenges::lesson);
    Catalog::new(entries).with_unlisted(challenges)
}

/// In a build with code splitting, drops the texts that load with the pattern's own chunk.
#[inline(always)]
fn trimmed<const EXERCISES: bool>(entry: CatalogEntry) -> CatalogEntry {
    if !cfg!(feature = "chunks") {
        entry
    } else if EXERCISES {
        entry.without_details()
    } else {
        entry.without_details().without_exercises()
    }
}

/// Returns the catalog of all patterns.
pub fn catalog() -> Catalog {
    catalog_of(entries::<false>())
}

/// Returns the catalog with one more pattern, unless it has a pattern of that name.
pub fn catalog_with(added: CatalogEntry) -> Catalog {
    let mut all = entries::<false>();
    if all.iter().all(|entry| entry.about.name != added.about.name) {
        all.push(added);
    }
    catalog_of(all)
}

/// Returns the catalog with the exercises of all patterns, for the screens that list them all.
///
/// In a release build of the page, `catalog` has a pattern's exercises only once that pattern is
/// loaded. This keeps the first download small.
pub fn catalog_with_exercises() -> Catalog {
    catalog_of(entries::<true>())
}

/// Returns the text of each pattern's built-in worksheet, in the order of the learning path. The
/// worksheets are not part of the catalog, so that a first visit does not download them.
pub fn builtin_worksheets() -> impl Iterator<Item = &'static str> {
    let mut worksheets = WORKSHEETS.to_vec();
    sort_by_key(&mut worksheets, |(rank, _)| *rank);
    worksheets.into_iter().map(|(_, file)| file).filter(|file| !file.is_empty())
}

/// Returns what the settings of `pattern` buy and cost. This is not part of the catalog, so that a
/// first visit does not download it.
pub fn trade_offs(pattern: &str) -> TradeOffs {
    let found = TRADE_OFFS.iter().find(|(name, _)| *name == pattern);
    found.map_or(TradeOffs::NONE, |(_, declared)| declared())
}

/// Returns the drawer's tab with the evidence for an experiment, if its scene does not show it. The
/// text is that of a link's `tab=`.
pub fn evidence_tab(pattern: &str, shows: ExperimentPurpose) -> Option<&'static str> {
    match (pattern, shows) {
        // The bytes that each source sends, and the rows of the result.
        ("federated-query", ExperimentPurpose::Claim(2 | 11)) => Some("algorithm.plan"),
        // The formats of the sources.
        ("federated-query", ExperimentPurpose::Claim(12)) => Some("settings"),
        // The bytes that vectors and syncs take.
        ("vector-clock", ExperimentPurpose::Claim(9))
        | ("version-vector", ExperimentPurpose::Claim(9 | 10)) => Some("state"),
        _ => None,
    }
}
