//! Tests that the scenes agree with the text of their chapters, show optional state such as a
//! snapshot or a lease, and can be laid out for every cluster size.

use crate::Raft;
use crate::checks::lease_runs::{SLOW_LEADER, SLOW_LEADER_ALLOWED};
use crate::checks::paper;
use crate::story::chapters::STORY;
use lesson::SceneOptions;
use lesson::draw::{self, Color, Item, Room, Scene};
use lesson::run::Trace;
use testing::run;
use view::stage;

fn part(id: &str, room: Room) -> Scene {
    let mut parts = STORY
        .storyboard()
        .chapters
        .iter()
        .flat_map(|it| it.parts.iter().map(move |part| (it, part)));
    let (chapter, part) = parts.find(|(_, part)| part.id == id).expect("a part");
    let direction =
        SceneOptions { cues: [chapter.cues, part.cues].concat(), ..SceneOptions::default() };
    let further = part.further_run("").map(|(_, event)| (part.run_buttons[0].1, event));
    let (query, event) = further.unwrap_or((chapter.query, part.event));
    stage::scene(&run::<Raft>(query), event, room, &direction).expect("a scene")
}

fn scene_at(trace: &Trace, event: u32) -> Scene {
    stage::scene(trace, event, Room::Wide, &SceneOptions::default()).expect("a scene")
}

fn events<'t>(trace: &'t Trace, fact: &'t str) -> impl DoubleEndedIterator<Item = u32> + 't {
    (0..=trace.last()).filter(move |it| trace.record(*it).notes.iter().any(|it| it.fact_id == fact))
}

/// Returns the scene at the first event of a run that announces `fact`.
fn first_scene_with(query: &str, fact: &str) -> Scene {
    let trace = run::<Raft>(query);
    scene_at(&trace, events(&trace, fact).next().expect(fact))
}

fn text_of(item: &Item) -> String {
    item.texts().iter().map(|text| text.content.as_str()).collect::<Vec<_>>().join(" ")
}

/// Returns the text of a top-level item, or of a row of the table.
fn item_text(scene: &Scene, key: &str) -> String {
    let table = scene.item("logs").or(scene.item("timers"));
    let mut rows = table.expect("the table").children.iter();
    text_of(scene.item(key).or_else(|| rows.find(|row| row.key == key)).expect(key))
}

/// Returns the words in the State column of the log table, one for each node.
fn states(scene: &Scene) -> Vec<&str> {
    let rows = scene.item("logs").expect("the table").children.iter();
    let rows = rows.filter(|row| row.key.starts_with("row-"));
    rows.filter_map(|row| Some(row.children.last()?.key.as_str())).collect()
}

#[test]
fn every_part_shows_the_machine_and_the_roles_that_its_text_states_in_every_room() {
    for (id, machine, node, role) in [
        ("two-nodes", "running", "node-B", "running"),
        ("first-reading", "running", "sensor-1", "71 °C"),
        ("overheats", "overheating", "sensor-1", "ALERT"),
        ("one-hears", "shut down", "node-B", "running"),
        ("operator-asks", "shut down", "operator", "2 answers"),
        ("same-inputs", "running", "logs", "no leader"),
        ("candidate", "running", "node-C", "candidate"),
        ("elected", "running", "node-C", "leader"),
        ("through-the-log", "running", "row-D", "71 °C"),
        ("follower-crashes", "running", "node-E", "crashed"),
        ("replicates", "overheating", "logs", "ALERT is not committed yet"),
        ("majority-commits", "shut down", "logs", "3 of 5"),
        ("same-state", "shut down", "row-E", "ALERT"),
        ("leader-fails", "shut down", "node-A", "timed out"),
        ("new-leader", "shut down", "logs", "3 of 5 votes: A leads term 2"),
        ("fresh-cluster", "running", "logs", "no leader"),
        ("all-is-well", "running", "node-C", "leader"),
        ("partition", "running", "node-C", "leader"),
        ("minority-stuck", "overheating", "logs", "2 of 5 stored ALERT: too few"),
        ("two-leaders", "overheating", "logs", "term 1: 2 of 5"),
        ("two-leaders", "overheating", "logs", "term 2: 3 of 5"),
        ("two-leaders", "overheating", "node-C", "old leader"),
        ("consistency-first", "shut down", "sensor-1", "ALERT ID 1"),
        ("gives-up", "overheating", "row-B", "ALERT"),
        ("heals", "overheating", "logs", "Entry 3"),
        ("heals", "overheating", "remark", "entry 2"),
        ("heals", "overheating", "remark", "term 1?"),
        ("heals", "overheating", "remark", "C: yes"),
        ("retry", "shut down", "logs", "5 of 5"),
        ("same-inputs", "running", "remark", "same state"),
        ("same-state", "shut down", "node-E", "restarted"),
        ("new-leader", "shut down", "remark", "A's log is up to date"),
        ("gives-up", "overheating", "remark", "2 of 5"),
        ("retry", "shut down", "remark", "945 ms"),
        ("consistency-first", "shut down", "remark", "same ID"),
        ("candidate", "running", "timer-C", "206 ms: runs out"),
        ("elected", "running", "row-C", "marks term 1"),
        ("replicates", "overheating", "remark", "commit"),
        ("leader-fails", "shut down", "timer-A", "237 ms"),
        ("leader-fails", "shut down", "timer-C", "heartbeats stop"),
    ] {
        for room in Room::ALL {
            let scene = part(id, room);
            assert_eq!(item_text(&scene, "machine"), machine, "{id}");
            assert!(
                item_text(&scene, node).contains(role),
                "{id} {room:?}: {}",
                item_text(&scene, node)
            );
        }
    }
}

