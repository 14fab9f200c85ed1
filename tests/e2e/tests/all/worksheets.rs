//! Tests building, answering, handing in and grading worksheets.

use crate::exercises::patternscope;
use crate::grading::{self, capture_downloads, paste, save};
use crate::kept_work::answer_own;
use e2e::{ColorScheme, Key, Page};
use serde_json::json;

pub const CUSTOM_EXERCISE: &str = "quorum?n=3&r=1&w=1&latency=constant&skip=all\
    &given=1ms.split.A.B,C~5ms.write.A.latex&goal=break.fresh&may=read.1&task=Read+stale+data";
const ESSAY: &str =
    "=Any two majorities of the same clinics share a clinic, and <b>that one</b> has the write.";

pub fn by_test_id(name: &str) -> String {
    format!("[data-test={name}]")
}

/// Returns the selector for `css` within the item with this number.
pub fn item(number: usize, css: &str) -> String {
    format!("[data-item='{number}'] {css}")
}

pub fn select(page: &Page, css: &str, value: &str) {
    page.wait_for(css);
    page.exec(&format!(
        "const field = document.querySelector({css:?});
        field.value = {value:?};
        field.dispatchEvent(new Event('change', {{ bubbles: true }}));"
    ));
}

/// Copies the page's link, and returns its fragment.
pub fn copy_link(page: &Page) -> String {
    page.click(&by_test_id("copy-link"));
    let url = page.prop(&by_test_id("link"), "value").expect("a link");
    url[url.find('#').expect("a fragment")..].to_string()
}

pub fn choose_file(page: &Page, input: &str, text: &str) {
    page.exec(&format!(
        "const input = document.querySelector('[data-test={input}]'), files = new DataTransfer();
        files.items.add(new File([{}], 'worksheet.txt'));
        input.files = files.files;
        input.dispatchEvent(new Event('change', {{ bubbles: true }}));",
        json!(text)
    ));
}

pub fn open_builder() -> Page {
    let page = Page::open("#/worksheet");
    answer_own(&page);
    page.wait_for(&by_test_id("title"));
    page
}

/// Builds a worksheet with a chapter, a per-student exercise, a custom exercise and two questions.
/// Returns the students' link and the lecturer's file.
fn build() -> (String, String) {
    let page = Page::open("#/exercises");
    page.click_text("Build a worksheet");
    answer_own(&page);
    page.type_keys(&by_test_id("title"), "Week <i>3</i>");
    select(&page, &by_test_id("pattern"), "quorum");
    page.click_text("Choose R and W while clinics are down");
    page.click_text("The problem");
    page.click(&item(2, &by_test_id("move-up")));
    paste(
        &page,
        "item-link",
        &format!("https://lab.example.edu/#/{CUSTOM_EXERCISE}&do=40ms.read.B"),
    );
    page.click(&by_test_id("add-link"));
    page.wait_for(&item(3, &by_test_id("item-title")));
    paste(&page, "item-title", "A stale read");
    select(&page, &item(3, &by_test_id("points")), "4");
    page.click(&by_test_id("add-choice"));
    page.type_keys(&item(4, &by_test_id("item-title")), "What is a majority of 5?");
    page.type_keys(&item(4, ".option-row:nth-of-type(1) .text"), "Two");
    page.type_keys(&item(4, ".option-row:nth-of-type(2) .text"), "Three");
    page.click(&item(4, ".option-row:nth-of-type(2) [type=radio]"));
    page.click(&by_test_id("add-text"));
    page.type_keys(&item(5, &by_test_id("item-title")), "Why is it enough?");
    page.type_keys(&by_test_id("model-answer"), "Overlap");
    page.reload();
    page.wait_text("#items", "5 items, 7 points");
    let link = copy_link(&page);
    capture_downloads(&page);
    let file = save(&page, "save-file");
    for secret in ["right", "Overlap", "read.B"] {
        assert!(!link.contains(secret), "{secret} is in {link}");
    }
    page.assert_no_console_errors();
    (link, file)
}

/// Opens the worksheet in a separate browser, and enters the student's ID and name.
fn start(link: &str, id: &str, name: &str) -> Page {
    let page = Page::open(link);
    page.wait_text("h1", "Week <i>3</i>");
    answer_own(&page);
    page.type_keys(&by_test_id("student-id"), &format!("{id}\n"));
    page.type_keys(&by_test_id("student-name"), name);
    page
}

