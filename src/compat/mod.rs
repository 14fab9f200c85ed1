//! Re-exports that keep the released paths of moved items working. Each file here belongs to one
//! module that used to have such items, and that module re-exports the file's contents.
//!
//! These paths exist for programs written against earlier versions. The project does not use them.

pub mod intervention;
pub mod lesson;
pub mod view;
