//! Implements `--pages FOLDER [URL]`, which adds static HTML pages to the built site in `FOLDER`.
//! They can be read without loading the engine (the lab's WebAssembly code).
//!
//! It writes these files in `FOLDER`:
//!
//! - `index.html` already exists, and gains the home page, which renders before any script has
//!   loaded.
//! - `quorum.html`, `glossary.html` and so on are one document for each pattern and guide page.
//!   Each has its own title and description, for search engines, previews and browsers without
//!   Wasm.
//! - `first-….json` files hold the opening of each chapter, which is shown while the engine loads.
//! - `sitemap.xml` lists the documents. It is written only if the URL of the site is given.

mod first_paint;
mod metadata;
#[cfg(test)]
mod tests;

use crate::guide::closing::{
    interview_questions, misconceptions_and_figures, next_pattern_link, story_url, when_to_use,
};
use crate::guide::home::{LIVE, StoryProgress, entries, home, live_scene};
use crate::guide::write::{LAB, UrlContext};
use crate::guide::{self, Page, pictures, recap};
use crate::lesson::{About, Catalog};
use crate::patterns::catalog;
use maud::{DOCTYPE, Markup, PreEscaped, html};
use metadata::{SiteUrl, open_graph, without_open_graph};
use std::path::Path;
use std::{fs, io};

/// Opening tag of the loading screen in `index.html`. The home page is inserted before it.
const LOADING_SCREEN: &str = "<main class=\"arrival\"";
/// Opening tag of the home page in `index.html`.
const HOME: &str = "<main class=\"home\" id=\"home\">";
/// The file name of the picture that social media and chat programs show for a link to the home
/// page or to a page of the guide.
const PREVIEW: &str = "preview.png";
/// The Content Security Policy of pages without scripts.
const POLICY: &str = "default-src 'none'; style-src 'self'; style-src-attr 'unsafe-inline'; \
    img-src 'self' data:; frame-src 'self'; base-uri 'none'; form-action 'none'";

/// A static page about one pattern or one topic of the guide.
struct Document {
    file: String,
    title: String,
    description: &'static str,
    /// The file name of the picture that is shown in previews of links to this page.
    preview: String,
    body: Markup,
}

/// Writes the home page and the documents into the folder of a built page, replacing earlier ones.
/// `url` is the public address of that folder, if known.
pub fn write(folder: &Path, url: Option<&str>) -> Result<(), String> {
    let site = url.map(SiteUrl::parse).transpose()?;
    let catalog = catalog();
    let path = folder.join("index.html");
    let index = fs::read_to_string(&path).map_err(|why| format!("{}: {why}", path.display()))?;
    let (before, rest) = index
        .split_once(LOADING_SCREEN)
        .ok_or_else(|| format!("{} has no `{LOADING_SCREEN}`", path.display()))?;
    let before = before.split_once(HOME).map_or(before, |(before, _old_home)| before);
    let picture_html = |name: &str| {
        let picture = match name {
            LIVE => live_scene(&catalog),
            pattern => catalog.get(pattern).map(pictures::poster),
        };
        picture.map(Markup::into_string).unwrap_or_default()
    };
    let documents = documents(&catalog);
    let home = html! { (home(&catalog, |_| StoryProgress::New, picture_html)) (links(&documents)) };
    let before = with_open_graph(&first_paint::without_index(before), site.as_ref());
    let before =
        before.replacen("<title>", &(first_paint::write(folder, &catalog)? + "<title>"), 1);
    save(
        &path,
        &format!("{before}{HOME}{}</main>\n    {LOADING_SCREEN}{rest}", home.into_string()),
    )?;
    let styles = styles(&index);
    for document in &documents {
        save(&folder.join(&document.file), &render(document, &styles, site.as_ref()))?;
    }
    let Some(site) = site else { return Ok(()) };
    let files = documents.iter().map(|document| document.file.as_str());
    save(&folder.join("sitemap.xml"), &site.sitemap(files))?;
    site.robots().map_or(Ok(()), |robots| save(&folder.join("robots.txt"), &robots))
}

/// Returns a document for each pattern, then one for each page of the guide.
fn documents(catalog: &Catalog) -> Vec<Document> {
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

/// Renders plain links to the static pages, because crawlers do not follow `#/` links. These links
/// are not part of [`home`], because that function is also used in development builds, which have
/// no static pages.
fn links(documents: &[Document]) -> Markup {
    html! {
        details.sources.documents data-test="documents" {
            summary { "Read as plain pages" }
            nav.more-pages aria-label="Plain pages" {
                @for document in documents { a href=(document.file) { (document.title) } }
            }
        }
    }
}

/// Puts the home page's Open Graph tags into `start`, the beginning of `index.html`.
fn with_open_graph(start: &str, site: Option<&SiteUrl>) -> String {
    let mut start = without_open_graph(start);
    let description = start.split('<').find(|tag| tag.contains("name=\"description\""));
    let description = description.and_then(|tag| attribute(tag, "content")).unwrap_or_default();
    let tags = open_graph(site, "", "patternscope", PreEscaped(description), PREVIEW).into_string();
    start.insert_str(start.find("<title>").unwrap_or(start.len()), &tags);
    start
}

/// Returns the value of a quoted attribute, still escaped.
fn attribute<'t>(tag: &'t str, name: &str) -> Option<&'t str> {
    let (_, rest) = tag.split_once(&format!("{name}=\""))?;
    Some(rest.split_once('"')?.0)
}

/// Returns the URLs of a page's style sheets.
fn styles(index: &str) -> Vec<&str> {
    let links =
        index.split('<').filter(|tag| tag.starts_with("link") && tag.contains("stylesheet"));
    links.filter_map(|tag| Some(attribute(tag, "href")?.trim_start_matches("./"))).collect()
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

fn render(document: &Document, styles: &[&str], site: Option<&SiteUrl>) -> String {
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
            }
            body.document {
                header.top { a.brand href=(LAB) { "patternscope" } }
                main { (body) }
            }
        }
    };
    page.into_string()
}

/// Writes a file, and removes its compressed copies, which a host would send in its place.
fn save(path: &Path, text: &str) -> Result<(), String> {
    let failed = |why: io::Error| format!("{}: {why}", path.display());
    for copy in ["br", "gz"].map(|extension| path.with_added_extension(extension)) {
        if copy.exists() {
            fs::remove_file(copy).map_err(failed)?;
        }
    }
    fs::write(path, text).map_err(failed)
}
