//! Who votes, and how that changes: single nodes, the examples of chapter 4 of Ongaro's thesis, and
//! random runs in which voters come and go while everything fails that can.

use super::alone::Alone;
use super::{Played, announces, link, raft, run, told};
use crate::lesson::lesson::limits;
use crate::lesson::{AnyLesson, Entry as Listed, Found, Lesson, Tone};
use crate::link::Link;
use crate::patterns::state_machine_replication::Raft;
use crate::patterns::state_machine_replication::algorithm::RULES;
use crate::patterns::state_machine_replication::guarantees::{COMPLETE, COPIED, NOT_DEPOSED, SAME};
use crate::patterns::state_machine_replication::log::{Entry, Position, What};
use crate::patterns::state_machine_replication::machine::Ask;
use crate::patterns::state_machine_replication::message::{Command, Course, Message, Note, Why};
use crate::patterns::state_machine_replication::message::{Snapshot, Timer};
use crate::patterns::state_machine_replication::voters::{Change, Voters};
use crate::patterns::testing::{breaks, holds, keeps_its_promises, promised};
use crate::sim::random::Tag;
use crate::sim::simulation::Priority;
use crate::sim::{
    Fault, Input, Intervention, NodeId, Property, Protocol, Random, Simulation, Span, Time, When,
};
use std::rc::Rc;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);

/// A, B and C vote, and D stands by.
const CALM: &str = "nodes=4&standby=1&sensors=1&force=off&snapshot=off&prevote=off&\
                    check_quorum=off&workload=idle";

fn accepted(matched: u32) -> Message {
    Message::Accepted { term: 2, matched, round: 0 }
}

fn asked(change: Change) -> Input<Raft> {
    Input::Command(Command::Reconfigure(change))
}

fn courses(alone: &Alone) -> Vec<Course> {
    let notes = alone.effects.iter().filter_map(|effect| match effect {
        crate::sim::Effect::Note(Note::Reconfigures { course, .. }) => Some(*course),
        _ => None,
    });
    notes.collect()
}

/// Node A leads term 2, and its first entry is committed.
fn leader() -> Alone {
    let mut alone = Alone::leader(CALM, 2, &[]);
    alone.hear(B, accepted(1));
    assert_eq!(alone.server().commit, 1);
    alone
}

fn voters(alone: &Alone) -> Voters {
    raft(CALM).voters(alone.server())
}

#[test]
fn a_node_copies_the_log_before_it_votes_and_votes_for_its_own_entry() {
    let mut alone = leader();
    alone.step(asked(Change::Add(D)));
    assert_eq!(courses(&alone), [Course::CopiesFirst]);
    assert_eq!(alone.said(D).len(), 1, "it is sent the log");
    assert_eq!(voters(&alone), Voters::first(3));
    alone.hear(D, accepted(1));
    assert_eq!(voters(&alone), Voters::first(4), "the set counts as soon as it is in the log");
    alone.hear(B, accepted(2));
    assert_eq!(alone.server().commit, 1, "two of four");
    alone.hear(D, accepted(2));
    assert_eq!(alone.server().commit, 2, "three of four, D among them");
}

#[test]
fn a_leader_that_removes_itself_does_not_count_itself_and_leaves() {
    let mut alone = leader();
    alone.step(asked(Change::Remove(A)));
    alone.hear(B, accepted(2));
    assert!(alone.server().lead().is_some());
    assert_eq!(alone.server().commit, 1, "one of B and C");
    alone.hear(C, accepted(2));
    assert_eq!(alone.server().commit, 2);
    assert!(alone.server().lead().is_none());
    // It knows that it does not vote, so it stands for nothing.
    alone.step(Input::Timer(Timer::Election));
    assert_eq!((alone.sent(), alone.server().term), (Vec::new(), 2));
}

#[test]
fn a_leader_waits_before_it_changes_who_votes() {
    let mut alone = Alone::leader(CALM, 2, &[]);
    alone.step(asked(Change::Remove(C)));
    assert_eq!(courses(&alone), [Course::AfterOwnCommit]);
    assert_eq!(voters(&alone), Voters::first(3));
    alone.hear(B, accepted(1));
    let two = Voters::first(2);
    assert_eq!(voters(&alone), two);
    alone.step(asked(Change::Remove(B)));
    assert_eq!(courses(&alone), [Course::AfterLastChange]);
    assert_eq!(voters(&alone), two);
    alone.hear(B, accepted(2));
    assert_eq!(voters(&alone), Voters::first(1));
    assert_eq!(alone.server().commit, 3, "alone it commits at once");
    alone.step(asked(Change::Remove(A)));
    assert_eq!(courses(&alone), [Course::LastVoter]);
    alone.step(asked(Change::Add(A)));
    assert_eq!(courses(&alone), [Course::NotNeeded]);
}

