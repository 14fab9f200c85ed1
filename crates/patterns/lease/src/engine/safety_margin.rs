//! The timing of a lease: when it ends at the holder and at the coordinator, the safety margin
//! between those ends, and how much clock drift is safe. The durations' ranges and defaults are in
//! `settings/mod.rs`, and the coordinator's wait after a crash is in `coordinator.rs`.
//!
//! A coordinator grants a lease to a node, the holder. Each side times the lease on its own clock,
//! so each has its own interval, called a window. The holder uses the lease for the duration
//! `deadline`, and the coordinator reserves it for the duration `lease`:
//!
//! ```text
//! holder       asks ├──────── deadline ────────┤                on its own clock
//! coordinator        grants ├──────────────── lease ─────────────────┤   on its own clock
//!                                              └─ margin ────────────┘
//! ```
//!
//! [`LeaseRecord::grants`](super::coordinator::LeaseRecord::grants) and
//! [`LeaseRecord::renews`](super::coordinator::LeaseRecord::renews) decide a coordinator's replies,
//! and [`admits`](super::store::admits) decides which writes the store accepts.

use sim::time::TRUE_RATE_PPM;
use sim::{Clock, LocalTime, Span, Time};

/// Whether the lease is safe under clock drift: lease / deadline ≥ fastest / slowest.
///
/// `fastest_ppm` is the highest clock rate of any coordinator, and `slowest_ppm` is the lowest of
/// any holder. Both are in parts per million of true time.
///
/// Equality is safe: a window excludes its end, and the coordinator's window never starts before
/// the holder's.
pub(crate) fn drift_safe(lease: Span, deadline: Span, fastest_ppm: u32, slowest_ppm: u32) -> bool {
    let (lease, deadline) = (u128::from(lease.0), u128::from(deadline.0));
    lease * u128::from(slowest_ppm) >= deadline * u128::from(fastest_ppm)
}

/// Returns the true time that a clock at `rate_ppm` takes to count `span`.
pub(crate) fn true_span(span: Span, rate_ppm: u32) -> Span {
    let us = u128::from(span.0) * u128::from(TRUE_RATE_PPM);
    let us = us.div_ceil(u128::from(rate_ppm.max(1)));
    Span(u64::try_from(us).unwrap_or(u64::MAX))
}

/// Returns the true time in microseconds from the end of the holder's window to the end of the
/// coordinator's, assuming no network delay. A negative value is an overlap, during which two nodes
/// may hold the lease.
pub(crate) fn margin_us(
    lease: Span,
    deadline: Span,
    coordinator_ppm: u32,
    holder_ppm: u32,
) -> i128 {
    let (reserved, used) = (true_span(lease, coordinator_ppm), true_span(deadline, holder_ppm));
    i128::from(reserved.0) - i128::from(used.0)
}

/// A half-open interval on a node's monotonic clock.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Window {
    /// The monotonic time at which the window starts.
    pub(crate) since: LocalTime,
    /// The window's length.
    pub(crate) span: Span,
}

impl Window {
    /// Returns a holder's window, which starts at the monotonic time of its request.
    pub(crate) fn for_holder(asked: LocalTime, deadline: Span) -> Window {
        Window { since: asked, span: deadline }
    }

    /// Returns a coordinator's window, which starts at the monotonic time of its grant.
    pub(crate) fn for_coordinator(granted: LocalTime, lease: Span) -> Window {
        Window { since: granted, span: lease }
    }

    /// Returns the true time at which the window ends on `clock`.
    pub(crate) fn until(&self, clock: &Clock) -> Time {
        clock.past_or_future_true_time(self.end())
    }

    /// Whether the window is still open at monotonic time `now`.
    pub(crate) fn is_open(&self, now: LocalTime) -> bool {
        now.since(self.since) < self.span
    }

    /// Returns the monotonic time at which the window ends.
    pub(crate) fn end(&self) -> LocalTime {
        LocalTime(self.since.0.saturating_add_unsigned(self.span.0))
    }

