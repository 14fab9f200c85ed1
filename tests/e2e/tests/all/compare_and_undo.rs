//! Tests comparing a setting's values under the same seed, running many seeds without the story,
//! and undo. Also tests the query plan's result rows.

use e2e::{Key, Page};

use crate::panels;

/// Opens the page at desktop size.
fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.wait_for("[data-test=stage] .node");
    page
}

/// Returns the cells of the comparison's row with this label.
fn table_row(page: &Page, label: &str) -> Vec<String> {
    let script = format!(
        "const rows = [...document.querySelectorAll('[data-test=variants-table] tr')];
         const row = rows.find((row) => row.cells[0].firstChild?.textContent == {label:?});
         return [...row?.cells ?? []].slice(1).map((cell) => cell.textContent)"
    );
    let cells = page.exec(&script);
    let text = |cell: &serde_json::Value| cell.as_str().unwrap_or_default().to_owned();
    cells.as_array().into_iter().flatten().map(text).collect()
}

fn wait_for_comparison(page: &Page) {
    page.wait_for("[data-test=variants-table][aria-busy=false] [data-test=variants-same]");
}

#[test]
fn the_values_of_a_setting_are_compared_and_one_is_opened() {
    let page = open("#/quorum?at=26");
    panels::chart(&page, "each");
    wait_for_comparison(&page);
    page.wait_count("[data-test=variant]", 5);
    let first = table_row(&page, "Write latency, ms");
    assert_eq!(first.len(), 5);
    page.wait_text("[data-test=variant].here", "this run");
    let constant = page.text("[data-test=variants-same]");
    assert!(constant.ends_with("rows that do not differ"), "{constant}");
    // With R = 3 of 5, these are the values at which the quorums need not overlap.
    page.wait_text("[data-test=variants-verdict].notice", "set to 1 or 2");
    page.wait_text("[data-test=variants-verdict]", "This is one run.");
    page.click("[data-test=variants-same]");
    assert!(!page.text("[data-test=variants-table]").contains("lasts, ms"));
    let same = table_row(&page, "Reads answered");
    assert_eq!(same.len(), 1, "{constant}: one cell for all");
    assert_eq!(page.axe(), [""; 0]);
    // The value in a column matches the value that the column's own run reports.
    page.click("[data-test=variant]:nth-child(5) a");
    page.wait_until("the address", "location.hash.startsWith('#/quorum?w=4')");
    page.wait_text("[data-test=variant].here", "4");
    wait_for_comparison(&page);
    assert_eq!(table_row(&page, "Write latency, ms"), first, "the same runs");
    panels::open(&page, "state");
    page.press(Key::End);
    page.click("[data-test=costs] > summary");
    let rounded: f64 = first[3].parse().expect("a figure");
    let exact = page.exec(
        "const rows = [...document.querySelectorAll('[data-test=costs] tr')];
         const row = rows.find((row) => row.cells[0].textContent == 'Write latency, ms');
         return Number(row.cells[1].textContent)",
    );
    assert!((exact.as_f64().expect("a figure") / rounded - 1.0).abs() < 0.005, "{exact} {rounded}");
    panels::open(&page, "measure");
    crate::undo(&page);
    page.wait_until("the way back", "!location.hash.includes('w=')");
    page.wait_text("[data-test=variant].here", "3");
    page.assert_no_console_errors();
}

#[test]
fn the_comparison_follows_the_experiment_and_the_choice() {
    let page = open("#/quorum?at=26");
    panels::chart(&page, "each");
    page.wait_for("[data-test=variants-param]");
    page.exec(
        "const select = document.querySelector('[data-test=variants-param]');
         select.value = 'n'; select.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    wait_for_comparison(&page);
    page.wait_count("[data-test=variant]", 9);
    page.wait_text("[data-test=figure-notes]", "R read quorum is 2");
    let before = table_row(&page, "messages sent");
    page.exec("location.hash = '#/quorum?at=26&do=1ms.crash.A'");
    page.wait_until(
        "other figures",
        &format!(
            "![...document.querySelectorAll('[data-test=variants-table] tr')].some((row) =>
                row.cells[0].textContent == 'messages sent'
                && row.cells[1].textContent == {:?} && row.cells[5].textContent == {:?})",
            before[0], before[4]
        ),
    );
    panels::chart(&page, "seeds");
    page.wait_gone("[data-test=variants-table]");
    panels::chart(&page, "each");
    page.wait_count("[data-test=variant]", 9); // the chosen setting is kept
    page.assert_no_console_errors();
}

/// All values of a parameter are visible at once, on a phone and on a laptop.
#[test]
fn nothing_of_the_comparison_is_cut_off() {
    let page = Page::open_sized("#/quorum?at=26", 390, 844);
    panels::chart(&page, "each");
    wait_for_comparison(&page);
    let fits = "const box = document.querySelector('[data-test=variants-table]');
        return [document.documentElement.scrollWidth <= innerWidth,
            box.scrollWidth <= box.clientWidth]";
    assert_eq!(page.exec(fits), serde_json::json!([true, true]));
    page.set_viewport(1440, 900);
    assert_eq!(page.exec(fits), serde_json::json!([true, true]));
}

