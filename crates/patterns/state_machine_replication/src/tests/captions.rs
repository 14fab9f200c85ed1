//! Checks that the captions and the story's texts are true, in regression cases and under random
//! faults. `nemesis.rs` injects partitions, pauses and membership changes. Up to four rules are
//! off.

use super::narration::{GRAMMAR_ERRORS, PREMISES, Premise, one_of_each_kind};
use super::nemesis::NemesisRun;
use super::run;
use crate::engine::algorithm::{ALL_RULES, Line, disabled_rule_names};
use crate::engine::message::{Command, Note};
use crate::engine::state::Role;
use crate::story::adaptive::Now;
use crate::story::adaptive::wording as text;
use crate::text::captions::caption;
use crate::text::{command_caption, needs_no_repair};
use lesson::Lesson;
use sim::NodeId;
use sim::random::{Random, StreamPurpose, uniform_below};
use std::collections::BTreeSet;
use testing::wording::{common_suffix, difference};

const BASE_QUERY: &str = "latency=constant&skip=all";
/// Number of steps, from the start of each nemesis run, whose captions are checked.
const CHECKED_STEPS: u32 = 1_500;

/// Runs `BASE_QUERY` with the extra parameters `more`. Returns the text of the story part `id`, if
/// the run reached it.
fn part(more: &str, id: &str) -> Option<String> {
    let mut parts = run(&format!("{BASE_QUERY}&{more}")).parts.into_iter();
    parts.find(|part| part.name == id && part.trigger_event.is_some()).map(|part| part.text)
}

#[track_caller]
fn assert_part_contains(more: &str, id: &str, expected: &str) {
    let text = part(more, id).unwrap_or_else(|| panic!("{id} does not occur: {more}"));
    assert!(text.contains(expected), "{more}: {text}");
}

#[test]
fn a_crash_is_described_by_who_works_and_who_is_connected() {
    assert_part_contains("nodes=3&do=400ms.split.A.B,C~500ms.crash.B", "crash", text::SEPARATED);
    assert_part_contains("nodes=3&do=400ms.cut.A-B~500ms.crash.C", "leader-crash", text::SEPARATED);
    assert_part_contains("nodes=3&do=400ms.pause.A~500ms.crash.B", "crash", text::TOO_FEW);
    assert_part_contains("nodes=3&do=400ms.cut.A-B~500ms.crash.B", "crash", text::MAJORITY_LEFT);
}

#[test]
fn a_lease_that_expires_before_the_answers_arrive_is_not_announced() {
    assert_eq!(part("reads=lease&delay=70ms&election_most=600ms", "lease"), None);
    assert!(part("reads=lease&delay=30ms&election_most=600ms", "lease").is_some());
}

/// Returns the narration's wording for one kind of refused vote. The callback builds such a refusal
/// for a given voter.
///
/// To leave out node names, this builds the text for two different voters and keeps the common end.
fn reason(refused: impl Fn(NodeId) -> text::Refusals) -> String {
    let [one, other] = [(NodeId(0), NodeId(1)), (NodeId(2), NodeId(3))].map(|(who, voter)| {
        let lost = |refused| text::no_winner(who, 1, text::NoWinner::TimedOut, &refused);
        difference(&lost(refused(voter)), &lost(text::Refusals::default())).to_string()
    });
    common_suffix(&one, &other).to_string()
}

#[test]
fn a_lost_election_names_the_reasons_that_the_voters_gave() {
    let removed = "nodes=3&prevote=off&check_quorum=off&do=400ms.remove.C.A";
    let narrated = part(removed, "no-winner").expect("the removed node stands");
    let behind = reason(|voter| text::Refusals { voted: Vec::new(), log_behind: vec![voter] });
    let voted = reason(|voter| text::Refusals { voted: vec![voter], log_behind: Vec::new() });
    assert!(narrated.contains(&behind) && !narrated.contains(&voted), "{narrated}");
    assert_part_contains("prevote=off&election_most=150ms", "no-winner", &voted);
}

#[test]
fn a_single_voter_is_singular() {
    assert_part_contains("nodes=2&do=400ms.remove.B.B", "removed", "now Node A votes.");
    assert_part_contains("nodes=2&standby=1", "factory", "1 node runs");
    assert_part_contains(
        "nodes=2&do=400ms.alert.S1~425ms.remove.B.B",
        "commits",
        "the only voter has",
    );
    assert_part_contains("nodes=2&do=400ms.remove.B.B", "old-term", "The only voter has entry 2");
}

#[test]
fn a_repair_without_effect_says_so() {
    let trace = run(&format!("{BASE_QUERY}&do=400ms.repair.A"));
    let name = || crate::text::actor(NodeId(0));
    let is_shown = |phrase: &str| trace.records.iter().any(|record| record.text.contains(phrase));
    assert!(is_shown(&needs_no_repair(name()).text()));
    assert!(
        !is_shown(&command_caption(name(), &Command::Repair).text())
            && !is_shown(&Command::Repair.to_string())
    );
}

