//! Tests what a screen reader is given: the live regions, and the focus on arrival.

use e2e::{Key, Page};

const EXERCISE: &str = "#/quorum?exercise=stale-read";
const NEXT: &str = "[data-test=beat-next]";
const ARRIVAL: &str = "[data-test=arrival]";
const NEWS: &str = "[data-test=announcement]";
const SLIDER: &str = "[data-test=scrub]";

/// A script that collects the new text of every live region in `announced`.
const LISTEN: &str = "
    window.announced = [];
    new MutationObserver((changes) => {
        const regions = changes.map(({ target }) =>
            (target.closest ? target : target.parentElement)
                ?.closest('[aria-live], [role=status], [role=alert]'));
        for (const region of new Set(regions)) {
            const isHeard = region?.checkVisibility() && region.getAttribute('aria-live') != 'off';
            if (isHeard && region.textContent.trim()) announced.push(region.textContent);
        }
    }).observe(document.body, { subtree: true, childList: true, characterData: true })";

/// Collects the announcements that follow the one about the page itself.
fn listen(page: &Page) {
    page.wait_text(ARRIVAL, ".");
    page.exec(LISTEN);
}

/// Returns the announcements since the last call.
fn announcements(page: &Page) -> Vec<String> {
    serde_json::from_value(page.exec("return announced.splice(0)")).expect("texts")
}

#[test]
fn a_part_of_a_story_is_announced_once() {
    let page = Page::open_animated("#/raft?at=20");
    crate::panels::open(&page, "algorithm");
    page.wait_for(".line.now");
    page.exec(
        "const speed = document.querySelector('select.speed');
         speed.selectedIndex = speed.length - 1;
         speed.dispatchEvent(new Event('change', { bubbles: true }))",
    );
    listen(&page);
    page.wait_during("playback", crate::PLAYING, || page.click(NEXT));
    page.wait_until("the next part", &format!("!({})", crate::PLAYING));
    page.wait_still(".telling h2");
    let heard = announcements(&page);
    assert!(heard.len() == 2 && heard[0] == "Playing.", "{heard:#?}");
    assert!(heard[1].contains(&page.text(".telling h2")), "{heard:#?}");
}

#[test]
fn an_exercise_keeps_no_announcement_of_the_run_before() {
    for link in ["#/paxos", "#/isolation"] {
        let page = Page::open(link);
        page.click(NEXT);
        page.wait_until("news", "document.querySelector('[data-test=announcement]').textContent");
        page.exec("location.hash = '#/isolation?exercise=lose-a-sale'");
        page.wait_for("[data-test=task]");
        assert_eq!(page.prop("[data-test=announcement]", "textContent").as_deref(), Some(""));
    }
}

#[test]
fn an_exercise_and_free_play_announce_only_the_outcomes_of_actions() {
    let page = Page::open(EXERCISE);
    page.wait_for("[data-test=task]");
    page.exec(LISTEN);
    page.click("[data-test=stage] [data-key=reader]");
    page.wait_for("[data-test=solved]");
    let heard = announcements(&page);
    let verdicts = heard.iter().filter(|text| text.contains("Solved")).count();
    assert!(verdicts == 1 && heard.len() <= 4, "{heard:#?}");

    page.visit("#/raft?workload=idle&live=on&do=400ms.traffic.on&at=1s");
    page.wait_for("[data-test=press-crash]");
    listen(&page);
    let skip_to = |seconds: u32| {
        page.exec(&format!(
            "location.hash = location.hash.replace(/&at=[^&]*/, '') + '&at={seconds}s'"
        ));
        page.wait_for(&format!("[data-test=time][data-us='{seconds}000000']"));
    };
    skip_to(2);
    assert_eq!(announcements(&page), [""; 0], "Traffic is silent");
    page.click("[data-test=press-crash]");
    page.wait_until("the address", "location.hash.includes('crash')");
    page.wait_text("[data-test=live-news]", "You crashed");
    let heard = announcements(&page);
    assert!(heard.len() == 1 && !heard[0].contains("leads"), "{heard:#?}");
    skip_to(4);
    page.wait_text("[data-test=live-news]", "leads");
    let heard = announcements(&page);
    assert!(heard.len() == 1 && heard[0].contains("leads"), "{heard:#?}");
}

