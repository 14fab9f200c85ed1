//! The settings, with their labels, ranges and defaults.

use crate::engine::algorithm::{Line, RULES};
use lesson::algorithm::{off, rule_options};
use lesson::{Param, Params, Value, Values};
use sim::Lines;

/// The pattern with its settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SequenceNumber {
    pub(crate) screens: u16,
    pub(crate) off: Lines,
}

pub fn params() -> Params {
    let screens = Param::number("screens", "Screens", 0, "").range(|_| (1, 3));
    let rules = Param::off(const { &rule_options(&RULES) });
    Params::new(vec![screens.default(|_| Value::Number(2)), rules])
}

pub fn read(values: &Values) -> SequenceNumber {
    SequenceNumber { screens: values.count("screens") as u16, off: off::<Line>(&RULES, values) }
}
