//! Tests how logical clocks are shown: as rows of cells on the stage, and in the diagram,
//! comparisons and exports.

#[path = "support/notes.rs"]
mod notes;

use course::catalog::{Catalog, CatalogEntry};
use export::json::Document;
use lesson::Durability;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::trace::RecordKind::{self, Command, Deliver, Start};
use lesson::run::trace::Relation;
use notes::Notes;
use session::{Action, Agreement, Edit, Inspect, Move, Select, Session, Show};
use sim::NodeId;
use view::{
    Axis, Group as Drawn, Shape, SpacetimeOptions, Target, TopologyOptions, spacetime, topology,
};

fn catalog() -> Catalog {
    Catalog::new(vec![CatalogEntry::new::<Notes>()])
}

fn open(query: &str) -> Session {
    let session = Session::open(&catalog(), Link::parse(query)).expect("it opens");
    assert_eq!(session.complaints().count(), 0, "{query:.200}");
    session
}

fn after(query: &str, actions: &[Action]) -> Session {
    let catalog = catalog();
    actions.iter().fold(open(query), |session, action| session.update(&catalog, action.clone()))
}

/// The kind of an event and the code of its node. The code is empty for a global event.
type EventKey = (RecordKind, &'static str);

/// Returns the first event of this kind at this node.
fn event(trace: &Trace, (kind, code): EventKey) -> u32 {
    let node = trace.node_by_code(code);
    let found = trace.records.iter().position(|record| (record.kind, record.node) == (kind, node));
    found.unwrap_or_else(|| panic!("no {kind:?} at {code:?} in {:#?}", trace.records)) as u32
}

fn groups(shapes: &[Shape]) -> Vec<&Drawn> {
    let mut found = Vec::new();
    for shape in shapes {
        if let Shape::Group(group) = shape {
            found.push(group);
            found.extend(groups(&group.shapes));
        }
    }
    found
}

fn of_class<'s>(shapes: &'s [Shape], class: &str) -> Vec<&'s Drawn> {
    let mut all = groups(shapes);
    all.retain(|group| group.class.split(' ').any(|word| word == class));
    all
}

fn texts(group: &Drawn) -> Vec<&str> {
    let text = |shape: &'_ Shape| matches!(shape, Shape::Text { .. });
    let shapes = group.shapes.iter().filter(|shape| text(shape));
    shapes.map(|shape| if let Shape::Text { text, .. } = shape { text } else { "" }).collect()
}

#[test]
fn every_card_has_its_cells_and_nothing_moves_while_it_is_played() {
    for query in ["notes", "notes?stations=6", "notes?stations=9&do=30ms.crash.S1"] {
        let trace = open(query).trace;
        let options = TopologyOptions { width: 900.0, height: 620.0, ..Default::default() };
        let positions = |cursor: u32| -> Vec<(i64, i64)> {
            let scene = topology(&trace, cursor, &options);
            let nodes = of_class(&scene.shapes, "node");
            let boxes = nodes.iter().flat_map(|node| &node.shapes);
            boxes
                .filter_map(|shape| match shape {
                    Shape::Rect { at, width, height, class, .. } if class == "node-box" => {
                        assert!(at.x + width < 900.0);
                        Some(((at.y * 10.0) as i64, (height * 10.0) as i64))
                    }
                    _ => None,
                })
                .collect()
        };
        for cursor in 0..=trace.last() {
            assert_eq!(positions(cursor), positions(0), "{query} at {cursor}");
            let scene = topology(&trace, cursor, &options);
            for node in of_class(&scene.shapes, "node") {
                let Some(Target::Node(id)) = node.target else { panic!("{node:?}") };
                let right = node.shapes.iter().filter_map(|shape| match shape {
                    Shape::Group(cell) => cell.shapes.iter().find_map(|shape| match shape {
                        Shape::Rect { width, .. } => Some(cell.at.x + width),
                        _ => None,
                    }),
                    _ => None,
                });
                let edge = node.shapes.iter().find_map(|shape| match shape {
                    Shape::Rect { at, width, class, .. } if class == "node-box" => {
                        Some(at.x + width)
                    }
                    _ => None,
                });
                let edge = edge.expect("a card");
                assert!(right.fold(f64::MIN, f64::max) < edge, "{query}: {node:?}");
                let shown = of_class(&node.shapes, "cell").len();
                let more: usize = texts(node)
                    .iter()
                    .find_map(|text| text.strip_prefix('+')?.parse().ok())
                    .unwrap_or(0);
                let cells = trace.state_queries().cards(cursor)[id.index()].cells.clone();
                let down = node.class.contains("down");
                let expected =
                    cells.iter().filter(|cell| !down || cell.keep == Durability::Durable);
                assert_eq!(shown + more, expected.count(), "{query} at {cursor}: {node:?}");
                // A row of up to six short cells is never truncated.
                assert!(more == 0 || cells.len() > 6, "{query}: {node:?}");
            }
        }
    }
}

