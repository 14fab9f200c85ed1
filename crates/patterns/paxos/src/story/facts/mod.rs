//! The facts that the chapters and the scene rest on, found from a run's notes.

pub(crate) mod requests;
pub(crate) mod round;
