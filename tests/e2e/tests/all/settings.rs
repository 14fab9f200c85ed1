//! Tests the controls of settings, the place of the tabs, and the ways between the modes.

use e2e::Page;

use crate::panels;

const STORY: &str = "#/quorum?at=19";
const EXERCISE: &str = "#/quorum?exercise=stale-read&do=40ms.read.B";
const FREE_PLAY: &str = "#/quorum?workload=empty&live=on";

fn enter(page: &Page, css: &str, text: &str) {
    page.wait_for(css);
    page.exec(&format!(
        "const field = document.querySelector('{css}'); field.value = '{text}'; \
         field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
}

/// Waits until the top of the element is on the screen, and nothing covers it.
fn wait_in_view(page: &Page, css: &str) {
    page.wait_for(css);
    page.wait_until(
        &format!("{css} in view"),
        &format!(
            "(one => {{ const {{ x, y, width }} = one.getBoundingClientRect();
               return one.contains(document.elementFromPoint(x + width / 2, y + 8)) }})
             (document.querySelector('{css}'))"
        ),
    );
}

#[test]
fn a_field_shows_the_value_in_effect_and_says_why() {
    let page = Page::open("#/failure-detector");
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free] .scene [data-key]");
    panels::open(&page, "settings");
    let stage = page.rect("[data-test=stage]");
    for (text, note) in [("1", "at least 5"), ("abc", "stays 5"), ("1", "at least 5")] {
        enter(&page, "#param-window", text);
        page.wait_text("[data-test=setting-note]", note);
        assert_eq!(page.prop("#param-window", "value").as_deref(), Some("5"));
    }
    assert_eq!(page.rect("[data-test=stage]"), stage);
    assert_eq!(page.count("[data-test=complaints]"), 0);
}

#[test]
fn only_the_learners_changes_are_counted() {
    let page = Page::open("#/quorum");
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free]");
    panels::open(&page, "settings");
    page.wait_text("[data-test=network] summary", "Message loss, timing and workload");
    assert_eq!(page.count("[data-test=network] .count"), 0);
    enter(&page, "#param-seed", "77");
    page.wait_text("[data-test=network] .count", "1 changed");
}

#[test]
fn an_open_tab_covers_no_result() {
    for (link, result) in [
        (STORY, ".telling h2"),
        (EXERCISE, "[data-test=solved]"),
        (FREE_PLAY, "[data-test=feed] li"),
        (FREE_PLAY, "[data-test=scoreboard]"),
    ] {
        let page = Page::open_sized(link, 1366, 650);
        for name in ["settings", "guarantees", "state"] {
            panels::open(&page, name);
            wait_in_view(&page, result);
        }
    }
}

#[test]
fn a_phone_shows_the_change_below_its_row_and_once_the_drawer_closes() {
    for link in [STORY, FREE_PLAY] {
        let page = Page::open_sized(link, 390, 750);
        panels::open(&page, "settings");
        wait_in_view(&page, "[data-test=param-read_repair]");
        panels::choose(&page, "#param-contact", "quorum");
        page.wait_for("[data-test=change][aria-busy=false]");
        wait_in_view(&page, "[data-test=undo-change]");
        wait_in_view(&page, "#param-contact");
        assert!(page.rect(".column").3 <= 200.0);
        panels::close(&page);
        wait_in_view(&page, "[data-test=undo-change]");
    }
}

