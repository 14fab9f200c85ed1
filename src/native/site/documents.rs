//! The static HTML document of each pattern and each guide page, with its title, sections and
//! Content Security Policy. The home page links to them under "Read as plain pages".

use super::metadata::{PREVIEW, SiteUrl, open_graph};
use crate::guide::closing::{next_pattern_link, story_url};
use crate::guide::home::entries;
use crate::guide::text_lessons::{self, Part, TextLesson, markup};
use crate::guide::urls::{LAB, UrlContext};
use crate::guide::{self, Page, header, pictures, search, summary};
use course::catalog::Catalog;
use lesson::{About, SceneOptions};
use maud::{DOCTYPE, Html, html};
use session::trade_offs::{DemonstrationRun, Excerpt};
use view::icons::class_and_path;

/// The Content Security Policy of the static pages. Their only scripts are the search, the Print
/// button and the choice of colors.
const POLICY: &str = "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self'; \
    style-src-attr 'unsafe-inline'; img-src 'self' data:; frame-src 'self'; base-uri 'none'; \
    form-action 'none'";

/// A static page about one pattern or one topic of the guide.
pub(super) struct Document {
    pub(super) file: String,
    title: String,
    description: &'static str,
    /// The file name of the picture that is shown in previews of links to this page.
    preview: String,
    body: Html,
}

/// Returns a document for each pattern, then one for each page of the guide.
pub(super) fn documents(catalog: &Catalog) -> Vec<Document> {
    let patterns = entries().into_iter().filter_map(|entry| {
        let about = catalog.get(entry.pattern)?.about();
        Some(Document {
            file: UrlContext::Document.pattern(entry.pattern),
            title: format!("{}, step by step", about.title),
            description: about.idea,
            preview: format!("preview-{}.png", entry.pattern),
            body: pattern(catalog, &about),
        })
    });
    let pages = Page::all().into_iter().map(|page| Document {
        file: UrlContext::Document.page(page.name()),
        title: page.title().to_string(),
        description: page.description(),
        preview: PREVIEW.to_string(),
        body: match text_lessons::named(page.name()) {
            Some(lesson) => text_lesson(catalog, lesson),
            None => guide::pages::page(page, catalog, UrlContext::Document),
        },
    });
    patterns.chain(pages).collect()
}

/// Renders the home page's links to the static pages. Crawlers need them, as they do not follow
/// `#/` links. `guide::home` leaves them out, because development builds have no static pages.
pub(super) fn links(documents: &[Document]) -> Html {
    html! {
        details.sources.documents data-test="documents" {
            summary { "Read as plain pages" }
            nav.more-pages aria-label="Plain pages" {
                @for document in documents { a href=(document.file) { (document.title) } }
            }
        }
    }
}

/// Renders a pattern's static page: its idea, and then its summary in the order of the lab's.
fn pattern(catalog: &Catalog, about: &About) -> Html {
    let (name, context) = (about.name, UrlContext::Document);
    html! {
        article.guide.pattern-summary data-page=(name) {
            h1 { (about.title) }
            p.lead { (about.idea) }
            div.summary-top {
                (summary::heading(catalog, name))
                (summary::print_button())
                a.button.primary href=(story_url(name, context)) { "Play the story" }
            }
            div.essentials {
                (summary::linked_answer(catalog, name))
                (summary::essentials(catalog, name, context))
            }
            div.summary-details { (summary::details(name, context)) }
            div.ways-onward { (next_pattern_link(catalog, name, context)) }
            (summary::sources(about))
        }
    }
}

/// Renders a text lesson's static page. The last part of each chapter has pictures.
fn text_lesson(catalog: &Catalog, lesson: &TextLesson) -> Html {
    let context = UrlContext::Document;
    let sides = |part: &Part| -> Vec<DemonstrationRun> {
        let side = |it: &Excerpt| {
            Some(it.demonstration_run(catalog.get(&it.link.pattern)?, catalog.run(&it.link)?))
        };
        part.sides.iter().filter_map(|(it, _)| side(it)).collect()
    };
    html! {
        article.guide data-page=(lesson.name) {
            h1 { (lesson.title) }
            p.lead { (lesson.card("hook")) }
            p { a.button.primary href=(context.run(lesson.name)) { "Play the lesson" } }
            @for part in &lesson.parts {
                @let is_last = lesson.chapter(part.chapter).next_back() == Some(part);
                h2 {
                    a href=(context.run(&lesson.link(part.number).to_string())) {
                        (part.number) ". " (part.title)
                    }
                }
                p.lead { (part.setup) " " (part.text) }
                div.seen-parts {
                    @for DemonstrationRun { label, link, trace, outcome, .. } in sides(part) {
                        a.card href=(context.run(&link.to_string())) {
                            @if is_last {
                                (pictures::still(&trace, outcome.event, &SceneOptions::default()))
                            }
                            span.lesson { strong { (label) } span { (outcome.text) } }
                        }
                    }
                }
            }
            (markup::closing(lesson, context))
        }
    }
}

fn top_bar() -> Html {
    html! {
        header.top {
            a.brand href=(LAB) { "patternscope" }
            span.space {}
            nav.modes aria-label="To read" {
                @for (href, text) in header::links(UrlContext::Document) {
                    a href=(href) { (text) }
                }
            }
            (search::button("Search"))
            button.button.square.bare.theme aria-label="Colors" data-test="theme" {
                @for (class, path) in ["system", "sun", "moon"].map(class_and_path) {
                    svg class=(class) viewBox="0 0 16 16" aria-hidden="true" { path d=(path) {} }
                }
            }
        }
    }
}

pub(super) fn render(document: &Document, styles: &[&str], site: Option<&SiteUrl>) -> String {
    let Document { file, title, description, preview, body } = document;
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (title) " · patternscope" }
                meta name="description" content=(description);
                (open_graph(site, file, title, description, preview))
                link rel="icon" type="image/svg+xml" href="./icon.svg";
                @for style in styles { link rel="stylesheet" href={ "./" (style) }; }
                link rel="stylesheet" href="./summary.css";
                script src="./theme.js" {}
                script src="./search-button.js" defer {}
                script src="./print-button.js" defer {}
            }
            body.document {
                (top_bar())
                main { (body) }
            }
        }
    };
    page.into_string()
}
