//! Defines the Yew contexts through which the root component shares the catalog of patterns, and
//! what it knows of a live run's origin.

use course::catalog::Catalog;
use session::AuthorBoundaries;
use std::rc::Rc;
use yew::prelude::*;

/// The shared catalog of patterns. When the app mounts, the run for the page's initial URL has
/// already been simulated, and is cached in the catalog.
#[derive(Clone, Properties)]
pub struct AppContext {
    pub catalog: Rc<Catalog>,
}

/// The origin of the live run that is open.
#[derive(Copy, Clone, Default, PartialEq)]
pub struct PlayContext {
    /// Whether the run opened paused, and has not played since.
    pub is_waiting: bool,
    pub authors: AuthorBoundaries,
}

impl PartialEq for AppContext {
    fn eq(&self, other: &AppContext) -> bool {
        Rc::ptr_eq(&self.catalog, &other.catalog)
    }
}
