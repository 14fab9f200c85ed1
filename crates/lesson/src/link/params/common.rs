//! The settings that most patterns share, with their ranges and defaults. They cover the seed,
//! message delay, latency distribution, loss, duplication, switched-off rules and deliberate
//! mistakes. Their labels are in `text.rs`.

use super::{Group, Kind, Param, Params, Value, Values, text};
use crate::lesson::phrase::phrase_by_id;
use crate::link::choice::{Choice, choice};
use sim::{Delay, Span};

choice! {
    /// The distribution of message latency around its mean.
    pub enum Latency {
        Constant = "constant", "always the mean";
        Uniform = "uniform", "between half the mean and one and a half times the mean";
        Exponential = "exponential", "so varied that messages overtake each other";
    }
}

impl Latency {
    /// Returns the distribution of one-way delays with this `mean`.
    pub fn delay_with_mean(self, mean: Span) -> Delay {
        match self {
            Latency::Constant => Delay::Constant(mean),
            Latency::Uniform => Delay::Uniform(Span(mean.0 / 2), Span(mean.0 * 3 / 2)),
            Latency::Exponential => Delay::Exponential(mean),
        }
    }
}

impl Param {
    /// Declares `latency`, the latency distribution, which defaults to uniform. The options of `C`
    /// must include those of [`Latency`].
    pub fn latency<C: Choice>() -> Param {
        let phrase = phrase_by_id("latency", text::SETTINGS);
        Param::choice::<C>(phrase.id, phrase.title)
            .about(phrase.text)
            .group(Group::Network)
            .default(|_| Value::Choice(Latency::Uniform.word()))
    }

    /// Declares `delay`, the mean one-way delay. Its range is 100 µs to 1 s unless the pattern
    /// overrides it.
    pub fn delay(mean: fn(&Values) -> Value) -> Param {
        let phrase = phrase_by_id("delay", text::SETTINGS);
        Param::span(phrase.id, phrase.title)
            .about(phrase.text)
            .group(Group::Network)
            .range(|_| (100, 1_000_000))
            .default(mean)
    }

    /// Declares `off`, the set of rules that are switched off. A rule is a line of the pseudocode,
    /// and is named by that line's [id][options].
    ///
    /// [options]: crate::lesson::algorithm::rule_options
    pub fn off(rules: &'static [(&'static str, &'static str)]) -> Param {
        let phrase = phrase_by_id("off", text::SETTINGS);
        Param::new(phrase.id, phrase.title, Kind::Subset(rules))
            .about(phrase.text)
            .group(Group::Mistake)
            .default(|_| Value::Subset(0))
    }

    /// Declares `mistake`, which selects a deliberately broken variant of the protocol. The default
    /// is the first variant of `C`, which must stand for no mistake.
    pub fn mistake<C: Choice>() -> Param {
        let phrase = phrase_by_id("mistake", text::SETTINGS);
        Param::choice::<C>(phrase.id, phrase.title).about(phrase.text).group(Group::Mistake)
    }
}

impl Params {
    /// Creates the parameter list: the pattern's `own` parameters, followed by the three that every
    /// pattern has (`loss`, `dup` and `seed`).
    ///
    /// # Panics
    ///
    /// If two parameters have the same name.
    pub fn new(own: Vec<Param>) -> Params {
        let mut all = own;
        let number = |id: &str, decimals, unit, range: fn(&Values) -> (i64, i64)| {
            let phrase = phrase_by_id(id, text::SETTINGS);
            Param::number(phrase.id, phrase.title, decimals, unit)
                .about(phrase.text)
                .group(Group::Network)
                .range(range)
        };
        for id in ["loss", "dup"] {
            all.push(number(id, 1, "%", |_| (0, 500)).default(|_| Value::Number(0)));
        }
        // The maximum is 2^53 − 1, JavaScript's `Number.MAX_SAFE_INTEGER`.
        let seed = number("seed", 0, "", |_| (0, 9_007_199_254_740_991));
        all.push(seed.default(|_| Value::Number(1)));
        for (at, param) in all.iter().enumerate() {
            let is_duplicate = all[..at].iter().any(|earlier| earlier.name == param.name);
            assert!(!is_duplicate, "two parameters called {}", param.name);
        }
        Params(all, None, Default::default())
    }
}
