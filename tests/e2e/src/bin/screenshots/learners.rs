//! The pictures of docs/using-the-lab.md: the bank transfer, a crash, its recovery and its link.

use e2e::Page;

use crate::picture::{Album, Result};

const NEXT: &str = "[data-test=beat-next]";

pub fn capture(album: &Album) -> Result {
    let page = Page::open_sized("#/two-phase-commit?chapter=1&part=3", 1200, 600);
    page.wait_for("[data-test=option]");
    album.save(&page, "bank-question")?;

    page.visit("#/two-phase-commit?chapter=2&part=4");
    page.click("[data-test=stage] .node[data-target=n0]");
    page.wait_for("[data-test=selected] [data-test=crash]");
    album.save(&page, "bank-crash")?;

    page.click("[data-test=selected] [data-test=crash]");
    page.click("[data-test=option]:nth-of-type(1)");
    page.wait_text(NEXT, "Restart the coordinator");
    album.save(&page, "bank-blocked")?;

    page.click(NEXT);
    page.wait_text("[data-test=beat-count]", "Part 7 of");
    page.click("[data-test=option]:nth-of-type(2)");
    page.wait_text("[data-test=beat-count]", "Part 8 of");
    page.click(NEXT);
    page.wait_text("[data-test=beat-count]", "Part 9 of");
    page.set_viewport(1200, 760);
    page.click("[data-test=fold-what-if]");
    page.click("[data-test=drawer]");
    page.click("[data-test=zoom-all]");
    page.wait_still("[data-test=diagram]");
    album.save(&page, "bank-recovered")?;

    page.click("[data-test=share]");
    page.wait_text("[data-test=shared]", "Link copied");
    // The test server has another address each time.
    page.exec(
        "const field = document.querySelector('[data-test=shared-link]');
        field.value = 'http://127.0.0.1:8080/' + new URL(field.value).hash;
        field.select();",
    );
    album.save_part(&page, "bank-share", ["[data-test=share]", "[data-test=shared]"])?;
    page.assert_no_console_errors();
    Ok(())
}
