//! Tests interaction with the diagram: hover highlighting across views, happens-before relations,
//! cuts, zoom and pan. Also tests story navigation and keyboard shortcuts.

use e2e::{Key, Page};

use crate::{PLAYING, panels};

/// Opens the page at desktop size, with the diagram below the scene.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    panels::open(&page, "diagram");
    page.wait_for("[data-test=diagram] .event");
    page
}

/// Opens the page with the whole run in the diagram, instead of the story's current part.
fn open_zoomed_out(link: &str) -> Page {
    let page = open(link);
    page.press('0');
    page
}

#[test]
fn hovering_highlights_an_item_in_every_view() {
    let page = open_zoomed_out("#/quorum?at=12");
    page.hover("[data-test=stage] .node[data-target=n1]");
    page.wait_for("[data-test=diagram] .lane[data-target=n1].hovered");
    page.hover("[data-test=beat]:nth-child(3)");
    page.wait_for("[data-test=beat].lit");
    page.wait_for("[data-test=diagram] .event.hovered");
    panels::unfold(&page, "faults");
    page.exec("document.querySelector('[data-test=act]').scrollIntoView({ block: 'center' })");
    page.hover("[data-test=act]");
    page.wait_for("[data-test=act].lit");
    panels::open(&page, "state");
    page.hover("#inspector-title");
    page.wait_for("[data-test=stage] .node.hovered");
    page.hover("h1");
    page.wait_gone(".hovered");
}

#[test]
fn two_events_are_compared_in_a_sentence() {
    let page = open_zoomed_out("#/quorum?at=14");
    page.click("[data-test=diagram] .event[data-target=e9]");
    page.wait_event(9);
    page.wait_for("[data-test=diagram] .event.concurrent, [data-test=diagram] .event.after");
    page.shift_click("[data-test=diagram] .event[data-target=e12]");
    page.wait_text("[data-test=related]", "Event 9 happened before event 12");
    page.wait_until("the address", "location.hash.includes('with=event.12')");
    page.reload();
    page.wait_text("[data-test=related]", "Event 9 happened before event 12");
    page.press('e');
    page.press(Key::Right);
    page.click("[data-test=compare]");
    page.wait_text("[data-test=related]", "vent");
    page.press(Key::Escape);
    page.wait_gone("[data-test=related]");
    page.assert_no_console_errors();
}

#[test]
fn concurrent_events_are_described_as_concurrent() {
    let page = open("#/quorum?skip=all&do=6ms.write.A.penicillin&select=event.2&with=event.3");
    page.wait_text("[data-test=related]", "neither could have known of the other");
}

#[test]
fn a_cut_is_dragged_and_judged() {
    let page = open_zoomed_out("#/quorum?at=14");
    page.click("[data-test=diagram-options]");
    page.click("[data-test=cut]");
    page.wait_text("[data-test=cut-words]", "Consistent");
    // Move the cut to before the send on the sender's lane, and leave the receiver's lane alone.
    let from = page.center("[data-test=diagram] [data-grip=c0]");
    let (x, ..) = page.rect("[data-test=diagram] .lane[data-target=n0] .lane-line");
    page.drag_from_to(from, (x + 20.0, from.1));
    page.wait_text("[data-test=cut-words]", "Not consistent");
    page.wait_text("[data-test=cut-words]", "has not sent it yet");
    page.wait_until("the address", "location.hash.includes('cut=0,14')");
    page.reload();
    page.wait_text("[data-test=cut-words]", "Not consistent");
    page.press('x');
    page.wait_gone("[data-test=cut-words]");
    page.assert_no_console_errors();
}

#[test]
fn the_diagram_zooms_and_pans() {
    let page = open_zoomed_out("#/quorum?at=14");
    let ticks = "[...document.querySelectorAll('[data-test=diagram] .tick')]\
                 .map(tick => tick.textContent).join(' ')";
    let whole = page.exec(&format!("return {ticks}"));
    page.press('+');
    page.wait_until("closer ticks", &format!("{ticks} != {whole}"));
    page.press('0');
    page.wait_until("the whole run", &format!("{ticks} == {whole}"));
    page.wheel("[data-test=diagram] .drawing", 0, -400);
    page.wait_until("closer ticks", &format!("{ticks} != {whole}"));
    let zoomed = page.exec(&format!("return {ticks}"));
    let (x, y, width, height) = page.rect("[data-test=diagram] .drawing");
    let background = (x + width * 0.7, y + height - 8.0);
    page.drag_from_to(background, (background.0 - 240.0, background.1));
    page.wait_until("other ticks", &format!("{ticks} != {zoomed}"));
    page.wait_event(14);
    page.press('t');
    page.click("[data-test=diagram-options]");
    page.wait_text("[data-test=axis]", "by step");
    page.assert_no_console_errors();
}