/// Solves the open variant of `choose-quorum` by trying each W with the smallest safe R.
fn choose_quorum(page: &Page) {
    let (r, w) = (".may-set #param-r", ".may-set #param-w");
    let n: u32 = page.prop(r, "value").and_then(|it| it.parse().ok()).expect("R starts at N");
    for size in 2..n {
        for (field, name, value) in [(w, "w", size), (r, "r", n + 1 - size)] {
            select(page, field, &value.to_string());
            page.wait_until("the setting", &format!("location.hash.includes('{name}={value}')"));
        }
        if page.count(&by_test_id("solved")) > 0 {
            return page.wait_for(&by_test_id("recorded"));
        }
    }
    panic!("no quorum solves {}", page.link());
}

pub fn go(page: &Page, link: &str) {
    page.exec(&format!("location.hash = {}", json!(format!("#/{link}"))));
}

/// Opens the custom exercise with `interventions` by its address, and saves that run as the answer.
pub fn save_run(page: &Page, interventions: &str) {
    go(page, &format!("{CUSTOM_EXERCISE}&do={interventions}"));
    page.click(&by_test_id("save-run"));
}

/// Completes every item using the worksheet bar, and returns the contents of the hand-in file.
fn solve_honestly(link: &str) -> String {
    let page = start(link, "S1001", "Ada");
    page.click(&item(1, &by_test_id("open-item")));
    page.wait_text(&by_test_id("item-state"), "1 of 5");
    page.press(Key::End);
    page.wait_for(&by_test_id("recorded"));
    page.click(&by_test_id("next-item"));
    page.wait_text(&by_test_id("item-state"), "2 of 5");
    choose_quorum(&page);
    page.click(&by_test_id("next-item"));
    page.wait_text(&by_test_id("task"), "Read stale data");
    page.reload();
    page.wait_text(&by_test_id("item-state"), "3 of 5");
    assert_eq!(page.count(&by_test_id("recorded")), 0);
    save_run(&page, "40ms.read.A");
    page.wait_for(&by_test_id("attempted"));
    save_run(&page, "40ms.read.B");
    page.wait_for(&by_test_id("recorded"));
    page.click(&by_test_id("next-item"));
    page.wait_until("the next item in focus", "document.activeElement.dataset.item === '4'");
    page.click_text("Three");
    page.type_keys(&item(5, "textarea"), ESSAY);
    page.back();
    page.click(&by_test_id("to-worksheet"));
    page.reload();
    page.wait_text(&by_test_id("tally"), "5 of 5");
    capture_downloads(&page);
    let file = save(&page, "save-hand-in");
    assert!(file.trim().ends_with(&copy_link(&page)));
    page.assert_no_console_errors();
    file.trim().to_string()
}

/// Solves an easier goal than that of item 3, and writes that run into the hand-in.
fn forge_the_goal(link: &str) -> String {
    let forged =
        format!("{}&do=40ms.read.A", CUSTOM_EXERCISE.replace("break.fresh", "least.reads.1"));
    let page = start(link, "s1003", "Cy");
    page.click(&item(2, &by_test_id("open-item")));
    choose_quorum(&page);
    page.click(&by_test_id("next-item"));
    page.wait_text(&by_test_id("item-state"), "3 of 5");
    go(&page, &forged);
    page.wait_for(&by_test_id("solved"));
    page.wait_text(&by_test_id("item-state"), "will not be handed in");
    page.click(&by_test_id("to-worksheet"));
    page.click_text("Two");
    page.wait_text(&by_test_id("tally"), "2 of 5");
    let encoded = page.exec(&format!("return encodeURIComponent({})", json!(forged)));
    let answer = format!("&solution={}&chose", encoded.as_str().expect("text"));
    let hand_in = copy_link(&page).replace("&blank=1&chose", &answer);
    page.visit(&hand_in);
    page.wait_for(&item(3, &by_test_id("altered")));
    hand_in
}

