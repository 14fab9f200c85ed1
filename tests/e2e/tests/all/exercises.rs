//! Tests solving, creating, handing in and grading exercises. Also tests notes that are part of a
//! link.

use std::env;
use std::process::{Command, Stdio};

use e2e::{Key, Page};

use crate::panels;

const SOLUTION: &str = "#/quorum?exercise=stale-read&do=40ms.read.B";

fn open(link: &str) -> Page {
    let page = Page::open(link);
    page.set_viewport(1440, 900);
    page
}

/// Runs the native command that xtask names, and returns its stdout.
pub fn patternscope(args: &[&str], input: &str) -> String {
    use std::io::Write;

    let program = env::var_os("PATTERNSCOPE_COMMAND")
        .expect("PATTERNSCOPE_COMMAND, the native command's path, which `cargo xtask test` sets");
    let mut command = Command::new(program);
    command.args(args).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn().expect("the native command, which `cargo build` builds");
    child.stdin.take().expect("an input").write_all(input.as_bytes()).expect("written");
    let output = child.wait_with_output().expect("its output");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn an_exercise_is_found_and_a_hand_in_shows_its_verdict() {
    let page = open("#/quorum");
    page.click("[data-test=mode-exercises]");
    page.click_text("Open a record without its newest allergy");
    page.wait_text("[data-test=task]", "Clinic A is cut off");
    page.wait_text("[data-test=budget]", "1 left");
    page.click("[data-test=give-hint]");
    page.wait_for("[data-test=hint]");
    page.visit("#/quorum?exercise=stale-read&do=40ms.read.A");
    page.wait_text("[data-test=unsolved]", "No doctor has seen an outdated chart yet");
    page.wait_text("[data-test=outcomes]", "Doctor 2 sees the allergy");
    page.click("[data-test=take-back]");
    page.wait_gone("[data-test=unsolved], [data-test=outcomes]");
    page.visit(SOLUTION);
    page.wait_text("[data-test=solved]", "Solved with 1 intervention");
    page.wait_text("[data-test=explanation]", "stale read");
    page.wait_for("[data-test=borrowed]");
    page.click("[data-test=mode-exercises]");
    page.wait_for("[data-test=exercise-link]");
    assert_eq!(page.count("[data-test=exercises] .solved"), 0, "an opened hand-in is no progress");
    page.assert_no_console_errors();
}

#[test]
fn own_work_is_remembered_across_reloads() {
    let page = open("#/quorum?exercise=choose-quorum");
    page.wait_for(".may-set #param-r");
    assert_eq!(page.count(".may-set [data-test=param-r-default]"), 0, "the default is the answer");
    let set = |name: &str| {
        page.wait_for(&format!(".may-set #param-{name}"));
        page.exec(&format!(
            "const field = document.querySelector('.may-set #param-{name}'); field.value = 3; \
             field.dispatchEvent(new Event('change', {{ bubbles: true }}))"
        ));
        page.wait_until("the new address", &format!("location.hash.includes('{name}=3')"));
    };
    set("r");
    page.click(".may-set [data-test=param-r-default]");
    page.wait_until("the start", "document.querySelector('#param-r').value == '5'");
    set("r");
    page.wait_until("the address", "location.hash.includes('r=3')");
    page.reload();
    set("w");
    page.wait_text("[data-test=solved]", "Solved with 2 interventions");
    page.wait_until("saved progress", "localStorage.getItem('patternscope-progress') !== null");
    page.reload();
    page.wait_for("[data-test=solved]");
    assert_eq!(page.count("[data-test=borrowed]"), 0);
    page.click("[data-test=mode-exercises]");
    page.wait_text("[data-test=exercises]", "solved with 2");
    page.assert_no_console_errors();
}

#[test]
fn a_command_shows_its_node_argument_above_its_button() {
    let page = open("#/leader-follower?exercise=back-in-time&select=Ben");
    page.wait_for("[data-test=selected] .menu-form select");
    let (_, button) = page.center("[data-test=selected] .menu-form button");
    let (_, argument) = page.center("[data-test=selected] .menu-form select");
    assert!(argument < button, "{button}, {argument}");
    page.click("[data-test=menu-back]");
    page.wait_for("[data-test=show-state]");
    assert_eq!(page.count("[data-test=open-clock], [data-test=open-disk]"), 0);
}

#[test]
fn a_practice_exercise_opens_at_its_task() {
    let page = open("#/sharding?exercise=even-move");
    page.set_viewport(1366, 650);
    page.reload();
    page.wait_for("[data-test=practice-only]");
    page.wait_still("[data-test=task]");
    assert_eq!(page.exec("return document.querySelector('[data-test=story]').scrollTop"), 0);
}

#[test]
fn a_menu_without_actions_names_the_only_node_that_has_some() {
    let page = open("#/leader-follower?exercise=back-in-time&select=B");
    page.wait_text("[data-test=nothing-allowed]", "Ben");
}

#[test]
fn menus_offer_only_what_the_budget_has_left() {
    let exercise = "#/quorum?goal=break.fresh&may=dup.1";
    let page = open(&format!("{exercise}&select=B"));
    page.wait_text("[data-test=nothing-allowed]", "allows nothing");
    page.visit(&format!("{exercise}&select=A-B.1"));
    page.click("[data-test=selected] [data-test=letter-dup]");
    page.wait_gone("[data-test=selected]");
    page.wait_until("the new address", "location.hash.includes('do=')");
    page.visit(&format!("{}&select=A-B.1", page.link().replace("&select=A-B.1", "")));
    page.wait_text("[data-test=nothing-allowed]", "No interventions left");
    assert_eq!(page.count("[data-test=letter-dup]"), 0);
    page.click("[data-test=take-back]");
    page.wait_for("[data-test=letter-dup]");
    page.assert_no_console_errors();
}

#[test]
fn the_tip_is_below_the_stage_and_names_only_what_is_allowed() {
    let page = Page::open_sized("#/quorum?goal=break.fresh&may=dup.1&at=0", 1366, 650);
    page.wait_text("[data-test=tip]", "message");
    assert!(!page.text("[data-test=tip]").contains("node"));
    let (_, top, _, height) = page.rect("[data-test=stage]");
    assert!(page.rect("[data-test=tip]").1 >= top + height);
}

#[test]
fn a_solution_asks_to_play_on_until_its_result_is_shown() {
    let page = open(SOLUTION);
    page.wait_for("[data-test=solved] [data-test=play-on]");
    page.click("[data-test=where]");
    page.wait_gone("[data-test=play-on]");
}

#[test]
fn a_click_on_a_doctor_plays_its_result_before_the_verdict() {
    let page = open("#/quorum?exercise=stale-read");
    page.wait_for("[data-test=task]");
    page.exec(
        "new MutationObserver(() => {
           window.first ??= document.querySelector('.exercise-verdict .pinned')?.dataset.test;
         }).observe(document.body, { childList: true, subtree: true, attributes: true })",
    );
    page.click("[data-test=stage] [data-key=reader]");
    page.wait_text("[data-test=solved]", "Solved with 1 intervention");
    assert_eq!(page.exec("return window.first"), "awaiting");
    assert_eq!(page.count("[data-test=play-on]"), 0);
}

