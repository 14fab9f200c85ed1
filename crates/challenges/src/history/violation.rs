//! A broken guarantee, with the answers or states that prove it.

use crate::challenge::Challenge;
use crate::guarantees::NO_ERROR;
use script::{Error, ErrorKind};
use serde::{Deserialize, Serialize};
use sim::{NodeId, Time};
use std::fmt;

/// A broken guarantee. Its texts may quote the learner's data, so show them as plain text.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    /// The guarantee's id.
    pub guarantee: &'static str,
    /// The time at which the judge found it.
    pub time: Time,
    /// A heading without a period, such as "A later read got an older value".
    pub title: String,
    /// The answers or states that conflict, oldest first.
    pub exhibits: Vec<Exhibit>,
    /// The explanation, in whole sentences.
    pub text: String,
    /// The server whose state is wrong or whose code failed.
    pub node: Option<NodeId>,
    /// The line of an error in the code.
    pub line: Option<u32>,
}

/// One answer or state in a violation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize, Serialize)]
pub struct Exhibit {
    /// Who saw it and when, such as "Doctor 2 read at 114 ms".
    pub label: String,
    /// The value, such as `"sulfa"`.
    pub value: String,
    /// The id of the request, if it is about one.
    pub request: Option<u32>,
}

impl Violation {
    pub(crate) fn new(guarantee: &'static str, title: &str, text: &str) -> Violation {
        let (title, text, exhibits) = (title.to_string(), text.to_string(), Vec::new());
        Violation { guarantee, time: Time(0), title, exhibits, text, node: None, line: None }
    }

    pub(super) fn of_error(challenge: Challenge, server: NodeId, error: &Error) -> Violation {
        let title = match (error.kind, error.line) {
            (ErrorKind::NoEngine, _) => "The code cannot be run".to_string(),
            (ErrorKind::Limit, _) => format!("{} reached a limit", challenge.node_name(server)),
            (ErrorKind::Exception, Some(line)) => format!("Line {line} has an error"),
            (ErrorKind::Exception, None) => "The code has an error".to_string(),
        };
        Violation {
            line: error.line,
            ..Violation::new(NO_ERROR, &title, &error.message).at(server)
        }
    }

    pub(crate) fn showing(mut self, exhibits: impl IntoIterator<Item = Exhibit>) -> Violation {
        self.exhibits.extend(exhibits);
        self
    }

    pub(crate) fn at(self, node: NodeId) -> Violation {
        Violation { node: Some(node), ..self }
    }

    /// Whether the request with this id is among the exhibits.
    pub fn involves(&self, request: u32) -> bool {
        self.exhibits.iter().any(|exhibit| exhibit.request == Some(request))
    }
}

impl fmt::Display for Violation {
    /// Writes the title, the exhibits and the explanation as one paragraph.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}. ", self.title)?;
        self.exhibits.iter().try_for_each(|it| write!(f, "{}: {}. ", it.label, it.value))?;
        f.write_str(&self.text)
    }
}
