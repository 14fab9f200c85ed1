//! Reads the tags with `data-trunk` in `index.html`, which list the page's files. Only the tags and
//! attributes that the page uses are supported. Any other is an error, because ignoring it would
//! make this page differ from trunk's.

use std::ops::Range;

use htmlparser::{ElementEnd, Token, Tokenizer};

use crate::Result;

const MARK: &str = "data-trunk";

/// A file that the page needs, by its path in the sources.
#[derive(Debug, PartialEq)]
pub enum Asset<'h> {
    Script(&'h str),
    Style(&'h str),
    Copy(&'h str),
    Program { manifest: &'h str, bin: &'h str },
}

/// Returns `html` with each marked tag replaced by what `replace` returns for its asset.
pub fn rewrite(html: &str, mut replace: impl FnMut(Asset) -> Result<String>) -> Result<String> {
    let (mut page, mut copied) = (String::new(), 0);
    for tag in marked_tags(html)? {
        let asset = tag.asset().ok_or_else(|| {
            let text = &html[tag.place.clone()];
            format!("index.html: `{text}` is unknown. Add it to xtask/serve/src/source_page.rs.")
        })?;
        page += &html[copied..tag.place.start];
        page += &replace(asset)?;
        copied = tag.place.end;
    }
    Ok(page + &html[copied..])
}

/// A start tag.
#[derive(Default)]
struct Tag<'h> {
    name: &'h str,
    attributes: Vec<(&'h str, &'h str)>,
    place: Range<usize>,
}

impl<'h> Tag<'h> {
    fn asset(&self) -> Option<Asset<'h>> {
        let mut attributes = self.attributes.clone();
        // The second attribute concerns only release builds.
        attributes.retain(|(name, _)| ![MARK, "data-cargo-profile-release"].contains(name));
        attributes.sort();
        match (self.name, attributes.as_slice()) {
            ("script", &[("src", path)]) => Some(Asset::Script(path)),
            ("link", &[("href", path), ("rel", "css")]) => Some(Asset::Style(path)),
            ("link", &[("href", path), ("rel", "copy-file")]) => Some(Asset::Copy(path)),
            ("link", &[("data-bin", bin), ("href", manifest), ("rel", "rust")]) => {
                Some(Asset::Program { manifest, bin })
            }
            _ => None,
        }
    }
}

fn marked_tags(html: &str) -> Result<Vec<Tag<'_>>> {
    let (mut tags, mut tag) = (Vec::new(), Tag::default());
    for token in Tokenizer::from(html) {
        match token.map_err(|error| format!("index.html: {error}."))? {
            Token::ElementStart { local, span, .. } => {
                tag = Tag { name: local.as_str(), attributes: Vec::new(), place: span.range() };
            }
            Token::Attribute { local, value, .. } => {
                tag.attributes.push((local.as_str(), value.map_or("", |value| value.as_str())));
            }
            Token::ElementEnd { end: ElementEnd::Open | ElementEnd::Empty, span }
                if tag.attributes.iter().any(|(name, _)| *name == MARK) =>
            {
                tag.place.end = span.end();
                tags.push(std::mem::take(&mut tag));
            }
            _ => {}
        }
    }
    Ok(tags)
}

#[cfg(test)]
mod tests {
    use super::rewrite;

    fn described(html: &str) -> Result<String, String> {
        rewrite(html, |asset| Ok(format!("{asset:?}")))
    }

    #[test]
    fn only_marked_tags_are_replaced() {
        let html = "<head><link rel='icon'><link href='a.css'\n rel=\"css\" data-trunk/>\
                    <!-- <link data-trunk rel=\"scss\"> --></head>";
        let page = "<head><link rel='icon'>Style(\"a.css\")\
                    <!-- <link data-trunk rel=\"scss\"> --></head>";
        assert_eq!(described(html).as_deref(), Ok(page));
    }

    #[test]
    fn an_unknown_tag_or_attribute_is_quoted_in_an_error() {
        for tag in [
            r#"<link data-trunk rel="scss" href="a.scss">"#,
            r#"<link data-trunk rel="css">"#,
            r#"<link data-trunk rel="copy-file" href="a.js" data-target-path="b">"#,
            r#"<script data-trunk type="module" src="a.js">"#,
            r#"<img data-trunk src="a.png">"#,
        ] {
            assert!(described(&format!("<head>{tag}</head>")).unwrap_err().contains(tag), "{tag}");
        }
    }
}
