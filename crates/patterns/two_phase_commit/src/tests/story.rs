//! Tests that the story's narration matches the run. The narration must stay true even when a rule
//! is disabled, or when both sides of a network partition make a decision.

use super::{N1, N2, SECOND, TRANSFER, link, part_text, run};
use crate::TwoPhaseCommit;
use crate::engine::algorithm::{Line, RULES};
use crate::engine::message::{Message, Note};
use crate::engine::nodes::COORDINATOR;
use crate::engine::record::{Decision, Tx};
use crate::story::adaptive::wording;
use crate::story::adaptive::wording::{CommittedAt, Ending, Finality};
use crate::text;
use lesson::Lesson;
use sim::Span;
use testing::support::{
    Rules, link as linked, pick, random_link, seeded_rng, stories, with_random_interventions,
};
use testing::wording::{assert_only_in, common_prefix, common_suffix};
use testing::{moments, notes};

#[test]
fn a_missing_rule_is_named_when_it_matters() {
    for (id, line, who) in [
        ("log-then-vote", Line::LogThenVote, N1),
        ("never-guess", Line::NeverGuess, N2),
        ("commit-point", Line::CommitPoint, COORDINATOR),
        ("lock-again", Line::LockAgain, N2),
        ("lock", Line::Lock, N1),
    ] {
        assert_eq!(
            part_text(&run(link(id)), "broken-rule"),
            Some(wording::skipped_rule(line, who)),
            "{id}"
        );
    }
    let correct = run("latency=constant");
    assert!(correct.parts.iter().all(|part| part.name != "broken-rule"));
}

/// In each run that shows why a rule is needed, the story reports that the rule is disabled.
#[test]
fn the_story_reports_every_disabled_rule() {
    for rule in &RULES {
        let query = format!("{}&off={}", rule.run, rule.line);
        let text = part_text(&run(&query), "broken-rule")
            .unwrap_or_else(|| panic!("{query}: not narrated"));
        assert!(!text.is_empty(), "{query}");
    }
}

#[test]
fn a_reversible_commit_is_not_called_final() {
    let assert_caption = |query: &str, point| {
        assert_eq!(
            part_text(&run(query), "commit-point"),
            Some(wording::commit_point(TRANSFER, point)),
            "{query}"
        );
    };
    assert_caption("latency=constant", Finality::Final);
    assert_caption(link("commit-point"), Finality::TooEarly);
    assert_caption(link("three-phase-split"), Finality::MayAbort(N2));
    for id in ["log-then-vote", "never-guess", "lock-again"] {
        assert_caption(link(id), Finality::RuleOff);
    }
}

#[test]
fn an_abort_caption_names_a_conflicting_commit() {
    for (id, commits) in [
        ("never-guess", CommittedAt::Node(COORDINATOR)),
        ("commit-point", CommittedAt::Node(COORDINATOR)),
        ("three-phase-split", CommittedAt::Node(COORDINATOR)),
        ("one-no", CommittedAt::None),
    ] {
        let caption = part_text(&run(link(id)), "abort").expect("it aborts");
        let conflict = wording::commit_conflict(text::TxName::OnlyTransfer, commits);
        assert!(caption.ends_with(&conflict), "{id}: {caption}");
    }
}

/// Only parts that can occur under the settings are listed, whether or not they occurred.
#[test]
fn parts_that_cannot_occur_are_not_listed() {
    let parts =
        |query: &str| -> Vec<&str> { run(query).parts.iter().map(|part| part.name).collect() };
    for (query, absent) in [
        ("protocol=none", &["prepare", "yes", "commit-point", "abort", "doubt"][..]),
        ("protocol=basic", &["debit", "takes-over", "broken-rule"]),
        ("protocol=basic&concurrent=2", &["all-in-doubt", "back-in-doubt"]),
        ("protocol=cooperative", &["debit", "takes-over"]),
        ("mistake=no-locks", &["waits", "lock-free"]),
    ] {
        let parts = parts(query);
        for part in absent {
            assert!(!parts.contains(part), "{query}: {part}");
        }
    }
    assert!(parts("protocol=three-phase").contains(&"takes-over"));
    assert!(parts("protocol=cooperative").contains(&"all-in-doubt"));
    assert!(parts("protocol=none").contains(&"debit"));
    assert!(parts("mistake=no-locks").contains(&"broken-rule"));
}

/// When a waiting transfer gets the account's lock, the story reports how long it waited.
#[test]
fn the_release_of_a_lock_is_narrated() {
    let caption = part_text(&run(link("waits-in-doubt")), "lock-free").expect("it is released");
    assert_eq!(caption, wording::lock_free(N1, SECOND, Span::ms(2_030)));
    assert_eq!(part_text(&run("latency=constant"), "lock-free"), None, "no transfer waited");
}

