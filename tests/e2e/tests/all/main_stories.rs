//! Plays the start of every story on a first visit, and the likes, the bank and the clinics with a
//! changed setting.

use e2e::{Key, Page};

const NEXT: &str = "[data-test=beat-next]";
const COUNT: &str = "[data-test=beat-count]";

#[test]
fn every_story_plays_on_a_first_visit() {
    for pattern in crate::patterns() {
        let page = Page::open(&format!("#/{pattern}"));
        page.wait_loaded();
        page.wait_text(COUNT, "Part 1 of");
        page.click(NEXT);
        page.wait_text(COUNT, "Part 2 of");
        page.wait_for("[data-test=stage] .scene [data-key]");
        page.assert_no_console_errors();
    }
}

/// Clicks a setting's `button` in chapter 2, and looks for `words` in the last scene of its run.
fn assert_ends_with(pattern: &str, button: &str, words: &str) {
    let page = Page::open(&format!("#/{pattern}"));
    page.wait_loaded();
    page.click(&format!("[data-test='{button}']"));
    page.wait_until("the changed chapter", "location.hash.includes('note=chapter.2')");
    page.wait_for("[data-test=change][aria-busy=false]");
    page.press(Key::End);
    let scene = "document.querySelector('[data-test=stage] .scene').textContent";
    page.wait_until(words, &format!("{scene}.includes('{words}')"));
    page.assert_no_console_errors();
}

#[test]
fn the_likes_count_a_further_user() {
    assert_ends_with("vector-clock", "key-users+1", "3 likes");
}

#[test]
fn the_bank_commits_with_a_third_participant() {
    assert_ends_with("two-phase-commit", "key-participants+1", "$7,500, as before");
}

#[test]
fn the_clinics_miss_the_allergy_with_a_smaller_read_quorum() {
    assert_ends_with("quorum", "key-r-1", "give penicillin");
}