#[test]
fn the_action_bar_has_only_what_is_allowed_and_leaves_the_choice_to_the_learner() {
    let page = open("#/quorum?exercise=stale-read");
    page.wait_count(".live-action", 1);
    page.click("[data-test=press-read]");
    page.wait_count("[data-test=pick]", 3);
    page.click("[data-test=pick]:nth-child(2)");
    page.wait_text("[data-test=solved]", "Solved with 1 intervention");
    page.wait_text("[data-test=press-read][aria-disabled=true]", "none left");
    page.assert_no_console_errors();
}

#[test]
fn the_action_bar_leads_to_the_delay_of_a_message() {
    let page = open("#/quorum?goal=break.fresh&may=delay.1&at=2");
    page.click("[data-test=press-delay]");
    page.click("[data-test=pick]");
    page.type_keys("[data-test=delay] input", "70ms");
    page.click("[data-test=delay] .primary");
    page.wait_until("the new address", r"/\.delay\..*\.70ms/.test(location.hash)");
}

#[test]
fn the_form_proposes_twice_the_usual_time_of_a_message() {
    let page = open("#/quorum?latency=constant&delay=10ms&goal=break.fresh&may=delay.1&at=2");
    page.click("[data-test=press-delay]");
    page.click("[data-test=pick]");
    page.click("[data-test=delay] .primary");
    page.wait_until("the new address", r"/\.delay\..*\.20ms/.test(location.hash)");
}

#[test]
fn the_fewest_crashes_are_not_given_away() {
    let page = open("#/raft?exercise=majority");
    page.wait_for("[data-test=give-hint]");
    assert_eq!(page.count("[data-test=least]"), 0);
}

