//! Keeps the changed assumptions in the drawer's section, from which they get into a shared link.

use crate::drawer::{Change, use_drawer};
use crate::measure::chart::Entry;
use crate::measure::kept::with_kept;
use crate::measure::place;
use session::trade_offs::{ChangedAssumptions, split_assumptions, with_assumptions};
use yew::prelude::*;

/// Adopts the assumptions that a link has put into the section.
#[hook]
pub fn use_linked_assumptions(pattern: &'static str) {
    let section = use_drawer().and_then(|it| it.section().map(String::from));
    use_memo(section, |section| {
        let linked = split_assumptions(section.as_deref().unwrap_or_default()).1;
        with_kept(pattern, |kept| {
            // The chart's own section lacks the assumptions of other charts, which are to stay.
            if !linked.is_empty() && linked != kept.assumed_in_section {
                kept.assumed = linked;
            }
        });
    });
}

/// Writes `assumed` into the section, while that names the chart of `entry`.
#[hook]
pub fn use_assumptions_in_section(
    pattern: &'static str,
    entry: &Entry,
    assumed: ChangedAssumptions,
) {
    let drawer = use_drawer();
    let section = drawer.as_ref().and_then(|it| it.section()).unwrap_or_default().to_string();
    let id = place::values_id(entry.names[0]);
    use_effect_with((section, assumed), move |(section, assumed)| {
        let wanted = with_assumptions(&id, assumed);
        with_kept(pattern, |kept| kept.assumed_in_section = assumed.clone());
        if split_assumptions(section).0 == id && *section != wanted {
            drawer.iter().for_each(|it| it.dispatch(Change::Show(place::of(wanted.clone()))));
        }
    });
}
