//! Tests free play: its clock, action bar, clicks, menus, feed and links.

use e2e::{Key, Page};
use serde_json::json;

use crate::{PLAYING, panels, patterns};

const FEED: &str = "[data-test=feed]";
const TIME: &str = "[data-test=time]";

/// Opens the free play of `pattern` from its story. Its clock is paused.
fn open(pattern: &str) -> Page {
    let page = Page::open(&format!("#/{pattern}"));
    enter(&page);
    page
}

fn enter(page: &Page) {
    page.click("[data-test=free-play]");
    page.wait_for("[data-test=free] .scene [data-key]");
}

/// Lets `seconds` pass on the screen at once, by moving the link's time.
fn wait(page: &Page, seconds: f64) {
    page.exec(&format!(
        "const slowdown = parseFloat(document.querySelector('[data-test=speed]')
           .selectedOptions[0].text);
         const now = Number(document.querySelector('{TIME}').dataset.us);
         window.goal = String(now + Math.floor({seconds} * 1e6 / slowdown));
         location.hash = location.hash.replace(/&at=[^&]*/, '') + `&at=${{goal}}us`;"
    ));
    page.wait_until(
        "the later time",
        &format!("document.querySelector('{TIME}').dataset.us == goal"),
    );
}

/// Performs `step`, and waits until the address has changed.
fn change(page: &Page, step: impl Fn()) {
    page.exec("window.before = location.hash");
    step();
    page.wait_until("a new address", "location.hash != before");
}

/// Plays a line of a pattern's script, whose format `testing::free_play` describes.
fn play(page: &Page, line: &str) {
    match line.split(' ').collect::<Vec<_>>()[..] {
        ["press", id] => change(page, || page.click(&format!("[data-test=press-{id}]"))),
        ["click", key] => change(page, || page.click(&format!(".acts[data-key='{key}']"))),
        ["wait", seconds] => wait(page, seconds.parse().expect("seconds")),
        ["set", name, value] => {
            let link = format!("location.hash.replace(/\\b{name}=[^&]*&/, '')");
            page.exec(&format!("location.hash = {link}.replace('?', '?{name}={value}&')"));
            page.wait_gone("[data-test=coming]");
        }
        _ => panic!("unknown step: {line}"),
    }
}

#[test]
fn every_pattern_completes_its_tasks_and_reopens_its_link() {
    let page = Page::open("#/");
    for pattern in patterns() {
        // A new pattern need not declare its free play.
        let Some(script) = crate::pattern_file(&pattern, "tests/free_play.txt") else { continue };
        page.visit(&format!("#/{pattern}"));
        enter(&page);
        let steps = script.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
        steps.for_each(|line| play(&page, line));
        let tasks = page.count("[data-test=task-title]").max(3);
        page.wait_text("[data-test=tasks]", &format!("{tasks}/{tasks}"));
        // A link does not hold the comparison with an earlier setting, which is in the remarks.
        let scores = "return [...document.querySelectorAll('[data-test=scoreboard] b')]
            .map((one) => one.textContent)";
        let state = || (page.text(FEED), page.text(TIME), page.exec(scores));
        let before = state();
        page.reload();
        page.wait_for(FEED);
        assert_eq!(state(), before, "{pattern}");
        page.assert_no_console_errors();
    }
}

#[test]
fn three_clicks_from_the_home_page_crash_the_leader_and_a_new_one_appears() {
    let page = Page::open_animated("#/");
    page.click("[data-test=catalog] a[href*='state-machine-replication']");
    enter(&page);
    page.click("[data-test=press-crash]");
    page.wait_text(FEED, "You crashed Node");
    page.wait_until("the clock still running", PLAYING);
    page.exec(
        "const speed = document.querySelector('[data-test=speed]');
         speed.value = 800;
         speed.dispatchEvent(new Event('change', { bubbles: true }));",
    );
    page.wait_text("[data-test=tasks]", "1/3");
    page.assert_no_console_errors();
}

#[test]
fn a_menu_holds_the_clock_and_closes_on_choosing() {
    let page = Page::open_animated("#/quorum");
    enter(&page);
    page.click("[data-test=stage] [data-target=n1]");
    page.wait_text("[data-test=state]", "Held");
    let frames = "return (async () => {
        const before = document.querySelector('[data-test=time]').dataset.us;
        for (let frame = 0; frame < 30; frame += 1) await new Promise(requestAnimationFrame);
        return document.querySelector('[data-test=time]').dataset.us == before;
      })()";
    assert_eq!(page.exec(frames), true, "the clock moves");
    assert_eq!(page.text("[data-test=selected] .choice"), "Crash");
    page.click("[data-test=selected] [data-test=crash]");
    page.wait_gone("[data-test=selected]");
    page.wait_text("[data-test=state]", "Live");
    page.click("[data-test=stage] .node.down");
    page.wait_text(FEED, "You restarted Clinic");
}

