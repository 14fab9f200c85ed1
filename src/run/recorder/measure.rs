//! A run of which only the figures and the verdicts are kept: for surveys, which look at nothing
//! else and make thousands.

#[cfg(test)]
use super::Recorder;
use super::judge::Judge;
use super::ledger::Ledger;
use super::plan::{Waiting, due, skipped};
use super::{SEED, begin, cast};
use crate::lesson::lesson::{ACTS_MAX, EVENTS_MAX, Lesson, Run};
use crate::lesson::metric::Measured;
use crate::lesson::story::{Cue, Moment};
use crate::link::Link;
use crate::link::intervention;
use crate::link::params::{Value, Values};
use crate::run::trace::Verdict;
use crate::sim::fault::Intervention;
use crate::sim::simulation::{Priority, Simulation};
use crate::sim::time::Time;
use crate::sim::world::World;
use std::cell::LazyCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// What a recorder finds in the run of `link`, without the run.
pub fn measure<L: Lesson>(link: &Link) -> Measured {
    let (values, _) = L::params().resolve(&link.params);
    let lesson = L::new(&values);
    Series::new(&lesson, &values, link).run(values.number(SEED).unsigned_abs())
}

/// The same for all `seeds` in turn, as long as `take` wants more.
pub fn measure_each<L: Lesson>(
    link: &Link,
    mut seeds: RangeInclusive<u32>,
    take: &mut dyn FnMut(u32, Measured) -> bool,
) {
    let (mut values, _) = L::params().resolve(&link.params);
    let alike = if L::looks_at_seed() { 0 } else { usize::MAX };
    while let Some(first) = seeds.next() {
        values.set(SEED, Value::Number(first.into()));
        let lesson = L::new(&values);
        let mut series = Series::new(&lesson, &values, link);
        for seed in std::iter::once(first).chain(seeds.by_ref().take(alike)) {
            if !take(seed, series.run(seed.into())) {
                return;
            }
        }
    }
}

/// Runs that differ in nothing but their luck. What they share is made once, and each takes over
/// the room that the one before it needed.
struct Series<'l, L: Lesson> {
    lesson: &'l L,
    /// The cluster before its first event.
    first: World<L>,
    simulation: Simulation<'l, L>,
    plan: Plan<L>,
    judge: Judge<'l, L>,
    /// How the properties stand before the first event.
    unjudged: Vec<Verdict>,
    ledger: Ledger,
}

impl<'l, L: Lesson> Series<'l, L> {
    fn new(lesson: &'l L, values: &Values, link: &Link) -> Self {
        let simulation = begin(lesson, values, EVENTS_MAX);
        let judge = Judge::new(lesson);
        Series {
            lesson,
            first: simulation.world().clone(),
            simulation,
            plan: Plan::new(lesson, link),
            unjudged: judge.verdicts.clone(),
            judge,
            ledger: Ledger::default(),
        }
    }

    fn run(&mut self, seed: u64) -> Measured {
        let Series { lesson, first, simulation, plan, judge, unjudged, ledger } = self;
        simulation.restart(first, seed);
        let mut waiting = plan.post(simulation);
        judge.verdicts.clone_from(unjudged);
        ledger.clear();
        let end = loop {
            let step = match simulation.step() {
                Ok(step) => step,
                Err(end) => break end,
            };
            let (world, flights) = (simulation.world(), simulation.flights());
            let moment = Moment { protocol: *lesson, world, step: &step, flights };
            for (property, standing) in judge.look(&moment) {
                judge.set(property, standing, world);
            }
            ledger.enter(*lesson, &moment);
            for (act, wait, number) in due(&mut waiting, &moment) {
                let at = (step.time.after(wait), Priority::Script);
                simulation.post(at, act, number, Some(step.index));
            }
        };
        let (world, flights) = (simulation.world(), simulation.flights());
        judge.close(world, end, ledger.times.len() as u32 - 1);
        let run = Run { world, flights, times: &ledger.times, costs: ledger.costs };
        let metrics = lesson.metrics(&run);
        Measured { metrics, verdicts: std::mem::take(&mut judge.verdicts), end }
    }
}

/// What is going to happen. A recorder reads the same and writes it down, in words that take longer
/// than many a run.
pub(super) struct Plan<L: Lesson> {
    acts: Vec<((Time, Priority), Intervention<L>, u32)>,
    /// The lines of the script that wait for their moment.
    waiting: Vec<Waiting<L>>,
}

