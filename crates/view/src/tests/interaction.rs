//! Tests the drawing of compared events, drag handles, previous runs and cuts. The previous run is
//! drawn behind the current one. A cut divides the events into past and future.

use super::invariants::{check, class_of, groups, texts};
use super::{runs, short_runs};
use crate::diagram::viewport::{axis_fraction_at, last_node_event_at, min_window_width, time_at};
use crate::diagram::{Axis, PreviousRun, SpacetimeOptions, spacetime, window_edges};
use crate::ring::{TopologyOptions, sides_of_line, topology};
use crate::shapes::{DragHandle, Drawing, Group, Point, Target};
use lesson::run::cut::Cut;
use lesson::run::trace::{FaultIntervalKind, MessageOutcome, Relation, Trace};
use sim::time::{NodeId, Time};
use std::rc::Rc;

/// Returns the first group with this class.
fn find<'s>(scene: &'s Drawing, class: &str) -> Option<&'s Group> {
    groups(&scene.shapes).into_iter().find(|group| has(group, class))
}

fn has(group: &Group, class: &str) -> bool {
    group.class.split(' ').any(|word| word == class)
}

fn group_of(scene: &Drawing, class: &str, target: Target) -> Option<Group> {
    let all = groups(&scene.shapes);
    let mut found = all.into_iter().filter(|group| group.target == Some(target));
    found.find(|group| group.class.split(' ').next() == Some(class)).cloned()
}

#[test]
fn a_drawing_with_everything_at_once_is_sound() {
    let runs = runs();
    for (number, (link, trace)) in runs.iter().enumerate() {
        // Any other run will do as the previous one. Run the next link with the catalog's first
        // pattern.
        let other = &runs[(number + 1) % runs.len()].0;
        let lesson = crate::patterns::catalog();
        let other = lesson
            .iter()
            .next()
            .map(|lesson| Rc::new(lesson.run(&lesson::link::Link::parse(other))));
        for cursor in effort::sample(effort::by_level(6, 12, 12), 0..=trace.last()) {
            let skewed = Cut::at(trace, cursor).with_frontier(NodeId(0), trace.last() - cursor);
            for (axis, window_start, window_end, lane_height) in [
                (Axis::Time, 0.0, 1.0, 42.0),
                (Axis::Steps, 0.4, 0.6, 20.0),
                (Axis::Time, 0.7, 0.71, 8.0),
            ] {
                let options = SpacetimeOptions {
                    axis,
                    window_start,
                    window_end,
                    lane_height,
                    selected: Some(Target::Event(cursor)),
                    hovered: Some(Target::Message(cursor)),
                    compared_event: Some(trace.last()),
                    cut: Some(skewed.clone()),
                    previous_run: other
                        .clone()
                        .map(|trace| PreviousRun { trace, divergence_event: cursor / 2 }),
                    dragged_arrival: Some((cursor / 2, Time(u64::from(cursor) * 3_000))),
                    divergence_event: Some(cursor / 2),
                    ..SpacetimeOptions::default()
                };
                let scene = spacetime(trace, cursor / 2, &options);
                check(
                    &scene,
                    &format!("{link} at {cursor}, {axis:?} {window_start}..{window_end}"),
                );
                let limit = crate::diagram::ELEMENTS_MAX;
                assert!(scene.element_count() <= limit, "{link}: {}", scene.element_count());
            }
        }
    }
}

