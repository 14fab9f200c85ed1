//! Fails a caption test if a phrase that its oracles look for occurs in none of its runs. Without
//! this check, rewording a caption would silently disable its oracle.

use crate::support::grammar::texts;
use lesson::run::Trace;

/// The phrases that no run has contained yet.
#[derive(Debug)]
pub struct UnseenPhrases {
    /// Phrases that may occur in any text of a run.
    pub anywhere: Vec<&'static str>,
    /// IDs of story parts, each with a phrase that must occur in that part's caption.
    pub in_parts: Vec<(&'static str, &'static str)>,
}

impl UnseenPhrases {
    /// Removes the phrases that occur in `trace`.
    pub fn remove_seen(&mut self, trace: &Trace) {
        if !self.anywhere.is_empty() {
            let all = texts(trace);
            self.anywhere.retain(|phrase| !all.iter().any(|text| text.contains(phrase)));
        }
        for part in trace.parts.iter().filter(|part| part.trigger_event.is_some()) {
            self.in_parts.retain(|(id, phrase)| !(part.name == *id && part.text.contains(phrase)));
        }
    }

    /// Whether every phrase has occurred.
    pub fn is_empty(&self) -> bool {
        self.anywhere.is_empty() && self.in_parts.is_empty()
    }

    /// Asserts that every phrase has occurred.
    #[track_caller]
    pub fn assert_empty(&self) {
        assert!(
            self.is_empty(),
            "no run contains these phrases; if a text was reworded, update its oracle: {self:#?}"
        );
    }
}
