//! Tests the pattern's claims. A claim is a numbered statement about version vectors. Most tests
//! run the experiment that demonstrates a claim. `TRADE_OFFS` in `text/about.rs` lists the claims
//! by number.

use std::assert_matches;

use super::{
    A, B, C, comparison_row, comparisons, dot, events, expected_stock, link, means, narration, run,
    shown, stocks, stored_writes, versions,
};
use crate::checks::guarantees::{
    CONVERGED, COUNTED, KEEPS, MET, NOT_OVERSOLD, STOCK, TRUE_CONFLICTS,
};
use crate::checks::violations::broken;
use crate::engine::message::{Note, ShownStock, WriteKind};
use crate::engine::record::Tag;
use crate::engine::vectors::CausalOrder::{After, Concurrent};
use crate::engine::version::Vector;
use crate::story::adaptive::wording::{self, Resolution};
use crate::text::cards::wording as cards;
use crate::{Resolve, VersionVectors};
use lesson::run::trace::VerdictStatus;
use sim::{LocalTime, Time, VectorClock};
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, metric, notes, promised,
    verdict_status,
};

#[test]
fn claim_1_vectors_that_do_not_descend_from_each_other_are_in_conflict() {
    for id in ["conflict", "conflict-dotted"] {
        let query = link(id);
        let trace = run(query);
        let at = events(&trace, "finds-concurrent")[0];
        assert!(
            comparisons(query).contains(&comparison_row(B, "[0, 1, 0]", "[2, 0, 0]", Concurrent)),
            "{id}"
        );
        assert_eq!(versions(&trace, B, at), ["A.2", "B.1"], "{id}");
        assert_eq!(trace.state_queries().cards(at - 1)[1].badge, "[0, 1, 0]");
        assert_eq!(trace.state_queries().cards(at)[1].badge, "[2, 1, 0]");
        let bar =
            trace.state_intervals.iter().find(|bar| bar.node == B).expect("a bar while both stand");
        assert_eq!((bar.state.words.as_str(), bar.start_event), ("2 versions", at));
        assert_no_violations(&trace);
    }
}

#[test]
fn claim_2_a_descendant_of_both_versions_is_no_conflict() {
    let query = link("newer");
    let trace = run(query);
    let newer = comparisons(query).into_iter().filter(|(_, mine, theirs, found)| {
        (mine.as_str(), theirs.as_str(), *found) == ("[2, 0, 0]", "[2, 1, 0]", After)
    });
    let nodes: Vec<_> = newer.map(|(who, ..)| who).collect();
    assert_eq!(nodes, [A, C], "Warehouse A takes it over, and Warehouse C");
    assert_eq!(metric(&trace, "conflicts"), Some(3.0), "the two versions are in conflict still");
    assert_eq!(badges(&trace), ["[2, 1, 0]", "[2, 1, 0]", "[2, 1, 1]"]);
    assert_no_violations(&trace);
    // A write that has read both versions replaces both, and no warehouse detects a new conflict.
    let last = stored_writes("").pop().expect("a write");
    assert_eq!((last.dot, last.gone), (dot("C.1"), vec![dot("A.2"), dot("B.1")]));
    let trace = run("");
    let at = *events(&trace, "records").last().expect("a write");
    assert!(events(&trace, "finds-concurrent").into_iter().all(|found| found < at));
}

#[test]
fn claim_3_merging_keeps_every_movement() {
    let trace = run(link("merge"));
    let conflict_at = events(&trace, "finds-concurrent")[0];
    assert_eq!(stocks(&trace, conflict_at)[1], "90");
    assert_eq!(shown(&trace), ["65"; 3]);
    assert_eq!(badges(&trace), ["[2, 1, 1]"; 3]);
    assert_eq!(promised(&trace, STOCK), Ok(()));
    for guarantee in [KEEPS, COUNTED, STOCK] {
        assert_holds(&trace, guarantee);
    }
    for seed in 0..50 {
        assert_eq!(shown(&run(&format!("seed={seed}"))), ["65"; 3], "seed {seed}");
    }
}

#[test]
fn claim_3_a_person_merges_or_counts() {
    let trace = run(link("merge-by-hand"));
    let at = events(&trace, "merges-versions")[0];
    assert_eq!(stocks(&trace, at - 1), ["130 or 60"; 3]);
    assert_eq!(shown(&trace), ["90"; 3]);
    assert_eq!(badges(&trace), ["[2, 1, 1]"; 3], "it dominates both");
    let query = link("count-shelves");
    let count =
        stored_writes(query).into_iter().find(|it| matches!(it.what, WriteKind::Counted(_)));
    let count = count.expect("a count");
    assert_eq!((count.what, count.dot), (WriteKind::Counted(-2), dot("B.2")));
    let trace = run(query);
    assert_eq!(shown(&trace), ["98"; 3], "88 counted, 10 came in");
    assert_holds(&trace, KEEPS);
}