#[test]
fn who_does_not_lead_passes_a_change_on() {
    let mut alone = Alone::new(CALM, 2, &[]);
    alone.step(asked(Change::Add(D)));
    assert_eq!((courses(&alone), alone.sent()), (vec![Course::NoLeader], vec![]));
    let prev = Position::default();
    alone.hear(C, Message::Append { term: 2, prev, entries: vec![], commit: 0, round: 1 });
    alone.step(asked(Change::Add(D)));
    assert_eq!(courses(&alone), [Course::PassedOn(C)]);
    assert_eq!(alone.said(C), [Message::Reconfigure { change: Change::Add(D) }]);
}

/// Entries that say nothing, and where there is a set, that.
fn entries(term: u32, sets: &[Option<Voters>]) -> Vec<Entry> {
    let what = |set: &Option<Voters>| set.map_or(What::Noop, What::Voters);
    sets.iter().map(|set| Entry { term, what: what(set) }).collect()
}

#[test]
fn a_set_counts_until_its_entry_is_cut_off() {
    let (three, four) = (Voters::first(3), Voters::first(4));
    let mut alone = Alone::seated(D, CALM, (1, None), &[]);
    assert!(!alone.armed(Timer::Election), "who stands by waits for no leader");
    let append = |term, index, entries| {
        let prev = Position::new(if index == 0 { 0 } else { 1 }, index);
        Message::Append { term, prev, entries, commit: 0, round: 1 }
    };
    alone.hear(A, append(1, 0, entries(1, &[None, Some(four), None])));
    assert_eq!(voters(&alone), four);
    assert!(alone.armed(Timer::Election), "it votes");
    alone.hear(B, append(2, 1, entries(2, &[None])));
    assert_eq!(voters(&alone), three);
    // What a snapshot says counts where the log says nothing.
    let mut machine = crate::patterns::state_machine_replication::machine::Machine::default();
    machine.voters.0 = Some(four);
    let snapshot = Rc::new(Snapshot { last: Position::new(2, 9), machine });
    alone.hear(B, Message::Install { term: 2, snapshot, round: 2 });
    assert_eq!(voters(&alone), four);
}

#[test]
fn a_crashed_node_is_replaced() {
    let Played { trace, notes } = Played::new(link("replace"));
    keeps_its_promises(&trace);
    assert!(told(&trace, "copies") && told(&trace, "voters") && told(&trace, "removed"));
    let sets = notes.iter().filter_map(|(_, who, note)| match note {
        Note::Counts { voters } if *who == C => Some(*voters),
        _ => None,
    });
    let four = Voters::first(4);
    assert!(sets.eq([four, four.after(Change::Remove(B))]));
    let answered =
        |note: &&(Time, NodeId, Note)| matches!(note.2, Note::Answered { ask: Ask::Alert, .. });
    assert_eq!(notes.iter().filter(answered).count(), 1);
}

#[test]
fn a_leader_leaves() {
    let leaves = Played::new(link("leaves"));
    keeps_its_promises(&leaves.trace);
    let down = leaves.time("C", |note| *note == Note::StepsDown { term: 1, why: Why::Removed });
    let leads = leaves.all(|note| matches!(note, Note::Leads { .. }));
    assert!(leads.len() == 2 && leads[1] > down, "{leads:?}");
    assert_eq!(leaves.times("C", |note| matches!(note, Note::Stands { .. })).len(), 2);
}

