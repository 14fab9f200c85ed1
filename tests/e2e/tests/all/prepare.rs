//! Tests the panel in which a teacher adds notes and an exercise to a run, and the links that the
//! panel generates.

use e2e::{ColorScheme, Key, Page};

/// A run in which the last intervention, a read, returns stale data.
const STALE: &str = "#/quorum?n=3&r=1&w=1&latency=constant&skip=all\
    &do=1ms.split.A.B,C~5ms.write.A.penicillin~40ms.read.B";
const EXERCISE: &str = "#/quorum?n=3&r=1&w=1&given=1ms.split.A.B,C~5ms.write.A.latex&skip=all\
    &goal=break.fresh~least.writes.1&may=crash.1.A,B~read.1~set.r:1&task=Read+stale+data\
    &note=2.Why";

fn open_panel(page: &Page) {
    page.click("[data-test=share]");
    page.click("[data-test=prepare]");
    page.wait_for("[data-test=make-tab-notes]");
}

fn prepare(link: &str) -> Page {
    let page = Page::open_sized(link, 1440, 900);
    open_panel(&page);
    page
}

/// Waits until the prepared link contains `part`, and returns its fragment.
fn link_with(page: &Page, part: &str) -> String {
    page.wait_until(
        part,
        &format!("document.querySelector('#made-link')?.value.includes('{part}')"),
    );
    let url = page.prop("[data-test=made-link]", "value").expect("a link");
    url[url.find('#').expect("a fragment")..].to_string()
}

