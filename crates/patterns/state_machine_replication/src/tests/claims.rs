//! Tests the pattern's numbered claims, such as claim 4: a minority commits nothing. Each test runs
//! the experiments that demonstrate the claim.

use std::assert_matches;

use super::{Observed, announces, has_part, link, run};
use crate::Raft;
use crate::checks::guarantees::*;
use crate::checks::measures;
use crate::engine::machine::{Action, Quantity, Status};
use crate::engine::message::{Item, Note, Source, Why};
use crate::text::cards::wording as words;
use lesson::Latency;
use lesson::run::Trace;
use lesson::run::trace::{StateInterval, VerdictStatus};
use sim::NodeId;
use testing::{
    assert_holds, assert_no_violations, assert_violated, mean, metric, promised, verdict_status,
};

const E: NodeId = NodeId(4);

fn experiment(id: &str) -> Observed {
    Observed::new(link(id))
}

/// Returns the terms in the log of node `code` at the given time, in milliseconds.
fn log(trace: &Trace, code: &str, ms: u64) -> String {
    let at = trace.event_at(sim::Time(ms * 1_000));
    let card =
        trace.state_queries().card(at, trace.node_by_code(code).expect("a node of this code"));
    let terms = card.cells.iter().filter_map(|cell| cell.group);
    terms.map(|term| term.to_string()).collect::<Vec<_>>().join(" ")
}

/// Returns each server's status line at the end of the run, starting with A.
fn machines(trace: &Trace) -> Vec<String> {
    let cards = trace.state_queries().cards(trace.last());
    let nodes = cards.iter().zip(&trace.cast).filter(|(_, info)| info.kind == "node");
    nodes.map(|(card, _)| card.line.clone()).collect()
}

fn all_shut_down(trace: &Trace) -> bool {
    machines(trace).iter().all(|line| line.starts_with(words::SHUT_DOWN))
}

fn is_shut_down(note: &Note) -> bool {
    matches!(note, Note::Machine { status: Status::ShutDown, .. })
}

/// Matches a reply to request `number` that reports the machine as shut down.
fn replies_shut_down(number: u32) -> impl Fn(&Note) -> bool {
    move |note| {
        matches!(note, Note::Answered { op, view, .. }
            if op.number == number && view.status == Status::ShutDown)
    }
}

fn commits(to: u32) -> impl Fn(&Note) -> bool {
    move |note| matches!(note, Note::Committed { index, .. } if *index == to)
}

/// Whether `note` reports that a retried alert was answered from the session table, which holds
/// each client's last request.
fn is_repeated_alert(note: &Note) -> bool {
    matches!(note, Note::Replies { request, source: Source::Session }
        if request.ask == Action::Alert)
}

#[test]
fn the_default_link_plays_the_scenario() {
    let story = Observed::new("");
    let trace = &story.trace;
    assert_no_violations(trace);
    let asks = |number: u32, ask: Action| {
        move |note: &Note| {
            matches!(note, Note::Asked { op, ask: asked }
            if (op.number, *asked) == (number, ask))
        }
    };
    story.first_time("C", |note| *note == Note::Leads { term: 1 });
    story.first_time("S1", asks(1, Action::Reading(Quantity::Temperature, 71)));
    story.first_time("S1", asks(2, Action::Alert));
    story.first_time(
        "C",
        |note| matches!(note, Note::TakesUp { request, index: 3 } if request.ask == Action::Alert),
    );
    story.first_time("C", commits(3));
    for node in ["A", "B", "C", "D", "E"] {
        story.first_time(node, is_shut_down);
    }
    story.first_time("E", |note| *note == Note::Back { term: 1, entries: 2 });
    story.first_time("DB", |note| {
        matches!(note, Note::Took { number: 1, item: Item::Transition(it) }
            if it.status == Status::ShutDown)
    });
    story.first_time("OP", replies_shut_down(1));
    assert_matches!(verdict_status(trace, STOPPED), VerdictStatus::Reached(_));
    assert_eq!(log(trace, "E", 1_100), "1 1 1 1");
    // The leader crashes, another node takes over with all entries, and a reading is committed.
    let leads = story.all_times(|note| *note == Note::Leads { term: 2 });
    assert_eq!(leads.len(), 1);
    assert!(story.first_time("S1", asks(3, Action::Reading(Quantity::Temperature, 64))) < leads[0]);
    let third = |note: &Note| matches!(note, Note::Answered { op, .. } if op.number == 3);
    assert!(story.first_time("S1", third) > leads[0]);
    assert_eq!(log(trace, "E", 10_000), "1 1 1 1 2 2");
    assert!(["leader-crash", "takes-over", "goes-on"].iter().all(|part| has_part(trace, part)));
    assert!(has_part(trace, "order"));
    let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
    let asked: Vec<_> = occurred.filter_map(|part| part.question.as_ref()).collect();
    let answers: Vec<_> =
        asked.iter().filter_map(|question| question.revealed_answer).map(|it| it.0).collect();
    assert_eq!(answers, [0, 1, 1, 0, 0], "five questions, and how the story answers them");
}

