//! Starts a model check and advances its search. The check's bounds select one of two checkers. The
//! untimed checker tries every order of events, and the timed checker also models clocks.

use super::plan::{Plan, plan};
use super::{AnyRunningCheck, Bounds, Check, CheckProgress, CheckResult, STATES_MAX, TimerModel};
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
pub fn start_untimed_check<L: Lesson>(check: &Check) -> Box<dyn AnyRunningCheck> {
    let plan = plan::<L>(check);
    let Bounds {
        opening_moves,
        max_crashes,
        max_restarts,
        max_drops,
        max_duplicates,
        delivery_mode,
        timers,
    } = check.bounds;
    let is_timed = matches!(timers, TimerModel::DiscreteTime(_));
    assert!(!is_timed, "{}: a timed check needs `start_maybe_timed_check`", check.title);
    let checker = Checker {
        opening_moves,
        max_crashes,
        max_restarts,
        max_drops,
        max_duplicates,
        delivery_mode,
        timers_enabled: timers != TimerModel::Never,
        max_timer_firings: match timers {
            TimerModel::AtMost(most) => most,
            _ => u8::MAX,
        },
        states_max: STATES_MAX,
        ..Checker::new(plan.lesson.clone(), plan.commands.clone())
    };
    plan.begin(checker.reduced_search(&[check.guarantee]))
}

/// Starts `check` on `L`, with the timed checker if the check's bounds ask for it. A lesson that
/// depends on timing sets [`Checks::start`](crate::Checks::start) to this function. Other lessons
/// keep the default, so their WebAssembly does not include the timed checker.
pub fn start_maybe_timed_check<L: Lesson>(check: &Check) -> Box<dyn AnyRunningCheck> {
    let TimerModel::DiscreteTime(pace) = check.bounds.timers else {
        return start_untimed_check::<L>(check);
    };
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
    let Bounds { max_crashes, max_restarts, max_drops, .. } = check.bounds;
    let checker = TimedChecker {
        tick: pace.tick,
        last_tick: pace.last_tick,
        max_delay_ticks: pace.max_delay_ticks,
        clock_rates,
        fallible_nodes: pace.fallible_nodes.iter().map(|code| node(code)).collect(),
        max_crashes,
        max_restarts,
        max_drops,
        max_pauses: pace.max_pauses,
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
    fn advance(&mut self, more: u32) -> CheckProgress {
        if self.found.is_none() && self.search.advance(more) {
            self.found = Some(self.plan.result(&self.search.outcome_so_far));
        }
        let explored = &self.search.outcome_so_far;
        CheckProgress { states: explored.states, depth: explored.depth, found: self.found.clone() }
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
