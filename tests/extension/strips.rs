//! What a pattern outside the crate keeps as a log is a strip, and what it waits for a dial.

use super::Ring;
use super::charts::{groups, numbers};
use super::gets::catalog;
use patternscope::lesson::{AnyLesson, Cell, CellMarker, Durability, LessonAdapter};
use patternscope::link::Link;
use patternscope::run::Trace;
use patternscope::sim::{NodeId, Protocol, Time, World};
use patternscope::view::{
    Drawing, DrawingKind, Group, Shape, Target, TopologyOptions, svg, topology,
};
use session::{Move, Route, Session};

impl Ring {
    /// The tokens a station had, as a strip: each is of the group of its round.
    pub(super) fn log(&self, world: &World<Ring>, node: NodeId) -> Vec<Cell> {
        let node = world.node(node);
        let cell = |(at, number): (usize, &u32)| {
            let last = node.holds.is_some() && at + 1 == node.log.len();
            let keep = if last { Durability::Volatile } else { Durability::Durable };
            let group = Some(u64::from((number - 1) / u32::from(self.nodes) + 1));
            Cell { keep, group, ..Cell::new(at + 1, format!("token {number}")) }
        };
        node.log.iter().enumerate().map(cell).collect()
    }

    /// How many of them it passed on; at the first station also how many the next few had.
    pub(super) fn marks(&self, world: &World<Ring>, node: NodeId) -> Vec<CellMarker> {
        let log = world.node(node).log.len() as u32;
        let passed = log - u32::from(world.node(node).holds.is_some());
        let mut marks = vec![CellMarker::new("passed on", passed, passed)];
        if node == NodeId(0) {
            for (id, other) in world.nodes().skip(1).take(8) {
                let (code, had) = (&self.cast()[id.index()].code, other.log.len() as u32);
                marks.push(CellMarker::new("had", had, had.min(log)).of(code));
                marks.push(CellMarker::new("next", had + 1, had.min(log) + 1).of(code));
            }
        }
        marks
    }
}

fn run(query: &str) -> Trace {
    let trace = LessonAdapter::<Ring>::new().run(&Link::parse(query));
    assert_eq!(trace.complaints, []);
    trace
}

fn stage(trace: &Trace, at: u32, (width, height): (f64, f64), compact: bool) -> Drawing {
    let options = TopologyOptions { width, height, compact, ..TopologyOptions::default() };
    topology(trace, at, &options)
}

fn node(scene: &Drawing, id: u16) -> Drawing {
    let found = groups(scene, "node").into_iter();
    let found = { found }.find(|group| group.target == Some(Target::Node(NodeId(id))));
    let shapes = found.expect("it is drawn").shapes.clone();
    Drawing { shapes, ..Drawing::default() }
}

fn texts(group: &Group) -> String {
    let text = |shape: &Shape| match shape {
        Shape::Text { text, .. } => text.clone(),
        _ => String::new(),
    };
    group.shapes.iter().map(text).collect()
}

/// What is written on the cells of a node, from the left: groups, with a sign for what is volatile
/// (~), new in this step (+), folded (…) or cut off (-).
fn strip(scene: &Drawing, id: u16) -> String {
    let node = node(scene, id);
    let cell = |group: &&Group| {
        let has = |word: &str| group.class.split(' ').any(|class| class == word);
        let sign =
            |word: &str, sign: &str| if has(word) { sign.to_string() } else { String::new() };
        texts(group) + &sign("volatile", "~") + &sign("changed", "+") + &sign("gone", "-")
    };
    let cells = groups(&node, "cell");
    cells.iter().map(cell).collect::<Vec<_>>().join(" ")
}

fn marks(scene: &Drawing, id: u16) -> Vec<String> {
    let node = node(scene, id);
    let label = |group: &&Group| group.label.clone().expect("every mark is told");
    groups(&node, "strip-mark").iter().map(label).collect()
}

const WIDE: (f64, f64) = (760.0, 380.0);

#[test]
fn a_log_is_a_strip_of_groups_with_marks() {
    let trace = run("token-ring?nodes=3&rounds=4");
    let at = |text: &str| {
        let is = |at: &u32| trace.record(*at).text.contains(text);
        (0..=trace.last()).find(is).unwrap_or_else(|| panic!("{text} never happens"))
    };
    let fourth = at("TOKEN 4");
    let scene = stage(&trace, fourth, WIDE, false);
    assert_eq!(strip(&scene, 0), "1 2~+", "the token of the second round is new");
    assert_eq!(marks(&scene, 0), ["passed on 1", "had of B 1, had of C 1"]);
    let next = stage(&trace, fourth + 1, WIDE, false);
    assert_eq!(strip(&next, 0), "1 2+", "it is durable now");
    assert_eq!(marks(&next, 0)[0], "passed on 2");
    assert_eq!(groups(&node(&next, 0), "rail-0")[0].class, "strip-mark rail-0 changed");
    let told = groups(&next, "node")[0].label.clone().expect("it has a name");
    assert!(
        told.ends_with(
            "; 2 in the log, the last 2 token 4; passed on 2; had of B 1; \
                            next of B 2; had of C 1; next of C 2"
        ),
        "{told}"
    );
}

