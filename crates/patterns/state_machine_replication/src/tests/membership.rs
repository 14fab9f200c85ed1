//! Tests of membership changes: on one server in isolation, in the examples from chapter 4 of
//! Ongaro's thesis on Raft, and in random runs that add and remove voters during faults.

use super::harness::TestNode;
use super::{Observed, announces, has_part, link, raft, run};
use crate::Raft;
use crate::checks::guarantees::{COMPLETE, COPIED, NOT_DEPOSED, SAME};
use crate::engine::algorithm::RULES;
use crate::engine::log::{Entry, Payload, Position};
use crate::engine::machine::Action;
use crate::engine::message::{ChangeStatus, Command, Message, Note, Why};
use crate::engine::message::{Snapshot, Timer};
use crate::engine::voters::{Change, Voters};
use lesson::link::Link;
use lesson::run::limits::limits;
use lesson::{CheckResult, Lesson, Tone};
use sim::random::StreamPurpose;
use sim::simulation::SameTimePriority;
use sim::{
    Fault, GuaranteeCheck, Input, Intervention, NodeId, Protocol, Random, Simulation, Span, Time,
    When,
};
use std::rc::Rc;
use testing::{assert_holds, assert_no_violations, assert_violated, promised};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);

/// A, B and C are voters, and D is on standby.
const BASE_QUERY: &str = "nodes=4&standby=1&sensors=1&force=off&snapshot=off&prevote=off&\
                    check_quorum=off&workload=idle";

fn accepted(matched: u32) -> Message {
    Message::Accepted { term: 2, matched, round: 0 }
}

fn change_command(change: Change) -> Input<Raft> {
    Input::Command(Command::Reconfigure(change))
}

fn change_statuses(node: &TestNode) -> Vec<ChangeStatus> {
    let notes = node.effects.iter().filter_map(|effect| match effect {
        sim::Effect::Note(Note::Reconfigures { course: status, .. }) => Some(*status),
        _ => None,
    });
    notes.collect()
}

/// Returns Node A as leader of term 2, with its first entry committed.
fn leader() -> TestNode {
    let mut node = TestNode::leader(BASE_QUERY, 2, &[]);
    node.receive(B, accepted(1));
    assert_eq!(node.server().commit, 1);
    node
}

fn voters(node: &TestNode) -> Voters {
    raft(BASE_QUERY).voters(node.server())
}

#[test]
fn a_learner_catches_up_and_then_counts_toward_its_own_entry() {
    let mut node = leader();
    node.step(change_command(Change::Add(D)));
    assert_eq!(change_statuses(&node), [ChangeStatus::CopiesFirst]);
    assert_eq!(node.sent_to(D).len(), 1, "it is sent the log");
    assert_eq!(voters(&node), Voters::first(3));
    node.receive(D, accepted(1));
    assert_eq!(voters(&node), Voters::first(4), "the set counts as soon as it is in the log");
    node.receive(B, accepted(2));
    assert_eq!(node.server().commit, 1, "two of four");
    node.receive(D, accepted(2));
    assert_eq!(node.server().commit, 2, "three of four, D among them");
}

#[test]
fn a_leader_that_removes_itself_does_not_count_itself_and_leaves() {
    let mut node = leader();
    node.step(change_command(Change::Remove(A)));
    node.receive(B, accepted(2));
    assert!(node.server().lead().is_some());
    assert_eq!(node.server().commit, 1, "one of B and C");
    node.receive(C, accepted(2));
    assert_eq!(node.server().commit, 2);
    assert!(node.server().lead().is_none());
    // The node knows that it is not a voter, so it does not campaign.
    node.step(Input::Timer(Timer::Election));
    assert_eq!((node.sent(), node.server().term), (Vec::new(), 2));
}

#[test]
fn a_membership_change_waits_for_earlier_commits() {
    let mut node = TestNode::leader(BASE_QUERY, 2, &[]);
    node.step(change_command(Change::Remove(C)));
    assert_eq!(change_statuses(&node), [ChangeStatus::AfterOwnCommit]);
    assert_eq!(voters(&node), Voters::first(3));
    node.receive(B, accepted(1));
    let two = Voters::first(2);
    assert_eq!(voters(&node), two);
    node.step(change_command(Change::Remove(B)));
    assert_eq!(change_statuses(&node), [ChangeStatus::AfterLastChange]);
    assert_eq!(voters(&node), two);
    node.receive(B, accepted(2));
    assert_eq!(voters(&node), Voters::first(1));
    assert_eq!(node.server().commit, 3, "alone it commits at once");
    node.step(change_command(Change::Remove(A)));
    assert_eq!(change_statuses(&node), [ChangeStatus::LastVoter]);
    node.step(change_command(Change::Add(A)));
    assert_eq!(change_statuses(&node), [ChangeStatus::NotNeeded]);
}

