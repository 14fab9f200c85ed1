//! Speeds up the first load by bundling. The page's scripts become one file. Its style sheets
//! become another, except for `drawing.css`. Each bundle is named after its hash, and the styles
//! are preloaded.
//!
//! Chrome does not scan ahead for files to load if a page has a Content Security Policy in a
//! `<meta>` tag, as this page does. Each separate script would therefore cost a round trip before
//! the browser finds the style sheets. With the preload, it requests both joined files at once.

use std::fs;
use std::hash::{DefaultHasher, Hasher};
use std::path::Path;

use super::files::{read_text, write};
use crate::shell::Result;

/// The style sheet that is not bundled, because page/src/save/pictures.rs copies it into saved
/// drawings.
const DRAWING: &str = "drawing";

/// A kind of file, with the text around its name in the tag that trunk writes.
struct Kind {
    before: &'static str,
    after: &'static str,
    stem: &'static str,
    extension: &'static str,
}

const SCRIPT: Kind =
    Kind { before: "<script src=\"./", after: "\"></script>", stem: "boot", extension: "js" };
const STYLE: Kind = Kind {
    before: "<link rel=\"stylesheet\" href=\"./",
    after: "\"/>",
    stem: "style",
    extension: "css",
};

impl Kind {
    fn tag(&self, name: &str) -> String {
        [self.before, name, self.after].concat()
    }

    /// Returns the names of the files of this kind that `html` loads, in order. Tags of another
    /// form are skipped, so their files stay as they are.
    fn names<'h>(&self, html: &'h str) -> impl Iterator<Item = &'h str> {
        let after = self.after;
        html.split(self.before).skip(1).filter_map(move |rest| {
            let (name, end) = rest.split_at(rest.find('"')?);
            end.starts_with(after).then_some(name)
        })
    }

    /// Joins the files of this kind in `folder` into one file. Returns `html` with a tag for the
    /// joined file in place of the old tags.
    fn join(&self, html: &str, folder: &Path) -> Result<String> {
        let names: Vec<_> = self.names(html).filter(|name| !name.starts_with(DRAWING)).collect();
        if names.is_empty() {
            return Ok(html.to_owned());
        }
        let mut text = String::new();
        for name in &names {
            let path = folder.join(name);
            text += &read_text(&path)?;
            text.push('\n');
            fs::remove_file(path).map_err(|error| format!("Cannot remove {name}: {error}."))?;
        }
        let mut hasher = DefaultHasher::new();
        hasher.write(text.as_bytes());
        let joined = format!("{}-{:016x}.{}", self.stem, hasher.finish(), self.extension);
        write(&folder.join(&joined), &text)?;
        let (mut html, mut tag) = (html.to_owned(), self.tag(&joined));
        for old in names.iter().map(|name| self.tag(name)) {
            // The new tag takes the place of the first old one.
            html = html.replacen(&old, &std::mem::take(&mut tag), 1);
        }
        Ok(html)
    }
}

/// Bundles the files of the page in `folder`.
pub(super) fn bundle(folder: &Path) -> Result {
    let page = folder.join("index.html");
    let html = STYLE.join(&SCRIPT.join(&read_text(&page)?, folder)?, folder)?;
    // The script's tag precedes the style sheets' tags, so that the script need not wait for them.
    // Insert preloads before the script, so that the style sheets are still requested at once.
    let preload = |name| format!("<link rel=\"preload\" as=\"style\" href=\"./{name}\">");
    let preloads: String = STYLE.names(&html).map(preload).collect();
    write(&page, &html.replacen(SCRIPT.before, &(preloads + SCRIPT.before), 1))
}

#[cfg(test)]
mod tests {
    use super::{SCRIPT, STYLE, bundle};
    use std::fs;

    #[test]
    fn files_are_joined_in_order_and_style_sheets_are_requested_before_the_script() {
        let folder = std::env::temp_dir().join(format!("bundle-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let mut html = String::new();
        for name in ["b.js", "a.js", "drawing-1.css", "d.css", "c.css"] {
            html += &if name.ends_with(".js") { SCRIPT.tag(name) } else { STYLE.tag(name) };
            fs::write(folder.join(name), name).unwrap();
        }
        fs::write(folder.join("index.html"), html).unwrap();
        bundle(&folder).unwrap();
        let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
        let html = read("index.html");
        assert_eq!(SCRIPT.names(&html).map(read).collect::<Vec<_>>(), ["b.js\na.js\n"]);
        let styles: Vec<_> = STYLE.names(&html).collect();
        assert_eq!([read(styles[0]), read(styles[1])], ["drawing-1.css", "d.css\nc.css\n"]);
        let (start, _) = html.split_once("<script").unwrap();
        assert!(styles.iter().all(|name| start.contains(name)), "{start}");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 4);
        fs::remove_dir_all(&folder).unwrap();
    }
}
