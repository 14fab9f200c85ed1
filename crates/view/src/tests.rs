//! Tests the invariants of the ring view and the space-time diagram, on each pattern's default run,
//! its experiments, and runs with message, network, node and clock faults.

mod interaction;
mod invariants;
mod occlusion;
mod time;

use super::diagram::{
    Axis, ELEMENTS_MAX, SpacetimeOptions, axis_fraction_of, event_near, scale_of, spacetime,
    window_edges,
};
use super::ring::{TopologyOptions, topology};
use super::shapes::{Drawing, Group, Point, Shape, Target};
use invariants::{assert_finite, check, class_of, groups, texts};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::link::intervention::ArgKind;
use lesson::run::limits::EVENTS_MAX;
use lesson::run::trace::{MessageOutcome, Relation, Trace};
use sim::time::NodeId;
use sim::world::Status;

/// Returns the runs of [`runs_within`]. At the quick level, long ones are cut short.
fn runs() -> Vec<(String, Trace)> {
    runs_within(effort::by_level(200, EVENTS_MAX, EVENTS_MAX))
}

/// Returns the runs that are short enough for the diagram to draw every detail.
fn short_runs() -> Vec<(String, Trace)> {
    const EVENTS: u32 = 120;
    let mut runs = runs_within(EVENTS);
    runs.retain(|(_, trace)| trace.records.len() < EVENTS as usize);
    runs
}

/// Returns (link, trace) for every experiment of every pattern, for each pattern's default run, and
/// for each pattern under five combinations of faults. A run has at most `events` events. The quick
/// level samples the experiments.
fn runs_within(events: u32) -> Vec<(String, Trace)> {
    let catalog = crate::patterns::catalog();
    let mut runs = Vec::new();
    for lesson in catalog.iter() {
        let about = lesson.about();
        let mut links: Vec<String> = effort::thin(2, lesson.tables().experiments)
            .iter()
            .map(|experiment| format!("{}?{}", about.name, experiment.query))
            .collect();
        links.push(about.name.to_string());
        let cast = lesson.run_within(&Link::of(about.name), 1).cast;
        let code = |at: usize| cast[at % cast.len()].code.as_str();
        let (a, b, c) = (code(0), code(1), code(2));
        for interventions in [
            format!(
                "1ms.hold.{a}-{b}.1~1ms.dup.{a}-{c}.1~1ms.drop.{b}-{a}.1~60ms.deliver.{a}-{b}.1"
            ),
            format!("1ms.hold.{a}-{b}.1~1ms.hold.{b}-{a}.1~2ms.delay.{a}-{c}.1.90ms"),
            format!("2ms.split.{a}.{b},{c}~4ms.pause.{b}~9ms.crash.{c}~30ms.resume.{b}~50ms.heal"),
            format!("0ms.pause.{b}~12ms.crash.{a}.1~40ms.cut.{a}-{c}~80ms.restart.{a}"),
            format!("3ms.clock.{a}.200ms,150%~9ms.crash.{b}.5~40ms.clock.{a}.0ms,100%"),
        ] {
            links.push(format!("{}?do={interventions}", about.name));
        }
        for link in links {
            let trace = lesson.run_within(&Link::parse(&link), events);
            runs.push((link, trace));
        }
    }
    runs
}

