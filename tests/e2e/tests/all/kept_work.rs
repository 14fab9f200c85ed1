//! The checks that each kind of work must pass: a reload, a second tab, a closed tab and a full
//! storage, on an own and on a shared computer. The kinds are in `kept_work_*.rs`.

use e2e::Page;

const OLD: &str = "Heron";
/// It is longer than [`OLD`], so a full storage refuses it.
const NEW: &str = "KingfisherKingfisherKingfisherKingfisherKingfisherKingfisherKingfisher";

/// How the answer about the computer affects a kind of work.
#[derive(Copy, Clone, PartialEq)]
pub enum Keeping {
    /// The work starts with the question.
    Asked,
    /// The work follows an answer that was given elsewhere.
    Unasked,
    /// The work always ends with the tab.
    InTab,
}

pub struct Kind {
    pub link: &'static str,
    pub keeping: Keeping,
    /// Leads from the link to the work, also after a reload and in a new tab.
    pub enter: fn(&Page),
    /// Makes the work contain a word.
    pub write: fn(&Page, &str),
    /// Returns the work that is shown.
    pub read: fn(&Page) -> String,
    /// The selector of the notice that the stored work lacks later changes.
    pub outdated: &'static str,
}

/// Says that this is the user's own computer, unless the question has been answered.
pub fn answer_own(page: &Page) {
    page.wait_for("[data-test=ask-computer], [data-test=computer]");
    if page.count("[data-test=own-computer]") > 0 {
        page.click("[data-test=own-computer]");
    }
}

pub fn asks_before_leaving(page: &Page) -> bool {
    page.exec("return !dispatchEvent(new Event('beforeunload', { cancelable: true }))") == true
}

/// Fills `localStorage` or `sessionStorage` to the last byte.
pub fn fill(page: &Page, storage: &str) {
    page.exec(&format!(
        "let text = '';
         for (let size = 1 << 23; size >= 1; ) {{
           try {{
             {storage}.setItem('f', text + 'x'.repeat(size));
             text += 'x'.repeat(size);
           }} catch {{ size >>= 1; }}
         }}"
    ));
}

pub fn check(kind: &Kind) {
    for computer in ["own", "shared"] {
        let is_lasting = computer == "own" && kind.keeping != Keeping::InTab;
        let page = start(kind, computer);
        assert_eq!(asks_before_leaving(&page), !is_lasting, "{computer}: leaving");
        page.reload();
        assert!(shows(&page, kind, OLD), "{computer}: a reload");
        assert_eq!(page.count(kind.outdated), 0, "{computer}: a reload");
        assert_eq!(asks_before_leaving(&page), !is_lasting, "{computer}: leaving after a reload");
        page.in_new_tab(kind.link, || {
            assert_eq!(shows(&page, kind, OLD), is_lasting, "{computer}: a second tab");
            assert_eq!(page.count("[data-test=ask-computer]"), 0, "{computer}: asked again");
        });
        page.replace_tab(kind.link);
        assert_eq!(shows(&page, kind, OLD), is_lasting, "{computer}: a closed tab");
        assert_eq!(is_stored(&page, OLD), is_lasting, "{computer}: the storage");
        page.assert_no_console_errors();
        drop(page);

        let storage = if is_lasting { "localStorage" } else { "sessionStorage" };
        check_full(kind, &start(kind, computer), storage);
    }
}

fn check_full(kind: &Kind, page: &Page, storage: &str) {
    fill(page, storage);
    (kind.write)(page, NEW);
    assert!(asks_before_leaving(page), "full {storage}: leaving");
    page.reload();
    let is_current = shows(page, kind, NEW);
    assert_ne!(is_current, page.count(kind.outdated) > 0, "full {storage}: a reload");
    if storage == "localStorage" {
        page.replace_tab(kind.link);
        (kind.enter)(page);
        page.wait_for(kind.outdated);
    }
    let stored = page.exec(&format!("return JSON.stringify({storage}).includes('{OLD}')"));
    assert_eq!(stored, true, "full {storage}: the older copy stays");
    page.assert_no_console_errors();
}

/// Returns a new browser in which the work contains [`OLD`].
fn start(kind: &Kind, computer: &str) -> Page {
    let page = Page::open(if kind.keeping == Keeping::Asked { kind.link } else { "#/worksheet" });
    page.click(&format!("[data-test={computer}-computer]"));
    if kind.keeping != Keeping::Asked {
        page.visit(kind.link);
    }
    (kind.enter)(&page);
    assert!(!asks_before_leaving(&page), "{computer}: there is no work yet");
    (kind.write)(&page, OLD);
    page
}

fn shows(page: &Page, kind: &Kind, word: &str) -> bool {
    (kind.enter)(page);
    (kind.read)(page).contains(word)
}

fn is_stored(page: &Page, word: &str) -> bool {
    page.exec(&format!("return JSON.stringify(localStorage).includes('{word}')")) == true
}
