//! The conditions `has=NAME`, which only the settings or the typed state can decide.

use crate::Caching;
use crate::engine::message::Note;
use lesson::{Conditions, DerivedFact, Shot};

pub(crate) const CONDITIONS: Conditions<Caching> =
    Conditions { derived_facts, ..Conditions::DEFAULT };

/// Returns these facts:
///
/// - `stale-fill`: The cache stores a price that the database has replaced.
/// - `stale-hit`: It replies with such a price.
fn derived_facts(_: &Caching, shot: &Shot<'_, Caching>) -> Vec<DerivedFact> {
    let (mut facts, mut newest) = (Vec::new(), 0);
    for &(event, node, ref note) in shot.notes() {
        match note {
            Note::Saved(_, price) => newest = price.version,
            Note::Stored(price, _) | Note::Updated(_, price) if price.version < newest => {
                facts.push(DerivedFact::new("stale-fill", event, node));
            }
            Note::Hit(price) if price.version < newest => {
                facts.push(DerivedFact::new("stale-hit", event, node));
            }
            _ => {}
        }
    }
    facts
}
