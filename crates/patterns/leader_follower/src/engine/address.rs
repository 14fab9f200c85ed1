//! The delivery address, such as "Oak St", which is the value that the nodes replicate. The street
//! names, their parsing and the initial address are here.

use std::fmt;
use std::rc::Rc;

/// A delivery address. The scene has a building for each of the three named streets.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Address {
    Oak,
    Elm,
    Pine,
    /// Any other text that the learner typed.
    Other(Rc<str>),
}

impl Address {
    /// The address that every node and user has at first.
    pub(crate) const INITIAL: Address = Address::Oak;

    /// Reads the argument of a `save` command.
    pub(crate) fn parse(text: &str) -> Address {
        match text.to_ascii_lowercase().trim_end_matches(" st") {
            "oak" => Address::Oak,
            "elm" => Address::Elm,
            "pine" => Address::Pine,
            _ => Address::Other(text.into()),
        }
    }

    /// Returns the street's name without "St".
    pub(crate) fn street(&self) -> &str {
        match self {
            Address::Oak => "Oak",
            Address::Elm => "Elm",
            Address::Pine => "Pine",
            Address::Other(text) => text,
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Other(text) => write!(f, "“{text}”"),
            _ => write!(f, "{} St", self.street()),
        }
    }
}
