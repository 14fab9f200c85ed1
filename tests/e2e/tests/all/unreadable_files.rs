//! Tests that each file chooser reports a file that the browser cannot read, such as a folder.

use crate::kept_work::answer_own;
use e2e::Page;

/// Chooses `gone.txt`, which fails to load. An input that accepts several files also gets
/// `other.txt`, which loads.
fn choose_unreadable(page: &Page, input: &str) {
    page.wait_until("the input", &format!("!!document.querySelector('[data-test={input}]')"));
    page.exec(&format!(
        "const read = Blob.prototype.arrayBuffer;
        File.prototype.arrayBuffer = function () {{
            return this.name == 'gone.txt' ? Promise.reject(new DOMException()) : read.call(this);
        }};
        const input = document.querySelector('[data-test={input}]'), chosen = new DataTransfer();
        chosen.items.add(new File([''], 'gone.txt'));
        if (input.multiple) chosen.items.add(new File(['a\\n'], 'other.txt'));
        input.files = chosen.files;
        input.dispatchEvent(new Event('change', {{ bubbles: true }}));"
    ));
}

#[test]
fn the_grader_names_the_unreadable_file_and_keeps_the_others() {
    let page = Page::open("#/mark-hand-ins");
    answer_own(&page);
    choose_unreadable(&page, "mark-file");
    page.wait_text("[data-test=mark-attached]", "other.txt");
    page.wait_text("[data-test=mark-error]", "gone.txt");
}

#[test]
fn the_log_viewer_names_the_unreadable_file_and_opens_nothing() {
    let page = Page::open("#/your-log");
    choose_unreadable(&page, "log-file");
    page.wait_text("[data-test=log-news]", "gone.txt");
    assert_eq!(page.count("[data-test=log-size]"), 0);
}

#[test]
fn importing_progress_names_the_unreadable_file() {
    let page = Page::open("#/exercises");
    choose_unreadable(&page, "progress-file");
    page.wait_text("[data-test=progress-news]", "gone.txt");
}

#[test]
fn the_worksheet_builder_names_the_unreadable_file() {
    let page = Page::open("#/worksheet");
    answer_own(&page);
    choose_unreadable(&page, "sheet-file");
    page.wait_text("[data-test=open-error]", "gone.txt");
}
