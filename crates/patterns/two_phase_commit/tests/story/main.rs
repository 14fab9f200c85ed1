//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod cards;
mod rows;

use lesson::draw::Room;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{AnyStory, Telling};
use lesson::{Lesson, SceneOptions};
use sim::NodeId;
use testing::stories::{Asked, CatalogEntry, Subject};
use two_phase_commit::{TwoPhaseCommit, guide};

/// Chapter 1 with a pause that puts the chapter's crash off until after its restart.
const MISSED_RESTART: &str = "protocol=none&latency=constant&note=chapter.1\
    &do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C~10ms.pause.C~350ms.resume.C";

const SUBJECT: Subject = Subject {
    entry: || CatalogEntry::lazy::<TwoPhaseCommit>(guide::lesson),
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: &[
        "concurrent=2&do=1ms.crash.C&note=chapter.2",
        "protocol=none&concurrent=2&latency=constant&do=20ms.crash.C.0~300ms.restart.C\
         ~400ms.audit.C&note=chapter.1",
        "off=check-money&amount=3000&note=chapter.2",
        "off=read-log&note=chapter.2",
        "off=log-then-ack&note=chapter.2",
        "coordinators=3&note=chapter.2",
        "concurrent=4&note=chapter.2",
        "do=0.drop.N2-C.1&note=chapter.2",
        "participants=3&do=1ms.crash.N3&note=chapter.2",
        "participants=6&do=19.74ms.crash.N3&note=chapter.2",
        "do=60ms.crash.C&note=chapter.2",
        "do=38ms.crash.N1&note=chapter.2",
        "do=20ms.split.N2&note=chapter.2",
        "do=35ms.split.C&note=chapter.2",
        "do=29.544ms.crash.C&note=chapter.2",
        "do=19.544ms.split.C&note=chapter.2",
        "do=29.544ms.crash.N1&note=chapter.2",
        "latency=constant&do=30ms.crash.C~400ms.restart.C~0.split.N1&note=chapter.3",
        "latency=constant&do=30ms.crash.C~400ms.restart.C~35ms.split.N1&note=chapter.3",
        "latency=constant&do=30ms.crash.C~400ms.restart.C~35ms.crash.N1&note=chapter.3",
        "do=58.806ms.crash.N1&note=chapter.2",
        "do=0.split.C&note=chapter.2",
        "do=48ms.split.C&note=chapter.2",
        "latency=constant&do=30ms.crash.C~400ms.restart.C~25ms.drop.N2-C.1&note=chapter.3",
        "off=log-then-vote&latency=constant&do=30ms.crash.C~400ms.restart.C&note=chapter.3",
        "off=never-guess&note=chapter.2",
        "protocol=three-phase&do=29.544ms.split.N2~1s.heal&note=chapter.2",
        "off=lock&note=chapter.2",
        "do=5ms.dup.C-N2.1&note=chapter.2",
        "do=0.dup.N1-C.1~0.dup.C-N1.2&note=chapter.2",
        "do=0.drop.C-N2.2~0.dup.N2-C.2&note=chapter.2",
        "do=0.drop.N1-C.2&note=chapter.2",
        "do=0.delay.N1-C.1.1s&note=chapter.2",
        "protocol=none&do=0.dup.C-N1.1~0.drop.C-N2.1&note=chapter.2",
        "off=presume-abort&latency=constant&do=30ms.crash.C~400ms.restart.C&note=chapter.3",
        "off=read-log&latency=constant&do=30ms.crash.C~400ms.restart.C&note=chapter.3",
        "protocol=three-phase&do=29.544ms.split.N2&note=chapter.2",
        "off=commit-point&note=chapter.2",
        "off=commit-point&do=40ms.crash.C~200ms.restart.C&note=chapter.2",
        "off=all-votes&note=chapter.2",
        "off=read-log&do=30ms.crash.C~1s.restart.C&note=chapter.2",
        "do=0.pause.C&note=chapter.2",
        "do=0.pause.C~1s.crash.C&note=chapter.2",
        "do=0.pause.N1&note=chapter.2",
        "do=0.hold.N1-C.1&note=chapter.2",
        "do=19.544ms.crash.N1&note=chapter.2",
        "do=48ms.crash.C&note=chapter.2",
        "do=48ms.split.C~1s.heal&note=chapter.2",
        "do=48ms.crash.N2~1s.restart.N2&note=chapter.2",
        "do=48ms.pause.N2~1s.resume.N2&note=chapter.2",
        "do=1s.transfer.C.N1.N1.5&note=chapter.2",
        "do=30ms.crash.N2~1s.transfer.C.N1.N2.5~1010ms.transfer.C.N1.N2.6&note=chapter.2",
        "concurrent=2&amount=100&vote_timeout=60ms&note=chapter.2",
        "protocol=saga&do=70ms.split.N2&note=chapter.2",
        "protocol=saga&do=65ms.crash.C&note=chapter.2",
        "protocol=three-phase&do=50ms.split.N1&note=chapter.2",
        "protocol=three-phase&do=70ms.split.N2&note=chapter.2",
        "protocol=cooperative&do=0.drop.C-N2.1~30ms.crash.C&note=chapter.2",
        "coordinators=3&do=1ms.crash.N3&note=chapter.2",
        "do=1ms.crash.C&note=chapter.2",
        "protocol=none&do=1ms.crash.N1&note=chapter.2",
        "protocol=saga&do=1ms.crash.N2&note=chapter.2",
        "off=only-once&do=0.drop.N2-C.2&note=chapter.2",
        "off=never-guess&latency=constant&do=30ms.crash.C~400ms.restart.C&note=chapter.3",
        "coordinators=3&latency=constant&do=30ms.crash.C~400ms.restart.C&note=chapter.3",
        "delay=1ms&force=1ms&latency=constant&do=30ms.crash.C~400ms.restart.C&note=chapter.3",
        "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C\
         ~350ms.crash.N2&note=chapter.1",
        "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C\
         ~20001us.crash.N1~106ms.restart.N1&note=chapter.1",
        MISSED_RESTART,
        "latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C~10ms.pause.C\
         ~350ms.resume.C&note=chapter.1",
        "do=0.disk.C.2s&note=chapter.2",
        "protocol=none&latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C\
         ~0.disk.N2.2s&note=chapter.1",
        "do=0.disk.N2.500ms&note=chapter.2",
        "do=0.delay.N1-C.1.150ms&note=chapter.2",
    ],
    is_true,
    has_problem,
    forecasts: &[],
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

const COORDINATOR: NodeId = NodeId(0);
const A: NodeId = NodeId(1);
const B: NodeId = NodeId(2);

/// Returns each announced fact, with its event and its node.
fn facts(trace: &Trace) -> impl Iterator<Item = (u32, NodeId, &'static str)> + '_ {
    let records = (0..).zip(&trace.records);
    records.flat_map(|(at, it)| it.notes.iter().map(move |note| (at, note.node, note.fact_id)))
}

/// Returns the first of `wanted` that `node` announces.
fn first_of(trace: &Trace, node: NodeId, wanted: &[&str]) -> Option<&'static str> {
    facts(trace).find(|(_, by, fact)| *by == node && wanted.contains(fact)).map(|(.., fact)| fact)
}

/// Whether the transfer changes the balance of `node` for good. An audit commits only after it.
fn changes(trace: &Trace, node: NodeId) -> bool {
    let first = first_of(trace, node, &["debits", "credits", "commits", "aborts", "aborts-alone"]);
    let is_undone = first_of(trace, node, &["compensates"]).is_some();
    matches!(first, Some("debits" | "credits" | "commits")) && !is_undone
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, question, .. } = *asked;
    if question.contains("about to restart") {
        let is_restart =
            |(at, by, fact)| at > asked.event && (by, fact) == (COORDINATOR, "restarts");
        assert!(facts(trace).any(is_restart));
        return match option {
            "It is added to B" | "It is added to other accounts" => changes(trace, B),
            "It goes back to A" | "It stays in A" => !changes(trace, A),
            "It stays lost" | "It is lost" => changes(trace, A) && !changes(trace, B),
            _ => panic!("unknown option {option}"),
        };
    }
    if question.contains("What happens to account B") {
        return changes(trace, B) == (option == "It gets its money");
    }
    if question.contains("What does the coordinator send") {
        let mut sent = trace.messages.iter().filter(|it| it.name.from == COORDINATOR);
        let next = sent.find(|it| it.send_event > asked.event).expect("a message");
        return next.label.starts_with(option.trim_start_matches("A new "));
    }
    if question.contains("certain to commit") {
        let decision = facts(trace).find(|(.., fact)| *fact == "decides-commit");
        let text = &trace.record(decision.expect("a commit").0).text;
        return match option {
            "It already is" => text.contains("receives YES"),
            "When COMMIT is on the coordinator’s disk" => text.contains("the coordinator's disk"),
            _ => text.contains("receives COMMIT"),
        };
    }
    assert!(question.contains("What may it do"), "unknown question {question}");
    let node = NodeId(question["Node ".len()..][..1].parse().expect("a node's number"));
    let takes_over = first_of(trace, node, &["takes-over"]).is_some();
    let action = first_of(trace, node, &["asks-for-decision", "takes-over", "commits", "aborts"]);
    match option {
        "Ask the other nodes, then decide" => takes_over,
        "Keep the lock and keep asking" | "Only wait for the coordinator" => {
            !takes_over && action == Some("asks-for-decision")
        }
        "Commit, because it voted yes" => action == Some("commits"),
        "Abort after a timeout" => action == Some("aborts"),
        _ => panic!("unknown option {option}"),
    }
}