/// Returns a run that cycles through the pattern's commands, issuing `commands` in total.
fn long_run(lesson: &dyn AnyLesson, commands: usize) -> Trace {
    let name = lesson.about().name;
    let (values, _) = lesson.params().resolve(&[]);
    let specs = lesson.commands(&values);
    let cast = lesson.run_within(&Link::of(name), 1).cast;
    let mut interventions = Vec::new();
    for k in 0..commands {
        let spec = &specs[k % specs.len()];
        let to: Vec<&str> = cast
            .iter()
            .filter(|info| info.kind == spec.to)
            .map(|info| info.code.as_str())
            .collect();
        let mut intervention = format!("{}ms.{}.{}", 7 * k + 1, spec.verb, to[k % to.len()]);
        for arg in spec.args {
            intervention.push('.');
            match arg.kind {
                ArgKind::Word(words) => intervention.push_str(words.first().unwrap_or(&"x")),
                ArgKind::CardRowName(_, example) => intervention.push_str(example),
                ArgKind::Number(.., default) => intervention.push_str(&default.to_string()),
                ArgKind::Node(kind) => {
                    let node = cast.iter().find(|info| info.kind == kind);
                    intervention.push_str(&node.expect("a node of this kind").code);
                }
            }
        }
        interventions.push(intervention);
    }
    lesson.run(&Link::parse(&format!("{name}?skip=all&do={}", interventions.join("~"))))
}

#[test]
fn the_stage_at_every_event() {
    for (link, trace) in runs() {
        for cursor in effort::sample(effort::by_level(20, 60, 60), 0..=trace.last()) {
            for (width, height, compact) in
                [(760.0, 380.0, false), (360.0, 300.0, true), (300.0, 520.0, false)]
            {
                let selected = Some(Target::Event(cursor / 2));
                let compared_node = Some(NodeId(0));
                let hovered = None;
                let options = TopologyOptions {
                    width,
                    height,
                    selected,
                    hovered,
                    compared_node,
                    compact,
                    shows_all_nodes: !compact,
                };
                let scene = topology(&trace, cursor, &options);
                check(&scene, &format!("{link} at {cursor}, {width}×{height}"));
                assert!(
                    !reveals_loss(&scene, &trace, cursor),
                    "{link} at {cursor} tells the future"
                );
            }
        }
    }
}

// This check takes longer than all others together, so two tests share it.
#[test]
fn the_diagram_at_every_event_of_half_the_runs() {
    check_diagrams(0);
}

#[test]
fn the_diagram_at_every_event_of_the_other_runs() {
    check_diagrams(1);
}

fn check_diagrams(first: usize) {
    for (link, trace) in runs().into_iter().skip(first).step_by(2) {
        for cursor in effort::sample(effort::by_level(10, 30, 30), 0..=trace.last()) {
            for (axis, window_start, window_end, lane_height, selected) in [
                (Axis::Time, 0.0, 1.0, 42.0, None),
                (Axis::Steps, 0.0, 1.0, 26.0, Some(Target::Event(cursor / 2))),
                (Axis::Time, 0.2, 0.4, 42.0, Some(Target::Message(0))),
                (Axis::Steps, 0.5, 0.52, 12.0, None),
            ] {
                let options = SpacetimeOptions {
                    axis,
                    window_start,
                    window_end,
                    lane_height,
                    selected,
                    ..SpacetimeOptions::default()
                };
                let scene = spacetime(&trace, cursor, &options);
                check(
                    &scene,
                    &format!("{link} at {cursor}, {axis:?} {window_start}..{window_end}"),
                );
            }
        }
    }
}

#[test]
fn a_whole_run_shows_every_event_and_every_message_once() {
    for (link, trace) in &short_runs() {
        let scene = spacetime(trace, trace.last() / 2, &SpacetimeOptions::default());
        let targets = |class: &str| -> Vec<Option<Target>> {
            let mut found: Vec<_> = groups(&scene.shapes)
                .into_iter()
                .filter(|group| group.class.split(' ').next() == Some(class))
                .map(|group| group.target)
                .collect();
            found.sort();
            found
        };
        let events: Vec<_> = (0..=trace.last()).map(|at| Some(Target::Event(at))).collect();
        assert_eq!(targets("event"), events, "{link}");
        let messages = 0..trace.messages.len() as u32;
        let messages: Vec<_> = messages.map(|id| Some(Target::Message(id))).collect();
        assert_eq!(targets("letter"), messages, "{link}");
        assert_eq!(targets("playhead").len(), 1, "{link}");
    }
}

