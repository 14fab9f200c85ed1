//! Tests the page of a challenge: the editor, drafts, **Test it**, window sizes and the keyboard.

use crate::kept_work::{answer_own, fill};
use e2e::{ColorScheme, Key, Page};
use serde_json::json;

const OPEN: &str = "#/write?challenge=charge-once";
const STARTER: &str =
    include_str!("../../../../crates/challenges/src/texts/starters/charge-once.js");
const REFERENCE: &str =
    include_str!("../../../../crates/challenges/tests/solutions/charge-once/reference.js");
const FORGETFUL: &str =
    include_str!("../../../../crates/challenges/tests/solutions/charge-once/wrong-1.js");
/// The failing link of `FORGETFUL`, and then the lines of its verdict. A native test checks them.
const NATIVE: &str = include_str!("../../../../crates/challenges/tests/browser_verdict.txt");

const TEST: &str = "[data-test=test]";
const VERDICT: &str = ".write-side [data-test=verdict]";
const FEED: &str = "[data-test=feed]";
const NOTES: &str = "[data-test=notes]";
const NEXT: &str = "[data-test=next-challenge]";
/// JavaScript for the editor's shadow root.
const EDITOR: &str = "document.querySelector('[data-test=editor]')?.shadowRoot";

fn open(link: &str) -> Page {
    let page = Page::open(link);
    wait_code(&page, "on(");
    page
}

/// Waits until an element of the editor contains `text`.
fn wait_in_editor(page: &Page, css: &str, text: &str) {
    let all = format!("[...{EDITOR}?.querySelectorAll('{css}') ?? []]");
    page.wait_until(text, &format!("{all}.some(it => it.textContent.includes({}))", json!(text)));
}

/// Returns the code in the editor, once it is there.
pub fn code(page: &Page) -> String {
    wait_code(page, "");
    let code = page.exec(&format!("return {EDITOR}.querySelector('.cm-content').textContent"));
    code.as_str().expect("text").to_string()
}

pub fn wait_code(page: &Page, text: &str) {
    wait_in_editor(page, ".cm-content", text);
}

/// Waits until a note contains `text`, both under its line and in the list for screen readers.
fn wait_note(page: &Page, text: &str) {
    page.wait_until(text, &format!("{EDITOR}.querySelector('.cm-note [data-text*=\"{text}\"]')"));
    assert!(page.prop(NOTES, "textContent").is_some_and(|notes| notes.contains(text)));
    assert_eq!(page.exec(&format!("return {EDITOR}.querySelector('.cm-note').textContent")), "");
}

fn focus_editor(page: &Page) {
    page.exec(&format!("{EDITOR}.querySelector('.cm-content').focus()"));
}

/// Replaces the text of the focused editor, as a paste does.
fn paste(page: &Page, source: &str) {
    page.press_with(Key::Control, 'a');
    page.exec(&format!(
        "const clipboardData = new DataTransfer();
         clipboardData.setData('text/plain', {});
         const event = Object.defineProperty(new Event('paste', {{ bubbles: true }}),
           'clipboardData', {{ value: clipboardData }});
         {EDITOR}.querySelector('.cm-content').dispatchEvent(event);",
        json!(source)
    ));
}

pub fn write(page: &Page, source: &str) {
    focus_editor(page);
    paste(page, source);
    wait_code(page, source.lines().next().unwrap_or_default());
}

fn wait_verdict(page: &Page, text: &str) {
    page.wait_text(VERDICT, text);
    page.wait_gone("[data-test=testing]");
}

#[test]
fn a_wrong_solution_gets_the_same_verdict_and_link_as_natively() {
    let (link, verdict) = NATIVE.split_once('\n').expect("a link and a verdict");
    let page = open(OPEN);
    write(&page, FORGETFUL);
    page.click(TEST);
    wait_verdict(&page, "Failed in run");
    let shown = "location.hash.replace(/&at=[^&]*/, '')";
    page.wait_until(link, &format!("{shown} == {}", json!(link)));
    let shown = page.prop(VERDICT, "textContent").unwrap_or_default();
    for line in verdict.lines() {
        assert!(shown.contains(line), "{line:?} is not in {shown:?}");
    }
    page.assert_no_console_errors();
}