/// Whether a request for the decision has found the coordinator down.
fn has_problem(trace: &Trace, further_run: &str) -> bool {
    assert!(["sends-again", "remedies"].contains(&further_run));
    let mut outages =
        trace.fault_intervals.iter().filter(|it| it.kind == FaultIntervalKind::Down(COORDINATOR));
    outages.any(|outage| {
        (outage.start_event..outage.end_event.unwrap_or(trace.last())).any(|at| {
            let text = &trace.record(at).text;
            text.contains("Commit or abort?") && text.contains("to the coordinator is lost")
        })
    })
}

const PROBLEM: &str = "latency=constant&do=20ms.crash.C.0~300ms.restart.C~400ms.audit.C";
const LIMIT: &str = "latency=constant&do=30ms.crash.C~400ms.restart.C";

fn told(chapter: usize, query: &str) -> Telling {
    let trace = guide::lesson().run(&Link::parse(&format!("two-phase-commit?{query}")));
    let telling = TwoPhaseCommit::story().expect("a story").tell((chapter - 1, None), &trace);
    assert!(telling.fits, "{query}");
    telling
}

fn text_of(telling: &Telling, id: &str) -> String {
    telling.parts.iter().find(|part| part.id == id).expect("the part").text.to_string()
}

#[test]
fn backups_are_offered_only_after_a_wait_for_the_coordinator() {
    let offers =
        |settings: &str| !told(3, &format!("{settings}&{LIMIT}")).offered_run_ids.is_empty();
    for settings in ["protocol=basic", "protocol=presumed-abort", "amount=3000"] {
        assert!(offers(settings), "{settings}");
    }
    for settings in ["protocol=none", "protocol=saga", "off=never-guess", "delay=1ms&force=1ms"] {
        assert!(!offers(settings), "{settings}");
    }
}

