//! Tests that **Save as a file** saves the chart or the comparison on the screen.

use crate::panels;
use crate::share::{CAPTURE_OUTPUT, assert_saves};
use e2e::{Key, Page};

const FINAL: &str = "[data-test=all-values][data-state=final]";

/// Opens the dialog, and returns the format that it suggests.
fn suggested_format(page: &Page) -> String {
    page.exec(CAPTURE_OUTPUT);
    page.click("[data-test=share]");
    page.wait_for("[data-test=format] option");
    page.prop("[data-test=format]", "value").unwrap_or_default()
}

fn close_dialog(page: &Page) {
    page.click("[data-test=share-close]");
    page.wait_gone("[data-test=format]");
}

/// Returns a condition: the saved SVG has the text of each element that `css` finds on the page,
/// and leads to the dialog's link.
fn has_texts_of(css: &str) -> String {
    format!(
        "(() => {{ const svg = new DOMParser().parseFromString(file.text, 'image/svg+xml');
         const squeezed = it => it.textContent.replace(/\\s/g, '');
         const all = [...document.querySelectorAll({css:?})].map(squeezed);
         const link = document.querySelector('[data-test=shared-link]').value;
         return all.length && all.every(it => squeezed(svg.documentElement).includes(it))
             && svg.querySelector('a').getAttribute('href') == link }})()"
    )
}

#[test]
fn the_visible_chart_is_the_default_and_has_its_figures_assumptions_and_link() {
    let page = Page::open("#/quorum?n=3&tab=measure.values-r");
    page.wait_for(FINAL);
    assert_eq!(suggested_format(&page), "chart-png");
    assert_saves(&page, "chart-png", "quorum.values-r.png", "file.type == 'image/png'");
    let texts =
        "[data-test=assumes] summary, .grid-title h2, .figure > span, [data-test=need] span";
    assert_saves(&page, "chart-svg", "quorum.values-r.svg", &has_texts_of(texts));
    let has_squares = r"file.text.match(/^[1-3],[1-3],[\d.]+,/gm).length == 9
        && file.text.includes('N = 3') && file.text.includes('tab=measure.values-r')";
    assert_saves(&page, "chart-csv", "quorum.values-r.csv", has_squares);
    close_dialog(&page);
    panels::close(&page);
    assert_eq!(suggested_format(&page), "stage-png");
    assert_eq!(page.count("[data-test=format] [value^=chart]"), 0);
    page.assert_no_console_errors();
}

#[test]
fn each_kind_of_chart_is_saved() {
    let page = Page::open("#/two-phase-commit");
    for (chart, done, texts) in [
        ("values-protocol", FINAL, ".values-rows thead th, .values-rows td > span"),
        ("each", "[data-test=variants-table][aria-busy=false]", ".comparison th > span"),
        ("seeds", "[data-test=many-table]", "[data-test=many-table] caption"),
    ] {
        panels::chart(&page, chart);
        if chart == "seeds" {
            page.click("[data-test=many-run]");
        }
        page.wait_for(done);
        let id = page.prop("#chart", "value").unwrap_or_default();
        assert_eq!(suggested_format(&page), "chart-png", "{id}");
        let name = format!("two-phase-commit.{id}.svg");
        assert_saves(&page, "chart-svg", &name, &has_texts_of(texts));
        close_dialog(&page);
    }
    page.assert_no_console_errors();
}

#[test]
fn show_me_saves_both_sides_and_not_the_hidden_run() {
    let page = Page::open("#/quorum?w=5&at=13&with=price~w:3");
    page.wait_for("[data-test=show-side-1] .scene [data-key]");
    page.press(Key::End);
    page.wait_count(".show-side.ended", 2);
    assert_eq!(suggested_format(&page), "stage-png");
    let texts = has_texts_of("[data-test=show-title], .show-side h3 b, .show-outcome");
    assert_saves(&page, "stage-svg", "quorum.show-me.svg", &texts);
    let is_slide =
        "[16, 20].map(at => new DataView(file.bytes.buffer).getUint32(at)) == '1920,1080'";
    assert_saves(&page, "slide", "quorum.show-me.slide.png", is_slide);
    assert_eq!(page.count("[data-test=format] option"), 3);
    page.assert_no_console_errors();
}

#[test]
fn the_link_of_a_survey_opens_it_with_its_figure_and_a_link_sets_all_assumptions() {
    let page = Page::open("#/quorum?chapter=2&r=1&w=1&tab=measure.seeds~figure:fresh");
    page.wait_text("[data-test=many-table] caption", "First read is up to date");
    page.wait_for("[data-test=many][aria-busy=false]");
    suggested_format(&page);
    let texts = has_texts_of("[data-test=many] :is(.measure-note, thead td, #chart-hint)");
    assert_saves(&page, "chart-svg", "quorum.seeds.svg", &texts);
    let link = page.prop("[data-test=shared-link]", "value").unwrap_or_default();
    assert!(link.ends_with("tab=measure.seeds~figure:fresh"), "{link}");
    close_dialog(&page);
    for (assumed, down) in [("~down:1", "1"), ("", "0")] {
        page.visit(&format!("#/quorum?tab=measure.values-r{assumed}"));
        page.wait_text("#assume-down option:checked", down);
    }
}
