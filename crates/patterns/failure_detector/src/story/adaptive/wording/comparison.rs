//! The story text that compares φ with a fixed timeout on unlike connections.

use super::ending::services;
use crate::engine::message::name;
use lesson::kit::words::pluralize;
use sim::{NodeId, Span};

pub(crate) fn unlike(jittery: &[NodeId], calm: NodeId, timeout: Span) -> String {
    format!(
        "{} now have jittery connections, but {} has a calm one. A fixed timeout, such as \
         {timeout}, would treat them all alike. φ learns the gaps of each service separately.",
        services(jittery),
        name(calm)
    )
}

/// `limits` has the silence that φ allows the jittery service, and then a calm one.
pub(crate) fn outlasts(gap: Span, timeout: Span, limits: [(NodeId, Span); 2]) -> String {
    let [(jittery, long), (calm, short)] = limits.map(|(id, limit)| (name(id), limit));
    format!(
        "{jittery} is heard from after {gap}, so a timeout of {timeout} would have raised a false \
         alarm. φ now allows it {long} of silence, but the calm {calm} only {short}."
    )
}

pub(crate) fn question(timeout: Span) -> String {
    format!("Service 1 will crash later. How will φ compare with a fixed timeout of {timeout}?")
}

pub(crate) const OUTCOMES: [&str; 4] = [
    "Faster, and less often wrong",
    "Slower, but less often wrong",
    "Faster, but wrong at least as often",
    "Slower, and wrong at least as often",
];

pub(crate) fn reason(
    sigma: Span,
    silence: Span,
    timeout: Span,
    (waited_out, false_alarms): (usize, usize),
) -> String {
    let count = |count: usize, noun: &str| match count {
        0 => format!("no {noun}"),
        _ => pluralize(count as u64, noun),
    };
    format!(
        "The more the gaps vary, the longer φ waits. With σ = {sigma}, it suspected Service 1 \
         after {silence} instead of {timeout}. It waited out {} that the timeout would have taken \
         for a crash, and raised {}.",
        count(waited_out, "gap"),
        count(false_alarms, "false alarm")
    )
}
