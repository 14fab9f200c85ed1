//! Released paths of items that have moved. The old parent module re-exports each file's contents.
//!
//! These paths exist for programs written against earlier versions. The project does not use them.

pub mod intervention;
pub mod lesson;
pub mod view;
