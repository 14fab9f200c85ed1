//! Tests basic use of the page in a real browser.

use e2e::{ColorScheme, Key, Page};

use crate::{PLAYING, panels};

/// Returns the event number that the playback controls show.
fn position(page: &Page) -> u32 {
    page.prop("[data-test=scrub]", "value").and_then(|it| it.parse().ok()).expect("a number")
}

#[test]
fn the_home_page_opens_with_a_heading_and_a_clean_console() {
    let page = Page::open("#/");
    page.wait_for("h1");
    assert_ne!(page.text("h1"), "");
    page.assert_no_console_errors();
}

#[test]
fn from_home_into_the_story_and_back() {
    let page = Page::open("");
    page.wait_text("[data-test=entry-quorum] strong", "Quorum");
    page.click("[data-test=entry-quorum]");
    page.wait_text("h1", "Quorum");
    page.wait_text(".chapters [aria-current]", "1 The problem");
    page.wait_count("[data-test=beat]", 4);
    page.wait_at_least("[data-test=stage] .node", 5);
    panels::open(&page, "diagram");
    page.wait_at_least("[data-test=diagram] .lane", 5);
    page.click("[data-test=brand]");
    page.wait_for("[data-test=catalog]");
    page.assert_no_console_errors();
}

#[test]
fn an_unknown_pattern_is_reported() {
    let page = Page::open("#/no-such-pattern?n=3");
    page.wait_text("[data-test=complaints]", "no-such-pattern");
    page.wait_for("[data-test=scenario-vector-clock]");
    assert_eq!(page.link(), "#/no-such-pattern?n=3", "nothing typed is lost");
}

#[test]
fn stepping_back_restores_the_exact_state() {
    let page = Page::open_animated("#/quorum");
    panels::open(&page, "state");
    page.wait_for("[data-test=card]");
    let mut seen = Vec::new();
    let state = || {
        // A step's words follow the arrival of its message.
        page.wait_gone("[data-moving]");
        [page.text("[data-test=caption]"), page.text("[data-test=card]")].map(|text| text + "\n")
    };
    for event in 0..8 {
        page.wait_event(event);
        seen.push(state());
        page.click("[data-test=forward]");
    }
    for event in (0..8).rev() {
        page.click("[data-test=back]");
        page.wait_event(event);
        assert_eq!(state(), seen[event as usize], "event {event}");
    }
    page.assert_no_console_errors();
}

#[test]
fn the_keyboard_steps_plays_and_jumps() {
    let page = Page::open("#/quorum");
    page.wait_for("[data-test=stage] .node");
    page.press(Key::Right);
    page.wait_event(1);
    page.press(Key::Right);
    page.wait_event(2);
    page.press(Key::Left);
    page.wait_event(1);
    page.press(Key::End);
    page.wait_until("the end", "document.querySelector('.forward[aria-disabled]') != null");
    page.press(Key::Home);
    page.wait_event(0);
    page.wait_during("playing", PLAYING, || page.press(' '));
    page.press(' ');
    page.wait_until("a pause", "document.querySelector('[data-test=play]').title == 'Play'");
    page.wait_for("[aria-live=polite]");
}

/// After a click on "Add it", the space bar plays the run instead of pressing the button again.
#[test]
fn the_space_bar_plays_after_a_click_and_presses_what_the_tab_key_reached() {
    let page = Page::open("#/lease?at=20");
    panels::unfold(&page, "faults");
    panels::add(&page, "crash");
    page.wait_until("the crash", "location.hash.includes('crash.A')");
    page.wait_text(".telling", "The holder crashes");
    page.wait_during("playing", PLAYING, || page.press(' '));
    assert_eq!(page.link().matches("crash.A").count(), 1, "{}", page.link());
    page.press(' ');
    page.press(Key::Tab);
    let event = position(&page);
    page.exec("document.querySelector('[data-test=back]').focus()");
    page.press(' ');
    page.wait_event(event - 1);
}

#[test]
fn playing_moves_messages_and_stops_at_a_question() {
    let page = Page::open_animated("#/quorum?at=11");
    page.click("[data-test=play]");
    page.wait_for("[data-test=predict]");
    page.wait_until("a stop", "document.querySelector('[data-test=play]').title == 'Play'");
    // Message 3 is the slow write, which rests on its track.
    let message_y = "document.querySelector('[data-test=stage]')
        .querySelector('.letter:not([data-target=l3]) > rect')?.getAttribute('y')";
    let before = page.exec(&format!("return {message_y}"));
    let moved = format!("{message_y} != {before}");
    page.wait_during("a message move", &moved, || page.click("[data-test=option]"));
    page.wait_for("[data-test=answer]");
    page.assert_no_console_errors();
}

