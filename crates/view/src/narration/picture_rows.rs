//! [`PictureRows`]: the narration of a picture that takes the place of a pattern's scene.

use lesson::run::Trace;

/// Returns the text of a placeholder for an event.
pub type PlaceholderValue = fn(&Trace, u32) -> String;

/// Rows with the words of a picture that has other names and details than the pattern's scene.
///
/// They precede the pattern's rows, and **Step** quotes them in place of the event's own sentences.
/// They have one more weight, `step`, for a quiet event whose words only **Step** says.
#[derive(Copy, Clone, Debug, Default)]
pub struct PictureRows {
    /// The texts of the rows, in order of precedence.
    pub texts: &'static [&'static str],
    /// The further placeholders that these rows may use.
    pub placeholders: &'static [(&'static str, PlaceholderValue)],
}

impl PictureRows {
    pub(super) fn placeholder(&self, name: &str) -> Option<PlaceholderValue> {
        self.placeholders.iter().find(|(own, _)| *own == name).map(|(_, value)| *value)
    }
}
