//! The **What if** card, which compares what the people get with and without the reader's faults,
//! requests or switched-off rules. It is derived from the link alone, with the crate `what_if`.
//!
//! `headings.rs` lists the changes, `rows.rs` builds the table, `links.rs` has the links behind a
//! new fault and **Undo**, and `offer.rs` the repair.

mod earlier;
mod headings;
mod labels;
mod links;
mod offer;
mod printed;
mod remarks;
mod rows;

pub use headings::{ChangeHeading, ChangeIcon, FaultRepair};
pub use remarks::Remark;
pub use rows::{Row, Trend};

use crate::{Session, StoryView};
use lesson::algorithm::Rule;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{StoryPart, VerdictStatus};
use std::rc::Rc;
use what_if::{
    Comparison, Edits, FaultTexts, broken_verdicts, first_event_using_rule, newly_broken,
};

/// The card of one run.
pub struct WhatIfCard {
    pub headings: Vec<ChangeHeading>,
    /// The name of the run without the changes in `--story`.
    pub usual_column_label: &'static str,
    pub rows: Vec<Row>,
    /// Whether the latest fault comes after the end of every request.
    pub is_fault_late: bool,
    pub broken_guarantee: Option<BrokenGuarantee>,
    pub harmless_rule_remark: Option<HarmlessRuleRemark>,
    pub remarks: Vec<Remark>,
    edits: Rc<Edits>,
}

/// The most important guarantee that only the changed run breaks.
pub struct BrokenGuarantee {
    pub title: &'static str,
    pub event: u32,
    /// The verdict's reason, if no row shows any harm. Otherwise, it says so if even the run
    /// without the changes does not promise the guarantee.
    pub remark: Option<String>,
}

/// The remark about a rule that is off, although nothing breaks.
pub struct HarmlessRuleRemark {
    pub text: &'static str,
    /// A run that needs the rule.
    pub counterexample: Link,
}

impl WhatIfCard {
    /// The remark about a [late](WhatIfCard::is_fault_late) fault.
    pub const LATE_FAULT_REMARK: &str =
        "Each request has its result before your last change, so only the final state can differ.";

    /// Whether the reader has seen every fault repaired, and the run end without lasting harm.
    pub fn has_recovered(&self, session: &Session) -> bool {
        let is_harmed = |row: &Row| row.fails && row.is_changed && row.is_final_state;
        let mut faults = self.edits.faults.iter().filter(|it| it.repair(&session.trace).is_some());
        session.story().is_at_last_own_part()
            && session.story().coming_offer().is_none()
            && faults.clone().next().is_some()
            && faults.all(|fault| fault.end_event(&session.trace).is_some())
            && self.broken_guarantee.is_none()
            && !self.rows.iter().any(is_harmed)
    }
}

impl StoryView<'_> {
    /// Whether this run has a **What if** card.
    pub fn has_what_if(self) -> bool {
        self.is_changed()
            && self.follows_story()
            && self.chapter().is_some_and(|(_, it)| it.has_user_changes)
    }

    /// Whether the card is open unless the reader folds it: at the last part of a run whose parts
    /// have only some of its results.
    pub fn opens_what_if(self) -> bool {
        self.is_at_last_own_part() && self.chapter().is_some_and(|(_, it)| !it.tells_outage)
    }

    /// Returns the card, which does not depend on the cursor.
    pub fn what_if(self) -> Option<WhatIfCard> {
        let edits = self.place().edits().filter(|_| self.has_what_if())?;
        let story = self.lesson()?.story()?;
        let baseline = edits.baseline.as_deref()?;
        let comparison = edits.comparison(story, self.trace());
        let texts = FaultTexts { story, trace: self.trace() };
        let headings = self.headings(edits, texts);
        let rows = rows::table(comparison, edits, texts, self.chapter()?.1);
        let broken_guarantee = self.now_broken(baseline, edits, &rows);
        let spared = edits.rules_off.last().filter(|_| broken_guarantee.is_none());
        let card = WhatIfCard {
            usual_column_label: usual_column(edits, headings.len()),
            headings,
            rows,
            is_fault_late: is_late(edits, comparison),
            harmless_rule_remark: spared.map(|rule| self.luck(rule, baseline)),
            broken_guarantee,
            remarks: Vec::new(),
            edits: edits.clone(),
        };
        Some(WhatIfCard { remarks: card.find_remarks(texts), ..card })
    }

    /// Returns the heading and the text of `part`, once the reader has reached it. A part about an
    /// outcome has its result as the heading. Its title only names the subject, for the way there.
    pub fn heading_and_text(self, part: &StoryPart) -> (&str, &str) {
        let told = self.chapter().and_then(|(_, it)| it.parts.iter().find(|it| it.id == part.name));
        let result = told.and_then(|it| it.result_heading.as_deref());
        match result.and_then(|it| part.text.split_at_checked(it.len())) {
            Some((result, rest)) => (result.trim_end_matches('.'), rest.trim_start()),
            None => (part.title, &part.text),
        }
    }

    fn now_broken(self, baseline: &Trace, edits: &Edits, rows: &[Row]) -> Option<BrokenGuarantee> {
        let verdict =
            newly_broken(self.trace(), baseline).filter(|it| !self.will_restore(it.name))?;
        let VerdictStatus::Broken(event, ref reason) = verdict.status else { return None };
        if rows.iter().all(|row| !row.is_changed) {
            let remark = Some(format!("Reason: {}.", reason.trim_end_matches('.')));
            return Some(BrokenGuarantee { title: verdict.title, event, remark });
        }
        let usual = baseline.verdicts.iter().find(|other| other.name == verdict.name);
        // Beside a missing rule, the remark would seem to blame a setting that both runs have.
        let excuse =
            usual.filter(|_| edits.rules_off.is_empty()).and_then(|it| it.promised.as_ref().err());
        let remark = excuse.map(|why| format!("This is a known limit: {why}."));
        Some(BrokenGuarantee { title: verdict.title, event, remark })
    }

    fn luck(self, rule: &Rule, baseline: &Trace) -> HarmlessRuleRemark {
        let is_broken =
            broken_verdicts(self.trace()).any(|verdict| verdict.name == rule.protected_guarantee);
        let text = if first_event_using_rule(self.trace(), rule)
            .or(first_event_using_rule(baseline, rule))
            .is_none()
        {
            "The case that this rule guards against never occurs in this run."
        } else if is_broken {
            "Every guarantee that this run breaks is also broken with the rule."
        } else {
            "The missing rule breaks no guarantee in this run, but it can in others."
        };
        let example = Link::parse(&format!("{}?{}", self.link().pattern, rule.run));
        HarmlessRuleRemark {
            text,
            counterexample: self.inspector().switched_in(example, rule.line, false),
        }
    }

    pub(crate) fn has_other_faults_than(self, earlier: &Session) -> bool {
        (self.has_what_if() || earlier.story().has_what_if())
            && self.link().interventions != earlier.link.interventions
            && self.link().params == earlier.link.params
            && self.link().origin() == earlier.link.origin()
    }
}

fn is_late(edits: &Edits, comparison: &Comparison) -> bool {
    match &edits.faults[..] {
        _ if !edits.requests.is_empty() => false,
        [_, .., latest] if !latest.is_repair() => {
            comparison.requests_end_before(latest.effect_event)
        }
        _ => comparison.requests_end_before(edits.first_effect_event()),
    }
}

fn usual_column(edits: &Edits, headings: usize) -> &'static str {
    match (edits.rules_off.len(), headings) {
        (0, 1) => "Without it",
        (0, _) => "Without them",
        (1, _) => "With the rule",
        _ => "With the rules",
    }
}