#[test]
fn a_changed_cell_is_marked_and_shows_its_previous_value() {
    let trace = open("notes").trace;
    let receives = event(&trace, (Deliver, "S2"));
    let scene = topology(&trace, receives, &TopologyOptions::default());
    let changed: Vec<&str> = of_class(&scene.shapes, "changed")
        .iter()
        .map(|cell| cell.label.as_deref().unwrap_or_default())
        .collect();
    assert_eq!(
        changed,
        [
            "S1: 1, in this step from 0. how much of Station 1 it has heard of",
            "S2: 1, in this step from 0. how much of Station 2 it has heard of"
        ]
    );
    let start = topology(&trace, 0, &TopologyOptions::default());
    assert!(of_class(&start.shapes, "changed").is_empty());
    let label = of_class(&scene.shapes, "node")[1].label.clone();
    assert_eq!(label.as_deref(), Some("Station 2: counts; S1 1; S2 1; S3 0"));
    let tags = TopologyOptions { compact: true, ..Default::default() };
    let bits = topology(&trace, receives, &tags);
    let written = of_class(&bits.shapes, "cell-value").len();
    assert_eq!(written, 0, "a tag hints at its cells and writes none of them");
}

#[test]
fn clocks_are_written_beside_events_where_there_is_room() {
    let session = after("notes", &[Action::Select(Select::ToggleClocks)]);
    assert_eq!(session.link.to_string(), "/notes?clocks=1");
    assert!(session.inspector().shows_clocks());
    assert!(open("notes?clocks=1").inspector().shows_clocks());
    assert_eq!(session.update(&catalog(), Select::ToggleClocks).link, Link::of("notes"));
    let interventions: Vec<String> = (0..9).map(|k| format!("{}ms.write.S1.S2", 30 + k)).collect();
    let trace = &open(&format!("notes?do={}", interventions.join("~"))).trace;
    let drawn = |cursor: u32, options: &SpacetimeOptions| -> Vec<(Option<Target>, String)> {
        let scene = spacetime(trace, cursor, options);
        let clocks = of_class(&scene.shapes, "clocked").into_iter();
        clocks.map(|clock| (clock.target, texts(clock).join("|"))).collect()
    };
    let wide = SpacetimeOptions {
        shows_logical_clocks: true,
        axis: Axis::Steps,
        width: 3_000.0,
        ..SpacetimeOptions::default()
    };
    let mut all = drawn(0, &wide);
    all.sort();
    let expected =
        (0..=trace.last()).filter_map(|at| Some((Some(Target::Event(at)), trace.clock_text(at)?)));
    assert_eq!(all, expected.collect::<Vec<_>>());
    assert!(all.iter().any(|(_, text)| text == "[1, 1, 0]"), "{all:?}");
    let count_without_overlap = |options: &SpacetimeOptions| {
        let scene = spacetime(trace, 0, options);
        let clocks = of_class(&scene.shapes, "clocked");
        for (k, a) in clocks.iter().enumerate() {
            for b in &clocks[k + 1..] {
                let wide = 6.1 * texts(a)[0].len() as f64;
                let close = (a.at.x - b.at.x).abs() < wide && (a.at.y - b.at.y).abs() < 10.0;
                assert!(!close, "{a:?} {b:?}");
            }
        }
        clocks.len()
    };
    assert!(
        count_without_overlap(&wide)
            > count_without_overlap(&SpacetimeOptions { width: 500.0, ..wide.clone() })
    );
    // In a narrow diagram some clocks are omitted, and the current event has priority.
    let narrow = SpacetimeOptions { width: 200.0, ..wide.clone() };
    let receives = event(trace, (Deliver, "S2"));
    let few = drawn(receives, &narrow);
    assert!(few.len() < all.len() && few[0].0 == Some(Target::Event(receives)), "{few:?}");
    assert!(drawn(0, &SpacetimeOptions { lane_height: 12.0, ..wide.clone() }).is_empty());
    assert!(drawn(0, &SpacetimeOptions { shows_logical_clocks: false, ..wide.clone() }).is_empty());
    // While a question is open, the clocks of future events are hidden.
    let hides_future = drawn(receives, &SpacetimeOptions { hides_future: true, ..wide });
    assert!(hides_future.iter().all(|(target, _)| *target <= Some(Target::Event(receives))));
}

