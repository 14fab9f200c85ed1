//! Adapts the script of the third chapter to changed settings.

use crate::Lease;
use crate::engine::safety_margin::true_span;
use crate::sim::Span;

/// The index of the chapter in which a pause outlasts the lease.
const PAUSE_CHAPTER: usize = 2;
/// The lease duration for which the chapter's own script is timed.
const LEASE: Span = Span::seconds(5);

/// Returns a script in which Node A still pauses while it holds the lease, and resumes only after
/// Node B has taken over. Returns `None` if the chapter's own script does that.
pub(crate) fn script(chapter: usize, lease: &Lease) -> Option<String> {
    let later = lease.lease.0.saturating_sub(LEASE.0).div_ceil(1_000_000);
    let true_time = |span| true_span(span, lease.skewed_rate_ppm());
    let (used, round_trip) = (true_time(lease.term()), lease.delay.times(2));
    let is_renewed = true_time(lease.renew).0 + round_trip.0 < used.0;
    let has_lapsed = !is_renewed && used < Span::ms(1_100);
    if chapter != PAUSE_CHAPTER || later == 0 && !has_lapsed {
        return None;
    }
    let (update, pause) = if has_lapsed { ("45ms", "55ms") } else { ("1s", "1.01s") };
    let (next, resume) = (6 + later, 8 + later);
    Some(format!(
        "skip=all&do={update}.update.A.95~{pause}.pause.A~{next}s.update.B.96~{next}.5s.read.T2.B~\
         {resume}s.resume.A~{resume}.5s.read.T1.A~{resume}.7s.read.T2.B"
    ))
}