#[test]
fn the_story_can_be_left_for_free_play_and_resumed() {
    let page = open("#/quorum");
    page.press_with(Key::Shift, Key::Right);
    page.wait_text("[data-test=beat-count]", "of");
    // The first click plays to the next part, and a second click jumps there.
    page.wait_during("playing", PLAYING, || page.click("[data-test=beat-next]"));
    page.click("[data-test=beat-next]");
    page.wait_until("a stop", "document.querySelector('[data-test=play]').title == 'Play'");
    page.click("[data-test=beat-back]");
    let part_text = page.text("[data-test=beat-text]");
    let event = page.prop("[data-test=scrub]", "value").and_then(|it| it.parse().ok());
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free]");
    panels::unfold(&page, "faults");
    panels::add(&page, "crash");
    page.wait_until("the crash", "location.hash.includes('crash')");
    page.wait_during("playing", PLAYING, || page.click("[data-test=play]"));
    page.click("[data-test=mode-story]");
    page.wait_text("[data-test=beat-text]", &part_text);
    page.wait_event(event.expect("an event"));
    page.wait_until("the crash gone", "!location.hash.includes('crash')");
    page.assert_no_console_errors();
}

#[test]
fn the_keyboard_does_everything_and_shows_its_map() {
    let page = open("#/quorum?skip=all&do=6ms.write.A.penicillin&at=2");
    page.press('?');
    page.wait_until("the map", "document.querySelector('dialog[data-test=keys]').open");
    page.press(Key::Escape);
    page.wait_until("no map", "!document.querySelector('dialog[data-test=keys]').open");
    // The browser removes the focus from a hidden element on the next frame.
    page.wait_until("the focus back", "!document.activeElement.closest('dialog')");
    page.press('n');
    page.wait_for("[data-test=stage] .node.selected");
    page.press('m');
    page.wait_for("[data-test=stage] .letter.selected");
    page.press(Key::Escape);
    page.wait_gone(".letter.selected");
    page.press('e');
    page.wait_for("[data-test=diagram] .event.selected");
    page.press(Key::Right);
    page.press('c');
    page.wait_text("[data-test=related]", "vent");
    page.assert_no_console_errors();
}

#[test]
fn a_step_reports_its_state_changes() {
    let page = open("#/quorum?skip=all&do=6ms.write.A.penicillin");
    panels::open(&page, "state");
    page.press(Key::End);
    let mut marked_steps = 0;
    for _ in 0..8 {
        page.press(Key::Left);
        let marked = page.count("[data-test=card] [data-test=changed]");
        let spoken = page.prop("[data-test=card]", "textContent").expect("a table");
        assert_eq!(spoken.matches("(changed in this step)").count(), marked, "{spoken}");
        marked_steps += usize::from(marked > 0);
    }
    assert!(marked_steps > 0, "no step changed anything");
}

#[test]
fn an_embedded_page_shows_the_stage_diagram_and_controls() {
    let page = Page::open_sized("#/quorum?at=14&embed=1", 600, 400);
    for part in ["stage", "diagram", "play", "scrub", "whole-page"] {
        page.wait_for(&format!("[data-test={part}]"));
        let (x, y, width, height) = page.rect(&format!("[data-test={part}]"));
        assert!(x >= 0.0 && y >= 0.0 && x + width <= 600.5 && y + height <= 400.5, "{part}");
    }
    assert_eq!(page.count("aside, [data-test=share]"), 0);
    page.click("[data-test=forward]");
    page.wait_until("the address", "location.hash == '#/quorum?at=15&embed=1'");
    page.wait_until(
        "the whole page",
        "document.querySelector('[data-test=whole-page]').hash == '#/quorum?at=15'",
    );
    page.assert_no_console_errors();
}

#[test]
fn the_page_never_scrolls_while_it_plays() {
    const EVENT_WITH_TWO_PARTS: u32 = 20;
    let page = Page::open_animated("#/quorum");
    panels::open(&page, "diagram");
    page.wait_for("[data-test=diagram] .event");
    let last = page.prop("[data-test=scrub]", "max").and_then(|max| max.parse::<u32>().ok());
    for event in 0..last.expect("the last event") {
        page.wait_event(event);
        let overflow = page.exec("return document.documentElement.scrollHeight - innerHeight");
        assert_eq!(overflow, 0, "at event {event} there is more than the window");
        page.press(Key::Right);
        if event == EVENT_WITH_TWO_PARTS {
            page.press(Key::Right);
        }
    }
}

#[test]
fn a_question_is_asked_before_it_is_answered() {
    let page = open("#/quorum?seed=1&note=0.Look&at=1");
    page.click("[data-test=play]");
    page.wait_for("[data-test=option]");
    assert_eq!(page.count("[data-test=diagram] .event.future"), 0, "nobody sees what will come");
    assert_eq!(page.count("[data-test=diagram] .head.future"), 0, "no arrow tells the end");
    panels::open(&page, "state");
    assert_eq!(page.count("[data-test=costs]"), 0, "no figure of the whole run does");
    panels::open(&page, "diagram");
    page.wait_for("[data-test=diagram] .event");
    page.press(Key::Right);
    assert_eq!(page.count("[data-test=diagram] .head.future"), 0, "nor after a step by hand");
    page.click("[data-test=option]");
    panels::open(&page, "state");
    page.press(Key::End);
    page.wait_for("[data-test=costs]");
}

