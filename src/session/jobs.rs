//! What takes long, as plain data: a worker beside the page takes an order as text and answers in
//! text. Where there is none, the page does the same between two frames.
//!
//! ```text
//! Order ─▶ Desk ── turn ── turn ─▶ News, news, the last news
//! ```

use super::alternatives;
use super::survey::Tally;
use super::variants::Outcome;
use crate::exercise::proof;
use crate::exercise::solver::Solver;
use crate::lesson::{AnyLesson, Catalog, Checked, Checking};
use crate::link::Link;
use crate::run::{Deriving, Trace};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// States between two looks at the clock.
const STATES: u32 = 50;

/// What is to be worked out.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
pub enum Order {
    /// A check that the pattern declares, by its place.
    Check(String, usize),
    /// The shortest run that breaks what this line of the algorithm is for.
    Shortest(Link, String),
    /// Whether an exercise can be solved with so many interventions.
    Fewer(Link, u32),
    /// A solution of an exercise.
    Solve(Link),
    /// Runs with the seeds from one to another.
    Measure(Link, (u32, u32)),
    /// What a run says where settings are compared.
    Compare(Link),
    /// What a run costs where trees are compared.
    Cost(Link),
}

/// What has been worked out.
#[derive(Clone, Debug, Deserialize, Serialize)]
pub enum News {
    /// Nothing yet, but this share of it is done, from 0 to 1.
    Underway(f64),
    /// How far a check is.
    Checked(Checked),
    /// Whether an exercise can be solved.
    Sought(Sought),
    /// Some more runs.
    Measured(Tally),
    /// What a run says.
    Compared(Outcome),
    /// What a run costs.
    Costs(Vec<String>),
    /// What was ordered does not exist.
    Unknown,
}

/// Whether a solution of an exercise was found.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum Sought {
    /// It is solved before anybody does anything.
    Already,
    /// It can be solved with so many interventions.
    With(u32),
    /// No solution was found, which proves nothing.
    Nothing,
}

impl Order {
    /// The pattern that it is about.
    pub fn pattern(&self) -> &str {
        match self {
            Order::Check(pattern, _) => pattern,
            Order::Shortest(link, _)
            | Order::Fewer(link, _)
            | Order::Solve(link)
            | Order::Measure(link, _)
            | Order::Compare(link)
            | Order::Cost(link) => &link.pattern,
        }
    }

    /// Leaves of it what is still to be done after this was told.
    pub fn go_on_after(&mut self, news: &News) {
        if let (Order::Measure(_, seeds), News::Measured(tally)) = (self, news) {
            seeds.0 = tally.seeds.1 + 1;
        }
    }

    /// Begins to work it out; nothing when what it names does not exist.
    fn begin(self, catalog: &Catalog) -> Option<Box<dyn Job>> {
        let lesson = catalog.get(self.pattern())?;
        let read_off = |link: Link, read: fn(&Link, &Trace) -> News| -> Box<dyn Job> {
            Box::new(Reading { run: lesson.derive(&link), link, read })
        };
        Some(match self {
            Order::Check(_, at) => Box::new(lesson.check(lesson.checks().get(at)?)),
            Order::Shortest(link, line) => {
                let algorithm = lesson.algorithm(&lesson.params().resolve(&link.params).0);
                let rule =
                    algorithm.lines().find_map(|it| it.rule.filter(|rule| rule.line == line))?;
                Box::new(lesson.check(&rule.check?))
            }
            Order::Fewer(link, count) => {
                let exercise = catalog.exercise(&catalog.meant(link))?;
                Box::new(lesson.check(&proof::check(lesson, &exercise, count)?))
            }
            Order::Solve(link) => {
                let solver = Solver::new(lesson, catalog.exercise(&catalog.meant(link))?);
                Box::new(Solving { lesson, solver, has_begun: false })
            }
            Order::Measure(link, seeds) => Box::new(Measuring { lesson, link, seeds }),
            Order::Compare(link) => {
                read_off(link, |link, trace| News::Compared(Outcome::of(link, trace)))
            }
            Order::Cost(link) => {
                read_off(link, |_, trace| News::Costs(alternatives::measured(trace)))
            }
        })
    }
}

