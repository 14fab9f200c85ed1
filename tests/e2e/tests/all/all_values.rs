//! Tests **All values** under Measure, on a phone and in a presentation, and the card that opens
//! it.

use e2e::{Key, Page};

use crate::panels;

const FINAL: &str = "[data-test=all-values][data-state=final]";

#[test]
fn the_grid_sets_both_quorums_and_plays_a_counted_failure() {
    let page = Page::open_sized("#/quorum?n=3&at=0", 1366, 650);
    page.click("[data-test='key-w+1']");
    page.click("[data-test=open-values]");
    page.wait_for(FINAL);
    page.wait_count("[data-test=measure-panel] [data-test=value]", 9);
    page.wait_for("[data-test=value][aria-checked=true]:focus");
    assert_eq!(page.axe(), Vec::<String>::new());

    let place = page.rect("[data-cell='0']");
    page.click("[data-cell='0']");
    page.wait_for("[data-cell='0'][aria-checked=true]");
    page.press(Key::Right);
    page.wait_for("[data-cell='1'][aria-checked=true]:focus");
    assert_eq!(page.rect("[data-cell='0']"), place);
    assert_eq!(page.count(FINAL), 1, "nothing is measured again");

    page.click("[data-test=show-one-outdated]");
    page.wait_gone("[data-test=all-values]");
    page.press(Key::Escape);
    page.wait_for(FINAL);
    page.set_viewport(390, 750);
    page.click("[data-test=need]");
    page.wait_for("[data-test=need][aria-pressed=true]");
    page.press(Key::Escape);
    page.wait_gone(".drawer");
    page.wait_for("[data-test=open-values]:focus");
    page.assert_no_console_errors();
}

#[test]
fn measure_starts_with_rows_or_curves_that_the_keyboard_sets() {
    let page = Page::open("#/two-phase-commit");
    panels::chart(&page, "values-protocol");
    page.click("[data-cell='0']");
    page.press(Key::Down);
    page.wait_for("[data-cell='1'][aria-pressed=true]:focus");
    page.wait_for(FINAL);
    assert_eq!(page.axe(), Vec::<String>::new());

    panels::chart(&page, "values-participants");
    page.click("[data-test=curves]");
    page.press(Key::Home);
    page.wait_for("[data-test=all-values] [role=slider][aria-valuenow='0']:focus");
    page.wait_for(FINAL);
    assert_eq!(page.axe(), Vec::<String>::new());
    page.assert_no_console_errors();
}

#[test]
fn a_chart_names_the_rule_that_is_off_and_explains_a_missing_figure() {
    let page = Page::open("#/lease?off=step-down&tab=measure.values-deadline");
    page.wait_for(FINAL);
    page.wait_text("[data-test=all-values] [data-test=rule-off]", "step-down");
    page.wait_text("[data-test=figure-notes]", "Safety margin");
    assert_eq!(page.axe(), Vec::<String>::new());
    panels::chart(&page, "seeds");
    page.wait_text("[data-test=many] [data-test=rule-off]", "step-down");
    page.assert_no_console_errors();
}

#[test]
fn a_presentation_is_covered_until_escape_or_the_next_slide() {
    let page = Page::open("#/quorum?at=0");
    page.click("[data-test=present]");
    page.click("[data-test=slide-settings]");
    page.click("[data-test=lecture] [data-test='key-w+1']");
    page.click("[data-test=lecture] [data-test=fold-change]");
    let ways: [fn(&Page); 2] =
        [|page| page.press(Key::Escape), |page| page.click("[data-test=next-stop]")];
    for uncover in ways {
        page.click("[data-test=open-values]");
        page.wait_for("[data-test=lecture] [data-test=all-values]");
        uncover(&page);
        page.wait_gone("[data-test=all-values]");
        assert_eq!(page.count("[data-test=lecture]"), 1);
    }
    page.assert_no_console_errors();
}

