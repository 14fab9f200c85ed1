//! Tests the ways to the challenges: the ladder, the home page and the end of a story.

use e2e::Page;

/// Saves progress with a draft of the register and a pass of the first payment challenge.
fn save_progress(page: &Page) {
    page.exec(
        "localStorage.setItem('patternscope-progress', JSON.stringify({ version: 1, challenges: [
            { challenge: 'register', draft: '// mine' },
            { challenge: 'charge-once', draft: '', passed: true },
        ] }));
        localStorage.setItem('patternscope-computer', 'own')",
    );
    page.reload();
}

#[test]
fn the_ladder_continues_the_latest_draft() {
    let page = Page::open("#/");
    page.click("[data-test=challenges]");
    page.wait_count(".rung", 12);
    page.wait_text("[data-test=open-challenge]", "Start: Order numbers");
    save_progress(&page);
    page.wait_text("[data-test=passed]", "1 of 12 passed");
    page.wait_text("[data-test=challenge-charge-once]", "Passed");
    page.wait_text("[data-test=challenge-register]", "In progress");
    let target = page.attr("[data-test=open-challenge]", "href");
    assert_eq!(target.as_deref(), Some("#/write?challenge=register"));
    page.click(".brand");
    page.wait_text("[data-test=challenges]", "1 of 12 passed");
    page.assert_no_console_errors();
}

#[test]
fn the_end_of_a_story_offers_its_first_open_challenge() {
    let page = Page::open("#/idempotency?at=end");
    page.wait_text("[data-test=to-challenge] strong", "Charge once");
    save_progress(&page);
    page.wait_text("[data-test=to-challenge] strong", "Ship once");
    page.assert_no_console_errors();
}