#[test]
fn claim_4_a_rule_that_prefers_a_version_drops_movements() {
    let both = Vector::new(3, VectorClock::from(&[2, 1][..]));
    for (id, how) in [("priority", Resolution::ByPriority), ("highest", Resolution::TakesHighest)] {
        let trace = run(link(id));
        let conflict_at = events(&trace, "finds-concurrent")[0];
        assert_eq!(stocks(&trace, conflict_at)[1], "130", "{id}");
        assert_eq!(shown(&trace), ["105"; 3], "{id}");
        assert_eq!(metric(&trace, "stock_off"), Some(40.0), "{id}: B's shipment is missing");
        let shows = ShownStock::One(130);
        assert_eq!(
            assert_violated(&trace, COUNTED),
            broken::counted(B, &shows, &expected_stock(90))
        );
        assert!(promised(&trace, COUNTED).is_err());
        let expected_text = wording::stock(B, &[130, 60], how, &shows, 100, &both);
        assert_eq!(narration(&trace, "stock"), expected_text);
        let card = &trace.state_queries().cards(trace.last())[2];
        assert_eq!(card.line, "105, without B.1", "{id}");
        let lost = card.rows.iter().find(|row| row.name == cards::UNCOUNTED);
        assert_eq!(lost.expect("a row").value, "B.1 −40");
        assert_holds(&trace, CONVERGED);
        assert_no_violations(&trace);
    }
    let trace = run(link("keep-one"));
    assert_eq!(shown(&trace), ["60"; 3]);
    assert!(
        matches!(verdict_status(&trace, STOCK), VerdictStatus::Unjudged(_)),
        "given up by a person"
    );
    assert_holds(&trace, KEEPS);
}

#[test]
fn claim_5_last_writer_wins_loses_a_newer_write_to_a_fast_clock() {
    let query = link("clock-ahead");
    let trace = run(query);
    // B writes at 14 ms and A at 18 ms. B's write still wins, because B's clock is an hour ahead.
    let later = notes::<VersionVectors>(query).into_iter().find_map(|(time, _, note)| match note {
        Note::Compared(it) if it.came == [dot("B.1")] && it.found == After => {
            Some((time, it.theirs))
        }
        _ => None,
    });
    let Some((time, Some(Tag::Time(written)))) = later else { panic!("{later:?}") };
    assert!(time > Time(18_000) && written > LocalTime(3_600_000_000), "{written}");
    let last = stored_writes(query).pop().expect("a write");
    assert_eq!((last.dot, last.tag), (dot("C.1"), None), "it is no sooner stored than gone");
    assert_eq!(shown(&trace), ["60"; 3]);
    assert_eq!(metric(&trace, "writes_lost"), Some(3.0), "A.1, A.2 and C.1");
    assert_violated(&trace, KEEPS);
    assert_holds(&trace, CONVERGED);
    let trace = run(link("clocks-right"));
    assert_eq!(assert_violated(&trace, KEEPS), broken::lost_update(B, dot("B.1")));
    assert_eq!(metric(&trace, "writes_lost"), Some(1.0));
    assert_eq!(shown(&trace), ["105"; 3]);
}

#[test]
fn claim_6_both_sides_of_a_split_go_on_and_reconcile() {
    let trace = run(link("split"));
    let healed = trace.event_at(Time(600_000)) - 1;
    assert_eq!(stocks(&trace, healed), ["130", "130", "65", "65"]);
    assert_eq!(badges(&trace), ["1·1·1·1"; 4]);
    assert_eq!(shown(&trace), ["95"; 4]);
    assert!(metric(&trace, "conflicts") >= Some(1.0));
    assert_holds(&trace, STOCK);
    assert_no_violations(&trace);
}