#[test]
fn compared_events_are_marked_and_joined_by_their_chain() {
    for (link, trace) in short_runs() {
        let (a, b) = (trace.last() / 4, trace.last() - 1);
        let options = SpacetimeOptions {
            selected: Some(Target::Event(a)),
            compared_event: Some(b),
            ..SpacetimeOptions::default()
        };
        let scene = spacetime(&trace, trace.last(), &options);
        let (one, two) = (group_of(&scene, "event", Target::Event(a)), Target::Event(b));
        let (one, two) = (one.expect("drawn"), group_of(&scene, "event", two).expect("drawn"));
        assert!(has(&one, "selected") && !has(&one, "compared"), "{link}");
        assert!(has(&two, "compared") && !has(&two, "selected"), "{link}");
        let rings = |group: &Group, ring: &str| group.shapes.iter().any(|s| class_of(s) == ring);
        assert!(rings(&one, "event-selected") && rings(&two, "event-compared"), "{link}");
        let chained = scene.shapes.iter().any(|shape| class_of(shape) == "chain-path");
        assert_eq!(chained, trace.causal_relation(a, b) == Relation::Before, "{link}: {a}, {b}");
        let Some(chain) = trace.causal_chain(a, b) else { continue };
        for (id, message) in (0..).zip(&trace.messages) {
            let MessageOutcome::Arrived(end) = message.outcome else { continue };
            let in_chain = chain.windows(2).any(|pair| pair == [message.send_event, end]);
            let group = group_of(&scene, "letter", Target::Message(id)).expect("drawn");
            assert_eq!(has(&group, "chain"), in_chain, "{link}: {chain:?} and {message:?}");
        }
    }
}

#[test]
fn a_cut_separates_the_events_inside_from_those_outside() {
    for (link, trace) in short_runs() {
        let cut = Cut::at(&trace, trace.last() / 2).with_frontier(NodeId(1), trace.last() / 3);
        let verdict = cut.check_consistency(&trace);
        let options = SpacetimeOptions {
            axis: Axis::Steps,
            cut: Some(cut.clone()),
            ..SpacetimeOptions::default()
        };
        let scene = spacetime(&trace, trace.last(), &options);
        let group = find(&scene, "cut").expect("drawn");
        assert_eq!(has(group, "consistent"), verdict.consistent, "{link}");
        assert_eq!(group.label, Some(verdict.sentence(&trace)), "{link}");
        assert!(texts(group).len() == 1, "{link}: the verdict is written");
        assert_eq!(
            find(&scene, "cut-whole").expect("drawn").drag_handle,
            Some(DragHandle::WholeCut)
        );
        for node in (0..trace.cast.len() as u16).map(NodeId) {
            let all = groups(&scene.shapes);
            let handle =
                all.iter().find(|group| group.drag_handle == Some(DragHandle::CutPoint(node)));
            let x = handle.unwrap_or_else(|| panic!("{link}: no handle for {node:?}")).at.x;
            for (at, record) in (0..).zip(&trace.records) {
                if record.node != Some(node) {
                    continue;
                }
                let event = group_of(&scene, "event", Target::Event(at)).expect("drawn");
                let left = event.at.x < x + 1e-6;
                assert_eq!(left, cut.contains(&trace, at), "{link}: event {at} of {node:?}");
            }
            // Grabbing the handle without moving it does not change the cut.
            let again = cut
                .with_frontier(node, last_node_event_at(&trace, &options, node, x))
                .check_consistency(&trace);
            assert_eq!(again.orphan_messages, verdict.orphan_messages, "{link}: {node:?}");
        }
        for (id, message) in (0..).zip(&trace.messages) {
            let Some(group) = group_of(&scene, "letter", Target::Message(id)) else { continue };
            assert_eq!(
                has(&group, "channel"),
                verdict.in_flight_messages.contains(&id),
                "{message:?}"
            );
            assert_eq!(has(&group, "orphan"), verdict.orphan_messages.contains(&id), "{message:?}");
            let marked = groups(&group.shapes).iter().any(|inner| has(inner, "orphan-mark"));
            assert_eq!(marked, has(&group, "orphan"), "{message:?}");
        }
    }
}

#[test]
fn a_previous_run_shows_only_the_differences() {
    let runs = short_runs();
    let (link, first) = &runs[0];
    let lessons = crate::patterns::catalog();
    let lesson = lessons.iter().next().expect("a pattern");
    let run = |link: &str| Rc::new(lesson.run(&lesson::link::Link::parse(link)));
    let previous_run_of = |trace: Rc<Trace>, axis| {
        let previous_run = Some(PreviousRun { trace, divergence_event: 0 });
        let options = SpacetimeOptions { axis, previous_run, ..SpacetimeOptions::default() };
        find(&spacetime(first, 3, &options), "ghost").cloned()
    };
    for axis in [Axis::Time, Axis::Steps] {
        assert_eq!(previous_run_of(run(link), axis), None, "a run does not differ from itself");
        let others = runs.iter().map(|(other, _)| run(other));
        let different = others.filter(|other| other.digest() != first.digest());
        let previous_runs: Vec<_> =
            different.filter_map(|other| previous_run_of(other, axis)).collect();
        assert!(!previous_runs.is_empty());
        assert!(
            previous_runs.iter().all(|previous_run| (1..=3).contains(&previous_run.shapes.len()))
        );
    }
}