#[test]
fn only_the_chapters_own_amount_is_in_a_title_or_a_question() {
    let telling = told(1, &format!("protocol=none&amount=700&{PROBLEM}"));
    let questions = telling.parts.iter().filter_map(|part| Some(part.question.as_ref()?.question));
    let labels: Vec<&str> = questions.chain(telling.parts.iter().map(|it| it.title)).collect();
    assert_eq!(labels.len(), 5);
    assert!(labels.iter().all(|label| !label.contains('$')), "{labels:?}");
}

#[test]
fn the_audit_finds_what_each_protocol_leaves() {
    for (settings, sum) in [
        ("protocol=none&participants=3&amount=2500", "$5,000 instead of $7,500"),
        ("protocol=basic&participants=3", "[[$7,500]]."),
        ("protocol=saga&participants=5", "[[$12,250]] instead of $12,500"),
    ] {
        let text = text_of(&told(1, &format!("{settings}&{PROBLEM}")), "audit");
        assert!(text.contains(sum), "{text}");
    }
}

#[test]
fn a_node_that_aborts_alone_is_not_said_to_hear_abort() {
    let link = Link::parse("two-phase-commit?protocol=three-phase&do=29.544ms.split.N2");
    let story = TwoPhaseCommit::story().expect("a story");
    let telling = story.tell((1, None), &guide::lesson().run(&link));
    assert_eq!(telling.parts.last().expect("a part").id, "every-vote");
}

#[test]
fn a_no_vote_leaves_only_the_other_accounts_locked() {
    let text = text_of(&told(3, &format!("amount=3000&{LIMIT}")), "abort");
    assert!(text.contains("account B was locked for 430\u{a0}ms"), "{text}");
}

#[test]
fn the_customer_tells_how_the_transfer_ends() {
    for (query, words) in [
        ("do=20ms.split.N2", "Canceled. I still have my money."),
        ("do=20ms.split.N1", "Canceled, but my money is locked."),
        ("do=30ms.crash.N1", "Why is my account locked?"),
        ("protocol=none&do=0.split.C~20ms.crash.C~1s.restart.C", "I get no answer."),
    ] {
        let trace = guide::lesson().run(&Link::parse(&format!("two-phase-commit?{query}")));
        for room in Room::ALL {
            let scene =
                trace.state_queries().scene(&trace, trace.last(), room, &SceneOptions::default());
            let scene = scene.expect("a scene");
            let texts = scene.item("speech").expect("a bubble").texts();
            let lines: Vec<_> = texts.iter().map(|text| text.content.as_str()).collect();
            assert_eq!(lines.join(" "), words, "{query}");
            let mut problems = scene.layout_problems();
            problems.retain(|it| it.contains("speech"));
            assert_eq!(problems, [""; 0], "{query} {room:?}");
        }
    }
}