#[test]
fn a_message_in_flight_can_be_dropped() {
    let page = open("raft");
    page.click("[data-test=press-reading]");
    wait(&page, 0.3);
    page.click("[data-test=stage] .letter");
    page.click("[data-test=selected] [data-test=letter-drop]");
    page.wait_text(FEED, "You dropped a message");
}

#[test]
fn acting_after_a_rewind_discards_later_actions_and_undo_restores_them() {
    let page = open("quorum");
    assert_eq!(page.count("[data-test=undo]"), 0);
    for step in ["press write", "wait 5", "press split", "wait 5"] {
        play(&page, step);
    }
    page.click("[data-test=feed] li:nth-last-child(2) button");
    page.wait_for("[data-test=back-to-live]");
    play(&page, "press crash");
    assert!(page.link().contains("crash") && !page.link().contains("split"), "{}", page.link());
    page.click("[data-test=undo]");
    page.wait_until(
        "the split again",
        "/split/.test(location.hash) && !/crash/.test(location.hash)",
    );
    page.click("[data-test=start-over]");
    page.wait_count("[data-test=feed] li", 1);
}

#[test]
fn a_changed_setting_announces_its_replay() {
    let page = open("quorum");
    page.wait_text("[data-test=replay-rule]", "replays your actions");
    for step in ["press write", "wait 5", "press read", "wait 5"] {
        play(&page, step);
    }
    page.click("[data-test=key-r-1]");
    page.wait_text("[data-test=replayed]", "Your 2 actions were replayed");
}

#[test]
fn with_reduced_motion_the_clock_waits_for_play() {
    let page = open("lease");
    page.wait_text("[data-test=state]", "Paused");
    page.press(Key::Space);
    page.wait_text("[data-test=state]", "Live");
}

#[test]
fn a_paused_run_has_a_hint_and_labeled_messages_and_can_be_stepped() {
    for (width, hint) in [(1440, "play-hint"), (390, "column-play-hint")] {
        let page = Page::open_sized("#/paxos?live=on&skip=all", width, 750);
        let hint = format!("[data-test={hint}]");
        page.click(".live-action");
        page.wait_text("[data-test=stage] .letter", "Prepare");
        assert!(page.rect(&hint).3 > 0.0, "{width}");
        page.click("[data-test=forward]");
        page.wait_text("[data-test=stage] .scene", "Promise");
        page.wait_text("[data-test=state]", "Paused");
        page.click("[data-test=back]");
        page.click("[data-test=back-to-live]");
        page.wait_gone(&hint);
    }
}

#[test]
fn a_step_has_a_subtitle_and_a_halo_until_the_clock_runs() {
    const CAPTION: &str = "[data-test=caption]";
    let page = open("quorum");
    play(&page, "press write");
    assert_eq!(page.count(CAPTION), 0);
    page.click("[data-test=forward]");
    page.wait_text(CAPTION, "Clinic");
    page.wait_for("[data-test=stage] [data-key^=focus-]");
    page.click("[data-test=play]");
    page.wait_gone(CAPTION);
    page.assert_no_console_errors();
}

#[test]
fn the_opening_settings_of_raft_bring_no_warning() {
    let page = open("raft");
    let verdict = page.text("[data-test=live-verdict]");
    assert!(verdict.contains("leads") && !verdict.contains(", but"), "{verdict}");
}

#[test]
fn the_drawer_opens_below_the_scores_and_its_state_has_the_others() {
    let page = open("quorum");
    page.set_viewport(1280, 900);
    for tab in ["settings", "guarantees", "state"] {
        panels::open(&page, tab);
        let (_, top, _, height) = page.rect("[data-test=scoreboard]");
        assert!(top + height <= page.rect(".drawer").1 + 0.5, "{tab}");
    }
    assert_eq!(page.count("[data-test=scoreboard] .live-figure"), 4);
    page.wait_count("[data-test=more-scores] .live-figure", 2);
    page.wait_for("[data-test=more-scores] .live-recent");
}

