//! Sweep for vector clock claim 9: a clock's size grows with the number of servers.

use testing::sweeps::{measured, nonlinearity, rises};

const SERVERS: [f64; 5] = [2.0, 3.0, 4.0, 5.0, 6.0];

#[test]
fn claim_9_clocks_grow_with_the_servers() {
    let grown = measured(crate::tests::lesson(), "clock-size");
    for line in ["full", "ring", "line"] {
        let bytes = grown.means(line, "clock_bytes");
        assert!(rises(&bytes) && nonlinearity(&SERVERS, &bytes) < 0.03, "{line}: {bytes:?}");
        assert!(bytes[4] > 2.0 * bytes[0], "{line}: {bytes:?}");
        assert!(rises(&grown.means(line, "converge_ms")), "{line}");
    }
    // With fewer links, updates spread more slowly, and so do clock entries.
    let [full, ring, line] = ["full", "ring", "line"].map(|one| grown.means(one, "clock_bytes"));
    assert!(full[4] > ring[4] && ring[4] > line[4], "{full:?} {ring:?} {line:?}");
    let [full, ring, line] = ["full", "ring", "line"].map(|one| grown.means(one, "converge_ms"));
    assert!(full[4] < ring[4] && ring[4] < line[4], "{full:?} {ring:?} {line:?}");
}
