//! Tests the chapters under other settings and faults, with oracles that read the untyped trace.

mod forecasts;

use lesson::draw::{Item, Room};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome};
use lesson::telling::{Telling, ToldPart};
use testing::stories::{Asked, CatalogEntry, Subject};

/// Returns a query for the first chapter's run with further interventions.
macro_rules! problem_with {
    ($interventions:literal) => {
        concat!(
            "model=timeout&timeout=1.5s&latency=constant&workload=empty&",
            "note=chapter.1&do=2.1s.slow.S2~",
            $interventions
        )
    };
}

/// Returns a query for the third chapter's run with further interventions.
macro_rules! limit_with {
    ($interventions:literal) => {
        concat!(
            "latency=constant&workload=empty&note=chapter.3&",
            "do=3.7s.crash.S2~3.7s.gc.S3.2000~",
            $interventions
        )
    };
}

const SUBJECT: Subject = Subject {
    entry: || {
        CatalogEntry::lazy::<failure_detector::FailureDetector>(failure_detector::guide::lesson)
    },
    folder: env!("CARGO_MANIFEST_DIR"),
    other_runs: &[
        // The pattern, switched on in its first chapter
        "chapter=1&model=normal",
        "chapter=1&model=adaptive",
        "chapter=1&model=normal&phi=0.5",
        "chapter=1&detector=swim",
        // A delayed heartbeat that heads into a cut.
        problem_with!("1.895s.split.M"),
        // A monitor that misses a pause, and a standby that misses a failover.
        "latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000~5.36s.crash.M\
         &note=chapter.3",
        "model=timeout&timeout=1.5s&latency=constant&workload=empty&do=2.1s.slow.S2~1s.crash.B\
         &note=chapter.1",
        // A heartbeat that is lost just before the crash.
        "do=8.625s.drop.S3-M.9&note=chapter.2",
        // Thresholds and timeouts between the points of the grid.
        "phi=4&note=chapter.2",
        "alert=5&note=chapter.2",
        "model=timeout&timeout=1.01s&note=chapter.2",
        "model=timeout&timeout=1.5s&note=chapter.2",
        "model=timeout&timeout=1s&latency=constant&workload=empty&do=2.1s.slow.S2&note=chapter.1",
        "model=timeout&timeout=1.6s&latency=constant&workload=empty&do=2.1s.slow.S2&note=chapter.1",
        "phi=11&latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000&note=chapter.3",
        "model=timeout&timeout=1s&latency=constant&workload=empty&\
         do=3.7s.crash.S2~3.7s.gc.S3.2000&note=chapter.3",
        // Settings from the drawer.
        "model=timeout&timeout=1.5s&slow=5s&latency=constant&workload=empty&do=2.1s.slow.S2&\
         note=chapter.1",
        "slow=1.5s&note=chapter.2",
        "sigma_min=500ms&note=chapter.2",
        "pause=1s&note=chapter.2",
        "off=skip-outage&note=chapter.2",
        "off=two-thresholds&note=chapter.2",
        "off=two-thresholds&latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000&\
         note=chapter.3",
        "action=restart&note=chapter.2",
        "action=alert&note=chapter.2",
        "detector=swim&suspicion=20&latency=constant&workload=empty&\
         do=3.7s.crash.M2~3.7s.pause.M3~23.7s.resume.M3&note=chapter.3",
        "detector=swim&members=5&suspicion=0&skip=all&do=1s.pause.M3~3.5s.resume.M3&\
         note=chapter.3.5",
        "detector=swim&workload=empty&note=chapter.2",
        "detector=swim&periods=1&note=chapter.2",
        // Added faults.
        "do=875ms.hold.S4-M.1&note=chapter.2",
        "do=0.drop.S1-M.3&note=chapter.2",
        "do=0.drop.S1-M.8&note=chapter.2",
        "do=0.drop.M-G.1&note=chapter.2",
        "do=0.delay.M-G.1.1100ms&note=chapter.2",
        "do=3s.crash.O&note=chapter.2",
        "do=6s.crash.M&note=chapter.2",
        "do=3s.crash.G&note=chapter.2",
        "do=1s.crash.G~2s.restart.G&note=chapter.2",
        "do=11s.crash.B&note=chapter.2",
        "do=3.5s.crash.S1~15s.crash.B&note=chapter.2",
        "do=3.5s.pause.S1~5.04s.resume.S1&note=chapter.2",
        "do=3s.split.B&note=chapter.2",
        "model=timeout&timeout=1.5s&latency=constant&workload=empty&do=2.1s.slow.S2~1s.crash.O&\
         note=chapter.1",
        "latency=constant&workload=empty&do=3.7s.crash.S2~3.7s.gc.S3.2000~0.delay.S3-M.2.100ms&\
         note=chapter.3",
        "detector=swim&do=1s.split.M1&note=chapter.2",
        limit_with!("0.split.S2"),
        limit_with!("0.split.S3"),
        limit_with!("1s.pause.B"),
        limit_with!("3.7s.crash.M"),
        limit_with!("0.hold.S3-M.5"),
        problem_with!("0.split.O,S2~7.645s.heal"),
        problem_with!("1s.split.O,B"),
        limit_with!("7s.crash.S3"),
        limit_with!("5.6s.split.S3"),
        problem_with!("1s.crash.O~8s.restart.O"),
        problem_with!("3s.crash.M~8s.restart.M"),
        problem_with!("2.995s.crash.B"),
        limit_with!("3.7s.split.G,O"),
        problem_with!("1s.crash.S2"),
        problem_with!("0.stop.S1&off=first-heartbeat"),
        problem_with!("0.pause.S4"),
        limit_with!("0.drop.M-G.1&off=repeat-orders"),
        "do=3.5s.split.M&note=chapter.2",
        "do=8s.crash.M~9s.restart.M&note=chapter.2",
        "do=5.1s.crash.S2&note=chapter.2",
        "off=own-pause&do=2s.freeze.M.3000&note=chapter.2",
        "do=2s.clock.M.0,300%&note=chapter.2",
        "workload=empty&note=chapter.2",
        "detector=swim&members=4&do=1s.crash.M1~2s.restart.M1&note=chapter.2",
        "detector=swim&members=4&off=look-again&do=1s.split.M1~30s.heal&note=chapter.2",
        "detector=swim&members=4&loss=50%&note=chapter.2",
        "do=3s.cut.O-S1&note=chapter.2",
        "do=4.625s.delay.S3-M.5.426ms&note=chapter.2",
        "do=3.2s.pause.S1~3.7s.resume.S1&note=chapter.2",
        // The meanings of message faults
        "do=0.dup.S1-M.2~0.dup.M-G.1~0.dup.M-O.1&note=chapter.2",
        "do=0.drop.S1-M.1~0.drop.S3-M.10~0.drop.S3-O.1&note=chapter.2",
        "do=0.drop.G-M.1~0.drop.O-S3.1&note=chapter.2",
        "do=0.drop.G-B.1~0.drop.M-O.1&note=chapter.2",
        "detector=swim&members=4&do=0.drop.M1-M2.1~0.dup.M2-M1.1&note=chapter.2",
    ],
    is_true,
    has_problem,
    forecasts: forecasts::ALL,
};

