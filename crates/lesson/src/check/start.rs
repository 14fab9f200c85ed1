//! Starts a model check and advances its search. The check's bounds select one of two checkers. The
//! untimed checker tries every order of events, and the timed checker also models clocks.

use super::plan::{Plan, plan};
use super::{AnyRunningCheck, Bounds, Check, CheckResult, Checked, STATES_MAX, Timers};
use crate::lesson::Lesson;
use sim::checker::Checker;
use sim::search::{Memoized, Search, Space};
use sim::time::NodeId;
use sim::timed_checker::TimedChecker;

/// Starts `check` on `L` with the untimed checker, and with symmetry reduction if `L` declares
/// [interchangeable nodes](sim::Protocol::symmetry).
///
/// # Panics
///
/// If the check is timed, or its settings, commands or guarantee are invalid. To get an invalid
/// command's error without a panic, use [`describe_commands`](super::describe_commands).
pub fn begin<L: Lesson>(check: &Check) -> Box<dyn AnyRunningCheck> {
    let plan = plan::<L>(check);
    let Bounds { opening_moves, crashes, restarts, drops, duplicates, delivery_mode, timers } =
        check.bounds;
    let is_timed = matches!(timers, Timers::DiscreteTime(_));
    assert!(!is_timed, "{}: a timed check needs `begin_timed`", check.title);
    let checker = Checker {
        opening_moves,
        crashes,
        restarts,
        drops,
        duplicates,
        delivery_mode,
        timers_enabled: timers != Timers::Never,
        max_timer_firings: match timers {
            Timers::AtMost(most) => most,
            _ => u8::MAX,
        },
        states_max: STATES_MAX,
        ..Checker::new(plan.lesson.clone(), plan.commands.clone())
    };
    plan.begin(checker.reduced_search(&[check.guarantee]))
}

/// Starts `check` on `L`, with the timed checker if the check's bounds ask for it. A lesson that
/// depends on timing overrides [`Lesson::begin_check`] with this function. Other lessons keep the
/// default, so their WebAssembly does not include the timed checker.
pub fn begin_timed<L: Lesson>(check: &Check) -> Box<dyn AnyRunningCheck> {
    let Timers::DiscreteTime(pace) = check.bounds.timers else { return begin::<L>(check) };
    let plan = plan::<L>(check);
    let node = |code: &str| {
        let at = plan.cast.iter().position(|info| info.code == code);
        let at = at.unwrap_or_else(|| panic!("{}: {code} is not a node", check.title));
        NodeId(u16::try_from(at).expect("at most 65,535 nodes"))
    };
    let clock_rates = pace
        .clock_rates
        .iter()
        .map(|(code, clock_rates)| (node(code), clock_rates.to_vec()))
        .collect();
    let Bounds { crashes, restarts, drops, .. } = check.bounds;
    let checker = TimedChecker {
        tick: pace.tick,
        ticks: pace.ticks,
        max_delay_ticks: pace.max_delay_ticks,
        clock_rates,
        fallible_nodes: pace.fallible_nodes.iter().map(|code| node(code)).collect(),
        crashes,
        restarts,
        drops,
        pauses: pace.pauses,
        states_max: STATES_MAX,
        ..TimedChecker::new(plan.lesson.clone(), plan.commands.clone())
    };
    plan.begin(Search::new(Memoized::new(checker), &[check.guarantee]))
}

struct RunningCheck<L: Lesson, S: Space<Protocol = L>> {
    plan: Plan<L>,
    search: Search<S>,
    found: Option<CheckResult>,
}

impl<L: Lesson, S: Space<Protocol = L> + 'static> AnyRunningCheck for RunningCheck<L, S> {
    fn advance(&mut self, more: u32) -> Checked {
        if self.found.is_none() && self.search.advance(more) {
            self.found = Some(self.plan.result(&self.search.explored));
        }
        let explored = &self.search.explored;
        Checked { states: explored.states, depth: explored.depth, found: self.found.clone() }
    }

    fn set_states_max(&mut self, states: u32) {
        self.search.set_states_max(states);
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn into_worker(self: Box<Self>) -> Option<Box<dyn super::parallel::AnyWorker>> {
        Some(Box::new((self.plan, sim::search::worker::Worker::new(self.search)?)))
    }
}

impl<L: Lesson> Plan<L> {
    fn begin<S: Space<Protocol = L> + 'static>(
        self,
        search: Search<S>,
    ) -> Box<dyn AnyRunningCheck> {
        Box::new(RunningCheck { plan: self, search, found: None })
    }
}
