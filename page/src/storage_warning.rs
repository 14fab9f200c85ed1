//! The limit on how long a browser keeps saved work.

/// Shown wherever the page says that it keeps something, beside a way to save it as a file.
pub const STORAGE_WARNING: &str =
    "Safari deletes saved work after 7 days without a visit, and so does clearing the site's data.";
