//! Tests that the warm-up leaves no trace, and that a change reaches the scene before the story.

use e2e::Page;

/// Records the sums of all scenes that are laid out, and whether one of them outlasts its task.
const WATCH: &str = "
    window.unseen = [];
    window.hasStayed = false;
    new MutationObserver((records) => {
      for (const node of records.flatMap((it) => [...it.addedNodes])) {
        if (node.style?.visibility != 'hidden') continue;
        unseen.push(node.textContent.replace(/\\s/g, ' '));
        hasStayed ||= node.isConnected;
      }
    }).observe(document.body, { subtree: true, childList: true });";

const STATE: &str = "
    dispatchEvent(new Event('blur'));
    return [location.href, history.length, { ...localStorage }, { ...sessionStorage },
      document.querySelector('.middle').innerText, document.querySelector('.left').innerText]";

#[test]
fn the_warm_up_waits_for_an_idle_page_and_leaves_no_trace() {
    let page = Page::open("#/caching");
    page.wait_for("[data-warm=caching]");
    page.exec(WATCH);
    page.exec("document.body.setAttribute('aria-busy', 'true'); location.hash = '#/quorum?at=20'");
    page.wait_event(20);
    page.wait_until("the story's code", "patternscope.has('quorum-adaptive')");
    page.wait_still("[data-test=stage] .scene");
    let before = page.exec(STATE);
    assert_eq!(page.exec("return unseen.length"), 0);

    page.exec("document.body.removeAttribute('aria-busy')");
    page.wait_for("[data-warm=quorum]");
    assert_eq!(page.exec("return unseen.some((text) => text.includes('2 + 3'))"), true);
    assert_eq!(page.exec("return hasStayed"), false);
    assert_eq!(page.exec(STATE), before);
    page.assert_no_console_errors();
}

#[test]
fn the_card_and_the_address_follow_the_frame_of_the_scene() {
    let page = Page::open("#/quorum?at=20");
    page.wait_for("[data-warm=quorum]");
    let without_a_frame = page.exec(
        "return (async () => {
           const find = (css) => document.querySelector(css);
           const request = window.requestAnimationFrame;
           const held = [];
           window.requestAnimationFrame = (callback) => held.push(callback);
           find('[data-test=\"key-r+1\"]').click();
           while (!/4\\s\\+\\s3/.test(find('.stage .scene').textContent)) {
             await new Promise((done) => setTimeout(done, 5));
           }
           const seen = [find('#key-r').textContent, !!find('[data-test=change]'), location.hash];
           window.requestAnimationFrame = request;
           held.forEach((callback) => requestAnimationFrame(callback));
           return seen;
         })()",
    );
    assert_eq!(without_a_frame, serde_json::json!(["4", false, "#/quorum?at=20"]));
    page.wait_for("[data-test=change]");
    assert!(page.link().contains("r=4"));
}

#[test]
fn a_finished_chapter_is_not_warmed_up_again() {
    let page = Page::open("#/quorum");
    page.wait_for("[data-warm=quorum]");
    page.exec("location.hash = '#/caching'");
    page.wait_for("[data-warm=caching]");
    page.exec(WATCH);
    page.exec("location.hash = '#/quorum'");
    page.wait_for("[data-warm=quorum]");
    assert_eq!(page.exec("return unseen.length"), 0);
}
