//! Checks the layout of every challenge in every room, and the marks in the tables.

use super::{frame, node_labels, show_server_tables};
use crate::challenge::Challenge;
use crate::free_play::quickjs_tests::Game;
use lesson::draw::{Color, Item, Room, Scene};
use sim::{NodeId, Time};

fn scene(game: &Game, room: Room) -> Scene {
    game.trace.live_scene(game.event(), game.now, room).expect("a scene")
}

fn texts(item: &Item) -> Vec<&str> {
    item.texts().iter().map(|text| text.content.as_str()).filter(|it| !it.is_empty()).collect()
}

/// Returns the layout problems of the run up to now, at `samples` moments in each room.
fn problems(game: &mut Game, samples: u64) -> Vec<String> {
    let (end, mut found) = (game.now.0, Vec::new());
    for (sample, room) in (0..samples).flat_map(|sample| Room::ALL.map(|room| (sample, room))) {
        game.now = Time(end * sample / samples + 3_000);
        let scene = scene(game, room);
        let solid = scene.items.iter().filter(|item| !item.is_backdrop);
        let outside = solid.filter(|item| !frame(room).contains(item.bounds));
        let outside = outside.map(|item| format!("{} leaves the frame", item.key));
        let all = outside.chain(scene.layout_problems()).map(|it| format!("{room:?}: {it}"));
        found.extend(all.filter(|problem| !found.contains(problem)).collect::<Vec<_>>());
    }
    found
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn every_challenge_fits_every_room_under_traffic_and_chaos() {
    let found = Challenge::ALL.iter().flat_map(|&challenge| {
        let mut game = Game::with_starter(challenge);
        let found = problems(game.act("traffic.on").act("chaos.on").wait(900), 13);
        found.into_iter().map(move |problem| format!("{challenge:?}, {problem}"))
    });
    assert_eq!(found.collect::<Vec<_>>(), [""; 0]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn any_state_and_any_answer_fit() {
    let source = r#"
        const wide = "W".repeat(40);
        disk = { [wide]: wide, "日本語": "語".repeat(30), a: [[1e300]], "": {} };
        disk = { ...disk, term: wide, b: 1, c: 2 };
        memory = { leader: wide, suspects: [wide, wide], deep: { a: { b: { c: [wide] } } } };
        every(120, () => { disk["k" + ++disk.b] = [disk.b]; send(peers, wide, { wide }); });
        on(wide, () => {});
        for (const kind of ["pay", "total", "read", "record", "write"]) {
          on(kind, (msg) => reply(msg, { total: wide, value: disk }));
        }"#;
    use Challenge::{ChargeOnce, Election, FailureDetector, FencedLease, Register};
    for challenge in [ChargeOnce, FailureDetector, FencedLease, Register, Election] {
        let mut game = Game::with_source(challenge, source);
        let found = problems(game.act("traffic.on").wait(150), 7);
        assert_eq!(found, [""; 0], "{challenge:?}");
        assert!(scene(&game, Room::Wide).items.iter().any(|item| texts(item).contains(&"disk")));
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_change_shows_its_old_value_and_a_crash_keeps_the_disk() {
    let mut game = Game::with_starter(Challenge::ChargeOnce);
    let server = |game: &mut Game| scene(game, Room::Wide).node(NodeId(0)).cloned().expect("A");
    let paid = server(game.press("pay").wait(15));
    assert!(texts(&paid).windows(3).any(|it| it == ["total", "40", "0 →"]), "{:?}", texts(&paid));
    let restarted = server(game.press("crash").wait(1).press("repair").wait(1));
    assert!(texts(&restarted).windows(3).any(|it| it == ["total", "40", "charges"]));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_wrong_answer_is_red_and_labeled_from_the_moment_it_is_sent() {
    let mut game = Game::with_starter(Challenge::OrderNumbers);
    game.press("take").wait(30).press("crash").wait(1).press("repair").wait(1);
    let scene = scene(game.press("take").wait(10), Room::Wide);
    let answer = scene.visible_capsules().next().expect("an answer");
    assert_eq!(answer.content.color, Some(Color::Bad));
    assert_eq!(texts(&answer.to_item()), ["take_ok number: 1"]);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_late_answer_that_conflicts_is_shown_and_marked_with_the_other_one() {
    let mut game = Game::with_starter(Challenge::ChargeOnce);
    let scene = scene(game.act("delay.A-c1.1.300ms").press("pay").wait(320), Room::Wide);
    let bubble = texts(scene.item("speech-0").expect("a bubble"));
    assert_eq!(bubble, ["I got receipt\u{a0}2.", "I got receipt\u{a0}1."]);
    let failure = crate::first_failure(&game.trace).expect("a failure");
    let (event, step) = crate::blamed_handler(&game.trace, &failure).expect("a step");
    assert_eq!(game.trace.record(event).time, Time(212_000), "the second charge");
    let [(_, first), (_, second)] = &step.effects[..] else { panic!("{step:?}") };
    let (first, second) = (first.to_string(), second.to_string());
    assert!(first.contains("receipt: 1") && second.contains("receipt: 2"), "{step:?}");
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_bubble_keeps_the_conflicting_answer_while_the_wrong_one_is_sent() {
    let mut game = Game::with_starter(Challenge::OrderNumbers);
    game.act("take.c1.A").wait(30).act("take.c1.A").wait(30);
    game.act("crash.A").wait(1).act("restart.A").wait(1);
    let scene = scene(game.act("take.c1.A").wait(10), Room::Wide);
    assert!(scene.summary.contains("I got number\u{a0}1."), "{}", scene.summary);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_selected_one_of_nine_servers_shows_its_tables() {
    let mut game = Game::with_starter(Challenge::Gossip);
    let mut scene = scene(game.press("post").wait(30), Room::Wide);
    let title = |scene: &Scene| texts(scene.item(super::DETAILS).expect("tables"))[0].to_string();
    assert_eq!(title(&scene), "Server A");
    show_server_tables(&mut scene, &game.trace, game.event(), NodeId(4));
    assert_eq!(title(&scene), "Server E");
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_label_has_the_name_and_the_state_of_its_node() {
    let mut game = Game::with_source(Challenge::OrderNumbers, "disk = { a: 1 }; memory = { b: 2 }");
    let label = |game: &mut Game| node_labels(&game.trace, game.event()).remove(0).1;
    assert_eq!(label(game.wait(5)), r#"Checkout A is running. Disk: {"a":1}. Memory: {"b":2}."#);
    assert_eq!(label(game.act("crash.A").wait(1)), r#"Checkout A has crashed. Disk: {"a":1}."#);
    for &challenge in Challenge::ALL {
        let game = Game::with_starter(challenge);
        let (labels, scene) = (node_labels(&game.trace, game.event()), scene(&game, Room::Wide));
        assert!(scene.node(NodeId(labels.len() as _)).is_none(), "{challenge:?}");
        assert!(
            labels.iter().all(|(id, it)| it.starts_with(challenge.node_name(*id))),
            "{labels:?}"
        );
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn no_other_answer_hides_the_wrong_one() {
    let source = "memory = { all: [] };
        on('take', (msg) => {
          if (memory.all.push(msg) == 2) for (const it of memory.all) reply(it, { number: 1 });
        });";
    let mut game = Game::with_source(Challenge::OrderNumbers, source);
    game.act("take.c1.A").act("take.c2.A").wait(10);
    let scene = scene(&game, Room::Wide);
    let labeled = scene.capsules.iter().filter(|it| it.tip_bounds().is_some());
    assert_eq!(labeled.map(|it| it.content.color).collect::<Vec<_>>(), [Some(Color::Bad)]);
}