#[test]
fn a_solved_custom_exercise_can_be_proved_to_need_that_many_interventions() {
    let page = open(
        "#/version-vector?opening=1&skip=all&goal=break.not_oversold&may=ship.2\
        &do=10ms.ship.A.1~14ms.ship.B.1",
    );
    page.click("[data-test=try-fewer]");
    page.wait_text("[data-test=fewer]", "cannot be done with 1");
    page.assert_no_console_errors();
}

#[test]
fn a_change_to_a_locked_setting_is_rejected() {
    let page = open("#/quorum?exercise=stale-read");
    page.wait_for("[data-test=task]");
    panels::open(&page, "settings");
    page.exec(
        "const field = document.querySelector('#param-r'); field.value = 3; \
         field.dispatchEvent(new Event('input', { bubbles: true })); \
         field.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    page.wait_text("[data-test=refused]", "R is locked");
    assert_eq!(page.link(), "#/quorum?exercise=stale-read");
}

/// A custom exercise is created in one browser, solved in another, and graded by the native
/// command.
#[test]
fn a_custom_exercise_is_created_solved_and_graded() {
    let lecturer = open(
        "#/quorum?n=3&r=1&w=1&latency=constant&skip=all\
        &do=1ms.split.A.B,C~5ms.write.A.penicillin",
    );
    lecturer.wait_for("[data-test=stage] .node");
    lecturer.click("[data-test=share]");
    lecturer.click("[data-test=prepare]");
    lecturer.click("[data-test=make-tab-exercise]");
    lecturer.click("[data-test=make-exercise]");
    lecturer.type_keys("[data-test=make-task]", "Find a <b>stale</b> read, please.");
    lecturer.click("[data-test=make-keep]");
    lecturer.click("[data-test=add-goal]");
    lecturer.click("[data-test=add-budget]");
    lecturer.exec(
        "const field = document.querySelector('[data-test=budget-verb]'); \
         field.value = 'read'; field.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    lecturer.click("[data-test=make-seek]");
    lecturer.wait_text("[data-test=make-check]", "It can be solved with 1");
    lecturer.click("[data-test=make-tab-notes]");
    lecturer.type_keys("[data-test=make-note]", "Who can hear Clinic A?");
    lecturer.click("[data-test=add-note]");
    lecturer.wait_text("[data-test=make-tab-notes]", "Notes (1)");
    let exercise_url = lecturer.prop("[data-test=made-link]", "value").expect("a link");
    lecturer.assert_no_console_errors();
    let (_, exercise) = exercise_url.split_once("#/").expect("a link");

    let student = open(&format!("#/{exercise}"));
    student.wait_text("[data-test=task]", "Find a <b>stale</b> read, please.");
    student.wait_text("[data-test=note]", "Who can hear Clinic A?");
    let solved = format!("#/{exercise}&do=40ms.read.B");
    student.visit(&solved);
    student.wait_text("[data-test=solved]", "Solved with 1 intervention");
    student.assert_no_console_errors();

    let list = format!("Student 1, https://lab.example.edu/{solved}\nStudent 2, nothing\n");
    let grades = patternscope(&["--grade", exercise, "-"], &list);
    assert!(grades.contains("\n1,Student 1,yes,1,"), "{grades}");
    assert!(grades.contains("\n2,Student 2 nothing,no,,no link found,"), "{grades}");
}

#[test]
fn hand_ins_are_graded_in_the_page() {
    let page = crate::grading::open();
    page.type_keys("[data-test=mark-exercise]", "quorum?exercise=stale-read");
    page.type_keys(
        "[data-test=mark-list]",
        &format!(
            "Name,Link,Score\nStudent 1,{SOLUTION},0.0\n\
             =1+1 #/quorum?exercise=stale-read&do=40ms.read.A"
        ),
    );
    page.click("[data-test=mark]");
    page.wait_text("[data-test=mark-news]", "1 of 2 are solved");
    page.wait_count("[data-test=mark-row]", 2);
    page.assert_no_console_errors();
}

#[test]
fn notes_pause_the_run_and_show_their_source() {
    let page = open("#/quorum?at=2&note=3.Why+%3Ci%3Ewait%3C%2Fi%3E%3F&note=5-.Go+on");
    page.wait_for("[data-test=stage] .node");
    page.click("[data-test=play]");
    page.wait_text("[data-test=note]", "Why <i>wait</i>?");
    page.wait_event(3);
    page.wait_text("[data-test=note]", "not from patternscope");
    page.visit("#/quorum?embed=1&at=5&note=5.Look+here");
    page.wait_text("[data-test=note]", "Look here");
    page.assert_no_console_errors();
}

#[test]
fn next_is_in_view_once_an_exercise_is_solved() {
    for (width, height) in [(1366, 650), (390, 750)] {
        for link in [SOLUTION, "#/quorum?exercise=choose-quorum&r=3&w=3"] {
            let page = Page::open_sized(link, width, height);
            page.wait_for(".primary[data-test=next-exercise]");
            page.wait_for("details:not([open]) [data-test=hand-in]");
            let (_, top, _, size) = page.rect("[data-test=next-exercise]");
            let (_, column_top, _, column_size) = page.rect("[data-test=story]");
            assert!(column_top <= top && top + size <= column_top + column_size, "{link}, {width}");
            page.click("[data-test=next-exercise]");
            page.wait_gone("[data-test=solved]");
            page.wait_for("[data-test=task]");
            assert_eq!(page.count("[data-test=next-exercise]"), 0);
        }
    }
}

#[test]
fn an_intervention_without_a_limit_turns_the_link_into_a_hand_in() {
    let exercise = "#/quorum?skip=all&goal=break.fresh&may=read";
    let page = open(exercise);
    page.wait_text("[data-test=hand-in]", "Copy link");
    page.visit(&format!("{exercise}&do=5ms.read.A"));
    page.wait_text("[data-test=hand-in]", "Copy hand-in");
}

#[test]
fn a_message_that_is_about_to_arrive_can_be_dropped() {
    let page = open("#/sharding?exercise=lost-item&at=11&select=D-C.1");
    page.click("[data-test=letter-drop]");
    page.wait_until("the new address", "location.hash.includes('drop')");
    page.press(Key::End);
    page.wait_text("[data-test=unsolved]", "Not finished");
    let last = page.attr("[data-test=scrub]", "max");
    assert_ne!(last.as_deref(), Some("17"), "the handoff is not repeated");
}

#[test]
fn a_sideways_phone_shows_the_budget_and_legible_labels() {
    // A worksheet's bar takes 36 of the 390 pixels.
    let page = Page::open_sized("#/quorum?exercise=stale-read.id.s1001", 844, 354);
    page.wait_for("[data-test=press-read]");
    page.wait_until(
        "labels of 12 px",
        "[...document.querySelectorAll('.scene text')].every(it => 11.95 <=
           parseFloat(getComputedStyle(it).fontSize) * it.ownerSVGElement.getScreenCTM().a)",
    );
    let (_, top, _, height) = page.rect("[data-test=budget]");
    let (_, column_top, _, column_height) = page.rect("[data-test=story]");
    assert!(column_top <= top && top + height <= column_top + column_height);
}

#[test]
fn a_split_takes_several_nodes_and_the_run_waits_for_the_read() {
    let page = open("#/quorum?exercise=sloppy-quorum");
    page.click("[data-test=press-split]");
    page.click("[data-test=side-node]:nth-of-type(2)");
    page.click("[data-test=side-node]:nth-of-type(3)");
    page.click("[data-test=separate]");
    page.wait_text("[data-test=awaiting]", "The run waits");
    page.click("[data-test=skip-to-result]");
    page.wait_text("[data-test=cause]", "No doctor has opened the record");
    page.click("[data-test=press-read]");
    page.click("[data-test=pick]:nth-child(2)");
    page.wait_text("[data-test=solved]", "Solved with 2 interventions");
    page.assert_no_console_errors();
}

#[test]
fn a_duration_is_set_without_typing() {
    let page = open("#/lease?exercise=slow-clock&deadline=3.05s");
    page.click(".duration-slider button");
    page.wait_for("[data-test=solved]");
}

#[test]
fn an_embedded_exercise_says_how_to_begin_and_takes_a_try_back() {
    let page = Page::open("#/quorum?exercise=stale-read&embed=1");
    page.wait_text("[data-test=tip]", "Click");
    for button in ["take-back", "start-again"] {
        page.visit("#/quorum?exercise=stale-read&embed=1&do=40ms.read.A");
        page.wait_for("[data-test=take-back]:enabled");
        page.click(&format!("[data-test={button}]"));
        page.wait_for("[data-test=take-back]:disabled");
    }
}
