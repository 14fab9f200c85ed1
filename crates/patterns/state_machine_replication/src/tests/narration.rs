//! Checks that the story's narration is true. Every sentence that relies on a rule or a fact is
//! compared with the actual state of the cluster.
//!
//! Each part of the story is triggered by a certain kind of event. The lab shows the part only at
//! the first such event, but these tests check the part at every such event.
//!
//! The scenarios include crashes, partitions, lost logs and repairs. Each is played under many
//! settings, for example with one rule switched off, without fsync or without replication.
//! `settings` lists them.

use super::stepper::Script;
use crate::checks::guarantees::{COMPLETE, GUARANTEES};
use crate::engine::algorithm::Line;
use crate::engine::machine::Status;
use crate::engine::message::{Item, Message, Note};
use crate::engine::rules::{Answer, Round};
use crate::engine::state::{Health, Server};
use crate::story::adaptive::Now;
use crate::story::adaptive::wording::{self as text, PARTS};
use crate::{Raft, Replication};
use lesson::Lesson;
use lesson::kit::faults::crashed_node;
use lesson::phrase::phrase_by_id;
use sim::{DeliveryStatus, NodeId};
use std::collections::BTreeSet;
use testing::wording::assert_only_in;

/// The interventions of each scenario. X stands for the last node.
const SCENARIOS: &[&str] = &[
    "320ms.reading.S1.temperature.71~400ms.crash.X~450ms.alert.S1~800ms.restart.X~1.2s.read.OP",
    "320ms.reading.S1.temperature.71~400ms.damage.X~420ms.crash.X~500ms.restart.X~700ms.alert.S1~\
     1s.repair.X~1.5s.read.OP~1.6s.crash.A~1.9s.restart.A",
    "330ms.alert.S1~352ms.crash.A~370ms.crash.X~600ms.restart.A~700ms.restart.X~900ms.reset.OP~\
     1s.crash.A~1.2s.reading.S1.energy.70~1.3s.restart.A~1.6s.read.OP",
    "300ms.cut.A-X~320ms.alert.S1~420ms.split.A,S1.X,OP~600ms.read.OP~1.1s.heal~1.5s.read.OP",
];

/// Words that the story may use only if the nodes run Raft.
const RAFT_TERMS: [&str; 3] = ["the leader.", "majority", "term "];

