//! Tests of the story's narration and of the captions of events. Most tests use runs that differ
//! from the default run.

use super::Observed;
use crate::Raft;
use crate::checks::guarantees::LINEARIZABLE;
use crate::checks::measures::split_vote;
use crate::engine::algorithm::ALL_RULES;
use crate::engine::log::Position;
use crate::engine::message::Note;
use crate::engine::rules::Round;
use crate::engine::voters::Voters;
use crate::story::adaptive::wording;
use crate::story::adaptive::wording::RefusalReason;
use crate::text::{self, Cluster};
use lesson::Lesson;
use sim::NodeId;
use std::collections::BTreeSet;
use testing::{assert_holds, mean, run};

/// Returns the text of part `id`, if the run reached it.
fn part(query: &str, id: &str) -> Option<String> {
    let mut parts = run::<Raft>(query).parts.into_iter();
    parts.find(|part| part.name == id && part.trigger_event.is_some()).map(|part| part.text)
}

/// A sensor reading writes to the state machine, even if it repeats the current value. The
/// temperature starts at 20, and two sensors concurrently report 50 and 20. The 20 may take effect
/// last and undo the 50.
#[test]
fn a_reading_that_repeats_the_current_value_is_linearizable() {
    for (first, second) in [(50, 20), (20, 50), (20, 20)] {
        for apart in ["800ms", "801ms", "805ms"] {
            assert_holds(
                &run::<Raft>(&format!(
                    "latency=constant&skip=all&do=800ms.reading.S2.temperature.{first}~\
                     {apart}.reading.S1.temperature.{second}~1500ms.read.OP"
                )),
                LINEARIZABLE,
            );
        }
    }
}

#[test]
fn the_crash_that_leaves_no_majority_is_narrated() {
    let crashes = "do=400ms.crash.C~1.2s.crash.A~1.8s.alert.S1";
    let too_few = |query: &str| part(query, "too-few");
    let three = too_few(&format!("latency=constant&skip=all&nodes=3&{crashes}"));
    assert_eq!(
        three,
        Some(wording::too_few(NodeId(0), 1, Cluster::new(Voters::first(3), 3))),
        "one of three is left"
    );
    assert_eq!(too_few(&format!("latency=constant&skip=all&{crashes}")), None, "3 of 5 are");
    let more = too_few(&format!("latency=constant&skip=all&{crashes}~2s.crash.E"));
    assert_eq!(more, Some(wording::too_few(NodeId(4), 2, Cluster::new(Voters::first(5), 5))));
    assert_eq!(too_few("skip=all&nodes=2&do=1s.crash.A"), None, "the first has its own part");
}

/// In the default run, Node A is already a candidate when Node B's PreVote arrives. It has voted
/// for itself, so the narration says that it would not vote for Node B.
#[test]
fn a_refused_prevote_is_narrated_as_hypothetical() {
    let [a, b] = [NodeId(0), NodeId(1)];
    let expected = wording::rejected(a, b, (2, Round::Pre), RefusalReason::Voted(a));
    assert!(expected.ends_with("to itself."), "{expected}");
    assert_eq!(part("", "rejected"), Some(expected));
}

/// A follower can lack an entry for two reasons, and the narration must tell them apart. The
/// message with the entry was either overtaken by a later message, or lost while the follower was
/// down.
#[test]
fn a_missing_entry_may_be_in_flight() {
    for (query, who, hint, is_in_flight) in [("", 1, 3, true), ("latency=constant", 4, 2, false)] {
        let expected = wording::mismatch(NodeId(who), Position::new(1, 4), hint, is_in_flight);
        assert_eq!(part(query, "lacks"), Some(expected), "{query}");
    }
}

/// The caption of the reply to an alert must say which nodes have applied the alert. The story asks
/// the learner to predict how many will have applied it by then.
#[test]
fn the_answer_to_an_alert_says_which_nodes_have_applied_it() {
    for (query, expected) in [
        ("", "Among running nodes, only Node C has"),
        ("do=552ms.crash.C", "No running node has"),
        ("do=0.delay.C-S1.2.60ms", "Every running node has"),
    ] {
        let trace = run::<Raft>(query);
        let mut records = trace.records.iter();
        let answer =
            records.find(|it| it.notes.iter().any(|note| note.fact_id == "alert-answered"));
        let text = &answer.expect("it is answered").text;
        assert!(text.contains(expected), "{text}");
    }
}