#[test]
fn a_long_run_draws_only_the_clocks_of_inspected_events() {
    let interventions: Vec<String> =
        (0..600).map(|k| format!("{}ms.write.S1.S2", 3 * k + 40)).collect();
    let trace = open(&format!("notes?do={}", interventions.join("~"))).trace;
    let (cursor, selected) = (trace.last() / 2, Some(Target::Event(trace.last() / 3)));
    let options =
        SpacetimeOptions { shows_logical_clocks: true, selected, ..SpacetimeOptions::default() };
    let scene = spacetime(&trace, cursor, &options);
    let clocks = of_class(&scene.shapes, "clocked");
    let targets: Vec<_> = clocks.iter().map(|clock| clock.target).collect();
    assert!((1..=2).contains(&targets.len()), "{targets:?}");
    assert!(targets.iter().all(|it| *it == selected || *it == Some(Target::Event(cursor))));
    assert!(scene.element_count() <= 4_500, "{}", scene.element_count());
}

/// A test case: the two events to compare, a substring of the verdict, and the expected start of
/// the explanation with its `Agreement`.
type Case<'t> = (EventKey, EventKey, &'t str, (&'t str, Agreement));

#[test]
fn a_comparison_of_two_clocks_is_checked_against_the_trace() {
    const SAME: (&str, Agreement) = ("The clocks say the same", Agreement::Agrees);
    const UNSEEN: (&str, Agreement) = ("But a person", Agreement::HiddenFromClocks);
    const NONE: (&str, Agreement) = ("Only the run's own record", Agreement::ClockMissing);
    let table: &[Case<'_>] = &[
        ((Deliver, "S2"), (Deliver, "S1"), "One entry is <, another >", UNSEEN),
        ((Command, "S1"), (Deliver, "S2"), "Every entry ≤, one <", SAME),
        ((Command, "S3"), (Deliver, "S1"), "Every entry ≤", SAME),
        ((Start, ""), (Command, "S3"), "Event 0 has no clock: it is not a step", NONE),
        ((Deliver, "S1"), (Deliver, "U"), "has no clock: The user keeps none", NONE),
    ];
    let trace = open("notes").trace;
    for (a, b, verdict, (record, agreement)) in table {
        let (a, b) = (event(&trace, *a), event(&trace, *b));
        let actions = [
            Action::Select(Select::Target(Some(Target::Event(a)))),
            Action::Inspect(Inspect::CompareEvents(Some(b))),
        ];
        let related = after("notes", &actions).inspector().event_relation().expect("two events");
        let clocks = related.clock_comparison.expect("clocks are kept");
        assert!(clocks.verdict.contains(verdict), "{a} {b}: {clocks:?}");
        assert!(clocks.trace_confirmation.starts_with(record), "{a} {b}: {clocks:?}");
        assert_eq!(clocks.trace_agreement, *agreement, "{a} {b}: {clocks:?}");
    }
}

#[test]
fn a_causal_link_that_no_clock_records_is_explained() {
    let trace = open("notes").trace;
    let (receive, command) = (event(&trace, (Deliver, "S2")), event(&trace, (Command, "S3")));
    let compare = |a: u32, b: u32| {
        let actions = [
            Action::Select(Select::Target(Some(Target::Event(a)))),
            Action::Inspect(Inspect::CompareEvents(Some(b))),
        ];
        after("notes", &actions)
            .inspector()
            .event_relation()
            .and_then(|it| it.clock_comparison)
            .expect("clocks")
    };
    let person = compare(receive, command);
    assert_eq!(person.trace_agreement, Agreement::HiddenFromClocks);
    assert!(person.trace_confirmation.contains("person"), "{person:?}");
    let (send, delivery) = (event(&trace, (Command, "S2")), event(&trace, (Deliver, "S3")));
    let silent = compare(send, delivery);
    assert_eq!(silent.trace_agreement, Agreement::HiddenFromClocks);
    assert_ne!(silent.trace_confirmation, person.trace_confirmation);
    assert!(
        silent.trace_confirmation.contains("The user"),
        "names the node without a clock: {silent:?}"
    );
}

/// Correct clocks agree with the trace for every pair of events. Faulty clocks contradict it.
#[test]
fn faulty_clocks_are_detected() {
    for (rule, expected) in [("kept", false), ("deaf", true), ("lazy", true)] {
        let query = format!("notes?rule={rule}&do=2ms.write.S2.S3~9ms.write.S3.S1");
        let trace = open(&query).trace;
        let mut differs = 0;
        let pairs = (0..=trace.last()).flat_map(|b| (0..b).map(move |a| (a, b)));
        for (a, b) in pairs {
            let actions = [
                Action::Select(Select::Target(Some(Target::Event(a)))),
                Action::Inspect(Inspect::CompareEvents(Some(b))),
            ];
            let related = after(&query, &actions).inspector().event_relation().expect("two events");
            let clocks = related.clock_comparison.expect("clocks are kept");
            let is_before = related.relation == Relation::Before;
            match clocks.trace_agreement {
                Agreement::Agrees => assert_eq!(is_before, !clocks.verdict.contains("concurrent")),
                Agreement::HiddenFromClocks => assert!(is_before && related.chain.len() > 1),
                Agreement::Differs => {
                    let reports_mismatch = clocks.trace_confirmation.starts_with("But ");
                    assert!(reports_mismatch, "{clocks:?}");
                    differs += 1;
                }
                Agreement::ClockMissing => assert!(clocks.columns.is_empty()),
            }
        }
        assert_eq!(differs > 0, expected, "{rule}: {differs}");
    }
}

#[test]
fn the_clocks_of_two_nodes_can_be_compared() {
    let catalog = catalog();
    // Neither station has heard from the other yet.
    let query = "notes?skip=all&do=1ms.write.S1.S2~1ms.write.S2.S1";
    let (s1, s2, user) = (NodeId(0), NodeId(1), NodeId(3));
    let here = |actions: &[Action]| after(query, actions);
    let concurrent =
        here(&[Action::Move(Move::To(2)), Action::Inspect(Inspect::CompareNodes(s1, Some(s2)))]);
    assert_eq!(
        concurrent.link.to_string(),
        "/notes?do=1ms.write.S1.S2~1ms.write.S2.S1&skip=all&at=2&select=S1&with=S2"
    );
    let pair = concurrent.inspector().compare_counters(s1).expect("both count");
    let signs: String = pair.columns.iter().map(|column| column.sign()).collect();
    assert_eq!(signs, "><=");
    assert_eq!(
        pair.words,
        "One entry is <, another >; neither is ahead: \
         what Station 1 and Station 2 say is concurrent."
    );
    let reopened = Session::open(&catalog, concurrent.link.clone()).expect("the same page");
    assert_eq!((reopened.selection.compared_node(), reopened.complaints().count()), (Some(s2), 0));
    assert_eq!(reopened.inspector().compare_counters(s1), Some(pair));
    // Once S2 has received a message from S1, S2 is ahead.
    let session = after(
        "notes",
        &[Action::Move(Move::End), Action::Inspect(Inspect::CompareNodes(s1, Some(s2)))],
    );
    assert!(session.inspector().compare_counters(s1).is_some());
    let receive = event(&session.trace, (Deliver, "S2"));
    let session = session.update(&catalog, Move::To(receive));
    let words = session.inspector().compare_counters(s1).expect("both count").words;
    assert_eq!(words, "Every entry ≤, one <: Station 1 is behind Station 2.");
    // Only nodes with the same counters are comparable. Hovering is enough, and a node is never
    // compared with itself.
    assert_eq!(concurrent.inspector().comparable_nodes(s1), [s2, NodeId(2)]);
    assert!(concurrent.inspector().comparable_nodes(user).is_empty());
    let hovered = here(&[
        Action::Select(Select::Target(Some(Target::Node(s1)))),
        Action::Select(Select::Hover(Some(Target::Node(s2)))),
    ]);
    assert!(hovered.inspector().compare_counters(s1).is_some());
    assert_eq!(
        here(&[Action::Inspect(Inspect::CompareNodes(s1, Some(s1)))]).selection.compared_node(),
        None
    );
    // The comparison survives a rerun and is cleared when the selection changes.
    let rerun = concurrent.update(&catalog, Edit::Add("pause.S3".to_string()));
    assert_eq!(rerun.selection.compared_node(), Some(s2));
    for action in [
        Action::Select(Select::Target(Some(Target::Node(s2)))),
        Action::Select(Select::Target(Some(Target::Event(1)))),
        Action::Inspect(Inspect::CompareEvents(Some(1))),
        Action::Show(Show::Escape),
    ] {
        let next = concurrent.update(&catalog, action.clone());
        assert_eq!(next.selection.compared_node(), None, "{action:?}");
        let with = next.link.with.as_deref();
        assert!(with.is_none_or(|with| with.starts_with("event.")), "{action:?}: {}", next.link);
    }
}

#[test]
fn the_json_export_has_clocks_and_cells() {
    let trace = open("notes").trace;
    let link = Link::of("notes");
    let json = serde_json::to_value(Document::new(&link, &trace)).expect("a document");
    let receives = event(&trace, (Deliver, "S2"));
    let clock = &json["events"][receives as usize]["clock"];
    assert_eq!(*clock, serde_json::json!({"S1": 1, "S2": 1, "S3": 0}));
    assert!(json["events"][0]["clock"].is_null());
    let cell = &json["cards"][0]["cells"][0];
    assert_eq!(cell["label"], "S1");
    assert_eq!((&cell["keep"], &cell["tone"]), (&"durable".into(), &"active".into()));
    assert_eq!(json["cards"][0]["rows"][0]["cells"][2]["label"], "S3");
}