    /// Returns the time remaining at monotonic time `now`.
    pub(crate) fn left(&self, now: LocalTime) -> Span {
        Span(self.span.0.saturating_sub(now.since(self.since).0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: Span = Span::seconds(15);
    const DEADLINE: Span = Span::seconds(10);

    #[test]
    fn a_lease_tolerates_drift_up_to_its_ratio() {
        // The limit is 15 s / 10 s = 1.5. These are the defaults of Kubernetes.
        for (fastest, slowest, safe) in [
            (1_000_000, 1_000_000, true),
            (1_400_000, 1_000_000, true),
            (1_500_000, 1_000_000, true),
            (1_500_001, 1_000_000, false),
            (1_000_000, 666_667, true),
            (1_000_000, 666_666, false),
            (1_200_000, 800_000, true),
            (1_200_001, 800_000, false),
            (1_200_000, 799_999, false),
            (500_000, 1_500_000, true),
            // Both clocks drift in the same direction: only their ratio matters.
            (600_000, 400_000, true),
            (600_001, 400_000, false),
            (3_000_000, 2_000_000, true),
            (3_000_001, 2_000_000, false),
        ] {
            let found = drift_safe(LEASE, DEADLINE, fastest, slowest);
            assert_eq!(found, safe, "{fastest} : {slowest}");
            assert_eq!(margin_us(LEASE, DEADLINE, fastest, slowest) >= 0, safe);
        }
        // The example from client-go: a 60 s lease with a 30 s deadline tolerates some clocks
        // running twice as fast as others.
        for (fastest, safe) in [(2_000_000, true), (2_000_001, false)] {
            let (minute, half) = (Span::seconds(60), Span::seconds(30));
            assert_eq!(drift_safe(minute, half, fastest, 1_000_000), safe);
        }
        // The longest spans and the most extreme rates do not overflow.
        assert!(!drift_safe(Span(u64::MAX), Span(u64::MAX), u32::MAX, u32::MAX - 1));
        assert!(drift_safe(LEASE, LEASE, 1_000_000, 1_000_000), "equal clocks need no margin");
        assert!(!drift_safe(LEASE, Span(LEASE.0 + 1), 1_000_000, 1_000_000));
    }

    #[test]
    fn a_holder_that_counts_from_its_request_loses_the_round_trip() {
        let (lease, delay) = (Span::ms(5_000), Span::ms(20));
        let window = Window { since: LocalTime(0), span: lease };
        assert_eq!(window.left(LocalTime(2 * delay.0 as i64)), Span::ms(4_960));
    }

    #[test]
    fn a_window_is_half_open() {
        let window = Window { since: LocalTime(-5), span: Span(10) };
        for (now, open, left) in [(-5, true, 10), (0, true, 5), (4, true, 1), (5, false, 0)] {
            let now = LocalTime(now);
            assert_eq!((window.is_open(now), window.left(now)), (open, Span(left)), "{now}");
        }
        assert_eq!(true_span(Span(10), 500_000), Span(20));
        assert_eq!(true_span(Span(10), 1_500_000), Span(7), "rounded up: it has to be shown");
        assert_eq!(margin_us(Span(6), Span(4), 1_000_000, 500_000), -2, "they overlap by 2");
    }

    #[test]
    fn a_slow_holder_stops_before_the_coordinator_frees_the_lease() {
        let (lease, deadline) = (Span::seconds(15), Span::seconds(10));
        // The holder's clock runs at 80%. It asks at 10 s and is granted the lease 40 ms later.
        let (holder, coordinator) = (Clock::new(0, 800_000), Clock::default());
        let used = Window::for_holder(holder.monotonic(Time(10_000_000)), deadline);
        let reserved = Window::for_coordinator(coordinator.monotonic(Time(10_040_000)), lease);
        assert_eq!(used.until(&holder), Time(22_500_000));
        assert_eq!(reserved.until(&coordinator), Time(25_040_000));
        assert!(drift_safe(lease, deadline, coordinator.rate_ppm(), holder.rate_ppm()));
    }
}
