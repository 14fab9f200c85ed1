//! Plays a link from start to end and writes down everything that is worth knowing.
//!
//! ```text
//! Recorder<L>  asks the pattern: words, badge, clock, beats, properties      once per pattern
//! Book         keeps the answers: records, order, stretches, costs, digest   once
//! ```
//!
//! What knows the pattern's types is in the page once for every pattern, so it is kept thin.

mod bars;
mod book;
mod judge;
mod ledger;
mod links;
mod measure;
mod plan;
mod play;
mod sketch;
mod step_summary;
mod words;

use super::incremental::{Deriving, Share, breath, tried};
use super::timers::Wait;
use super::trace::{Actor, NarratedPart, Question, Stretch, StretchKind, Trace};
use crate::lesson::lesson::{Lesson, Run, limits_within};
use crate::lesson::phrase::find;
use crate::lesson::story::{Beat, Moment};
use crate::link::Link;
use crate::link::params::Values;
use crate::sim::protocol::Role;
use crate::sim::simulation::{End, Simulation, Step};
use crate::sim::time::{Clock, NodeId, Time};
use book::{Book, Closed};
use judge::Judge;
use ledger::Ledger;
use plan::{Waiting, due};
use play::Play;
use step_summary::StepSummary;
use words::{letter, titles};

#[cfg(test)]
pub use measure::watch;
pub use measure::{measure, measure_each};
pub use sketch::{Glimpse, Letter, Rest, glimpse};

/// The parameter that is a run's luck.
const SEED: &str = "seed";

/// Derives the first `events` events of the run of `link`.
pub fn record_within<L: Lesson>(link: &Link, events: u32) -> Trace {
    derive::<L>(link, events).finish()
}

/// The same, bit by bit.
pub fn derive<L: Lesson>(link: &Link, events: u32) -> Deriving {
    let share = Share::default();
    Deriving::new(recorded::<L>(link.clone(), events, share.clone()), share)
}

async fn recorded<L: Lesson>(link: Link, events: u32, share: Share) -> Trace {
    let (values, complaints) = L::params().resolve(&link.params);
    let lesson = tried(|| L::new(&values)).await;
    let mut recorder = Recorder::new(&lesson, &values);
    recorder.book.complaints = complaints;
    let mut simulation = begin(&lesson, &values, events);
    recorder.plan_link(&link, &mut simulation);
    recorder.plan_script(&link, &mut simulation);
    let planned = recorder.book.acts.iter().filter_map(|act| act.time).max().unwrap_or(Time(0));
    let end = loop {
        if lesson.is_slow() {
            tried(|| simulation.rehearse()).await;
            breath().await;
        }
        match simulation.step() {
            Ok(step) => {
                breath().await;
                recorder.write(step, &mut simulation).await;
            }
            Err(end) => break end,
        }
        // Once nobody acts any more, a run goes on until it settles.
        let now = simulation.now();
        let rest = planned.since(now).0 + lesson.settle().0.max(1);
        share.set(now.0 as f64 / (now.0 + rest) as f64);
        breath().await;
    };
    recorder.finish(simulation, end)
}

/// A run of at most `events` events before its first.
fn begin<'l, L: Lesson>(lesson: &'l L, values: &Values, events: u32) -> Simulation<'l, L> {
    let mut network = lesson.network();
    network.loss_ppm = values.count("loss") * 1_000;
    network.duplication_ppm = values.count("dup") * 1_000;
    let seed = values.number(SEED).unsigned_abs();
    Simulation::new(lesson, network, seed, limits_within(lesson.settle(), events))
}

/// Who is on stage, without their types.
pub(crate) fn cast<L: Lesson>(lesson: &L) -> Vec<Actor> {
    let actor = |role: Role| Actor { code: role.code, name: role.name, kind: role.kind };
    lesson.cast().into_iter().map(actor).collect()
}

/// The part that knows the pattern's types: it asks the pattern, and the book keeps the answers.
struct Recorder<'l, L: Lesson> {
    lesson: &'l L,
    book: Book,
    judge: Judge<'l, L>,
    ledger: Ledger,
    waiting: Vec<Waiting<L>>,
    beats: Vec<Beat<L>>,
    play: Play<L>,
}

impl<'l, L: Lesson> Recorder<'l, L> {
    fn new(lesson: &'l L, values: &Values) -> Self {
        let beats = lesson.beats();
        let told = beats.iter().map(untold).collect();
        Recorder {
            lesson,
            book: Book::new(cast(lesson), told),
            judge: Judge::new(lesson),
            ledger: Ledger::default(),
            waiting: Vec::new(),
            beats,
            play: Play::new(L::new(values)),
        }
    }

