//! Bounded model checks of a pattern's guarantees.
//!
//! A check specifies the settings, the client commands and how many faults may occur. The model
//! checker then explores every interleaving of message deliveries, timers and faults. A violation
//! is returned as the shortest counterexample, both as text and as a link that reproduces it.

mod counterexample;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod parallel;
mod spec;

use crate::lesson::Lesson;
use crate::lesson::intervention;
use crate::lesson::text::describe_intervention;
use crate::link::Link;
use crate::run::recorder::{OtherMessages, ProbeEvent, ProbeMessage, measure, run_probe};
use crate::run::trace::{Actor, Verdict};
use crate::sim::checker::Checker;
pub use crate::sim::checker::DeliveryMode;
use crate::sim::fault::Intervention;
use crate::sim::search::{Explored, Memoized, Move, Search, Space};
use crate::sim::time::NodeId;
use crate::sim::timed_checker::TimedChecker;
use counterexample::{LinkMove, LinkRunner, build_link};
#[cfg(not(target_arch = "wasm32"))]
pub use parallel::run_on_threads;
use serde::{Deserialize, Serialize};
pub use spec::{Bounds, Check, Expected, Pace, Timers};

#[doc(hidden)]
pub use crate::compat::renamed::check::*;

/// The progress of a check.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Checked {
    /// Number of distinct states visited.
    pub states: u32,
    /// The search depth: the distance to the farthest visited state, in moves.
    pub depth: u32,
    /// The result, or `None` while the search is still running.
    pub found: Option<CheckResult>,
}

/// The result of a check.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub enum CheckResult {
    /// The property holds in every execution within the bounds.
    Holds,
    /// The search reached its state limit without finding a violation.
    TooMany,
    /// The property is violated.
    Broken(Box<Counterexample>),
}

/// The shortest execution that violates a property.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub struct Counterexample {
    /// A description of the violation.
    pub why: String,
    /// A description of each move.
    pub moves: Vec<String>,
    /// A link that reproduces the violation, and the index of the violating event in its run.
    /// `None` if no run could be made to follow the moves.
    pub run: Option<(Link, u32)>,
}

/// A running check.
pub trait Checking {
    /// Continues the search for about `more` new states.
    fn go(&mut self, more: u32) -> Checked;
    /// Sets the state limit, which defaults to [`STATES_MAX`].
    fn allow(&mut self, _states: u32) {}
    /// Converts a check that has not run yet into one thread's share of a parallel search.
    #[cfg(not(target_arch = "wasm32"))]
    #[doc(hidden)]
    fn into_worker(self: Box<Self>) -> Option<Box<dyn parallel::AnyWorker>> {
        None
    }
}

/// The default limit on the number of distinct states that a check visits.
pub const STATES_MAX: u32 = 200_000;

/// Returns a description of each command in `check`.
pub fn describe_commands<L: Lesson>(check: &Check) -> Vec<String> {
    let base = Link::parse(&format!("{}?{}", L::about().name, check.params));
    let lesson = L::new(&L::params().resolve(&base.params).0);
    let cast = crate::run::recorder::cast(&lesson);
    let describe = |text: &&str| match intervention::parse(&lesson, &cast, &format!("0.{text}")) {
        Ok((_, act)) => describe_intervention(&act, &cast),
        Err(why) => why,
    };
    check.commands.iter().map(describe).collect()
}

/// A check with its settings and commands parsed.
struct Plan<L: Lesson> {
    lesson: L,
    cast: Vec<Actor>,
    check: Check,
    base: Link,
    commands: Vec<(NodeId, L::Command)>,
}

/// Parses `check` for the lesson `L`.
///
/// # Panics
///
/// If the settings or commands are invalid, or the property does not exist. That is a bug in the
/// pattern's declaration, which any test that runs the check finds.
fn plan<L: Lesson>(check: &Check) -> Plan<L> {
    let base = Link::parse(&format!("{}?{}", L::about().name, check.params));
    let (values, complaints) = L::params().resolve(&base.params);
    assert_eq!(complaints, [], "{}", check.title);
    let lesson = L::new(&values);
    let has_property = lesson.properties().iter().any(|property| property.name == check.property);
    assert!(has_property, "{}: no property is called “{}”", check.title, check.property);
    let cast = crate::run::recorder::cast(&lesson);
    let command = |text: &&str| match intervention::parse(&lesson, &cast, &format!("0.{text}")) {
        Ok((_, Intervention::Command(node, command))) => (node, command),
        other => panic!("{}: {text} is no command: {other:?}", check.title),
    };
    let commands = check.commands.iter().map(command).collect();
    Plan { lesson, cast, check: *check, base, commands }
}

