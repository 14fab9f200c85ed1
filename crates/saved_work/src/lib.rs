//! Decides what is saved of a learner's work, for whom, and how it outlasts other tabs, other
//! versions and a full storage.
//!
//! [`progress`] is the saved format, and decides what counts as read. [`ownership`] stores it,
//! along with drafts and answers, for practice or for one student. The caller supplies the
//! [storage](ownership::Storage) and the reader's position.

pub mod ownership;
pub mod progress;
