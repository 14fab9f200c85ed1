//! Metadata for search engines and link previews: Open Graph tags, the sitemap and `robots.txt`.
//! Also validates the site URL that is given to `--pages`.

use super::attribute;
use maud::{Html, ToHtml, html};

/// The file name of the picture that social media and chat programs show for a link to the home
/// page or to a page of the guide.
pub(super) const PREVIEW: &str = "preview.png";

/// Public address of a deployed site.
pub(super) struct SiteUrl {
    /// Address of the folder, ending in a slash.
    folder: String,
    /// Path of the home page in that folder: empty, or `index.html` if the address named it.
    home: &'static str,
}

impl SiteUrl {
    /// Parses the address of the site's folder or of its `index.html`.
    pub(super) fn parse(text: &str) -> Result<SiteUrl, String> {
        let rest = text.strip_prefix("https://").or_else(|| text.strip_prefix("http://"));
        let has_host = rest.is_some_and(|rest| rest.starts_with(|c| c != '/' && c != ':'));
        let is_refused = |c: char| c.is_whitespace() || c.is_control() || "?#\"<>\\".contains(c);
        if !has_host || text.contains(is_refused) {
            return Err(format!(
                "`{text}` is not a site URL: use the form https://example.org/lab/, without \
                 spaces, a query or a fragment"
            ));
        }
        let (folder, home) = match text.strip_suffix("/index.html") {
            Some(folder) => (folder, "index.html"),
            None => (text.trim_end_matches('/'), ""),
        };
        Ok(SiteUrl { folder: format!("{folder}/"), home })
    }

    /// Returns the absolute address of a file. The empty name stands for the home page.
    fn of(&self, file: &str) -> String {
        format!("{}{}", self.folder, if file.is_empty() { self.home } else { file })
    }

    /// Returns a sitemap of the home page and `files`.
    pub(super) fn sitemap<'f>(&self, files: impl Iterator<Item = &'f str>) -> String {
        let sitemap = html! {
            (Html::from_already_escaped_const("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
            urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" {
                "\n"
                @for file in std::iter::once("").chain(files) {
                    url { loc { (self.of(file)) } } "\n"
                }
            }
            "\n"
        };
        sitemap.into_string()
    }

    /// Returns a `robots.txt` that names the sitemap, or `None` if the site is not at the root of
    /// its host, which is the only place where crawlers read that file.
    pub(super) fn robots(&self) -> Option<String> {
        let is_root = self.folder.matches('/').count() == 3;
        is_root.then(|| format!("User-agent: *\nAllow: /\nSitemap: {}\n", self.of("sitemap.xml")))
    }
}

/// Returns the Open Graph tags for the page `file`, which link previews use. `preview` is the file
/// name of the preview's picture. An empty `file` stands for the home page.
pub(super) fn open_graph(
    site: Option<&SiteUrl>,
    file: &str,
    title: &str,
    description: impl ToHtml,
    preview: &str,
) -> Html {
    let image = site.map_or_else(|| format!("./{preview}"), |site| site.of(preview));
    let kind = if file.is_empty() { "website" } else { "article" };
    html! {
        meta property="og:type" content=(kind);
        meta property="og:site_name" content="patternscope";
        meta property="og:title" content=(title);
        meta property="og:description" content=(description);
        meta property="og:image" content=(image);
        @if let Some(site) = site { meta property="og:url" content=(site.of(file)); }
        meta name="twitter:card" content="summary_large_image";
    }
}

/// Removes the tags that [`open_graph`] wrote.
fn without_open_graph(html: &str) -> String {
    let starts = ["<meta property=\"og:", "<meta name=\"twitter:"];
    let kept = html.split_inclusive('>').map(|piece| {
        starts.iter().find_map(|start| piece.find(start)).map_or(piece, |at| &piece[..at])
    });
    kept.collect()
}

/// Puts the home page's Open Graph tags into `start`, the beginning of `index.html`.
pub(super) fn with_open_graph(start: &str, site: Option<&SiteUrl>) -> String {
    let mut start = without_open_graph(start);
    let description = start.split('<').find(|tag| tag.contains("name=\"description\""));
    let description = description.and_then(|tag| attribute(tag, "content")).unwrap_or_default();
    let description = Html::from_already_escaped(description.to_string());
    let tags = open_graph(site, "", "patternscope", description, PREVIEW).into_string();
    start.insert_str(start.find("<title>").unwrap_or(start.len()), &tags);
    start
}
