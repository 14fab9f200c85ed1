//! Checks the committed link preview images.

use std::fs;
use std::path::Path;
use test_catalog::{catalog, folder, has_quotas};

/// Maximum file size. Some messaging apps ignore larger images.
const BYTES_MAX: usize = 300_000;

#[test]
fn previews_have_the_open_graph_size() {
    let catalog = catalog();
    let mut paths = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join("static/preview.png")];
    for name in catalog.listed().iter().map(|listed| listed.about.name) {
        // A pattern without a preview shows that of the home page.
        let path = folder(name).join("src/guide/preview.png");
        if path.exists() || has_quotas(name) {
            paths.push(path);
        }
    }
    for path in &paths {
        let file = path.display();
        let png = fs::read(path)
            .unwrap_or_else(|why| panic!("{file}: {why}; run `cargo run --example previews`"));
        assert!(png.starts_with(b"\x89PNG\r\n\x1a\n") && png.len() <= BYTES_MAX, "{file}");
        let number = |at: usize| u32::from_be_bytes(png[at..at + 4].try_into().expect("4 bytes"));
        assert_eq!((number(16), number(20)), (1200, 630), "{file}");
    }
}