#[test]
fn a_worksheet_is_built_solved_by_three_students_and_graded_alike_in_the_page_and_natively() {
    let (link, file) = build();
    let honest = solve_honestly(&link);
    let copied = honest.replace("id=S1001&name=Ada", "id=s1002&name=Ben");
    let forged = forge_the_goal(&link);
    let list = format!("Student ID,Link\ns1001,{honest}\ns1002,{copied}\ns1003,{forged}\n");

    let page = grading::open();
    choose_file(&page, "mark-sheet", &file);
    let has_file = "document.querySelector('[data-test=mark-exercise]').value.includes('Overlap')";
    page.wait_until("the worksheet", has_file);
    paste(&page, "mark-list", &list);
    page.click(&by_test_id("mark"));
    page.wait_count(&by_test_id("mark-row"), 3);
    let in_page = save(&page, "save-grades");
    page.assert_no_console_errors();

    let path = std::env::temp_dir().join(format!("patternscope-sheet-{}.txt", std::process::id()));
    std::fs::write(&path, &file).expect("a file");
    let native = patternscope(&["--grade", &path.to_string_lossy(), "-"], &list);
    std::fs::remove_file(&path).expect("the file");
    assert_eq!(in_page.replace(" of the list)", ")"), native);

    // The columns are the name, the ID, items 2 to 5, and the total.
    let rows: Vec<&str> = in_page.lines().skip(1).collect();
    assert!(rows[0].starts_with("Ada,s1001,1,4,1,,6,7,"), "{in_page}");
    assert!(rows[1].starts_with("Ben,s1002,0,4,1,,5,7,"), "{in_page}");
    assert!(rows[2].starts_with("Cy,s1003,1,0,0,0,1,7,"), "{in_page}");
    assert!(rows[0].contains("'=Any two") && !rows[0].contains("line"), "{in_page}");
    assert!(rows[1].contains("ID of") && rows[1].contains("word for word"), "{in_page}");
    assert!(rows[2].contains("altered the exercise's goal"), "{in_page}");
}

#[test]
fn the_builder_loses_nothing_to_bad_input_or_a_replaced_draft() {
    let page = open_builder();
    paste(&page, "title", &"x".repeat(121));
    page.click(&by_test_id("add-text"));
    page.type_keys(&by_test_id("item-title"), "Why?");
    page.click(&by_test_id("copy-link"));
    page.wait_text(&by_test_id("problems"), "121");
    assert_eq!(page.count(&by_test_id("link")), 0);

    page.type_keys(&by_test_id("item-link"), "quorum?n=many\n");
    page.wait_text(&by_test_id("add-error"), "n=many");
    assert_eq!(page.prop(&by_test_id("item-link"), "value").as_deref(), Some("quorum?n=many"));
    choose_file(&page, "sheet-file", "worksheet 1\ntitle A\nopton B");
    page.wait_text(&by_test_id("open-error"), "Line 3");
    choose_file(&page, "sheet-file", &"x".repeat(600_000));
    page.wait_text(&by_test_id("open-error"), "512 KB");

    page.click(&by_test_id("open-ready"));
    page.wait_count("[data-item]", 10);
    page.reload();
    page.click(&by_test_id("undo"));
    page.wait_text("[data-item]", "Why?");
    assert_eq!(page.prop(&by_test_id("title"), "value"), Some("x".repeat(121)));
    page.click(&by_test_id("remove"));
    page.wait_gone("[data-item]");
    page.click(&by_test_id("restore-item"));
    page.wait_text("[data-item]", "Why?");
    page.click("[data-test=small-print] summary");
    page.wait_text(&by_test_id("small-print"), "7 days");
    page.click(&by_test_id("delete-draft"));
    page.click(&by_test_id("draft-confirm"));
    page.wait_gone("[data-item]");
    assert_eq!(page.exec("return JSON.stringify(localStorage).includes('question')"), false);
    page.assert_no_console_errors();
}

#[test]
fn a_link_reopens_in_the_builder_without_its_keys_and_a_cut_one_is_refused() {
    let lecturer = open_builder();
    lecturer.click(&by_test_id("open-ready"));
    let link = copy_link(&lecturer);
    let colleague = open_builder();
    paste(&colleague, "sheet-link", &link);
    colleague.click(&by_test_id("open-link"));
    colleague.wait_count(&by_test_id("no-key"), 3);
    assert_eq!(copy_link(&colleague), link);
    colleague.visit(&link[..link.len() / 2]);
    colleague.wait_text(&by_test_id("worksheet-error"), "cut off");
}