    /// What a step does, what is told of it and how it is judged may each take a while.
    async fn write(&mut self, step: Step<L>, simulation: &mut Simulation<'_, L>) {
        let world = simulation.world();
        let moment =
            Moment { protocol: self.lesson, world, step: &step, flights: simulation.flights() };
        let happened = StepSummary::of(&step);
        let said = tried(|| self.describe(&moment, &happened)).await;
        let nodes = match happened.place().1 {
            _ if step.index == 0 => (0..).map(NodeId).take(world.slots().len()),
            Some(node) => (node.0..).map(NodeId).take(1),
            None => (0..).map(NodeId).take(0),
        };
        for node in nodes {
            let now = (step.index, step.time);
            self.book.bars.look(self.lesson.lasting(world, node), node, now);
            let timer = self.lesson.awaits(world, node);
            let wait = timer.and_then(|timer| {
                let (start, due) = simulation.armed(node, timer)?;
                Some(Wait { what: timer.to_string(), start, due })
            });
            self.book.waits.look(wait, node, step.index);
        }
        for (beat, news) in tried(|| self.tell(&moment)).await {
            hear(&mut self.book.told[beat], news, step.index);
        }
        breath().await;
        for (property, standing) in tried(|| self.judge.look(&moment)).await {
            self.judge.set(property, standing, world);
        }
        self.ledger.enter(self.lesson, &moment);
        if self.book.corrected.is_none() && self.lesson.is_corrected(&moment) {
            self.book.corrected = Some(step.index);
        }
        self.book.write(&happened, said);
        if step.index == 0 {
            let clocks = (0..).map(NodeId).zip(world.slots().iter().map(|seat| &seat.clock));
            for (node, clock) in clocks.filter(|(_, clock)| **clock != Clock::default()) {
                let kind = StretchKind::Skewed(node);
                self.book.stretches.push(Stretch { from: 0, to: None, kind });
                self.book.dials.set(node, (0, step.time), clock);
            }
        } else if let Some(node) = happened.clock_set() {
            self.book.dials.set(node, (step.index, step.time), &world.slot(node).clock);
        }
        let due = due(&mut self.waiting, &moment);
        self.play.keep(&moment);
        self.post(due, &step, simulation);
    }

    /// The beats that have news, and what.
    fn tell(&self, moment: &Moment<'_, L>) -> Vec<(usize, News)> {
        let mut all = Vec::new();
        for (at, (beat, told)) in self.beats.iter().zip(&self.book.told).enumerate() {
            let is_open = told.predict.as_ref().is_some_and(|puzzle| puzzle.answer.is_none());
            let news = match (&told.at, &beat.predict) {
                (None, predict) => (beat.when)(moment).map(|text| {
                    let asks = predict.as_ref().is_some_and(|it| (it.premise)(moment));
                    News::Happened { text, asks }
                }),
                (Some(_), Some(predict)) if is_open => (predict.settle)(moment).map(News::Answered),
                _ => None,
            };
            all.extend(news.map(|news| (at, news)));
        }
        all
    }

    fn finish(mut self, simulation: Simulation<'_, L>, end: End) -> Trace {
        let world = simulation.world();
        let last = self.book.records.len() as u32 - 1;
        for told in &mut self.book.told {
            // What a run does not answer is not asked: playing on would show nothing.
            told.predict.take_if(|puzzle| puzzle.answer.is_none());
        }
        self.judge.close(world, end, last);
        let (times, costs) = (&self.ledger.times, self.ledger.costs);
        let run = Run { world, flights: simulation.flights(), times, costs };
        let metrics = self.lesson.metrics(&run);
        let ids = || world.nodes().map(|(id, _)| id);
        self.book.dials.kept_by(ids().filter(|id| self.lesson.keeps_time(*id)).collect());
        let keepers = ids().filter(|id| self.lesson.clock(world, *id).is_some()).collect();
        let later = ids().map(|id| self.lesson.joins_later(id)).collect();
        let titles = titles(self.lesson, world, simulation.flights());
        let letters = simulation.into_flights().into_iter().map(letter::<L>).collect();
        let allowed = links::allowed(self.lesson, self.book.cast.len());
        let (tree, estimated) = (self.lesson.tree_name(), self.lesson.estimated());
        let (pattern, charts) = (L::about().name, self.lesson.charts());
        let algorithm = self.lesson.algorithm();
        let verdicts = self.judge.verdicts;
        let closed = Closed {
            pattern,
            letters,
            titles,
            allowed,
            verdicts,
            costs,
            metrics,
            algorithm,
            charts,
            tree,
            estimated,
            end,
            keepers,
            later,
            with_story: self.lesson.opens_with_story(),
            statements: L::statements(),
        };
        self.book.close(closed, Box::new(self.play))
    }
}

/// What a step means for a beat.
enum News {
    /// It has come; with its question, if what that takes for granted is so.
    Happened { text: String, asks: bool },
    /// This was the right answer.
    Answered(usize),
}

fn hear(told: &mut NarratedPart, news: News, index: u32) {
    match news {
        News::Happened { text, asks } => {
            (told.at, told.text) = (Some(index), text);
            told.predict.take_if(|_| !asks);
        }
        News::Answered(option) => {
            if let Some(puzzle) = &mut told.predict {
                puzzle.answer = Some((option, index));
            }
        }
    }
}

/// A beat before its moment.
fn untold<L: Lesson>(beat: &Beat<L>) -> NarratedPart {
    let name = beat.title;
    let runs = L::phrases().elsewhere.iter().filter(|run| run.part == name);
    let predict = beat.predict.as_ref().map(|prediction| Question {
        question: prediction.question,
        options: prediction.options,
        answer: None,
        elsewhere: runs.map(|run| (run.answer, run.run)).collect(),
    });
    let (title, absent) = match find(name, L::phrases().parts) {
        Some(phrase) => (phrase.title, phrase.text),
        None => (name, beat.absent),
    };
    NarratedPart { name, title, text: absent.to_string(), at: None, place: 0, predict }
}
