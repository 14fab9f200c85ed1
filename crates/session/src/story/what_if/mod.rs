//! The **What if** card, which compares what the people get with and without the reader's faults,
//! requests or switched-off rules. It is derived from the link alone.
//!
//! `headings.rs` lists the changes, `rows.rs` builds the table, and `links.rs` has the links behind
//! a new fault and the card's buttons.

mod headings;
mod links;
mod printed;
mod rows;
mod update;

pub use headings::{Heading, Mark, Repaired};
pub use rows::Row;

use super::changed::comparison::Comparison;
use super::changed::edits::Edits;
use super::changed::fault_texts::FaultTexts;
use super::changed::first_use;
use super::origin::Origin;
use crate::Session;
use crate::lesson::algorithm::Rule;
use crate::link::Link;
use crate::run::Trace;
use crate::run::trace::{PropertyStatus, Verdict};

/// The card of one run. The session says how much of it is [revealed](Session::reveals).
pub struct WhatIf {
    pub headings: Vec<Heading>,
    /// The heading of the column for the run without the changes.
    pub usual_column: &'static str,
    pub rows: Vec<Row>,
    /// Whether the first fault comes after the end of every request.
    pub is_late: bool,
    pub broken: Option<Broken>,
    pub luck: Option<Luck>,
    edits: Edits,
}

/// The most important guarantee that only the changed run breaks.
pub struct Broken {
    pub title: &'static str,
    pub event: u32,
}

/// The remark about a rule that is off, although nothing breaks.
pub struct Luck {
    pub text: &'static str,
    /// A run that needs the rule.
    pub counterexample: Link,
}

impl WhatIf {
    /// The remark about a [late](WhatIf::is_late) fault.
    pub const LATE: &str = "Every request has already ended.";

    /// Returns the remark about luck, once it gives no row away.
    pub fn revealed_luck(&self, session: &Session) -> Option<&Luck> {
        self.luck.as_ref().filter(|_| self.rows.iter().all(|row| session.reveals(row.event)))
    }
}

impl Session {
    /// Whether this run has a **What if** card.
    #[doc(hidden)]
    pub fn has_what_if(&self) -> bool {
        self.is_changed() && self.follows() && self.chapter().is_some_and(|(_, it)| it.has_what_if)
    }

    /// Returns the card. This simulates a run, and the result does not depend on the cursor.
    #[doc(hidden)]
    pub fn what_if(&self) -> Option<WhatIf> {
        let edits = self.edits().filter(|_| self.has_what_if())?;
        let story = self.lesson?.story()?;
        let baseline = edits.baseline.as_ref()?;
        let comparison = Comparison::new(story, &self.trace, Some(baseline));
        let headings = self.headings(&edits, FaultTexts { story, trace: &self.trace });
        let broken = newly_broken(&self.trace, baseline);
        let spared = edits.rules.last().filter(|_| broken.is_none());
        Some(WhatIf {
            usual_column: usual_column(&edits, headings.len()),
            headings,
            rows: rows::table(&comparison, edits.onset(), self.trace.last()),
            is_late: edits.requests.is_empty() && rows::is_late(&comparison, edits.onset()),
            luck: spared.map(|rule| self.luck(rule, baseline)),
            broken,
            edits,
        })
    }

    /// Whether the card shows what `event` decides. The run's last part reveals everything.
    #[doc(hidden)]
    pub fn reveals(&self, event: u32) -> bool {
        let has_later_part = self.trace.beats.iter().any(|part| part.at > Some(self.cursor));
        event <= self.cursor || !(has_later_part || self.has_another_part_here())
    }

    fn edits(&self) -> Option<Edits> {
        let Origin::Chapter(index, part) = self.place.origin()? else { return None };
        Edits::find(self.lesson?, (index, part), &self.link, &self.trace)
    }

    fn luck(&self, rule: &Rule, baseline: &Trace) -> Luck {
        let is_broken = broken(&self.trace).any(|verdict| verdict.name == rule.breaks);
        let text = if is_broken {
            "This run breaks the rule’s guarantee even with the rule."
        } else if first_use(&self.trace, rule).or(first_use(baseline, rule)).is_none() {
            "By luck, the case that this rule guards against never occurs in this run."
        } else {
            "By luck, this run breaks no guarantee for lack of the rule."
        };
        let example = Link::parse(&format!("{}?{}", self.link.pattern, rule.run));
        Luck { text, counterexample: self.switched_in(example, rule.line, false) }
    }
}

fn usual_column(edits: &Edits, headings: usize) -> &'static str {
    match (edits.rules.len(), headings) {
        (0, 1) => "Without it",
        (0, _) => "Without them",
        (1, _) => "With the rule",
        _ => "With the rules",
    }
}

fn newly_broken(trace: &Trace, baseline: &Trace) -> Option<Broken> {
    let is_new = |verdict: &&Verdict| broken(baseline).all(|other| other.name != verdict.name);
    let verdict = trace.statements().most_important(broken(trace).filter(is_new))?;
    let PropertyStatus::Broken(event, _) = verdict.standing else { return None };
    Some(Broken { title: verdict.title, event })
}

fn broken(trace: &Trace) -> impl Iterator<Item = &Verdict> {
    trace.verdicts.iter().filter(|verdict| matches!(verdict.standing, PropertyStatus::Broken(..)))
}
