//! Tests importing another system's log into the lab's diagram: pasting, searching and comparing.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, process};

use e2e::{ColorScheme, Key, Page};
use serde_json::json;

const LOG: &str = "asks\nalice {\"alice\":1}\nis asked\nbob {\"alice\":1, \"bob\":1}\n\
    <b>forgets</b>\nbob {\"bob\":2}\n";

fn open() -> Page {
    let page = Page::open("#/your-log");
    page.wait_for("[data-test=log-text]");
    page
}

/// Writes `text` to a temporary file and returns its path.
fn file(name: &str, text: &str) -> PathBuf {
    let path = env::temp_dir().join(format!("patternscope-{}-{name}", process::id()));
    fs::write(&path, text).expect("a file");
    path
}

fn choose(page: &Page, file: &Path) {
    page.type_keys("[data-test=log-file]", &file.to_string_lossy());
}

/// Returns the CPU time of the page's main thread, which does not grow while other programs run.
fn cpu_ms(page: &Page) -> f64 {
    page.cdp("Performance.enable", json!({}));
    let answer = page.cdp("Performance.getMetrics", json!({}));
    let mut metrics = answer["metrics"].as_array().into_iter().flatten();
    let time = metrics.find(|metric| metric["name"] == "ThreadTime").expect("the thread's time");
    time["value"].as_f64().expect("seconds") * 1_000.0
}

#[test]
fn a_pasted_log_is_drawn_and_its_contradiction_is_reported() {
    let page = open();
    page.type_keys("[data-test=log-text]", LOG);
    page.click("[data-test=log-open]");
    page.wait_text("[data-test=log-size]", "2 hosts, 3 events");
    page.wait_count("[data-test=diagram] .letter", 1);
    page.wait_text("[data-test=contradiction]", "Line 5: bob knows 0 events of alice here");
    page.click("[data-test=contradiction] button");
    page.wait_text("[data-test=log-event]", "Event 3 · line 5 bob: <b>forgets</b>");
    assert_eq!(page.count("[data-test=log-event] b b"), 0, "what people wrote stays text");
    page.wait_text("[data-test=log-past] h2", "2 events could have influenced event 3");
    page.click("[data-test=log-past] button");
    page.wait_text("[data-test=log-future]", "bob: <b>forgets</b>");
    page.assert_no_console_errors();
}

#[test]
fn the_glossary_opens_a_diagram_with_clocks_that_a_student_can_replace() {
    const CLOCKS: &str = "[data-test=log-clocks]";
    let page = Page::open("#/glossary");
    page.click("#lamport-clock a");
    page.wait_text(CLOCKS, "Lamport timestamp 3 · Vector clock [2, 2, 0] for A, B, C");
    page.wait_count("[data-test=diagram] .clocked", 11);
    assert_eq!(page.axe(), [""; 0]);
    page.type_keys("[data-test=log-text]", "D,receives m3,m3\n");
    page.click("[data-test=log-open]");
    page.wait_text("[data-test=log-size]", "4 hosts, 12 events");
    page.exec("document.activeElement.blur()");
    page.press(Key::End);
    page.wait_text(CLOCKS, "Lamport timestamp 5 · Vector clock [2, 3, 0, 1] for A, B, C, D");
    page.assert_no_console_errors();
}

#[test]
fn a_table_shows_its_column_mapping_which_can_be_changed() {
    let page = open();
    page.type_keys("[data-test=log-text]", "service,msg,job\nshop,asks,7\nbank,pays,7\n");
    page.click("[data-test=log-open]");
    page.wait_text("[data-test=log-columns]", "“service” as the host, “msg” as the event");
    page.wait_text("[data-test=log-silent]", "No arrows are drawn");
    page.click("[data-test=log-columns] summary");
    page.type_keys("[data-test=column-request]", "job");
    page.wait_count("[data-test=diagram] .letter", 1);
    page.wait_gone("[data-test=log-silent]");
    page.type_keys("[data-test=column-host]", "job");
    page.wait_text("[data-test=log-size]", "1 host, 2 events");
    assert_eq!(page.exec("return document.querySelector('[data-test=column-request]').value"), "");
    page.assert_no_console_errors();
}

