//! Keeps the paths and names of earlier releases working. The project itself does not use them.

pub mod renamed;

/// Whether a part tells a crash, in a pattern that does not declare such parts.
pub(crate) fn is_crash_id(id: &str) -> bool {
    id.contains("crash")
}
