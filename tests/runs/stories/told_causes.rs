//! Checks that a story tells the crashes, restarts and requests on which its ending may depend.

use super::changes::{at, text};
use super::open;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, InterventionSource, RecordKind, StoryPart};
use session::Session;
use sim::NodeId;
use test_catalog::{catalog, is_example};
use testing::support::{pick, random_intervention, random_time, seeded_rng};

const CRASH_WORDS: &[&str] = &["crash", "down"];
const RESTART_WORDS: &[&str] = &["restart", "back", "return"];

fn check_patterns(check: fn(&dyn AnyLesson) -> Vec<String>) {
    let catalog = catalog();
    let lessons: Vec<_> = catalog.iter().filter(|it| !is_example(it.about().name)).collect();
    let faults = crate::parallel_map(&lessons, |lesson| check(*lesson)).concat();
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

/// Whether a part is at `event`, or a later one names `node` together with one of `words`.
fn tells(session: &Session, event: u32, node: NodeId, words: &[&str]) -> bool {
    let trace = &session.trace;
    let names = [trace.name(node).to_lowercase(), trace.name_in_fault_text(node).to_lowercase()];
    let mentions = |part: &StoryPart| {
        let text = format!("{} {}", part.title, part.text).to_lowercase();
        names.iter().any(|it| text.contains(it)) && words.iter().any(|it| text.contains(it))
    };
    trace.parts.iter().any(|part| {
        part.trigger_event == Some(event) || part.trigger_event > Some(event) && mentions(part)
    })
}

/// Returns the crashes and restarts before the last part of this run that no part tells.
fn untold_outages(session: &Session) -> Vec<String> {
    let trace = &session.trace;
    let parts = session.chapter().unwrap().1.parts.iter();
    let own = parts.filter(|part| part.further_run("").is_none());
    let end = own.map(|part| part.event).max().unwrap();
    let mut untold = Vec::new();
    for interval in &trace.fault_intervals {
        let FaultIntervalKind::Down(node) = interval.kind else { continue };
        let restart = interval.end_event.map(|event| (event, RESTART_WORDS));
        for (event, words) in [(interval.start_event, CRASH_WORDS)].into_iter().chain(restart) {
            let is_shown = (trace.opening_event + 1..=end).contains(&event);
            if is_shown && !tells(session, event, node, words) {
                untold.push(format!("{}: {}", trace.name(node), words[0]));
            }
        }
    }
    untold
}

#[test]
fn a_changed_chapter_tells_each_crash_and_restart_before_its_ending() {
    check_patterns(|lesson| {
        let mut faults = Vec::new();
        for (number, chapter) in (1..).zip(lesson.storyboard().unwrap().chapters) {
            let start = open(chapter.link(lesson.about().name));
            // A chapter may leave out an outage that has no part in its lesson.
            let usual = untold_outages(&start);
            let has_outage = !start.trace.fault_intervals.is_empty();
            let rng = &mut seeded_rng(number, 0);
            for _ in 0..effort::by_level(3, 12, 60) * if has_outage { 3 } else { 1 } {
                let mut link = start.link.clone().with_origin(Some(format!("chapter.{number}")));
                let time = random_time(&start.trace, rng);
                for _ in 0..2 {
                    let node = &pick(rng, &start.trace.cast).code;
                    link.interventions.push(format!("{time}crash.{node}"));
                }
                let untold = untold_outages(&open(link.clone()));
                let new = untold.into_iter().filter(|outage| !usual.contains(outage));
                faults.extend(new.map(|outage| format!("{link}: no part tells {outage}")));
            }
        }
        faults
    });
}

/// Whether a part other than the ending is at `request`, or at an event that it has caused.
fn tells_request(trace: &Trace, request: u32) -> bool {
    let parts = trace.parts.iter().filter(|part| part.name != "ending");
    parts.filter_map(|part| part.trigger_event).any(|event| {
        std::iter::successors(Some(event), |it| trace.record(*it).cause).any(|it| it == request)
    })
}

#[test]
fn a_run_outside_the_chapters_tells_each_of_a_few_requests() {
    check_patterns(|lesson| {
        let start = open(Link::of(lesson.about().name));
        let (commands, rng) = (&start.declared.commands, &mut seeded_rng(0, 0));
        let mut faults = Vec::new();
        for _ in 0..effort::by_level(3, 12, 60) {
            let mut link = Link { skipped_lines: vec!["all".into()], ..start.link.clone() };
            let drawn = (0..200).map(|_| {
                random_time(&start.trace, rng) + &random_intervention(commands, &start.trace, rng)
            });
            let is_request = |text: &String| {
                text.split('.').any(|word| commands.iter().any(|it| it.verb == word))
            };
            link.interventions = drawn.filter(is_request).take(4).collect();
            let trace = open(link.clone()).trace;
            for added in trace.interventions.iter().filter(|it| it.no_effect.is_none()) {
                let is_request = |event: &u32| {
                    matches!(added.source, InterventionSource::Link(_))
                        && trace.record(*event).kind == RecordKind::Command
                };
                if added.event.filter(is_request).is_some_and(|it| !tells_request(&trace, it)) {
                    faults.push(format!("{link}: no part tells {}", added.text));
                }
            }
        }
        faults
    });
}

fn part_events(session: &Session, id: &str) -> Vec<u32> {
    let parts = session.trace.parts.iter().filter(|part| part.name == id);
    parts.filter_map(|part| part.trigger_event).collect()
}

#[test]
fn raft_tells_the_third_crash_which_costs_the_majority() {
    let session = at("raft?chapter=2&do=350ms.crash.A~350ms.crash.B");
    assert_eq!(untold_outages(&session), [""; 0]);
    let third = session.trace.fault_intervals[2].start_event;
    assert_eq!(part_events(&session, "follower-crashes"), [third]);
    assert!(text(&session, "follower-crashes").contains("2 of 5"));
}

#[test]
fn a_read_does_not_return_a_write_that_no_part_told() {
    let session = at("quorum?n=3&r=2&w=2&latency=constant&skip=all&do=0.drop.A-B.1\
                      ~5ms.write.A.latex~30ms.crash.C~40ms.write.A.iodine~80ms.read.B");
    let write = session.trace.interventions.iter().find(|it| it.text.contains("iodine")).unwrap();
    assert!(
        tells_request(&session.trace, write.event.unwrap()),
        "{}",
        session.story().printed_story()
    );
}

#[test]
fn a_fault_gets_a_part_only_if_its_message_is_sent() {
    for (message, count) in [("A-B.1", 1), ("A-B.9", 0)] {
        let session = at(&format!("quorum?skip=all&do=0.dup.{message}~5ms.write.A.latex"));
        assert_eq!(part_events(&session, "fault-duplicate").len(), count, "{message}");
    }
}

#[test]
fn a_proposal_that_a_busy_robot_ignores_does_not_shorten_its_wait() {
    let session = at("paxos?chapter=3&backoff=on&do=352ms.propose.M.purple");
    let rows = session.story().what_if().unwrap().rows;
    assert!(!rows.iter().find(|row| row.subject == "Mia's half").unwrap().is_changed);
}

#[test]
fn two_picks_are_told_and_so_is_their_conflict() {
    let session = at("vv?resolve=keep-siblings&skip=all\
                      &do=10ms.receive.A.20~10ms.ship.B.5~3s.pick.A.A.1~3s.pick.B.B.1");
    let picks: Vec<u32> =
        session.trace.interventions[2..4].iter().flat_map(|it| it.event).collect();
    assert_eq!(part_events(&session, "by-hand"), picks);
    assert!(part_events(&session, "conflict").iter().any(|event| *event > picks[1]));
}

#[test]
fn a_retry_is_told_and_blames_a_crash_only_if_that_erased_the_query() {
    for (faults, is_forgotten) in [
        ("2.02s.crash.E~2.5s.restart.E", true),
        ("1.9s.crash.E~2.5s.restart.E", false),
        ("0.drop.E-M.1", false),
    ] {
        let session = at(&format!("sql?latency=constant&skip=all&do=2s.ask.M~{faults}"));
        assert_eq!(text(&session, "asks-again").contains("crash"), is_forgotten, "{faults}");
    }
}
