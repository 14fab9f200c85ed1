//! Tests the pattern's numbered claims, such as claim 3: last writer wins loses a like. Each test
//! runs the experiment that demonstrates the claim, and asserts the outcome.
//! Statistical claims are asserted over many seeds.

mod algorithm;
mod captions;
#[cfg(not(target_arch = "wasm32"))]
mod crdt;
mod checker;
mod failures;
mod free_play;
mod story;
mod story_oracles;
mod sweep_results;
mod verdicts;

use std::assert_matches;

use super::VectorClocks;
use crate::checks::guarantees::{
    CAUSAL, COMPLETE, CONVERGED, EXACT, GROWS, LAWS, MET, NO_MORE, OWNER, SAME,
};
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, Early, Note};
use lesson::run::Trace;
use lesson::run::trace::{Relation, VerdictStatus};
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, experiment, metric, notes,
    promised, verdict_status,
};

testing::use_library!(vector_clock);

fn run(query: &str) -> Trace {
    testing::run::<VectorClocks>(query)
}

/// Returns the link of the experiment with the given id.
fn link(id: &str) -> &'static str {
    experiment::<VectorClocks>(id)
}

fn mean(query: &str, name: &str, seeds: u64) -> f64 {
    testing::mean::<VectorClocks>(query, name, seeds)
}

#[track_caller]
fn assert_reached(trace: &Trace, guarantee: &str) {
    let found = verdict_status(trace, guarantee);
    assert_matches!(found, VerdictStatus::Reached(_), "{guarantee}: {found:?}");
}

/// Returns the like count that each server shows at the end.
fn shown(trace: &Trace) -> Vec<String> {
    trace.state_queries().cards(trace.last()).into_iter().map(|card| card.line).collect()
}

/// Returns the indexes of the events that emit a note named `fact`, in order.
fn events(trace: &Trace, fact: &str) -> Vec<u32> {
    let has_fact = |at: &u32| trace.record(*at).notes.iter().any(|note| note.fact_id == fact);
    (0..=trace.last()).filter(has_fact).collect()
}

/// Returns every comparison in the run as (local version, received version, result).
fn comparisons(query: &str) -> Vec<(String, String, VersionOrder)> {
    let all = notes::<VectorClocks>(query).into_iter();
    let compared = all.filter_map(|(_, _, note)| match note {
        Note::Compared(Comparison { mine, theirs, found, .. }) => {
            Some((mine.to_string(), theirs.to_string(), found))
        }
        _ => None,
    });
    compared.collect()
}

fn comparison(local: &str, received: &str, order: VersionOrder) -> (String, String, VersionOrder) {
    (local.to_string(), received.to_string(), order)
}

#[test]
fn claim_1_concurrent_likes_are_found_concurrent() {
    let query = link("concurrent");
    assert!(comparisons(query).contains(&comparison("[0, 1]", "[1, 0]", VersionOrder::Concurrent)));
    let trace = run(query);
    let likes = events(&trace, "likes");
    let [b, c] = likes[..] else { panic!("two likes, not {likes:?}") };
    assert_eq!(trace.causal_relation(b, c), Relation::Concurrent);
    let clock = |at: u32| trace.record(at).clock.clone().expect("an event has a clock");
    assert!(clock(b).is_concurrent_with(&clock(c)), "the vector clocks say the same");
    assert_no_violations(&trace);
}

#[test]
fn claim_2_after_a_sync_both_servers_show_both_likes() {
    let trace = run(link("one-sync"));
    assert_eq!(badges(&trace), ["[1, 1]", "[1, 1]"]);
    assert_eq!(shown(&trace), ["2 likes", "2 likes"]);
    let before = trace.state_queries().cards(events(&trace, "sends")[0]);
    assert_eq!((before[0].badge.as_str(), before[0].line.as_str()), ("[1, 0]", "1 like"));
    assert_eq!((before[1].badge.as_str(), before[1].line.as_str()), ("[0, 1]", "1 like"));
    for seed in 0..50 {
        let trace = run(&format!("seed={seed}"));
        assert_eq!(badges(&trace), ["[1, 1]", "[1, 1]"]);
        assert_eq!(promised(&trace, MET), Ok(()));
        assert_reached(&trace, MET);
    }
}

#[test]
fn claim_2_gossip_alone_reaches_everybody() {
    let trace = run(link("gossip"));
    assert_eq!(shown(&trace), ["7 likes"; 6]);
    assert!(metric(&trace, "converge_ms") > Some(1_000.0), "five hops take their time");
    assert_holds(&trace, EXACT);
    assert_reached(&trace, MET);
}

#[test]
fn claim_3_last_writer_wins_loses_a_like() {
    let trace = run(link("last-writer-wins"));
    assert_eq!(shown(&trace), ["1 like", "1 like"]);
    assert_eq!(metric(&trace, "likes_lost"), Some(1.0));
    assert_violated(&trace, COMPLETE);
    assert_violated(&trace, EXACT);
    assert_holds(&trace, CONVERGED);
    for seed in 0..50 {
        let trace = run(&format!("merge=last-writer-wins&seed={seed}"));
        assert_eq!(shown(&trace), ["1 like", "1 like"], "seed {seed}");
    }
}