/// Something that is being worked out.
trait Job {
    /// Goes on as long as there is time; what is new, and whether that is all.
    fn go(&mut self, is_time: &dyn Fn() -> bool) -> (News, bool);
}

impl Job for Box<dyn Checking> {
    fn go(&mut self, is_time: &dyn Fn() -> bool) -> (News, bool) {
        loop {
            let checked = self.as_mut().go(STATES);
            let is_over = checked.found.is_some();
            if is_over || !is_time() {
                return (News::Checked(checked), is_over);
            }
        }
    }
}

struct Solving {
    lesson: &'static dyn AnyLesson,
    solver: Solver,
    has_begun: bool,
}

impl Job for Solving {
    fn go(&mut self, is_time: &dyn Fn() -> bool) -> (News, bool) {
        if !std::mem::replace(&mut self.has_begun, true)
            && self.solver.is_solved_already(self.lesson)
        {
            return (News::Sought(Sought::Already), true);
        }
        while self.solver.advance(self.lesson) {
            if !is_time() {
                return (News::Underway(self.solver.share()), false);
            }
        }
        let found = self.solver.found.as_ref().map(|(count, _)| Sought::With(*count));
        (News::Sought(found.unwrap_or(Sought::Nothing)), true)
    }
}

struct Measuring {
    lesson: &'static dyn AnyLesson,
    link: Link,
    seeds: (u32, u32),
}

impl Job for Measuring {
    fn go(&mut self, is_time: &dyn Fn() -> bool) -> (News, bool) {
        let tally = Tally::of(self.lesson, &self.link, self.seeds, is_time);
        self.seeds.0 = tally.seeds.1 + 1;
        (News::Measured(tally), self.seeds.0 > self.seeds.1)
    }
}

/// A run of which something is read off at its end.
struct Reading {
    run: Deriving,
    link: Link,
    read: fn(&Link, &Trace) -> News,
}

impl Job for Reading {
    fn go(&mut self, is_time: &dyn Fn() -> bool) -> (News, bool) {
        match self.run.advance(is_time) {
            Some(trace) => ((self.read)(&self.link, &trace), true),
            None => (News::Underway(self.run.share()), false),
        }
    }
}

/// Jobs under way, side by side: each gets its turn, and none is given up because another begins.
#[derive(Default)]
pub struct Desk {
    /// By their numbers; whose turn it is first.
    jobs: VecDeque<(u32, Option<Box<dyn Job>>)>,
}

impl Desk {
    /// Whether nothing is under way.
    pub fn is_empty(&self) -> bool {
        self.jobs.is_empty()
    }

    /// Begins what is ordered, beside what is under way.
    pub fn begin(&mut self, number: u32, order: Order, catalog: &Catalog) {
        self.jobs.push_back((number, order.begin(catalog)));
    }

    /// Gives up the job of this number.
    pub fn stop(&mut self, number: u32) {
        self.jobs.retain(|(own, _)| *own != number);
    }