#[test]
fn a_removed_node_disturbs_only_without_prevote_and_check_quorum() {
    let later = |id: &str| {
        let played = Played::new(link(id));
        (played.all(|note| matches!(note, Note::Leads { .. })).len(), played.trace)
    };
    let (leaders, trace) = later("disturbs");
    assert!(leaders > 1 && told(&trace, "deposed"), "{leaders}");
    // The first time, two followers hear of the later term before their leader does.
    let first = trace
        .records
        .iter()
        .find(|it| it.notes.iter().any(|it| it.fact == "steps-down" && it.node == C));
    let broken = first.expect("a leader that steps down").breaks.iter();
    assert!(broken.map(|at| trace.verdicts[*at as usize].name).eq([NOT_DEPOSED]));
    let (leaders, trace) = later("undisturbed");
    assert_eq!(leaders, 1);
    keeps_its_promises(&trace);
    holds(&trace, NOT_DEPOSED);
    assert!(announces(&trace, "rejects-vote"), "it asks");
}

/// The longest time between two answers, in milliseconds.
fn longest_wait(query: &str) -> u64 {
    let times = Played::new(query).all(|note| matches!(note, Note::Answered { .. }));
    times.windows(2).map(|pair| (pair[1] - pair[0]) / 1_000).max().expect("two answers")
}

#[test]
fn an_empty_log_that_counts_stops_the_cluster_for_a_while() {
    let query = link("gap");
    let [with, without] = [query.replace("&off=copy-first", ""), query.to_string()];
    breaks(&run(&without), COPIED);
    holds(&run(&with), COPIED);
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
        breaks(&trace, COMPLETE);
        assert!(promised(&trace, COMPLETE).is_ok() && told(&trace, "broken-rule"), "{id}");
        let kept = run(&link(id).replace(&format!("&off={line}"), ""));
        keeps_its_promises(&kept);
    }
    breaks(&run(link("disjoint")), SAME);
}

/// What the checker finds is what the experiments show.
#[test]
fn the_shortest_runs_are_experiments() {
    let mut other = Vec::new();
    for (line, id) in [
        ("one-change", "two-removed"),
        ("commit-first", "two-changes"),
        ("copy-first", "added-at-once"),
        ("ask-first", "removed-stands"),
    ] {
        let rule = RULES.iter().find(|rule| rule.line == line).expect("a rule of this name");
        let checked = Listed::<Raft>::new().check(&rule.check.expect("a check")).go(u32::MAX);
        let Some(Found::Broken(shown)) = checked.found else { panic!("{line} breaks nothing") };
        let (found, _) = shown.run.expect("a run that goes this way");
        let shown = Link::parse(&format!("{}?{}", Raft::about().name, link(id)));
        if !found.same_experiment(&shown) {
            other.push(format!("{id}: {found}"));
        }
    }
    assert!(other.is_empty(), "{}", other.join("\n"));
}

#[test]
fn in_its_shortest_run_it_is_the_removed_node_that_deposes_the_leader() {
    let played = Played::new(link("removed-stands"));
    breaks(&played.trace, NOT_DEPOSED);
    let removed = played.time("A", |note| matches!(note, Note::Committed { index: 2, .. }));
    let stands = played.time("C", |note| matches!(note, Note::Stands { .. }));
    let down = played.time("A", |note| *note == Note::StepsDown { term: 1, why: Why::HigherTerm });
    assert!(removed < stands && stands < down, "{removed} {stands} {down}");
    assert_eq!(down / 1_000, 476);
    holds(&run(&link("removed-stands").replace("&check_quorum=off", "")), NOT_DEPOSED);
}

#[test]
fn an_entry_that_changes_the_voters_stands_out_in_the_log() {
    let trace = run(link("leaves"));
    let cells = trace.stage().card(trace.last(), C).cells;
    let marked = cells.iter().filter(|cell| cell.tone != Tone::Plain);
    assert_eq!(marked.map(|cell| cell.label.as_str()).collect::<Vec<&str>>(), ["2"]);
}

/// Chance of this run and of no other.
struct Luck(Random);

impl Luck {
    fn below(&mut self, sides: u32) -> u32 {
        self.0.roll(sides)
    }

    fn one<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.below(of.len() as u32) as usize]
    }
}

fn drawn(luck: &mut Luck) -> String {
    let nodes = 2 + luck.below(5);
    let election = 50 + luck.below(100);
    format!(
        "nodes={nodes}&standby={}&sensors=1&election={election}ms&election_most={}ms&force={}&\
         snapshot={}&batch={}&prevote={}&check_quorum={}&latency={}&delay={}ms",
        luck.below(nodes),
        election + luck.one(&[10, 50, 150]),
        luck.one(&["off", "2ms", "15ms"]),
        luck.one(&["off", "1", "3"]),
        1 + luck.below(4),
        luck.one(&["on", "off"]),
        luck.one(&["on", "off"]),
        luck.one(&["constant", "uniform", "exponential"]),
        1 + luck.below(12),
    )
}

