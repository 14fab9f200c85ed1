//! Tests of sources that differ in format, abilities and units (claim 12).

use super::{experiment_link, metric, narrated, results, run, run_experiment};
use crate::Federation;
use crate::checks::guarantees::EQUAL;
use lesson::draw::{Item, Room};
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use lesson::{SceneOptions, Tone};
use testing::free_play::{Game, check_chaos};
use testing::{narration, rules};

const ONE_QUERY: &str = "latency=constant&skip=all&do=2s.ask.M";

/// Returns the first result's total in cents, and the number of rows from Portfolio DB.
fn outcome(query: &str) -> (Option<i64>, u64) {
    let (_, answer) = &results(query)[0];
    (answer.total, answer.reads.iter().filter(|it| it.source == 0).map(|it| it.rows).sum())
}

/// Returns whether `equal` is promised, and whether it is broken.
fn equal(trace: &Trace) -> (bool, bool) {
    let verdict = trace.verdicts.iter().find(|it| it.name == EQUAL).unwrap();
    (verdict.promised.is_ok(), matches!(verdict.status, VerdictStatus::Broken(..)))
}

#[test]
fn mixed_formats_give_the_same_total_from_more_rows() {
    assert_eq!(outcome(ONE_QUERY), (Some(15_655_105), 7));
    assert_eq!(outcome(experiment_link("mixed-formats")), (Some(15_655_105), 200));
    assert_eq!(equal(&run_experiment("mixed-formats")), (true, false));
}

#[test]
fn a_csv_file_is_sent_whole_although_pushdown_is_on() {
    assert_eq!(metric(&run(&format!("query=crowded&{ONE_QUERY}")), "bytes"), 111.0);
    assert_eq!(metric(&run_experiment("csv-file"), "bytes"), 4_466.0);
}

#[test]
fn a_changed_unit_gives_a_complete_and_wrong_result() {
    let (_, answer) = &results(experiment_link("changed-unit"))[0];
    assert_eq!(answer.total, Some(10_335_130 + 100 * 5_319_975));
    assert!(answer.is_complete() && answer.absent.is_empty());
    assert_eq!(equal(&run_experiment("changed-unit")), (false, true));
}

#[test]
fn a_changed_unit_harms_every_query_that_uses_the_feed_and_no_other() {
    for (settings, expected) in [
        ("sources=2", (false, true)),
        ("centralised=on", (false, true)),
        ("query=movers", (false, true)),
        ("query=sectors&join=bind&cache=5s", (false, true)),
        ("query=crowded", (true, false)),
        ("replicas=1&do=1s.crash.FB1", (false, false)),
    ] {
        let trace = run(&format!("formats=changed&{settings}"));
        assert_eq!(equal(&trace), expected, "{settings}");
        assert_eq!(narration(&trace, "ending").contains("cents"), expected.1, "{settings}");
    }
}

#[test]
fn each_experiment_tells_its_own_point_and_asks_one_question() {
    for (id, parts, answer, ending) in [
        ("mixed-formats", "file cents adapter whole-file", "Convert them", "200 positions"),
        ("csv-file", "file whole-file", "Every row", "200 positions"),
        ("changed-unit", "cents adapter misread", "Use them", "$5,423,326.30 instead of"),
    ] {
        let trace = run_experiment(id);
        let told: Vec<&str> = narrated(&trace).into_iter().map(|(id, _)| id).collect();
        assert_eq!(told.join(" "), format!("query split {parts} result ending"));
        let questions: Vec<_> = trace.parts.iter().filter_map(|it| it.question.as_ref()).collect();
        let [question] = questions[..] else { panic!("{id}: {questions:?}") };
        assert!(question.options[question.revealed_answer.unwrap().0].starts_with(answer), "{id}");
        assert!(narration(&trace, "ending").contains(ending), "{id}");
    }
}

#[test]
fn a_misread_unit_is_named_beside_a_broken_rule() {
    for settings in ["mistake=limit-once&query=movers", "mistake=prune&catalog=stale&client=3"] {
        let trace = run(&format!("formats=changed&join=bind&{settings}&{ONE_QUERY}"));
        assert!(narration(&trace, "misread").contains("a rule that is off"), "{settings}");
        assert!(narration(&trace, "ending").contains("partly because"), "{settings}");
    }
}

#[test]
fn only_a_right_result_has_a_green_badge() {
    for (settings, tone) in [
        ("formats=mixed", Tone::Good),
        ("formats=mixed&mistake=averages&query=crowded&sources=5", Tone::Good),
        ("formats=changed&query=largest", Tone::Good),
        ("formats=changed", Tone::Bad),
        ("mistake=limit-once&query=movers", Tone::Bad),
    ] {
        let trace = run(&format!("{settings}&{ONE_QUERY}"));
        let manager = &trace.state_queries().cards(trace.last())[0];
        assert_eq!(manager.badge_tone, tone, "{settings}");
    }
}

#[test]
fn formats_is_the_last_of_the_patterns_own_settings() {
    let names: Vec<&str> = crate::tests::lesson().params().iter().map(|it| it.name).collect();
    assert!(names.ends_with(&["mistake", "off", "formats", "loss", "dup", "seed"]), "{names:?}");
}

#[test]
fn a_sale_at_a_misread_price_is_not_blamed_on_its_age() {
    let trace = run("formats=changed");
    let text = narration(&trace, "pays");
    assert!(text.contains("cents for dollars") && !text.contains("bound"), "{text}");
}

#[test]
fn the_scene_shows_each_reply_before_and_after_the_engine() {
    for (id, values) in [
        ("mixed-formats", ["CSV", "JSON", "18179¢", "$181.79"]),
        ("csv-file", ["CSV", "SQL", "200 rows", "5 rows"]),
        ("changed-unit", ["JSON", "Wrong total", "18179¢", "$18,179.00"]),
    ] {
        let trace = run_experiment(id);
        for room in Room::ALL {
            let scene = view::stage::scene(&trace, trace.last(), room, &SceneOptions::default());
            let layers = scene.expect("a scene").items_back_to_front();
            let texts: Vec<_> = layers.iter().flat_map(Item::texts).collect();
            let shows =
                |value| texts.iter().any(|it| it.content.replace('\u{a0}', " ").contains(value));
            assert_eq!(values.map(shows), [true; 4], "{id} {room:?}");
        }
    }
}

#[test]
fn the_listing_shows_the_adapter_and_no_rule_for_work_that_files_cannot_do() {
    let listing = rules::listing::<Federation>;
    assert!(listing("formats=mixed").contains("/= 100"));
    assert!(listing("formats=changed&centralised=on").contains("expects dollars"));
    rules::assert_lines::<Federation>(
        "formats=changed&replicas=1&join=hash",
        "split prove-first push-down send-query no-rows is-missing count-once join-rows \
         say-missing age-of-data one-moment send-answer on-query reject-old time-at-source \
         new-prices sell-once",
    );
    assert!(!listing("formats=mixed&query=crowded&sources=5").contains("sum(counts)"));
}

#[test]
fn free_play_counts_and_explains_a_wrong_total() {
    let mut game = Game::open(crate::tests::lesson(), "");
    let feed = game.set("formats", "changed").press("ask").wait(10.0).feed();
    assert!(feed[1].contains("cents of Feed B"), "{feed:#?}");
    assert_eq!(game.score("wrong"), "1");
}

#[test]
fn chaos_breaks_no_guarantee_with_mixed_formats() {
    check_chaos(crate::tests::lesson(), "formats=mixed", effort::by_level(1, 2, 50));
}