#[test]
fn the_url_and_the_run_stay_in_sync() {
    let page = Page::open("#/quorum?n=4&at=3");
    page.wait_event(3);
    page.click("[data-test=forward]");
    page.wait_until("the address", "location.hash == '#/quorum?n=4&note=chapter.2&at=4'");
    page.exec("location.hash = '#/quorum?n=3&at=2'");
    page.wait_event(2);
    page.wait_until(
        "three nodes",
        "document.querySelectorAll('[data-test=stage] .node').length == 3",
    );
    page.reload();
    page.wait_event(2);
}

#[test]
fn a_parameter_is_changed_undone_and_redone() {
    let page = Page::open("#/quorum?at=5");
    page.wait_event(5);
    panels::unfold(&page, "network");
    let shows = |value| format!("document.querySelector('#param-clients').value == '{value}'");
    page.exec("document.querySelector('#param-clients').value = ''");
    page.type_keys("#param-clients", &format!("3{}", char::from(Key::Tab)));
    page.wait_until("the address", "location.hash.startsWith('#/quorum?clients=3')");
    page.wait_text("[data-test=change]", "You changed Doctors from 2 to 3.");
    crate::undo(&page);
    page.wait_until("the default", &shows(2));
    crate::redo(&page);
    page.wait_until("the change", &shows(3));
    page.click("[data-test=param-clients-default]");
    page.wait_until("the default", &shows(2));
}

#[test]
fn invalid_link_parts_are_reported_and_kept() {
    let page = Page::open("#/quorum?n=77&r=abc&flavour=mint&do=12ms.crash.Z&at=soon");
    for part in ["n=77", "r=abc", "flavour=mint", "12ms.crash.Z", "at=soon"] {
        page.wait_text("[data-test=complaints]", part);
    }
    assert!(page.link().contains("flavour=mint"), "{}", page.link());
    page.click("[data-test=forward]");
    page.wait_event(1);
    page.assert_no_console_errors();
}

#[test]
fn a_manual_crash_is_listed_linked_and_undone() {
    let page = Page::open("#/quorum?skip=all&do=6ms.write.A.penicillin&at=2");
    page.wait_event(2);
    page.click("[data-test=stage] .node[data-target=n2]");
    page.click("[data-test=show-state]");
    page.wait_text("#inspector-title", "Clinic C");
    panels::unfold(&page, "faults");
    panels::add(&page, "crash");
    page.wait_text("[data-test=acts]", "Clinic C crashes");
    page.wait_text(".telling", "Clinic C");
    page.wait_until("the address", "location.hash.includes('crash.C')");
    page.wait_for("[data-test=stage] .node.down");
    page.click("[data-test=act]:nth-child(2) [data-test=remove-act]");
    page.wait_gone("[data-test=stage] .node.down");
    crate::undo(&page);
    page.wait_text("[data-test=acts]", "Clinic C crashes");
}

#[test]
fn a_command_and_a_partition_are_given_by_form() {
    let page = Page::open("#/quorum?skip=all&do=6ms.write.A.penicillin");
    panels::unfold(&page, "faults");
    panels::add(&page, "read");
    page.wait_until("the address", "location.hash.includes('.read.A')");
    panels::choose(&page, "#add-kind", "split");
    page.click("[data-test=side-A]");
    page.click("[data-test=side-B]");
    page.click("[data-test=add-it]");
    page.wait_until("the address", "location.hash.includes('.split.A,B')");
    page.wait_text("[data-test=acts]", "network splits");
    panels::add(&page, "heal");
    page.wait_until("the address", "location.hash.includes('.heal')");
    page.assert_no_console_errors();
}

#[test]
fn a_script_line_is_left_out_and_put_back() {
    let page = Page::open("#/quorum");
    panels::unfold(&page, "faults");
    page.wait_for("[data-test=act]");
    let before = page.count("[data-test=act]");
    page.click("[data-test=act] [data-test=remove-act]");
    page.wait_until("the address", "location.hash.includes('skip=2')");
    let left = format!("document.querySelectorAll('[data-test=act]').length === {}", before - 1);
    page.wait_until("one line less", &left);
    page.click("[data-test=unskip]");
    page.wait_until("the address", "!location.hash.includes('skip')");
}

