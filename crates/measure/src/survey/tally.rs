//! Runs one batch of seeds for **Many runs**. Tallies the batch's metrics and broken guarantees in
//! a form that a worker can send. Also merges the batches. They may arrive in any order, and a
//! batch may arrive twice.

use super::{MetricSamples, SurveyRow};
use lesson::kit::trade_offs::{FigureSource, Spread};
use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use lesson::{AnyLesson, RunMeasurements, TheoreticalMean};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::cell::RefCell;

/// A static string that a pattern declares, such as a metric's name. Deserialization yields an
/// owned copy, which [`intern`] makes `'static` again.
type Name = Cow<'static, str>;

/// The results of a batch of runs.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub struct SeedBatchResults {
    /// The inclusive range of seeds that were run.
    pub seeds: (u32, u32),
    measures: Vec<Measure>,
    /// For each broken guarantee: its title, the number of runs that broke it, and the first seed
    /// that did.
    broken: Vec<(Name, u32, u32)>,
    /// The theoretical predictions, each as (metric, mean as `f64` bits, formula name). They can be
    /// too slow for the main thread, so the batch that starts at seed 1 computes them. Empty for
    /// other batches.
    theory: Vec<(Name, u64, Name)>,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
struct Measure {
    name: Name,
    label: Name,
    seeds: Vec<u32>,
    /// The values as `f64` bits, because decimal text would round some of them.
    figures: Vec<u64>,
}

impl SeedBatchResults {
    /// Runs `link` with the seeds from `first` to `last`. Always runs the first seed, and stops
    /// early once `has_time` returns false.
    pub fn of(
        lesson: &dyn AnyLesson,
        link: &Link,
        (first, last): (u32, u32),
        mut has_time: impl FnMut() -> bool,
    ) -> SeedBatchResults {
        let mut tally = SeedBatchResults { seeds: (first, first), ..SeedBatchResults::default() };
        if first == 1 {
            let theory = lesson.theory(&lesson.params().resolve(&link.params).0);
            let serialize =
                |it: &TheoreticalMean| (it.metric.into(), it.mean.to_bits(), it.derivation.into());
            tally.theory = theory.iter().map(serialize).collect();
        }
        lesson.measure_each(link, (first, last), &mut |seed, run| {
            tally.seeds.1 = seed;
            tally.add(seed, &run);
            has_time()
        });
        tally
    }

    /// Like [`SeedBatchResults::of`], but reads only `sources`. Each is a metric named by
    /// [`SeedBatchResults::metric_key`].
    pub fn of_figures(
        lesson: &dyn AnyLesson,
        (link, spread): (&Link, Spread),
        sources: &[FigureSource],
        (first, last): (u32, u32),
        mut has_time: impl FnMut() -> bool,
    ) -> SeedBatchResults {
        let mut tally = SeedBatchResults { seeds: (first, first), ..SeedBatchResults::default() };
        let keys: Vec<String> = sources.iter().map(SeedBatchResults::metric_key).collect();
        let mut add = |seed: u32, read: &dyn Fn(&FigureSource) -> Option<f64>| {
            tally.seeds.1 = seed;
            for (key, value) in keys.iter().zip(sources).filter_map(|it| Some((it.0, read(it.1)?)))
            {
                tally.push(key, || (key.clone().into(), "".into()), seed, value);
            }
            has_time()
        };
        let measured = |source: &FigureSource, run: &RunMeasurements| {
            let value = source.measured(&run.metrics, &run.verdicts);
            value.filter(|_| !source.is_unjudged(&run.verdicts))
        };
        if sources.iter().any(FigureSource::needs_trace) {
            let _ = (first..=last).all(|seed| {
                let trace = lesson.run(&spread.run(link, seed));
                add(seed, &|it| it.read(&trace).filter(|_| !it.is_unjudged(&trace.verdicts)))
            });
        } else if spread.moves_anything() {
            let _ = (first..=last).all(|seed| {
                let run = lesson.measure(&spread.run(link, seed));
                add(seed, &|source| measured(source, &run))
            });
        } else {
            lesson.measure_each(link, (first, last), &mut |seed, run| {
                add(seed, &|source| measured(source, &run))
            });
        }
        tally
    }

