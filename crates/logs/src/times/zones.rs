//! The time zone abbreviations, such as CET. One that has several meanings, such as CST, is read in
//! the light of the log's other times. The user is told if the choice affects the order.

use super::stamp::{HOUR, SECOND, Stamp};
use crate::notes::Notes;

const MINUTE: i64 = 60 * SECOND;

/// Abbreviations with one meaning, and their offsets in minutes.
const ZONES: [(&str, i64); 23] = [
    ("Z UT UTC GMT WET", 0),
    ("CET MEZ WEST", 60),
    ("CEST MESZ EET SAST", 120),
    ("EEST MSK IDT", 180),
    ("SGT HKT AWST PHT", 480),
    ("JST KST", 540),
    ("ACST", 570),
    ("AEST", 600),
    ("ACDT", 630),
    ("AEDT", 660),
    ("NZST", 720),
    ("NZDT", 780),
    ("BRST", -120),
    ("NDT", -150),
    ("BRT", -180),
    ("NST", -210),
    ("EDT", -240),
    ("EST CDT", -300),
    ("MDT", -360),
    ("MST PDT", -420),
    ("AKDT", -480),
    ("AKST HDT", -540),
    ("HST", -600),
];

/// An abbreviation with several meanings.
struct Ambiguous {
    name: &'static str,
    /// Each place with its offset in minutes, and the abbreviation that it uses in the other half
    /// of the year. The first place is the default.
    places: &'static [(&'static str, i64, &'static str)],
}

const AMBIGUOUS: [Ambiguous; 4] = [
    Ambiguous { name: "CST", places: &[("Chicago", -360, "CDT"), ("China", 480, "")] },
    Ambiguous { name: "PST", places: &[("Los Angeles", -480, "PDT"), ("Manila", 480, "")] },
    Ambiguous {
        name: "IST",
        places: &[("India", 330, ""), ("Ireland", 60, ""), ("Israel", 120, "IDT")],
    },
    Ambiguous { name: "BST", places: &[("London", 60, "GMT"), ("Bangladesh", 360, "")] },
];

/// Returns the abbreviation that `word` is, and its default offset in nanoseconds.
pub(super) fn zone(word: &str) -> Option<(&'static str, i64)> {
    let word = if word == "z" { "Z" } else { word };
    if !word.bytes().all(|byte| byte.is_ascii_uppercase()) {
        return None;
    }
    let plain = ZONES.iter().flat_map(|(names, it)| names.split(' ').map(|name| (name, *it)));
    let mut all = plain.chain(AMBIGUOUS.iter().map(|it| (it.name, it.places[0].1)));
    all.find(|(name, _)| *name == word).map(|(name, minutes)| (name, minutes * MINUTE))
}

/// Chooses the meaning of each ambiguous abbreviation, and moves its `times` accordingly. Each of
/// `stamps` has its index in `times`.
///
/// A place is certain if the log also has its other abbreviation, as with CST and CDT. Otherwise
/// the first place is taken with which the times come within an hour of the log's other times, or
/// else the default.
pub(super) fn resolve(
    times: &mut [Option<i64>],
    stamps: &[(usize, &Stamp)],
    line_of: impl Fn(usize) -> u32,
    notes: &mut Notes,
) {
    for Ambiguous { name, places } in &AMBIGUOUS {
        let own = stamps.iter().filter(|(_, it)| it.zone == *name).map(|(at, _)| *at);
        let own: Vec<usize> = own.collect();
        let Some(ours) = range(own.iter().filter_map(|at| times[*at])) else { continue };
        let others = (0..times.len()).filter(|at| own.binary_search(at).is_err());
        let Some(theirs) = range(others.filter_map(|at| times[at])) else { continue };
        let shift = |minutes: i64| (places[0].1 - minutes) * MINUTE;
        let is_near = |minutes: i64| {
            ours.0.saturating_add(shift(minutes) - HOUR) <= theirs.1
                && ours.1.saturating_add(shift(minutes) + HOUR) >= theirs.0
        };
        let has = |other: &str| !other.is_empty() && stamps.iter().any(|(_, it)| it.zone == other);
        let certain = places.iter().find(|it| has(it.2));
        let (place, minutes, _) =
            certain.or_else(|| places.iter().find(|it| is_near(it.1))).unwrap_or(&places[0]);
        for at in &own {
            times[*at] = times[*at].and_then(|ns| ns.checked_add(shift(*minutes)));
        }
        if certain.is_none() {
            notes.add_remark(name, line_of(own[0]), || {
                format!(
                    "“{name}” has several meanings, and is read as the time in {place}. That is a \
                     guess, so the order of events may be wrong."
                )
            });
        }
    }
}

fn range(times: impl Iterator<Item = i64> + Clone) -> Option<(i64, i64)> {
    times.clone().min().zip(times.max())
}
