//! Screenshots of the page at every size and in both themes, for visual review.

use std::path::Path;

use e2e::{ColorScheme, Page};

const LINKS: [(&str, &str); 6] = [
    ("home", "#/"),
    ("quorum", "#/quorum"),
    ("quorum-question", "#/quorum?at=4"),
    ("quorum-middle", "#/quorum?at=17"),
    ("quorum-node", "#/quorum?at=17&select=B"),
    ("quorum-message", "#/quorum?at=17&select=A-B.1"),
];
const SIZES: [(u32, u32); 5] = [(1440, 900), (1024, 768), (768, 1024), (390, 844), (360, 640)];
const SCHEMES: [(&str, ColorScheme); 2] =
    [("light", ColorScheme::Light), ("dark", ColorScheme::Dark)];

pub fn capture(page: &Page, folder: &Path) {
    for (width, height) in SIZES {
        for (scheme_name, scheme) in SCHEMES {
            page.set_viewport(width, height);
            page.set_color_scheme(scheme);
            for (link_name, link) in LINKS {
                page.visit(link);
                page.wait_for("h1");
                page.wait_until("all fonts", "document.fonts.status === 'loaded'");
                let name = format!("{link_name}-{width}x{height}-{scheme_name}.png");
                page.screenshot(&folder.join(&name));
                println!("{name}");
            }
        }
    }
}
