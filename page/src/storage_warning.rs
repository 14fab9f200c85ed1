//! The limit on how long a browser keeps saved work.

/// Shown on every page that keeps something, and offers to save it as a file.
pub const STORAGE_WARNING: &str =
    "Clearing the site's data deletes saved work, and Safari does so after 7 days without a visit.";