#[test]
fn claim_3_a_wrong_clock_decides_who_is_last() {
    let trace = run(link("wrong-clock"));
    assert_eq!(shown(&trace), ["1 like", "1 like"], "two later likes lose to an earlier one");
    assert_eq!(metric(&trace, "likes_lost"), Some(2.0));
}

#[test]
fn claim_4_adding_counts_twice_the_second_time() {
    let query = link("add");
    let counts = notes::<VectorClocks>(query).into_iter().filter_map(|(_, _, note)| match note {
        Note::Compared(Comparison { had, count, .. }) if had != count => Some((had, count)),
        _ => None,
    });
    assert_eq!(counts.collect::<Vec<_>>(), [(1, 2), (1, 3)], "right once");
    let trace = run(query);
    assert_eq!(shown(&trace), ["3 likes", "2 likes"]);
    assert_eq!(badges(&trace), ["[1, 1]", "[1, 1]"], "at the same version");
    for guarantee in [NO_MORE, SAME, LAWS] {
        assert_violated(&trace, guarantee);
    }
    assert!(promised(&trace, MET).is_err());
    for seed in 0..50 {
        let trace = run(&format!("merge=add&seed={seed}"));
        assert_eq!(shown(&trace), ["3 likes", "2 likes"], "seed {seed}");
    }
    let more = mean("merge=add&servers=4&users=5", "likes_twice", 50);
    assert!(more >= 1.0, "3 or more: {more}");
}

#[test]
fn claim_4_a_double_click_counts_once_in_a_set() {
    assert_eq!(shown(&run(link("double-click"))), ["2 likes", "2 likes"]);
    let set = run(link("double-click-set"));
    assert_eq!(shown(&set), ["1 like", "1 like"]);
    assert_eq!((metric(&set, "likes_given"), metric(&set, "likes_due")), (Some(3.0), Some(1.0)));
    assert_no_violations(&set);
    let query = link("unlike");
    assert_eq!(shown(&run(query)), ["0 likes", "0 likes"]);
    assert_eq!(shown(&run(&format!("{query}&merge=set-of-users"))), ["1 like", "1 like"]);
}

#[test]
fn claim_5_both_sides_of_a_split_go_on() {
    let query = link("split");
    let trace = run(query);
    let healed = trace.event_at(sim::Time(600_000));
    let before = trace.state_queries().cards(healed - 1);
    let badges_before: Vec<&str> = before.iter().map(|card| card.badge.as_str()).collect();
    let (left, right) = ("1·1·0·0", "0·0·2·1");
    assert_eq!(badges_before, [left, left, right, right], "each side agrees with itself");
    assert!(events(&trace, "finds-concurrent").into_iter().any(|at| at > healed));
    assert_eq!(badges(&trace), ["1·1·2·1"; 4]);
    assert_eq!(shown(&trace), ["3 likes"; 4]);
    assert_holds(&trace, EXACT);
}

#[test]
fn claim_5_after_any_split_all_agree() {
    for seed in 0..effort::cases(60) {
        let split = ["S1.S2,S3,S4", "S1,S3.S2,S4", "S1,S4.S2,S3"][seed as usize % 3];
        let trace = run(&format!(
            "servers=4&users=6&gossip=100ms&merge={}&seed={seed}&do=11ms.split.{split}~\
             100ms.unlike.S2.C~200ms.like.S3.C~900ms.heal",
            ["per-slot-max", "set-of-users"][seed as usize % 2]
        ));
        assert_holds(&trace, CONVERGED);
        assert_holds(&trace, EXACT);
    }
}

#[test]
fn claim_6_a_reply_waits_for_what_it_answers() {
    let (early, waits) = (run(link("reply-first")), run(link("reply-waits")));
    let is_early = |note: &Note| matches!(note, Note::Shown { early: Early::Yes, .. });
    assert!(notes::<VectorClocks>(link("reply-first")).iter().any(|(.., note)| is_early(note)));
    assert_violated(&early, CAUSAL);
    assert!(promised(&early, CAUSAL).is_err());
    assert_eq!(events(&waits, "holds-back").len(), 1);
    assert_holds(&waits, CAUSAL);
    assert_eq!(metric(&waits, "comments_waited"), Some(1.0));
    for trace in [&early, &waits] {
        let cards = trace.state_queries().cards(trace.last());
        let comments = |at: usize| {
            cards[at].rows.iter().filter(|row| row.name.starts_with("comment ")).count()
        };
        assert_eq!([comments(0), comments(1), comments(2)], [2, 2, 2]);
    }
}

