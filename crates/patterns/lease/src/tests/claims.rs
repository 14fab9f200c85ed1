//! Tests of normal operation and basic failures. They cover claims 1 to 5, 10 and 11, as numbered
//! in the pattern's list of experiments (`EXPERIMENTS`).

use std::assert_matches;

use super::{bars, observe, observe_experiment, run};
use crate::Lease;
use crate::checks::guarantees::{FRESH, HIGHEST, ONE, ORDER, TAKEOVER};
use crate::checks::violations::broken;
use crate::engine::message::{Note, Tenure};
use crate::engine::roles::{A, B};
use crate::text::cards::wording;
use lesson::Picture;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::{RunEndReason, Span, Status, Time};
use testing::{
    assert_holds, assert_no_violations, assert_violated, metric, moments, promised, verdict_status,
};

#[track_caller]
fn assert_metrics(trace: &Trace, expected: &[(&str, f64)]) {
    for (name, value) in expected {
        assert_eq!(metric(trace, name), Some(*value), "{name}");
    }
}

#[test]
fn the_default_link_runs_the_scenario() {
    let observed = observe("");
    assert_no_violations(&observed);
    let order = [
        first!(observed, "L", Note::Granted { to: A, token: 33 }),
        first!(observed, "S", Note::Accepted { price: 95, token: 33, .. }),
        first!(observed, "T2", Note::Traded { at: B, price: 95, .. }),
        first!(observed, "A", Note::Holds { token: 33, tenure: Tenure::Renewed, .. }),
        first!(observed, "B", Note::NotHolder { price: 97, .. }),
        first!(observed, "L", Note::RanOut { of: A }),
        first!(observed, "L", Note::Granted { to: B, token: 34 }),
        first!(observed, "S", Note::Accepted { price: 96, token: 34, .. }),
        first!(observed, "T1", Note::Traded { at: B, price: 96, .. }),
    ];
    assert!(order.is_sorted(), "{order:?}");
    assert_metrics(&observed, &[("stale_trades", 0.0), ("accepted", 2.0), ("price", 96.0)]);
    assert_matches!(verdict_status(&observed, TAKEOVER), VerdictStatus::Reached(_));
    assert_eq!(observed.end_reason, RunEndReason::Settled);
    let occurred = observed.parts.iter().filter(|part| part.trigger_event.is_some());
    let questions = occurred.filter_map(|part| part.question.as_ref());
    let answers: Vec<usize> =
        questions.filter_map(|question| question.revealed_answer).map(|(at, _)| at).collect();
    assert_eq!(answers, [0, 0, 1], "three questions, and how the story answers them");
}

#[test]
fn the_next_holder_sets_the_price() {
    for nodes in 2..=5 {
        for seed in 1..=8 {
            let trace = run(&format!("nodes={nodes}&seed={seed}"));
            assert_metrics(&trace, &[("accepted", 2.0), ("price", 96.0), ("trades", 4.0)]);
            assert_no_violations(&trace);
        }
    }
}

#[test]
fn claim_1_only_the_holder_sets_the_price() {
    let observed = observe_experiment("one-sets");
    assert_eq!(first!(observed, "L", Note::Granted { to: A, .. }), 20_000);
    let left = Span::ms(3_260);
    let holds = |note: &Note| *note == Note::Holds { token: 33, tenure: Tenure::New, left };
    assert_eq!(observed.times("A", holds), [40_000]);
    assert_eq!(first!(observed, "B", Note::NotHolder { price: 97, .. }), 2_500_000);
    // Node A answers from its own copy, and Node B from the store.
    assert_eq!(first!(observed, "T1", Note::Traded { at: A, price: 95, .. }), 1_540_000);
    assert_eq!(first!(observed, "T2", Note::Traded { at: B, price: 95, .. }), 1_830_000);
    assert_metrics(&observed, &[("accepted", 1.0), ("trades", 2.0), ("stale_trades", 0.0)]);
    assert_no_violations(&observed);
}

#[test]
fn claim_2_renewal_extends() {
    let observed = observe_experiment("renews");
    let renewed = times!(observed, "A", Note::Holds { token: 33, tenure: Tenure::Renewed, .. });
    assert_eq!(renewed[..5], [2_040_000, 4_040_000, 6_040_000, 8_040_000, 10_040_000]);
    assert_eq!(times!(observed, "L", Note::RanOut { .. }), [0_u64; 0]);
    // The write is accepted long after the five-second lease would have expired without renewals.
    assert_eq!(first!(observed, "S", Note::Accepted { price: 95, token: 33, .. }), 11_040_000);
    let held = bars(&observed, "A");
    assert_eq!((held.len(), held[0].1), (1, 40_000), "one bar, however often it is renewed");
}