#[test]
fn the_card_is_in_view_beside_a_question() {
    let page = Page::open_sized("#/quorum?at=12", 1366, 650);
    page.click("[data-test='key-r+1']");
    for part in [".predict h3", ".option:last-child", ".effect-head"] {
        wait_in_view(&page, part);
    }
    page.wait_for("[data-test=change] [data-test=waiting]");
    assert_eq!(page.axe(), [""; 0]);
    page.set_viewport(390, 750);
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn a_setting_survives_the_way_to_free_play_and_back_through_a_list() {
    let page = Page::open(STORY);
    page.click("[data-test=key-r-1]");
    page.wait_text("#key-r", "2");
    page.click("[data-test=free-play]");
    page.wait_text("[data-test=free] #key-r", "2");
    page.click("[data-test='key-w+1']");
    page.click("[data-test=experiments]");
    page.wait_for("[data-test=topic]");
    page.click("[data-test=mode-exercises]");
    page.wait_gone("[data-test=topic]");
    page.click("[data-test=mode-story]");
    page.wait_gone("[data-test=free]");
    assert_eq!([page.text("#key-w"), page.text("#key-r")], ["4", "2"]);
}

#[test]
fn settings_explains_its_fields_and_takes_changes_back() {
    let page = Page::open(STORY);
    page.click("[data-test=more-settings]");
    page.wait_text("[data-test=param-read_repair]", "Whether a read updates");
    page.wait_text("[data-test=param-handoff]", "for a clinic that does not answer. Off: A clinic");
    page.click("#param-read_repair");
    let is_off = "location.hash.includes('read_repair=off')";
    let is_on = format!("!{is_off}");
    page.wait_until("the change", is_off);
    for (button, result) in [("settings-undo", &*is_on), ("redo", is_off), ("reset", &*is_on)] {
        page.click(&format!("[data-test={button}]:not([aria-disabled])"));
        page.wait_until(button, result);
    }
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn a_changed_chapter_keeps_its_part_after_a_reload_and_leads_on() {
    let page = Page::open("#/quorum?at=24");
    page.click("[data-test=key-r-1]");
    page.wait_until("the address", "location.hash.includes('note=chapter.2')");
    page.reload();
    page.wait_text("[data-test=beat-count]", "Part 7 of 8");
    page.wait_text(".telling h2", "The read repairs old copies");
    page.click("[data-test=beat-next]");
    page.wait_text("[data-test=own-settings]", "its own settings");
}

/// Records whether the scene starts a transition, and the card's claims when its title changes.
const WATCH_CHANGE: &str = "const find = (css) => document.querySelector(css);
    const title = () => find('[data-test=fold-change]').textContent;
    const before = title();
    window.seen = { moves: false };
    new MutationObserver(() => {
      seen.moves ||= Boolean(find('.scene [data-moving]'));
      if (title() !== before) seen.claims ??= document.querySelectorAll('.effect-row').length;
    }).observe(document.body, { subtree: true, attributes: true, childList: true });";

#[test]
fn a_changed_setting_is_drawn_at_once_and_its_card_has_no_outdated_claim() {
    let page = Page::open_animated("#/quorum?at=20");
    page.click("[data-test='key-w+1']");
    page.wait_for("[data-test=gain]");
    page.exec(WATCH_CHANGE);
    page.click("[data-test='key-w+1']");
    page.wait_text("[data-test=fold-change]", "5");
    page.wait_for("[data-test=gain]");
    page.wait_text(".scene", "needs 5");
    assert_eq!(page.exec("return seen"), serde_json::json!({ "moves": false, "claims": 0 }));
}

#[test]
fn an_example_leads_back_to_the_part_or_to_free_play() {
    let page = Page::open(STORY);
    let part = page.text(".telling h2");
    panels::open(&page, "settings");
    for (setting, title) in [("handoff", "A hint brings"), ("write_back", "With write-back")] {
        page.click(&format!("[data-test=param-{setting}] a[aria-label*='{title}']"));
        page.wait_text("[data-test=what-if] h2", title);
        page.wait_for(&format!("[data-test=param-{setting}].changed"));
    }
    page.click("[data-test=beat-back]");
    page.wait_text(".telling h2", &part);

    page.click("[data-test=free-play]");
    panels::choose(&page, ".free #param-handoff", "sloppy");
    page.wait_text("[data-test=change]", "A sloppy quorum confirms");
    page.click("[data-test=change] [data-test=example]");
    page.click_text("Back to Free play");
    page.wait_for(".free [data-test=param-handoff].changed");
    page.assert_no_console_errors();
}

#[test]
fn the_form_says_what_is_missing_and_adds_any_kind_of_fault() {
    let page = Page::open("#/quorum?at=3&note=no-story&tab=settings.faults");
    for (verb, reason) in [
        ("restart", "Clinic A is running"),
        ("heal", "No connection is cut"),
        ("delay", "Enter a time"),
        ("cut", "Choose the nodes"),
    ] {
        panels::choose(&page, "#add-kind", verb);
        page.wait_text("[data-test=add-it][aria-disabled] + .hint", reason);
    }
    page.click("[data-test=side-B]");
    panels::choose(&page, "#add-direction", "in");
    assert_eq!(page.axe(), [""; 0]);
    for (verb, text) in [("cut", "cut.A,C,D,E-B"), ("drop", "drop.A-"), ("clock", "clock.A.1s")] {
        panels::add(&page, verb);
        page.wait_until(text, &format!("location.hash.includes('{text}')"));
    }
    assert_eq!(page.count("[data-test=complaints]"), 0);
}

#[test]
fn commands_with_one_label_are_one_option_and_the_node_decides() {
    let page = Page::open("#/failure-detector?at=3&note=no-story&tab=settings.faults");
    panels::add(&page, "gc");
    page.wait_until("the service's pause", "location.hash.includes('gc.S1.')");
    assert_eq!(page.count("#add-kind option[value=freeze]"), 0);
    let monitor = "[...document.querySelectorAll('.add-form option')]
        .find((it) => it.text == 'Monitor').value";
    let monitor = page.exec(&format!("return {monitor}"));
    panels::choose(&page, ".add-form [aria-label=At]", monitor.as_str().expect("a node"));
    page.click("[data-test=add-it]");
    page.wait_until("the monitor's pause", "location.hash.includes('freeze.M.')");
    page.assert_no_console_errors();
}