/// Node 2 commits the transfer first. The story must say that Node 1's account stays locked until
/// Node 1 commits too, so that no audit sees half a transfer.
#[test]
fn the_story_names_the_account_that_stays_locked() {
    let caption = |query: &str| part_text(&run(query), "carried-out").expect("it is committed");
    let expected = |still_locked| {
        wording::decision_applied(N2, TRANSFER, Decision::Commit, true, 3_500, still_locked)
    };
    assert_eq!(caption(""), expected(&[N1]));
    let (one, other) = (expected(&[N1]), expected(&[N2]));
    let stays_locked = common_suffix(&one, &other);
    // Three-phase commit does not guarantee that the other node commits too.
    assert!(!caption(link("three-phase-split")).contains(stays_locked));
    assert!(!caption(link("one-no")).contains(stays_locked), "it is aborted");
}

/// With `never-guess` disabled, a node in doubt aborts instead of requesting the decision. The
/// story must then not ask the learner who will respond to that request.
#[test]
fn a_node_that_decides_alone_is_narrated_without_asking_who_responds() {
    let trace = run("latency=constant&off=never-guess&do=0.drop.C-N1.2");
    let event_of = |name: &str| trace.parts.iter().find(|part| part.name == name)?.trigger_event;
    assert_eq!(event_of("doubt"), None);
    let aborts = event_of("abort").expect("the abort is narrated");
    assert_eq!(event_of("broken-rule"), Some(aborts));
    assert_eq!(trace.record(aborts).node, Some(N1));
    assert!(!trace.record(aborts).violated_guarantees.is_empty(), "the coordinator has committed");
    for part in trace.parts.iter().filter(|part| part.trigger_event.is_some()) {
        let question = part.question.as_ref();
        assert!(
            question.is_none_or(|it| it.revealed_answer.is_some()),
            "{} has no answer",
            part.name
        );
    }
}

#[test]
fn the_response_to_a_node_in_doubt_is_named() {
    for (query, right) in [
        (link("lost-decision"), "The coordinator sends the decision"),
        ("coordinators=3&latency=constant&do=0.drop.C-N2.2", "The coordinator sends the decision"),
        (link("three-coordinators"), "A node takes over from the coordinator"),
        (
            "protocol=cooperative&latency=constant&do=0.drop.C-N1.2~50ms.crash.C",
            "Another node sends the decision",
        ),
        (link("peers-in-doubt"), "The other participants are in doubt, too"),
    ] {
        let trace = run(query);
        let part = trace.parts.iter().find(|part| part.name == "doubt").expect("a part");
        let question = part.question.as_ref().expect(query);
        let answer = question.revealed_answer.map(|(answer, _)| question.options[answer]);
        assert_eq!(answer, Some(right), "{query}");
    }
}

/// Both nodes vote yes, but the coordinator is down and never receives the votes. The hint for the
/// part "votes" must therefore say that the votes have to arrive before the coordinator decides. It
/// must not claim that a node failed to vote.
#[test]
fn votes_that_were_not_heard_are_not_called_missing() {
    let trace = run(link("blocked"));
    let part = trace.parts.iter().find(|part| part.name == "votes").expect("listed");
    assert_eq!(part.trigger_event, None);
    assert!(part.text.contains("before the coordinator decides"), "{}", part.text);
}

/// With locking disabled, no text mentions taking or releasing a lock.
#[test]
fn no_text_speaks_of_locks_that_are_not_there() {
    let locks_taken = |query| -> Vec<bool> {
        let all = notes::<TwoPhaseCommit>(query).into_iter();
        all.filter_map(|(.., note)| match note {
            Note::Preparing { locks, .. } => Some(locks),
            _ => None,
        })
        .collect()
    };
    assert_eq!(locks_taken(""), [true; 2]);
    assert_eq!(locks_taken(link("lock")), [false; 4]);
    let [(story, events), unlocked] = ["", link("lock")].map(|query| {
        let trace = run(query);
        let occurred = trace.parts.iter().filter(|part| part.trigger_event.is_some());
        let story: Vec<&str> = occurred.map(|part| part.text.as_str()).collect();
        let notes = trace.records.iter().flat_map(|record| &record.notes);
        let events: Vec<&str> = notes.map(|note| note.text.as_str()).collect();
        (story.join("\n"), events.join("\n"))
    });
    let unlocked = format!("{}\n{}", unlocked.0, unlocked.1);
    assert_only_in("locks the account", &story, &unlocked);
    assert_only_in("locks the account", &events, &unlocked);
    assert_only_in("unlocks", &story, &unlocked);
}

/// Every text stays within the length that fits on the page.
#[test]
fn no_text_is_too_long() {
    let mut lengths = testing::lengths::Lengths::of::<TwoPhaseCommit>(text::SETTINGS, 75);
    lengths.check("home card", TwoPhaseCommit::about().idea, 240);
    let lesson = crate::tests::lesson();
    let without = RULES.iter().map(|rule| format!("{}&off={}", rule.run, rule.line));
    let without = without.map(|query| linked(lesson, &query));
    for link in stories(lesson).into_iter().chain(without) {
        let trace = lesson.run(&link);
        lengths.check_story(&trace);
        for record in &trace.records {
            let notes = record.notes.iter().map(|note| note.text.as_str());
            let line: Vec<&str> = std::iter::once(record.text.as_str()).chain(notes).collect();
            lengths.check("event", &line.join(" "), 230);
        }
    }
    lengths.assert_all_fit();
}

