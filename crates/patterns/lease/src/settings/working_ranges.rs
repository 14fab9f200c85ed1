//! The ranges in which the renewal interval, the retry timeout, the work and the network delay fit
//! into the holder's time. These settings follow when the learner changes the lease, the deadline
//! or the clock drift.

use crate::engine::safety_margin::margin_us;
use crate::{Keeping, Lease};
use lesson::{Latency, Params, Values};
use sim::time::TRUE_RATE_PPM;

/// The delay that is short enough to show clock drift, in microseconds.
const SHORT_DELAY_US: u64 = 20_000;

pub(crate) fn declare(params: Params) -> Params {
    params
        .working("renew", |it| up_to(longest_renewal(&Lease::set(it))))
        .working("retry", |it| up_to(it.span("deadline").0 * 4 / 5))
        .working("work", |it| up_to(it.span("deadline").0 / 3))
        .working("delay", delay_range)
}

fn longest_renewal(lease: &Lease) -> u64 {
    lease.deadline.0 * 2 / 3
}

/// A renewal must be answered before the deadline, on the fastest clock. If a slow clock outlasts
/// the lease, a takeover must be quick enough to show the second holder.
fn delay_range(values: &Values) -> (i64, i64) {
    let lease = Lease::set(values);
    if !lease.is_leased() {
        return (0, i64::MAX);
    }
    let mut slack = lease.deadline.0 - lease.renew.0.min(longest_renewal(&lease));
    if lease.keeping == Keeping::Replicated {
        // The first renewal may have to wait for the two round trips of the grant, and a retry
        // before the promises arrive supersedes the request.
        slack = slack.min(lease.deadline.0 / 3).min(lease.retry.0);
    }
    let rate = lease.skewed_rate_ppm();
    if rate > TRUE_RATE_PPM {
        // A fast clock also retries early, and a second request for the lease gets a second token.
        slack = slack.min(lease.retry.0);
    }
    let slack = slack * u64::from(TRUE_RATE_PPM) / u64::from(rate.max(TRUE_RATE_PPM));
    let round_trip_tenths = if lease.latency == Latency::Constant { 21 } else { 31 };
    let overlap = u64::try_from(-margin_us(lease.lease, lease.deadline, TRUE_RATE_PPM, rate));
    let visible = overlap.ok().filter(|us| *us > 0).map(|us| (us / 8).max(SHORT_DELAY_US));
    up_to((slack * 10 / round_trip_tenths).min(visible.unwrap_or(u64::MAX)))
}

/// Returns the range up to `us`, which is rounded down to two digits.
fn up_to(us: u64) -> (i64, i64) {
    let unit = 10_u64.pow(us.max(10).ilog10() - 1);
    (0, (us / unit * unit) as i64)
}
