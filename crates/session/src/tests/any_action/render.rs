//! Reads from a session what the page reads to render it.

use super::input::Input;
use crate::opening::target_text;
use crate::reducer::stale_ids::exists;
use crate::trade_offs::{DrawingOptions, Playback};
use crate::{Guess, Session};
use lesson::draw::Room;
use view::{Point, PreviousRun, SpacetimeOptions, Target, TopologyOptions};

pub(super) fn render(input: &mut Input<'_>) {
    assert_own_ids(input.session);
    story(input.session);
    stage(input);
    diagram(input);
    inspector(input);
    show_me(input);
}

/// Reads the cards about the reader's changes, which wait for their own chunks.
pub(super) fn cards(session: &Session) {
    if session.story().has_what_if() && session.missing_chunks().is_empty() {
        assert!(session.story().what_if().is_some());
        session.story().printed_story();
    }
    if let Some(run) =
        session.trade_offs().compare_own_run(crate::patterns::trade_offs(&session.link.pattern))
    {
        run.sentence(session);
    }
}

/// Asserts that the ids which the page uses as indexes are those of the session's run.
fn assert_own_ids(session: &Session) {
    let events = [
        Some(session.cursor()),
        session.selection.compared_event(),
        session.story().last_revealed_event(),
    ];
    let events = events.map(|event| event.map(Target::Event));
    let others = [
        session.selected(),
        session.selection.hovered(),
        session.selection.compared_node().map(Target::Node),
    ];
    for target in events.into_iter().chain(others).flatten() {
        assert!(exists(&session.trace, target), "{target:?}");
    }
    let predictions = session.story().predictions();
    for question in predictions.graded.iter().chain(&predictions.current_question) {
        if let Some(Guess::Chose(option)) = question.guess {
            assert!(option < question.question.options.len(), "{question:?}");
        }
    }
}

fn story(session: &Session) {
    let _ = (
        session.story().panel_content(),
        session.story().current_notes(),
        session.story().next_stop(),
    );
    let _ = (
        session.story().part(),
        session.story().place_in_story(),
        session.story().answer_correctness(),
    );
    let _ = (
        session.story().previous_chapter_link(),
        session.story().own_settings_note(),
        session.story().has_next_part_elsewhere(),
    );
    let _ = (session.settings().settings_change(), session.settings().learner_settings());
    let _ = (
        session.story().experiment_result(),
        session.teaching().attempt(),
        session.acting().next_action_hint(),
        session.transport.clip_ms(),
    );
    let _ = (
        session.inspector().shown_handler(),
        session.inspector().handler_heading(),
        session.share(),
    );
    let _ = (
        session.acting().feed(30),
        session.acting().pause_summary(),
        session.acting().previous_stop(),
    );
    for verdict in &session.trace.verdicts {
        session.inspector().guarantee_status(verdict);
    }
}

fn stage(input: &mut Input<'_>) {
    let session @ Session { trace, selection, .. } = input.session;
    let (cursor, selected) = (session.cursor(), session.selected());
    let room = input.any(&[Room::Wide, Room::Presenting, Room::Narrow]);
    if let Some(scene) = session.inspector().scene(room) {
        for capsule in scene.visible_capsules() {
            assert!(exists(trace, Target::Message(capsule.message.id)));
        }
        for (_, click) in trace.live_click_effects(cursor, &scene) {
            click.label(trace);
        }
    }
    trace.live_buttons(cursor);
    if let Some(Target::Node(node)) = selected {
        trace.live_menu(cursor, node);
    }
    let (hovered, compared_node) = (selection.hovered(), selection.compared_node());
    view::topology(
        trace,
        cursor,
        &TopologyOptions { selected, hovered, compared_node, ..Default::default() },
    );
}

fn diagram(input: &mut Input<'_>) {
    let session @ Session { trace, changes, .. } = input.session;
    let previous_run = changes
        .previous_run()
        .cloned()
        .and_then(|(trace, from)| Some(PreviousRun { trace, divergence_event: from? }));
    let options = SpacetimeOptions {
        selected: session.selected(),
        hovered: session.selection.hovered(),
        last_revealed: session.story().last_revealed_event(),
        shows_logical_clocks: session.inspector().shows_clocks(),
        compared_event: session.selection.compared_event(),
        cut: session.selection.cut().cloned(),
        divergence_event: previous_run.as_ref().map(|previous_run| previous_run.divergence_event),
        previous_run: previous_run.filter(|_| session.changes.shows_previous_run()),
        dragged_arrival: Some((input.message(), input.time())),
        ..SpacetimeOptions::default()
    };
    view::diagram::spacetime_with_labels(
        trace,
        session.cursor(),
        &options,
        session.story().part_range(),
        None,
    );
    let pointer = Point::new(input.coordinate(), input.coordinate());
    view::event_near(trace, &options, pointer);
    view::time_at(trace, &options, pointer.x);
    view::last_node_event_at(trace, &options, input.node(), pointer.x);
    session.inspector().event_relation();
    if let Some(cut) = session.selection.cut() {
        cut.check_consistency(trace).sentence(trace);
    }
}

/// Calls the methods that take an id, with one that the run may lack.
fn inspector(input: &mut Input<'_>) {
    let (session, node, target) = (input.session, input.node(), input.target());
    let _ = (target_text::text(&session.trace, target), session.inspector().emphasis(target));
    let _ =
        (session.inspector().comparable_nodes(node), session.inspector().compare_counters(node));
    let _ = (
        session.inspector().last_cell_change(node, "log", "1"),
        session.acting().crash_points(input.event()),
    );
    let _ = (
        session.acting().live_link_until(input.event()),
        session.story().scene_options_at(input.event(), "none"),
    );
    for command in &session.declared.commands {
        session.teaching().number_field_default_at(node, command.verb, (0, 1));
    }
}

fn show_me(input: &mut Input<'_>) {
    let declared = crate::patterns::trade_offs(&input.session.link.pattern);
    let Some(shown) = input.session.trade_offs().demonstration(declared) else { return };
    let staging =
        DrawingOptions { preferred_rooms: vec![Room::Narrow], ..DrawingOptions::default() };
    let playback = Playback::new(shown).with_staging(&staging);
    let position = input.coordinate().clamp(0.0, playback.end_position);
    let _ = (
        playback.time(position),
        playback.next_step_end(position),
        playback.previous_step_end(position),
    );
    for (index, side) in playback.demonstration.runs.iter().enumerate() {
        let (event, _) = playback.event_and_time(index, position);
        playback.scene_at(index, position);
        assert!(exists(&side.trace, Target::Event(event)));
    }
}
