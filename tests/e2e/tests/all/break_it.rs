//! Tests what follows a changed setting: the card and **Break it**.

use e2e::Page;

use crate::panels;

const CARD: &str = "[data-test=change]";

#[test]
fn an_unsafe_setting_leads_to_a_failing_run_and_its_remedy() {
    let page = Page::open("#/quorum?at=19");
    page.click("[data-test=key-w-1]");
    page.wait_text(CARD, "W 3 →");
    page.wait_text("[data-test=gain]", "You gain");
    page.wait_text("[data-test=price]", "You pay");
    page.click("[data-test=risk] [data-test=break-it]");
    page.wait_text("[data-test=found]", "a doctor saw an outdated chart");
    let link = page.link();
    assert!(link.contains("w=2") && link.contains("note=breaks.fresh"), "{link}");
    page.wait_text("[data-test=story] h2", "The failure");
    page.wait_for("[data-test=found-play]");
    page.reload();
    page.click("[data-test=remedy]");
    page.wait_text("[data-test=found]", "Now it holds");
    assert!(!page.link().contains("w=2"));
    page.assert_no_console_errors();
}

#[test]
fn a_safe_setting_is_tested_under_guarantees_and_can_be_undone() {
    let page = Page::open("#/quorum?at=19");
    page.click("[data-test='key-w+1']");
    page.wait_for("[data-test=change] [data-test=open-values]");
    assert_eq!(page.count("[data-test=break-it]"), 0);
    panels::open(&page, "guarantees");
    page.click("[data-test=promised] [data-test=break-it]");
    page.wait_text("[data-test=none-found]", "runs with faults");
    page.wait_text("[data-test=guarantees]", "This is a test, not a proof.");
    page.click("[data-test=undo-change]");
    page.wait_gone(CARD);
    page.wait_event(19);
    assert!(!page.link().contains("w="));
}

#[test]
fn a_proof_goes_on_and_is_kept_while_another_tab_is_shown() {
    let page = Page::open("#/quorum");
    panels::proofs(&page);
    // Leave in the same script, before the proof can end.
    page.exec(
        "for (const it of ['check-run', 'tab-settings'])
             document.querySelector(`[data-test=${it}]`).click()",
    );
    for _ in 0..2 {
        page.wait_gone("[data-test=checks]");
        page.click("[data-test=tab-guarantees]");
        if page.count("[data-test=proofs]") > 0 {
            page.click("[data-test=proofs]");
        }
        page.wait_for("[data-test=proved]");
        panels::open(&page, "settings");
    }
}

#[test]
fn a_proof_for_other_settings_says_so_in_its_headline() {
    let page = Page::open("#/quorum?w=2&r=2");
    panels::proofs(&page);
    page.click("[data-test=checks] [data-test=check-run]");
    page.wait_text("[data-test=proved] b", "Not your settings.");
    assert_eq!(page.count("[data-test=proved].good"), 0);
    page.click("[data-test=back-to-guarantees]");
    page.wait_text(
        ".side-panel [data-test=not-promised]",
        "A read returns the latest confirmed write",
    );
}

#[test]
fn a_link_with_unsafe_settings_or_a_rule_off_offers_the_search() {
    let page = Page::open("#/quorum?w=1&r=1&workload=empty&live=on");
    page.wait_text("[data-test=risk]", "Not guaranteed here: “");
    page.visit("#/quorum?at=22");
    page.wait_gone(CARD);
    page.visit("#/two-phase-commit?off=check-money");
    page.wait_text("[data-test=risk]", "A rule is off: “");
    page.click("[data-test=risk] [data-test=break-it]");
    page.wait_text("[data-test=found]", "overdrawn");
    page.wait_gone(".drawer");
    page.assert_no_console_errors();
}

#[test]
fn a_rule_that_a_setting_switches_off_is_named_and_no_label_is_green() {
    let page = Page::open("#/quorum?w=1&read_repair=off&seed=2&r=5&workload=empty&live=on");
    page.wait_text("[data-test=risk]", "A rule is off: Read repair.");
    page.wait_text("[data-test=live-verdict]", "but a rule is off");
}

#[test]
fn an_open_panel_shows_the_effect_of_a_setting() {
    for link in ["#/quorum?at=19", "#/quorum?workload=empty&live=on"] {
        let page = Page::open(link);
        panels::open(&page, "settings");
        page.click("[data-test=key-w-1]");
        page.wait_text(CARD, "W 3 →");
        assert_eq!(page.count(CARD), 1);
    }
}

