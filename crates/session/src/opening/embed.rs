//! Defines the embed modes (`embed=` in a link). A mode selects the part of the page that an iframe
//! shows. `static/boot.js` repeats the modes' keywords, so add any new keyword to that file too.

use crate::Session;

/// The part of the page that is shown when it is embedded in an iframe.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Embed {
    /// Stage, caption and diagram.
    Run,
    /// Stage, caption and story.
    Story,
    /// Stage, caption and algorithm.
    Code,
    /// Stage, caption and charts.
    Chart,
}

impl Embed {
    /// Each variant with its keyword in links.
    const WORDS: [(&str, Embed); 4] = [
        ("1", Embed::Run),
        ("story", Embed::Story),
        ("code", Embed::Code),
        ("chart", Embed::Chart),
    ];

    /// Returns its keyword in links.
    pub fn link_keyword(self) -> &'static str {
        let own = Embed::WORDS.iter().find(|(_, part)| *part == self);
        own.map_or("1", |(word, _)| word)
    }
}

impl Session {
    /// Returns the embed mode, or `None` if the page is not embedded.
    pub fn embed(&self) -> Option<Embed> {
        let word = self.link.embed.as_deref()?;
        Embed::WORDS.iter().find(|(known, _)| *known == word).map(|(_, part)| *part)
    }

    /// Whether the page is embedded in another page.
    pub fn embedded(&self) -> bool {
        self.embed().is_some()
    }
}
