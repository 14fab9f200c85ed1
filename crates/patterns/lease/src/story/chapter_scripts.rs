//! The scripts with which chapters 2 and 3 make their points for any lease, deadline and drift.

use super::facts::leases::{Margin, true_term};
use crate::engine::safety_margin::true_span;
use crate::{Lease, Workload};
use lesson::Latency;
use sim::Span;

/// The lease duration for which the script of chapter 3 is timed.
const LEASE: Span = Span::seconds(5);
/// A time shortly after the pause in that script.
const AFTER_PAUSE: Span = Span::ms(1_100);

/// Chapter 2: shows the harm of a clock that is too slow, and lets Node A be the first holder.
pub(super) fn failing_holder(lease: &Lease) -> Option<String> {
    if !lease.is_leased() || lease.workload != Workload::Story {
        return None;
    }
    let mut interventions = Vec::new();
    // Node B asks a fifth of the retry timeout after Node A, so its request may arrive first.
    let is_race = lease.latency != Latency::Constant && lease.retry.0 / 5 < lease.delay.0 / 2;
    if is_race && lease.coordinators() == 1 {
        interventions.push(format!("0.delay.B-L.1.{}", lease.delay.times(2).exact()));
    }
    if Margin::of(lease) == Margin::Exceeded && lease.coordinators() == 1 && lease.nodes == 2 {
        interventions.push(cut_off_holder(lease));
        return Some(format!("skip=all&do={}", interventions.join("~")));
    }
    Some(format!("do={}", interventions.first()?))
}

/// Cuts Node A off instead of crashing it, because only a running node can use a lease for too
/// long. Node B writes as early as it can, and then a trader asks Node A.
fn cut_off_holder(lease: &Lease) -> String {
    let length = lease.lease.0;
    let interval = true_span(lease.renew, lease.skewed_rate_ppm()).0;
    let last_renewal = (length * 2 / 5).div_ceil(interval) * interval;
    let longest_delay = lease.delay.0 * 3 / 2;
    let update = last_renewal + length + 4 * longest_delay;
    let interventions = [
        (length / 5, "update.A.95"),
        (length * 3 / 10, "read.T1.A"),
        (length * 7 / 20, "read.T2.B"),
        (length / 2, "update.B.97"),
        (last_renewal + interval * 3 / 4, "cut.A-L"),
        (update, "update.B.96"),
        (update + lease.work.0 + longest_delay, "read.T1.A"),
    ];
    timed(&interventions.map(|(us, intervention)| (us.next_multiple_of(1_000), intervention)))
}

/// Chapter 3: pauses Node A between its check and its write, until Node B has taken over. The
/// update comes early, because each renewal would postpone the takeover.
pub(super) fn paused_holder(lease: &Lease) -> Option<String> {
    if !lease.is_leased() || true_span(lease.renew, lease.skewed_rate_ppm()) > AFTER_PAUSE {
        return released_pause(lease);
    }
    // The grant and the first read of the price take two round trips. But the write must be due
    // before the deadline, or Node A would drop it on resuming.
    let update = (lease.delay.0 * 41 / 10).min(true_term(lease).0 * 65 / 100);
    let step = (lease.lease.0 / 10).max(5 * lease.delay.0 + lease.work.0);
    let after_expiry = |steps: u64| lease.lease.0 + steps * step;
    let interventions = timed(&[
        (update, "update.A.95"),
        (update + lease.work.0 / 2, "pause.A"),
        (after_expiry(2), "update.B.96"),
        (after_expiry(3), "read.T2.B"),
        (after_expiry(6), "resume.A"),
        (after_expiry(7), "read.T1.A"),
        (after_expiry(8), "read.T2.B"),
    ]);
    Some(format!("skip=all&do={interventions}"))
}

/// The script of chapter 3 that stored links have. It must not change.
pub(super) fn released_pause(lease: &Lease) -> Option<String> {
    let later = lease.lease.0.saturating_sub(LEASE.0).div_ceil(1_000_000);
    let used = true_term(lease);
    let round_trip = lease.delay.times(2);
    let is_renewed = true_span(lease.renew, lease.skewed_rate_ppm()).0 + round_trip.0 < used.0;
    let has_lapsed = !is_renewed && used < AFTER_PAUSE;
    if later == 0 && !has_lapsed {
        return None;
    }
    let (update, pause) = if has_lapsed { ("45ms", "55ms") } else { ("1s", "1.01s") };
    let next = 6 + later;
    let resume = 8 + later;
    Some(format!(
        "skip=all&do={update}.update.A.95~{pause}.pause.A~{next}s.update.B.96~{next}.5s.read.T2.B~\
         {resume}s.resume.A~{resume}.5s.read.T1.A~{resume}.7s.read.T2.B"
    ))
}

/// Joins interventions, each with its time in microseconds.
fn timed(interventions: &[(u64, &str)]) -> String {
    let texts = interventions
        .iter()
        .map(|(us, intervention)| format!("{}.{intervention}", Span(*us).exact()));
    texts.collect::<Vec<_>>().join("~")
}