#[test]
fn a_failure_marks_its_line_and_passes_after_a_fix() {
    let page = open(OPEN);
    page.click(TEST);
    wait_verdict(&page, "Failed in run");
    wait_in_editor(&page, ".cm-line.cm-effect", "reply(msg");
    page.reload();
    page.wait_text(VERDICT, "This case fails");
    wait_code(&page, "on(");
    write(&page, REFERENCE);
    page.wait_text(VERDICT, "Failed before your edit");
    wait_in_editor(&page, ".cm-line.cm-edited", "disk.receipts");
    assert_eq!(page.count(".write .button.primary:not(.share *)"), 1);
    page.click("[data-test=run-case]");
    page.wait_text(VERDICT, "No guarantee broke");
    page.assert_no_console_errors();
}

#[test]
fn a_replay_rests_at_the_repeated_payment_and_marks_its_charge() {
    let page = open(OPEN);
    page.click(TEST);
    wait_verdict(&page, "took effect again");
    wait_in_editor(&page, ".cm-line.cm-warning", "disk.total += msg.amount");
    page.click("[data-test=play-again]");
    page.wait_text("[data-test=run-status]", "handled the same pay again");
    page.wait_text("[data-test=run-status]", "Paused at");
    page.assert_no_console_errors();
}

#[test]
fn errors_appear_at_their_line_as_text() {
    let page = open(OPEN);
    write(&page, "// Throws.\non(\"pay\", (msg) => {\n  throw new Error(\"<b>bold</b>\");\n});");
    page.click("[data-test=press-pay]");
    page.wait_text("[data-test=run-status]", "paused");
    page.click("[data-test=step-on]");
    wait_in_editor(&page, ".cm-line.cm-error", "throw");
    wait_note(&page, "<b>bold</b>");
    page.wait_text(VERDICT, "Error in the code");
    write(&page, "// Loops.\non(\"pay\", (msg) => {\n  for (;;) {}\n});");
    page.click(TEST);
    wait_verdict(&page, "steps");
    page.assert_no_console_errors();
}

#[test]
fn a_slip_shows_in_the_verdict_the_list_and_the_editor() {
    let page = open(OPEN);
    write(&page, "// Slips.\non(\"pay\", (msg) => {\n  log(\"<i>\", msg.amout + 1);\n});");
    page.click(TEST);
    wait_verdict(&page, "no field amout");
    wait_in_editor(&page, ".cm-line.cm-warning", "msg.amout");
    page.click(".write-side [data-test=go-to-step]");
    page.wait_text("[data-test=feed] [aria-current]", "and changed nothing");
    page.wait_text(FEED, "<i> NaN");
    page.click("[data-test=fold]");
    page.wait_gone(".write-side [data-test=warnings]");
    page.assert_no_console_errors();
}

#[test]
fn the_code_that_passed_is_restored_and_an_edit_is_shared() {
    let page = Page::open("#/glossary");
    let attempt = json!({ "challenge": "charge-once", "draft": STARTER, "passing": REFERENCE });
    let progress = json!({ "version": 1, "challenges": [attempt] }).to_string();
    page.exec(&format!(
        "localStorage.setItem('patternscope-progress', {}); location.hash = '{OPEN}';",
        json!(progress)
    ));
    answer_own(&page);
    wait_code(&page, "on(");
    page.click(TEST);
    wait_verdict(&page, "Restore the code that passed");
    page.click("[data-test=code-menu]");
    page.click("[data-test=restore-passed]");
    wait_code(&page, "disk.receipts");
    page.click("[data-test=share]");
    page.wait_text("[data-test=share-remark]", "with your edits");
    let link = page.prop("[data-test=shared-link]", "value").unwrap_or_default();
    drop(page);
    let shared = open(&link[link.find('#').expect("a link")..]);
    wait_code(&shared, "disk.receipts");
}

#[test]
fn a_syntax_error_appears_while_typing_and_goes_when_it_is_fixed() {
    let page = open(OPEN);
    write(&page, "// Broken.\ndisk = { total: };");
    wait_in_editor(&page, ".cm-line.cm-error", "total");
    wait_note(&page, "SyntaxError");
    write(&page, "// Fixed.\ndisk = { total: 0 };");
    page.wait_until("no error", &format!("!{EDITOR}.querySelector('.cm-error')"));
    page.assert_no_console_errors();
}

