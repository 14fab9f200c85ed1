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
    if session.has_what_if() && session.missing_chunks().is_empty() {
        assert!(session.what_if().is_some());
        session.printed_story();
    }
    if let Some(run) = session.compare_own_run(crate::patterns::trade_offs(&session.link.pattern)) {
        run.sentence(session);
    }
}

/// Asserts that the ids which the page uses as indexes are those of the session's run.
fn assert_own_ids(session: &Session) {
    let events = [Some(session.cursor), session.compared_event, session.last_revealed_event()];
    let events = events.map(|event| event.map(Target::Event));
    let others = [session.selected, session.hovered, session.compared_node.map(Target::Node)];
    for target in events.into_iter().chain(others).flatten() {
        assert!(exists(&session.trace, target), "{target:?}");
    }
    let predictions = session.predictions();
    for question in predictions.graded.iter().chain(&predictions.current_question) {
        if let Some(Guess::Chose(option)) = question.guess {
            assert!(option < question.question.options.len(), "{question:?}");
        }
    }
}

fn story(session: &Session) {
    let _ = (
        session.panel_content(),
        session.spoiler_free_parts(),
        session.current_notes(),
        session.next_stop(),
    );
    let _ = (session.part(), session.place_in_story(), session.answer_correctness());
    let _ = (
        session.previous_chapter_link(),
        session.own_settings_note(),
        session.has_next_part_elsewhere(),
    );
    let _ = (session.settings_change(), session.learner_settings());
    let _ = (
        session.experiment_result(),
        session.attempt(),
        session.next_action_hint(),
        session.clip_ms(),
    );
    let _ = (session.shown_handler(), session.handler_heading(), session.share());
    let _ = (session.feed(30), session.pause_summary(), session.previous_stop());
    for verdict in &session.trace.verdicts {
        session.guarantee_status(verdict);
    }
}

fn stage(input: &mut Input<'_>) {
    let session @ Session { trace, cursor, selected, hovered, compared_node, .. } = input.session;
    let room = input.any(&[Room::Wide, Room::Presenting, Room::Narrow]);
    if let Some(scene) = session.scene(room) {
        for capsule in scene.visible_capsules() {
            assert!(exists(trace, Target::Message(capsule.message.id)));
        }
        for (_, click) in trace.live_click_effects(*cursor, &scene) {
            click.label(trace);
        }
    }
    trace.live_buttons(*cursor);
    if let Some(Target::Node(node)) = selected {
        trace.live_menu(*cursor, *node);
    }
    let (selected, hovered, compared) = (*selected, *hovered, *compared_node);
    view::topology(
        trace,
        *cursor,
        &TopologyOptions { selected, hovered, compared_node: compared, ..Default::default() },
    );
}

fn diagram(input: &mut Input<'_>) {
    let session @ Session { trace, previous_run: previous, .. } = input.session;
    let previous_run = previous
        .clone()
        .and_then(|(trace, from)| Some(PreviousRun { trace, divergence_event: from? }));
    let options = SpacetimeOptions {
        selected: session.selected,
        hovered: session.hovered,
        last_revealed: session.last_revealed_event(),
        shows_logical_clocks: session.shows_clocks(),
        compared_event: session.compared_event,
        cut: session.cut.clone(),
        divergence_event: previous_run.as_ref().map(|previous_run| previous_run.divergence_event),
        previous_run: previous_run.filter(|_| session.shows_previous_run),
        dragged_arrival: Some((input.message(), input.time())),
        ..SpacetimeOptions::default()
    };
    view::diagram::spacetime_with_labels(
        trace,
        session.cursor,
        &options,
        session.part_range(),
        None,
    );
    let pointer = Point::new(input.coordinate(), input.coordinate());
    view::event_near(trace, &options, pointer);
    view::time_at(trace, &options, pointer.x);
    view::last_node_event_at(trace, &options, input.node(), pointer.x);
    session.event_relation();
    if let Some(cut) = &session.cut {
        cut.check_consistency(trace).sentence(trace);
    }
}

/// Calls the methods that take an id, with one that the run may lack.
fn inspector(input: &mut Input<'_>) {
    let (session, node, target) = (input.session, input.node(), input.target());
    let _ = (target_text::text(&session.trace, target), session.emphasis(target));
    let _ = (
        session.describe_changes(node),
        session.comparable_nodes(node),
        session.compare_counters(node),
    );
    let _ = (session.last_cell_change(node, "log", "1"), session.crash_points(input.event()));
    let _ =
        (session.live_link_until(input.event()), session.scene_options_at(input.event(), "none"));
    for command in &session.declared.commands {
        session.number_field_default_at(node, command.verb, (0, 1));
    }
}

fn show_me(input: &mut Input<'_>) {
    let declared = crate::patterns::trade_offs(&input.session.link.pattern);
    let Some(shown) = input.session.demonstration(declared) else { return };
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
