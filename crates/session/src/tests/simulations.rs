//! Counts how often the edits of a chapter simulate its baseline.

use crate::patterns::quorum::Quorum;
use crate::{Action, Session};
use course::catalog::{Catalog, CatalogEntry};
use lesson::check::{AnyRunningCheck, Check};
use lesson::link::Link;
use lesson::run::trace::Verdict;
use lesson::run::{IncrementalRun, Trace};
use lesson::storyboard::Storyboard;
use lesson::telling::AnyStory;
use lesson::{
    About, AnyLesson, CommandSpec, Experiment, Params, StudyDefaults, Sweep, TheoreticalMean,
    Values,
};
use std::cell::Cell;

thread_local! {
    /// Number of simulations of a link without interventions.
    static BASELINES: Cell<usize> = const { Cell::new(0) };
}

/// The quorum pattern, with a counter.
struct Counting;

fn quorum() -> &'static dyn AnyLesson {
    crate::patterns::catalog().get("quorum").unwrap()
}

macro_rules! forward {
    ($($name:ident($($argument:ident: $kind:ty),*) -> $result:ty;)*) => {
        $(fn $name(&self, $($argument: $kind),*) -> $result { quorum().$name($($argument),*) })*
    };
}

impl AnyLesson for Counting {
    forward! {
        about() -> About;
        params() -> Params;
        experiments() -> &'static [Experiment];
        storyboard() -> Option<&'static Storyboard>;
        story() -> Option<&'static dyn AnyStory>;
        study() -> StudyDefaults;
        commands(values: &Values) -> Vec<CommandSpec>;
        theory(values: &Values) -> Vec<TheoreticalMean>;
        sweeps() -> &'static [Sweep];
        checks() -> &'static [Check];
        asked(check: &Check) -> Vec<String>;
        check(check: &Check) -> Box<dyn AnyRunningCheck>;
        derive(link: &Link) -> IncrementalRun;
        run_within(link: &Link, events: u32) -> Trace;
        guarantees(values: &Values) -> Vec<Verdict>;
    }

    fn run(&self, link: &Link) -> Trace {
        BASELINES.set(BASELINES.get() + usize::from(link.interventions.is_empty()));
        quorum().run(link)
    }
}

#[test]
fn the_first_fault_simulates_the_baseline_once_and_later_edits_reuse_it() {
    let catalog = Catalog::new(vec![CatalogEntry::lazy::<Quorum>(|| &Counting)]);
    let mut session = Session::open(&catalog, Link::of("quorum")).unwrap();
    BASELINES.set(0);
    for (fault, expected) in [("crash.A", 1), ("pause.C", 0)] {
        session = session.update_keeping_chapter(&catalog, Action::AddIntervention(fault.into()));
        assert!(session.what_if().is_some());
        assert_eq!(BASELINES.take(), expected, "{fault}");
    }
    let card = session.what_if().unwrap();
    let repair = Action::Open(card.link_with_repairs(&catalog, &session).unwrap().into());
    for action in [repair, card.undo_action(&session).unwrap()] {
        assert!(session.update_keeping_chapter(&catalog, action).what_if().is_some());
    }
    assert_eq!(BASELINES.take(), 0);
}