#[test]
fn a_scene_waits_neither_for_a_frame_nor_for_the_editor() {
    const SCENE: &str = "document.querySelector('.free .scene [data-key]')";
    let page = Page::open("#/glossary");
    page.reduce_motion();
    // A size observer reports only when the browser finds the time for a frame.
    page.exec(&format!(
        "ResizeObserver.prototype.observe = () => {{}};
         const attach = Element.prototype.attachShadow;
         Element.prototype.attachShadow = function (options) {{
           window.hadScene = !!{SCENE};
           return attach.call(this, options);
         }};
         patternscope.importEditor().then(() => (location.hash = '#/write?challenge=election'));"
    ));
    wait_code(&page, "on(");
    assert_eq!(page.exec("return hadScene"), true);
    assert_eq!(page.count("[data-test=traffic]"), 0, "this challenge has no clients");
    page.exec("location.hash = '#/quorum?live=on'");
    page.wait_for("[data-test=traffic]");
    page.wait_until("the scene of free play", SCENE);
}

#[test]
fn the_worksheet_builder_offers_every_challenge() {
    let page = Page::open("#/worksheet");
    answer_own(&page);
    page.type_keys("[data-test=pattern]", "Write");
    page.wait_count("[data-test=add-challenge]", 12);
    page.click_text("Quorum register");
    page.wait_text("[data-item]", "Challenge");
    page.wait_for("[data-item] a[href*='challenge=register']");
}

#[test]
fn a_draft_survives_a_reload_a_shared_link_and_another_tab() {
    let page = open(OPEN);
    answer_own(&page);
    write(&page, &format!("// Mine.\n{STARTER}"));
    page.reload();
    wait_code(&page, "// Mine.");

    page.exec(&format!("location.hash = {}", json!(NATIVE.lines().next())));
    wait_code(&page, FORGETFUL.lines().next().unwrap_or_default());
    page.click("[data-test=my-draft]");
    wait_code(&page, "// Mine.");
    page.back();
    page.click("[data-test=edit-copy]");
    page.wait_gone("[data-test=foreign]");
    page.click("[data-test=code-menu]");
    page.click("[data-test=restore]");
    wait_code(&page, "// Mine.");

    // A frame of the same origin shares the storage, as another tab does.
    page.exec(
        "const other = document.body.appendChild(document.createElement('iframe')).contentWindow;
         const key = 'patternscope-work-code-charge-once';
         other.localStorage.setItem(key, localStorage.getItem(key).replace('Mine', 'Other tab'));",
    );
    wait_code(&page, "// Other tab.");
}

#[test]
fn a_passed_challenge_says_so_after_a_reload() {
    let page = open(OPEN);
    write(&page, REFERENCE);
    page.click(TEST);
    wait_verdict(&page, "Passed 1,000 runs");
    page.reload();
    page.wait_text("[data-test=passed-before]", "Passed");
    page.wait_text(".write-go", "Passed with this code");
    write(&page, STARTER);
    page.wait_gone(".write-go .write-passed");
}

#[test]
fn only_webkit_is_warned_that_it_deletes_drafts() {
    const WARNING: &str = "[data-test=eviction]";
    let page = open(OPEN);
    answer_own(&page);
    write(&page, "// Mine");
    assert_eq!(page.count(WARNING), 0);
    drop(page);
    let page = Page::open("#/quorum");
    page.exec(&format!(
        "Object.defineProperty(navigator, 'vendor', {{ value: 'Apple Computer, Inc.' }});
         localStorage.setItem('patternscope-computer', 'own');
         location.hash = '{OPEN}';"
    ));
    wait_code(&page, "on(");
    page.wait_for(WARNING);
    page.click("[data-test=eviction-close]");
    page.wait_gone(WARNING);
}