/// Starts `check` on `L` with the untimed checker, and with symmetry reduction if `L` declares
/// [interchangeable nodes](crate::sim::Protocol::symmetry).
///
/// # Panics
///
/// If the check is timed, or its settings, commands or property are invalid. Unlike this function,
/// [`describe_commands`] returns the error text for an invalid command.
pub fn begin<L: Lesson>(check: &Check) -> Box<dyn Checking> {
    let plan = plan::<L>(check);
    let Bounds { opening, crashes, restarts, drops, duplicates, mail, timers } = check.bounds;
    let is_timed = matches!(timers, Timers::Counted(_));
    assert!(!is_timed, "{}: this lesson does not begin checks that count time", check.title);
    let checker = Checker {
        opening,
        crashes,
        restarts,
        drops,
        duplicates,
        mail,
        timers: timers != Timers::Never,
        timeouts: match timers {
            Timers::AtMost(most) => most,
            _ => u8::MAX,
        },
        states_max: STATES_MAX,
        ..Checker::new(plan.lesson.clone(), plan.commands.clone())
    };
    plan.begin(checker.reduced_search(&[check.property]))
}

/// Starts `check` on `L`, with the timed checker if the check's bounds ask for it. A lesson that
/// depends on timing overrides [`Lesson::begin_check`] with this function. Other lessons keep the
/// default, so their WebAssembly does not include the timed checker.
pub fn begin_timed<L: Lesson>(check: &Check) -> Box<dyn Checking> {
    let Timers::Counted(pace) = check.bounds.timers else { return begin::<L>(check) };
    let plan = plan::<L>(check);
    let node = |code: &str| {
        let at = plan.cast.iter().position(|actor| actor.code == code);
        let at = at.unwrap_or_else(|| panic!("{}: {code} is no node", check.title));
        NodeId(u16::try_from(at).expect("a cast of at most 65,535"))
    };
    let rates = pace.rates.iter().map(|(code, rates)| (node(code), rates.to_vec())).collect();
    let Bounds { crashes, restarts, drops, .. } = check.bounds;
    let checker = TimedChecker {
        tick: pace.tick,
        ticks: pace.ticks,
        longest: pace.longest,
        rates,
        failing: pace.failing.iter().map(|code| node(code)).collect(),
        crashes,
        restarts,
        drops,
        pauses: pace.pauses,
        states_max: STATES_MAX,
        ..TimedChecker::new(plan.lesson.clone(), plan.commands.clone())
    };
    plan.begin(Search::new(Memoized::new(checker), &[check.property]))
}

struct RunningCheck<L: Lesson, S: Space<Protocol = L>> {
    plan: Plan<L>,
    search: Search<S>,
    found: Option<CheckResult>,
}

impl<L: Lesson, S: Space<Protocol = L> + 'static> Checking for RunningCheck<L, S> {
    fn go(&mut self, more: u32) -> Checked {
        if self.found.is_none() && self.search.go(more) {
            self.found = Some(self.plan.result(&self.search.explored));
        }
        let explored = &self.search.explored;
        Checked { states: explored.states, depth: explored.depth, found: self.found.clone() }
    }

    fn allow(&mut self, states: u32) {
        self.search.allow(states);
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn into_worker(self: Box<Self>) -> Option<Box<dyn parallel::AnyWorker>> {
        Some(Box::new((self.plan, crate::sim::search::worker::Worker::new(self.search)?)))
    }
}

impl<L: Lesson> Plan<L> {
    fn begin<S: Space<Protocol = L> + 'static>(self, search: Search<S>) -> Box<dyn Checking> {
        Box::new(RunningCheck { plan: self, search, found: None })
    }

    fn result(&self, explored: &Explored<L>) -> CheckResult {
        let Some(violation) = &explored.violation else {
            return if explored.complete { CheckResult::Holds } else { CheckResult::TooMany };
        };
        let link_moves: Vec<LinkMove> =
            violation.path.iter().map(|mv| self.link_move(mv)).collect();
        let commands = self.check.commands;
        let moves = violation.path.iter().map(|mv| mv.describe(&self.lesson)).collect();
        let found = build_link(self, &self.base, commands, &link_moves, violation.property);
        let (run, why) = match found {
            // Prefer the violation text from the simulated run, which includes times. The checker's
            // text does not.
            Some((link, event, why)) => (Some((link, event)), why),
            None => (None, violation.why.clone()),
        };
        CheckResult::Broken(Box::new(Counterexample { why, moves, run }))
    }

    fn link_move(&self, mv: &Move<L>) -> LinkMove {
        LinkMove::of(mv, |node| self.cast[node.index()].code.clone())
    }
}

impl<L: Lesson> LinkRunner for Plan<L> {
    fn cast(&self) -> &[Actor] {
        &self.cast
    }

    fn probe(
        &self,
        link: &Link,
        others: OtherMessages,
        keep_going: &mut dyn FnMut(ProbeEvent) -> bool,
    ) -> Vec<ProbeMessage> {
        run_probe::<L>(link, others, keep_going)
    }

    fn verdicts(&self, link: &Link) -> Vec<Verdict> {
        measure::<L>(link).verdicts
    }
}
