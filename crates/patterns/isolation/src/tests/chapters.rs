//! Pins each part of the story to the fact at which it stops, and to what its scene shows.

use crate::Isolation;
use claims::Claim;

fn part(id: &str) -> Claim {
    Claim::part::<Isolation>(id)
}

#[test]
fn a_dirty_read_leaves_seats_empty() {
    part("last-seats").stops_at("saved", 1, 140).shows(&["UPDATE", "uncommitted", "2 buying"]);
    part("ben-counts").stops_at("sold-out", 1, 220).shows(&["2 turned away"]);
    let end = part("card-declined");
    end.stops_at("rolled-back", 1, 420).breaks(&["no_dirty_read", "serializable"]);
    end.shows(&["sold out", "4 tickets, 6 seats", "Never committed"]);
    for level in ["level=read-committed", "level=snapshot", "level=serializable"] {
        end.with(level).metrics(&[("turned_away", 0), ("adults", 5), ("aborts", 0)]).breaks(&[]);
    }
    end.with("for_update=on").metrics(&[("wait_ms", 200), ("adults", 5)]).breaks(&[]);
}

#[test]
fn read_committed_loses_an_update() {
    part("one-level-up")
        .stops_at("committed", 2, 420)
        .shows(&["8 tickets, 6 seats", "2 too many"])
        .metrics(&[("adults", 5)])
        .breaks(&["no_lost_update", "serializable"]);
}

#[test]
fn a_snapshot_aborts_the_second_writer_and_gives_all_reads_one_moment() {
    part("same-sales").stops_at("saw", 2, 220).shows(&["2 seats free"]);
    part("two-writers").stops_at("waits", 1, 410).shows(&["Ben waits", "waits for Ana's lock"]);
    part("ana-commits").stops_at("failed", 1, 520).shows(&["retrying", "Aborted"]);
    let end = part("next-step");
    end.stops_at("sold-out", 1, 540).shows(&["attempt 2", "Ana, then Ben"]).breaks(&[]);
    end.with("level=read-uncommitted").metrics(&[("overbooked", 2)]);
    end.with("level=read-committed&for_update=on").metrics(&[("overbooked", 0), ("aborts", 0)]);
    end.with("retry=off").times("gave-up", &[520]).metrics(&[("commits", 1)]);
    let reads = part("one-moment");
    reads.stops_at("saw", 2, 520).metrics(&[("read_sum", 4)]).breaks(&[]);
    reads.with("level=read-committed").metrics(&[("read_sum", 6)]);
}

#[test]
fn write_skew_overbooks_unless_reads_are_tracked_or_locked() {
    part("different-rows").stops_at("saved", 2, 420).metrics(&[("waits", 0)]);
    part("both-finish")
        .stops_at("committed", 2, 620)
        .shows(&[
            "she missed Ben's adults = 5",
            "he missed Ana's kids = 3",
            "No order fits",
            "2 too many",
        ])
        .breaks(&["serializable"]);
    part("strictest-level").stops_at("failed", 1, 620).shows(&["Cycle prevented"]).breaks(&[]);
    let locks = part("locks-instead");
    locks.stops_at("sold-out", 1, 520).metrics(&[("wait_ms", 300), ("aborts", 0)]).breaks(&[]);
    locks.with("level=snapshot").metrics(&[("aborts", 1), ("overbooked", 0)]);
}

#[test]
fn locks_miss_a_new_row() {
    let pets = part("new-rows");
    pets.stops_at("committed", 2, 620).metrics(&[("waits", 1), ("overbooked", 2)]);
    for settings in ["level=serializable", "level=serializable&for_update=off"] {
        pets.with(settings).metrics(&[("aborts", 1), ("overbooked", 0)]);
    }
}
