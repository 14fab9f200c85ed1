//! Defines the types with which a pattern declares its parameters (settings). A declaration gives
//! the parameter's kind, its section in the settings form, and the condition under which it
//! applies.
//!
//! Forms, link parsing, defaults, validation and random tests are all derived from these
//! declarations.

mod common;
mod fit;
mod format;
mod needs;
mod outline;
mod parse;
mod random;
mod resolve;
mod text;
mod value_names;
mod values;

use super::choice::{Choice, Switch};
use sim::time::Span;
use value_names::ValueNames;

pub use common::Latency;
pub(crate) use outline::Outline;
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
    Subset(u64),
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
    Subset(&'static [(&'static str, &'static str)]),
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

type WorkingRange = fn(&Values) -> (i64, i64);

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
    scale: Option<(i64, i64)>,
    working: Option<WorkingRange>,
    default: fn(&Values) -> Value,
    applies: fn(&Values) -> bool,
    offers: fn(&Values, &str) -> bool,
    /// The display names that the pattern's story declares, for all of its settings.
    value_names: ValueNames,
    aliases: ValueNames,
}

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
            scale: None,
            working: None,
            default,
            applies: |_| true,
            offers: |_, _| true,
            value_names: &[],
            aliases: &[],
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

    /// Gives the slider a fixed scale, although the range depends on other parameters.
    pub fn slider_scale(self, scale: (i64, i64)) -> Param {
        Param { scale: Some(scale), ..self }
    }

    /// Returns the ends of the slider under `values`.
    pub fn slider_scale_for(&self, values: &Values) -> (i64, i64) {
        self.scale.unwrap_or_else(|| self.range_for(values))
    }

    /// Sets the default, as a function of the parameters declared earlier.
    pub fn default(self, default: fn(&Values) -> Value) -> Param {
        Param { default, ..self }
    }

    /// Sets when the parameter applies, as a function of the parameters declared earlier. If it
    /// does not apply, the form hides it, and its value must not affect the run.
    pub fn applies_when(self, applies: fn(&Values) -> bool) -> Param {
        Param { applies, ..self }
    }

    /// Sets which options of a choice are available. `offers` gets the parameters declared earlier
    /// and an option's keyword. The default must always be available.
    pub fn options_available_when(self, offers: fn(&Values, &str) -> bool) -> Param {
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

    /// Whether the option `value` is available under `values`.
    pub fn is_option_available(&self, values: &Values, value: Value) -> bool {
        match value {
            Value::Choice(word) => (self.offers)(values, word),
            _ => true,
        }
    }

    /// Converts `amount` to a value of this parameter's type. `amount` is in microseconds for a
    /// duration, and in units of the last decimal place for a number.
    pub fn value_from_amount(&self, amount: i64) -> Value {
        match self.kind {
            Kind::Span => Value::Span(Span(amount.unsigned_abs())),
            _ => Value::Number(amount),
        }
    }
}

/// The parameters of a pattern. A parameter's range and default may depend only on the parameters
/// before it.
#[derive(Clone, Debug)]
pub struct Params(Vec<Param>, Option<&'static str>, Outline);

impl Params {
    /// Declares that the link's part `name` holds free text, such as a program. It is not a
    /// setting: forms do not show it, and `Values::text` returns it unchecked.
    pub fn with_free_text(self, name: &'static str) -> Params {
        Params(self.0, Some(name), self.2)
    }

    /// Returns all parameters, in order.
    pub fn iter(&self) -> impl Iterator<Item = &Param> {
        self.0.iter()
    }

    /// Returns the parameters that apply under `values`.
    pub fn applicable(&self, values: &Values) -> impl Iterator<Item = &Param> {
        self.0.iter().filter(|param| param.applies(values))
    }

    /// Returns the parameter called `name`.
    pub fn get(&self, name: &str) -> Option<&Param> {
        self.0.iter().find(|param| param.name == name)
    }

    /// Returns the values that differ from their defaults, as name and text pairs for a link.
    pub fn non_default_pairs(&self, values: &Values) -> Vec<(String, String)> {
        let text = self.1.filter(|_| !values.text().is_empty());
        self.0
            .iter()
            .filter(|param| values.get(param.name) != param.default_for(values))
            .map(|param| (param.name.to_string(), param.text(values.get(param.name))))
            .chain(text.map(|name| (name.to_string(), values.text().to_string())))
            .collect()
    }
}