#[test]
fn claim_1_without_replication_nodes_diverge() {
    let trace = run(link("apart"));
    assert_eq!(machines(&trace), [Status::ShutDown, Status::Running].map(words::machine));
    assert!(has_part(&trace, "apart"));
    let bars = trace.state_intervals.iter().filter(|bar| bar.state.words == words::SHUT_DOWN);
    let kept: Vec<&StateInterval> = bars.collect();
    assert_eq!((kept.len(), kept[0].node), (1, trace.node_by_code("A").unwrap()));
    assert!(promised(&trace, STOPPED).is_err());
    // A client that asks both nodes sees two different states, which violates linearizability.
    assert!(announces(&trace, "answered-otherwise"));
    assert!(has_part(&trace, "two-answers"));
    let why = assert_violated(&trace, LINEARIZABLE);
    assert!(why.contains("answered: running after 0 alerts"), "{why}");
}

#[test]
fn claim_2_the_same_order_everywhere() {
    let Observed { trace, notes } = experiment("same-order");
    assert_no_violations(&trace);
    let order = |id: u16| -> Vec<Note> {
        let own_notes = notes.iter().filter(|(_, who, _)| who.0 == id).map(|(.., note)| note);
        own_notes.filter(|note| matches!(note, Note::Applied { .. })).cloned().collect()
    };
    let first = order(0);
    assert_eq!(first.len(), 4, "{first:?}");
    for id in 1..5 {
        assert_eq!(order(id), first, "{id}");
    }
    assert!(all_shut_down(&trace));
}

#[test]
fn claim_3_a_leader_crashes_and_no_alert_is_lost() {
    let crash = experiment("leader-crashes");
    assert_no_violations(&crash.trace);
    assert_eq!(crash.first_time("C", commits(2)), 395_000);
    let leaders = crash.all_times(|note| *note == Note::Leads { term: 2 });
    assert_eq!(leaders.len(), 1);
    assert!(leaders[0] > 396_000 && leaders[0] < 800_000, "{leaders:?}");
    assert!(crash.has(is_repeated_alert));
    assert!(crash.first_time("S1", replies_shut_down(1)) > leaders[0]);
    assert!(all_shut_down(&crash.trace));
}

#[test]
fn claim_4_a_minority_commits_nothing() {
    let split = experiment("minority");
    let trace = &split.trace;
    assert_no_violations(trace);
    assert_eq!(log(trace, "C", 1_000), "1 1 1", "the alert is in its log");
    assert!(split.times("C", commits(3)).iter().all(|at| *at > 1_300_000));
    assert!(
        split.has(|note| { matches!(note, Note::Cut { from: 3, entries } if entries.len() == 1) })
    );
    let (ours, theirs) = (log(trace, "C", 9_000), log(trace, "A", 9_000));
    assert_eq!(ours, theirs);
    assert!(ours.starts_with("1 1 2 2"), "{ours}");
    assert!(split.first_time("S1", replies_shut_down(2)) > 1_300_000);
}

