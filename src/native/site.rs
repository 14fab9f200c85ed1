//! Implements `--pages FOLDER [URL]`, which adds static HTML pages to the built site in `FOLDER`.
//! These pages can be read without loading the engine (the lab's WebAssembly code).
//!
//! The command writes these files in `FOLDER`:
//!
//! - `index.html` already exists. The command inserts the home page into it, so that the home page
//!   renders before any script has loaded.
//! - Each pattern and each guide page gets one document, such as `quorum.html` or `glossary.html`.
//!   Each document has its own title and description, for search engines, previews and browsers
//!   without Wasm.
//! - `first-….json` files hold the opening of each chapter, which is shown while the engine loads.
//! - `home-pictures.json` holds the markup of the home page's animation and posters.
//! - `search-index.json` is loaded when a reader first opens the search.
//! - `sitemap.xml` lists the documents. It is written only if the URL of the site is given. If that
//!   URL is the root of its host, `robots.txt` is written too.

mod documents;
mod first_paint;
mod metadata;
#[cfg(test)]
mod tests;

use crate::guide::home::{LIVE, home, live_scene};
use crate::guide::{pictures, search};
use crate::patterns::catalog;
use course::catalog::Catalog;
use documents::{documents, links, render};
use lesson::AnyLesson;
use maud::html;
use metadata::{SiteUrl, with_open_graph};
use serde_json::json;
use std::path::Path;
use std::{fs, io};

/// Opening tag of the loading screen in `index.html`. The home page is inserted before it.
const LOADING_SCREEN: &str = "<main class=\"arrival\"";
/// Opening tag of the home page in `index.html`.
const HOME: &str = "<main class=\"home\" id=\"home\">";
/// The file that `static/home-pictures.js` fetches.
const HOME_PICTURES: &str = "home-pictures.json";
/// The file that `static/search-dialog.js` fetches.
const SEARCH_INDEX: &str = "search-index.json";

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
    let documents = documents(&catalog);
    let home =
        html! { (home(&catalog, &Default::default(), |_| String::new())) (links(&documents)) };
    let before = with_open_graph(&first_paint::without_index(before), site.as_ref());
    let pictures_tag = format!("<meta name=\"home-pictures\" content=\"./{HOME_PICTURES}\">");
    let tags = first_paint::write(folder, &catalog)? + &pictures_tag;
    let before = before.replace(&pictures_tag, "").replacen("<title>", &(tags + "<title>"), 1);
    save(&folder.join(HOME_PICTURES), &home_pictures(&catalog))?;
    save(
        &path,
        &format!("{before}{HOME}{}</main>\n    {LOADING_SCREEN}{rest}", home.into_string()),
    )?;
    save(&folder.join(SEARCH_INDEX), &search::index(&catalog))?;
    let styles = styles(&index);
    for document in &documents {
        save(&folder.join(&document.file), &render(document, &styles, site.as_ref()))?;
    }
    let Some(site) = site else { return Ok(()) };
    let files = documents.iter().map(|document| document.file.as_str());
    save(&folder.join("sitemap.xml"), &site.sitemap(files))?;
    site.robots().map_or(Ok(()), |robots| save(&folder.join("robots.txt"), &robots))
}

/// Returns the name and the markup of each picture of the home page, as JSON.
fn home_pictures(catalog: &Catalog) -> String {
    let poster = |lesson: &dyn AnyLesson| (lesson.about().name, pictures::poster(lesson));
    let all = catalog.iter().map(poster).chain(live_scene(catalog).map(|scene| (LIVE, scene)));
    let all: Vec<_> = all.map(|(name, markup)| (name, markup.into_string())).collect();
    json!(all).to_string()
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

/// Writes a file, and removes its compressed copies, which a host would send in its place.
fn save(path: &Path, text: &str) -> Result<(), String> {
    let failed = |why: io::Error| format!("{}: {why}", path.display());
    for copy in ["br", "gz"].map(|extension| path.with_added_extension(extension)) {
        if copy.exists() {
            fs::remove_file(copy).map_err(failed)?;
        }
    }
    super::replace::write(path, text).map_err(failed)
}
