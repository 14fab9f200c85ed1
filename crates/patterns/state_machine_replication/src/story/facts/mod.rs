//! The facts that the chapters and the outcomes read from a run.

pub(super) mod cluster;
pub(super) mod partition;
pub(crate) mod requests;
