//! Tests the What if card: a fault stays in its chapter, and the card compares the outcomes.

use e2e::Page;

use crate::frame::is_in_view;
use crate::panels;

const CARD: &str = "[data-test=what-if-card]";
const HEADING: &str = "[data-test=fault-heading]";
const FOLD: &str = "[data-test=fold-what-if]";
const UNDO: &str = "[data-test=undo-fault]";
const LAST_PART: &str = ".bar[data-test=beat]:last-child";
const BLOCKED_BANK: &str = "#/two-phase-commit?do=29.544ms.crash.C&note=chapter.2";
/// A run whose parts leave the causes to the card.
const PAUSED_BANK: &str = "#/two-phase-commit?do=29.544ms.pause.C&note=chapter.2";

pub fn crash(page: &Page, node: u32) {
    page.click(&format!("[data-test=stage] .node[data-target=n{node}]"));
    page.click("[data-test=selected] [data-test=crash]");
    page.wait_for(&format!("[data-test=stage] .node.down[data-target=n{node}]"));
    page.wait_for(CARD);
}

#[test]
fn crashes_stay_in_the_chapter_and_are_undone_one_by_one() {
    let page = Page::open("#/quorum?at=12");
    crash(&page, 1);
    page.wait_text(".telling h2", "Clinic B crashes");
    assert_eq!(page.count("[data-test=now], [data-test=undo], [data-test=differs]"), 0);
    crash(&page, 2);
    page.wait_count(HEADING, 2);
    page.click(FOLD);
    page.wait_text(CARD, "Without the faults");
    page.click(UNDO);
    page.wait_count(HEADING, 1);
    page.wait_text(HEADING, "Clinic B");
    page.click(UNDO);
    page.wait_gone(CARD);
    page.wait_until("the written chapter", "!/do=|note=/.test(location.hash)");
    page.assert_no_console_errors();
}

#[test]
fn a_long_word_stays_whole_beside_the_algorithm() {
    let page = Page::open("#/two-phase-commit?do=0.pause.N2&chapter=2&at=end");
    panels::open(&page, "algorithm");
    page.wait_for("[data-test=algorithm]");
    page.wait_until(
        "the word on one line",
        "(() => {
            const texts = document.createTreeWalker(document.querySelector('.fault-card'), 4);
            while (texts.nextNode()) {
                const start = texts.currentNode.data.indexOf('unavailable');
                if (start < 0) continue;
                const word = new Range();
                word.setStart(texts.currentNode, start);
                word.setEnd(texts.currentNode, start + 'unavailable'.length);
                return word.getClientRects().length === 1;
            }
        })()",
    );
}