#[test]
fn claim_5_a_restarted_node_replays_and_catches_up() {
    let back = experiment("catches-up");
    assert_no_violations(&back.trace);
    assert!(has_part(&back.trace, "caught-up"));
    let second = |note: &Note| matches!(note, Note::Applied { index: 2, .. });
    assert_eq!(back.times("E", second).len(), 2, "before the crash and again");
}

/// Returns the names and values of the inspector rows of node `code` at the given time, in
/// milliseconds.
fn rows(trace: &Trace, code: &str, ms: u64) -> Vec<(String, String)> {
    let at = trace.event_at(sim::Time(ms * 1_000));
    let card =
        trace.state_queries().card(at, trace.node_by_code(code).expect("a node of this code"));
    card.rows.into_iter().map(|row| (row.name, row.value)).collect()
}

#[test]
fn a_crashed_node_shows_only_its_disk() {
    let query = "latency=constant&skip=all&do=320ms.reading.S1.temperature.71~400ms.crash.E";
    let row = |name: &str, value: &str| (name.to_string(), value.to_string());
    let (term, vote) = (row(words::TERM, "1"), row(words::VOTE, "Node C"));
    let (gone, log) = (row(words::MEMORY, words::GONE), |value: &str| row(words::LOG, value));
    let left = [term.clone(), vote.clone(), log("2 entries, the last of term 1"), gone.clone()];
    assert_eq!(rows(&run(query), "E", 450), left);
    let damaged = run(&format!("{query}~390ms.damage.E"));
    assert_eq!(rows(&damaged, "E", 450), [term, vote, log(words::DAMAGED), gone.clone()]);
    let sensor = run(&format!("{query}~410ms.alert.S1~415ms.crash.S1"));
    assert_eq!(rows(&sensor, "S1", 450), [row(words::LAST_REQUEST, "#2"), gone]);
}

#[test]
fn claim_6_a_lagging_follower_gets_a_snapshot() {
    let far = experiment("snapshot");
    assert_no_violations(&far.trace);
    let installs = |note: &Note| matches!(note, Note::Installed { .. });
    assert!(far.first_time("E", installs) > 800_000);
    assert_eq!(far.times("A", installs), [0_u64; 0]);
    assert_eq!(log(&far.trace, "E", 9_000), log(&far.trace, "A", 9_000));
}

#[test]
fn claim_7_a_lost_log_needs_manual_repair() {
    let lost = experiment("lost-log");
    assert_no_violations(&lost.trace);
    let back = lost.first_time("E", |note| matches!(note, Note::Unreadable { .. }));
    assert_eq!(back, 500_000);
    let event = Note::Took { number: 1, item: Item::Unreadable(E) };
    assert!(lost.first_time("OP", |note| *note == event) > back);
    let repaired = lost.first_time("E", |note| matches!(note, Note::Repaired { .. }));
    assert_eq!(repaired, 1_000_000);
    let works = |note: &Note| {
        matches!(note, Note::Applied { .. } | Note::Votes { .. } | Note::Logged { .. })
    };
    let worked = lost.times("E", works);
    assert!(worked.iter().all(|at| *at < back || *at > repaired), "it takes no part");
    assert!(lost.first_time("E", |note| matches!(note, Note::Restored { .. })) > repaired);
    assert!(all_shut_down(&lost.trace));
}

#[test]
fn claim_8_a_duplicate_request_is_applied_once() {
    let again = experiment("answer-lost");
    assert!(again.has(is_repeated_alert));
    let twice = experiment("alert-twice");
    assert!(announces(&twice.trace, "has-request"));
    for trace in [again.trace, twice.trace] {
        assert_no_violations(&trace);
        assert_holds(&trace, ONCE);
        let card = trace.state_queries().card(trace.last(), trace.node_by_code("A").unwrap());
        let alerts = card.rows.iter().find(|row| row.name == words::ALERTS).expect("a row");
        assert_eq!(alerts.value, "1");
    }
}