#[test]
fn claim_3_waiting_is_enough() {
    let observed = observe_experiment("crashes");
    // The last renewal was sent at 4 s and granted at 4.02 s.
    assert_eq!(first!(observed, "L", Note::RanOut { of: A }), 9_020_000);
    assert_eq!(first!(observed, "B", Note::Holds { token: 34, .. }), 9_080_000);
    assert_metrics(&observed, &[("unavailable_ms", 4_080.0), ("margin_ms", 1_700.0)]);
    assert_no_violations(&observed);
    // No matter when the holder crashes, the time without a holder is at most 5,080 ms. That is the
    // 5 s lease plus four message delays of 20 ms. One delay is for a renewal in flight, and three
    // are for the takeover.
    for (crash, least) in [(1_000, 4_000), (2_010, 5_000), (3_990, 3_000), (4_030, 4_900)] {
        let trace = run(&format!("latency=constant&skip=all&do={crash}ms.crash.A"));
        let gap = metric(&trace, "unavailable_ms").expect("a crash of the holder");
        assert!((f64::from(least)..=5_080.0).contains(&gap), "{crash}: {gap}");
    }
}

/// Returns the pictures on the first two nodes' cards after event `at`.
fn pictures(trace: &Trace, at: u32) -> Vec<Option<Picture>> {
    let cards = trace.state_queries().cards(at);
    cards.into_iter().take(2).map(|card| card.picture).collect()
}

fn price(price: &str, time: Option<&str>) -> Option<Picture> {
    Some(Picture::Price { price: price.to_string(), time: time.map(str::to_string) })
}

#[test]
fn claim_4_two_prices_without_leases() {
    let observed = observe_experiment("no-leases");
    first!(observed, "T1", Note::Traded { at: A, price: 95, .. });
    first!(observed, "T2", Note::Traded { at: B, price: 100, .. });
    assert_eq!(assert_violated(&observed, FRESH), broken::fresh(100, B, 95));
    assert!(promised(&observed, FRESH).is_err());
    assert_metrics(
        &observed,
        &[("accepted", 1.0), ("stale_trades", 1.0), ("stale_dollars", 500.0)],
    );
    assert_eq!(pictures(&observed, observed.last()), [price("$95", None), price("$100", None)]);
    let leased = run("latency=constant&skip=4~5~6");
    assert_metrics(&leased, &[("stale_trades", 0.0), ("stale_dollars", 0.0)]);
    let known = [price("$95", Some("lease")), price("?", Some("no lease"))];
    assert_eq!(pictures(&leased, leased.last()), known);
}

/// Right after Node A updates the price, the story asks which price Node B will show. The cards
/// must not give the answer away at that point. The text of the event that answers the question
/// must say that Node B asked the store.
#[test]
fn a_node_without_the_lease_has_to_ask_for_the_price() {
    let observed = observe("");
    let part = observed.parts.iter().find(|part| part.name == "update").expect("a part");
    let known = [price("$95", Some("lease")), price("?", Some("no lease"))];
    assert_eq!(pictures(&observed, part.trigger_event.expect("it comes")), known);
    let answer = part.question.as_ref().and_then(|question| question.revealed_answer);
    let (_, from_b) = answer.expect("a trader asks Node B");
    let from_a = observed.event_at(Time(first!(observed, "T1", Note::Traded { at: A, .. })));
    let has_asked = |event: u32| observed.record(event).text.contains("from the store");
    assert!(has_asked(from_b) && !has_asked(from_a), "a holder shows its own copy");
}

/// Node B holds the lease and is paused. Its lease expires, and Node A acquires the next one.
#[test]
fn a_node_that_resumes_too_late_does_not_seem_to_hold_the_lease() {
    let trace = run("do=10.5s.pause.B~11s.restart.A~18s.resume.B");
    let resumes = trace.event_at(Time(17_999_999)) + 1;
    let known = [price("$96", Some("lease")), price("?", Some("no lease"))];
    assert_eq!(pictures(&trace, resumes), known);
    assert_eq!(trace.state_queries().cards(resumes)[1].badge, "");
}

