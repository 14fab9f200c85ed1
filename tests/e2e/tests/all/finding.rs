//! Tests the ways to a decision: the links to **What do you need?**, and the comparison pages.

use e2e::{ColorScheme, Page};

const NEED: &str = "[data-test=all-values] ~ .values-needs [data-test=need]";

#[test]
fn a_summary_and_the_chooser_open_the_cards_twice_and_back() {
    for (width, height) in [(1366, 650), (390, 750)] {
        let page = Page::open_sized("#/", width, height);
        for (start, links, chart) in [
            ("#/quorum?at=end", ".when .needs", "values-r"),
            ("#/which-pattern", "#which-failure-detector-2 .needs", "values-k"),
            ("#/saga-and-two-phase-commit", ".needs", "values-protocol"),
        ] {
            page.visit(start);
            for _ in 0..2 {
                page.wait_text(links, "What do you need?");
                page.center(links);
                page.click(&format!("{links} a"));
                page.wait_for(NEED);
                assert_eq!(page.prop("#chart", "value").as_deref(), Some(chart), "{start}");
                page.back();
            }
        }
        page.assert_no_console_errors();
    }
}

#[test]
fn a_comparison_begins_with_its_verdict_and_its_table() {
    let page = Page::open_sized("#/", 1366, 650);
    page.wait_text("[data-test=comparisons] h2", "Compare two designs");
    page.click("[data-test=comparisons] a[href$=saga-and-two-phase-commit]");
    page.wait_text("h1 + [data-test=verdict]", "Choose a saga if");
    let (_, top, _, height) = page.rect("[data-test=verdict] + table");
    assert!(top > 0.0 && top + height <= 650.0, "{top} + {height}");
    assert_eq!(page.axe(), [""; 0]);
    page.set_color_scheme(ColorScheme::Dark);
    assert_eq!(page.axe_colors(), [""; 0]);
    page.click(".versus tr:nth-child(3) td:last-child .see");
    page.wait_event(13);
    page.assert_no_console_errors();
}
