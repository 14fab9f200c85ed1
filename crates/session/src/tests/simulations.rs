//! Counts how often the edits of a chapter simulate its baseline.

use crate::patterns::quorum::Quorum;
use crate::{Action, Edit, Session};
use course::catalog::{Catalog, CatalogEntry};
use lesson::check::{AnyRunningCheck, Check};
use lesson::link::Link;
use lesson::link::intervention::{AnyIntervention, SearchSubstitute};
use lesson::live::{Button, FaultName, Setup};
use lesson::run::trace::Verdict;
use lesson::run::trial::TrialRunner;
use lesson::run::{IncrementalRun, Trace};
use lesson::setting_change::LinkScope;
use lesson::storyboard::Storyboard;
use lesson::telling::AnyStory;
use lesson::{
    About, Algorithm, AnyLesson, CommandSpec, Params, RunMeasurements, Tables, TheoreticalMean,
    Values,
};
use sim::NodeId;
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
        tables() -> &'static Tables;
        storyboard() -> Option<&'static Storyboard>;
        story() -> Option<&'static dyn AnyStory>;
        has_loaded_adaptive_story() -> bool;
        scope(values: &Values) -> Option<LinkScope>;
        adapt_intervention(
            old: &AnyIntervention, same: Option<AnyIntervention>, values: [&Values; 2]
        ) -> Option<AnyIntervention>;
        bulk_commands() -> &'static [&'static str];
        optional_command() -> Option<SearchSubstitute>;
        algorithm(values: &Values) -> Algorithm;
        commands(values: &Values) -> Vec<CommandSpec>;
        default_node(values: &Values, verb: &str) -> Option<NodeId>;
        default_word(node: NodeId) -> Option<&'static str>;
        theory(values: &Values) -> Vec<TheoreticalMean>;
        checker_covers(values: &Values, guarantee: &str) -> bool;
        asked(check: &Check) -> Vec<String>;
        check(check: &Check) -> Box<dyn AnyRunningCheck>;
        derive(link: &Link) -> IncrementalRun;
        run_within(link: &Link, events: u32) -> Trace;
        play_setup() -> Setup;
        buttons(trace: &Trace, event: u32) -> Vec<Button>;
        fault_commands() -> &'static [(&'static str, FaultName)];
        guarantees(values: &Values) -> Vec<Verdict>;
        with_trial(link: &Link, events: u32, visit: &mut dyn FnMut(&mut dyn TrialRunner)) -> ();
    }

    fn run(&self, link: &Link) -> Trace {
        count(link);
        quorum().run(link)
    }

    fn measure(&self, link: &Link) -> RunMeasurements {
        count(link);
        quorum().measure(link)
    }

    fn measure_each(
        &self,
        _: &Link,
        _: (u32, u32),
        _: &mut dyn FnMut(u32, RunMeasurements) -> bool,
    ) {
        unreachable!("an edit starts no survey")
    }
}

fn count(link: &Link) {
    BASELINES.set(BASELINES.get() + usize::from(link.interventions.is_empty()));
}

#[test]
fn the_first_fault_simulates_the_baseline_once_and_later_edits_reuse_it() {
    let catalog = Catalog::new(vec![CatalogEntry::lazy::<Quorum>(|| &Counting)]);
    let mut session = Session::open(&catalog, Link::of("quorum")).unwrap();
    BASELINES.set(0);
    for (fault, expected) in [("crash.A", 1), ("pause.C", 0)] {
        session = session.update(&catalog, Edit::Add(fault.into()));
        assert!(session.story().what_if().is_some());
        assert_eq!(BASELINES.take(), expected, "{fault}");
    }
    let card = session.story().what_if().unwrap();
    for action in [Action::Edit(Edit::TakeOffer), card.undo_action(&session).unwrap()] {
        assert!(session.update(&catalog, action).story().what_if().is_some());
    }
    assert_eq!(BASELINES.take(), 0);
}