pub(super) type Premise = fn(&Now<'_>) -> bool;

/// Clauses of the narration, each with the condition that must hold whenever it is shown.
pub(super) const PREMISES: &[(&str, Premise)] = &[
    (text::COUNTED, |now| {
        let (who, term) = elected(now);
        let vote = Message::Voted { term, answer: Answer::Yes, round: Round::Real };
        let came = now.envelopes.iter().filter(|envelope| {
            let has_arrived = matches!(envelope.status, DeliveryStatus::Arrived(_));
            has_arrived && envelope.name.to == who && envelope.message == vote
        });
        let others: BTreeSet<NodeId> = came.map(|envelope| envelope.name.from).collect();
        1 + others.len() >= majority_size(now, who)
    }),
    (text::VOTES_ON_DISK, |now| {
        let (who, term) = elected(now);
        // A voter may have entered a later term since.
        let has = |server: &&Server| {
            let disk = &server.disk;
            disk.term > term || (disk.term, disk.vote) == (term, Some(who))
        };
        now.protocol.is_enabled(Line::VoteOnDisk)
            && now.protocol.is_enabled(Line::DiskFirst)
            && servers(now).filter(has).count() >= majority_size(now, who)
    }),
    (text::EMPTY_ENTRY, |now| now.notes().any(|(_, it)| matches!(it, Note::Logged { .. }))),
    (text::NOT_APPLIED, |now| !now.notes().any(|(_, it)| matches!(it, Note::Applied { .. }))),
    (text::ALONE, |now| {
        let mut appends = now.notes().filter(|(_, it)| matches!(it, Note::TakesUp { .. }));
        appends.all(|(who, _)| majority_size(now, who) == 1)
    }),
    (text::ALERT_IS_COMMITTED, |now| {
        let shut = now.notes().find_map(|(_, note)| match note {
            Note::Machine { index, status: Status::ShutDown } => Some(*index),
            _ => None,
        });
        shut.is_some_and(|index| servers(now).any(|server| server.commit >= index))
    }),
    (text::CHANGE_IS_COMMITTED, |now| {
        let index = now.notes().find_map(|(_, note)| match note {
            Note::Published { item: Item::Transition(transition), .. } => Some(transition.index),
            _ => None,
        });
        index.is_some_and(|index| now.world.history().committed().len() >= index as usize)
    }),
    (text::ALL_SAFE, |now| {
        let who = crashed_node(now).expect("a node crashes");
        let server = now.world.node(who).server().expect("a node with a log");
        server.disk.health == Health::Sound
            && (server.disk.term, server.disk.vote) == (server.term, server.vote)
            && is_saved(server)
    }),
    (text::LOG_SAFE, |now| {
        let who = crashed_node(now).expect("a node crashes");
        let server = now.world.node(who).server().expect("a node with a log");
        server.disk.health == Health::Sound && is_saved(server)
    }),
    (text::CONFIRMED, |now| {
        let raft = now.protocol;
        raft.replication == Replication::Raft
            && raft.is_enabled(Line::AskBeforeRead)
            && raft.nodes > 1
    }),
    (text::NEVER_COMMITTED, |now| {
        let cut = now.notes().find_map(|(_, note)| match note {
            Note::Cut { from, entries } => Some((*from, entries)),
            _ => None,
        });
        let (from, entries) = cut.expect("something is cut off");
        let kept = now.world.history().committed().iter().skip(from as usize - 1);
        entries.iter().zip(kept).all(|(cut, kept)| cut != kept)
    }),
    (text::APPLIED_ALREADY, |now| !now.protocol.is_enabled(Line::CommittedOnly)),
    (text::WITH_PREVOTE, |now| !now.protocol.is_enabled(Line::AskFirst)),
    (text::SAME_STATE, |now| {
        let up: Vec<_> = up(now).collect();
        up.iter().all(|server| server.machine == up[0].machine)
    }),
    (text::COMMIT_IS_KNOWN, |now| up(now).all(|it| it.commit >= it.applied.min(1))),
    (text::EVERYWHERE, |now| {
        let up: Vec<_> = up(now).collect();
        up.iter().all(|server| server.machine.view.status == up[0].machine.view.status)
    }),
    (text::DOES_NOT_KNOW, |now| {
        now.protocol.replication == Replication::Raft
            && now.protocol.is_enabled(Line::CommittedOnly)
    }),
    (text::NOTHING_LOST, |now| {
        let leader = now.notes().find_map(|(who, note)| match note {
            Note::Leads { .. } => now.world.node(who).server(),
            _ => None,
        });
        let log = &leader.expect("a node leads").log;
        let mut committed = (1..).zip(now.world.history().committed());
        committed.all(|(index, it)| log.base().index >= index || log.get(index) == Some(it))
    }),
    (text::REPEATS, |now| now.protocol.is_enabled(Line::ApplyOnce)),
    (text::WITH_SESSIONS, |now| now.protocol.is_enabled(Line::ApplyOnce)),
    (text::RULE_IS_OFF, |now| !now.protocol.algorithm().off.is_empty()),
    (RAFT_TERMS[0], |now| now.protocol.replication == Replication::Raft),
    (RAFT_TERMS[1], |now| now.protocol.replication == Replication::Raft),
    (RAFT_TERMS[2], |now| now.protocol.replication == Replication::Raft),
];

/// Clauses of the narration that make a promise: no leader will ever lack a committed entry. Once
/// such a clause is shown, the promise must hold for the rest of the run.
const PROMISES: &[&str] = &[text::STAYS, text::KEEPS_COMMITTED];

/// Grammar and punctuation errors that must never appear.
pub(super) const GRAMMAR_ERRORS: &[&str] = &[
    " 1 nodes",
    " 1 entries",
    " 1 disks",
    "All 1",
    " 1 of 1 ",
    "1 alerts",
    " 1 are ",
    "1 have ",
    "They was",
    "It were",
    "  ",
    "..",
];

/// Returns the node that has just been elected, and its term.
fn elected(now: &Now<'_>) -> (NodeId, u32) {
    let mut leads = now.notes().filter_map(|(who, note)| match note {
        Note::Leads { term } => Some((who, *term)),
        _ => None,
    });
    leads.next().expect("a node leads")
}

/// Returns the majority size in the configuration of `who`.
fn majority_size(now: &Now<'_>, who: NodeId) -> usize {
    now.protocol.voters(now.world.node(who).server().expect("a node with a log")).majority()
}

/// Whether the last entry of the log is on disk.
fn is_saved(server: &Server) -> bool {
    let last = server.log.last();
    server.disk.log.term(last.index) == Some(last.term)
}

fn servers<'n>(now: &Now<'n>) -> impl Iterator<Item = &'n Server> + use<'n> {
    let world = now.world;
    now.protocol.servers().filter_map(move |id| world.node(id).server())
}

