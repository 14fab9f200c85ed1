//! Keeps the old import paths of items that have moved since a release.
//!
//! There is one file here for each module that lost such items. The file re-exports the moved items
//! under their old names, and the old module re-exports the file's contents.
//!
//! These paths exist for programs written against earlier versions. The project does not use them.

pub mod intervention;
pub mod lesson;
mod methods;
pub mod renamed;
pub mod view;
