//! Tests starting, stopping, resuming and reading sweeps, and opening the run behind a plotted
//! point.

use e2e::{Key, Page};

use crate::panels;

/// Opens the page at desktop size.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.wait_for("[data-test=stage] .node");
    panels::open(&page, "measure");
    page
}

#[test]
fn a_sweep_is_measured_drawn_and_leads_to_its_runs() {
    let page = open("#/lease");
    page.click("[data-test=sweep-run]");
    page.wait_for("[data-test=sweep] .curve-theory");
    page.wait_text("[data-test=sweep-run]", "Measure");
    // Two charts, each with two lines over six lease durations.
    page.wait_count("[data-test=plot]", 2);
    page.wait_count("[data-test=sweep-dot]", 24);
    let label = page.attr("[data-test=plot] svg", "aria-label").expect("a label");
    assert!(label.contains("one coordinator: 1s: ") && label.contains("60s: "), "{label}");
    let marks = "[...document.querySelectorAll('[data-test=plot] .curve .dot')]
        .map((dot) => dot.tagName)";
    let marks = page.exec(&format!("return new Set({marks}).size"));
    assert_eq!(marks, 2, "lines are told apart by their marks, too");
    page.exec("document.querySelectorAll('[data-test=sweep-dot]')[2].scrollIntoView()");
    let href = page
        .exec("return document.querySelectorAll('[data-test=sweep-dot]')[2].getAttribute('href')");
    page.exec(
        "document.querySelectorAll('[data-test=sweep-dot] circle')[2]
            .dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }))",
    );
    page.wait_until("a run of that point", "location.hash.includes('lease=5s')");
    assert_eq!(href.as_str(), Some(page.link().as_str()));
    assert!(page.link().contains("seed="), "{}", page.link());
    page.wait_count("[data-test=sweep-dot]", 24); // the results are kept
    page.assert_no_console_errors();
}

#[test]
fn the_figures_are_a_keyboard_accessible_table() {
    let page = open("#/two-phase-commit");
    page.exec("document.querySelector('[data-test=sweep-run]').focus()");
    page.press(Key::Enter);
    page.wait_for("[data-test=plot]");
    page.wait_text("[data-test=sweep-run]", "Measure");
    page.press(Key::Tab);
    let focused = "document.activeElement.textContent";
    page.wait_until("the figures", &format!("{focused} == 'The figures'"));
    page.press(Key::Enter);
    page.wait_text("[data-test=sweep-figures]", "theory");
    page.wait_text("[data-test=sweep-figures] table", "three-phase");
    page.press(Key::Tab);
    page.wait_until("a row", &format!("{focused} == '2'"));
    page.press(Key::Enter);
    page.wait_until("its run", "location.hash.includes('participants=2')");
    page.wait_for("[data-test=sweep-figures] table");
    // Switching to another pattern discards the results.
    page.visit("#/quorum");
    panels::open(&page, "measure");
    page.wait_text("[data-test=sweep]", "quorum");
    assert_eq!(page.count("[data-test=plot]"), 0);
    page.assert_no_console_errors();
}

/// A number that wraps would be misread as two numbers.
#[test]
fn on_a_phone_every_figure_keeps_to_one_line() {
    let page = open("#/quorum");
    page.click("[data-test=sweep-run]");
    page.wait_for("[data-test=plot]");
    page.wait_text("[data-test=sweep-run]", "Measure");
    page.click("[data-test=sweep-figures] summary");
    page.wait_text("[data-test=many-table]", "±");
    page.set_viewport(390, 844);
    page.click("[data-test=tab-more]");
    panels::open(&page, "measure");
    page.wait_until(
        "whole figures on the screen",
        "[...document.querySelectorAll('[data-test=many-table] td')].every((cell) => {
            const text = document.createRange();
            text.selectNodeContents(cell);
            const lines = text.getClientRects();
            return lines.length === 1 && lines[0].right <= innerWidth;
        })",
    );
}

#[test]
fn a_sweep_is_stopped_and_resumed() {
    let page = open("#/version-vector");
    // Withhold results after the first plot, so that the sweep cannot finish before it is stopped.
    page.exec(
        "window.Worker = class extends Worker {
            set onmessage(hear) {
                super.onmessage = (news) => document.querySelector('[data-test=plot]') || hear(news)
            }
        }",
    );
    page.click("[data-test=sweep-run]");
    page.wait_for("[data-test=sweep] progress");
    page.wait_for("[data-test=plot]");
    page.click("[data-test=sweep-run]");
    page.wait_text("[data-test=sweep-run]", "Go on");
    page.wait_gone("[data-test=sweep] progress");
    let dots = page.count("[data-test=sweep-dot]");
    page.click("[data-test=sweep-run]");
    page.wait_text("[data-test=sweep-run]", "Stop");
    page.wait_for("[data-test=sweep] progress");
    page.wait_at_least("[data-test=sweep-dot]", dots); // earlier results are kept
    // A second sweep runs at the same time.
    page.exec("document.querySelectorAll('[data-test=sweep-run]')[1].click()");
    page.wait_count("[data-test=sweep] progress", 2);
    page.assert_no_console_errors();
}

#[test]
fn an_experiment_leads_to_the_sweep_that_it_names() {
    let run = "phi=4&jitter=400ms&workload=probe&after=30s&seed=11&do=0.jitter.S3~0.jitter.S4";
    let page = Page::open(&format!("#/failure-detector?{run}"));
    page.click("[data-test=to-sweep]");
    page.wait_text("[data-test=sweep][data-named]", "When φ beats a timeout");
    page.assert_no_console_errors();
}

/// Only experiments have a banner, which says what to watch for.
#[test]
fn only_experiments_have_a_banner() {
    let page = open("#/version-vector");
    assert_eq!(page.count("[data-test=what-if]"), 0);
    page.visit("#/version-vector?scheme=dotted");
    page.wait_text("[data-test=what-if]", "Merging keeps every movement");
}