/// The hint describes the hovered element, and changing it does not shift the layout.
#[test]
fn a_hint_matches_the_hovered_item_and_causes_no_layout_shift() {
    let page = open("#/quorum?at=26");
    page.click("[data-test=diagram-options]");
    page.wait_text("[data-test=hint]", "Click anything");
    let bounds = page.rect("[data-test=diagram] .drawing");
    page.hover("[data-test=stage] .node[data-target=n1]");
    page.wait_text("[data-test=hint]", "crash or ask");
    assert_eq!(page.rect("[data-test=diagram] .drawing"), bounds);
    page.hover("[data-test=diagram] .event[data-target=e9]");
    page.wait_text("[data-test=hint]", "shift-click another");
    assert_eq!(page.rect("[data-test=diagram] .drawing"), bounds);
    page.visit("#/quorum?at=12");
    page.wait_for("[data-test=predict]");
    page.click("[data-test=diagram-options]");
    page.hover("[data-test=stage] .node[data-target=n1]");
    page.wait_for("[data-test=stage] .node.hovered");
    page.wait_text("[data-test=hint]", "choose an answer");
}

#[test]
fn a_key_opens_the_closed_diagram_and_is_applied() {
    let page = Page::open("#/quorum?at=14");
    page.wait_for("[data-test=drawer]");
    page.press('t');
    page.click("[data-test=diagram-options]");
    page.wait_text("[data-test=axis]", "by step");
}

#[test]
fn a_link_opens_the_tab_that_it_needs() {
    let page = Page::open("#/quorum?at=14");
    page.click("[data-test=stage] .node[data-target=n1]");
    page.wait_for("[data-test=selected]");
    assert_eq!(page.count(".drawer"), 0, "a click opens only the menu");
    for (link, shown) in [
        ("quorum?at=14&select=C", "inspector"),
        ("quorum?at=14&select=event.9", "diagram-panel"),
        ("quorum?off=count-once&workload=busy", "algorithm"),
        ("quorum?at=14&select=A-B.1", "diagram-panel"),
        ("federated-query?latency=constant&skip=all&do=14s.ask.M", "tree"),
        ("vector-clock?clocks=1", "diagram-panel"),
        ("vector-clock?servers=6&users=8", "inspector"),
        ("quorum?goal=break.fresh&may=delay", "diagram-panel"),
    ] {
        page.visit(&format!("#/{link}"));
        page.wait_for(&format!(".drawer [data-test={shown}]"));
    }
    page.visit("#/quorum?at=14");
    page.wait_gone(".drawer");
    page.set_viewport(390, 750);
    page.visit("#/quorum?goal=break.fresh&may=delay");
    page.wait_for(".exercise");
    assert_eq!(page.count(".drawer"), 0, "a phone keeps the task in view");
}

/// Uses the sizes at which the browser draws the texts, which the layout only estimates.
#[test]
fn a_label_covers_no_event_and_no_other_label() {
    const COVERED: &str = "
        const boxes = (css) => [...document.querySelectorAll(`[data-test=diagram] ${css}`)]
            .map((it) => [it.textContent, it.getBoundingClientRect()]);
        const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2
            && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 4;
        const labels = boxes('.arrow-label');
        const all = [...labels, ...boxes('.event .mark')];
        return labels.filter(([, a]) => all.some(([, b]) => a != b && overlap(a, b)))
            .map(([text]) => text);";
    let page = open("#/quorum");
    for link in ["quorum?at=20.1", "quorum?at=9", "two-phase-commit?at=8", "lease?at=23"] {
        page.visit(&format!("#/{link}"));
        page.wait_for("[data-test=diagram] .arrow-label");
        page.wait_still("[data-test=diagram] .arrow-label");
        assert_eq!(page.exec(COVERED), serde_json::json!([]), "{link}");
    }
}

#[test]
fn a_reply_that_was_sent_before_the_part_has_its_label() {
    let page = Page::open_sized("#/paxos?at=21.1", 1280, 720);
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.wait_for("[data-test=lecture] .scene .node");
    page.press('d');
    page.wait_for("[data-test=diagram] .event");
    page.press('d');
    page.wait_until(
        "B's promise",
        "[...document.querySelectorAll('.arrow-label')]
            .some((it) => it.textContent == 'Promise 2 (gold in ballot 1)')",
    );
}

#[test]
fn an_exercise_about_a_delay_opens_with_the_time_axis() {
    let page = Page::open_sized("#/isolation?exercise=lose-a-sale", 1280, 720);
    page.wait_text("[data-test=diagram] .axis-name", "time");
    page.press('t');
    page.wait_text("[data-test=diagram] .axis-name", "event");
}
