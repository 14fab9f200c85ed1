//! Defines the types with which a pattern declares its parameters (settings).
//!
//! Forms, link parsing, defaults, validation and random tests are all derived from these
//! declarations.

mod common;
mod parse;
mod resolve;
mod text;
mod values;

use super::choice::{Choice, Switch};
use super::complaint::truncate_input;
use crate::lesson::phrase::phrase_by_id;
use crate::sim::random::below;
use crate::sim::time::{Span, parse_us};
use rand_pcg::Pcg32;

pub use common::Latency;
pub use values::Values;

/// The value of a parameter.
#[derive(Copy, Clone, Debug, PartialEq, Eq, Hash)]
pub enum Value {
    /// A fixed-point number, in units of the parameter's last decimal place. For example, 12.5 is
    /// stored as 125 if the parameter has one decimal.
    Number(i64),
    /// A duration.
    Span(Span),
    /// One of the declared options.
    Choice(&'static str),
    /// Switched off, for parameters that allow it.
    Off,
    /// A subset of the declared options, as a bit mask.
    Several(u64),
}

/// The type of a parameter.
#[derive(Copy, Clone, Debug, PartialEq)]
pub enum Kind {
    /// A fixed-point number with `decimals` decimal places and a unit ("" for none).
    Number { decimals: u8, unit: &'static str },
    /// A duration.
    Span,
    /// One of these options, each a keyword with its description.
    Choice(&'static [(&'static str, &'static str)]),
    /// Any subset of these options.
    Several(&'static [(&'static str, &'static str)]),
}

/// The section of the form that shows a parameter.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
    /// The pattern's main settings.
    Pattern,
    /// Further settings of the pattern.
    More,
    /// The network and the seed.
    Network,
    /// Deliberately wrong variants.
    Mistake,
}

/// The declaration of a parameter.
#[derive(Clone, Debug)]
pub struct Param {
    /// The name in links.
    pub name: &'static str,
    /// The label in the form, such as "N replicas".
    pub label: &'static str,
    /// A one-sentence explanation for beginners.
    pub about: &'static str,
    /// The parameter's type.
    pub kind: Kind,
    /// The section of the form that shows the parameter.
    pub group: Group,
    /// Whether `off` is a valid value.
    pub can_be_off: bool,
    range: fn(&Values) -> (i64, i64),
    default: fn(&Values) -> Value,
    applies: fn(&Values) -> bool,
    offers: fn(&Values, &str) -> bool,
}

/// Maximum number of valid options that a complaint lists.
const OPTIONS_LISTED_MAX: usize = 16;

impl Param {
    fn new(name: &'static str, label: &'static str, kind: Kind) -> Param {
        let (group, range) = (Group::Pattern, |_: &Values| (0, i64::MAX));
        let default = |_: &Values| Value::Off;
        Param {
            name,
            label,
            about: "",
            kind,
            group,
            can_be_off: false,
            range,
            default,
            applies: |_| true,
            offers: |_, _| true,
        }
    }

    /// Declares a number with `decimals` decimal places and a unit. The caller must also set its
    /// `range` and `default`.
    pub fn number(
        name: &'static str,
        label: &'static str,
        decimals: u8,
        unit: &'static str,
    ) -> Param {
        Param::new(name, label, Kind::Number { decimals, unit })
    }

    /// Declares a duration. Its range is in microseconds.
    pub fn span(name: &'static str, label: &'static str) -> Param {
        Param::new(name, label, Kind::Span)
    }

    /// Declares a choice among the variants of `C`. The first is the default.
    pub fn choice<C: Choice>(name: &'static str, label: &'static str) -> Param {
        let default = |_: &Values| Value::Choice(C::WORDS[0].0);
        Param { default, ..Param::new(name, label, Kind::Choice(C::WORDS)) }
    }

    /// Declares an on/off switch, which is off by default.
    pub fn switch(name: &'static str, label: &'static str) -> Param {
        Param::choice::<Switch>(name, label).default(|_| Value::Choice(Switch::Off.word()))
    }

    /// Sets the explanation for beginners.
    pub fn about(self, about: &'static str) -> Param {
        Param { about, ..self }
    }

    /// Sets the section of the form.
    pub fn group(self, group: Group) -> Param {
        Param { group, ..self }
    }

    /// Sets the inclusive range, as a function of the parameters declared earlier.
    pub fn range(self, range: fn(&Values) -> (i64, i64)) -> Param {
        Param { range, ..self }
    }

    /// Sets the default, as a function of the parameters declared earlier.
    pub fn default(self, default: fn(&Values) -> Value) -> Param {
        Param { default, ..self }
    }

    /// Sets when the parameter applies, as a function of the parameters declared earlier. If it
    /// does not apply, the form hides it, and its value must not affect the run.
    pub fn when(self, applies: fn(&Values) -> bool) -> Param {
        Param { applies, ..self }
    }

    /// Sets which options apply, as a function of the parameters declared earlier. The default must
    /// always apply.
    pub fn offering(self, offers: fn(&Values, &str) -> bool) -> Param {
        Param { offers, ..self }
    }

    /// Allows the value `off`.
    pub fn or_off(self) -> Param {
        Param { can_be_off: true, ..self }
    }

    /// Returns the default, given the `values` of the earlier parameters.
    pub fn default_for(&self, values: &Values) -> Value {
        (self.default)(values)
    }

    /// Returns the inclusive range under `values`. Durations are in microseconds.
    pub fn range_for(&self, values: &Values) -> (i64, i64) {
        (self.range)(values)
    }

    /// Whether the parameter applies under `values`.
    pub fn applies(&self, values: &Values) -> bool {
        (self.applies)(values)
    }

    /// Whether the option `value` applies under `values`.
    pub fn offers(&self, values: &Values, value: Value) -> bool {
        match value {
            Value::Choice(word) => (self.offers)(values, word),
            _ => true,
        }
    }

    /// Parses `text` in canonical syntax. The error mentions neither the parameter's name nor its
    /// default.
    fn parse_strict(&self, text: &str, values: &Values) -> Result<Value, String> {
        let text = text.trim();
        if self.can_be_off && text == "off" {
            return Ok(Value::Off);
        }
        let (min, max) = self.range_for(values);
        let within = |amount: i64, value: Value| {
            if (min..=max).contains(&amount) {
                return Ok(value);
            }
            let (min, max) = (self.text(self.of(min)), self.text(self.of(max)));
            Err(if min == max {
                format!("it must be {min} with these settings")
            } else {
                format!("it must be between {min} and {max}")
            })
        };
        match self.kind {
            Kind::Number { decimals, unit } => {
                let number = text.strip_suffix(unit).unwrap_or(text).trim();
                let amount = parse_fixed_point(number, decimals).ok_or("that is not a number")?;
                within(amount, Value::Number(amount))
            }
            Kind::Span => {
                let us = parse_us(text).and_then(|us| i64::try_from(us).ok());
                let us = us.ok_or("that is not a length of time, such as 50ms or 1.5s")?;
                within(us, Value::Span(Span(us.unsigned_abs())))
            }
            Kind::Choice(options) => match options.iter().find(|(word, _)| *word == text) {
                Some((word, _)) => Ok(Value::Choice(word)),
                None => {
                    let options: Vec<&str> = options.iter().map(|(word, _)| *word).collect();
                    Err(format!("it must be one of {}", options.join(", ")))
                }
            },
            Kind::Several(_) if text == EMPTY_SET => Ok(Value::Several(0)),
            Kind::Several(options) => {
                let bit = |one: &str| {
                    let at = options.iter().position(|(word, _)| *word == one.trim());
                    at.map(|at| 1_u64 << at).ok_or_else(|| {
                        let known: Vec<&str> = options
                            .iter()
                            .map(|(word, _)| *word)
                            .take(OPTIONS_LISTED_MAX)
                            .collect();
                        let more = match options.len() - known.len() {
                            0 => String::new(),
                            more => format!(" and {more} others"),
                        };
                        format!("{} is not one of {}{more}", truncate_input(one), known.join(", "))
                    })
                };
                let all: Result<Vec<u64>, String> = text.split('~').map(bit).collect();
                Ok(Value::Several(all?.into_iter().fold(0, |all, bit| all | bit)))
            }
        }
    }

    /// Formats `value` as links, forms and golden files show it.
    pub fn text(&self, value: Value) -> String {
        match (value, self.kind) {
            (Value::Number(amount), Kind::Number { decimals, unit }) => {
                let scale = 10_u64.pow(u32::from(decimals));
                // Format the sign separately, because the integer part of a value between −1 and 0
                // has none.
                let sign = if amount < 0 { "-" } else { "" };
                let (whole, rest) = (amount.unsigned_abs() / scale, amount.unsigned_abs() % scale);
                if rest == 0 {
                    return format!("{sign}{whole}{unit}");
                }
                let rest = format!("{rest:0width$}", width = usize::from(decimals));
                format!("{sign}{whole}.{}{unit}", rest.trim_end_matches('0'))
            }
            (Value::Number(amount), _) => amount.to_string(),
            (Value::Span(span), _) => span.exact().to_string(),
            (Value::Choice(word), _) => word.to_string(),
            (Value::Off, _) => "off".to_string(),
            (Value::Several(bits), Kind::Several(options)) if bits != 0 => {
                let chosen = options.iter().enumerate().filter(|(at, _)| bits >> at & 1 == 1);
                chosen.map(|(_, (word, _))| *word).collect::<Vec<&str>>().join("~")
            }
            (Value::Several(_), _) => EMPTY_SET.to_string(),
        }
    }

    /// Converts `amount` to a value of this parameter's type. `amount` is in microseconds for a
    /// duration, and in units of the last decimal place for a number.
    pub fn of(&self, amount: i64) -> Value {
        match self.kind {
            Kind::Span => Value::Span(Span(amount.unsigned_abs())),
            _ => Value::Number(amount),
        }
    }

    /// Returns a random value for tests. It is within bounds and biased toward small values.
    pub fn draw(&self, rng: &mut Pcg32, values: &Values) -> Value {
        if let Kind::Choice(options) = self.kind {
            return Value::Choice(options[below(rng, options.len() as u64) as usize].0);
        }
        if let Kind::Several(options) = self.kind {
            let one = 1 << below(rng, options.len() as u64);
            return Value::Several(if below(rng, 3) == 0 { one } else { 0 });
        }
        if self.can_be_off && below(rng, 3) == 0 {
            return Value::Off;
        }
        let (min, max) = self.range_for(values);
        let width = (max - min) as u64;
        let reach = below(rng, width.saturating_add(1));
        self.of(min + below(rng, reach.saturating_add(1)) as i64)
    }
}

/// The text for an empty set of options.
const EMPTY_SET: &str = "none";

/// Parses a fixed-point number: `12.5` with one decimal is 125. Returns `None` if `text` is not a
/// number or has too many decimals.
fn parse_fixed_point(text: &str, decimals: u8) -> Option<i64> {
    let (sign, digits) = match text.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, text),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let is_digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || !is_digits(whole) || !is_digits(fraction) {
        return None;
    }
    let fraction = fraction.trim_end_matches('0');
    if fraction.len() > usize::from(decimals) {
        return None;
    }
    let scale = 10_i64.checked_pow(u32::from(decimals))?;
    let rest = format!("{fraction:0<width$}", width = usize::from(decimals));
    let rest: i64 = if rest.is_empty() { 0 } else { rest.parse().ok()? };
    whole.parse::<i64>().ok()?.checked_mul(scale)?.checked_add(rest)?.checked_mul(sign)
}

/// The parameters of a pattern. A parameter's range and default may depend only on the parameters
/// before it.
#[derive(Clone, Debug)]
pub struct Params(Vec<Param>);

impl Params {
    /// Creates the parameter list: the pattern's `own` parameters, followed by the three that every
    /// pattern has (`loss`, `dup` and `seed`).
    ///
    /// # Panics
    ///
    /// If two parameters have the same name.
    pub fn new(own: Vec<Param>) -> Params {
        let mut all = own;
        let number = |id: &str, decimals, unit, max: fn(&Values) -> (i64, i64)| {
            let phrase = phrase_by_id(id, text::SETTINGS);
            Param::number(phrase.id, phrase.title, decimals, unit)
                .about(phrase.text)
                .group(Group::Network)
                .range(max)
        };
        for id in ["loss", "dup"] {
            all.push(number(id, 1, "%", |_| (0, 500)).default(|_| Value::Number(0)));
        }
        let seed = number("seed", 0, "", |_| (0, 9_007_199_254_740_991));
        all.push(seed.default(|_| Value::Number(1)));
        for (at, param) in all.iter().enumerate() {
            let is_duplicate = all[..at].iter().any(|earlier| earlier.name == param.name);
            assert!(!is_duplicate, "two parameters called {}", param.name);
        }
        Params(all)
    }

    /// Returns all parameters, in order.
    pub fn iter(&self) -> impl Iterator<Item = &Param> {
        self.0.iter()
    }

    /// Returns the parameters that apply under `values`.
    pub fn applying(&self, values: &Values) -> impl Iterator<Item = &Param> {
        self.0.iter().filter(|param| param.applies(values))
    }

    /// Returns the parameter called `name`.
    pub fn get(&self, name: &str) -> Option<&Param> {
        self.0.iter().find(|param| param.name == name)
    }

    /// Returns random values for tests. Parameters that do not apply get their default.
    pub fn draw(&self, rng: &mut Pcg32) -> Values {
        let mut values = Values::default();
        for param in &self.0 {
            let drawn = param.draw(rng, &values);
            let is_applicable = param.applies(&values) && param.offers(&values, drawn);
            values.set(param.name, if is_applicable { drawn } else { param.default_for(&values) });
        }
        values
    }

    /// Returns the values that differ from their defaults, as name and text pairs for a link.
    pub fn differing(&self, values: &Values) -> Vec<(String, String)> {
        self.0
            .iter()
            .filter(|param| values.get(param.name) != param.default_for(values))
            .map(|param| (param.name.to_string(), param.text(values.get(param.name))))
            .collect()
    }
}
