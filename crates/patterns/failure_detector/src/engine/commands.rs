//! The commands that a user can give to a service or the monitor, such as slowing a connection.
//! Sets the range and default length of a garbage collection pause. SWIM's commands are parsed here
//! too. The labels are in `text/events.rs`.

use super::message::{Command, LinkQuality};
use super::swim;
use crate::{Detector, FailureDetector, text};
use lesson::{Arg, ArgKind, ArgSpec, CommandSpec};
use sim::Span;

/// Returns the commands that the selected detector offers.
pub(crate) fn specs(detector: &FailureDetector) -> Vec<CommandSpec> {
    match detector.detector {
        Detector::Swim => swim::commands(),
        Detector::Phi => monitor_commands(),
    }
}

fn monitor_commands() -> Vec<CommandSpec> {
    const SPAN: &[ArgSpec] =
        &[ArgSpec { label: text::MILLISECONDS, kind: ArgKind::Number(1, 600_000, 5_000) }];
    let spec = |verb, label, args| CommandSpec { verb, label, to: "service", args };
    vec![
        spec("stop", text::STOP, &[]),
        spec("restore", text::RESTORE, &[]),
        spec("slow", text::SLOW, &[]),
        spec("jitter", text::JITTER, &[]),
        spec("calm", text::CALM, &[]),
        spec("gc", text::COLLECT, SPAN),
        CommandSpec { to: "monitor", ..spec("freeze", text::FREEZE, SPAN) },
    ]
}

/// Explains why `verb` is missing, if only the other detector has it.
pub(crate) fn why_unavailable(detector: &FailureDetector, verb: &str) -> Option<&'static str> {
    let (commands, why) = match detector.detector {
        Detector::Phi => (swim::commands(), text::NEEDS_SWIM),
        Detector::Swim => (monitor_commands(), text::NEEDS_MONITOR),
    };
    commands.iter().any(|command| command.verb == verb).then_some(why)
}

/// Parses a command of either detector.
pub(crate) fn parse(verb: &str, args: &[Arg]) -> Result<Command, String> {
    match (verb, args) {
        ("stop", []) => Ok(Command::Stop),
        ("restore", []) => Ok(Command::Restore),
        ("slow", []) => Ok(Command::Link(LinkQuality::Slow)),
        ("jitter", []) => Ok(Command::Link(LinkQuality::Jittery)),
        ("calm", []) => Ok(Command::Link(LinkQuality::Calm)),
        ("leave", []) => Ok(Command::Leave),
        ("join", []) => Ok(Command::Join),
        ("gc" | "freeze", [Arg::Number(ms)]) => Ok(Command::Collect(Span::ms(ms.unsigned_abs()))),
        _ => Err(text::no_command(verb)),
    }
}
