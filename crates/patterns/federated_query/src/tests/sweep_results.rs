//! Sweeps for federated query claims 3, 4, 5 and 9: parallel sub-queries, pushdown, caching and
//! workers.

use testing::sweeps::{falls, measured, rises};

#[test]
fn claim_3_parallel_latency_grows_more_slowly_than_sequential() {
    let sources = measured(crate::tests::lesson(), "sources");
    let means = |line| sources.means(line, "latency_ms");
    let (sum, longest) = (means("one after another"), means("at once"));
    assert!(rises(&sum) && rises(&longest), "{sum:?} {longest:?}");
    // In theory, n sources with mean latency m take m · H(n) in parallel and m · n in sequence,
    // where H(n) is the harmonic number.
    assert!(sources.assert_matches_theory("latency_ms", 0.02) >= 10);
    for (at, hedged) in means("at once, hedged").iter().enumerate() {
        assert!(*hedged < longest[at] && longest[at] < sum[at], "{hedged} at {at}");
    }
    // From four sources to eight, the sum doubles but H(n) grows only by a factor of 1.3.
    assert!(sum[4] > 1.9 * sum[0] && longest[4] < 1.4 * longest[0], "{sum:?} {longest:?}");
}

#[test]
fn claim_4_pushdown_saves_more_the_more_rows_there_are() {
    let bytes = measured(crate::tests::lesson(), "pushdown");
    let (with, without) = (bytes.means("with pushdown", "bytes"), bytes.means("without", "bytes"));
    assert!(rises(&without));
    let saved: Vec<f64> = without.iter().zip(&with).map(|(all, few)| all / few).collect();
    assert!(saved.iter().all(|times| *times >= 1.0), "{saved:?}");
    assert!(saved[7] > 10.0 && saved[7] > 3.0 * saved[0], "{saved:?}");
    // The size of whole tables is proportional to their rows.
    let growth = without[7] / without[3];
    assert!((20.0..30.0).contains(&growth), "25 times the rows, {growth} times the bytes");
}

#[test]
fn claim_5_caching_trades_freshness_for_latency_up_to_an_age_bound() {
    let cache = measured(crate::tests::lesson(), "cache");
    let (any, bound) = ("any age", "no older than 3 s");
    assert!(rises(&cache.means(any, "age_ms")));
    assert!(falls(&cache.means(any, "latency_ms")));
    let (ages, bounded) = (cache.means(any, "age_ms"), cache.means(bound, "age_ms"));
    assert!(bounded.iter().all(|age| *age <= 3_000.0), "{bounded:?}");
    assert!(ages[5] > 1.5 * bounded[5], "{ages:?} {bounded:?}");
}

#[test]
fn claim_9_workers_help_until_a_replica_is_never_idle() {
    let workers = measured(crate::tests::lesson(), "workers");
    let one = workers.means("one replica", "per_second");
    let two = workers.means("two replicas in turn", "per_second");
    assert!(rises(&one[..3]) && one[2] > 1.8 * one[0], "{one:?}");
    // A sub-query takes 10 ms, so one replica serves at most 100 per second.
    assert!(one.iter().all(|rate| *rate < 100.0) && one[7] < 1.1 * one[5], "{one:?}");
    assert!(two[7] > 1.3 * one[7], "{one:?} {two:?}");
}
