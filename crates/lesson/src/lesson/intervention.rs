//! Parses an intervention, such as `12ms.crash.E`, into a pattern's own types.
//! [`crate::link::intervention`] has the syntax.

use super::interface::Lesson;
use crate::link::actor::Actor;
use crate::link::intervention::{Parsed, RawIntervention, parse_with_fallback};
use crate::sim::fault::{Fault, Intervention};
use crate::sim::time::Time;

/// Parses one intervention. The error is a message for the user, and does not repeat `text`.
pub fn parse<L: Lesson>(
    lesson: &L,
    cast: &[Actor],
    text: &str,
) -> Result<(Time, Intervention<L>), String> {
    parse_with_warning(lesson, cast, text).map(|(time, intervention, _)| (time, intervention))
}

/// Like `parse`, but also returns a warning if `text` is ambiguous.
pub fn parse_with_warning<L: Lesson>(
    lesson: &L,
    cast: &[Actor],
    text: &str,
) -> Result<(Time, Intervention<L>, Option<String>), String> {
    let Parsed { time, raw, warning, .. } = parse_with_fallback(&|| lesson.commands(), cast, text)?;
    let intervention = match raw {
        RawIntervention::Command(node, verb, args) => {
            Intervention::Command(node, lesson.command(verb, &args)?)
        }
        RawIntervention::Fault(Fault::Cut(mut pairs)) => {
            pairs.retain(|(from, to)| lesson.can_be_cut(*from, *to));
            Intervention::Fault(Fault::Cut(pairs))
        }
        RawIntervention::Fault(fault) => Intervention::Fault(fault),
        RawIntervention::MessageFault(message, fate) => Intervention::Fate(message, fate),
    };
    Ok((time, intervention, warning))
}