/// Returns three numbers:
///
/// - the number of working voters
/// - the largest number of working voters that one working voter is connected to, counting itself
/// - the size of a majority
fn survivors(now: &Now<'_>) -> (usize, usize, usize) {
    let (world, voters) = (now.world, now.protocol.latest_voters(now.world));
    let works = |id: &NodeId| {
        world.is_up(*id) && world.node(*id).server().is_some_and(|it| it.role != Role::Halted)
    };
    let up: Vec<NodeId> = voters.iter().filter(works).collect();
    let linked =
        |a: NodeId, b: NodeId| a == b || world.is_link_intact(a, b) && world.is_link_intact(b, a);
    let reach = up.iter().map(|a| up.iter().filter(|b| linked(*a, **b)).count()).max();
    (up.len(), reach.unwrap_or(0), voters.majority())
}

/// Clauses of the story's texts, each with the condition that must hold whenever it is shown. They
/// are checked in addition to `PREMISES` from `narration.rs`.
const MORE_PREMISES: &[(&str, Premise)] = &[
    (text::MAJORITY_LEFT, |now| matches!(survivors(now), (_, reach, needed) if reach >= needed)),
    (
        text::SEPARATED,
        |now| matches!(survivors(now), (up, reach, needed) if reach < needed && up >= needed),
    ),
    (text::TOO_FEW, |now| matches!(survivors(now), (up, _, needed) if up < needed)),
    ("has a lease until", |now| {
        let who = now.delivered_message().expect("an answer arrives").1;
        let lead = now.world.node(who).server().and_then(|server| server.lead());
        let until = lead.and_then(|lead| lead.lease.0.until).expect("a lease");
        now.world.slot(who).clock.past_or_future_true_time(until) > now.step.time
            && now.protocol.is_enabled(Line::QuorumCheck)
    }),
    (text::STAYS, |now| now.protocol.preserves_committed_entries()),
    (text::KEEPS_COMMITTED, |now| now.protocol.preserves_committed_entries()),
    (text::CHANGE_IS_COMMITTED, |now| now.protocol.is_enabled(Line::CommittedOnly)),
    (text::RULE_IS_OFF, |now| disabled_rule_names(now.protocol).count() == 1),
    (text::RULES_ARE_OFF, |now| disabled_rule_names(now.protocol).count() > 1),
    ("No other node votes, so it elects", |now| {
        let mut stand = now.notes().filter(|(_, note)| matches!(note, Note::Stands { .. }));
        stand.all(|(who, _)| {
            let server = now.world.node(who).server().expect("a node with a log");
            now.protocol.voters(server).iter().all(|id| id == who)
        })
    }),
];

/// Phrases that must never appear. They either predict what the run will do, or get a count or a
/// plural wrong.
const FORBIDDEN: &[&str] =
    &[" will ", "can go on", "tries again", "node have", "voter have", " 0 of ", " 0 nodes"];

/// Returns the `off` parameter for nemesis run `number`, which switches off up to four random
/// rules. Returns an empty string if no rule is off.
fn rules_off(number: u64) -> String {
    let mut rng = Random::stream(number, StreamPurpose::Test, [12, 0, 0]);
    let rule = |_| ALL_RULES[uniform_below(&mut rng, ALL_RULES.len() as u64) as usize].line;
    let off: BTreeSet<&str> = (0..number % 5).map(rule).collect();
    if off.is_empty() { String::new() } else { format!("&off={}", Vec::from_iter(off).join("~")) }
}

#[test]
fn captions_are_true_under_the_nemesis_with_several_rules_off() {
    let (mut failures, mut seen) = (Vec::new(), BTreeSet::new());
    effort::cover(100, |number| {
        let nemesis = NemesisRun::new(number, &rules_off(number));
        let mut parts = nemesis.raft.beats();
        nemesis.play(|now| {
            if now.step.index > CHECKED_STEPS {
                return;
            }
            let mut texts: Vec<String> = caption(now).iter().map(|it| it.text()).collect();
            texts.extend(now.notes().map(|(_, note)| note.to_string()));
            let mut fail = |what: &str, text: &str| {
                failures.push(format!("“{what}”: {text} (storm {number}, {})", now.step.time));
            };
            parts.retain(|part| {
                // The `broken-rule` part checks every guarantee, which is too slow for whole runs.
                // It is therefore dropped after the first fifth of the checked steps.
                let keeps_checking =
                    part.title != "broken-rule" || now.step.index < CHECKED_STEPS / 5;
                let Some(text) = (part.when)(now) else { return keeps_checking };
                for (clause, premise) in PREMISES.iter().chain(MORE_PREMISES) {
                    if text.contains(clause) {
                        seen.insert(*clause);
                        if !premise(now) {
                            fail(clause, &text);
                        }
                    }
                }
                texts.push(text);
                // Drop these parts after their first match, because they would match again at every
                // later step.
                !["broken-rule", "applied", "all-stopped"].contains(&part.title)
            });
            for text in &texts {
                let phrase =
                    FORBIDDEN.iter().chain(GRAMMAR_ERRORS).filter(|phrase| text.contains(**phrase));
                phrase.for_each(|phrase| fail(phrase, text));
            }
        });
        MORE_PREMISES.iter().all(|it| seen.contains(it.0))
    });
    assert!(failures.is_empty(), "{}:\n{}", failures.len(), one_of_each_kind(&failures));
    let unseen: Vec<_> =
        MORE_PREMISES.iter().map(|it| it.0).filter(|it| !seen.contains(it)).collect();
    assert!(unseen.is_empty(), "these runs never say {unseen:?}");
}