/// A node reports that it steps down from a term only if it was a candidate or the leader in that
/// term. So it reports this at most once per term. A node that has only asked for PreVotes is
/// neither candidate nor leader.
#[test]
fn only_candidates_and_leaders_step_down() {
    let mut seen = 0;
    for more in ["", "&prevote=off", "&check_quorum=off", "&election_most=170ms", "&nodes=3"] {
        for seed in 0..effort::cases(12) {
            let query = format!(
                "skip=all&seed={seed}{more}&do=350ms.split.C.A,B~700ms.crash.A~1.2s.heal~\
                 1.3s.restart.A"
            );
            let mut stands = BTreeSet::new();
            for (_, who, note) in Observed::new(&query).notes {
                match note {
                    Note::Stands { term, round: Round::Real } => drop(stands.insert((who, term))),
                    Note::SplitVote { term } => drop(stands.remove(&(who, term))),
                    Note::StepsDown { term, .. } => {
                        assert!(stands.remove(&(who, term)), "{more} {seed}: {note}");
                        seen += 1;
                    }
                    _ => {}
                }
            }
        }
    }
    assert!(seen > effort::minimum(20), "{seen}");
}

/// The election workload crashes the first leader. When split votes are frequent, many runs end
/// before a second leader is elected. The measured share of split votes must include those runs
/// too.
#[test]
fn split_votes_are_counted_in_runs_without_a_second_leader() {
    const RUNS: u64 = 1_500;
    for (nodes, delay, range) in [(5, 10, 30), (5, 5, 30), (3, 10, 30)] {
        let query = format!(
            "workload=election&latency=constant&delay={delay}ms&prevote=off&election=150ms\
             &election_most={}ms&nodes={nodes}",
            150 + range
        );
        let expected = split_vote(nodes, nodes - 1, f64::from(delay + 5) / f64::from(range));
        let found = mean::<Raft>(&query, "split_share", effort::cases(RUNS));
        let sigma = (expected * (1.0 - expected) / RUNS as f64).sqrt();
        assert!(
            (found - expected).abs() < effort::tolerance(4.0 * sigma),
            "{query}: {found}, not {expected}"
        );
    }
}

#[test]
fn the_third_chapter_cuts_off_the_leader_of_any_cluster() {
    let nodes = ["3", "4", "6", "7", "8", "9"].map(|it| ("nodes", it));
    let timeouts = ["50ms", "100ms", "400ms", "1.9s"].map(|it| ("election", it));
    for (name, value) in nodes.into_iter().chain(timeouts) {
        let (values, _) = Raft::params().resolve(&[(name.to_string(), value.to_string())]);
        let script = crate::story::chapter_scripts::cut_off_leader(&Raft::new(&values))
            .expect("an adapted script");
        let trace = run::<Raft>(&format!("latency=constant&{name}={value}&{script}"));
        assert_eq!(trace.complaints, [], "{script}");
        for id in ["stuck", "takes-over", "cut", "stops"] {
            assert!(super::has_part(&trace, id), "{id}: {name}={value}&{script}");
        }
    }
}

/// Every text is short enough to fit the page.
#[test]
fn no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<Raft>(text::SETTINGS, 60);
    ALL_RULES.iter().for_each(|rule| lengths.check(rule.line, rule.purpose, 190));
    let links = Raft::TABLES.experiments.iter().map(|experiment| experiment.query);
    for link in links.chain(["", "replication=none", "snapshot=2", "nodes=1", "prevote=off"]) {
        lengths.check_story(&run::<Raft>(link));
    }
    lengths.assert_all_fit();
}

/// For each wrong answer to a story question, the learner can open a run in which that answer is
/// right.
#[test]
fn every_wrong_answer_is_right_in_another_run() {
    testing::check_alternative_answers::<Raft>();
}
