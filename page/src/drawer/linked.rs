//! Opens the tab that a shared link names (`tab=`).

use super::{Change, Drawer, Place};
use session::SharedView;
use yew::prelude::*;

/// The context with the `tab=` of the latest address.
#[derive(Clone, Default, PartialEq)]
pub struct LinkedPlace {
    pub tab: Option<AttrValue>,
    /// Number of addresses so far, so that the same one opens its place again.
    pub visits: u32,
}

impl LinkedPlace {
    /// Returns the value for the next address.
    pub fn next(&self, tab: Option<String>) -> LinkedPlace {
        LinkedPlace { tab: tab.map(Into::into), visits: self.visits + 1 }
    }

    /// Returns the place, if it is a valid one.
    pub fn place(&self) -> Option<Place> {
        Place::parse(self.tab.as_ref()?)
    }
}

/// Shows the linked place, whichever tab was remembered or open, or else calls `present` if the
/// link asks for that.
#[hook]
pub fn use_linked_place(drawer: &Drawer, present: &Callback<()>) {
    let (drawer, present) = (drawer.dispatcher(), present.clone());
    let linked = use_context::<LinkedPlace>();
    use_effect_with(linked.unwrap_or_default(), move |linked| {
        if let Some(place) = linked.place() {
            drawer.dispatch(Change::Show(place));
        } else if linked.tab.as_deref() == Some(SharedView::PRESENT) {
            present.emit(());
        }
    });
}