#[test]
fn a_long_run_stays_within_the_element_limit() {
    const COMMANDS: &[usize] = &[20, 60, 120, 600];
    for lesson in crate::patterns::catalog().iter() {
        for &commands in effort::by_level(&COMMANDS[2..3], COMMANDS, COMMANDS) {
            let trace = long_run(lesson, commands);
            for (window_start, window_end) in [(0.0, 1.0), (0.3, 0.5), (0.5, 0.51)] {
                for axis in [Axis::Time, Axis::Steps] {
                    let selected = Some(Target::Event(trace.last() / 2));
                    let options = SpacetimeOptions {
                        axis,
                        window_start,
                        window_end,
                        selected,
                        ..SpacetimeOptions::default()
                    };
                    let scene = spacetime(&trace, trace.last() / 2, &options);
                    let case = format!("{commands} commands, {window_start}..{window_end}");
                    assert!(
                        scene.element_count() <= ELEMENTS_MAX,
                        "{case}: {}",
                        scene.element_count()
                    );
                    check(&scene, &case);
                }
            }
        }
    }
}

#[test]
fn an_x_coordinate_maps_to_its_event() {
    for (link, trace) in runs() {
        for axis in [Axis::Time, Axis::Steps] {
            let options = SpacetimeOptions { axis, ..SpacetimeOptions::default() };
            for event in 0..=trace.last() {
                let (left, right) = window_edges(&trace, &options);
                let x = left + (right - left) * axis_fraction_of(&trace, axis, event);
                let found = event_near(&trace, &options, Point::new(x, 50.0));
                let (found, sought) = match axis {
                    Axis::Steps => (u64::from(found), u64::from(event)),
                    Axis::Time => (trace.record(found).time.0, trace.record(event).time.0),
                };
                // Rounding may land on an event that is one microsecond or one step away.
                assert!(found.abs_diff(sought) <= 1, "{link}: {found} for {sought}");
            }
            assert_eq!(event_near(&trace, &options, Point::new(-1e9, 0.0)), {
                trace.event_at(trace.record(0).time) * u32::from(axis == Axis::Time)
            });
            assert_eq!(event_near(&trace, &options, Point::new(1e9, 0.0)), trace.last());
        }
    }
}

#[test]
fn extreme_sizes_give_finite_coordinates() {
    let catalog = crate::patterns::catalog();
    let lesson = catalog.iter().next().expect("a pattern");
    let (name, query) = (lesson.about().name, lesson.tables().experiments[0].query);
    let trace = &lesson.run(&Link::parse(&format!("{name}?{query}")));
    for size in [f64::NAN, -5.0, 0.0, 1.0, 90.0, 1e5, f64::INFINITY] {
        let options = TopologyOptions { width: size, height: size, ..Default::default() };
        assert_finite(&topology(trace, 3, &options), "odd stage");
        let options = SpacetimeOptions {
            width: size,
            lane_height: size,
            window_start: size,
            window_end: -size,
            ..Default::default()
        };
        assert_finite(&spacetime(trace, u32::MAX, &options), "odd diagram");
        event_near(trace, &options, Point::new(size, size));
    }
}

#[test]
fn the_stage_shows_stopped_nodes_and_messages_in_flight() {
    for (link, trace) in runs() {
        for cursor in effort::sample(effort::by_level(30, 40, 40), 0..=trace.last()) {
            let scene = topology(&trace, cursor, &TopologyOptions::default());
            let statuses = trace.state_queries().statuses(cursor);
            let mut messages = 0;
            for group in groups(&scene.shapes) {
                match group.target {
                    Some(Target::Node(id)) => {
                        let (class, word) = match statuses[id.index()] {
                            Status::Up => continue,
                            Status::Down => (" down", "crashed at "),
                            Status::Paused => (" paused", "paused at "),
                        };
                        assert!(group.class.contains(class), "{link} at {cursor}: {group:?}");
                        // A full card shows the status as text, a tag as a tooltip, and a small
                        // disc only as a symbol.
                        let label = group.label.as_deref().unwrap_or_default();
                        let shown = texts(group).iter().any(|text| text.starts_with(word));
                        let shown = shown || (!is_card(group) && label.contains(word));
                        let shown = shown || group.class.contains(" small");
                        assert!(shown, "{link} at {cursor}: {group:?}");
                    }
                    Some(Target::Message(_)) => messages += 1,
                    _ => {}
                }
            }
            let ended = trace.messages.iter().filter(|message| match message.outcome {
                MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => event == cursor,
                MessageOutcome::InFlight(_) => false,
            });
            let expected = trace.in_flight(cursor).count() + ended.count();
            assert_eq!(messages, expected.min(400), "{link} at {cursor}");
        }
    }
}

