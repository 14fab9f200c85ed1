//! What some runs of a row have measured, as it comes from whoever made them.

use super::{Sample, SurveyRow};
use crate::lesson::{AnyLesson, Measured, Theory};
use crate::link::Link;
use crate::run::trace::Standing;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::cell::RefCell;

/// A name that a pattern declares. Who gets it as text has it for good: [`kept`].
type Name = Cow<'static, str>;

/// What some runs have measured.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub struct Tally {
    /// The first and the last of their seeds; all between were run.
    pub seeds: (u32, u32),
    measures: Vec<Measure>,
    /// What was found broken: how often, and the first seed with which it was.
    broken: Vec<(Name, u32, u32)>,
    /// What theory expects: metric, the bits of its mean, source. It comes with the first seed of a
    /// row, because a model may take longer than a frame.
    theory: Vec<(Name, u64, Name)>,
}

#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
struct Measure {
    name: Name,
    label: Name,
    seeds: Vec<u32>,
    /// The bits of every figure: decimals would round some.
    figures: Vec<u64>,
}

impl Tally {
    /// Runs `link` with the first of these seeds, and with the next ones as long as there is time.
    pub fn of(
        lesson: &dyn AnyLesson,
        link: &Link,
        (first, last): (u32, u32),
        mut is_time: impl FnMut() -> bool,
    ) -> Tally {
        let mut tally = Tally { seeds: (first, first), ..Tally::default() };
        if first == 1 {
            let theory = lesson.theory(&lesson.params().resolve(&link.params).0);
            let sent = |it: &Theory| (it.metric.into(), it.mean.to_bits(), it.source.into());
            tally.theory = theory.iter().map(sent).collect();
        }
        lesson.measure_each(link, (first, last), &mut |seed, run| {
            tally.seeds.1 = seed;
            tally.add(seed, &run);
            is_time()
        });
        tally
    }

    fn add(&mut self, seed: u32, run: &Measured) {
        for metric in &run.metrics {
            let Some(value) = metric.value else { continue };
            let at = self.measures.iter().position(|measure| measure.name == metric.name);
            let at = at.unwrap_or_else(|| {
                let (name, label) = (metric.name.into(), metric.label.into());
                self.measures.push(Measure { name, label, seeds: vec![], figures: vec![] });
                self.measures.len() - 1
            });
            self.measures[at].seeds.push(seed);
            self.measures[at].figures.push(value.to_bits());
        }
        let broken = run.verdicts.iter().filter(|it| matches!(it.standing, Standing::Broken(..)));
        for verdict in broken {
            match self.broken.iter_mut().find(|(title, ..)| *title == verdict.title) {
                Some((_, count, _)) => *count += 1,
                None => self.broken.push((verdict.title.into(), 1, seed)),
            }
        }
    }
}

/// `link` with this seed.
pub fn seeded(link: &Link, seed: u32) -> Link {
    link.clone().with_param("seed", Some(&seed.to_string()))
}

impl SurveyRow {
    /// Which of the seeds from 1 to `runs` are still to be run, from one to another.
    pub(super) fn open(&self, runs: u32) -> impl Iterator<Item = (u32, u32)> {
        let begins = [1].into_iter().chain(self.made.iter().map(|(_, last)| last + 1));
        let ends = self.made.iter().map(|(first, _)| first - 1).chain([runs]);
        begins.zip(ends).filter(|(from, to)| from <= to)
    }

    /// Adds what these runs have measured, in whatever order they come.
    pub(super) fn take(&mut self, tally: Tally) {
        let (first, last) = tally.seeds;
        let at = self.made.partition_point(|(from, _)| *from < first);
        let is_new = at == 0 || self.made[at - 1].1 < first;
        if !is_new || self.made.get(at).is_some_and(|(from, _)| *from <= last) {
            return;
        }
        self.made.insert(at, (first, last));
        self.made.dedup_by(|next, one| {
            let joins = one.1 + 1 == next.0;
            if joins {
                one.1 = next.1;
            }
            joins
        });
        self.done += last - first + 1;
        for Measure { name, label, seeds, figures } in tally.measures {
            let sample: &mut Sample = self.samples.entry(kept(name)).or_default();
            sample.label = kept(label);
            let at = sample.seeds.partition_point(|seed| *seed < first);
            sample.seeds.splice(at..at, seeds);
            sample.figures.splice(at..at, figures.into_iter().map(f64::from_bits));
        }
        for (metric, mean, source) in tally.theory {
            let (metric, source) = (kept(metric), kept(source));
            self.theory.push(Theory { metric, mean: f64::from_bits(mean), source });
        }
        for (title, count, seed) in tally.broken {
            let broken = self.broken.entry(kept(title)).or_insert((0, seed));
            *broken = (broken.0 + count, broken.1.min(seed));
        }
    }
}

/// The name for good. There are as many as patterns declare, and each is kept once.
fn kept(name: Name) -> &'static str {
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