#[test]
fn log_repair_shows_only_the_overwritten_entry_and_the_one_before_it() {
    for room in Room::ALL {
        let scene = part("heals", room);
        let texts = |row: &Item| Vec::from_iter(row.texts().iter().map(|it| it.content.clone()));
        let rows = &scene.item("logs").expect("the close-up").children;
        assert_eq!(
            Vec::from_iter(rows.iter().map(|row| texts(row).join(" ").replace('\u{a0}', " "))),
            [
                "Leader D 71 °C term 1 no-op term 2",
                "Before B, C 71 °C term 1 ALERT term 1",
                "Now B, C 71 °C term 1 no-op term 2"
            ]
        );
        assert_eq!(scene.layout_problems(), [""; 0], "{room:?}");
    }
}

#[test]
fn the_larger_rooms_spell_out_counts_and_retries() {
    for (id, key, expected) in [
        ("majority-commits", "logs", "3 of 5 stored ALERT: committed"),
        ("gives-up", "node-C", "steps down"),
        ("heals", "remark", "D: is your entry 2 from term 1? B and C: yes"),
        ("heals", "logs", "Entry 3 is overwritten"),
        ("two-nodes", "remark", "the other takes over"),
        ("follower-crashes", "remark", "5 nodes need 3, so 2 may crash"),
        ("elected", "remark", "C A E 3 votes for C B D 2 cannot elect a rival"),
        ("through-the-log", "remark", "C A E first 3 copies: committed B D"),
        ("replicates", "remark", "Dashed entry: not committed yet"),
        ("consistency-first", "row-C", "ALERT ID 1"),
        ("retry", "sensor-1", "ALERT try 4"),
        ("retry", "logs", "5 of 5 stored ALERT: committed"),
        ("consistency-first", "remark", "applied once ID 1 repeat: skipped"),
    ] {
        for room in [Room::Wide, Room::Presenting] {
            let text = item_text(&part(id, room), key);
            assert!(text.contains(expected), "{id} {room:?}: {text}");
        }
    }
}

#[test]
fn a_node_changes_state_only_when_it_applies_the_alert() {
    let [on, off] = ["running", "shut down"];
    assert_eq!(states(&part("one-hears", Room::Wide)), [off, on]);
    assert_eq!(states(&part("replicates", Room::Wide)), [on, on, on, on, "crashed"]);
    assert_eq!(states(&part("majority-commits", Room::Wide)), [on, on, off, on, "crashed"]);
    assert_eq!(states(&part("same-state", Room::Wide)), [off; 5]);
    assert_eq!(states(&part("retry", Room::Wide)), [off; 5]);
}

#[test]
fn the_durations_in_the_texts_are_those_of_the_runs() {
    let ms = |chapter: usize, from: u32, to: u32| {
        let trace = run::<Raft>(STORY.storyboard().chapters[chapter].query);
        trace.record(to).time.since(trace.record(from).time).0 / 1_000
    };
    assert_eq!((ms(1, 268, 279), ms(2, 88, 343)), (237, 945));
}

#[test]
fn the_offered_runs_commit_the_alert_during_the_partition_and_only_once() {
    let runs = STORY.storyboard().chapters[2].parts.last().expect("a part").run_buttons;
    let scene = first_scene_with(runs[1].1, "machine-stops");
    assert!(scene.item("crack").is_some() && item_text(&scene, "machine") == "shut down");
    let trace = run::<Raft>(runs[0].1);
    assert_eq!(events(&trace, "answers-again").count(), 1);
    assert_eq!(item_text(&scene_at(&trace, trace.last()), "row-D").matches("ALERT").count(), 1);
}

