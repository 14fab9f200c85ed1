//! The phrases and the part that several files of the story share.

use super::Run;
use super::facts::leases::Grant;
use crate::Lease;
use crate::engine::store::TokenPolicy;
use crate::text;
use lesson::draw::Color;
use lesson::kit::names::letter;
use lesson::telling::{Telling, ToldPart, intern_all};
use sim::time::Percent;
use sim::{NodeId, Span};

pub(super) const NODE_A: &[&str] = &["node-A"];
pub(super) const NODE_B: &[&str] = &["node-B"];
pub(super) const TRADERS: &[&str] = &["trader-1", "trader-2"];

/// Returns the key of a node in the scene.
pub(super) fn node_key(node: NodeId) -> String {
    format!("node-{}", letter(node.0))
}

/// Returns the coordinator, or a majority of them, as a singular noun phrase.
pub(super) fn grantor(lease: &Lease) -> &'static str {
    if lease.coordinators() == 1 { "the [[coordinator]]" } else { text::grantor(lease.keeping) }
}

pub(super) fn grantor_focus(lease: &Lease) -> &'static [&'static str] {
    if lease.coordinators() == 1 { &["coordinator"] } else { &[] }
}

/// Returns a token as a marked word of `part`.
pub(super) fn marked_token(part: &mut ToldPart, token: u32) -> String {
    part.color_word(format!("token {token}"), Color::Warn);
    format!("[[token {token}]]")
}

/// Rounds to tenths of a second, or to milliseconds below one second.
pub(super) fn rounded(span: Span) -> Span {
    let unit = match span.0 {
        0..1_000 => 1,
        1_000..1_000_000 => 1_000,
        _ => 100_000,
    };
    Span((span.0 + unit / 2) / unit * unit)
}

/// Describes the drift of Node A's clock, as in "20% slow".
pub(super) fn drift(lease: &Lease) -> String {
    let direction = if lease.skew_ppm < 0 { "slow" } else { "fast" };
    format!("{} {direction}", Percent(lease.skew_ppm.unsigned_abs()))
}

/// Names the setting that lets the store accept a former holder's write, if there is one.
pub(super) fn without_fencing(lease: &Lease) -> Option<&'static str> {
    match lease.token_policy() {
        TokenPolicy::RejectsLower => None,
        TokenPolicy::Ignores => Some("With “Fencing” off"),
        TokenPolicy::AcceptsAll => Some("Without its token check"),
        TokenPolicy::SameToken => Some("With all tokens equal"),
    }
}

/// Explains why a holder's token changes between its grant and the event `until`, if it does.
pub(super) fn second_token(
    run: &Run,
    story: &mut Telling,
    id: &'static str,
    first: Grant,
    until: u32,
) {
    let Some(second) = first.repeated(run).filter(|it| it.at < until) else { return };
    story.part(id, second.at, "A second grant").focus(intern_all([node_key(first.to)])).say(format!(
        "[[{}]] had asked again, because the reply took longer than its retry timeout of {}. That \
         request is granted too, so token {} replaces token {}.",
        text::node(first.to),
        run.settings.retry,
        second.token,
        first.token
    ));
}