#[test]
fn a_table_of_unknown_names_is_shown_as_a_guess() {
    let page = open();
    page.type_keys("[data-test=log-text]", "Dienst;Meldung\na;fragt\nb;bucht\na;liefert\n");
    page.click("[data-test=log-open]");
    page.wait_text("[data-test=log-notes]", "That is a guess");
    page.wait_text("[data-test=log-columns]", "“Dienst” as the host, “Meldung” as the event");
    page.wait_text("[data-test=log-size]", "2 hosts, 3 events");
}

#[test]
fn a_log_of_ten_thousand_events_is_searched_without_waiting() {
    let mut text = "time,host,event,message\n".to_string();
    for at in 0..5_000 {
        let (from, to) = (at % 20, (at + 7) % 20);
        let _ = writeln!(text, "{}ms,host {from},sends {at},m{at}", 2 * at);
        let _ = writeln!(text, "{}ms,host {to},receives {at},m{at}", 2 * at + 1);
    }
    let (page, path) = (open(), file("large.csv", &text));
    choose(&page, &path);
    page.wait_text("[data-test=log-size]", "20 hosts, 10000 events");
    page.type_keys("[data-test=log-search]", "receives 4999");
    page.wait_text("[data-test=log-found]", "1 event");
    page.wait_text("[data-test=log-event]", "Event 10000");
    page.exec("document.activeElement.blur()");
    page.press(Key::Home);
    page.wait_text("[data-test=log-event]", "Event 0");
    let begin = cpu_ms(&page);
    page.exec(
        "const key = { key: 'ArrowRight', bubbles: true, cancelable: true };
         return (async () => {
             for (let at = 0; at < 20; at += 1) {
                 document.body.dispatchEvent(new KeyboardEvent('keydown', key));
                 await new Promise(requestAnimationFrame);
             }
         })()",
    );
    page.wait_text("[data-test=log-event]", "Event 20");
    let step_ms = (cpu_ms(&page) - begin) / 20.0;
    assert!(step_ms > 0.0 && step_ms < 100.0, "a step takes {step_ms} ms");
    fs::remove_file(path).expect("removed");
    page.assert_no_console_errors();
}

#[test]
fn a_search_match_gets_a_lane_among_many_hosts() {
    let rows: Vec<String> = (0..300).map(|at| format!("h{at},works on #{at}.")).collect();
    let (page, path) = (open(), file("hosts.csv", &format!("host,event\n{}", rows.join("\n"))));
    choose(&page, &path);
    page.type_keys("[data-test=log-search]", "#297.");
    page.wait_until(
        "its lane",
        "[...document.querySelectorAll('.diagram text')].some(it => it.textContent == 'h297')",
    );
    page.type_keys("[data-test=log-hosts]", "h1");
    page.wait_text("[data-test=log-named]", "24 of 111 are shown.");
    page.type_keys("[data-test=log-hosts]", "z");
    page.wait_text("[data-test=log-named]", "No host has such a name.");
    fs::remove_file(path).expect("removed");
}

#[test]
fn a_runaway_regular_expression_is_stopped() {
    let page = open();
    let text = format!("{}!\nalice {{\"alice\":1}}", "a".repeat(60));
    page.type_keys("[data-test=log-text]", &text);
    page.click_text("How to read it");
    page.type_keys("[data-test=log-expression]", r"(?<event>(a+)+)\n(?<host>b) (?<clock>.*)");
    page.click("[data-test=log-open]");
    page.wait_text("[data-test=log-news]", "Reading");
    page.wait_text("[data-test=log-news]", "stopped after 10 seconds");
    page.assert_no_console_errors();
}

