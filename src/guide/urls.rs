//! Builds the URLs of runs and pages. A URL has one form inside the lab, and another in a static
//! HTML page.

/// The URL of the lab, relative to a static page. It names `index.html` explicitly, because some
/// web hosts do not serve that file for the URL of its folder.
pub(crate) const LAB: &str = "./index.html";

/// The context in which a page is rendered, which determines the form of its URLs.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum UrlContext {
    /// Inside the lab, under `#/`.
    Lab,
    /// A static HTML file next to the lab.
    Document,
}

impl UrlContext {
    /// Returns the URL of a run.
    pub fn run(self, link: &str) -> String {
        let link = lesson::link::Link::parse(link).to_url_safe();
        match self {
            UrlContext::Lab => format!("#{link}"),
            UrlContext::Document => format!("{LAB}#{link}"),
        }
    }

    /// Returns the URL of a page of the guide.
    pub fn page(self, name: &str) -> String {
        match self {
            UrlContext::Lab => format!("#/{name}"),
            UrlContext::Document => format!("{name}.html"),
        }
    }

    /// Returns the URL of a pattern's entry point: its story in the lab, or its static page.
    pub fn pattern(self, name: &str) -> String {
        self.page(name)
    }
}
