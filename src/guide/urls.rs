//! Builds the URLs of runs and pages. A URL has one form inside the lab, and another in a static
//! HTML page.

use lesson::link::Link;
use session::SharedView;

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
        self.in_lab(&Link::parse(link).to_url_safe())
    }

    /// Returns the URL of a run with this tab of the drawer open.
    pub(super) fn run_in_tab(self, link: &Link, tab: String) -> String {
        self.in_lab(&SharedView { tab: Some(tab), ..SharedView::default() }.address(link))
    }

    fn in_lab(self, address: &str) -> String {
        match self {
            UrlContext::Lab => format!("#{address}"),
            UrlContext::Document => format!("{LAB}#{address}"),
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