#[test]
fn a_phone_lists_the_latest_result_first_and_keeps_it_beside_the_drawer() {
    let link = "#/quorum?live=on&skip=all&do=2ms.write.A.latex~90ms.read.D&at=200ms";
    let page = Page::open_sized(link, 390, 750);
    page.wait_for(FEED);
    let order = [
        "[data-test=feed] li:first-child",
        "[data-test=tasks]",
        "[data-test=experiments]",
        "[data-test=column-scores]",
        "[data-test=feed] li:nth-child(2)",
    ];
    let tops = order.map(|css| page.rect(css).1);
    assert!(tops.is_sorted(), "{tops:?}");
    panels::open(&page, "state");
    page.wait_text("[data-test=latest]", "You read the chart");
    panels::unfold(&page, "display");
    page.wait_text("[data-test=settings-speed]", "slower");
}

#[test]
fn the_card_leaves_the_latest_result_in_view() {
    let link = "#/quorum?live=on&skip=all&do=2ms.write.A.latex~90ms.read.D&at=200ms";
    let page = Page::open_sized(link, 1366, 650);
    page.click("[data-test=key-r-1]");
    page.wait_for("[data-test=change]");
    let (_, top, _, height) = page.rect("[data-test=feed] li");
    let (_, card_top, _, card_height) = page.rect("[data-test=change]");
    assert!(top + height <= card_top);
    assert!(card_top + card_height <= page.rect("[data-test=start-over]").1);
}

#[test]
fn an_experiment_is_picked_from_free_play_and_leads_back_to_it() {
    const FOLD: &str = "[data-test=experiments]";
    let has_focus = format!("document.activeElement.matches('{FOLD}')");
    let page = open("quorum");
    page.click(FOLD);
    page.wait_for("[data-test=presets]");
    assert_eq!(page.count(FEED), 0);
    assert_eq!(page.axe(), [""; 0]);
    page.wait_until("the focus on the open fold", &has_focus);
    page.press(Key::Enter);
    page.wait_for(FEED);
    page.wait_until("the focus on the closed fold", &has_focus);

    page.click(FOLD);
    page.click("[data-test=preset]");
    page.wait_for("[data-test=what-if]");
    page.wait_for("[data-test=free-play][aria-current]");
    page.click(FOLD);
    page.click("[data-test=preset][aria-current]");
    page.wait_for("[data-test=what-if]");
    enter(&page);
    page.assert_no_console_errors();
}

/// A script that lists the controls that are covered or cut off, and the labels under 12 px.
const OUT_OF_SIGHT: &str = "
    const all = (css) => [...document.querySelectorAll(css)].filter((one) => one.checkVisibility());
    const isInView = (one) => {
        const { left, right, top, bottom } = one.getBoundingClientRect();
        return [left + 4, right - 4].every((x) =>
            one.contains(document.elementFromPoint(x, (top + bottom) / 2)));
    };
    const controls = all(`.live-action, .live-switches input, .buttons .button, .steps .button,
        .top .button:not(.skip), .modes button, [data-test=drawer], [data-test=live-verdict]`);
    // Beside the text, the scene keeps its wide drawing, which is smaller in the narrowest window.
    const least = innerWidth == 1024 ? 10.95 : 11.95;
    const isSmall = (text) =>
        parseFloat(getComputedStyle(text).fontSize) * text.ownerSVGElement.getScreenCTM().a < least;
    return [...controls.filter((one) => !isInView(one)), ...all('.scene text').filter(isSmall)]
        .map((one) => one.dataset.test ?? one.textContent)";

#[test]
fn every_action_is_in_view_and_every_label_is_legible_in_every_window() {
    let page = open("state-machine-replication");
    let sideways = [(750, 340), (667, 320), (800, 380)];
    let tablets = [(820, 1100), (768, 1024), (1024, 768), (1180, 820), (720, 790)];
    let others = [(1440, 790), (1366, 650), (390, 750)];
    for (width, height) in sideways.into_iter().chain(tablets).chain(others) {
        page.set_viewport(width, height);
        page.wait_still("[data-test=stage] .scene");
        assert_eq!(page.exec(OUT_OF_SIGHT), json!([]), "{width} × {height}");
        assert!(page.rect("[data-test=live-verdict]").3 > 0.0, "{width} × {height}");
    }
}

#[test]
fn a_fault_continues_in_free_play_and_leads_back_to_the_same_part() {
    let page = Page::open("#/quorum?at=12");
    page.click("[data-test=stage] .node[data-target=n1]");
    assert_eq!(page.text("[data-test=selected] .choice"), "Crash");
    page.click("[data-test=selected] [data-test=crash]");
    page.wait_for("[data-test=what-if-card]");
    let part = page.text("[data-test=beat-text]");
    page.click("[data-test=fold-what-if]");
    page.click("[data-test=continue-free]");
    page.wait_text(FEED, "You crashed Clinic");
    wait(&page, 0.5);
    let time = page.text(TIME);
    page.click("[data-test=mode-story]");
    page.wait_text("[data-test=beat-text]", &part);
    assert_eq!(page.count("[data-test=selected]"), 0);
    enter(&page);
    page.wait_text(FEED, "You crashed Clinic");
    assert_eq!(page.text(TIME), time, "the tab continues the run");
    page.assert_no_console_errors();
}

