//! The final edits to the built `index.html`. Inserts the Content Security Policy and the list of
//! wasm chunks. Gives the progress bar the size of the engine, which is the main wasm file. Defers
//! the engine's preloads until `static/boot.js` asks for them.

use serde_json::{Value, json};

use super::files::File;
use super::security_policy::{POLICY, inline_scripts, reject_inline_script};
use crate::chunks;
use crate::shell::Result;

/// Returns the release page's HTML.
pub(super) fn sealed_page(html: &str, version: &str, files: &[File]) -> Result<String> {
    reject_inline_script(inline_scripts(html).next())?;
    let offline = format!("<meta name=\"offline\" content=\"./offline.js?{version}\">\n    ");
    page_with(html, POLICY, &offline, files)
}

pub(super) fn page_with(html: &str, policy: &str, metas: &str, files: &[File]) -> Result<String> {
    let engine = files.iter().find(|file| file.name.ends_with(chunks::ENGINE));
    let engine = engine.ok_or("The built page has no engine (no file ends with _bg.wasm).")?;
    // The policy must precede everything that it governs. `<head>` is optional, so look for
    // `<meta`.
    let (start, rest) = html.split_once("<meta").ok_or("The built index.html has no `<meta`.")?;
    let html = format!(
        "{start}<meta http-equiv=\"Content-Security-Policy\" content=\"{policy}\">\n    \
         {metas}<meta{rest}"
    );
    // Insert the long list of chunks further down, before the title. At the top, it could push the
    // charset declaration out of the first 1,024 bytes, where it must be.
    let chunks_meta =
        format!("<meta name=\"chunks\" content='{}'>\n    <title>", chunk_list(engine, files));
    // Split at the first `<title>` only, because the SVG drawings on the home page have titles,
    // too.
    let (head, body) = html.split_once("<title>").ok_or("The built index.html has no title.")?;
    let html = defer_preloads(&format!("{head}{chunks_meta}{body}"));
    let progress = format!("<progress max=\"{}\"", engine.bytes.len());
    replace_one(&html, "<progress", &progress)
}

/// If `html` contains the static home page, defers the preloads of the engine and its script until
/// static/boot.js asks for them. A visitor who only reads the home page does not load them.
fn defer_preloads(html: &str) -> String {
    if !html.contains("id=\"home\"") {
        return html.to_owned();
    }
    let defer = |tag: &str| {
        let kinds = ["modulepreload", "preload"].iter().filter(|_| !tag.contains("as=\"style\""));
        kinds.fold(tag.to_owned(), |tag, kind| {
            tag.replace(&format!("rel=\"{kind}\""), &format!("rel=\"later\" data-rel=\"{kind}\""))
        })
    };
    html.split_inclusive('>').map(defer).collect()
}

/// Returns the name, URL and size of each lazily loaded module, for static/boot.js.
fn chunk_list(engine: &File, files: &[File]) -> Value {
    let start = engine.name.trim_end_matches(chunks::ENGINE);
    let entry = |file: &File| {
        let name = file.name.strip_prefix(start)?.strip_prefix('-')?.strip_suffix(".wasm")?;
        Some(json!([name, [format!("./{}", file.name), file.bytes.len()]]))
    };
    files.iter().filter_map(entry).collect()
}

pub(super) fn replace_one(text: &str, from: &str, to: &str) -> Result<String> {
    match text.matches(from).count() {
        1 => Ok(text.replace(from, to)),
        count => Err(format!("Expected one `{from}` in the built index.html, found {count}.")),
    }
}

#[cfg(test)]
mod tests {
    use super::{defer_preloads, sealed_page};
    use crate::seal::tests::{PAGE, file};

    #[test]
    fn the_page_gets_its_policy_first_its_version_and_the_size_of_its_engine() {
        let page =
            sealed_page(PAGE, "v1", &[file("x-a-b.wasm", b"12"), file("x_bg.wasm", b"1234")]);
        let page = page.unwrap();
        assert!(page.starts_with("<head><meta http-equiv=\"Content-Security-Policy\""));
        assert!(page.contains("content=\"./offline.js?v1\""));
        assert!(page.contains("<progress max=\"4\">"));
        assert!(page.contains(r#"name="chunks" content='[["a-b",["./x-a-b.wasm",2]]]'>"#));
        assert!(sealed_page(PAGE, "v1", &[]).is_err(), "no engine");
        assert!(sealed_page("<p>", "v1", &[file("x_bg.wasm", b"")]).is_err(), "no meta");
    }

    #[test]
    fn preloads_are_deferred_only_with_a_home_page() {
        let link = "<link rel=\"preload\" href=\"x\"><link rel=\"modulepreload\">";
        assert_eq!(defer_preloads(link), link);
        let style = "<link rel=\"preload\" as=\"style\"><main id=\"home\">";
        assert_eq!(defer_preloads(style), style);
        let page = defer_preloads(&format!("{link}<main id=\"home\">"));
        assert!(
            page.contains("rel=\"later\" data-rel=\"preload\" href")
                && !page.contains(" rel=\"mod")
        );
    }
}
