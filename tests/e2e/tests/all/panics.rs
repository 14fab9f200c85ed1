//! Tests input that refers to a run that is gone, and the ways out of a panic or a trap.

use crate::kept_work::answer_own;
use e2e::Page;
use serde_json::json;

const BREAKDOWN: &str = "[data-test=breakdown]";

/// Opens chapter 1, and clicks Clinic F as soon as it fades. Returns whether a pointer could hit it
/// then, and its attributes for the keyboard and for a screen reader.
const CLICK_FADING_CLINIC: &str = "return new Promise((done) => {
    const clinic = document.querySelector('[data-test=stage] [data-key=clinic-F]');
    const observer = new MutationObserver(() => {
        if (!clinic.hasAttribute('opacity')) return;
        observer.disconnect();
        const { x, y, width, height } = clinic.getBoundingClientRect();
        const isHit = clinic.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        clinic.dispatchEvent(new MouseEvent('click', { bubbles: true }));
        done([isHit, clinic.getAttribute('tabindex'), clinic.getAttribute('aria-hidden')]);
    });
    observer.observe(clinic, { attributes: true });
    location.hash = '#/quorum?r=1&w=1&read_repair=off&seed=2';
})";

/// Makes the browser reject the next `data-test` attribute, at which Yew panics.
const REJECT_ATTRIBUTE: &str = "const set = Element.prototype.setAttribute;
    Element.prototype.setAttribute = function (name, value) {
        if (name != 'data-test') return set.call(this, name, value);
        Element.prototype.setAttribute = set;
        throw new Error('rejected by the test');
    }";

/// Defines `trap`, a WebAssembly function whose only instruction is `unreachable`.
const TRAP: &str = "const bytes = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 3, 2, 1, 0,
        7, 5, 1, 1, 102, 0, 0, 10, 5, 1, 3, 0, 0, 11];
    const module = new WebAssembly.Module(new Uint8Array(bytes));
    const trap = new WebAssembly.Instance(module).exports.f;";

/// Traps at the engine's next use of the clock, which `button` leads to.
fn trap_after_click(page: &Page, button: &str) {
    page.wait_for(button);
    page.exec(&format!(
        "{TRAP} const now = Date.now;
        Date.now = () => {{
            if (!new Error().stack.includes('wasm-function')) return now();
            Date.now = now;
            trap();
        }};
        document.querySelector('{button}').click()"
    ));
    page.wait_for(BREAKDOWN);
}

fn broken_page() -> Page {
    let page = Page::open("#/quorum?at=4");
    page.wait_event(4);
    page.exec(&format!("{REJECT_ATTRIBUTE}; document.querySelector('[data-test=share]').click()"));
    page.wait_for(BREAKDOWN);
    page
}

#[test]
fn a_fading_clinic_takes_no_input() {
    let page = Page::open_animated("#/quorum?n=6&note=chapter.2");
    page.wait_count("[data-test=stage] .node", 6);
    assert_eq!(page.exec(CLICK_FADING_CLINIC), json!([false, null, "true"]));
    page.wait_gone("[data-test=stage] [data-key=clinic-F]");
    assert_eq!(page.count(".picked, .breakdown"), 0);
    page.click("[data-test=beat-next]");
    page.wait_count("[data-test=stage] .node", 5);
    page.assert_no_console_errors();
}

#[test]
fn a_line_across_the_stage_goes_with_its_run() {
    let page = Page::open("#/quorum");
    page.wait_count("[data-test=stage] .node", 5);
    let (x, y, width, height) = page.rect("[data-test=stage]");
    page.drag_from_to((x + width * 0.425, y + 12.0), (x + width * 0.425, y + height - 14.0));
    page.wait_for("[data-test=knife]");
    page.exec("document.querySelector('[data-test=key-n-1]').click()");
    page.wait_count("[data-test=stage] .node", 4);
    page.wait_gone("[data-test=knife]");
    assert_eq!(page.count(BREAKDOWN), 0);
    page.assert_no_console_errors();
}

#[test]
fn reload_after_a_panic_opens_the_same_moment() {
    let page = broken_page();
    page.click_text("Reload");
    page.wait_gone(BREAKDOWN);
    page.wait_event(4);
    page.click("[data-test=key-n-1]");
    page.wait_count("[data-test=stage] .node", 4);
}

#[test]
fn the_home_page_is_a_way_out_of_a_panic() {
    let page = broken_page();
    page.click_text("Go to the home page");
    page.wait_gone(BREAKDOWN);
    page.wait_for("[data-test=entry-quorum]");
    assert_eq!(page.link(), "#/");
}

#[test]
fn a_trap_shows_the_dialog() {
    let page = Page::open("#/quorum?at=4");
    page.wait_event(4);
    trap_after_click(&page, "[data-test=key-n-1]");
    page.wait_until(
        "the cause",
        "document.querySelector('.breakdown textarea').value.includes('unreachable')",
    );
}

#[test]
fn saved_marking_does_not_break_the_page_again_and_is_kept() {
    const GRADE: &str = "[data-test=mark]";
    let page = Page::open("#/mark-hand-ins");
    answer_own(&page);
    page.type_keys("[data-test=mark-exercise]", "quorum?exercise=stale-read");
    page.type_keys("[data-test=mark-list]", "quorum?exercise=stale-read&do=40ms.read.B");
    trap_after_click(&page, GRADE);
    page.click_text("Reload");
    page.wait_text("[data-test=marks]", "grading has not started again");
    page.click(GRADE);
    page.wait_for("[data-test=marks] table");
}

#[test]
fn a_page_that_breaks_twice_opens_without_saved_work_and_keeps_it() {
    let page = Page::open("#/worksheet");
    answer_own(&page);
    page.click("[data-test=add-text]");
    for way_out in ["Reload", "Open without saved work"] {
        page.wait_count("[data-item]", 1);
        page.exec("breakdown.show('a panic')");
        page.click_text(way_out);
        page.wait_gone(BREAKDOWN);
    }
    answer_own(&page);
    page.wait_for("[data-test=add-text]");
    assert_eq!(page.count("[data-item]"), 0);
    page.exec("location.reload()");
    page.wait_count("[data-item]", 1);
}
