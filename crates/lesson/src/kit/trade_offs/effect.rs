//! An [`Effect`] is one thing that a change of a setting may improve or worsen, with the run that
//! demonstrates it.

use super::figure::wait_until;
use super::{Figure, FigureSource, FigureUnit, has_fact};
use crate::lesson::{Lesson, SceneOptions, Shot, Value, Values};
use crate::run::trace::{Trace, VerdictStatus};

/// The settings before and after a change. Pairs are in that order.
#[derive(Copy, Clone, Debug)]
pub struct Change<'v> {
    pub before: &'v Values,
    pub now: &'v Values,
}

impl Change<'_> {
    /// Returns both values of a number, in units of its last decimal place, or of a duration, in
    /// microseconds. `off` is `i64::MAX`.
    pub fn numeric_values(&self, name: &str) -> [i64; 2] {
        [self.before, self.now].map(|values| match values.get(name) {
            Value::Number(amount) => amount,
            Value::Span(span) => span.0.cast_signed(),
            _ => i64::MAX,
        })
    }

    /// Returns the lower and the higher of the [amounts](Self::numeric_values).
    pub fn range(&self, name: &str) -> (i64, i64) {
        let [before, now] = self.numeric_values(name);
        (before.min(now), before.max(now))
    }

    pub fn is_raised(&self, name: &str) -> bool {
        let [before, now] = self.numeric_values(name);
        now > before
    }

    /// Returns both keywords of a choice.
    pub fn choice_keywords(&self, name: &str) -> [&'static str; 2] {
        [self.before, self.now].map(|values| match values.get(name) {
            Value::Choice(word) => word,
            _ => "",
        })
    }

    /// Whether the choice `name` is `word` on either side.
    pub fn either_side_is(&self, name: &str, word: &str) -> bool {
        self.choice_keywords(name).contains(&word)
    }
}

/// The moment of the learner's run that the scene shows after a change.
#[derive(Copy, Clone)]
pub struct SceneAfterChange<'s> {
    pub change: Change<'s>,
    pub trace: &'s Trace,
    pub event: u32,
    pub scene_options: &'s SceneOptions,
}

impl SceneAfterChange<'_> {
    /// Calls `read` with the input of the scene. Returns `None` if the run is not one of `L`.
    pub fn read<L: Lesson, T>(&self, read: impl FnOnce(&L, &Shot<'_, L>) -> T) -> Option<T> {
        self.trace.with_directed_shot(self.event, self.scene_options, read)
    }
}

/// The effects of a change, and what the card says if none of them is a gain, or none a price.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    pub all: Vec<Effect>,
    pub fallback_gain: Option<String>,
    pub fallback_price: Option<String>,
    /// Whether `fallback_gain` and `fallback_price` are shown while a question of the story is
    /// open.
    pub is_spoiler_free: bool,
}

impl Effects {
    pub fn of(all: impl IntoIterator<Item = Effect>) -> Effects {
        Effects { all: all.into_iter().collect(), ..Effects::default() }
    }

    /// Sets the sentence for a gain that no run can show, such as "Only simplicity: …" or "Nothing
    /// yet: …". No run checks it, so it must be true for every change that it is declared for.
    pub fn or_gain(self, text: impl Into<String>) -> Effects {
        Effects { fallback_gain: Some(text.into()), ..self }
    }

    /// Like [`or_gain`](Self::or_gain), for the price.
    pub fn or_price(self, text: impl Into<String>) -> Effects {
        Effects { fallback_price: Some(text.into()), ..self }
    }

    /// Declares that the sentences of [`or_gain`](Self::or_gain) and [`or_price`](Self::or_price)
    /// answer no question of the story, for example because they are about simplicity.
    pub fn spoiler_free(self) -> Effects {
        Effects { is_spoiler_free: true, ..self }
    }
}

