//! Prerenders the opening of each story chapter as HTML. `static/first-paint.js` shows that HTML
//! while the engine (the lab's WebAssembly code) loads.
//!
//! The output has two parts:
//!
//! - One JSON file for each chapter, such as `first-quorum-1-HASH.json`. It holds the page's
//!   markup, and the scene in each layout size.
//! - A `<meta name="first-paint">` tag in `index.html`. It lists each pattern's names and title,
//!   and says which JSON file belongs to which link.
//!
//! Once the engine has loaded, the live page from `page/src` takes over. The prerendered markup has
//! the same structure and classes, so the same style sheets lay it out. It leaves out what depends
//! on the window's size, such as the diagram. `tests/e2e/tests/all/first_paint.rs` compares the two
//! pages for every chapter.
//!
//! A click on a prerendered control is passed on to the same control on the live page. For that,
//! each control has a `data-live` attribute with the selector of its live counterpart.

mod frame;
mod stage;
mod story;
#[cfg(test)]
mod tests;

use course::catalog::{Catalog, CatalogEntry};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Room, Scene};
use lesson::link::Link;
use maud::{Html, html};
use serde_json::{Map, Value, json};
use session::Session;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;
use view::icons;

/// Start of the `<meta>` tag that lists the prerendered files.
const INDEX: &str = "<meta name=\"first-paint\"";

/// A prerendered page.
struct Opening {
    /// The URL fragments that open exactly this page.
    links: Vec<String>,
    file: String,
    json: String,
}

/// Writes the openings into `folder`. Returns the `<meta>` tag with their index.
pub(super) fn write(folder: &Path, catalog: &Catalog) -> Result<String, String> {
    let mut index = Vec::new();
    for listed in catalog.listed() {
        let mut files = Map::new();
        for Opening { links, file, json } in openings(catalog, listed) {
            super::save(&folder.join(&file), &json)?;
            files.extend(links.into_iter().map(|link| (link, json!(file))));
        }
        let (name, title) = (listed.about.name, listed.about.title);
        let aliases: Vec<&str> = listed.aliases.iter().map(|(alias, _)| *alias).collect();
        index.push(json!({ "name": name, "title": title, "aliases": aliases, "files": files }));
    }
    Ok(html! { meta name="first-paint" content=(Value::from(index)); }.into_string())
}

/// Removes from `html` the `<meta>` index that an earlier `--pages` command wrote.
pub(super) fn without_index(html: &str) -> String {
    let Some((before, tag)) = html.split_once(INDEX) else { return html.to_string() };
    [before, tag.split_once('>').map_or("", |(_, after)| after)].concat()
}

/// Returns the opening of each of a pattern's chapters.
fn openings(catalog: &Catalog, listed: &CatalogEntry) -> Vec<Opening> {
    let name = listed.about.name;
    let storyboard = catalog.get(name).and_then(|lesson| lesson.storyboard());
    let chapters = storyboard.map_or(&[][..], |storyboard| storyboard.chapters);
    let opening = |(number, link): (u32, Link)| {
        let json = render(&Session::open(catalog, link.clone())?)?.to_string();
        let aliases = listed.aliases.iter().map(|(alias, _)| Link::of(alias));
        let aliases = aliases.filter(|alias| catalog.resolve_alias(alias.clone()) == link);
        let spellings = |link: Link| [format!("#{link}"), format!("#{}", link.to_url_safe())];
        let links = aliases.chain([link.clone()]).flat_map(spellings).collect();
        // Put a hash of the content in the name, so that a browser never uses a cached file from
        // another version of the lab.
        let mut hasher = DefaultHasher::new();
        hasher.write(json.as_bytes());
        let file = format!("first-{name}-{number}-{:08x}.json", hasher.finish() as u32);
        Some(Opening { links, file, json })
    };
    (1..).zip(chapters.iter().map(|chapter| chapter.link(name))).filter_map(opening).collect()
}

/// Renders the page of `session`. Returns `None` unless it shows a part of a chapter and a scene.
fn render(session: &Session) -> Option<Value> {
    let scenes: Vec<Scene> =
        Room::ALL.into_iter().filter_map(|it| session.inspector().scene(it)).collect();
    let part = session.story().part().filter(|_| !scenes.is_empty())?;
    let scene = |scene: &Scene| {
        json!({
            "width": scene.room.area().width,
            "height": scene.room.area().height,
            "isNarrow": scene.room == Room::Narrow,
            "svg": stage::scene(scene).into_string(),
            "verdict": stage::verdict(scene).into_string(),
        })
    };
    Some(json!({
        "html": frame::page(session, part).into_string(),
        "smallestText": MIN_FONT_SIZE,
        "scenes": scenes.iter().map(scene).collect::<Vec<_>>(),
    }))
}

fn icon(name: &str) -> Html {
    let (class, d) = icons::class_and_path(name);
    html! {
        svg class=(class) viewBox="0 0 16 16" width="16" height="16" aria-hidden="true" {
            path d=(d) {}
        }
    }
}
