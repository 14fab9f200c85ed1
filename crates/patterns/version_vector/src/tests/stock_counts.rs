//! Tests stock counts, in which a person counts the items on the shelves. After a count, the
//! guarantees expect the stock to be the counted number, plus later deliveries and minus later
//! shipments.

use super::{events, narration, run, shown};
use crate::checks::guarantees::{COUNTED, NOT_OVERSOLD, STOCK};
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::random::uniform_below;
use testing::support::{pick, seeded_rng};
use testing::wording::assert_only_in;
use testing::{
    assert_holds, assert_no_violations, assert_violated, metric, promised, verdict_status,
};

fn run_interventions(interventions: &str) -> Trace {
    run(&format!("skip=all&do={interventions}"))
}

#[test]
fn two_concurrent_counts_break_the_stock_and_the_story_says_why() {
    let trace = run_interventions("10ms.count.A.77~10ms.count.B.77");
    assert_eq!(shown(&trace), ["54"; 3]);
    assert_eq!(metric(&trace, "stock_due"), Some(77.0));
    let reasons = [COUNTED, STOCK].map(|guarantee| assert_violated(&trace, guarantee));
    for why in reasons.iter().map(String::as_str).chain([narration(&trace, "wrong-stock")]) {
        for fact in ["54", "77", "A.1", "B.1", "−23"] {
            assert!(why.contains(fact), "{fact}: {why}");
        }
    }
    assert!(promised(&trace, COUNTED).is_err() && promised(&trace, STOCK).is_err());
}

#[test]
fn a_count_includes_the_movements_before_it_and_not_those_after_it() {
    let missed = run_interventions("10ms.ship.B.40~20ms.count.A.60");
    assert_eq!(shown(&missed), ["20"; 3]);
    assert_violated(&missed, STOCK);
    let later = run_interventions("10ms.count.A.60~20ms.ship.B.40");
    assert_eq!(shown(&later), ["20"; 3]);
    assert_holds(&later, STOCK);
    assert_eq!(promised(&later, STOCK), Ok(()));
    let in_flight = "scheme=dotted&clerks=1&latency=constant&skip=all&do=10ms.out.K1.A.40~\
                     11ms.count.A.60";
    let in_flight = run(in_flight);
    assert_eq!(metric(&in_flight, "stock_due"), Some(60.0));
    assert_violated(&in_flight, STOCK);
    assert_no_violations(&in_flight);
}

#[test]
fn a_count_that_has_seen_everything_repairs_the_stock() {
    let trace = run_interventions("10ms.count.A.77~10ms.count.B.77~5s.count.C.77");
    assert_eq!(shown(&trace), ["77"; 3]);
    assert_holds(&trace, STOCK);
    assert_eq!(promised(&trace, STOCK), Ok(()));
    let dropped =
        run("resolve=priority&skip=all&do=10ms.receive.A.20~10ms.ship.B.5~5s.count.C.115");
    assert_eq!(shown(&dropped), ["115"; 3]);
    assert_holds(&dropped, STOCK);
}

#[test]
fn a_rule_that_picks_one_of_two_equal_counts_is_right() {
    let rules = ["resolve=priority", "resolve=keep-highest", "resolve=keep-siblings"];
    for rule in rules.into_iter().chain(["scheme=last-writer-wins"]) {
        let trace = run(&format!("{rule}&skip=all&do=10ms.count.A.77~10ms.count.B.77"));
        assert_eq!(shown(&trace), ["77"; 3], "{rule}");
        assert_holds(&trace, STOCK);
    }
}

#[test]
fn a_negative_stock_from_counts_is_not_blamed_on_shipments() {
    let trace = run_interventions("10ms.count.A.10~10ms.count.B.10");
    assert_eq!(shown(&trace), ["−80"; 3]);
    let oversold = run_interventions("10ms.ship.A.80~10ms.ship.B.80");
    let [shipments, counts] = [&oversold, &trace].map(|it| assert_violated(it, NOT_OVERSOLD));
    assert_only_in("shipped", &shipments, &counts);
    assert!(trace.parts.iter().all(|part| part.name != "oversold" || part.trigger_event.is_none()));
}

/// Applies random stock counts and movements to the warehouses. It also applies them to a single
/// number that stands for the real shelf. Under every scheme and resolution rule, the `STOCK`
/// guarantee must hold if and only if all warehouses end up showing that number.
#[test]
fn the_final_verdict_agrees_with_a_real_shelf() {
    let (mut right, mut wrong) = (0, 0);
    for number in 0..effort::cases(240) {
        let rng = &mut seeded_rng(0xc0a7, number);
        let scheme = pick(rng, &["version-vector", "dotted", "dotted", "last-writer-wins"]);
        let resolve = pick(rng, &["merge-movements", "priority", "keep-highest", "keep-siblings"]);
        let resolve = if *scheme == "last-writer-wins" { "merge-movements" } else { *resolve };
        let (mut shelf, mut time, mut interventions) = (100_u64, 10_u64, Vec::new());
        for _ in 0..2 + uniform_below(rng, 4) {
            time += *pick(rng, &[0, 3, 400, 3_000]);
            let (at, items) = (pick(rng, &["A", "B", "C"]), 1 + uniform_below(rng, 4));
            let (verb, amount, after) = match uniform_below(rng, 4) {
                0 => ("receive", items, shelf + items),
                1 => ("ship", items, shelf - items),
                2 => ("count", shelf, shelf),
                _ => ("count", shelf - items, shelf - items),
            };
            shelf = after;
            interventions.push(format!("{time}ms.{verb}.{at}.{amount}"));
        }
        let interventions = interventions.join("~");
        let query = format!("scheme={scheme}&resolve={resolve}&skip=all&do={interventions}");
        let trace = run(&query);
        assert_eq!(events(&trace, "rejects"), [0; 0], "{query}");
        assert_eq!(metric(&trace, "stock_due"), Some(shelf as f64), "{query}");
        let is_right = shown(&trace).iter().all(|stock| *stock == shelf.to_string());
        assert_eq!(*verdict_status(&trace, STOCK) == VerdictStatus::Held, is_right, "{query}");
        assert_no_violations(&trace);
        *(if is_right { &mut right } else { &mut wrong }) += 1;
    }
    assert!(
        right > effort::minimum(40) && wrong > effort::minimum(40),
        "{right} right, {wrong} wrong"
    );
}
