//! The context that the root component passes to every page.

use patternscope::lesson::Catalog;
use std::rc::Rc;
use yew::prelude::*;

/// The shared catalog, which already has the initial address's run cached.
#[derive(Clone, Properties)]
pub struct AppContext {
    pub catalog: Rc<Catalog>,
}

impl PartialEq for AppContext {
    fn eq(&self, other: &AppContext) -> bool {
        Rc::ptr_eq(&self.catalog, &other.catalog)
    }
}