fn up<'n>(now: &Now<'n>) -> impl Iterator<Item = &'n Server> + use<'n> {
    let world = now.world;
    let ids = now.protocol.servers().filter(move |id| world.is_up(*id));
    ids.filter_map(move |id| world.node(id).server())
}

/// Adds the run's false sentences to `failures`, and returns the number of sentences checked.
fn check_sentences(query: &str, failures: &mut Vec<String>) -> u32 {
    let script = Script::new(query);
    let parts = script.raft.beats();
    let mut stepper = script.play();
    let (mut checked, mut promise) = (0, None);
    while let Ok(step) = stepper.simulation.step() {
        let (world, envelopes) = (stepper.simulation.world(), stepper.simulation.envelopes());
        let now = Now { protocol: &script.raft, world, step: &step, envelopes };
        for part in &parts {
            let Some(text) = (part.when)(&now) else { continue };
            checked += 1;
            let all = format!("{}. {text}", phrase_by_id(part.title, PARTS).title);
            for (phrase, premise) in PREMISES.iter().filter(|(phrase, _)| all.contains(phrase)) {
                if !premise(&now) {
                    failures.push(format!("“{phrase}” is not so: {all} ({query})"));
                }
            }
            for error in GRAMMAR_ERRORS {
                if all.contains(error) {
                    failures.push(format!("“{error}”: {all} ({query})"));
                }
            }
            if PROMISES.iter().any(|phrase| text.contains(phrase)) {
                promise.get_or_insert(text);
            }
        }
        if let Some(text) = &promise {
            let all = GUARANTEES.guarantee_checks();
            let complete = all.into_iter().find(|it| it.name == COMPLETE).expect("it is there");
            if let Err(why) = (complete.holds)(&script.raft, world) {
                failures.push(format!("{text}: {why} ({query})"));
                promise = None;
            }
        }
    }
    checked
}

/// Returns the settings under which every scenario is played.
fn settings() -> Vec<String> {
    // Each rule is switched off in four setups: the default, without PreVote and CheckQuorum,
    // without fsync, and with frequent snapshots.
    let rules = [
        "none",
        "vote-on-disk",
        "own-term",
        "compare-logs",
        "disk-first",
        "cut-on-conflict",
        "committed-only",
        "apply-once",
        "ask-before-read",
        "entry-before",
        "empty-entry",
        "random-timeout",
    ];
    let mut all: Vec<String> = Vec::new();
    for rule in rules {
        for more in ["", "&prevote=off&check_quorum=off", "&force=off", "&snapshot=2&batch=1"] {
            all.push(format!("off={rule}{more}"));
        }
    }
    all.push("replication=none".to_string());
    all.push("replication=none&force=off&snapshot=2".to_string());
    all
}

