//! The remarks above the card's rows, which say what became of the reader's faults.

use super::WhatIfCard;
use crate::Session;
use what_if::{FaultTexts, NoChangeExplainer, ScriptConflictFinder, limit_notice};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The words before the text.
    pub prefix: &'static str,
    pub text: String,
    /// The event from which it applies.
    pub event: u32,
}

impl WhatIfCard {
    /// Returns the remarks, except one that the current part tells.
    pub fn untold_remarks(&self, session: &Session) -> Vec<&Remark> {
        let is_told =
            |it: &Remark| session.story().part().is_some_and(|part| part.text.ends_with(&it.text));
        self.remarks.iter().filter(|it| !is_told(it)).collect()
    }

    pub(super) fn find_remarks(&self, texts: FaultTexts) -> Vec<Remark> {
        if let Some(text) = limit_notice(texts.trace, &self.edits) {
            return vec![Remark { prefix: "Incomplete run:", text, event: 0 }];
        }
        let mut all = Vec::from_iter(self.why_no_change(texts));
        for clash in ScriptConflictFinder::find(texts, &self.edits) {
            all.push(Remark { prefix: "Side effect:", text: clash.text, event: clash.event });
        }
        all
    }

    fn why_no_change(&self, texts: FaultTexts) -> Option<Remark> {
        let comparison = self.edits.comparison(texts.story, texts.trace);
        if self.broken_guarantee.is_some() || self.rows.iter().any(|row| row.is_changed) {
            return None;
        }
        let baseline = self.edits.baseline.as_deref()?;
        let text = NoChangeExplainer { texts, baseline }.explain(&self.edits, comparison)?;
        Some(Remark { prefix: "Why no result changes:", text, event: texts.trace.last() })
    }
}
