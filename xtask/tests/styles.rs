//! Checks the style sheets: properties that Safari supports only with a prefix, and the number of
//! media queries.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Properties that Safari 16.6, the oldest supported version, ignores without `-webkit-`.
const PREFIXED: [&str; 4] =
    ["user-select", "backdrop-filter", "box-decoration-break", "text-size-adjust"];

/// Maximum number of distinct media queries. Each one adds layouts that need to be looked at.
const MEDIA_QUERIES_MAX: usize = 25;

/// Returns the path and the text of every style sheet.
fn style_sheets() -> Vec<(PathBuf, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut pending = vec![root.join("static"), root.join("page/src")];
    let mut sheets = Vec::new();
    while let Some(path) = pending.pop() {
        if let Ok(entries) = fs::read_dir(&path) {
            pending.extend(entries.flatten().map(|entry| entry.path()));
        } else if path.extension().is_some_and(|end| end == "css") {
            let css = fs::read_to_string(&path).expect("a style sheet");
            sheets.push((path, css));
        }
    }
    assert!(!sheets.is_empty(), "no style sheet below {}", root.display());
    sheets
}

#[test]
fn properties_that_safari_prefixes_are_declared_both_ways() {
    for (path, css) in style_sheets() {
        for block in css.split(['{', '}']) {
            let declarations: Vec<&str> = block.split(';').map(str::trim).collect();
            for declaration in &declarations {
                let property = declaration.split(':').next().unwrap_or_default();
                let prefixed = format!("-webkit-{declaration}");
                assert!(
                    !PREFIXED.contains(&property) || declarations.contains(&prefixed.as_str()),
                    "{} lacks `{prefixed}` in `{block}`",
                    path.display()
                );
            }
        }
    }
}

#[test]
fn the_style_sheets_share_a_few_media_queries() {
    let sheets = style_sheets();
    let rules = sheets.iter().flat_map(|(_, css)| css.split("@media").skip(1));
    let queries: BTreeSet<&str> =
        rules.filter_map(|rule| rule.split('{').next()).map(str::trim).collect();
    assert!(queries.len() <= MEDIA_QUERIES_MAX, "{} queries: {queries:#?}", queries.len());
}
