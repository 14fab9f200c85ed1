//! The resolved parameter values from which a pattern is constructed.

use crate::link::choice::{Choice, Switch};
use crate::link::params::Value;
use sim::Span;

/// A value for every parameter of a pattern, in declaration order.
///
/// The getters panic if a name is not declared or has another type. That is a bug in the pattern,
/// and any test that reads the value reveals it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Values(Vec<(&'static str, Value)>, pub(super) String);

impl Values {
    /// Returns the value of the link's part that `Params::with_free_text` declares, or "".
    pub fn text(&self) -> &str {
        &self.1
    }

    /// Sets the value of `name`.
    pub(crate) fn set(&mut self, name: &'static str, value: Value) {
        match self.0.iter_mut().find(|(other, _)| *other == name) {
            Some(known) => known.1 = value,
            None => self.0.push((name, value)),
        }
    }

    /// Returns the value of `name`.
    pub fn get(&self, name: &str) -> Value {
        let known = self.0.iter().find(|(other, _)| *other == name);
        known.unwrap_or_else(|| panic!("no parameter called {name}")).1
    }

    /// Returns a number, in units of its last decimal place: 12.5 with one decimal is 125.
    pub fn number(&self, name: &str) -> i64 {
        match self.get(name) {
            Value::Number(amount) => amount,
            other => panic!("{name} is {other:?}, not a number"),
        }
    }

    /// Returns a number that fits in a `u32`.
    pub fn count(&self, name: &str) -> u32 {
        u32::try_from(self.number(name)).unwrap_or_else(|_| panic!("{name} is not a count"))
    }

    /// Returns a duration.
    pub fn span(&self, name: &str) -> Span {
        self.span_or_off(name).unwrap_or_else(|| panic!("{name} is off"))
    }

    /// Returns a duration, or `None` if the parameter is off.
    pub fn span_or_off(&self, name: &str) -> Option<Span> {
        match self.get(name) {
            Value::Span(span) => Some(span),
            Value::Off => None,
            other => panic!("{name} is {other:?}, not a duration"),
        }
    }

    /// Returns a number in units of its last decimal place, or `None` if the parameter is off.
    pub fn number_or_off(&self, name: &str) -> Option<i64> {
        match self.get(name) {
            Value::Off => None,
            _ => Some(self.number(name)),
        }
    }

    /// Returns the selected options as a bit mask, in declaration order.
    pub fn subset_mask(&self, name: &str) -> u64 {
        match self.get(name) {
            Value::Subset(bits) => bits,
            other => panic!("{name} is {other:?}, not a list of choices"),
        }
    }

    /// Returns the selected variant of `C`, the enum with which the parameter was declared.
    pub fn choice<C: Choice>(&self, name: &str) -> C {
        let value = self.get(name);
        let variant = match value {
            Value::Choice(word) => C::read(word),
            _ => None,
        };
        variant.unwrap_or_else(|| panic!("{name} is {value:?}, which is not one of its choices"))
    }

    /// Whether a switch is on.
    pub fn is_on(&self, name: &str) -> bool {
        self.choice::<Switch>(name) == Switch::On
    }
}
