//! Tests starting, stopping, resuming and reading sweeps, and opening the run behind a plotted
//! point.

use e2e::{Key, Page};

use crate::panels;

const DONE: &str = "[data-test=sweep][aria-busy=false]";

/// Opens a pattern's first sweep at desktop size.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.wait_for("[data-test=stage] .node");
    panels::chart(&page, "sweep");
    page
}

#[test]
fn a_sweep_is_measured_drawn_and_leads_to_its_runs() {
    let page = open("#/lease");
    page.wait_for("[data-test=sweep] .curve-theory");
    page.wait_for(DONE);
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
    // The results are kept, also while another tab is open.
    panels::open(&page, "state");
    panels::open(&page, "measure");
    page.wait_for("[data-test=sweep]");
    assert_eq!((page.count(DONE), page.count("[data-test=sweep-dot]")), (1, 24));
    page.assert_no_console_errors();
}

#[test]
fn the_figures_are_a_keyboard_accessible_table() {
    let page = open("#/two-phase-commit");
    page.wait_for(DONE);
    page.exec("document.querySelector('#chart').focus()");
    page.press(Key::Tab);
    let focused = "document.activeElement.textContent";
    page.wait_until("the figures", &format!("{focused} == 'The figures'"));
    page.press(Key::Enter);
    page.wait_text("[data-test=sweep-figures]", "theory");
    page.wait_text("[data-test=sweep-figures] table", "three-phase");
    assert_eq!(page.axe(), [""; 0]);
    page.press(Key::Tab);
    page.wait_until("a row", &format!("{focused} == '2'"));
    page.press(Key::Enter);
    page.wait_until("its run", "location.hash.includes('participants=2')");
    page.wait_for("[data-test=sweep-figures] table");
    // Another pattern opens with its scene, and then with a chart of its own.
    page.exec("location.hash = '#/quorum'");
    page.wait_gone(".drawer");
    panels::open(&page, "measure");
    page.wait_for("[data-test=all-values] .squares");
    assert_eq!(page.count("[data-test=plot]"), 0);
    page.assert_no_console_errors();
}

/// A number that wraps would be misread as two numbers.
#[test]
fn on_a_phone_every_figure_keeps_to_one_line() {
    let page = open("#/quorum");
    page.wait_for(DONE);
    page.click("[data-test=sweep-figures] summary");
    page.wait_text("[data-test=many-table]", "±");
    page.set_viewport(390, 844);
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
    let page = Page::open("#/version-vector");
    // Withhold results after the first plot, so that the sweep cannot finish before it is stopped.
    page.exec(
        "window.Worker = class extends Worker {
            set onmessage(hear) {
                super.onmessage = (news) =>
                    document.querySelector('[data-test=sweep-dot]') || hear(news)
            }
        }",
    );
    panels::chart(&page, "sweep");
    page.wait_for(".measure progress");
    page.wait_for("[data-test=sweep-dot]");
    page.click("[data-test=sweep-run]");
    page.wait_text("[data-test=sweep-run]", "Go on");
    page.wait_gone(".measure progress");
    let dots = page.count("[data-test=sweep-dot]");
    // It stays stopped while another tab is shown.
    panels::open(&page, "settings");
    panels::chart(&page, "sweep");
    page.wait_text("[data-test=sweep-run]", "Go on");
    page.click("[data-test=sweep-run]");
    page.wait_text("[data-test=sweep-run]", "Stop");
    page.wait_for(".measure progress");
    page.wait_at_least("[data-test=sweep-dot]", dots); // earlier results are kept
    // Another chart stops the sweep, which goes on when it is chosen again.
    panels::chart(&page, "seeds");
    page.wait_gone(".measure progress");
    panels::chart(&page, "sweep");
    page.wait_text("[data-test=sweep-run]", "Stop");
    assert!(page.count("[data-test=sweep-dot]") >= dots);
    page.assert_no_console_errors();
}

#[test]
fn an_experiment_leads_to_the_sweep_that_it_names() {
    let run = "phi=4&jitter=400ms&workload=probe&after=30s&seed=11&do=0.jitter.S3~0.jitter.S4";
    let page = Page::open(&format!("#/failure-detector?{run}"));
    page.click("[data-test=to-sweep]");
    page.wait_text("#chart option:checked", "When φ beats a timeout");
    page.wait_for("[data-test=plot]");
    page.assert_no_console_errors();
}

/// Only experiments have a banner, which says what to watch for.
#[test]
fn only_experiments_have_a_banner() {
    let page = Page::open("#/version-vector");
    page.wait_for("[data-test=stage] .node");
    assert_eq!(page.count("[data-test=what-if]"), 0);
    page.visit("#/version-vector?scheme=dotted");
    page.wait_text("[data-test=what-if]", "Merging keeps every movement");
}
