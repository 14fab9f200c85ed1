//! Defines `Rule`, a line of pseudocode that the learner can switch off.

use super::LineEnum;
use crate::check::Check;
use crate::link::params::Values;
use sim::lines::Lines;

/// A line that can be switched off.
#[derive(Debug)]
pub struct Rule {
    /// The id of the rule's line.
    pub line: &'static str,
    /// For a rule that is off by default, the parameter and value that switch it on.
    pub enabling_setting: Option<(&'static str, &'static str)>,
    /// A parameter and value that are equivalent to switching the rule off.
    pub off: Option<(&'static str, &'static str)>,
    /// The purpose of the line.
    pub purpose: &'static str,
    /// The id of the guarantee that is violated if the line is switched off.
    pub protected_guarantee: &'static str,
    /// The link query of an example run. The run keeps the guarantee while the line is on, and
    /// violates it once the line is switched off.
    pub run: &'static str,
    /// A model check that finds the shortest violation, or `None` if the checker cannot find one.
    pub check: Option<Check>,
}

/// Returns the id and purpose of each rule, as the options for
/// [`Param::off`](crate::lesson::Param::off).
pub const fn rule_options<const N: usize>(rules: &[Rule; N]) -> [(&'static str, &'static str); N] {
    let mut options = [("", ""); N];
    let mut at = 0;
    while at < N {
        options[at] = (rules[at].line, rules[at].purpose);
        at += 1;
    }
    options
}

/// Returns the lines that `values` switch off through [`Param::off`](crate::lesson::Param::off).
pub fn off<L: LineEnum>(rules: &[Rule], values: &Values) -> Lines {
    let bits = values.subset_mask("off");
    let off = rules.iter().enumerate().filter(|(at, _)| bits >> at & 1 == 1);
    let lines = off.filter_map(|(_, rule)| L::from_id(rule.line));
    lines.fold(Lines::NONE, |all, line| all.with(line.into()))
}

/// Rules are compared by line id, because each is declared once.
impl PartialEq for Rule {
    fn eq(&self, other: &Rule) -> bool {
        self.line == other.line
    }
}
