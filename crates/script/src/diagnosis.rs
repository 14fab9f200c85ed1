//! The log lines and the warnings of one call, for a learner who looks for a mistake.

use std::fmt;
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Diagnosis {
    /// The line and the text of each `log`, also if the handler went on to fail.
    pub logs: Vec<(u32, Rc<str>)>,
    pub warnings: Vec<Warning>,
}

/// A fact about a call that often points to a slip. It is never a failure by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Warning {
    /// The line of the source, counted from 1.
    pub line: u32,
    /// One line without control characters. It may quote the program's data, so show it as text.
    pub text: Rc<str>,
    /// Whether correct code often does this, such as testing an optional field.
    pub is_routine: bool,
}

impl fmt::Display for Warning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Line {}: {}", self.line, self.text)
    }
}