/// Measures the share of runs whose first election ends in a split vote. As Ongaro's formula
/// predicts, it is high for a narrow range of election timeouts and low for a wide one.
#[test]
fn claim_9_narrow_ranges_split_the_vote() {
    assert!(has_part(&run(link("narrow")), "no-winner"));
    let query = "workload=election&prevote=off&check_quorum=off&latency=constant";
    let share = |most: u64| {
        mean::<Raft>(&format!("{query}&election_most={most}ms&nodes=5"), "split_share", 150)
    };
    let (narrow, wide) = (share(175), share(600));
    assert!(narrow > 0.4 && wide < 0.1, "{narrow} {wide}");
}

#[test]
fn claim_10_a_rejoining_node_disrupts_without_prevote() {
    let without = experiment("no-prevote");
    assert!(has_part(&without.trace, "deposed"));
    assert!(without.has(|note| *note == Note::StepsDown { term: 1, why: Why::HigherTerm }));
    let with = experiment("prevote");
    let downs = with.times("C", |note| matches!(note, Note::StepsDown { .. }));
    assert!(downs.into_iter().all(|at| at < 248_000), "the leader does not");
    assert!(!with.has(|note| *note == Note::Leads { term: 2 }));
    assert_no_violations(&with.trace);
}

/// Checks that the story narrates the runs that reproduce Figures 7 and 8 of the Raft paper.
/// `paper.rs` checks their events.
#[test]
fn figures_7_and_8_are_narrated() {
    for (id, parts) in [
        ("figure-7", &["lacks", "cut"][..]),
        ("figure-8", &["old-term", "cut"]),
        ("figure-8-own", &["old-term"]),
    ] {
        let trace = run(link(id));
        assert_no_violations(&trace);
        for part in parts {
            assert!(has_part(&trace, part), "{id}: {part}");
        }
    }
}

#[test]
fn claim_11_every_mistake_breaks_a_guarantee() {
    for (id, guarantee) in [
        ("vote-on-disk", ONE_LEADER),
        ("vote-on-disk", ONE_VOTE),
        ("own-term", COMPLETE),
        ("own-term", SAME),
        ("compare-logs", COMPLETE),
        ("disk-first", DURABLE),
        ("cut-on-conflict", DURABLE),
        ("committed-only", IN_ORDER),
        ("committed-only", LINEARIZABLE),
        ("apply-once", ONCE),
        ("ask-before-read", LINEARIZABLE),
    ] {
        let trace = run(link(id));
        assert_violated(&trace, guarantee);
        assert!(promised(&trace, guarantee).is_ok(), "{id}: a rule was broken, not a bound");
        assert!(has_part(&trace, "broken-rule"), "{id}");
    }
}

/// A commit takes one round trip to a majority and one fsync. With constant message delays, that
/// time is independent of the cluster size. With variable delays, it grows with the cluster size.
#[test]
fn claim_12_consensus_costs_a_round_trip_and_a_write() {
    for id in ["cost", "cost-nine"] {
        let trace = run(link(id));
        assert_no_violations(&trace);
        let commit = metric(&trace, "commit_ms").expect("entries were committed");
        assert!((20.9..=21.1).contains(&commit), "{id}: {commit}");
    }
    assert_eq!(measures::quorum_round_trip(5, Latency::Constant), 2.0);
    let differing = |nodes: u32| measures::quorum_round_trip(nodes, Latency::Exponential);
    assert!(differing(9) > differing(3), "{} {}", differing(9), differing(3));
}