#[test]
fn on_a_phone_the_card_follows_the_text_and_the_next_part_folds_it() {
    let page = Page::open_sized("#/quorum?n=3&at=0", 390, 750);
    page.click("[data-test='key-w+1']");
    page.wait_for("[data-test=gain]");
    page.wait_for(".key-setting.changed #key-w");
    let (_, text_top, _, text_height) = page.rect(".column .telling");
    assert!(page.rect("[data-test=change]").1 >= text_top + text_height);
    page.click("[data-test=beat-next]");
    page.wait_for("[data-test=fold-change][aria-expanded=false]");
    assert_eq!((page.count("[data-test=gain]"), page.count("[data-test=undo-change]")), (0, 1));
    page.click("[data-test=fold-change]");
    page.wait_for("[data-test=fold-change][aria-expanded=true]");
}

#[test]
fn gain_and_price_follow_the_answer_to_a_question() {
    let page = Page::open("#/quorum?at=12");
    page.wait_for("[data-test=option]");
    page.click("[data-test='key-r+1']");
    page.wait_for("[data-test=waiting]");
    assert_eq!(page.count("[data-test=gain], [data-test=price], [data-test=open-values]"), 0);
}

#[test]
fn back_closes_all_values_and_keeps_the_setting() {
    let page = Page::open("#/quorum?n=3&at=0");
    page.click("[data-test='key-w+1']");
    page.click("[data-test=open-values]");
    page.click("[data-cell='0']");
    page.wait_text("#key-w", "1");
    page.exec("history.back()");
    page.wait_gone("[data-test=all-values]");
    page.wait_until("the chosen value", "location.hash.includes('w=1')");
    page.assert_no_console_errors();
}

#[test]
fn a_phone_keeps_the_text_in_view_or_else_shows_the_price_with_the_gain() {
    let page = Page::open_sized("#/quorum?at=0", 390, 750);
    page.click("[data-test=key-r-1]");
    page.wait_for("[data-test=price]");
    assert!(crate::frame::is_in_view(&page, ".telling > h2"));
    page.exec("document.querySelector('[data-test=change]').scrollIntoView()");
    page.click("[data-test=key-r-1]");
    page.wait_until("R = 1", "location.hash.includes('r=1')");
    page.wait_for("[data-test=change][aria-busy=false] [data-test=price]");
    for row in ["[data-test=gain]", "[data-test=price]"] {
        assert!(crate::frame::is_in_view(&page, row), "{row}");
    }
}

#[test]
fn an_outage_comes_from_the_link_and_goes_into_the_shared_one() {
    let page = Page::open("#/quorum?n=4&tab=measure.values-w~down:1,delay:1ms");
    page.wait_for(FINAL);
    page.wait_count(".squares > .missing", 7);
    panels::choose(&page, "#assume-down", "2");
    page.wait_count(".squares > .missing", 12);
    page.wait_count("[data-test=need]", 1);
    assert_eq!(page.axe(), Vec::<String>::new());
    page.click("[data-test=share]");
    page.wait_for("[data-test=shared-link]");
    let shared = page.prop("[data-test=shared-link]", "value").unwrap_or_default();
    assert!(shared.ends_with("tab=measure.values-r~delay:1ms,down:2"), "{shared}");
    page.assert_no_console_errors();
}

#[test]
fn the_pause_of_the_run_leads_to_acceptable_pause() {
    let page =
        Page::open("#/failure-detector?workload=empty&do=5s.gc.S1.3000&tab=measure.values-phi");
    page.wait_for(FINAL);
    page.wait_for("[data-test=show-one-pauses]");
    page.wait_count("[data-test=need]", 1);
    page.click("[data-test=need]");
    page.wait_until("the allowance", "location.hash.includes('pause=3s')");
    page.wait_for(FINAL);
    page.wait_gone("[data-test=show-one-pauses]");
    page.assert_no_console_errors();
}