fn is_card(node: &Group) -> bool {
    let line = |shape: &Shape| matches!(shape, Shape::Text { class, .. } if *class == "node-line");
    node.shapes.iter().any(line)
}

#[test]
fn an_arrow_in_flight_is_solid_up_to_the_playhead_and_faint_after() {
    for (link, trace) in &short_runs() {
        let cursor = trace.last() / 2;
        let options = SpacetimeOptions { axis: Axis::Steps, ..Default::default() };
        let scene = spacetime(trace, cursor, &options);
        for (id, message) in trace.in_flight(cursor) {
            let target = Some(Target::Message(id));
            let all = groups(&scene.shapes);
            let arrow: Vec<&&Group> = all.iter().filter(|group| group.target == target).collect();
            let has = |class: &str| {
                arrow.iter().any(|group| group.shapes.iter().any(|s| class_of(s) == class))
            };
            let begun = message.send_event < cursor;
            let waits = has("arrow wait future");
            assert!(has("arrow future") || waits, "{link}: {message:?}");
            assert!(has("arrow") || !begun, "{link}: {message:?}");
        }
    }
}

/// `last_revealed` hides the rest of a run from the learner. Later events must not be drawn, and a
/// message that is still in flight must not give away whether it arrives.
#[test]
fn nothing_after_the_last_revealed_event_is_drawn() {
    for (link, trace) in runs() {
        for revealed in effort::sample(effort::by_level(10, 20, 20), 0..trace.last()) {
            for (cursor, axis) in [(revealed, Axis::Time), (revealed / 2, Axis::Steps)] {
                let last_revealed = Some(revealed);
                let options =
                    SpacetimeOptions { last_revealed, axis, ..SpacetimeOptions::default() };
                let scene = spacetime(&trace, cursor, &options);
                let case = format!("{link}, {revealed} known at {cursor}");
                check(&scene, &case);
                let edge = scale_of(&trace, &options).x_event(&trace, revealed) + 0.1;
                for group in groups(&scene.shapes) {
                    let (later, ended) = match group.target {
                        Some(Target::Event(at)) => (at > revealed, true),
                        Some(Target::Message(id)) => {
                            let message = &trace.messages[id as usize];
                            let ended = match message.outcome {
                                MessageOutcome::Arrived(at) | MessageOutcome::Lost(at, _) => {
                                    at <= revealed
                                }
                                MessageOutcome::InFlight(_) => false,
                            };
                            (message.send_event > revealed, ended)
                        }
                        _ => continue,
                    };
                    assert!(!later, "{case}: {group:?}");
                    let label = group.label.as_deref().unwrap_or_default();
                    let reveals_outcome = label.contains(ENDED) || group.class.contains("lost");
                    assert!(ended || !reveals_outcome, "{case}: {group:?}");
                    let heads = group.shapes.iter().any(|it| class_of(it).starts_with("head"));
                    assert!(ended || !heads, "{case}: {group:?}");
                }
                if axis == Axis::Time && cursor == revealed {
                    let future = |shape: &Shape| match shape {
                        Shape::Line { to, class, .. } => class.contains("future") && to.x > edge,
                        _ => class_of(shape).contains("arrow future"),
                    };
                    let all = groups(&scene.shapes);
                    let pale = all.iter().flat_map(|group| &group.shapes).find(|it| future(it));
                    assert!(pale.is_none(), "{case}: {pale:?}");
                }
            }
        }
    }
}

