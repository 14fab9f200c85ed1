//! The tests of a story whose chapters are functions of their runs. A pattern declares a
//! [`Subject`] in its test program `story`, and calls [`story_tests!`](crate::story_tests).
//!
//! | Test | Checks |
//! |---|---|
//! | Pinned | The unchanged chapters equal `tests/chapters.txt` |
//! | Complete | Every combination of the settings above the scene has a written branch |
//! | Reached | `tests/branches.txt` has each distinct wording, and every sentence of the source |
//! | True | An oracle confirms each answer and each remedy, also under faults |
//! | What if | A fault at any part keeps the chapter, and its card has every row with a cause |
//! | Causes | Under random faults, each blamed obstacle exists, and each forecast comes true |
//! | Drawn | The scenes of the links in `tests/branches.txt` are laid out, and have their focus |
//!
//! A pattern that tells outages also calls [`outage_tests!`](crate::outage_tests).
//!
//! `UPDATE=1` rewrites `tests/branches.txt`. No test proves prose, so read its diff.
//!
//! # If a test fails
//!
//! - Pinned: edit `tests/chapters.txt` by hand, and only to reword or to add a part. Links and
//!   bookmarks depend on its ids, order and events.
//! - Complete: write the missing branch, also in further runs.
//! - Reached: add a link that reaches the sentence to `other_runs`, or delete the sentence.
//! - True: decide from a fact of the run, not from a setting. 85% of the harmless faults must leave
//!   the chapter whole.
//! - What if: write the outcome, its cause, or the rule's entry in `Story::rules_off`. That entry
//!   has a title of at most 45 characters, and a text of at most 45 words.
//! - Causes: correct or delete the cause. A new row about later requests needs a check, as in
//!   `crates/patterns/caching/tests/story/forecasts.rs`.
//! - Drawn: correct the part's focus or cues.
//! - Outages: write the missing class in the outage function, and give it a transcript in
//!   `tests/outages.txt`. The main button must lead to an ending, and rewrite no part.
//!
//! `tests/runs/stories/kept_place.rs` also requires that 90% of the single steps of a setting keep
//! the reader's part, in each pattern that `has_quotas` names.

mod blame;
mod branches;
mod cases;
mod causes;
mod checks;
mod forecasts;
mod literals;
mod outages;
mod pinned;
mod random_faults;
mod what_if;

use course::catalog::Catalog;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use session::{Edit, Session};
use std::path::PathBuf;

pub use course::catalog::CatalogEntry;
pub use forecasts::{Forecast, Sequel};

/// A question of a chapter.
pub struct Asked<'t> {
    pub trace: &'t Trace,
    /// The id of the part that asks.
    pub part: &'static str,
    /// The event of that part.
    pub event: u32,
    /// The event of the part that shows the answer.
    pub decided: u32,
    pub question: &'t str,
}

/// A pattern under test. Its oracles read a run's events, messages, cards and metrics, and none of
/// the code that tells the story.
pub struct Subject {
    pub entry: fn() -> CatalogEntry,
    /// The folder of the pattern's crate.
    pub folder: &'static str,
    /// Queries that reach sentences which need a fault or a setting from the drawer.
    pub other_runs: &'static [&'static str],
    /// Whether this option is a true answer. Panics on a question that it does not know.
    pub is_true: fn(&Asked, &str) -> bool,
    /// Whether the run has the problem that the further run with this id is about.
    pub has_problem: fn(&Trace, &str) -> bool,
    /// The tests of the rows about later requests.
    pub forecasts: &'static [Forecast],
}

impl Subject {
    fn catalog(&self) -> Catalog {
        Catalog::new(vec![(self.entry)()])
    }

    fn name(&self) -> &'static str {
        (self.entry)().about.name
    }

    fn lesson(&self) -> &'static dyn AnyLesson {
        self.catalog().get(self.name()).expect("the pattern")
    }

    fn open(&self, link: Link) -> Session {
        Session::open(&self.catalog(), link).expect("the pattern")
    }

    fn open_query(&self, query: &str) -> Session {
        self.open(Link::parse(&format!("{}?{query}", self.name())))
    }

    /// Returns the run after the repair or the request that `session` can make at its cursor.
    fn with_offer_taken(&self, session: &Session) -> Option<Session> {
        let next = session.update(&self.catalog(), Edit::TakeOffer);
        (!next.link.same_run(&session.link)).then(|| self.open(next.link))
    }

    /// Returns the **What if** card of a query that changes a chapter.
    #[track_caller]
    pub fn card(&self, query: &str) -> session::what_if::WhatIfCard {
        self.open_query(query).story().what_if().unwrap_or_else(|| panic!("{query} has no card"))
    }

    fn path(&self, name: &str) -> PathBuf {
        PathBuf::from(self.folder).join(name)
    }
}

/// Fails with the first of `faults`, if there are any.
#[track_caller]
fn assert_none(mut faults: Vec<String>) {
    const SHOWN: usize = 25;
    let count = faults.len();
    faults.truncate(SHOWN);
    assert!(faults.is_empty(), "{count} faults:\n{}", faults.join("\n"));
}

/// Defines the tests for this [`Subject`].
#[macro_export]
macro_rules! story_tests {
    ($subject:expr) => {
        #[test]
        fn the_unchanged_chapters_are_pinned() {
            $subject.assert_pinned();
        }

        #[test]
        fn every_setting_above_the_scene_has_a_written_branch() {
            $subject.assert_complete();
        }

        #[test]
        fn every_sentence_is_reached_and_recorded() {
            $subject.assert_reached();
        }

        #[test]
        fn answers_and_remedies_are_true_under_faults_and_other_settings() {
            $subject.assert_true_when_disturbed();
        }

        #[test]
        fn a_fault_at_any_part_keeps_the_chapter_and_gets_an_answer() {
            $subject.assert_faults_answered();
        }

        #[test]
        fn causes_and_forecasts_agree_with_the_runs() {
            $subject.assert_causes_true();
        }

        #[test]
        fn a_rule_that_is_off_gets_an_answer() {
            $subject.assert_rules_answered();
        }

        #[test]
        fn every_branch_is_drawn() {
            $subject.assert_drawn();
        }
    };
}
