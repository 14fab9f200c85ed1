//! The syntax of interventions (timed commands and faults) in links, such as `12ms.crash.E`. Also
//! converts loose spellings to the canonical one. The parser is in `strict.rs`, with `lenient.rs`
//! as a fallback. Outside links, an intervention is the typed value of `any_intervention.rs`.
//!
//! An intervention is a time, a verb and arguments, separated by dots. The examples below show each
//! verb, without the time. A to E are node codes, and `A-B.3` names the third message from A to B.
//!
//! ```text
//! crash.A               A crashes
//! crash.A.2             A crashes in the middle of a step, after sending 2 more messages
//! restart.A             A boots again
//! pause.A               A stops processing
//! resume.A              A continues
//! split.A,B.C,D,E       the network splits into the groups A,B and C,D,E;
//!                       any unlisted nodes form one more group
//! cut.A,B-C             messages from A and B to C are lost, in that direction only
//! heal                  all splits and cuts end
//! clock.A.-1.5s,120%    A's clock gets an offset of -1.5 s and a rate of 120%
//! disk.A.500ms          an fsync on A takes 500 ms
//! disk.A.normal         an fsync on A takes the default time again
//! drop.A-B.3            the message is lost
//! dup.A-B.3             the message is duplicated
//! hold.A-B.3            the message stays in flight until it is released
//! deliver.A-B.3         the message arrives now
//! delay.A-B.3.8ms       the message arrives after 8 ms
//! write.A.penicillin    a command of the pattern: its verb, its target node and its arguments
//! ```

mod any_intervention;
mod command;
mod lenient;
mod strict;

pub use any_intervention::{AnyIntervention, Target};
pub use command::SearchSubstitute;
pub use command::{Arg, ArgKind, ArgSpec, CommandSpec};
pub use lenient::normalize_selection;
pub(crate) use lenient::{may_have_free_text, split_leading_time, verb_of};
pub use strict::VERBS;
pub use strict::split_time;

use crate::link::node_info::NodeInfo;
use sim::time::Time;
use strict::{parse_strict, parse_strict_live};

impl AnyIntervention {
    /// Parses an intervention with its time. The error is a message for the user.
    pub fn parse(
        commands: &[CommandSpec],
        cast: &[NodeInfo],
        text: &str,
    ) -> Result<(Time, AnyIntervention), String> {
        parse_with_fallback(&|| commands.to_vec(), cast, text).map(|it| (it.time, it.intervention))
    }

    /// Like [`parse`](Self::parse), but also accepts the roles and switches of a live run.
    pub fn parse_live(
        commands: &[CommandSpec],
        cast: &[NodeInfo],
        text: &str,
    ) -> Result<(Time, AnyIntervention), String> {
        parse_strict_live(&|| commands.to_vec(), cast, text).or_else(|why| {
            AnyIntervention::parse(commands, cast, text)
                .map_err(|it| if text.contains('@') { why } else { it })
        })
    }
}

/// Returns `text` in canonical form. Text that is already canonical or cannot be parsed is
/// unchanged.
pub fn canonicalize(commands: &[CommandSpec], cast: &[NodeInfo], text: &str) -> String {
    let Ok(parsed) = parse_with_fallback(&|| commands.to_vec(), cast, text) else {
        return text.to_string();
    };
    let text = parsed.canonical.unwrap_or_else(|| text.to_string());
    let rest = split_time(&text).map_or(text.as_str(), |(_, rest)| rest);
    // The parser accepts spaces in a time, but the canonical form has none.
    let time = text[..text.len() - rest.len()].split_whitespace().collect::<String>();
    time + rest
}

pub(crate) struct Parsed {
    pub(crate) time: Time,
    pub(crate) intervention: AnyIntervention,
    /// The canonical text, if the input had to be rewritten.
    canonical: Option<String>,
    pub(crate) warning: Option<String>,
}

/// Parses `text` strictly, and falls back to lenient parsing only if that fails.
pub(crate) fn parse_with_fallback(
    specs: Specs<'_>,
    cast: &[NodeInfo],
    text: &str,
) -> Result<Parsed, String> {
    let why = match parse_strict(specs, cast, text) {
        Ok((time, intervention)) => {
            return Ok(Parsed { time, intervention, canonical: None, warning: None });
        }
        Err(why) => why,
    };
    let normalized = lenient::normalize(specs, cast, text).ok_or(why)?;
    // The error is about the rewritten text, so it makes sense only with the guesses behind that.
    let with_guesses = |why: String| match &normalized.warning {
        Some(guesses) => format!("{guesses}; {why}"),
        None => why,
    };
    let (time, intervention) = parse_strict(specs, cast, &normalized.text).map_err(with_guesses)?;
    Ok(Parsed { time, intervention, canonical: Some(normalized.text), warning: normalized.warning })
}

type Specs<'s> = &'s dyn Fn() -> Vec<CommandSpec>;

/// Returns the name of the message that a message fault targets, such as `A-B.3`. `text` includes
/// the time.
pub fn targeted_message(text: &str) -> Option<&str> {
    let (verb, rest) = split_time(text)?.1.split_once('.')?;
    let (ends, ordinal) = rest.split_once('.')?;
    let ordinal = ordinal.split('.').next().unwrap_or_default();
    let is_message_fault = matches!(verb, "drop" | "dup" | "hold" | "deliver" | "delay");
    is_message_fault.then(|| &rest[..ends.len() + 1 + ordinal.len()])
}
