//! Opens the tab that a shared link names (`tab=`).

use super::{Change, Drawer, Place};
use yew::prelude::*;

/// The context with the place that the latest address named, if that was a valid one.
#[derive(Clone, Default, PartialEq)]
pub struct LinkedPlace {
    place: Option<Place>,
    /// Number of addresses so far, so that the same one opens its place again.
    visits: u32,
}

impl LinkedPlace {
    /// Returns the value for the next address.
    pub fn next(&self, tab: Option<&str>) -> LinkedPlace {
        LinkedPlace { place: tab.and_then(Place::parse), visits: self.visits + 1 }
    }
}

/// Shows the linked place, whichever tab was remembered or open.
#[hook]
pub fn use_linked_place(drawer: &Drawer) {
    let (linked, drawer) = (use_context::<LinkedPlace>(), drawer.dispatcher());
    use_effect_with(linked.filter(|it| it.place.is_some()), move |linked| {
        if let Some(place) = linked.clone().and_then(|it| it.place) {
            drawer.dispatch(Change::Show(place));
        }
    });
}
