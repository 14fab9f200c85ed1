//! Tests that the scenes show what the text of the chapters claims. Also tests that the scenes
//! reflect the state and settings of a run.

use super::labels::seconds;
use lesson::SceneOptions;
use lesson::draw::{Item, Room, Scene};
use lesson::link::Link;
use lesson::run::Trace;
use lesson::storyboard::Storyboard;
use sim::{NodeId, Span};
use view::stage;

fn storyboard() -> &'static Storyboard {
    crate::tests::lesson().storyboard().expect("a storyboard")
}

fn run(query: &str) -> Trace {
    let link = Link::parse(&format!("failure-detector?{query}"));
    let trace = crate::tests::lesson().run_within(&link, 260);
    assert_eq!(trace.complaints, [], "{query}");
    trace
}

fn scene_of_part(id: &str, room: Room) -> Scene {
    let mut parts =
        storyboard().chapters.iter().flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction = storyboard().scene_options(chapter, part.event, id);
    let (query, event) = testing::scenes::moment(chapter, part);
    stage::scene(&run(query), event, room, &direction).expect("a scene")
}

fn scene_at(trace: &Trace, event: u32) -> Scene {
    stage::scene(trace, event, Room::Wide, &SceneOptions::default()).expect("a scene")
}

/// Returns the indices of the events that have a note with the id `fact`.
fn events(trace: &Trace, fact: &str) -> Vec<u32> {
    let announces = |event: &u32| trace.record(*event).notes.iter().any(|it| it.fact_id == fact);
    (0..=trace.last()).filter(announces).collect()
}

fn all_text(items: &[Item]) -> String {
    let texts: Vec<&str> = items.iter().flat_map(Item::texts).map(|it| &*it.content).collect();
    texts.join(" ").replace('\u{a0}', " ")
}

#[track_caller]
fn assert_shows(scene: &Scene, expected: &[&str]) {
    let shown = all_text(&scene.items_back_to_front());
    for text in expected {
        assert!(shown.contains(text), "“{text}” is not in: {shown}");
    }
}

#[test]
fn every_part_shows_the_words_and_figures_of_its_text() {
    let parts: &[(&str, &[&str])] = &[
        ("four-services", &["Clients", "Gateway", "Service 4 is alive", "standby can take over"]),
        ("still-alive", &["timeout 1.50 s", "gap 1.00 s", "dead and replaced"]),
        ("slow-network", &["slow network", "heartbeats of Service 2"]),
        ("declared-dead", &["still get answers", "Fail over Service 2", "Replace Service 2"]),
        ("needless-restart", &["Service 2 starting", "0.10 s too late", "5 s timeout"]),
        ("no-fixed-timeout", &["No fixed timeout", "guess", "failover after 2.40 s"]),
        ("learn-normal", &["gaps of Service 2", "measured gap", "failover after 1.89 s"]),
        ("suspicion-number", &["1 gap in 10 is over 1.20 s, so φ = 1", "1 gap in 100 ", "φ = 2"]),
        ("slow-again", &["slow network", "On call"]),
        ("suspicious", &["silent 1.49 s", "1 gap in 1,000 is this long: φ = 3.0", "Alerted"]),
        ("adapts", &["new gap: 1.60 s", "failover after 2.59 s", "before: 1.89 s", "On call"]),
        ("real-crash", &["Service 3 crashed", "get no answers", "gaps of Service 3", "silent "]),
        ("sure-enough", &["silent 1.63 s", "φ = 8.0", "Fail over Service 3", "Replace Service 3"]),
        ("standby-serves", &["waited 1.65 s", "Service 3 starting", "has taken over"]),
        ("back-to-normal", &["Fail back Service 3", "outage of 2.91 s: ignored"]),
        ("same-monitor", &["will crash", "will only pause"]),
        ("crash-and-pause", &["Service 2 crashed", "Service 3 paused", "no heartbeats"]),
        ("same-silence", &["both count as dead", "dead after 1.89 s"]),
        ("no-right-threshold", &["in time, after 2.08 s", "dead after 2.30 s", "No false alarm"]),
        ("plan-for-false-alarms", &["SWIM", "Objects: I am alive", "suspect"]),
    ];
    let count: usize = storyboard().chapters.iter().map(|it| it.parts.len()).sum();
    assert_eq!(parts.len(), count);
    for (id, expected) in parts {
        for room in [Room::Wide, Room::Presenting] {
            assert_shows(&scene_of_part(id, room), expected);
        }
    }
    assert_shows(&scene_of_part("slow-network", Room::Wide), &["Heartbeat"]);
    assert_shows(&scene_of_part("adapts", Room::Narrow), &["failover after 2.59 s"]);
    assert_shows(&scene_of_part("sure-enough", Room::Narrow), &["gaps of Service 3", "φ = 8.0"]);
    assert_shows(&scene_of_part("suspicious", Room::Narrow), &["1 gap in 1,000", "Alerted"]);
}