testing::story_tests!(SUBJECT);
testing::outage_tests!(SUBJECT);

/// Returns the events of the notes whose fact starts with `fact`, and which name `node`.
fn events(trace: &Trace, fact: &str, node: &str) -> Vec<u32> {
    let names = |text: &str| text.split(node).skip(1).any(|it| !it.starts_with(char::is_numeric));
    let has_note = |at: &u32| {
        let record = trace.record(*at);
        let mut notes = record.notes.iter();
        let is_sender = fact == "heard" && names(&record.text);
        notes.clone().any(|it| it.fact_id.starts_with(fact))
            && (is_sender || notes.any(|it| names(&it.text)))
    };
    (0..=trace.last()).filter(has_note).collect()
}

/// Returns whether `fact` is noted about Service 2 while the heartbeat that it sends at the
/// question's event is on its way.
fn precedes_heartbeat(asked: &Asked, fact: &str) -> bool {
    let trace = asked.trace;
    let copies = trace.messages.iter().filter(|it| it.send_event == asked.event);
    let arrivals = copies.filter_map(|it| match it.outcome {
        MessageOutcome::Arrived(at) => Some(at),
        _ => None,
    });
    let arrival = arrivals.min().expect("the heartbeat arrives");
    events(trace, fact, "Service 2").iter().any(|at| (asked.event..arrival).contains(at))
}

/// Returns whether `node` counts as dead before it is first heard from after its pause.
fn is_treated_as_dead(trace: &Trace, node: &str, from: u32) -> bool {
    if node.starts_with("Member") {
        return !events(trace, "declares-dead", node).is_empty();
    }
    let resumes = |at: &u32| {
        let mut notes = trace.record(*at).notes.iter();
        notes.any(|it| it.fact_id == "resumes" && trace.name(it.node) == node)
    };
    let resumed = (from..=trace.last()).find(resumes).unwrap_or(u32::MAX);
    let heard = events(trace, "heard", node).into_iter().find(|at| *at > resumed);
    let failovers = events(trace, "orders-failover", node);
    failovers.iter().any(|at| (from..heard.unwrap_or(u32::MAX)).contains(at))
}

