//! Declares which parts of a pattern's chapters stay true under other settings, and with which
//! numbers. `crates/session/src/compat/placement/` finds the parts' moments and applies the result.

use crate::run::Trace;
use std::fmt::Display;

/// A pattern's declarations for telling its chapters in a changed run.
#[derive(Copy, Clone)]
pub struct Retellings {
    /// Returns how the part with this id reads at this event, or `None` if it is not true there.
    ///
    /// The run differs from the part's own only in the settings above the scene, and in the
    /// [script that they need](super::Lesson::chapter_script). The event is of the same kind as the
    /// part's own, unless the part is in `self_placed`.
    pub retell: fn(&str, &Trace, u32) -> Option<Retold>,
    /// The ids of the parts that are shown at the first event at which `retell` accepts them.
    pub self_placed: &'static [&'static str],
    /// The cues that only choose a layout, and so stay set under any text.
    pub layout_cues: &'static [&'static str],
}

impl Retellings {
    /// Vouches for no part.
    pub const NONE: Retellings =
        Retellings { retell: |_, _, _| None, self_placed: &[], layout_cues: &[] };
}

/// The edits that make a part true of a changed run.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Retold {
    /// The words to replace, and their replacements.
    pub swaps: Vec<(&'static str, String)>,
    pub keeps_quiz: bool,
    pub drops_detail: bool,
    /// Whether only the layout cues stay set.
    pub drops_cues: bool,
}

impl Retold {
    /// Keeps the part as it is, but without its quiz.
    pub fn new() -> Retold {
        Retold::default()
    }

    /// Replaces the whole words `from` wherever they occur in the title, text, detail, quiz and
    /// focus. A space also matches a no-break space. Of two swaps at one place, the first wins.
    pub fn swap(mut self, from: &'static str, to: impl Display) -> Retold {
        self.swaps.push((from, to.to_string()));
        self
    }

    /// Like [`swap`](Self::swap), for words that are false only if `applies`.
    pub fn swap_if(self, applies: bool, from: &'static str, to: impl Display) -> Retold {
        if applies { self.swap(from, to) } else { self }
    }

    /// Keeps the quiz if its question, answer and reason are true. It is asked only if the next
    /// part, which answers it, is retold too.
    pub fn quiz_if(self, is_true: bool) -> Retold {
        Retold { keeps_quiz: is_true, ..self }
    }

    /// Keeps the text behind "More detail" only if it is true.
    pub fn detail_if(self, is_true: bool) -> Retold {
        Retold { drops_detail: !is_true, ..self }
    }

    /// Keeps the cues that assert something only if that is true.
    pub fn cues_if(self, is_true: bool) -> Retold {
        Retold { drops_cues: !is_true, ..self }
    }

    /// Returns the retelling if the part's title and text are true with it.
    pub fn when(self, is_true: bool) -> Option<Retold> {
        is_true.then_some(self)
    }
}