#[test]
fn items_are_reordered_by_keyboard_without_losing_the_focus() {
    let page = open_builder();
    page.click(&by_test_id("open-ready"));
    let first = page.text(&item(1, "bdi"));
    page.type_keys(&item(1, &by_test_id("move-down")), " ");
    page.wait_text(&item(2, "bdi"), &first);
    page.press(Key::Enter);
    page.wait_text(&item(3, "bdi"), &first);
    page.type_keys(&item(2, &by_test_id("move-up")), " ");
    page.wait_for(&item(1, ".move-up[aria-disabled]:focus"));
}

/// Clicks the field, and sends each key to whichever element has the focus at that moment.
fn type_key_by_key(page: &Page, css: &str, text: &str) {
    page.click(css);
    text.chars().for_each(|key| page.press(key));
    assert_eq!(page.prop(css, "value").as_deref(), Some(text), "{css} lost the focus");
}

#[test]
fn a_field_keeps_the_focus_while_its_errors_come_and_go() {
    let page = open_builder();
    page.click(&by_test_id("add-choice"));
    page.click(&by_test_id("copy-link"));
    page.wait_count(&by_test_id("item-problem"), 3);
    type_key_by_key(&page, &by_test_id("title"), "quiz");
    type_key_by_key(&page, &by_test_id("item-title"), "how many");
    type_key_by_key(&page, ".option-row:nth-of-type(1) .text", "t");
    // After its first keystroke, this option duplicates the first option.
    type_key_by_key(&page, ".option-row:nth-of-type(2) .text", "two");
    page.click(&by_test_id("preview"));
    page.click(&by_test_id("enter-id"));
    page.wait_text(&by_test_id("id-error"), "empty");
    type_key_by_key(&page, &by_test_id("student-id"), "s12");
    page.assert_no_console_errors();
}

#[test]
fn the_lecturer_labels_the_id_and_is_warned_of_a_question_without_a_right_option() {
    let page = Page::open("#/");
    page.wait_for("[data-test=for-teachers] [href='#/mark-hand-ins']");
    page.click("[data-test=for-teachers] [href='#/worksheet']");
    answer_own(&page);
    page.wait_for(&by_test_id("title"));
    let file = "worksheet 1\ntitle A\nchoice How many?\noption Two\noption Three\n\
        exercise quorum?exercise=stale-read.assigned\ntitle B";
    choose_file(&page, "sheet-file", file);
    page.wait_for(&item(2, &by_test_id("has-variants")));
    page.type_keys(&by_test_id("id-label"), "University email");
    let link = copy_link(&page);
    page.wait_text(&by_test_id("no-keys"), "item 1");
    page.visit(&link);
    page.wait_text(".identity", "University email");
    page.wait_text(&by_test_id("need-id"), "University email");
    page.type_keys(&by_test_id("student-id"), "ada@example.edu\n");
    page.wait_for(&by_test_id("own-id"));
    page.click_text("Two");
    page.wait_text(&item(1, &by_test_id("state")), "Answered");
    assert_eq!(page.count(".is-done"), 0);
}

#[test]
fn a_run_with_notes_goes_from_the_editor_into_the_draft_once() {
    let page = open_builder();
    page.type_keys(&by_test_id("title"), "Week 3");
    page.click(&by_test_id("open-run"));
    page.click(&by_test_id("share"));
    page.click(&by_test_id("prepare"));
    type_key_by_key(&page, &by_test_id("make-note"), "look");
    page.click(&by_test_id("add-note"));
    page.click(&by_test_id("add-to-worksheet"));
    page.wait_text(&item(1, "bdi"), "a run with notes");
    page.reload();
    let link = copy_link(&page);
    assert!(link.contains("Week+3") && link.contains("look"), "{link}");
    assert_eq!(page.count("[data-item]"), 1);
    page.assert_no_console_errors();
}