/// Something that a person does; mostly a change.
fn act(raft: &Raft, luck: &mut Luck) -> Intervention<Raft> {
    let mut node = || NodeId(luck.below(u32::from(raft.nodes)) as u16);
    let (at, other) = (node(), node());
    let change = |change| Intervention::Command(at, Command::Reconfigure(change));
    match luck.below(20) {
        0..=3 => change(Change::Add(other)),
        4..=7 => change(Change::Remove(other)),
        8 | 9 => Intervention::Command(raft.sensor(1), Command::Ask(Ask::Alert)),
        10 => Intervention::Command(raft.operators(), Command::Ask(Ask::Read)),
        11 | 12 => Intervention::Fault(Fault::Crash(at)),
        13..=15 => Intervention::Fault(Fault::Restart(at)),
        16 => Intervention::Fault(Fault::CrashAfter(at, luck.below(3))),
        17 => Intervention::Fault(Fault::Cut(vec![(at, other)])),
        18 => {
            let rest = raft.others(at).flat_map(|to| [(at, to), (to, at)]);
            Intervention::Fault(Fault::Cut(rest.collect()))
        }
        _ => Intervention::Fault(Fault::Heal),
    }
}

/// Plays run `number`, without the rule of `off`; how many changes were committed, or what broke.
fn play(number: u64, off: &str) -> Result<usize, String> {
    let mut luck = Luck(Random::Seeded(Random::stream(number, Tag::Test, [4, 0, 0])));
    let query = format!("{}&off={off}", drawn(&mut luck));
    let raft = raft(&query);
    let mut network = raft.network();
    network.loss_ppm = luck.one(&[0, 0, 20_000, 200_000]);
    network.duplication_ppm = luck.one(&[0, 0, 50_000, 300_000]);
    let mut simulation = Simulation::new(&raft, network, number, limits(Span::ms(1_000)));
    for at in 0..10 + luck.below(25) {
        let time = Time(u64::from(100 + luck.below(2_400)) * 1_000);
        simulation.post((time, Priority::Person), act(&raft, &mut luck), at, None);
    }
    let judged = |one: &Property<Raft>| one.when == When::Always && (one.promised)(&raft).is_ok();
    let properties: Vec<_> = raft.properties().into_iter().filter(judged).collect();
    while let Ok(step) = simulation.step() {
        let world = simulation.world();
        for property in &properties {
            if let Err(why) = (property.holds)(&raft, world)
                && raft.excuse(world, property.name).is_none()
            {
                let (name, at) = (property.name, step.time);
                return Err(format!("run {number} at {at}: {name}: {why}\n{query}"));
            }
        }
    }
    let committed = simulation.world().history().committed().iter();
    Ok(committed.filter(|entry| matches!(entry.what, What::Voters(_))).count())
}

#[test]
fn nothing_promised_breaks_while_voters_come_and_go() {
    let (mut changes, mut busy) = (0, 0);
    for number in 0..2_000 {
        let committed = play(number, "none").unwrap_or_else(|why| panic!("{why}"));
        changes += committed;
        busy += u32::from(committed > 2);
    }
    println!("{changes} changes, {busy} runs with more than two");
    assert!(changes > 1_200 && busy > 100, "{changes} changes, {busy} busy runs");
}

/// The same storms find a rule that is off: the test above can fail.
#[test]
fn a_missing_rule_breaks_something_in_random_runs() {
    let found = (0..2_000).find_map(|number| play(number, "compare-logs").err());
    assert!(found.is_some(), "nothing breaks");
}

#[test]
fn the_stage_says_which_nodes_are_not_among_the_voters() {
    let trace = run(link("replace"));
    let badge = |event: u32, id: NodeId| trace.stage().card(event, id).badge;
    assert_eq!([badge(0, A), badge(0, D)], ["term 0", "standby"]);
    assert!((0..trace.last()).any(|event| badge(event, D) == "joining"));
    assert_eq!(badge(trace.last(), D), badge(trace.last(), A));
}
