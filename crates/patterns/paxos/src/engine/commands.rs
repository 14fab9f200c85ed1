//! The command that a robot accepts, in its two spellings.

use super::ballot::{Car, FIRST_CAR, LAST_CAR, Paint, for_car};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use std::fmt::{self, Display};

/// A request to propose a color for a car.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Command {
    pub(crate) car: Car,
    pub(crate) color: Paint,
}

impl Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "propose {}{}", self.color, for_car(self.car))
    }
}

pub(crate) fn specs() -> Vec<CommandSpec> {
    const COLORS: &[&str] = &[Paint::Gold.name(), Paint::Purple.name()];
    const COLOR: ArgSpec = ArgSpec { label: "Color", kind: ArgKind::Word(COLORS) };
    const CAR: ArgSpec =
        ArgSpec { label: "Car", kind: ArgKind::Number(FIRST_CAR as i64, LAST_CAR as i64, 2) };
    let spec = |verb, label, args| CommandSpec { verb, label, to: "robot", args };
    vec![
        spec("propose", "Propose for car 1", &[COLOR]),
        spec("order", "Propose for another car", &[COLOR, CAR]),
    ]
}

/// Builds a command from arguments that are within the ranges of [`specs`].
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    let (word, car) = match (verb, args) {
        ("propose", [Arg::Word(word)]) => (word, FIRST_CAR),
        ("order", [Arg::Word(word), Arg::Number(car)]) => (word, *car as Car),
        _ => return Err(format!("there is no command “{verb}”")),
    };
    let color = Paint::ALL.into_iter().find(|color| color.name().eq_ignore_ascii_case(word));
    let color = color.ok_or_else(|| format!("the color must be gold or purple, not “{word}”"))?;
    Ok(Command { car, color })
}