#[test]
fn an_open_question_is_not_answered_by_the_comparison() {
    let page = open("#/quorum?at=12");
    panels::chart(&page, "each");
    page.wait_text("[data-test=variants]", "when the open question is answered");
    assert_eq!(page.count("[data-test=variants-table]"), 0);
    page.click("[data-test=option]");
    page.wait_for("[data-test=variants-table]");
}

#[test]
fn many_runs_are_measured_without_the_story_and_say_so() {
    let page = open("#/quorum?do=12ms.crash.B");
    panels::chart(&page, "seeds");
    page.click("[data-test=many-run]");
    page.wait_text("[data-test=figure-notes]", "with the events of this run");
    page.exec(
        "const select = document.querySelector('[data-test=many-under]');
         select.value = 'bare'; select.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    page.wait_gone("[data-test=figure-notes]");
    page.click("[data-test=many-run]");
    page.wait_text("[data-test=figure-notes]", "without the story");
    page.wait_text("[data-test=many-table]", "±");
    let link = page.attr("[data-test=many-run-link]", "href");
    assert_eq!(link.as_deref(), Some("#/quorum?workload=probe"));
    page.visit("#/quorum?workload=probe");
    panels::chart(&page, "seeds");
    page.wait_for("[data-test=many-run]");
    assert_eq!(page.count("[data-test=many-under]"), 0, "it is without the story already");
}

/// Waits until Undo and Redo are enabled or disabled as given.
#[track_caller]
fn wait_undo_redo(page: &Page, (undo, redo): (bool, bool)) {
    for (name, is_enabled) in [("settings-undo", undo), ("redo", redo)] {
        let state = if is_enabled { ":not([aria-disabled])" } else { "[aria-disabled]" };
        page.wait_count(&format!("[data-test={name}]{state}"), 1);
    }
}

#[test]
fn changes_to_a_run_can_be_undone_and_redone() {
    let page = Page::open("#/");
    page.click("[data-test=entry-quorum]");
    page.wait_for("[data-test=stage] .node");
    let start = page.link();
    panels::unfold(&page, "faults");
    wait_undo_redo(&page, (false, false)); // this pattern has no earlier change to undo
    panels::add(&page, "crash");
    page.wait_until("a crash", "location.hash.includes('crash.A')");
    wait_undo_redo(&page, (true, false));
    page.click("[data-test=faults] > summary"); // folding it brings Redo into view
    page.exec("location.hash = '#/quorum?r=5&w=5&workload=probe&latency=exponential'");
    page.wait_for("[data-test=what-if]");
    wait_undo_redo(&page, (false, false)); // an experiment has its own steps
    page.back();
    page.wait_until("the story", "location.hash.includes('crash.A')");
    let other = "#/quorum?seed=77&note=chapter.2";
    page.exec(&format!("location.hash = {other:?}"));
    page.wait_gone("[data-test=stage] .node.down");
    wait_undo_redo(&page, (true, false)); // following a link counts as a change
    page.click("[data-test=undo]");
    page.wait_until("the crash again", "location.hash.includes('crash.A')");
    wait_undo_redo(&page, (true, true));
    page.press_with(Key::Control, 'z');
    page.wait_until("the start", &format!("location.hash == {start:?}"));
    wait_undo_redo(&page, (false, true));
    page.press_with(Key::Control, 'z');
    page.click("[data-test=redo]");
    page.wait_until("the crash", "location.hash.includes('crash.A')");
    page.click("[data-test=redo]");
    page.wait_until("the other run", &format!("location.hash == {other:?}"));
    wait_undo_redo(&page, (true, false));
    page.reload();
    page.wait_for("[data-test=stage] .node");
    wait_undo_redo(&page, (true, false)); // the undo history survives a reload
    page.click("[data-test=brand]");
    page.wait_for("[data-test=catalog]");
    page.back();
    page.wait_for("[data-test=stage] .node");
    wait_undo_redo(&page, (true, false)); // visiting the home page is not a change
    page.assert_no_console_errors();
}

/// In a text field, undo applies to the field. An embedded frame does not touch its host's history.
#[test]
fn fields_and_frames_keep_their_own_history() {
    let page = open("#/quorum");
    panels::unfold(&page, "faults");
    panels::add(&page, "crash");
    page.wait_until("a crash", "location.hash.includes('crash.A')");
    panels::unfold(&page, "network");
    page.click("[data-test=network] input.text");
    page.press_with(Key::Control, 'z');
    page.press(Key::Escape);
    assert!(page.link().contains("crash.A"));
    page.visit("#/quorum?embed=1");
    page.wait_for("[data-test=stage] .node");
    assert_eq!(page.count("[data-test=undo]"), 0);
}

#[test]
fn the_query_plan_shows_its_result_rows() {
    let page = open("#/federated-query");
    panels::open(&page, "algorithm");
    page.click("[data-test=plan]");
    page.wait_for("[data-test=tree]");
    assert_eq!(page.count("[data-test=tree-result]"), 0, "nothing is asked yet");
    page.visit("#/federated-query?at=34");
    panels::open(&page, "algorithm");
    page.click("[data-test=plan]");
    page.click("[data-test=tree-result]");
    page.wait_text("[data-test=detail] thead", "symbol");
    page.wait_count("[data-test=detail] tbody tr", 7);
    page.click("[data-test=tree-result]");
    page.wait_gone("[data-test=detail]");
    page.assert_no_console_errors();
}
