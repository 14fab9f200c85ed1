//! The static HTML document of each pattern and each guide page, with its title, sections and
//! Content Security Policy. The home page links to them under "Read as plain pages".

use super::metadata::{PREVIEW, SiteUrl, open_graph};
use crate::guide::closing::{
    interview_questions, misconceptions_and_figures, next_pattern_link, story_url, when_to_use,
};
use crate::guide::home::entries;
use crate::guide::urls::{LAB, UrlContext};
use crate::guide::{self, Page, header, recap, search};
use crate::lesson::{About, Catalog};
use crate::view::icons::icon;
use maud::{DOCTYPE, Markup, html};

/// The Content Security Policy of the static pages. Their only scripts are the search and the
/// choice of colors.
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
    body: Markup,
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
        body: guide::pages::page(page, catalog, UrlContext::Document),
    });
    patterns.chain(pages).collect()
}

/// Renders the home page's links to the static pages. Crawlers need them, as they do not follow
/// `#/` links. `guide::home` leaves them out, because development builds have no static pages.
pub(super) fn links(documents: &[Document]) -> Markup {
    html! {
        details.sources.documents data-test="documents" {
            summary { "Read as plain pages" }
            nav.more-pages aria-label="Plain pages" {
                @for document in documents { a href=(document.file) { (document.title) } }
            }
        }
    }
}

/// Renders a pattern's static page: its idea, a recap of its story and the closing sections.
fn pattern(catalog: &Catalog, about: &About) -> Markup {
    html! {
        article.guide data-page=(about.name) {
            h1 { (about.title) }
            p.lead { (about.idea) }
            p {
                a.button.primary href=(story_url(about.name, UrlContext::Document)) {
                    "Play the story"
                }
            }
            div.seen-parts { (recap::cards(catalog, about.name, UrlContext::Document)) }
            (interview_questions(about.name, UrlContext::Document))
            (when_to_use(catalog, about.name, UrlContext::Document))
            (misconceptions_and_figures(about.name, UrlContext::Document))
            (next_pattern_link(catalog, about.name, UrlContext::Document))
        }
    }
}

fn top_bar() -> Markup {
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
                @for (class, path) in ["system", "sun", "moon"].map(icon) {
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
                script src="./theme.js" {}
                script src="./search-button.js" defer {}
            }
            body.document {
                (top_bar())
                main { (body) }
            }
        }
    };
    page.into_string()
}
