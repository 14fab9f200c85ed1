//! Tests the prerendered HTML that shows the start of each chapter while the engine loads.

use super::*;
use crate::patterns::catalog;
use lesson::draw::{Geometry, Item};

/// Parses markup as XML. First rewrites void elements and boolean attributes, because their HTML
/// form is not valid XML.
fn with_xml<T>(markup: &Value, read: impl FnOnce(&roxmltree::Document) -> T) -> T {
    let mut xml = String::new();
    for tag in markup.as_str().expect("markup").split_inclusive('>') {
        let (text, tag) = tag.split_at(tag.find('<').expect("a tag"));
        let mut tag = tag.to_string();
        for name in [" checked", " disabled", " inert", " selected"] {
            for end in [" ", ">"] {
                tag = tag.replace(&format!("{name}{end}"), &format!("{name}=\"\"{end}"));
            }
        }
        xml += text;
        xml += &if tag.starts_with("<input") { tag.replace('>', "/>") } else { tag };
    }
    read(&roxmltree::Document::parse(&xml).unwrap_or_else(|why| panic!("{why} in {xml}")))
}

fn text_of(node: roxmltree::Node) -> String {
    node.descendants().filter(roxmltree::Node::is_text).filter_map(|it| it.text()).collect()
}

fn labels(item: &Item) -> Vec<String> {
    let own = item.shapes.iter().filter_map(|shape| match &shape.geometry {
        Geometry::Text(text) => Some(text.content.clone()),
        _ => None,
    });
    own.chain(item.children.iter().flat_map(labels)).collect()
}

#[test]
fn every_chapter_is_prerendered_with_its_first_text_and_its_scene_in_every_room() {
    let catalog = catalog();
    for listed in catalog.listed() {
        let name = listed.about.name;
        let chapters = catalog.get(name).and_then(|it| it.storyboard()).expect(name).chapters;
        let openings = openings(&catalog, listed);
        assert_eq!(openings.len(), chapters.len(), "{name}");
        for (Opening { links, file, json }, chapter) in openings.iter().zip(chapters) {
            assert!(links.contains(&format!("#{}", chapter.link(name))), "{file}");
            let page: Value = serde_json::from_str(json).expect("JSON");
            let text = with_xml(&page["html"], |xml| text_of(xml.root()));
            let first: String = chapter.parts[0].text_segments().map(|(piece, _)| piece).collect();
            for words in [listed.about.title, chapter.parts[0].title, &first] {
                assert!(text.contains(words), "{file} lacks {words}");
            }
            let session = Session::open(&catalog, chapter.link(name)).expect(name);
            let scenes = Room::ALL.into_iter().filter_map(|room| session.inspector().scene(room));
            for (index, scene) in scenes.enumerate() {
                let drawn: Vec<String> = with_xml(&page["scenes"][index]["svg"], |xml| {
                    xml.descendants().filter(|it| it.has_tag_name("text")).map(text_of).collect()
                });
                assert_eq!(
                    drawn,
                    scene.items_back_to_front().iter().flat_map(labels).collect::<Vec<_>>()
                );
                assert_eq!(page["scenes"][index]["width"], scene.room.area().width);
            }
        }
    }
}

#[test]
fn a_link_is_listed_only_with_the_page_that_it_opens() {
    let catalog = catalog();
    for listed in catalog.listed() {
        for Opening { mut links, json, .. } in openings(&catalog, listed) {
            links.dedup();
            for link in links {
                let session = Session::open(&catalog, Link::parse(&link)).expect(&link);
                let rendered = render(&session).expect(&link).to_string();
                assert!(rendered == json, "{link}");
            }
        }
    }
}

#[test]
fn a_run_outside_the_chapters_is_not_prerendered() {
    let catalog = catalog();
    let link = Link::parse(&format!("{}?seed=987", catalog.listed()[0].about.name));
    let start = Session::open(&catalog, Link::of(&link.pattern)).expect("a run");
    assert_eq!(render(&start.update(&catalog, session::Action::Open(link.into()))), None);
}

#[test]
fn an_earlier_index_is_removed() {
    let tag = html! { meta name="first-paint" content="[\"a > b\"]"; }.into_string();
    assert_eq!(without_index(&format!("<meta a>{tag}<title>")), "<meta a><title>");
    assert_eq!(without_index("<meta a><title>"), "<meta a><title>");
}