/// The events of a run that the story's predictions are checked against. Each tuple starts with the
/// event's index and the transaction.
#[derive(Default)]
struct Observed {
    /// Decisions that participants applied.
    applied: Vec<(u32, Tx, Decision)>,
    /// Decision requests.
    asked: Vec<(u32, Tx)>,
    /// Commits and ends that the coordinator reported.
    closed: Vec<(u32, Tx)>,
}

/// The story's statements about the future hold in random runs, with and without broken rules. A
/// commit that it calls final is never aborted. No node asks for a decision after the story says
/// that none will.
#[test]
fn predictions_of_the_story_hold() {
    let lesson = crate::tests::lesson();
    let known = stories(lesson);
    let (mut finals, mut ends) = (0, 0);
    for number in 0..known.len() as u64 + effort::cases(600) {
        let mut rng = seeded_rng(0x2bc0, number);
        let base = match known.get(number as usize) {
            Some(link) => link.clone(),
            None if number % 2 == 0 => {
                pick(&mut rng, &known).clone().with_param("seed", Some(&number.to_string()))
            }
            None => random_link(lesson, Rules::MaybeOff, &mut rng),
        };
        let link =
            with_random_interventions(lesson, &base, &lesson.run_within(&base, 400), 8, &mut rng);
        let trace = lesson.run(&link);
        let query = link.to_string();
        let query = query.split_once('?').map_or("", |(_, query)| query);
        let mut seen = Observed::default();
        moments::<TwoPhaseCommit>(query, |now| {
            let at = now.step.index;
            for (_, note) in now.notes() {
                match note {
                    Note::Applied { tx, decision, .. } => seen.applied.push((at, *tx, *decision)),
                    Note::Verdict { tx, decision: Decision::Commit, .. }
                    | Note::Ended { tx, .. } => {
                        seen.closed.push((at, *tx));
                    }
                    _ => {}
                }
            }
            let sent = now.step.sent_envelopes.iter().map(|id| &now.envelopes[*id as usize]);
            let sent = sent.filter(|envelope| envelope.copy_of.is_none());
            seen.asked.extend(sent.filter_map(|envelope| match envelope.message {
                Message::Ask { tx } => Some((at, tx)),
                _ => None,
            }));
        });
        for part in &trace.parts {
            let Some(at) = part.trigger_event else { continue };
            for (_, tx) in seen.closed.iter().filter(|(event, _)| *event == at) {
                let names = [
                    TRANSFER.to_string(),
                    format!("Transfer {}", tx.0),
                    "the audit".to_string(),
                    format!("Audit {}", tx.0),
                ];
                if names
                    .iter()
                    .any(|name| part.text == wording::commit_point(name, Finality::Final))
                {
                    let early = |(event, event_tx, how): &(u32, Tx, Decision)| {
                        event_tx == tx && (*how == Decision::Abort || *event < at)
                    };
                    assert!(!seen.applied.iter().any(early), "{link}\n{}", part.text);
                    finals += 1;
                }
                let is_final = |name: &String| {
                    let [kept, lost] =
                        [1, 0].map(|sum| wording::end(name, Ending::Final, (sum, 1)));
                    part.text.starts_with(common_prefix(&kept, &lost))
                };
                if part.name == "end" && names.iter().any(is_final) {
                    let later = |(event, event_tx): &(u32, Tx)| event_tx == tx && *event > at;
                    assert!(!seen.asked.iter().any(later), "{link}\n{}", part.text);
                    ends += 1;
                }
            }
        }
    }
    assert!(
        finals > effort::minimum(50) && ends > effort::minimum(50),
        "{finals} commits and {ends} ends were narrated"
    );
}

/// A learner who predicted a wrong answer can open a run in which that answer is correct.
#[test]
fn every_other_answer_is_correct_in_some_run() {
    testing::check_alternative_answers::<TwoPhaseCommit>();
}

/// A later event is told again if its outcome differs from that of the first one.
#[test]
fn a_different_outcome_is_told_again() {
    for (query, part) in [
        ("amount=3000&do=200ms.transfer.C.N1.N2.100", "carried-out"),
        ("do=200ms.crash.N1~210ms.crash.C", "crash"),
        ("do=200ms.crash.C~210ms.transfer.C.N1.N2.100", "order"),
        ("protocol=saga&do=0.audit.C~30ms.audit.C&latency=constant", "audit"),
    ] {
        let trace = run(query);
        let told = trace.parts.iter().filter(|it| it.name == part && it.trigger_event.is_some());
        assert_eq!(told.count(), 2, "{query}");
    }
}