fn is_true(asked: &Asked, option: &str) -> bool {
    let Asked { trace, event, decided, .. } = *asked;
    let is_decided = |fact| trace.record(decided).notes.iter().any(|it| it.fact_id == fact);
    let kind = if trace.node_by_code("M").is_some() { "Service" } else { "Member" };
    let dead = || [2, 3].map(|it| is_treated_as_dead(trace, &format!("{kind} {it}"), event));
    match option {
        "Wait for the heartbeat" => !precedes_heartbeat(asked, "suspects"),
        "Ask Service 2 whether it is alive" => {
            let ends = (trace.node_by_code("M"), trace.node_by_code("S2"));
            trace.messages.iter().any(|it| (Some(it.name.from), Some(it.name.to)) == ends)
        }
        "Declare Service 2 dead" => precedes_heartbeat(asked, "suspects"),
        "Send an alert, but move no traffic" => {
            precedes_heartbeat(asked, "alerts") && !precedes_heartbeat(asked, "orders-failover")
        }
        "Fail over to the standby" => precedes_heartbeat(asked, "orders-failover"),
        "Nothing" => !["alerts", "suspects"].iter().any(|it| precedes_heartbeat(asked, it)),
        "Declare them dead" | "Leave them running" => {
            let mut services = trace.cast.iter().filter(|it| it.name.starts_with("Service"));
            let are_dead = services.all(|it| !events(trace, "suspects", &it.name).is_empty());
            are_dead == (option == "Declare them dead")
        }
        "Only Service 2" | "Only Member 2" => dead() == [true, false],
        "Both" => dead() == [true, true],
        "Neither" => dead() == [false, false],
        "Declare the silent member dead" => is_decided("declares-dead"),
        "Warn the others, and wait" | "Keep it to itself" => {
            let prober = trace.record(decided).node;
            let mut later = trace.messages.iter().filter(|it| it.send_event >= decided);
            let warns = later
                .any(|it| Some(it.name.from) == prober && trace.message_title(it).contains('“'));
            is_decided("suspects") && warns == (option != "Keep it to itself")
        }
        _ => panic!("no oracle for “{option}” in “{}”", asked.question),
    }
}

/// Both further runs are about a paused service that was treated as dead.
fn has_problem(trace: &Trace, _further_run: &str) -> bool {
    let is_crash = |kind: &FaultIntervalKind| {
        Some(kind) == trace.node_by_code("S3").map(FaultIntervalKind::Down).as_ref()
    };
    let is_down = |at: u32| {
        let mut crashes = trace.fault_intervals.iter().filter(|it| is_crash(&it.kind));
        crashes.any(|it| it.start_event <= at && it.end_event.is_none_or(|end| at < end))
    };
    events(trace, "orders-failover", "Service 3").iter().any(|at| !is_down(*at))
}

/// Returns the run of `query`, and the chapter with this index as that run tells it.
fn told(chapter: usize, query: &str) -> (Trace, Telling) {
    let lesson = failure_detector::guide::lesson();
    let trace = lesson.run(&Link::parse(&format!("failure-detector?{query}")));
    assert_eq!(trace.complaints, [], "{query}");
    let telling = lesson.story().expect("a story").tell((chapter, None), &trace);
    assert!(telling.fits, "{query}");
    (trace, telling)
}

fn part<'t>(telling: &'t Telling, id: &str) -> &'t ToldPart {
    telling.parts.iter().find(|part| part.id == id).expect(id)
}

fn replaces_service_2(trace: &Trace) -> bool {
    !events(trace, "orders-failover", "Service 2").is_empty()
}

fn decimal(tenths: u32) -> String {
    format!("{}.{}", tenths / 10, tenths % 10)
}

#[test]
fn dragging_a_threshold_keeps_the_parts_that_show_the_curve() {
    let ids = |telling: &Telling| -> Vec<&str> {
        telling.parts.iter().take(6).map(|part| part.id).collect()
    };
    let usual = ids(&told(1, "").1);
    for value in (5..=160).map(decimal) {
        for query in [format!("phi={value}"), format!("phi=16&alert={value}")] {
            let (trace, telling) = told(1, &query);
            assert_eq!(ids(&telling), usual, "{query}");
            let mut cues = telling.parts[..6].iter().flat_map(|part| part.cues);
            assert!(cues.all(|cue| !["timeline", "traffic"].contains(cue)), "{query}");
            let shows_restart = telling.parts.iter().any(|part| part.id == "needless-restart");
            assert_eq!(shows_restart, replaces_service_2(&trace), "{query}");
        }
    }
}

