//! Test cases taken from other lease implementations: the leader election of Kubernetes' client-go
//! library, and etcd.

use super::observe;
use crate::engine::coordinator::{LeaseRecord, Reservation};
use crate::engine::message::{Note, Why};
use crate::engine::roles::{A, B};
use crate::engine::safety_margin::Window;
use sim::{LocalTime, NodeId, Span};
use testing::assert_no_violations;

const LEASE: Span = Span::seconds(10);

/// Returns a coordinator's record that reserves the lease for `holder` from time 0.
fn reserved(holder: NodeId, token: Option<u32>) -> LeaseRecord {
    LeaseRecord::Kept(Reservation {
        holder,
        request: 1,
        token,
        window: Window::for_coordinator(LocalTime(0), LEASE),
    })
}

/// The cases of `testTryAcquireOrRenew` in client-go (package leaderelection): whether a node may
/// acquire a ten-second lease, given the current record.
#[test]
fn acquisition_matches_client_go() {
    let (soon, end) = (LocalTime(9_999_999), LocalTime(10_000_000));
    for (case, record, now, expected) in [
        ("acquire from no object", LeaseRecord::Free, soon, Ok(())),
        ("don't acquire from led, acked object", reserved(A, Some(33)), soon, Err(Why::Held(A))),
        ("acquire from led, unacked object", reserved(A, Some(33)), end, Ok(())),
        ("renew already acquired object", reserved(B, Some(33)), soon, Ok(())),
        ("a lease that is only promised", reserved(A, None), soon, Err(Why::Held(A))),
    ] {
        assert_eq!(record.grants(B, now), expected, "{case}");
    }
    let waiting = LeaseRecord::Waiting(Window::for_coordinator(LocalTime(0), LEASE));
    assert_eq!(waiting.grants(B, soon), Err(Why::Waiting));
    assert_eq!(waiting.grants(B, end), Ok(()));
}

/// The cases of etcd's lease manager (`lessor`): a renewal restarts the full term, and an expired
/// or revoked lease cannot be renewed.
#[test]
fn renewal_matches_etcd() {
    let (soon, end) = (LocalTime(9_999_999), LocalTime(10_000_000));
    for (record, token, now, expected) in [
        (reserved(A, Some(33)), 33, soon, Ok(())),
        (reserved(A, Some(33)), 33, end, Err(Why::Over)),
        (reserved(A, Some(34)), 33, soon, Err(Why::Over)),
        (reserved(B, Some(34)), 33, soon, Err(Why::Held(B))),
        (reserved(B, Some(34)), 33, end, Err(Why::Over)),
        (LeaseRecord::Free, 33, soon, Err(Why::Over)),
        (
            LeaseRecord::Waiting(Window::for_coordinator(LocalTime(0), LEASE)),
            33,
            soon,
            Err(Why::Waiting),
        ),
    ] {
        assert_eq!(record.renews(A, token, now), expected, "{record:?} at {now}");
    }
    // A coordinator that restarts from its disk reserves the lease for another full term: here for
    // 5 s from the restart at 3 s. etcd's `lessor` does the same when its node becomes the leader.
    let interventions = "do=1s.cut.A-L~2s.crash.L~3s.restart.L";
    let back = observe(&format!("coordinator=durable&latency=constant&skip=all&{interventions}"));
    assert_eq!(first!(back, "L", Note::RanOut { of: A }), 8_000_000);
    assert_no_violations(&back);
}

/// The holder uses the lease for 10 s (`deadline`) from its request. The coordinator reserves it
/// for 15 s (`lease`) from its reply. Each side measures on its own clock. Message delays are
/// constant, and the holder, Node A, is cut off so that it cannot renew any further.
///
/// Each case has a query, the end of the holder's lease, and the end of the coordinator's. Both
/// ends are in microseconds of true time.
#[test]
fn each_side_expires_by_its_own_clock() {
    for (query, holder, coordinator) in [
        // Node A asks at 0, and the coordinator grants one message delay later (20 ms by default).
        ("do=1s.cut.A-L", 10_000_000, 15_020_000),
        ("delay=500ms&do=1s.cut.A-L", 10_000_000, 15_500_000),
        ("offset=7s&do=1s.cut.A-L", 10_000_000, 15_020_000),
        ("skew=-20%&do=1s.cut.A-L", 12_500_000, 15_020_000),
        ("skew=25%&do=1s.cut.A-L", 8_000_000, 15_020_000),
        ("do=0.clock.L.0,150%~1s.cut.A-L", 10_000_000, 10_020_000),
        ("do=0.clock.L.0,50%~1s.cut.A-L~31s.read.T1.B", 10_000_000, 30_020_000),
        // Node A renews once, at 6 s on its own clock, and is then cut off.
        ("do=7s.cut.A-L", 16_000_000, 21_020_000),
        ("skew=-20%&do=8s.cut.A-L", 20_000_000, 22_520_000),
        // A clock's rate changes after the clock has counted 5 s. In the first case, the holder
        // counts its remaining 5 s at 50%. In the second, the coordinator counts its remaining 10 s
        // at 200%.
        ("do=1s.cut.A-L~5s.clock.A.0,50%", 15_000_000, 15_020_000),
        ("do=1s.cut.A-L~5.02s.clock.L.0,200%", 10_000_000, 10_020_000),
    ] {
        let observed =
            observe(&format!("lease=15s&deadline=10s&latency=constant&skip=all&{query}"));
        assert_eq!(first!(observed, "A", Note::Lost { .. }), holder, "{query}");
        assert_eq!(first!(observed, "L", Note::RanOut { .. }), coordinator, "{query}");
    }
}
