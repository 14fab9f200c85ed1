//! The links in the header of the home page, the guide's pages and the static pages. `index.html`
//! repeats them.

use super::Page;
use super::urls::{LAB, UrlContext};
use session::page_names::TEACHERS;

/// The title of the home page's section for teachers.
pub(super) const FOR_TEACHERS: &str = "For teachers";

/// Returns the URL and the text of each link.
pub fn links(context: UrlContext) -> [(String, &'static str); 4] {
    // The fragment is the section's id, so the static home page scrolls there without the engine.
    let teachers = match context {
        UrlContext::Lab => format!("#{TEACHERS}"),
        UrlContext::Document => format!("{LAB}#{TEACHERS}"),
    };
    [
        (context.page(Page::Which.name()), "Which pattern when?"),
        (context.page(Page::Interview.name()), "Interview"),
        (context.page(Page::Exercises.name()), "Exercises"),
        (teachers, FOR_TEACHERS),
    ]
}