#[test]
fn every_moment_of_every_chapter_is_laid_out_with_all_nodes() {
    for chapter in storyboard().chapters {
        let trace = run(chapter.query);
        for (event, room) in (0..=trace.last()).flat_map(|it| Room::ALL.map(|room| (it, room))) {
            let direction = storyboard().scene_options(chapter, event, "");
            let scene = stage::scene(&trace, event, room, &direction).expect("a scene");
            assert_eq!(scene.layout_problems(), [""; 0], "{} at {event}, {room:?}", chapter.title);
            assert!((0..).take(trace.cast.len()).all(|id| scene.node(NodeId(id)).is_some()));
        }
    }
}

#[test]
fn a_part_about_the_curve_gives_the_monitor_most_of_the_scene_and_hides_the_clients() {
    for (id, room) in
        ["learn-normal", "adapts"].into_iter().flat_map(|id| Room::ALL.map(|it| (id, it)))
    {
        let scene = scene_of_part(id, room);
        let (monitor, all) = (scene.item("monitor").expect("the monitor").bounds, room.area());
        assert!(monitor.overlap_area(all) > 0.6 * all.width * all.height, "{id}, {room:?}");
        assert!(scene.item("client-2").is_none());
    }
}

#[test]
fn the_monitor_stays_on_service_2_until_service_3_crashes() {
    let chapter = &storyboard().chapters[1];
    let trace = run(chapter.query);
    for event in 0..74 {
        let direction = storyboard().scene_options(chapter, event, "");
        let scene = stage::scene(&trace, event, Room::Wide, &direction).expect("a scene");
        assert_shows(&scene, &["gaps of Service 2"]);
        assert_eq!(all_text(&scene.items_back_to_front()).contains('φ'), event >= 32, "at {event}");
    }
}

#[test]
fn the_runs_give_the_answers_to_the_questions() {
    let [problem, pattern, limit] = [0, 1, 2].map(|index| run(storyboard().chapters[index].query));
    assert_eq!(events(&problem, "suspects")[0], 24);
    assert!(scene_at(&problem, 24).item("pipe-2-served").is_some());
    assert_eq!((events(&pattern, "alerts")[0], events(&pattern, "suspects")), (41, vec![86]));
    assert_eq!(events(&limit, "orders-failover"), [43, 50]);
    for event in [43, 50] {
        assert_shows(&scene_at(&limit, event), &["silent 1.89 s"]);
    }
}

#[test]
fn a_threshold_of_16_spares_the_paused_service_and_delays_the_failover() {
    let trace = run(storyboard().chapters[2].parts[3].run_buttons[0].1);
    let failovers = events(&trace, "failover");
    assert_eq!(failovers.len(), 1);
    assert_shows(&scene_at(&trace, failovers[0]), &["waited 2.06 s"]);
}

