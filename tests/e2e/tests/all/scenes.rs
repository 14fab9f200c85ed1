//! Tests scenes and chapters in the page.

use e2e::{ColorScheme, Key, Page};
use serde_json::json;

use crate::panels;

/// Patterns, each with an event of its second chapter at which a question is asked.
const QUESTIONS: &[(&str, u32)] = &[
    ("vector-clock", 3),
    ("version-vector", 4),
    ("failure-detector", 36),
    ("lease", 27),
    ("quorum", 12),
    ("state-machine-replication", 106),
    ("sharding", 17),
    ("idempotency", 7),
    ("two-phase-commit", 7),
    ("federated-query", 20),
    ("leader-follower", 6),
    ("isolation", 11),
    ("caching", 7),
    ("message-queue", 12),
    ("paxos", 18),
];

/// Returns the height of the scene's smallest text, in CSS pixels.
pub fn smallest_text(page: &Page) -> f64 {
    page.wait_for(".scene text");
    let script = "return Math.min(...[...document.querySelectorAll('.scene text')]
        .map((text) => text.getAttribute('font-size') * text.getScreenCTM().a))";
    page.exec(script).as_f64().expect("a size")
}

/// Returns the elements matching `css` that are outside the window or need scrolling to be seen.
fn out_of_sight(page: &Page, css: &str) -> serde_json::Value {
    page.exec(&format!(
        "return [...document.querySelectorAll({css:?})].filter((one) => {{
             const {{ left, right, bottom }} = one.getBoundingClientRect();
             const hit = document.elementFromPoint((left + right) / 2, bottom - 3);
             return !one.contains(hit);
         }}).map((one) => one.textContent)"
    ))
}

#[test]
fn one_button_leads_from_the_home_page_through_all_chapters() {
    let page = Page::open_animated_sized("#/", 1366, 650);
    page.click("[data-test=entry-two-phase-commit]");
    page.wait_text(".chapters [aria-current]", "1 The problem");
    let mut titles: Vec<String> = Vec::new();
    let mut key_presses = 0;
    while page.count("[data-test=closing]") == 0 {
        assert!(titles.len() < 20, "the story does not end: {titles:?}");
        titles.push(page.text(".telling h2"));
        assert_eq!(out_of_sight(&page, ".option, [data-test=beat-next]"), json!([]));
        if page.count("[data-test=option]") > 0 {
            page.press('1');
        } else if page.text("[data-test=beat-next]") == "Next part" {
            page.press_with(Key::Shift, Key::Right);
            key_presses += 1;
        } else {
            page.click("[data-test=beat-next]");
        }
        let title = "document.querySelector('.telling h2, .closing h2')?.textContent";
        let last_title = titles.last().expect("a title");
        page.wait_until(
            "the next part",
            &format!("![undefined, {last_title:?}].includes({title})"),
        );
        page.wait_gone("[data-test=play][title=Pause]");
    }
    assert_eq!(titles.len(), 20, "{titles:?}");
    assert!(key_presses > 0, "the button never had the label that selects the keyboard");
    page.press('f');
    page.wait_text("[data-test=closing]", "3 chapters, 1 of 3 predictions right");
    page.press(Key::Escape);
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-two-phase-commit]", "Done");
    page.assert_no_console_errors();
}

#[test]
fn the_home_page_continues_at_the_furthest_part() {
    let page = Page::open("#/");
    page.click("[data-test=entry-quorum]");
    page.wait_text(".telling h2", "One patient, five charts");
    page.wait_loaded();
    page.press_with(Key::Shift, Key::Right);
    page.wait_text(".telling h2", "A doctor records an allergy");
    page.click("[data-test=brand]");
    page.wait_text("[data-test=entry-quorum]", "Continue chapter 1");
    page.wait_text("[data-test=start]", "Chapter 1, part 2 of 4");
    page.click("[data-test=start]");
    page.wait_text(".telling h2", "A doctor records an allergy");
}

#[test]
fn continue_offers_the_lesson_that_was_left_last() {
    let page = Page::open("#/");
    for (pattern, title) in [("vector-clock", "Vector clocks"), ("two-phase-commit", "Two-phase")] {
        page.click(&format!("[data-test=entry-{pattern}]"));
        page.wait_for("[data-test=share]");
        page.press_with(Key::Shift, Key::Right);
        page.wait_text("[data-test=beat-count]", "Part 2 of");
        page.click("[data-test=brand]");
        page.wait_text("[data-test=start]", title);
    }
    // A look without any progress counts too.
    page.click("[data-test=entry-vector-clock]");
    page.wait_for("[data-test=share]");
    page.click("[data-test=brand]");
    page.reload();
    page.wait_text("[data-test=start]", "Vector clocks");
}

#[test]
fn the_settings_above_the_scene_change_the_run_and_its_verdict() {
    let page = Page::open("#/quorum");
    page.wait_text("[data-test=live-verdict]", "3 + 3 > 5");
    page.click("[data-test=key-r-1]");
    page.wait_text("[data-test=live-verdict]", "2 + 3 ≤ 5");
    page.click("[data-test='key-n+1']");
    page.wait_count("[data-test=stage] .node", 6);
    page.assert_no_console_errors();
}