#[test]
fn claim_5_a_lease_alone_does_not_stop_a_late_write() {
    let unfenced = observe_experiment("paused");
    assert_eq!(first!(unfenced, "S", Note::Accepted { price: 95, token: 33, .. }), 8_020_000);
    assert_eq!(assert_violated(&unfenced, ORDER), broken::order(95, 33, 34));
    assert_violated(&unfenced, HIGHEST);
    assert_eq!(assert_violated(&unfenced, FRESH), broken::fresh(96, B, 95));
    assert!(promised(&unfenced, ORDER).is_err());
    assert_metrics(&unfenced, &[("accepted", 2.0), ("rejected", 0.0), ("price", 95.0)]);
    // There were never two holders, so the lease itself kept its guarantee.
    assert_holds(&unfenced, ONE);
    for id in ["paused-fenced", "slow-write"] {
        let fenced = observe_experiment(id);
        let rejects = first!(fenced, "S", Note::Rejected { price: 95, token: 33, highest: 34, .. });
        assert_eq!(rejects, 8_020_000);
        assert_metrics(&fenced, &[("accepted", 1.0), ("rejected", 1.0), ("price", 96.0)]);
        assert_metrics(&fenced, &[("stale_trades", 0.0)]);
        assert_no_violations(&fenced);
    }
}

#[test]
fn claim_10_a_coordinator_that_forgot_waits() {
    let waits = observe_experiment("forgets");
    let lease = Span::seconds(5);
    assert!(waits.has(|note| *note == Note::Back { holder: None, waits: Some(lease) }));
    let grants = times!(waits, "L", Note::Granted { .. });
    assert_eq!(grants[0], 20_000);
    assert!(grants[1] >= 6_500_000, "{grants:?}");
    assert_eq!(first!(waits, "A", Note::Lost { .. }), 2_040_000, "its renewal is rejected");
    assert_no_violations(&waits);
    let disk = observe_experiment("reads-disk");
    first!(disk, "L", Note::Back { holder: Some(A), .. });
    assert_eq!(times!(disk, "A", Note::Lost { .. }), [0_u64; 0]);
    assert_eq!(times!(disk, "L", Note::Granted { .. }), [30_000], "forced, then granted");
    assert_eq!(disk.costs.forced_writes, 1, "renewals force nothing");
    assert_no_violations(&disk);
}

#[test]
fn claim_11_the_holder_stops_first() {
    let observed = observe_experiment("stops-first");
    assert_eq!(first!(observed, "A", Note::Lost { token: 33, .. }), 3_300_000);
    assert_eq!(first!(observed, "A", Note::NotHolder { price: 95, .. }), 4_000_000);
    assert_eq!(first!(observed, "L", Note::RanOut { of: A }), 5_020_000);
    assert_eq!(first!(observed, "B", Note::Holds { token: 34, .. }), 5_080_000);
    assert_eq!(bars(&observed, "A"), [(wording::holds(33), 40_000, 3_300_000)]);
    let kept = bars(&observed, "L").swap_remove(0);
    assert_eq!(kept, (wording::reserved_for(A, Some(33)), 20_000, 5_020_000));
    assert_no_violations(&observed);
}

/// A node must display a countdown exactly while it holds a lease. The countdown must end when that
/// lease ends on the node's own clock, including after each renewal.
#[test]
fn the_countdown_matches_the_remaining_lease() {
    for query in ["", "skew=-30%&do=1s.cut.A-L~2s.clock.A.1s,80%", "do=1s.pause.A~8s.resume.A"] {
        let trace = run(query);
        let mut compared = 0;
        moments::<Lease>(query, |now| {
            let (at, time) = (now.step.index, now.step.time);
            for id in now.protocol.clients() {
                let slot = now.world.slot(id);
                let held = slot.node.client().and_then(|client| client.holding);
                let held = held.filter(|_| slot.status != Status::Down);
                let end = held.map(|held| held.window.until(&slot.clock));
                // Skip a lease that has already expired. A node still has one only if it is paused,
                // with the expiry timer waiting in its queue.
                let due = trace.countdown(id, at).map(|wait| wait.due);
                if end.is_none_or(|end| end > time) {
                    assert_eq!(due, end, "{query}: event {at}");
                    compared += u32::from(end.is_some());
                }
            }
        });
        assert!(compared > 10, "{query}: {compared}");
    }
}