#[test]
fn the_requests_follow_the_route_and_the_state_of_their_destination() {
    let trace = run("");
    for (event, key) in [
        (73, "pipe-3-served"),
        (74, "pipe-3-failing"),
        (91, "detour-3-served"),
        (104, "pipe-3-served"),
    ] {
        assert!(scene_at(&trace, event).item(key).is_some(), "{key} at {event}");
    }
    let trace = run("do=11s.crash.B");
    let crash = trace.fault_intervals[0].start_event;
    assert!(scene_at(&trace, crash).item("detour-3-failing").is_some());
}

#[test]
fn the_verdict_names_the_silence_at_which_the_engine_suspects() {
    let mut verdicts = Vec::new();
    for settings in [
        "phi=4",
        "phi=12",
        "model=logistic",
        "model=exponential",
        "model=timeout",
        "model=adaptive",
    ] {
        let trace = run(&format!("{settings}&services=1&workload=empty&do=5s.stop.S1"));
        let heard = *events(&trace, "heard")
            .iter()
            .rfind(|it| trace.record(**it).time.0 < 5_000_000)
            .expect("a heartbeat");
        let suspected = events(&trace, "suspects")[0];
        let silence = trace.record(suspected).time.since(trace.record(heard).time);
        let (verdict, _) = scene_at(&trace, heard).verdict_line.expect("a verdict");
        assert_eq!(verdict, format!("Service 1: failover after {}", seconds(silence)));
        assert!(!verdicts.contains(&verdict), "{settings}");
        verdicts.push(verdict);
    }
}

#[test]
fn the_marks_move_with_the_thresholds() {
    let mark = |query: &str, key: &str| {
        let scene = scene_at(&run(query), 0);
        let mut marks = scene.item("monitor").expect("the monitor").children.iter();
        marks.find(|it| it.key == key).expect("a mark").shapes[0].clone()
    };
    assert_ne!(mark("phi=12", "failover"), mark("", "failover"));
    assert_ne!(mark("alert=5", "alert"), mark("", "alert"));
    assert_eq!(mark("phi=12", "alert"), mark("", "alert"));
}

#[test]
fn a_monitor_that_is_not_running_measures_nothing() {
    let trace = run("workload=empty&do=5200ms.freeze.M.5000");
    let (paused, resumed) = (events(&trace, "pauses")[0], events(&trace, "resumes")[0]);
    let monitor =
        |event| scene_at(&trace, event).item("monitor").cloned().map(|it| all_text(&[it]));
    assert_eq!(monitor(paused), monitor(resumed - 1));
    assert_shows(&scene_at(&trace, paused), &["paused"]);
    let trace = run("workload=empty&do=2s.crash.M");
    assert_shows(&scene_at(&trace, trace.last()), &["crashed", "Not being watched"]);
}

#[test]
fn the_status_line_names_an_unwatched_service_if_others_are_watched() {
    let names_service = |query: &str| {
        let trace = run(query);
        scene_at(&trace, trace.last()).verdict_line.expect("a status line").0.contains("Service 1")
    };
    let query = "workload=empty&off=first-heartbeat&do=0.crash.S1";
    assert!(names_service(query));
    assert!(!names_service(&format!("{query}~2s.crash.M")));
}

#[test]
fn swim_shows_the_probe_and_the_spreading_update() {
    let trace = run("detector=swim");
    let suspicion = ["Ping: no ack", "Ping-req", "Suspects Member 8", "Ping + “8 is suspect”"];
    assert_shows(&scene_at(&trace, 90), &suspicion);
    for (event, beliefs) in [(49, (7, 0, 0)), (90, (6, 1, 0)), (203, (0, 6, 1)), (244, (0, 0, 7))] {
        let (alive, suspect, dead) = beliefs;
        let expected =
            format!("alive by {alive}, as a suspect by {suspect}, and as dead or gone by {dead}");
        let summary = scene_at(&trace, event).summary;
        assert!(summary.contains(&expected), "{event}: {summary}");
    }
    let trace = run("detector=swim&skip=all&do=0.cut.M1-M2");
    assert!(scene_at(&trace, 85).item("cut-track-0-1").is_some());
    assert_shows(&scene_at(&trace, 85), &["Ack"]);
}