#[test]
fn claim_6_over_many_seeds() {
    let comments = "skip=all&servers=4&topology=ring&latency=exponential&delay=20ms&loss=5%&dup=5%&\
                    gossip=300ms&do=10ms.comment.S1.B.one~30ms.comment.S2.C.two~\
                    50ms.comment.S3.D.three~70ms.comment.S4.A.four";
    let early = |causal: &str| {
        let mut waited = 0.0;
        let broken = |seed: &u64| {
            let trace = run(&format!("{comments}&causal={causal}&seed={seed}"));
            assert_holds(&trace, CONVERGED);
            waited += metric(&trace, "comments_waited").expect("a number");
            *verdict_status(&trace, CAUSAL) != VerdictStatus::Held
        };
        let early = (0..200).filter(broken).count();
        assert_eq!(waited > 20.0, causal == "on", "{waited} were held back");
        early
    };
    assert_eq!(early("on"), 0);
    assert!(early("off") > 20, "it happens by itself without causal delivery: {}", early("off"));
}

#[test]
fn claim_7_duplicates_and_order_change_nothing() {
    let query = link("twice-and-late");
    let trace = run(query);
    assert_eq!(badges(&trace), ["[3, 1]", "[3, 1]"]);
    assert_eq!(shown(&trace), ["4 likes", "4 likes"]);
    assert_eq!(trace.messages.iter().filter(|message| message.copy_of.is_some()).count(), 1);
    let received: Vec<String> =
        comparisons(query).into_iter().map(|(_, theirs, _)| theirs).take(4).collect();
    assert_eq!(
        received.iter().filter(|one| *one == "[1, 0]").count(),
        2,
        "it comes twice: {received:?}"
    );
    let all = comparisons(query);
    let position = |version: &str| all.iter().position(|(_, theirs, _)| theirs == version);
    assert!(position("[3, 0]") < position("[2, 0]"), "the newer one is first");
    assert!(all.contains(&comparison("[1, 1]", "[1, 0]", VersionOrder::Older)));
    assert!(all.contains(&comparison("[3, 1]", "[2, 0]", VersionOrder::Older)));
    assert_no_violations(&trace);
}

#[test]
fn claim_7_six_servers_on_a_ring_converge_on_a_lossy_network() {
    let link = link("bad-network");
    let (mut duplicated, mut lost) = (0, 0);
    for seed in 0..effort::cases(200) {
        let merge = ["per-slot-max", "set-of-users"][seed as usize % 2];
        let trace = run(&format!("{link}&merge={merge}&seed={seed}"));
        assert_eq!(shown(&trace), ["7 likes"; 6], "seed {seed}");
        assert_holds(&trace, EXACT);
        assert_no_violations(&trace);
        duplicated += trace.messages.iter().filter(|message| message.copy_of.is_some()).count();
        lost += trace.costs.lost;
    }
    assert!(
        duplicated > effort::minimum(2_000) && lost > effort::minimum(500),
        "the network was bad: {duplicated} doubled, {lost} lost"
    );
}

#[test]
fn claim_8_a_server_that_forgets_its_entry_loses_likes() {
    let kept = run(link("new-entry"));
    assert_eq!(badges(&kept), ["[1, 1, S1#2: 1]"; 2]);
    assert_eq!(shown(&kept), ["3 likes"; 2]);
    assert_no_violations(&kept);
    let lost = run(link("old-entry"));
    assert_eq!(badges(&lost), ["[1, 1]"; 2]);
    assert_eq!(shown(&lost), ["2 likes"; 2], "three were given");
    assert_eq!(metric(&lost, "likes_lost"), Some(1.0));
    assert_violated(&lost, OWNER);
    assert_violated(&lost, COMPLETE);
}

#[test]
fn claim_9_vectors_grow_with_the_number_of_servers() {
    let bytes = |servers: u32| {
        let query = format!("servers={servers}&users=8");
        mean(&query, "clock_bytes", 40)
    };
    let all: Vec<f64> = (2..=6).map(bytes).collect();
    assert!(all.windows(2).all(|pair| pair[1] > pair[0] + 4.0), "{all:?}");
    // A message has at most 2 vectors, with 12 bytes per server. `all[0]` is the size for 2
    // servers, and `all[4]` for 6.
    assert!(all[0] < 2.0 * 2.0 * 12.0 && all[4] < 2.0 * 6.0 * 12.0, "{all:?}");
    assert!(all[4] > 2.0 * all[0], "{all:?}");
    assert!(metric(&run(link("six-servers")), "clock_bytes") > Some(all[0]));
}

#[test]
fn every_broken_rule_breaks_a_guarantee() {
    for (id, guarantee) in [
        ("by-entry", EXACT),
        ("keep-larger", GROWS),
        ("used-again", OWNER),
        ("own-entry", COMPLETE),
    ] {
        let link = link(id);
        let trace = run(link);
        assert_eq!(promised(&trace, guarantee), Ok(()), "{id}");
        assert_violated(&trace, guarantee);
        let word = link.split('&').find(|part| part.starts_with("mistake=")).expect("a rule");
        assert_no_violations(&run(&link.replace(word, "mistake=none")));
    }
}
