//! Sweeps for version vector claims 9 and 10: the cost of vectors and of syncs.

use testing::sweeps::{falls, nonlinearity, rises, sampled};

const WAREHOUSES: [f64; 6] = [2.0, 3.0, 4.0, 5.0, 6.0, 7.0];

#[test]
fn claim_9_vectors_grow_with_the_warehouses() {
    let grown = sampled(crate::tests::lesson(), "vectors");
    for line in ["dotted", "version vector"] {
        let twelve: Vec<f64> = WAREHOUSES.iter().map(|n| 12.0 * n).collect();
        assert_eq!(grown.means(line, "vector_bytes"), twelve, "{line}: an entry for each");
    }
    for metric in ["vector_bytes", "sync_vector_bytes"] {
        assert_eq!(grown.means("last writer wins", metric), [12.0; 6]);
    }
    assert_eq!(grown.assert_matches_theory("vector_bytes", 0.0), 18);
    // Many siblings exist during the run, and the dotted scheme shares one vector among them.
    let dotted = grown.means("dotted", "sync_vector_bytes");
    let each = grown.means("version vector", "sync_vector_bytes");
    assert!(rises(&dotted) && nonlinearity(&WAREHOUSES, &dotted) < 0.02, "{dotted:?}");
    assert!(rises(&each) && dotted.iter().zip(&each).all(|(one, all)| one < all), "{each:?}");
    assert!(each[5] > 2.0 * dotted[5], "{each:?}");
}

#[test]
fn claim_9_pruning_brings_false_conflicts_back() {
    let pruned = sampled(crate::tests::lesson(), "pruning");
    for line in ["dotted", "version vector"] {
        let (bytes, conflicts) =
            (pruned.means(line, "vector_bytes"), pruned.means(line, "false_conflicts"));
        // With five warehouses, five entries suffice and nothing is pruned. But each prunable entry
        // carries an 8-byte age.
        assert_eq!(
            (conflicts[3], conflicts[4], bytes[3], bytes[4]),
            (0.0, 0.0, 100.0, 60.0),
            "{line}"
        );
        assert!(bytes[..3].iter().all(|bytes| *bytes > 60.0), "{line}: {bytes:?}");
        assert!(conflicts[..3].iter().all(|conflicts| *conflicts > 1.0), "{line}: {conflicts:?}");
        assert!(falls(&conflicts[..4]), "{line}: the shorter the vectors, the more: {conflicts:?}");
    }
}

#[test]
fn claim_10_sync_costs_grow_with_warehouses_and_fall_with_the_period() {
    let synced = sampled(crate::tests::lesson(), "sync");
    let bytes = |line: &str| synced.means(line, "sync_bytes");
    let [three, four, five] = ["3 warehouses", "4 warehouses", "5 warehouses"].map(bytes);
    for line in [&three, &four, &five] {
        assert!(falls(line), "{line:?}");
    }
    let more = |a: &[f64], b: &[f64]| a.iter().zip(b).all(|(a, b)| a < b);
    assert!(more(&three, &four) && more(&four, &five), "{three:?} {four:?} {five:?}");
    for line in ["3 warehouses", "5 warehouses"] {
        let times = synced.means(line, "converge_ms");
        assert!(rises(&times), "{line}: {times:?}");
    }
}