#[test]
fn a_violation_is_reported_at_its_event() {
    let link = "n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off&seed=2";
    let page = Page::open(&format!("#/quorum?{link}"));
    panels::open(&page, "guarantees");
    page.wait_for("[data-test=guarantee]");
    assert_eq!(page.count("[data-test=guarantee].broken"), 0, "not before it happens");
    page.press(Key::End);
    page.wait_for("[data-test=guarantee].broken");
    page.click("[data-test=guarantee].broken [role=button]");
    page.wait_event(6);
    page.wait_text("[data-test=broken]", "A doctor saw an outdated chart");
    assert!(position(&page) > 0);
}

#[test]
fn clicking_an_experiment_opens_it() {
    let page = Page::open("#/quorum");
    page.click("[data-test=free-play]");
    page.click("[data-test=experiments]");
    page.wait_for("[data-test=preset]");
    page.wait_at_least("[data-test=preset]", 13); // eleven claims and two mistakes at least
    page.click("[data-test=preset]");
    page.wait_for("[data-test=watch]");
    page.click("[data-test=mode-story]");
    page.wait_gone("[data-test=watch]");
}

#[test]
fn a_shared_link_reports_whether_its_run_is_reproduced() {
    let page = Page::open("#/quorum?seed=7&at=4");
    page.click("[data-test=share]");
    page.wait_for("[data-test=shared-link]");
    let shared = page.prop("[data-test=shared-link]", "value").unwrap_or_default();
    let (_, link) = shared.split_once('#').expect("a link of this page");
    assert!(link.contains("run=") && link.contains("at=4"), "{link}");
    page.visit(&format!("#{link}"));
    page.wait_text("[data-test=reproduced]", "Reproduced");
    page.wait_event(4);
    page.visit(&format!("#{}", link.replace("seed=7", "seed=8")));
    page.wait_text("[data-test=reproduced]", "differs");
    // Two further clinics receive the write in one step.
    page.click("[data-test=forward]");
    page.wait_event(6);
}

#[test]
fn the_theme_is_remembered() {
    let page = Page::open("#/quorum");
    page.set_color_scheme(ColorScheme::Light);
    let background = "getComputedStyle(document.body).backgroundColor";
    panels::unfold(&page, "display");
    let light = page.exec(&format!("return {background}"));
    page.click("[data-test=theme]");
    page.click("[data-test=theme]");
    page.wait_until("dark", &format!("{background} != {light}"));
    page.reload();
    page.wait_for("[data-test=stage] .node");
    page.wait_until("dark", &format!("{background} != {light}"));
}

#[test]
fn a_message_in_flight_is_held_and_released() {
    let page = Page::open("#/quorum?skip=all&do=6ms.write.A.penicillin&at=1&select=A-B.1");
    panels::open(&page, "state");
    page.wait_for("[data-test=letter]");
    page.click("[data-test=letter] [data-test=letter-hold]");
    page.wait_until("the address", "location.hash.includes('.hold.A-B.1')");
    page.wait_for("[data-test=stage] .letter.held");
    page.click("[data-test=letter] [data-test=letter-deliver]");
    page.wait_until("the address", "location.hash.includes('.deliver.A-B.1')");
    page.wait_text("[data-test=caption]", "receives");
    panels::unfold(&page, "faults");
    page.wait_text("[data-test=acts]", "delivered at once");
    page.wait_gone("[data-test=stage] .letter.held");
    page.assert_no_console_errors();
}

#[test]
fn many_seeds_are_measured_beside_theory() {
    let link = "n=3&r=1&w=1&workload=probe&latency=exponential&read_repair=off";
    let page = Page::open(&format!("#/quorum?{link}"));
    panels::chart(&page, "seeds");
    page.click("[data-test=many-run]");
    page.wait_text("[data-test=many-table]", "±");
    page.wait_text("[data-test=many-table]", "theory");
    page.wait_text("[data-test=many-run]", "Run");
    panels::close(&page);
    page.click("[data-test=forward]");
    page.wait_event(1);
    panels::open(&page, "measure");
    page.wait_for("[data-test=many-table]");
    page.click("[data-test=many-broken] a");
    page.wait_until("the seed", "location.hash.includes('seed=')");
    page.press(Key::End);
    panels::open(&page, "guarantees");
    page.wait_for("[data-test=guarantee].broken");
    page.assert_no_console_errors();
}

#[test]
fn plus_and_minus_visit_every_round_duration() {
    let page = Page::open("#/quorum?delay=10ms&at=5");
    page.wait_event(5);
    panels::unfold(&page, "network");
    for (button, values) in
        [("more", ["20ms", "50ms", "100ms"]), ("less", ["50ms", "20ms", "10ms"])]
    {
        for value in values {
            page.click(&format!("[data-test=param-delay] button[aria-label$={button}]"));
            page.wait_until(
                value,
                &format!("document.querySelector('#param-delay').value == '{value}'"),
            );
        }
    }
}