#[test]
fn the_threshold_named_after_a_false_alarm_is_the_lowest_that_avoids_it() {
    for settings in ["model=normal", "model=logistic", "model=exponential", "slow=800ms", "seed=7"]
    {
        let (_, telling) = told(1, &format!("{settings}&phi=0.5"));
        let text = &part(&telling, "adapts").text;
        let named = text.split("threshold of ").nth(1).and_then(|rest| rest.split(' ').next());
        let tenths = (named.expect(text).parse::<f64>().expect(text) * 10.0 + 0.5) as u32;
        let run = |tenths| told(1, &format!("{settings}&phi={}", decimal(tenths))).0;
        assert!(!replaces_service_2(&run(tenths)), "{settings}");
        assert!(replaces_service_2(&run(tenths - 1)), "{settings}");
    }
}

#[test]
fn the_timeout_that_chapter_1_names_avoids_its_false_alarm() {
    let query = "model=timeout&timeout=5s&latency=constant&workload=empty&do=2.1s.slow.S2";
    assert!(!replaces_service_2(&told(0, query).0));
}

#[test]
fn a_service_that_was_called_lucky_is_replaced_if_it_pauses_before_a_heartbeat() {
    let query = "phi=16&latency=constant&workload=empty&do=3.7s.crash.S2";
    let (_, telling) = told(2, &format!("{query}~3.7s.gc.S3.2000"));
    assert!(
        part(&telling, "still-uncertain").text.contains("lucky")
            && telling.offered_run_ids.is_empty()
    );
    let (trace, _) = told(2, &format!("{query}~4.62s.gc.S3.2000"));
    assert!(has_problem(&trace, ""));
}

#[test]
fn a_part_that_names_a_service_outside_the_close_up_gets_the_overview() {
    let (trace, telling) = told(2, limit_with!("0.split.S4"));
    let storyboard = failure_detector::guide::lesson().storyboard().expect("a storyboard");
    let event = part(&telling, "same-silence").event;
    let mut direction = telling.scene_options(storyboard, event, "same-silence");
    for shows_clients in [false, true] {
        let scene = view::stage::scene(&trace, event, Room::Wide, &direction).expect("a scene");
        let items = scene.items_back_to_front();
        let mut texts = items.iter().flat_map(Item::texts);
        assert_eq!(texts.any(|it| &*it.content == "Clients"), shows_clients);
        direction.mentioned_nodes.push("S4");
    }
}