#[test]
fn claim_13_progress_requires_a_majority() {
    let crashes = experiment("majority");
    assert_no_violations(&crashes.trace);
    assert!(crashes.first_time("S1", replies_shut_down(2)) < 600_000, "three of five");
    assert!(crashes.has(|note| *note == Note::StepsDown { term: 1, why: Why::NoQuorum }));
    let works = |note: &Note| matches!(note, Note::Committed { .. } | Note::Leads { .. });
    let worked = crashes.all_times(works);
    assert!(!worked.iter().any(|at| (610_000..1_600_000).contains(at)), "two of five");
    let third = |note: &Note| matches!(note, Note::Answered { op, .. } if op.number == 3);
    assert!(crashes.first_time("S1", third) > 1_600_000, "three of five again");
}

#[test]
fn claim_14_subscribers_get_what_is_committed_in_order() {
    let down = experiment("subscribers");
    assert_no_violations(&down.trace);
    let taken = |code: &str| -> Vec<(u32, Item)> {
        let who = down.trace.node_by_code(code).unwrap();
        let own_notes = down.notes.iter().filter(|(_, by, _)| *by == who);
        own_notes
            .filter_map(|(.., note)| match note {
                Note::Took { number, item } => Some((*number, *item)),
                _ => None,
            })
            .collect()
    };
    let database = taken("DB");
    assert!(database.iter().map(|(number, _)| *number).eq(1..=4), "{database:?}");
    let second = |note: &Note| matches!(note, Note::Took { number: 2, .. });
    assert!(down.first_time("DB", second) > 900_000, "it was down");
    assert_eq!(taken("OP"), database[..3], "until it had enough");
}

/// Returns the text of a story part, and the right answer to its question.
fn told<'t>(trace: &'t Trace, id: &str) -> (&'t str, Option<&'static str>) {
    let part = trace.parts.iter().find(|part| part.name == id).expect(id);
    (&part.text, part.question.as_ref().and_then(|it| Some(it.options[it.revealed_answer?.0])))
}

#[test]
fn claim_19_a_false_alert_shuts_the_machine_down() {
    let faulty = experiment("false-alert");
    assert_no_violations(&faulty.trace);
    let shutdowns = faulty.all_times(is_shut_down);
    assert!(shutdowns.len() == 5 && shutdowns.iter().all(|at| *at <= 455_000), "{shutdowns:?}");
    assert!(faulty.has(|note| {
        matches!(note, Note::Answered { ask: Action::Read, view, .. }
            if view.status == Status::ShutDown && view.reading(Quantity::Temperature) == 20)
    }));
    assert_eq!(told(&faulty.trace, "contradicted").1, Some("It shuts the machine down"));
    assert!(told(&faulty.trace, "ending").0.contains("may be false"));
    for query in ["", link("same-order"), &link("false-alert").replace("S2", "S1")] {
        assert!(!has_part(&run(query), "contradicted"), "{query}");
    }
}

#[test]
fn claim_19_an_alert_that_reaches_no_node_changes_nothing() {
    let cut_off = experiment("unheard-alert");
    assert_no_violations(&cut_off.trace);
    assert!(!announces(&cut_off.trace, "takes-request") && !cut_off.has(is_shut_down));
    assert!(cut_off.has(|note| {
        matches!(note, Note::Answered { ask: Action::Read, view, .. }
            if view.status == Status::Running)
    }));
    assert_eq!(told(&cut_off.trace, "unheard").1, Some("It is running"));
    assert!(told(&cut_off.trace, "ending").0.contains("no node can act"));
    let healed = run(&format!(
        "{}~750ms.heal~1.5s.read.OP",
        link("unheard-alert").replace("~800ms.read.OP", "")
    ));
    assert_eq!(told(&healed, "unheard").1, Some("It is shut down"));
    assert!(!told(&healed, "ending").0.contains("no node can act"));
}

#[test]
fn two_removals_in_one_step_are_both_told() {
    let played = experiment("two-removed");
    assert!(told(&played.trace, "removed").0.contains("removes Node B and Node C"));
}

#[test]
fn a_vote_that_is_never_saved_is_not_called_safe() {
    let played = experiment("vote-on-disk");
    assert!(told(&played.trace, "crash").0.contains("but not its vote"));
}