#[test]
fn every_sentence_is_true_when_it_is_shown() {
    let mut queries = Vec::new();
    for setting in settings() {
        for (nodes, last) in [(1, "A"), (2, "B"), (3, "C"), (5, "E")] {
            for scenario in SCENARIOS {
                // A single node has no links to cut.
                if nodes == 1 && scenario.contains("cut") {
                    continue;
                }
                let interventions = scenario.replace('X', last);
                queries.push(format!("workload=idle&nodes={nodes}&{setting}&do={interventions}"));
            }
        }
    }
    let (queries, mut failures) = (effort::sample(queries.len() as u64, queries), Vec::new());
    let checked: u32 = queries.iter().map(|query| check_sentences(query, &mut failures)).sum();
    assert!(
        failures.is_empty(),
        "{} of {checked}:\n{}",
        failures.len(),
        one_of_each_kind(&failures)
    );
    assert!(checked > effort::minimum(10_000), "{checked}");
}

/// If the story stopped using a word in `RAFT_TERMS`, its entry in `PREMISES` would check nothing.
#[test]
fn the_story_uses_every_raft_term() {
    let parts = super::run("").parts.into_iter().filter(|part| part.trigger_event.is_some());
    let texts: Vec<String> = parts.map(|part| format!("{}. {}", part.title, part.text)).collect();
    for term in RAFT_TERMS {
        assert!(texts.iter().any(|text| text.contains(term)), "no part says “{term}”");
    }
}

/// Checks the sentences of every experiment. An experiment that sets neither `mistake` nor
/// `replication` is also combined with the `settings`, or at the quick level with a sample.
#[test]
fn every_sentence_of_an_experiment_is_true() {
    let (mut combined, mut failures) = (Vec::new(), Vec::new());
    for experiment in Raft::TABLES.experiments {
        check_sentences(experiment.query, &mut failures);
        if !experiment.query.contains("mistake") && !experiment.query.contains("replication") {
            combined
                .extend(settings().iter().map(|setting| format!("{setting}&{}", experiment.query)));
        }
    }
    let all = combined.len() as u64;
    for query in effort::sample(effort::by_level(300, all, all), combined) {
        check_sentences(&query, &mut failures);
    }
    assert!(failures.is_empty(), "{}:\n{}", failures.len(), one_of_each_kind(&failures));
}

/// Formats one failure of each kind, one per line. A failure's kind is its text up to the first
/// colon.
pub(super) fn one_of_each_kind(failures: &[String]) -> String {
    let kind = |text: &String| text.split(": ").next().map(str::to_string);
    let mut samples: Vec<String> = failures.to_vec();
    samples.sort();
    samples.dedup_by_key(|text| kind(text));
    samples.join("\n")
}

/// A run lists only the parts that its settings make possible.
#[test]
fn only_reachable_parts_are_listed() {
    let ids = |query: &str| -> Vec<&str> {
        super::raft(query).beats().iter().map(|part| part.title).collect()
    };
    let [replicated, alone] = ["", "replication=none"].map(|query| {
        let titles = ids(query).into_iter().map(|id| phrase_by_id(id, PARTS).title);
        titles.collect::<Vec<_>>().join("\n")
    });
    for word in ["lead", "vote", "term", "majority", "commit", "elect", "snapshot"] {
        assert_only_in(word, &replicated, &alone);
    }
    let has = |query: &str, id: &str| ids(query).contains(&id);
    assert!(!has("", "apart") && has("replication=none", "apart"));
    assert!(!has("", "broken-rule") && has("mistake=truncate", "broken-rule"));
    assert!(!has("prevote=off", "broken-rule") && has("off=entry-before", "broken-rule"));
    assert!(!has("", "deposed") && has("prevote=off", "deposed"));
    assert!(!has("snapshot=off", "snapshot") && has("", "snapshot"));
    assert!(!has("nodes=1", "rejected") && has("", "rejected"));
}
