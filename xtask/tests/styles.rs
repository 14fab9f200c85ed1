//! Checks the style sheets for properties that Safari supports only with a prefix.

use std::fs;
use std::path::Path;

/// Properties that Safari 16.6, the oldest supported version, ignores without `-webkit-`.
const PREFIXED: [&str; 4] =
    ["user-select", "backdrop-filter", "box-decoration-break", "text-size-adjust"];

#[test]
fn properties_that_safari_prefixes_are_declared_both_ways() {
    let files = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../static"));
    let paths = files.expect("the static folder").flatten().map(|file| file.path());
    for path in paths.filter(|path| path.extension().is_some_and(|end| end == "css")) {
        let css = fs::read_to_string(&path).expect("a style sheet");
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
