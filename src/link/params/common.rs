//! Parameters that most patterns have: how long messages take, and which rule is left out.

use super::{Group, Kind, Param, Value, Values};
use crate::lesson::phrase::said_of;
use crate::lesson::text;
use crate::link::choice::{Choice, choice};
use crate::sim::{Delay, Span};

choice! {
    /// How long messages take, around a mean.
    pub enum Latency {
        Constant = "constant", "always the mean";
        Uniform = "uniform", "between half the mean and one and a half";
        Exponential = "exponential", "exponential: messages overtake each other";
    }
}

impl Latency {
    /// The one-way delays around `mean`.
    pub fn around(self, mean: Span) -> Delay {
        match self {
            Latency::Constant => Delay::Constant(mean),
            Latency::Uniform => Delay::Uniform(Span(mean.0 / 2), Span(mean.0 * 3 / 2)),
            Latency::Exponential => Delay::Exponential(mean),
        }
    }
}

impl Param {
    /// `latency`: how long messages take, by the words of `C`, among them those of [`Latency`];
    /// uniform unless somebody says otherwise.
    pub fn latency<C: Choice>() -> Param {
        let phrase = said_of("latency", text::SETTINGS);
        Param::choice::<C>(phrase.id, phrase.title)
            .about(phrase.text)
            .group(Group::Network)
            .default(|_| Value::Choice(Latency::Uniform.word()))
    }

    /// `delay`: the mean one-way delay, from 100 µs to a second unless the pattern says otherwise.
    pub fn delay(mean: fn(&Values) -> Value) -> Param {
        let phrase = said_of("delay", text::SETTINGS);
        Param::span(phrase.id, phrase.title)
            .about(phrase.text)
            .group(Group::Network)
            .range(|_| (100, 1_000_000))
            .default(mean)
    }

    /// `off`: the rules of the algorithm that are switched off, by the [names][words] of their
    /// lines.
    ///
    /// [words]: crate::lesson::algorithm::words
    pub fn off(rules: &'static [(&'static str, &'static str)]) -> Param {
        let phrase = said_of("off", text::SETTINGS);
        Param::new(phrase.id, phrase.title, Kind::Several(rules))
            .about(phrase.text)
            .group(Group::Mistake)
            .default(|_| Value::Several(0))
    }

    /// `mistake`: a rule left out on purpose, none of them by default.
    pub fn mistake<C: Choice>() -> Param {
        let phrase = said_of("mistake", text::SETTINGS);
        Param::choice::<C>(phrase.id, phrase.title).about(phrase.text).group(Group::Mistake)
    }
}