#[test]
fn two_executions_are_compared_side_by_side() {
    let page = open();
    let other = LOG.replace("is asked", "is not asked");
    let path = file("two.log", &format!("=== good ===\n{LOG}=== bad ===\n{other}"));
    choose(&page, &path);
    page.wait_for("[data-test=log-beside]");
    page.exec(
        "const field = document.querySelector('[data-test=log-beside]'); \
         field.value = 1; field.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    page.wait_text("[data-test=log-difference]", "2 events are the same");
    page.wait_text("[data-test=only-0]", "bob: is asked");
    page.wait_text("[data-test=only-1]", "bob: is not asked");
    page.wait_count("[data-test=diagram]", 2);
    fs::remove_file(path).expect("removed");
    page.assert_no_console_errors();
}

#[test]
fn the_page_passes_axe_and_fits_a_phone() {
    for (size, scheme) in [((1440, 900), ColorScheme::Dark), ((390, 844), ColorScheme::Light)] {
        let page = open();
        page.set_viewport(size.0, size.1);
        page.set_color_scheme(scheme);
        assert_eq!(page.axe(), Vec::<String>::new(), "{size:?}");
        page.click("[data-test=log-example]");
        page.wait_text("[data-test=remark]", "clocks may differ");
        assert_eq!(page.axe(), Vec::<String>::new(), "{size:?}");
        page.wait_until(
            "nothing beside the page",
            "document.documentElement.scrollWidth <= innerWidth",
        );
    }
}

#[test]
fn files_that_are_chosen_together_are_merged() {
    let paths =
        [file("a.log", "a {\"a\":1}\nsends\n"), file("b.log", "b {\"a\":1, \"b\":1}\nreceives\n")];
    let page = open();
    page.type_keys(
        "[data-test=log-file]",
        &format!("{}\n{}", paths[0].display(), paths[1].display()),
    );
    page.wait_text("[data-test=log-size]", "2 hosts, 2 events");
    page.wait_count("[data-test=diagram] .letter", 1);
    paths.iter().for_each(|path| fs::remove_file(path).expect("removed"));
    page.assert_no_console_errors();
}

#[test]
fn the_event_list_follows_the_playhead_and_filters_by_mark() {
    let rows = "a,works,\n".repeat(500);
    let path = file("marks.csv", &format!("host,event,message\n{rows}a,sends,m1\nb,fails,\n"));
    let page = open();
    choose(&page, &path);
    page.wait_text("[data-test=log-row][aria-current]", "works");
    page.press(Key::End);
    page.wait_text("[data-test=log-row][aria-current]", "fails");
    assert!(page.count("[data-test=log-row]") < 100, "only the rows in view are rendered");
    page.click("[data-test=log-unreceived]");
    page.wait_count("[data-test=log-row]", 1);
    page.wait_text("[data-test=log-event]", "Event 501");
    page.click("[data-test=log-errors]");
    page.wait_text("[data-test=log-event]", "Event 502");
    fs::remove_file(path).expect("removed");
    page.assert_no_console_errors();
}

#[test]
fn a_refused_text_gets_an_expression_with_a_preview() {
    let page = open();
    page.type_keys("[data-test=log-text]", "[ash] starts\n[birch] stops\n");
    page.click("[data-test=log-open]");
    page.wait_text("[data-test=log-news]", "is not shown");
    page.click("[data-test=log-suggest]");
    page.wait_count("[data-test=log-preview] tbody tr", 2);
    page.click("[data-test=log-again]");
    page.wait_text("[data-test=log-size]", "2 hosts, 2 events");
    page.assert_no_console_errors();
}

#[test]
fn remarks_are_never_folded_and_similar_lane_names_differ() {
    let rows =
        ["aaaaa", "bbbbb"].map(|it| format!("1,checkout-service-7d9f8b-{it},x,y\n")).concat();
    let path = file(
        "notes.csv",
        &format!("time,host,event\n{rows}{}time,host,event\n", "1,,x\n".repeat(60)),
    );
    let page = open();
    choose(&page, &path);
    page.wait_count("[data-test=log-notes] > ul [data-test=remark]", 5);
    page.wait_until(
        "a label with the part that differs",
        "[...document.querySelectorAll('.lane-name')].some(it => it.textContent.endsWith('bbbbb'))",
    );
    fs::remove_file(path).expect("removed");
}