#[test]
fn arriving_in_a_lesson_announces_its_name_and_its_part() {
    let page = Page::open("#/quorum?chapter=2");
    let title = page.text(".telling h2");
    let place = "Quorum reads and writes. Story. Chapter 2: The pattern. Part 1 of 9.";
    page.wait_text(ARRIVAL, &format!("{place} {title}. Doctors must not"));
    for (link, text) in [
        ("#/2pc?chapter=1", "Two-phase commit. Story. Chapter 1: The problem. Part 1 of 4."),
        ("#/2pc?live=on", "Two-phase commit. Free play."),
        ("#/2pc?at=end", "Two-phase commit. Summary."),
        ("#/consistency?part=2", "Part 2 of"),
    ] {
        page.exec(&format!("location.hash = '{link}'"));
        page.wait_text(ARRIVAL, text);
    }
}

#[test]
fn arriving_on_another_page_moves_the_focus_to_its_heading() {
    let page = Page::open("#/quorum");
    page.click("[data-test=mode-summary]");
    page.wait_for("[data-test=closing] h2:focus");
    for link in ["#/", "#/glossary", "#/exercises", "#/interview", "#/worksheet"] {
        page.exec(&format!("window.left = document.activeElement; location.hash = '{link}'"));
        let is_there =
            "document.activeElement != left && document.activeElement.matches('main h1')";
        page.wait_until(&format!("the focus on the heading of {link}"), is_there);
    }
}

#[test]
fn a_changed_setting_announces_only_the_change() {
    let page = Page::open("#/quorum?at=20");
    listen(&page);
    page.click("[data-test='key-r+1']");
    page.wait_text("[data-test=change-news]", "You pay");
    let heard = announcements(&page);
    assert!(heard.iter().all(|text| text.starts_with("You changed R from 3 to 4.")), "{heard:#?}");
    assert_eq!(page.count("output:not([aria-live=off]), .lab [role=status]:empty"), 0);
}

#[test]
fn a_question_says_where_its_answers_are() {
    let page = Page::open("#/quorum?at=10");
    page.click(NEXT);
    page.wait_text(NEWS, "The answers follow the question's heading.");
    assert_eq!(page.count(".predict h3 + .options"), 1);
    assert!(!page.text(NEWS).contains(" 1: "), "a screen reader keeps the digits for itself");
}

#[test]
fn a_step_reads_its_line_only_beside_the_algorithm() {
    let page = Page::open("#/quorum?at=12");
    page.click("[data-test=forward]");
    page.wait_text(NEWS, "Clinic");
    assert!(!page.text(NEWS).contains("Line"));
    crate::panels::open(&page, "algorithm");
    page.click("[data-test=forward]");
    page.wait_text(NEWS, "Line");
}

#[test]
fn a_dialog_leaves_no_old_announcement_behind() {
    let page = Page::open("#/quorum?at=2");
    page.click(NEXT);
    page.wait_text(NEWS, "Three ACKs");
    page.click("[data-test=share]");
    page.press(Key::Escape);
    page.wait_gone("dialog[open]");
    assert_eq!(page.text(NEWS), "");
}

#[test]
fn the_steps_of_show_me_are_announced() {
    let page = Page::open("#/quorum?w=5&at=13&with=price~w:3");
    page.wait_for("[data-test=show-title]:focus");
    page.wait_text("[data-test=show-status]", "Before, W = 3");
    for button in ["back", "back", "forward"] {
        page.click(&format!("[data-test={button}]"));
        page.wait_text("[data-test=show-status]", &page.text("[data-test=caption]"));
    }
}

#[test]
fn the_people_in_a_scene_are_buttons_before_the_focus_gets_there() {
    let page = Page::open("#/quorum");
    page.press(Key::Tab);
    page.wait_for("[data-test=stage] [data-key=reader].acts");
}

