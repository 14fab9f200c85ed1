//! Keeps the old names of methods that were renamed after a release.

use crate::progress::Progress;

impl Progress {
    #[doc(hidden)]
    #[deprecated(note = "now called `record_part`")]
    pub fn came(&mut self, pattern: &str, part_and_total: (u32, u32), done: bool) {
        self.record_part(pattern, part_and_total, done);
    }
}