/// The drawing shows whether the read and write quorums overlap, which decides whether a read sees
/// the write.
#[test]
fn groups_are_outlined_and_their_overlap_is_described() {
    let catalog = crate::patterns::catalog();
    let lesson = catalog.get("quorum").expect("it is there");
    for (query, at, shown) in [
        ("quorum", 20, "A and C are in both groups"),
        ("quorum", 2, ""),
        ("quorum?r=2&seed=2", 20, "nobody is in both groups"),
    ] {
        let trace = lesson.run(&Link::parse(query));
        for (width, height) in [(760.0, 480.0), (390.0, 240.0)] {
            let compact = width < 460.0;
            let options = TopologyOptions { width, height, compact, ..Default::default() };
            let scene = topology(&trace, at, &options);
            check(&scene, query);
            assert!(scene.label.contains(shown), "{query} at {at}: {}", scene.label);
            let areas = groups(&scene.shapes).into_iter();
            let areas = areas.filter(|group| group.class.starts_with("outline ")).count();
            assert_eq!(areas, if shown.is_empty() { 0 } else { 2 }, "{query} at {at}");
        }
    }
}

#[test]
fn a_selected_event_sorts_all_others_into_past_after_and_concurrent() {
    for (link, trace) in &short_runs() {
        let chosen = trace.last() / 3;
        let selected = Some(Target::Event(chosen));
        let options = SpacetimeOptions { selected, ..Default::default() };
        let scene = spacetime(trace, trace.last(), &options);
        for group in groups(&scene.shapes) {
            let Some(Target::Event(at)) = group.target else { continue };
            if group.class.split(' ').next() != Some("event") {
                continue;
            }
            let word = match trace.causal_relation(at, chosen) {
                Relation::Same => "selected",
                Relation::Before => "past",
                Relation::After => "after",
                Relation::Concurrent => "concurrent",
            };
            let classes: Vec<&str> = group.class.split(' ').collect();
            assert!(classes.contains(&word), "{link}: event {at} is {word}, not {classes:?}");
        }
    }
}

/// The word by which a message's label reveals that the message arrives or is lost.
const ENDED: &str = "later";
/// The word by which a message's label reveals that the message is lost.
const LOST: &str = "lost";

/// Other tests check that `ENDED` and `LOST` are absent from labels. This one checks that labels
/// use those words at all, so that a rewording cannot make the others pass trivially.
#[test]
fn a_message_label_reveals_its_outcome() {
    let link = Link::parse("quorum?skip=all&do=0.drop.A-B.1~6ms.write.A.penicillin");
    let trace = crate::patterns::catalog().get("quorum").expect("a pattern").run(&link);
    let is_lost = |ending| matches!(ending, MessageOutcome::Lost(..));
    assert_eq!(trace.messages.iter().filter(|message| is_lost(message.outcome)).count(), 1);
    for message in &trace.messages {
        let label = super::labels::message_label(&trace, message);
        assert!(label.contains(ENDED), "{label}");
        assert_eq!(label.contains(LOST), is_lost(message.outcome), "{label}");
    }
}

/// Whether the ring view gives away that a message will be lost after event `cursor`.
fn reveals_loss(scene: &Drawing, trace: &Trace, cursor: u32) -> bool {
    groups(&scene.shapes).into_iter().any(|group| {
        let Some(Target::Message(id)) = group.target else { return false };
        let MessageOutcome::Lost(end, _) = trace.messages[id as usize].outcome else {
            return false;
        };
        let label = group.label.as_deref().unwrap_or_default();
        let shown = group.class.contains("lost") || label.contains(LOST);
        let crossed = group.shapes.iter().any(|shape| class_of(shape) == "cross");
        end > cursor && (shown || crossed)
    })
}
