//! The failure of a handler or of a program's top level.

use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ErrorKind {
    /// A syntax error, an uncaught exception, or a misuse of the API.
    Exception,
    /// Too many steps, too much memory, or too deep a nesting.
    Limit,
    /// No engine is installed. This says nothing about the program.
    NoEngine,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Error {
    pub kind: ErrorKind,
    /// The line of the source, counted from 1.
    pub line: Option<u32>,
    /// One line without control characters. The program may have chosen it, so show it as text.
    pub message: String,
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, message: &str) -> Self {
        Self { kind, line: None, message: message.to_owned() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "Line {line}: {}", self.message),
            None => f.write_str(&self.message),
        }
    }
}

impl std::error::Error for Error {}