/// Two hundred entries and nine stations: the older are folded, the newest are there, nothing is
/// outside of its card, and the number of elements does not grow.
#[test]
fn a_long_log_is_folded() {
    for (nodes, rounds) in [(9, 50), (2, 50)] {
        let trace = run(&format!("token-ring?nodes={nodes}&rounds={rounds}"));
        for size in [WIDE, (840.0, 330.0), (390.0, 270.0)] {
            let scene = stage(&trace, trace.last(), size, size.0 < 400.0);
            let strip = strip(&scene, 0);
            assert!(strip.starts_with('…') && strip.ends_with(" 50"), "{strip}");
            let count = strip.split(' ').count();
            let folded: usize = strip[3..].split(' ').next().unwrap().parse().expect("a count");
            assert_eq!(folded + count - 1, 50, "nothing is left out: {strip}");
            assert!(count >= if size.0 < 400.0 { 2 } else { 5 }, "{strip}");
            let card = node(&scene, 0);
            let half = groups(&scene, "node")[0].shapes.iter().find_map(|shape| match shape {
                Shape::Rect { width, class, .. } if class == "node-box" => Some(width / 2.0),
                _ => None,
            });
            let half = half.expect("it has a border");
            for cell in groups(&card, "cell") {
                let Shape::Rect { width, .. } = cell.shapes[0] else { panic!("no box") };
                assert!(cell.at.x >= -half && cell.at.x + width <= half, "{cell:?}");
            }
            assert!(scene.element_count() < 70 * (nodes + 1), "{}", scene.element_count());
            assert!(numbers(&scene.shapes).iter().all(|place| place.abs() < 1_000.0));
        }
    }
}

/// A crash takes what was not durable: when the node is back, it is shown once more, struck.
#[test]
fn what_is_cut_off_is_shown_once() {
    let trace = run("token-ring?rounds=4&do=2ms.crash.A~30ms.restart.A");
    let shown = |at: u32| strip(&stage(&trace, at, WIDE, false), 0);
    assert_eq!([shown(1), shown(2), shown(3)], ["1~+", "", "1~-"]);
}

/// The dial is what is left of the work; it goes on between events.
#[test]
fn what_is_left_of_a_wait_is_a_dial() {
    let trace = run("token-ring?nodes=2&rounds=1&work=4ms");
    let first = trace.countdown(NodeId(0), 1).expect("it works");
    assert_eq!((first.start, first.due), (Time(1_000), Time(5_000)));
    assert_eq!((first.fraction_left(Time(1_000)), first.fraction_left(Time(4_000))), (1.0, 0.25));
    assert_eq!(first.describe(Time(4_000)), "1\u{a0}ms of 4\u{a0}ms left, then: the work is done");
    assert_eq!(trace.countdown(NodeId(0), 2), None, "it is done");
    assert_eq!(trace.countdown(NodeId(1), 1), None);
    for (size, compact) in [(WIDE, false), ((390.0, 270.0), true)] {
        let scene = stage(&trace, 1, size, compact);
        let dials = groups(&scene, "dial");
        assert_eq!(dials.len(), 1);
        let Shape::Dial(dial) = &dials[0].shapes[1] else { panic!("no arc") };
        let half = dial.length() / 2.0;
        assert_eq!(
            (dial.elapsed_length(Time(1_000)), dial.elapsed_length(Time(3_000))),
            (0.0, half)
        );
        assert_eq!(dial.elapsed_length(Time(9_000)), dial.length());
        assert!(svg(&scene, DrawingKind::Stage, "").contains("stroke-dashoffset=\"0\""));
    }
    // A clock that runs at half the rate takes twice as long: the dial knows.
    let slow = run("token-ring?nodes=2&rounds=1&work=4ms&do=3ms.clock.A.0ms,50%");
    let wait = slow.countdown(NodeId(0), 2).expect("still at work");
    assert_eq!((wait.start, wait.due), (Time(1_000), Time(7_000)));
    let down = run("token-ring?nodes=2&rounds=1&work=4ms&do=3ms.crash.A");
    assert_eq!(down.countdown(NodeId(0), 2), None, "who is down waits for nothing");
}

/// In the inspector a click on an entry leads to the event that wrote it, not to the later one
/// that made it durable.
#[test]
fn an_entry_leads_to_the_event_that_wrote_it() {
    let Route::Lesson(session) = Route::open(&catalog(), Link::parse("token-ring?rounds=3")) else {
        panic!("it does not open");
    };
    let session: Session = (*session).clone();
    let last = session.update(&catalog(), Move::By(session.trace.last() as i32));
    let wrote = |entry: &str| {
        let at =
            last.inspector().last_cell_change(NodeId(1), "log", entry).expect("it was written");
        last.trace.record(at).text.clone()
    };
    assert!(wrote("1").contains("TOKEN 2"), "{}", wrote("1"));
    assert!(wrote("3").contains("TOKEN 8"), "{}", wrote("3"));
}
