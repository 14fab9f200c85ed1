//! Reads from a session what the page reads to render it.

use super::input::Input;
use crate::opening::target_text;
use crate::reducer::stale_ids::exists;
use crate::trade_offs::{Playback, Staging};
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
    if let Some(run) = session.own_run(crate::patterns::trade_offs(&session.link.pattern)) {
        run.sentence(session);
    }
}

/// Asserts that the ids which the page uses as indexes are those of the session's run.
fn assert_own_ids(session: &Session) {
    let events = [Some(session.cursor), session.compared, session.until()];
    let events = events.map(|event| event.map(Target::Event));
    let others = [session.selected, session.hovered, session.beside.map(Target::Node)];
    for target in events.into_iter().chain(others).flatten() {
        assert!(exists(&session.trace, target), "{target:?}");
    }
    let predictions = session.predictions();
    for question in predictions.judged.iter().chain(&predictions.now) {
        if let Some(Guess::Chose(option)) = question.guess {
            assert!(option < question.question.options.len(), "{question:?}");
        }
    }
}

fn story(session: &Session) {
    let _ = (session.page(), session.parts_now(), session.notes_now(), session.next_stop());
    let _ = (session.part(), session.place_in_story(), session.chapter_answers());
    let _ =
        (session.before_chapter(), session.own_settings_note(), session.has_next_part_elsewhere());
    let _ = (session.change(), session.own_settings());
    let _ = (session.experiment_result(), session.attempt(), session.hint(), session.clip_ms());
    let _ = (session.shown_handler(), session.handler_heading(), session.share());
    let _ = (session.feed(30), session.news(), session.previous_stop());
    for verdict in &session.trace.verdicts {
        session.guarantee_status(verdict);
    }
}

fn stage(input: &mut Input<'_>) {
    let session @ Session { trace, cursor, selected, hovered, beside, .. } = input.session;
    let room = input.any(&[Room::Wide, Room::Presenting, Room::Narrow]);
    if let Some(scene) = session.scene(room) {
        for capsule in scene.visible_capsules() {
            assert!(exists(trace, Target::Message(capsule.flight.id)));
        }
        for (_, click) in trace.live_clicks(*cursor, &scene) {
            click.label(trace);
        }
    }
    trace.live_buttons(*cursor);
    if let Some(Target::Node(node)) = selected {
        trace.live_menu(*cursor, *node);
    }
    let (selected, hovered, compared) = (*selected, *hovered, *beside);
    view::topology(
        trace,
        *cursor,
        &TopologyOptions { selected, hovered, compared, ..Default::default() },
    );
}

fn diagram(input: &mut Input<'_>) {
    let session @ Session { trace, previous, .. } = input.session;
    let previous_run =
        previous.clone().and_then(|(trace, from)| Some(PreviousRun { trace, from: from? }));
    let options = SpacetimeOptions {
        selected: session.selected,
        hovered: session.hovered,
        until: session.until(),
        clocks: session.clocks(),
        compared: session.compared,
        cut: session.cut.clone(),
        differs: previous_run.as_ref().map(|previous_run| previous_run.from),
        previous_run: previous_run.filter(|_| session.shows_previous_run),
        dragged: Some((input.message(), input.time())),
        ..SpacetimeOptions::default()
    };
    view::diagram::with_labels(trace, session.cursor, &options, session.part_range(), None);
    let pointer = Point::new(input.coordinate(), input.coordinate());
    view::event_near(trace, &options, pointer);
    view::time_at(trace, &options, pointer.x);
    view::frontier_at(trace, &options, input.node(), pointer.x);
    session.related();
    if let Some(cut) = &session.cut {
        cut.judge(trace).sentence(trace);
    }
}

/// Calls the methods that take an id, with one that the run may lack.
fn inspector(input: &mut Input<'_>) {
    let (session, node, target) = (input.session, input.node(), input.target());
    let _ = (target_text::text(&session.trace, target), session.emphasis(target));
    let _ = (session.describe_changes(node), session.comparable(node), session.pair(node));
    let _ = (session.origin(node, "log", "1"), session.crash_points(input.event()));
    let _ = (session.live_until(input.event()), session.direction_at(input.event(), "none"));
    for command in &session.declared.commands {
        session.suggested_number_at(node, command.verb, (0, 1));
    }
}

fn show_me(input: &mut Input<'_>) {
    let declared = crate::patterns::trade_offs(&input.session.link.pattern);
    let Some(shown) = input.session.demonstration(declared) else { return };
    let staging = Staging { rooms: vec![Room::Narrow], ..Staging::default() };
    let playback = Playback::new(shown).staged(&staging);
    let position = input.coordinate().clamp(0.0, playback.end);
    let _ = (playback.time(position), playback.next(position), playback.previous(position));
    for (index, side) in playback.shown.sides.iter().enumerate() {
        let (event, _) = playback.moment(index, position);
        playback.picture(index, position);
        assert!(exists(&side.trace, Target::Event(event)));
    }
}
