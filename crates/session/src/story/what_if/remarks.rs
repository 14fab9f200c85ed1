//! The remarks above the card's rows, which say what became of the reader's faults.

use super::WhatIf;
use crate::Session;
use crate::lesson::telling::Telling;
use what_if::{Clashes, FaultTexts, NoChange, limit_notice};

const SIDE_EFFECT: &str = "Side effect:";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The words before the text.
    pub lead: &'static str,
    pub text: String,
    /// The event that reveals it.
    pub event: u32,
}

impl WhatIf {
    /// Returns the remarks that the story has reached, except one that the current part tells.
    pub fn revealed_remarks(&self, session: &Session) -> Vec<&Remark> {
        let is_told =
            |it: &Remark| session.part().is_some_and(|part| part.text.ends_with(&it.text));
        self.remarks.iter().filter(|it| session.reveals(it.event) && !is_told(it)).collect()
    }

    pub(super) fn find_remarks(&self, texts: FaultTexts, telling: &Telling) -> Vec<Remark> {
        if let Some(text) = limit_notice(texts.trace, &self.edits) {
            return vec![Remark { lead: "Incomplete run:", text, event: 0 }];
        }
        let mut all = Vec::from_iter(self.why_no_change(texts));
        all.extend(self.idle_faults(texts));
        if let Some(clashes) = Clashes::new(texts, &self.edits) {
            // A chapter that does not fit has a part for it.
            let omission = clashes.omission().filter(|_| telling.fits);
            for clash in clashes.early_repairs().into_iter().chain(omission) {
                all.push(Remark { lead: SIDE_EFFECT, text: clash.text, event: clash.event });
            }
            for repair in &self.edits.faults {
                if let Some(text) = clashes.overreach(repair) {
                    all.push(Remark { lead: SIDE_EFFECT, text, event: repair.event });
                }
            }
        }
        all
    }

    /// Names those of several faults that no changed request can come from.
    fn idle_faults(&self, texts: FaultTexts) -> Option<Remark> {
        let faults = Vec::from_iter(self.edits.faults.iter().filter(|it| !it.is_repair()));
        let is_needed = faults.len() > 1 && self.rows.iter().any(|row| row.is_changed);
        let baseline = self.edits.baseline.as_deref().filter(|_| is_needed)?;
        // A late fault has its own notice.
        let timely = &faults[..faults.len() - usize::from(self.is_late)];
        let idle = timely.iter().filter_map(|fault| NoChange { texts, baseline }.idleness(fault));
        let reasons: Vec<String> = idle.collect();
        let lead = match reasons.len() {
            0 => return None,
            1 => "One fault affects no request:",
            _ => "Some faults affect no request:",
        };
        Some(Remark { lead, text: reasons.join(" "), event: texts.trace.last() })
    }

    fn why_no_change(&self, texts: FaultTexts) -> Option<Remark> {
        let comparison = self.edits.comparison(texts.story, texts.trace);
        if self.broken.is_some() || self.rows.iter().any(|row| row.is_changed) {
            return None;
        }
        let baseline = self.edits.baseline.as_deref()?;
        let text = NoChange { texts, baseline }.explain(&self.edits, comparison)?;
        // It speaks of the whole run, so it waits for the last part.
        Some(Remark { lead: "Why no result changes:", text, event: texts.trace.last() })
    }
}
