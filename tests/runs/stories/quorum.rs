//! The story oracle of quorum reads and writes, and tests of particular stories.

use super::oracle::{Asked, Oracle};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{Message, MessageOutcome, RecordKind, StoryPart};
use session::{Session, Set};
use sim::{NodeId, Status};
use test_catalog::catalog;

pub const ORACLE: Oracle = Oracle {
    is_true,
    failures,
    harms: &[
        ("fresh", "although it was confirmed"),
        ("complete", "although it was confirmed"),
        ("linearizable", "but a later one"),
        ("linearizable", "single chart"),
        ("converged", "copies still differ"),
    ],
    turns,
};

fn events<'t>(trace: &'t Trace, fact: &'t str) -> impl Iterator<Item = u32> + 't {
    (0..=trace.last()).filter(move |at| trace.record(*at).notes.iter().any(|it| it.fact_id == fact))
}

/// Returns the command that led to event `at`.
fn request(trace: &Trace, at: u32) -> u32 {
    match (trace.record(at).kind, trace.record(at).cause) {
        (RecordKind::Command, _) | (_, None) => at,
        (_, Some(cause)) => request(trace, cause),
    }
}

/// Returns the event at which the request behind event `at` ends with `fact`.
fn end(trace: &Trace, at: u32, fact: &str) -> Option<u32> {
    events(trace, fact).find(|end| request(trace, *end) == request(trace, at))
}

/// Returns the messages of one kind that the request behind event `at` has received until then.
fn replies<'t>(trace: &'t Trace, at: u32, kind: &str) -> Vec<&'t Message> {
    let is_reply = |it: &&Message| {
        it.label.starts_with(kind)
            && matches!(it.outcome, MessageOutcome::Arrived(end) if end <= at)
            && request(trace, it.send_event) == request(trace, at)
    };
    trace.messages.iter().filter(is_reply).collect()
}

/// Returns the number of the first version in `text`, such as 2 for "HAS v2A".
fn version(text: &str) -> u32 {
    let number = |rest: &str| rest.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok();
    text.split('v').skip(1).find_map(number).expect("a version")
}

fn result(trace: &Trace, answered: u32) -> u32 {
    replies(trace, answered, "HAS").iter().map(|it| version(&it.label)).max().expect("a reply")
}

/// Returns the versions of the writes that have ended with `fact` before event `at`.
fn writes(trace: &Trace, fact: &str, at: u32) -> Vec<u32> {
    let ended = |sent: &u32| end(trace, *sent, fact).is_some_and(|end| end < at);
    let label = |sent: u32| &trace.messages[trace.record(sent).sent[0] as usize].label;
    events(trace, "writes").filter(ended).map(|sent| version(label(sent))).collect()
}

fn is_true(&Asked { trace, part, event, question }: &Asked, option: &str) -> bool {
    let clinics = || (0..trace.cast.len() as u16).map(NodeId);
    let copy = |id: NodeId, at: u32| version(&trace.state_queries().card(at, id).badge);
    let newest = clinics().map(|id| copy(id, event)).max().expect("a clinic");
    let acks = end(trace, event, "confirmed").map(|at| replies(trace, at, "ACK"));
    let was_down =
        |it: &&Message| trace.state_queries().statuses(event)[it.name.from.index()] == Status::Down;
    let seen = end(trace, event, "answered").map(|at| (result(trace, at), at));
    let is_up = |id: &NodeId| trace.state_queries().statuses(event)[id.index()] == Status::Up;
    let lacking = clinics().filter(is_up).filter(|id| copy(*id, event) < newest).count();
    let may_miss = seen.is_some_and(|(_, at)| lacking >= replies(trace, at, "HAS").len());
    let sure = seen.filter(|_| !may_miss);
    let caught_up_by = || {
        let id = clinics().find(|id| question.starts_with(trace.name(*id))).expect("a name");
        let read = events(trace, "reads").find(|at| *at > event).unwrap_or(trace.last());
        let at = (event..=read).find(|at| copy(id, *at) >= newest)?;
        trace.messages[trace.record(at).message? as usize].label.split(' ').next()
    };
    let shows_both = || {
        let adds: Vec<u32> = events(trace, "adds").take_while(|at| *at <= event).collect();
        let confirmed = adds.iter().filter_map(|at| end(trace, *at, "confirmed")).max()?;
        let read = events(trace, "answered").find(|at| request(trace, *at) > confirmed)?;
        let entry = |at: &u32| trace.record(*at).text.split(['“', '”']).nth(1);
        let seen = &trace.record(read).notes.iter().find(|it| it.fact_id == "answered")?.text;
        Some(adds.iter().filter_map(entry).all(|entry| seen.contains(entry)))
    };
    match (part, option) {
        ("next-add", "Yes, it shows both") => shows_both() == Some(true),
        ("next-add", "No, an entry is missing") => shows_both() == Some(false),
        ("write", "The other clinics are enough") => {
            acks.is_some_and(|it| !it.iter().any(was_down))
        }
        ("write", "It succeeds once every clinic has it") => {
            acks.is_some_and(|it| it.len() == trace.cast.len())
        }
        ("write", "It fails") => end(trace, event, "write-fails").is_some(),
        ("restart", "No, its copy is still old when a doctor reads") => caught_up_by().is_none(),
        ("restart", "Yes, another clinic sends it unprompted") => {
            matches!(caught_up_by(), Some("SYNC" | "REPLAY"))
        }
        ("restart", "Yes, the original message arrives late") => caught_up_by() == Some("WRITE"),
        ("read", "For sure, the latest confirmed write") => {
            sure.is_some_and(|(it, at)| writes(trace, "confirmed", at).last() == Some(&it))
        }
        ("read", "Possibly an old version") => may_miss || seen.is_some_and(|(it, _)| it < newest),
        ("read", "An error") => end(trace, event, "read-fails").is_some(),
        ("read", "For sure, a write that was never confirmed") => {
            sure.is_some_and(|(it, at)| writes(trace, "write-fails", at).contains(&it))
        }
        _ => panic!("unknown: {question} {option}"),
    }
}

