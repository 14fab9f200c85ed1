//! Tests that each file chooser decodes its file, and names an encoding that is not Unicode.

use crate::kept_work::answer_own;
use e2e::Page;

/// “Łukasz Żak” in Windows-1250.
const POLISH: &[u8] = b"\xa3ukasz \xafak";

fn choose_bytes(page: &Page, input: &str, parts: &[&[u8]]) {
    page.wait_until("the input", &format!("!!document.querySelector('[data-test={input}]')"));
    page.exec(&format!(
        "const input = document.querySelector('[data-test={input}]'), chosen = new DataTransfer();
        chosen.items.add(new File([new Uint8Array({:?})], 'file.csv'));
        input.files = chosen.files;
        input.dispatchEvent(new Event('change', {{ bubbles: true }}));",
        parts.concat()
    ));
}

#[test]
fn the_grader_names_the_code_page_of_a_class_list() {
    let page = Page::open("#/mark-hand-ins");
    answer_own(&page);
    choose_bytes(&page, "mark-file", &[b"Name,Email\n", POLISH, b",lz@example.edu\n"]);
    page.wait_text("[data-test=file-note]", "windows-1250 in “file.csv”");
}

#[test]
fn the_worksheet_builder_names_the_code_page_of_a_file() {
    let page = Page::open("#/worksheet");
    answer_own(&page);
    choose_bytes(&page, "sheet-file", &[b"worksheet 1\ntitle ", POLISH, b"\nquestion Why?\n"]);
    page.wait_text("[data-test=builder]", "windows-1250 in “file.csv”");
}

#[test]
fn a_progress_file_may_start_with_a_byte_order_mark() {
    let page = Page::open("#/exercises");
    let progress = br#"{"version":1,"stories":[],"answers":[]}"#;
    choose_bytes(&page, "progress-file", &[b"\xef\xbb\xbf", progress]);
    page.wait_text("[data-test=progress-news]", "was added to your progress");
}