#[test]
fn a_draft_survives_a_full_storage() {
    let page = open(OPEN);
    answer_own(&page);
    fill(&page, "localStorage");
    write(&page, &format!("// Unsaved.\n{STARTER}"));
    page.wait_for("[data-test=unsaved]");
    page.reload();
    wait_code(&page, "// Unsaved.");
    page.exec("localStorage.removeItem('f')");
    write(&page, &format!("// Saved.\n{STARTER}"));
    page.wait_gone("[data-test=unsaved]");
}

fn tab_to(page: &Page, css: &str) {
    let is_there = format!("return document.activeElement.matches('{css}')");
    for _ in 0..60 {
        page.press(Key::Tab);
        assert_focus_is_kept(page);
        if page.exec(&is_there) == true {
            return;
        }
    }
    panic!("Tab does not reach {css}");
}

fn assert_focus_is_kept(page: &Page) {
    assert_eq!(page.exec("return document.activeElement == document.body"), false);
}

#[test]
fn a_challenge_is_completed_with_the_keyboard_alone() {
    let page = open(OPEN);
    page.wait_until("the focus on the task", "document.activeElement.matches('.write-task h2')");
    let name = "document.querySelector('.scene .node title')?.textContent";
    page.wait_until("a server's state", &format!("{name}.startsWith('Server A is running. Disk')"));
    tab_to(&page, "[data-test=editor]");
    page.wait_text("[data-test=editor-exit]", "Esc, then Tab");
    tab_to(&page, TEST);
    assert_eq!(page.count("[data-test=run]"), 0, "passing through the editor changes no code");
    focus_editor(&page);
    page.press_with(Key::Control, Key::Enter);
    wait_verdict(&page, "Failed in run");
    assert_focus_is_kept(&page);
    paste(&page, REFERENCE);
    page.press(Key::Escape);
    tab_to(&page, "[data-test=run-case]");
    page.press(Key::Enter);
    page.wait_until("the focus on Test it", &format!("document.activeElement.matches('{TEST}')"));
    page.press(Key::Enter);
    wait_verdict(&page, "Passed 1,000 runs");
    assert!(page.link().contains("&code="), "the address is the hand-in");
    page.wait_text("[data-test=explanation]", "Why it works");
    page.wait_until("the saved pass", "JSON.stringify(sessionStorage).includes('passing')");
    assert_eq!(page.axe(), [""; 0]);
    page.wait_until("the focus on Next", &format!("document.activeElement.matches('{NEXT}')"));
    page.press(Key::Enter);
    page.wait_text("h1", "Ship once");
    assert_focus_is_kept(&page);
    page.assert_no_console_errors();
}

fn assert_in_view(page: &Page, css: &str, size: (u32, u32)) {
    let is_in_view = format!(
        "(it => {{
           const {{ left, top, right, bottom }} = it.getBoundingClientRect();
           const points = [[left + 6, top + 6], [right - 6, bottom - 6]];
           return points.every(point => it.contains(document.elementFromPoint(...point)));
         }})(document.querySelector('{css}'))"
    );
    page.wait_until(&format!("{css} in view at {size:?}"), &is_in_view);
}