#[test]
fn every_delivered_message_has_a_draggable_head() {
    for (link, trace) in short_runs() {
        let scene = spacetime(&trace, trace.last() / 2, &SpacetimeOptions::default());
        let all = groups(&scene.shapes);
        for (id, message) in (0..).zip(&trace.messages) {
            let arrived = matches!(message.outcome, MessageOutcome::Arrived(_));
            let grips = all
                .iter()
                .filter(|group| group.drag_handle == Some(DragHandle::Arrowhead(id)))
                .count();
            assert_eq!(grips, usize::from(arrived), "{link}: {message:?}");
        }
    }
}

#[test]
fn a_dragged_message_is_shown_where_it_would_arrive() {
    for (link, trace) in short_runs() {
        let id = (0..).zip(&trace.messages);
        let mut arrived =
            id.filter(|(_, message)| matches!(message.outcome, MessageOutcome::Arrived(_)));
        let Some((id, message)) = arrived.next() else { continue };
        let time = message.sent_at.after(sim::time::Span::ms(3));
        let dragged_arrival = Some((id, time));
        let options = SpacetimeOptions { dragged_arrival, ..SpacetimeOptions::default() };
        let scene = spacetime(&trace, trace.last(), &options);
        let preview = find(&scene, "dragged").expect("drawn");
        let expected = crate::labels::rounded(time).to_string();
        assert_eq!(texts(preview), [expected.as_str()], "{link}");
        let old = group_of(&scene, "letter", Target::Message(id)).expect("drawn");
        assert!(has(&old, "leaving"), "{link}");
    }
}

#[test]
fn hovering_highlights_linked_items() {
    for (link, trace) in short_runs() {
        let drawn = |hovered| {
            let options = SpacetimeOptions { hovered, ..SpacetimeOptions::default() };
            spacetime(&trace, trace.last(), &options)
        };
        let linked = |scene: &Drawing, class: &str, target| {
            group_of(scene, class, target).is_some_and(|group| has(&group, "linked"))
        };
        let all = trace.messages.len() as u64;
        for (id, message) in
            effort::sample(effort::by_level(10, all, all), (0..).zip(&trace.messages))
        {
            let MessageOutcome::Arrived(end) = message.outcome else { continue };
            let scene = drawn(Some(Target::Message(id)));
            for event in [message.send_event, end] {
                assert!(linked(&scene, "event", Target::Event(event)), "{link}: {message:?}");
            }
            let scene = drawn(Some(Target::Event(end)));
            assert!(linked(&scene, "letter", Target::Message(id)), "{link}: {message:?}");
            assert!(linked(&scene, "lane", Target::Node(message.name.to)), "{link}: {message:?}");
        }
        let divergence_event = Some(trace.last() / 2);
        let options = SpacetimeOptions { divergence_event, ..SpacetimeOptions::default() };
        let scene = spacetime(&trace, 0, &options);
        assert_eq!(texts(find(&scene, "differs").expect("drawn")), ["the run changes here"]);
    }
}

#[test]
fn coordinates_times_and_fractions_agree() {
    for (link, trace) in short_runs() {
        for axis in [Axis::Time, Axis::Steps] {
            let options = SpacetimeOptions { axis, ..SpacetimeOptions::default() };
            let (left, right) = window_edges(&trace, &options);
            let end = trace.record(trace.last()).time;
            assert_eq!(time_at(&trace, &options, left), Time(0), "{link}");
            assert_eq!(time_at(&trace, &options, right), end, "{link}");
            assert_eq!(time_at(&trace, &options, f64::NAN), Time(0), "{link}");
            for share in [0.0, 0.25, 0.5, 1.0] {
                let x = left + (right - left) * share;
                assert!((axis_fraction_at(&trace, &options, x) - share).abs() < 1e-9, "{link}");
                let (now, later) =
                    (time_at(&trace, &options, x), time_at(&trace, &options, x + 5.0));
                assert!(now <= later, "{link}");
                for node in (0..trace.cast.len() as u16).map(NodeId) {
                    let at = last_node_event_at(&trace, &options, node, x);
                    let record = trace.record(at);
                    assert!(at == 0 || record.node == Some(node), "{link}: {at} of {node:?}");
                    assert!(axis == Axis::Steps || record.time <= now, "{link}: {at}");
                }
            }
            let least = min_window_width(&trace, axis);
            assert!(0.0 < least && least <= 1.0, "{link}: {least}");
        }
    }
}