#[test]
fn each_variant_shows_its_own_state() {
    let experiment = testing::experiment::<Raft>;
    for (id, fact, key, expected) in [
        ("snapshot", "installs-snapshot", "row-E", "snapshot"),
        ("lost-log", "cannot-read-log", "node-E", "log lost"),
        ("replace", "sends-reading", "node-D", "standby"),
        ("replace", "sends-log-first", "node-D", "joining"),
        ("undisturbed", "changes-voters", "node-E", "removed"),
        ("read-lease", "answers-alone", "logs", "left of Node C's lease"),
        ("read-index", "takes-read", "logs", "1 of 5 confirm C for a read"),
        ("subscribers", "machine-slows", "machine", "slowed"),
        ("cost", "takes-request", "logs", "saving 71 °C to disk"),
        ("false-alert", "sends-alert", "machine", "running"),
        ("false-alert", "machine-stops", "logs", "ALERT not checked against 20 °C"),
        ("unheard-alert", "read-answered", "machine", "overheating"),
        ("unheard-alert", "read-answered", "logs", "ALERT is in no node's log"),
    ] {
        let text = item_text(&first_scene_with(experiment(id), fact), key);
        assert!(text.contains(expected), "{id}: {text}");
    }
}

#[test]
fn no_election_shows_a_count_of_zero() {
    for nodes in [3, 5, 9] {
        let trace = run::<Raft>(&format!("nodes={nodes}&skip=all&do=400ms.split.C~1s.heal"));
        for event in events(&trace, "stands").chain(events(&trace, "leads")) {
            let text = item_text(&scene_at(&trace, event), "logs");
            assert!(!text.contains("0 of"), "{nodes} nodes at {event}: {text}");
        }
    }
}

#[test]
fn dots_lie_under_the_labels_of_a_crowded_election() {
    let scene =
        stage::scene(&run::<Raft>("nodes=9"), 30, Room::Presenting, &SceneOptions::default());
    let has_label: Vec<bool> = scene
        .expect("a scene")
        .visible_capsules()
        .map(|it| it.detail != draw::CapsuleDetail::Dot)
        .collect();
    assert!(has_label.is_sorted() && has_label.first() != has_label.last(), "{has_label:?}");
}

#[test]
fn a_stale_read_is_marked_at_the_operator() {
    for (query, is_stale) in [(SLOW_LEADER, true), (SLOW_LEADER_ALLOWED, false)] {
        let trace = run::<Raft>(query);
        let scene = scene_at(&trace, events(&trace, "read-answered").next_back().expect("a read"));
        assert_eq!(item_text(&scene, "operator").contains("stale read"), is_stale, "{query}");
    }
}

#[test]
fn the_logs_of_figure_7_are_shown_whole_as_in_the_paper() {
    let trace = run::<Raft>(paper::FIGURE_7);
    let scene = scene_at(&trace, events(&trace, "leads").next_back().expect("an election"));
    assert_eq!(item_text(&scene, "row-F"), "F 1 1 1 2 2 2 3 3 3 3 3");
    assert_eq!(item_text(&scene, "row-G"), "G 1 1 1 4 4 5 5 6 6 6 8");
}

#[test]
fn the_machine_stays_reset_when_a_restarted_node_replays_the_alert() {
    let script = "skip=all&do=350ms.alert.S1~500ms.reset.OP~700ms.crash.E~750ms.restart.E";
    let trace = run::<Raft>(script);
    let replay = events(&trace, "machine-stops").next_back().expect("a replay");
    assert!(replay > events(&trace, "restarts").next().expect("a restart"));
    assert_eq!(item_text(&scene_at(&trace, replay), "machine"), "running");
}

#[test]
fn the_verdict_is_red_exactly_when_the_alert_cannot_be_committed() {
    for faults in [
        "1ms.crash.A~1ms.crash.B",
        "1ms.crash.A~1ms.crash.B~1ms.crash.D",
        "1ms.split.A,B",
        "1ms.split.A,B~1ms.crash.E",
    ] {
        let trace = run::<Raft>(&format!("skip=all&do={faults}~400ms.alert.S1"));
        let (_, color) = scene_at(&trace, trace.last()).verdict_line.expect("a verdict");
        assert_eq!(color == Color::Bad, events(&trace, "commits").next().is_none(), "{faults}");
    }
    let (text, _) = part("elected", Room::Wide).verdict_line.expect("a verdict");
    assert_eq!(text, "Majority: 3 of 5, tolerates 2 failures");
    assert_eq!(part("two-nodes", Room::Wide).verdict_line, None);
}

#[test]
fn every_size_and_long_logs_are_laid_out() {
    let sizes = (1..=9).map(|nodes| (format!("nodes={nodes}&sensors={}", 1 + nodes % 6), 37));
    let long = [("workload=steady&nodes=3".to_string(), 97), (paper::FIGURE_7.to_string(), 23)];
    for (query, stride) in sizes.chain(long) {
        let trace = run::<Raft>(&query);
        for event in (0..=trace.last()).step_by(stride) {
            for room in Room::ALL {
                let scene = stage::scene(&trace, event, room, &SceneOptions::default());
                assert!(scene.is_some() || room == Room::Narrow, "{query}");
                let problems = scene.map(|it| it.layout_problems()).unwrap_or_default();
                assert_eq!(problems, [""; 0], "{query} at {event} ({room:?})");
            }
        }
    }
}