#[test]
fn a_follower_forwards_a_membership_change() {
    let mut node = TestNode::new(BASE_QUERY, 2, &[]);
    node.step(change_command(Change::Add(D)));
    assert_eq!((change_statuses(&node), node.sent()), (vec![ChangeStatus::NoLeader], vec![]));
    let prev = Position::default();
    node.receive(C, Message::Append { term: 2, prev, entries: vec![], commit: 0, round: 1 });
    node.step(change_command(Change::Add(D)));
    assert_eq!(change_statuses(&node), [ChangeStatus::PassedOn(C)]);
    assert_eq!(node.sent_to(C), [Message::Reconfigure { change: Change::Add(D) }]);
}

/// Returns a configuration entry for each `Some` and a no-op for each `None`.
fn entries(term: u32, sets: &[Option<Voters>]) -> Vec<Entry> {
    let payload = |set: &Option<Voters>| set.map_or(Payload::Noop, Payload::Voters);
    sets.iter().map(|set| Entry { term, what: payload(set) }).collect()
}

#[test]
fn a_configuration_applies_until_its_entry_is_truncated() {
    let (three, four) = (Voters::first(3), Voters::first(4));
    let mut node = TestNode::with_state(D, BASE_QUERY, (1, None), &[]);
    assert!(!node.armed(Timer::Election), "a standby node has no election timer");
    let append = |term, index, entries| {
        let prev = Position::new(if index == 0 { 0 } else { 1 }, index);
        Message::Append { term, prev, entries, commit: 0, round: 1 }
    };
    node.receive(A, append(1, 0, entries(1, &[None, Some(four), None])));
    assert_eq!(voters(&node), four);
    assert!(node.armed(Timer::Election), "it votes");
    node.receive(B, append(2, 1, entries(2, &[None])));
    assert_eq!(voters(&node), three);
    // The snapshot's configuration applies when the log has none.
    let mut machine = crate::engine::machine::Machine::default();
    machine.voters.0 = Some(four);
    let snapshot = Rc::new(Snapshot { last: Position::new(2, 9), machine });
    node.receive(B, Message::Install { term: 2, snapshot, round: 2 });
    assert_eq!(voters(&node), four);
}

#[test]
fn a_crashed_node_is_replaced() {
    let Observed { trace, notes } = Observed::new(link("replace"));
    assert_no_violations(&trace);
    assert!(
        has_part(&trace, "copies") && has_part(&trace, "voters") && has_part(&trace, "removed")
    );
    let sets = notes.iter().filter_map(|(_, who, note)| match note {
        Note::Counts { voters } if *who == C => Some(*voters),
        _ => None,
    });
    let four = Voters::first(4);
    assert!(sets.eq([four, four.after(Change::Remove(B))]));
    let answered =
        |note: &&(Time, NodeId, Note)| matches!(note.2, Note::Answered { ask: Action::Alert, .. });
    assert_eq!(notes.iter().filter(answered).count(), 1);
}

#[test]
fn a_leader_leaves() {
    let leaves = Observed::new(link("leaves"));
    assert_no_violations(&leaves.trace);
    let down =
        leaves.first_time("C", |note| *note == Note::StepsDown { term: 1, why: Why::Removed });
    let leads = leaves.all_times(|note| matches!(note, Note::Leads { .. }));
    assert!(leads.len() == 2 && leads[1] > down, "{leads:?}");
    assert_eq!(leaves.times("C", |note| matches!(note, Note::Stands { .. })).len(), 2);
}

#[test]
fn a_removed_node_disturbs_only_without_prevote_and_check_quorum() {
    let leaders_and_trace = |id: &str| {
        let played = Observed::new(link(id));
        (played.all_times(|note| matches!(note, Note::Leads { .. })).len(), played.trace)
    };
    let (leaders, trace) = leaders_and_trace("disturbs");
    assert!(leaders > 1 && has_part(&trace, "deposed"), "{leaders}");
    // `NOT_DEPOSED` must be reported as violated when the leader (Node C) first steps down, even
    // though two of its followers saw the higher term before it did.
    let first = trace
        .records
        .iter()
        .find(|it| it.notes.iter().any(|it| it.fact_id == "steps-down" && it.node == C));
    let broken = first.expect("a leader that steps down").violated_guarantees.iter();
    assert!(broken.map(|at| trace.verdicts[*at as usize].name).eq([NOT_DEPOSED]));
    let (leaders, trace) = leaders_and_trace("undisturbed");
    assert_eq!(leaders, 1);
    assert_no_violations(&trace);
    assert_holds(&trace, NOT_DEPOSED);
    assert!(announces(&trace, "rejects-vote"), "it asks");
}