#[test]
fn a_row_names_the_cause_in_its_own_run() {
    let lesson = failure_detector::guide::lesson();
    for (query, key, cell, cause) in [
        ("do=3.5s.split.M&note=chapter.2", "false-alarms", "4", "several services"),
        ("do=3.5s.split.M&note=chapter.2", "clients-S3", "No answers", "cut off from the gateway"),
        ("do=4.4s.crash.G&note=chapter.2", "clients-S1", "No answers", "gateway"),
        ("do=4.4s.split.O,B&note=chapter.2", "clients-S3", "No answers", "the standby"),
        ("do=0.drop.S2-M.5&note=chapter.2", "false-alarms", "1 (Service 2)", "lost heartbeat"),
        ("do=3.5s.crash.S1~15s.crash.B", "clients-S1", "No answers", "down itself"),
        ("do=3.5s.pause.S1~5.04s.resume.S1", "clients-S1", "Wait 1.54\u{a0}s", "back before"),
        ("do=8.625s.drop.S3-M.9", "clients-S3", "Wait 0.68\u{a0}s", "was lost"),
        (problem_with!("1.9s.split.M~2s.heal"), "false-alarms", "1 (Service 2)", "delayed"),
        (problem_with!("1s.split.O,B"), "clients-S2", "Get answers", "despite the alarm"),
        (problem_with!("0.split.S2"), "in-use", "3 of 4", "none crosses the cut"),
        (limit_with!("0.split.S2"), "false-alarms", "2", "every heartbeat of Service 2"),
        (limit_with!("0.split.S4"), "false-alarms", "2", "every heartbeat of Service 4"),
        (problem_with!("0.split.O"), "in-use", "3 of 4", "Service 2 runs, but"),
        (problem_with!("2.895s.split.S2"), "false-alarms", "1 (Service 2)", "delayed"),
        ("do=875ms.hold.S4-M.1", "false-alarms", "None", "Service 4 to the monitor"),
        ("do=875ms.hold.S4-M.1", "false-alarms", "None", "Service 2 was once silent"),
        (problem_with!("0.hold.M-G.2"), "in-use", "3 of 4", "retried only after"),
        ("do=10.4s.crash.M", "false-alarms", "None", "within the limit"),
        ("off=skip-outage", "next-crash", "Meets a raised limit", "learned an outage"),
        ("off=two-thresholds", "clients-S3", "Wait 1.36\u{a0}s", "alert threshold"),
        ("off=two-thresholds", "false-alarms", "1 (Service 2)", "delayed heartbeat"),
        ("do=12s.crash.M&note=chapter.2", "next-crash", "Goes unnoticed", "monitor"),
        (limit_with!("3.7s.split.B"), "clients-S2", "No answers", "the standby"),
        (limit_with!("450ms.crash.O"), "false-alarms", "1 (Service 3)", "pause"),
        (limit_with!("450ms.crash.O"), "in-use", "2 of 4", "orchestrator"),
        ("detector=swim&members=4&do=1s.split.M1&note=chapter.2", "group", "Divided", "cut"),
    ] {
        let trace = lesson.run(&Link::parse(&format!("failure-detector?{query}")));
        let outcomes = lesson.story().expect("a story").outcomes(&trace);
        let mut rows = outcomes.iter().filter_map(|it| Some((it.row.as_ref()?, &it.cause)));
        let (row, told) = rows.find(|(row, _)| row.key == key).expect(key);
        assert_eq!(row.cell_text, cell, "{query}");
        assert!(told.contains(cause), "{query}: {told}");
    }
}

#[test]
fn the_scene_agrees_with_a_fault_or_a_missing_rule() {
    let lesson = failure_detector::guide::lesson();
    let storyboard = lesson.storyboard().expect("a storyboard");
    for (query, id, words) in [
        ("off=two-thresholds", "real-crash", "failover after 1.35"),
        ("do=3s.crash.M", "real-crash", "hears nothing"),
        ("do=3s.crash.O", "standby-serves", "cannot be replaced"),
    ] {
        let trace = lesson.run(&Link::parse(&format!("failure-detector?{query}")));
        let telling = lesson.story().expect("a story").tell((1, None), &trace);
        let event = part(&telling, id).event;
        let direction = telling.scene_options(storyboard, event, id);
        let scene = view::stage::scene(&trace, event, Room::Wide, &direction).expect("a scene");
        let items = scene.items_back_to_front();
        assert!(items.iter().flat_map(Item::texts).any(|it| it.content.contains(words)), "{query}");
    }
}

#[test]
fn a_wait_is_compared_with_the_usual_one() {
    for (query, key, is_changed, cause) in [
        ("do=4.625s.delay.S3-M.5.426ms&note=chapter.2", "clients-S3", true, "was delayed"),
        ("do=7.9s.crash.S3&note=chapter.2", "clients-S3", false, "Service 3’s crash"),
        ("do=875ms.drop.S4-M.1&note=chapter.2", "clients-S4", false, "still arrives in time"),
        (limit_with!("0.split.S3"), "clients-S3", true, "The cut stops every heartbeat"),
        (limit_with!("0.hold.S3-M.5"), "in-use", true, "held back"),
        (problem_with!("1s.crash.O~8s.restart.O"), "in-use", true, "orchestrator"),
        ("do=3s.crash.O~12s.restart.O&note=chapter.2", "in-use", true, "was down"),
        (problem_with!("0.split.O,S2~7.645s.heal"), "in-use", true, "cut off"),
    ] {
        let card = SUBJECT.card(query);
        let row = card.rows.iter().find(|row| row.key == key).expect(query);
        assert_eq!(row.is_changed, is_changed, "{query}: {row:?}");
        assert!(row.cause.contains(cause), "{query}: {row:?}");
    }
}

#[test]
fn a_service_that_is_declared_dead_before_its_pause_gets_a_part() {
    let lesson = failure_detector::guide::lesson();
    let trace = lesson.run(&Link::parse(concat!("failure-detector?", limit_with!("0.split.S3"))));
    let telling = lesson.story().expect("a story").tell((2, None), &trace);
    assert_eq!(part(&telling, "early-alarm").event, events(&trace, "suspects", "Service 3")[0]);
    assert!(!part(&telling, "crash-and-pause").text.contains("Both stop"));
}
