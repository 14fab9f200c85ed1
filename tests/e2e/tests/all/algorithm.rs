//! Tests the tab Algorithm: highlighted lines, disabled rules and the violations that they
//! cause.

use e2e::{Key, Page};

use crate::panels;

fn open(link: &str) -> Page {
    let page = Page::open(link);
    panels::open(&page, "algorithm");
    page.wait_for("[data-test=algorithm]");
    page
}

fn has_class(page: &Page, line: &str, class: &str) -> bool {
    let classes = page.attr(&format!("[data-test=line-{line}]"), "class").unwrap_or_default();
    classes.split_whitespace().any(|one| one == class)
}

#[test]
fn the_lines_that_run_are_highlighted() {
    let page = open("#/quorum");
    assert!(!has_class(&page, "send-write", "now") && !has_class(&page, "send-write", "ran"));
    page.visit("#/quorum?at=2");
    page.wait_for("[data-test=line-send-write].now");
    assert!(has_class(&page, "new-version", "ran"), "one event runs several lines");
    page.visit("#/quorum?at=25");
    page.wait_for("[data-test=line-send-write].ran");
    assert!(has_class(&page, "read-repair", "ran") && has_class(&page, "write-back", "idle"));
    page.assert_no_console_errors();
}

#[test]
fn in_a_narrow_window_the_listing_opens_large_until_the_reader_turns_to_something_else() {
    let page = open("#/quorum");
    page.set_viewport(1280, 900);
    for way_out in ["tab-state", "drawer-size", "beat-next"] {
        panels::close(&page);
        panels::open(&page, "algorithm");
        page.wait_until("20 lines", "document.querySelector('.listing')?.clientHeight > 440");
        page.click(&format!("[data-test={way_out}]"));
        page.wait_for(".lab.divided");
    }
}

#[test]
fn a_rule_is_switched_off_and_on_again() {
    let page = open("#/quorum?n=3");
    page.click("[data-test=switch-read-repair]");
    page.wait_for("[data-test=line-read-repair].off");
    page.wait_text("[data-test=nothing-broken]", "so far");
    page.click("[data-test=to-run-end]");
    // The card reports the violation, so the panel does not repeat it.
    page.wait_text("[data-test=now-broken]", "All live copies end up equal");
    page.wait_gone("[data-test=nothing-broken]");
    page.click("[data-test=compare-rule] > summary");
    page.wait_text("[data-test=with-and-without]", "Rule off");
    assert!(page.link().contains("off=read-repair"), "{}", page.link());
    // Disable a second rule by keyboard. Both go into the same link parameter.
    page.exec("document.querySelector('[data-test=switch-save-first]').focus()");
    page.press(Key::Space);
    page.wait_for("[data-test=line-save-first].off");
    assert!(page.link().contains("off=read-repair~save-first"), "{}", page.link());
    for line in ["read-repair", "save-first"] {
        page.click(&format!("[data-test=switch-{line}]"));
        page.wait_gone(&format!("[data-test=line-{line}].off"));
    }
    assert!(page.link().starts_with("#/quorum?n=3") && !page.link().contains("off="));
    page.assert_no_console_errors();
}

#[test]
fn the_banner_switches_the_rule_to_blame_back_on() {
    let page = open("#/two-phase-commit?amount=3000&off=check-money&note=0.Look");
    assert_eq!(page.count("[data-test=broken]"), 0, "not before it happens");
    page.press(Key::End);
    page.wait_text("[data-test=broken]", "An account was overdrawn");
    page.click("[data-test=switch-back]");
    page.wait_gone("[data-test=broken]");
    assert!(!page.link().contains("off="), "{}", page.link());
    page.assert_no_console_errors();
}

/// Rules that are off by default are hidden, so that they do not distract a newcomer.
#[test]
fn optional_rules_are_shown_when_asked_for() {
    let page = open("#/quorum");
    let shown = "document.querySelector('[data-test=line-write-back]').offsetHeight > 0";
    assert_eq!(page.exec(&format!("return {shown}")), false);
    page.click("[data-test=optional-rules]");
    page.wait_until("the line of the rule", shown);
    page.click("[data-test=switch-write-back]");
    page.wait_until("the rule in the link", "location.hash.includes('write_back=on')");
    page.click("[data-test=optional-rules]");
    assert_eq!(page.exec(&format!("return {shown}")), true, "it is on");
    page.assert_no_console_errors();
}

/// Clicking a line's number shows its purpose.
#[test]
fn a_pseudocode_line_explains_its_purpose() {
    let page = open("#/quorum");
    page.click("[data-test=why-read-repair]");
    page.wait_text("[data-test=remark]", "Line ");
    page.wait_for("[data-test=line-read-repair].asked");
    page.assert_no_console_errors();
}