#[test]
fn no_event_line_or_message_title_has_a_code() {
    let codes = ["@T", " T1", "HAVE", "APPEND", "VOTE", "state:"];
    let labels: Vec<String> = run::<Raft>("").messages.into_iter().map(|it| it.label).collect();
    for code in codes {
        assert!(labels.iter().any(|label| label.contains(code)), "no exported label has {code}");
    }
    for query in ["", "snapshot=2", "replication=none"] {
        let trace = run::<Raft>(query);
        let titles = trace.messages.iter().map(|message| trace.message_title(message));
        for text in trace.records.iter().map(|record| record.text.as_str()).chain(titles) {
            assert!(!codes.iter().any(|code| text.contains(code)), "{text}");
        }
    }
}

/// Returns the points of a shape that `Shape::line` made.
fn line_points(shape: &draw::Shape) -> Vec<draw::Point> {
    let draw::Geometry::Path { d, scale, .. } = &shape.geometry else { panic!("{shape:?}") };
    let numbers = d.split(['M', 'L', ' ']).filter_map(|number| number.parse::<f64>().ok());
    let numbers: Vec<f64> = numbers.map(|number| number * scale).collect();
    numbers.chunks(2).map(|it| draw::Point::new(it[0], it[1])).collect()
}

#[test]
fn the_crack_runs_between_a_sensor_and_the_nearest_node_only_if_they_are_cut() {
    let sides = ["C", "B", "B,C", "C,D", "A,E", "B,C,D", "C,D,E", "C,S1", "B,S1", "A,B,S1"];
    for (sensors, side) in (1..=3).flat_map(|sensors| sides.map(|side| (sensors, side))) {
        let settings = format!("sensors={sensors}");
        let mut game = testing::free_play::Game::open(crate::tests::lesson(), &settings);
        game.act(&format!("split.{side}"));
        for scene in Room::ALL.into_iter().filter_map(|room| game.scene(room)) {
            let Some(crack) = scene.item("crack") else {
                // Crosses show a split that one line cannot.
                assert!(scene.items.iter().any(|item| item.key.starts_with("cut-")), "{side}");
                assert_ne!((sensors, side, scene.room), (2, "A,B,S1", Room::Wide));
                continue;
            };
            assert_eq!(crack.shapes.len(), 1, "no fence separates a sensor from its side");
            let center = |key: &str| scene.item(key).expect(key).bounds.center();
            for number in 1..=sensors {
                let (from, to) = (center(&format!("sensor-{number}")), center("node-C"));
                let lines = crack.shapes.iter().map(line_points);
                let crossed = lines.filter(|line| super::network::separates(line, from, to));
                let is_cut = side.contains('C') != side.contains(&format!("S{number}"));
                let case = format!("Sensor {number} of {sensors}, split.{side}, {:?}", scene.room);
                assert_eq!(crossed.count() % 2 == 1, is_cut, "{case}");
            }
        }
    }
}

#[test]
fn a_chapter_shows_an_observer_that_has_crashed() {
    let direction = SceneOptions { cues: vec![super::GUIDED], ..SceneOptions::default() };
    for (code, key) in [("OP", "operator"), ("DB", "database"), ("ES", "stream")] {
        let trace = run::<Raft>(&format!("do=0.crash.{code}"));
        let scene = stage::scene(&trace, 1, Room::Wide, &direction).expect("a scene");
        assert!(item_text(&scene, key).contains("crashed"), "{code}");
    }
}

#[test]
fn a_chapter_draws_no_line_between_a_sensor_and_the_nodes_of_its_side() {
    let direction = SceneOptions { cues: vec![super::GUIDED], ..SceneOptions::default() };
    for (nodes, own) in [(3, "C"), (3, "A"), (5, "A"), (5, "C"), (5, "D"), (5, "E")] {
        let trace = run::<Raft>(&format!("nodes={nodes}&do=0.split.{own},S1"));
        for room in Room::ALL {
            let scene = stage::scene(&trace, 1, room, &direction).expect("a scene");
            let center = |key: &str| scene.item(key).expect(key).bounds.center();
            let ends = [center("sensor-1"), center(&format!("node-{own}"))];
            let mut lines = scene.item("crack").expect("the split").shapes.iter().map(line_points);
            let is_fenced = lines.any(|line| super::network::separates(&line, ends[0], ends[1]));
            assert!(!is_fenced, "{own} of {nodes}, {room:?}");
        }
    }
}