/// Says how one side of a demonstration ends.
pub type OutcomeFn = fn(&Played<'_>) -> Outcome;

/// One thing that a change may improve or worsen.
///
/// In its sentences, `{before}` and `{now}` stand for the two figures, and `**` encloses the words
/// that matter most. If the learner's run can show other figures, a sentence names its own run.
#[derive(Clone, Debug)]
pub struct Effect {
    /// A stable id, for tests.
    pub id: &'static str,
    /// The sentence above the two scenes: "Clinic E crashes, then a doctor records an allergy."
    pub title: String,
    /// The link query of each side. It is added to the learner's settings, without their seed,
    /// losses, duplicates and workload.
    pub queries: [String; 2],
    pub figure: Figure,
    pub tell: OutcomeFn,
    /// The sentence if the figure is better now.
    pub text_if_better: Option<String>,
    /// The sentence if the figure is worse now.
    pub text_if_worse: Option<String>,
    /// Returns the same claim with the figures of the learner's scene, if that scene has them.
    pub on_screen: Option<fn(&SceneAfterChange<'_>) -> Option<String>>,
    /// Whether the scenes stop at the earlier of the two outcomes, and not at the later one.
    pub stops_at_first_outcome: bool,
    /// The story parts whose question the sentences would answer. They wait while it is open.
    pub spoiled_parts: &'static [&'static str],
}

impl Effect {
    /// Declares an effect whose two runs have the same `query`.
    pub fn new(
        id: &'static str,
        title: impl Into<String>,
        query: impl Into<String>,
        figure: Figure,
        tell: OutcomeFn,
    ) -> Effect {
        let (title, query) = (title.into(), query.into());
        let (queries, text_if_better, text_if_worse, on_screen) =
            ([query.clone(), query], None, None, None);
        let (stops_at_first_outcome, spoiled_parts) = (false, &[][..]);
        Effect {
            id,
            title,
            queries,
            figure,
            tell,
            text_if_better,
            text_if_worse,
            on_screen,
            stops_at_first_outcome,
            spoiled_parts,
        }
    }

    pub fn better(self, text: impl Into<String>) -> Effect {
        Effect { text_if_better: Some(text.into()), ..self }
    }

    pub fn worse(self, text: impl Into<String>) -> Effect {
        Effect { text_if_worse: Some(text.into()), ..self }
    }

    /// Sets one sentence for both directions: "A write takes **{now}**, not {before}."
    pub fn either(self, text: impl Into<String>) -> Effect {
        let text = text.into();
        self.better(text.clone()).worse(text)
    }

    /// Sets [`Effect::on_screen`](#structfield.on_screen).
    pub fn on_screen(self, sentence: fn(&SceneAfterChange<'_>) -> Option<String>) -> Effect {
        Effect { on_screen: Some(sentence), ..self }
    }

    /// Gives each side its own query, for settings under which the nodes have other names.
    pub fn queries_per_side(self, queries: [String; 2]) -> Effect {
        Effect { queries, ..self }
    }

    /// Sets [`Effect::spoiled_parts`](#structfield.spoiled_parts).
    pub fn spoiling_parts(self, spoiled_parts: &'static [&'static str]) -> Effect {
        Effect { spoiled_parts, ..self }
    }

    pub fn stop_at_first_outcome(self) -> Effect {
        Effect { stops_at_first_outcome: true, ..self }
    }
}

/// The end of one side of a demonstration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The event at which the scene shows it.
    pub event: u32,
    /// One to three words for the timeline: "fails".
    pub timeline_label: String,
    /// The sentence below the scene: "Fails after 100 ms: the fifth ACK never comes."
    pub text: String,
}

impl Outcome {
    pub fn new(event: u32, mark: impl Into<String>, text: impl Into<String>) -> Outcome {
        Outcome { event, timeline_label: mark.into(), text: text.into() }
    }
}

/// One side of a demonstration, after its run.
#[derive(Copy, Clone)]
pub struct Played<'p> {
    pub trace: &'p Trace,
    pub values: &'p Values,
    pub figure: &'p Figure,
}

impl Played<'_> {
    /// Returns the run's figure.
    pub fn figure_value(&self) -> Option<f64> {
        self.figure.read(self.trace)
    }

    /// Returns the run's figure with its unit.
    pub fn text(&self) -> String {
        self.figure.unit.text(self.figure_value())
    }

    pub fn metric(&self, name: &'static str) -> Option<f64> {
        FigureSource::Metric(name.into()).read(self.trace)
    }

    /// Returns the first event at which a node reports this fact.
    pub fn first_with_fact(&self, fact: &str) -> Option<u32> {
        (0..=self.end()).find(|event| has_fact(self.trace, *event, fact))
    }

    /// Returns the last event at which a node reports this fact.
    pub fn last_with_fact(&self, fact: &str) -> Option<u32> {
        (0..=self.end()).rfind(|event| has_fact(self.trace, *event, fact))
    }

    /// Returns the event at which this guarantee breaks.
    pub fn violation_event(&self, guarantee: &str) -> Option<u32> {
        match self.trace.verdicts.iter().find(|it| it.name == guarantee)?.status {
            VerdictStatus::Broken(event, _) => Some(event),
            _ => None,
        }
    }

    /// Returns the run's last event.
    pub fn end(&self) -> u32 {
        self.trace.last()
    }

    /// Returns the time from the last intervention before `event` to it, as in "11 ms".
    pub fn wait_text(&self, event: u32) -> String {
        FigureUnit::Millis.text(Some(wait_until(self.trace, event)))
    }
}
