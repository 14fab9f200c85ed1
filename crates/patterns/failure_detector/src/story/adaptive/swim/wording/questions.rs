//! The questions in the SWIM story, with their options and the reasons for their answers.

use crate::text::swim::member;
use sim::{NodeId, Span, Status};

pub(crate) fn first_ping_question(target: NodeId) -> String {
    format!("{} has crashed. Is it sure to be pinged within one period?", member(target))
}

pub(crate) const FIRST_PINGS: [&str; 3] =
    ["Yes, each member is pinged once in a period", "Yes, its neighbor watches it", "No"];

pub(crate) fn first_ping(who: NodeId, target: NodeId, after: Span, period: Span) -> String {
    format!(
        "A period is {period}, and {} first pings {} after {after}. The members pick their targets \
         in random order, so chance decides how long it takes.",
        member(who),
        member(target)
    )
}

pub(crate) fn indirect_ack_question(who: NodeId, target: NodeId) -> String {
    format!("Will {} get an indirect ack from {} in this period?", member(who), member(target))
}

pub(crate) const YES_OR_NO: [&str; 2] = ["Yes", "No"];

pub(crate) fn relayed_ack(who: NodeId, target: NodeId, relay: NodeId) -> String {
    let (who, target, relay) = (member(who), member(target), member(relay));
    format!("{target} has answered the ping of {relay}, which has passed the ack on to {who}.")
}

/// `status` is that of the target when the period ends.
pub(crate) fn no_relayed_ack(who: NodeId, target: NodeId, status: Status) -> String {
    let why = match status {
        Status::Down => "has crashed, so no other member can reach it either",
        Status::Paused => "is paused, so the pings of other members have to wait, too",
        _ => "is running, but no ack has made it back through the others in time",
    };
    format!("The period of {} ends without an indirect ack. {} {why}.", member(who), member(target))
}

pub(crate) fn suspicion_outcome_question(who: NodeId, about: NodeId) -> String {
    format!("{} is suspected by {}. What will become of the suspect?", member(about), member(who))
}

pub(crate) const SUSPICION_OUTCOMES: [&str; 2] =
    ["It is declared dead", "It proves that it is alive"];

pub(crate) const UNREFUTED: &str =
    "Only the suspect itself can refute a suspicion, and no refutation has come in time.";

pub(crate) const REFUTED: &str =
    "A suspicion is not final, so a running member that hears of it can still object.";

pub(crate) fn reaction_to_pause_question(paused: NodeId) -> String {
    format!("{} is paused. What will the others do?", member(paused))
}

pub(crate) const REACTIONS_TO_PAUSE: [&str; 3] =
    ["Suspect it first", "Declare it dead without a suspicion", "Nothing, until it resumes"];

pub(crate) const LOOKS_CRASHED: &str =
    "A paused member answers nothing, so the others cannot tell it from one that has crashed.";

pub(crate) fn resumes_unnoticed(paused: NodeId) -> String {
    format!("{} resumes before any other member has given up waiting for it.", member(paused))
}
