//! Tests the charts under the diagram, which have draggable thresholds and show values at the
//! playhead. Also tests large clusters, in which lanes are folded and a node is selected by typing
//! its name.

use e2e::{Key, Page};

use crate::panels;

const MONITOR: &str = "#/failure-detector?at=40";
const LEVEL: &str = "[data-test=level-phi]";

/// Opens the page at desktop size, with the diagram enlarged.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    panels::enlarge_diagram(&page);
    page
}

fn phi(page: &Page) -> f64 {
    let now = page.attr(LEVEL, "aria-valuenow").expect("a level has a value");
    now.parse().expect("a number")
}

#[test]
fn a_level_is_dragged_and_the_parameter_follows() {
    let page = open(MONITOR);
    page.wait_for("[data-test=chart] .curve");
    page.wait_count("[data-test=chart] .curve:not(.end)", 4); // one curve per service
    assert!((phi(&page) - 8.0).abs() < 1e-9);
    let (x, y) = page.center(LEVEL);
    page.drag_from_to((x, y), (x, y + 40.0));
    page.wait_until("another threshold in the address", "/[?&]phi=/.test(location.hash)");
    let lower = phi(&page);
    assert!(lower < 7.0, "{lower} after dragging down");
    let drawn = "document.querySelector('[data-test=chart] .level.tone-bad').textContent";
    page.wait_until("the level", &format!("{drawn}.includes('failover {lower}')"));
    assert_eq!(page.text("#key-phi"), lower.to_string(), "the setting follows");
    page.click("[data-test=undo-change]");
    page.wait_until("the threshold of before", "!location.hash.includes('phi=')");
    panels::open(&page, "diagram");
    assert!((phi(&page) - 8.0).abs() < 1e-9);
    page.assert_no_console_errors();
}

#[test]
fn a_small_drawer_shows_the_chart_or_the_lanes() {
    let page = Page::open(MONITOR);
    panels::open(&page, "diagram");
    page.wait_for("[data-test=chart] .curve");
    page.click("[data-test=show-lanes]");
    page.wait_for("[data-test=diagram] .lane");
    page.wait_gone("[data-test=chart]");
    page.click("[data-test=show-chart]");
    page.wait_gone("[data-test=diagram] .lane");
    page.press('x');
    page.wait_for("[data-test=diagram] [data-grip=c0]");
}

#[test]
fn a_level_is_moved_by_keys() {
    let page = open(MONITOR);
    page.wait_for(LEVEL);
    page.exec(&format!("document.querySelector('{LEVEL}').focus()"));
    page.press(Key::Down);
    page.wait_until("a lower threshold", "/[?&]phi=7/.test(location.hash)");
    page.press(Key::Up);
    page.wait_until("the one of before", "!location.hash.includes('phi=')");
    // Screen readers get the level as the parameter's text.
    assert_eq!(page.attr(LEVEL, "role").as_deref(), Some("slider"));
    assert_eq!(page.attr(LEVEL, "aria-valuetext").as_deref(), Some("8"));
    page.assert_no_console_errors();
}

#[test]
fn the_legend_of_a_chart_shows_values_at_the_playhead() {
    let page = open(MONITOR);
    page.wait_for("div[data-test=beside] .legend li");
    page.wait_count("div[data-test=beside] .legend li", 4);
    let names = "[...document.querySelectorAll('div[data-test=beside] .legend span')]";
    page.wait_until("names in sight", &format!("{names}.every(it => it.clientWidth > 20)"));
    page.click("div[data-test=beside] .legend li:nth-child(3) button");
    page.wait_text("div[data-test=beside] .gaps", "Gaps between heartbeats of Service 3");
    page.wait_until("the address", "location.hash.includes('select=S3')");
    page.wait_for("[data-test=chart] .curve.chosen");
    let text = page.text("div[data-test=beside] .gaps");
    assert!(text.contains("P(gap >") && !text.contains("e-"), "{text}");
    let before = page.text("div[data-test=beside] .legend");
    page.press(Key::End);
    let now = "document.querySelector('div[data-test=beside] .legend').textContent";
    let later = format!("{now}.replace(/\\s/g, '') != {:?}.replace(/\\s/g, '')", before);
    page.wait_until("other values", &later);
    page.assert_no_console_errors();
}

#[test]
fn a_setting_is_offered_only_where_it_applies() {
    let page = open("#/failure-detector");
    panels::open(&page, "settings");
    page.wait_for("#key-phi");
    assert_eq!(page.count("#key-members, #param-members"), 0, "SWIM's are not asked for");
    assert_eq!(page.count("#key-timeout, #param-timeout"), 0, "nor those of another model");
    page.visit("#/failure-detector?model=timeout");
    panels::open(&page, "settings");
    page.wait_for("#key-timeout");
    page.visit("#/failure-detector?detector=swim&phi=4&mistake=same-life");
    panels::open(&page, "settings");
    page.wait_for("#key-members");
    assert_eq!(page.count("[data-test=param-heartbeat]"), 0, "nor the monitor's");
    assert_eq!(page.count("[data-test=param-phi]"), 0, "even if the link sets one");
    let options = "[...document.querySelectorAll('#param-mistake option')].map(it => it.value)";
    let offered = page.exec(&format!("return {options}.join()"));
    assert_eq!(offered, "none,raise-others,no-refutation,alive-again,same-life");
    page.assert_no_console_errors();
}

#[test]
fn lanes_of_a_large_cast_are_folded_and_unfolded() {
    let page = open("#/failure-detector?detector=swim&members=40&skip=all&do=2s.crash.M40&at=60");
    page.wait_for("[data-test=diagram] .fold");
    let folded = page.count("[data-test=diagram] .lane");
    assert!((4..=12).contains(&folded), "{folded} lanes");
    page.click("[data-test=lanes]");
    page.wait_gone("[data-test=diagram] .fold");
    page.wait_count("[data-test=diagram] .lane", 40);
    page.click("[data-test=lanes]");
    page.wait_for("[data-test=diagram] .fold");
    page.wait_count("[data-test=diagram] .lane", folded);
    page.assert_no_console_errors();
}

#[test]
fn a_node_of_a_large_cluster_is_selected_by_typing_its_name() {
    let page = open("#/failure-detector?detector=swim&members=40&skip=all&at=60&select=M7");
    panels::open(&page, "state");
    let field = "[data-test=inspector] input.which";
    page.wait_for(field);
    let inspected = |name: &str| {
        let title = "document.querySelector('#inspector-title').textContent";
        page.wait_until(name, &format!("{title} == '{name}'"));
    };
    inspected("Member 7");
    let choices = "document.getElementById(document.querySelector('[data-test=inspector] \
                   input.which').getAttribute('list')).options.length";
    page.wait_until("everybody is offered", &format!("{choices} >= 40"));
    let name = |text: &str| {
        page.exec(&format!(
            "const field = document.querySelector('{field}'); field.focus(); \
             field.value = '{text}'; \
             field.dispatchEvent(new Event('change', {{ bubbles: true }}));"
        ));
    };
    name("m23");
    inspected("Member 23");
    page.wait_until("the address", "location.hash.includes('select=M23')");
    // An unknown name changes nothing, and the field reverts to the current node.
    name("Member 99");
    page.wait_until("the name", &format!("document.querySelector('{field}').value == 'Member 23'"));
    page.assert_no_console_errors();
}