#[test]
fn the_task_and_the_next_button_are_in_view_at_every_size() {
    let page = open("#/write?challenge=register");
    let sizes =
        [(750, 340), (720, 395), (820, 1100), (1024, 768), (390, 750), (360, 640), (1366, 650)];
    for size in sizes {
        page.set_viewport(size.0, size.1);
        let show = |tab: &str| {
            page.exec(&format!("document.querySelector('[data-test=write-tabs-{tab}]').click()"));
        };
        show("task");
        assert_in_view(&page, "[data-test=task]", size);
        assert_in_view(&page, TEST, size);
        show("run");
        for css in ["[data-test=press-write]", "[data-test=step-on]", TEST] {
            assert_in_view(&page, css, size);
        }
        page.wait_until(
            &format!("a scene that fills the stage at {size:?}"),
            "(() => {
               const stage = document.querySelector('[data-test=stage]').getBoundingClientRect();
               const boxes = [...document.querySelectorAll('.scene [data-key]')]
                 .map(it => it.getBoundingClientRect()).filter(it => it.width > 0);
               const span = (from, to) =>
                 Math.max(...boxes.map(it => it[to])) - Math.min(...boxes.map(it => it[from]));
               return Math.max(span('left', 'right') / stage.width,
                 span('top', 'bottom') / stage.height) >= 0.85;
             })()",
        );
        page.wait_until(
            &format!("labels of 12 px at {size:?}"),
            "[...document.querySelectorAll('.scene text')].every(it => 12 <=
               parseFloat(getComputedStyle(it).fontSize) * it.ownerSVGElement.getScreenCTM().a)",
        );
        show("code");
        assert_in_view(&page, "[data-test=editor]", size);
    }
    // The editor of a tablet grows, and fits above a keyboard.
    page.set_viewport(820, 1100);
    page.click("[data-test=show-run]");
    focus_editor(&page);
    page.exec(
        "Object.defineProperty(visualViewport, 'height', { value: 700, configurable: true });
         visualViewport.dispatchEvent(new Event('resize'));",
    );
    let edge = |css: &str| format!("document.querySelector('{css}').getBoundingClientRect()");
    let (editor, test) = (edge(".write-code"), edge(TEST));
    page.wait_until("a high editor", &format!("{editor}.height > 500 && {test}.bottom <= 700"));
    page.exec("delete visualViewport.height");
    page.click(TEST);
    wait_verdict(&page, "Broken guarantee");
    for size in [(750, 340), (720, 790)] {
        page.set_viewport(size.0, size.1);
        page.exec("document.querySelector('[data-test=write-tabs-result]').click()");
        assert_in_view(&page, ".write-side [data-test=guarantee]", size);
        assert_in_view(&page, FEED, size);
    }
    page.click("[data-test=write-tabs-run]");
    page.wait_until(
        "marks that do not overlap",
        "(all => all.length > 0 &&
           all.every((x, at) => all.slice(0, at).every(other => Math.abs(x - other) >= 20))
         )([...document.querySelectorAll('.live-marks i')].map(it => it.offsetLeft))",
    );
}

#[test]
fn the_bars_fold_when_a_keyboard_shrinks_the_window() {
    let page = open(OPEN);
    page.set_viewport(844, 390);
    page.click("[data-test=write-tabs-code]");
    focus_editor(&page);
    page.set_viewport(844, 190);
    page.wait_for("[data-keyboard]");
    assert!(page.rect("[data-test=editor]").3 > 180.0);
    page.set_viewport(844, 390);
    page.wait_gone("[data-keyboard]");
}

#[test]
fn a_challenge_passes_axe_in_both_themes() {
    let page = open(OPEN);
    assert_eq!(page.axe(), [""; 0]);
    page.click(TEST);
    wait_verdict(&page, "Failed in run");
    page.click("[data-test=hint]");
    page.wait_text("[data-test=drawer]", "Hint 1 of 3");
    assert_eq!(page.axe(), [""; 0]);
    page.set_color_scheme(ColorScheme::Dark);
    assert_eq!(page.axe_colors(), [""; 0]);
    page.set_viewport(390, 750);
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn the_ladder_says_what_to_install_for_a_file_that_the_build_lacks() {
    for (file, tool) in [("code-engine", "pip"), ("code-editor", "npm")] {
        let page = Page::open("#/exercises");
        page.wait_for("[data-test=all-exercises]");
        page.exec(&format!("document.querySelector('meta[name={file}]').remove()"));
        page.click("[data-test=to-challenges] a");
        page.wait_text(&format!("[data-test=no-{file}]"), tool);
        assert_eq!(page.count(".ladder .notice"), 1);
    }
}

#[test]
fn the_ladder_and_a_challenge_say_that_the_engine_is_still_being_built() {
    let page = Page::open("#/exercises");
    page.wait_for("[data-test=all-exercises]");
    page.exec(
        "document.querySelector('meta[name=code-engine]').name = 'code-pending';
         delete patternscope.codeEngine",
    );
    page.click("[data-test=to-challenges] a");
    page.wait_for(".ladder [data-test=code-pending]");
    assert_eq!(page.count(".ladder .notice"), 1);
    page.click("[data-test=open-challenge]");
    page.wait_gone(".ladder");
    page.wait_for("[data-test=code-pending]");
    page.wait_for(".write-run [data-test=run-pending]");
    assert!(!page.text("body").contains("not loaded"));
    assert_eq!(page.count("[data-test=no-engine]"), 0);
}