fn failures(trace: &Trace) -> Vec<String> {
    let count = |fact| events(trace, fact).count();
    let kinds = [
        ("write", count("writes") + count("adds"), count("confirmed")),
        ("read", count("reads"), count("answered")),
    ];
    let failed = kinds.into_iter().filter(|(_, begun, succeeded)| begun > succeeded);
    failed.map(|(noun, ..)| noun.to_string()).collect()
}

/// Returns the first read's result, and the first result that is older than the one before it.
fn turns(trace: &Trace) -> Vec<u32> {
    let reads: Vec<u32> = events(trace, "answered").collect();
    let older = reads.windows(2).find(|it| result(trace, it[1]) < result(trace, it[0]));
    reads.first().into_iter().chain(older.map(|it| &it[1])).copied().collect()
}

/// Opens a run with its adaptive story.
fn open(link: &str) -> Session {
    testing::page::by_button(&catalog(), Link::parse(link))
}

/// Opens the last chapter and changes one setting.
fn last_chapter_with(name: &'static str, value: u16) -> Session {
    let chapter = open("quorum").storyboard().unwrap().chapters[2].link("quorum");
    let session = Session::open(&catalog(), chapter).unwrap();
    session.update(&catalog(), Set::Param(name, Some(value.to_string())))
}

fn told<'s>(session: &'s Session, name: &str) -> Vec<&'s StoryPart> {
    session.trace.parts.iter().filter(|it| it.name == name && it.trigger_event.is_some()).collect()
}

#[test]
fn the_stories_of_adds_are_true_with_any_quorums() {
    let catalog = catalog();
    let lesson = catalog.get("quorum").unwrap();
    for experiment in lesson.tables().experiments.iter().filter(|it| it.query.contains(".add.")) {
        for settings in ["", "&r=1&w=1&seed=2", "&r=5&w=5", "&write_back=on"] {
            let link = Link::parse(&format!("quorum?{}{settings}", experiment.query));
            let trace = lesson.run(&link);
            assert!(trace.parts.iter().any(|it| it.name == "next-add" && it.question.is_some()));
            assert_eq!(super::walk::faults(&ORACLE, &trace), [""; 0], "{link}");
        }
    }
}

fn read_answer(link: &str) -> Option<&'static str> {
    let session = open(link);
    let question = told(&session, "read")[0].question.as_ref()?;
    Some(question.options[question.revealed_answer?.0])
}

#[test]
fn a_read_of_a_failed_write_is_not_the_latest_confirmed_write() {
    assert_eq!(read_answer("quorum?w=5"), Some("For sure, a write that was never confirmed"));
    let session = open("quorum?w=5");
    assert!(told(&session, "answer")[0].text.contains("never confirmed"));
    assert!(told(&session, "ending")[0].text.contains("“penicillin” at Clinic A failed"));
}

#[test]
fn a_read_of_a_recent_write_is_not_credited_to_the_overlap() {
    let catalog = catalog();
    let lesson = catalog.get("quorum").unwrap();
    let run = |id| lesson.run(&lesson.experiment(id).unwrap().opening_link("quorum"));
    let tells = |trace: &Trace, read: usize, words: &str| {
        let at = events(trace, "answered").nth(read);
        trace.parts.iter().any(|part| part.trigger_event == at && part.text.contains(words))
    };
    assert!(tells(&run("write-back"), 0, "wrote it back"));
    assert!(tells(&run("new-then-old"), 0, "as soon as it has it"));
    // The second read returns v3, which is confirmed while the read is running.
    assert!(!tells(&run("busy"), 1, "in both groups"));
}

#[test]
fn a_read_without_a_confirmed_write_is_not_the_latest_confirmed_write() {
    assert_eq!(read_answer("quorum?skip=all&do=5ms.read.B"), None);
    let missed = "quorum?r=1&latency=constant&skip=all&do=0.split.A~5ms.write.A.latex~200ms.read.B";
    assert_eq!(read_answer(missed), Some("Possibly an old version"));
}

#[test]
fn a_second_read_that_loses_the_allergy_is_told_with_both_broken_guarantees() {
    let session = super::without_chapter(last_chapter_with("r", 2));
    assert!(session.trace.records.iter().any(|record| !record.violated_guarantees.is_empty()));
    let [first, second] = told(&session, "answer")[..] else { panic!("two reads") };
    assert!(first.text.contains("sees “penicillin”") && second.text.contains("sees no allergies"));
    let ending = &told(&session, "ending")[0].text;
    assert!(ending.contains("a later one no allergies") && ending.contains("copies still differ"));
}

#[test]
fn the_last_chapter_makes_its_point_with_any_number_of_clinics() {
    for n in 1..=9 {
        let trace = &last_chapter_with("n", n).trace;
        assert!(trace.complaints.is_empty(), "{n}");
        let results: Vec<u32> = events(trace, "answered").map(|at| result(trace, at)).collect();
        assert_eq!(results, [2, if n < 3 { 2 } else { 1 }], "{n}");
    }
}