#[test]
fn a_search_result_in_a_lesson_gets_the_focus() {
    let page = Page::open("#/quorum");
    page.wait_loaded();
    for (query, title) in [("fencing token", "Fencing token"), ("partition", "Partition")] {
        page.click(".top .search-button");
        page.type_keys(".search-dialog[open] input", query);
        page.wait_text(".search-dialog [aria-selected=true]", query);
        page.press(Key::Enter);
        page.wait_text("[data-test=reason] h2:focus", title);
    }
    // A screen reader would leave the time, which is a button, out of an announcement.
    page.click("[data-test=moment] [role=button]");
    page.wait_text("[data-test=moment-news]", "The picture shows it now.");
    page.click("[data-test=back]");
    page.wait_text("[data-test=moment]", "The run stops at");
    page.wait_text("[data-test=moment-news]", &page.text("[data-test=moment]"));
    assert_eq!(page.count(".why :is([role=status], [aria-live]) [role=button]"), 0);
}

#[test]
fn a_key_in_the_grid_speaks_only_the_main_figures_of_its_square() {
    const SQUARE: &str = "[data-test=value][aria-checked=true]:focus";
    let page = Page::open("#/quorum?n=3&tab=measure.values-r");
    page.wait_text(ARRIVAL, "Measure is open.");
    page.wait_for("[data-state=final] [role=radiogroup][aria-label^=Measure]");
    page.exec("document.querySelector('[data-test=value][aria-checked=true]').focus()");
    page.exec(LISTEN);
    let before = page.attr(SQUARE, "aria-label").expect("a label");
    page.press(Key::Left);
    page.wait_for("[data-test=change][aria-busy=false]");
    page.exec("return new Promise((done) => setTimeout(done, 1000))");
    assert_eq!(announcements(&page), [""; 0]);
    let label = page.attr(SQUARE, "aria-label").expect("a label");
    let all = page.prop("[data-test=all-figures]", "textContent").expect("a text");
    assert!(label != before && label.split(' ').count() <= 30, "{label}");
    assert!(all.len() > label.len() && all.split('.').next() == label.split('.').next(), "{all}");
}

#[test]
fn a_stepper_says_the_name_and_the_value_of_its_setting() {
    let page = Page::open("#/quorum");
    page.click("[data-test=key-r-1][aria-label='Decrease R, now 3']");
    page.wait_for("[data-test='key-r+1'][aria-label='Increase R, now 2']");
}

#[test]
fn closing_the_list_of_keys_leaves_the_focus_on_a_control() {
    let page = Page::open("#/quorum");
    page.wait_loaded();
    page.exec("document.activeElement.blur()");
    page.press('?');
    page.wait_for("[data-test=keys][open]");
    page.press(Key::Escape);
    page.wait_for(&format!("{NEXT}:focus"));
}

#[test]
fn the_home_page_announces_its_demonstration_only_after_the_crash() {
    let page = Page::open("#/");
    page.wait_for("[data-test=live-crash]");
    let heard = "document.querySelector('.live [aria-live]').innerText";
    assert_eq!(page.exec(&format!("return {heard}")), "");
    page.click("[data-test=live-crash]");
    page.wait_until("the crash", &format!("{heard}.includes('Crashed')"));
}

#[test]
fn a_timeline_keeps_its_spoken_value_while_it_plays() {
    let page = Page::open_animated("#/quorum?workload=empty&live=on");
    let spoken = || ["aria-valuenow", "aria-valuetext"].map(|it| page.attr(SLIDER, it));
    let time = "document.querySelector('[data-test=time]').dataset.us";
    page.wait_for(&format!("{SLIDER}[aria-valuenow]"));
    let (before, start) = (spoken(), page.exec(&format!("return {time}")));
    page.wait_until("a later time", &format!("{time} != {start}"));
    assert_eq!(spoken(), before);
    page.click("[data-test=play]");
    page.wait_for(&format!("{SLIDER}[aria-valuetext$=s]:not([aria-valuenow])"));
}