    /// Goes on with whose turn it is, as long as there is time: its number, what is new, and
    /// whether that is all. Then it leaves.
    pub fn turn(&mut self, is_time: &dyn Fn() -> bool) -> Option<(u32, News, bool)> {
        let (number, job) = self.jobs.pop_front()?;
        let Some(mut job) = job else { return Some((number, News::Unknown, true)) };
        let (news, is_over) = job.go(is_time);
        if !is_over {
            self.jobs.push_back((number, Some(job)));
        }
        Some((number, news, is_over))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::Found;
    use crate::patterns::catalog;
    use crate::session::survey::Survey;
    use crate::session::variants::Variants;

    /// Holds after so many states.
    struct Holds(u32, u32);

    impl Checking for Holds {
        fn go(&mut self, more: u32) -> Checked {
            self.0 = (self.0 + more).min(self.1);
            let found = (self.0 == self.1).then_some(Found::Holds);
            Checked { states: self.0, depth: 1, found }
        }
    }

    fn check(states: u32) -> Option<Box<dyn Job>> {
        let check: Box<dyn Checking> = Box::new(Holds(0, states));
        Some(Box::new(check))
    }

    fn states(desk: &mut Desk, is_time: bool) -> (u32, u32, bool) {
        match desk.turn(&|| is_time) {
            Some((number, News::Checked(checked), is_over)) => (number, checked.states, is_over),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_job_goes_on_when_another_begins() {
        let mut desk = Desk::default();
        desk.jobs.push_back((0, check(150)));
        assert_eq!(states(&mut desk, false), (0, 50, false));
        desk.jobs.push_back((3, check(100)));
        let turns: Vec<_> = (0..4).map(|_| states(&mut desk, false)).collect();
        assert_eq!(turns, [(0, 100, false), (3, 50, false), (0, 150, true), (3, 100, true)]);
        assert!(desk.is_empty() && desk.turn(&|| true).is_none());
    }

    #[test]
    fn only_the_one_that_is_stopped_stops() {
        let mut desk = Desk::default();
        desk.jobs.extend([(1, check(1_000)), (2, check(1_000))]);
        desk.stop(1);
        assert_eq!(states(&mut desk, true), (2, 1_000, true), "as long as there is time");
        assert!(desk.is_empty());
    }

    /// What comes of an order that went to a worker and back as text.
    fn sent(order: &Order, is_time: bool) -> Vec<News> {
        let (catalog, mut desk) = (catalog(), Desk::default());
        let text = serde_json::to_string(order).expect("text");
        desk.begin(7, serde_json::from_str(&text).expect("an order"), &catalog);
        let mut all = Vec::new();
        while let Some((7, news, is_over)) = desk.turn(&|| is_time) {
            let text = serde_json::to_string(&news).expect("text");
            all.push(serde_json::from_str(&text).expect("news"));
            assert_eq!(is_over, desk.is_empty());
        }
        all
    }

    #[test]
    fn a_survey_is_the_same_whoever_measures_it() {
        let (catalog, link) = (catalog(), Link::parse("quorum?workload=probe&latency=uniform"));
        let lesson = catalog.get("quorum").expect("a pattern");
        let begun = || {
            let mut survey = Survey::new(lesson, &link, Some("r"), 9);
            (0..7).for_each(|_| assert!(survey.advance(lesson)));
            survey
        };
        let (mut own, mut others) = (begun(), begun());
        while own.advance(lesson) {}
        let parcels = others.parcels(12);
        assert!(parcels.len() >= 12, "{parcels:?}");
        for (row, link, seeds) in parcels.into_iter().rev() {
            for news in sent(&Order::Measure(link, seeds), false) {
                let News::Measured(tally) = news else { panic!("{news:?}") };
                others.take(row, tally.clone());
                others.take(row, tally);
            }
        }
        assert!(own.progress() == 1.0 && own == others);
    }

    #[test]
    fn a_comparison_is_the_same_whoever_makes_it() {
        let (catalog, link) = (catalog(), Link::of("quorum"));
        let lesson = catalog.get("quorum").expect("a pattern");
        let mut own = Variants::new(lesson, &link, "w").expect("a choice");
        let mut others = own.clone();
        assert!(own.all[others.open()[0].0].here);
        while own.advance(lesson) {}
        for (at, link) in others.open() {
            let Some(News::Compared(outcome)) = sent(&Order::Compare(link), false).pop() else {
                panic!("a run that is over")
            };
            others.take(at, outcome);
        }
        assert_eq!(own, others);
    }

    #[test]
    fn every_kind_of_order_is_worked_out() {
        let link = Link::parse;
        let last = |order: Order| sent(&order, true).pop().expect("news");
        let checked = |order: Order| match last(order) {
            News::Checked(Checked { found: Some(Found::Broken(shown)), .. }) => shown.run.is_some(),
            News::Checked(Checked { found: Some(Found::Holds), .. }) => false,
            other => panic!("{other:?}"),
        };
        assert!(checked(Order::Shortest(link("quorum"), "wait-for-w".to_string())));
        let exercise = link("quorum?exercise=stale-read");
        assert!(matches!(last(Order::Solve(exercise)), News::Sought(Sought::With(1))));
        let solved = link("quorum?n=3&goal=least.writes.0&may=read");
        assert!(matches!(last(Order::Solve(solved)), News::Sought(Sought::Already)));
        let costs = last(Order::Cost(link("federated-query")));
        assert!(matches!(costs, News::Costs(costs) if !costs.is_empty()));
        assert!(matches!(last(Order::Check("quorum".to_string(), 999)), News::Unknown));
        assert!(matches!(last(Order::Cost(Link::default())), News::Unknown));
    }
}
