//! Tests the static pages, link previews and sitemap that the command line writes with `--pages`.

use super::metadata::PREVIEW;
use super::*;
use crate::guide::home::entries;
use crate::guide::urls::UrlContext;
use crate::guide::{self, Page, header, text_lessons};
use std::ffi::OsString;
use std::path::PathBuf;
use std::sync::LazyLock;

const INDEX: &str = "<head><meta name=\"description\" content=\"Run &amp; learn\">\
    <title>patternscope</title><link rel=\"stylesheet\" href=\"./style-1.css\"></head>\
    <main class=\"arrival\">…</main>";

/// A temporary folder with a built page.
struct Folder(PathBuf);

impl Folder {
    fn with_index(name: &str) -> Folder {
        let name = format!("patternscope-pages-{name}-{}", std::process::id());
        let folder = Folder(std::env::temp_dir().join(name));
        fs::create_dir_all(&folder.0).expect("a folder");
        fs::write(folder.0.join("index.html"), INDEX).expect("a file");
        folder
    }

    fn with_pages(name: &str, url: Option<&str>) -> Folder {
        let folder = Folder::with_index(name);
        write(&folder.0, url).expect("written");
        folder
    }

    /// Like `with_pages` without a URL. Writing the pages takes seconds, so tests get a copy.
    fn with_default_pages(name: &str) -> Folder {
        static FILES: LazyLock<Vec<(OsString, Vec<u8>)>> = LazyLock::new(|| {
            let original = Folder::with_pages("original", None);
            let entries = fs::read_dir(&original.0).expect("a folder").flatten();
            entries.map(|it| (it.file_name(), fs::read(it.path()).expect("a file"))).collect()
        });
        let folder = Folder::with_index(name);
        for (file, content) in FILES.iter() {
            fs::write(folder.0.join(file), content).expect("a file");
        }
        folder
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.join(file)).expect(file)
    }

    fn documents(&self) -> Vec<String> {
        let entries = fs::read_dir(&self.0).expect("a folder").flatten();
        let names = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
        let names: Vec<_> =
            names.filter(|name| name.ends_with(".html") && name != "index.html").collect();
        assert_eq!(names.len(), guide::home::entries().len() + Page::all().len());
        names
    }

    /// Returns the values of an Open Graph property in the head of `file`.
    fn property(&self, file: &str, name: &str) -> Vec<String> {
        let page = self.read(file);
        let (head, _) = page.split_once("</head>").expect("a head");
        let tags = head.split('<').filter(|tag| attribute(tag, "property") == Some(name));
        tags.filter_map(|tag| attribute(tag, "content")).map(str::to_string).collect()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn a_built_page_gets_its_documents() {
    let folder = Folder::with_default_pages("documents");
    let home = folder.read("index.html");
    assert!(home.contains("id=\"home\"") && home.contains("<main class=\"arrival\">…</main>"));
    assert_eq!(
        home.matches("data-picture=").count(),
        entries().len() + text_lessons::NAMES.len() + 1
    );
    assert!(home.contains("content=\"./home-pictures.json\""));
    let pictures: Vec<(String, String)> =
        serde_json::from_str(&folder.read("home-pictures.json")).unwrap();
    for (name, markup) in &pictures {
        assert!(home.contains(&format!("data-picture=\"{name}\"")) && markup.contains("<svg"));
    }
    assert_eq!(pictures.len(), entries().len() + 1);
    assert!(pictures.iter().any(|(_, markup)| markup.contains("data-test=\"live-crash\"")));
    let quorum = folder.read("quorum.html");
    assert!(quorum.contains("href=\"./style-1.css\"") && quorum.contains("index.html#/quorum?at="));
    let lesson = folder.read("consistency.html");
    assert!(lesson.contains("index.html#/consistency?part=7") && lesson.contains("<table>"));
    assert!(folder.read("glossary.html").contains("<dt>"));
    assert!(write(&folder.0.join("absent"), None).is_err(), "there is no page");
}

#[test]
fn the_home_page_links_to_every_document_and_no_link_needs_a_folder_index() {
    let folder = Folder::with_default_pages("links");
    let home = folder.read("index.html");
    for file in folder.documents() {
        assert!(home.contains(&format!("<a href=\"{file}\">")), "{file}");
        let page = folder.read(&file);
        let tags = page.split('<').filter(|tag| tag.starts_with("a ") || tag.starts_with("iframe"));
        for link in tags.filter_map(|tag| attribute(tag, "href").or(attribute(tag, "src"))) {
            let target = link.split('#').next().unwrap_or_default();
            assert!(folder.0.join(target).is_file(), "{file} links to {link}");
        }
    }
}

#[test]
fn every_document_can_load_the_search_and_its_index() {
    let folder = Folder::with_default_pages("search");
    assert!(folder.read(SEARCH_INDEX) == search::index(&catalog()), "the index of the engine");
    assert!(include_str!("../../../static/search-dialog.js").contains(SEARCH_INDEX));
    let copied = "rel=\"copy-file\" href=\"static/search-button.js\"";
    assert!(include_str!("../../../index.html").contains(copied));
    for file in folder.documents() {
        let page = folder.read(&file);
        assert!(page.contains("script-src 'self'; connect-src 'self';"), "{file}");
        assert!(page.contains("<script src=\"./search-button.js\" defer>"), "{file}");
        assert!(page.contains("button search-button"), "{file}");
    }
}

#[test]
fn every_page_has_the_same_links_in_its_header() {
    let index = include_str!("../../../index.html");
    let nav = index.split_once("<nav").and_then(|(_, rest)| rest.split_once("</nav>"));
    let written: Vec<&str> = nav.expect("a list of links").0.trim().lines().skip(1).collect();
    let anchor = |(href, text)| format!("<a href=\"{href}\">{text}</a>");
    let written: Vec<&str> = written.into_iter().map(str::trim).collect();
    assert_eq!(written, header::links(UrlContext::Lab).map(anchor));
    let links = header::links(UrlContext::Document).map(anchor).concat();
    for document in documents(&catalog()) {
        assert!(render(&document, &[], None).contains(&links), "{}", document.file);
    }
}

#[test]
fn the_home_page_links_to_every_page_of_the_guide() {
    let home = home(&catalog(), &Default::default(), |_| String::new()).into_string();
    for page in Page::all() {
        assert!(home.contains(&format!("href=\"#/{}\"", page.name())), "{}", page.name());
    }
}

#[test]
fn the_home_page_of_a_development_build_links_to_no_document() {
    let home = home(&catalog(), &Default::default(), |_| String::new()).into_string();
    assert!(!home.contains(".html"));
}

#[test]
fn a_site_url_gives_a_sitemap_and_absolute_tags() {
    let folder = Folder::with_pages("url", Some("https://example.org/r&d"));
    let (site, sitemap) = ("https://example.org/r&amp;d/", folder.read("sitemap.xml"));
    let documents = folder.documents();
    assert_eq!(sitemap.matches("<loc>").count(), documents.len() + 1);
    let pages = documents.iter().map(|file| (file.as_str(), format!("{site}{file}")));
    for (file, url) in pages.chain([("index.html", site.to_string())]) {
        assert!(sitemap.contains(&format!("<url><loc>{url}</loc></url>")), "{file}");
        assert_eq!(folder.property(file, "og:url"), [url]);
        let pattern = entries().into_iter().find(|it| file == format!("{}.html", it.pattern));
        let image = pattern.map_or(PREVIEW.to_string(), |it| format!("preview-{}.png", it.pattern));
        assert_eq!(folder.property(file, "og:image"), [format!("{site}{image}")]);
    }
    assert_eq!(folder.property("index.html", "og:description"), ["Run &amp; learn"]);
    assert!(!folder.0.join("robots.txt").exists());
}

#[test]
fn a_site_url_can_be_added_by_a_second_run() {
    let url = Some("https://example.org");
    let folder = Folder::with_default_pages("twice");
    assert!(!folder.0.join("sitemap.xml").exists());
    assert!(folder.property("index.html", "og:url").is_empty());
    assert_eq!(folder.property("index.html", "og:image"), ["./preview.png"]);
    write(&folder.0, url).expect("written");
    assert!(folder.read("index.html") == Folder::with_pages("once", url).read("index.html"));
    assert!(folder.read("robots.txt").contains("Sitemap: https://example.org/sitemap.xml\n"));
}

#[test]
fn a_rewritten_file_loses_its_compressed_copies() {
    let folder = Folder::with_default_pages("copies");
    let copies = ["index.html.br", "index.html.gz", "icon.svg.br"].map(|it| folder.0.join(it));
    for copy in &copies {
        fs::write(copy, "old").expect("a file");
    }
    write(&folder.0, None).expect("written");
    assert_eq!(copies.map(|copy| copy.exists()), [false, false, true]);
}

#[test]
fn a_site_url_names_a_folder_or_its_index() {
    for (url, home, document) in [
        ("https://a.org", "https://a.org/", "https://a.org/x.html"),
        ("http://a.org:81/b/", "http://a.org:81/b/", "http://a.org:81/b/x.html"),
        ("https://a.org/b/index.html", "https://a.org/b/index.html", "https://a.org/b/x.html"),
    ] {
        let sitemap = SiteUrl::parse(url).expect(url).sitemap(["x.html"].into_iter());
        for address in [home, document] {
            assert!(sitemap.contains(&format!("<loc>{address}</loc>")), "{sitemap}");
        }
    }
    for url in ["", "a.org", "/lab/", "https://", "https:///b", "https://a.org/#/", "http://a b"] {
        assert!(SiteUrl::parse(url).is_err(), "{url}");
    }
}
