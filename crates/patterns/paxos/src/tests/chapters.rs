//! Pins each part of the story to the fact at which it stops, and to what its scene shows.

use super::{BARE_CAR, GOLD_CAR, PURPLE_CAR, RUINED_CAR};
use crate::Paxos;
use claims::Claim;

fn part(id: &str) -> Claim {
    Claim::part::<Paxos>(id)
}

#[test]
fn one_phase_ruins_the_car_or_blocks_the_vote() {
    part("mia-asks").stops_at("painted", 1, 140).shows(&["accepted gold"]).hides(&["Ballot"]);
    part("tom-asks").stops_at("painted", 2, 340).shows(&["two colors are chosen", "ruined"]);
    for n in 1..=5 {
        part("tom-asks").with(&format!("n={n}")).metrics(RUINED_CAR);
    }
    let first = part("keep-first");
    first.stops_at("counted", 5, 440).shows(&["B crashed", "nothing is chosen"]).metrics(BARE_CAR);
    first.with("n=4").metrics(BARE_CAR);
    first.with("n=5").metrics(GOLD_CAR);
}

#[test]
fn gold_is_chosen_before_any_node_knows() {
    part("prepare").stops_at("promised", 3, 110).shows(&["Promise #1", "heard 0, needs Q1 = 2"]);
    part("accept").stops_at("asked", 1, 140).shows(&["no color yet", "nothing is chosen"]);
    part("accepts-arrive").stops_at("accepted", 2, 150).shows(&[
        "gold is chosen, but no node knows",
        "heard 0, needs Q2 = 2",
        "delayed",
    ]);
    part("replies-return").stops_at("painted", 1, 180).shows(&["gold is chosen"]);
}

#[test]
fn tom_finds_gold_where_the_quorums_overlap() {
    part("tom-starts").stops_at("promised", 5, 310).shows(&["promised #1", "promised #2"]);
    part("late-accept").stops_at("rejected", 1, 320).shows(&["Reject #1"]).hides(&["Accept #2"]);
    part("tom-reads").stops_at("adopted", 1, 340).shows(&["gold in ballot 1", "no color yet"]);
    part("overlap").stops_at("adopted", 1, 340).shows(&["2 + 2 > 3: B is in both"]);
    part("second-half").stops_at("painted", 2, 380).shows(&["one color"]).breaks(&[]);
}

#[test]
fn the_duel_lasts_until_mia_gives_up_or_backs_off() {
    part("between-phases").stops_at("rejected", 3, 150).shows(&["Reject #1", "Promise #2"]);
    part("next-ballots").stops_at("rejected", 9, 210).shows(&["#4 Tom", "nothing is chosen"]);
    part("duel-ends").stops_at("painted", 1, 510).shows(&["gave up"]).breaks(&["progress"]);
    part("with-backoff").shows(&["one color"]).metrics(PURPLE_CAR).breaks(&[]);
}