#[test]
fn a_run_that_does_not_need_a_rule_leads_to_one_that_does() {
    let page = open("#/quorum?off=count-once&at=26");
    page.wait_text("[data-test=nothing-broken]", "even with line 21 off");
    // This sentence comes later, and moves the buttons.
    page.wait_text("[data-test=algorithm]", "Nothing else comes out differently");
    page.click("[data-test=needs-it]");
    page.click("[data-test=to-run-end]");
    page.wait_text("[data-test=without-broken]", "this does not happen");
    page.click("[data-test=shortest]");
    page.wait_for("[data-test=shortest-run]");
    page.click("[data-test=shortest-run]");
    page.wait_text("[data-test=without-broken]", "this does not happen");
    page.assert_no_console_errors();
}

#[test]
fn a_line_shows_the_value_of_its_setting() {
    let page = open("#/quorum");
    page.click("[data-test='key-w+1']");
    page.wait_text("[data-test=line-wait-for-w] [data-test=value-w]", "4");
}

#[test]
fn a_question_hides_the_listing_until_it_is_asked_for() {
    let page = open("#/quorum?at=2");
    page.visit("#/quorum?at=12");
    page.wait_for("[data-test=predict]");
    page.wait_gone("[data-test=algorithm]");
    page.click("[data-test=show-algorithm]");
    page.wait_for("[data-test=algorithm] .line");
}

#[test]
fn a_key_of_the_diagram_leads_there_from_the_listing() {
    let page = open("#/quorum?at=19");
    page.press('e');
    page.wait_for("[data-test=diagram-panel] .event.selected");
    panels::open(&page, "algorithm");
    page.wait_gone("[data-test=diagram]");
}

#[test]
fn on_a_phone_the_algorithm_has_a_tab() {
    let page = Page::open_sized("#/quorum?at=2", 390, 844);
    panels::open(&page, "algorithm");
    page.wait_for("[data-test=line-send-write].now");
    let is_visible = "(() => {
        const line = document.querySelector('.line.now').getBoundingClientRect();
        const list = document.querySelector('.listing').getBoundingClientRect();
        return line.height > 10 && line.top >= list.top - 1 && line.bottom <= list.bottom + 1;
    })()";
    page.wait_until("the line that runs in sight", is_visible);
    page.click("[data-test=switch-read-repair]");
    page.wait_for("[data-test=line-read-repair].off");
}

#[test]
fn a_setting_with_a_unit_is_shown_in_its_line() {
    let page = open("#/state-machine-replication?reads=lease&drift=20%25");
    page.wait_text("[data-test=value-drift]", "20%");
}

#[test]
fn a_switched_line_stays_in_view_and_only_the_card_reports_the_violation() {
    let page = open("#/two-phase-commit?at=11");
    page.click("[data-test=switch-commit-point]");
    page.wait_for("[data-test=compare-rule]");
    assert!(crate::frame::is_in_view(&page, "[data-test=line-commit-point].off"));

    page.visit("#/two-phase-commit?amount=3000&off=check-money&note=chapter.2&tab=algorithm");
    page.wait_for("[data-test=line-check-money].off");
    page.press(Key::End);
    page.wait_for("[data-test=now-broken]");
    page.wait_for("[data-test=compare-rule]");
    assert_eq!(page.count("[data-test=without-broken]"), 0);
}

#[test]
fn the_legend_is_in_view_beside_and_over_the_scene() {
    let page = Page::open("#/two-phase-commit?at=14&tab=algorithm");
    for (width, height) in [(1366, 650), (1024, 768), (390, 750)] {
        page.set_viewport(width, height);
        page.wait_count(".side-panel", usize::from(width >= 1340));
        page.wait_text("[data-test=code-legend]", "has run");
        assert!(crate::frame::is_in_view(&page, "[data-test=code-legend]"), "{width}");
    }
}

#[test]
fn free_play_reports_no_violation_ahead_of_its_clock() {
    let run = "#/quorum?n=3&off=wait-for-r&live=on&latency=constant&skip=all&tab=algorithm\
               &do=0.delay.B-A.1.500ms~5ms.write.B.penicillin~40ms.read.A";
    let page = Page::open(&format!("{run}&at=39ms"));
    page.wait_text("[data-test=nothing-broken]", "so far");
    assert_eq!(page.count("[data-test=without-broken]"), 0);
    page.visit(&format!("{run}&at=80ms"));
    page.wait_for("[data-test=without-broken]");
}

#[test]
fn a_phone_offers_break_it_while_a_rule_is_off() {
    const SEARCH: &str = ".code-notes [data-test=search] .button";
    let page = Page::open_sized("#/quorum?tab=algorithm", 390, 750);
    for _ in 0..2 {
        page.click("[data-test=switch-wait-for-r]");
        page.wait_for(SEARCH);
        assert!(crate::frame::is_in_view(&page, SEARCH));
        page.click("[data-test=switch-wait-for-r]");
        page.wait_gone(SEARCH);
    }
}