#[test]
fn claim_7_two_clerks_with_one_context_through_one_warehouse() {
    let vector = run(link("clerks"));
    assert_eq!(versions(&vector, A, vector.last()), ["A.2"]);
    assert_eq!(assert_violated(&vector, KEEPS), broken::lost_update(A, dot("A.1")));
    assert_eq!(shown(&vector), ["60"; 2]);
    let dotted = run(link("clerks-dotted"));
    assert_eq!(versions(&dotted, A, dotted.last()), ["A.1", "A.2"], "exactly two");
    assert_eq!(shown(&dotted), ["80"; 2]);
    assert_holds(&dotted, KEEPS);
    assert_holds(&dotted, TRUE_CONFLICTS);
    // Plain and dotted version vectors produce the same kinds of events at the same times and
    // nodes. The lost update therefore comes from the scheme, not from the timing.
    let times = |trace: &lesson::run::Trace| -> Vec<_> {
        trace.records.iter().map(|record| (record.time, record.kind, record.node)).collect()
    };
    assert_eq!(times(&vector), times(&dotted));
    // Last-writer-wins also loses Clerk 1's write.
    let last = "scheme=last-writer-wins&warehouses=2&clerks=2&sync=off&skip=all&do=\
                10ms.look.K1.A~12ms.look.K2.A~30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A";
    assert_eq!(shown(&run(last)), ["60"; 2]);
}

#[test]
fn claim_8_blind_writes_pile_up_and_a_contextual_one_collapses_them() {
    let trace = run(link("blind"));
    assert_eq!(events(&trace, "records-blind").len(), 3);
    let last = events(&trace, "records")[0];
    assert_eq!(versions(&trace, A, last - 1), ["A.1", "A.2", "A.3"]);
    assert_eq!(versions(&trace, A, trace.last()), ["A.4"]);
    assert_eq!(shown(&trace)[0], "85", "100 + 10 + 20 − 5 − 40");
    assert_holds(&trace, KEEPS);
    let trace = run(link("no-context"));
    assert_eq!(versions(&trace, A, trace.last()), ["A.1", "A.2", "B.1", "C.1"]);
    assert_eq!(shown(&trace), ["65"; 3]);
    // With plain version vectors, each blind write replaces the previous one at the same warehouse.
    let trace = run("context=omit");
    assert_eq!(versions(&trace, A, trace.last()), ["A.2", "B.1", "C.1"]);
    assert!(promised(&trace, KEEPS).is_err());
    assert_violated(&trace, KEEPS);
}

#[test]
fn claim_9_vectors_grow_with_the_warehouses_and_pruning_causes_false_conflicts() {
    let trace = run(link("seven-warehouses"));
    assert_eq!(metric(&trace, "vector_bytes"), Some(84.0));
    for scheme in ["version-vector", "dotted"] {
        for warehouses in effort::thin(1, 2..=7) {
            let busy = "workload=busy&sync=200ms";
            let trace = run(&format!("scheme={scheme}&warehouses={warehouses}&{busy}"));
            let bytes = metric(&trace, "vector_bytes");
            assert_eq!(bytes, Some(12.0 * f64::from(warehouses)), "{scheme} {warehouses}");
        }
    }
    let query = link("pruned");
    let trace = run(query);
    assert!(comparisons(query).contains(&comparison_row(B, "[1, 1, 0]", "[0, 1, 1]", Concurrent)));
    assert_eq!(
        assert_violated(&trace, TRUE_CONFLICTS),
        broken::false_conflict(B, dot("B.1"), dot("C.1")),
        "the author of C.1 had read B.1"
    );
    assert!(promised(&trace, TRUE_CONFLICTS).is_err());
    assert!(!events(&trace, "drops-entries").is_empty());
    // Both schemes have a false conflict only with pruning. A is cut off and keeps A.1. B and C
    // overwrite A.1, and pruning drops A's entry. Only that entry showed that A.1 is outdated.
    let link = "sync=off&skip=all&do=10ms.receive.A.20~20ms.sync.A~40ms.split.A.B,C~\
                50ms.receive.B.10~60ms.sync.B~80ms.ship.C.30~100ms.heal~110ms.sync.C";
    for scheme in ["version-vector", "dotted"] {
        let whole = run(&format!("scheme={scheme}&{link}"));
        assert_holds(&whole, TRUE_CONFLICTS);
        assert_eq!(versions(&whole, A, whole.last()), ["C.1"]);
        assert_violated(&run(&format!("scheme={scheme}&prune=2&{link}")), TRUE_CONFLICTS);
    }
}

/// If only a few warehouses exist and all of them write constantly, pruning saves no space:
/// overwritten versions come back as false conflicts, each with its vector.
#[test]
fn claim_9_pruning_costs_false_conflicts_and_their_bytes() {
    for scheme in ["dotted", "version-vector"] {
        let [[pruned, short @ ..], [unpruned, timed, _], [_, whole @ ..]] =
            ["3", "7", "off"].map(|prune| {
                let query = format!("scheme={scheme}&warehouses=7&workload=busy&sync=400ms");
                let names = ["false_conflicts", "vector_bytes", "sync_vector_bytes"];
                means(&format!("{query}&prune={prune}"), names, effort::cases(2))
            });
        assert!(
            pruned > 1.0 && unpruned == 0.0,
            "{pruned} false conflicts of 3 entries, {unpruned} of 7"
        );
        for (short, whole) in short.into_iter().zip(whole) {
            assert!(short > 1.1 * whole, "{scheme}: {short} {whole}");
        }
        // With pruning enabled, each 12-byte vector entry also carries the 8-byte time of its last
        // update. Seven entries then take 140 bytes instead of 84.
        assert_eq!((timed, whole[0]), (140.0, 84.0));
    }
}

