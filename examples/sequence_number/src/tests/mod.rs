//! Tests what the pattern claims. The shared tests cover random faults, links and layouts.

use crate::engine::algorithm::RULES;
use crate::guide::Pattern;
use claims::Claim;
use testing::{badges, run};

impl testing::Tested for Pattern {}

#[test]
fn a_late_update_replaces_a_newer_one_only_without_the_rule() {
    assert_eq!(badges(&run::<Pattern>("")), ["2", "2", "2"]);
    assert_eq!(badges(&run::<Pattern>("off=ignore-old")), ["2", "1", "2"]);
    testing::rules::every_rule_is_needed::<Pattern>(&RULES);
    testing::rules::every_line_runs::<Pattern>("", &[]);
}

#[test]
fn the_chapter_stops_where_screen_a_shows_and_ignores_an_update() {
    Claim::part::<Pattern>("overtaken").shows(&["update 2"]);
    Claim::part::<Pattern>("late").stops_at("ignored", 1, 45).hides(&["update 1"]);
}

#[test]
fn the_chapter_has_a_branch_without_the_rule_and_stops_if_the_update_is_lost() {
    let story = crate::guide::lesson().story().unwrap();
    let tell = |query| story.tell((0, None), &run::<Pattern>(query));
    assert!(tell("off=ignore-old").parts[2].text.contains("goes back"));
    assert!(tell("screens=1").fits && tell("screens=3").fits);
    assert!(!tell("do=40ms.crash.A").fits);
}

#[test]
fn another_screen_costs_a_message() {
    let (lesson, declared) = (crate::guide::lesson(), crate::activities::trade_offs::TRADE_OFFS);
    let subject = testing::trade_offs::Subject { lesson, declared };
    assert_eq!(subject.rows("", "screens", "2", "3")[1], "messages");
}

#[test]
fn the_links_in_the_tutorial_open_without_complaints() {
    for query in ["off=ignore-old", "at=5", "screens=3&dup=30"] {
        run::<Pattern>(query);
    }
}