impl<L: Lesson> Plan<L> {
    pub(super) fn new(lesson: &L, link: &Link) -> Self {
        let cast = LazyCell::new(|| cast(lesson));
        let mut numbers = 0..;
        let (mut acts, mut waiting) = (Vec::new(), Vec::new());
        for (text, number) in link.given.iter().chain(&link.acts).take(ACTS_MAX).zip(&mut numbers) {
            if let Ok((time, act)) = intervention::parse(lesson, &cast, text) {
                acts.push(((time, Priority::Person), act, number));
            }
        }
        let script = lesson.script();
        let count = script.len() as u32;
        let is_skipped = |line| {
            let mut skips = link.skips.iter().filter_map(|text| skipped(text, count));
            skips.any(|lines| lines.contains(&line))
        };
        for ((line, cue), number) in (1..).zip(script).zip(numbers) {
            match cue {
                _ if is_skipped(line) => {}
                Cue::At(time, act) => acts.push(((time, Priority::Script), act, number)),
                cue => waiting.push(Waiting { number, cue: Rc::new(cue) }),
            }
        }
        Plan { acts, waiting }
    }

    /// Posts what has a time; what waits for its moment.
    pub(super) fn post(&self, simulation: &mut Simulation<'_, L>) -> Vec<Waiting<L>> {
        for (at, act, number) in &self.acts {
            simulation.post(*at, act.clone(), *number, None);
        }
        self.waiting.clone()
    }
}

/// Shows every moment of the run of `link` with its types: tests compare facts, not sentences.
#[cfg(test)]
pub fn watch<L: Lesson>(link: &Link, mut see: impl FnMut(&Moment<'_, L>)) {
    let (values, _) = L::params().resolve(&link.params);
    let lesson = L::new(&values);
    let mut simulation = begin(&lesson, &values, EVENTS_MAX);
    let mut recorder = Recorder::new(&lesson, &values);
    recorder.plan_link(link, &mut simulation);
    recorder.plan_script(link, &mut simulation);
    while let Ok(step) = simulation.step() {
        let (world, flights) = (simulation.world(), simulation.flights());
        let moment = Moment { protocol: &lesson, world, step: &step, flights };
        see(&moment);
        let due = due(&mut recorder.waiting, &moment);
        recorder.post(due, &step, &mut simulation);
    }
}

#[cfg(test)]
mod tests {
    use crate::lesson::AnyLesson;
    use crate::link::Link;
    use crate::patterns::catalog;

    /// Whatever is done in a run, its figures and verdicts are those of the run that is recorded.
    #[test]
    fn what_is_measured_is_what_a_recorded_run_says() {
        let same = |lesson: &dyn AnyLesson, link: &Link| {
            let (run, measured) = (lesson.run(link), lesson.measure(link));
            assert_eq!(measured.metrics, run.metrics, "{link}");
            assert_eq!(format!("{:?}", measured.verdicts), format!("{:?}", run.verdicts), "{link}");
        };
        for lesson in catalog().iter() {
            let name = lesson.about().name;
            let whatifs = lesson.presets().iter().map(|preset| preset.link);
            for query in ["", "seed=2&loss=5%&dup=5%"].into_iter().chain(whatifs) {
                same(lesson, &Link::parse(&format!("{name}?{query}")));
            }
        }
    }

    /// Luck is all that the runs of a series differ in, and none of them leaves anything behind.
    #[test]
    fn a_run_is_the_same_in_a_series_as_by_itself() {
        for lesson in catalog().iter() {
            let (name, measure) = (lesson.about().name, lesson.study().measure);
            for query in [measure, "loss=5%&dup=5%&latency=exponential"] {
                let link = Link::parse(&format!("{name}?{query}"));
                let mut seeds = Vec::new();
                lesson.measure_each(&link, (1, 9), &mut |seed, run| {
                    let seeded = link.clone().with_param("seed", Some(&seed.to_string()));
                    let alone = lesson.measure(&seeded);
                    assert_eq!(format!("{run:?}"), format!("{alone:?}"), "{seeded}");
                    seeds.push(seed);
                    seed < 3
                });
                assert_eq!(seeds, [1, 2, 3]);
            }
        }
    }
}