#[test]
fn scene_text_is_readable_and_answers_are_in_sight_in_every_window() {
    let page = Page::open("#/");
    let patterns = crate::patterns();
    assert!(QUESTIONS.iter().all(|(name, _)| patterns.iter().any(|it| it == name)));
    for pattern in patterns {
        let question = QUESTIONS.iter().find(|(name, _)| *name == pattern);
        let before = page.exec("return document.title");
        page.visit(&format!("#/{pattern}?at={}", question.map_or(0, |(_, event)| *event)));
        page.wait_until(&pattern, &format!("document.title != {before}"));
        if question.is_some() {
            page.wait_for(".option");
        }
        for (width, height) in [(1440, 790), (1366, 650), (1280, 720), (390, 750)] {
            page.set_viewport(width, height);
            let label = format!("{pattern} at {width}×{height}");
            assert!(smallest_text(&page) >= 12.99, "{label}: {}", smallest_text(&page));
            assert_eq!(out_of_sight(&page, ".option"), json!([]), "{label}");
        }
    }
}

#[test]
fn a_chapter_is_presented_with_large_text_and_the_diagram_on_request() {
    let page = Page::open_sized("#/quorum?at=12", 1280, 720);
    page.wait_for("[data-test=stage] .node");
    page.press('f');
    page.wait_for("[data-test=lecture] .scene .node");
    assert!(smallest_text(&page) >= 19.99, "{}", smallest_text(&page));
    assert_eq!(out_of_sight(&page, ".option, .foot .button"), json!([]));
    page.press('d');
    page.wait_for("[data-test=lecture] [data-test=diagram] .event");
    page.press('2');
    page.wait_text("[data-test=lecture] [data-test=answer]", "your answer");
    page.assert_no_console_errors();
}

#[test]
fn back_to_the_story_returns_to_the_part_that_was_left() {
    let page = Page::open("#/quorum");
    page.click("[data-test=chapter-3]");
    page.wait_for("[data-test=chapter-3][aria-current]");
    assert_eq!(page.count("[data-test=to-experiments]"), 0, "only the last part offers them");
    page.click(".chapters [data-test=beat]:last-child");
    page.wait_for(".chapters .now:last-child");
    let part = page.text(".telling h2");
    page.click("[data-test=to-experiments]");
    page.click("[data-test=preset]");
    page.click("[data-test=mode-story]");
    page.wait_for("[data-test=chapter-3][aria-current]");
    page.wait_text(".telling h2", &part);
}

#[test]
fn the_diagram_zooms_in_on_the_part_and_labels_its_arrows() {
    let page = Page::open("#/two-phase-commit?at=3");
    panels::open(&page, "diagram");
    page.wait_text("[data-test=diagram] .arrow-label", "PREPARE");
    let (_, _, width, _) = page.rect("[data-test=diagram] .lane-line");
    let [from, to] = [1, 3].map(|n| page.center(&format!(".diagram .event[data-target=e{n}]")).0);
    assert!(to - from >= width / 2.0, "the part is {} of {width} px wide", to - from);
}

#[test]
fn a_low_diagram_shows_the_messages_of_the_part_and_cuts_off_no_lane() {
    let is_whole = "(({ scrollHeight, clientHeight }) => scrollHeight == clientHeight)
        (document.querySelector('[data-test=diagram] .room'))";
    let page = Page::open_sized("#/raft?at=85", 1440, 790);
    panels::open(&page, "diagram");
    page.wait_for("[data-test=all-messages]");
    let of_part = page.count("[data-test=diagram] .letter");
    page.click("[data-test=all-messages]");
    page.wait_at_least("[data-test=diagram] .letter", 2 * of_part);
    page.visit("#/raft");
    page.wait_for("[data-test=diagram] .event.now[data-target=e0]");
    page.wait_until("every lane in sight", is_whole);
}

#[test]
fn every_scene_has_a_sentence_for_screen_readers_and_passes_axe() {
    let page = Page::open("#/");
    for &(pattern, event) in QUESTIONS {
        page.visit(&format!("#/{pattern}?at={event}"));
        page.wait_for("[data-test=stage] .node");
        let label = page.attr(".scene", "aria-label").unwrap_or_default();
        assert!(label.len() > 40 && label.ends_with(['.', '!', '?']), "{label}");
        page.set_color_scheme(ColorScheme::Light);
        assert_eq!(page.axe(), [""; 0], "{pattern}");
        page.set_color_scheme(ColorScheme::Dark);
        assert_eq!(page.axe_colors(), [""; 0], "{pattern}, in the dark");
    }
}

#[test]
fn the_menu_of_a_node_covers_no_node_if_there_is_room_elsewhere() {
    let page = Page::open_sized("#/leader-follower", 1440, 790);
    // Only a large window has room between the phones and the nodes.
    for (node, name, width, height) in [
        ("A", "Node A", 1440, 790),
        ("B", "Node B", 1440, 790),
        ("Ana", "Ana", 2200, 1100),
        ("Ben", "Ben", 2200, 1100),
    ] {
        page.set_viewport(width, height);
        page.visit(&format!("#/leader-follower?at=12&select={node}"));
        page.wait_text("[data-test=selected] strong", name);
        page.wait_for("[data-test=state-panel]");
        panels::close(&page);
        page.wait_still("[data-test=selected]");
        let covered = page.exec(
            "const menu = document.querySelector('[data-test=selected]').getBoundingClientRect();
            const nodes = [...document.querySelectorAll('.scene .node')];
            return nodes.filter((node) => {
                const box = node.querySelector(':scope > .halo').getBoundingClientRect();
                const width = Math.min(box.right, menu.right) - Math.max(box.left, menu.left);
                const height = Math.min(box.bottom, menu.bottom) - Math.max(box.top, menu.top);
                // The halo is a few pixels larger than its node.
                return width > 6 && height > 6;
            }).map((node) => node.dataset.key)",
        );
        assert_eq!(covered, json!([]), "{name}");
    }
}
