//! Keeps the changed assumptions in the drawer's section, from which they get into a shared link.

use crate::drawer::{Change, LinkedPlace, use_drawer};
use crate::measure::kept::with_kept;
use crate::measure::place;
use session::charts::values::Entry;
use session::trade_offs::{ChangedAssumptions, split_assumptions, with_assumptions};
use yew::prelude::*;

/// Replaces the assumptions by those of a link to **All values**, once for each visit.
#[hook]
pub fn use_linked_assumptions(pattern: &'static str) {
    let linked = use_context::<LinkedPlace>();
    let linked = linked.unwrap_or_default();
    let section = linked.place().and_then(|place| place.section).unwrap_or_default();
    with_kept(pattern, |kept| {
        if section.starts_with(&place::values_id("")) && kept.visits != linked.visits {
            (kept.assumed, kept.visits) = (split_assumptions(&section).1, linked.visits);
        }
    });
}

/// Writes `assumed` into the section, while that names the chart of `entry`.
#[hook]
pub fn use_assumptions_in_section(entry: &Entry, assumed: ChangedAssumptions) {
    let drawer = use_drawer();
    let section = drawer.as_ref().and_then(|it| it.section()).unwrap_or_default().to_string();
    let id = place::values_id(entry.names[0]);
    use_effect_with((section, assumed), move |(section, assumed)| {
        let wanted = with_assumptions(&id, assumed);
        if split_assumptions(section).0 == id && *section != wanted {
            drawer.iter().for_each(|it| it.dispatch(Change::Show(place::of(wanted.clone()))));
        }
    });
}