#[test]
fn an_exercise_has_no_search_that_could_solve_it() {
    let page = Page::open("#/quorum?exercise=stale-read");
    panels::open(&page, "guarantees");
    page.wait_for("[data-test=guarantee]");
    assert_eq!(page.count("[data-test=break-it]"), 0);
}

#[test]
fn what_is_allowed_to_fail_comes_first_and_can_be_broken() {
    for (link, guarantee) in [
        ("#/failure-detector?phi=1&note=chapter.2", "accuracy"),
        ("#/two-phase-commit?at=0", "termination"),
    ] {
        let page = Page::open(link);
        panels::open(&page, "guarantees");
        page.wait_text("[data-test=guarantees] h2", "Allowed to fail");
        page.click(&format!("[aria-label*={guarantee}] [data-test=break-it]"));
        page.wait_text("[data-test=found]", "A known limit, not a bug");
        assert_eq!(page.axe(), [""; 0]);
    }
}

#[test]
fn a_search_that_finds_nothing_ends_within_ten_seconds() {
    let page = Page::open("#/raft?nodes=7&tab=guarantees");
    page.click("[data-test=promised] [data-test=break-it]");
    let start = std::time::Instant::now();
    page.wait_for("[data-test=none-found]");
    assert!(start.elapsed().as_secs() <= 10);
    page.wait_for("[data-test=break-it]:focus");
}

#[test]
fn the_card_of_a_threshold_leads_to_a_false_alarm() {
    let page = Page::open("#/failure-detector?phi=4&note=chapter.2");
    page.click("[data-test=change] [data-test=break-it]");
    page.wait_text("[data-test=found]", "suspected a live service");
    panels::open(&page, "guarantees");
    page.wait_text("[data-test=not-promised]", "No false alarm");
    page.wait_text("[aria-label*=accuracy]", "It fails in this run");
    assert_eq!(page.count("[aria-label*=accuracy] [data-test=break-it]"), 0);
}

#[test]
fn a_counterexample_closes_the_drawer_and_plays_from_its_start() {
    let page = Page::open_animated("#/two-phase-commit?chapter=2&tab=guarantees");
    page.click("[aria-label*=termination] [data-test=break-it]");
    page.wait_text("[data-test=beat-count]", "On the way to part 1");
    page.wait_gone(".drawer");
    assert_eq!(page.count("[data-test=found]"), 0);
    page.wait_text("[data-test=found]", "A known limit, not a bug");
    page.click("[data-test=found-play]");
    page.wait_for("[data-test=feed]");
    page.assert_no_console_errors();
}

#[test]
fn a_found_run_of_free_play_opens_at_its_failure_and_leads_to_its_story() {
    let page = Page::open(
        "#/quorum?r=2&w=2&latency=constant&live=on&skip=all&note=breaks.fresh\
         &do=1ms.split.A,B~2ms.write.A.latex~100ms.read.D&at=200ms",
    );
    page.wait_text("[data-test=feed]", "A doctor saw an outdated chart.");
    page.click("[data-test=play-again]");
    page.wait_text("[data-test=story] h2", "The failure");
}

#[test]
fn a_search_that_finds_nothing_offers_the_experiment_that_fails() {
    let page = Page::open("#/quorum?chapter=2&tab=guarantees");
    page.click("[aria-label*=lineariz] [data-test=break-it]");
    page.click("[data-test=show-known]");
    page.wait_text("[data-test=story]", "One read sees a new allergy, and the next one does not");
}

#[test]
fn a_rule_that_is_off_in_a_saga_is_searched_for_its_own_harm() {
    let page = Page::open("#/two-phase-commit?protocol=saga&off=undo-once&skip=all&live=on");
    page.wait_text("[data-test=risk]", "A rule is off");
    page.click("[data-test=risk] [data-test=break-it]");
    page.wait_text("[data-test=story]", "reverses the step again");
    assert!(page.link().contains("note=breaks.money"));
    assert_eq!(page.count(".chapters"), 0);
}

#[test]
fn a_run_that_already_breaks_offers_no_search() {
    let page = Page::open(
        "#/leader-follower?replication=semi&latency=constant&off=fence&skip=all&at=28\
         &do=50ms.cut.M-A~100ms.failover.M~100ms.save.Ana.elm~200ms.save.Ben.pine",
    );
    page.wait_for("[data-test=broken]");
    assert_eq!(page.count("[data-test=risk], [data-test=break-it]"), 0);
}