fn choose(page: &Page, css: &str, value: &str) {
    page.wait_for(css);
    page.exec(&format!(
        "const field = document.querySelector('{css}'); field.value = '{value}'; \
         field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    ));
}

fn wait_focus(page: &Page, css: &str) {
    page.wait_until(css, &format!("document.activeElement.matches('{css}')"));
}

#[test]
fn notes_are_added_and_edited_while_the_run_is_played() {
    let page = prepare("#/quorum?at=9");
    page.type_keys("[data-test=make-note]", "Second");
    page.click("[data-test=add-note]");
    page.click("[data-test=back]");
    page.click("[data-test=note-back]");
    page.type_keys("[data-test=make-note]", "First");
    page.click("[data-test=add-note]");
    page.type_keys("[data-test=notes] li:last-child textarea", " <b>thought</b>");
    page.click("[data-test=hide-story]");
    let link = link_with(&page, "note=no-story&note=7.First&note=9.Second+%3Cb%3Ethought");
    page.wait_until("notes in the address", "location.hash.includes('note=no-story&note=7.First')");
    page.assert_no_console_errors();

    let reader = Page::open_sized(&link, 1440, 900);
    reader.wait_text("[data-test=has-notes]", "2 notes");
    reader.wait_event(0);
    assert_eq!(reader.count(".progress, .predict, [data-test=complaints]"), 0);
    assert_eq!(reader.axe(), Vec::<String>::new());
    reader.click("[data-test=first-note]");
    reader.wait_text("[data-test=note]", "Note 1 of 2");
    reader.click("[data-test=beat-next]");
    reader.wait_text("[data-test=note]", "Second <b>thought</b>");
    reader.assert_no_console_errors();
}

#[test]
fn an_exercise_starts_from_the_authors_run() {
    let page = prepare(STALE);
    page.click("[data-test=make-tab-exercise]");
    page.click("[data-test=make-exercise]");
    link_with(&page, "goal=break.fresh&may=split.1~write.1~read.1");
    page.click("[data-test=role-given-0]");
    page.click("[data-test=role-given-1]");
    page.wait_text("[data-test=make-check]", "Your solution works, with 1 intervention");
    page.click("[data-test=add-goal]");
    choose(&page, "[data-test=make-goals] li:last-child [data-test=goal-kind]", "most");
    choose(&page, "[data-test=make-goals] li:last-child [data-test=goal-subject]", "reads");
    page.click("[data-test=budget-nodes]");
    page.click("[data-test=node-B]");
    page.click("[data-test=make-settings]");
    page.click("[data-test=may-set-w]");
    let link = link_with(&page, "goal=break.fresh~most.reads.1&may=read.1.B~set.w:1");
    assert!(!link.contains("40ms"), "the solution is in {link}");
    page.assert_no_console_errors();

    let student = Page::open_sized(&link, 1440, 900);
    student.wait_text("[data-test=goals]", "a doctor saw an outdated chart");
    student.wait_text("[data-test=goals]", "at most 1 read");
    assert_eq!(student.axe(), Vec::<String>::new());
    student.visit(&format!("{link}&do=40ms.read.B"));
    student.wait_for("[data-test=solved]");
    student.visit(&format!("{link}&embed=1"));
    student.wait_text("[data-test=task] [data-test=goals]", "at most 1 read");
}

#[test]
fn an_exercise_is_reopened_from_its_link() {
    let page = prepare(EXERCISE);
    assert_eq!(link_with(&page, "goal="), EXERCISE);
    page.type_keys("[data-test=make-task]", " twice");
    assert_eq!(link_with(&page, "twice"), EXERCISE.replace("data", "data+twice"));
    page.back();
    page.wait_for("[data-test=reopen]");
    page.forward();
    link_with(&page, "twice");
    page.assert_no_console_errors();
}

#[test]
fn typed_text_survives_errors_closing_and_reloading() {
    let page = prepare(EXERCISE);
    page.type_keys("[data-test=goal-amount]", "x");
    page.wait_for("[data-test=problem]");
    page.wait_gone("[data-test=made-link]");
    page.click("[data-test=make-tab-notes]");
    page.type_keys("[data-test=make-note]", "Half a th");
    page.click("[data-test=make-close]");
    page.wait_for("[data-test=story]");
    page.reload();
    open_panel(&page);
    assert_eq!(page.prop("[data-test=goal-amount]", "value").as_deref(), Some("1x"));
    page.click("[data-test=make-clear]");
    page.wait_gone("[data-test=make-task]");
    page.click("[data-test=make-restore]");
    page.wait_for("[data-test=make-task]");
    page.click("[data-test=make-tab-notes]");
    assert_eq!(page.prop("[data-test=make-note]", "value").as_deref(), Some("Half a th"));
    page.click("[data-test=notes] [data-test=remove]");
    page.click("[data-test=restore-note]");
    assert_eq!(page.prop("[data-test=note-text]", "value").as_deref(), Some("Why"));
    page.assert_no_console_errors();
}

#[test]
fn a_note_is_written_with_the_keyboard() {
    let page = prepare("#/quorum?at=3");
    wait_focus(&page, "#prepare-title");
    page.press(Key::Right);
    for _ in 0..4 {
        page.press(Key::Tab);
    }
    wait_focus(&page, "#make-note");
    // Outside a field, these keys select a node and an event.
    page.press('n');
    page.press('e');
    page.press_with(Key::Control, Key::Enter);
    link_with(&page, "note=4.ne");
    page.press(Key::Escape);
    page.wait_text("[data-test=note]", "ne");
    wait_focus(&page, "[data-test=share]");
}

#[test]
fn the_panel_is_accessible_and_fits_a_phone() {
    for (width, height, scheme) in [(1366, 650, ColorScheme::Dark), (390, 750, ColorScheme::Light)]
    {
        let page = Page::open_sized(EXERCISE, width, height);
        page.set_color_scheme(scheme);
        open_panel(&page);
        page.click("[data-test=budget-nodes]");
        page.click("[data-test=make-settings]");
        for tab in ["exercise", "notes"] {
            page.click(&format!("[data-test=make-tab-{tab}]"));
            assert_eq!(page.axe(), Vec::<String>::new(), "{tab} at {width}");
            let overflows = "return [...document.querySelectorAll('html, .prepare, .fields')]\
                .some(it => it.scrollWidth > it.clientWidth)";
            assert_eq!(page.exec(overflows), false, "{tab} at {width}");
        }
        page.click("[data-test=forward]");
        page.type_keys("[data-test=make-note]", "Here");
        page.click("[data-test=add-note]");
        link_with(&page, ".Here");
    }
}
