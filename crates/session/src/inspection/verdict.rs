//! The status of each guarantee at the current event, as an icon and a text such as "Holds so far".
//! The status does not reveal how the run ends. Also picks the broken guarantee, if any, for the
//! banner above the scene.

use super::blame::BlameTrials;
use crate::{InspectorView, Session};
use lesson::run::trace::{Verdict, VerdictStatus};
use lesson::text::capitalize;

/// The status icon beside a guarantee.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum StatusIcon {
    /// The guarantee holds. If it asks that some state is reached, the run has reached that state.
    Holds,
    /// The guarantee is broken.
    Broken,
    /// The guarantee is still undecided.
    Undecided,
}

/// The status of a guarantee at the current event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GuaranteeStatus {
    /// The status icon.
    pub icon: StatusIcon,
    /// The status in a few words.
    pub words: String,
    /// The event at which it was broken or reached.
    pub event: Option<u32>,
}

/// A broken guarantee, as the banner above the scene reports it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Violation {
    /// The plain statement of what happened.
    pub headline: String,
    /// The details of the violation in this run, as a sentence.
    pub reason: String,
    /// The event that broke the guarantee.
    pub event: u32,
    /// The reason why these settings do not promise the guarantee, if they do not.
    pub why_not_promised: Option<String>,
    /// The id of a switched-off pseudocode line that is to blame: with that line switched on, the
    /// run keeps the guarantee.
    pub blamed_line_id: Option<&'static str>,
}

/// Returns the guarantees that [`InspectorView::guarantee_status`] shows as broken. The run may
/// break others later, even in free play, which is simulated ahead of its clock.
pub fn broken_so_far(session: &Session) -> Vec<Verdict> {
    let is_broken =
        |it: &&Verdict| session.inspector().guarantee_status(it).icon == StatusIcon::Broken;
    session.trace.verdicts.iter().filter(is_broken).cloned().collect()
}

impl InspectorView<'_> {
    /// Whether the story reports violations in its own words, as an unchanged chapter does.
    pub fn story_reports_violations(self) -> bool {
        self.story().part().is_some() && !self.story().is_changed()
            || self.story().follows_found_run_story()
    }

    /// Returns the most important guarantee that is broken at the cursor, preferring one that
    /// `blame` attributes to a switched-off line. Returns `None` in unchanged chapters and in
    /// exercises, which report violations in their own words.
    pub fn violation(self, blame: &BlameTrials) -> Option<Violation> {
        if self.story_reports_violations() || self.exercise().is_some() {
            return None;
        }
        let statements = self.trace().plain_statements();
        let broken = self.trace().verdicts.iter().filter_map(|verdict| match &verdict.status {
            VerdictStatus::Broken(event, why) if self.playback().has_shown(*event) => {
                Some((verdict, *event, why))
            }
            _ => None,
        });
        let (verdict, event, why) = broken.min_by_key(|(verdict, ..)| {
            (blame.culprit(verdict).is_none(), statements.importance_rank(verdict.name))
        })?;
        Some(Violation {
            headline: statements.violation_headline(verdict),
            reason: format!("{}.", capitalize(why.trim_end_matches('.'))),
            event,
            why_not_promised: verdict.promised.clone().err(),
            blamed_line_id: blame.culprit(verdict),
        })
    }

    /// Returns the status of `verdict` at the cursor.
    pub fn guarantee_status(self, verdict: &Verdict) -> GuaranteeStatus {
        let is_at_end = self.cursor() == self.trace().last() && self.live().is_none();
        let reached = |event: u32| event <= self.cursor();
        let statements = self.trace().plain_statements();
        let happened =
            |fallback: &str| capitalize(statements.happened_text(verdict.name).unwrap_or(fallback));
        let absent =
            |fallback: &str| capitalize(statements.absent_text(verdict.name).unwrap_or(fallback));
        let not_yet = |fallback: &str| match statements.absent_text(verdict.name) {
            Some(absent) => format!("{} yet", capitalize(absent)),
            None => fallback.to_string(),
        };
        let (icon, text, event) = match (&verdict.status, verdict.when) {
            (VerdictStatus::Broken(event, why), _) if reached(*event) => {
                (StatusIcon::Broken, why.clone(), Some(*event))
            }
            (VerdictStatus::Reached(event), _) if reached(*event) => {
                (StatusIcon::Holds, happened("Reached"), Some(*event))
            }
            // A "sometimes" guarantee only has to be reached in some run, so missing it in this run
            // is not a violation.
            (VerdictStatus::NeverReached, _) if is_at_end => {
                (StatusIcon::Undecided, absent("Not in this run"), None)
            }
            (_, "sometimes") => (StatusIcon::Undecided, not_yet("Not reached yet"), None),
            (VerdictStatus::Unjudged(why), _) if is_at_end => {
                (StatusIcon::Undecided, format!("This run cannot be judged: {why}"), None)
            }
            (VerdictStatus::Held, "finally") if is_at_end => {
                (StatusIcon::Holds, absent("Holds at the end"), None)
            }
            (_, "finally") => (StatusIcon::Undecided, "Judged at the end".into(), None),
            (VerdictStatus::Unjudged(_), _) => {
                (StatusIcon::Undecided, "Not broken so far".into(), None)
            }
            _ if is_at_end => (StatusIcon::Holds, absent("Held at every event"), None),
            _ => (StatusIcon::Holds, not_yet("Holds so far"), None),
        };
        GuaranteeStatus { icon, words: text, event }
    }
}
