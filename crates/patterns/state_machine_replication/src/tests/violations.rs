//! Tests that each guarantee breaks exactly when its sentence is false, and that the metrics count
//! what their labels say. A violation that no run can cause is tested with constructed notes.

use std::assert_matches;

use super::{link, run};
use crate::Raft;
use crate::checks::guarantees::{
    ALONE, COPIED, DURABLE, ELECTED, HEARD, IN_ORDER, LINEARIZABLE, MATCHING, NOT_DEPOSED, ONCE,
    PUBLISHED, SAME, check_high_water_marks,
};
use crate::checks::history::{HighWaterMarks, History, Violation};
use crate::engine::message::{Item, Note};
use crate::engine::state::Server;
use lesson::run::Trace;
use lesson::run::trace::VerdictStatus;
use sim::{NodeId, Status, Time};
use testing::{assert_holds, assert_violated, excuse, metric, verdict_status};

const A: NodeId = NodeId(0);
/// Settings under which Node C leads from 248 ms on.
const PLAIN: &str = "latency=constant&skip=all";

fn play(more: &str) -> Trace {
    run(&format!("{PLAIN}&{more}"))
}

/// Returns the violations in a history of these notes from Node A.
fn violations(notes: &[Note]) -> Vec<Violation> {
    let mut history = History::default();
    notes.iter().for_each(|note| history.record(Time(0), A, note));
    history.wrong.keys().copied().collect()
}

#[test]
fn an_alert_and_a_no_op_at_one_index_are_different_entries() {
    let why = assert_violated(&run(link("committed-only")), SAME);
    assert!(why.contains("alert") && why.contains("index 3"), "{why}");
    assert_holds(&run(link("minority")), SAME);
    assert_holds(&play("mistake=uncommitted&do=320ms.alert.S1~500ms.crash.C"), SAME);
}

#[test]
fn two_commits_at_one_index_are_both_named() {
    let why = assert_violated(&run(link("compare-logs")), SAME);
    assert!(why.contains("no-op of term 2") && why.contains("alert"), "{why}");
}

#[test]
fn a_short_log_differs_only_once_an_entry_lands_in_the_wrong_place() {
    let short = "off=entry-before&do=350ms.crash.E~360ms.alert.S1~500ms.restart.E";
    assert_violated(&play(short), IN_ORDER);
    for id in [SAME, MATCHING] {
        assert_holds(&play(short), id);
        assert_violated(&play(&format!("{short}~700ms.reset.OP")), id);
    }
}

#[test]
fn an_earlier_committed_entry_must_stay_on_a_majority() {
    let trace = run(link("two-changes"));
    assert_matches!(verdict_status(&trace, DURABLE), VerdictStatus::Broken(..=82, _));
}

#[test]
fn a_damaged_disk_holds_no_copy_and_half_of_the_voters_are_no_majority() {
    let two = "do=600ms.damage.A~600ms.damage.B";
    assert_holds(&play(two), DURABLE);
    for third in ["600ms.damage.D", "400ms.remove.C.E"] {
        assert!(excuse::<Raft>(&format!("{PLAIN}&{two}~{third}"), DURABLE).is_some(), "{third}");
    }
}

#[test]
fn a_published_change_needs_its_own_entry_to_be_committed() {
    let trace = play(
        "mistake=uncommitted&check_quorum=off&do=320ms.reading.S1.temperature.71~\
         400ms.split.C,S1,ES,DB,OP~900ms.alert.S1~1.3s.heal",
    );
    assert_matches!(verdict_status(&trace, PUBLISHED), VerdictStatus::Broken(233, _));
    let repeated = play("mistake=no-sessions&do=320ms.alert.S1~0.drop.C-S1.1~400ms.reset.OP");
    assert_eq!(metric(&repeated, "events"), Some(3.0));
    assert_holds(&repeated, PUBLISHED);
}

#[test]
fn a_request_at_different_indexes_of_different_nodes_takes_effect_once() {
    assert_holds(&run(link("committed-only")), ONCE);
    assert_holds(&play("replication=none&do=0.drop.S1-A.1~100ms.alert.S1~200ms.alert.S1"), ONCE);
}