#[test]
fn a_click_on_a_person_while_presenting_leads_to_free_play() {
    let page = Page::open("#/quorum?at=12");
    page.click("[data-test=present]");
    page.click("[data-test=lecture] [data-key=reader]");
    page.wait_text(".presenting h1", "You read the chart");
    page.wait_text("[data-test=state]", "Paused");
    page.press('d');
    page.wait_for(".presenting [data-test=diagram] .event");
    page.press('b');
    page.wait_for("[data-test=blank]");
    page.press(Key::PageUp);
    page.wait_gone("[data-test=blank]");
    // A select that was clicked does not keep the clicker's keys.
    page.exec("document.querySelector('[data-test=speed]').focus()");
    let stop = page.text(TIME);
    page.press(Key::PageUp);
    page.wait_until(
        "an earlier stop",
        &format!("document.querySelector('{TIME}').innerText != '{stop}'"),
    );
    page.click("[data-test=presenter-back]");
    page.wait_for("[data-test=lecture][data-view=both]");
    assert_eq!(page.link(), "#/quorum?at=12");
}

#[test]
fn a_part_of_a_node_has_its_own_click() {
    let page = open("two-phase-commit");
    page.click("[data-key=bank-1] > .acts");
    page.wait_text(FEED, "You sent $1,000 from A");
}

#[test]
fn an_operator_shows_its_rows_to_the_pointer_and_to_the_keyboard() {
    let page = Page::open("#/federated-query?live=on&skip=all&do=0.ask.M&at=1s");
    page.click("[data-key=engine] > .acts[data-key=scan-1]");
    page.wait_text("[data-test=selected] [data-test=detail]", "SELECT");
    page.press(Key::Escape);
    page.wait_gone("[data-test=selected]");
    page.exec("document.querySelector('[data-key=engine]').focus()");
    page.press(Key::Enter);
    page.click("[data-test=own-choice]");
    page.wait_for("[data-test=selected] [data-test=detail] tbody tr");
    page.wait_until("the root", "!document.querySelector('.picked select').selectedIndex");
    page.assert_no_console_errors();
}

#[test]
fn a_click_on_a_parcel_rewinds_to_its_shipment() {
    let page = Page::open("#/idempotency?live=on&skip=all&do=0.pay.Ana~5s.pay.Ana&at=9s");
    page.click("[data-key=warehouse] > .acts[data-key=parcel-0]");
    page.wait_for("[data-test=back-to-live]");
    page.wait_count("[data-key=warehouse] > .acts", 1);
}

#[test]
fn the_monitor_shows_a_chosen_service_and_its_thresholds_can_be_dragged() {
    for (width, height) in [(1440, 790), (390, 750)] {
        let page =
            Page::open_sized("#/failure-detector?live=on&workload=empty&at=12s", width, height);
        page.click("[data-key=client-3]");
        page.wait_text("[data-key=inset]", "Service 3");
        page.drag(".acts[data-key=failover] > .halo", ".acts[data-key=alert] > .halo");
        page.wait_until("a threshold near 3", "/phi=[23]/.test(location.hash)");
        page.wait_text("[data-key=inset]", "Service 3");
        page.assert_no_console_errors();
    }
}

#[test]
fn a_presented_scene_keeps_its_size_with_a_folded_card_and_in_free_play() {
    let page = Page::open_sized("#/quorum?at=12", 1366, 650);
    page.click("[data-test=present]");
    page.click("[data-test=slide-settings]");
    page.wait_for("[data-test=slide-settings][aria-expanded=true]");
    let (_, _, width, height) = page.rect(".lecture .stage");
    let assert_is_large = |css: &str| {
        let now = page.rect(css);
        assert!(now.2 >= width && now.3 > 0.95 * height, "{now:?}, not {width} by {height}");
    };
    page.click("[data-setting=r] .stepper button:last-of-type");
    page.wait_for("[data-test=fold-change][aria-expanded=false]");
    assert_is_large(".lecture .stage");
    page.click("[data-test=undo-change]");
    page.wait_gone("[data-test=change]");
    page.click("[data-test=lecture] [data-key=reader]");
    assert_is_large(".presenting .stage");
}
