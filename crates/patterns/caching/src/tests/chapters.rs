//! Pins each part of the story to the fact at which it stops, and to what its scene shows.

use crate::Caching;
use claims::Claim;

fn part(id: &str) -> Claim {
    Claim::part::<Caching>(id)
}

#[test]
fn without_a_cache_the_last_shopper_waits_for_all_others() {
    part("popular-product").stops_at("queued", 8, 110).shows(&["8 queries in line"]);
    part("queries-line-up")
        .stops_at("shown", 2, 320)
        .shows(&["6 queries in line"])
        .hides(&["delayed"]);
    part("anas-turn").stops_at("shown", 8, 920).metrics(&[("slowest_ms", 820)]).breaks(&[]);
}

#[test]
fn a_crowd_hits_and_a_sale_invalidates() {
    part("ask-the-cache").stops_at("missed", 1, 110).shows(&["empty", "1 miss"]);
    part("fills-the-cache").stops_at("stored", 1, 250).shows(&["Set $40"]);
    part("crowd-arrives").stops_at("shown", 9, 520).shows(&["Hit $40 ×8", "idle"]);
    part("sale-begins").stops_at("deleted", 1, 1_030).shows(&["$40 deleted"]);
    part("looks-again").stops_at("stored", 2, 1_650).shows(&["Set $30"]);
    part("copy-expires").stops_at("expired", 1, 6_650).breaks(&[]);
}

#[test]
fn a_slow_fill_outlives_the_delete_and_a_crowd_stampedes() {
    part("slow-fill").stops_at("shown", 1, 240).shows(&["Set $40", "delayed", "empty"]);
    part("sale-overtakes").stops_at("deleted", 1, 430).shows(&["nothing to delete", "delayed"]);
    part("ben-opens").stops_at("shown", 2, 1_020).shows(&["Delete", "Late Set $40", "stale"]);
    part("stampede")
        .stops_at("queued", 9, 7_030)
        .shows(&["8 misses", "8 queries in line"])
        .breaks(&["fresh", "no_stale_set", "one_fill"]);
}

#[test]
fn leases_stop_both() {
    part("fill-with-leases")
        .stops_at("rejected", 1, 740)
        .shows(&["Set rejected"])
        .hides(&["delayed"])
        .breaks(&[]);
    part("crowd-with-leases").stops_at("queued", 1, 130).shows(&["token 1: Server A", "1 query"]);
}
