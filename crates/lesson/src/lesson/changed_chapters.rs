//! Relates a link to the chapters from which it results by changing settings above the scene.

use super::storyboard::Storyboard;
use crate::link::Link;

/// Maps a chapter's index to [its script](super::Lesson::chapter_script) under some settings.
type Scripts<'s> = &'s dyn Fn(usize) -> Option<String>;

impl Storyboard {
    /// Returns the link of the chapter with this index, with its script from `scripts`.
    #[doc(hidden)]
    pub fn scripted_link(&self, pattern: &str, index: usize, scripts: Scripts) -> Link {
        let own = self.chapters[index].link(pattern);
        let Some(script) = scripts(index) else { return own };
        let Link { acts, skips, .. } = Link::parse(&format!("{pattern}?{script}"));
        Link { acts, skips, ..own }
    }

    /// Returns the indexes of the chapters from which `link` differs only in settings above the
    /// scene. `scripts` has their scripts under the link's settings.
    #[doc(hidden)]
    pub fn chapters_behind(&self, link: &Link, scripts: Scripts) -> Vec<usize> {
        let other_settings = |link: Link| {
            self.settings.iter().fold(link, |link, (name, _)| link.with_param(name, None))
        };
        let own = other_settings(link.clone());
        let is_behind = |index: &usize| {
            let chapter = self.scripted_link(&link.pattern, *index, scripts);
            other_settings(chapter).same_run_in_any_order(&own)
        };
        (0..self.chapters.len()).filter(is_behind).collect()
    }
}