#[test]
fn a_click_opens_the_rows_with_their_causes_and_announces_them() {
    let page = Page::open("#/quorum?at=12");
    crash(&page, 1);
    page.click(FOLD);
    page.click("[data-test=why]");
    page.wait_text(".fault-card .cause", "Clinic");
    let now = page.text("[data-test=now]");
    assert_eq!(page.text("[data-test=usual]"), now);
    page.wait_text("[data-test=what-if-news][aria-live]", &format!("With the crash: {now}"));
    page.wait_count(".fault-card .cause", 1);
    page.click("[data-test=why][aria-expanded=false]");
    page.wait_count(".fault-card .cause", 2);
    page.click("[data-test=why][aria-expanded=true]");
    page.wait_count(".fault-card .cause", 1);
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn a_fault_from_the_drawer_keeps_the_request_that_it_would_stall() {
    let page = Page::open("#/quorum?at=0");
    panels::unfold(&page, "faults");
    panels::add(&page, "crash");
    page.wait_until("the kept read", r"/crash\.A.*read\.D/.test(location.hash)");
    page.wait_count(HEADING, 1);
    crate::undo(&page);
    page.wait_until("the written chapter", "!/do=|skip=/.test(location.hash)");
}

#[test]
fn repairing_the_blocked_bank_changes_its_outcome() {
    let page = Page::open(BLOCKED_BANK);
    page.click(LAST_PART);
    page.click(FOLD);
    page.wait_text("[data-test=now-broken]", "termination");
    let blocked = page.text("[data-test=now]");
    page.click("[data-test=beat-next]");
    page.wait_for("[data-test=repaired]");
    page.click(LAST_PART);
    page.click(FOLD);
    assert_ne!(page.text("[data-test=now]"), blocked);
    assert_eq!(page.count("[data-test=now-broken], [data-test=skip-offer]"), 0);
}

#[test]
fn a_short_window_shows_repair_and_what_is_broken() {
    const REPAIR: &str = "[data-test=repair-fault], [data-test=skip-offer]";
    const BROKEN: &str = "[data-test=now-broken]";
    let page = Page::open_sized(PAUSED_BANK, 1366, 650);
    page.wait_for(CARD);
    for part in 1..=page.count(".bar[data-test=beat]") {
        page.click(&format!(".bar[data-test=beat]:nth-child({part})"));
        for css in [REPAIR, BROKEN, ".option:last-child"] {
            assert!(page.count(css) == 0 || is_in_view(&page, css), "{css} in part {part}");
        }
    }
    assert_eq!([REPAIR, BROKEN].map(|css| page.count(css)), [1, 1]);
}

#[test]
fn a_late_fault_moves_before_the_last_request() {
    let page = Page::open("#/quorum?do=1s.crash.B&note=chapter.2");
    page.click(FOLD);
    page.click("[data-test=move-earlier]");
    page.wait_for(".fault-card.folded");
    page.click(FOLD);
    page.wait_for("[data-test=now]");
    assert_eq!(page.count("[data-test=late]"), 0);
}

#[test]
fn the_older_card_folds_and_undoing_the_setting_keeps_the_fault() {
    let page = Page::open("#/quorum?at=12");
    page.click("[data-test=key-r-1]");
    page.wait_for("[data-test=fold-change][aria-expanded=true]");
    crash(&page, 1);
    page.wait_for("[data-test=fold-change][aria-expanded=false]");
    page.click("[data-test=undo-change]");
    page.wait_text("#key-r", "3");
    page.wait_count(HEADING, 1);
    page.click("[data-test=key-r-1]");
    page.wait_for("[data-test=fold-what-if][aria-expanded=false]");
    page.wait_for("[data-test=fold-change][aria-expanded=true]");
}

#[test]
fn a_setting_leaves_the_card_open_at_the_last_part() {
    let page = Page::open(PAUSED_BANK);
    page.wait_for(CARD);
    page.click(LAST_PART);
    page.wait_for("[data-test=now]");
    page.click("[data-test='key-participants+1']");
    page.wait_for("[data-test=fold-change][aria-expanded=true]");
    assert_eq!(page.count("[data-test=fold-what-if][aria-expanded=true]"), 1);
}

#[test]
fn a_rule_that_is_off_gets_the_card() {
    let page = Page::open("#/two-phase-commit?off=check-money&note=chapter.2");
    page.wait_text(HEADING, "A node does not check the balance");
    page.click(LAST_PART);
    page.wait_for("[data-test=luck] a[href*='off=check-money']");
    page.click(UNDO);
    page.wait_gone(CARD);
}

#[test]
fn a_request_opens_free_play_and_undo_returns_to_the_card() {
    let page = Page::open("#/quorum?at=12");
    crash(&page, 1);
    page.click("[data-test=stage] .node[data-target=n2]");
    page.wait_text("[data-test=selected]", "These continue in Free play");
    page.click("[data-test=do-read]");
    page.click("[data-test=free] [data-test=undo]");
    page.wait_text(HEADING, "Clinic B crashes");
}

#[test]
fn a_slide_has_two_rows() {
    let page = Page::open("#/quorum?at=0");
    page.click("[data-test=present]");
    page.wait_for("[data-test=lecture]");
    crash(&page, 1);
    page.click(FOLD);
    page.wait_count("[data-test=lecture] [data-test=now]", 2);
}

#[test]
fn only_a_story_embed_has_the_card_and_it_offers_no_free_play() {
    let page = Page::open("#/quorum?at=12&embed=story");
    crash(&page, 1);
    assert_eq!(page.count("[data-test=continue-free]"), 0);
    page.visit(&format!("{BLOCKED_BANK}&embed=1"));
    page.wait_for("[data-test=diagram]");
    assert_eq!(page.count(CARD), 0);
}

#[test]
fn the_folded_card_leaves_room_for_an_answered_question() {
    let link = "#/raft?do=234.328ms.crash.B~1.165083s.reading.S1.temperature.64&skip=12\
                &note=chapter.2";
    for (width, height) in [(1440, 790), (1366, 650), (390, 750)] {
        let page = Page::open_sized(link, width, height);
        page.wait_for(CARD);
        page.click(".bar[data-test=beat]:nth-child(7)");
        page.click("[data-test=option]");
        page.wait_for(".verdict .reason");
        assert_eq!(page.count("[data-test=fault-summary]"), 0);
        assert!(is_in_view(&page, ".telling h2"), "{width} × {height}");
        assert!(width < 600 || is_in_view(&page, ".verdict .reason"), "{width} × {height}");
    }
}

#[test]
fn a_worse_result_says_so_and_a_closing_part_keeps_the_card() {
    let page = Page::open(BLOCKED_BANK);
    page.click(FOLD);
    page.wait_text("[data-test=trend]", "worse");
    assert_eq!(page.text(UNDO), "Undo");
    assert_eq!(page.axe(), [""; 0]);
    page.visit("#/quorum?do=20.411ms.crash.B&note=chapter.2");
    page.wait_text(HEADING, "Clinic B");
    page.click(LAST_PART);
    page.wait_text("[data-test=earlier-what-if]", "Sees the allergy");
    page.click("[data-test=earlier-what-if] a");
    page.wait_for(CARD);
}

#[test]
fn a_result_that_goes_wrong_in_both_runs_is_marked_twice() {
    let page = Page::open("#/quorum?chapter=1&do=0.split.E");
    page.click(FOLD);
    page.wait_count("[data-test=fails]", 2);
    assert_eq!(page.count(".fault-now [data-test=fails]"), 1);
    page.wait_text("[data-test=what-if-news]", "(goes wrong). With");
}

#[test]
fn the_buttons_of_the_card_share_one_line() {
    for (width, height) in [(1440, 790), (1366, 650), (390, 750)] {
        let page = Page::open_sized(PAUSED_BANK, width, height);
        page.click(LAST_PART);
        page.wait_for("[data-test=continue-free]");
        let (_, repair_top, _, repair_height) = page.rect("[data-test=skip-offer]");
        let (_, other_top, ..) = page.rect("[data-test=continue-free]");
        assert!((other_top - repair_top).abs() < repair_height / 2.0, "{width} × {height}");
    }
}

#[test]
fn a_phone_shows_a_long_part_together_with_its_row() {
    let page = Page::open_sized("#/message-queue?do=0.crash.B&note=chapter.2", 390, 750);
    page.click(LAST_PART);
    page.wait_for(".fault-news");
    for css in [".telling h2.result", ".fault-news [data-test=now]"] {
        assert!(is_in_view(&page, css), "{css}");
    }
    assert_eq!(page.axe(), [""; 0]);
}

#[test]
fn the_card_says_and_announces_why_no_result_changes() {
    let page = Page::open("#/quorum?do=0.crash.E&note=chapter.2&at=27");
    page.click(FOLD);
    for css in ["[data-test=fate]", "[data-test=what-if-news]"] {
        page.wait_text(css, "is lost without it too");
    }
    assert!(is_in_view(&page, "[data-test=fate]"));
}

#[test]
fn the_part_its_changed_rows_and_what_is_broken_are_in_view_together() {
    const LAST_CAUSE: &str = ".explained:not(:has(~ .explained)) .cause";
    for (width, height) in [(1440, 790), (1366, 650)] {
        for (link, title) in [
            ("#/2pc?chapter=2&do=37919us.pause.C&at=end", "The transfer never finishes"),
            ("#/quorum?chapter=2&do=26411us.pause.D&at=end", "Only three of five charts"),
            ("#/idempotency?chapter=2&do=150ms.crash.S&at=end", "Ana pays nothing"),
        ] {
            let page = Page::open_sized(link, width, height);
            page.wait_text(".telling h2", title);
            page.wait_for("[data-test=now-broken]");
            let (text, broken) = ("[data-test=beat-text]", "[data-test=now-broken]");
            for css in [".telling h2", text, ".explained .cause", LAST_CAUSE, broken] {
                assert!(page.count(css) == 0 || is_in_view(&page, css), "{css} of {link}");
            }
        }
    }
}

#[test]
fn a_part_has_its_cause_which_the_card_does_not_repeat() {
    let page = Page::open(PAUSED_BANK);
    page.click(LAST_PART);
    page.wait_text("[data-test=beat-text]", "A prepared node waits");
    page.wait_count(".fault-card .cause", 1);
    page.wait_text("[data-test=what-if-news]", "With the ");
    assert!(!page.text(".fault-card").contains("A prepared node waits"));
}