#[test]
fn an_exercise_shows_its_task_on_a_phone_and_start_again_on_a_laptop() {
    let assert_visible = |page: &Page, name: &str| {
        page.wait_for(&by_test_id(name));
        let is_inside = format!(
            "(it => it.getBoundingClientRect().bottom
                <= it.closest('.column').getBoundingClientRect().bottom)
            (document.querySelector('[data-test={name}]'))"
        );
        page.wait_until(&format!("all of {name} in the column"), &is_inside);
    };
    let page = Page::open_sized("#/quorum?exercise=stale-read.id.s1", 390, 750);
    assert_visible(&page, "task");
    page.visit("#/worksheet");
    answer_own(&page);
    page.wait_for(&by_test_id("title"));
    let file = "worksheet 1\ntitle A\nexercise quorum?exercise=stale-read.assigned\ntitle B";
    choose_file(&page, "sheet-file", file);
    page.click(&by_test_id("preview"));
    page.type_keys(&by_test_id("student-id"), "s1\n");
    page.click(&by_test_id("open-item"));
    page.wait_for(&by_test_id("worksheet-bar"));
    assert_visible(&page, "task");
    page.set_viewport(1440, 790);
    page.click(&by_test_id("give-hint"));
    assert_visible(&page, "start-again");
}

#[test]
fn every_view_passes_axe_and_fits_a_desktop_and_a_phone() {
    for (width, height, scheme) in [(1440, 900, ColorScheme::Light), (390, 750, ColorScheme::Dark)]
    {
        let page = Page::open_sized("#/worksheet", width, height);
        page.set_color_scheme(scheme);
        let check = |view: &str| {
            page.wait_for(view);
            assert_eq!(page.axe(), [""; 0], "{view} at {width} px");
            let scrolled = page.exec("return document.documentElement.scrollWidth");
            assert!(scrolled.as_u64() <= Some(width.into()), "{view} is {scrolled} px wide");
        };
        check(&by_test_id("ask-computer"));
        answer_own(&page);
        select(&page, &by_test_id("ready"), "Quorum reads and writes");
        page.click(&by_test_id("open-ready"));
        select(&page, &by_test_id("pattern"), "quorum");
        page.click(&item(3, &by_test_id("toggle")));
        check(&by_test_id("add-chapter"));
        page.click(&by_test_id("preview"));
        page.click(&by_test_id("need-id"));
        check(&by_test_id("worksheet"));
        page.type_keys(&by_test_id("student-id"), "s1\n");
        let hand_in = copy_link(&page);
        page.click("[aria-label='Go to item 4']");
        page.wait_until("the item in focus", "document.activeElement.dataset.item === '4'");
        page.press(Key::Tab);
        page.press(Key::Enter);
        page.wait_for(&by_test_id("exercise"));
        check(&by_test_id("worksheet-bar"));
        page.visit(&hand_in);
        check(&by_test_id("review"));
    }
}

#[test]
fn the_chapters_of_a_text_lesson_are_read_and_handed_in() {
    let page = open_builder();
    page.type_keys(&by_test_id("title"), "Week 6");
    select(&page, &by_test_id("pattern"), "consistency");
    page.click_text("Stale reads");
    paste(&page, "item-link", "#/consistency?part=7");
    page.click(&by_test_id("add-link"));
    page.wait_text(&item(2, "bdi"), "Partitions");
    go(&page, &copy_link(&page)[2..]);
    page.type_keys(&by_test_id("student-id"), "s1\n");
    page.click(&item(2, &by_test_id("open-item")));
    page.wait_text(&by_test_id("item-state"), "2 of 2");
    page.wait_for("[data-test=beat-back][aria-disabled=true]");
    page.click(&by_test_id("option"));
    page.wait_for(".verdict");
    assert_eq!(page.count(&by_test_id("recorded")), 0);
    go(&page, "consistency?part=10");
    page.wait_text(&by_test_id("recorded"), "Seen");
    page.click(&by_test_id("beat-next"));
    page.wait_text(&by_test_id("tally"), "1 of 2 done");
    let hand_in = copy_link(&page);

    // Practice has its own predictions, and its notice is one line with the interview's styles too.
    page.click(&item(2, &by_test_id("open-item")));
    page.wait_for(".verdict");
    page.click(&by_test_id("leave-worksheet"));
    page.wait_gone(".verdict");
    go(&page, "interview");
    page.wait_for("main.practice");
    page.back();
    page.wait_for("[data-test=worksheet-bar] [data-test=practice]");
    assert!(page.rect(&by_test_id("worksheet-bar")).3 < 50.0);
    go(&page, &hand_in[2..]);
    page.wait_text(&item(2, ".body"), "Seen");
    page.assert_no_console_errors();
}