/// Returns the longest time between two replies, in milliseconds.
fn longest_wait(query: &str) -> u64 {
    let times = Observed::new(query).all_times(|note| matches!(note, Note::Answered { .. }));
    times.windows(2).map(|pair| (pair[1] - pair[0]) / 1_000).max().expect("two answers")
}

#[test]
fn a_voter_with_an_empty_log_stalls_the_cluster() {
    let query = link("gap");
    let [with, without] = [query.replace("&off=copy-first", ""), query.to_string()];
    assert_violated(&run(&without), COPIED);
    assert_holds(&run(&with), COPIED);
    let (with, without) = (longest_wait(&with), longest_wait(&without));
    println!("{with} ms with the rule, {without} ms without");
    assert!(without > 4 * with, "{with} {without}");
}

#[test]
fn two_changes_at_once_have_disjoint_majorities() {
    for (id, line) in
        [("disjoint", "one-change"), ("two-removed", "one-change"), ("two-changes", "commit-first")]
    {
        let trace = run(link(id));
        assert_violated(&trace, COMPLETE);
        assert!(promised(&trace, COMPLETE).is_ok() && has_part(&trace, "broken-rule"), "{id}");
        let kept = run(&link(id).replace(&format!("&off={line}"), ""));
        assert_no_violations(&kept);
    }
    assert_violated(&run(link("disjoint")), SAME);
}

