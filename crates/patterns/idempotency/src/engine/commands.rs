//! Lists and parses the commands, which make a phone pay once or many times.

use super::message::Pay;
use lesson::CommandSpec;

/// Returns the commands that the learner can give.
pub(crate) fn specs() -> Vec<CommandSpec> {
    let spec = |verb, label| CommandSpec { verb, label, to: "phone", args: &[] };
    vec![spec("pay", "Pay $40"), spec("rush", "Start a rush")]
}

/// Builds the command for a verb.
pub(crate) fn parse(verb: &str) -> Result<Pay, String> {
    match verb {
        "pay" => Ok(Pay::Once),
        "rush" => Ok(Pay::Rush),
        _ => Err(format!("there is no command “{verb}”")),
    }
}