#[test]
fn a_stale_answer_counts_although_the_next_request_is_queued() {
    let query = format!("{}~1.401s.reset.OP~1.5s.crash.OP", link("ask-before-read"));
    assert_violated(&run(&query), LINEARIZABLE);
}

#[test]
fn a_replaced_leader_that_asks_no_majority_answers_alone() {
    let faults = "reads=lease&do=320ms.read.OP~400ms.split.C,OP~800ms.read.OP";
    assert_holds(&play(faults), ALONE);
    assert_violated(&play(&format!("off=ask-before-read&{faults}")), ALONE);
}

#[test]
fn nodes_that_wait_for_repair_neither_keep_nor_elect_a_leader() {
    let halts = |id| format!("400ms.damage.{id}~410ms.crash.{id}~420ms.restart.{id}");
    let faults = ["A", "B", "D"].map(halts).join("~");
    assert_violated(&play(&format!("check_quorum=off&do={faults}")), HEARD);
    assert_violated(&play(&format!("do={faults}")), ELECTED);
}

#[test]
fn crashed_nodes_follow_no_leader() {
    let query = format!("{}~1s.crash.A~1s.crash.B", link("no-prevote"));
    assert_holds(&run(&query), NOT_DEPOSED);
}

#[test]
fn a_new_voter_is_judged_by_its_log() {
    let added = "nodes=4&standby=1&do=400ms.add.C.D";
    assert_holds(&play(added), COPIED);
    let forgotten = format!("off=disk-first&{added}~300ms.disk.D.1s~425ms.crash.D~426ms.restart.D");
    assert_violated(&play(&forgotten), COPIED);
}

#[test]
fn entries_that_are_compacted_before_their_commit_are_counted() {
    let trace = play("mistake=uncommitted&snapshot=1&do=320ms.alert.S1");
    assert_eq!(metric(&trace, "committed"), Some(2.0));
}

#[test]
fn every_winner_of_an_election_is_counted() {
    let trace = run(link("vote-on-disk"));
    let wins = testing::times_of(&trace, "leads").len();
    assert_eq!(metric(&trace, "leaders"), Some(wins as f64));
    // Node E becomes a candidate while Node C still leads, and wins at once.
    let trace = play("prevote=off&check_quorum=off&do=350ms.cut.C-E");
    assert_eq!(["leaders", "split_share"].map(|id| metric(&trace, id)), [Some(2.0), Some(0.0)]);
}

#[test]
fn a_second_vote_is_found_after_an_unsaved_later_term() {
    let vote = |term, id| Note::Votes { term, candidate: NodeId(id) };
    assert_eq!(violations(&[vote(1, 1), vote(2, 2), vote(1, 1)]), []);
    assert_eq!(violations(&[vote(1, 1), vote(2, 2), vote(1, 3)]), [Violation::Votes]);
}

#[test]
fn a_leader_that_truncates_its_log_is_rejected() {
    let notes = [Note::Leads { term: 1 }, Note::Cut { from: 1, entries: Vec::new() }];
    assert_eq!(violations(&notes[1..]), []);
    assert_eq!(violations(&notes), [Violation::LeaderCut]);
}

#[test]
fn a_repeated_or_skipped_event_is_rejected() {
    let item = Item::Unreadable(A);
    let consume = |numbers: [u32; 2]| {
        let published = [1, 2, 3].map(|number| Note::Published { number, item });
        violations(&[&published[..], &numbers.map(|number| Note::Took { number, item })].concat())
    };
    assert_eq!(consume([1, 2]), []);
    assert_eq!(consume([1, 1]), [Violation::Taken]);
    assert_eq!(consume([1, 3]), [Violation::Taken]);
}

#[test]
fn a_term_or_commit_index_that_goes_back_is_rejected() {
    let check = |status, term, commit| {
        check_high_water_marks((A, &Server::new(), status), HighWaterMarks { term, commit })
    };
    assert!(check(Status::Up, 1, 0).is_err());
    assert!(check(Status::Up, 0, 1).is_err());
    assert_eq!(check(Status::Down, 0, 1), Ok(()));
}