#[test]
fn the_verdict_counts_the_messages_of_a_quiet_period() {
    for probe in ["round-robin", "everybody"] {
        let trace = run(&format!("detector=swim&probe={probe}&members=6&periods=1&skip=all"));
        let (verdict, _) = scene_at(&trace, 0).verdict_line.expect("a verdict");
        assert!(verdict.starts_with(&format!("{} ", trace.messages.len())), "{verdict}");
    }
}

#[test]
fn too_many_services_for_a_close_up_get_the_overview() {
    let cues = vec![super::cue::CLOSE_UP];
    let close_up = SceneOptions { cues, mentioned_nodes: vec!["S2"], ..SceneOptions::default() };
    for services in [5, 16] {
        let trace = run(&format!("services={services}"));
        let scene = stage::scene(&trace, trace.last(), Room::Wide, &close_up).expect("a scene");
        assert_shows(&scene, &["Clients", &format!("Service {services}")]);
    }
}

#[test]
fn scenes_fit_up_to_the_maximum_node_count() {
    for (setting, code, room, most) in [
        ("services", "S", Room::Wide, 16),
        ("services", "S", Room::Presenting, 11),
        ("services", "S", Room::Narrow, 4),
        ("detector=swim&members", "M", Room::Wide, 24),
        ("detector=swim&members", "M", Room::Presenting, 20),
        ("detector=swim&members", "M", Room::Narrow, 10),
    ] {
        for count in 3..=most {
            let crashes: Vec<String> =
                (1..=count).map(|id| format!("1ms.crash.{code}{id}")).collect();
            let trace = run(&format!("{setting}={count}&skip=all&do={}", crashes.join("~")));
            for event in [0, trace.last()] {
                let scene = stage::scene(&trace, event, room, &SceneOptions::default());
                assert_eq!(scene.expect("a scene").layout_problems(), [""; 0], "{room:?} {count}");
            }
        }
    }
    let crowd = run("detector=swim&members=25");
    assert!(stage::scene(&crowd, 0, Room::Wide, &SceneOptions::default()).is_none());
}

#[test]
fn durations_have_at_most_three_digits() {
    for (ms, expected) in
        [(0, "0.00 s"), (9_996, "10.0 s"), (99_960, "100 s"), (1_200_000, "20 min")]
    {
        assert_eq!(seconds(Span::ms(ms)).replace('\u{a0}', " "), expected);
    }
}

#[test]
fn a_threshold_line_stands_where_dragging_it_would_give_its_value() {
    let settings = |query: &str, room: Room, direction: &SceneOptions| -> Vec<(&str, i64)> {
        let trace = run(query);
        let scene = stage::scene(&trace, 41, room, direction).expect("a scene");
        let lines = trace.state_queries().draggable_setting_lines(&trace, 41, &scene, direction);
        lines.iter().map(|line| (line.setting, (line.value_at_x)(line.lower_end.x))).collect()
    };
    let close_up = storyboard().scene_options(&storyboard().chapters[1], 41, "");
    let overview = SceneOptions::default();
    for room in Room::ALL {
        assert_eq!(settings("phi=12", room, &close_up), [("phi", 120), ("alert", 30)]);
        assert_eq!(settings("model=exponential", room, &close_up), [("phi", 80), ("alert", 30)]);
        for query in ["detector=swim", "model=timeout"] {
            assert_eq!(settings(query, room, &close_up), []);
        }
    }
    assert_eq!(settings("phi=5", Room::Wide, &overview), [("phi", 50)]);
}

#[test]
fn a_suspicion_is_shown_although_a_waiting_heartbeat_ends_it_at_once() {
    let trace = run("off=own-pause&workload=empty&do=5200ms.freeze.M.5000");
    assert_shows(&scene_at(&trace, events(&trace, "suspects")[0]), &["φ > 99", "Alerted"]);
}

#[test]
fn a_late_heartbeat_shows_the_gap_that_it_ends() {
    let trace = run("");
    assert_shows(&scene_at(&trace, events(&trace, "heard-late")[0]), &["A gap of 1.60 s ends"]);
}
