//! Tests the interview page: answering, watching the model answer, follow-ups and the plan.

use e2e::Page;

const FIELD: &str = "[data-test=own-answer]";
const SCENE: &str = "[data-test=replay] .show-scene svg";

fn answer_well(page: &Page) {
    page.click("[data-test=compare]");
    for point in 1..=3 {
        page.click(&format!("[data-test=tick-{point}]"));
    }
    page.click("[data-test=next-question]");
}

#[test]
fn a_question_is_answered_compared_and_comes_again() {
    let page = Page::open("#/interview");
    let first = page.text("[data-test=asked]");
    page.type_keys(FIELD, "<b>I ask \"the others\"</b>");
    page.wait_text("[data-test=saved]", "Saved in this tab");
    page.click("[data-test=compare]");
    page.click("[data-test=tick-2]");
    page.click("[data-test=point-2]");
    let assert_kept = || {
        page.wait_for("[data-test=point-2][aria-current]");
        page.wait_for("[data-test=tick-2]:checked");
        assert_eq!(page.text("[data-test=asked]"), first, "the same question");
        assert_eq!(page.prop(FIELD, "value").as_deref(), Some("<b>I ask \"the others\"</b>"));
    };
    page.reload();
    assert_kept();
    page.click("[data-test=open-lesson]");
    page.wait_for("[data-test=stage] .node");
    page.back();
    assert_kept();
    page.click("[data-test=went-badly]");
    answer_well(&page);
    answer_well(&page);
    page.wait_text("[data-test=asked]", &first);
    page.wait_text("[data-test=went-well]", "2 good answers");
    page.assert_no_console_errors();
}

#[test]
fn back_from_a_run_keeps_the_topic_and_the_follow_up() {
    let page = Page::open("#/interview?topic=quorum");
    page.click("[data-test=all-questions]");
    page.click("[data-test=topic] option[value=lease]");
    page.wait_text("[data-test=all-questions]", "Leases");
    let question = page.text("[data-test=asked]");
    page.click("[data-test=compare]");
    page.wait_text("[data-test=point-run] h2", "Point 1 · Example from Leases");
    page.click("[data-test=follow-ups] a");
    page.click("[data-test=compare]");
    page.click("[data-test=open-lesson]");
    page.wait_for("[data-test=stage] .node");
    page.back();
    page.wait_text("[data-test=asked]", "Is the lease still safe?");
    page.wait_for("[data-test=one-minute]");
    page.click("[data-test=way-back]");
    page.wait_text("[data-test=asked]", &question);
    page.click("[data-test=all-questions]");
    assert_eq!(page.prop("[data-test=topic]", "value").as_deref(), Some("lease"));
    page.assert_no_console_errors();
}

#[test]
fn a_design_question_names_its_patterns_only_in_the_answer_whose_sentences_play() {
    for (width, height, place) in [(1440, 790, ".practice-side"), (390, 750, "li.playing")] {
        let page = Page::open_sized("#/interview?question=designs.failover", width, height);
        page.wait_for("[data-test=plan]");
        assert_eq!(page.count(".whiteboard, [data-test=point-run], [data-test=follow-ups]"), 0);
        assert_eq!(page.axe(), Vec::<String>::new());
        page.click("[data-test=compare]");
        page.wait_for("[data-test=finished-design] [data-test=whiteboard] svg");
        page.click("[data-test=point-4]");
        page.wait_text("[data-test=point-run] h2", "A = Old leader");
        page.wait_for(&format!("{place} [data-test=whiteboard] svg"));
        page.wait_for(&format!("{place} .show-scene[data-event='14']"));
        page.wait_for("[data-test=point-4]:focus");
        page.click("[data-test=run-2]");
        page.wait_for(&format!("{place} .show-scene[data-event='15']"));
        page.wait_for(SCENE);
        assert_eq!(page.axe(), Vec::<String>::new());
        page.assert_no_console_errors();
    }
}

#[test]
fn questions_are_listed_and_can_be_skipped_or_picked() {
    let page = Page::open("#/interview");
    page.click("[data-test=all-questions]");
    page.wait_text("[data-test=questions] h2", "Whole systems");
    page.wait_for("[data-question^='leader-follower.'][aria-current]");
    let skipped = page.text("[data-test=asked]");
    page.click("[data-test=skip-question]");
    page.wait_for("[data-test=asked]:focus");
    answer_well(&page);
    page.wait_count("[data-mark=check]", 1);
    page.wait_text("[data-test=plan]", "1 of 5 questions");
    assert_ne!(page.text("[data-test=asked]"), skipped, "a skipped question waits");
    assert_eq!(page.axe(), Vec::<String>::new());
    page.click("[data-question='quorum.choose']");
    page.wait_text("[data-test=asked]", "How do you choose R and W?");
}

#[test]
fn an_unknown_topic_asks_about_all_patterns() {
    let page = Page::open("#/interview?topic=nothing");
    page.wait_text("[data-test=complaints]", "topic=nothing");
    page.click("[data-test=all-questions]");
    assert_eq!(page.prop("[data-test=topic]", "value").as_deref(), Some(""));
    page.assert_no_console_errors();
}

#[test]
fn blocked_storage_is_reported_and_the_interview_goes_on() {
    let page = Page::open("#/interview");
    let first = page.text("[data-test=asked]");
    page.exec(
        "for (const name of ['localStorage', 'sessionStorage']) {
           const get = () => { throw new DOMException('Blocked', 'SecurityError'); };
           Object.defineProperty(window, name, { get });
         }",
    );
    page.type_keys(FIELD, "Mine");
    page.wait_text("[data-test=unsaved]", "full or blocked");
    assert_eq!(page.text("[data-test=saved]"), "Not saved");
    answer_well(&page);
    page.wait_text("[data-test=all-questions]", "question 2 of");
    page.back();
    page.wait_text("[data-test=asked]", &first);
    page.wait_text("[data-test=ticked]", "3 of 5");
    assert_eq!(page.prop(FIELD, "value").as_deref(), Some("Mine"));
    page.assert_no_console_errors();
}

#[test]
fn the_plan_leads_to_the_progress_file() {
    let page = Page::open("#/interview");
    page.click("[data-test=to-progress-file]");
    page.wait_until(
        "the card in view",
        "document.querySelector('[data-test=save-progress]')?.getBoundingClientRect().bottom \
         <= innerHeight",
    );
}
