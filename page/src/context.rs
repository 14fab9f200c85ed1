//! Defines the Yew context through which the root component shares the catalog of patterns with
//! every page.

use patternscope::lesson::Catalog;
use std::rc::Rc;
use yew::prelude::*;

/// The shared catalog of patterns. When the app mounts, the run for the page's initial URL has
/// already been simulated, and is cached in the catalog.
#[derive(Clone, Properties)]
pub struct AppContext {
    pub catalog: Rc<Catalog>,
}

impl PartialEq for AppContext {
    fn eq(&self, other: &AppContext) -> bool {
        Rc::ptr_eq(&self.catalog, &other.catalog)
    }
}
