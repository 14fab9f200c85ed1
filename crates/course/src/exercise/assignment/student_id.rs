//! Validates a student ID's length and characters, with an error message for each problem, and
//! normalizes the ID to lower case without spaces.

/// Maximum number of characters in a student ID.
pub const ID_LENGTH_MAX: usize = 100;

/// The name of the ID in messages, unless a worksheet has its own label for it.
pub(crate) const DEFAULT_ID_LABEL: &str = "the student ID";

/// The characters that a student ID may have besides letters and digits.
const ID_PUNCTUATION: &str = ".-_@+/'";

/// Returns the canonical form of a student ID: in lower case and without spaces. The error is a
/// message for the user.
///
/// ```
/// use patternscope::exercise::assignment::normalize_id;
///
/// assert_eq!(normalize_id(" Ada@Example.edu ").as_deref(), Ok("ada@example.edu"));
/// assert!(normalize_id("").is_err());
/// ```
pub fn normalize_id(typed: &str) -> Result<String, String> {
    normalize_labeled_id(typed, DEFAULT_ID_LABEL)
}

/// Like [`normalize_id`], but an error refers to the ID as `label`.
pub fn normalize_labeled_id(typed: &str, label: &str) -> Result<String, String> {
    let visible = typed.chars().filter(|c| !c.is_whitespace());
    let id: String = visible.flat_map(char::to_lowercase).take(ID_LENGTH_MAX + 1).collect();
    if id.is_empty() {
        return Err(format!("{label} is empty"));
    }
    if id.chars().count() > ID_LENGTH_MAX {
        return Err(format!("{label} is longer than {ID_LENGTH_MAX} characters"));
    }
    if let Some(other) = id.chars().find(|c| !c.is_alphanumeric() && !ID_PUNCTUATION.contains(*c)) {
        return Err(format!(
            "{label} contains “{other}”, but only letters, digits and . - _ @ + / ' are allowed"
        ));
    }
    if !id.contains(char::is_alphanumeric) {
        return Err(format!("{label} has no letter or digit"));
    }
    Ok(id)
}