#[test]
fn a_line_across_the_stage_splits_the_nodes() {
    for (link, trace) in short_runs() {
        let options = TopologyOptions::default();
        let scene = topology(&trace, 0, &options);
        let position = |node: &NodeId| {
            let group = group_of(&scene, "node", Target::Node(*node)).expect("drawn");
            group.at
        };
        let (top, low) = (Point::new(380.1, 0.0), Point::new(380.1, 10.0));
        // For a line drawn downward, "left" is the right side of the screen.
        let (left, right) = sides_of_line(&trace, &options, top, low);
        assert_eq!(left.len() + right.len(), trace.cast.len(), "{link}");
        assert!(left.iter().all(|node| position(node).x >= 380.1), "{link}: {left:?}");
        assert!(right.iter().all(|node| position(node).x < 380.1), "{link}: {right:?}");
        assert_eq!(sides_of_line(&trace, &options, low, top), (right, left), "{link}");
        let across = (Point::new(0.0, 190.1), Point::new(99.0, 190.1));
        let (above, below) = sides_of_line(&trace, &options, across.0, across.1);
        assert!(above.iter().all(|node| position(node).y < 190.1), "{link}: {above:?}");
        assert!(below.iter().all(|node| position(node).y > 190.1), "{link}: {below:?}");
    }
}

#[test]
fn one_way_cuts_are_marked() {
    for (link, trace) in runs() {
        let scene = spacetime(&trace, trace.last(), &SpacetimeOptions::default());
        for interval in &trace.fault_intervals {
            let FaultIntervalKind::Cut(pairs) = &interval.kind else { continue };
            let one_way = pairs.iter().any(|(a, b)| !pairs.contains(&(*b, *a)));
            let group =
                group_of(&scene, "split", Target::Event(interval.start_event)).expect("drawn");
            assert_eq!(has(&group, "one-way"), one_way, "{link}: {interval:?}");
            let arrow = group.shapes.iter().any(|shape| class_of(shape) == "cut-arrow");
            assert_eq!(arrow, one_way, "{link}: {interval:?}");
        }
    }
}

/// While a node holds concurrent versions, its lane forks into one labeled strand for each.
#[test]
fn concurrent_versions_fork_the_lane() {
    let catalog = crate::patterns::catalog();
    let link = lesson::link::Link::parse("version-vector?skip=8");
    let trace = catalog.get(&link.pattern).expect("a pattern of the catalog").run(&link);
    let fork =
        trace.state_intervals.iter().find(|bar| bar.state.strands.len() == 2).expect("a fork");
    assert_eq!(fork.state.strands[0], "130 by Warehouse A: A.2 [2, 0, 0]");
    let end = fork.end_event.expect("a later write ends it");
    for (cursor, paths) in [(fork.start_event, 2), (end - 1, 4), (end, 2), (trace.last(), 2)] {
        let options = SpacetimeOptions { lane_height: 80.0, ..SpacetimeOptions::default() };
        let scene = spacetime(&trace, cursor, &options);
        let all = groups(&scene.shapes);
        let drawn = all.iter().find(|group| {
            group.class.contains("fork") && group.target == Some(Target::Event(fork.start_event))
        });
        let drawn = drawn.expect("it is drawn");
        let label = drawn.label.as_deref().expect("a label");
        assert!(
            label.contains(&format!("{} ({})", fork.state.words, fork.state.strands.join("; "))),
            "{label}"
        );
        let strands = drawn.shapes.iter().filter(|shape| class_of(shape).contains("strand"));
        assert_eq!(strands.count(), paths, "at {cursor}: past and future are two paths");
    }
}