#[test]
fn claim_10_traffic_grows_with_warehouses_and_sync_frequency() {
    let often = metric(&run(link("often")), "sync_messages").expect("a count");
    let seeds = effort::cases(4);
    let mean_of = |query: &str, name| means(&format!("workload=busy&{query}"), [name], seeds)[0];
    let traffic = |n: u32| -> (f64, f64) {
        let query = format!("workload=busy&sync=200ms&warehouses={n}");
        means(&query, ["sync_messages", "sync_vector_bytes"], seeds).into()
    };
    let (messages, carried): (Vec<f64>, Vec<f64>) = (2..=7).map(traffic).unzip();
    assert!(messages.windows(2).all(|pair| pair[0] < pair[1]), "{messages:?}");
    assert!(carried.windows(2).all(|pair| pair[0] < pair[1]), "{carried:?}");
    let periods = ["100ms", "200ms", "400ms", "1s"];
    let bytes = periods.map(|period| mean_of(&format!("warehouses=6&sync={period}"), "sync_bytes"));
    assert!(bytes.windows(2).all(|pair| pair[0] > pair[1]), "{bytes:?}");
    let seldom = mean_of("warehouses=6&sync=1s", "sync_messages");
    assert!(often > 1.5 * seldom, "{often} messages every 100 ms, {seldom} every second");
}

#[test]
fn claim_11_no_vector_prevents_overselling() {
    let trace = run(link("last-piece"));
    assert_eq!(shown(&trace), ["−1"; 3]);
    assert!(promised(&trace, NOT_OVERSOLD).is_err());
    let second_sale = events(&trace, "records")[1];
    assert_matches!(verdict_status(&trace, NOT_OVERSOLD), VerdictStatus::Broken(found, _)
            if *found == second_sale);
    let noticed = events(&trace, "finds-concurrent")[0];
    let told: Vec<_> = trace.parts.iter().filter(|part| part.name == "oversold").collect();
    assert_eq!([told[0].trigger_event, told[1].trigger_event], [Some(second_sale), Some(noticed)]);
    let who = trace.record(noticed).node.expect("a warehouse finds it");
    assert_eq!(told[1].text, wording::oversold(who, &ShownStock::One(-1), true));
    assert_holds(&trace, STOCK);
    assert_no_violations(&trace);
    for scheme in ["dotted", "version-vector"] {
        let link = "opening=1&sync=200ms&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~14ms.ship.B.1~\
                    100ms.heal";
        assert_eq!(shown(&run(&format!("scheme={scheme}&{link}"))), ["−1"; 3]);
    }
    // A warehouse that knows that the stock is empty rejects the shipment.
    let query = "opening=1&skip=all&do=10ms.ship.A.1~20ms.sync.A~60ms.ship.B.1";
    let rejection = |(.., note): &(_, _, Note)| *note == Note::TooFew { asked: 1, known: 0 };
    assert!(notes::<VersionVectors>(query).iter().any(rejection));
    let alone = run(query);
    assert_eq!(shown(&alone), ["0"; 3]);
    assert_matches!(verdict_status(&alone, MET), VerdictStatus::Reached(_));
}

/// A warehouse's card shows one pile of crates for the resolved stock, or one pile for each sibling
/// if the conflict is unresolved.
#[test]
fn each_unresolved_sibling_has_a_pile_of_crates() {
    use lesson::Picture;
    for (resolve, piles, badge) in [
        (Resolve::MergeMovements, vec![90], "[2, 1, 0]"),
        (Resolve::Priority, vec![130], "[2, 1, 0]"),
        (Resolve::KeepSiblings, vec![130, 60], "130 | 60"),
    ] {
        let word = lesson::Choice::word(resolve);
        let trace = run(&format!("resolve={word}&skip=6~7~8"));
        for card in trace.state_queries().cards(trace.last()) {
            assert_eq!(
                (card.picture, card.badge.as_str()),
                (Some(Picture::Crates { piles: piles.clone() }), badge)
            );
        }
    }
    let clerk = run("clerks=1").state_queries().cards(0).swap_remove(3);
    assert_eq!(clerk.picture, None);
}
