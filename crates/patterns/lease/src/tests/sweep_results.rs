//! Sweep for lease claim 7: a shorter lease fails over sooner and needs more renewals.

use testing::sweeps::{falls, measured, rises};

#[test]
fn claim_7_short_leases_fail_over_faster_and_cost_more() {
    let leases = measured(crate::tests::lesson(), "duration");
    for line in ["one coordinator", "three coordinators"] {
        assert!(rises(&leases.means(line, "unavailable_ms")), "{line}");
        assert!(falls(&leases.means(line, "renewals_per_min")), "{line}");
    }
    assert!(leases.assert_matches_theory("unavailable_ms", 0.0) >= 5);
    assert!(leases.assert_matches_theory("renewals_per_min", 0.01) >= 5);
    // No node waits for longer than a lease and a few delays.
    let longest = [1.0, 2.0, 5.0, 10.0, 20.0, 60.0].map(|s: f64| 1_000.0 * s);
    for (row, lease) in leases.survey.curves[0].rows.iter().zip(longest) {
        let summary = row.summary(leases.plot("unavailable_ms")).expect("a crash");
        assert!(summary.p999 <= lease + 4.0 * 30.0, "{}: {summary:?}", row.value);
    }
}