/// Each row pairs a rule with an experiment. With the rule switched off, the model checker finds a
/// shortest counterexample, which must be the same run as the experiment.
#[test]
fn the_shortest_runs_are_experiments() {
    let mut mismatches = Vec::new();
    for (line, id) in [
        ("one-change", "two-removed"),
        ("commit-first", "two-changes"),
        ("copy-first", "added-at-once"),
        ("ask-first", "removed-stands"),
    ] {
        let rule = RULES.iter().find(|rule| rule.line == line).expect("a rule of this name");
        let checked = crate::tests::lesson().check(&rule.check.expect("a check")).advance(u32::MAX);
        let Some(CheckResult::Broken(shown)) = checked.found else {
            panic!("{line} breaks nothing")
        };
        let (found, _) = shown.run.expect("a run that goes this way");
        let shown = Link::parse(&format!("{}?{}", Raft::about().name, link(id)));
        if !found.same_run(&shown) {
            mismatches.push(format!("{id}: {found}"));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn the_removed_node_deposes_the_leader_in_the_shortest_run() {
    let played = Observed::new(link("removed-stands"));
    assert_violated(&played.trace, NOT_DEPOSED);
    let removed = played.first_time("A", |note| matches!(note, Note::Committed { index: 2, .. }));
    let stands = played.first_time("C", |note| matches!(note, Note::Stands { .. }));
    let down =
        played.first_time("A", |note| *note == Note::StepsDown { term: 1, why: Why::HigherTerm });
    assert!(removed < stands && stands < down, "{removed} {stands} {down}");
    assert_eq!(down / 1_000, 476);
    assert_holds(&run(&link("removed-stands").replace("&check_quorum=off", "")), NOT_DEPOSED);
}

#[test]
fn an_entry_that_changes_the_voters_stands_out_in_the_log() {
    let trace = run(link("leaves"));
    let cells = trace.state_queries().card(trace.last(), C).cells;
    let marked = cells.iter().filter(|cell| cell.tone != Tone::Plain);
    assert_eq!(marked.map(|cell| cell.label.as_str()).collect::<Vec<&str>>(), ["2"]);
}

/// The random source of one run.
struct Rng(Random);

impl Rng {
    fn below(&mut self, sides: u32) -> u32 {
        self.0.roll(sides)
    }

    fn pick<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.below(of.len() as u32) as usize]
    }
}

fn random_settings(rng: &mut Rng) -> String {
    let nodes = 2 + rng.below(5);
    let election = 50 + rng.below(100);
    format!(
        "nodes={nodes}&standby={}&sensors=1&election={election}ms&election_most={}ms&force={}&\
         snapshot={}&batch={}&prevote={}&check_quorum={}&latency={}&delay={}ms",
        rng.below(nodes),
        election + rng.pick(&[10, 50, 150]),
        rng.pick(&["off", "2ms", "15ms"]),
        rng.pick(&["off", "1", "3"]),
        1 + rng.below(4),
        rng.pick(&["on", "off"]),
        rng.pick(&["on", "off"]),
        rng.pick(&["constant", "uniform", "exponential"]),
        1 + rng.below(12),
    )
}

/// Draws a random intervention, most often a membership change.
fn random_intervention(raft: &Raft, rng: &mut Rng) -> Intervention<Raft> {
    let mut node = || NodeId(rng.below(u32::from(raft.nodes)) as u16);
    let (at, other) = (node(), node());
    let change = |change| Intervention::Command(at, Command::Reconfigure(change));
    match rng.below(20) {
        0..=3 => change(Change::Add(other)),
        4..=7 => change(Change::Remove(other)),
        8 | 9 => Intervention::Command(raft.sensor(1), Command::Ask(Action::Alert)),
        10 => Intervention::Command(raft.operators(), Command::Ask(Action::Read)),
        11 | 12 => Intervention::Fault(Fault::Crash(at)),
        13..=15 => Intervention::Fault(Fault::Restart(at)),
        16 => Intervention::Fault(Fault::CrashAfter(at, rng.below(3))),
        17 => Intervention::Fault(Fault::Cut(vec![(at, other)])),
        18 => {
            let rest = raft.others(at).flat_map(|to| [(at, to), (to, at)]);
            Intervention::Fault(Fault::Cut(rest.collect()))
        }
        _ => Intervention::Fault(Fault::Heal),
    }
}

/// Plays the random run with seed `number`. `off` is the id of a rule to disable, or "none".
/// Returns the number of committed membership changes, or the first violation.
fn play(number: u64, off: &str) -> Result<usize, String> {
    let mut rng = Rng(Random::Seeded(Random::stream(number, StreamPurpose::Test, [4, 0, 0])));
    let query = format!("{}&off={off}", random_settings(&mut rng));
    let raft = raft(&query);
    let mut network = raft.network();
    network.loss_ppm = rng.pick(&[0, 0, 20_000, 200_000]);
    network.duplication_ppm = rng.pick(&[0, 0, 50_000, 300_000]);
    let mut simulation = Simulation::new(&raft, network, number, limits(Span::ms(1_000)));
    for at in 0..10 + rng.below(25) {
        let time = Time(u64::from(100 + rng.below(2_400)) * 1_000);
        simulation.schedule_intervention(
            (time, SameTimePriority::User),
            random_intervention(&raft, &mut rng),
            at,
            None,
        );
    }
    let is_checked = |one: &GuaranteeCheck<Raft>| {
        one.when == When::Always && (one.check_promised)(&raft).is_ok()
    };
    let guarantee_checks: Vec<_> = raft.guarantee_checks().into_iter().filter(is_checked).collect();
    while let Ok(step) = simulation.step() {
        let world = simulation.world();
        for guarantee in &guarantee_checks {
            if let Err(why) = (guarantee.holds)(&raft, world)
                && raft.broken_assumption(world, guarantee.name).is_none()
            {
                let (name, at) = (guarantee.name, step.time);
                return Err(format!("run {number} at {at}: {name}: {why}\n{query}"));
            }
        }
    }
    let committed = simulation.world().history().committed().iter();
    Ok(committed.filter(|entry| matches!(entry.what, Payload::Voters(_))).count())
}

#[test]
fn no_guarantee_breaks_under_random_membership_changes() {
    let (mut changes, mut busy) = (0, 0);
    for number in 0..effort::cases(2_000) {
        let committed = play(number, "none").unwrap_or_else(|why| panic!("{why}"));
        changes += committed;
        busy += u32::from(committed > 2);
    }
    println!("{changes} changes, {busy} runs with more than two");
    assert!(
        changes > effort::minimum(1_200) && busy > effort::minimum(100),
        "{changes} changes, {busy} busy runs"
    );
}

/// The random runs find a violation when a rule is disabled, which shows that the previous test can
/// fail.
#[test]
fn a_missing_rule_breaks_something_in_random_runs() {
    let found = (0..2_000).find_map(|number| play(number, "compare-logs").err());
    assert!(found.is_some(), "nothing breaks");
}

#[test]
fn the_stage_says_which_nodes_are_not_among_the_voters() {
    let trace = run(link("replace"));
    let badge = |event: u32, id: NodeId| trace.state_queries().card(event, id).badge;
    assert_eq!([badge(0, A), badge(0, D)], ["term 0", "standby"]);
    assert!((0..trace.last()).any(|event| badge(event, D) == "joining"));
    assert_eq!(badge(trace.last(), D), badge(trace.last(), A));
}