    /// Returns the name under which the figures of `source` are kept.
    pub fn metric_key(source: &FigureSource) -> String {
        format!("{source:?}")
    }

    /// Adds a value of the metric `name`. `names` returns its name and label, if it is new.
    fn push(&mut self, name: &str, names: impl Fn() -> (Name, Name), seed: u32, value: f64) {
        let at = self.measures.iter().position(|measure| measure.name == name);
        let at = at.unwrap_or_else(|| {
            let (name, label) = names();
            self.measures.push(Measure { name, label, seeds: vec![], figures: vec![] });
            self.measures.len() - 1
        });
        self.measures[at].seeds.push(seed);
        self.measures[at].figures.push(value.to_bits());
    }

    fn add(&mut self, seed: u32, run: &RunMeasurements) {
        for metric in &run.metrics {
            let Some(value) = metric.value else { continue };
            self.push(metric.name, || (metric.name.into(), metric.label.into()), seed, value);
        }
        let broken =
            run.verdicts.iter().filter(|it| matches!(it.status, VerdictStatus::Broken(..)));
        for verdict in broken {
            match self.broken.iter_mut().find(|(title, ..)| *title == verdict.title) {
                Some((_, count, _)) => *count += 1,
                None => self.broken.push((verdict.title.into(), 1, seed)),
            }
        }
    }
}

/// Returns `link` with this seed.
pub fn seeded(link: &Link, seed: u32) -> Link {
    link.clone().with_param("seed", Some(&seed.to_string()))
}

impl SurveyRow {
    /// Returns the inclusive ranges of seeds from 1 to `runs` that have not been run yet.
    pub fn pending_seeds(&self, runs: u32) -> impl Iterator<Item = (u32, u32)> {
        let begins = [1].into_iter().chain(self.finished_seeds.iter().map(|(_, last)| last + 1));
        let ends = self.finished_seeds.iter().map(|(first, _)| first - 1).chain([runs]);
        begins.zip(ends).filter(|(from, to)| from <= to)
    }

    /// Merges a tally into the row. Tallies may arrive in any order, and duplicates are ignored.
    pub fn merge(&mut self, tally: SeedBatchResults) {
        let (first, last) = tally.seeds;
        let at = self.finished_seeds.partition_point(|(from, _)| *from < first);
        let is_new = at == 0 || self.finished_seeds[at - 1].1 < first;
        if !is_new || self.finished_seeds.get(at).is_some_and(|(from, _)| *from <= last) {
            return;
        }
        self.finished_seeds.insert(at, (first, last));
        self.finished_seeds.dedup_by(|next, one| {
            let joins = one.1 + 1 == next.0;
            if joins {
                one.1 = next.1;
            }
            joins
        });
        self.completed_runs += last - first + 1;
        for Measure { name, label, seeds, figures } in tally.measures {
            let sample: &mut MetricSamples = self.samples.entry(intern(name)).or_default();
            sample.label = intern(label);
            let at = sample.seeds.partition_point(|seed| *seed < first);
            sample.seeds.splice(at..at, seeds);
            sample.figures.splice(at..at, figures.into_iter().map(f64::from_bits));
        }
        for (metric, mean, derivation) in tally.theory {
            let (metric, derivation) = (intern(metric), intern(derivation));
            self.theoretical_means.push(TheoreticalMean {
                metric,
                mean: f64::from_bits(mean),
                derivation,
            });
        }
        for (title, count, seed) in tally.broken {
            let broken = self.broken_guarantees.entry(intern(title)).or_insert((0, seed));
            *broken = (broken.0 + count, broken.1.min(seed));
        }
    }
}

/// Returns `name` as a `'static` string, and leaks it if necessary. The leak is bounded, because
/// patterns declare a fixed set of names and each is leaked only once.
fn intern(name: Name) -> &'static str {
    thread_local! {
        static NAMES: RefCell<Vec<&'static str>> = const { RefCell::new(Vec::new()) };
    }
    let name = match name {
        Cow::Borrowed(name) => return name,
        Cow::Owned(name) => name,
    };
    NAMES.with_borrow_mut(|names| {
        names.iter().find(|known| **known == name).copied().unwrap_or_else(|| {
            names.push(name.leak());
            names[names.len() - 1]
        })
    })
}
