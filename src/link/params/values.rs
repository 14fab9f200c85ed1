//! What a pattern is given: a value for each of its parameters.

use crate::link::choice::{Choice, Switch};
use crate::link::params::Value;
use crate::sim::Span;

/// A value for every parameter of a pattern, in the order of their declaration. The readers panic
/// on a name that is not declared or has another kind: that is a mistake in a pattern, found by its
/// first test.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Values(Vec<(&'static str, Value)>);

impl Values {
    /// Sets the value of `name`.
    pub(crate) fn set(&mut self, name: &'static str, value: Value) {
        match self.0.iter_mut().find(|(other, _)| *other == name) {
            Some(known) => known.1 = value,
            None => self.0.push((name, value)),
        }
    }

    /// The value of `name`.
    pub fn get(&self, name: &str) -> Value {
        let known = self.0.iter().find(|(other, _)| *other == name);
        known.unwrap_or_else(|| panic!("no parameter called {name}")).1
    }

    /// A number, in units of its last decimal.
    pub fn number(&self, name: &str) -> i64 {
        match self.get(name) {
            Value::Number(amount) => amount,
            other => panic!("{name} is {other:?}, not a number"),
        }
    }

    /// A number that is small and not negative.
    pub fn count(&self, name: &str) -> u32 {
        u32::try_from(self.number(name)).unwrap_or_else(|_| panic!("{name} is no count"))
    }

    /// A length of time.
    pub fn span(&self, name: &str) -> Span {
        self.span_or_off(name).unwrap_or_else(|| panic!("{name} is off"))
    }

    /// A length of time, `None` when off.
    pub fn span_or_off(&self, name: &str) -> Option<Span> {
        match self.get(name) {
            Value::Span(span) => Some(span),
            Value::Off => None,
            other => panic!("{name} is {other:?}, not a length of time"),
        }
    }

    /// A number in units of its last decimal, `None` when off.
    pub fn number_or_off(&self, name: &str) -> Option<i64> {
        match self.get(name) {
            Value::Off => None,
            _ => Some(self.number(name)),
        }
    }

    /// The chosen ones of several words, a bit for each in the order of their declaration.
    pub fn several(&self, name: &str) -> u64 {
        match self.get(name) {
            Value::Several(bits) => bits,
            other => panic!("{name} is {other:?}, not several words"),
        }
    }

    /// The chosen variant of `C`, of which the parameter was declared.
    pub fn choice<C: Choice>(&self, name: &str) -> C {
        let value = self.get(name);
        let read = match value {
            Value::Choice(word) => C::read(word),
            _ => None,
        };
        read.unwrap_or_else(|| panic!("{name} is {value:?}, which is no such choice"))
    }

    /// Whether a switch is on.
    pub fn is_on(&self, name: &str) -> bool {
        self.choice::<Switch>(name) == Switch::On
    }
}
