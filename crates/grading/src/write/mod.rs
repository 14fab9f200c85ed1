//! Turns the grades into a gradebook, feedback and imports.

pub(crate) mod csv;
pub(crate) mod feedback;
pub(crate) mod gradescope;
pub(crate) mod import;
pub(crate) mod policy;
pub(crate) mod repeats;
pub(crate) mod students;
